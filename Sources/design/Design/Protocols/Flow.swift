import SystemGraph
import SystemModel
import YAMLDocument

/// The business logic of a spec: what its operations do and in which order, and the rules of its data.
///
/// The design of a new system may add safeguards, but it never changes the flow.
enum Flow {
  /// The keys that say where an operation runs and reads, and how long it waits.
  private static let plumbing: Set = [
    "service", "reads_from", "session_by", "settings", "call_timeout", "circuit_breaker",
    "load_shedding",
  ]
  /// The spec keys that add a safeguard to an operation, step or write. For an outlined operation,
  /// the design describes these safeguards instead of setting them.
  private static let safeguards: Set = [
    "guard", "isolation", "from", "ordering_by", "timers", "timeout", "retries",
  ]
  /// Keys that count as safeguards only if the operation makes no call with side effects.
  private static let localSafeguards: Set = ["idempotency_key", "idempotent", "transaction"]
  private static let dataRules = [
    "class", "type", "invariants", "states", "transient", "belongs_to", "reserves", "derived_from",
    "conflict", "escrow", "home", "expires_after", "keep_for", "data_loss",
  ]

  /// Whether an edit of a spec leaves the flow of all its operations and data alone.
  static func isKept(in graph: Graph, from old: SpecTree, to new: SpecTree) -> Bool {
    ["operations", "data"].allSatisfy { old[$0].names == new[$0].names }
      && graph.operations.allSatisfy { isKept(by: $0, from: old, to: new) }
      && old["data"].names.allSatisfy { name in
        dataRules.allSatisfy { old["data"][name][$0] == new["data"][name][$0] }
      }
  }

  static func isKept(by operation: OperationNode, from old: SpecTree, to new: SpecTree) -> Bool {
    var ignored = plumbing
    if !operation.lacksProtocol { ignored.formUnion(safeguards) }
    if !operation.lacksProtocol, operation.effects.isEmpty { ignored.formUnion(localSafeguards) }
    // Marking writes to an unbounded counter as commutative increments does not change the flow.
    if !operation.lacksProtocol, !operation.writes.isEmpty,
      operation.writes.allSatisfy({ $0.value.type?.value == .counter && $0.invariants.isEmpty }),
      operation.plan.writes.allSatisfy({ [nil, .increment].contains($0.update.value) })
    {
      ignored.formUnion(["update", "commutative"])
    }
    let before = old["operations"][operation.name]
    let after = new["operations"][operation.name]
    return before == after
      || flow(of: before, ignoring: ignored) == flow(of: after, ignoring: ignored)
  }

  private static func flow(of part: YAMLValue, ignoring ignored: Set<String>) -> YAMLValue {
    let entries = part.entries.sorted { $0.key < $1.key }.compactMap { entry -> YAMLValue.Entry? in
      switch entry.key {
      case _ where ignored.contains(entry.key): nil
      case "coordinated_by"
      where entry.value == "local-transaction" && ignored.contains("transaction"):
        nil
      // Keep only the event names, because delivery settings are not business logic.
      case "publishes", "consumes": .init(entry.key, .texts(entry.value.keys))
      case "steps":
        .init(entry.key, .list(entry.value.items.map { flow(of: $0, ignoring: ignored) }))
      case "reads", "writes":
        .init(
          entry.key,
          .map(entry.value.entries.map { .init($0.key, flow(of: $0.value, ignoring: ignored)) }))
      default: entry
      }
    }
    return .map(entries)
  }
}

extension OperationNode {
  /// Whether the operation spans stores or services, and the spec does not give its steps.
  package var lacksProtocol: Bool {
    guard value.steps.isEmpty else { return false }
    let originals = writes.filter { !$0.canFollow }
    let objects = originals.filter(\.isBlob)
    let rows = originals.filter { !$0.isBlob }
    return !effects.isEmpty || !objects.isEmpty && !rows.isEmpty
      || unique(rows.compactMap(\.home).filter { !$0.isCache }).count > 1
  }
}
