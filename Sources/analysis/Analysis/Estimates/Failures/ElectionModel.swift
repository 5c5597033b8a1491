import Knowledge
import Quantities
import SystemModel
import SystemGraph

/// Estimates how fast a store elects a new leader, from its timeouts, distances and disks.
struct ElectionModel {
  let graph: Graph
  let latency: AccessLatency

  /// A store's election timing and the assumed values that the timing depends on.
  struct Election {
    var timing: ElectionTiming
    /// The one-way latency to the farthest voter plus one fsync, in milliseconds.
    var oneWayMilliseconds: Double
    var keys: AssumedKeySet
  }

  /// Returns the store's election timing. The result is `nil` if the store holds no elections, or
  /// if its product is known but its timeouts are not.
  func election(of store: StoreNode) -> Election? {
    let inputs = StoreInputs(
      node: store, inputs: SimulationInputs(graph: graph, assumed: latency.assumed))
    let voters = store.nodes.voters.map(\.place)
    guard store.scheme.tolerance == .majority, store.scheme.hasLeader, voters.count >= 3,
      inputs.isElectionKnown || store.product == nil
    else { return nil }
    let flush = latency.flush(StoreShape(store))
    let places = unique(voters)
    let trips = places.flatMap { left in
      places.map { graph.distances.expected(left, $0).milliseconds }
    }
    let oneWayDelay = (trips.max() ?? 0) / 2 + flush.latency.milliseconds(atQuantile: 0.5)
    let shortest = inputs.electionTimeout.milliseconds
    let beat = inputs.heartbeat.milliseconds
    guard
      let timing = try? ElectionTiming(
        shortestMilliseconds: shortest, longestMilliseconds: 2 * shortest,
        oneWayMilliseconds: oneWayDelay, eligible: voters.count - 1, heartbeatMilliseconds: beat,
        tickMilliseconds: inputs.countsTicks ? min(beat, shortest) : 0)
    else { return nil }
    var keys = flush.keys
    if !inputs.isElectionKnown {
      keys.formUnion(AssumedKeySet([.electionTimeout, .electionHeartbeat]))
    }
    return Election(timing: timing, oneWayMilliseconds: oneWayDelay, keys: keys)
  }

  /// Returns the mean time without a leader after a crash, based on the product's profile or the
  /// election timeouts. The result is `nil` if neither is known or if elections would never finish.
  func interruptionSeconds(of store: StoreNode) -> Double? {
    if let usual = store.time(.failoverTime) {
      return usual.inSeconds
    }
    guard store.product != nil || store.settings.contains(where: { $0.name == "election-timeout" }),
      let seconds = election(of: store).map({ $0.timing.meanInterruptionMilliseconds / 1000 }),
      seconds.isFinite
    else { return nil }
    return seconds
  }
}
