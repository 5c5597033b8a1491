import ReferenceAlgorithms
import Quantities
import Simulation

/// The definition of one protocol run: deployment, load, faults and seed.
///
/// It uses virtual time only, so the results are reproducible on any machine.
package struct ProtocolRun: Sendable, Hashable {
  package var kind: ProtocolKind
  package var settings: ProtocolSettings
  package var deployment: ProtocolDeployment
  package var load: ProtocolLoad
  /// The faults to inject. Their times are measured from the end of the warm-up.
  package var faults: [ProtocolFault]
  package var seed: UInt64
  /// Whether to also check the registers for linearizability, which is the slowest check.
  package var checksLinearizability = false
  /// Whether a Byzantine protocol may run on too few nodes to tolerate a fault.
  package var allowsTooFewValidators = false

  package init(
    _ kind: ProtocolKind, on deployment: ProtocolDeployment, settings: ProtocolSettings = .init(),
    load: ProtocolLoad = .init(), faults: [ProtocolFault] = [], seed: UInt64 = 1
  ) {
    self.kind = kind
    self.settings = settings
    self.deployment = deployment
    self.load = load
    self.faults = faults
    self.seed = seed
  }

  /// The reason that the run is invalid; `nil` if it is valid.
  package var validationError: String? {
    let count = deployment.nodes.count
    if count < (kind.isByzantine && allowsTooFewValidators ? 2 : kind.minNodes) {
      return "\(kind.rawValue) needs at least \(kind.minNodes) nodes, but the run has \(count)"
    }
    if count > ProtocolKind.maxNodes {
      return "a run supports at most \(ProtocolKind.maxNodes) nodes, but this one has \(count)"
    }
    if deployment.clients.isEmpty, kind.family != .detection { return "the run has no clients" }
    return nil
  }

  /// Simulates the run.
  ///
  /// - Returns: `nil` if the run is invalid.
  package func figures() -> ProtocolMetrics? {
    guard validationError == nil else { return nil }
    return bench.measure()
  }

  /// Counts the cost of one operation on the same nodes, ignoring the distances between sites and
  /// without faults or other load.
  ///
  /// - Returns: `nil` if the run is invalid.
  package func costs() -> ProtocolCosts? {
    guard validationError == nil else { return nil }
    return bench.count()
  }

  /// Repeats the run and returns all of its events; empty if the run is invalid.
  package func trace() -> [TraceEvent] {
    guard validationError == nil else { return [] }
    return bench.trace()
  }

  /// A rough estimate of the number of events to simulate. It is intended only for planning, not
  /// for reports.
  package var estimatedEvents: Int {
    let nodes = Double(deployment.nodes.count)
    let seconds = Double(load.warmUp + load.duration + load.settling) / 1e9
    let places = Double(deployment.clients.count)
    let calls = load.perSecond * places * Double(load.duration) / 1e9
    let quiet: Double
    switch kind {
    case .raft, .multiPaxos, .flexiblePaxos:
      // Estimate idle traffic from the heartbeat interval, or from the election timeout if that is
      // shorter, because nodes then start elections continuously.
      let period = min(settings.heartbeat, settings.electionTimeout.lowerBound)
      quiet = 3 * nodes / max(0.001, Double(period) / 1e9)
    case .asynchronous, .semiSynchronous, .synchronous:
      quiet = 3 * nodes / max(0.001, Double(settings.heartbeat) / 1e9)
    case .phiAccrual where settings.phiFit == .gossip, .gossip:
      quiet = 4 * nodes / max(0.001, Double(settings.interval) / 1e9)
    case .heartbeat, .phiAccrual:
      quiet = (nodes * nodes + 10 * nodes) / max(0.001, Double(settings.interval) / 1e9)
    case .swim: quiet = 8 * nodes / max(0.001, Double(settings.interval) / 1e9)
    case .outbox, .changeCapture, .dualWrite:
      quiet = 6 / max(0.001, Double(settings.pollingInterval) / 1e9)
    case .multiLeader:
      quiet = nodes * nodes / max(0.001, Double(settings.replicationInterval) / 1e9)
    default: quiet = 5
    }
    let each = kind.isByzantine ? 4 + 2 * nodes * nodes : 6 + 4 * nodes
    return Int(min(1e12, calls * each + seconds * quiet))
  }

  /// How long a member can be silent before a gossip-based detector suspects it.
  package var gossipSilence: Nanoseconds {
    guard kind == .gossip else { return settings.phiSilence }
    // Gossip reaches n members in O(log n) rounds.
    let logarithm = Int.bitWidth - max(1, deployment.nodes.count - 1).leadingZeroBitCount
    return settings.gossipTimeout
      ?? Nanoseconds(settings.missed + 3 * logarithm) * settings.interval
  }

  /// Returns an offset within `period` for the start of a fault. A fault's effect depends on when a
  /// timer last fired, so consecutive seeds give evenly spread offsets.
  func phase(within period: Nanoseconds) -> Nanoseconds {
    let share = Double(seed % 1_000_000) * 0.6180339887498949
    return Nanoseconds((share - share.rounded(.down)) * Double(period))
  }

  /// The longest round trip between two communicating endpoints.
  package var longestRoundTrip: Nanoseconds { deployment.longestRoundTrip }

  /// The display name of each node: its role and site.
  package var nodeNames: [String] { validationError == nil ? bench.nodeNames : [] }

  var bench: any ProtocolBench {
    switch kind {
    case .raft: RaftBench(run: self)
    case .multiPaxos, .flexiblePaxos: PaxosBench(run: self)
    case .singleDecreePaxos: DecreeBench(run: self)
    case .pbft: PBFTBench(run: self)
    case .hotStuff: LedgerBench<HotStuffNode>(run: self)
    case .tendermint: LedgerBench<TendermintNode>(run: self)
    case .choreography: ChoreographyBench(run: self)
    case .asynchronous, .semiSynchronous, .synchronous: PrimaryBackupBench(run: self)
    case .leaderlessQuorum: QuorumBench(run: self)
    case .multiLeader: MultiLeaderBench(run: self)
    case .twoPhaseCommit: TwoPhaseCommitBench(run: self)
    case .saga, .stepAfterStep: SagaBench(run: self)
    case .outbox, .changeCapture, .dualWrite: OutboxBench(run: self)
    case .fencedLease, .lease: LeaseBench(run: self)
    case .heartbeat:
      DetectorBench<HeartbeatNode<MissedHeartbeats>>(run: self)
    case .phiAccrual where settings.phiFit == .gossip, .gossip:
      DetectorBench<GossipHeartbeatNode>(run: self)
    case .phiAccrual: DetectorBench<HeartbeatNode<PhiAccrualMonitor>>(run: self)
    case .swim: DetectorBench<SwimNode>(run: self)
    }
  }
}

