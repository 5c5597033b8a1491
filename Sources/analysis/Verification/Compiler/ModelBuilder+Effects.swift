import SystemModel

/// Links the effects that a property tracks to the instructions that perform them, undo them, or
/// make the remaining work unnecessary.
extension ModelBuilder {
  /// The checked operation's effects that the property tracks. A model refers to them by index.
  var watchedEffects: [Effect] {
    guard [.atomicity, .oncePerEntity].contains(group.property),
      let subject = operation(group.subject)
    else { return [] }
    return plans[group.subject].effects(of: subject, in: design).filter {
      group.property == .atomicity ? $0.isOwed || $0.obliges : $0.isOncePerEntity
    }
  }

  func operation(_ role: Int) -> AbstractDesign.Operation? {
    group.roles[role].operation.map { design.operations[$0] }
  }

  func link(_ watched: [Effect], into program: inout Program, role: Int) {
    guard let index = group.roles[role].operation, let subject = operation(group.subject) else {
      return
    }
    let isAtomicity = group.property == .atomicity
    // For `once-per-entity`, skip an operation that never refers to the entity, because its effects
    // concern other rows.
    guard
      isAtomicity
        || subject.steps.compactMap(\.oncePer).contains(where: {
          design.operations[index].isAbout(design.items[$0], at: $0)
        })
    else { return }
    let effects = plans[role].effects(of: design.operations[index], in: design)
    let repaired = isAtomicity ? repairedStates : []
    for effect in effects {
      let position = effect.position
      let siblings = effects.filter { $0.position == position }
      let isErrorStep = program.delivery.isSubject && position > plans[role].finish
      // An error step counts as a repair if it sets the same state as a declared repair operation.
      let repairs =
        isAtomicity && subject.repairers.contains(index)
        || isErrorStep && siblings.contains { repaired.contains($0.identity) }
      var same = isSameWork(effect, by: index) ? watched.mask { $0.equals(effect) } : 0
      if !isAtomicity, endsEntity(effect, role: role) { program.code[position].reverts = .max }
      if isAtomicity, isErrorStep, !repairs, same == 0 {
        link(errorStep: effect, to: watched, into: &program.code[position])
        program.code[position].reverts |= watched.entries(reversedBy: siblings)
        program.code[position].exempts |= intents(settledBy: effect, among: watched)
        continue
      }
      if program.delivery.isSubject && !isErrorStep || !isAtomicity && program.delivery.isSubject {
        if effect.obliges || !isAtomicity { program.code[position].begins |= same }
      } else if isAtomicity {
        // If an error step or another operation sets the state that marks the work as done,
        // atomicity requires the checked operation's remaining effects too.
        if effect.identity.state != 0, isErrorStep || onlyMarksRows(design.operations[index]) {
          program.code[position].begins |= same & watched.mask(where: \.obliges)
        }
        if repairs {
          same |= watched.mask {
            $0.identity.target == effect.identity.target && !$0.opposes(effect)
          }
        }
        if cleansUp(effect, among: effects, role: role) {
          program.code[position].exempts |= watched.mask {
            $0.identity.target == effect.identity.target && $0.direction >= 0
          }
        }
        // Another operation's opposite effect counts as a compensation only if it is a repair, a
        // call, or committed with a state change.
        let settles = effect.isCall || siblings.contains { $0.identity.state != 0 }
        let undone =
          watched.mask { $0.obliges && $0.opposes(effect) } | watched.entries(reversedBy: siblings)
        if repairs || settles, undone != 0 {
          program.code[position].exempts |= undone | (repairs ? watched.mask(where: \.isCall) : 0)
        }
      }
      let instruction = program.code[position]
      let access = (0..<Int(instruction.accessCount)).map { $0 + Int(instruction.firstAccess) }.last
      {
        effect.identity.target == .cell(group.cells[program.accesses[$0].cell])
      }
      if let access, isAtomicity, program.accesses[access].test != .absent {
        program.accesses[access].performs |= same
      } else {
        program.code[position].performs |= same
      }
    }
    for (position, action) in plans[role].actions.enumerated() {
      if let undone = action.compensates {
        let original = program.code[undone]
        program.code[position].reverts = isAtomicity ? original.begins : original.performs
      }
    }
    if isAtomicity, program.delivery.isSubject {
      linkSuperseded(watched, into: &program, role: role)
    }
  }

