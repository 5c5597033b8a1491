import Parallel
import ReferenceAlgorithms
import Simulation

/// Measures the damage that a fault causes, such as lost writes, as the mean of many short runs.
///
/// The damage is proportional to the number of operations in flight or unreplicated at the fault.
/// If the real request rate gives too few of them to count or too many to simulate, the runs use
/// the nearest practical rate, and the result is scaled to the real rate.
package struct FaultTrial: Sendable {
  package struct InterruptedWork: Sendable {
    /// The operations that stay unfinished while the node is down.
    package var stuck: SampleMean
    /// The operations that never finish.
    package var abandoned: SampleMean
    /// The longest time from the crash until a stuck operation finished.
    package var duration: Nanoseconds
    /// How long an operation is in flight without a fault.
    package var latency: Nanoseconds
  }

  private(set) var run: ProtocolRun
  let rate: Double
  let faults: Int

  /// How many operations a simulated fault should affect. The request rate is adjusted to achieve
  /// this.
  private static let atRisk = 4.0...12.0

  /// Creates a trial that injects a fault into `faults` copies of the fault-free `run`, with seeds
  /// derived from its seed. `rate` is the total number of operations per second from all sites.
  package init(_ run: ProtocolRun, rate: Double, faults: Int) {
    var run = run
    (run.load.reads, run.load.judged, run.load.perSecondBeforeFault) = (0, .all, 0)
    run.load.warmUp = 500_000_000 + 8 * run.longestRoundTrip
    (self.run, self.rate, self.faults) = (run, rate, faults)
  }

  /// Counts the acknowledged writes that are lost when the nodes in `target` fail permanently.
  ///
  /// With an asynchronous protocol, `lag` is the replication lag throughout the run. With any other
  /// protocol, the nodes are partitioned for `lag` before they fail. `recovery` is the time that an
  /// election can take.
  package func lostWrites(with target: Fault.Target, lag: Nanoseconds, recovery: Nanoseconds)
    -> SampleMean
  {
    var run = withDistinctKeys
    // Make the replication interval twice the lag, because a write waits half an interval on
    // average.
    (run.settings.lag, run.settings.replicationInterval) = (lag, 2 * lag)
    let elects = [.raft, .multiPaxos, .flexiblePaxos].contains(run.kind)
    run.load.deadline = 4 * (lag + run.longestRoundTrip + run.settings.blockInterval) + 50_000_000
    run.load.settling = elects || run.kind.isByzantine ? recovery : run.load.deadline
    let stall = [.asynchronous, .multiLeader].contains(run.kind) ? 0 : lag
    let (counts, scale) = repeating(
      run, window: lag, isolating: target, for: stall, then: .init(at: 0, .nodeLoss([target]))
    ) {
      $0.figures()?.count(of: .lostWrites) ?? 0
    }
    return SampleMean(of: counts).scaled(by: scale)
  }

  /// Crashes the coordinator or the publishing service, and counts the operations left unfinished.
  ///
  /// - Parameter isolation: How long that node is partitioned from the others before it crashes.
  package func interruptedWork(downtime: Nanoseconds, isolation: Nanoseconds = 0) -> InterruptedWork
  {
    var steady = withDistinctKeys
    (steady.load.perSecond, steady.load.duration) = (20, 1_000_000_000)
    let latency = steady.figures()?.overall.latency.quantile(0.5) ?? run.load.deadline
    let polling = run.kind == .outbox ? run.settings.pollingInterval : 0
    // In a choreography, crash a participant, because the initiator only sends the first event.
    let node = Fault.Target.node(run.kind == .choreography ? 1 : 0)
    // Keep a publishing service's unsynced writes, because its store stays up and commits them.
    let crash = Fault.crash([node], unsynced: run.kind.family == .publication ? .kept : .lost)
    let (results, scale) = repeating(
      withDistinctKeys, window: max(latency, polling, isolation), isolating: node, for: isolation,
      then: .init(at: 0, lasting: downtime, .fault(crash))
    ) {
      ($0.bench as? any InterruptibleBench)?.interruption() ?? Interruption()
    }
    func mean(_ count: (Interruption) -> Int) -> SampleMean {
      SampleMean(of: results.map(count)).scaled(by: scale)
    }
    return InterruptedWork(
      stuck: mean(\.stuck), abandoned: mean(\.abandoned),
      duration: downtime + (results.map(\.recovery).max() ?? 0), latency: latency)
  }

  /// The latency without a fault, at each client site.
  package var steady: [ProtocolMetrics.SiteMetrics] {
    var run = run
    let seconds = max(2, 2 * Double(run.settings.blockInterval) / 1e8)
    (run.load.keys, run.load.hottestShare, run.load.duration) = (
      .max, 0, Nanoseconds(seconds * 1e9)
    )
    run.load.perSecond = 100 / seconds
    return run.figures()?.regions ?? []
  }

  var latency: LatencyHistogram { steady.reduce(into: LatencyHistogram()) { $0.merge($1.latency) } }

  /// The same trial with half reads, and only those measured.
  package var reading: FaultTrial {
    var trial = self
    (trial.run.load.reads, trial.run.load.judged) = (0.5, .reads)
    return trial
  }

  /// A copy of the run with a separate key for each write, so that no write overwrites or blocks
  /// another. If the protocol has a leader, only the client site nearest to the leader is kept,
  /// because a client's distance adds latency but no data loss.
  private var withDistinctKeys: ProtocolRun {
    var run = run
    (run.load.keys, run.load.hottestShare) = (.max, 0)
    let site = run.deployment
    let nearest = site.clients.min {
      site.path($0, site.nodes[0]).roundTrip < site.path($1, site.nodes[0]).roundTrip
    }
    if let nearest, !run.kind.isLeaderless { run.deployment.clients = [nearest] }
    return run
  }

  /// Injects `fault` once per seed and measures each run.
  ///
  /// - Parameter window: Roughly how long an operation is vulnerable to the fault.
  /// - Returns: The result of each run, and the ratio of the real rate to the simulated one.
  private func repeating<Result: Sendable>(
    _ run: ProtocolRun, window: Nanoseconds, isolating target: Fault.Target,
    for isolation: Nanoseconds, then fault: ProtocolFault,
    measure: @Sendable (ProtocolRun) -> Result
  ) -> (results: [Result], scale: Double) {
    let window = max(1_000_000, window)
    let seconds = Double(window) / 1e9
    let simulated = min(
      max(rate, Self.atRisk.lowerBound / seconds), Self.atRisk.upperBound / seconds)
    let site = run.deployment
    let (inside, outside) = (
      site.nodes(in: target), site.nodes.indices.filter { !site.nodes(in: target).contains($0) }
    )
    let cut = Fault.partition([inside.map { .node($0) }, outside.map { .node($0) }])
    let results = seeds(faults, of: run) { run in
      var (run, fault) = (run, fault)
      let start =
        (isolation > 0 ? 1 : 4) * window + run.longestRoundTrip + run.phase(within: 2 * window)
      fault.at = start + isolation
      run.faults =
        (isolation > 0 ? [.init(at: start, lasting: isolation, .fault(cut))] : []) + [fault]
      (run.load.lead, run.load.duration) = (start, fault.at)
      (run.load.perSecond, run.load.perSecondBeforeFault) = (
        1e-6, simulated / Double(site.clients.count)
      )
      return measure(run)
    }
    return (results, rate / simulated)
  }

  /// Measures a run under consecutive seeds, in parallel.
  func seeds<Result: Sendable>(
    _ count: Int, of run: ProtocolRun, _ measure: @Sendable (ProtocolRun) -> Result
  ) -> [Result] {
    Chunks.map(Array(0..<count), smallest: 2) { part in
      part.map { number in
        var run = run
        run.seed = run.seed &* 1_000 &+ UInt64(number)
        return measure(run)
      }
    }.flatMap(\.self)
  }
}

extension ProtocolDeployment {
  package func nodes(in target: Fault.Target) -> [NodeID] {
    nodes.indices.filter { target == .node($0) || target.covers(places[nodes[$0]]) }
  }
}
