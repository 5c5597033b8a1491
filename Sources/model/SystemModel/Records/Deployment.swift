/// How a store or service is deployed. `scan` reads these facts from deployment files.
package struct Deployment: Record {
  package var platform: Stated<Platform>?
  package var storage: Stated<StorageKind>?
  var memoryLimit: Stated<ByteCount>?
  var memory: Stated<ByteCount>?
  var boundsMemory: Stated<Bool>?
  package var spread: Stated<Spread>?
  var disruptionBudget: Stated<Bool>?
  var maxUnavailable: Stated<Int>?
  package var voters: Stated<Int>?
  package var metadataReplicas: Stated<Int>?
  package var replicates: Stated<Bool>?
  package var stopsInMinority: Stated<Bool>?
  var overlaps: Stated<Bool>?
  var singleton: Stated<Bool>?
  var stableIdentity: Stated<Bool>?
  package var restarts: Stated<Bool>?
  var runsEvery: Stated<Duration>?
  var hasDeadline: Stated<Bool>?
  var baseBackups: Stated<Bool>?
  var deletionProtection: Stated<Bool>?
  var finalSnapshot: Stated<Bool>?
  var backupRetention: Stated<Duration>?
  var holdsDeadLetters: Stated<Bool>?
  var sourceRetention: Stated<Duration>?
  var deadLetterCycle: Stated<Bool>?
  var maxReceives: Stated<Int>?
  var fixedCapacity: Stated<Bool>?

  package init() {}

  package var isManaged: Bool { platform?.value == .managed }

  package static let schema = RecordSchema<Deployment>("a deployment", main: "platform") {
    Field(
      "platform", \.platform, "What runs the component.")
    Field(
      "storage", \.storage, "Kind of volume that holds the data directory.")
    Field(
      "memory_limit", \.memoryLimit, "Memory above which the platform kills an instance.")
    Field(
      "memory", \.memory, "Memory that an instance is configured to use for its heap or data.")
    Field(
      "bounds_memory", \.boundsMemory, "Whether an in-memory store limits its own size.")
    Field(
      "spread", \.spread, "Whether instances are scheduled on different machines.")
    Field(
      "disruption_budget", \.disruptionBudget, "Whether voluntary evictions are limited.")
    Field(
      "max_unavailable", \.maxUnavailable,
      "Number of instances that the disruption budget allows to be evicted at once.")
    Field(
      "voters", \.voters,
      "Number of nodes that elect the leader, such as controllers or sentinels.")
    Field(
      "metadata_replicas", \.metadataReplicas,
      "Number of replicas of internal state, such as consumer offsets.")
    Field(
      "replicates", \.replicates, "Whether the instances replicate to each other.")
    Field(
      "stops_in_minority", \.stopsInMinority,
      "Whether nodes stop serving on the minority side of a network partition.")
    Field(
      "overlaps", \.overlaps,
      "Whether a rollout or a scheduled run can start an instance before the previous one stops.")
    Field("singleton", \.singleton, "Whether at most one instance may run at a time.")
    Field(
      "stable_identity", \.stableIdentity,
      "Whether a replacement instance keeps the node name under which the data is stored.")
    Field(
      "restarts", \.restarts, "Whether an instance restarts after a crash or a reboot.")
    Field(
      "runs_every", \.runsEvery, bounds: .positive, "Shortest interval between scheduled runs.")
    Field(
      "has_deadline", \.hasDeadline, "Whether the platform stops a run that takes too long.")
    Field(
      "base_backups", \.baseBackups,
      "Whether full backups are scheduled, which restoring from an archived log requires.")
    Field(
      "deletion_protection", \.deletionProtection, "Whether deleting the resource is refused.")
    Field(
      "final_snapshot", \.finalSnapshot, "Whether a snapshot is taken before deletion."
    )
    Field("backup_retention", \.backupRetention, "Time for which backups are kept.")
    Field(
      "holds_dead_letters", \.holdsDeadLetters, "Whether it is a dead-letter queue.")
    Field(
      "source_retention", \.sourceRetention,
      "For a dead-letter queue: the longest time that a message can have spent in its source queue."
    )
    Field(
      "dead_letter_cycle", \.deadLetterCycle, "Whether a queue is its own dead-letter target.")
    Field(
      "max_receives", \.maxReceives, "Number of deliveries before a message is dead-lettered.")
    Field(
      "fixed_capacity", \.fixedCapacity, "Whether throughput is provisioned without autoscaling.")
  }
}

/// The kind of platform that runs a component.
package enum Platform: String, Vocabulary {
  case cluster
  case singleHost = "single-host"
  case managed
}

/// The kind of volume that holds a store's data.
package enum StorageKind: String, Vocabulary {
  case persistent, anonymous, ephemeral
}

/// Whether instances are scheduled on different machines.
package enum Spread: String, Vocabulary {
  case required, preferred
  case unconstrained = "none"
  case sameMachine = "same-machine"
}
