import Knowledge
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
      option.built.run.settings.failover = .none
      // Inserts never overwrite each other. To model that, make the store keep every concurrent
      // version of an item.
      if !isFix, onlyInserts { option.built.run.settings.keepsSiblings = true }
      return option
    }
    let (built, load) = (options[0].built, today.built.run.load)
    let keys: [BenchmarkFigure: Double?] = [
      .keys: Double(load.keys), .hottestShare: load.hottestShare,
    ]
    let figures = (built.hasStatedKeys ? keys : [:]).merging([.rate: builder.rate(of: name)]) { $1 }
    var contenders = options.contenders(isFix ? "CP" : "AP")
    contenders[0].weakness = isFix ? "overwritten" : "refused"
    return planned(name, options, preference, figures: figures) {
      var comparison = $0.partition(
        contenders, sides: built.sides, isolating: marked(built.sites[0].region),
        clients: options.clientRegions.last ?? "", remark: "")
      comparison.partition = "\(built.partitionSidesText) for 60 s"
      return comparison
    }
  }
}
