import Budgets
import FactDefinitions
import Knowledge
import Parallel
import Quantities
import SystemGraph
import SystemModel

/// A table of the distinct component shapes in a spec. A shape consists of the properties that
/// affect estimates.
struct ShapeTable: Sendable {
  private(set) var shapes: [ComponentShape] = []
  private var indices: [ComponentShape: Int] = [:]
  private var known: [ObjectIdentifier: Int] = [:]
  private var dependencies: [ObjectIdentifier: [ComponentNode]] = [:]
  /// The shapes of stores that an operation accesses in a non-default way, keyed by operation and
  /// store.
  private var overridden: [ObjectIdentifier: [ObjectIdentifier: Int]] = [:]
  /// The locations at which each data item is written, for items in a store where any replica
  /// accepts writes.
  private var writtenAt: [ObjectIdentifier: [Place]] = [:]
  /// The stores that hold the locks that each operation acquires.
  private var locks: [ObjectIdentifier: [StoreNode]] = [:]
  /// The dependencies that each service's health check queries.
  private var checked: [ObjectIdentifier: [HealthCheckTarget]] = [:]
  private let callRoutes: CallRoutes
  private let hasOneRegion: Bool

  /// The inputs that determine a store's shape for an operation that does not override the store's
  /// settings.
  private struct Use: Hashable {
    let store: ObjectIdentifier
    let access: Access
    let isHomed: Bool
  }

  init(_ graph: Graph, _ elections: ElectionModel) {
    callRoutes = CallRoutes(graph)
    hasOneRegion = graph.description.topology?.regions.entries.count == 1
    var seconds: [ObjectIdentifier: Double] = [:]
    for store in graph.stores {
      let id = ObjectIdentifier(store)
      seconds[id] = elections.interruptionSeconds(of: store)
      known[id] = intern(.store(StoreShape(store, electionSeconds: seconds[id])))
    }
    for item in graph.data where item.stores.contains(where: { !$0.scheme.hasLeader }) {
      writtenAt[ObjectIdentifier(item)] = Set(item.writers.flatMap(\.origins)).sorted()
    }
    for service in graph.services {
      known[ObjectIdentifier(service)] = intern(.service(ServiceShape(service)))
      checked[ObjectIdentifier(service)] = HealthCheckTarget.all(of: service)
    }
    for node in graph.stores as [ComponentNode] + graph.services where !node.dependsOn.isEmpty {
      dependencies[ObjectIdentifier(node)] = ComponentFacts.reach(node, \.dependsOn)
    }
    for lock in graph.coordination where lock.value.purpose?.value == .mutualExclusion {
      guard let store = lock.store else { continue }
      // If several operations write to the protected store, the spec does not show which of them
      // acquire the lock.
      for protected in lock.protectedStores where protected.writers.count == 1 {
        locks[ObjectIdentifier(protected.writers[0]), default: []].append(store)
      }
    }
    let uses = Chunks.map(graph.operations) { $0.map(Self.specialUses) }.flatMap(\.self)
    var used: [Use: Int] = [:]
    for (operation, uses) in zip(graph.operations, uses) {
      for (store, use) in uses {
        let id = ObjectIdentifier(store)
        let index =
          used[use]
          ?? intern(
            .store(
              StoreShape(
                operation.effectiveStore(store), access: use.access, electionSeconds: seconds[id],
                isHomed: use.isHomed)))
        used[use] = index
        overridden[ObjectIdentifier(operation), default: [:]][id] = index
      }
    }
  }

  /// The stores that the operation accesses in a non-default way.
  private static func specialUses(by operation: OperationNode) -> [(store: StoreNode, use: Use)] {
    let selectsReplicas = operation.value.readsFrom != nil || operation.value.guard != nil
    return unique(operation.stores + operation.publishes.compactMap(\.store)).compactMap { store in
      let (own, isHomed) = (operation.effectiveStore(store), operation.usesOnlyHomedItems(store))
      guard own !== store || isHomed || selectsReplicas else { return nil }
      return (
        store,
        Use(store: ObjectIdentifier(own), access: operation.access(to: store), isHomed: isHomed)
      )
    }
  }

  private mutating func intern(_ shape: ComponentShape) -> Int {
    if let index = indices[shape] { return index }
    indices[shape] = shapes.count
    shapes.append(shape)
    return shapes.count - 1
  }

