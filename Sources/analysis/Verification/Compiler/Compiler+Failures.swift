import SystemModel

/// Decides which steps can fail, and which duplicates a per-entity idempotency key prevents.
extension Compiler {
  /// Marks the actions that can raise an error, if an error has other consequences than a crash.
  mutating func markErrors() {
    guard !plan.isRepaired || operation.handlesErrors else { return }
    var hasActed = false
    for position in plan.actions.indices.prefix(plan.finish) {
      let action = plan.actions[position]
      guard action.service != nil || action.instruction.isEffect && !action.isImplicit else {
        continue
      }
      // A queue in the process's own memory does not return errors.
      let broker = action.publication.flatMap { operation.publishes[$0].broker }
      if broker.map({ design.stores[$0].isInProcess }) != true {
        plan.actions[position].instruction = withErrors(action, at: position, hasActed: hasActed)
      }
      hasActed = true
    }
  }

  private mutating func withErrors(_ action: PlannedAction, at position: Int, hasActed: Bool)
    -> Instruction
  {
    var instruction = action.instruction
    let step = action.step.map { operation.steps[$0] }
    let isCall = action.service != nil
    if step?.ignoresErrors == true {
      let next = plan.actions[position...].firstIndex { $0.step != action.step } ?? plan.finish
      instruction.afterIgnoredError = UInt8(next)
      instruction.mayFail = false
      instruction.mayError = true
      instruction.expectsError = true
      return instruction
    }
    let handlers = operation.handlers(of: action)
    let isHandled = !handlers.isEmpty
    if step?.isRetriable == true || step?.tolerates.contains(.loss) == true && !isHandled {
      return instruction
    }
    // A handled error from a callee is routine, and uses no fault budget. An error from the
    // operation's own store counts as a fault.
    instruction.expectsError = isHandled && isCall
    if operation.ignoresErrors {
      instruction.mayFail = true
    } else if isHandled || operation.progress != .durable && !operation.isSaga {
      let isRetriedAlone = plan.delivery.retriesErrors && plan.delivery.afterCrash == .never
      let isDistinct = isHandled || isRetriedAlone
      instruction.mayError =
        isCall
        ? isDistinct || operation.isInWorkflow
        : isDistinct && hasActed || isHandled && !isClaim(action)
      if operation.isInWorkflow, !instruction.isLookup, isCall || writesOutsideEntityStores(action),
        exhaustsRetries()
      {
        instruction.mayFail = true
      }
      if isDistinct, instruction.opcode == .call, step?.onTimeout == nil {
        instruction.retriesTimeout = operation.retriesCalls == true && operation.attempts == nil
        instruction.onTimeout = .raise
      }
    }
    // Separate a rejection from errors such as throttling or "in progress". Those errors leave the
    // outcome unknown, so only a `when: error` step handles them.
    if instruction.keyMemory != .nothing, instruction.mayError,
      handlers.contains(.rejected) || handlers.contains(.afterUndo)
    {
      instruction.mayBeRefused = true
      instruction.mayError = handlers.contains(.error)
    }
    if instruction.opcode == .call, handlers.contains(.timeout), step?.onTimeout != .undo {
      instruction.retriesTimeout = instruction.retriesTimeout || step?.onTimeout == .retry
      instruction.onTimeout = step?.onTimeout == .reconcile ? .ignored : .handle
    }
    if instruction.onTimeout != .ignored, instruction.timeout == .never {
      instruction.timeout = .fault
    }
    return instruction
  }

  /// Whether the action claims a row by changing its state, and no error handler explicitly lists
  /// the action's step. Handlers are assumed to cover only failures after such a claim.
  private func isClaim(_ action: PlannedAction) -> Bool {
    action.writes.contains { design.item(of: $0.cell).isEntity && $0.details.changesState }
      && !operation.steps.contains { step in action.step.map(step.handledSteps.contains) == true }
  }

  /// Tells each error step which failures it handles.
  mutating func markErrorSteps() {
    guard operation.handlesErrors else { return }
    let isScoped = operation.steps.contains { !$0.handledSteps.isEmpty }
    // `covers` needs one bit for each step, plus bit 0 for the actions that belong to no step.
    if isScoped, operation.steps.count >= UInt64.bitWidth { return plan.fitsModel = false }
    for (position, action) in plan.actions.enumerated() where action.compensates == nil {
      guard let index = action.step else { continue }
      let step = operation.steps[index]
      if isScoped { plan.actions[position].instruction.step = UInt8(index + 1) }
      guard let condition = step.condition else { continue }
      plan.actions[position].instruction.covers =
        step.handledSteps.isEmpty ? .max : step.handledSteps.reduce(0) { $0 | 2 << $1 }
      plan.actions[position].instruction.handles =
        switch condition {
        case .error, .afterUndo: [.rejected, .timedOut, .failed]
        case .rejected: .rejected
        case .timeout: .timedOut
        case .exhausted: .exhausted
        }
    }
  }

  var exhaustion: Delivery.Exhaustion {
    let isHandled = operation.steps.contains { $0.condition == .exhausted }
    guard operation.attempts != .max else { return .never }
    if operation.countsAttemptsInRow { return isHandled ? .nextSelection : .abandonsRow }
    return !isHandled ? .never : operation.attempts == nil ? .anyFailure : .lastDelivery
  }

  /// Whether the action writes to a store other than those that hold the operation's status rows
  /// (entities). Like a call, such a write can keep failing while status updates still succeed.
  private func writesOutsideEntityStores(_ action: PlannedAction) -> Bool {
    let entities = operation.steps.flatMap(\.writes).filter { design.item(of: $0).isEntity }
    let stores = entities.map { design.cells[$0].store }
    return !stores.isEmpty
      && action.writes.contains { !stores.contains(design.cells[$0.cell].store) }
  }

  private mutating func exhaustsRetries() -> Bool {
    if ![.never, .anyFailure].contains(plan.delivery.exhaustion) { return true }
    guard operation.trigger == .message, let attempts = operation.attempts, attempts != .max else {
      return false
    }
    return !has(
      .deadLetter(operation: index, consumption: consumption),
      stated: operation.consumes[consumption].hasDeadLetter ?? design.practices.deadLetters)
  }

  /// Whether the step is deduplicated across all requests for one entity, and not only across the
  /// retries of one request.
  mutating func isKeyedByEntity(step position: Int) -> Bool {
    let step = operation.steps[position]
    if let stated = step.keyCoversEntity { return stated }
    guard step.oncePer != nil else { return false }
    if step.isIdempotent == true { return true }
    let mayHaveKey =
      step.hasKey || operation.hasKey
      || step.calls.contains { design.services[$0].deduplicates != false }
    return mayHaveKey && has(.entityKey(operation: index, step: position))
  }
}

extension AbstractDesign.Operation {
  /// Returns the `when` conditions of the error steps that cover an action. `rejected` and
  /// `timeout` apply only to calls.
  func handlers(of action: PlannedAction) -> [StepCondition] {
    steps.filter { $0.handledSteps.isEmpty || action.step.map($0.handledSteps.contains) == true }
      .compactMap(\.condition).filter { action.service != nil || $0 != .rejected && $0 != .timeout }
  }
}
