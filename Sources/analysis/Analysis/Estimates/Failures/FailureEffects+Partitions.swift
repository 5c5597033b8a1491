import SystemGraph
import SystemModel
import TextFormatting

/// What an operation does on the side of a network partition that fares worst.
package struct PartitionEffect: Sendable {
  package let state: FailureOutcome.State
  /// Whether the partition is between regions, rather than inside one.
  package var isBetweenRegions = true
  /// The partition that cuts some clients off from the operation's data, as a clause.
  var cut: String?
  /// Why the operation stops although its clients can reach its data.
  var obstacle: Conclusion?
}

extension FailureEffects {
  /// The worst effect of a partition between the regions that an operation uses, or else of one
  /// inside its region.
  package func partition(of node: OperationNode) -> PartitionEffect {
    let numbers = numbers(of: node)
    let cut =
      numbers.losses(of: [.link]).first { $0.outcome.state == .refuses }.map {
        "the link \(code($0.loss.name)) is down"
      } ?? numbers.stoppingIsolations.first.map { "\(code($0)) is isolated" }
    if let cut { return PartitionEffect(state: .refuses, cut: cut) }
    if let obstacle = obstacle(for: node) {
      return PartitionEffect(state: .refuses, obstacle: obstacle)
    }
    if numbers.cutOff.count > 1 {
      // A region that has only clients cannot be served by any design, so it does not count.
      let states = numbers.cutOff.map(\.outcome.state).filter { $0 != .refuses }
      return PartitionEffect(state: states.max() ?? .unknown)
    }
    // In a topology of several regions, `continue` refers to the partitions between them.
    if graph.description.topology?.value.regions.entries.count ?? 0 > 1,
      node.plan.requirements.onPartition?.value == .continue
    {
      return PartitionEffect(state: .goesOn)
    }
    return partitionInsideRegion(of: node)
  }

  private func partitionInsideRegion(of node: OperationNode) -> PartitionEffect {
    let users = [node] + node.awaitedOperations
    let refusing = users.first { OperationAccess.outcome(of: $0) == .refuses }
    let stores = (refusing.map { $0.writes.isEmpty ? $0.readStores : $0.writtenStores } ?? [])
      .filter { $0.isReplicated && !$0.mayHaveSloppyQuorum }
    if !stores.isEmpty {
      return PartitionEffect(
        state: .refuses, isBetweenRegions: false,
        cut: "a partition separates them from the leader or a quorum of \(stores.labels)")
    }
    let isAvailable =
      node.writes.isEmpty
      ? node.readsFromNonLeader
      : node.writtenStores.allSatisfy { $0.provided[.minorityWrites] == "accept" }
    return PartitionEffect(
      state: !isAvailable ? .unknown : node.writes.isEmpty ? .ageing : .goesOn,
      isBetweenRegions: false)
  }

  private func obstacle(for node: OperationNode) -> Conclusion? {
    let path = [node] + node.awaitedOperations
    let remote = path.flatMap(\.writes).map { item -> Conclusion? in
      let homes = item.writingRegions
      guard !homes.isEmpty,
        let region = node.clientRegions.first(where: { region in
          !homes.contains(region) && item.stores.contains { $0.allRegions.contains(region) }
        })
      else { return nil }
      return .notMet(
        "only \(codes(homes) ?? "") can write \(item.label), so it fails in an isolated \(code(region))",
        at: item,
        fix:
          "Add \(code(region)) to `written_in`, and say how a `conflict` is resolved. Otherwise set `on_partition: refuse`."
      )
    }
    let blocking = coordinators.first {
      $0.committingRegions.count > 1 && $0.blockedWriters.contains(where: path.contains(identical:))
    }.map {
      Conclusion.notMet(
        "a prepared transaction of \($0.label) keeps its rows locked until the partition ends",
        at: $0,
        fix: "Replace the two-phase commit of \($0.label) with a saga.")
    }
    let waiting = path.filter { $0.value.sessionKind?.value == .position }.flatMap(\.readStores)
      .first { store in
        store.scheme.hasLeader && store.value.per == nil && !store.provided.has(.multiWriter)
          && store.data.allSatisfy { $0.value.home == nil }
          && node.clientRegions.contains {
            store.allRegions.contains($0) && $0 != store.nodes.leader?.region
          }
      }.map {
        Conclusion.notMet(
          "an isolated replica of \($0.label) never reaches the log position of a client's last write",
          at: node,
          fix:
            "Serve the client's own writes from an overlay (`session_by: overlay`), or set `on_partition: refuse`."
        )
      }
    return worst([blocking, waiting], remote)
  }
}

extension StoreNode {
  /// Whether a network partition can separate the store's nodes from each other.
  package var isReplicated: Bool {
    !isLocal && (nodes.nodes.count > 1 || product?.managed == .only)
  }

  /// Whether the spec declares a leaderless store that promises only eventual consistency. Its quorum
  /// can then consist of any nodes that are reachable.
  fileprivate var mayHaveSloppyQuorum: Bool {
    product == nil && !scheme.hasLeader && value.guarantees?.value.writes?.value == .eventual
  }
}
