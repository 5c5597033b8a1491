import Knowledge
import SystemModel
import TextFormatting

/// An edge of the data flow graph. The `switch` statements in its properties have no `default`, so
/// that adding a case is a compile error until every property handles the case.
package indirect enum FlowEdge: Sendable {
  case commit(OperationNode, OperationPlan.ItemAccess)
  /// A read from the leader, a replica or a cache.
  case read(OperationNode, OperationPlan.ItemAccess)
  case poll(OperationNode, OperationPlan.ItemAccess)
  case call(OperationNode, OperationPlan.Call, handler: OperationNode)
  case publish(OperationNode, OperationPlan.Publication)
  case deliver(OperationNode, OperationPlan.Consumption)
  /// A `derived_from` relationship, which names an item's source but not how the item is updated.
  case copy(of: DataNode, DataNode)

  package var from: FlowPoint {
    switch self {
    case .commit(let operation, _), .call(let operation, _, _), .publish(let operation, _):
      .operation(operation)
    case .read(_, let read), .poll(_, let read): .item(read.item)
    case .deliver(_, let taken): .event(taken.event)
    case .copy(let source, _): .item(source)
    }
  }

  package var to: FlowPoint {
    switch self {
    case .read(let operation, _), .poll(let operation, _), .call(_, _, let operation),
      .deliver(let operation, _):
      .operation(operation)
    case .commit(_, let write): .item(write.item)
    case .publish(_, let sent): .event(sent.event)
    case .copy(_, let copy): .item(copy)
    }
  }

  /// Whether the edge passes work between operations, as opposed to storing or reading data.
  package var passesWork: Bool {
    switch self {
    case .call, .publish, .deliver: true
    case .commit, .read, .poll, .copy: false
    }
  }

  /// The stores that hold the data on this hop.
  package var stores: [StoreNode] {
    switch self {
    case .commit(_, let access), .read(_, let access), .poll(_, let access): access.stores
    case .publish(_, let sent): sent.store.map { [$0] } ?? []
    case .deliver(_, let taken): taken.store.map { [$0] } ?? []
    case .copy(_, let copy): copy.stores
    case .call(_, let call, _): call.cache.map { [$0] } ?? []
    }
  }

  /// The number of calls, rows or messages on this edge for one run of the operation.
  package var multiplicity: Int {
    switch self {
    case .call(_, let call, let handler): max(call.count(of: handler), call.fanOut.value ?? 1)
    case .commit(_, let access), .read(_, let access), .poll(_, let access): access.rows.value ?? 1
    case .publish(let operation, _):
      operation.calls.isEmpty ? operation.value.fanOut?.value ?? 1 : 1
    case .deliver, .copy: 1
    }
  }

  /// The key that orders changes on this hop, if the spec names one.
  package var orderingKey: String? {
    switch self {
    case .publish(_, let sent): sent.entry.value.key?.value
    case .commit(_, let write): write.item.value.key?.value
    case .read, .poll, .call, .deliver, .copy: nil
    }
  }

  /// The time that this hop adds to the age of a change.
  package var delay: DataAge {
    switch self {
    case .commit(let operation, _):
      operation.isRequest && !operation.worksBeforeResponding
        ? DataAge(waits: [operation.batchWait], lags: [.init(operation)], isDeferred: true)
        : DataAge()
    case .read(let operation, let read): operation.age(of: read)
    case .poll(let operation, let read):
      operation.age(of: read)
        + DataAge(waits: [
          Wait(operation.value.polls?.value.olderThan, "polls.older_than", of: operation),
          Wait(operation.value.polls?.value.dueWithin, "polls.due_within", of: operation),
        ])
    case .publish(let operation, let sent):
      DataAge(waits: [
        operation.isRequest ? operation.deferral : nil,
        operation.delay(of: sent),
      ])
    case .deliver(let operation, let taken):
      DataAge(waits: operation.cycle, lags: [.init(operation, from: taken.store)], isDeferred: true)
    case .call: DataAge()
    case .copy(let source, let copy):
      DataAge(
        obstacle: .notShown(
          "the spec has no operation that updates \(copy.label) when \(source.label) changes",
          at: copy))
    }
  }

  /// The delays after which this hop can deliver the same work again.
  package var duplicates: [Wait] {
    switch self {
    case .deliver(let operation, let taken):
      let own = Wait(
        taken.entry.value.visibilityTimeout, "consumes.\(taken.event).visibility_timeout",
        of: operation)
      return [own ?? taken.store.flatMap { operation.wait(.redeliversAfter, of: $0) }].compactMap(
        \.self)
    case .poll(let operation, _):
      let poll = operation.value.polls?.value
      return [
        operation.interval, Wait(poll?.lease, "polls.lease", of: operation),
        Wait(poll?.olderThan, "polls.older_than", of: operation),
      ].compactMap(\.self)
    case .call(let operation, _, _), .publish(let operation, _):
      return [operation.retrySpan].compactMap(\.self)
    case .commit, .read, .copy: return []
    }
  }

  /// How a crash or a timeout can drop the work on this hop, even if no store loses data.
  package var loss: Conclusion? {
    switch self {
    case .publish(let operation, let sent): operation.loss(of: sent)
    case .deliver(let operation, let taken): operation.loss(of: taken)
    case .poll(let operation, let read):
      [.timestamp, .sequence].contains(operation.value.polls?.value.cursor?.value)
        && operation.value.polls?.value.olderThan == nil
        ? .notMet(
          "the cursor of \(operation.label) skips a row of \(read.item.label) that commits late",
          at: operation, fix: "Follow the commit order (`cursor: commit-order`).") : nil
    case .commit, .read, .call, .copy: nil
    }
  }
}

