import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Acknowledges events from a log, and loads them into their store in batches.
enum LogFirst {
  /// The longest wait for a batch, in seconds, and its largest size.
  private static let batch = (wait: 1.0, size: 10_000)

  static let rewrite: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.steps.isEmpty else {
      return nil
    }
    // Skip the operation if an earlier pattern has already changed its writes.
    guard sketch.operations[name]["writes"]?.keys == operation.writes.map(\.name) else {
      return nil
    }
    let items = operation.writes
    let rate = workload.rate(of: operation)
    let key = items.lazy.compactMap { $0.value.key?.value }.first
    let event = operation.publishes.first?.event ?? "\(name)-event"
    let isExact =
      workload.needs(of: operation).exactlyOnce || operation.value.key != nil
      || operation.value.retries?.attempts?.value.count ?? 0 > 1
      || items.contains { $0.invariants.contains(.unique) }
    let dedup = sketch.operations[name]["idempotency_key"] ?? ["name": "event-id"]
    sketch.operations[name]["update"] = nil
    for item in items { sketch.remove("writes", item.name, from: name) }
    sketch.operations[name].fill([
      "publishes": [event: ["key": .text(key ?? "entity-id")]],
      "idempotency_key": isExact ? dedup : nil,
    ])
    let loader = sketch.addWorker(
      "load-\(items[0].name)", beside: name, ["consumes": [event: [:]], "rate": .rate(rate)])
    // The wait for a batch takes at most a tenth of the tightest staleness bound.
    let bound = items.flatMap(\.readers).compactMap(\.stalenessBound).min() ?? .infinity
    let wait = max(0.1, min(batch.wait, bound / 10))
    let size = min(batch.size, whole(rate * wait))
    sketch.operations[loader]["update"] = "append"
    sketch.operations[loader].fill([
      "writes": .map(items.map { .init($0.name, [:]) }),
      "batch": ["size": .number(size), "wait": .time(wait)], "guard": "single-writer",
      "idempotency_key": isExact ? dedup : ["name": "log-position"],
    ])
    sketch.fill("consumes", event, of: loader, ["batch": .number(size)])
    let window = operation.value.key?.value.window?.value.inSeconds
    return [
      "items": codes(items.map(\.name)), "loader": code(loader), "rate": rateText(rate),
      "size": countText(Double(size)), "wait": timeText(wait),
      "regional": workload.input.entries(of: operation).count > 1
        && operation.plan.requirements.survive?.value == .region ? "" : nil,
      "key": key.map(code),
      "logs": codes(
        items.filter { $0.isLog && !$0.isOf(.analytics, .telemetry) && !$0.readers.isEmpty }.map(
          \.name)),
      "id": isExact ? code(dedup["name"]?.text ?? "event-id") : nil,
      "approximate": isExact ? nil : "",
      "window": window.map(timeText),
      "ids": window.map { countText(rounded($0 * rate * workload.input.spec.averageShare)) },
    ]
  }
}
