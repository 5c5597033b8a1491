import SystemGraph
import SystemModel

/// Propagates one fault through the dependency graph until nothing changes. A node's state can only
/// worsen, so each node is visited at most once per state.
struct FaultSpread {
  private let matrix: FaultMatrix
  private let fault: ComponentFault
  private let edges: FaultEdges
  private var effects: [ObjectIdentifier: FaultEffect] = [:]
  private var queue: [Node] = []
  private var affected: [OperationNode] = []
  /// The services whose `FaultEdges.unresolvedCallers` have already been set to `uncertain`.
  private var marked: Set<ObjectIdentifier> = []

  init(_ matrix: FaultMatrix, _ fault: ComponentFault) {
    (self.matrix, self.fault, edges) = (matrix, fault, matrix.edges.value)
  }

  mutating func run() -> [(operation: OperationNode, effect: FaultEffect)] {
    start()
    var next = 0
    while next < queue.count {
      let node = queue[next]
      next += 1
      guard let effect = effects[ObjectIdentifier(node)] else { continue }
      if let operation = node as? OperationNode { spread(effect, from: operation) }
      if let component = node as? ComponentNode { spread(effect, from: component) }
    }
    let operations = matrix.graph.description.operations
    return affected.map { (position: operations.position(of: $0.name) ?? 0, operation: $0) }
      .sorted { $0.position < $1.position }
      .compactMap { entry in
        effects[ObjectIdentifier(entry.operation)].map { (entry.operation, $0) }
      }
  }

  private mutating func start() {
    var effect = FaultEffect(
      state: fault.kind == .hangs ? .blocked : .down, path: [fault.component.name])
    if fault.kind == .leaderIsolated, let store = fault.component as? StoreNode {
      let outcome = matrix.leaderLoss(of: store)
      switch outcome?.state {
      case .pauses?: (effect.state, effect.wait) = (.paused, .exactly(outcome?.pauseSeconds ?? 0))
      case .refuses?: break
      case .goesOn?, .ageing?: return
      case .unknown?, nil: effect.state = .uncertain
      }
    }
    worsen(fault.component, to: effect)
  }

  private mutating func worsen(_ node: Node, to effect: FaultEffect) {
    let known = effects[ObjectIdentifier(node)]
    guard known.map({ $0.state < effect.state }) ?? true else { return }
    if known == nil, let operation = node as? OperationNode { affected.append(operation) }
    effects[ObjectIdentifier(node)] = effect
    queue.append(node)
  }

  private mutating func spread(_ effect: FaultEffect, from component: ComponentNode) {
    let id = ObjectIdentifier(component)
    for operation in (component as? ServiceNode)?.operations ?? [] {
      var own = effect.reaching(operation.name)
      if own.state >= .down { own.state = operation.canWait ? .paused : .down }
      worsen(operation, to: own)
    }
    for (operation, dependency) in edges.users[id] ?? [] {
      guard let found = self.effect(effect, on: operation, through: dependency) else { continue }
      worsen(operation, to: found)
      if effect.state >= .waits, let service = operation.service,
        matrix.workerLimits[ObjectIdentifier(service)]?[id] != nil
      {
        exhaust(service, by: found)
      }
    }
    // An election in a coordination store is too short to affect the stores that it coordinates.
    let isElection = effect.state == .paused && (component as? StoreNode)?.role == .coordination
    for other in component.neededBy
    where other.stops(without: component) && !(isElection && other is StoreNode) {
      var own = effect.reaching(other.name)
      own.state = min(own.state, .waits)
      worsen(other, to: own)
    }
    for (service, outrunsFailover) in edges.checks[id] ?? []
    where effect.state >= .down || effect.state == .paused && outrunsFailover {
      var own = effect.reaching(service.name)
      (own.state, own.amplifier) = (min(own.state, .down), .healthCheck)
      worsen(service, to: own)
    }
  }

  private mutating func spread(_ effect: FaultEffect, from operation: OperationNode) {
    for (caller, dependency) in edges.callers[ObjectIdentifier(operation)] ?? [] {
      let found = caller.reaction(to: effect, isOptional: dependency.isOptional)
      worsen(caller, to: found)
      if effect.state >= .waits, let service = caller.service,
        matrix.workerLimits[ObjectIdentifier(service)]?[ObjectIdentifier(dependency.node)] != nil
      {
        exhaust(service, by: found)
      }
    }
    guard operation.isRequest, let service = operation.service,
      marked.insert(ObjectIdentifier(service)).inserted
    else { return }
    for caller in edges.unresolvedCallers[ObjectIdentifier(service)] ?? [] {
      worsen(caller, to: FaultEffect(state: .uncertain, path: effect.reaching(caller.name).path))
    }
  }

  private mutating func exhaust(_ service: ServiceNode, by effect: FaultEffect) {
    let path = effect.reaching(service.name).path
    worsen(service, to: FaultEffect(state: .blocked, path: path, amplifier: .workers))
  }

  /// Returns how a faulty dependency affects the operation, or `nil` if it has no effect.
  private func effect(
    _ effect: FaultEffect, on operation: OperationNode, through dependency: Dependency
  ) -> FaultEffect? {
    var found = operation.reaction(to: effect, isOptional: dependency.isOptional)
    guard let store = dependency.node as? StoreNode else { return found }
    if dependency.isOnlyLock, let timer = operation.plan.lock.value.flatMap({ RenewalTimer($0) }),
      let outage = timer.outage
    {
      if effect.state == .paused, let pause = effect.wait, pause <= outage { return nil }
      // A lock holder cannot wait indefinitely: it stops when its lease expires, even if its
      // renewal request still hangs.
      if found.state == .waits { found.state = operation.canWait ? .paused : .down }
      if found.state >= .paused { found.amplifier = .lease }
      return found
    }
    let isIsolated = fault.kind == .leaderIsolated && store === fault.component
    // A store whose coordination store fails has no leader, but its replicas can still serve reads.
    let isLeaderless =
      store !== fault.component
      && store.dependsOn.allSatisfy {
        ($0 as? StoreNode)?.role == .coordination || effects[ObjectIdentifier($0)] == nil
      }
    guard isIsolated || isLeaderless, operation.readStores.contains(identical: store),
      !operation.writtenStores.contains(identical: store)
    else { return found }
    if isIsolated, operation.readsStaleFromIsolatedLeader(of: store) {
      (found.state, found.wait) = (.stale, nil)
    } else if operation.access(to: store).read.isSentToReplica {
      (found.state, found.wait) = (min(found.state, .stale), nil)
    }
    return found
  }
}

extension OperationNode {
  /// Returns the effect on this operation of a dependency that is in the state `upstream`.
  func reaction(to upstream: FaultEffect, isOptional: Bool) -> FaultEffect {
    var effect = upstream.reaching(name)
    guard upstream.state >= .paused else { return effect }
    var isInTime = true
    if upstream.state >= .waits {
      guard let timeout = callTimeout, timeout != .endless else {
        effect.state = callTimeout == nil ? .waits : upstream.state
        return effect
      }
      (effect.wait, isInTime) = (timeout, callsEndInTime)
    } else if upstream.state == .down, let wait = upstream.wait {
      let own = min(wait, callTimeout ?? wait)
      (effect.wait, isInTime) = (own, deadline.map { own < $0 } ?? true)
    }
    if isOptional, isInTime {
      if upstream.state == .paused { effect.wait = nil }
      effect.state = .degraded
    } else if upstream.state != .paused {
      effect.state = canWait ? .paused : .down
      if canWait { effect.wait = nil }
    }
    return effect
  }
}
