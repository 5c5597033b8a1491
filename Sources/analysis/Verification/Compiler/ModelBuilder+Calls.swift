/// Links a call to the other calls with its key, to the lookups that ask about it, and to its webhooks.
extension ModelBuilder {
  /// A call with an effect, in one role of the group.
  struct Call {
    let role: Int
    let action: PlannedAction
  }

  private var calls: [Call] {
    plans.indices.flatMap { role in
      plans[role].actions.filter { $0.instruction.opcode == .call }.map {
        Call(role: role, action: $0)
      }
    }
  }

  private func step(of action: PlannedAction, role: Int) -> AbstractDesign.Step? {
    action.step.flatMap { operation(role)?.steps[$0] }
  }

  // MARK: Idempotency keys

  /// Returns the bit of a key that several programs send and one of them can see refused, or else 0.
  func sharedKey(of action: PlannedAction, role: Int) -> UInt8 {
    guard action.instruction.opcode == .call, action.instruction.isKeyedByEntity else { return 0 }
    let keyed = calls.filter(\.action.instruction.isKeyedByEntity)
    let shared = keyed.filter { call in
      call.action.instruction.mayBeRefused
        && keyed.contains { $0.role != call.role && repeats($0, call) }
    }
    return shared.firstIndex { repeats(Call(role: role, action: action), $0) }.map { 1 << $0 } ?? 0
  }

  /// Whether two calls are the same request. A key of the same name does not show that alone, because
  /// a charge and its refund can both derive theirs from one row.
  private func repeats(_ one: Call, _ other: Call) -> Bool {
    guard one.action.service == other.action.service,
      let first = group.roles[one.role].operation, let second = group.roles[other.role].operation
    else { return false }
    guard first != second else { return one.action.step == other.action.step }
    let steps = [one, other].map { step(of: $0.action, role: $0.role) }
    guard let key = steps[0]?.entityKey, key == steps[1]?.entityKey,
      steps[0]?.reverses == steps[1]?.reverses
    else { return false }
    let records = [one, other].map(recordedState)
    return steps[0]?.name != nil && steps[0]?.name == steps[1]?.name
      || records[0] != nil && records[0] == records[1]
  }

  /// The state that records the success of a call, if no other call comes first.
  private func recordedState(after call: Call) -> Effect.Identity? {
    let later = plans[call.role].actions.prefix(plans[call.role].finish)
      .drop { $0.step != call.action.step || $0.service != call.action.service }.dropFirst()
    return later.prefix { $0.instruction.opcode != .call }.flatMap(\.writes).first {
      $0.details.to != 0
    }
    .map { Effect.Identity(target: .cell($0.cell), state: $0.details.to) }
  }
}
