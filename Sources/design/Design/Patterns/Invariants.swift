import TextFormatting
import SystemGraph
import SystemModel
import YAMLDocument

/// Enforces an item's invariants in its store.
enum Invariants {
  /// Sets a flag for each of the item's invariants. Each flag enables the advice on how to enforce
  /// that invariant.
  static let rewrite: Rewrite = { name, _, workload in
    guard let item = workload.graph.item(name) else { return nil }
    if item.home?.isLedger == true {
      return ["rules": codes(item.value.invariants.values.map(\.rawValue))]
    }
    // For a set or an insert-only item, a bound limits the number of rows rather than a column.
    let isCounted =
      item.value.type?.value == .set || item.writers.allSatisfy { $0.appends(to: item) }
    var figures: Figures = [
      "reported": item.writers.contains {
        !$0.value.calledBy.isEmpty || !$0.consumes.isEmpty || !$0.effects.isEmpty
      } ? "" : nil,
      "states": item.value.states.map { _ in "" },
      isCounted ? "counted" : "bounded": item.isBounded ? "" : nil,
      "group": item.value.key.map { code($0.value) } ?? "group",
      "identity": item.invariants.contains(.unique) && !TableLayout(item).hasUniqueField
        && !item.isOf(.uniqueness)
        ? item.value.key.map { code($0.value) } : nil,
      "booking": item.value.dataClass?.value == .booking ? "" : nil,
      item.home?.family == .keyValue ? "keyed" : "indexed": "",
    ]
    for invariant in item.invariants { figures[invariant.rawValue] = "" }
    return figures
  }

  /// Declares the constraint for each contended item that the operation writes without reading it.
  static let guardWrites: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.guardKind == nil else {
      return nil
    }
    let writes = operation.plan.writes.filter {
      $0.item.isContended && $0.states.isEmpty && $0.guardKind.value == nil
        && ![.delete, .upsert].contains($0.update.value)
        && !operation.reads.contains(identical: $0.item)
        && !($0.update.value == .increment && $0.item.invariants == [.nonNegative])
        && !($0.update.value == .decrement && $0.item.invariants == [.upperBound])
    }
    for write in writes {
      sketch.fill("writes", write.item.name, of: name, ["guard": "constraint"])
    }
    // No constraint compares a value with the one that it replaces.
    let rising = operation.plan.writes.filter {
      $0.item.invariants == [.monotonic] && $0.update.value == .upsert && $0.guardKind.value == nil
        && !operation.reads.contains(identical: $0.item)
    }
    for write in rising { sketch.fill("writes", write.item.name, of: name, ["guard": "version"]) }
    return writes.isEmpty && rising.isEmpty ? nil : [:]
  }
}
