import Algorithms
import Parallel
import ReferenceAlgorithms
import Simulation

/// Benchmarks protocols on a simulated topology in virtual time. The results depend on the seed,
/// not on the machine.
package struct ProtocolBenchmarks: Sendable {
  package struct Plan: Sendable {
    package var sizes = [3, 4, 5, 7, 9]
    /// Whether each protocol runs at every group size, instead of only the smallest that it
    /// supports.
    package var runsEverySize = true
    /// Builds the deployment for a group size. Partitions isolate the first site's zone or region.
    package var site: @Sendable (_ nodes: Int) -> ProtocolDeployment
    /// A description of the topology for the report.
    package var siteDescription: String
    package var settings = ProtocolSettings()
    /// Protocols that take their placement and parameters from a store in the spec instead of from `settings`.
    package var described: [ProtocolKind: StoreParameters] = [:]
    package var seed: UInt64 = 1
    /// The number of leader failures, each in a separate run.
    package var losses = 5
    /// The CPU cost per message in the saturation test.
    package var processing = ProcessingCosts(perInput: 50_000, perSend: 50_000)
    /// The numbers of closed-loop clients per site to try in the saturation test, in ascending
    /// order.
    package var clientsPerPlace = [1, 4, 16, 64]

    /// The protocol parameters taken from a store in the spec.
    package struct StoreParameters: Sendable {
      package var store: String
      package var settings: ProtocolSettings
      package var deployment: ProtocolDeployment
      /// The parameters as shown in the report, such as `disk flush 2 ms`.
      package var words: [String]

      package init(
        store: String, settings: ProtocolSettings, deployment: ProtocolDeployment, words: [String]
      ) {
        self.store = store
        self.settings = settings
        self.deployment = deployment
        self.words = words
      }
    }

    /// Three zones of one region, with clients in each.
    package static let threeZones = Plan(
      site: { nodes in
        var site = ProtocolDeployment.zones(3, nodes: nodes)
        site.clients = [0, 1, 2]
        return site
      },
      siteDescription:
        "three zones of one region, 1.5 ms round trip between them, 0.5 ms within, each message "
        + "0.1 ms of jitter on average; disk flush 2 ms; clients in each zone")

    package init(site: @escaping @Sendable (Int) -> ProtocolDeployment, siteDescription: String) {
      self.site = site
      self.siteDescription = siteDescription
    }
  }

  static let second: Nanoseconds = 1_000_000_000
  /// How long a failed leader stays down. This is longer than any failover timeout.
  static let outageDuration = 40 * second
  static let partitionLength = 20 * second

  let plan: Plan

  package init(_ plan: Plan) { self.plan = plan }

  /// Benchmarks each protocol at the planned group sizes that it supports. A protocol that is
  /// configured from a store in the spec runs on that store's nodes instead.
  ///
  /// - Parameter report: Receives each result in order, as soon as it is ready.
  package func run(_ kinds: [ProtocolKind], report: (ProtocolResult) -> Void = { _ in })
    -> [ProtocolResult]
  {
    let measurements = kinds.map { kind in
      sizes(of: kind).map { nodes in Background { measure(kind, nodes: nodes) } }
    }
    return zip(kinds, measurements).map { kind, measurements in
      let result = ProtocolResult(kind: kind, sizes: measurements.map { $0.take() })
      report(result)
      return result
    }
  }

  func sizes(of kind: ProtocolKind) -> [Int] {
    let wanted = plan.described[kind].map { [$0.deployment.nodes.count] } ?? plan.sizes
    let supported = wanted.filter { plain(kind, $0).validationError == nil }
    // For a lock protocol, skip the minimum group size. It has only one lock holder, so fencing
    // would have no effect.
    let contended = supported.filter { kind.family != .lock || $0 > kind.minNodes }
    return plan.runsEverySize ? supported : Array(contended.prefix(1))
  }

  private func plain(_ kind: ProtocolKind, _ nodes: Int) -> ProtocolRun {
    var run = ProtocolRun(kind, on: plan.site(nodes), settings: plan.settings, seed: plan.seed)
    run.load.keys = 100
    if let described = plan.described[kind] {
      run.settings = described.settings
      run.deployment = described.deployment
      run.load.deadline += 2 * described.settings.blockInterval
      run.load.warmUp = max(run.load.warmUp, described.settings.electionTimeout.upperBound)
    }
    return run
  }

  private func measure(_ kind: ProtocolKind, nodes: Int) -> ProtocolMeasurement {
    var result = ProtocolMeasurement(nodes: nodes)
    let run = plain(kind, nodes)
    result.costs = run.costs()
    if kind.family == .detection {
      result.detection = detection(run)
      return result
    }
    result.latency = latency(run)
    result.leaderLoss = leaderLoss(run)
    result.partition = partition(run)
    result.saturation = saturation(run)
    return result
  }

  /// Measures the latency of writes and transactions from each site when there are no faults.
  private func latency(_ run: ProtocolRun) -> [ProtocolMeasurement.Latency] {
    var run = run
    run.load.reads = 0
    run.load.duration = 30 * Self.second
    return (run.figures()?.regions ?? []).map {
      .init(
        place: $0.name, p50: $0.latency.quantile(0.5), p99: $0.latency.quantile(0.99),
        count: $0.latency.count)
    }
  }

  private func leaderLoss(_ run: ProtocolRun) -> ProtocolMeasurement.LeaderLoss {
    var loss = ProtocolMeasurement.LeaderLoss()
    for number in 0..<max(1, plan.losses) {
      var run = lossRun(run, number)
      run.load.reads = 0
      guard let figures = run.figures() else { continue }
      if let gap = figures.unavailable { loss.gaps.append(gap) }
      loss.violations = ProtocolMeasurement.joined(loss.violations, figures.violations)
    }
    loss.gaps.sort()
    return loss
  }

  /// A run in which the leader crashes at or shortly after 2 s and stays down for `outageDuration`.
  private func lossRun(_ run: ProtocolRun, _ number: Int) -> ProtocolRun {
    var run = run
    run.seed = plan.seed &+ UInt64(number)
    run.load.perSecond = 10
    // Raise the request rate just before the crash, because only writes in flight can be lost.
    run.load.perSecondBeforeFault = 100
    run.load.duration = Self.outageDuration + 15 * Self.second
    // Vary the crash time, so that each run crashes at a different point in the heartbeat and lease
    // cycles.
    let phase = Nanoseconds(number) * 370_000_000
    run.faults = [.init(at: 2 * Self.second + phase, lasting: Self.outageDuration, .leaderCrash)]
    if run.kind.family == .lock {
      run.faults[0].what = .leaderPause
      run.load.perSecondBeforeFault =
        0.6e9 / Double(run.settings.work) / Double(run.deployment.clients.count)
    }
    return run
  }

  private func detection(_ run: ProtocolRun) -> ProtocolMeasurement.Detection {
    var detection = ProtocolMeasurement.Detection()
    for number in 0..<max(1, plan.losses) {
      guard let figures = lossRun(run, number).figures() else { continue }
      for time in figures.detectionTimes { detection.times.add(time) }
      detection.falseSuspicions += figures.count(of: .falseSuspicions)
      detection.unnoticed += figures.count(of: .unnoticed)
    }
    return detection
  }

  private func partition(_ run: ProtocolRun) -> ProtocolMeasurement.Partition? {
    guard let cut = Self.cut(of: run.deployment) else { return nil }
    var run = run
    run.load.duration = Self.partitionLength + 30 * Self.second
    run.faults = [
      .init(at: 5 * Self.second, lasting: Self.partitionLength, .fault(.partition(cut.groups)))
    ]
    guard let figures = run.figures() else { return nil }
    return .init(
      cutOff: cut.name,
      places: figures.regions.map {
        .init(place: $0.name, during: $0.during.answeredShare, after: $0.after.answeredShare)
      }, violations: figures.violations)
  }

  /// Returns a partition that separates the first site's region from the other regions. If there is
  /// only one region, it separates the site's zone instead.
  static func cut(of site: ProtocolDeployment) -> (name: String, groups: [[Fault.Target]])? {
    guard let first = site.nodes.first.map({ site.places[$0] }) else { return nil }
    let regions = Array(site.places.map(\.region).uniqued())
    if regions.count > 1 {
      let others = regions.filter { $0 != first.region }
      return (first.region, [[.region(first.region)], others.map { .region($0) }])
    }
    let zones = Array(site.places.map(\.zone).uniqued())
    let others = zones.filter { $0 != first.zone }
    return others.isEmpty ? nil : (first.zone, [[.zone(first.zone)], others.map { .zone($0) }])
  }
}
