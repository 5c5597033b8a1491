import Checkers
import ReferenceAlgorithms
import Simulation

/// Finds the shortest process pause that causes a failover or a stale write.
///
/// Until a pause ends, other nodes cannot distinguish it from a crash. The result is therefore
/// their shortest reaction time to a crash, over all start times in the heartbeat or lease renewal
/// cycle.
package struct PauseTrial: Sendable {
  package struct Result: Sendable {
    /// The shortest pause that causes a stale write, in milliseconds; `nil` if no pause does.
    package var harmfulPause: SampleMean?
    /// The time to take over a lease, in milliseconds.
    package var reaction: SampleMean
    /// The share of the writes in flight at a pause of two lease terms that land after a successor's.
    package var stale: SampleMean
  }

  private let run: ProtocolRun

  package init(_ run: ProtocolRun) { self.run = run }

  /// Returns the shortest leader pause that causes a failover, in milliseconds, or `nil` if no
  /// failover occurs within `limit`.
  package func failover(within limit: Nanoseconds) -> SampleMean? {
    let times = (0..<8).compactMap { number -> Double? in
      var run = run
      run.seed = run.seed &* 1_000 &+ UInt64(number)
      return (run.bench as? any ClientBench)?.timeToReplaceLeader(within: limit).map {
        Double($0) / 1e6
      }
    }
    return times.min().map { SampleMean($0, margin: SampleMean(of: times).margin) }
  }

  /// Finds the shortest pause after which the resource accepts a write from a stale lease holder.
  package func lease() -> Result {
    let renewal = min(run.settings.renewal, run.settings.term)
    let count = max(2, 96 * renewal / run.settings.term)
    let phases = (0..<count).flatMap { step in
      [renewal / 1_000, renewal - 1].map { (holder: $0, rival: renewal / count * step) }
    }
    let pauses = phases.map { pausing(for: 2 * run.settings.term, $0) }
    let takeovers = zip(pauses, phases).compactMap { pause, phase in
      pause.takeover.map { (time: $0, phase: phase) }
    }
    var result = Result(
      reaction: SampleMean(of: takeovers.map { Double($0.time) / 1e6 }),
      stale: SampleMean(of: pauses.map(\.staleWrites)))
    guard let first = takeovers.min(by: { $0.time < $1.time }), result.stale.value > 0 else {
      return result
    }
    let step = Double(renewal / count) / 1e6
    result.harmfulPause = SampleMean(max(0, Double(first.time) / 1e6 - step), margin: step)
    return result
  }

  /// Pauses the lease holder during a job. A rival node writes as soon as it acquires the lease.
  ///
  /// - Parameter phase: How long after a renewal the holder pauses and the rival requests the
  ///   lease.
  /// - Returns: The time from the pause to the rival's write, and the number of stale writes.
  func pausing(for pause: Nanoseconds, _ phase: (holder: Nanoseconds, rival: Nanoseconds)) -> (
    takeover: Nanoseconds?, staleWrites: Int
  ) {
    let (resource, holder, rival) = (1, 2, 3)
    var run = run
    run.deployment.nodes = Array(run.deployment.nodes.prefix(4))
    let (term, renewal) = (run.settings.term, min(run.settings.renewal, run.settings.term))
    // Keep the rival node down at first, so that the intended holder acquires the lease.
    let restart = (term / renewal + 3) * renewal
    let start = restart + 2 * renewal + phase.holder
    var simulator = LeaseBench(run: run).simulator(faults: [
      .init(at: 0, lasting: restart + phase.rival, .crash([.node(rival)])),
      .init(at: start, lasting: pause, .pause([.node(holder)])),
    ])
    while simulator.next(until: start - run.settings.work) != nil {}
    _ = simulator.submit(.write(holder), to: holder, from: run.deployment.nodes[holder])
    simulator.reportsSteps = true
    var (hasJob, takeover) = (false, Nanoseconds?.none)
    while simulator.next(until: start + pause + term) != nil {
      if !hasJob, simulator.processes[rival].holds(at: simulator.localTime(of: rival)) {
        _ = simulator.submit(.write(rival), to: rival, from: run.deployment.nodes[rival])
        hasJob = true
      }
      if takeover == nil, simulator.processes[resource].writes.last?.value == rival {
        takeover = simulator.now - start
      }
    }
    let effects = simulator.disk(of: resource).writes.map {
      MutualExclusion.Effect(holder: $0.value, token: UInt64($0.token))
    }
    return (takeover, MutualExclusion.staleEffects(effects).count)
  }
}

extension ClientBench {
  /// The time from the start of the first node's pause until another node leads.
  fileprivate func timeToReplaceLeader(within limit: Nanoseconds) -> Nanoseconds? {
    let start = run.load.warmUp + run.phase(within: run.settings.heartbeat)
    var scenario = scenario
    scenario.environment.faults = FaultSchedule([.init(at: start, .pause([.node(0)]))])
    (scenario.duration, scenario.settling) = (start, 0)
    scenario.clients.places = []
    var simulator = scenario.run(seed: run.seed).simulator
    simulator.reportsSteps = true
    while simulator.next(until: start + limit) != nil {
      if leader(in: simulator) ?? 0 != 0 { return simulator.now - start }
    }
    return nil
  }
}
