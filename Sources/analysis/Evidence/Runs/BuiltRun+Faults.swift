import Algorithms
import Benchmarks
import ReferenceAlgorithms
import Simulation

extension BuiltRun {
  private static let second: Nanoseconds = 1_000_000_000
  /// The time from the end of the warm-up to the first fault.
  static let faultsBegin = 5 * second
  /// The maximum number of operations per client region in a run with faults.
  private static let operationsAtMost = 500.0

  /// Returns the run with faults injected. The faults begin after five seconds, and the run
  /// continues long enough afterward for the protocol to recover.
  package func injecting(_ kinds: [FaultKind], seed: UInt64) -> ProtocolRun {
    var built = self
    if kinds.contains(.regionLoss) { built.run.settings = settingsAcrossRegions }
    var run = built.scheduling(kinds, seed: seed)
    // Apply the cross-region settings after the faults are scheduled. Otherwise, the cross-region
    // failover timeout would change the partition's duration.
    if kinds == [.partition] { run.settings = settingsAcrossRegions }
    return run
  }

  /// The protocol settings to use when only a standby in another region can replace the primary.
  var settingsAcrossRegions: ProtocolSettings {
    var settings = run.settings
    switch regionFailover {
    case .ordinary: break
    case .never: settings.failover = .none
    case .forced(let delay):
      settings.failoverTimeout = delay
      settings.heartbeat = max(settings.heartbeat, delay / 120)
      settings.promotesAnyReachable = true
      settings.remoteSuccessorRunsAlone = true
    }
    return settings
  }

  private func scheduling(_ kinds: [FaultKind], seed: UInt64) -> ProtocolRun {
    var run = run
    run.seed = seed
    guard !kinds.isEmpty else { return run }
    for kind in kinds { run.faults += faults(kind) }
    // If a fault is permanent, keep the run going for as long as the protocol may need to recover.
    let lasting =
      run.faults.map { ($0.lasting ?? recoverableFaultDuration) + $0.at - Self.faultsBegin }.max()
      ?? 0
    if kinds.contains(.lagAndLoss) { (run.load.keys, run.load.hottestShare) = (1_000_000, 0) }
    return stretched(run, lasting: lasting)
  }

  /// A fault duration that is long enough for the protocol to recover before the fault ends.
  private var recoverableFaultDuration: Nanoseconds { recovery + recovery / 5 }

  /// The duration of a partition. It is the same for every protocol on a store, so that their
  /// results are comparable. An automatic failover starts by the halfway point.
  var partitionDuration: Nanoseconds {
    let minute = 60 * Self.second
    guard run.kind.family == .replication else {
      return max(10 * Self.second, recoverableFaultDuration)
    }
    let failover = run.settings.failoverTimeout
    return failover <= 2 * minute ? max(minute, 2 * failover) : minute
  }

  /// The run with a user-supplied fault schedule.
  package func injecting(_ faults: [ProtocolFault], seed: UInt64) -> ProtocolRun {
    var run = run
    (run.seed, run.faults) = (seed, faults)
    let end = faults.map { $0.at + ($0.lasting ?? 0) }.max() ?? 0
    return stretched(run, lasting: max(0, end - Self.faultsBegin))
  }

  private func stretched(_ run: ProtocolRun, lasting: Nanoseconds) -> ProtocolRun {
    var run = run
    let after = 5 * Self.second
    run.load.duration = max(run.load.duration, Self.faultsBegin + lasting + after)
    if run.kind.family == .detection {
      run.load.duration = Self.faultsBegin + max(lasting, recovery) + after
    }
    let seconds = Double(run.load.duration) / 1e9
    let usual = max(0.5, Self.operationsAtMost * clientShare / seconds)
    run.load.perSecond = min(run.load.perSecond, calls.map { $0 * clientShare / seconds } ?? usual)
    // If the leader fails, send only writes, unless the run is meant to measure reads.
    let isAboutLeader = run.faults.contains { $0.what == .leaderCrash || $0.what == .leaderLoss }
    if isAboutLeader, run.load.judged != .reads { (run.load.reads, run.load.judged) = (0, .all) }
    // Use distinct keys, so that a later write to the same item cannot mask a lost write.
    if run.faults.contains(where: { $0.what == .leaderLoss }) {
      (run.load.keys, run.load.hottestShare) = (1_000_000, 0)
    }
    return run
  }

