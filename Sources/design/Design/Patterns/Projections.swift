import TextFormatting
import Budgets
import SystemGraph
import SystemModel
import YAMLDocument

/// Makes each operation write one store, and updates the copies in other stores from its events.
enum Projections {
  /// The tightest staleness bound, in seconds, that leaves time for a full recomputation.
  private static let refreshBound = 600.0
  /// The bounds on the interval between recomputations, in seconds.
  private static let refreshInterval = (shortest: 60.0, longest: 3600.0)
  /// The writes per second above which analytics, telemetry and search data are written in batches.
  private static let bulkRate = 1000.0
  private static let batchSize = 1000

  /// Moves the writes that cannot commit with the operation's main write to a consumer.
  static let rewrite: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.steps.isEmpty else {
      return nil
    }
    let old = operation.writes.filter { $0.home?.value.legacy?.value == true }
    let rows = operation.writes.filter { !$0.isBlob }
    guard
      case let homes = unique(
        (old.isEmpty ? rows.filter { !$0.canFollow } : old).compactMap(\.home)),
      homes.count == 1, case let main = homes[0]
    else { return nil }
    let isAtomic = main.provided.has(.transactions)
    let copies = rows.filter {
      ($0.home !== main
        || !isAtomic && $0.value.derivedFrom.values.contains(where: rows.map(\.name).contains)
          && operation.isRequest)
        && (!old.isEmpty || $0.canFollow) && workload.isOpen($0)
    }
    guard !copies.isEmpty else { return nil }
    sketch.spellOutUpdates(of: name)
    var writes: YAMLValue = [:]
    for copy in copies { writes[copy.name] = sketch.remove("writes", copy.name, from: name) }
    let consumer = addConsumer(of: [operation], writing: writes, &sketch, workload)
    let job =
      old.isEmpty
      ? nil
      : addComparison(old.map(\.name), copies.map(\.name), repairing: consumer, &sketch, workload)
    return [
      "batch": sketch.operations[consumer]["batch"].map { _ in countText(Double(batchSize)) },
      "copies": codes(copies.map(\.name)), "consumer": code(consumer), "job": job.map(code),
    ]
  }

  /// Updates a derived item from events, if the writers of its sources do not write it.
  static let feed: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name) else { return nil }
    let sources = item.value.derivedFrom.values.compactMap(workload.graph.item)
    let writers = unique(sources.flatMap(\.writers)).filter { !$0.writes.contains(identical: item) }
    guard !writers.isEmpty else { return nil }
    let consumer = addConsumer(
      of: writers, changing: sources.first,
      writing: [name: ["update": item.isLog || item.isCounter ? nil : "upsert"]],
      &sketch, workload)
    let old = sources.filter { $0.home?.value.legacy?.value == true }
    let job =
      old.isEmpty
      ? nil : addComparison(old.map(\.name), [name], repairing: consumer, &sketch, workload)
    return [
      "batch": sketch.operations[consumer]["batch"].map { _ in countText(Double(batchSize)) },
      "copies": code(name), "consumer": code(consumer), "job": job.map(code),
    ]
  }

  /// Recomputes a derived item on a schedule.
  static let refresh: Rewrite = { name, sketch, workload in
    guard let item = workload.graph.item(name), item.writers.isEmpty,
      let bound = item.readers.compactMap(\.stalenessBound).min(),
      // Accept a staleness bound below `refreshBound` if no operation writes the source items,
      // because there are then no events from which to update the derived item.
      bound >= refreshBound
        || bound >= 2 * refreshInterval.shortest
          && item.value.derivedFrom.values.allSatisfy({
            workload.graph.item($0)?.writers.isEmpty == true
          }),
      !workload.graph.stores.contains(where: { $0.value.legacy?.value == true })
    else { return nil }
    // The sources can lag too, and that uses up part of the bound.
    let lag = item.value.derivedFrom.values.compactMap {
      workload.graph.item($0)?.age.waits.seconds
    }
    let rest = bound - (lag.max() ?? 0)
    let interval = min(refreshInterval.longest, max(refreshInterval.shortest, rest / 2)).rounded(
      .down)
    sketch.addWorker(
      "refresh-\(name)", beside: item.readers.first?.name,
      [
        "every": .time(interval), "fires_on": "one-instance",
        "reads": .map(item.value.derivedFrom.values.map { .init($0, [:]) }),
        "writes": [name: ["update": "overwrite"]], "idempotent": "true",
      ])
    return ["interval": timeText(interval)]
  }

  private static func addConsumer(
    of writers: [OperationNode], changing source: DataNode? = nil, writing writes: YAMLValue,
    _ sketch: inout Sketch,
    _ workload: Workload
  ) -> String {
    var events: YAMLValue = [:]
    for writer in writers {
      // A column store has no change stream, so feed the copy from the events that load that store.
      if let source = writer.consumes.first, writer.publishes.isEmpty,
        writer.writtenStores.allSatisfy({
          sketch.placement(of: $0.name)?.archetype.kind == .columns
        }
        )
      {
        events[source.event] = [:]
        continue
      }
      let event =
        writer.publishes.first?.event ?? "\((source ?? writers[0].writes[0]).name)-changed"
      // Use change data capture if the store has no transactions for an outbox. An in-memory store
      // is an exception, because it has no log to capture.
      let needsCapture = writer.writes.filter { writes[$0.name] == nil }.compactMap(\.home).contains
      {
        !$0.provided.has(.transactions) && sketch.placement(of: $0.name)?.archetype.kind != .memory
      }
      if writer.publishes.isEmpty {
        sketch.operations[writer.name].fill([
          "publishes": [event: ["via": needsCapture ? "cdc" : nil]]
        ]
        )
      }
      events[event] = [:]
    }
    let name = "update-\(writes.keys[0])"
    if sketch.operations[name]["writes"]?.keys == writes.keys,
      !workload.input.spec.operations.names.contains(name)
    {
      sketch.operations[name].fill(["consumes": events])
      return name
    }
    let adds = writes.entries.contains { entry in
      ["increment", "decrement"].contains(entry.value["update"])
        || workload.graph.item(entry.key)?.isCounter == true
    }
    let safeguards: YAMLValue = adds ? [:] : ["guard": "version", "idempotent": "true"]
    let rate = writers.reduce(0) { $0 + workload.rate(of: $1) }
    let items = writes.keys.compactMap(workload.graph.item)
    let isBulk =
      rate > bulkRate && items.allSatisfy { $0.isOf(.analytics, .telemetry, .search) }
      || items.contains { 2 * rate * ($0.hottestShare?.low ?? 0) > HotWrites.rowLimit }
    // Wait for a batch to fill for at most half of the readers' tightest staleness bound.
    let wait = min(1, (items.flatMap(\.readers).compactMap(\.stalenessBound).min() ?? 2) / 2)
    var value: YAMLValue = ["consumes": events, "writes": writes]
    if isBulk, wait > 0 {
      value["batch"] = ["size": .number(batchSize), "wait": .time(wait)]
      // Cap a batch's writes at the counter's row count, because increments are summed by key.
      for item in items where item.isCounter {
        guard let rows = item.value.items?.value, rows < batchSize else { continue }
        value.fill(["writes": [item.name: ["rows": .number(max(1, Int(rows)))]]])
      }
    }
    return sketch.addWorker(
      name, beside: writers.first { $0.service?.value.legacy?.value != true }?.name,
      value.filled(safeguards))
  }

  /// During a migration, a job compares the old and the new copy.
  private static func addComparison(
    _ old: [String], _ new: [String], repairing consumer: String, _ sketch: inout Sketch,
    _ workload: Workload
  ) -> String {
    for copy in new { sketch.data[copy].fill(["derived_from": .texts(old)]) }
    return sketch.addWorker(
      "compare-\(new[0])", beside: consumer,
      [
        "every": "1h", "fires_on": "one-instance", "reads": .texts(old + new),
        "writes": .texts(new), "guard": "version",
        "idempotent": "true", "repairs": .texts([consumer]),
      ])
  }
}
