import Consistency
import SystemModel

/// Passes the requirements of each operation on to the operations that it waits for.
///
/// A caller meets a requirement only if its callees do. A callee's own value for a requirement takes
/// precedence, even if it is weaker, and an optional call or a fallback passes nothing on.
struct RequirementFlow {
  /// The requirements that each operation states or has inherited from callers. They exclude
  /// system-wide requirements, which apply anyway, and an item's RPO, which applies only to its
  /// writers.
  private var demands: [ObjectIdentifier: Requirements] = [:]

  static func resolve(_ graph: Graph) {
    passOrderingDownstream(in: graph)
    passOrderingUpstream(in: graph)
    passDataLossDownstream(in: graph)
    var flow = RequirementFlow()
    var queue = graph.operations.filter { !$0.calls.isEmpty && $0.value.requirements != nil }[...]
    while let caller = queue.popFirst() {
      let dispensable = caller.dispensableComponents
      for call in caller.requiredCalls {
        let failsWithIt = !dispensable.contains(identical: call.service)
        for callee in flow.recipients(of: call, by: caller)
        where flow.pass(from: caller, to: callee, through: call.service, failsWithIt: failsWithIt) {
          queue.append(callee)
        }
      }
    }
  }

  /// Consumers inherit per-key ordering from an ordered publisher. They inherit nothing stronger,
  /// because the publisher's order does not cover their other messages.
  private static func passOrderingDownstream(in graph: Graph) {
    var queue = graph.operations.filter {
      !$0.publishes.isEmpty && ![nil, .unordered].contains($0.plan.requirements.ordering?.value)
    }[...]
    guard !queue.isEmpty else { return }
    var consumers: [String: [OperationNode]] = [:]
    for operation in graph.operations where operation.value.commutative?.value != true {
      for received in operation.consumes {
        consumers[received.event, default: []].append(operation)
      }
    }
    while let sender = queue.popFirst(), let order = sender.plan.requirements.ordering {
      for consumer in sender.publishes.flatMap({ consumers.removeValue(forKey: $0.event) ?? [] })
      where consumer.plan.requirements.ordering == nil {
        consumer.plan.requirements.ordering = Stated(.perKey, at: order.span, key: order.keySpan)
        if consumer.writes.isEmpty { queue.append(consumer) }
      }
    }
  }

  /// Passes a consumer's ordering requirement to each operation that relays its messages, because
  /// any relay could reorder them.
  private static func passOrderingUpstream(in graph: Graph) {
    var relays: [String: [OperationNode]] = [:]
    for operation in graph.operations
    where !operation.consumes.isEmpty && operation.writes.isEmpty
      && operation.plan.requirements.ordering == nil
    {
      for publication in operation.publishes {
        relays[publication.event, default: []].append(operation)
      }
    }
    guard !relays.isEmpty else { return }
    var queue = graph.operations.filter {
      ![nil, .unordered].contains($0.plan.requirements.ordering?.value)
    }[...]
    while let consumer = queue.popFirst() {
      for relay in consumer.consumes.flatMap({ relays.removeValue(forKey: $0.event) ?? [] }) {
        relay.plan.requirements.ordering = consumer.plan.requirements.ordering
        queue.append(relay)
      }
    }
  }

  /// Passes an RPO of 0 from a publisher that writes nothing to the operations that relay its
  /// messages, because a message is then the only record of the request.
  private static func passDataLossDownstream(in graph: Graph) {
    var queue = graph.operations.filter {
      $0.writes.isEmpty && $0.value.requirements?.value.dataLoss?.value.duration == .zero
    }[...]
    guard !queue.isEmpty else { return }
    var relays: [String: [OperationNode]] = [:]
    for operation in graph.operations
    where operation.writes.isEmpty && !operation.publishes.isEmpty
      && operation.plan.requirements.dataLoss == nil
    {
      for received in operation.consumes { relays[received.event, default: []].append(operation) }
    }
    while let sender = queue.popFirst() {
      for relay in sender.publishes.flatMap({ relays.removeValue(forKey: $0.event) ?? [] }) {
        relay.plan.requirements.dataLoss = sender.plan.requirements.dataLoss
        queue.append(relay)
      }
    }
  }

  /// Returns the handlers of the call that must meet the caller's requirements. If several
  /// operations could be the handler, a candidate is returned only if the stores, services and
  /// locks that it uses are common to all candidates.
  private func recipients(of call: OperationPlan.Call, by caller: OperationNode) -> [OperationNode]
  {
    guard call.handlers.isAmbiguous else { return call.handlers.awaited }
    let candidates = call.handlers.possible
    let uses = candidates.map(\.uses)
    let common = zip(candidates, uses).filter { _, own in uses.allSatisfy(own.isSubset) }.map(\.0)
    if common.count < max(candidates.count, 1), demands(of: caller).reachesCallees,
      !caller.plan.ambiguousCallees.contains(identical: call.service)
    {
      caller.plan.ambiguousCallees.append(call.service)
    }
    return common.filter(\.worksBeforeResponding)
  }

