import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A scenario in which some nodes of a store accept writes while the other nodes lag. The nodes
/// that accepted the writes then fail permanently.
///
/// The lag is an injected fault, not an estimate. A longer lag causes more data loss.
struct DataLossScenario: FailureScenario {
  private let context: ScenarioContext
  private let store: StoreInputs
  private var replicas: ReplicaSet
  private let failed: [NodeID]
  private let left: [NodeID]
  /// The time after which writes are acknowledged without the lagging replicas.
  private let alone: Nanoseconds
  private let behind: Nanoseconds

  init?(_ context: ScenarioContext) {
    guard let running = context.store else { return nil }
    let store = context.unchanged(running)
    var replicas = ReplicaSet(store, context)
    var count = 1
    // Fail every node that acknowledges a write. This also models writes that reach only a minority
    // of the nodes and are rolled back after an election.
    if context.fault == .replicasLost || store.answersEarly { count = replicas.minAcks }
    if context.fault == .regionLoss {
      let mostCommon =
        replicas.minAcks > 1 ? ReplicaSet.mostCommon(replicas.places, by: \.region) : nil
      count = replicas.lead(from: mostCommon ?? replicas.places[0].region)
    }
    guard count < replicas.places.count else { return nil }
    alone = min(replicas.ackTimeout ?? 0, 600 * ScenarioContext.second)
    replicas.wait(as: ReplicaSet(running, context))
    (self.context, self.store, self.replicas) = (context, store, replicas)
    (failed, left) = (Array(0..<count), Array(count..<replicas.places.count))
    behind = context.set(.lag) ?? ScenarioContext.second
  }

  var specified: Set<Protection> { [] }
  var parameters: [Parameter] { replicas.hasLeader ? [.lag, .failover] : [.lag] }

  private var end: Nanoseconds { alone + behind }
  private var isMajority: Bool { store.isElected || !replicas.hasLeader }

  /// Returns the number of replicas that a write waits for when the given protection is in place.
  private func awaited(_ protection: Protection) -> Int {
    let faults = protection == .copyBeyondFaults ? store.faultsToSurvive ?? 0 : 0
    let majority = isMajority ? replicas.majority.count : 0
    return min(replicas.places.count, max(failed.count + 1, faults + 1, majority))
  }

  func words(for protection: Protection) -> String {
    let count = "\(awaited(protection)) of \(replicas.places.count) replicas"
    let what =
      switch protection {
      case .copyBeyondFaults: count
      case _ where context.fault == .regionLoss: "a replica in another region"
      case _ where isMajority && awaited(protection) == replicas.majority.count:
        "a majority, \(replicas.majority.words)"
      default: awaited(protection) == 2 ? "a second replica" : count
      }
    return "each write waiting for \(what)"
  }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    var replicas = replicas
    if let waits = [.copyBeyondFaults, .waitsForCopies].first(where: protections.contains) {
      (replicas.minAcks, replicas.ackTimeout) = (awaited(waits), nil)
    }
    let faults: [FaultSchedule.Entry] = [.cut(failed, from: left), .crash(failed, at: end)]
    guard replicas.hasLeader else {
      return context.quorums(on: replicas.places, write: replicas.minAcks, faults: faults)
        .map { trace($0, replicas) }
    }
    // Simulate no failover if the survivors may lack a quorum or an in-sync replica to elect.
    let isReplaced = failed.count == 1 && !(store.waitsForInSyncSet && alone > 0)
    return replicas.primaryBackup(failover: isReplaced ? .unfenced : .none, context, faults: faults)
      .map { trace($0, replicas) }
  }

  private func trace<P>(_ cluster: ScriptedRun<P>, _ replicas: ReplicaSet)
    -> SimulatedTrace
  {
    var cluster = cluster
    for step in 0..<3 {
      cluster.write(step + 1, to: 0, at: step == 0 ? 0 : alone + behind / 4 * Nanoseconds(step))
    }
    cluster.run(until: end + 2 * replicas.failover)
    let (here, there) = (replicas.lane(failed), replicas.lane(left))
    let lost = cluster.lost(by: left)
    var trace = SimulatedTrace(
      model: replicas.model, fault: fault, operations: cluster.writes.count)
    trace.firstLanes = [here]
    trace.record(there, "replication stalls", at: 0, .fault)
    if let first = cluster.acknowledged.first?.acknowledged {
      let numbers = SimulatedTrace.writes(cluster.acknowledged.map(\.number))
      let gives =
        store.waitsForInSyncSet
        ? "removes the others from the in-sync replica set" : "stops waiting for replicas"
      let text = alone > 0 ? "\(gives) and acknowledges \(numbers)" : "acknowledges \(numbers)"
      trace.record(here, text, at: first)
    } else {
      trace.record(
        here, "keeps waiting for replicas and does not acknowledge writes 1–3", at: 0,
        .safe)
    }
    trace.record(here, "permanent failure", at: end, .fault)
    let tone: SimulatedTrace.Event.Tone = lost.isEmpty ? .safe : .harm
    let state =
      lost.isEmpty ? "with every acknowledged write" : "without \(SimulatedTrace.writes(lost))"
    if let (_, time) = cluster.takeover {
      let how = store.isAutomatic == false ? " manually" : ""
      trace.record(there, "\(ReplicaSet.takeover(among: left))\(how), \(state)", at: time, tone)
    } else {
      trace.record(there, "\(left.count == 1 ? "survives" : "survive"), \(state)", at: end, tone)
    }
    trace.violations = lost.count
    let when =
      alone > 0
      ? "after it stops waiting for the replicas, at \(SimulatedTrace.span(alone)),"
      : behind == ScenarioContext.second ? "in that second" : "in that time"
    trace.outcome =
      lost.isEmpty
      ? "no acknowledged write is lost; clients that got no response retry"
      : "the writes acknowledged \(when) are lost"
        + SimulatedTrace.atRate(of: store, for: behind, shown: lost.count)
    return trace
  }

  private var fault: String {
    let who =
      switch (context.fault, failed.count) {
      case (.regionLoss, _): "\(replicas.places[0].region.named) is"
      case (_, 1): replicas.hasLeader ? "the leader is" : "the replica that accepted the writes is"
      default: "the \(failed.count) nodes that accepted the writes are"
      }
    return "replication stalls for \(SimulatedTrace.span(end)) and \(who) then lost"
  }
}
