import SystemModel

/// Links the effects that a property watches, and the parts that only a workflow has.
extension Linker {
  /// The subject's effects that the property is about. A model refers to them by their index.
  var watchedEffects: [Effect] {
    guard [.atomicity, .oncePerEntity].contains(group.property),
      let subject = operation(group.subject)
    else { return [] }
    return plans[group.subject].effects(of: subject, in: design).filter {
      group.property == .atomicity ? $0.isOwed || $0.obliges : $0.isOncePerEntity
    }
  }

  func operation(_ role: Int) -> Design.Operation? {
    group.roles[role].operation.map { design.operations[$0] }
  }

  func link(_ watched: [Effect], into program: inout Program, role: Int) {
    guard let index = group.roles[role].operation else { return }
    let isAtomicity = group.property == .atomicity
    let repairs = isAtomicity && operation(group.subject)?.repairers.contains(index) == true
    for effect in plans[role].effects(of: design.operations[index], in: design) {
      let (position, target) = (effect.position, effect.identity.target)
      let same = watched.mask {
        $0.identity == effect.identity || repairs && $0.identity.target == target
      }
      if program.delivery.isSubject, isAtomicity, position > plans[role].finish {
        let earlier = watched.mask { $0.identity.target == target }
        // A new state records the failure, but undoes nothing.
        if effect.identity.state == 0 {
          program.code[position].reverts |= earlier
        } else {
          program.code[position].excuses |= earlier
          program.code[position].performs |= statuses(replacedBy: effect, among: watched)
        }
        continue
      }
      if program.delivery.isSubject, effect.obliges || !isAtomicity {
        program.code[position].begins |= same
      }
      let instruction = program.code[position]
      let access = (0..<Int(instruction.accessCount)).map { $0 + Int(instruction.firstAccess) }.last
      {
        target == .cell(group.cells[program.accesses[$0].cell])
      }
      if let access, isAtomicity, program.accesses[access].test != .absent {
        program.accesses[access].performs |= same
      } else {
        program.code[position].performs |= same
      }
    }
    for (position, action) in plans[role].actions.enumerated() {
      if let undone = action.compensates {
        program.code[position].reverts = program.code[undone].begins
      }
    }
  }

  /// Returns the status changes that an error step's final state stands in for. It cannot stand in
  /// for one that follows a call or a write to another item, because those remain in effect.
  private func statuses(replacedBy failure: Effect, among watched: [Effect]) -> UInt64 {
    guard case .cell(let cell) = failure.identity.target,
      !design.item(of: cell).transient.has(failure.identity.state)
    else { return 0 }
    let lasting = watched.first { effect in
      if case .event = effect.identity.target { return false }
      return effect.obliges && effect.identity.target != .cell(cell)
    }
    let end = lasting?.position ?? .max
    return watched.mask {
      $0.identity.target == .cell(cell) && $0.identity.state != 0 && $0.position < end
    }
  }

  // MARK: Programs

