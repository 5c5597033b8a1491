import ReferenceAlgorithms

extension ProtocolBenchmarks {
  /// A protocol counts as saturated once adding clients raises throughput by less than this factor.
  static let noticeableGain = 1.05
  /// The search stops at this many operations per second. Above this rate, the clients are the
  /// bottleneck.
  static let throughputCap = 4_000.0

  /// Finds the maximum throughput when each message costs CPU time.
  ///
  /// Adds closed-loop clients until throughput stops rising. A closed loop never queues more
  /// requests than there are clients, so the result measures the protocol and not a retry storm.
  func saturation(_ run: ProtocolRun) -> ProtocolMeasurement.Saturation? {
    var best: ProtocolMeasurement.Saturation?
    for clients in plan.clientsPerPlace {
      let rate = throughput(run, clients: clients)
      if let best, rate < best.perSecond * Self.noticeableGain { return best.saturated }
      best = .init(perSecond: rate, clientsPerPlace: clients, isLowerBound: true)
      if rate >= Self.throughputCap { return best }
    }
    return best
  }

  /// Completed operations per second with `clients` clients per site.
  private func throughput(_ run: ProtocolRun, clients: Int) -> Double {
    var run = run
    run.deployment.processing = plan.processing
    // Disable batching in HotStuff and Tendermint, because Raft, Paxos and PBFT do not batch here.
    run.settings.blockSize = 1
    run.deployment.clients = Array(repeating: run.deployment.clients, count: max(1, clients))
      .flatMap { $0 }
    // Use enough keys that two clients rarely contend for the same key.
    (run.load.reads, run.load.keys) = (0, 10_000)
    // Shorten the warm-up to save simulation time, but leave three seconds to elect a leader.
    run.load.warmUp = max(3 * Self.second, run.load.warmUp - 2 * Self.second)
    run.load.thinking = 0
    (run.load.duration, run.load.settling) = (Self.second / 2, Self.second)
    guard let figures = run.figures() else { return 0 }
    return Double(figures.overall.before.answered) / (Double(run.load.duration) / 1e9)
  }
}

extension ProtocolMeasurement.Saturation {
  /// A copy of this result that is marked as the maximum throughput instead of a lower bound.
  fileprivate var saturated: Self {
    var result = self
    result.isLowerBound = false
    return result
  }
}
