import SystemGraph
import SystemModel

/// What a failure or a network partition does to an operation.
///
/// Requirement results, the CP or AP label and the failure table all read it. It reads none of them.
package final class FailureEffects: Sendable {
  /// What an operator does to end an outage.
  package enum Recovery: Sendable {
    case failover, restore, replacement
    /// Writes need every replica, so no failover helps.
    case smallerQuorum
  }

  let facts: FactBase
  let coordinators: [OperationNode]

  var graph: Graph { facts.graph }

  init(_ facts: FactBase) { (self.facts, coordinators) = (facts, facts.graph.coordinators) }

  func numbers(of node: OperationNode) -> OperationNumbers {
    facts.estimates[graph.description.operations.position(of: node.name)!]
  }

  /// The stores and services without which a request fails.
  func components(of node: OperationNode) -> [ComponentNode] {
    let numbers = numbers(of: node)
    let route = numbers.numbers.route
    return numbers.names.indices.filter { index in
      !route.optional.contains(index) || route.probes.contains { $0.component == index }
    }.compactMap { index -> ComponentNode? in
      let name = numbers.names[index]
      return index == route.service ? node.service : graph.store(name) ?? graph.service(name)
    }.filter { ($0 as? StoreNode)?.isLocal != true }
  }

  /// The components of an operation that a failure stops.
  func stopped(for node: OperationNode, by loss: FailureCase) -> [ComponentNode] {
    let parts = components(of: node)
    if let name = loss.component { return parts.filter { $0.name == name } }
    let domain = Place(loss.name)
    return parts.filter { part in
      guard let store = part as? StoreNode else {
        return (part as? ServiceNode)?.isExternal == false && !part.places.isEmpty
          && part.places.allSatisfy(domain.contains)
      }
      return store.isDeployedPerSite && !continues(node, on: store, without: domain)
        || store.tolerance?.writesContinue(without: domain.contains) == false
          && !store.isDeployedPerSite
        || !store.watchedBy.isEmpty && !StoreShape(store).hasDetectors(without: [domain])
    }
  }

  /// Whether an operation can use another instance of a store that each site has for itself.
  private func continues(_ node: OperationNode, on store: StoreNode, without domain: Place) -> Bool
  {
    switch StoreShape(store).ownership {
    case .nothing: true
    case .records:
      !node.readStores.contains(identical: store) && !store.allPlaces.allSatisfy(domain.contains)
    case .items: false
    }
  }

  /// The service that takes over from a component after the loss of its region.
  func standIn(for part: ComponentNode, outside region: String) -> ServiceNode? {
    graph.services.first {
      $0.value.standsInFor?.value.text == part.name && $0.places.contains { $0.region != region }
    }
  }

  /// The components that an operator must promote or restore; `nil` if any of them has no standby
  /// or backup.
  func movedByOperator(for node: OperationNode, from loss: FailureCase) -> [ComponentNode]? {
    let promoted = components(of: node).compactMap { $0 as? StoreNode }.filter {
      $0.hasStandby(outside: loss)
    }
    // Ignore a failed coordination store if a store that depends on it has a standby that an
    // operator can promote.
    let moved = stopped(for: node, by: loss).filter { part in
      (part as? StoreNode)?.role != .coordination
        || !promoted.contains { $0.dependsOn.contains(identical: part) }
    }
    let canMove = moved.allSatisfy { part in
      guard loss.kind == .region else { return true }
      guard let store = part as? StoreNode else {
        return standIn(for: part, outside: loss.name) != nil
      }
      return promoted.contains(identical: store) || store.hasBackups(outside: .region) == true
    }
    return canMove && !moved.isEmpty ? moved : nil
  }

  /// How an operator ends the outage that a failure causes; `nil` if the spec gives no way.
  package func recovery(of node: OperationNode, from loss: FailureCase) -> Recovery? {
    guard [.node, .zone, .region].contains(loss.kind),
      let moved = movedByOperator(for: node, from: loss)
    else { return nil }
    let stores = moved.compactMap { $0 as? StoreNode }
    if loss.kind != .region, !stores.isEmpty, stores.allSatisfy(\.needsEveryReplica) {
      return .smallerQuorum
    }
    let restored = stores.filter { !$0.hasStandby(outside: loss) }
    if restored.isEmpty { return stores.isEmpty && loss.kind != .region ? .replacement : .failover }
    return restored.allSatisfy { $0.value.backups?.value.areTaken?.value == true } ? .restore : nil
  }
}

extension StoreNode {
  /// Whether it fails over by itself, but accepts a write only while all of its replicas are up.
  fileprivate var needsEveryReplica: Bool {
    scheme.isAutomatic == true && !scheme.isConsensus && copies ?? 1 > 1
      && count(.writeQuorum) == copies
  }

  /// Whether an operator can promote a replica that outlasts a failure.
  func hasStandby(outside loss: FailureCase) -> Bool {
    let failover = value.failover?.value
    guard !isDeployedPerSite, scheme.tolerance != .byzantine, scheme.tolerance != .quorum,
      !scheme.isConsensus || scheme.home != nil && loss.kind == .region
        || nodes.voters.count < nodes.nodes.count,
      failover?.mode?.value != .never,
      loss.kind != .region || failover?.crossesRegions != false
        || failover?.regionMode?.value == .manual
    else { return false }
    return loss.component == nil
      ? nodes.holders.contains { !Place(loss.name).contains($0.place) } : copies ?? 1 > 1
  }
}
