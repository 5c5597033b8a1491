import Budgets
import Knowledge
import SystemGraph
import SystemModel

/// Compares the load of a store with its `tested_load`, or else with the planning figures.
package struct StoreCapacity {
  /// One measure of load, and its limit.
  package struct Usage {
    package let measure: LoadMeasure
    package let demand: Double
    package let limit: Double
    var isTested = false

    package var factor: Double { demand / limit }

    var text: String {
      "\(measure.text(demand)), against \(isTested ? "a tested load" : "a planning figure") of \(measure.amount(limit))"
    }
  }

  /// The multiple of a planning figure at which a load is too high. Below it, the figure may only be
  /// too conservative.
  private static let seriousFactor = 3.0

  private let store: StoreNode
  private let graph: Graph
  private let budgets: BudgetSheet
  private let knowledge: KnowledgeBase
  let archetype: Archetype?

  private var measures: [LoadMeasure: Double] { budgets.loads[store.name]?.measures ?? [:] }
  private var usableShards: Double { budgets.loads[store.name]?.usableShards ?? 1 }
  private var shards: Double { Double(store.partitions?.count.value ?? 1) }
  private var deployments: Double { Double(store.deployments(in: graph.description)) }

  package init(
    _ store: StoreNode, in graph: Graph, _ budgets: BudgetSheet, _ knowledge: KnowledgeBase
  ) {
    (self.store, self.graph, self.budgets, self.knowledge) = (store, graph, budgets, knowledge)
    // Loading the catalog takes time, so do it only for a store with a load.
    let isIdle = budgets.loads[store.name]?.measures.isEmpty != false
    archetype = isIdle ? nil : store.archetype(in: knowledge.archetypes)
  }

  /// The measures that have a limit, fullest first.
  package var usages: [Usage] {
    let stated = store.value.testedLoad?.value
    let tested: [LoadMeasure: Double?] = [
      .writes: stated?.writes?.value.perSecond, .reads: stated?.reads?.value.perSecond,
      .size: stated?.size.map { Double($0.value.bytes) },
    ]
    let demands = demands(keyedBy: shards > 1 && store.kind != nil ? { $0.value.key?.value } : nil)
    let parts = usableShards * Double(store.value.run.cells?.value ?? 1)
    return LoadMeasure.allCases.compactMap { measure -> Usage? in
      guard let demand = demands[measure] else { return nil }
      if let limit = tested[measure] ?? nil {
        let own = measures[measure] ?? demand
        return limit > 0 ? Usage(measure: measure, demand: own, limit: limit, isTested: true) : nil
      }
      // A load test has run the real queries and batches, so it covers the finer measures too.
      guard tested[measure.base] ?? nil == nil else { return nil }
      return planned(measure, parts: parts).map {
        Usage(measure: measure, demand: demand, limit: $0)
      }
    }.sorted { $0.factor > $1.factor }
  }

  /// Whether the store sustains its load; `nil` if only a load test can tell.
  var isSufficient: Bool? {
    let over = usages.filter { $0.factor > 1 + 1e-9 }
    if over.contains(where: { $0.isTested || $0.factor >= Self.seriousFactor }) { return false }
    return over.isEmpty ? true : nil
  }

  /// The measures that are over their limit, or else the fullest one, as a phrase.
  var text: String {
    let all = usages
    guard let first = all.first else { return "" }
    let tenant = !first.isTested && usableShards < Double(store.value.shards?.value ?? 1)
    return ([first] + all.dropFirst().filter { $0.factor > 1 }).map(\.text).joined(
      separator: ", and ")
      + (tenant ? ", because one shard must hold the largest tenant" : "")
  }

  /// The load of one deployment of a store without a product, against the figures of one shard.
  ///
  /// - Parameter key: The shard key of each item.
  package func usagesOfShard(keyedBy key: @escaping (DataNode) -> String?) -> [Usage] {
    let demands = demands(keyedBy: key)
    return LoadMeasure.allCases.compactMap { measure in
      guard let demand = demands[measure], let limit = shardFigure(measure) else { return nil }
      return Usage(
        measure: measure, demand: demand / deployments, limit: limit * readingNodes(measure))
    }.sorted { $0.factor > $1.factor }
  }

  // MARK: Demand

  /// The load by measure. With `key`, a transaction counts once in each shard that it writes.
  private func demands(keyedBy key: ((DataNode) -> String?)?) -> [LoadMeasure: Double] {
    guard !store.isLocal, store.role != .cache || store.kind != nil else { return [:] }
    var demands = measures
    // A cache holds only a part of its data.
    if store.role == .cache { demands = demands.filter { $0.key == .reads } }
    if let key, store.role != .broker, store.role != .cache {
      for writer in unique(store.writers) {
        let keys = Set(writer.writes.filter { $0.home === store }.compactMap(key))
        let runs = budgets.rates[writer.name]?.runs ?? 0
        demands[.writes]? += runs * Double(max(keys.count - 1, 0))
      }
    }
    let (writes, rows) = (demands[.writes] ?? 0, demands[.rowsWritten] ?? 0)
    if rows <= writes { demands[.rowsWritten] = nil }
    // If the catalog has no separate limit on rows written, count every row as one write.
    if rows > writes, archetype?.envelope[.rowsWritten] == nil { demands[.writes] = rows }
    return demands
  }

  // MARK: Planning figures

  private func planned(_ measure: LoadMeasure, parts: Double) -> Double? {
    guard let archetype else { return nil }
    // The capacity of all sites or devices together is unknown without their `count`.
    let regions = store.allRegions.compactMap {
      graph.description.topology?.value.regions[$0]?.value
    }
    if store.value.per != nil, regions.contains(where: { $0.kind != nil && $0.count == nil }) {
      return nil
    }
    guard store.product != nil else {
      let whole = archetype.shard[measure] == nil ? archetype.envelope[measure] : nil
      let sharded = shardFigure(measure).map { $0 * parts }
      guard store.kind != nil || measure == .writes,
        let limit = [whole, sharded].compactMap(\.self).max()
      else { return nil }
      return limit * deployments * readingNodes(measure)
    }
    guard measure != .reads, archetype.role == nil else { return nil }
    let nodes = store.value.replicas.values.reduce(0.0) { $0 + Double($1.count?.value ?? 1) }
    if archetype.hasSinglePrimary {
      // Replicas add capacity for row reads and searches, which need not go to the primary.
      let instances =
        [.rowsRead, .searches].contains(measure) ? max(nodes, deployments) : deployments
      return archetype.envelope[measure].map { $0 * parts * instances }
    }
    if archetype.shard[measure] == nil, let limit = archetype.envelope[measure] { return limit }
    // The capacity of a managed service is unknown, as it adds nodes that the spec does not list.
    guard nodes > 0, store.product?.managed != .only else { return nil }
    let offering = archetype.products.first { $0.id == store.product?.id }
    return (offering?.shard[measure] ?? archetype.shard[measure]).map {
      $0 * parts * max(nodes / 3, 1)
    }
  }

  /// The figure of one shard of a store without a product.
  private func shardFigure(_ measure: LoadMeasure) -> Double? {
    guard let archetype else { return nil }
    guard archetype.kind == .sql else { return archetype.shard[measure] }
    // A shard is planned smaller than a lone primary, because keys are not used evenly. Replicas can
    // take the reads that may lag.
    return archetype.envelope[measure].map {
      knowledge.archetypes.archetype(.shardedSQL)?.shard[measure] ?? $0 / 2
    }
  }

  /// The number of nodes of one shard that share a measure of load.
  private func readingNodes(_ measure: LoadMeasure) -> Double {
    let holders = max(1, Double(store.nodes.holders.count))
    if [.rowsRead, .searches].contains(measure) { return holders }
    let isSpread = !store.scheme.hasLeader || store.readers.contains(where: \.readsFromNonLeader)
    let regions =
      measure == .reads && isSpread && store.value.per == nil ? store.nodes.regions.count : 1
    // If there are more nodes than replicas of an item, they share the data.
    return Double(max(regions, 1)) * max(1, holders / Double(store.copies ?? .max))
  }
}

extension LoadMeasure {
  /// The key of the spec's `tested_load` that this measure falls under: size, writes or reads.
  fileprivate var base: LoadMeasure {
    isSize ? .size : [.writes, .rowsWritten, .writeBytes].contains(self) ? .writes : .reads
  }
}
