import Analysis
import Consistency
import SystemGraph
import SystemModel

/// The consistency that an operation gets, and what it does in a network partition.
package struct OperationBehavior: Sendable {
  package enum Stance: String, Sendable {
    case consistent = "CP"
    case available = "AP"
  }

  package let name: String
  package let writes: Bool
  /// The ID of the consistency model; `nil` if it is unknown.
  package let model: String?
  /// Whether the model depends on a protocol that the application has yet to implement.
  package let isToImplement: Bool
  package let stance: Stance?
  /// The operation's behavior when a partition isolates it, such as "serves stale data".
  package let inPartition: String?

  /// Whether its model needs coordination between replicas.
  package var isCoordinated: Bool {
    model.flatMap { ConsistencyModel($0) }?.availability == .unavailable
  }

  package init(_ analysis: Analysis, at index: Int) {
    let node = analysis.facts.graph.operations[index]
    let outline = analysis.outlines.providing(.consistency, for: node)
    let promised = outline.flatMap { _ in node.plan.requirements.statement(of: .consistency)?.value
    }
    (name, writes, isToImplement) = (node.name, node.hasEffects, promised != nil)
    model = promised ?? Self.model(node, analysis.operations[index])
    // An atomic commit needs every participant's vote, so it is unavailable in a partition.
    let partition =
      analysis.outlines.providing(.atomicity, for: node) != nil
      ? (.consistent, "aborts, or blocks if prepared")
      : Self.partition(
        node, model, analysis.failureEffects.partition(of: node), analysis.numbers.operations[index]
      )
    (stance, inPartition) = (partition?.stance, partition?.behavior)
  }

  /// The model that the operation gets, by the name that the spec uses; `nil` if it is unknown.
  private static func model(_ node: OperationNode, _ operation: OperationAnalysis) -> String? {
    let models = (operation.provided ?? []).compactMap { ConsistencyModel($0) }
    // Escrow counts as stale, because each share is exact but the total is eventually consistent.
    let readsLaggingCopy = node.writes.isEmpty && node.readAge.isDeferred
    let isCurrent =
      !node.isOffline && !node.readsGlobalIndex && !node.usesOnlyShares && !readsLaggingCopy
    if isCurrent, let causal = models.first(where: { $0.id.hasPrefix("causal") }),
      !models.contains(where: { $0.availability == .unavailable })
    {
      return causal.id
    }
    let isEventual = !isCurrent || models.contains { $0.id == "eventual" }
    let strong = models.filter { $0.availability == .unavailable }
    let stated = node.plan.requirements.statement(of: .consistency)?.value
    return isEventual
      ? "eventual" : (strong.first { $0.id == stated } ?? strong.first ?? models.first)?.id
  }

  /// What the operation does when a network partition isolates it; `nil` if that is unknown, or if
  /// it uses no replicated store. The stance is `nil` if the operation is neither CP nor AP.
  private static func partition(
    _ node: OperationNode, _ model: String?, _ effect: PartitionEffect, _ numbers: OperationNumbers
  ) -> (stance: Stance?, behavior: String)? {
    if node.isOffline { return (.available, "works offline") }
    if node.isInProcess {
      let isBounded =
        node.stalenessBound != nil && node.plan.requirements.onPartition?.value != .continue
      return isBounded
        ? (nil, "serves its copy until that is too old") : (.available, "uses only process memory")
    }
    let mustContinue = node.plan.requirements.onPartition?.value == .continue
    if model == nil, mustContinue, effect.state == .goesOn {
      return (.available, "stays available")
    }
    let stores = node.stores.filter { !$0.isLocal }
    guard let model = model.flatMap({ ConsistencyModel($0) }),
      stores.contains(where: \.isReplicated)
        || numbers.cutOff.count > 1
    else { return nil }
    let isStrong = model.availability == .unavailable
    let hasLeader = stores.contains(where: \.scheme.hasLeader)
    let isAlone = stores.contains { $0.nodes.nodes.count == 1 && $0.provided.has(.oneZone) }
    let failsOver = stores.contains { $0.scheme.hasLeader && $0.scheme.isAutomatic != false }
    let waiting =
      numbers.needsRestart
      ? "down until restarted" : failsOver && !isAlone ? "waits for failover" : "rejects requests"
    // A read that may be stale needs no leader of a service that hides its replicas.
    let needsNoLeader =
      !isStrong && !node.hasEffects && node.value.readsFrom == nil && stores.allSatisfy(\.isService)
    if needsNoLeader, !effect.isBetweenRegions, ![.goesOn, .ageing].contains(effect.state) {
      return nil
    }
    switch effect.state {
    case .refuses:
      return (isStrong ? .consistent : nil, effect.isBetweenRegions ? "rejects requests" : waiting)
    case .unknown where effect.isBetweenRegions: return nil
    case .goesOn where effect.isBetweenRegions && node.writes.contains { $0.isEscrowed }:
      return (.available, "stays available within its share")
    // A strongly consistent operation can survive a partition between regions, but not one that
    // separates its clients from the leader. Its requirement says which of the two matters.
    case _ where isStrong:
      return mustContinue ? (nil, "stays available within its region") : (.consistent, waiting)
    case .pauses: return (nil, waiting)
    case .unknown: return hasLeader && !mustContinue ? (nil, waiting) : nil
    case .goesOn: return (.available, "stays available")
    case .ageing: return (.available, "serves stale data")
    }
  }
}

extension OperationNode {
  fileprivate var hasEffects: Bool { !writes.isEmpty || !effects.isEmpty || !publishes.isEmpty }

  fileprivate var usesOnlyShares: Bool {
    let items = reads + writes
    return !items.isEmpty && items.allSatisfy { $0.isEscrowed }
  }

  /// Whether the operation uses only a local copy, which is reconciled with its source later.
  fileprivate var isOffline: Bool {
    let items = writes.isEmpty ? reads : writes
    return !items.isEmpty && plan.requirements.onPartition?.value == .continue
      && items.allSatisfy { !$0.value.derivedFrom.isEmpty }
      && (writes.isEmpty ? readStores : writtenStores).allSatisfy {
        $0.value.per != nil
      }
  }

  /// Whether the operation is read-only and queries a global secondary index of a key-value store.
  /// Such an index is updated asynchronously.
  package var readsGlobalIndex: Bool {
    writes.isEmpty
      && plan.reads.contains { read in
        read.query.value == .list && read.primary?.product?.family == .keyValue
          && !TableLayout(read.item).indexes.isEmpty && !read.queryFields.isEmpty
      }
  }
}