  private func demands(of operation: OperationNode) -> Requirements {
    demands[ObjectIdentifier(operation)] ?? operation.value.requirements?.value ?? Requirements()
  }

  /// Passes the caller's requirements to the callee. Returns whether any became stricter.
  private mutating func pass(
    from caller: OperationNode, to callee: OperationNode, through service: ServiceNode,
    failsWithIt: Bool
  ) -> Bool {
    let (wanted, own) = (demands(of: caller), callee.value.requirements?.value ?? Requirements())
    var inherited = demands(of: callee)
    var isChanged = false
    func pass<Value>(
      _ field: WritableKeyPath<Requirements, Stated<Value>?>, isStricter: (Value, Value) -> Bool
    ) {
      guard let new = wanted[keyPath: field], own[keyPath: field] == nil,
        callee.plan.requirements[keyPath: field].map({ isStricter(new.value, $0.value) }) ?? true
      else { return }
      (callee.plan.requirements[keyPath: field], inherited[keyPath: field]) = (new, new)
      isChanged = true
    }
    /// Whether every caller of the service has this requirement. The callee inherits a nonzero
    /// data-loss or staleness bound only in that case, because a caller without the requirement
    /// might not accept any loss or staleness.
    func isBoundByAll<Value>(_ field: KeyPath<Requirements, Stated<Value>?>) -> Bool {
      service.callers.allSatisfy { demands(of: $0)[keyPath: field] != nil }
    }
    // Do not pass on permissive values, which would weaken a callee that states no requirement.
    if wanted.byzantine?.value == true { pass(\.byzantine) { $0 && !$1 } }
    if let bound = wanted.dataLoss?.value.duration, bound == .zero || isBoundByAll(\.dataLoss),
      callee.writes.allSatisfy({ $0.value.dataLoss == nil })
    {
      pass(\.dataLoss) { $0.duration < $1.duration }
    }
    if let bound = wanted.staleness?.value.duration, bound == .zero || isBoundByAll(\.staleness) {
      pass(\.staleness) { $0.duration < $1.duration }
    }
    if wanted.atomicity?.value != .notRequired {
      pass(\.atomicity) { $0 == .allOrNothing && $1 != $0 }
    }
    if wanted.ordering?.value != .unordered { pass(\.ordering) { $0 != $1 && $0 == .total } }
    if wanted.consistency?.value.needsCoordination == true {
      pass(\.consistency) { $0.exceeds($1) }
    }
    if failsWithIt {
      pass(\.survive) { $0.exceeds($1) }
      pass(\.recoveryTime, isStricter: <)
      pass(\.tolerateFaults, isStricter: >)
    }
    let session = callee.plan.requirements.session
    let added = wanted.session.items.filter { !session.values.contains($0.value) }
    if !own.session.isStated, !added.isEmpty, let span = wanted.session.span {
      inherited.session = StatedList(session.items + added, at: span, key: wanted.session.keySpan)
      callee.plan.requirements.session = inherited.session
      isChanged = true
    }
    demands[ObjectIdentifier(callee)] = inherited
    return isChanged
  }
}

extension Requirements {
  fileprivate var reachesCallees: Bool {
    let values: [Any?] = [
      dataLoss, consistency, staleness, atomicity, ordering, survive, recoveryTime, tolerateFaults,
    ]
    return values.contains { $0 != nil } || byzantine?.value == true || !session.isEmpty
  }
}

extension OperationNode {
  /// The components that the operation uses, each with its access mode, for comparing candidate
  /// handlers.
  fileprivate var uses: Set<[String]> {
    let manner = value.settings == nil ? value.readsFrom?.value.rawValue ?? "" : name
    let changed = ((writtenStores + awaitedBrokers) as [Node]) + (calls as [Node])
    let locks = plan.lock.value.map { [[$0.record.path]] } ?? []
    return Set(
      readStores.map { [$0.record.path, "read", manner] }
        + changed.map { [$0.record.path, value.settings == nil ? "" : name] } + locks)
  }
}

extension Loss {
  fileprivate func exceeds(_ other: Loss) -> Bool {
    self == .region && [.node, .zone].contains(other) || self == .zone && other == .node
  }
}

extension ModelName {
  private var model: ConsistencyModel? { ConsistencyModel(rawValue) }

  /// Whether the consistency model requires coordination between replicas. Weaker models are not
  /// passed to callees, because stating one permits stale reads.
  fileprivate var needsCoordination: Bool { model.map { $0.availability != .total } ?? false }

  fileprivate func exceeds(_ other: ModelName) -> Bool {
    guard self != other, let model, let weaker = other.model else { return false }
    return model.implies(weaker)
  }
}