  /// Whether an operation's effect can stand for the checked operation's. An event or a write of
  /// another operation is other work, unless the spec links the two or they set the same state.
  private func isSameWork(_ effect: Effect, by index: Int)
    -> Bool
  {
    guard let own = group.roles[group.subject].operation, own != index else { return true }
    let (subject, other) = (design.operations[own], design.operations[index])
    if subject.repairers.contains(index) || other.repairers.contains(own) { return true }
    let needsLink =
      switch effect.identity.target {
      case .event: group.property == .atomicity && !other.isPeriodic
      case .cell: group.property == .oncePerEntity && subject.inferredEntity != nil
      case .service: false
      }
    func changes(_ role: Plan) -> [[Int]] {
      role.actions.flatMap(\.writes).filter {
        $0.details.to != 0
          || group.property == .oncePerEntity && $0.details.creates
            && design.cells[$0.cell].item == subject.inferredEntity
      }.map { [$0.cell, Int($0.details.to)] }
    }
    guard needsLink, let role = group.roles.firstIndex(where: { $0.operation == index }) else {
      return true
    }
    return changes(plans[role]).contains(where: changes(plans[group.subject]).contains)
  }

  /// Whether the effect deletes the row for which the checked operation is inferred to act once. A
  /// later run then acts on a new row.
  private func endsEntity(_ effect: Effect, role: Int) -> Bool {
    guard let entity = operation(group.subject)?.inferredEntity else { return false }
    return plans[role].actions[effect.position].writes.contains {
      $0.cell == design.items[entity].cell && $0.details.update == .delete
    }
  }

  /// The inserts that only record the intent to call, if an error step records the call's outcome.
  private func intents(settledBy failure: Effect, among watched: [Effect]) -> UInt64 {
    guard let call = watched.first(where: \.isCall), failure.direction >= 0,
      watched.contains(where: {
        $0.position > call.position && $0.identity.target == failure.identity.target
      })
    else { return 0 }
    return watched.mask { effect in
      effect.position < call.position
        && plans[group.subject].actions[effect.position].writes.allSatisfy { write in
          let item = design.item(of: write.cell)
          return write.details.from == .absent && item.states.isEmpty && item.type != .log
            && !item.isBounded
        }
    }
  }

  /// Whether the effect deletes an object, in an operation that also changes the owning row's
  /// state.
  private func cleansUp(_ effect: Effect, among effects: [Effect], role: Int) -> Bool {
    plans[role].actions[effect.position].writes.contains { write in
      guard effect.identity.target == .cell(write.cell), write.details.update == .delete,
        let owner = design.item(of: write.cell).owner
      else { return false }
      return effects.contains { $0.identity.target == .cell(owner.cell) && $0.identity.state != 0 }
    }
  }

  /// Links each state test to the run's earlier writes of that state. If the test fails, another
  /// operation has superseded those writes, and the run need not finish.
  private func linkSuperseded(_ watched: [Effect], into program: inout Program, role: Int) {
    for (position, instruction) in program.code.enumerated().prefix(plans[role].finish) {
      for index in (0..<Int(instruction.accessCount)).map({ $0 + Int(instruction.firstAccess) }) {
        let access = program.accesses[index]
        program.accesses[index].superseded = watched.mask {
          $0.position < position && $0.identity.target == .cell(group.cells[access.cell])
            && $0.identity.state != 0 && $0.direction == 0 && access.test.has($0.identity.state)
        }
      }
    }
  }

  private func link(
    errorStep effect: Effect, to watched: [Effect], into instruction: inout Instruction
  ) {
    guard effect.identity.state != 0 else {
      return instruction.reverts |= watched.mask(where: effect.mayUndo)
    }
    // An error step that sets a state records the failure. Earlier writes to that row stay applied,
    // but no longer require the operation to finish.
    instruction.exempts |= watched.mask { $0.identity.target == effect.identity.target }
    instruction.performs |= statuses(replacedBy: effect, among: watched)
  }

  private func onlyMarksRows(_ operation: AbstractDesign.Operation) -> Bool {
    operation.olderThan != nil && !operation.steps.contains { !$0.calls.isEmpty }
      && operation.steps.flatMap(\.reads).allSatisfy { $0 == operation.selection?.cell }
  }

  private func finalStates(among effects: [Effect]) -> [Effect.Identity] {
    effects.map(\.identity).filter { identity in
      guard case .cell(let cell) = identity.target, identity.state != 0 else { return false }
      return !design.item(of: cell).transient.has(identity.state)
    }
  }

  /// The final states that the checked operation's declared repair operations set.
  private var repairedStates: [Effect.Identity] {
    let repairers = operation(group.subject)?.repairers ?? []
    return plans.indices.flatMap { role -> [Effect.Identity] in
      guard let index = group.roles[role].operation, repairers.contains(index) else { return [] }
      return finalStates(among: plans[role].effects(of: design.operations[index], in: design))
    }
  }

