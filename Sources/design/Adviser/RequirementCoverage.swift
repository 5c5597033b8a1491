import SystemGraph
import SystemModel

/// What the advice does about one stated requirement. Nothing is built yet, so none is met.
package struct RequirementCoverage: Sendable {
  package enum Status: String, CaseIterable, Sendable {
    case notMet = "not met"
    case toImplement = "to implement"
    case notVerified = "not verified"
  }

  package let kind: RequirementKind
  /// The operation or the item that has the requirement; `nil` for the whole system.
  package let subject: String?
  package let status: Status
  /// The decisions that implement it, or the conflicts that give it up.
  package let decisions: [Decision]

  static func all(in advice: SystemAdvice) -> [RequirementCoverage] {
    var (byOperation, byItem): ([String: [Decision]], [String: [Decision]]) = ([:], [:])
    var givenUp: [String: [Decision]] = [:]
    for decision in advice.decisions where decision.table.subject != .system {
      for name in decision.operations { byOperation[name, default: []].append(decision) }
      for name in decision.items { byItem[name, default: []].append(decision) }
      for name in decision.affected where decision.isConflict {
        givenUp[name, default: []].append(decision)
      }
    }
    let graph = advice.subjects.graph
    let constraints = graph.description.constraints?.value ?? Constraints()
    let ofOperations = graph.operations.flatMap { operation in
      operation.plan.requirements.statedKinds.filter(operation.isConcerned).map {
        // The tables decide for the failure that must be survived, and for no other tier.
        let isCovered = operation.plan.requirements.tiers(of: $0).count < 2
        return RequirementCoverage(
          $0, operation.name, isCovered ? byOperation[operation.name] ?? [] : [],
          givenUp[operation.name] ?? [])
      }
    }
    let ofItems = graph.data.flatMap { item in
      let stated: [(RequirementKind, Bool)] = [
        (.invariants, !item.value.invariants.isEmpty), (.keepFor, item.value.keepFor != nil),
        (.residency, item.value.resident?.value == true || !constraints.residency.isEmpty),
      ]
      let decisions = byItem[item.name] ?? []
      return stated.filter(\.1).map { RequirementCoverage($0.0, item.name, decisions, decisions) }
    }
    let limitsProducts =
      constraints.managedOnly?.value == true || !constraints.required.isEmpty
      || !constraints.forbidden.isEmpty || !constraints.texts.isEmpty
    let ofSystem: [(RequirementKind, Bool)] = [
      (.budget, constraints.budget != nil), (.constraints, limitsProducts),
    ]
    return ofOperations + ofItems
      + ofSystem.filter(\.1).map { RequirementCoverage($0.0, nil, [], []) }
  }

  /// A table implements a requirement only if all its decisions about the subject do.
  private init(
    _ kind: RequirementKind, _ subject: String?, _ covering: [Decision], _ conflicts: [Decision]
  ) {
    let conflicts = conflicts.filter { $0.givesUp.contains(kind) }
    let incomplete = Set(covering.filter { !$0.implements.contains(kind) }.map(\.topic))
    let mechanisms = covering.filter { !incomplete.contains($0.topic) }
    (self.kind, self.subject) = (kind, subject)
    status = !conflicts.isEmpty ? .notMet : mechanisms.isEmpty ? .notVerified : .toImplement
    decisions = conflicts.isEmpty ? mechanisms : conflicts
  }
}

extension OperationNode {
  /// Whether a requirement says something about the operation. One that the whole system states
  /// says nothing about an operation that lacks the reads or the effects that it is about.
  fileprivate func isConcerned(by kind: RequirementKind) -> Bool {
    if value.requirements?.value.statedKinds.contains(kind) == true { return true }
    let hasEffect = !writes.isEmpty || plan.calls.contains(where: \.mayHaveSideEffect)
    return switch kind {
    case .dataLoss: !writes.isEmpty
    case .exactlyOnce, .atomicity: hasEffect
    case .ordering: hasEffect || !publishes.isEmpty
    case .staleness, .session: !reads.isEmpty
    case .onPartition, .availability: isRequest
    case .latency, .deadline: true
    default: !reads.isEmpty || !writes.isEmpty
    }
  }
}
