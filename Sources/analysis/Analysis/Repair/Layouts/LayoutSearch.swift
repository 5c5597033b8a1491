import Knowledge
import SystemGraph
import SystemModel
import YAMLDocument

/// Finds the simplest listed layout with which a store meets its requirements.
struct LayoutSearch {
  /// A layout whose replicas have been assigned to specific zones and regions.
  struct Candidate {
    let layout: ProductLayout
    let replicas: [YAMLValue]
    /// The spec entry that a new store with this layout would have.
    let keys: YAMLValue
    let outcome: LayoutProbe.Outcome
    /// The numbers of regions and zones that the layout needs and the topology lacks.
    let newRegions: Int
    let newZones: Int
    /// The closest combination of regions that the provider offers, if it does not offer the
    /// combination in `regions`.
    let offeredRegions: [String]?

    var regions: [String] { unique(replicas.map(\.place.region)) }
  }

  let store: StoreNode
  let product: Product
  let graph: Graph
  let probe: LayoutProbe
  let layouts: [ProductLayout]
  /// The store's regions, beginning with the leader's, and then the nearest permitted ones.
  private let regions: [String]

  var knowledge: KnowledgeBase { probe.knowledge }

  init?(_ store: StoreNode, in graph: Graph, _ knowledge: KnowledgeBase) {
    guard let product = store.product else { return nil }
    (self.store, self.product, self.graph, probe) = (
      store, product, graph, LayoutProbe(store, knowledge)
    )
    // Offer no layouts for a managed database whose provider is unnamed, because its layouts depend
    // on the provider and not on the engine.
    layouts =
      store.isManaged && !store.isService && product.family == .relational
        && !store.scheme.isConsensus
      ? [] : knowledge.archetypes.layouts(of: product, settings: store.settings)
    let own = unique([store.nodes.leader?.region].compactMap(\.self) + store.nodes.regions)
    let allowed = graph.description.constraints?.value.residency.values.map(\.text) ?? []
    let others = (graph.description.topology?.value.regions.entries ?? []).filter { region in
      let cloud = region.value.provider?.value.split(separator: ":").first.map(String.init)
      return region.value.kind == nil && (allowed.isEmpty || allowed.contains(region.name))
        && (cloud == nil || [nil, cloud].contains(product.platform))
    }.map { region in
      (
        name: region.name,
        distance: own.first.map {
          graph.distances.expected(Place(region: $0), Place(region: region.name)).milliseconds
        } ?? 0
      )
    }
    regions = unique(own + others.sorted { $0.distance < $1.distance }.map(\.name))
  }

  /// The layouts that violate none of `needs`, best first. The criteria are, in order: fewer new
  /// regions, `needs` proven to be met, commits within one region, and automatic failover.
  func candidates(for needs: [LayoutNeed]) -> [Candidate] {
    func rank(_ candidate: Candidate) -> (Int, Int, Int, Int) {
      let layout = candidate.layout
      return (
        candidate.newRegions, candidate.outcome.status <= .metIf ? 0 : 1,
        layout.shape.has(.remoteCommit) ? 1 : 0, layout.isPromotedManually ? 1 : 0
      )
    }
    return layouts.compactMap { place($0, for: needs) }.sorted { rank($0) < rank($1) }
  }

  /// Assigns a layout's replicas to zones and regions. Returns `nil` if the layout violates a need
  /// or lacks a feature that the operations use.
  func place(_ layout: ProductLayout, for needs: [LayoutNeed]) -> Candidate? {
    let shape = layout.shape
    let isRegional = needs.contains { $0.level == .region }
    guard shape.hasValidators || isRegional == (shape.fewestRegions > 1),
      !shape.has(.merges) || store.provided.has(.multiWriter),
      !shape.has(.separate)
        || !store.isSourceOfTruth && needs.allSatisfy({ $0.values[.dataLoss] == nil })
    else { return nil }
    let faults = min(
      needs.compactMap { $0.values[.tolerateFaults].flatMap { Int($0) } }.max() ?? 1, 20)
    let domains = shape.hasValidators ? 4 : 3
    let count = isRegional && shape.hasValidators ? domains : shape.fewestRegions
    let used = Self.padded(
      Array(regions.prefix(isRegional ? max(count, store.nodes.regions.count) : 1)), to: count,
      as: "region-")
    let hasWitness = layout.offering.has(.witness) && shape.has(.remoteCommit)
    for leastZones in [0, domains] {
      let replicas = layout.replicas(
        in: hasWitness ? used.dropLast() : used, witness: hasWitness ? used.last : nil,
        tolerating: faults
      ) {
        zones(of: $0, atLeast: regions.contains($0) ? leastZones : domains)
      }
      let keys = replication(of: layout, tolerating: faults).filled(layout.keys).filled([
        "product": .text(layout.offering.id), "replicas": .list(replicas),
      ])
      let outcome = probe.outcome(of: keys, for: needs)
      guard outcome.provided[.transactions] != "false" || !usesTransactions else { return nil }
      guard outcome.status != .notMet else { continue }
      let added = Set(
        replicas.map(\.place).filter {
          $0.zone != nil && regions.contains($0.region)
            && !zones(of: $0.region).contains($0.description)
        })
      return Candidate(
        layout: layout, replicas: replicas, keys: keys, outcome: outcome,
        newRegions: store.isPlaced ? used.count { !regions.contains($0) } : 0,
        newZones: added.count,
        offeredRegions: hasWitness ? offeredRegions(insteadOf: used, for: layout) : nil
      )
    }
    return nil
  }

