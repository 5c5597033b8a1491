import SystemGraph
import SystemModel

/// An operation's use of one service: a declared call, or a write to data that the service owns.
struct Call {
  let operation: OperationNode
  let service: ServiceNode
  /// The steps that call the service, each with its call.
  let declared: [(step: OperationPlan.Step, call: OperationPlan.Call)]
  /// The items that the operation writes and the service owns.
  let ownedItems: [DataNode]

  var handlers: [OperationNode] { unique(declared.flatMap(\.call.handlers.identified)) }

  static func all(of operation: OperationNode, _ ownership: DataOwnership) -> [Call] {
    let declared = operation.plan.steps.flatMap { step in step.calls.map { (step: step, call: $0) }
    }
    let owners = operation.writes.compactMap { ownership.remoteOwner(of: $0, for: operation) }
    return unique(declared.map(\.call.service) + owners).map { service in
      Call(
        operation: operation, service: service,
        declared: declared.filter { $0.call.service === service },
        ownedItems: operation.writes.filter {
          ownership.remoteOwner(of: $0, for: operation) === service
        })
    }
  }
}

extension Lowering {
  static let call: [Trait<Call>] = [
    .list(.operation, "operations", "The caller.") { $1.operations([$0.operation]) },
    .list(.item, "items", "What the service writes for the caller.") {
      $1.items($0.ownedItems + $0.handlers.flatMap(\.writes))
    },
    .one(.operation, "operation", "The caller.") { $1[.operation, $0.operation.name] },
    .one(.service, "service", "The callee.") { $1[.service, $0.service.name] },
    .answer(
      "has_effect", "The call changes something.", from: "services.*.read_only",
      "operations.*.lookup"
    ) { call in
      let effects = call.declared.map(\.call.hasSideEffect.value)
      if !call.ownedItems.isEmpty || effects.contains(true) { return true }
      if effects.allSatisfy({ $0 == false }) { return false }
      let isEffect =
        call.service.value.reversible != nil || call.handlers.contains { !$0.writes.isEmpty }
      return isEffect ? true : nil
    },
    .flag(
      "is_optional", "The operation succeeds without it.", from: "operations.*.optional",
      "operations.*.on_error"
    ) { call in
      call.operation.optionalComponents.contains(identical: call.service)
        || call.operation.ignoredComponents.contains(identical: call.service)
    },
    .flag("tolerates_duplicate", "A second call is declared harmless.") { call in
      call.declared.contains {
        $0.step.tolerates.contains(.duplicate) || $0.step.listed?.idempotent?.value == true
      }
    },
    .names("steps", "The declared steps that make it.") {
      $0.declared.compactMap(\.step.listed?.name.value)
    },
    .names("undos", "Its declared compensation, if any.", from: "operations.*.undo") {
      $0.declared.compactMap { $0.step.listed?.undo?.value }
    },
  ]
}
