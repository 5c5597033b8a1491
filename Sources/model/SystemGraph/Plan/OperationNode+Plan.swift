import SystemModel

extension OperationNode {
  package var publishes: [OperationPlan.Publication] { plan.publishes }
  package var consumes: [OperationPlan.Consumption] { plan.consumes }

  /// Whether requests trigger the operation, as opposed to events, a poll or a schedule.
  package var isRequest: Bool {
    switch plan.trigger {
    case .request, .webhook: true
    case .message, .schedule, .poll: false
    }
  }

  /// Whether every item that the operation accesses in the store has a home region.
  package func usesOnlyHomedItems(_ store: StoreNode) -> Bool {
    let asked = (reads + writes).filter { $0.stores.contains(identical: store) }
    return !asked.isEmpty && asked.allSatisfy { $0.value.home != nil }
  }

  /// The brokers whose acknowledgment the operation waits for before responding, because no relay
  /// publishes its events later.
  package var awaitedBrokers: [StoreNode] {
    // Without a write, there is no stored record from which a relay could publish later.
    let awaited = publishes.filter {
      $0.via.value.map { $0 != .outbox && $0 != .cdc } ?? writes.isEmpty
    }
    return unique(awaited.compactMap(\.store))
  }

  /// The store in which each run of the operation acquires its lock. It is `nil` for leader
  /// election, because the leader already holds its lease when a run starts.
  package var acquiredLockStore: StoreNode? {
    plan.lock.stated?.value.value.purpose?.value == .mutualExclusion ? neededLockStore : nil
  }

  /// Whether acquiring the lock needs a commit. Native database locks live in the leader's memory.
  package var commitsLock: Bool { plan.lock.value?.value.scope == nil }

  /// The events that are assumed to be dual writes, because the operation also writes data and the
  /// spec does not say how it publishes them (`via`). The operation is assumed to wait for their
  /// brokers.
  package var assumedDualWrites: [(event: String, store: StoreNode)] {
    publishes.compactMap { publication in
      guard !writes.isEmpty, publication.via.value == nil, let store = publication.store,
        store.isPlaced, !writtenStores.contains(identical: store)
      else { return nil }
      return (publication.event, store)
    }
  }
}
