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
  /// Whether the spec gives too little information to decide it, whatever the findings say.
  package var isUndecided = false
  /// Whether the spec states the requirement, as opposed to its data suggesting it.
  package var isStated = false
  /// The most severe finding that threatens the requirement, if it is at least of medium severity and
  /// needs no verification. A finding on one of the `causes` takes precedence.
  package var threat: Finding?
  /// The most severe of all findings that touch the requirement.
  package var doubt: Finding?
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

  private let graph: Graph
  private let operations: [OperationAnalysis]
  /// The requirements that findings on each subject threaten.
  private var threats: [Key: [Finding]] = [:]

  /// - Parameter findings: The findings to account for, if not all.
  package init(_ analysis: Analysis, findings: [Finding]? = nil) {
    self.init(
      analysis.graph, analysis.operations, findings: findings ?? analysis.findings,
      knowledge: analysis.knowledge)
  }

  init(
    _ graph: Graph, _ operations: [OperationAnalysis], findings: [Finding], knowledge: KnowledgeBase
  ) {
    (self.graph, self.operations) = (graph, operations)
    // Accepting a risk does not make a requirement hold.
    for finding in findings where finding.rule.severity >= .low {
      for kind in knowledge.threatened(by: finding.rule) {
        let key = Key(path: finding.subject.record.path, kind: kind)
        threats[key, default: []].append(finding)
      }
    }
  }

  /// The verdicts of the operation at an index of `Analysis.operations`.
  package subscript(index: Int) -> [RequirementVerdict] {
    let verdicts = operations[index].verdicts
    guard !threats.isEmpty, !verdicts.isEmpty else { return verdicts }
    let node = graph.operations[index]
    let parts = node.neededParts
    let running = parts.compactMap { $0 as? OperationNode }
    return verdicts.map { verdict in
      let found = parts.flatMap { part -> [Finding] in
        guard let own = threats[Key(path: part.record.path, kind: verdict.kind)],
          running.contains(where: { $0.relies(on: part, for: verdict.kind) })
        else { return [] }
        return own
      }
      guard !found.isEmpty else { return verdict }
      var verdict = verdict
      verdict.doubt = found.max { $0.rule.severity < $1.rule.severity }
      let causes = verdict.causes
      func rank(_ finding: Finding) -> (Int, Severity) {
        (causes.contains(finding.subject.name) ? 1 : 0, finding.rule.severity)
      }
      verdict.threat = found.filter { !$0.isPresumed && $0.rule.severity >= .medium }.max {
        rank($0) < rank($1)
      }
      if verdict.hasGap, verdict.threat != nil {
        verdict.status = .notMet
      } else if verdict.status != .notMet {
        verdict.status = .atRisk
      }
      return verdict
    }
  }

  /// Marks the findings that show a stated requirement to be broken, and raises them to high severity.
  func rated(_ found: FindingFilter.Found) -> FindingFilter.Found {
    var broken: [ObjectIdentifier: RequirementKind] = [:]
    for index in operations.indices
    where operations[index].verdicts.contains(where: { $0.isStated && $0.hasGap }) {
      for (checked, verdict) in zip(operations[index].verdicts, self[index])
      where verdict.isStated && verdict.status == .notMet {
        // The other gaps come from estimates, or from failures that the operation need not survive.
        let isSurvived =
          verdict.event == "failover" && graph.operations[index].plan.requirements.survive != nil
        let isCertain =
          checked.status == .notMet || [.survive, .onPartition].contains(verdict.kind)
          || verdict.kind == .dataLoss && isSurvived
        guard let threat = verdict.threat, isCertain || threat.rule.severity >= .high else {
          continue
        }
        broken[ObjectIdentifier(threat)] = broken[ObjectIdentifier(threat)] ?? verdict.kind
      }
    }
    return found.map { rank, finding in
      guard let kind = broken[ObjectIdentifier(finding)] else { return (rank, finding) }
      let rule = finding.rule.variant(severity: max(finding.rule.severity, .high))
      return (rank, finding.with(rule: rule, broken: kind))
    }
  }
}

extension OperationNode {
  /// Whether a problem in the part can break such a requirement of this operation.
  fileprivate func relies(on part: Node, for kind: RequirementKind) -> Bool {
    if part === self || part === service || part === plan.lock.value { return true }
    if let item = part as? DataNode { return writes.contains(identical: item) }
    guard let component = part as? ComponentNode else { return false }
    let changed = writtenStores + publishes.compactMap(\.store) + consumes.compactMap(\.store)
    if changed.contains(where: { $0 === part }) { return true }
    if readStores.contains(where: { $0 === part }) { return kind != .dataLoss }
    // Any other component matters only while it is down.
    return [.survive, .recoveryTime, .availability].contains(kind)
      && !dispensableComponents.contains(identical: component)
      && !(reads + writes).contains { $0.stores.contains { $0 === part } }
  }
}
