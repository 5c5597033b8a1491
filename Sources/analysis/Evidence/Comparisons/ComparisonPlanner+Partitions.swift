import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

extension ComparisonPlanner {
  /// Compares AP with CP for a fix that gives an item one home region, or that makes an operation
  /// reject requests during a partition.
  func changedStance(at path: [String], in fixed: RunBuilder) -> PlannedComparison? {
    guard path[0] == "operations" else {
      return graph.item(path[1])?.writers.lazy.compactMap {
        capComparison(of: $0.name, isFix: true)
      }.first
    }
    let stances = [builder, fixed].map {
      $0.inputs.operation(path[1])?.requirements.onPartition?.value
    }
    return stances[0] != .refuse && stances[1] == .refuse
      ? capComparison(of: path[1], isFix: true) : nil
  }

  /// Compares accepting writes on both sides of a partition (AP) with accepting them on one side
  /// (CP). Only a store in which several regions can accept writes has this choice.
  func capComparison(of name: String, isFix: Bool = false) -> PlannedComparison? {
    guard let operation = inputs.operation(name),
      isFix
        || keeps(.partition, of: name) && !violates([.onPartition, .consistency], name)
          && operation.written.allSatisfy({ keeps(.conflicts, of: $0) }),
      let store = operation.writtenStores.compactMap(inputs.store).first(where: {
        RunBuilder.protocolKind(of: $0).isLeaderless
      }), operation.unmodeledWait(in: operation.own(store)) == nil,
      let today = option(builder, store.name, name, isSpecified: true),
      Set(today.built.sites.map(\.region)).count > 1, today.built.clientRegions.count > 1
    else { return nil }
    let (shape, hasLeaders) = (CommitShape(today.built), today.kind == .multiLeader)
    let needed = today.built.run.settings.minimumWriteQuorum ?? shape.acknowledgments
    let isAvailable = 2 * needed <= shape.nodes
    // Skip a store whose declared behavior in a partition does not match its write quorum. The
    // simulation uses only the quorum, so it would show the wrong behavior.
    if let behavior = operation.own(store).access.write.partitionBehavior,
      isAvailable == (behavior == .refuses)
    {
      return nil
    }
    // The simulation has only this store, so it cannot show that another component stops the operation.
    if isAvailable, let node = analysis.facts.graph.operation(name),
      analysis.failureEffects.partition(of: node).state == .refuses
    {
      return nil
    }
    let other =
      hasLeaders
      ? variant(of: today, .asynchronous)
      : variant(of: today, nil, .init(.writeQuorum, isAvailable ? shape.nodes / 2 + 1 : 1))
    guard let other, isAvailable || !isFix else { return nil }
    let ap = (isAvailable ? today : other).titled(
      2 * shape.acknowledgments > shape.nodes && isAvailable
        ? "AP: any reachable replica" : "AP: the nearest region")
    let cp = (isAvailable ? other : today).titled(
      hasLeaders ? "CP: one home region" : "CP: a majority")
    let preference: Preference =
      isFix
      ? .fix
      : isAvailable
        ? .kept(for: met([.onPartition, .latency], by: name))
        : .sufficient(for: met([.onPartition], by: name))
    let onlyInserts =
      graph.operation(name).map { node in node.writes.allSatisfy { node.appends(to: $0) } } ?? false
    let options = (isFix ? [ap, cp] : [cp, ap]).map { option in
      var option = option
      (option.built.statedRate, option.built.run.settings.failover) = (
        builder.rate(of: name), .none
      )
      // Inserts never overwrite each other. To model that, make the store keep every concurrent
      // version of an item.
      if !isFix, onlyInserts { option.built.run.settings.keepsSiblings = true }
      if !option.built.hasStatedKeys, !option.built.run.settings.keepsSiblings,
        !store.isOnlyAppended
      {
        option.built.run.load.keys = 1
      }
      return option
    }
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: events(of: options)
    ) {
      partition(of: name, options, preference, TradeOff(option: isFix ? "CP" : "AP"))
    }
  }

  private func partition(
    of name: String, _ options: [ProtocolOption], _ preference: Preference, _ tradeOff: TradeOff
  ) -> Comparison {
    let (built, minute) = (options[0].built, nanoseconds(60_000))
    let results = options.map { faultTrial($0.built).partition(built.sides, lasting: minute) }
    var tradeOff = tradeOff
    var columns = [
      Column("Writes refused", results.map { .init(id: "refused_per_fault", $0.refused) }),
      Column(
        "Writes overwritten",
        results.map {
          .init(id: "overwritten_per_fault", $0.overwritten, isUpperBound: !built.hasStatedKeys)
        }),
    ]
    tradeOff.weigh(harm: columns[1].figures, "overwritten writes")
    tradeOff.weigh(harm: columns[0].figures, "refused writes")
    columns.append(
      latency(of: options, from: options.clientRegions.last ?? "", name, unit: "write", &tradeOff))
    let isRange = !built.hasStatedKeys && results.contains { $0.overwritten.value > 0 }
    let remark =
      " A write is overwritten only if both sides replace the value of the same record. For a better estimate, add \(marked("items")) or \(marked("hottest_key")) to the spec."
    return Comparison(
      topic: .partition, subject: name,
      title: "A partition isolates \(marked(built.sites[0].region)) for a minute",
      setup:
        "The simulation runs \(marked(name)) at \(options[0].rate(of: "writes")), split evenly among the regions. Stale reads are not counted.",
      heading: "A write needs", columns: columns.map(\.title),
      rows: rows(options, preference, columns, timelines: results.map(\.timeline), faults: []),
      conclusion: tradeOff.conclusion(preference) + (isRange ? remark : ""),
      parameters: options.parameters, partition: "\(built.partitionSidesText) for 60 s")
  }
}