  /// The operation's route, and its components in route order.
  func route(_ operation: OperationNode) -> (Route, [ComponentNode]) {
    var chain = CallChain(callRoutes)
    return route(operation, &chain)
  }

  private func route(_ operation: OperationNode, _ chain: inout CallChain)
    -> (Route, [ComponentNode])
  {
    var (route, nodes) = ownRoute(operation)
    for index in route.calls {
      guard let service = nodes[index] as? ServiceNode else { continue }
      let (handlers, isComplete) = chain.follow(operation, to: service) { self.route($0, &$1) }
      // A specified latency already covers the service's entire response time.
      if service.value.latency == nil {
        if !handlers.isEmpty { route.handlers[index] = handlers.map { $0.0 } }
        if !isComplete || handlers.contains(where: { $0.0.omitsTime }) { route.omitsTime = true }
      }
      guard !route.hasFallback else { continue }
      if !isComplete || handlers.contains(where: { hasUnplacedStore($0.0) }) {
        route.omitsComponents = true
      }
      for (handler, others) in handlers { route.depend(on: handler, of: others, adding: &nodes) }
    }
    if route.duration != nil { route.omitsTime = false }
    return (route, nodes)
  }

  private func hasUnplacedStore(_ route: Route) -> Bool {
    (route.neededReads + route.neededWrites).contains { index in
      guard case .store(let shape) = shapes[route.components[index]] else { return false }
      return shape.nodes.isEmpty
    }
  }

