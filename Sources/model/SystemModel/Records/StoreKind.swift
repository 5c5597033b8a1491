/// A kind of store, which a spec can name in place of a product. Its guarantees follow from its
/// replication.
package enum StoreKind: String, Sendable, CaseIterable {
  case sql
  case keyValue = "key-value"
  case columnStore = "column-store"
  case cache, queue
  case objectStore = "object-store"

  /// The kind that a `product` names, in any case; `nil` if it names none.
  package init?(named name: String) { self.init(rawValue: Aliases.kebabCased(name)) }

  /// What such a store is, as a noun phrase.
  package var summary: String {
    switch self {
    case .sql: "any relational database, with transactions at read committed"
    case .keyValue: "any store with atomic writes to one key"
    case .columnStore: "any store of compressed columns, which is loaded in batches"
    case .cache: "any in-memory store, which writes nothing to disk"
    case .queue: "any message broker"
    case .objectStore: "any store of files"
    }
  }
}

extension Store {
  package var kind: StoreKind? { product.flatMap { StoreKind(named: $0.value) } }

  /// The `product`, unless it is only a kind of store.
  package var vendorProduct: Stated<String>? { kind == nil ? product : nil }
}
