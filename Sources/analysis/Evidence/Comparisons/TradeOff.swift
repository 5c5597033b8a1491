import Analysis
import SystemModel
import TextFormatting

/// Which of a comparison's first two options the analysis recommends, and why. Measurements never
/// change the recommendation.
enum Preference {
  /// The second option is recommended because it fixes a finding.
  case fix
  /// The spec already uses the second option. The value is the requirement that justifies it, if
  /// any.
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

/// Derives a comparison's conclusion from the figures of its first two options.
struct TradeOff {
  /// The name of the second option as the conclusion uses it, such as `an outbox`.
  let option: String
  /// The second option's advantages, such as `avoid 11 lost writes`. Each must begin with a verb
  /// that can be conjugated by adding "s".
  var benefits: [String] = []
  var costs: [String] = []

  /// Compares a count such as lost writes. Records a benefit if the second option has clearly
  /// fewer, and a cost if it has clearly more.
  ///
  /// - Parameter faults: The fault's plural name, such as `crashes`, if the count is per fault.
  mutating func weigh(
    harm figures: [Comparison.MeasuredValue], _ noun: String, per faults: String? = nil
  ) {
    let (before, after) = (figures[0], figures[1])
    func phrase(_ figure: Comparison.MeasuredValue) -> String {
      // Write "about one in 5 crashes", which is easier to picture than 0.2 per crash.
      if let faults, figure.value < 0.5 {
        return
          "\(noun) (about one in \(Comparison.MeasuredValue.rounded((1 / figure.value).rounded())) \(faults))"
      }
      guard figure.value < 10, !figure.isUpperBound else { return "\(figure.amount) \(noun)" }
      return "\(noun) (\(figure.amount) on average)"
    }
    if before.value > 0, after.value == 0 {
      benefits.append("avoid \(phrase(before))")
    } else if before.value == 0, after.value > 0 {
      costs.append("cause \(phrase(after))")
    } else {
      weigh(figures, "the \(noun)")
    }
  }

  /// Records a quantity as a benefit or a cost, if the options differ by more than the noise.
  mutating func weigh(
    _ figures: [Comparison.MeasuredValue], _ noun: String, moreIsBetter: Bool = false,
    remark: String = ""
  ) {
    let (before, after) = (figures[0], figures[1])
    let noise = max((before.margin ?? 0) + (after.margin ?? 0), 0.05 * before.value)
    guard after.value.isFinite, abs(after.value - before.value) > noise,
      before.amount != after.amount
    else { return }
    let rises = after.value > before.value
    let phrase =
      "\(rises ? "raise" : "lower") \(noun) from \(before.amount) to \(after.amount)\(remark)"
    if rises == moreIsBetter { benefits.append(phrase) } else { costs.append(phrase) }
  }

  func conclusion(_ preference: Preference) -> String {
    if case .sufficient(let result) = preference {
      // Convert the backticks around names in the reason to `ValueText.nameMarks`.
      let parts = (result?.conclusion.reason ?? "").split(
        separator: "`", omittingEmptySubsequences: false)
      let reason = parts.enumerated().map { $0.isMultiple(of: 2) ? String($1) : marked(String($1)) }
      let condition = result?.conclusion.status == .metIf ? " if \(reason.joined())" : ""
      let met = result?.conclusion.holds == true ? result : nil
      let start =
        met.map {
          "The \(marked($0.kind.rawValue)) requirement is met without \(option)\(condition)."
        }
        ?? "Your requirements do not call for \(option)."
      let gain = benefits.isEmpty ? "gain nothing in these runs" : ValueText.joined(benefits)
      return "\(start) Using \(option) would \(gain)"
        + (costs.isEmpty ? "." : ", but \(ValueText.joined(costs)).")
    }
    let price =
      costs.isEmpty ? "" : " It \(Self.present(costs))."
    guard benefits.isEmpty else {
      return
        "\(option.prefix(1).uppercased() + option.dropFirst()) \(Self.present(benefits)).\(price)"
    }
    let caveat = if case .fix = preference { ", which does not refute the finding" } else { "" }
    return "These runs show no benefit of \(option)\(caveat).\(price)"
  }

  private static func present(_ phrases: [String]) -> String {
    ValueText.joined(phrases.map { $0.replacing(" ", with: "s ", maxReplacements: 1) })
  }
}
