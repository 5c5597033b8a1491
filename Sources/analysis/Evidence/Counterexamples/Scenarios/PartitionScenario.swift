import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A scenario in which a network partition isolates the leader while its clients keep writing. The
/// partition later heals.
struct PartitionScenario: FailureScenario {
  private let context: ScenarioContext
  private let store: StoreInputs
  private var replicas: ReplicaSet
  /// The nodes on the leader's side of the partition. `far` holds the nodes on the other side.
  private let near: [NodeID]
  private let far: [NodeID]
  private let length: Nanoseconds
  private let watchers: [FailureDetection]

  init?(_ context: ScenarioContext) {
    guard let running = context.store else { return nil }
    let store = context.unchanged(running)
    var replicas = ReplicaSet(store, context)
    if let detection = context.inputs.detection(context.subject), context.set(.failover) == nil {
      let silence = detection.interval.milliseconds * Double(detection.missed)
      replicas.failover = max(100_000_000, nanoseconds(detection.timeoutMilliseconds ?? silence))
    }
    // If writes wait for every replica, as in a two-node cluster, give that wait a timeout. A store
    // with automatic failover must be able to accept writes on a single node.
    if replicas.minAcks == replicas.places.count {
      (replicas.minAcks, replicas.ackTimeout) = (1, replicas.failover / 2)
    }
    let count =
      context.fault == .regionPartition
      ? replicas.lead(from: replicas.places[0].region) : replicas.minAcks
    guard replicas.hasLeader, count < replicas.places.count else { return nil }
    (near, far) = (Array(0..<count), Array(count..<replicas.places.count))
    let outage =
      context.fault == .transientPartition
      ? context.inputs.outageMilliseconds.map(nanoseconds) : nil
    let usual =
      2 * (replicas.failover + min(replicas.ackTimeout ?? 0, 600 * ScenarioContext.second))
    length = min(outage ?? usual, 200 * replicas.failover)
    watchers = context.inputs.watchers(of: store.name)
    (self.context, self.store, self.replicas) = (context, store, replicas)
  }

  var parameters: [Parameter] { [.failover] }

  var specified: Set<Protection> {
    var found: Set<Protection> = []
    // STONITH does not prevent split brain after a link failure, because the power-off command
    // would need the same link.
    if let fencing = store.fencing, fencing != .unfenced,
      fencing != .stonith || context.fault != .linkFailure || context.kind != .splitBrain
    {
      found.insert(.oldLeaderStops)
    }
    if rejectsBySetting { found.insert(.oldLeaderStops) }
    if !store.waitsForCopies, context.store?.waitsForCopies == true {
      found.insert(.waitsForCopies)
    }
    let hasThirdVote = watchers.contains { watcher in
      watcher.runsIn.isEmpty
        ? watcher.quorumOfObservers?.value == true
        : watcher.runsIn.values.contains { place in !replicas.places.contains { place.meets($0) } }
    }
    if hasThirdVote { found.insert(.thirdVote) }
    if store.stated.failover?.value.crossesRegions == false { found.insert(.staysInRegion) }
    if store.isAutomatic == false { found.insert(.manualFailover) }
    return found
  }

  private var rejectsBySetting: Bool {
    store.acceptsWhenCutOff && context.store?.refusesWhenCutOff == true
  }

  private var longerWait: Nanoseconds { max(replicas.failover, length / 2 * 3) }

