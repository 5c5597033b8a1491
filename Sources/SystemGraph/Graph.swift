import Diagnostics
import Expressions
import Knowledge
import SystemModel

/// The spec with its references resolved, and a record of facts for each element.
///
/// The graph is built once and is read-only afterward. Nodes and records form reference cycles,
/// which the graph breaks when it is deallocated. Code that keeps a node or a record must therefore
/// also keep the graph.
package final class Graph: @unchecked Sendable {
  package let description: SystemDescription
  package let distances: Distances
  package var data: [DataNode] = []
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []
  package var operations: [OperationNode] = []
  package var coordination: [CoordinationNode] = []
  package var detections: [DetectionNode] = []
  package var changes: [ChangeNode] = []
  package var automation: [AutomationNode] = []

  package init(_ description: SystemDescription, distances: Distances) {
    self.description = description
    self.distances = distances
  }

  deinit {
    let sections: [[Node]] = [
      data, stores, services, operations, coordination, detections, changes, automation,
    ]
    for node in sections.joined() { node.unlink() }
  }
}

/// A named element of the spec and its facts.
@usableFromInline
package class Node: @unchecked Sendable {
  package let name: String
  package let span: SourceSpan
  package let record: Expressions.Record

  package init(_ name: String, at span: SourceSpan, _ type: RecordType, section: String) {
    self.name = name
    self.span = span
    record = Expressions.Record(type: type, path: "\(section).\(name)")
  }

  /// A copy of `node` with a different fact record.
  package init(_ node: Node, record: Expressions.Record) {
    name = node.name
    span = node.span
    self.record = record
  }

  /// Drops the references that form cycles.
  func unlink() { record.removeReferences() }
}

/// A node that others can depend on: a store or a service.
@usableFromInline
package class ComponentNode: Node, @unchecked Sendable {
  package var dependsOn: [ComponentNode] = []
  package var recoversWith: [ComponentNode] = []
  package var neededBy: [ComponentNode] = []
  /// The components that need this component in order to recover.
  package var recovers: [ComponentNode] = []
  package var watchedBy: [DetectionNode] = []
  package var changedBy: [ChangeNode] = []
  package var automatedBy: [AutomationNode] = []
  package var places: [Place] { [] }
  package var run: OperationalProfile { OperationalProfile() }
  package var zoneLossStops: Bool? { nil }
  package var regionLossStops: Bool? { nil }
  /// Whether each of several sites has its own instance, so that a site outage affects only that
  /// site's instance.
  package var isDeployedPerSite: Bool { false }

  override init(_ name: String, at span: SourceSpan, _ type: RecordType, section: String) {
    super.init(name, at: span, type, section: section)
  }

  init(_ node: ComponentNode, record: Expressions.Record) {
    dependsOn = node.dependsOn
    recoversWith = node.recoversWith
    neededBy = node.neededBy
    recovers = node.recovers
    watchedBy = node.watchedBy
    changedBy = node.changedBy
    automatedBy = node.automatedBy
    super.init(node, record: record)
  }

  override func unlink() {
    super.unlink()
    (dependsOn, recoversWith, neededBy, recovers) = ([], [], [], [])
    (watchedBy, changedBy, automatedBy) = ([], [], [])
  }
}

@usableFromInline
package final class DataNode: Node, @unchecked Sendable {
  @usableFromInline let entry: Named<DataItem>
  @inlinable package var value: DataItem { _read { yield entry.value } }
  package var stores: [StoreNode] = []
  package var readers: [OperationNode] = []
  package var writers: [OperationNode] = []
  /// Whether each region or zone has its own stores for the item and does not contact the stores of
  /// other sites.
  package var isStoredPerSite: Bool { !stores.isEmpty && stores.allSatisfy { $0.value.per != nil } }
  /// Whether each item has a single write region: its home region, or the only region that writes.
  package var hasSingleWriteRegion: Bool {
    value.home?.value == .perItem || Set(value.writtenIn.values.map(\.region)).count == 1
  }
  /// Whether the spec says that the same item is written in more than one region.
  var isWrittenInSeveralRegions: Bool {
    value.home == nil && Set(value.writtenIn.values.map(\.region)).count > 1
  }
  /// Whether any writer overrides the store's settings.
  package var hasWriterWithOwnSettings = false

  package init(_ entry: Named<DataItem>, _ type: RecordType) {
    self.entry = entry
    super.init(entry.name, at: entry.nameSpan, type, section: "data")
  }

  /// A copy of `item` that uses `store` in place of the store with the same name.
  package init(_ item: DataNode, keptIn store: StoreNode) {
    entry = item.entry
    stores = item.stores.map { $0.name == store.name ? store : $0 }
    readers = item.readers
    writers = item.writers
    hasWriterWithOwnSettings = item.hasWriterWithOwnSettings
    super.init(item, record: item.record)
  }

  override func unlink() {
    super.unlink()
    (readers, writers) = ([], [])
  }
}