  /// Returns the operation's route without the work of the operations that it calls.
  private func ownRoute(_ operation: OperationNode) -> (Route, [ComponentNode]) {
    var route = Route(
      clients: operation.clientRegions, target: operation.value.readsFrom?.value,
      coordination: operation.value.coordinatedBy?.value,
      hasFallback: operation.value.fallback?.value.isPresent ?? false || operation.canWait)
    var nodes: [ComponentNode] = []
    func local(_ node: ComponentNode) -> Int {
      if let index = nodes.firstIndex(where: { $0 === node }) { return index }
      nodes.append(node)
      return nodes.count - 1
    }
    func sources(_ data: [DataNode]) -> [Int] {
      unique(data.flatMap { operation.storesRead(for: $0) }).map(local)
    }
    func destinations(_ data: [DataNode]) -> [Int] {
      unique(data.flatMap { operation.storesWritten(for: $0) }).map(local)
    }
    route.service = operation.service.map(local)
    let rest = operation.outsideSteps
    let copied = operation.writes.filter { !operation.copyTargets(of: $0).isEmpty }
    if operation.steps.isEmpty || !rest.reads.isEmpty || !rest.calls.isEmpty || !rest.writes.isEmpty
      || !copied.isEmpty
    {
      route.stages = [
        Route.Stage(
          reads: sources(rest.reads + copied), calls: rest.calls.map(local),
          writes: destinations(rest.writes))
      ]
    }
    route.stages += operation.steps.map { step in
      Route.Stage(
        reads: sources(step.reads), calls: step.calls.map(local), writes: destinations(step.writes),
        milliseconds: step.value.duration?.value.inMilliseconds)
    }
    if !operation.calls.isEmpty {
      route.fallbackAfterMilliseconds = operation.fallbackAfterMilliseconds
    }
    let copies = copied.flatMap { operation.copyTargets(of: $0) }
    route.optional = operation.stores.filter { store in
      // The store is optional if every item in it also has a source of truth.
      !store.isSourceOfTruth && store.role != .broker && !copies.contains(where: { $0 === store })
        && (operation.reads + operation.writes).allSatisfy { item in
          !item.stores.contains { $0 === store } || item.stores.contains(where: \.isSourceOfTruth)
        }
    }.map(local)
    let read = unique((operation.reads + copied).flatMap { operation.storesRead(for: $0) })
    route.filled = read.filter { PathGuarantee.isDerivedCopy($0, operation) }.map(local)
    route.current = read.filter {
      PathGuarantee.models(of: $0, for: operation)?.implies(.regular) == true
    }.map(local)
    if !read.isEmpty { route.origins = operation.origins }
    route.writtenAt = Set(operation.reads.flatMap { writtenAt[ObjectIdentifier($0)] ?? [] })
      .sorted()
    // An event published to a store that the operation writes is part of that write.
    let written = route.writtenStores
    let assumed = operation.assumedDualWrites.map(\.store)
    route.publishes = unique(operation.awaitedBrokers + assumed).map(local).filter {
      !written.contains($0)
    }
    route.isPublishingAssumed = !assumed.isEmpty
    route.locks = (locks[ObjectIdentifier(operation)] ?? []).map(local)
    route.consumes = unique(operation.consumes.compactMap(\.store)).map(local)
    let asked = nodes
    let targets = operation.service.flatMap { checked[ObjectIdentifier($0)] } ?? []
    let required = route.neededWrites
    for target in targets {
      let index = local(target.node)
      // A write needs everything that the health check needs.
      guard !required.contains(index) else { continue }
      route.probes.append(
        Route.Probe(component: index, failsOverTooSlowly: target.failsOverTooSlowly))
    }
    // A read that any replica can serve does not depend on a coordination service that only elects
    // the store's leader, unless a health check queries the store.
    let changed = operation.writes.flatMap { operation.storesWritten(for: $0) }
    let managers = read.filter { store in
      !store.dependsOn.isEmpty && !changed.contains { $0 === store }
        && !targets.contains { $0.node === store }
        && operation.access(to: store).read.isSentToReplica
    }.flatMap(\.dependsOn).filter { ($0 as? StoreNode)?.role == .coordination }
    for node in asked {
      for need in dependencies[ObjectIdentifier(node)] ?? []
      where !asked.contains(where: { $0 === need }) && !managers.contains(where: { $0 === need }) {
        let index = local(need)
        if !route.dependencies.contains(index) { route.dependencies.append(index) }
      }
    }
    route.relayed = unique(operation.publishes.compactMap(\.store)).map(local).filter {
      !written.contains($0) && !route.publishes.contains($0)
    }
    let own = overridden[ObjectIdentifier(operation)]
    route.components = nodes.map { own?[ObjectIdentifier($0)] ?? known[ObjectIdentifier($0)] ?? 0 }
    if hasOneRegion {
      let components = route.components
      route.regionalStores = components.indices.filter { index in
        guard case .store(let shape) = shapes[components[index]] else { return false }
        return shape.nodes.isEmpty && shape.isManagedService && shape.keepsRemoteCopy
          && (nodes[index] as? StoreNode)?.product?.has(.maySpanRegions) != true
      }
    }
    if let time = operation.value.duration?.value, operation.value.durationPer?.value != .batch {
      route.duration =
        time.percentiles.delayModel
        ?? time.longest.map { .constant(milliseconds: $0.inMilliseconds) }
    }
    // A scheduled job usually accesses each store many times, not just once.
    route.omitsTime =
      operation.value.every != nil && !operation.stores.isEmpty || hasUnplacedStore(route)
    return (route, nodes)
  }
}

extension OperationNode {
  /// Returns the derived stores that the operation copies an item to. An operation copies an item
  /// from its source of truth if it polls the item with a cursor and writes it.
  fileprivate func copyTargets(of item: DataNode) -> [StoreNode] {
    guard let polls = value.polls?.value, polls.cursor != nil, polls.data.value.text == item.name,
      writes.contains(where: { $0 === item }), item.stores.contains(where: \.isSourceOfTruth)
    else { return [] }
    return stores(of: item).filter { $0.role == .derived || $0.role == .searchIndex }
  }

  fileprivate func storesRead(for item: DataNode) -> [StoreNode] {
    let copies = copyTargets(of: item)
    return stores(of: item).filter { store in !copies.contains { $0 === store } }
  }

  fileprivate func storesWritten(for item: DataNode) -> [StoreNode] {
    let copies = copyTargets(of: item)
    return copies.isEmpty ? stores(of: item) : copies
  }

  /// The total time for all attempts of a call before the fallback is used; `nil` if it is
  /// unbounded.
  fileprivate var fallbackAfterMilliseconds: Double? {
    guard value.fallback?.value.isPresent == true, let timeout = value.timeout?.value else {
      return nil
    }
    guard let retries = value.retries else { return timeout.inMilliseconds }
    guard let attempts = retries.attempts?.value.count, Double(attempts) < RetryNumbers.endless
    else { return nil }
    return timeout.inMilliseconds * Double(max(attempts, 1))
  }
}