/// The client workload of a run.
package struct ProtocolLoad: Sendable, Hashable {
  /// Operations per second from each client site, with random arrivals.
  package var perSecond: Double
  /// The fraction of operations that are reads, if the protocol has reads.
  package var reads: Double
  /// Selects whether reads, writes or all operations are measured.
  package var judged = MeasuredOperations.all
  /// The number of distinct keys.
  package var keys: Int
  /// The share of the operations that go to one hot key. The rest are spread evenly over `keys`.
  package var hottestShare = 0.0
  /// How long clients send requests after the warm-up.
  package var duration: Nanoseconds
  /// The initial period that is not measured, which allows elections to finish and averages to
  /// settle.
  package var warmUp: Nanoseconds
  /// How long the run continues after the last request.
  package var settling: Nanoseconds
  /// How long a client waits before it gives up.
  package var deadline: Nanoseconds
  /// The request rate per site just before the first fault, if higher than `perSecond`. A fault
  /// affects only the operations in flight, so only this period needs the system's real rate.
  package var perSecondBeforeFault: Double = 0
  /// How long `perSecondBeforeFault` applies before the first fault. This must be several times as
  /// long as an operation is vulnerable to the fault, for example several times the replication
  /// lag.
  package var lead: Nanoseconds = 500_000_000
  /// If set, each site has one closed-loop client with this think time instead of random arrivals.
  package var thinking: Nanoseconds?

  package enum MeasuredOperations: Sendable, Hashable {
    case all
    case reads
    case writes
  }

  /// Creates a workload. The defaults are the smallest load that gives meaningful results.
  package init(
    perSecond: Double = 20, reads: Double = 0.5, keys: Int = 4,
    duration: Nanoseconds = 10_000_000_000, warmUp: Nanoseconds = 5_000_000_000,
    settling: Nanoseconds = 3_000_000_000, deadline: Nanoseconds = 2_000_000_000
  ) {
    self.perSecond = perSecond
    self.reads = reads
    self.keys = keys
    self.duration = duration
    self.warmUp = warmUp
    self.settling = settling
    self.deadline = deadline
  }

  func key(_ random: inout SeededGenerator) -> Int {
    let count = max(1, keys)
    if hottestShare > 0, random.nextUnit() < hottestShare { return count }
    return Int(random.next() % UInt64(count))
  }
}

package struct ProtocolFault: Sendable, Hashable {
  package enum FaultAction: Sendable, Hashable {
    /// Crashes the current leader, coordinator or lock holder, or the first node if there is none.
    case leaderCrash
    /// The leader is lost, along with its disk and its unsent writes.
    case leaderLoss
    /// The given nodes fail and lose their disks. Their clients keep sending requests.
    case nodeLoss([Fault.Target])
    case leaderPause
    /// Isolates the leader from the other nodes, but not from the clients at its site.
    case leaderCut
    case fault(Fault)
  }

  /// The start time, measured from the end of the warm-up.
  package var at: Nanoseconds
  /// The duration of the fault, or `nil` if it lasts until the end of the run.
  package var lasting: Nanoseconds?
  package var what: FaultAction

  package init(at: Nanoseconds, lasting: Nanoseconds? = nil, _ what: FaultAction) {
    self.at = at
    self.lasting = lasting
    self.what = what
  }
}