package final class ServiceNode: ComponentNode, @unchecked Sendable {
  package let value: Service
  package var operations: [OperationNode] = []
  package var callers: [OperationNode] = []

  package init(_ service: Named<Service>, _ type: RecordType) {
    value = service.value
    super.init(service.name, at: service.nameSpan, type, section: "services")
  }

  override func unlink() {
    super.unlink()
    (operations, callers) = ([], [])
  }

  package override var places: [Place] { value.runsIn.values }
  package override var run: OperationalProfile { value.run }
  package var isExternal: Bool { value.external?.value ?? false }
}

@usableFromInline
package final class StoreNode: ComponentNode, @unchecked Sendable {
  @usableFromInline let entry: Named<Store>
  @inlinable package var value: Store { _read { yield entry.value } }
  package var product: Product?
  /// The store's settings, including defaults, under their documented names.
  package var settings: [(name: String, value: String)] = []
  package var provided = ProvidedFacts()
  /// For each fact, the index of the product profile that last set it.
  package var decidedBy = FactTable<Int>()
  /// The defaults of an older version, if no version is specified and those defaults give weaker
  /// guarantees.
  package var weakerDefaults: WeakerDefaults?
  package var nodes = StoreNodes(nodes: [])
  package var scheme = StoreNodes.Scheme(hasLeader: false, tolerance: .leaderBased)
  package var data: [DataNode] = []
  package var readers: [OperationNode] = []
  package var writers: [OperationNode] = []
  /// The operations that publish to the store or consume from it.
  package var messaging: [OperationNode] = []
  package var guards: [CoordinationNode] = []
  package var coordinatedBy: [CoordinationNode] = []

  package init(_ store: Named<Store>, _ type: RecordType) {
    entry = store
    allPlaces = store.value.replicas.values.map { $0.place.value }
    super.init(store.name, at: store.nameSpan, type, section: "stores")
  }

  /// Creates an unconfigured overlay of `store`, which inherits the store's facts until they are
  /// overridden.
  package convenience init(over store: StoreNode) {
    self.init(linkedLike: store, record: Expressions.Record(over: store.record))
  }

  /// An independent copy that can be modified.
  package convenience init(copying store: StoreNode) {
    self.init(linkedLike: store, record: Expressions.Record(copying: store.record))
    settings = store.settings
    provided = store.provided
    decidedBy = store.decidedBy
    weakerDefaults = store.weakerDefaults
    scheme = store.scheme
  }

  private init(linkedLike store: StoreNode, record: Expressions.Record) {
    entry = store.entry
    allPlaces = store.allPlaces
    product = store.product
    defaultRole = store.defaultRole
    nodes = store.nodes
    data = store.data
    readers = store.readers
    writers = store.writers
    messaging = store.messaging
    guards = store.guards
    coordinatedBy = store.coordinatedBy
    super.init(store, record: record)
  }

  override func unlink() {
    super.unlink()
    (data, readers, writers, messaging) = ([], [], [], [])
    (guards, coordinatedBy) = ([], [])
  }

  package override var places: [Place] { nodes.nodes.map(\.place) }
  /// The locations of all instances, including those of a per-region or per-zone store.
  let allPlaces: [Place]
  package override var run: OperationalProfile { value.run }
  package override var zoneLossStops: Bool? {
    anyLossStopsWrites { place in { $0 == place && !self.spans($0) } }
  }
  package override var regionLossStops: Bool? {
    anyLossStopsWrites { place in { $0.region == place.region } }
  }

  package override var isDeployedPerSite: Bool {
    switch value.per?.value {
    case .region?: Set(allPlaces.map(\.region)).count > 1
    case .zone?: Set(allPlaces).count > 1
    case nil: false
    }
  }

  /// Returns whether any single failure stops writes. The result is `nil` if some failure might
  /// stop writes but no failure is known to do so.
  private func anyLossStopsWrites(_ loss: (Place) -> (Place) -> Bool) -> Bool? {
    guard !nodes.nodes.isEmpty else { return nil }
    var isOpen = false
    for place in nodes.zones {
      switch nodes.writesContinue(without: loss(place), scheme) {
      case false?: return true
      case nil: isOpen = true
      default: break
      }
    }
    return isOpen ? nil : false
  }

  /// The role to assume if the spec gives none; see `ProductStage`.
  package var defaultRole = StoreRole.sourceOfTruth
  package var role: StoreRole { value.role?.value ?? defaultRole }
  /// Returns whether `place` is a region without a zone and the store replicates across that
  /// region's zones.
  package func spans(_ place: Place) -> Bool {
    place.zone == nil && provided[.spansZones] == "true"
  }

  package var isSourceOfTruth: Bool { [.sourceOfTruth, .coordination, .blob].contains(role) }

  /// Whether each region has a leader that accepts writes locally and replicates them
  /// asynchronously.
  package var hasLeaderPerRegion: Bool {
    provided[.multiWriter] == "true" && provided[.replication] == "async"
      && (provided[.spansZones] == "true" || nodes.nodes.count == nodes.regions.count)
  }
}

