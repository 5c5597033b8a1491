import Design
import SystemGraph
import SystemModel

/// Turns an operation's plan into the statements for one store.
struct ProcedureBuilder {
  /// Steps of the plan that commit together, or a single step.
  struct Group {
    var steps: [OperationPlan.Step]
    var isAtomic = false

    var name: String {
      (steps.last { !$0.calls.isEmpty } ?? steps.last)?.listed?.name.value ?? "run"
    }
    var writes: [OperationPlan.ItemAccess] { steps.flatMap(\.writes) }
  }

  let operation: OperationNode
  let model: StoreModel

  var plan: OperationPlan { operation.plan }
  var store: StoreNode { model.store }
  var polled: Accesses? {
    operation.polledItem.flatMap { $0.home === store ? accesses(to: $0) : nil }
  }
  /// The events that the operation takes from this store's outbox.
  var outboxEvents: [OperationPlan.Consumption] { plan.consumes.filter { $0.store === store } }

  func accesses(to item: DataNode) -> Accesses? {
    model.items[item.name].map { Accesses(rows: $0, operation: operation) }
  }

  /// The operation's procedure, and for a saga the job that resumes it and the table of its progress.
  func build() -> (procedures: [Procedure], progress: Table?) {
    if operation.lacksProtocol { return ([unordered], nil) }
    var procedure = Procedure(
      name: operation.name, trigger: trigger, notes: notes, isolation: isolation)
    let groups = groups
    var stepNames: [String: String] = [:]
    for (index, group) in groups.enumerated() {
      let name = procedure.unusedName(Names.word(group.name))
      for step in group.steps {
        if let listed = step.listed { stepNames[listed.name.value] = name }
      }
      let actions = group.steps.flatMap { self.actions(of: $0, isFirst: index == 0) }
      procedure.steps.append(.init(name: name, actions: actions, isAtomic: group.isAtomic))
    }
    var saga = Saga(builder: self, groups: groups)
    addPublications(to: &procedure, isSaga: saga != nil)
    addRecalls(to: &procedure, groups)
    addKeys(to: &procedure, groups, isSaga: saga != nil)
    for step in plan.steps
    where step.listed?.onTimeout?.value == .escalate && saga?.isDurable != true {
      procedure.notes += step.calls.map {
        "Commit a record of the attempt before the call to \(Names.word($0.service.name)), and never repeat that call. An operator must resolve an attempt without an outcome. These statements do not enforce that."
      }
    }
    let acknowledging = saga?.isDurable == true ? 0 : groups.count - 1
    for step in plan.errorSteps where step.listed?.when?.value != .afterUndo {
      procedure.steps.append(
        .init(
          name: procedure.unusedName(Names.word(step.listed?.name.value ?? "")),
          actions: actions(of: step, isFirst: true), outcomes: outcomes(of: step),
          handled: unique(step.listed?.handledSteps.values.compactMap { stepNames[$0] } ?? [])))
    }
    let resumption = saga?.complete(&procedure)
    addPoll(to: &procedure)
    addConsumption(to: &procedure, acknowledgingIn: acknowledging)
    procedure.steps.removeAll { $0.actions.isEmpty && $0.next == nil && saga == nil }
    return ([procedure] + (resumption.map { [$0.job] } ?? []), resumption?.table)
  }

  /// The statements of an operation without declared steps, with no order and no transactions.
  private var unordered: Procedure {
    var procedure = Procedure(name: operation.name, trigger: trigger, notes: notes)
    procedure.notes.append(
      "The spec gives no steps for this operation, so these statements have no order and no transactions. Decide which of them come before \(operation.effects.isEmpty ? "the write to the other store" : "a call")."
    )
    var all = plan.steps.flatMap { actions(of: $0, isFirst: true) }.filter { $0.call == nil }
    if let polled {
      all.insert(
        .missing(
          "The poll of \(polled.rows.name). It depends on which write takes a row out of it."),
        at: 0)
    }
    all += plan.publishes.flatMap { publication($0, isWithWrite: !plan.writes.isEmpty) }
    procedure.steps = all.enumerated().map { .init(name: "part-\($0 + 1)", actions: [$1]) }
    procedure.steps.append(.init(name: "finish"))
    addConsumption(to: &procedure, acknowledgingIn: procedure.steps.count - 1)
    procedure.steps.removeAll(where: \.actions.isEmpty)
    return procedure
  }

