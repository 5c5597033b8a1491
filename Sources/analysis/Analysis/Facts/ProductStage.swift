import Consistency
import Expressions
import Knowledge
import Parallel
import SystemModel
import SystemGraph
import FactDefinitions

/// Computes each store's guarantees from its product's profiles, given its settings, version and
/// nodes. Explicit `guarantees` in the spec override them.
///
/// The type is `Sendable` because each thread writes to the records of different stores or
/// operations.
struct ProductStage: @unchecked Sendable {
  let knowledge: KnowledgeBase
  let base: FactBase
  let graph: Graph

  /// Computes every store's guarantees. `overrides` replaces store settings, keyed by store name.
  func run(overrides: [String: [String: String]]) {
    for store in graph.stores {
      store.nodes = nodes(of: store)
      store.record.set("role", .string(store.role.rawValue))
    }
    // `earlyFacts` can read other stores, so compute them for all stores before configuring any.
    inChunks(graph.stores) { $0.fillEarlyFacts($1, Self.earlyFacts) }
    inChunks(graph.stores) { stage, store in
      stage.configure(
        store, as: stage.productConfiguration(of: store), changing: overrides[store.name] ?? [:])
    }
    registerBackingStoreWriters()
    inChunks(operationsWithSettings()) { $0.applyRequestSettings($1) }
  }

  /// Handles stores that persist their data in a backing database, such as workflow engines. An
  /// operation that writes to such a store, or records its progress there, is added to the writers
  /// of the backing database.
  private func registerBackingStoreWriters() {
    for store in graph.stores where store.provided.has(.keepsElsewhere) {
      let recording = graph.operations.filter { operation in
        operation.value.progress?.value == .durable
          && operation.service?.dependsOn.contains { $0 === store } == true
      }
      let behind = store.dependsOn.compactMap { $0 as? StoreNode }
      for database in behind where database.isSourceOfTruth {
        database.writers = unique(database.writers + store.writers + recording)
      }
    }
  }

  /// Runs `work` on each node in parallel. Each call may modify only its own node, and must not
  /// read what the other calls modify.
  private func inChunks<Part: Node>(
    _ nodes: [Part], _ work: @Sendable (ProductStage, Part) -> Void
  ) {
    _ = Chunks.map(nodes, smallest: 2) { part in
      for node in part { work(self, node) }
    }
  }

  /// Computes the facts that the store's product configuration depends on, and returns that
  /// configuration. Returns `nil` if the product is not in the catalog.
  func configuration(of store: StoreNode) -> ProductConfiguration? {
    fillEarlyFacts(store, Self.earlyFacts)
    return productConfiguration(of: store)
  }

  private func productConfiguration(of store: StoreNode) -> ProductConfiguration? {
    store.product.map { product in
      ProductConfiguration(
        product, at: store.record, base.globals,
        settings: store.value.settings?.value,
        version: store.value.version?.value,
        levels: unique((store.readers + store.writers).compactMap { $0.level(at: product) }))
    }
  }

  /// Computes a store's guarantees from its product's configuration, with optional setting changes.
  ///
  /// - Parameter isOther: Whether `configuration` is for a different product than the spec names,
  ///   in which case the spec's explicit `guarantees` are not applied.
  func configure(
    _ store: StoreNode, as configuration: ProductConfiguration?,
    changing changes: [String: String] = [:], isOther: Bool = false
  ) {
    guard let configuration else {
      store.settings = (store.value.settings?.value.entries ?? []).map { ($0.name, $0.text) }
      fillEarlyFacts(store, Self.settingFacts)
      return finish(store)
    }
    let settled = configuration.settle(changing: changes)
    store.settings = settled.settings + configuration.unknown
    store.weakerDefaults = settled.weakerDefaults
    fillEarlyFacts(store, Self.settingFacts)
    store.provided = settled.outcome.facts
    store.decidedBy = settled.outcome.decidedBy
    guard isOther else { return finish(store) }
    separateMirrors(of: store)
    store.scheme = scheme(of: store)
  }

  private func finish(_ store: StoreNode) {
    Mechanism(store: store).apply()
    separateMirrors(of: store)
    store.scheme = scheme(of: store)
  }

