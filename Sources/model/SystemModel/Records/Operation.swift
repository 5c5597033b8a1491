// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

import YAMLDocument

/// An action that the system performs for a client.
@usableFromInline
package struct Operation: Record {
  package var service: Stated<ServiceName>?
  package var readAccesses = Accesses<ReadDetails>()
  package var writeAccesses = Accesses<WriteDetails>()
  package var reads: StatedList<DataName> {
    get { readAccesses.names }
    set { readAccesses.names = newValue }
  }
  package var writes: StatedList<DataName> {
    get { writeAccesses.names }
    set { writeAccesses.names = newValue }
  }
  package var calls: Stated<Calls>?
  package var steps: StatedList<Step> = .init()
  package var coordinatedBy: Stated<StepCoordination>?
  package var progress: Stated<ProgressStorage>?
  package var sessionKind: Stated<SessionKind>?
  package var isolation: Stated<ModelName>?
  package var guardKind: Stated<GuardKind>?
  package var publishes: NamedMap<Publication> = .init()
  package var consumes: NamedMap<Consumption> = .init()
  package var from: StatedList<Place> = .init()
  package var calledBy: StatedList<ServiceName> = .init()
  package var every: Stated<Duration>?
  package var readsFrom: Stated<ReadTarget>?
  package var rate: Stated<Rate>?
  package var rateLimit: Stated<Rate>?
  package var idempotent: Stated<Bool>?
  package var key: Stated<IdempotencyKey>?
  package var commutative: Stated<Bool>?
  package var repeatedByUsers: Stated<Bool>?
  package var timers: Stated<TimerClock>?
  package var timeout: Stated<Duration>?
  package var retries: Stated<Retries>?
  package var circuitBreaker: Stated<Safeguard>?
  package var fallback: Stated<Safeguard>?
  package var verifiedBy: Stated<ResultVerification>?
  package var loadShedding: Stated<Safeguard>?
  package var orderingBy: Stated<OrderingSource>?
  package var requirements: Stated<Requirements>?
  package var settings: Stated<Settings>?
  package var update: Stated<UpdateKind>?
  package var duration: Stated<RunTime>?
  package var follows: StatedList<String> = .init()
  package var causedBy: StatedList<String> = .init()
  package var repairs: StatedList<String> = .init()
  package var notBefore: NamedMap<Duration> = .init()
  package var notAfter: NamedMap<Duration> = .init()
  package var holds: Stated<String>?
  package var polls: Stated<Polling>?
  package var firesOn: Stated<ScheduleScope>?
  package var fanOut: Stated<Int>?
  package var batch: Stated<Batch>?
  package var burst: Stated<Int>?
  package var perDay: Stated<Int>?
  package var pushes: Stated<Int>?
  package var durationPer: Stated<DurationScope>?
  package var invokes: NamedMap<Int> = .init()
  package var callTimeout: Stated<TimeLimit>?
  package var connections: Stated<Int>?
  package var ack: Stated<AcknowledgmentTime>?
  package var onError: Stated<ErrorHandling>?
  package var tolerates: StatedList<Tolerance> = .init()
  package var oncePer: Stated<DataName>?
  package var optionalDependencies: StatedList<ComponentName> = .init()
  package var outline: StatedList<String> = .init()

  package init() {}

  package static let schema = RecordSchema<Operation>("an operation") {
    Field(
      "service", \.service, "Service that runs the operation.",
      affects: [
        .survive, .latency, .availability, .deadline, .onPartition, .recoveryTime, .tolerateFaults,
        .budget,
      ])
    Field(
      "reads", \.readAccesses, "Data items that the operation reads.",
      affects: [
        .consistency, .staleness, .survive, .latency, .availability, .exactlyOnce, .onPartition,
        .recoveryTime, .session, .tolerateFaults,
      ])
    Field(
      "writes", \.writeAccesses, "Data items that the operation writes.",
      affects: [
        .consistency, .staleness, .atomicity, .survive, .latency, .availability, .exactlyOnce,
        .onPartition, .dataLoss, .recoveryTime, .session, .tolerateFaults, .invariants,
      ])
    Field(
      "calls", \.calls, default: Calls(services: []),
      "Services that the operation calls in sequence, including external ones.",
      affects: [
        .atomicity, .survive, .latency, .availability, .exactlyOnce, .onPartition, .recoveryTime,
      ])
    Field(
      "publishes", \.publishes, "Events that the operation publishes, by name.",
      affects: [
        .ordering, .atomicity, .survive, .latency, .availability, .deadline, .onPartition, .budget,
      ])
    Field(
      "steps", \.steps,
      "Steps of the operation, in order; their reads, writes and calls count as the operation's.",
      affects: [
        .atomicity, .latency, .availability, .exactlyOnce, .onPartition, .dataLoss, .recoveryTime,
        .tolerateFaults,
      ])
    Field(
      "coordinated_by", \.coordinatedBy,
      "How the steps are coordinated so that they succeed or fail together.",
      affects: [.ordering, .atomicity, .latency], isSafeguard: true)
    Field(
      "progress", \.progress,
      "Where completed steps are recorded; with `durable`, a restart repeats the last step.",
      affects: [.atomicity, .exactlyOnce], isSafeguard: true)
    Field(
      "session_by", \.sessionKind, "Mechanism that ensures that a client reads its own writes.",
      affects: [.session, .latency, .onPartition], isSafeguard: true)
    Field(
      "isolation", \.isolation, "Isolation level that the operation's transaction requests.",
      affects: [.consistency, .session, .invariants])
    Field(
      "guard", \.guardKind, "Concurrency control for a write that depends on an earlier read.",
      affects: [.consistency, .ordering, .exactlyOnce, .invariants], isSafeguard: true)
    Field(
      "consumes", \.consumes, "Events that trigger the operation, by name.",
      affects: [
        .consistency, .staleness, .ordering, .survive, .exactlyOnce, .onPartition, .dataLoss,
        .budget,
      ])
    Field(
      "from", \.from, "Regions from which clients call the operation.",
      affects: [.latency, .availability, .onPartition])
    Field(
      "called_by", \.calledBy,
      "Services that call the operation, such as a webhook sender; they retry if they get no response.",
      affects: [.consistency, .ordering, .atomicity])
    Field(
      "every", \.every, bounds: .positive,
      "Interval between runs of a scheduled operation, such as a nightly job.",
      affects: [
        .consistency, .staleness, .latency, .availability, .deadline, .exactlyOnce, .dataLoss,
        .session, .budget,
      ])
    Field(
      "reads_from", \.readsFrom, "Replicas that serve the operation's reads.",
      affects: [
        .consistency, .staleness, .survive, .latency, .availability, .onPartition, .recoveryTime,
        .session, .tolerateFaults,
      ])
    Field(
      "rate", \.rate, bounds: .positive, "Request rate of the operation at peak.",
      affects: [.survive, .latency, .availability, .deadline, .exactlyOnce, .budget])
    Field(
      "rate_limit", \.rateLimit, bounds: .positive,
      "For a consumer: the most messages that all of its workers together start; the rest wait in the queue.",
      affects: [.deadline, .staleness])
    Field(
      "idempotent", \.idempotent,
      "Whether running the operation twice has the same effect as running it once.",
      affects: [.exactlyOnce], isSafeguard: true)
    Field(
      "idempotency_key", \.key,
      "Field, header or other key that distinguishes a duplicate request from a new one.",
      affects: [.exactlyOnce], isSafeguard: true)
    Field(
      "commutative", \.commutative,
      "Whether runs of the operation have the same effect in any order.", affects: [.ordering])
    Field(
      "repeated_by_users", \.repeatedByUsers,
      "Whether users resubmit the request when they get no response.",
      affects: [.ordering, .exactlyOnce])
    Field(
      "timers", \.timers, "Clock used for the operation's timeouts and expiration times.",
      affects: [])
    Field(
      "timeout", \.timeout, bounds: .positive,
      "Time after which a caller stops waiting for a response.", affects: [.latency, .availability])
    Field(
      "retries", \.retries,
      "Retry policy; a plain number is the number of retries after the first attempt.",
      affects: [.exactlyOnce])
    Field(
      "circuit_breaker", \.circuitBreaker,
      "Whether a circuit breaker stops calls to a dependency that keeps failing: true, false, or a description.",
      affects: [], isSafeguard: true)
    Field(
      "fallback", \.fallback,
      "Whether a fallback responds when the operation cannot: true, false, or a description.",
      affects: [.survive, .latency, .availability, .onPartition, .recoveryTime, .tolerateFaults],
      isSafeguard: true)
    Field(
      "verified_by", \.verifiedBy,
      "How a Byzantine fault-tolerant store checks a result that one party submits: by the signature of each third party, or by having its replicas compute it again.",
      affects: [])
    Field(
      "load_shedding", \.loadShedding,
      "Whether load beyond capacity is rejected: true, false, or a description.", affects: [],
      isSafeguard: true)
    Field(
      "ordering_by", \.orderingBy, "Clock or counter that orders the operation's events.",
      affects: [.ordering])
    Field(
      "requirements", \.requirements,
      "Requirements for the operation; omitted fields are inherited from the top-level `requirements`.",
      affects: [])
    Field(
      "settings", \.settings,
      "Per-request product settings, named as in the product's documentation.",
      affects: [
        .consistency, .staleness, .ordering, .availability, .onPartition, .dataLoss, .session,
      ])
    Field(
      "update", \.update, "How the operation's writes change the stored value.",
      affects: [
        .consistency, .ordering, .latency, .availability, .exactlyOnce, .onPartition, .invariants,
      ])
    Field(
      "duration", \.duration,
      "Time to handle one request or message, including calls and the commit; one value or percentiles.",
      affects: [.staleness, .survive, .latency, .availability, .deadline])
    Field(
      "follows", \.follows,
      "Operations that the same user runs just before this one, such as the write before a redirect.",
      affects: [.session, .latency])
    Field(
      "caused_by", \.causedBy,
      "For a webhook, the calls that make its sender send it: `OPERATION.STEP`, or `OPERATION` if the whole operation must succeed first.",
      affects: [.ordering])
    Field(
      "repairs", \.repairs, "Operations whose partial work this one completes or rolls back.",
      affects: [.exactlyOnce, .dataLoss])
    Field(
      "not_before", \.notBefore,
      "Operations that come earlier for the same entity, each with the least time until this one starts.",
      affects: [])
    Field(
      "not_after", \.notAfter,
      "Operations that this one follows for the same entity, each with the most time until it starts.",
      affects: [])
    Field(
      "holds", \.holds, "Lock or lease from `coordination` that the operation runs under.",
      affects: [.consistency, .latency, .onPartition, .recoveryTime, .tolerateFaults, .invariants],
      isSafeguard: true)
    Field(
      "polls", \.polls, "Data item that the operation polls for new or changed rows.",
      affects: [
        .staleness, .ordering, .atomicity, .survive, .deadline, .exactlyOnce, .onPartition,
        .dataLoss, .tolerateFaults,
      ])
    Field(
      "fires_on", \.firesOn, "What starts the runs of a job.", affects: [.exactlyOnce, .budget])
    Field(
      "fan_out", \.fanOut, bounds: .atLeast(1),
      "Number of parallel calls per request, all awaited; without calls, of messages per run.",
      affects: [.atomicity, .latency, .availability, .deadline])
    Field(
      "batch", \.batch,
      "Items that share one run and its store accesses; `rate` then counts items.",
      affects: [.consistency, .staleness, .deadline, .dataLoss, .session, .budget])
    Field(
      "burst", \.burst, bounds: .atLeast(1),
      "Largest number of items that arrive or fall due at once; it also reaches the consumers.",
      affects: [.deadline, .staleness, .dataLoss, .exactlyOnce])
    Field(
      "per_day", \.perDay, bounds: .atLeast(1),
      "Number of requests or items on an average day. It determines data growth and usage fees.",
      affects: [.budget])
    Field(
      "pushes", \.pushes, bounds: .atLeast(1),
      "Number of connected clients to which each request or message is pushed.",
      affects: [.latency, .availability, .budget])
    Field(
      "duration_per", \.durationPer,
      "Whether the `duration` covers one message, which is the default, or a whole batch.",
      affects: [.survive, .latency, .availability, .deadline, .budget])
    Field(
      "invokes", \.invokes,
      "Operations of the called services that one request runs, each with its number of calls.",
      affects: [.atomicity, .latency, .availability])
    Field(
      "call_timeout", \.callTimeout,
      "Time for which the operation waits for the services and stores that it uses, or `none`.",
      affects: [.availability], isSafeguard: true)
    Field(
      "connections", \.connections, bounds: .count(upTo: 1_000_000),
      "Connections from one pool that a request holds at a time; nested transactions imply it.",
      affects: [])
    Field(
      "ack", \.ack,
      "When a request or webhook gets its response; `before-processing` leaves the work to a background task.",
      affects: [.consistency, .staleness, .ordering, .exactlyOnce, .dataLoss, .session])
    Field(
      "on_error", \.onError,
      "With `ignore`, the operation reports success or acknowledges even if a write or call fails.",
      affects: [.exactlyOnce, .dataLoss, .session, .consistency, .staleness])
    Field(
      "tolerates", \.tolerates,
      "Whether it is harmless to repeat or to lose the operation's effects.",
      affects: [.exactlyOnce])
    Field(
      "once_per", \.oncePer,
      "Data item for each row of which the operation must take effect at most once.",
      affects: [.exactlyOnce])
    Field(
      "optional", \.optionalDependencies,
      "All of the services and stores that the operation can do without.",
      affects: [.survive, .availability, .recoveryTime])
    Field(
      "outline", \.outline,
      "Protocols that are still to be implemented, such as `saga`. They are not checked, and count only in a new system.",
      affects: [.atomicity])
  }

  /// Reads the fields. The events of the steps are added to `publishes`.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Operation? {
    var operation = readFields(node, by: &reader)
    if Negation.isAbsence(operation?.holds?.value) { operation?.holds = nil }
    if let denial = operation?.key?.denial {
      operation?.key = nil
      // The steps can make the operation safe to repeat without a key of its own.
      let changing = operation?.steps.values.filter { !$0.writes.isEmpty || $0.calls != nil } ?? []
      if operation?.idempotent == nil,
        changing.isEmpty
          || changing.contains(where: { $0.key == nil && $0.idempotent?.value != true })
      {
        operation?.idempotent = denial
      }
    }
    operation?.includeEventsOfSteps()
    return operation
  }
}