  func words(for protection: Protection) -> String {
    switch protection {
    case .longerWait: "a timeout of \(SimulatedTrace.span(longerWait)), longer than the partition"
    case .oldLeaderStops where rejectsBySetting: "that a minority stops accepting writes"
    case .waitsForCopies: "commits that always wait for a second replica"
    case .staysInRegion: "automatic failover only within \(replicas.places[0].region.named)"
    default: protection.words
    }
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let seesBoth = context.fault == .linkFailure && protections.contains(.thirdVote)
    if context.fault == .linkFailure, context.kind == .wrongFailover, hasObserversOnlyAtLeader {
      return leaderLost(isWatched: seesBoth)
    }
    var replicas = replicas
    if protections.contains(.longerWait) { replicas.failover = longerWait }
    if protections.contains(.waitsForCopies) {
      (replicas.minAcks, replicas.ackTimeout) = (near.count + 1, nil)
    }
    let isLeased = protections.contains(.oldLeaderStops) && context.kind == .splitBrain
    let isKept = context.fault == .regionPartition && protections.contains(.staysInRegion)
    let isWatched = !isKept && !protections.contains(.manualFailover)

    let manager = seesBoth || !isWatched ? [] : [replicas.places.count]
    guard
      var cluster = replicas.primaryBackup(
        failover: !isWatched ? .none : isLeased ? .leased : .unfenced, context,
        faults: [.cut(near, from: far + manager, for: length)])
    else { return nil }
    // Writes before the failover and writes during a split brain are lost for different reasons and
    // need different fixes, so each run has only one of the two kinds.
    let begin = context.kind == .splitBrain ? timeout / 2 * 3 : 0
    for turn in 0..<3 {
      cluster.write(turn + 1, to: 0, at: begin + timeout / 10 * Nanoseconds(turn))
    }
    cluster.run(until: length + 2 * timeout)
    let noFailoverReason =
      switch true {
      case isKept: "no replica here is promoted automatically"
      case !isWatched: "no replica is promoted automatically"
      case seesBoth: "no failover: the third location still reaches the leader"
      case isLeased: "no failover: no replica here is known to have every write"
      default: "no failover: the timeout has not expired"
      }
    var trace = trace(cluster, isLeased: isLeased, noFailoverReason: noFailoverReason)
    trace.model = replicas.model
    if protections.contains(.longerWait) {
      trace.outcome +=
        "; in exchange, a leader that has really failed is replaced only after \(SimulatedTrace.span(longerWait))"
    }
    return trace
  }

  /// The specified failover timeout.
  private var timeout: Nanoseconds { replicas.failover }

  /// Summarizes the cluster's run as a trace, which shows `noFailoverReason` if no failover
  /// occurred.
  private func trace(
    _ cluster: ScriptedRun<PrimaryBackup>, isLeased: Bool, noFailoverReason: String
  )
    -> SimulatedTrace
  {
    let (here, there) = (replicas.lane(near), replicas.lane(far))
    let takeover = cluster.takeover.flatMap { $0.time < length ? $0.time : nil }
    let lost = cluster.lost(by: [cluster.leader])
    let during = cluster.acknowledged.filter { ($0.acknowledged ?? 0) < length }
    let isSplitBrain = takeover.map { $0 < during.first?.acknowledged ?? 0 } ?? false
    var trace = SimulatedTrace(
      model: replicas.model, fault: fault, operations: cluster.writes.count)
    trace.record(here, "is partitioned from \(beyond); clients still reach it", at: 0, .fault)
    if isLeased {
      let why = rejectsBySetting ? "is in the minority" : "loses its lease"
      trace.record(here, "\(why) and steps down", at: replicas.lease, .safe)
    }
    if let first = during.first?.acknowledged {
      let numbers = SimulatedTrace.writes(during.map(\.number))
      let text =
        isSplitBrain
        ? "still acts as leader and acknowledges \(numbers)" : "acknowledges \(numbers)"
      trace.record(here, text, at: first, isSplitBrain ? .harm : .plain)
    } else {
      let text =
        isLeased ? "rejects writes 1–3" : "reaches no replica and does not acknowledge writes 1–3"
      trace.record(here, text, at: cluster.writes[0].asked, .safe)
    }
    if let takeover {
      let lacks = isSplitBrain || lost.isEmpty ? "" : ", without \(SimulatedTrace.writes(lost))"
      let text = "\(ReplicaSet.takeover(among: far))\(lacks)"
      trace.record(there, text, at: takeover, lacks.isEmpty ? .plain : .harm)
    } else {
      trace.record(there, noFailoverReason, at: min(timeout, length), .safe)
    }
    let end =
      !lost.isEmpty
      ? "follows the new leader and discards \(SimulatedTrace.writes(lost))"
      : takeover == nil ? "remains leader and replicates its writes" : "follows the new leader"
    trace.record(here, "the partition heals: \(end)", at: length, lost.isEmpty ? .safe : .harm)
    trace.violations = lost.count
    trace.outcome = outcome(lost: lost.count, takeover: takeover, isLeased: isLeased)
    return trace
  }

