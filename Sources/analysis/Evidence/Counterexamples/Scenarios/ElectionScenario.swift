import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation

/// A scenario in which one replica falls behind, and then all up-to-date replicas crash and later
/// restart.
struct ElectionScenario: FailureScenario {
  private let context: ScenarioContext
  private var replicas: ReplicaSet
  let specified: Set<Protection>

  init?(_ context: ScenarioContext) {
    guard let store = context.store else { return nil }
    self.context = context
    replicas = ReplicaSet(context.unchanged(store), context)
    specified = store.promotesAnyCopy ? [] : [.cleanElection]
    // Add one lagging replica to the replicas that a write waits for.
    replicas.ackTimeout = nil
    replicas.minAcks = max(2, replicas.minAcks)
    replicas.places = ReplicaSet.filled(replicas.places, to: replicas.minAcks + 1, context)
  }

  var parameters: [Parameter] { [.failover] }

  func run(with protections: Set<Protection>) -> SimulatedTrace? {
    let late = replicas.places.count - 1
    let others = Array(0..<late)
    let down = 2 * replicas.failover

    guard
      var cluster = replicas.primaryBackup(
        failover: protections.contains(.cleanElection) ? .fenced : .unfenced, context,
        faults: [
          .cut(others, from: [late], for: ScenarioContext.second),
          .crash(others, at: ScenarioContext.second, for: down),
        ])
    else { return nil }
    for step in 0..<3 {
      cluster.write(step + 1, to: 0, at: ScenarioContext.second / 4 * Nanoseconds(step))
    }
    let back = ScenarioContext.second + down
    cluster.run(until: back + 2 * replicas.failover)
    let lost = cluster.lost(by: [cluster.leader])
    let (here, there) = (replicas.lane(others), replicas.lane([late]))
    var trace = SimulatedTrace(
      model: ProtocolKind.synchronous.rawValue,
      fault:
        "the only replica that stays up during an outage of \(SimulatedTrace.span(down)) lags by 1 s",
      operations: 3
    )
    trace.firstLanes = [here]
    trace.record(there, "replication stalls", at: 0, .fault)
    trace.record(
      here, "acknowledge \(SimulatedTrace.writes(cluster.acknowledged.map(\.number)))",
      at: cluster.acknowledged.first?.acknowledged ?? 0)
    trace.record(here, "crash with their disks intact", at: ScenarioContext.second, .fault)
    if let (node, time) = cluster.takeover, node == late, time < back {
      trace.record(there, "becomes leader, although it lags", at: time)
    } else {
      trace.record(
        there, "is not eligible to lead; writes are unavailable",
        at: ScenarioContext.second + replicas.failover, .safe)
    }
    let end =
      lost.isEmpty
      ? "keep every acknowledged write" : "follow it, discarding \(SimulatedTrace.writes(lost))"
    trace.record(here, "restart and \(end)", at: back, lost.isEmpty ? .safe : .harm)
    trace.violations = lost.count
    trace.outcome =
      lost.isEmpty
      ? "no acknowledged write is lost, but writes are unavailable until the others restart"
      : "it becomes leader, and the writes acknowledged in that second are lost"
    return trace
  }
}
