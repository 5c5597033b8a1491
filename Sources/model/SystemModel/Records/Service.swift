// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

import YAMLDocument

/// A program that runs operations.
package struct Service: Record {
  package var runsIn: StatedList<Place> = .init()
  package var instanceRange: Instances?
  package var external: Stated<Bool>?
  package var availability: Stated<Percentage>?
  package var latency: Stated<Percentiles>?
  package var idempotencyKeys: Stated<Bool>?
  package var legacy: Stated<Bool>?
  package var failover: Stated<Failover>?
  package var standsInFor: Stated<ServiceName>?
  package var existing: Stated<Bool>?
  package var concurrency: Stated<Int>?
  package var readOnly: Stated<Bool>?
  package var processes: Stated<Int>?
  package var pools: NamedMap<PoolSizes> = .init()
  package var surge: Stated<Surge>?
  package var shutdownGrace: Stated<Duration>?
  package var reconnects: Stated<Bool>?
  package var sessionState: Stated<Bool>?
  package var rateLimit: Stated<RateLimit>?
  package var destinations: Stated<Destinations>?
  package var idempotencyWindow: Stated<Duration>?
  package var maxRunTime: Stated<Duration>?
  package var idleTimeout: Stated<Duration>?
  package var shutdownDelay: Stated<Duration>?
  package var maxClockOffset: Stated<Duration>?
  package var reversible: Stated<Bool>?
  package var statusLookup: Stated<Bool>?
  package var outline: StatedList<String> = .init()
  package var run = OperationalProfile()

  package init() {}

  package static let schema = RecordSchema<Service>("a service") {
    Field(
      "runs_in", \.runsIn, "Regions or zones where instances of the service run.",
      affects: [
        .survive, .latency, .availability, .onPartition, .recoveryTime, .tolerateFaults, .residency,
      ])
    Field(
      "instances", \.instanceRange, bounds: .atLeast(1),
      "Total number of instances across all locations: a number, a range with `min` and `max`, or `auto`.",
      affects: [.survive, .latency, .availability, .deadline, .tolerateFaults, .budget])
    Field(
      "external", \.external, default: false,
      "Whether the service is outside your control, and so cannot take part in locking or two-phase commit.",
      affects: [.survive, .latency, .onPartition, .recoveryTime, .tolerateFaults])
    Field(
      "availability", \.availability, bounds: .positive,
      "Fraction of requests that the service responds to.", affects: [.availability])
    Field(
      "latency", \.latency, "Response time of the service, by percentile.",
      affects: [.staleness, .latency, .availability, .deadline])
    Field(
      "idempotency_keys", \.idempotencyKeys,
      "Whether the service uses idempotency keys to detect duplicate requests and process them only once.",
      affects: [.atomicity, .exactlyOnce], isSafeguard: true)
    Field(
      "legacy", \.legacy, default: false, "Whether the service is due to be replaced.", affects: [])
    Field(
      "existing", \.existing,
      "Whether the service already runs, so that a design neither sizes it nor pays for it.",
      affects: [.budget])
    Field(
      "failover", \.failover, "What happens when the service's active instance fails.",
      affects: [.consistency, .survive, .availability, .dataLoss, .recoveryTime])
    Field(
      "stands_in_for", \.standsInFor, "Service that this one takes over from if it fails.",
      affects: [.survive, .recoveryTime])
    Field(
      "outline", \.outline,
      "Protocols that are still to be implemented, such as `saga`. They are not checked, and count only in a new system.",
      affects: [])
    Field(
      "concurrency", \.concurrency, bounds: .atLeast(1),
      "Number of requests or messages that one process handles at a time.",
      affects: [.survive, .latency, .availability, .deadline])
    Field(
      "processes", \.processes, bounds: .count(upTo: 1_000_000),
      "Worker processes per instance, by default 1; each has its own pools, timers and memory.",
      affects: [.consistency, .staleness, .ordering, .latency, .deadline, .onPartition, .session])
    Field(
      "read_only", \.readOnly, "Whether calls to the service have no side effects.",
      affects: [.atomicity, .exactlyOnce])
    Field(
      "pools", \.pools,
      "Connections that one process opens, including overflow, by store; a list for several pools.",
      affects: [.latency, .availability])
    Field(
      "surge", \.surge,
      "Extra instances that run during a rolling deployment, as a number or a percentage.",
      affects: [])
    Field(
      "shutdown_grace", \.shutdownGrace,
      "Time for which a stopping instance may finish its work before it is killed.", affects: [])
    Field(
      "reconnects", \.reconnects,
      "Whether it drops its connections and finds the new primary after a store fails over.",
      affects: [.survive, .availability, .recoveryTime])
    Field(
      "session_state", \.sessionState,
      "Whether it relies on database session state, such as SET, LISTEN or named prepared statements.",
      affects: [.consistency, .session])
    Field(
      "rate_limit", \.rateLimit, bounds: .positive,
      "Quota that the provider enforces on calls, or a list of quotas.",
      affects: [.latency, .availability, .deadline])
    Field(
      "destinations", \.destinations,
      "Unrelated endpoints that the service stands for; its other keys describe each of them.",
      affects: [.deadline])
    Field(
      "idempotency_window", \.idempotencyWindow, bounds: .positive,
      "Time for which the service keeps an idempotency key.", affects: [.exactlyOnce])
    Field(
      "max_run_time", \.maxRunTime, bounds: .positive,
      "Time after which the platform stops a request or a job.", affects: [.deadline, .staleness])
    Field(
      "idle_timeout", \.idleTimeout, bounds: .positive,
      "Time for which the service keeps an idle connection open.", affects: [])
    Field(
      "shutdown_delay", \.shutdownDelay,
      "Wait before a stopping instance drains, such as a preStop sleep; part of `shutdown_grace`.",
      affects: [])
    Field(
      "max_clock_offset", \.maxClockOffset,
      "Clock skew that the service allows when it checks another host's timestamps.", affects: [])
    Field(
      "reversible", \.reversible,
      "Whether a call to the service can be undone, which determines the order of a saga's steps.",
      affects: [.atomicity])
    Field(
      "status_lookup", \.statusLookup,
      "Whether a caller can ask the service if an earlier call took effect.",
      affects: [.atomicity, .dataLoss, .exactlyOnce], isSafeguard: true)
    Field<Service>.embedding(\.run)
  }

  /// The number of instances at peak; the maximum if the service is autoscaled.
  package var instances: Stated<Int>? {
    get { instanceRange?.atPeak }
    set {
      instanceRange = newValue.map {
        Instances(min: $0.value, max: $0.value, span: $0.span, keySpan: $0.keySpan)
      }
    }
  }

  /// Whether the service can run as several instances; `nil` if the spec does not say.
  package var hasSeveralInstances: Bool? {
    instanceRange.map { $0.max != 1 } ?? (runsIn.count > 1 ? true : nil)
  }

  package var hasSeveralProcesses: Bool? {
    (processes?.value ?? 1) > 1 ? true : hasSeveralInstances
  }

  /// Reads the fields, and checks that each pool belongs to a declared store.
  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Service? {
    let service = readFields(node, by: &reader)
    for pool in service?.pools.entries ?? [] {
      reader.refer(to: .store, pool.name, at: pool.nameSpan)
      guard pool.value.sizes.contains(where: { $0 < 1 }) else { continue }
      reader.report(
        "a pool must have at least 1 connection", at: pool.span,
        help: "remove the entry if the service does not connect to the store")
    }
    return service
  }
}