  private func outcome(lost: Int, takeover: Nanoseconds?, isLeased: Bool) -> String {
    if isLeased, lost == 0 {
      let rest =
        "; writes that the old leader acknowledges before it steps down are safe only if they wait for a replica"
      return "there are never two leaders" + (replicas.minAcks == 1 ? rest : "")
    }
    guard let takeover else { return "there is no failover, and no acknowledged write is lost" }
    guard lost > 0 else {
      return
        "the old leader acknowledges no write that could be lost, as long as no replica is on its side of the partition"
    }
    if context.kind == .splitBrain {
      return
        "there is a split brain until the partition heals, and the writes that the old leader acknowledges meanwhile are lost"
        + SimulatedTrace.atRate(of: store, for: length - timeout, shown: lost)
    }
    let watcher = context.inputs.detection(context.subject) == nil ? nil : context.subject.named
    let replaced =
      context.fault == .regionPartition
      ? "another region takes over"
      : watcher.map { "\($0) replaces the healthy leader" } ?? "the healthy leader is replaced"
    return
      "\(replaced) after \(SimulatedTrace.span(min(timeout, takeover))), and the old leader's unreplicated writes are lost"
      + SimulatedTrace.atRate(
        of: store, for: timeout, shown: lost,
        " before the failover, and more if clients keep writing to the old leader")
  }

  /// Describes the nodes that the partition cuts off from the leader. If failover needs a quorum of
  /// observers, the description includes most of the observers.
  private var beyond: String {
    let others = far.count == 1 ? "the other replica" : "the other replicas"
    let isVoted = watchers.contains { $0.quorumOfObservers?.value == true }
    return isVoted && context.fault != .linkFailure ? "\(others) and most observers" : others
  }

  private var fault: String {
    let what =
      switch context.fault {
      case .regionPartition: "the nodes in \(replicas.places[0].region.named) are partitioned"
      case .linkFailure: "only the link between the nodes fails"
      default: "the leader is partitioned"
      }
    return "\(what) for \(SimulatedTrace.span(length))"
  }

  // MARK: Observers co-located with the leader

  private var hasObserversOnlyAtLeader: Bool {
    watchers.contains { watcher in
      !watcher.runsIn.isEmpty && watcher.runsIn.values.allSatisfy { $0.meets(replicas.places[0]) }
    }
  }

  /// Simulates the failure of the leader's location instead of a partition. Failure detectors that
  /// run beside the leader are never cut off from it, but they fail with it.
  private func leaderLost(isWatched: Bool) -> SimulatedTrace? {
    let failed = isWatched ? [0] : [0, replicas.places.count]
    guard var cluster = replicas.primaryBackup(context, faults: [.crash(failed, at: 0)])
    else { return nil }
    cluster.run(until: length)
    let others = Array(replicas.all.dropFirst())
    let (here, there) = (replicas.lane([0]), replicas.lane(others))
    var trace = SimulatedTrace(model: replicas.model, fault: "the leader's location fails")
    trace.record(here, "is the leader", at: 0)
    trace.record(here, isWatched ? "fails" : "fails together with the observers", at: 0, .fault)
    if let (_, time) = cluster.takeover {
      trace.record(there, ReplicaSet.takeover(among: others), at: time, .safe)
      trace.outcome = "a replica takes over after \(SimulatedTrace.span(time))"
    } else {
      trace.record(there, "keeps waiting: no observer is left to promote it", at: length, .harm)
      (trace.violations, trace.outcome) = (1, "no replica is promoted")
    }
    return trace
  }
}

extension Place {
  /// Returns whether two locations are equal, or one is a zone within the other.
  fileprivate func meets(_ other: Place) -> Bool {
    region == other.region && (zone == nil || other.zone == nil || zone == other.zone)
  }
}