  /// Up to two other products that meet the needs: the most similar one, and a second one,
  /// preferably from the store's cloud provider.
  func replacements(for needs: [LayoutNeed]) -> [Candidate] {
    let (catalog, constraints) = (knowledge.archetypes, graph.description.constraints?.value)
    let providers =
      graph.description.topology?.value.regions.compactMap {
        $0.value.provider?.value.split(separator: ":").first.map(String.init)
      } ?? []
    let clouds = Set(
      providers + graph.stores.compactMap { $0.product?.platform }
        + layouts.compactMap(\.offering.platform))
    let interfaces = (product.engine(selectedBy: store.engineSetting) ?? product).interfaces
    let needsService = store.isManaged || constraints?.managedOnly?.value == true
    let ranked = catalog.archetypes.filter { ![.device, .shardedSQL, .engine].contains($0.kind) }
      .flatMap(\.products).compactMap { offering -> (Archetype.Offering, [Int])? in
        guard let other = knowledge.product(id: offering.id), other.id != product.id,
          other.family == product.family,
          (offering.platform ?? other.platform).map(clouds.contains) ?? true,
          !needsService || other.managed != .none && !offering.has(.selfHosted),
          constraints?.forbidden.values.contains(where: { knowledge.name($0, covers: offering) })
            != true
        else { return nil }
        let isCompatible = !interfaces.isDisjoint(
          with: (other.engine(selectedBy: offering.skill) ?? other).interfaces)
        guard
          isCompatible
            || !offering.has(.onRequest) && (offering.skill == nil || !product.declaresInterface)
        else { return nil }
        return (offering, [isCompatible ? 0 : 1, other.platform == nil ? 1 : 0])
      }.sorted { $0.1.lexicographicallyPrecedes($1.1) }
    func first(where isWanted: (Archetype.Offering) -> Bool) -> Candidate? {
      for (offering, _) in ranked where isWanted(offering) {
        for shape in catalog.layouts
        where offering.layouts[shape.id] != nil && !shape.isSingleNode && !shape.has(.homed) {
          guard let found = place(ProductLayout(offering, shape), for: needs),
            found.outcome.status <= .metIf
          else { continue }
          if found.outcome.provided[.conflicts] != "last-writer-wins"
            || store.provided.has(.multiWriter)
          {
            return found
          }
        }
      }
      return nil
    }
    guard let closest = first(where: { _ in true }) else { return [] }
    let native = first {
      $0.id != closest.layout.offering.id && knowledge.product(id: $0.id)?.platform != nil
    }
    return [closest, native ?? first { $0.id != closest.layout.offering.id }].compactMap(\.self)
  }

  /// The replication factor (2f + 1) and acknowledgment count (f + 1) that tolerate f > 1 faults,
  /// if the product has such settings.
  private func replication(of layout: ProductLayout, tolerating faults: Int) -> YAMLValue {
    let entries = [("copies", 2 * faults + 1), ("acknowledgments", faults + 1)].compactMap {
      term, count in
      layout.offering.term(term, in: layout.shape.id).map { YAMLValue.Entry($0, "\(count)") }
    }
    return faults > 1 && !entries.isEmpty ? ["settings": .map(entries)] : [:]
  }

  private func offeredRegions(insteadOf used: [String], for layout: ProductLayout) -> [String]? {
    let codes = used.map { region in
      let provider = graph.description.topology?.value.regions[region]?.value.provider?.value
      return provider?.split(separator: ":").dropFirst().first.map(String.init) ?? region
    }
    let choices = knowledge.product(id: layout.offering.id)?.regionChoices ?? []
    let witnesses = choices.flatMap { $0.witnesses(for: Set(codes.prefix(2))) }
    if codes.dropFirst(2).contains(where: witnesses.contains) { return nil }
    return witnesses.first.map { Array(codes.prefix(2)) + [$0] }
      ?? choices.compactMap { $0.nearest(to: codes) }.first
  }

  private var usesTransactions: Bool {
    store.provided.has(.transactions) && store.isSourceOfTruth
      && store.writers.contains { writer in
        writer.writes.count { $0.stores.contains(identical: store) } > 1
          || writer.publishes.contains { $0.via.value == .outbox }
      }
  }

  /// A region's zones as `region/zone`, beginning with those that the store uses.
  func zones(of region: String, atLeast count: Int = 0) -> [String] {
    let declared = graph.description.topology?.value.regions[region]?.value.zoneNames ?? []
    let names = Self.padded(
      unique(store.places.filter { $0.region == region }.compactMap(\.zone) + declared), to: count,
      as: "zone-")
    return names.isEmpty ? [region] : names.map { "\(region)/\($0)" }
  }

  private static func padded(_ names: [String], to count: Int, as prefix: String) -> [String] {
    Array(unique(names + (0..<count).map { "\(prefix)\($0 + 1)" }).prefix(max(count, names.count)))
  }
}
