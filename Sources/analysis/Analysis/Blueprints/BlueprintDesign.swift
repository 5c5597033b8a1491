import Blueprints
import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// One instance of a blueprint (a predefined protocol), with the database that holds its tables.
package struct BlueprintDesign: Sendable {
  /// How well a blueprint's protocol suits a store, best first.
  package enum Fit: Int, Sendable {
    /// The store runs PostgreSQL.
    case tested
    /// The store runs PostgreSQL on several shards.
    case sharded
    /// The store is another relational database.
    case portable
    /// The store lacks the necessary transactions and locks, so an outline replaces the blueprint.
    case outline
  }

  package let instance: BlueprintInstance
  package let fit: Fit
  /// The name of the database, and of its product.
  package let store: String
  package let product: String
  /// All stores that hold the blueprint's tables.
  package let stores: [String]
  package let tested: BlueprintProtocol
  package let text: BlueprintText

  package var name: String { instance.name }

  /// Returns a design for each blueprint use in the spec.
  ///
  /// - Throws: The errors in a blueprint's templates.
  static func all(in facts: FactBase, _ knowledge: KnowledgeBase) throws(DiagnosticError)
    -> [BlueprintDesign]
  {
    var designs: [BlueprintDesign] = []
    for instance in facts.graph.description.instances {
      designs.append(try .init(instance, in: facts, knowledge, after: designs))
    }
    return designs
  }

  private init(
    _ instance: BlueprintInstance, in facts: FactBase, _ knowledge: KnowledgeBase,
    after earlier: [BlueprintDesign]
  ) throws(DiagnosticError) {
    let worst = Self.database(of: instance, in: facts, knowledge)
    let figures =
      worst.map { Self.figures(of: $0.store, for: instance, in: facts) } ?? StoreFigures()
    self.instance = instance
    fit = worst?.fit ?? .tested
    store = figures.name
    product = worst?.store.product?.name ?? "a custom product"
    stores = Self.stores(of: instance, in: facts).map(\.name)
    tested = try BlueprintProtocol(instance, on: figures)
    text = try BlueprintText(
      instance, on: figures, tested, after: earlier.filter { $0.fit != .outline }.map(\.instance))
  }

  /// The least suitable of the stores that hold a blueprint instance's tables.
  package static func database(
    of instance: BlueprintInstance, in facts: FactBase, _ knowledge: KnowledgeBase
  ) -> (
    store: StoreNode, fit: Fit
  )? {
    stores(of: instance, in: facts).map { ($0, fit(of: $0, knowledge)) }
      .max { $0.1.rawValue < $1.1.rawValue }
  }

  private static func stores(of instance: BlueprintInstance, in facts: FactBase) -> [StoreNode] {
    let tables = facts.graph.data.filter {
      $0.tableOwner(in: facts.graph.description) == instance.name
    }
    return unique(tables.compactMap(\.home))
  }

  private static func fit(of store: StoreNode, _ knowledge: KnowledgeBase) -> Fit {
    guard let product = store.product else { return .portable }
    let engine = store.engineSetting
    let archetype = knowledge.archetypes.archetype(of: product.id)
    if knowledge.name("postgresql", covers: product, engine: engine) {
      return archetype?.kind == .shardedSQL || store.partitions?.count.value ?? 1 > 1
        ? .sharded : .tested
    }
    let offering = archetype?.products.first { $0.id == product.id }
    return offering?.term("locks", in: "all") != "none"
      && (product.family == .relational || archetype?.isSQL == true)
      ? .portable : .outline
  }

  private static func figures(
    of store: StoreNode, for instance: BlueprintInstance, in facts: FactBase
  )
    -> StoreFigures
  {
    let graph = facts.graph
    var figures = StoreFigures()
    figures.name = store.name
    if store.commitsAcrossRegions, let leader = store.nodes.leader {
      let others = unique(store.nodes.voters.map(\.place.region)).filter { $0 != leader.region }
      let trips = others.map {
        graph.distances.expected(leader, Place(region: $0)).milliseconds / 1000
      }.sorted()
      figures.degradedLockTime = figures.lockTime + (trips.dropFirst().first ?? trips.first ?? 0)
      figures.lockTime += trips.first ?? 0
    }
    let own = graph.operations.filter { instance.entries["operations", $0.name] != nil }
    figures.failover =
      facts.longestPause(of: own).map { roundTime($0) } ?? graph.defaults.outage
    return figures
  }
}

extension Analysis {
  /// A design for each entry of the spec's `uses`; empty if a blueprint has an error.
  package var blueprints: [BlueprintDesign] {
    (try? storage.results.lazyBlueprints.value.get()) ?? []
  }

  /// The errors in the templates of the spec's blueprints.
  package var blueprintErrors: [Diagnostic] {
    if case .failure(let error) = storage.results.lazyBlueprints.value {
      error.diagnostics
    } else {
      []
    }
  }
}

extension SystemDescription {
  /// The blueprints that the spec could use.
  package var catalog: BlueprintCatalog? { blueprints.expander as? BlueprintCatalog }
  package var instances: [BlueprintInstance] {
    blueprints.expansions.compactMap { $0 as? BlueprintInstance }
  }
}

extension DataNode {
  package var isBlob: Bool { value.dataClass?.value == .blob || value.type?.value == .blob }

  /// The name of the blueprint use that owns the item as a database table; `nil` for blobs and for
  /// items in a store that a blueprint declares.
  package func tableOwner(in spec: SystemDescription) -> String? {
    guard !isBlob, spec.blueprints.owner(of: home?.name ?? "", in: "stores") == nil else {
      return nil
    }
    return spec.blueprints.owner(of: name, in: "data")?.name
  }
}

extension [BlueprintDesign] {
  /// The design that an operation or a data item belongs to.
  package func owning(_ name: String, in section: String = "operations") -> BlueprintDesign? {
    first { $0.instance.entries[section, name] != nil }
  }
}
