import Analysis
import SystemModel
import TextFormatting

/// Which of two options the analysis recommends, and why. No figure changes this.
enum Standing {
  /// A finding calls for the second option.
  case fix
  /// The spec keeps the second option. The value is the requirement that justifies it, if any.
  case kept(for: RequirementResult?)
  /// The spec keeps the first, simpler option, and no finding about the requirement opposes it.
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
  /// The second option, as a noun in a sentence.
  let option: String
  /// Phrases that begin with a regular verb, such as `avoid 11 lost writes`.
  var benefits: [String] = []
  var costs: [String] = []

  /// Records a harm as a benefit or a cost, if the two confidence intervals do not overlap.
  ///
  /// - Parameter faults: The plural name of the fault, if the harm is counted per fault.
  mutating func weigh(
    harm figures: [Comparison.MeasuredValue], _ noun: String, per faults: String? = nil
  ) {
    let (before, after) = (figures[0], figures[1])
    func phrase(_ figure: Comparison.MeasuredValue) -> String {
      // A fraction of an event is hard to picture.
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

  func conclusion(_ standing: Standing) -> String {
    if case .sufficient(let result) = standing {
      // A reason has its names in backticks.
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
    let caveat = if case .fix = standing { ", which does not refute the finding" } else { "" }
    return "These runs show no benefit of \(option)\(caveat).\(price)"
  }

  private static func present(_ phrases: [String]) -> String {
    ValueText.joined(phrases.map { $0.replacing(" ", with: "s ", maxReplacements: 1) })
  }
}