  /// The final row states that mean "outcome unknown". The operation sets them only after a timeout
  /// or its last attempt, and undoes nothing, so the real outcome can still be determined later.
  private var parkedStates: [Effect.Identity] {
    guard let subject = operation(group.subject) else { return [] }
    let plan = plans[group.subject]
    let effects = plans[group.subject].effects(of: subject, in: design)
    let (unknown, others) = effects.reduce(into: ([Effect](), [Effect]())) { parts, effect in
      let condition = plan.actions[effect.position].step.flatMap { subject.steps[$0].condition }
      if condition == .timeout || condition == .exhausted {
        parts.0.append(effect)
      } else {
        parts.1.append(effect)
      }
    }
    guard
      !unknown.contains(where: { effect in others.contains { $0.obliges && $0.opposes(effect) } })
    else { return [] }
    return finalStates(among: unknown).filter { !others.map(\.identity).contains($0) }
  }

  /// The states that a job sets to escalate a row to an operator, without undoing anything. They
  /// imply neither success nor rejection, because the checked operation can still record either.
  private func unknownOutcomes(of cell: Int) -> StateSet {
    let steps = operation(group.subject)?.steps.filter { $0.details(of: cell).isExclusive } ?? []
    guard let success = steps.last(where: { !$0.isErrorHandler })?.details(of: cell).from,
      let refusal = steps.last(where: { $0.condition == .rejected })?.details(of: cell).from,
      let start = operation(group.subject)?.steps.lazy.flatMap({ $0.tests(of: cell) }).first
    else { return [] }
    let jobs = plans.indices.filter {
      plans[$0].effectCount == 1 && operation($0).map(onlyMarksRows) == true
    }
    return StateSet(states: jobs.compactMap { plans[$0].write(of: cell)?.details.to })
      .intersection(success).intersection(refusal).subtracting(start.states)
      .subtracting(design.item(of: cell).transient)
  }

  /// Returns a mask of the status changes that are superseded when an error handler sets a final
  /// state. Excludes changes made after a call or a write to another item, because that call or
  /// write remains in effect.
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

  /// The row states in which effects count as done. A later state implies the earlier states, and a
  /// row that is deleted or in one of the `parkedStates` needs no further effects.
  func milestones(of watched: [Effect]) -> [Workflow.Milestone] {
    let parked = parkedStates
    return group.cells.prefix(group.entities).enumerated().flatMap {
      slot, cell -> [Workflow.Milestone] in
      let item = design.item(of: cell)
      let own = watched.map(\.identity).filter { $0.target == .cell(cell) && $0.state != 0 }
      // Deleting the row does not count as finishing if a job or the checked operation deletes it.
      // Such a delete always happens, so it would hide every failure.
      let deletes = plans.indices.contains { role in
        (role == group.subject || operation(role)?.trigger != .request)
          && plans[role].actions.flatMap(\.writes).contains {
            $0.cell == cell && $0.details.update == .delete
          }
      }
      let settled = StateSet(states: parked.filter { $0.target == .cell(cell) }.map(\.state))
      return own.map { identity in
        let later = item.reachable(from: identity.state)
        return Workflow.Milestone(
          effects: watched.mask { $0.identity == identity }, cell: slot,
          states: item.states { later.has($0) && !item.reachable(from: $0).has(identity.state) })
      } + [
        Workflow.Milestone(
          effects: .max, cell: slot,
          states: settled.union(unknownOutcomes(of: cell)).union(deletes ? [] : .absent))
      ]
        + watched.indices.compactMap { index in
          guard case .event(let event) = watched[index].identity.target else { return nil }
          return Workflow.Milestone(
            effects: 1 << index, cell: slot, states: states(of: cell, thatDiscard: event))
        }
    }.filter { !$0.states.isEmpty }
  }

  /// Returns the states in which no consumer can ever act on the event.
  private func states(of cell: Int, thatDiscard event: String) -> StateSet {
    let item = design.item(of: cell)
    let consumers = design.consumers[event] ?? []
    return consumers.reduce(consumers.isEmpty ? [] : StateSet.present) { states, consumer in
      let steps = design.operations[consumer].steps
      let first = steps.firstIndex { !$0.calls.isEmpty || !$0.writes.isEmpty } ?? steps.count - 1
      let tests = steps.prefix(first + 1).flatMap { step in
        step.calls.isEmpty ? step.tests(of: cell) : step.readTests[cell].map { [$0] } ?? []
      }
      guard let test = tests.first(where: \.isSelective) else { return [] }
      return states.intersection(
        item.states { item.reachable(from: $0).isDisjoint(with: test.states) })
    }
  }
}
