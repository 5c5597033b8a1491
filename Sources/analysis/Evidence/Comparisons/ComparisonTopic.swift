/// The decisions that are compared. The raw value is the ID of the decision topic.
package enum ComparisonTopic: String, Sendable, CaseIterable {
  case replication, consensus
  case partition = "cap-stance"
  case transaction = "transaction-pattern"
  case publication = "event-publishing"
  case fencing = "leader-election"
  case conflicts = "conflict-handling"
  case clock = "clocks-and-ordering"
  case detection = "failure-detection"

  var decision: String {
    switch self {
    case .replication, .detection: rawValue
    case .consensus: "replication"
    case .partition: "partitions"
    case .fencing: "election"
    case .transaction, .publication: "transactions"
    case .conflicts: "conflicts"
    case .clock: "clocks"
    }
  }

  /// The rule categories whose findings indicate that the spec's current option should change.
  var categories: [String] {
    switch self {
    case .replication:
      ["ack-write-loss", "quorum-shared-domain", "too-few-replicas", "even-voters", "spof"]
    case .transaction: ["two-phase-commit-misuse", "saga-no-compensation", "atomicity-missing"]
    case .conflicts: ["lww-lost-update", "conflict-unresolved", "invariant-not-mergeable"]
    case .clock: ["wall-clock-ordering", "clock-skew-bound", "ordering-not-guaranteed"]
    case .consensus: ["byzantine-outside-model"]
    case .partition:
      [
        "requirements-conflict", "check-then-act-race", "consistency-not-met",
        "hidden-site-dependency",
      ]
    case .publication: ["dual-write"]
    case .fencing: ["lock-without-fencing", "lease-timing"]
    case .detection: ["failover-too-aggressive"]
    }
  }

  /// The IDs of the decision topics that a comparison is evidence for.
  package var decisions: [String] {
    decision == "replication" ? ["replication", "consensus"] : [rawValue]
  }
}
