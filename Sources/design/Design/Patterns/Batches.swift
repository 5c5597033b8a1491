import SystemGraph
import SystemModel
import TextFormatting

/// Splits a scheduled job with many rows into chunks.
enum Batches {
  private static let chunk = 1000.0

  /// The derived items that a scheduled job writes, and the rate of rewriting all their rows in one run.
  static let rebuild: Rewrite = { name, _, workload in
    guard let job = workload.graph.operation(name), let seconds = job.duration?.inSeconds,
      case let writes = job.plan.writes.filter({
        !$0.item.value.derivedFrom.isEmpty && $0.rows.value == nil
      }),
      !writes.isEmpty
    else { return nil }
    let rate = writes.reduce(0) { $0 + Double($1.item.value.items?.value ?? 0) } / seconds
    let others = unique(writes.flatMap(\.item.writers)).filter { $0 !== job }
    return [
      "others": codes(others.map(\.name)), "copies": writes.map(\.item).labels,
      "rate": rate >= chunk ? rateText(rounded(rate)) : nil,
    ]
  }

  static let chunks: Rewrite = { name, sketch, workload in
    guard let job = workload.graph.operation(name),
      let rows = job.value.burst.map({ Double($0.value) })
    else { return nil }
    let isLocal = job.calls.isEmpty && job.value.steps.isEmpty
    if isLocal { sketch.operations[name].fill(["progress": "durable"]) }
    let copies = workload.graph.data.filter { item in
      item.source(in: workload.graph) { job.writes.contains(identical: $0) }.map { $0 !== item }
        == true
    }
    let bound = copies.flatMap(\.readers).compactMap(\.stalenessBound).filter {
      $0 < Duration.endless.inSeconds
    }.min()
    return [
      "rows": countText(rows), "size": countText(chunk), isLocal ? "local" : "calls": "",
      "deadline": job.plan.requirements.deadline.map { timeText($0.value.inSeconds) },
      "rate": job.burstRate.map { rateText(rounded($0, .up)) },
      "copies": codes(copies.map(\.name)), "lag": bound.flatMap { $0 > 0 ? timeText($0 / 2) : nil },
    ]
  }
}
