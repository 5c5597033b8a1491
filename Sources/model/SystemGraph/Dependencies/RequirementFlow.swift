import Consistency
import SystemModel

/// Passes the requirements of each operation on to the operations that it waits for.
///
/// A caller meets a requirement only if its callees do. A callee's own value for a requirement takes
/// precedence, even if it is weaker, and an optional call or a fallback passes nothing on.
struct RequirementFlow {
  /// What each operation states or has inherited. The system's requirements reach every operation
  /// anyway, and the RPO of an item applies only to the operations that write it.
  private var demands: [ObjectIdentifier: Requirements] = [:]

  static func resolve(_ graph: Graph) {
    var flow = RequirementFlow()
    var queue = graph.operations.filter { !$0.calls.isEmpty && $0.value.requirements != nil }[...]
    while let caller = queue.popFirst() {
      let dispensable = caller.dispensableComponents
      for (service, callee) in caller.awaitedHandlers
      where flow.pass(
        from: caller, to: callee, failsWithIt: !dispensable.contains(identical: service))
      {
        queue.append(callee)
      }
    }
  }

  private func demands(of operation: OperationNode) -> Requirements {
    demands[ObjectIdentifier(operation)] ?? operation.value.requirements?.value ?? Requirements()
  }

  /// Returns whether a requirement of the callee became stricter.
  private mutating func pass(
    from caller: OperationNode, to callee: OperationNode, failsWithIt: Bool
  )
    -> Bool
  {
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
    // A callee that has no requirement is not told that it may do less.
    if wanted.byzantine?.value == true { pass(\.byzantine) { $0 && !$1 } }
    if wanted.dataLoss?.value.duration == .zero,
      callee.writes.allSatisfy({ $0.value.dataLoss == nil })
    {
      pass(\.dataLoss) { $0.duration < $1.duration }
    }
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

extension Loss {
  fileprivate func exceeds(_ other: Loss) -> Bool {
    self == .region && [.node, .zone].contains(other) || self == .zone && other == .node
  }
}

extension ModelName {
  private var model: ConsistencyModel? { ConsistencyModel(rawValue) }

  /// Whether a replica cannot provide the model by itself. Stating a weaker model permits stale reads.
  fileprivate var needsCoordination: Bool { model.map { $0.availability != .total } ?? false }

  fileprivate func exceeds(_ other: ModelName) -> Bool {
    guard self != other, let model, let weaker = other.model else { return false }
    return model.implies(weaker)
  }
}
