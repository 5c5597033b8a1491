// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A lock, a leader election or another form of coordination between processes.
package struct Coordination: Record {
  package var purpose: Stated<CoordinationPurpose>?
  package var store: Stated<StoreName>?
  package var mechanism: Stated<String>?
  package var lease: Stated<Lease>?
  package var fencing: Stated<TokenFencing>?
  package var protects: StatedList<ComponentName> = .init()
  package var holders: Stated<Int>?
  package var scope: Stated<LockScope>?
  package var expires: Stated<Bool>?
  package var release: Stated<LockRelease>?
  package var onLoss: Stated<LockLossHandling>?

  package init() {}

  package static let schema = RecordSchema<Coordination>(
    "a coordination entry", name: "coordination"
  ) {
    Field(
      "purpose", \.purpose,
      "Purpose of the lock or election; `efficiency` means that two concurrent holders would only waste work.",
      affects: [.consistency])
    Field(
      "store", \.store, "Store that holds the lock or election state.",
      affects: [.survive, .availability, .onPartition, .tolerateFaults])
    Field(
      "mechanism", \.mechanism,
      "Implementation: redlock, zookeeper-recipe, kubernetes-lease, database-row or home-made.",
      affects: [])
    Field(
      "lease", \.lease, "Lease that limits how long the lock or leadership is held.",
      affects: [.recoveryTime])
    Field(
      "fencing", \.fencing, "Whether a fencing token stops a holder whose lease has expired.",
      affects: [.consistency, .invariants], isSafeguard: true)
    Field(
      "protects", \.protects, "Stores and services that the holder is allowed to modify.",
      affects: [.consistency])
    Field(
      "holders", \.holders, bounds: .atLeast(1),
      "Number of processes that compete for the lock or leadership.", affects: [])
    Field("scope", \.scope, "Lifetime of a database lock.", affects: [.consistency, .invariants])
    Field(
      "expires", \.expires, "Whether the lock is released if its holder dies.",
      affects: [.survive, .recoveryTime])
    Field("release", \.release, "How a holder releases the lock.", affects: [.consistency])
    Field(
      "on_loss", \.onLoss, "What a holder does when it learns that it has lost the lock.",
      affects: [])
  }
}

package enum CoordinationPurpose: String, Vocabulary {
  case leaderElection = "leader-election"
  case mutualExclusion = "mutual-exclusion"
  case efficiency, membership, configuration
}

/// A lock or leadership that expires unless it is renewed.
package struct Lease: Record {
  package var timeToLive: Stated<Duration>?
  package var renewEvery: Stated<Duration>?
  package var clock: Stated<LeaseClock>?

  package init() {}

  package static let schema = RecordSchema<Lease>("a lease", main: "ttl") {
    Field(
      "ttl", \.timeToLive, bounds: .positive,
      "Time after which the lease expires unless it is renewed.",
      affects: [.deadline, .recoveryTime])
    Field(
      "renew_every", \.renewEvery, bounds: .positive, "Interval between lease renewals.",
      affects: [])
    Field("clock", \.clock, "Clock that determines when the lease has expired.", affects: [])
  }
}

/// The clock that determines when a lease has expired.
package enum LeaseClock: String, Vocabulary {
  case local, server
}

/// Whether a fencing token stops stale holders.
package enum TokenFencing: String, Vocabulary {
  case unfenced = "none"
  case token
}

/// The lifetime of a database lock.
package enum LockScope: String, Vocabulary {
  case session, transaction
}

/// How a holder releases a lock.
package enum LockRelease: String, Vocabulary {
  case ifOwner = "if-owner"
  case unconditional
}

/// What a holder does when it learns that it has lost a lock.
package enum LockLossHandling: String, Vocabulary {
  case exit, reacquire, idle, `continue`
}
