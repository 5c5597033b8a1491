import Parallel
import ReferenceAlgorithms
import Simulation

/// Measures the harm of a fault, as the mean over many short runs.
///
/// The harm is proportional to the operations that are at risk when the fault occurs. If the real
/// rate puts too few at risk to count, or too many to simulate, the runs use the nearest rate that
/// does not, and their result is scaled.
package struct FaultTrial: Sendable {
  package struct InterruptedWork: Sendable {
    /// The operations that stay unfinished while the node is down.
    package var stuck: SampleMean
    /// The operations that never finish.
    package var abandoned: SampleMean
    /// The longest time from the crash until a stuck operation finished.
    package var duration: Nanoseconds
  }

  let run: ProtocolRun
  let rate: Double
  let faults: Int

  /// The numbers of operations at risk that a run can have.
  private static let atRisk = 4.0...12.0

  /// - Parameters:
  ///   - run: The protocol without faults. Its seed is the first one.
  ///   - rate: The operations per second from all sites together.
  package init(_ run: ProtocolRun, rate: Double, faults: Int) {
    var run = run
    (run.load.reads, run.load.judged, run.load.perSecondBeforeFault) = (0, .all, 0)
    run.load.warmUp = 500_000_000 + 8 * run.longestRoundTrip
    (self.run, self.rate, self.faults) = (run, rate, faults)
  }

  /// The acknowledged writes that are lost with some nodes.
  ///
  /// - Parameters:
  ///   - lag: The replication lag. An asynchronous protocol has it all the time. In any other, the
  ///     lost nodes are cut off for this long before they fail.
  ///   - recovery: The time that an election can take.
  package func lostWrites(with target: Fault.Target, lag: Nanoseconds, recovery: Nanoseconds)
    -> SampleMean
  {
    var run = withDistinctKeys
    // A write waits for half an interval on average.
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

  /// What a crash of the coordinator or the publishing service does to its operations.
  ///
  /// - Parameter isolation: How long before the crash it has been unable to reach the other nodes.
  package func interruptedWork(downtime: Nanoseconds, isolation: Nanoseconds = 0) -> InterruptedWork
  {
    var steady = withDistinctKeys
    (steady.load.perSecond, steady.load.duration) = (20, 1_000_000_000)
    let latency = steady.figures()?.overall.latency.quantile(0.5) ?? run.load.deadline
    let polling = run.kind == .outbox ? run.settings.pollingInterval : 0
    // The initiator of a choreography has no part in it after the first event.
    let node = Fault.Target.node(run.kind == .choreography ? 1 : 0)
    // A store completes the commits that it has received from a crashed service.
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
      duration: downtime + (results.map(\.recovery).max() ?? 0))
  }

  /// The requests of other coordinators that find a row locked by a stuck transaction. Only one
  /// transaction can hold a row, so the chance that it is held follows Erlang's loss formula.
  package func blockedRequests(by work: InterruptedWork) -> SampleMean {
    func blockedShare(_ stuck: Double) -> Double {
      let hot = run.load.hottestShare
      let (onHot, onOther) = (stuck * hot, stuck * (1 - hot) / Double(max(1, run.load.keys)))
      return hot * onHot / (1 + onHot) + (1 - hot) * onOther / (1 + onOther)
    }
    let share = blockedShare(work.stuck.value)
    return SampleMean(
      share, margin: share - blockedShare(max(0, work.stuck.value - work.stuck.margin))
    ).scaled(by: rate * Double(work.duration) / 1e9)
  }

  /// The run in which no write masks or blocks another. If one node takes all the writes, they come
  /// from the nearest site, because the way to that node adds time but no risk.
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

  /// - Parameter window: Roughly how long an operation is at risk.
  /// - Returns: A result for each fault, and the ratio of the real rate to the simulated one.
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
