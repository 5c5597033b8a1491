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
  private let indirect: IndirectDependencies
  /// The shape index of each store in an operation's `specialUses`, keyed by operation and store.
  private var overridden: [ObjectIdentifier: [ObjectIdentifier: Int]] = [:]
  /// The locations at which each data item is written, for items in a store where any replica
  /// accepts writes.
  private var writtenAt: [ObjectIdentifier: [Place]] = [:]
  /// The dependencies that each service's health check queries.
  private var checked: [ObjectIdentifier: [HealthCheckTarget]] = [:]

  private let hasOneRegion: Bool
  private let defaults: Graph.Defaults

  /// A cache key for the `StoreShape` that an operation sees if it does not override the store's
  /// settings.
  private struct Use: Hashable {
    let store: ObjectIdentifier
    let access: Access
    let isHomed: Bool
  }

  init(_ graph: Graph, _ elections: ElectionModel) {
    indirect = IndirectDependencies(graph)
    defaults = graph.defaults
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
      checked[ObjectIdentifier(service)] = HealthCheckTarget.all(of: service, in: graph)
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

  /// Returns the stores that need a separate `StoreShape` for this operation, because it has its
  /// own settings, a `reads_from` or a write guard, or uses only items with a home region.
  private static func specialUses(by operation: OperationNode) -> [(store: StoreNode, use: Use)] {
    let selectsReplicas = operation.value.readsFrom != nil || operation.plan.writeGuard != nil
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
    var chain = CallChain()
    return route(operation, &chain)
  }

  private func route(_ operation: OperationNode, _ chain: inout CallChain)
    -> (Route, [ComponentNode])
  {
    var (route, nodes) = ownRoute(operation)
    for index in route.calls {
      guard let service = nodes[index] as? ServiceNode else { continue }
      let (handlers, isComplete) = chain.follow(operation, to: service) { handler, chain in
        var (route, nodes) = self.route(handler, &chain)
        let calls = operation.plan.calls.filter { $0.service === service }
        if calls.count == 1, calls[0].fanOut.value == nil {
          route.repeats = calls[0].count(of: handler)
        }
        return (route, nodes)
      }
      // A service's declared latency already includes the time of the operations that handle the
      // call, so add that time only if no latency is declared.
      if service.value.latency == nil {
        if !handlers.isEmpty { route.handlers[index] = handlers.map { $0.0 } }
        if !isComplete || handlers.contains(where: { $0.0.omitsTime }) { route.omitsTime = true }
      }
      guard !route.optional.contains(index) else { continue }
      if !isComplete || handlers.contains(where: { $0.0.needsUnplacedStore }) {
        route.omitsComponents = true
      }
      for (handler, others) in handlers { route.depend(on: handler, of: others, adding: &nodes) }
    }
    route.unplacedStores = Self.unplacedStores(among: nodes)
    if route.duration != nil { route.omitsTime = false }
    return (route, nodes)
  }

  private static func unplacedStores(among nodes: [ComponentNode]) -> [Int] {
    nodes.indices.filter { (nodes[$0] as? StoreNode).map { !$0.isPlaced && !$0.isLocal } ?? false }
  }

  /// Returns the operation's route without the work of the operations that it calls.
  private func ownRoute(_ operation: OperationNode) -> (Route, [ComponentNode]) {
    var route = Route(
      clients: operation.clientRegions, target: operation.value.readsFrom?.value,
      coordination: operation.value.coordinatedBy?.value)
    var nodes: [ComponentNode] = []
    func local(_ node: ComponentNode) -> Int {
      if let index = nodes.firstIndex(where: { $0 === node }) { return index }
      nodes.append(node)
      return nodes.count - 1
    }
    let plan = operation.plan
    route.service = operation.service.map(local)
    route.stages = plan.steps.map {
      Route.Stage($0, of: operation, assuming: defaults, index: local)
    }
    if !operation.isRequest || operation.deferral == nil, let wait = operation.batchWait {
      route.stages.insert(Route.Stage(milliseconds: wait.time.value.inMilliseconds), at: 0)
    }
    if !operation.calls.isEmpty {
      route.fallbackAfterMilliseconds = operation.fallbackAfterMilliseconds
    }
    let optional = operation.dispensableComponents
    func isNeeded(_ node: ComponentNode) -> Bool { !optional.contains(identical: node) }
    let read = operation.readStores
    route.filled = read.filter { PathGuarantee.isDerivedCopy($0, operation) }.map(local)
    route.current = read.filter {
      PathGuarantee.models(of: $0, for: operation)?.implies(.regular) == true
    }.map(local)
    if operation.value.sessionKind?.value == .leader, !operation.value.follows.values.isEmpty {
      for store in read where store.scheme.hasLeader {
        route.leaderReads[local(store)] =
          Access(operation.effectiveStore(store), target: .leader).read.accessProtocol
      }
    }
    if !read.isEmpty { route.origins = operation.origins }
    route.writtenAt = Set(operation.reads.flatMap { writtenAt[ObjectIdentifier($0)] ?? [] })
      .sorted()
    // Publishing to a store that the operation also writes is part of that write, so count it once.
    let written = route.writtenStores
    let assumed = operation.assumedDualWrites.map(\.store)
    route.publishes = unique(operation.awaitedBrokers + assumed).filter(isNeeded).map(local).filter
    {
      !written.contains($0)
    }
    route.locks = operation.neededLockStore.map { [local($0)] } ?? []
    route.acquired = operation.acquiredLockStore.map { [local($0)] } ?? []
    route.commitsLock = !route.acquired.isEmpty && operation.commitsLock
    if plan.lock.value?.value.purpose?.value == .leaderElection {
      route.leaseSeconds = operation.leaseWait?.time.value.inSeconds
    }
    for call in plan.calls where call.service.value.destinations != nil {
      route.endpoints[local(call.service)] = call.fanOut.value
    }
    for alike in plan.calls.groups(by: \.service.name) {
      let share = alike.map { 1 - ($0.hitRatio?.value.fraction ?? 0) }.reduce(0, +)
      if share < 1 { route.callShares[local(alike[0].service)] = share }
    }
    route.consumes = unique(operation.consumes.compactMap(\.store)).map(local)
    route.optional = nodes.indices.filter { !isNeeded(nodes[$0]) }
    let asked = nodes
    let targets = operation.service.flatMap { checked[ObjectIdentifier($0)] } ?? []
    let required = route.neededWrites
    for target in targets {
      let index = local(target.node)
      // Skip a store that the operation must write to. Any failure of that store that fails the
      // health check already stops the operation's writes.
      guard !required.contains(index) else { continue }
      route.probes.append(
        Route.Probe(component: index, failsOverTooSlowly: target.failsOverTooSlowly))
    }
    route.dependencies = indirect.of(operation, probing: targets.map(\.node))
      .filter { !asked.contains(identical: $0) }.map(local)
    let abandoned = nodes.compactMap { $0 as? ServiceNode }
      .filter { $0.value.reconnects?.value == false }
      .flatMap { ($0 === operation.service ? asked : []) + $0.dependsOn }
    route.staleConnections = nodes.indices.filter {
      nodes[$0] is StoreNode && abandoned.contains(identical: nodes[$0])
    }
    route.refilled = route.consumes.filter { (nodes[$0] as? StoreNode)?.isRefilledByOutbox == true }
    route.refilled += nodes.indices.filter {
      (nodes[$0] as? StoreNode)?.isSwept(for: operation) == true
    }
    route.isInProcess = operation.isInProcess
    route.isInMemory = operation.isInMemory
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
    route.unplacedStores = Self.unplacedStores(among: nodes)
    // The latency is only a lower bound if some work is not modeled. For example, a scheduled job
    // usually accesses each store many times.
    route.omitsTime =
      operation.value.every != nil && !operation.stores.isEmpty || route.needsUnplacedStore
      || plan.calls.contains(where: \.fanOut.isAssumed)
      || plan.steps.contains {
        $0.listed?.runTime == nil && ($0.reads + $0.writes).contains(where: \.isBulky)
      }
    return (route, nodes)
  }
}

