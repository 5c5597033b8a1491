import Knowledge
import SystemGraph
import SystemModel

extension StoreInputs {
  /// The interval between a ledger's blocks.
  package var blockInterval: InputDuration? {
    provided(.blockInterval, at: "stores.\(name).settings")
  }

  /// Whether the product's Byzantine protocol belongs to the PBFT family.
  package var offersPBFT: Bool { node.provided.has(.offersPBFT) }

  /// The one region whose replicas acknowledge a commit, if the replicas in all other regions are
  /// asynchronous.
  package var votingRegion: String? { node.scheme.home }

  /// Whether the store is known to have no backups outside its region.
  package var losesBackupsWithRegion: Bool { node.hasBackups(outside: .region) == false }

  /// Whether the store is a managed service with replicas in zones that the spec does not list.
  package var replicatesInternally: Bool {
    let isHidden = node.provided.has(.keepsRemoteCopy) || node.provided.has(.spansZones)
    return isHidden && (nodes.count == 1 || writeQuorum == 1 && replication == "sync")
  }

  /// Whether a primary with one standby can resume writes after either node is lost.
  package var replacesStandby: Bool {
    node.time(.standbyWait).map { $0 < .seconds(3600) } ?? (node.product?.managed == .only)
  }

  /// Whether the spec allows a failover to another region.
  package var failsOverAcrossRegions: Bool { node.value.failover?.value.crossesRegions == true }

  /// Whether the spec rules out a failover to another region.
  package var staysInRegion: Bool { node.value.failover?.value.crossesRegions == false }

  /// The time to promote a replica in another region, or `nil` if the store has no separate
  /// cross-region failover. The product's own failover time is not used, because it does not apply
  /// to a standby region.
  package var regionFailover: InputDuration? {
    let shape = StoreShape(node, isHomed: false)
    let hasStandbyRegion = shape.scheme.home != nil && !isElected
    guard !staysInRegion, hasStandbyRegion || node.value.failover?.regionMode?.value == .manual
    else { return nil }
    return (shape.regionMode == .automatic ? statedFailover : nil)
      ?? inputs.value(nil, at: "--set failover", else: .manualFailover)
  }

  /// Whether the store is known to lack the interactive transactions that two-phase commit needs.
  package var cannotPrepare: Bool {
    node.provided.has(.oneRequestTransactions)
      || node.provided[.transactions] != nil && !node.provided.has(.transactions)
  }

  /// The store's importance when replication protocols are compared, from 0 (highest: a source of
  /// truth with invariants) to 6 (lowest: a local store).
  package var rank: Int {
    if node.isLocal { return 6 }
    switch node.role {
    case .sourceOfTruth where node.writers.isEmpty: return 3
    case .sourceOfTruth:
      let items = node.writers.lazy.flatMap(\.writes).filter { !$0.value.invariants.values.isEmpty }
      return items.contains { $0.stores.contains { $0.name == name } } ? 0 : 1
    case .broker, .coordination: return 2
    case .blob: return 4
    default: return 5
    }
  }

  /// Whether the store is a shared database, broker or coordination store.
  package var isMain: Bool { rank <= 3 }
}

extension OperationInputs {
  /// The largest failure that the operation must survive.
  package var survives: SystemModel.Loss? { node.plan.requirements.survive?.value }
  package var recoveryMilliseconds: Double? {
    node.plan.requirements.recoveryTime?.value.inMilliseconds
  }
  /// Whether the spec says how long the operation or one of its steps takes.
  package var hasDuration: Bool {
    node.value.duration != nil || node.plan.steps.contains { $0.listed?.duration != nil }
  }
  package var orderingSource: OrderingSource? { node.value.orderingBy?.value }
  /// The number of processes that run the operation.
  package var instances: Int {
    node.service?.value.instances?.value ?? max(servicePlaces.count, clientRegions.count)
  }

  /// Whether every data item that the operation uses in `store` has its leader in the region of
  /// that item's users.
  package func isHomed(in store: StoreInputs) -> Bool {
    StoreShape(store.node, isHomed: node.usesOnlyHomedItems(store.node)).isHomed
  }

  /// Whether concurrent writes are merged for every item that the operation writes to the store.
  package func mergesWrites(in store: StoreInputs) -> Bool {
    let items = node.writes.filter { $0.stores.contains { $0.name == store.name } }
    return !items.isEmpty
      && items.allSatisfy { [.merge, .application].contains($0.value.conflict?.value) }
  }
}

/// The simulation inputs for a data item.
package struct DataInputs: Sendable {
  let node: DataNode
  let inputs: SimulationInputs

  package var name: String { node.name }
  package var type: DataType? { node.value.type?.value }
  package var timestamps: TimestampSource? { node.value.timestamps?.value }
  /// Whether the item uses escrow: a quantity is split so that each replica spends only its share.
  package var isEscrowed: Bool { node.value.escrow?.value == true }
  package var onlyGrows: Bool { node.onlyGrows }

  /// How concurrent writes are resolved, or `nil` if the spec does not say and its stores have one
  /// writer per item.
  package var conflict: ConflictHandling? {
    if let stated = node.value.conflict?.value { return stated }
    let stores = node.stores.map { StoreInputs(node: $0, inputs: inputs) }
    guard !node.hasSingleWriteRegion, node.value.writtenIn.values.count > 1,
      let store = stores.first(where: \.isMultiWriter)
    else { return nil }
    return store.keepsSiblings ? .application : .lastWriterWins
  }

  /// The number of replicas that accept writes independently: one per writing region, and at least
  /// two.
  package var writingReplicas: Int {
    let stated = node.value.writtenIn.values
    let places = stated.isEmpty ? node.writers.flatMap(\.origins) : stated
    return max(2, Set(places.map(\.region)).count)
  }

  /// The number of nodes in the item's first store.
  package var storeNodes: Int { node.stores.first?.nodes.nodes.count ?? 0 }
}

extension SimulationInputs {
  /// The assumed lag of asynchronous replication.
  package var lag: InputDuration { value(nil, at: "--set lag", else: .lag) }
  package var data: [DataInputs] { graph.data.map { DataInputs(node: $0, inputs: self) } }
}
