import SystemModel

/// Compiles the end of a run, its duplicate checks and its compensations.
extension Compiler {
  mutating func compileEnding() {
    // Reserve room for two instructions per action, because each action may need a compensation.
    plan.fitsModel = 2 * plan.actions.count <= Model.maximumInstructions
    guard plan.fitsModel else { return }
    var effects: UInt8 = 0
    for position in plan.actions.indices where plan.actions[position].instruction.isEffect {
      plan.actions[position].instruction.effect = effects
      effects += plan.actions[position].instruction.keyMemory == .outcome ? 2 : 1
    }
    let finish = plan.finish
    for position in plan.actions.indices.dropFirst(finish) {
      plan.actions[position].instruction.isRequired = false
      plan.actions[position].instruction.timeout = .never
    }
    resolveDuplicateChecks()
    markRepairs()
    markEscalations()
    markErrors()
    if plan.actions.contains(where: {
      $0.instruction.mayFail || $0.instruction.mayError || $0.instruction.onTimeout == .undo
        || $0.instruction.isLookup
    }) || operation.isInWorkflow {
      compileCompensations()
    }
    markErrorSteps()
    guard operation.progress == .durable else { return }
    for position in plan.actions.indices.dropFirst() {
      // After a crash, a workflow engine repeats the step whose result it had not yet recorded.
      let previous = plan.actions[position - 1]
      guard previous.instruction.opcode != .acknowledge else { continue }
      // A call is not repeated if a status lookup or an operator determines its outcome.
      let reconciles =
        previous.service != nil
        && [.reconcile, .escalate].contains(previous.step.flatMap { operation.steps[$0].onTimeout })
      let start =
        previous.step.flatMap { step in
          plan.actions.firstIndex { $0.step ?? -1 >= transactions[step] }
        } ?? position - 1
      // If the previous action committed a state change, resume after that action. Repeating it
      // would find the change already made.
      let isRecorded =
        previous.instruction.opcode == .commit
        && previous.writes.contains { $0.details.to != 0 || $0.details.from != nil }
      plan.actions[position].instruction.recovery = UInt8(
        position > finish || reconciles || isRecorded ? position : start)
    }
  }

  /// Links each idempotency key lookup, and each read that detects finished work, to the commit
  /// that it checks.
  private mutating func resolveDuplicateChecks() {
    let finish = plan.finish
    let isDurable = operation.progress == .durable
    for position in plan.actions.indices {
      let action = plan.actions[position]
      var checked: Int?
      if action.instruction.opcode == .checkKey {
        checked = plan.actions.lastIndex {
          $0.instruction.isRequired && (isDurable || $0.instruction.opcode == .commit)
        }
        if checked == nil { plan.actions[position].instruction.opcode = .skip }
        // If two duplicates run concurrently, the one that fails to insert the key stops.
        if let checked, plan.actions[checked].instruction.onRepeat == .skips {
          plan.actions[checked].instruction.onRepeat = .stops
        }
      } else if let cell = action.cell, action.cache == nil, recognizesFinishedWork(in: cell) {
        checked = plan.actions[min(position, finish)..<finish].firstIndex {
          $0.instruction.opcode == .commit && $0.writes.contains { $0.cell == cell }
        }
      }
      if let checked {
        plan.actions[position].instruction.effect = plan.actions[checked].instruction.effect
        plan.actions[position].instruction.isKeyedByEntity =
          plan.actions[checked].instruction.isKeyedByEntity
      }
      // After it finds a step already done, a durable workflow continues with the next step.
      var resumes = isDurable && action.instruction.opcode != .checkKey
      if !resumes, action.cell != nil, let checked { resumes = continuesAfterFinding(checked) }
      plan.actions[position].instruction.target =
        UInt8(resumes ? min((checked ?? position) + 1, finish) : finish)
    }
  }

  /// Returns whether a retry still publishes the events that follow `commit` when it finds that an
  /// earlier attempt has already committed.
  private mutating func continuesAfterFinding(_ commit: Int) -> Bool {
    // A periodic job never republishes, because it does not select finished work again.
    guard keyCell == nil, !operation.isPeriodic,
      operation.isIdempotent != true
        || !plan.actions[commit].writes.contains(where: { $0.kind == .modify }),
      let publication = plan.actions[commit..<plan.finish].lazy.compactMap(\.publication).first
    else { return false }
    let skipsDuplicates = plan.actions[commit].writes.contains {
      $0.details.from == .absent && $0.details.otherwise == .skip
    }
    return skipsDuplicates || has(.republishing(operation: index, publication: publication))
  }

