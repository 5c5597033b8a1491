import YAMLDocument

/// The building blocks of a design, from `knowledge/archetypes.yaml`.
package struct ArchetypeCatalog: Sendable {
  /// A technique that can be new to a team.
  package struct Technique: Sendable {
    /// The IDs of the options that use it.
    package let options: [String]
    package let names: [String]
    package let learningTopic: String
    package let simpler: String
  }

  /// The rules whose findings only another product can close.
  package internal(set) var replacementRules: [String] = []
  /// The rules whose findings another layout of the same product can close.
  package internal(set) var layoutRules: [String] = []
  package internal(set) var layouts: [StoreLayout] = []
  package internal(set) var archetypes: [Archetype] = []
  /// The stages of a migration, each with its rollback.
  package internal(set) var migration: [String] = []
  package internal(set) var techniques: [Technique] = []

  package func archetype(_ id: String) -> Archetype? { archetypes.first { $0.id == id } }
  package func archetype(_ kind: Archetype.Kind) -> Archetype? { archetype(kind.rawValue) }
  package func layout(_ id: String) -> StoreLayout? { layouts.first { $0.id == id } }

  /// The first archetype whose planning figures apply to a product.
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
  /// A phrase that follows the name of a product.
  package let phrase: String
  package let fewestRegions: Int
  /// The time to recover from the loss of a region, or `nil` if the layout does not.
  package let failoverSeconds: Double?
  let properties: [Property]
  /// The IDs of the other layouts in which a product gives at least the same guarantees.
  package let substitutes: [String]

  package var isSingleNode: Bool { id == "single-node" }
  /// Whether the nodes are validators that tolerate Byzantine faults.
  package var hasValidators: Bool { id == "validators" }

  package func has(_ property: Property) -> Bool { properties.contains(property) }
}

/// A kind of store, with its planning figures and the products that implement it.
package struct Archetype: Sendable {
  /// The archetypes that the designer treats specially, by their IDs.
  package enum Kind: String, Sendable {
    case sql, memory, objects, search, columns, log, queue, cdn, device, engine
    case shardedSQL = "sharded-sql"
  }

  package var kind: Kind? { Kind(rawValue: id) }
  package var isSQL: Bool { id.hasSuffix("sql") }

  package struct Offering: Sendable {
    package enum Property: String, Sendable, CaseIterable {
      case serverless, ring
      case selfHosted = "self-hosted"
      /// The configuration exists only as a service.
      case rented
      /// Proposed only if the user requires it, names it or lists it among the team's skills.
      case onRequest = "on-request"
      /// In a quorum across regions, the third region votes but holds no data.
      case witness
      case threePerRegion = "three-per-region"
      /// The replicas in other regions do not vote.
      case remoteLearners = "remote-learners"
    }

    /// A router, coordinator or failover manager that a self-hosted deployment must run.
    package struct Part: Sendable {
      /// The ID of a catalog product that appears as its own store, with the role `coordination`.
      package let product: String?
      package let title: String
      /// The number of extra nodes; 0 if the part runs on the store's or the application's nodes.
      package let nodes: Int
    }

    /// The ID of the product.
    package let id: String
    package let title: String?
    /// The engine under whose name a team lists its skill.
    package let skill: String?
    /// The cloud whose service this is, if the product also runs elsewhere.
    package let platform: String?
    /// The settings that all of its layouts share.
    package let settings: YAMLValue
    /// The vendor's name for each layout.
    let names: [String: String]
    package let sources: [Source]
    package let offers: [String]
    package let copies: Int?
    package let leastShards: Int
    package let shard: [LoadMeasure: Double]
    /// The keys of the store in each supported layout, in the order in which they are applied.
    package let layouts: [String: [YAMLValue.Entry]]
    /// The per-request settings of a read from a replica.
    package let staleSettings: [YAMLValue.Entry]
    /// The parts by layout. `all` applies to every layout, and `sharded` to a store with shards.
    package let needs: [String: [Part]]
    /// Instructions for whoever builds the store, keyed like `needs`.
    package let notes: [String: [String]]
    /// The product's own words for a mechanism, by layout and then by mechanism.
    let terms: [String: [String: String]]
    /// The keys that override the default backups.
    package let backups: [YAMLValue.Entry]
    /// The most read replicas that the product allows.
    package let mostReaders: Int?
    let properties: [Property]

    /// Whether it is a reference algorithm, and not a product.
    package var isVendorFree: Bool { id == "custom" }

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
  package let storeName: String
  package let role: String?
  /// The option of the topic `replication` that this kind of store always uses; `nil` if the topic decides.
  package let replication: String?
  /// What such a store is without a product, as a noun phrase.
  package let phrase: String?
  package let offers: [String]
  /// The limits of the whole store.
  package let envelope: [LoadMeasure: Double]
  /// The load of one shard or node.
  package let shard: [LoadMeasure: Double]
  package let keyWrites: Double?
  /// The age of a read from a replica.
  package let staleSeconds: Double
  let covers: [String]
  package let products: [Offering]
  /// Further layouts for stores that exist already. The designer does not propose them.
  package let upgrades: [Offering]
}

extension KnowledgeBase {
  /// The catalog that was loaded last.
  package var archetypes: ArchetypeCatalog { lazyArchetypes?.value ?? ArchetypeCatalog() }

  /// Whether a name in `required`, `forbidden` or `skills` refers to an offering.
  package func name(_ name: String, covers offering: Archetype.Offering) -> Bool {
    product(id: offering.id).map { self.name(name, covers: $0, engine: offering.skill) } ?? false
  }
}
