import Knowledge
import SystemModel

extension StoreNode {
  /// Returns the role that follows from the store's product, settings and data.
  func evidentRole(in graph: Graph) -> StoreRole {
    switch family {
    case .queue?: return .broker
    case .object?: return .blob
    case .log? where data.isEmpty: return .broker
    case .coordination? where data.allSatisfy({ $0.value.dataClass?.value == .coordination }):
      return .coordination
    case .keyValue? where data.isEmpty && messaging.isEmpty && !guards.isEmpty:
      return .coordination
    case .cache?
    where kind != nil && data.allSatisfy({ $0.stores.count > 1 || !$0.value.derivedFrom.isEmpty }):
      return .cache
    default: break
    }
    guard messaging.isEmpty else { return .sourceOfTruth }
    if value.cache != nil, !data.contains(where: \.isOnlyRecord) { return .cache }
    guard !data.isEmpty, guards.isEmpty, data.allSatisfy({ $0.canBeRebuilt(in: graph) }) else {
      return .sourceOfTruth
    }
    return product?.family == .search ? .searchIndex : .derived
  }
}

extension DataNode {
  /// Whether the item is the only copy of critical data, such as orders or data with invariants.
  fileprivate var isOnlyRecord: Bool {
    stores.count == 1 && value.derivedFrom.isEmpty
      && (!value.invariants.isEmpty
        || [.money, .inventory, .booking, .order, .auditLog].contains(value.dataClass?.value))
  }

  /// Whether the item is derived, and every source retains its data long enough to rebuild the
  /// item.
  fileprivate func canBeRebuilt(in graph: Graph) -> Bool {
    let lifetime = value.deletedAfter?.value ?? .endless
    return !value.derivedFrom.isEmpty
      && value.derivedFrom.values.allSatisfy { name in
        guard let source = graph.item(name) else {
          return graph.service(name)?.value.legacy?.value != true
        }
        return source.drainer == nil && source.value.deletedAfter?.value ?? .endless >= lifetime
          && source.stores.contains {
            !$0.isInProcess && $0.value.legacy?.value != true && !stores.contains(identical: $0)
          }
      }
  }
}

extension StoreNode {
  /// Whether the store is a broker all of whose events can be sent again from an outbox or a log.
  package var isRefilledByOutbox: Bool {
    let events = messaging.flatMap(\.publishes).filter { $0.store === self }
    return role == .broker && !events.isEmpty && !provided.has(.unconfirmed)
      && events.allSatisfy { [.outbox, .cdc].contains($0.via.value) }
  }
}
