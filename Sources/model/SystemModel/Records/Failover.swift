// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// What happens when the active instance of a store or service fails.
package struct Failover: Record {
  package var mode: Stated<FailoverMode>?
  package var timeout: Stated<Duration>?
  package var fencing: Stated<FailoverFencing>?
  package var crossRegion: Stated<Bool>?
  package var regionMode: Stated<FailoverMode>?
  package var regionTimeout: Stated<Duration>?

  package init() {}

  package static let schema = RecordSchema<Failover>(
    "a failover policy", name: "failover", main: "mode"
  ) {
    Field(
      "mode", \.mode, "How a failover is triggered.",
      affects: [.survive, .availability, .recoveryTime, .tolerateFaults])
    Field(
      "timeout", \.timeout, bounds: .positive, "Time without a heartbeat before a failover starts.",
      affects: [.availability, .recoveryTime])
    Field(
      "fencing", \.fencing,
      "How the old primary or active instance is stopped from acting after a failover.",
      affects: [.consistency, .ordering, .onPartition, .dataLoss, .invariants], isSafeguard: true)
    Field(
      "cross_region", \.crossRegion, "Whether a failover may move to another region.",
      affects: [.survive, .latency, .availability, .onPartition, .recoveryTime, .tolerateFaults])
    Field(
      "region_mode", \.regionMode,
      "How a failover to another region is triggered, if it differs from `mode`.",
      affects: [.survive, .onPartition, .tolerateFaults])
    Field(
      "region_timeout", \.regionTimeout, bounds: .positive,
      "Time that a failover to another region takes, if it differs from `timeout`; for a manual one, as rehearsed.",
      affects: [.recoveryTime])
  }
}

/// How a failover is triggered.
package enum FailoverMode: String, Vocabulary {
  case automatic, manual
  case never = "none"
}

/// How the old leader is fenced in a failover.
package enum FailoverFencing: String, Vocabulary {
  case unfenced = "none"
  case token, stonith, lease
}