@usableFromInline
package final class OperationNode: Node, @unchecked Sendable {
  @usableFromInline let entry: Named<Operation>
  @inlinable package var value: Operation { _read { yield entry.value } }
  package var service: ServiceNode?
  package var reads: [DataNode] = []
  package var writes: [DataNode] = []
  package var calls: [ServiceNode] = []
  package var steps: [StepNode] = []
  package var publishes: [(event: String, store: StoreNode?)] = []
  package var consumes: [(event: String, store: StoreNode?)] = []
  /// The regions of the operation's clients, which default to the regions of its service.
  package var clientRegions: [String] = []
  package var floor: Duration?
  /// The stores with the operation's own settings applied, keyed by store name.
  package var effectiveStores: [String: StoreNode] = [:]

  package init(_ entry: Named<Operation>, _ type: RecordType) {
    self.entry = entry
    super.init(entry.name, at: entry.nameSpan, type, section: "operations")
  }

  /// Creates a copy of the operation that uses `store` in place of the store with the same name.
  /// The operation's own settings for that store are dropped.
  package init(_ operation: OperationNode, using store: StoreNode) {
    var copies: [String: DataNode] = [:]
    for item in operation.reads + operation.writes
    where item.stores.contains(where: { $0.name == store.name }) {
      copies[item.name] = DataNode(item, keptIn: store)
    }
    func copied(_ items: [DataNode]) -> [DataNode] { items.map { copies[$0.name] ?? $0 } }
    func copied(_ link: (event: String, store: StoreNode?)) -> (event: String, store: StoreNode?) {
      link.store?.name == store.name ? (link.event, store) : link
    }
    entry = operation.entry
    service = operation.service
    clientRegions = operation.clientRegions
    reads = copied(operation.reads)
    writes = copied(operation.writes)
    calls = operation.calls
    steps = operation.steps.map {
      StepNode($0.value, reads: copied($0.reads), writes: copied($0.writes), calls: $0.calls)
    }
    publishes = operation.publishes.map(copied)
    consumes = operation.consumes.map(copied)
    floor = operation.floor
    effectiveStores = operation.effectiveStores.filter { $0.key != store.name }
    super.init(operation, record: Expressions.Record(copying: operation.record))
  }

  override func unlink() {
    super.unlink()
    effectiveStores = [:]
  }

  /// Whether the operation tolerates a temporary outage of its dependencies: either it is triggered
  /// by queued messages, or its progress is durable and its latency target is at least a minute.
  package var canWait: Bool {
    if !value.consumes.entries.isEmpty, value.from.values.isEmpty { return true }
    guard value.progress?.value == .durable,
      let bound = value.requirements?.value.latency?.value[atLeast: 99]?.value
    else { return false }
    return bound >= .seconds(60)
  }

  /// The store with this operation's own settings applied.
  package func effectiveStore(_ store: StoreNode) -> StoreNode {
    effectiveStores[store.name] ?? store
  }

  /// Returns the stores in which the operation accesses an item. If several stores hold the item,
  /// and either the operation only reads the item or concurrent changes are merged, only the stores
  /// in the operation's own regions are included.
  package func stores(of item: DataNode) -> [StoreNode] {
    guard item.stores.count > 1 else { return item.stores }
    let conflict = item.value.conflict?.value
    let isMerged = conflict == .merge || conflict == .application
    guard isMerged || !writes.contains(where: { $0 === item }),
      let here = service?.places.map(\.region)
    else { return item.stores }
    let near = item.stores.filter { store in
      !store.isSourceOfTruth || store.nodes.regions.contains { here.contains($0) }
    }
    return near.contains(where: \.isSourceOfTruth) ? near : item.stores
  }

  /// The region of the first leader that the operation writes to or reads from.
  package var homeRegion: String? {
    (writtenStores + readStores).first { $0.scheme.hasLeader && $0.value.per == nil }?
      .nodes.leader?.region
  }

  package var readStores: [StoreNode] { stores(of: reads) }
  package var writtenStores: [StoreNode] { stores(of: writes) }
  package var stores: [StoreNode] {
    let read = readStores
    return read + writtenStores.filter { store in !read.contains { $0 === store } }
  }

  private func stores(of items: [DataNode]) -> [StoreNode] {
    unique(items.count == 1 ? stores(of: items[0]) : items.flatMap { stores(of: $0) })
  }
}

