import SystemModel
import YAMLDocument

/// The building blocks of a design, from `knowledge/archetypes.yaml`.
package struct ArchetypeCatalog: Sendable {
  /// The rules whose findings call for another product, and so for a migration.
  package internal(set) var replacementRules: [String] = []
  /// For the `product` of a store that the adviser writes, the archetypes to try, in order.
  package internal(set) var implementations: [String: [String]] = [:]
  /// The IDs of the rules whose findings can be fixed with another layout of the same product.
  package internal(set) var layoutRules: [String] = []
  package internal(set) var layouts: [StoreLayout] = []
  package internal(set) var archetypes: [Archetype] = []
  /// The stages of a migration, each with its rollback.
  package internal(set) var migration: [String] = []

  package func archetype(_ id: String) -> Archetype? { archetypes.first { $0.id == id } }
  package func archetype(_ kind: Archetype.Kind) -> Archetype? { archetype(kind.rawValue) }
  package func layout(_ id: String) -> StoreLayout? { layouts.first { $0.id == id } }

  /// The first archetype that lists the product, and so supplies its capacity estimates.
  package func archetype(of product: String) -> Archetype? {
    archetypes.first { $0.covers.contains(product) || $0.products.contains { $0.id == product } }
  }
}

/// A dimension of load. Rates are per second, and sizes are in bytes.
package enum LoadMeasure: String, Sendable, CaseIterable {
  case writes, reads, searches, size
  case freshReads = "fresh_reads"
  case scannedSize = "scanned_size"
  case searchedSize = "searched_size"
  case rowsRead = "rows_read"
  case rowsWritten = "rows_written"
  case writeBytes = "write_bytes"
}

/// How a store is spread over regions.
package struct StoreLayout: Sendable {
  package enum Property: String, Sendable, CaseIterable {
    case localReads = "local-reads"
    case localWrites = "local-writes"
    case remoteCommit = "remote-commit"
    case merges, homed, separate
  }

  package let id: String
  /// A description of the layout, worded to follow a product name.
  package let phrase: String
  package let fewestRegions: Int
  let properties: [Property]

  package var isSingleNode: Bool { id == "single-node" }
  /// Whether the nodes are validators that tolerate Byzantine faults.
  package var hasValidators: Bool { id == "validators" }

  package func has(_ property: Property) -> Bool { properties.contains(property) }
}

/// A kind of store, such as a SQL database or a queue, with conservative capacity estimates and the
/// products that implement it.
package struct Archetype: Sendable {
  /// The archetypes that the code treats specially, by their IDs.
  package enum Kind: String, Sendable {
    case sql, memory, objects, search, columns, log, queue, cdn, device, engine
    case shardedSQL = "sharded-sql"
    case keyValue = "key-value"
  }

  package var kind: Kind? { Kind(rawValue: id) }
  package var isSQL: Bool { id.hasSuffix("sql") }
  /// Whether one node of each shard holds all of its data, and accepts all of its writes.
  package var hasSinglePrimary: Bool { shard[.writes] == nil && envelope[.writes] != nil }

  package struct Offering: Sendable {
    package enum Property: String, Sendable, CaseIterable {
      case serverless, ring
      case selfHosted = "self-hosted"
      /// The configuration is available only as a managed service.
      case rented
      /// The offering is proposed only if the user requires it, names it or lists it among the
      /// team's skills.
      case onRequest = "on-request"
      /// In a quorum across regions, the third region votes but holds no data.
      case witness
      case threePerRegion = "three-per-region"
      /// The replicas in other regions do not vote.
      case remoteLearners = "remote-learners"
    }

    /// A router, coordinator or failover manager that a self-hosted deployment must run.
    package struct Part: Sendable {
      /// The part's product ID, if the part is added to the spec as a store with the role
      /// `coordination`.
      package let product: String?
      package let title: String
      /// The number of extra nodes; 0 if the part runs on the store's or the application's nodes.
      package let nodes: Int
    }

    /// The ID of the product.
    package let id: String
    package let title: String?
    /// The database engine that the product runs, as named in `team.skills`.
    package let skill: String?
    /// The cloud provider that hosts this offering as a managed service. It is set only if the
    /// product itself is also available elsewhere.
    package let platform: String?
    /// The product settings that apply in every layout.
    package let settings: YAMLValue
    /// The vendor's name for each layout.
    let names: [String: String]
    package let sources: [Source]
    package let copies: Int?
    package let shard: [LoadMeasure: Double]
    /// The spec keys to set on the store, in order, for each supported layout.
    package let layouts: [String: [YAMLValue.Entry]]
    /// The additional components to deploy, keyed by layout ID. The key `all` applies to every
    /// layout, and `sharded` to a store with shards.
    package let needs: [String: [Part]]
    /// Instructions for whoever builds the store, keyed like `needs`.
    package let notes: [String: [String]]
    /// Product-specific details, keyed by layout and then by a topic such as `session` or `lag`.
    let terms: [String: [String: String]]
    let properties: [Property]

    /// Whether the offering is a reference algorithm rather than a real product.
    package var isVendorFree: Bool { id == "custom" || StoreKind(rawValue: id) != nil }

    package func has(_ property: Property) -> Bool { properties.contains(property) }

    package func parts(in layout: String, isSharded: Bool) -> [Part] {
      Self.keys(layout, isSharded).flatMap { needs[$0] ?? [] }
    }

    package func term(_ mechanism: String, in layout: String) -> String? {
      Self.keys(layout, false).compactMap { terms[$0]?[mechanism] }.last
    }

    package func notes(in layout: String, isSharded: Bool) -> [String] {
      Self.keys(layout, isSharded).flatMap { notes[$0] ?? [] }
    }

    private static func keys(_ layout: String, _ isSharded: Bool) -> [String] {
      ["all", layout] + (isSharded ? ["sharded"] : [])
    }
  }

  package let id: String
  package let role: String?
  /// The `product` of such a store without a vendor, if it differs from that of its replication option.
  package let storeKind: StoreKind?
  /// The maximum load to plan for the whole store.
  package let envelope: [LoadMeasure: Double]
  /// The maximum load to plan for one shard or node.
  package let shard: [LoadMeasure: Double]
  package let keyWrites: Double?
  let covers: [String]
  package let products: [Offering]
  /// Offerings that are recommended only as upgrades to existing stores, never for new ones.
  package let upgrades: [Offering]
}

extension KnowledgeBase {
  /// The archetype catalog. If several files define one, the last file loaded wins.
  package var archetypes: ArchetypeCatalog { lazyArchetypes?.value ?? ArchetypeCatalog() }

  /// Whether a name in `required`, `forbidden` or `skills` refers to an offering.
  package func name(_ name: String, covers offering: Archetype.Offering) -> Bool {
    product(id: offering.id).map { self.name(name, covers: $0, engine: offering.skill) } ?? false
  }
}