  // MARK: The operation as a whole

  var trigger: Procedure.Trigger {
    if polled != nil || !outboxEvents.isEmpty { return .poll }
    return operation.isRequest ? .request : plan.consumes.isEmpty ? .schedule : .message
  }

  private var notes: [String] {
    var notes: [String] = []
    if let every = operation.value.every.map({ timeText($0.value.inSeconds) }) {
      notes.append(
        polled == nil
          ? "Runs every \(every)." : "Repeat until no row is due, and then wait \(every).")
    }
    if !plan.consumes.isEmpty {
      notes.append("Handles \(plan.consumes.map { Names.word($0.event) }.joined(separator: ", ")).")
    }
    let isRepeated = plan.writes.contains { write in
      let isPair = write.item.value.invariants.values.contains {
        [.balanced, .sumPreserved].contains($0)
      }
      return write.rows.value ?? 1 > (isPair ? 2 : 1)
    }
    if operation.value.batch != nil || isRepeated {
      notes.append(
        "A run writes several rows. Repeat the statement for each, in one transaction and in key order, so that two runs cannot deadlock."
      )
    }
    if plan.writes.contains(where: { $0.guardKind.value == .singleWriter }) {
      notes.append("Only one process may run this for each key. No statement enforces that.")
    }
    if let lock = plan.lock.stated?.value {
      notes.append(
        "Runs under the lock \(Names.word(lock.name)), which these statements neither take nor check."
      )
    }
    return notes
  }

  private var isolation: String? {
    let level = operation.value.isolation?.value.rawValue ?? ""
    if level.hasSuffix("serializable")
      || plan.steps.contains(where: { $0.guardKind.value == .serializable })
      || plan.writes.contains(where: { $0.guardKind.value == .serializable })
    {
      return "SERIALIZABLE"
    }
    return level == "repeatable-read" || level.hasSuffix("snapshot-isolation")
      ? "REPEATABLE READ" : nil
  }

  /// The plan's steps, grouped by transaction. A transaction spans from the first step that names
  /// it to the last such step. A read-only step joins the group of the next step.
  var groups: [Group] {
    var groups: [Group] = []
    var start = 0
    let steps = plan.steps
    while start < steps.count {
      var end = start
      var index = start
      while index <= end {
        if let label = steps[index].transaction.value {
          end = max(end, steps.lastIndex { $0.transaction.value == label } ?? end)
        }
        let onlyReads =
          steps[index].calls.isEmpty && steps[index].writes.isEmpty
          && steps[index].publishes.isEmpty
        if index == end, onlyReads, end + 1 < steps.count { end += 1 }
        index += 1
      }
      let members = Array(steps[start...end])
      groups.append(
        Group(steps: members, isAtomic: members.contains { $0.transaction.value != nil }))
      start = end + 1
    }
    return groups
  }

  private func outcomes(of step: OperationPlan.Step) -> [Procedure.Outcome] {
    switch step.listed?.when?.value {
    case .rejected: [.rejected]
    case .timeout: [.timeout]
    case .exhausted: [.exhausted]
    case .error, .afterUndo, nil: [.rejected, .timeout]
    }
  }

  // MARK: Steps

