import Diagnostics
import SystemModel

/// A change to one key of the spec.
package struct SpecEdit: Hashable, Sendable {
  enum Change: Hashable, Sendable {
    case set(String)
    case remove
    /// Swaps two entries of the list that the path refers to.
    case swap(Int, Int)
  }

  enum Component: Hashable, Sendable {
    case key(String)
    /// An entry of a list.
    case entry(Int, name: String)
  }

  let components: [Component]
  let change: Change

  /// The path of the edited key, such as `operations.pay.steps.charge.on_timeout`.
  package var path: String {
    components.map {
      switch $0 {
      case .key(let name), .entry(_, let name): name
      }
    }.joined(separator: ".")
  }

  /// The edit as one line, such as `operations.pay.guard: row-lock`.
  package var text: String {
    switch change {
    case .set(let value): "\(path): \(value)"
    case .remove: "remove \(path)"
    case .swap(let first, let second): "swap entries \(first + 1) and \(second + 1) of \(path)"
    }
  }
}

/// A replacement for a span of the original spec. If the span is empty, the text is inserted.
package struct TextReplacement: Hashable, Sendable {
  package let span: SourceSpan
  package let text: String
}

/// Edits to the spec under which a violated check passes and no other check gets worse.
package struct VerifiedFix: Sendable {
  /// The steps of the fix, as imperative sentences.
  package let steps: [String]
  package let edits: [SpecEdit]
  /// The text replacements that implement the edits, in ascending order and without overlaps.
  package let replacements: [TextReplacement]
  /// The violated checks that pass after the edits.
  package let resolves: [Check.ID]
  /// The number of states explored to confirm that the check passes.
  package let states: Int

  package var summary: String { steps.joined(separator: " ") }
}

/// Builds edits from the indices of a design.
extension Design {
  func edit(operation: Int, _ keys: String..., to value: String?) -> SpecEdit {
    edit(["operations", operations[operation].name] + keys, to: value)
  }

  /// Returns an edit to the step if the spec lists that step, and otherwise to the operation.
  func edit(operation: Int, step: Int, _ key: String, to value: String?) -> SpecEdit {
    let step = operations[operation].steps[step]
    guard let position = step.position else { return edit(operation: operation, key, to: value) }
    return SpecEdit(
      components: stepsPath(operation) + [.entry(position, name: step.name ?? ""), .key(key)],
      change: value.map(SpecEdit.Change.set) ?? .remove)
  }

  func stepsPath(_ operation: Int) -> [SpecEdit.Component] {
    [.key("operations"), .key(operations[operation].name), .key("steps")]
  }

  func edit(_ keys: [String], to value: String?) -> SpecEdit {
    SpecEdit(
      components: keys.map(SpecEdit.Component.key),
      change: value.map(SpecEdit.Change.set) ?? .remove)
  }

  /// Returns the edit that declares a protection in the spec.
  func declaration(of protection: Protection) -> SpecEdit {
    switch protection {
    case .idempotency(let index): edit(operation: index, "idempotent", to: "true")
    case .guardedWrite(let index): edit(operation: index, "guard", to: "compare-and-set")
    case .serializable(let index): edit(operation: index, "isolation", to: "serializable")
    case .versionCheck(let index): edit(operation: index, "guard", to: "version")
    case .sharedTransaction(let index):
      edit(operation: index, "coordinated_by", to: "local-transaction")
    case .durableProgress(let index): edit(operation: index, "progress", to: "durable")
    case .retriable(let index, let step):
      edit(operation: index, step: step, "retriable", to: "true")
    case .outbox(let index, let position):
      edit(
        operation: index, "publishes", operations[index].publishes[position].event, "via",
        to: "outbox")
    case .orderedDelivery(let index, let position):
      edit(
        operation: index, "consumes", operations[index].consumes[position].event, "ordering",
        to: "per-key")
    case .singleFiring(let index): edit(operation: index, "fires_on", to: "one-instance")
    case .noUserRetry(let index): edit(operation: index, "repeated_by_users", to: "false")
    case .session(let index): edit(operation: index, "session_by", to: "leader")
    case .holding(let index, let lock): edit(operation: index, "holds", to: locks[lock].name)
    case .readOnly(let index): edit(["services", services[index].name, "read_only"], to: "true")
    case .deduplication(let index):
      edit(["services", services[index].name, "idempotency_keys"], to: "true")
    case .fencing(let index): edit(["coordination", locks[index].name, "fencing"], to: "token")
    case .transactionScope(let index):
      edit(["coordination", locks[index].name, "scope"], to: "transaction")
    case .invalidation(let index):
      edit(
        ["stores", stores[index].name, "cache", "invalidation"],
        to: stores[index].role == .cache && !stores[index].hasSeparateCopies
          ? "before-ack" : "stream")
    case .expiry(let index):
      edit(["stores", stores[index].name, "cache", "ttl"], to: expiry(forCachesIn: index).notation)
    }
  }

  /// The longest TTL that every reader of the store's cache entries accepts.
  func expiry(forCachesIn store: Int) -> Duration {
    cells.indices.filter { cells[$0].store == store && isCache($0) }
      .map { staleness(of: $0) ?? Self.defaultStaleness }.min() ?? Self.defaultStaleness
  }
}
