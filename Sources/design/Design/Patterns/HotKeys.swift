import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// Patterns for a busy row whose store is known, and so is the time for which a commit holds it.
enum HotKeys {
  /// The options that spread one amount over several rows.
  static let splitOptions = ["slotted-counter", "divided-quantity"]
  /// The utilization of a row from which optimistic writes conflict too often.
  private static let contended = 0.25
  private static let mostParts = 10_000

  /// Spreads the busiest amount over enough rows that each runs at half of its limit.
  static let split: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), item.isSplittable,
      item.writers.allSatisfy({ $0.value.batch == nil || !$0.isRequest }),
      let share = item.hottestShare?.low,
      let budget = budget(of: item, workload)
    else { return nil }
    // The budget can be that of the reads, which more rows do not relieve. A write can cost several units.
    let writes = share * workload.load(of: item).rowsWritten
    let utilization = min(budget.worstUtilization, 4 * writes / budget.limit.low) * workload.growth
    guard utilization > 1 else { return nil }
    let parts = min(whole(rounded(2 * utilization, .up)), mostParts)
    sketch.data[name]["hottest_key"] =
      "\(countText(max(rounded(100 * share / Double(parts), .up), 0.0001)))%"
    sketch.splits[name] = .init(
      perSecond: budget.demand.low, hold: 1 / budget.limit.low, rows: parts)
    return figures(of: budget).merging([
      "parts": countText(Double(parts)),
      "each": rateText(rounded(budget.demand.low / Double(parts))),
    ]) { $1 }
  }

  /// The load and the limit of a row that is too busy, if no batch or split relieves it.
  static let unrelieved: Rewrite = { name, _, workload in
    guard let item = workload.graph.item(name), !item.isSplittable,
      item.writers.allSatisfy({ $0.value.batch == nil }),
      let budget = budget(of: item, workload), budget.bound == .rowLock, budget.worstUtilization > 1
    else { return nil }
    return figures(of: budget)
  }

  /// Makes requests wait for a busy row, instead of retrying on a conflict.
  static let queue: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.canLock(in: sketch) else {
      return nil
    }
    for item in operation.writes
    where operation.reads.contains(identical: item) && !item.isSplittable {
      guard let budget = budget(of: item, workload), budget.bound == .rowLock,
        budget.worstUtilization >= contended
      else { continue }
      sketch.operations[name]["guard"] = "row-lock"
      return figures(of: budget).merging(["item": item.label]) { $1 }
    }
    return nil
  }

  static func figures(of budget: Budget) -> Figures {
    [
      "hot": rateText(rounded(budget.demand.low)),
      "limit": rateText(rounded(budget.limit.low, .down)),
      "hold": budget.bound == .rowLock ? latencyText(1 / budget.limit.low) : nil,
    ]
  }

  private static func budget(of item: DataNode, _ workload: Workload) -> Budget? {
    workload.facts.budgets.budgets.first {
      $0.subject === item && $0.kind == .hotKey && $0.scenario == .peak && $0.unit == .perSecond
        && $0.limit.low > 0
    }
  }
}

extension DataNode {
  /// Whether the item is an amount that several rows can hold in parts.
  var isSplittable: Bool {
    let isCounted =
      isCounter && invariants.isEmpty
      && writers.allSatisfy { writer in
        !writer.reads.contains(identical: self)
          && writer.plan.writes.allSatisfy {
            $0.item !== self || [nil, .increment].contains($0.update.value)
          }
      }
    return invariants.isSubset(of: [.nonNegative, .upperBound]) && (changesByAmounts || isCounted)
  }
}
