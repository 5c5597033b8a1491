import Knowledge
import SystemModel

/// Stores that are part of a service's instances, such as process memory or a local disk.
extension StoreNode {
  package var isInProcess: Bool {
    value.unit?.value == .process || product?.has(.inProcess) == true
  }
  package var isLocal: Bool { isInProcess || value.unit?.value == .instance }

  /// Returns the services that each have their own copy of the store. The array is empty if the
  /// store is not local.
  package func owners(in graph: Graph) -> [ServiceNode] {
    guard isLocal else { return [] }
    let locks = guards.map(\.name)
    let holders =
      locks.isEmpty
      ? [] : graph.operations.filter { locks.contains($0.plan.lock.stated?.value.name ?? "") }
    let users = (readers + writers + messaging + holders).compactMap(\.service)
    return unique(users + neededBy.compactMap { $0 as? ServiceNode })
  }

  /// Returns whether two requests can reach different copies of the store, or `nil` if the
  /// service's instances are not specified.
  package func hasSeparateCopies(in graph: Graph) -> Bool? {
    isLocal ? hasSeparateCopies(among: owners(in: graph)) : false
  }

  /// Whether a write and a later read of an item can reach different local copies of the store.
  var splitsItems: Bool {
    isLocal && hasSeparateCopies(among: unique((readers + writers).compactMap(\.service))) == true
  }

  private func hasSeparateCopies(among owners: [ServiceNode]) -> Bool? {
    guard owners.count < 2 else { return true }
    return owners.first.flatMap {
      isInProcess ? $0.value.hasSeveralProcesses : $0.value.hasSeveralInstances
    }
  }
}

extension OperationNode {
  /// Whether a request uses only the memory of the process that handles it.
  package var isInProcess: Bool {
    let reads = plan.reads.flatMap { read in
      read.cache.value?.value.cache?.value.hitRatio?.value.fraction == 1
        ? [read.cache.value!] : read.stores
    }
    let used = reads + writtenStores
    return !used.isEmpty && used.allSatisfy(\.isInProcess) && calls.isEmpty && publishes.isEmpty
  }
}
