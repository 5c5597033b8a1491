/// The service, including its store, outbox and relay.
package struct OutboxService: Sendable {
  private let policy: OutboxNode.Policy
  private var log: OutboxNode.Disk
  /// The rows of uncommitted transactions.
  private var open: [OutboxNode.EventID: OutboxNode.Row] = [:]
  private var lastNumber: Int
  /// Dual writes that the broker has not acknowledged. A crash loses them, as it would in
  /// production.
  private var unacknowledged: [OutboxNode.EventID] = []
  /// The dual-write events first sent since the last retry round. The next round does not resend
  /// them.
  private var recent: Set<OutboxNode.EventID> = []
  private var isTicking = false

  init(policy: OutboxNode.Policy, disk: OutboxNode.Disk) {
    self.policy = policy
    log = disk
    lastNumber = disk.rows.map(\.number).max() ?? 0
  }

  /// Whether the relay would publish a row if it restarted now.
  package var hasPendingRow: Bool { policy.publishing.hasOutbox && nextRow != nil }

  mutating func step(
    _ input: Input<OutboxNode>, at now: LocalTime, effects: inout Effects<OutboxNode>
  ) {
    switch input {
    case .start: break
    case .request(let duration, let event):
      guard open[event] == nil, !log.rows.contains(where: { $0.event == event }) else { return }
      lastNumber += 1
      open[event] = OutboxNode.Row(event: event, number: lastNumber)
      if case .dualWriteEventFirst = policy.publishing { publishDirectly(event, &effects) }
      effects.setTimer(.commit(event), after: max(0, duration))
    case .timer(.commit(let event)): commit(event, &effects)
    case .timer(.round):
      isTicking = false
      relay(&effects)
    case .message(.published(let event), _): handleAck(event, &effects)
    case .message: break
    }
    if !isTicking && (!unacknowledged.isEmpty || hasPendingRow) {
      isTicking = true
      let elapsed = policy.pollsOnSchedule ? now.nanoseconds % policy.interval : 0
      effects.setTimer(.round, after: policy.interval - elapsed)
    }
  }

  /// Writes the row and its event as one record, which models one local transaction.
  private mutating func commit(
    _ event: OutboxNode.EventID, _ effects: inout Effects<OutboxNode>
  ) {
    guard let row = open.removeValue(forKey: event) else { return }
    record(.row(row), &effects)
    effects.sync()
    effects.respond(.committed, to: event)
    if case .dualWrite = policy.publishing { publishDirectly(event, &effects) }
  }

  // MARK: Relay

  /// Publishes pending events. The sync barrier delays rows whose commit is not yet durable, so the
  /// relay sees only committed rows, like any other reader of the store.
  private mutating func relay(_ effects: inout Effects<OutboxNode>) {
    if policy.publishing.hasOutbox { effects.sync() }
    for event in unacknowledged where !recent.contains(event) {
      effects.send(.publish(event), to: 1)
    }
    recent = []
    switch policy.publishing {
    case .polling:
      for row in unmarked { effects.send(.publish(row.event), to: 1) }
    case .pollingMarkedFirst:
      for row in unmarked {
        record(.marked(row.event), &effects)
        effects.sync()
        effects.send(.publish(row.event), to: 1)
      }
    case .pollingByNumber, .logTailing:
      if let nextRow { effects.send(.publish(nextRow.event), to: 1) }
    case .dualWrite, .dualWriteEventFirst: break
    }
  }

  /// The next batch of unmarked rows, in commit order.
  private var unmarked: ArraySlice<OutboxNode.Row> {
    log.rows.lazy.filter { !log.marked.contains($0.event) }.prefix(policy.batch)[...]
  }

  /// The next row to publish; `nil` if all are published.
  private var nextRow: OutboxNode.Row? {
    switch policy.publishing {
    case .logTailing: log.relayed < log.rows.count ? log.rows[log.relayed] : nil
    case .pollingByNumber:
      log.rows.filter { $0.number > log.relayed }.min { $0.number < $1.number }
    default: log.rows.first { !log.marked.contains($0.event) }
    }
  }

  /// Handles the broker's acknowledgment.
  private mutating func handleAck(
    _ event: OutboxNode.EventID, _ effects: inout Effects<OutboxNode>
  ) {
    unacknowledged.removeAll { $0 == event }
    switch policy.publishing {
    case .polling:
      if !log.marked.contains(event) { record(.marked(event), &effects) }
    case .logTailing:
      guard nextRow?.event == event else { return }
      record(.relayed(log.relayed + 1), &effects)
      // If more rows are pending, publish them now instead of waiting for the timer.
      if nextRow != nil { relay(&effects) }
    case .pollingByNumber:
      if let row = nextRow, row.event == event { record(.relayed(row.number), &effects) }
    case .pollingMarkedFirst, .dualWrite, .dualWriteEventFirst: return
    }
  }

  private mutating func publishDirectly(
    _ event: OutboxNode.EventID, _ effects: inout Effects<OutboxNode>
  ) {
    unacknowledged.append(event)
    recent.insert(event)
    effects.send(.publish(event), to: 1)
  }

  private mutating func record(
    _ record: OutboxNode.Record, _ effects: inout Effects<OutboxNode>
  ) {
    OutboxNode.write(record, to: &log)
    effects.persist(record)
  }
}