  func linkWorkflow(into program: inout Program, role: Int) {
    if case .transition(let cell, let from, let state) = group.roles[role],
      let slot = group.cells.firstIndex(of: cell)
    {
      program.accesses = [RowAccess(test: from, cell: slot, change: .update, to: state)]
      program.code[0].accessCount = 1
      program.delivery.hasFaults = false
    }
    guard let operation = operation(role) else { return }
    let plan = plans[role]
    let lookedUp = program.code.filter { !$0.isEffect }.map(\.effect)
    let isWatched = program.delivery.isSubject && group.property == .atMostOnce
    program.delivery.recalled = 0
    for (position, action) in plan.actions.enumerated() {
      var instruction = program.code[position]
      let accesses = accesses(of: action, in: operation)
      instruction.firstAccess = UInt16(truncatingIfNeeded: program.accesses.count)
      instruction.accessCount = UInt16(truncatingIfNeeded: accesses.count)
      program.accesses += accesses
      instruction.enables = programs { enables(action, of: role, $0) }
      instruction.isRemembered =
        !instruction.isEffect || lookedUp.contains(instruction.effect) || operation.isSaga
        || [.skips, .stops].contains(instruction.onRepeat)
        || instruction.mayFail && !operation.ignoresErrors
        || isWatched && instruction.onRepeat != .harmless
        || group.property == .atMostOnce && instruction.sends != 0
        || group.property == .oncePerEntity && program.delivery.isSubject
          && instruction.onRepeat == .harmless
      program.delivery.recalled |=
        instruction.validated | mask(action.writes.filter(\.details.writesAllFields).map(\.cell))
      if isWatched || group.property == .noLostUpdate {
        program.delivery.recalled |= instruction.modified
      }
      program.code[position] = instruction
    }
    for position in program.code.indices {
      let instruction = program.code[position]
      if instruction.opcode == .read, instruction.accessCount == 0,
        instruction.effect == Instruction.absent,
        !instruction.mayError, !instruction.mayFail,
        program.delivery.recalled >> instruction.cell & 1 == 0
      {
        program.code[position].opcode = .skip
      }
    }
    // Unfinished work is blamed on the operation that failed, which has a check of its own.
    program.delivery.hasFaults =
      program.delivery.isSubject || ![.atomicity, .noLostMessage].contains(group.property)
    guard operation.isPeriodic else { return }
    program.delivery.isPeriodic = true
    program.delivery.waitsForAge = operation.olderThan != nil
    (program.delivery.isOrdered, program.delivery.hasCursor) = (false, false)
    // Later runs and other instances arrive as new work.
    if !isWatched {
      program.delivery.overlap = .never
      if operation.testsState {
        (program.delivery.afterCrash, program.delivery.retriesErrors) = (.never, false)
      }
    }
  }

  private func accesses(of action: PlannedAction, in operation: Design.Operation) -> [RowAccess] {
    let tests = action.tests.compactMap { cell, test in
      group.cells.firstIndex(of: cell).map {
        RowAccess(test: test.states, cell: $0, otherwise: test.otherwise)
      }
    }
    guard action.instruction.opcode == .commit else { return tests }
    return action.writes.compactMap { write in
      let (item, details) = (design.item(of: write.cell), write.details)
      guard let cell = group.cells.prefix(group.entities).firstIndex(of: write.cell) else {
        return nil
      }
      var access = RowAccess(cell: cell, otherwise: details.otherwise, to: details.to)
      switch details.update {
      case .append?:
        let hasKey =
          item.isUnique
          || operation.steps.contains { $0.tests(of: write.cell).contains { $0.states.has(0) } }
        access.change = hasKey ? .insert : .insertNew
      case .upsert?: access.change = .upsert
      case .delete?:
        let releases =
          operation.steps.contains {
            $0.writes.contains(write.cell) && $0.details(of: write.cell).creates
          }
          || operation.selection.map {
            $0.cell == write.cell && $0.states.isSubset(of: item.transient)
          } == true
        access.change = releases ? .release : .delete
      default: access.change = .update
      }
      access.test = details.from ?? (access.change == .update ? .present : .any)
      access.restores = details.writesAllFields && write.kind == .modify
      access.startsTimer =
        (details.to != 0 || details.creates)
        && item.pollers.contains { poller in
          design.operations[poller].olderThan != nil
            && design.operations[poller].selection?.states.has(max(details.to, 1)) == true
        }
      return access
    }
  }

  private func enables(_ action: PlannedAction, of role: Int, _ other: Int) -> Bool {
    guard let index = group.roles[role].operation, let enabled = operation(other) else {
      return false
    }
    if action.instruction.opcode == .finish {
      return other != role && enabled.follows.contains(index)
    }
    guard action.instruction.opcode == .call, let service = action.service else { return false }
    return enabled.trigger == .webhook(sender: service)
      && design.operations[index].trigger != enabled.trigger
      && !isTooLate(design.operations[index].steps.prefix(action.step ?? 0), for: enabled)
  }

