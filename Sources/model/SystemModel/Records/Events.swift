// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// How an operation publishes an event.
package struct Publication: Record {
  package var to: Stated<StoreName>?
  package var via: Stated<PublishingPattern>?
  package var when: Stated<PublicationTime>?
  package var key: Stated<String>?
  package var delay: Stated<Duration>?

  package init() {}

  package static let schema = RecordSchema<Publication>(
    "a published event", name: "publication", main: "to"
  ) {
    Field(
      "to", \.to, "Broker or store that the event is published to.",
      affects: [.ordering, .latency, .availability, .onPartition, .dataLoss, .budget])
    Field(
      "via", \.via, "How the event is kept consistent with the data change.",
      affects: [
        .consistency, .staleness, .ordering, .atomicity, .latency, .availability, .exactlyOnce,
        .dataLoss,
      ])
    Field(
      "when", \.when, "Whether a directly published event is sent before or after the commit.",
      affects: [.ordering, .atomicity, .exactlyOnce])
    Field("key", \.key, "Partition or ordering key of the event, or `none`.", affects: [.ordering])
    Field(
      "delay", \.delay, "Longest time for which the message is scheduled ahead (ETA or countdown).",
      affects: [.consistency, .staleness, .ordering, .exactlyOnce])
  }
}

/// How an event is kept consistent with the data change that it announces.
package enum PublishingPattern: String, Vocabulary {
  case outbox, cdc
  case dualWrite = "dual-write"
  case transaction
  case eventSourcing = "event-sourcing"
}

/// How an operation consumes an event.
package struct Consumption: Record {
  package var from: Stated<StoreName>?
  package var delivery: Stated<Delivery>?
  package var deadLetter: Stated<Bool>?
  package var ordering: Stated<DeliveryOrdering>?
  package var ack: Stated<AcknowledgmentTime>?
  package var batch: Stated<Int>?
  package var extendsDeadline: Stated<Bool>?
  package var visibilityTimeout: Stated<Duration>?
  package var unique: Stated<JobUniqueness>?

  package init() {}

  package static let schema = RecordSchema<Consumption>(
    "a consumed event", name: "consumption", main: "from"
  ) {
    Field(
      "from", \.from, "Broker or store that the event comes from.",
      affects: [.ordering, .survive, .deadline, .onPartition])
    Field(
      "delivery", \.delivery, "Delivery guarantee for the event.",
      affects: [.atomicity, .exactlyOnce, .dataLoss])
    Field(
      "dead_letter", \.deadLetter,
      "Whether events that keep failing are moved to a dead-letter queue.", affects: [],
      isSafeguard: true)
    Field(
      "ordering", \.ordering,
      "Order in which events arrive; for a log, it follows from the `key` and the partitions.",
      affects: [.ordering])
    Field(
      "ack", \.ack, "When the consumer acknowledges a message or commits its offset.",
      affects: [.consistency, .staleness, .atomicity, .exactlyOnce, .dataLoss])
    Field(
      "batch", \.batch, bounds: .atLeast(1),
      "Number of messages fetched and acknowledged together.",
      affects: [.survive, .latency, .availability, .deadline])
    Field(
      "extends_deadline", \.extendsDeadline,
      "Whether the consumer keeps extending the broker's deadline while it processes a message.",
      affects: [])
    Field(
      "visibility_timeout", \.visibilityTimeout, bounds: .positive,
      "Time after which an unacknowledged message goes to another consumer; overrides the broker's settings.",
      affects: [.deadline, .exactlyOnce, .dataLoss, .recoveryTime])
    Field(
      "unique", \.unique, "How long a job for an entity makes the queue drop further jobs for it.",
      affects: [])
  }
}

/// The delivery guarantee for an event.
package enum Delivery: String, Vocabulary {
  case atMostOnce = "at-most-once"
  case atLeastOnce = "at-least-once"
  case exactlyOnce = "exactly-once"
}

/// Order in which events arrive.
package enum DeliveryOrdering: String, Vocabulary {
  case unordered = "none"
  case perKey = "per-key"
  case total
}

/// When a direct publication happens, relative to the commit.
package enum PublicationTime: String, Vocabulary {
  case beforeCommit = "before-commit"
  case afterCommit = "after-commit"
}

/// When a consumer acknowledges a message.
package enum AcknowledgmentTime: String, Vocabulary {
  case beforeProcessing = "before-processing"
  case afterProcessing = "after-processing"
}

/// How long the queue drops new jobs for an entity that already has a job.
package enum JobUniqueness: String, Vocabulary {
  case untilStart = "until-start"
  case untilDone = "until-done"
}
