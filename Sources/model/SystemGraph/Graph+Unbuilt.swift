import SystemModel

extension Graph {
  /// Whether a spec describes a system that has no architecture yet.
  package var isUnbuilt: Bool {
    let stage = description.system.value.stage?.value
    guard stage == .greenfield else {
      let hasStores = stores.contains {
        description.blueprints.owner(of: $0.name, in: "stores") == nil
      }
      return stage != .production && (stage != nil || !hasStores)
        && data.contains(where: \.stores.isEmpty)
    }
    let databases = stores.filter { $0.isSourceOfTruth && !$0.data.isEmpty }
    return data.contains { $0.stores.allSatisfy { $0.isBare && $0.value.vendorProduct == nil } }
      || !databases.isEmpty && databases.allSatisfy(\.isBare)
  }

  /// Whether the spec is unbuilt and declares no steps or guards, so that advice takes the place of fixes.
  package var awaitsProtocols: Bool {
    isUnbuilt && operations.allSatisfy { $0.value.steps.isEmpty && $0.value.guardKind == nil }
  }

  /// The stores that no data item, event, lock or component uses. There are none if the spec has no data.
  package var unusedStores: [StoreNode] {
    data.isEmpty
      ? []
      : stores.filter {
        $0.data.isEmpty && $0.messaging.isEmpty && $0.guards.isEmpty && $0.neededBy.isEmpty
          && $0.dependsOn.isEmpty
      }
  }
}

extension StoreNode {
  /// Whether all of the store's settings are implied by a product name such as `rds-mysql`.
  package var hasOnlyImpliedSettings: Bool {
    value.settings?.value.entries.allSatisfy { $0.nameSpan == $0.span } == true
  }

  /// Whether the spec leaves the store's deployment and configuration open, apart from its product.
  package var isBare: Bool {
    value.replicas.isEmpty && value.guarantees == nil
      && (value.settings == nil || hasOnlyImpliedSettings)
      && value.failover == nil && value.per == nil && !isLocal
  }
}