extension OperationPlan.Call {
  /// Returns how many times `handler` runs for each request of the caller.
  package func count(of handler: OperationNode) -> Int {
    handlers.invoked.first { $0.operation === handler }?.count.value ?? 1
  }
}

extension OperationNode {
  /// Whether a redelivery, poll, repair job or durable log resumes unfinished work after a crash.
  package var isResumed: Bool {
    value.progress?.value == .durable || !plan.repairers.timely.isEmpty || !consumes.isEmpty
      || value.polls != nil
  }

  /// A `notMet` conclusion if the operation can report success without having done its work.
  package var abandonment: Conclusion? {
    guard plan.repairers.timely.isEmpty, !value.tolerates.values.contains(.loss) else { return nil }
    if value.onError?.value == .ignore {
      return .notMet(
        "\(label) reports success after an error", at: self,
        fix: "Report the error, so that the work is retried.")
    }
    guard isRequest, !worksBeforeResponding, value.progress?.value != .durable else { return nil }
    return .notMet(
      "\(label) responds before its work is stored", at: self,
      fix: "Store the work before the response.")
  }

  fileprivate func delay(of sent: OperationPlan.Publication) -> Wait? {
    Wait(sent.entry.value.delay, "publishes.\(sent.event).delay", of: self)
      ?? sent.store.flatMap { wait(for: .deliveryDelay, of: $0) }
  }

  fileprivate func loss(of sent: OperationPlan.Publication) -> Conclusion? {
    guard plan.repairers.timely.isEmpty, sent.store?.isSwept(sent.event) != true else { return nil }
    if let broker = sent.store, flag(.unconfirmed, of: broker) == true {
      return .notMet(
        "\(code(sent.event)) counts as sent although \(broker.label) has not acknowledged it",
        at: broker, self, fix: "Wait for the acknowledgment of \(broker.label).")
    }
    if let broker = sent.store, let delay = delay(of: sent), let kept = broker.time(.keepsFor),
      kept < delay.time.value
    {
      return .notMet(
        "\(broker.label) deletes \(code(sent.event)) before its delay of \([delay].text) has passed",
        at: broker, self, fix: "Raise the retention of \(broker.label).")
    }
    guard !writes.isEmpty, sent.via.value == .dualWrite else { return nil }
    guard !isResumed else {
      return consumes.isEmpty || value.idempotencyKey == nil || value.progress?.value == .durable
        ? nil
        : .notShown(
          "after a crash, \(label) may skip a duplicate without sending \(code(sent.event)); use `via: outbox`",
          at: self)
    }
    return .notMet(
      "a crash of \(label) after its commit loses \(code(sent.event))", at: self,
      fix: "Publish \(code(sent.event)) through an outbox (`via: outbox`).")
  }

  fileprivate func loss(of taken: OperationPlan.Consumption) -> Conclusion? {
    guard plan.repairers.timely.isEmpty else { return nil }
    if let broker = taken.store, broker.value.settings != nil, broker.limit(.messagesPerKey) != nil,
      plan.calls.contains(where: \.mayHaveSideEffect)
        || plan.writes.contains(where: {
          !$0.isReplacement
        })
    {
      return .notMet(
        "the compaction of \(broker.label) can remove \(code(taken.event)) before \(label) has read it",
        at: broker, self, fix: "Turn off compaction, or send the whole state in each event.")
    }
    let isAutomatic = taken.store.flatMap { flag(.acknowledgesOnDelivery, of: $0) } == true
    guard
      taken.acknowledgesFirst(isAutomatic: isAutomatic)
        || taken.store.map(effectiveStore)?.offers(.redelivery) == false
    else { return nil }
    return .notMet(
      "\(code(taken.event)) is not delivered again if \(label) crashes", at: self, taken.store,
      fix:
        "Use at-least-once delivery, and acknowledge \(code(taken.event)) after the work (`ack: after-processing`)."
    )
  }
}

extension OperationPlan.ItemAccess {
  /// Whether the write replaces the whole value, so that a later write makes this one unnecessary.
  fileprivate var isReplacement: Bool {
    update.value.map { [.overwrite, .upsert, .delete].contains($0) }
      ?? (guardKind.value == .version || isCopy || !item.value.derivedFrom.isEmpty)
  }
}
