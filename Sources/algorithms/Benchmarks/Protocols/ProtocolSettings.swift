import ReferenceAlgorithms

/// The parameters of all protocol models. Each protocol reads only those that apply to it.
package struct ProtocolSettings: Sendable, Hashable {
  // MARK: Leaders and failover

  /// The heartbeat interval of a leader or primary.
  package var heartbeat: Nanoseconds = 100_000_000
  /// How long a follower waits for a heartbeat before it starts an election. A new random timeout
  /// is picked from this range each time.
  package var electionTimeout: ClosedRange<Nanoseconds> = 1_000_000_000...2_000_000_000
  /// Whether a follower checks that it could win before it starts a new term.
  package var preVote = true
  /// The number of standbys that a write waits for; at least 1.
  package var standbysAwaited = 1
  /// The number of standbys that a semi-synchronous write waits for even after a timeout. A
  /// positive value models an in-sync replica set if writes normally wait for all standbys.
  package var minStandbys = 0
  /// Whether the manager, not the primary, decides which standbys leave the in-sync replica set.
  package var managerControlsISR = false
  /// How long a semi-synchronous primary waits before it continues without its standbys.
  package var semiSynchronousTimeout: Nanoseconds = 10_000_000_000
  /// The mean delay before an asynchronous primary sends a write to a standby.
  package var lag: Nanoseconds = 100_000_000
  /// How long a primary can be silent before it is replaced.
  package var failoverTimeout: Nanoseconds = 30_000_000_000
  package var failover = Failover.fenced
  /// Whether a failover proceeds even if an unreachable replica might hold acknowledged writes that
  /// the reachable replicas lack.
  package var promotesAnyReachable = false
  /// Whether the only standby accepts writes on its own once it has been promoted.
  package var successorRunsAlone = false
  /// Whether a standby in another region accepts writes on its own once it has been promoted.
  package var remoteSuccessorRunsAlone = false
  /// The standbys that no write waits for.
  package var nonVoters: [NodeID] = []
  /// The interval between a ledger's blocks.
  package var blockInterval: Nanoseconds = 0
  /// The maximum number of commands in a HotStuff or Tendermint block.
  package var blockSize = Int.max
  /// Whether clients read from the nearest replica.
  package var readsAtReplicas = false
  /// Whether clients read only from standbys, to offload the primary.
  package var readsAtStandbys = false

  /// How an unresponsive primary is replaced.
  package enum Failover: String, Sendable, Hashable {
    /// No failover: clients wait for the primary to recover.
    case none
    /// A manager promotes a standby without fencing the old primary.
    case unfenced
    /// A manager makes the replicas reject the old primary before it promotes a standby.
    case fenced
    /// Like `fenced`, and the primary also serves only while it holds a lease from the manager.
    case leased
    /// A manager stops the old primary before it promotes a standby.
    case stopped
    /// The replicas elect a primary.
    case election
  }

  // MARK: Quorums

  /// The replication factor; `nil` for all nodes.
  package var copies: Int?
  /// The read quorum, or `nil` for a majority of the replicas.
  package var readQuorum: Int?
  /// The write quorum, or `nil` for a majority of the replicas.
  package var writeQuorum: Int?
  /// How many of a key's designated replicas a sloppy read quorum must reach, or `nil` if the
  /// quorum is strict.
  package var minimumReadQuorum: Int?
  package var minimumWriteQuorum: Int?
  /// Whether concurrent versions are kept as siblings. Otherwise the last writer wins.
  package var keepsSiblings = false
  /// How often leaders exchange changes in multi-leader replication.
  package var replicationInterval: Nanoseconds = 100_000_000

  // MARK: Multi-step operations

  /// The steps of an operation, which run on nodes numbered from 1. If `nil`, one step runs on
  /// every node except the first.
  package var steps: [Step]?
  /// Whether the two-phase commit coordinator persists its decision before announcing it.
  package var persistsDecision = true
  /// The interval at which the relay polls the outbox.
  package var pollingInterval: Nanoseconds = 100_000_000

  package struct Step: Sendable, Hashable {
    package var node: NodeID
    package var canBeUndone: Bool

    package init(node: NodeID, canBeUndone: Bool = true) {
      self.node = node
      self.canBeUndone = canBeUndone
    }
  }

  // MARK: Locks

  /// The lease duration.
  package var term: Nanoseconds = 15_000_000_000
  /// The lease renewal interval.
  package var renewal: Nanoseconds = 5_000_000_000
  /// How long a holder works before it writes to the protected resource.
  package var work: Nanoseconds = 5_000_000

  // MARK: Detectors

  /// The heartbeat interval, or the SWIM protocol period.
  package var interval: Nanoseconds = 1_000_000_000
  /// The number of consecutive missed heartbeats that triggers a suspicion.
  package var missed = 3
  /// How long a member's gossiped heartbeat counter can stall, or a SWIM member can stay suspected,
  /// before the member is considered failed. If `nil`, gossip waits `missed` intervals plus the
  /// time to reach every member, and SWIM sets `suspicionPeriods` to 3.
  package var gossipTimeout: Nanoseconds?
  /// The φ threshold.
  package var phi = 8.0
  package var phiFit = PhiFit.akka

  /// The variant of the φ accrual detector.
  package enum PhiFit: String, Sendable, Hashable {
    /// All-to-all heartbeats, with normally distributed intervals and an acceptable pause.
    case akka
    /// Gossiped heartbeats, with exponentially distributed intervals.
    case gossip
  }

  /// The heartbeat pause that φ ignores. The default is that of Akka Cluster.
  package var acceptablePause: Nanoseconds = 3_000_000_000

  /// How long a member must be silent for φ to reach the threshold, on a healthy network.
  package var phiSilence: Nanoseconds {
    switch phiFit {
    // φ rises steeply after the acceptable pause, because the standard deviation is barely above
    // its minimum.
    case .akka: interval + acceptablePause + interval
    case .gossip: Nanoseconds(phi * 2.302585 * Double(interval))
    }
  }

  package init() {}
}
