extension PrimaryBackup {
  package struct Settings: Sendable {
    /// The number of replicas. Node IDs below this number are replicas, and the coordinator, if
    /// any, has this number as its ID.
    package var replicas: Int
    package var acknowledgement: Acknowledgement
    /// The replicas that follow asynchronously, so that their acknowledgments do not count.
    package var nonVoters: [NodeID] = []
    /// When a standby acknowledges an entry.
    package var standbys: StandbyDurability = .onDisk
    package var failover: Failover
    /// Whether the primary stops waiting for late standbys only while it can reach the coordinator,
    /// just as a Kafka leader needs the controller to shrink the ISR.
    package var shrinkNeedsCoordinator = false
    /// Whether the coordinator promotes the best replica that it can reach, even if an unreachable
    /// replica may have later writes.
    package var promotesAnyReachable = false
    /// Whether standbys serve reads, which may be stale.
    package var readsAtStandbys = false
    /// Whether reads see unacknowledged entries, which a failover may lose.
    package var readsUnacknowledged = false
    /// The mean delay before a write is sent to a standby; 0 sends it immediately. If the primary
    /// crashes, its unsent writes are on no other node.
    package var lag: Nanoseconds = 0
    /// The heartbeat interval.
    package var heartbeat: Nanoseconds = 50_000_000
    /// How long a primary can be silent before it is considered failed.
    package var timeout: Nanoseconds = 250_000_000
    /// The duration of the primary's lease with ``Fencing/lease``. It must be less than
    /// ``timeout``.
    package var leaseTerm: Nanoseconds = 200_000_000
    /// The maximum relative drift between the clocks of the primary and the coordinator.
    package var drift = 0.001
    /// The election quorum for a given number of replicas; a majority by default.
    package var votesNeeded: @Sendable (Int) -> Int = { $0 / 2 + 1 }
    /// Returns whether a replica at the first log position may be promoted in preference to a
    /// replica at the second. By default, the promoted replica must not be behind.
    package var mayReplace: @Sendable (Position, Position) -> Bool = { $0 >= $1 }

    package init(replicas: Int, acknowledgement: Acknowledgement, failover: Failover) {
      self.replicas = replicas
      self.acknowledgement = acknowledgement
      self.failover = failover
    }

    /// The number of replicas that the coordinator must seal (fence off from the old primary) so
    /// that at least one of them has every acknowledged write. The sealed replicas must overlap the
    /// replicas that hold a write, which are the primary and `copies` standbys. With asynchronous
    /// replication no number is enough, so all but one are sealed.
    var sealsNeeded: Int { max(1, replicas - max(1, acknowledgement.guaranteedStandbys)) }
  }

  /// The standby acknowledgments that a write waits for, in addition to the primary's disk.
  package enum Acknowledgement: Sendable, Hashable {
    case asynchronous
    /// Waits for `copies` standbys. After `timeout` without enough acknowledgments, waits for only
    /// `least` standbys until all have caught up. Waiting for all standbys with `least` set to 1 or
    /// more models an in-sync replica set, in which a new primary starts with the replicas that are
    /// reachable.
    case semiSynchronous(copies: Int, least: Int = 0, timeout: Nanoseconds)
    /// Waits indefinitely for this many standbys.
    case synchronous(copies: Int)

    /// The number of standbys that a write waits for while they respond in time.
    package var copies: Int {
      switch self {
      case .asynchronous: 0
      case .semiSynchronous(let copies, _, _), .synchronous(let copies): copies
      }
    }

    /// The number of standbys that a write waits for even after a timeout.
    var least: Int {
      switch self {
      case .asynchronous: 0
      case .semiSynchronous(_, let least, _): least
      case .synchronous(let copies): copies
      }
    }

    /// Whether this mode models an in-sync replica set, from which unresponsive standbys are
    /// removed until it reaches its minimum size.
    var isInSyncSet: Bool {
      if case .semiSynchronous(_, let least, _) = self { least > 0 } else { false }
    }

    /// The number of standbys that have every write, except writes acknowledged after a timeout.
    var guaranteedStandbys: Int { least > 0 ? least : copies }
  }

  /// The point at which a standby acknowledges an entry.
  package enum StandbyDurability: Sendable {
    /// The standby acknowledges an entry on receipt. A crash of the standby may lose acknowledged
    /// entries.
    case inMemory
    /// The standby acknowledges an entry once it is on disk.
    case onDisk
  }

  /// How a failed primary is replaced.
  package enum Failover: Sendable, Hashable {
    /// No failover. The primary resumes when it restarts.
    case none
    /// A node outside the group monitors all replicas and promotes one.
    case coordinator(Fencing)
    /// The replicas elect a primary. Lower-numbered replicas campaign first.
    case election
  }

  /// How the old primary is fenced.
  package enum Fencing: Sendable, Hashable {
    /// No fencing: both primaries accept writes until the old one learns of its successor.
    case none
    /// Replicas promise the coordinator to reject the old primary's entries before a new primary is
    /// chosen. This stops only writes that wait for standbys.
    case seal
    /// Like `seal`, and the primary also serves only while it holds a lease from the coordinator.
    case lease
  }
}