  /// Whether the steps leave the row past every state that the webhook accepts. A call after them,
  /// such as a refund, is not the one that the webhook answers.
  private func isTooLate(_ steps: ArraySlice<Design.Step>, for webhook: Design.Operation) -> Bool {
    guard let first = webhook.steps.first(where: { !$0.testedCells.isEmpty }) else { return false }
    let cell = first.testedCells[0]
    let (item, accepted) = (design.item(of: cell), first.tests(of: cell)[0].states)
    let current = steps.reduce(StateSet.any) { states, step in
      let to = step.details(of: cell).to
      return to != 0
        ? StateSet(states: [to]) : step.tests(of: cell).last(where: \.isSelective)?.states ?? states
    }
    return !item.states.isEmpty && !current.has(0)
      && current.isDisjoint(
        with: item.states { !item.reachable(from: $0).isDisjoint(with: accepted) })
  }

  func programs(where isIncluded: (Int) -> Bool) -> UInt16 {
    plans.indices.reduce(0) { isIncluded($1) ? $0 | 1 << $1 : $0 }
  }

  // MARK: Arrivals

  func workflow(of programs: inout [Program], watching watched: [Effect], runs: Int) -> Workflow {
    // For each program, the programs that it leads to, directly or indirectly.
    func closure(of edges: (Instruction) -> UInt16) -> [UInt16] {
      var reached = programs.map { $0.code.reduce(0) { $0 | edges($1) } }
      for via in reached.indices {
        for role in reached.indices where reached[role] >> via & 1 != 0 {
          reached[role] |= reached[via]
        }
      }
      return reached
    }
    let (triggered, caused) = (closure { $0.sends }, closure { $0.sends | $0.enables })
    for role in programs.indices {
      // Work comes from outside unless a program that does not depend on this one provides it.
      let sources = programs.indices.filter {
        caused[$0] >> role & 1 != 0 && caused[role] >> $0 & 1 == 0
      }
      guard sources.isEmpty || operation(role)?.trigger != .message else { continue }
      programs[role].arrival = arrival(
        of: programs[role], role: role, needsEnabling: !sources.isEmpty)
    }
    let initial = group.cells.indices.map { cell -> UInt8 in
      let isCreated = programs.contains { program in
        program.accesses.contains {
          $0.cell == cell && $0.creates
            && ($0.change != .upsert || $0.to == 1 || program.arrival.first != .never
              || program.accesses.contains { $0.cell == cell && $0.test == .absent })
        }
      }
      return isCreated && !group.startsWithRow ? 0 : 1
    }
    var workflow = Workflow(initial: initial, concurrentRuns: runs)
    if let item = group.cells.first.map(design.item) {
      (workflow.successors, workflow.transient) = (item.successors, item.transient)
    }
    // Unlisted code that sets a state may also trigger the work that leaves it.
    for case .transition(let cell, _, let state) in group.roles where cell == group.cells[0] {
      workflow.transient.subtract(StateSet(states: [state]))
    }
    workflow.hasEndlessWork = programs.indices.contains { role in
      triggered[role] >> role & 1 != 0
        || programs[role].accesses.contains { $0.otherwise == .retry }
    }
    for role in programs.indices where workflow.hasEndlessWork {
      programs[role].arrival.outwaitsJobs = false
    }
    for instruction in programs.flatMap(\.code)
    where instruction.opcode == .read && instruction.mayLag {
      workflow.lagging |= 1 << instruction.cell
    }
    workflow.precondition = programs[group.subject].accesses.first {
      $0.test != .any && $0.otherwise != .skip
    }
    if group.property == .atomicity { workflow.milestones = milestones(of: watched) }
    return workflow
  }

