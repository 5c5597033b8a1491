import Knowledge
import Analysis
import Benchmarks
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// Returns how an item merges concurrent writes, or `nil` if it does not or no reference
  /// algorithm models its method.
  private static func mergeKind(of item: DataInputs) -> MergeKind? {
    if item.isEscrowed { return .boundedCounter }
    switch (item.conflict, item.type) {
    case (.lastWriterWins?, _): return .register
    case (.application?, _): return .siblings
    case (.merge?, .counter?): return item.onlyGrows ? .growOnlyCounter : .counter
    case (.merge?, .set?): return .set
    case (.merge?, .map?): return .map
    case (.merge?, .sequence?): return .sequence
    default: return nil
    }
  }

  /// The store in which several replicas accept writes to an item.
  private func mergingStore(of name: String) -> StoreInputs? {
    guard let item = graph.item(name), !item.isStoredPerSite,
      graph.description.blueprints.owner(of: name, in: "data") == nil
    else { return nil }
    return item.stores.compactMap { inputs.store($0.name) }.first {
      RunBuilder.protocolKind(of: $0).isLeaderless
    }
  }

  func changedMerge(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    guard let chosen = fixed.inputs.data.first(where: { $0.name == name }).flatMap(Self.mergeKind),
      chosen != .register,
      let today = inputs.data.first(where: { $0.name == name }),
      Self.mergeKind(of: today) ?? .register == .register
    else { return nil }
    return merges(of: today, chosen, .fix)
  }

  func keptMerge(_ item: DataInputs) -> PlannedComparison? {
    guard let kind = Self.mergeKind(of: item), keeps(.conflicts, of: item.name) else { return nil }
    // In a new system, each field of a map has its own timestamp, so simulate an LWW-Map.
    let isPerField = recommendations.isGreenfield && item.type == .map
    guard kind != .register || isPerField else {
      return merges(of: item, .map, .sufficient(for: nil))
    }
    let result = graph.item(item.name)?.writers.lazy.compactMap {
      met([.onPartition, .latency], by: $0.name)
    }.first
    return merges(of: item, kind == .register ? .map : kind, .kept(for: result))
  }

  /// Compares a merge with last-writer-wins, while the replicas are connected and after a partition.
  private func merges(of item: DataInputs, _ merge: MergeKind, _ preference: Preference)
    -> PlannedComparison?
  {
    guard let store = mergingStore(of: item.name), let node = graph.item(item.name),
      let first = store.nodes.first
    else { return nil }
    return PlannedComparison(subject: item.name, preference: preference) {
      let trips = store.nodes.map {
        inputs.roundTrip(from: first, to: $0).medianMilliseconds / 1_000
      }
      let figures: [BenchmarkFigure: Double?] = [
        .replicas: Double(item.writingReplicas), .roundTrip: trips.max(),
        .rate: node.writers.compactMap { $0.value.rate?.value.perSecond }.reduce(0, +),
        .keys: node.value.items.map { Double($0.value) },
        .hottestShare: node.value.hottestKey?.value.fraction,
      ]
      let kinds = [MergeKind.register, merge]
      var comparison = experiment(item.name, preference, figures).concurrentUpdates(
        kinds.map(Contender.init(merging:)))
      for index in kinds.indices {
        comparison.rows[index].isInUse =
          kinds[index] == Self.mergeKind(of: item) && recommendations.marksCurrent
      }
      return comparison
    }
  }
}
