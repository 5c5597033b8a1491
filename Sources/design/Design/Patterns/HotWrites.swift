import Budgets
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Patterns for a row whose write rate exceeds the throughput of its lock.
enum HotWrites {
  /// The planned capacity of one row, in updates per second. The `is_hot` condition in
  /// `knowledge/decisions/` uses the same number.
  static let rowLimit = 250.0
  /// The longest flush interval, in seconds. A longer one saves little more.
  private static let longestInterval = 30.0
  /// The bounds on the wait for a batch, in seconds. A shorter wait collects too little to be useful,
  /// and a longer one is noticeable in a request.
  private static let batchWait = (shortest: 0.002, longest: 0.02)

  /// Sums increments in each process, and flushes them in one transaction.
  static let buffer: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.batch == nil else {
      return nil
    }
    let losses = operation.writes.map {
      ($0.value.dataLoss?.value.limit.duration
        ?? operation.plan.requirements.dataLoss?.value.duration)?.inSeconds
    }
    guard let loss = losses.map({ $0 ?? 0 }).min(), loss >= 2 else { return nil }
    let staleness = operation.writes.flatMap(\.readers).compactMap(\.stalenessBound).min()
    // Flush within half of the data loss or staleness bound, to allow for a slow or retried flush.
    let interval = min(longestInterval, min(loss, staleness ?? loss) / 2).rounded(.down)
    guard interval >= 1 else { return nil }
    let rate = workload.rate(of: operation)
    let requests = workload.graph.operations.filter(\.isRequest).reduce(0) {
      $0 + workload.rate(of: $1)
    }
    let instances = Double(
      operation.service?.value.instances?.value ?? Servers.instances(for: requests))
    let size = whole(rate * interval / instances)
    sketch.operations[name].fill([
      "batch": ["size": .number(size), "wait": .time(interval)],
      "ack": "before-processing", "tolerates": ["loss"], "retries": "0",
    ])
    let keys =
      operation.writes.compactMap { $0.value.items.map { Double($0.value) } }.max() ?? .infinity
    let share = operation.writes.compactMap { $0.value.hottestKey?.value.fraction }.max()
    let rows = min(keys, Double(size) * (1 - (share ?? 0)) + 1)
    for item in operation.writes {
      sketch.fill("writes", item.name, of: name, ["rows": .number(whole(rows))])
    }
    return [
      "items": codes(operation.writes.map(\.name)), "interval": timeText(interval),
      "loss": timeText(loss),
      "rate": rateText(rate), "instances": countText(instances), "rows": countText(rounded(rows)),
      "hot": share.map { rateText($0 * rate) }, "flushes": rateText(instances / interval),
      "limit": rateText(rowLimit),
    ]
  }

  /// Adds a job that exchanges per-region counts between the regions.
  static let exchange: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), item.isSummable,
      let regions = sketch.placement(of: item.home?.name)?.regions
    else { return nil }
    let bound = item.readers.compactMap(\.stalenessBound).min() ?? longestInterval
    let interval = max(1, min(longestInterval, bound / 4).rounded(.down))
    sketch.data[name].fill(["conflict": "merge"])
    let job = sketch.addWorker(
      "exchange-\(name)", beside: nil,
      [
        "every": .time(interval), "fires_on": "one-instance", "reads": [name: [:]],
        "writes": [name: ["update": "upsert", "guard": "version"]], "idempotent": "true",
        "commutative": "true",
      ])
    return [
      "regions": codes(regions), "interval": timeText(interval), "job": code(job),
      "count": "\(regions.count)",
    ]
  }

  /// Makes a single writer per key commit the waiting requests in one transaction.
  static let groupCommit: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.batch == nil else {
      return nil
    }
    let rate = workload.rate(of: operation)
    let hot = operation.writes.compactMap { $0.hottestShare?.low }.max().map { $0 * rate }
    let wait = min(batchWait.longest, (operation.latencyTarget ?? 1) / 5)
    guard let hot, wait >= batchWait.shortest else { return nil }
    let size = whole(rate * wait)
    sketch.operations[name].fill(["batch": ["size": .number(size), "wait": .time(wait)]])
    return [
      "hot": rateText(hot), "wait": timeText(wait), "size": countText(Double(whole(hot * wait))),
      "commits": rateText(1 / wait),
    ]
  }
}
