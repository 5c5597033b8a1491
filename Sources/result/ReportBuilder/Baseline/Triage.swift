import Analysis
import Knowledge
import ReportModel

/// Classifies findings as accepted, known from a baseline report, or open.
package struct Triage: Sendable {
  /// The status of each finding, in report order.
  package let statuses: [FindingStatus]
  /// Baseline findings that no longer occur, in baseline order.
  package let gone: [RecordedFinding]
  /// Whether there is a baseline.
  package let isCompared: Bool

  /// The indices of the open findings.
  package var open: [Int] {
    statuses.indices.filter { statuses[$0].isOpen }
  }

  /// Without a baseline, every finding that is not accepted is open.
  package init(_ findings: [Finding]) {
    statuses = findings.map { $0.isAccepted ? .accepted(isKnown: false) : .open(.notCompared) }
    gone = []
    isCompared = false
  }

  /// Compares the findings with a baseline. A finding that is in the baseline is classified as
  /// known rather than open.
  ///
  /// Each baseline finding matches at most one current finding. It must have the same rule and
  /// subject and be at least as severe. It must also be unaccepted, so that a risk is reviewed
  /// again when its acceptance expires.
  ///
  /// - Parameter suppressed: The findings that still occur but are not reported. They are not
  /// listed in `gone`.
  package init(_ findings: [Finding], since baseline: RecordedReport, suppressed: [Finding] = []) {
    var old: [String: [Int]] = [:]
    for (index, finding) in baseline.findings.enumerated() {
      old[finding.fingerprint, default: []].append(index)
    }
    var isMatched = [Bool](repeating: false, count: baseline.findings.count)
    /// Finds the first unmatched baseline finding that has this fingerprint and satisfies `suits`,
    /// and marks it as matched.
    func take(_ finding: Finding, _ suits: (RecordedFinding) -> Bool) -> Bool {
      let free = finding.fingerprints.flatMap { old[$0] ?? [] }.first {
        !isMatched[$0] && suits(baseline.findings[$0])
      }
      guard let free else { return false }
      isMatched[free] = true
      return true
    }
    var standings = [FindingStatus](repeating: .accepted(isKnown: false), count: findings.count)
    for (index, finding) in findings.enumerated() where !finding.isAccepted {
      if take(finding, { !$0.isAccepted && $0.severity >= finding.rule.severity }) {
        standings[index] = .known
      }
    }
    for (index, finding) in findings.enumerated() where standings[index] != .known {
      if finding.isAccepted {
        standings[index] = .accepted(isKnown: take(finding) { _ in true })
      } else if take(finding, { !$0.isAccepted }) {
        standings[index] = .open(.moreSevere)
      } else {
        standings[index] = .open(take(finding) { _ in true } ? .acceptanceExpired : .new)
      }
    }
    for finding in suppressed { _ = take(finding) { _ in true } }
    self.statuses = standings
    // A lock's defects are merged into one finding that carries all their fingerprints. While that
    // finding remains, do not list any of those defects as gone.
    let merged = Set(findings.filter { $0.subject.kind == .coordination }.flatMap(\.fingerprints))
    gone = baseline.findings.indices.filter { !isMatched[$0] }.map { baseline.findings[$0] }
      .filter { !merged.contains($0.fingerprint) }
    isCompared = true
  }
}
