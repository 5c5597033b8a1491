import Analysis
import Benchmarks
import SystemGraph
import SystemModel

extension ComparisonPlanner {
  /// The merge that an item uses, or `nil` if it has none or no reference algorithm models it.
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

  private static func work(_ kind: MergeKind, _ trial: MergeTrial) -> Comparison.Work {
    let isByElement = [.set, .map, .sequence].contains(kind)
    return .init(
      benchmark: kind.rawValue, operations: ["merge", "merge state", "merge delta"],
      size: isByElement ? trial.updates : trial.replicas)
  }

  private static func harms(_ kind: MergeKind, _ trial: MergeTrial) -> [Comparison.MeasuredValue] {
    let result = trial.run(kind)
    return [.init(id: "harm:lost-updates", count: result.lost)]
      + (kind == .boundedCounter ? [.init(id: "harm:beyond-bound", count: result.excess)] : [])
  }

  /// Compares the metadata of the recommended merge with that of last-writer-wins.
  func changedMerge(of name: String, in fixed: RunBuilder) -> PlannedComparison? {
    guard mergingStore(of: name) != nil,
      let item = fixed.inputs.data.first(where: { $0.name == name }),
      let chosen = Self.mergeKind(of: item), chosen != .register,
      let today = inputs.data.first(where: { $0.name == name }),
      Self.mergeKind(of: today) ?? .register == .register
    else { return nil }
    let trial = MergeTrial(replicas: min(item.writingReplicas, 30))
    return PlannedComparison(topic: .conflicts, subject: name) {
      let bytes = [MergeKind.register, chosen].map(trial.metadataBytes)
      let rows = zip([MergeKind.register, chosen], bytes).map { kind, bytes in
        Comparison.Row(
          title: kind.title, algorithm: kind.rawValue, isChosen: kind == chosen,
          isInUse: kind == Self.mergeKind(of: today), figures: [.init(metadataBytes: bytes)],
          work: Self.work(kind, trial), details: Self.harms(kind, trial))
      }
      let extra = BenchmarkNumber.grouped(max(0, bytes[1] - bytes[0]))
      return Comparison(
        topic: .conflicts, subject: name, title: "What merging concurrent writes costs",
        setup: "One item of \(marked(name)), after \(MergeTrial.updatesPerReplica) updates at each "
          + "of \(trial.replicas) replicas and a merge.", heading: "Conflict resolution",
        columns: ["Metadata"], rows: rows,
        conclusion: "For \(extra) B more per item, \(chosen.benefit), and no write waits longer.")
    }
  }

  /// Compares local writes to a CRDT with sending them all to one region.
  func keptMerge(_ item: DataInputs) -> PlannedComparison? {
    guard let kind = Self.mergeKind(of: item), kind != .register, keeps(.conflicts, of: item.name),
      let store = mergingStore(of: item.name)
    else { return nil }
    let writers = (graph.item(item.name)?.writers ?? []).map(\.name)
    guard let writer = writers.first(where: { isMet(.latency, by: $0) }),
      let today = option(builder, store.name, writer, isSpecified: true),
      !CommitShape(today.built).leavesRegion
    else { return nil }
    let places = today.built.places
    let home = places.filter { $0.region == places[0].region }
    // The clients must have a replica of their own, or merging saves them nothing.
    guard
      let far = today.built.clientRegionsByDistance.last(where: { region in
        region != places[0].region && places.contains { $0.region == region }
          && inputs.operation(writer)?.entry(from: region)?.region ?? region == region
      }), let rival = variant(of: today, on: home),
      var planned = latencies(
        .conflicts, item.name, of: writer, from: far, rival: rival.titled("One home region"),
        chosen: today.titled("\(kind.title) in each region"),
        LatencyWording(
          title: "What merging concurrent writes saves",
          setup: "One write to \(marked(item.name)), simulated", heading: "Writes go to",
          cause: "Merging", unit: "write"))
    else { return nil }
    let (run, trial) = (planned.run, MergeTrial(replicas: min(item.writingReplicas, 30)))
    planned.run = {
      guard var comparison = run() else { return nil }
      comparison.columns.append("Metadata after \(trial.updates) updates")
      for (index, kind) in [MergeKind.register, kind].enumerated() {
        comparison.rows[index].figures.append(.init(metadataBytes: trial.metadataBytes(kind)))
        comparison.rows[index].work = Self.work(kind, trial)
      }
      comparison.rows[1].details += Self.harms(kind, trial)
      return comparison
    }
    return planned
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

  fileprivate var benefit: String {
    switch self {
    case .siblings: "the application receives every concurrent version"
    case .map: "concurrent updates of different fields are kept"
    case .boundedCounter: "the bound holds while each site has a share left"
    default: "concurrent updates are kept"
    }
  }
}
