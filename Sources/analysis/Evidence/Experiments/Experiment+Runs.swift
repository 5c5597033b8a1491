import ReferenceAlgorithms
import Benchmarks

import Simulation

/// Builds protocol runs from the figures, and measures what several benchmarks have in common.
extension Experiment {
  /// A zone of the simulated topology.
  struct Zone {
    var region = 0
    var zone = 0

    fileprivate var site: Topology.SiteID { 3 * region + zone }
  }

  /// The assumed lag of an asynchronous replica, and the round trip between two zones, in seconds.
  static let (lag, zoneTrip) = (0.1, 0.0015)

  /// The round trip between two regions.
  var roundTrip: Double { value(.roundTrip, else: 0.06, in: Self.zoneTrip...2) }

  /// Such as `an assumed round trip of 60 ms`.
  var distance: String {
    "\(self[.roundTrip] == nil ? "an assumed" : "a") round trip of \(Self.text(roundTrip))"
  }

  static func text(_ seconds: Double) -> String { MetricValue.time(1_000 * seconds) }

  static func time(_ seconds: Double) -> Nanoseconds { nanoseconds(1_000 * seconds) }

  /// Places nodes in turn in the regions, and then in their zones.
  static func spread(_ count: Int, regions: Int = 1) -> [Zone] {
    (0..<count).map { Zone(region: $0 % regions, zone: $0 / regions % 3) }
  }

  /// A run in regions of three zones, whose disks flush in 2 ms.
  ///
  /// - Parameter timeout: The silence after which a leader is replaced.
  /// - Parameter trip: The round trip between regions, if it is not the figure's.
  func run(
    _ kind: ProtocolKind, on nodes: [Zone], clients: [Zone] = [Zone()], timeout: Double = 1,
    trip: Double? = nil
  ) -> BuiltRun {
    let sites = 0..<3 * ((nodes + clients).map(\.region).max()! + 1)
    let paths = sites.map { from in
      sites.map { to in
        let time =
          from == to ? Self.zoneTrip / 3 : from / 3 == to / 3 ? Self.zoneTrip : trip ?? roundTrip
        return ProtocolDeployment.NetworkPath(
          roundTrip: Self.time(time), jitter: .exponential(meanMilliseconds: 0.02))
      }
    }
    let deployment = ProtocolDeployment(
      places: sites.map { Topology.SimulatedSite("\($0 / 3)/\($0 % 3)", region: "\($0 / 3)") },
      paths: paths, nodes: nodes.map(\.site), clients: clients.map(\.site),
      disk: DiskModel(sync: .constant(milliseconds: 2), overlaps: true))

    var run = ProtocolRun(kind, on: deployment, seed: seed)
    let (silence, longest) = (Self.time(timeout), deployment.longestRoundTrip)
    (run.settings.electionTimeout, run.settings.failoverTimeout) = (silence...2 * silence, silence)
    run.settings.heartbeat = silence / 10
    run.load.warmUp = 1_000_000_000 + 8 * longest
    run.load.deadline = max(run.load.deadline, 16 * longest)
    run.load.settling = run.load.deadline
    return BuiltRun(run: run, pauseMilliseconds: 0)
  }

  /// A timeout that the delays between `regions` do not trigger.
  func timeout(else assumed: Double, regions: Int = 1) -> Double {
    value(.timeout, else: assumed, in: (regions > 1 ? 4 * roundTrip : 0.05)...86_400)
  }

  func seeded(_ built: BuiltRun) -> ProtocolRun {
    var run = built.run
    run.seed = seed
    return run
  }

  func trial(_ built: BuiltRun, rate: Double = thousand) -> FaultTrial {
    FaultTrial(seeded(built), rate: rate, faults: depth.faults)
  }

  /// The median latency of a region's clients without a fault.
  ///
  /// - Parameter request: What is measured, such as `write`.
  func latency(of runs: [BuiltRun], from region: String, _ request: String) -> Column {
    let medians = runs.map { built in
      let trial = request == "read" ? trial(built).reading : trial(built)
      return Metric.latencies(of: trial.steady, in: region).median
    }
    return Column(
      Metric.latency(from: region, percent: 50).id, "Median \(request)",
      "the median \(request) time",
      times: medians, otherwise: "no response")
  }
}
