import Expressions

/// Something that a design can rely on a product to do.
package enum Capability: String, Sendable, CaseIterable {
  /// Writes go to a single leader that is visible to users and can fail over.
  case leader
  /// A failed leader can be replaced without an operator.
  case failover
  /// A client can keep others from changing an item from its read until its commit.
  case rowLocks = "row_locks"
  /// The store enforces the uniqueness of a field other than the primary key.
  case uniqueConstraints = "unique_constraints"
  /// A locking read also keeps others from inserting a row that it would have found.
  case gapLocks = "gap_locks"
  /// The store rejects a value that violates a declared condition.
  case checkConstraints = "check_constraints"
  /// A read on one replica never returns an older value than an earlier read on another.
  case orderedReplicaReads = "ordered_replica_reads"
  case conditionalWrites = "conditional_writes"
  /// Writes to several items can commit atomically.
  case transactions
  /// A write and the record of its event can commit atomically.
  case outbox
  /// A message that a consumer has not acknowledged can be delivered again.
  case redelivery
  case strongReads = "strong_reads"
  /// The store can survive a region outage. This is derived from the product's layouts, so a
  /// product file declares it only to name a feature that no layout models.
  case regionSurvival = "region_survival"

  /// The product fact that determines whether the capability is offered, if there is one. In that
  /// case, the product's `capabilities` entry supplies only the feature's name.
  package var fact: ProvidedFact? {
    switch self {
    case .conditionalWrites: .compareAndSet
    case .transactions: .transactions
    default: nil
    }
  }
}

/// Whether a store has a capability, and what its product calls it.
package struct StoreCapability: Sendable {
  /// Whether the store has the capability, or `nil` if the catalog does not say.
  package var isOffered: Bool?
  /// The product's name for the capability, in Markdown. If the product lacks the capability, this
  /// is the name of its most similar feature.
  package var name: String?
  package var sources: [Source] = []
  /// The kinds of write that cannot be combined with the capability.
  package var exclusions: [Exclusion] = []
  /// The feature to use instead for the writes in `exclusions`, as a noun phrase.
  package var substitute: String?

  package enum Exclusion: String, Sendable, CaseIterable {
    case conditionalWrite = "conditional-write"
    case counter
  }
}

extension StoreCapability {
  package init(named name: String, sources: [Source]) {
    self.init(isOffered: true, name: name, sources: sources)
  }
}

/// One entry under `capabilities` in a product file.
struct ProductCapability: Sendable {
  let capability: Capability
  let when: Program?
  let value: StoreCapability
}

extension Product {
  /// Whether the product is a managed service with no visible leader, whose provider places the
  /// nodes.
  package var hidesNodes: Bool {
    managed == .only
      && parts.capabilities.first { $0.capability == .leader }
        .map { $0.when == nil && $0.value.isOffered == false } == true
  }

  /// Looks up a capability in the first `capabilities` entry whose condition holds for the store.
  /// If there is no such entry, `isOffered` is `nil`.
  ///
  /// - Parameter settings: The effective settings, by documented name.
  package func capability(
    _ capability: Capability, of store: Record, settings: [(name: String, value: String)]
  ) -> StoreCapability {
    for entry in parts.capabilities where entry.capability == capability {
      switch entry.when?.evaluate(bindings(of: store, settings: settings)) {
      case nil, .bool(true)?: return entry.value
      case .bool(false)?: continue
      default: return StoreCapability()
      }
    }
    return StoreCapability()
  }
}
