import Analysis
import Knowledge
import SystemGraph
import SystemModel
import Verification

/// How the analysis of an edited spec differs from that of the original.
struct FixEffect {
  let closed: [Finding]
  let added: [Finding]
  /// The edited spec's unlikely violations, which are reported only if no serious problem is left.
  let unlikelyViolations: Set<FindingKey>
  let losses: [FixSideEffect]

  init(from original: Judged, to edited: Analysis) {
    let (analysis, judged) = (original.analysis, Judged(edited))
    let difference = Difference(from: original.compared, to: judged.compared)
    let known = Dictionary(
      analysis.verification.checks.map { ($0.id, Dictionary(grouping: $0.violations, by: \.key)) }
    ) { first, _ in first }
    // Do not blame the fix for unlikely violations, which surface once no serious problem is left.
    let unlikelyViolations = Set(edited.verification.unlikelyViolations.map(\.key))
    self.unlikelyViolations = unlikelyViolations
    let missed = Set(analysis.requirements.stated.filter { $0.status == .notMet }.map(\.kind))
    // A finding is not new if it now explains a requirement that was already unmet, even though
    // that raises its severity.
    func reportsOldShortfall(_ new: Finding) -> Bool {
      guard let kind = new.broken, missed.contains(kind) else { return false }
      return difference.before(new)?.isPresumed == false
        || !new.rule.reports.isEmpty
          && analysis.requirements[path: new.subject.path].contains {
            $0.kind == kind && $0.conclusion.status == .notMet
          }
    }
    added = difference.worse.filter { new in
      analysis.conflict(explaining: new) == nil && !reportsOldShortfall(new)
        && !(new.rule.isSearched
          && new.violation.map { unlikelyViolations.contains($0.key) } == true)
        && !new.repeats(new.violation.flatMap { known[$0.checks[0]]?[$0.key]?.first })
        // A finding that rested on an unknown setting was already as likely.
        && difference.before(new).map {
          $0.severity >= new.severity && $0.presumption?.ignoredSettings.isEmpty == false
        } != true
    }
    // A rule's finding is not closed if its violation reappears as a model checker finding.
    let violations = Set(
      judged.compared.findings.filter { $0.rule.isSearched && !$0.isPresumed }.compactMap(
        \.violation?.key))
    // A finding is not closed if the model check merely stopped before reaching its violation.
    let unfinished = Set(edited.verification.checks.filter { !$0.isComplete }.map(\.id))
    closed = difference.cleared.filter { old in
      unfinished.isDisjoint(with: old.violation?.checks ?? [])
        && old.violation.map { violations.contains($0.key) } != true
    }
    losses = FixSideEffect.all(from: original, to: judged, difference)
  }
}

/// An analysis with what each comparison reads from it.
struct Judged: Sendable {
  let analysis: Analysis
  let compared: Difference<Finding>.Side
  let shortfalls: [Shortfall]

  init(_ analysis: Analysis) {
    (self.analysis, compared, shortfalls) = (
      analysis, analysis.compared, Shortfall.all(in: analysis)
    )
  }
}

extension Finding {
  /// Whether the finding only repeats a violation of the original spec, whose report may list it under
  /// another cause.
  fileprivate func repeats(_ old: PropertyViolation?) -> Bool {
    guard rule.isSearched, let old, old.isReported else { return false }
    return old.severity >= rule.severity && (isPresumed || old.basis == .stated)
  }
}
