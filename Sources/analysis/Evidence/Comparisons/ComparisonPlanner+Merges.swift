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

  /// Compares last-writer-wins with a delete that wins over every concurrent update.
  func removal(of name: String) -> PlannedComparison {
    let preference = Preference.kept(for: nil)
    return PlannedComparison(subject: name, preference: preference) {
      let rows = [false, true].map { removeWins in
        let result = RemovalTrial.run(removeWins: removeWins, runs: depth.faults, seed: seed)
        return Comparison.Row(
          title: removeWins ? "Remove wins" : MergeKind.register.title,
          algorithm: removeWins ? "remove-wins" : MergeKind.register.rawValue, isChosen: removeWins,
          figures: [
            .init(id: "deletes_undone", share: result.undone),
            .init(id: "updates_discarded", share: result.discarded),
          ])
      }
      var tradeOff = TradeOff(option: "letting a delete win")
      tradeOff.weigh(rows.compactMap { $0.figures[0] }, "the deletes that are undone")
      tradeOff.weigh(rows.compactMap { $0.figures[1] }, "the later updates that are discarded")
      return Comparison(
        topic: .conflicts, subject: name,
        title: "One replica deletes rows of \(marked(name)) that another updates",
        setup: "Simulated at random times during a partition.", heading: "Delete against update",
        columns: ["Deletes undone", "Later updates discarded"], rows: rows,
        conclusion: tradeOff.conclusion(preference))
    }
  }

  /// Compares a merge with last-writer-wins, while the replicas are connected and after a partition.
  private func merges(of item: DataInputs, _ merge: MergeKind, _ preference: Preference)
    -> PlannedComparison?
  {
    guard let store = mergingStore(of: item.name), let node = graph.item(item.name),
      let first = store.nodes.first
    else { return nil }
    return PlannedComparison(subject: item.name, preference: preference) {
      let trial = MergeTrial(replicas: min(item.writingReplicas, 30))
      let delay =
        store.lag.milliseconds
        + (store.nodes.map { inputs.roundTrip(from: first, to: $0).medianMilliseconds }.max() ?? 0)
        / 2
      let total = node.writers.compactMap { $0.value.rate?.value.perSecond }.reduce(0, +)
      let stated = node.hottestShare.flatMap { total > 0 ? total * $0.low : nil }
      let rows = [MergeKind.register, merge].enumerated().map { index, kind in
        let shares = (stated.map { [$0] } ?? [1 / 60, 1]).map {
          Comparison.MeasuredValue(
            id: "lost_share",
            share: trial.lostShare(
              kind, overlap: $0 * delay / 1_000, runs: depth.faults, seed: seed))
        }
        var connected = shares[shares.count - 1]
        connected.isUpperBound = stated == nil
        connected.amount = shares.map(\.amount).uniqued().joined(separator: " to ")
        let result = trial.run(kind)
        let apart = Comparison.MeasuredValue(
          id: "harm:lost-updates", value: Double(result.lost), unit: "count",
          amount: "\(result.lost) of \(trial.updates)")
        return Comparison.Row(
          title: kind.title, algorithm: kind.rawValue, isChosen: index == preference.chosen,
          isInUse: kind == Self.mergeKind(of: item) && recommendations.marksCurrent,
          figures: [connected, apart, .init(metadataBytes: result.metadataBytes)],
          work: .init(
            benchmark: kind.rawValue, operations: ["merge", "merge state", "merge delta"],
            size: [.set, .map, .sequence].contains(kind) ? trial.updates : trial.replicas),
          details: kind == .boundedCounter
            ? [.init(id: "harm:beyond-bound", SampleMean(Double(result.excess)))] : [])
      }
      var tradeOff = TradeOff(
        option: merge == .map ? "merging updates of different fields" : "merging")
      let lost = rows.compactMap { $0.figures[0] }
      if let stated {
        // Count only the hot key's updates. If the spec names no hot key, all records are equally
        // busy, so count all updates.
        let daily = 86_400 * (node.value.hottestKey == nil ? total : stated)
        tradeOff.weigh(
          harm: lost.map { .init(id: "", SampleMean($0.value * daily)) }, "lost updates a day")
      } else if lost[0].value > 0, lost[1].value == 0 {
        tradeOff.benefits.append(
          "avoid losing \(lost[0].amount) of all updates in normal operation")
      }
      tradeOff.weigh(
        rows.compactMap { $0.figures[2] }, "the metadata")
      let rate =
        stated.map { "\(Comparison.MeasuredValue.rounded($0 * 3_600)) updates an hour" }
        ?? "1 to 60 updates a minute"
      return Comparison(
        topic: .conflicts, subject: item.name,
        title: "\(trial.replicas) replicas update the same \(marked(item.name))",
        setup:
          "Simulated at \(rate) and an assumed delay of \(MetricValue.time(delay)).",
        heading: "Conflict resolution",
        columns: ["Updates lost", "Lost in a partition", "Metadata"], rows: rows,
        conclusion: tradeOff.conclusion(preference))
    }
  }
}

extension MergeKind {
  fileprivate var title: String {
    switch self {
    case .register: "Last-writer-wins"
    case .siblings: "Siblings"
    case .growOnlyCounter: "G-Counter"
    case .counter: "PN-Counter"
    case .boundedCounter: "Escrow counter"
    case .set: "OR-Set"
    case .map: "LWW-Map"
    case .sequence: "Sequence CRDT"
    }
  }
}
