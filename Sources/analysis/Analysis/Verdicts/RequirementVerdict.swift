import Knowledge
import SystemGraph

/// Whether the design meets one requirement of one operation.
package struct RequirementVerdict: Sendable {
  package enum Status: String, Sendable {
    case met, unknown
    case notMet = "not-met"
    /// The requirement holds only under favorable conditions, or a finding threatens it.
    case atRisk = "at-risk"
    /// The analysis cannot prove the requirement, but no finding threatens it.
    case noFinding = "no-finding"
  }

  package let kind: RequirementKind
  package internal(set) var status: Status
  /// Whether the guarantees, failure outcomes or estimates fall short of the requirement.
  package var hasGap = false
  /// The first finding that threatens the requirement and needs no verification.
  package var threat: Finding?
  /// The components or failures that cause the gap.
  package var causes: [String] = []
  /// The least severe event that loses data, for a gap in `dataLoss`.
  package var event: String?
}

/// The final verdicts, which also account for the findings.
package struct RequirementVerdicts: Sendable {
  private struct Key: Hashable {
    let path: String
    let kind: RequirementKind
  }

  private let analysis: Analysis
  /// The requirements that findings on each subject threaten.
  private var threats: [Key: [Finding]] = [:]

  /// - Parameter findings: The findings to account for, if not all.
  package init(_ analysis: Analysis, findings: [Finding]? = nil) {
    self.analysis = analysis
    let kinds = Dictionary(analysis.knowledge.categories.map { ($0.id, $0.threatens) }) { $1 }
    // Accepting a risk does not make a requirement hold.
    for finding in findings ?? analysis.findings where finding.rule.severity >= .medium {
      for kind in kinds[finding.rule.category] ?? [] {
        let key = Key(path: finding.subject.record.path, kind: kind)
        threats[key, default: []].append(finding)
      }
    }
  }

  /// The verdicts of the operation at an index of `Analysis.operations`.
  package subscript(index: Int) -> [RequirementVerdict] {
    let node = analysis.graph.operations[index]
    var subjects: [Node?] = [node, node.service, node.plan.lock.value]
    subjects += node.writes as [Node?]
    subjects += node.stores as [Node?]
    subjects += node.publishes.map(\.store) as [Node?]
    subjects += node.consumes.map(\.store) as [Node?]
    let paths = subjects.compactMap { $0?.record.path }
    let onlyRead = node.readStores.filter { !node.writtenStores.contains(identical: $0) }
      .map(\.record.path)
    return analysis.operations[index].verdicts.map { verdict in
      let found = paths.filter { verdict.kind != .dataLoss || !onlyRead.contains($0) }
        .compactMap { threats[Key(path: $0, kind: verdict.kind)] }
      guard !found.isEmpty, verdict.status != .notMet else { return verdict }
      var verdict = verdict
      verdict.threat = found.joined().first { !$0.isPresumed }
      verdict.status = verdict.hasGap && verdict.threat != nil ? .notMet : .atRisk
      return verdict
    }
  }
}
