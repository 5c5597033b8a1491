import SystemGraph
import SystemModel

/// The cost of a fix to one operation, such as added latency or load.
package struct FixImpact: Sendable {
  package enum Kind: Sendable {
    /// The p99 latency, in seconds, in the client region where the fix raises it most. `region` is
    /// `nil` if there is only one client region.
    case latency(before: Double, after: Double, region: String?)
    /// The reads per second that reach a store behind caches. `after` is an upper bound.
    case originLoad(store: String, before: Double, after: Double, assumesHitRatio: Bool)
    /// The reads per second that move from replicas to the leader of a store.
    case leaderLoad(store: String, rate: Double)
    /// The operation is no longer available in these regions during a network partition. An empty
    /// list means all regions.
    case partition(regions: [String])
  }

  package let operation: String
  package let kind: Kind
}

extension Analysis {
  /// The cost to each operation of the edits made since `original`.
  package func impacts(since original: Analysis) -> [FixImpact] {
    graph.operations.enumerated().flatMap { index, new -> [FixImpact] in
      guard let position = original.description.operations.position(of: new.name) else { return [] }
      let (before, after) = (original.numbers.operations[position], numbers.operations[index])
      let kinds = [
        after.addedLatency(since: before),
        addedLoad(of: new, since: original.graph.operations[position]),
        after.addedOutage(since: before),
      ]
      return kinds.compactMap { $0.map { FixImpact(operation: new.name, kind: $0) } }
    }
  }

  private func addedLoad(of new: OperationNode, since old: OperationNode) -> FixImpact.Kind? {
    guard let rate = new.value.rate?.value.perSecond,
      let source = new.readStores.first(where: { !$0.isCache })
    else { return nil }
    let movesToLeader =
      new.value.readsFrom?.value == .leader && old.value.readsFrom?.value != .leader
    let caches = old.readStores.filter(\.isCache)
    guard !caches.isEmpty else {
      return movesToLeader && old.readsFromNonLeader
        ? .leaderLoad(store: source.name, rate: rate) : nil
    }
    let before = caches.reduce(rate) { $0 * (1 - graph.defaults.hitRatio(of: $1)) }
    // Halving the TTL at most doubles the cache misses.
    let growth = caches.compactMap { cache -> Double? in
      guard let long = cache.value.cache?.value.timeToLive?.value.inSeconds,
        let short = graph.store(cache.name)?.value.cache?.value.timeToLive?.value.inSeconds,
        short > 0
      else { return nil }
      return long / short
    }
    let after = movesToLeader ? rate : min(rate, before * (growth.max() ?? 1))
    return after > 1.1 * before
      ? .originLoad(
        store: source.name, before: before, after: after,
        assumesHitRatio: caches.contains { $0.value.cache?.value.hitRatio == nil })
      : nil
  }
}

extension OperationNumbers {
  /// Reports an increase only if it exceeds both 10% and 1 ms, the precision of the estimates.
  fileprivate func addedLatency(since old: OperationNumbers) -> FixImpact.Kind? {
    let changes = latencies.compactMap { new in
      old.latencies.first { $0.region == new.region }.map {
        (
          region: new.region, before: $0.milliseconds(atQuantile: 0.99),
          after: new.milliseconds(atQuantile: 0.99)
        )
      }
    }
    guard let worst = changes.max(by: { $0.after - $0.before < $1.after - $1.before }),
      worst.after > max(1.1 * worst.before, worst.before + 1)
    else { return nil }
    return .latency(
      before: worst.before / 1000, after: worst.after / 1000,
      region: changes.count > 1 ? worst.region : nil)
  }

  fileprivate func addedOutage(since old: OperationNumbers) -> FixImpact.Kind? {
    let working = Set(
      old.losses(of: [.link]).filter { $0.outcome.state <= .pauses }.map(\.loss.name))
    let failing = losses(of: [.link]).filter {
      $0.outcome.state == .refuses && working.contains($0.loss.name)
    }.map(\.outcome.refusedIn)
    return failing.isEmpty
      ? nil : .partition(regions: failing.contains([]) ? [] : unique(failing.flatMap(\.self)))
  }
}
