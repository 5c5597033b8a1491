import Knowledge
import SystemModel

extension StoreNode {
  /// The archetype that supplies the store's planning figures; `nil` if none is known to apply.
  package func archetype(in catalog: ArchetypeCatalog) -> Archetype? {
    if let product { return catalog.archetype(of: product.id) }
    switch kind {
    case .sql?: return catalog.archetype(.sql)
    case .keyValue?: return catalog.archetype(role == .searchIndex ? .search : .keyValue)
    case .columnStore?: return catalog.archetype(.columns)
    case .cache?: return catalog.archetype(.memory)
    case .queue?: return catalog.archetype(.log)
    case .objectStore?: return catalog.archetype(.objects)
    // A custom store can be built in any way, so it gets the figures of the fastest design.
    case nil:
      return value.product?.value == "custom" && isSourceOfTruth ? catalog.archetype(.engine) : nil
    }
  }

  /// Whether a request is served from memory, without a disk.
  package var isInMemory: Bool {
    family == .cache || family == .keyValue && provided[.flush] == "none"
  }
}
