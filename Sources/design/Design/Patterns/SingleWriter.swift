import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Runs the operations of a replicated state machine on its one writer.
enum SingleWriter {
  /// The commands per second that a replay applies, and the bytes per second at which a snapshot loads.
  private static let recovery = (commands: 1e6, bytes: 500e6)

  static let rewrite: Rewrite = { name, sketch, workload in
    guard let store = workload.graph.store(name),
      sketch.placement(of: name)?.archetype.kind == .engine
    else { return nil }
    let writers = unique(store.writers)
    for writer in writers {
      sketch.operations[writer.name].fill([
        "guard": "single-writer", "idempotency_key": "request-id",
      ])
    }
    let rate = writers.reduce(0) { $0 + workload.rate(of: $1) }
    let bytes = store.data.filter { !$0.isLog }.reduce(0) { $0 + workload.load(of: $1).bytes }
    // Aim for a minute of log replay on a restart, with snapshots a minute to an hour apart.
    let interval = max(60, min(3600, (recovery.commands / max(rate, 1)).rounded(.down) * 60))
    return [
      "writers": codes(writers.map(\.name)), "rate": rateText(rate),
      "state": bytes > 0 ? sizeText(bytes) : nil,
      "interval": timeText(interval), "commands": countText(rounded(rate * interval)),
      "restart": timeText(roundTime(bytes / recovery.bytes + rate * interval / recovery.commands)),
      "key": store.data.lazy.compactMap { $0.value.key?.value }.first.map(code),
    ]
  }
}