/// How the steps of an operation are coordinated so that they succeed or fail together.
package enum StepCoordination: String, Vocabulary {
  case twoPhaseCommit = "2pc"
  case sagaOrchestration = "saga-orchestration"
  case sagaChoreography = "saga-choreography"
  case tryConfirmCancel = "tcc"
  case localTransaction = "local-transaction"
  case databaseTransaction = "database-transaction"
  case uncoordinated = "none"
}

/// Where the progress of a partially completed operation is stored.
package enum ProgressStorage: String, Vocabulary {
  case durable, memory
  case nowhere = "none"
}

/// The mechanism that ensures that a client reads its own writes.
package enum SessionMechanism: String, Vocabulary {
  case leader, position, sticky
  case nothing = "none"
}

/// The concurrency control for a write that depends on an earlier read.
package enum WriteGuard: String, Vocabulary {
  case unguarded = "none"
  case constraint
  case uniqueIndex = "unique-index"
  case compareAndSet = "compare-and-set"
  case rowLock = "row-lock"
  case serializable
  case singleWriter = "single-writer"
}

/// The replicas that serve reads.
package enum ReadTarget: String, Vocabulary {
  case leader, nearest, follower, quorum, cache
}

/// The clock used for timeouts and expiration times.
package enum TimerClock: String, Vocabulary {
  case wallClock = "wall-clock"
  case monotonic
}

/// The clock or counter that orders events.
package enum OrderingSource: String, Vocabulary {
  case wallClock = "wall-clock"
  case lamport, vector, hlc, truetime
  case logOffset = "log-offset"
  case sequence
  case timeOrderedID = "time-ordered-id"
}

/// How a store that trusts no single party checks a submitted result.
package enum ResultVerification: String, Vocabulary {
  case signature, replicas
}

/// The unit of work that a consumer's `duration` covers.
package enum DurationScope: String, Vocabulary {
  case message, batch
}

/// The result that an operation reports if one of its writes or calls fails.
package enum ErrorHandling: String, Vocabulary {
  case fail, ignore
}
