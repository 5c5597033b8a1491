import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Whether one operation, one item or the system meets one requirement.
package struct RequirementResult: Sendable {
  package enum Origin: Hashable, Sendable {
    /// The spec states the requirement at this key path.
    case stated([String])
    /// Another operation states the requirement, and that operation's result includes this result.
    case passedOn
    /// The requirement is inferred from the data, or is a system-wide uptime target that does not
    /// apply to this operation because it is background work.
    case inferred
  }

  /// The large fields of a result, held by reference because several lists store each result.
  private final class Check: Sendable {
    let subject: Subject
    let origin: Origin
    let conclusion: Conclusion

    init(_ subject: Subject, _ origin: Origin, _ conclusion: Conclusion) {
      (self.subject, self.origin, self.conclusion) = (subject, origin, conclusion)
    }
  }

  /// The effect of findings and accepted risks on a result. It is empty for most results.
  private struct Review: Sendable {
    var conclusion: Conclusion?
    var finding: Finding?
    var isAccepted = false
    var acceptance: AcceptedRisk?
  }

  private static let unreviewed = Indirect(wrappedValue: Review())

  package let kind: RequirementKind
  /// The failure that the result is about, if the requirement has a limit for each.
  let tier: SystemModel.Loss?
  private let check: Check
  @Indirect private var review: Review

  package var subject: Subject { check.subject }
  package var origin: Origin { check.origin }
  /// The conclusion of `RequirementCheck`, before findings are taken into account.
  package var checked: Conclusion { check.conclusion }
  /// The result. A finding can make it worse than `checked`, but never better.
  package var conclusion: Conclusion { review.conclusion ?? checked }
  /// The finding that reports, refutes or questions this result.
  package var finding: Finding? { review.finding }
  /// Whether the team accepts or ignores that the requirement may not be met. This affects the
  /// design's approval, but not `conclusion`.
  package var isAccepted: Bool { review.isAccepted }
  /// The `accepted_risks` entry for an unproven (`.notShown`) result. It may have expired.
  package var acceptance: AcceptedRisk? { review.acceptance }

  init(
    _ kind: RequirementKind, of subject: Subject, _ origin: Origin, _ checked: Conclusion,
    tier: SystemModel.Loss? = nil
  ) {
    (self.kind, self.tier, check) = (kind, tier, Check(subject, origin, checked))
    _review = Self.unreviewed
  }

  mutating func attribute(to finding: Finding, concluding conclusion: Conclusion? = nil) {
    review = Review(conclusion: conclusion ?? review.conclusion, finding: finding)
  }

  mutating func doubt(_ conclusion: Conclusion) { review.conclusion = conclusion }

  /// Marks the result as accepted if `risk` has not expired, or if its finding is accepted or
  /// ignored (`isExcused`).
  mutating func accept(by risk: AcceptedRisk?, isExcused: Bool) {
    guard isExcused || risk != nil else { return }
    review.acceptance = risk
    review.isAccepted = isExcused || risk?.isExpired == false
  }

  package var isStated: Bool { origin != .inferred }

  /// The names of the subject and of the operation or item that states the requirement.
  var names: [String] {
    if case .stated(let path) = origin, path.count > 2 {
      [subject.name, path[1]]
    } else {
      [subject.name]
    }
  }

  /// Whether the design misses the requirement, or does not enforce a required staleness bound.
  /// Misses that are due to overload are excluded, because separate rules report them.
  package var hasGap: Bool {
    checked.status == .notMet && checked.caveat != .overloaded
      || kind == .staleness && checked.caveat == .unenforcedLag
      || kind == .availability && checked.caveat == .assumedShortfall
  }

  /// Whether the requirement holds, or is only inferred and no finding threatens it.
  package var isUnchallenged: Bool { conclusion.holds || conclusion.caveat == .unchecked }

  /// Whether the requirement is not met, and either the spec states it or more than a finding shows
  /// the miss.
  package var isMissed: Bool {
    conclusion.status == .notMet
      && (isStated || hasGap && (finding != nil || kind == .consistency))
  }
}

extension OperationAnalysis {
  /// Whether the operation's estimate falls short of its SLO of this kind.
  package func violates(_ kind: RequirementKind) -> Bool {
    results.contains { $0.kind == kind && $0.hasGap && !$0.checked.attained.isEmpty }
  }
}

extension [RequirementResult] {
  /// The worst result of each kind, with the session guarantees as part of consistency.
  package var byKind: [(kind: RequirementKind, result: RequirementResult)] {
    func key(_ result: RequirementResult) -> RequirementKind {
      result.kind == .session ? .consistency : result.kind
    }
    return groups(by: key).compactMap { alike in
      alike.max { $0.conclusion.isBetter(than: $1.conclusion) }.map { (key($0), $0) }
    }
  }
}
