/// A node in an outbox pipeline: the service with its store and relay (node 0), the broker (node 1)
/// or the consumer (node 2).
///
/// With a transactional outbox, the row and its event commit in one local transaction. The relay
/// publishes each event until the broker acknowledges it, and the broker delivers it until the
/// consumer acknowledges it. Both steps produce duplicates, so the consumer must deduplicate. Dual
/// writes are included for comparison: they write to two stores sequentially, and a crash can occur
/// in between.
///
/// Not modeled: purging the outbox and the consumer's inbox, concurrent relays, and multiple broker
/// partitions.
///
/// - Source: Richardson, Microservices Patterns, 2018, section 3.3; Helland, Life beyond
///   Distributed Transactions, CIDR 2007.
package enum OutboxNode: Process {
  case service(OutboxService)
  case broker(OutboxBroker)
  case consumer(OutboxConsumer)

  /// How an event gets from the store to the broker.
  package enum Publishing: Hashable, Sendable {
    /// The relay polls for unmarked outbox rows, and marks each row once the broker has stored its
    /// event.
    case polling
    /// Like `polling`, but marks a row before publishing it.
    case pollingMarkedFirst
    /// The relay polls for rows numbered above the last one published. Numbers are assigned when a
    /// transaction begins, so a transaction that commits late is skipped.
    case pollingByNumber
    /// The relay tails the store's log in commit order and persists its position.
    case logTailing
    /// No outbox: the service commits, then publishes.
    case dualWrite
    /// No outbox: the service publishes, then commits.
    case dualWriteEventFirst

    var hasOutbox: Bool {
      switch self {
      case .polling, .pollingMarkedFirst, .pollingByNumber, .logTailing: true
      case .dualWrite, .dualWriteEventFirst: false
      }
    }
  }

  /// How the consumer handles a redelivered event.
  package enum Deduplication: Hashable, Sendable {
    /// Stores the event ID in the same transaction as the effect.
    case withEffect
    /// Stores the ID first, then applies the effect.
    case beforeEffect
    /// Applies the effect first, then stores the ID.
    case afterEffect
    /// Stores no IDs.
    case none
  }

  /// Configuration options. The defaults give the correct behavior.
  package struct Policy: Sendable {
    package var publishing = Publishing.polling
    package var deduplication = Deduplication.withEffect
    /// The retry interval of the relay and the broker.
    package var interval: Nanoseconds = 50_000_000
    /// Whether the relay polls at multiples of `interval`. Otherwise, a new row starts the interval.
    package var pollsOnSchedule = false
    /// The number of rows that the relay reads per poll.
    package var batch = 10

    package init() {}
  }

  /// An event is identified by the request that wrote its row.
  package typealias EventID = RequestID

  package enum Message: Sendable {
    /// The service sends an event to the broker.
    case publish(EventID)
    /// The broker has stored the event.
    case published(EventID)
    /// The broker delivers an event to the consumer.
    case deliver(offset: Int, EventID)
    /// The consumer has processed the event at this offset.
    case delivered(offset: Int)
    /// A message that the consumer sends to itself to run the second of its two steps, which either
    /// applies the effect or stores the event ID.
    case second(offset: Int, EventID)
  }

  package enum Timer: Hashable, Sendable {
    /// Commits a transaction.
    case commit(EventID)
    /// Starts the next round of the relay or the broker.
    case round
  }

  /// The duration of a transaction that writes one row.
  package typealias Request = Nanoseconds

  package enum Response: Sendable {
    case committed
  }

  package struct Row: Hashable, Sendable {
    package var event: EventID
    /// A sequence number, assigned when the transaction began.
    package var number: Int
  }

  package enum Record: Sendable {
    /// The service commits a row, together with its event if it uses an outbox.
    case row(Row)
    /// The relay has marked an outbox row as published.
    case marked(EventID)
    /// The relay's position: a count of commits, or the last row number.
    case relayed(Int)
    /// The broker stores an event.
    case event(EventID)
    /// The consumer has processed all events before this offset.
    case consumed(Int)
    /// The consumer stores an ID, applies an effect, or does both atomically.
    case consumption(EventID, isSeen: Bool, hasEffect: Bool)
  }

  /// The durable state that a node recovers at startup.
  package struct Disk: Sendable {
    /// The service's rows, in commit order.
    package internal(set) var rows: [Row] = []
    /// The outbox rows marked as published.
    var marked: Set<EventID> = []
    /// The relay's position.
    var relayed = 0
    /// The broker's log.
    package internal(set) var events: [EventID] = []
    /// The consumer's offset at the broker.
    var consumed = 0
    /// The event IDs that the consumer has stored.
    var seen: Set<EventID> = []
    /// The number of times each event has been applied.
    package internal(set) var effects: [EventID: Int] = [:]

    package init() {}
  }

  package init(id: NodeID, policy: Policy = Policy(), disk: Disk = Disk()) {
    self =
      switch id {
      case 0: .service(OutboxService(policy: policy, disk: disk))
      case 1: .broker(OutboxBroker(policy: policy, disk: disk))
      default: .consumer(OutboxConsumer(policy: policy, disk: disk))
      }
  }

  package mutating func step(
    _ input: Input<OutboxNode>, at now: LocalTime, effects: inout Effects<OutboxNode>
  ) {
    switch self {
    case .service(var node):
      node.step(input, at: now, effects: &effects)
      self = .service(node)
    case .broker(var node):
      node.step(input, effects: &effects)
      self = .broker(node)
    case .consumer(var node):
      node.step(input, effects: &effects)
      self = .consumer(node)
    }
  }

  package static func write(_ record: Record, to disk: inout Disk) {
    switch record {
    case .row(let row): disk.rows.append(row)
    case .marked(let event): disk.marked.insert(event)
    case .relayed(let position): disk.relayed = position
    case .event(let event): disk.events.append(event)
    case .consumed(let offset): disk.consumed = offset
    case .consumption(let event, let isSeen, let hasEffect):
      if isSeen { disk.seen.insert(event) }
      if hasEffect { disk.effects[event, default: 0] += 1 }
    }
  }
}