extension OperationNode {

  /// The total time for all attempts of a call before the operation goes on without it; `nil` if it is
  /// unbounded.
  var fallbackAfterMilliseconds: Double? {
    let limits = [
      value.fallback?.value.isPresent == true ? value.timeout?.value : nil,
      value.callTimeout.flatMap {
        !calls.isEmpty
          && calls.allSatisfy { (optionalComponents + ignoredComponents).contains(identical: $0) }
          ? $0.value.duration : nil
      },
    ]
    guard let timeout = limits.compactMap(\.self).min(), timeout < .endless else { return nil }
    guard let retries = value.retries else { return timeout.inMilliseconds }
    guard let attempts = retries.attempts?.value.count, Double(attempts) < RetryNumbers.endless
    else { return nil }
    return timeout.inMilliseconds * Double(max(attempts, 1))
  }
}

extension OperationPlan.ItemAccess {
  /// Whether the access does far more work than the single-row access that the estimates assume.
  var isBulky: Bool {
    query.value?.isSearch == true || rows.value.map { $0 > 100 } ?? (query.value == .aggregate)
  }
}

extension OperationNode {
  fileprivate var isInMemory: Bool {
    let read = plan.reads.flatMap { read in
      read.cache.value.flatMap { $0.value.cache?.value.hitRatio?.value.fraction == 1 ? [$0] : nil }
        ?? read.stores
    }
    let used = read + writtenStores
    return calls.isEmpty && publishes.isEmpty && !used.isEmpty
      && used.allSatisfy { $0.isInMemory || $0.isInProcess }
  }

