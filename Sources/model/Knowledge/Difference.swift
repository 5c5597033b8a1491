/// A finding of an analysis or of a saved report.
package protocol ComparedFinding: Sendable {
  var fingerprint: String { get }
  var severity: Severity { get }
  var isPresumed: Bool { get }
  var isAccepted: Bool { get }
}

/// The result of a requirement in an analysis or in a saved report.
package struct ComparedResult: Sendable {
  package let path: String
  /// The key with its value, such as `survive: zone`.
  package let statement: String
  package let status: RequirementStatus
  package let reason: String
  /// The fingerprint of the finding that explains it.
  package let finding: String?
  package let isEstimate: Bool

  package init(
    path: String, statement: String, status: RequirementStatus, reason: String, finding: String?,
    isEstimate: Bool
  ) {
    (self.path, self.statement, self.status) = (path, statement, status)
    (self.reason, self.finding, self.isEstimate) = (reason, finding, isEstimate)
  }
}

/// How the findings and results of two analyses differ. The check of a fix, `diff` and the comparison
/// of options all read from it whether a change is worse.
package struct Difference<Finding: ComparedFinding>: Sendable {
  package typealias Side = (findings: [Finding], results: [ComparedResult])

  package private(set) var new: [Finding] = []
  package let cleared: [Finding]
  /// The findings whose severity, confirmation or acceptance has changed.
  package private(set) var changed: [(old: Finding, new: Finding)] = []
  /// The requirements that both sides state alike, and whose results differ.
  package let results: [(old: ComparedResult, new: ComparedResult)]

  /// Matches findings one to one by their fingerprints, and results by their paths.
  package init(from before: Side, to after: Side) {
    var free = Dictionary(grouping: before.findings.indices.reversed()) {
      before.findings[$0].fingerprint
    }
    for finding in after.findings {
      guard let index = free[finding.fingerprint]?.popLast() else {
        new.append(finding)
        continue
      }
      let old = before.findings[index]
      if (old.severity, old.isAccepted, old.isPresumed) != (
        finding.severity, finding.isAccepted, finding.isPresumed
      ) {
        changed.append((old, finding))
      }
    }
    cleared = free.values.joined().sorted().map { before.findings[$0] }
    let known = Dictionary(before.results.map { ([$0.path, $0.statement], $0) }) { first, _ in first
    }
    results = after.results.compactMap { result in
      known[[result.path, result.statement]].flatMap {
        $0.status == result.status ? nil : (old: $0, new: result)
      }
    }
  }

  /// The findings that are new, more severe, no longer accepted, or newly confirmed.
  package var worse: [Finding] {
    new
      + changed.filter { old, new in
        new.severity > old.severity || old.isAccepted && !new.isAccepted
          || old.isPresumed && !new.isPresumed
      }.map(\.new)
  }

  /// The results that are worse than before.
  package var worsened: [ComparedResult] {
    results.filter { $0.new.status > $0.old.status }.map(\.new)
  }

  /// Whether a requirement is no longer missed, and none has stopped holding or is newly missed.
  package var meetsMore: Bool {
    results.contains { $0.old.status == .notMet } && worsened.allSatisfy(\.status.holds)
  }

  /// The old version of a changed finding.
  package func before(_ finding: Finding) -> Finding? {
    changed.first { $0.new.fingerprint == finding.fingerprint }?.old
  }

  package var hasSameFindings: Bool { new.isEmpty && cleared.isEmpty && changed.isEmpty }
}
