import Analysis
import TextFormatting

/// Which of a comparison's first two options the analysis recommends, and why. Measurements never
/// change the recommendation.
enum Preference: Sendable {
  /// The second option is recommended because it fixes a finding.
  case fix
  /// The spec or its advice already uses the second option. The value is the requirement that justifies
  /// it, if any.
  case kept(for: RequirementResult?)
  /// The spec uses the first, simpler option, and no finding shows that this option fails to meet
  /// the requirement.
  case sufficient(for: RequirementResult?)

  var chosen: Int { if case .sufficient = self { 0 } else { 1 } }

  /// Whether a finding or a stated requirement depends on the choice.
  var decides: Bool {
    switch self {
    case .fix: true
    case .kept(let result), .sufficient(let result): result?.isStated == true
    }
  }
}

/// What a table's second option gains and costs, compared with its first.
struct TradeOff {
  /// Each phrase begins with a verb that can be conjugated by adding "s".
  private var benefits: [String] = []
  private var costs: [String] = []

  init(_ columns: [Column]) {
    for column in columns {
      let (before, after) = (column.figures[0], column.figures[1])
      guard Self.differ(before, after) else { continue }
      let rises = after.value > before.value
      if rises == column.moreIsBetter {
        let frequency = benefits.isEmpty ? column.frequency.map { " (\($0))" } : nil
        if after.value.isFinite { benefits.append(Self.change(column) + (frequency ?? "")) }
      } else {
        costs.append(Self.change(column))
      }
    }
  }

  /// Whether the difference exceeds the noise.
  private static func differ(_ before: Comparison.MeasuredValue, _ after: Comparison.MeasuredValue)
    -> Bool
  {
    guard before.amount != after.amount, before.value != after.value else { return false }
    let noise = max(
      (before.margin ?? 0) + (after.margin ?? 0), 0.05 * min(before.value, after.value))
    return before.value == 0 || after.value == 0 || abs(after.value - before.value) > noise
  }

  private static func change(_ column: Column) -> String {
    let (before, after, noun) = (column.figures[0], column.figures[1], column.noun)
    if after.unit == "count", after.value == 0 { return "avoid \(noun)" }
    if after.unit == "count", before.value == 0 { return "\(column.verb) \(noun)" }
    if before.value.isInfinite { return "limit \(noun) to \(after.amount)" }
    if after.value.isInfinite { return "leave \(noun) unbounded" }
    return
      "\(after.value > before.value ? "raise" : "lower") \(noun) from \(before.amount) to \(after.amount)"
  }

  /// One sentence, with at most two benefits and two costs.
  func sentence(about option: String, _ preference: Preference) -> String {
    func list(_ phrases: [String], suffix: String) -> String {
      let parts = phrases.prefix(2).map { $0.split(separator: " ", maxSplits: 1) }
      return ValueText.joined(
        parts.enumerated().map { index, part in
          index > 0 && part[0] == parts[0][0] ? String(part[1]) : "\(part[0])\(suffix) \(part[1])"
        })
    }
    if case .sufficient(let result) = preference {
      let gain = benefits.isEmpty ? "gain nothing in these runs" : list(benefits, suffix: "")
      return "\(Self.needlessness(of: option, result)), which would \(gain)"
        + (costs.isEmpty ? "." : ", but \(list(costs, suffix: "")).")
    }
    guard !benefits.isEmpty else {
      let caveat = if case .fix = preference { ", which does not refute the finding" } else { "" }
      return "These runs show no benefit of \(option)\(caveat)."
    }
    return "\(English.capitalized(option)) \(list(benefits, suffix: "s"))"
      + (costs.isEmpty ? "." : ", but \(list(costs, suffix: "s")).")
  }

  private static func needlessness(of option: String, _ result: RequirementResult?) -> String {
    guard let result, result.conclusion.holds else {
      return "Your requirements do not call for \(option)"
    }
    let condition = result.conclusion.status == .metIf ? ", under its condition," : ""
    return "The \(marked(result.kind.rawValue)) requirement is met\(condition) without \(option)"
  }
}
