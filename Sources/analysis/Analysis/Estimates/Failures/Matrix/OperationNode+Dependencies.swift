import Knowledge
import SystemGraph
import SystemModel

extension OperationNode {
  /// How long the operation waits for a dependency; `Duration.endless` for `call_timeout: none`.
  ///
  /// If a long-running operation has no timeout but heartbeats monitor every service that it calls,
  /// the result is the time to detect a failure.
  var callTimeout: Duration? {
    let stated = value.callTimeout?.value.duration
    guard stated == .endless, isLongRunning, !calls.isEmpty else { return stated }
    return calls.map { service in
      service.watchedBy.map(\.value).filter {
        $0.method?.value == .heartbeat
          && [.evict, .reroute, .failover].contains($0.onSuspect?.value)
      }.compactMap(\.detectionTime).min() ?? .endless
    }.max()
  }

  /// Whether the operation runs continuously from process start, as a subscription does.
  var isLongRunning: Bool {
    if case .schedule = plan.trigger { value.every == nil } else { false }
  }

  /// The time after which the caller or the platform ends the operation.
  var deadline: Duration? {
    [value.timeout?.value, service?.value.maxRunTime?.value].compactMap(\.self).min()
  }

  /// Whether a call times out by the deadline, and early enough to leave time for any fallback.
  var callsEndInTime: Bool {
    guard let callTimeout, let deadline else { return true }
    let continues =
      value.fallback?.value.isPresent == true || !value.optionalDependencies.isEmpty
      || !ignoredComponents.isEmpty
    return continues ? callTimeout < deadline : callTimeout <= deadline
  }

  /// Whether an isolated leader of the store can answer the operation's reads from its own state.
  func readsStaleFromIsolatedLeader(of store: StoreNode) -> Bool {
    guard let guarantees = store.value.guarantees?.value, guarantees.localReads?.value == true
    else { return false }
    return store.scheme.isConsensus && store.nodes.nodes.count != 1
      && readStores.contains(identical: store) && value.readsFrom?.value != .quorum
      && guarantees.boundedClock == nil && store.value.failover?.fencing?.value != .lease
      // A stale read is harmless before a compare-and-set, because the write then fails.
      && !(plan.writeGuard == .compareAndSet && writtenStores.contains(identical: store))
  }
}

extension ComponentNode {
  /// Whether this component stops if `other`, an entry in its `depends_on`, is unavailable. The
  /// only exception is a store that keeps its leader while its coordination store is down.
  func stops(without other: ComponentNode) -> Bool {
    guard let store = self as? StoreNode, (other as? StoreNode)?.role == .coordination else {
      return true
    }
    return !store.provided.has(.keepsLeader)
  }
}
