import SystemModel

extension OperationNode {
  /// Whether a write adds a row instead of updating an existing row.
  package func appends(to item: DataNode, _ update: Resolved<UpdateKind>? = nil) -> Bool {
    let write = plan.writes.first { $0.item === item }
    if let kind = (update ?? write?.update)?.value { return kind == .append }
    // A write that requires the row to be in some state updates an existing row.
    guard write?.states.isEmpty != false else { return false }
    if let type = item.value.type { return type.value == .log }
    guard item.value.items?.value != 1, !reads.contains(identical: item) else { return false }
    return [.order, .booking, .messages, .auditLog, .telemetry, .comments, .analytics, .feed]
      .contains(item.value.dataClass?.value)
  }
}

extension DataNode {
  /// Whether the item's writers only add to it.
  package var onlyGrows: Bool {
    value.type?.value == .log
      || value.type?.value == .counter && !writers.isEmpty
        && writers.allSatisfy { $0.plan.update.value == .increment }
  }
}