  func actions(of step: OperationPlan.Step, isFirst: Bool)
    -> [Procedure.Action]
  {
    func sentence(_ verb: String, _ access: OperationPlan.ItemAccess) -> Procedure.Action {
      let stores = access.stores.filter { $0 !== store }.map { Names.word($0.name) }
      let place = stores.isEmpty ? "" : " in \(stores.joined(separator: " and "))"
      let states = access.states.map(Names.word).joined(separator: " or ")
      let test = states.isEmpty ? "" : " It must be \(states)."
      return .elsewhere("\(verb) \(Names.word(access.item.name))\(place).\(test)")
    }
    var actions = step.reads.filter { $0.primary !== store }.map { sentence("Read", $0) }
    for read in step.reads where read.primary === store {
      guard let accesses = accesses(to: read.item) else {
        if model.uses.contains(where: { $0.entries["data", read.item.name] != nil }) {
          actions.append(.missing("The query on the tables of \(Names.word(read.item.name))."))
        }
        continue
      }
      guard case .poll(let item, let cursor) = plan.trigger, item === read.item else {
        actions.append(accesses.read(read, in: step))
        continue
      }
      if polled != nil { continue }
      actions.append(
        cursor == .commitOrder
          ? .elsewhere(
            "Follow the changes of \(accesses.rows.name) in the replication log. No query returns them in commit order."
          )
          : .run(accesses.changes))
    }
    actions += step.calls.map { .call(call($0, in: step)) }
    // Write blobs before this store's rows, and make all other writes to other stores afterward.
    let remote = step.writes.filter { $0.stores.contains { $0 !== store } || $0.stores.isEmpty }
    func verb(_ write: OperationPlan.ItemAccess) -> String {
      write.update.value == .delete ? "Delete" : "Write"
    }
    actions += remote.filter(\.item.isBlob).map { sentence(verb($0), $0) }
    let handlesFailure = !plan.errorSteps.isEmpty || plan.steps.contains { $0.listed?.undo != nil }
    let failure: Statement.NoRowAction =
      step.listed?.retriable?.value == true || operation.leasesRows || !plan.consumes.isEmpty
        || !operation.value.calledBy.isEmpty
      ? .retry : handlesFailure && !isFirst ? .reject : .stop
    // Run state transitions first, so that all operations lock the status row first, and a
    // duplicate request stops before it changes anything else.
    let local = step.writes.filter { $0.stores.contains(identical: store) }
    for write in local.filter({ !$0.states.isEmpty }) + local.filter(\.states.isEmpty) {
      actions += accesses(to: write.item)?.write(write, in: step, failure: failure) ?? []
    }
    for write in local {
      actions += model.uses.compactMap {
        $0.procedure(for: operation.name, writing: write.item.name)
      }
      .map(Procedure.Action.include)
    }
    actions += step.publishes.flatMap { publication($0, isWithWrite: !local.isEmpty) }
    return actions + remote.filter { !$0.item.isBlob }.map { sentence(verb($0), $0) }
  }

  func call(_ call: OperationPlan.Call, in step: OperationPlan.Step) -> Procedure.Call {
    let reverses =
      step.listed?.reverses?.value
      ?? (step.listed?.when != nil && plan.calls.contains { $0.service === call.service })
    var result = Procedure.Call(
      kind: step.listed?.lookup?.value == true ? .lookup : reverses ? .undo : .call,
      service: call.service.name)
    guard call.mayHaveSideEffect || result.kind == .lookup else { return result }
    let key = step.key.flatMap {
      $0.isPerAttempt || ["none", "no", "false"].contains($0.name.value) ? nil : $0
    }
    let accepts = call.service.deduplicates.value ?? (step.listed?.key != nil)
    result.isKeyed = key != nil && accepts && result.kind != .lookup
    let row = [
      key?.entity?.value, step.oncePer?.name, operation.polledItem?.name,
      plan.writes.first { $0.item.value.states != nil }?.item.name,
    ].compactMap { $0.flatMap { model.items[$0] } }.first
    if let key, result.isKeyed, key.entity.flatMap({ model.items[$0.value] }) == nil {
      result.subject = [Names.identifier(key.name.value)]
    } else if let row {
      result.subject = row.table.key.map(row.parameter(for:))
    } else if !outboxEvents.isEmpty {
      result.subject = [Outbox.eventID]
    }
    return result
  }
}
