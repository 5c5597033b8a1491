import SystemModel

/// A store or service that an operation waits for.
package struct Dependency: Sendable {
  package let node: ComponentNode
  package let isOptional: Bool
  /// Whether the operation uses the store only to hold a lock.
  package let isOnlyLock: Bool
}

extension OperationNode {
  /// The direct dependencies, without the operation's own service.
  package var dependencies: [Dependency] {
    let (used, optional) = (usedComponents, optionalComponents + ignoredComponents)
    let lock = plan.needsLock ? plan.lock.value?.store : nil
    let locks: [ComponentNode] = lock.map { used.contains(identical: $0) ? [] : [$0] } ?? []
    // An in-process store is not a separate dependency, because it fails only with its service.
    return (used + locks).filter { ($0 as? StoreNode)?.isInProcess != true }.map {
      Dependency(
        node: $0, isOptional: optional.contains(identical: $0),
        isOnlyLock: locks.contains(identical: $0))
    }
  }

  private var usedComponents: [ComponentNode] {
    var used: [ComponentNode] = calls
    used += stores as [ComponentNode]
    used += (awaitedBrokers + assumedDualWrites.map(\.store)) as [ComponentNode]
    used += consumes.compactMap(\.store) as [ComponentNode]
    return unique(used)
  }

  /// The dependencies that the operation can do without.
  ///
  /// If the spec does not list them, they are inferred. A cache or derived store is optional if the
  /// operation can use the source of truth instead. If the operation has a `fallback`, the services
  /// that it calls are optional too, as is its only dependency if it has just one.
  package var optionalComponents: [ComponentNode] {
    if value.optionalDependencies.isStated {
      let listed = value.optionalDependencies.values.map(\.text)
      let lock: [ComponentNode] = plan.lock.value?.store.map { [$0] } ?? []
      // Running without a lock is safe only if the lock merely saves work.
      let isNeeded = plan.lock.value?.value.purpose?.value != .efficiency
      return unique(usedComponents + lock).filter {
        listed.contains($0.name) && !(isNeeded && lock.contains(identical: $0))
      }
    }
    let hasFallback = value.fallback?.value.isPresent
    var optional: [ComponentNode] = stores.filter { store in
      guard !store.isSourceOfTruth, store.role != .broker else { return false }
      if hasFallback == false, store.role == .cache, readStores.contains(identical: store) {
        return false
      }
      return !plan.writes.contains { $0.isCopy && $0.stores.contains(identical: store) }
        && (reads + writes).allSatisfy { item in
          !item.stores.contains(identical: store) || item.stores.contains(where: \.isSourceOfTruth)
        }
    }
    guard hasFallback == true else { return optional }
    let used = usedComponents
    optional += used.count == 1 && consumes.isEmpty ? used : calls as [ComponentNode]
    return unique(optional)
  }

  /// The dependencies that only steps with `on_error: ignore` use. The operation survives their failure,
  /// but it still waits for them, and they must meet its other requirements.
  package var ignoredComponents: [ComponentNode] {
    guard value.steps.contains(where: { $0.value.onError?.value == .ignore }) else { return [] }
    var ignored: [ComponentNode] = []
    var needed: [ComponentNode] = consumes.compactMap(\.store)
    if let lock = plan.lock.value?.store { needed.append(lock) }
    let stepEvents = Set(plan.steps.flatMap(\.publishes).map(\.event))
    needed +=
      publishes.filter { !stepEvents.contains($0.event) }.compactMap(\.store) as [ComponentNode]
    for step in plan.steps {
      let stores = (step.reads + step.writes).flatMap(\.stores) + step.publishes.compactMap(\.store)
      let used = stores as [ComponentNode] + step.calls.map(\.service)
      if step.listed?.onError?.value == .ignore { ignored += used } else { needed += used }
    }
    return unique(ignored).filter { !needed.contains(identical: $0) }
  }

  /// The dependencies whose outage does not fail the operation: the optional and ignored ones and,
  /// if the operation can wait out an outage, the services that it calls.
  package var dispensableComponents: [ComponentNode] {
    unique(optionalComponents + ignoredComponents + (canWait ? calls as [ComponentNode] : []))
  }

  /// The store that holds the operation's lock, if the operation cannot run without it.
  package var neededLockStore: StoreNode? {
    guard plan.needsLock, let store = plan.lock.value?.store else { return nil }
    return optionalComponents.contains(identical: store) ? nil : store
  }

  package var worksBeforeResponding: Bool { value.ack?.value != .beforeProcessing }

  /// The calls that are neither optional nor covered by a fallback.
  package var requiredCalls: [OperationPlan.Call] {
    guard !calls.isEmpty else { return [] }
    let optional = optionalComponents
    return plan.calls.filter { !optional.contains(identical: $0.service) }
  }

  /// The operations that finish their work before this one responds, nearest first.
  package var awaitedOperations: [OperationNode] {
    guard !calls.isEmpty else { return [] }
    return reach(from: self, limit: CallChain.limit) {
      $0.requiredCalls.flatMap(\.handlers.awaited)
    }
  }

  /// This operation and those that it waits for, with the data, locks, stores and services that
  /// they depend on, directly or indirectly.
  package var neededParts: [Node] {
    let operations = [self] + awaitedOperations
    let data = operations.flatMap { $0.reads + $0.writes }
    var used: [ComponentNode] = data.flatMap(\.stores)
    for operation in operations {
      used += operation.publishes.compactMap(\.store) as [ComponentNode]
      used += operation.dependencies.map(\.node)
      if let service = operation.service { used.append(service) }
    }
    used = unique(used)
    let locks: [Node] = operations.compactMap(\.plan.lock.value)
    return unique(
      operations as [Node] + data + locks + used + used.flatMap(\.transitiveDependencies))
  }
}

extension OperationPlan.Call {
  /// The operations that the call runs, directly or through further calls, whether or not anything
  /// waits for them. There is one list for each of `handlers.alternatives`.
  ///
  /// - Parameter isFollowed: Whether to include an operation and what it calls.
  package func causedOperations(where isFollowed: (OperationNode) -> Bool = { _ in true })
    -> [[OperationNode]]
  {
    handlers.alternatives.map { handlers in
      let direct = handlers.filter(isFollowed)
      let indirect = direct.filter { !$0.calls.isEmpty }.flatMap { handler in
        reach(from: handler, limit: CallChain.limit) {
          $0.plan.calls.flatMap(\.handlers.always).filter(isFollowed)
        }
      }
      return unique(direct + indirect)
    }
  }
}

extension ComponentNode {
  /// The transitive closure of the component's `depends_on`.
  package var transitiveDependencies: [ComponentNode] { reach(from: self, \.dependsOn) }
}

/// Every other node that is reachable through `next`, in breadth-first order.
///
/// - Parameter limit: The most nodes whose edges are followed.
package func reach<Part: Node>(from start: Part, limit: Int = .max, _ next: (Part) -> [Part])
  -> [Part]
{
  var seen: Set<ObjectIdentifier> = [ObjectIdentifier(start)]
  var found = next(start).filter { seen.insert(ObjectIdentifier($0)).inserted }
  var index = 0
  while index < min(found.count, limit) {
    for node in next(found[index]) where seen.insert(ObjectIdentifier(node)).inserted {
      found.append(node)
    }
    index += 1
  }
  return found
}
