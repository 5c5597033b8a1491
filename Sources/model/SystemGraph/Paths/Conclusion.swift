import Knowledge
import TextFormatting

/// Whether a requirement holds, on a whole path or on a part of it, and why.
package struct Conclusion: Sendable {
  package typealias Status = RequirementStatus

  package enum Basis: String, Sendable {
    case mechanism, estimate
    case boundedSearch = "bounded-search"
  }

  /// A qualifier that is used to rank designs and to link a conclusion to findings.
  package enum Caveat: Sendable {
    case unenforcedLag, needsOperator
    /// The requirement would not be met with the default that is assumed for a value missing from
    /// the spec.
    case assumedShortfall
    /// A capacity limit on the operation's path is exceeded.
    case overloaded
    /// A stated network partition lasts longer than the bound.
    case outage
    /// The shortfall is within the error of an estimate.
    case rough
    /// A store can lose a write. The findings about `data_loss` give the details.
    case lostWrite
    /// The requirement holds except for the writes that `data_loss` allows a failover to lose.
    case acceptedLoss
    /// A failover does not fence the old leader. A finding about the store gives the details.
    case unfenced
    /// A setting is unsafe or unknown. A finding about that setting gives the details.
    case setting
    /// The requirement was not checked, because it is inferred from the data and not stated in the
    /// spec. A finding can still put it at risk.
    case unchecked
  }

  /// Why the analysis could not check a condition that the requirement depends on.
  package enum Unexamined: Hashable, Sendable {
    case omittedKey(String)
    case searchLimit
    case notModeled
  }

  package var status: Status
  /// The explanation of the status, as a clause with names in backticks.
  package var reason: String
  /// What would meet the requirement, as a sentence.
  package var fix: String?
  /// The names of the operations, items and components that cause the shortfall.
  package var causes: [String] = []
  /// The achieved value divided by the required limit, such as 2 for twice the allowed staleness.
  /// For equal statuses, a larger ratio is worse.
  package var ratio = 0.0
  /// The value that the design achieves, written as in a spec; empty if there is no such value.
  package var attained = ""
  package var basis = Basis.mechanism
  package var caveat: Caveat?
  package private(set) var unexamined: Unexamined?
  fileprivate var isOnlyPremise = false

  /// A necessary condition that holds. It does not prove the requirement by itself, so `worst`
  /// ignores it.
  package static let satisfied = Conclusion(status: .met, reason: "", isOnlyPremise: true)

  package var holds: Bool { status <= .toImplement }
  /// The reason, as a clause that can stand without the status.
  package var clause: String { status == .metIf ? "it holds if \(reason)" : reason }

  package static func met(_ reason: String) -> Conclusion { .init(status: .met, reason: reason) }

  package static func metIf(_ condition: String) -> Conclusion {
    .init(status: .metIf, reason: condition)
  }

  package static func toImplement(_ reason: String) -> Conclusion {
    .init(status: .toImplement, reason: reason)
  }

  package static func notShown(_ reason: String, at causes: Node?...) -> Conclusion {
    .init(status: .notShown, reason: reason, causes: causes.compactMap { $0?.name })
  }

  package static func notExamined(_ why: Unexamined, _ reason: String, at cause: Node? = nil)
    -> Conclusion
  {
    var conclusion = notShown(reason, at: cause)
    conclusion.unexamined = why
    return conclusion
  }

  /// The conclusion when the spec omits a key that the result depends on.
  package static func omitted(_ key: String, of node: Node) -> Conclusion {
    notExamined(.omittedKey(key), "the spec omits \(code("\(node.record.path).\(key)"))", at: node)
  }

  /// The conclusion when a search stops at its limit.
  package static func cutShort(_ limit: Int, _ things: String, of node: Node) -> Conclusion {
    notExamined(
      .searchLimit, "\(node.label) has more than the \(limit) \(things) that are followed", at: node
    )
  }

  package static func notMet(_ reason: String, at causes: Node?..., fix: String?) -> Conclusion {
    .init(status: .notMet, reason: reason, fix: fix, causes: causes.compactMap { $0?.name })
  }

  /// The conclusion for a requirement that depends on an unspecified or unenforced quantity. It is
  /// `metIf` if the `usual` value is at most a tenth of `breakEven`, and otherwise `notShown`.
  ///
  /// `condition` is a clause that states the break-even value, and `remedy` is an imperative clause
  /// that would remove the condition.
  package static func assuming(
    _ condition: String, usual: Double, breakEven: Double, remedy: String, at cause: Node? = nil
  ) -> Conclusion {
    let fits = 10 * usual <= breakEven * (1 + 1e-9)
    return
      (fits
      ? metIf(condition)
      : notShown("it holds only if \(condition). To be sure, \(remedy)", at: cause))
      .with(ratio: breakEven > 0 ? usual / breakEven : 1)
  }

  package func with(
    ratio: Double? = nil, attained: String? = nil, basis: Basis? = nil, caveat: Caveat? = nil
  ) -> Conclusion {
    var copy = self
    copy.ratio = ratio ?? self.ratio
    copy.attained = attained ?? self.attained
    copy.basis = basis ?? self.basis
    copy.caveat = caveat ?? self.caveat
    return copy
  }

  package func isBetter(than other: Conclusion) -> Bool {
    func rank(_ conclusion: Conclusion) -> (Status, Int, Double) {
      let isCertainlyUnmet = conclusion.status == .notMet && conclusion.basis != .estimate
      return (conclusion.status, isCertainlyUnmet ? 1 : 0, conclusion.ratio)
    }
    return rank(self) < rank(other)
  }
}

/// Returns the worst conclusion among the parts of a path, or the first in a tie.
///
/// Ignores `nil` parts, which do not apply, and satisfied premises. Returns `nil` if none remain.
package func worst(_ parts: [Conclusion?]...) -> Conclusion? {
  parts.joined().compactMap(\.self).filter { !$0.isOnlyPremise }.max { $0.isBetter(than: $1) }
}

extension Node {
  /// The name as a code span.
  package var label: String { code(name) }
}

extension Sequence where Element: Node {
  package var labels: String { codes(unique(map(\.name))) ?? "" }
}

/// Formats a duration for use in `Conclusion.reason`.
package func durationText(_ seconds: Double) -> String {
  NumberText.time(.seconds(min(seconds, 1e12)))
}
