// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

import YAMLDocument

/// The guarantees that an operation must provide.
package struct Requirements: Record {
  package var consistency: Stated<ModelName>?
  package var staleness: Stated<Staleness>?
  package var session: StatedList<SessionGuarantee> = .init()
  package var ordering: Stated<RequiredOrdering>?
  package var atomicity: Stated<Atomicity>?
  package var onPartition: Stated<RequiredPartitionBehavior>?
  package var availability: Stated<Percentage>?
  package var latency: Stated<Percentiles>?
  package var dataLoss: Stated<DataLoss>?
  package var recoveryTime: Stated<Duration>?
  var dataLossTiers: DataLossTiers?
  var recoveryTimeTiers: RecoveryTimeTiers?
  package var survive: Stated<Loss>?
  package var tolerateFaults: Stated<Int>?
  package var byzantine: Stated<Bool>?
  package var exactlyOnce: Stated<Bool>?
  package var deadline: Stated<Duration>?

  package init() {}

  package static let schema = RecordSchema<Requirements>("a set of requirements") {
    Field(
      "consistency", \.consistency, "Consistency model that clients must be able to rely on.",
      affects: [.consistency, .onPartition])
    Field(
      "staleness", \.staleness,
      "Maximum age of a value that is read, or `any` if staleness does not matter.",
      affects: [.consistency, .staleness, .onPartition])
    Field("session", \.session, "Guarantees within one client's session.", affects: [.session])
    Field(
      "ordering", \.ordering, "Order in which effects must become visible.",
      affects: [.ordering, .onPartition])
    Field(
      "atomicity", \.atomicity,
      "Whether the effects must be atomic, must all apply eventually, or may apply partially.",
      affects: [.atomicity])
    Field(
      "on_partition", \.onPartition,
      "Behavior during a network partition: reject requests so that replicas do not diverge (`refuse`), or stay available (`continue`).",
      affects: [.consistency, .onPartition])
    Field(
      "availability", \.availability, bounds: .positive,
      "Availability SLO, as a fraction of requests or of time.", affects: [.availability])
    Field("latency", \.latency, "Latency SLO, by percentile.", affects: [.latency])
    Field(
      "data_loss", \.writtenDataLoss,
      "Recovery point objective (RPO): how much recently acknowledged data a disaster may lose, as a duration; `none` means zero. A map gives one for each failure.",
      affects: [.dataLoss])
    Field(
      "recovery_time", \.writtenRecoveryTime,
      "Recovery time objective (RTO): the time allowed to restore service after a disaster. A map gives one for each failure.",
      affects: [.dataLoss, .recoveryTime])
    Field(
      "survive", \.survive,
      "Largest failure that the system must survive; `power-loss` means that all nodes lose power simultaneously.",
      affects: [.survive, .onPartition, .dataLoss, .recoveryTime, .byzantine, .tolerateFaults])
    Field(
      "tolerate_faults", \.tolerateFaults, "Number of simultaneous node failures to tolerate.",
      affects: [.dataLoss, .byzantine, .tolerateFaults])
    Field(
      "byzantine", \.byzantine, default: false,
      "Whether the failed nodes may be Byzantine (behave arbitrarily) rather than just crash.",
      affects: [.tolerateFaults])
    Field(
      "exactly_once", \.exactlyOnce, "Whether each request must take effect exactly once.",
      affects: [.dataLoss])
    Field(
      "deadline", \.deadline, bounds: .positive,
      "Time within which background work must finish after it is due or triggered.",
      affects: [.deadline])
  }

  package static func read(_ node: YAMLNode, by reader: inout DescriptionReader) -> Requirements? {
    guard var requirements = readFields(node, by: &reader) else { return nil }
    requirements.selectTiers(surviving: requirements.survive?.value)
    return requirements
  }
}

/// A guarantee within the session of one client.
package enum SessionGuarantee: String, Vocabulary {
  case readYourWrites = "read-your-writes"
  case monotonicReads = "monotonic-reads"
  case monotonicWrites = "monotonic-writes"
  case writesFollowReads = "writes-follow-reads"
}

/// The order in which effects must become visible.
package enum RequiredOrdering: String, Vocabulary {
  case unordered = "none"
  case perKey = "per-key"
  case causal, total
}

/// Whether the effects of one operation must apply together.
package enum Atomicity: String, Vocabulary {
  case allOrNothing = "all-or-nothing"
  case eventual
  case notRequired = "none"
}

/// The required behavior of an operation during a network partition.
package enum RequiredPartitionBehavior: String, Vocabulary {
  case refuse
  case `continue`
}

/// A failure that a system can be required to survive.
package enum Loss: String, Vocabulary {
  case node, zone, region
  case powerLoss = "power-loss"
}
