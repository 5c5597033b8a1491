import SystemModel

extension OperationNode {
  /// Whether every item that the operation accesses in the store has a home region.
  package func usesOnlyHomedItems(_ store: StoreNode) -> Bool {
    let asked = (reads + writes).filter { item in item.stores.contains { $0 === store } }
    return !asked.isEmpty && asked.allSatisfy { $0.value.home != nil }
  }

  /// The brokers whose acknowledgment the operation waits for before responding, because no relay
  /// publishes its events later.
  package var awaitedBrokers: [StoreNode] {
    // Without a write, there is no stored record from which a relay could publish later.
    let hasNoWrites = writes.isEmpty
    let awaited = zip(publishes, value.publishes.entries).filter {
      [.dualWrite, .transaction, .eventSourcing].contains($1.value.via?.value)
        || hasNoWrites && $1.value.via == nil
    }
    return unique(awaited.compactMap(\.0.store))
  }

  /// The events that the operation publishes along with its writes and that have no `via` field.
  /// The operation is assumed to wait for the brokers of these events.
  package var assumedDualWrites: [(event: String, store: StoreNode)] {
    guard !writes.isEmpty, !publishes.isEmpty else { return [] }
    let written = writtenStores
    return zip(publishes, value.publishes.entries).compactMap { published, stated in
      guard stated.value.via == nil, let store = published.store, !store.places.isEmpty,
        !written.contains(where: { $0 === store })
      else { return nil }
      return (published.event, store)
    }
  }

  /// The reads, calls and writes that are not part of any step.
  package var outsideSteps: (reads: [DataNode], calls: [ServiceNode], writes: [DataNode]) {
    func rest<Item: Node>(_ all: [Item], _ named: [Item]) -> [Item] {
      all.filter { item in !named.contains { $0 === item } }
    }
    return (
      rest(reads, steps.flatMap(\.reads)), rest(calls, steps.flatMap(\.calls)),
      rest(writes, steps.flatMap(\.writes))
    )
  }
}
