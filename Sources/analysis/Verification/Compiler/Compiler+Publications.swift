import SystemModel

/// Compiles the publication of events.
extension Compiler {
  mutating func compilePublications() {
    for (position, publication) in operation.publishes.enumerated() {
      plan.effectCount += 1
      // Place the event after the last step of the transaction that contains its own step.
      let last = publication.step.flatMap { transactions.lastIndex(of: transactions[$0]) }
      let section =
        last.map { operation.steps[$0].isErrorHandler } == true
        ? plan.finish + 1..<plan.actions.count : 0..<plan.finish
      let end = section.first { plan.actions[$0].step ?? 0 > last ?? .max } ?? section.upperBound
      let commits = (section.lowerBound..<end).filter { position in
        let action = plan.actions[position]
        guard action.instruction.opcode == .commit, !action.isImplicit else { return false }
        // An error step's event cannot join the commit of a step that handles a different failure.
        guard let last, let step = action.step else { return true }
        return operation.steps[step].runs(with: operation.steps[last])
      }
      let atBroker = commits.last {
        plan.actions[$0].writes.contains { design.cells[$0.cell].store == publication.broker }
      }
      let commit = atBroker ?? commits.last { plan.actions[$0].instruction.isRequired }
      if let commit = commit ?? commits.last, isAtomic(position, sharesStore: atBroker != nil) {
        if !plan.actions[commit].events.contains(publication.event) {
          plan.actions[commit].events.append(publication.event)
        }
        continue
      }
      var action = PlannedAction(.publish, step: publication.step)
      action.publication = position
      action.events = [publication.event]
      action.instruction.isRequired = true
      // Count the event as a duplicate if a second run publishes it. A consumer can deduplicate a
      // redelivery, but not a new event.
      let startsTwice =
        operation.trigger == .schedule && operation.firesOn != nil
        && plan.delivery.overlap == .ordinary
      let isResubmitted =
        operation.isRepeatedByUsers == true && !operation.steps.contains(where: \.isGuarded)
      if commits.isEmpty || isResubmitted,
        startsTwice
          || (operation.isIdempotent == false || operation.isRepeatedByUsers == true)
            && operation.trigger == .request,
        !operation.hasKey, !operation.testsState, !operation.tolerates.contains(.duplicate),
        !isIdempotent(AbstractDesign.Step())
      {
        action.instruction.onRepeat = .doubles
      }
      let isInside = publication.via == .transaction || last != publication.step
      guard publication.when.map({ $0 == .beforeCommit }) ?? isInside, let commit else {
        insert([action], at: end)
        continue
      }
      action.step = plan.actions[commit].step
      action.writes = plan.actions[commit].writes
      insert(
        locks(for: action.writes, rows: plan.actions[commit].rows, step: action.step) + [action],
        at: commit)
    }
  }

  private mutating func isAtomic(_ position: Int, sharesStore: Bool) -> Bool {
    let publication = operation.publishes[position]
    switch publication.via {
    case .outbox?, .cdc?, .eventSourcing?: return true
    case .transaction?: return sharesStore || operation.coordination == .twoPhaseCommit
    case .dualWrite?: return false
    case nil:
      if sharesStore, publication.when == .beforeCommit || statesOneTransaction { return true }
      return publication.when == nil
        && has(.outbox(operation: index, publication: position), stated: design.practices.outbox)
    }
  }

  mutating func insert(_ actions: [PlannedAction], at position: Int) {
    plan.actions.insert(contentsOf: actions, at: position)
    for later in plan.actions.indices
    where !plan.actions[later].validated.isEmpty
      && Int(plan.actions[later].instruction.restart) >= position
    {
      plan.actions[later].instruction.restart &+= UInt8(actions.count)
    }

  }
}
