import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Finds the omitted figures for which a plausible value would change the design.
enum OpenFigures {
  /// The share of the busiest key, if a small one would exceed the limit of a row.
  static let skew: Rewrite = { name, _, workload in
    guard let item = workload.graph.item(name),
      let budget = workload.facts.budgets.unknownShares[name]
    else { return nil }
    let remedy = !item.isSplittable ? "grouped" : item.isBounded ? "divided" : "slotted"
    let share = countText(rounded(100 / budget.worstUtilization, .down)) + "%"
    return HotKeys.figures(of: budget).merging(["share": share, remedy: ""]) { $1 }
  }

  /// The number of rows, if a year of inserts would outgrow the item's one primary.
  static let size: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), workload.load(of: item).bytes == 0,
      item.value.items == nil,
      let store = item.home, store.partitions == nil,
      let limit = sketch.placement(of: store.name).flatMap({
        $0.hasSinglePrimary ? $0.archetype.envelope[.size] : nil
      }),
      let estimate = SizeEstimate(item, workload.facts), estimate.bytes * workload.growth > limit
    else { return nil }
    return [
      "remedy": item.isOf(.analytics, .telemetry)
        ? "it belongs in a column store" : "\(store.label) needs shards",
      "sum": estimate.sum, "limit": sizeText(limit),
      "rows": countText(rounded(limit / estimate.each, .down)),
    ]
  }
}
