import SystemGraph
import SystemModel

/// Compiles the calls of a step.
extension Compiler {
  mutating func compileCall(to service: Int, step position: Int) {
    let step = operation.steps[position]
    let callee = design.services[service]
    var action = PlannedAction(.read, step: position)
    action.service = service
    let copies = callee.cell.map { design.cells[$0].copies } ?? []
    let fetches = copies.contains(where: operation.writes)
    guard !fetches, step.sideEffects[service] ?? !has(.readOnly(service: service)) else {
      action.instruction.isLookup = step.isLookup && !fetches
      action.cell = action.instruction.isLookup ? nil : callee.cell
      plan.actions.append(action)
      return
    }
    plan.effectCount += 1
    let isSafe = isDeduplicated(by: service, step: step)
    action.instruction.opcode = .call
    action.instruction.isRequired = true
    action.instruction.onRepeat =
      isSafe || step.tolerates.contains(.duplicate) ? .harmless : .doubles
    action.instruction.fencing = fencing(ofCallTo: service, step: step, isSafe: isSafe)
    switch step.onTimeout ?? (retriesCall(step, isSafe: isSafe) ? .retry : .reconcile) {
    case .retry: action.instruction.onTimeout = .retry
    case .undo: action.instruction.onTimeout = operation.isRepaired ? .ignored : .undo
    case .reconcile, .escalate: break
    }
    if action.instruction.onTimeout != .ignored {
      let isSlow = operation.lateCallees.contains(service)
      action.instruction.timeout = isSlow ? .ordinary : .fault
    }
    action.instruction.mayArriveLate =
      action.instruction.onTimeout == .undo && step.undo != nil
      && !has(.cancellationMarker(operation: index, step: position), stated: step.cancelsLateCall)
    action.instruction.mayFail = mayBeRejected(position)
    action.instruction.isKeyedByEntity =
      isSafe && !design.outlivesKeys(index, of: service) && isKeyedByEntity(step: position)
    if isSafe, step.hasKey || operation.hasKey, callee.deduplicates != false {
      action.instruction.keyMemory = callee.isExternal ? .outcome : .success
    }
    if step.undo == nil, !plan.isRepaired, !operation.handlesErrors,
      !step.tolerates.contains(.duplicate)
    {
      action.reliesOn = openReads.map(\.cell).filter { cell in
        design.item(of: cell).isBounded
          && !operation.steps[..<position].contains { $0.writes.contains(cell) }
          && operation.steps[(position + 1)...].contains { $0.writes.contains(cell) }
      }
    }
    plan.actions.append(action)
  }

  /// Returns how a callee treats a stale holder. `isSafe` is whether the call can be repeated.
  private mutating func fencing(ofCallTo service: Int, step: AbstractDesign.Step, isSafe: Bool)
    -> Instruction.Fencing
  {
    guard plan.lock != nil, !step.tolerates.contains(.duplicate) else { return .exempt }
    let callee = design.services[service]
    let kind = EffectKind(callingExternal: callee.isExternal || step.relays.contains(service))
    let isKeyed =
      step.hasKey || operation.hasKey
      ? callee.deduplicates != false : callee.isExternal && callee.deduplicates == true
    var safeguards: [SafeguardKind] = isSafe ? [isKeyed ? .idempotencyKey : .idempotent] : []
    if safeguards == [.idempotent],
      has(.commutativity(operation: index), stated: operation.isCommutative)
    {
      safeguards.append(.commutative)
    }
    guard safeguards.covering(.staleHolder, of: kind).isEmpty else { return .exempt }
    return SafeguardKind.fencingToken.covers(.staleHolder, of: kind)
      ? fencing(at: callee.name) : .unfenced
  }

  private mutating func retriesCall(_ step: AbstractDesign.Step, isSafe: Bool) -> Bool {
    if step.isRetriable == true || operation.progress == .durable { return true }
    return operation.retriesCalls ?? (isSafe || !has(.callerRetries(operation: index)))
  }

  private mutating func isDeduplicated(by service: Int, step: AbstractDesign.Step) -> Bool {
    // If a repeated call certainly reaches a non-idempotent operation, the call is not
    // deduplicated, even if the caller declares it idempotent or sends an idempotency key.
    if step.repeatTargets[service]?.isCertain == true { return false }
    if step.isIdempotent == true { return true }
    guard step.hasKey || operation.hasKey && step.isIdempotent == nil else {
      // A durable workflow repeats a step with the same arguments, which include the key that the
      // callee's operations require. A caller that starts the workflow again does not.
      let callee = design.services[service]
      let passesKey =
        operation.progress == .durable && operation.attempts ?? 1 == 1 && !operation.hasCallers
        && operation.trigger == .request && operation.isRepeatedByUsers != true
        && (step.isIdempotent ?? operation.isIdempotent) == nil && !callee.isExternal
        && callee.deduplicates == true
      return passesKey || isIdempotent(step)
    }
    let isAssured = operation.isIdempotent == true || design.practices.idempotency == true
    return has(
      .deduplication(service: service),
      stated: design.services[service].deduplicates ?? (isAssured ? true : nil))
  }

  mutating func isIdempotent(_ step: AbstractDesign.Step) -> Bool {
    has(
      .idempotency(operation: index),
      stated: step.isIdempotent ?? operation.isIdempotent
        ?? (operation.hasKey ? false : design.practices.idempotency))
  }

  /// Whether a step can fail permanently after an earlier step has had an effect.
  mutating func mayBeRejected(_ position: Int) -> Bool {
    let step = operation.steps[position]
    if operation.ignoresErrors || step.ignoresErrors || step.isErrorHandler { return false }
    // A retry under the same key gets the same rejection, so it cannot complete an earlier call.
    let followsCall = plan.actions.contains { action in
      action.instruction.isRequired && action.service.map { design.services[$0].isExternal } == true
    }
    let needsAnswer =
      (operation.atomicity == .allOrNothing || operation.atomicity == .eventual && followsCall)
      && step.calls.contains { design.services[$0].isExternal }
    guard step.position != nil, operation.isSaga || step.isRetriable != nil || needsAnswer,
      !operation.isRepaired, design.practices.finishing != true,
      plan.actions.contains(where: \.instruction.isRequired)
    else { return false }
    return !has(.retriable(operation: index, step: position), stated: step.isRetriable)
  }

  /// Returns how a store or service treats a stale holder of the operation's lock.
  mutating func fencing(at target: String) -> Instruction.Fencing {
    guard let index = plan.lock else { return .exempt }
    let lock = design.locks[index]
    // A database lock without a lease has no token unless the spec says so.
    let usual = plan.delivery.leaseExpiry == .never ? false : design.practices.fencing
    // Tokens from separate copies of a lock are not comparable.
    if lock.store.map({ design.stores[$0].hasSeparateCopies }) == true { return .unfenced }
    guard has(.fencing(lock: index), stated: lock.isFenced ?? usual) else { return .unfenced }
    return lock.protects.isEmpty || lock.protects.contains(target) ? .token : .exempt
  }
}