  /// Treats the standbys of a broker in other regions as clusters of their own, which mirror the first
  /// one asynchronously.
  private func separateMirrors(of store: StoreNode) {
    let (nodes, home) = (store.nodes.nodes, store.nodes.leader?.region)
    let remote = nodes.filter { $0.place.region != home }
    guard [.queue, .log].contains(store.family), !store.provided.has(.votesInOneRegion),
      !remote.isEmpty, remote.allSatisfy({ $0.role == .standby })
    else { return }
    store.provided[.votesInOneRegion] = "true"
    let copies = min(store.provided.number(.copies) ?? .max, nodes.count - remote.count)
    // A mirror cannot make up for a cluster that has no spare replica.
    let hasSpare = copies > store.count(.writeQuorum) ?? 1
    store.provided[.copies] = "\(hasSpare ? copies * store.nodes.regions.count : copies)"
  }

  /// The nodes of one instance. If the store is deployed per region or zone, the smallest instance
  /// is used.
  private func nodes(of store: StoreNode) -> StoreNodes {
    let all = store.value.replicas.values.flatMap { replica in
      Array(
        repeating: StoreNodes.Node(place: replica.place.value, role: replica.role?.value),
        count: min(max(replica.count?.value ?? 1, 1), 10_000))
    }
    guard let per = store.value.per?.value else {
      let stated = store.product?.settings.lazy.compactMap {
        ReplicasByRegion($0, in: store.value.settings?.value)
      }.first
      return StoreNodes(
        nodes: all, shares: stated?.shares(of: unique(all.map(\.place.region))) ?? [:])
    }
    let groups = all.groups { per == .region ? $0.place.region : $0.place.description }
    return StoreNodes(nodes: groups.min { $0.count < $1.count } ?? [])
  }

  /// The facts that can be computed before product profiles are applied.
  private static let earlyFacts = FactTypes.store.computed.filter { $0.stratum == .products }
  /// The facts in `earlyFacts` that depend on the settings.
  static let settingFacts = earlyFacts.filter {
    StoreFacts.ofSettings.contains(FactTypes.store.fields[$0.place].name)
  }

  private func fillEarlyFacts(
    _ store: StoreNode, _ facts: [Computation<Located<StoreNode>>]
  ) {
    for fact in facts {
      let value = fact.compute(Located(node: store, graph: graph))
      if !value.isUnknown { store.record.values[fact.place] = value }
    }
  }

  func scheme(of store: StoreNode) -> StoreNodes.Scheme {
    let replication = store.provided[.replication]
    let tolerance: StoreNodes.Scheme.Tolerance =
      switch replication {
      case "raft", "paxos": .majority
      case "bft": .byzantine
      case "quorum": .quorum
      default: .leaderBased
      }
    let isMultiWriter = store.provided.has(.multiWriter)
    let copies = store.copies
    let fallback: Int? =
      switch tolerance {
      case .majority, .quorum: store.votingReplicas.map { $0 / 2 + 1 }
      case .byzantine: store.votingReplicas.map { $0 - ($0 - 1) / 3 }
      case .leaderBased: replication == nil ? nil : replication == "sync" ? 2 : 1
      }
    return StoreNodes.Scheme(
      replication: replication, writeQuorum: store.count(.writeQuorum) ?? fallback,
      leastForWrite: store.count(.writeNeeds),
      copies: store.nodes.shares.isEmpty ? store.provided.number(.copies) : copies,
      copiesInRegion: store.provided.number(.quorumCopies),
      placedOver: store.provided.number(.placedOver),
      home: store.provided.has(.votesInOneRegion) || isQuorumNearLeader(store)
        ? store.nodes.leader?.region : nil,
      isAutomatic: isAutomatic(store, tolerance),
      hasLeader: !isMultiWriter && tolerance != .quorum && replication != nil, tolerance: tolerance)
  }

  /// Returns whether the declared quorum covers only the leader's region: its replica count equals
  /// the number of voters there, although other regions have voters too.
  private func isQuorumNearLeader(_ store: StoreNode) -> Bool {
    guard let counted = store.value.guarantees?.quorum?.replicas?.value,
      let leader = store.nodes.nodes.first(where: { $0.role == .leader })
    else { return false }
    let voters = store.nodes.voters
    return voters.count > counted
      && voters.count { $0.place.region == leader.place.region } == counted
  }

  private func isAutomatic(_ store: StoreNode, _ tolerance: StoreNodes.Scheme.Tolerance) -> Bool? {
    if tolerance != .leaderBased { return true }
    switch store.value.failover?.mode?.value {
    case .automatic?: return true
    case .manual?, .never?: return false
    default: break
    }
    return store.provided[.failsOver].map { $0 == "majority" || $0 == "any-replica" }
  }
}