  private func faults(_ kind: FaultKind) -> [ProtocolFault] {
    let at = Self.faultsBegin
    func one(_ what: ProtocolFault.FaultAction, _ lasting: Nanoseconds?) -> [ProtocolFault] {
      [ProtocolFault(at: at, lasting: lasting, what)]
    }
    switch kind {
    case .leaderCrash: return one(.leaderCrash, recoverableFaultDuration)
    // The disk is lost too, along with any unreplicated writes.
    case .leaderLoss: return one(.leaderLoss, nil)
    case .leaderPause:
      return one(.leaderPause, max(1_000_000, nanoseconds(pauseMilliseconds)))
    // Keep the partition short enough that it ends before a manual failover.
    case .leaderPartition: return one(.leaderCut, min(recoverableFaultDuration, partitionDuration))
    case .lagAndLoss:
      let span = min(run.settings.semiSynchronousTimeout, 55 * Self.second) + 5 * Self.second
      let others = run.deployment.nodes.indices.dropFirst().map { Fault.Target.node($0) }
      return one(.fault(.partition([[.node(0)], others])), span)
        + [ProtocolFault(at: at + span, .fault(.crash([.node(0)])))]
    case .slowReplica:
      let late = Fault.poorLinks(
        from: [.node(1)], to: [.everything], loss: 0, delay: 3 * Self.second)
      return one(.fault(late), 10 * Self.second)
    case .partition: return one(.fault(.partition(sides)), partitionDuration)
    case .zoneLoss: return one(.fault(.loss(of: [.zone(first.zone)])), recoverableFaultDuration)
    case .regionLoss:
      return one(.fault(.loss(of: [.region(first.region)])), recoverableFaultDuration)
    case .outageAndRestart:
      let other = run.kind.family == .publication ? 1 : run.deployment.nodes.count - 1
      return [
        ProtocolFault(
          at: at, lasting: Self.second, .fault(.partition([[.node(0)], [.node(other)]]))),
        ProtocolFault(at: at + Self.second / 2, lasting: Self.second / 5, .leaderCrash),
      ]
    }
  }

  private var first: Topology.SimulatedSite {
    run.deployment.nodes.first.map { run.deployment.places[$0] }
      ?? Topology.SimulatedSite("nowhere")
  }

  /// The two sides of a network partition. If all nodes are in the zones of one region, the
  /// partition separates zones, because losing the leader matters more than cutting off distant
  /// clients. Otherwise, it separates regions.
  package var sides: [[Fault.Target]] {
    let used = Set(run.deployment.nodes + run.deployment.clients).sorted().map {
      run.deployment.places[$0]
    }
    let nodes = Set(run.deployment.nodes).map { run.deployment.places[$0] }
    let regions = used.flatMap { [$0.region, $0.origin ?? $0.region] }.uniqued().filter {
      $0 != first.region
    }
    let partsNodes =
      nodes.contains { $0.zone != first.zone } && nodes.allSatisfy { $0.region == first.region }
    if !regions.isEmpty, !partsNodes {
      return [[.region(first.region)], regions.map { .region($0) }]
    }
    let zones = used.map(\.zone).uniqued().filter { $0 != first.zone }
    return [[.zone(first.zone)], zones.map { .zone($0) }]
  }

  /// Whether a partition is possible, which requires nodes or clients in more than one zone.
  var canBePartitioned: Bool { sides.allSatisfy { !$0.isEmpty } }

  /// The names of the two sides of the partition, such as `us-east and eu-west`.
  package var partitionSidesText: String {
    canBePartitioned ? sideNames.joined(separator: " and ") : "\(first.zone) and no other location"
  }

  var partitionText: String { "\(partitionSidesText) for \(partitionDuration / Self.second) s" }

  private var sideNames: [String] {
    let places = Set(run.deployment.nodes).map { run.deployment.places[$0] }
    return sides.map { side in
      let names = side.compactMap { target -> String? in
        switch target {
        case .region(let name): name
        // Name only zones that have nodes. Clients can be in a synthetic zone, whose name is
        // meaningless to the reader.
        case .zone(let name): places.contains { $0.zone == name } ? name : nil
        default: nil
        }
      }
      return names.isEmpty ? "its clients" : names.joined(separator: ", ")
    }
  }
}
