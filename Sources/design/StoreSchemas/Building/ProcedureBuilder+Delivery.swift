import Design
import SystemGraph
import SystemModel

/// Adds the statements for events, polls and idempotency keys.
extension ProcedureBuilder {
  func publication(_ event: OperationPlan.Publication, isWithWrite: Bool) -> [Procedure
    .Action]
  {
    let name = Names.word(event.event)
    if event.store === store, !isWithWrite || event.via.value != .cdc {
      let consumers = model.consumers[event.event] ?? []
      return (consumers.isEmpty ? [event.event] : consumers).map {
        .run(model.outbox.insert(event.event, for: $0))
      }
    }
    if isWithWrite, event.via.value == .outbox {
      return [
        .run(
          model.outbox.insert(event.event, for: Outbox.relayName(to: event.store?.name ?? "broker"))
        )
      ]
    }
    let target = event.store.map { " to \(Names.word($0.name))" } ?? ""
    return [
      .elsewhere(
        event.via.value == .cdc
          ? "Change data capture publishes \(name)\(target)." : "Publish \(name)\(target).")
    ]
  }

  /// Publishes the events that no step lists, using the transaction of the last write. A saga
  /// publishes them in its last step instead, because it can still be rolled back before that step.
  func addPublications(to procedure: inout Procedure, isSaga: Bool) {
    let last = procedure.steps.count - 1
    let writing = procedure.steps.lastIndex(where: \.writes).map { isSaga ? last : $0 }
    let listed = (plan.steps + plan.errorSteps).flatMap(\.publishes).map(\.event)
    let events = plan.publishes.filter { !listed.contains($0.event) }
    for action in events.flatMap({ publication($0, isWithWrite: writing != nil) }) {
      if let statement = action.statement {
        procedure.steps[writing ?? last].close(with: statement)
      } else {
        procedure.steps[last].actions.append(action)
      }
    }
  }

  func addConsumption(to procedure: inout Procedure, acknowledgingIn index: Int) {
    guard let event = outboxEvents.first else { return }
    let outbox = model.outbox
    var lease = Lease(
      for: operation,
      stated: event.entry.value.extendsDeadline?.value == true
        ? nil : event.entry.value.visibilityTimeout?.value)
    let setsAside = outboxEvents.contains { $0.entry.value.deadLetter?.value == true }
    if setsAside || procedure.steps.contains(where: { $0.outcomes == [.exhausted] }) {
      lease.limit(by: operation)
      lease.attempts = lease.attempts ?? Outbox.usualAttempts
      procedure.steps.append(
        .init(
          name: procedure.unusedName("dead-letter"), actions: [.run(outbox.deadLetter)],
          outcomes: [.exhausted]))
    }
    if procedure.steps[index].actions.last?.statement == nil {
      procedure.steps[index].actions.append(.run(outbox.acknowledgment))
    } else {
      procedure.steps[index].lead(with: outbox.acknowledgment)
    }
    if procedure.statements.contains(where: { $0.onNoRow == .stop }) {
      procedure.steps.append(
        .init(
          name: procedure.unusedName("discard"), actions: [.run(outbox.acknowledgment)],
          outcomes: [.stop]))
    }
    procedure.steps.append(outbox.backOff(procedure.unusedName("back-off")))
    let claim = outbox.claim(for: operation.name, lease: lease, ordering: event.ordering.value)
    procedure.steps.insert(.init(name: procedure.unusedName("poll"), actions: claim), at: 0)
  }

  // MARK: Polls

  func addPoll(to procedure: inout Procedure) {
    guard let polled else { return }
    guard let lease = Lease(polling: operation) else {
      procedure.steps[0].actions.insert(.run(polled.poll), at: 0)
      procedure.steps[0].isAtomic = true
      return
    }
    let rows = polled.rows
    procedure.steps.insert(
      .init(name: procedure.unusedName("poll"), actions: lease.claim(polled.poll, key: rows.key)),
      at: 0)
    // Add no backoff step if the poller declares neither `retries` nor a lease. A failed row is
    // then retried when the default lease expires.
    guard operation.value.retries != nil || operation.value.polls?.value.lease != nil else {
      return
    }
    let states = (operation.value.polls?.value.state.values ?? []).filter(
      rows.table.states.contains)
    procedure.steps.append(
      Lease.backOff(procedure.unusedName("back-off"), in: rows.name, key: rows.key, states: states))
  }

  /// If a request changes the state of a row that is waiting for a polling job, adds a query that
  /// reads the parameters saved in that row, as the job would.
  func addRecalls(to procedure: inout Procedure, _ groups: [Group]) {
    var seen = [operation.polledItem].compactMap(\.self)
    for (index, group) in groups.enumerated() {
      for step in group.steps {
        for write in step.writes where !seen.contains(identical: write.item) {
          seen.append(write.item)
          guard operation.polledItem == nil, write.update.value != .append, !write.states.isEmpty,
            write.stores.contains(identical: store), let accesses = accesses(to: write.item)
          else { continue }
          let recorded = accesses.recorded(by: step)
          let needed = procedure.steps[index...].flatMap(\.statements).filter {
            $0.table != accesses.rows.name
          }
          .flatMap(\.inputs).map(\.parameter).filter {
            accesses.rows.carried.contains($0) && !recorded.contains($0)
          }
          if !needed.isEmpty {
            procedure.steps[index].lead(
              with: accesses.recall(needed).with {
                $0.onNoRow = Statement.NoRowAction(write.otherwise)
              })
          }
        }
      }
    }
  }

  // MARK: Idempotency

  /// Records the idempotency key in the same transaction as the writes. Unless a conditional state
  /// change stops duplicates, each transaction records the key separately, so that a retry can run
  /// the transactions that have not committed yet.
  func addKeys(to procedure: inout Procedure, _ groups: [Group], isSaga: Bool) {
    let writing = procedure.steps.indices.filter { procedure.steps[$0].writes }
    guard let first = writing.first, polled == nil else { return }
    let isClaim = { (write: OperationPlan.ItemAccess) in
      !write.states.isEmpty && write.otherwise == .stop
    }
    // No key record is needed if an insert-if-absent uses the key as its row ID, or if deleting the
    // event marks it as handled.
    if groups[first].writes.contains(where: { isClaim($0) && $0.states == [Lifecycle.absent] }) {
      return
    }
    let isOnce =
      groups[first].writes.contains(where: isClaim)
      || plan.consumes.isEmpty && !plan.errorSteps.isEmpty
      || isSaga
    for index in isOnce ? [first] : writing {
      let isLast = index == groups.count - 1
      let step = groups[index].steps.last { !$0.writes.isEmpty } ?? groups[index].steps[0]
      guard let name = step.idempotencyKey.value ?? plan.idempotencyKey.value,
        !["none", "no", "false"].contains(name),
        outboxEvents.isEmpty || !isLast || Names.identifier(name) != Outbox.eventID,
        procedure.steps[index].statements.contains(where: {
          $0.kind != .select && ($0.kind != .insertIfAbsent || $0.onNoRow != .continue)
        })
      else { continue }
      var record = model.keys.insert(
        name,
        of: index == first ? operation.name : "\(operation.name).\(procedure.steps[index].name)",
        window: step.key?.window?.value, for: operation,
        keepsResponse: isLast && trigger == .request && operation.value.calledBy.isEmpty)
      if !isOnce, !isLast { record.onNoRow = .skip }
      if trigger == .schedule {
        record.note = "If a run commits each row separately, add the row's ID to the key."
      }
      procedure.steps[index].lead(with: record)
    }
  }
}