  /// A row that has passed a state has reached it, and nothing is owed to a deleted row.
  private func milestones(of watched: [Effect]) -> [Workflow.Milestone] {
    group.cells.prefix(group.entities).enumerated().flatMap { slot, cell -> [Workflow.Milestone] in
      let item = design.item(of: cell)
      let own = watched.map(\.identity).filter { $0.target == .cell(cell) && $0.state != 0 }
      // A delete that is bound to happen would excuse every failure.
      let deletes = plans.indices.contains { role in
        (role == group.subject || operation(role)?.trigger != .request)
          && plans[role].actions.flatMap(\.writes).contains {
            $0.cell == cell && $0.details.update == .delete
          }
      }
      return own.map { identity in
        let later = item.reachable(from: identity.state)
        return Workflow.Milestone(
          effects: watched.mask { $0.identity == identity }, cell: slot,
          states: item.states { later.has($0) && !item.reachable(from: $0).has(identity.state) })
      } + (deletes ? [] : [Workflow.Milestone(effects: .max, cell: slot, states: .absent)])
    }
  }

  /// Whether a job sets only states from which the subject's webhook can never take effect. The
  /// event has still happened at its sender, so such a job does not make up for its loss.
  private func abandonsWebhook(_ role: Int) -> Bool {
    guard group.property == .noLostMessage, case .webhook? = operation(group.subject)?.trigger,
      operation(role)?.publishes.isEmpty == true
    else { return false }
    let intended = plans[group.subject].actions.flatMap(\.writes).filter { $0.details.to != 0 }
    return !intended.isEmpty
      && plans[role].actions.flatMap(\.writes).allSatisfy { write in
        !intended.contains {
          $0.cell == write.cell
            && design.item(of: $0.cell).reachable(from: write.details.to).has($0.details.to)
        }
      }
  }

  private func arrival(of program: Program, role: Int, needsEnabling: Bool) -> Arrival {
    guard let operation = operation(role) else {
      // Nothing is known about the safeguards of unlisted code, so it takes no part in races.
      return Arrival(
        first: .optional, later: .optional, condition: program.accesses.first, needsQuiescence: true
      )
    }
    var arrival = Arrival(first: .certain, later: .optional, needsEnabling: needsEnabling)
    let created = program.accesses.filter { $0.creates || $0.test != .any && $0.test.has(0) }.map(
      \.cell)
    switch operation.trigger {
    case .request:
      arrival.first = .optional
      arrival.recreates = created.reduce(0) { $0 | 1 << $1 }
    case .webhook: if group.property != .noLostUpdate { arrival.later = .never }
    case .message: break
    case .schedule, .poll:
      // The spec does not say which rows a job selects if that job only publishes.
      arrival.first = program.accesses.isEmpty || abandonsWebhook(role) ? .optional : .certain
      arrival.later = arrival.first
    }
    guard let first = program.accesses.first else { return arrival }
    if let selection = operation.selection, let cell = group.cells.firstIndex(of: selection.cell) {
      arrival.condition = RowAccess(test: selection.states, cell: cell)
      guard let age = operation.olderThan else { return arrival }
      arrival.waitsFor = programs { self.operation($0)?.duration.map { $0 <= age } == true }
      arrival.mayOvertake = programs { self.operation($0)?.duration == nil }
      let waits: [Duration?] = group.operations.flatMap {
        [design.operations[$0].duration] + design.operations[$0].publishes.map(\.delay)
      }
      arrival.outwaitsJobs = waits.compactMap { $0?.inSeconds }.reduce(0, +) < age.inSeconds
    } else if first.creates, first.change != .upsert, first.test == .any,
      operation.steps.allSatisfy({ step in
        (step.testedCells + (step.oncePer.map { [design.items[$0].cell] } ?? []))
          .allSatisfy { $0 == group.cells[first.cell] }
      })
    {
      // A second request would create another entity.
      arrival.condition = RowAccess(test: .absent, cell: first.cell)
      arrival.later = .never
    } else if !needsEnabling, !created.contains(first.cell) {
      arrival.condition = RowAccess(test: .present, cell: first.cell)
    }
    return arrival
  }
}