package final class StepNode: @unchecked Sendable {
  package let value: Step
  package let reads: [DataNode]
  package let writes: [DataNode]
  package let calls: [ServiceNode]

  package init(_ value: Step, reads: [DataNode], writes: [DataNode], calls: [ServiceNode]) {
    self.value = value
    self.reads = reads
    self.writes = writes
    self.calls = calls
  }

  package var changesState: Bool { !writes.isEmpty || !calls.isEmpty }
  package var mayBeRejected: Bool {
    if let retriable = value.retriable { return !retriable.value }
    return calls.contains(where: \.isExternal)
  }
}

package final class CoordinationNode: Node, @unchecked Sendable {
  package let value: Coordination
  package var store: StoreNode?
  package var protectedStores: [StoreNode] = []
  package var protectedServices: [ServiceNode] = []

  package init(_ item: Named<Coordination>, _ type: RecordType) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: "coordination")
  }
}

package final class DetectionNode: Node, @unchecked Sendable {
  package let value: FailureDetection
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []

  package init(_ item: Named<FailureDetection>, _ type: RecordType) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: "failure_detection")
  }
}

package final class ChangeNode: Node, @unchecked Sendable {
  package let value: Change
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []

  package init(_ item: Named<Change>, _ type: RecordType) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: "changes")
  }
}

package final class AutomationNode: Node, @unchecked Sendable {
  package let value: Automation
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []

  package init(_ item: Named<Automation>, _ type: RecordType) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: "automation")
  }
}

/// Removes duplicates, keeping the first occurrence.
@inlinable
package func unique<Element: AnyObject>(_ items: [Element]) -> [Element] {
  if items.count < 2 { return items }
  if items.count <= 8 {
    // For small arrays, a linear search is faster than a set.
    return items.reduce(into: []) { kept, item in
      if !kept.contains(where: { $0 === item }) { kept.append(item) }
    }
  }
  var seen: Set<ObjectIdentifier> = []
  return items.filter { seen.insert(ObjectIdentifier($0)).inserted }
}

/// Removes duplicates, keeping the first occurrence.
@inlinable
package func unique<Item: Hashable>(_ items: [Item]) -> [Item] {
  if items.count < 2 { return items }
  var seen: Set<Item> = []
  return items.filter { seen.insert($0).inserted }
}
