import Algorithms
import Diagnostics
import Expressions
import Knowledge
import Parallel
import SystemModel

/// The spec with its references resolved, and a record of facts for each element.
///
/// The graph is built once and is read-only afterward. Nodes and records form reference cycles,
/// which the graph breaks when it is deallocated. Code that keeps a node or a record must therefore
/// also keep the graph.
package final class Graph: @unchecked Sendable {
  /// The values from `defaults.yaml` that the estimates and the budgets share.
  package struct Defaults: Sendable {
    package var hitRatio = 0.9
    /// The bandwidth of one node, in bytes per second.
    package var nodeBandwidth = 3e9
    /// The minimum outage that timeouts and retention periods must cover, in seconds, even if
    /// failover is faster.
    package var outage = 60.0
    /// Typical durations in seconds, for judging whether an unenforced condition is likely to hold.
    package var queryTime = 0.02
    package var messageTime = 0.1
    package var archiveInterval = 60.0

    package init() {}

    package func hitRatio(of cache: StoreNode) -> Double {
      cache.value.cache?.value.hitRatio?.value.fraction ?? hitRatio
    }
  }

  package let description: SystemDescription
  package let distances: Distances
  package let defaults: Defaults
  package var data: [DataNode] = []
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []
  package var operations: [OperationNode] = []
  package var coordination: [CoordinationNode] = []
  package var detections: [DetectionNode] = []
  package var changes: [ChangeNode] = []
  package var automation: [AutomationNode] = []
  package internal(set) var flow = DataFlow()

  package init(_ description: SystemDescription, distances: Distances, defaults: Defaults) {
    self.description = description
    self.defaults = defaults
    self.distances = distances
  }

  package func item(_ name: String) -> DataNode? {
    description.data.position(of: name).map { data[$0] }
  }

  package func store(_ name: String) -> StoreNode? {
    description.stores.position(of: name).map { stores[$0] }
  }

  package func service(_ name: String) -> ServiceNode? {
    description.services.position(of: name).map { services[$0] }
  }

  package func operation(_ name: String) -> OperationNode? {
    description.operations.position(of: name).map { operations[$0] }
  }

  package func lock(_ name: String) -> CoordinationNode? {
    description.coordination.position(of: name).map { coordination[$0] }
  }

  package func items(_ names: [Stated<DataName>]) -> [DataNode] {
    unique(names.compactMap { item($0.value.text) })
  }

  package func services(_ names: [Stated<ServiceName>]) -> [ServiceNode] {
    unique(names.compactMap { service($0.value.text) })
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
  package var isWrittenInSeveralRegions: Bool {
    value.home == nil && Set(value.writtenIn.values.map(\.region)).count > 1
  }
  package internal(set) var edge: EdgeReplication?
  /// The name of an item whose rows reserve this one, and that devices or sites write independently.
  package internal(set) var reservedAtEdgeBy: String?
  /// Whether any writer overrides the store's settings.
  package var hasWriterWithOwnSettings = false
  /// `age` is the item's lag behind the items that it is derived from. `projectionAge` is the lag
  /// of the item's copy in an index or derived store.
  package internal(set) var age = DataAge()
  var projectionAge = DataAge()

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
    (edge, reservedAtEdgeBy) = (item.edge, item.reservedAtEdgeBy)
    hasWriterWithOwnSettings = item.hasWriterWithOwnSettings
    (age, projectionAge) = (item.age, item.projectionAge)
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
  var isReadOnly = Resolved<Bool>.unknown
  /// Whether the service deduplicates requests by their idempotency key.
  package internal(set) var deduplicates = Resolved<Bool>.unknown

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
  private let declaredKind: StoreKind?
  /// The declared guarantees that the store's mechanism rules out, each with the reason.
  package var refuted: [(fact: ProvidedFact, reason: String)] = []
  /// The store's settings, including defaults, under their documented names.
  package var settings: [(name: String, value: String)] = []
  package var provided = ProvidedFacts()
  /// For each fact, the index of the product profile that last set it.
  package var decidedBy = FactTable<Int>()
  /// The defaults of an older version, if no version is specified and those defaults give weaker
  /// guarantees.
  package var weakerDefaults: WeakerDefaults?
  package var nodes = StoreNodes(nodes: [])
  package var scheme = StoreNodes.Scheme(hasLeader: false, tolerance: .leaderBased) {
    didSet { lazyTolerance = Once { [unowned self] in StoreTolerance(self) } }
  }
  private var lazyTolerance: Once<StoreTolerance?>?
  /// The failures that the store tolerates, or `nil` if it has no location.
  package var tolerance: StoreTolerance? { lazyTolerance.map(\.value) ?? StoreTolerance(self) }
  package var data: [DataNode] = []
  package var readers: [OperationNode] = []
  package var writers: [OperationNode] = []
  /// The operations that publish to the store or consume from it.
  package var messaging: [OperationNode] = []
  package var guards: [CoordinationNode] = []
  package var coordinatedBy: [CoordinationNode] = []

  package init(_ store: Named<Store>, _ type: RecordType) {
    entry = store
    declaredKind = store.value.kind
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
    declaredKind = store.declaredKind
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
  package let allPlaces: [Place]
  package override var run: OperationalProfile { value.run }
  package override var zoneLossStops: Bool? {
    tolerance?.zoneLossStops
  }
  package override var regionLossStops: Bool? {
    tolerance?.regionLossStops
  }

  package override var isDeployedPerSite: Bool {
    switch value.per?.value {
    case .region?: Set(allPlaces.map(\.region)).count > 1
    case .zone?: Set(allPlaces).count > 1
    case nil: false
    }
  }

  /// The kind of store, if the spec names one in place of a product.
  package var kind: StoreKind? { product == nil ? declaredKind : nil }

  package var family: ProductFamily? {
    switch kind {
    case .sql?: .relational
    case .keyValue?: .keyValue
    case .columnStore?: .analytics
    case .cache?: .cache
    case .queue?: .queue
    case .objectStore?: .object
    case nil: product?.family
    }
  }

  /// The role to assume if the spec gives none; see `evidentRole(in:)`.
  package var defaultRole = StoreRole.sourceOfTruth
  package var role: StoreRole { value.role?.value ?? defaultRole }
  /// Returns whether `place` is a region without a zone and the store replicates across that
  /// region's zones.
  package func spans(_ place: Place) -> Bool {
    place.zone == nil && provided.has(.spansZones)
  }
  /// Whether the provider hides the store's nodes and spreads them over a region's zones, so that
  /// each location in the spec represents several replicas.
  package var isRegional: Bool { product?.hidesNodes == true && provided.has(.spansZones) }

  package var isSourceOfTruth: Bool { [.sourceOfTruth, .coordination, .blob].contains(role) }

  /// Whether each region has a leader that accepts writes locally and replicates them
  /// asynchronously.
  package var hasLeaderPerRegion: Bool {
    provided.has(.multiWriter) && provided[.replication] == "async"
      && (provided.has(.spansZones) || nodes.nodes.count == nodes.regions.count
        || product == nil && provided[.quorumCopies] != nil)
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
  package internal(set) var plan = OperationPlan()
  /// The stores of the plan's reads, of its writes, and of both.
  package private(set) var readStores: [StoreNode] = []
  package private(set) var writtenStores: [StoreNode] = []
  package private(set) var stores: [StoreNode] = []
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

    entry = operation.entry
    service = operation.service
    clientRegions = operation.clientRegions
    reads = copied(operation.reads)
    writes = copied(operation.writes)
    calls = operation.calls
    floor = operation.floor
    effectiveStores = operation.effectiveStores.filter { $0.key != store.name }
    super.init(operation, record: Expressions.Record(copying: operation.record))
    adopt(operation.plan.using(store, items: copies))
  }

  func adopt(_ plan: OperationPlan) {
    self.plan = plan
    readStores = unique(plan.reads.flatMap(\.stores))
    writtenStores = unique(plan.writes.flatMap(\.stores))
    stores = unique(readStores + writtenStores)
  }

  override func unlink() {
    super.unlink()
    effectiveStores = [:]
    plan = OperationPlan()
  }

  /// Whether the operation tolerates a temporary outage of its dependencies: either it is triggered
  /// by queued messages or rows, or its progress is durable and its latency target is at least a minute.
  package var canWait: Bool {
    if hasShortDeadline { return false }
    if !consumes.isEmpty || value.polls != nil, value.from.values.isEmpty { return true }
    guard value.progress?.value == .durable,
      let bound = plan.requirements.latency?.value[atLeast: 99]?.value
    else { return false }
    return bound >= .seconds(60)
  }

  /// Whether the deadline is under a minute, which is too short to catch up after an outage.
  package var hasShortDeadline: Bool {
    plan.requirements.deadline?.value ?? .endless < .seconds(60)
  }

  /// The store with this operation's own settings applied.
  package func effectiveStore(_ store: StoreNode) -> StoreNode {
    effectiveStores[store.name] ?? store
  }

  /// The region of the first leader that the operation writes to or reads from.
  package var homeRegion: String? {
    (writtenStores + readStores).first { $0.scheme.hasLeader && $0.value.per == nil }?
      .nodes.leader?.region
  }
}

package final class CoordinationNode: Node, @unchecked Sendable {
  package let value: Coordination
  package var store: StoreNode?
  package var protectedStores: [StoreNode] = []
  package var protectedServices: [ServiceNode] = []
  /// Whether two concurrent holders would cause an error, as opposed to only wasting work.
  package var isForCorrectness: Bool {
    [nil, .mutualExclusion, .leaderElection].contains(value.purpose?.value)
  }

  /// Whether the spec requires a single holder, and a pause of this length outlasts the lease.
  package func isOutlasted(by pause: Duration) -> Bool {
    isForCorrectness && value.purpose != nil
      && pause >= value.lease?.value.timeToLive?.value ?? .endless
  }

  package init(_ item: Named<Coordination>, _ type: RecordType) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: "coordination")
  }
}

/// A mechanism that watches or acts on stores and services.
package final class MechanismNode<Spec: Sendable>: Node, @unchecked Sendable {
  package let value: Spec
  package var stores: [StoreNode] = []
  package var services: [ServiceNode] = []

  package init(_ item: Named<Spec>, _ type: RecordType, section: String) {
    value = item.value
    super.init(item.name, at: item.nameSpan, type, section: section)
  }
}

package typealias DetectionNode = MechanismNode<FailureDetection>
package typealias ChangeNode = MechanismNode<Change>
package typealias AutomationNode = MechanismNode<Automation>

/// Removes duplicates, keeping the first occurrence.
@inlinable
package func unique<Element: AnyObject>(_ items: [Element]) -> [Element] {
  items.count < 2 ? items : items.uniqued { ObjectIdentifier($0) }
}

/// Removes duplicates, keeping the first occurrence.
@inlinable
package func unique<Item: Hashable>(_ items: [Item]) -> [Item] {
  items.count < 2 ? items : items.uniqued { $0 }
}

extension Array where Element: AnyObject {
  package func contains(identical element: Element) -> Bool { contains { $0 === element } }
}
