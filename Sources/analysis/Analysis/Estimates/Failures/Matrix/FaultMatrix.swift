import Budgets
import Parallel
import SystemGraph
import SystemModel

/// What happens to each operation when a whole store or service goes down, hangs or loses contact
/// with its leader. `SurvivalModel` covers the failures of nodes, zones and links.
///
/// The matrix is sparse, and each row is computed on request.
package struct FaultMatrix: Sendable {
  let graph: Graph
  let assumed: AssumedValues
  /// The edges along which faults spread. They are built when the first row is requested.
  let edges: Once<FaultEdges>
  /// For each service with a known worker count, the dependencies whose hang can block every
  /// worker.
  let workerLimits: [ObjectIdentifier: [ObjectIdentifier: WorkerLimit]]
  private let elections: ElectionModel

  init(graph: Graph, assumed: AssumedValues, budgets: BudgetSheet) {
    (self.graph, self.assumed) = (graph, assumed)
    edges = Once { FaultEdges(graph) }
    workerLimits = Dictionary(
      uniqueKeysWithValues: budgets.workerPools.map {
        (ObjectIdentifier($0.service), WorkerLimit.all(of: $0))
      })
    elections = ElectionModel(
      graph: graph,
      latency: AccessLatency(distances: graph.distances, assumed: assumed, clockMilliseconds: nil))
  }

  /// Every fault, in the order of the spec's stores and services.
  package var faults: [ComponentFault] {
    (graph.stores as [ComponentNode] + graph.services).flatMap { node -> [ComponentFault] in
      if (node as? StoreNode)?.isInProcess == true { return [] }
      let isLed = (node as? StoreNode).map { $0.scheme.hasLeader && $0.nodes.nodes.count > 1 }
      return [ComponentFault(node, .down), ComponentFault(node, .hangs)]
        + (isLed == true ? [ComponentFault(node, .leaderIsolated)] : [])
    }
  }

  /// The faults that can block an operation indefinitely, exhaust a service's worker pool, or fail
  /// a health check needlessly. Finding them does not require computing any row of the matrix.
  package var amplifiedFaults: [ComponentFault] {
    let unbounded = graph.operations.filter { $0.callTimeout == .endless }.flatMap(\.dependencies)
    let hanging = Set(unbounded.map { ObjectIdentifier($0.node) }).union(
      graph.operations.compactMap {
        exhaustingDependency(of: $0).map { ObjectIdentifier($0.dependency) }
      })
    let checked = Set(
      graph.services.flatMap(unneededChecks).filter(\.isUsed).map { ObjectIdentifier($0.node) })
    guard !hanging.isEmpty || !checked.isEmpty else { return [] }
    return faults.filter {
      let id = ObjectIdentifier($0.component)
      return $0.kind == .hangs && hanging.contains(id)
        || $0.kind != .leaderIsolated && checked.contains(id)
    }
  }

  /// Returns the dependency whose hang would exhaust the worker pool before the operation's calls
  /// time out. Returns `nil` unless a shorter timeout could prevent that and still exceed the
  /// dependency's declared p99 latency.
  func exhaustingDependency(of operation: OperationNode) -> WorkerLimit? {
    guard let timeout = operation.callTimeout, timeout != .endless,
      let limit = workerLimit(of: operation), timeout.inSeconds > limit.safeSeconds,
      let p99 = limit.dependency.declaredTailLatency, p99.inSeconds < limit.safeSeconds
    else { return nil }
    return limit
  }

  /// The operations that a fault affects, in spec order.
  ///
  /// - Complexity: O(edges that the fault reaches).
  package func effects(of fault: ComponentFault) -> [(
    operation: OperationNode, effect: FaultEffect
  )] {
    var spread = FaultSpread(self, fault)
    return spread.run()
  }

  /// Returns how losing the leader affects a store's writes, or `nil` if the store has no single
  /// leader node at a known location.
  func leaderLoss(of store: StoreNode) -> FailureOutcome? {
    let shape = StoreShape(store, electionSeconds: elections.interruptionSeconds(of: store))
    guard shape.per == nil, let leader = shape.nodes.firstIndex(where: \.leads),
      !shape.nodes[leader].spansZones
    else { return nil }
    let failed = StoreUnderFailure(
      StoreInstances(shape, graph.distances), isUp: { $0 != leader }, reaches: { _, _ in true },
      isPartitionEndpoint: { _ in false })
    return FailureOutcome(failed.write(from: nil, for: nil), of: shape, assumed: assumed)
  }

  /// Returns the operation's dependency whose hang would exhaust the service's worker pool soonest.
  func workerLimit(of operation: OperationNode) -> WorkerLimit? {
    guard let limits = operation.service.flatMap({ workerLimits[ObjectIdentifier($0)] }),
      operation.value.circuitBreaker?.value.isPresent != true
    else { return nil }
    return operation.dependencies.compactMap { limits[ObjectIdentifier($0.node)] }.min {
      $0.safeSeconds < $1.safeSeconds
    }
  }

  /// The components that a service's health check lists although none of its operations needs them.
  ///
  /// - Returns: Each component, and whether an operation uses it as an optional dependency.
  func unneededChecks(of service: ServiceNode) -> [(node: ComponentNode, isUsed: Bool)] {
    guard service.run.healthCheck?.value.checks.isEmpty == false, !service.operations.isEmpty
    else { return [] }
    let targets = HealthCheckTarget.all(of: service, in: graph).map(\.node)
    func dependencies(of node: ComponentNode) -> [Dependency] {
      ((node as? ServiceNode)?.operations ?? []).flatMap(\.dependencies)
    }
    let needed =
      [service]
      + reach(from: service as ComponentNode) { node in
        node.dependsOn + dependencies(of: node).filter { !$0.isOptional }.map(\.node)
      }
    let unneeded = targets.filter { !needed.contains(identical: $0) }
    let used = unneeded.isEmpty ? [] : needed.flatMap(dependencies).map(\.node)
    return unneeded.map { ($0, used.contains(identical: $0)) }
  }
}