  /// Whether an increment in memory returns the value of a read, so that both take one round trip.
  fileprivate func isAnswered(_ read: OperationPlan.ItemAccess, in step: OperationPlan.Step) -> Bool
  {
    read.stores.allSatisfy(\.isInMemory)
      && step.writes.contains {
        $0.item === read.item && [.increment, .decrement].contains($0.update.value)
      }
  }
}

extension Route.Stage {
  fileprivate init(
    _ step: OperationPlan.Step, of operation: OperationNode, assuming defaults: Graph.Defaults,
    index: (ComponentNode) -> Int
  ) {
    self.init(
      reads: unique(step.reads.filter { !operation.isAnswered($0, in: step) }.flatMap(\.stores))
        .map(index),
      calls: step.calls.map { index($0.service) }, writes: step.writtenStores.map(index),
      milliseconds: step.listed?.duration?.value.inMilliseconds)
    func missRatio(_ cache: StoreNode?) -> Double { 1 - (cache.map(defaults.hitRatio(of:)) ?? 0) }
    for read in step.reads {
      for store in read.stores {
        let share = store.isCache ? 1 : missRatio(read.cache.value)
        misses[index(store)] = max(misses[index(store)] ?? 0, share)
        fanOut[index(store)] = operation.plan.readFanOut.value
      }
    }
    for call in step.calls {
      misses[index(call.service)] =
        call.hitRatio.map { 1 - $0.value.fraction } ?? missRatio(call.cache)
      fanOut[index(call.service)] = call.fanOut.stated?.value
      let count = call.handlers.invoked.reduce(0) { $0 + min($1.count.value, 1_000_000) }
      if count > 1, call.fanOut.value == nil,
        operation.plan.calls.count(where: { $0.service === call.service }) == 1
      {
        repeats[index(call.service)] = count
      }
    }
    misses = misses.filter { $0.value < 1 }
  }
}
