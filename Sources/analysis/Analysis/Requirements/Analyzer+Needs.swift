import Expressions
import Knowledge
import Parallel
import SystemGraph
import SystemModel

extension Analyzer {
  /// Infers what each operation and data item requires, and adds it to their facts.
  func fillNeeds(_ facts: FactBase) -> ([OperationAnalysis], [Needs]) {
    let graph = facts.graph
    let stage = RequirementStage(facts: facts, rules: knowledge.requirements)
    let dataNeeds = Chunks.map(facts.all(.data)) { subjects in
      subjects.map { subject in
        let needs = stage.needs(of: subject)
        set(subject, "needs", needsRecord(needs, subject))
        return needs
      }
    }.flatMap(\.self)
    let subjects = facts.all(.operation)
    let (floor, check) = (LatencyFloor.prepared(graph), RequirementCheck(facts, knowledge))
    let operations = Chunks.map(Array(subjects.indices), smallest: 8) { indices in
      indices.map { analyze(graph.operations[$0], subjects[$0], stage, floor, check) }
    }.flatMap(\.self)
    return (operations, dataNeeds)
  }

  private func analyze(
    _ node: OperationNode, _ subject: Subject, _ stage: RequirementStage, _ floor: LatencyFloor,
    _ check: RequirementCheck
  ) -> OperationAnalysis {
    let needs = stage.needs(of: subject, stated: stage.stated(subject))
    set(subject, "needs", needsRecord(needs, subject))
    let gap = GuaranteeGap(of: node, needing: needs)
    gap.fill(subject.record)
    let results = check.results(of: node, subject, gap: gap)
    let gaps = results.filter(\.hasGap).byKind
    let certain = gaps.filter {
      $0.result.checked.status == .notMet && $0.result.checked.basis != .estimate
    }
    set(subject, "gaps", .texts(gaps.map(\.kind.rawValue)))
    set(subject, "unmet", .texts(certain.map(\.kind.rawValue)))
    FeasibilityConflict.fill(subject.record, requirements: [], reason: "")
    let required = node.plan.requirements
    var staleness: Double?
    if case .atMost(let bound)? = required.staleness?.value {
      staleness = bound.inMilliseconds
    }
    return OperationAnalysis(
      subject: subject, needs: needs, provided: gap.providedIDs, missing: gap.missingIDs,
      violation: gap.violation(of: node), excess: gap.excessCosts(of: node, floor),
      floor: node.floor,
      budget: required.latency?.value[atLeast: 99]?.value,
      availabilityTarget: required.availability?.value.fraction,
      stalenessMilliseconds: staleness, results: results)
  }

  func needsRecord(_ needs: Needs, _ subject: Subject) -> Value {
    let record = Expressions.Record(type: Needs.recordType, path: "\(subject.record.path).needs")
    needs.fill(record)
    return .record(record)
  }

  func set(_ subject: Subject, _ field: String, _ value: Value) {
    guard let index = subject.record.type.index(of: field) else { return }
    subject.record.values[index] = value
  }

  /// Finds the requirements that no design can meet together, and adds them to the facts.
  func findConflicts(_ facts: FactBase, _ operations: [OperationAnalysis])
    -> [FeasibilityConflict]
  {
    let conflicts = FeasibilityStage(graph: facts.graph, assumed: AssumedValues(knowledge))
      .feasibilityConflicts(operations) { facts.stance(of: $0, knowledge) }
    for conflict in conflicts { conflict.fill(operations[conflict.operation].subject.record) }
    return conflicts
  }
}
