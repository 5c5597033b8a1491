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
  /// The stated requirements whose results got worse, each with the path of its subject.
  let worsened: [(path: String, name: String, conclusion: Conclusion)]

  init(from analysis: Analysis, _ shortfalls: [Shortfall], to edited: Analysis) {
    // Suppressed findings count, so that a fix cannot introduce one unnoticed.
    let after = edited.findings + edited.suppressed
    let before = Dictionary(grouping: analysis.findings + analysis.suppressed, by: \.fingerprint)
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
      return before[new.fingerprint]?.contains { !$0.isPresumed } == true
        || !new.rule.reports.isEmpty
          && analysis.requirements[path: new.subject.path].contains {
            $0.kind == kind && $0.conclusion.status == .notMet
          }
    }
    added = after.filter { new in
      analysis.conflict(explaining: new) == nil && !reportsOldShortfall(new)
        && !(new.rule.isSearched
          && new.violation.map { unlikelyViolations.contains($0.key) } == true)
        && !new.repeats(new.violation.flatMap { known[$0.checks[0]]?[$0.key]?.first })
        && !before[new.fingerprint, default: []].contains { old in
          old.rule.severity >= new.rule.severity
            && (new.isPresumed || old.presumption?.ignoredSettings.isEmpty != true)
        }
    }
    let remaining = Set(after.map(\.fingerprint))
    // A rule's finding is not closed if its violation reappears as a model checker finding.
    let violations = Set(
      after.filter { $0.rule.isSearched && !$0.isPresumed }.compactMap(\.violation?.key))
    // A finding is not closed if the model check merely stopped before reaching its violation.
    let unfinished = Set(edited.verification.checks.filter { !$0.isComplete }.map(\.id))
    closed = analysis.findings.filter { old in
      !remaining.contains(old.fingerprint)
        && unfinished.isDisjoint(with: old.violation?.checks ?? [])
        && old.violation.map { violations.contains($0.key) } != true
    }
    losses = FixSideEffect.all(
      from: (analysis, shortfalls), to: (edited, Shortfall.all(in: edited)))
    let statuses = Dictionary(
      analysis.requirements.stated.map { ($0.path, $0.status) }, uniquingKeysWith: max)
    worsened = edited.requirements.stated.filter { $0.status > statuses[$0.path] ?? .notMet }
      .flatMap { stated in
        stated.deciding.map { ($0.subject.path, stated.name, $0.conclusion) }
      }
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
