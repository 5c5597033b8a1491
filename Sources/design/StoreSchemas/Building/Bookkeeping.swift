import SystemGraph
import SystemModel

/// The table of events that commit with the writes that cause them. It has a row for each consumer.
struct Outbox {
  let name: String

  private static let pending = "pending"
  private static let dead = "dead"
  static let eventID = "event_id"
  /// The number of delivery attempts before an event is dead-lettered, unless the spec sets one.
  static let usualAttempts = 10

  private var key: [Binding] { [Binding(.id, .computed(Self.eventID))] }

  var table: Table {
    var table = Table(name: name, key: [Column.id.name])
    table.notes = [
      "One row for each event and consumer. The payload holds the consumer's parameters."
    ]
    table.states = [Self.pending, Self.dead]
    var status = Column.status
    status.initial = .text(Self.pending)
    table.columns = [
      Column(Column.id.name, .serial), .consumer, .event, .eventKey, .payload, status, .dueAt,
      .attempts,
      .firstAttemptAt, .createdAt,
    ]
    table.indexes = [[Column.consumer, .dueAt], [.consumer, .eventKey, .id]].map {
      .init(columns: $0.map(\.name), states: [Self.pending])
    }
    return table
  }

  func insert(_ event: String, for consumer: String) -> Statement {
    Statement(.insert, name).with {
      $0.assignments = [
        Binding(.consumer, .text(consumer)), Binding(.event, .text(event)),
        Binding(.eventKey, .computed(Column.eventKey.name)),
        Binding(.payload, .computed(Column.payload.name)),
      ]
    }
  }

  /// Claims the consumer's next event. An event waits for all earlier events under total ordering,
  /// and for those with the same key under per-key ordering.
  func claim(for consumer: String, lease: Lease, ordering: DeliveryOrdering?) -> [Procedure.Action]
  {
    var query = Statement.next(
      in: name,
      where: Condition.status([Self.pending]) + [
        Condition(.consumer, .equal, .text(consumer)), Condition(.dueAt, .atMost, .now),
      ],
      by: .dueAt,
      outputs: [Binding(Self.eventID, .column(Column.id.name))]
        + [Column.event, .payload].map { Binding($0, .column($0.name)) })
    if ordering == .perKey || ordering == .total {
      query.firstOf = ([Column.consumer] + (ordering == .perKey ? [.eventKey] : [])).map(\.name)
    }
    return lease.claim(query, key: key)
  }

  var acknowledgment: Statement {
    Statement(.delete, name, key: key, onNoRow: .end).with { $0.conditions = [Lease.fence] }
  }

  func backOff(_ step: String) -> Procedure.Step {
    Lease.backOff(step, in: name, key: key, states: [])
  }

  var deadLetter: Statement {
    Statement(.update, name, key: key, onNoRow: .end).with {
      $0.assignments = [Binding(.status, .text(Self.dead))]
      $0.conditions = [Lease.fence]
    }
  }

  static func relayName(to broker: String) -> String { "relay-to-\(broker)" }

  /// Publishes the events for a broker at least once, and in order for each key.
  func relay(to broker: String) -> Procedure {
    let name = Self.relayName(to: broker)
    return Procedure(
      name: name, trigger: .poll, notes: ["Publishes each event at least once."],
      steps: [
        .init(name: "poll", actions: claim(for: name, lease: Lease(for: nil), ordering: .perKey)),
        .init(
          name: "publish",
          actions: [.call(.init(service: broker, subject: [Self.eventID])), .run(acknowledgment)]),
        backOff("back-off"),
      ])
  }
}

/// The table of the requests and messages that have taken effect.
struct IdempotencyKeys {
  let name: String

  /// The seconds for which a key is kept if the spec gives no window: 30 days, or one day if that
  /// would be over a billion keys.
  private static func usualWindow(of operation: OperationNode) -> Double {
    let (day, month) = (86400.0, 30.0 * 86400)
    guard case .double(let rate)? = operation.record["peak_rate"] else { return month }
    return rate * month > 1e9 ? day : month
  }

  var table: Table {
    var table = Table(name: name, key: [Column.idempotencyKey.name, Column.operation.name])
    table.notes = ["If clients choose the keys, prefix each key with the client's identity."]
    table.columns = [.idempotencyKey, .operation, .response, .expiresAt]
    table.indexes = [.init(columns: [Column.expiresAt.name], isForPruning: true)]
    return table
  }

  func insert(
    _ key: String, of scope: String, window: Duration?, for operation: OperationNode,
    keepsResponse: Bool,
    expires: Bool = true
  ) -> Statement {
    let key = [
      Binding(.idempotencyKey, .computed(Names.identifier(key))), Binding(.operation, .text(scope)),
    ]
    return Statement(.insertIfAbsent, name, key: key, onNoRow: .stop).with {
      $0.assignments =
        (keepsResponse ? [Binding(.response, .computed(Column.response.name))] : [])
        + (expires
          ? [Binding(.expiresAt, .time(window?.inSeconds ?? Self.usualWindow(of: operation)))] : [])
    }
  }

  var lookup: Procedure {
    let query = Statement(.select, name, key: table.key.map { Binding($0, .computed($0)) }).with {
      $0.outputs = [Binding(.response, .column(Column.response.name))]
    }
    return Procedure(
      name: "find-response", trigger: .request,
      notes: ["Returns the first response to a repeated request."],
      steps: [.init(name: "read", actions: [.run(query)])])
  }
}

extension Procedure {
  /// Deletes old rows in batches, so that no transaction holds many locks.
  static func pruning(_ table: String, where conditions: [Condition]) -> Procedure {
    let statement = Statement(.delete, table, onNoRow: .end).with {
      $0.conditions = conditions
      $0.limit = 1000
    }
    return Procedure(
      name: "prune-\(table)", trigger: .schedule,
      notes: ["Repeat until no row matches."],
      steps: [.init(name: "delete", actions: [.run(statement)])])
  }
}