  /// Returns whether reading the cell tells a retry that an earlier attempt has already written it.
  private mutating func recognizesFinishedWork(in cell: Int) -> Bool {
    // If a poll does not change the selected row's state, assume that it marks the row as done in
    // another field, such as a due time.
    let marksField =
      operation.selection?.cell == cell
      && !operation.steps.contains { $0.writes.contains(cell) && $0.details(of: cell).changesState }
    let isTested = operation.steps.contains { !$0.tests(of: cell).isEmpty }
    if design.item(of: cell).isSplit || isTested && !marksField { return false }
    if cell == keyCell { return true }
    guard operation.isIdempotent != false, design.cells[cell].sources.isEmpty else { return false }
    let claimsValue =
      design.item(of: cell).isUnique && plan.write(of: cell)?.details.changesExistingRow != true
    if claimsValue || operation.isPeriodic && !design.item(of: cell).isCounter {
      return true
    }
    // Unless republishing is assumed, a retry of an idempotent read-modify-write returns early and
    // skips its event, as such code often does.
    guard operation.isIdempotent == true, !operation.testsState, plan.modifies(cell),
      let publication = plan.actions.lazy.compactMap(\.publication).first
    else { return false }
    return !has(.republishing(operation: index, publication: publication))
  }

  /// Marks the crash points after which an assumed recovery mechanism completes the operation. A
  /// declared durable workflow is compiled separately.
  private mutating func markRepairs() {
    guard operation.progress != .durable, !plan.isRepaired else { return }
    // Assumed recovery does not cover a directly published event, because a dual write has its own
    // fix.
    let covered = plan.actions.indices.filter {
      plan.actions[$0].instruction.isRequired
        && plan.actions[$0].publication == nil
    }
    guard let first = covered.first, let last = covered.last, first < last,
      has(
        .durableProgress(operation: index),
        stated: operation.progress == nil
          ? design.practices.finishing
            ?? (operation.testsState || operation.coordination == .uncoordinated ? false : nil)
          : false)
    else { return }
    for position in first + 1...last { plan.actions[position].isRepaired = true }
  }

  /// Marks the crash points from which a human operator recovers under `on_timeout: escalate`. They
  /// lie between two commits: the one before the call, which leaves a row for the operator to find,
  /// and the one that records the call's result.
  private mutating func markEscalations() {
    let actions = plan.actions.prefix(plan.finish)
    let commits = actions.indices.filter {
      actions[$0].instruction.opcode == .commit && actions[$0].instruction.isRequired
    }
    for (call, action) in actions.enumerated()
    where action.instruction.opcode == .call
      && action.step.map({ operation.steps[$0].onTimeout }) == .escalate
    {
      let record = commits.last {
        $0 < call && actions[$0].writes.contains { $0.details.to != 0 || $0.kind == .insert }
      }
      guard let record else { continue }
      for position in record + 1...(commits.first { $0 > call } ?? call) {
        plan.actions[position].awaitsOperator = true
      }
    }
  }

  private mutating func compileCompensations() {
    var compensations: [PlannedAction] = []
    for (position, action) in plan.actions.enumerated().reversed()
    where action.instruction.isRequired && action.publication == nil {
      guard let step = action.step,
        operation.steps[step].undo != nil || operation.coordination == .tryConfirmCancel
      else { continue }
      var compensation = PlannedAction(.compensate, step: step)
      compensation.compensates = position
      compensation.instruction.effect = action.instruction.effect
      compensation.instruction.isKeyedByEntity = action.instruction.isKeyedByEntity
      compensation.instruction.mayFail = !operation.steps[step].isUndoReliable
      compensation.isRepaired = plan.actions.contains(where: \.isRepaired)
      compensations.append(compensation)
    }
    let afterUndo = plan.actions.firstIndex {
      $0.step.map { operation.steps[$0].condition } == .afterUndo
    }
    insert(compensations, at: afterUndo ?? plan.actions.count)
    plan.actions.append(PlannedAction(.abort))
  }
}