/// The edges of the dependency graph, from each dependency to its dependents.
struct FaultEdges: Sendable {
  typealias Use = (operation: OperationNode, dependency: Dependency)

  /// The operations that use each component.
  private(set) var users: [ObjectIdentifier: [Use]] = [:]
  /// For each operation, the operations that call it.
  private(set) var callers: [ObjectIdentifier: [Use]] = [:]
  /// For each service, the callers for which the spec does not say which operation they invoke.
  private(set) var unresolvedCallers: [ObjectIdentifier: [OperationNode]] = [:]
  /// The services whose health check queries each component.
  private(set) var checks: [ObjectIdentifier: [(service: ServiceNode, outrunsFailover: Bool)]] = [:]

  init(_ graph: Graph) {
    for operation in graph.operations {
      let dependencies = operation.dependencies
      for dependency in dependencies {
        users[ObjectIdentifier(dependency.node), default: []].append((operation, dependency))
      }
      for call in operation.plan.calls {
        guard let edge = dependencies.first(where: { $0.node === call.service }) else { continue }
        let handlers = call.handlers.identified
        for handler in handlers {
          callers[ObjectIdentifier(handler), default: []].append((operation, edge))
        }
        if handlers.isEmpty {
          unresolvedCallers[ObjectIdentifier(call.service), default: []].append(operation)
        }
      }
    }
    for service in graph.services {
      for target in HealthCheckTarget.all(of: service, in: graph) {
        checks[ObjectIdentifier(target.node), default: []].append(
          (service, target.failsOverTooSlowly))
      }
    }
  }
}

/// A dependency whose hang occupies all workers of a service, and so stops operations that do not
/// use it.
struct WorkerLimit: Sendable {
  let dependency: ComponentNode
  let workers: Double
  /// The number of workers that are busy with operations that do not use the dependency.
  let busy: Double
  /// The requests per second that wait for the dependency.
  let arrivals: Double
  /// The operations that do not use the dependency: the first three names and the total count.
  let bystanders: (names: [String], count: Int)

  /// The longest call timeout that leaves a worker free.
  var safeSeconds: Double { (workers - busy) / arrivals }

  /// Returns an entry for each dependency whose hang would exhaust the pool before calls time out.
  static func all(of pool: WorkerPool) -> [ObjectIdentifier: WorkerLimit] {
    struct Waiting {
      let node: ComponentNode
      var users: Set<ObjectIdentifier> = []
      var busy = 0.0
      var arrivals = 0.0
      var held = 0.0
    }
    var waiting: [ObjectIdentifier: Waiting] = [:]
    for load in pool.loads {
      for dependency in load.operation.dependencies {
        let id = ObjectIdentifier(dependency.node)
        var entry = waiting.removeValue(forKey: id) ?? Waiting(node: dependency.node)
        entry.users.insert(ObjectIdentifier(load.operation))
        entry.busy += load.busy
        if let timeout = load.operation.callTimeout,
          load.operation.value.circuitBreaker?.value.isPresent != true
        {
          entry.arrivals += load.rate
          entry.held += load.rate * timeout.inSeconds
        }
        waiting[id] = entry
      }
    }
    let total = pool.loads.reduce(0) { $0 + $1.busy }
    return waiting.compactMapValues { entry in
      let busy = max(0, total - entry.busy)
      guard total < pool.workers, busy + entry.held > pool.workers,
        entry.users.count < pool.loads.count
      else { return nil }
      let others = pool.loads.lazy.filter { !entry.users.contains(ObjectIdentifier($0.operation)) }
      return WorkerLimit(
        dependency: entry.node, workers: pool.workers, busy: busy, arrivals: entry.arrivals,
        bystanders: (others.prefix(3).map(\.operation.name), pool.loads.count - entry.users.count))
    }
  }
}

extension Analysis {
  package var faultMatrix: FaultMatrix { facts.faultMatrix }
  /// The margins of the leases and failure detectors, in spec order.
  package var timers: [TimerMargins] { facts.timers }
}
