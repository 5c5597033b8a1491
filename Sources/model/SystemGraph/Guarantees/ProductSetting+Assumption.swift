import Knowledge
import SystemModel

extension ProductSetting {
  /// Returns the reason that the setting's value had to be assumed for a store, or `nil` if the
  /// value is specified or is the product's actual default.
  package func assumption(in store: StoreNode) -> String? {
    guard let assumed else { return nil }
    let stated = store.value.settings?.value
    let deciding = assumedUnless.flatMap { store.product?.setting(named: $0) }?.names ?? []
    let isSpecified =
      (names + deciding).contains { stated?[$0] != nil }
      || ReplicasByRegion(self, in: stated) != nil
    return isSpecified ? nil : assumed
  }
}
