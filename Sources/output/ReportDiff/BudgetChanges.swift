import JSONDocument
import Markup
import TextFormatting

/// A capacity budget whose utilization differs between two designs by a percentage point or more.
struct BudgetChange {
  let kind: String
  let subject: String
  let scenario: String
  /// The utilization before and after the change. Each value is infinite if demand is unbounded,
  /// and `nil` if the budget is not checked.
  let before: Double?
  let after: Double?
  /// Whether the new design has little or no headroom.
  let isNearLimit: Bool

  var isTighter: Bool { (after ?? 0) > (before ?? 0) }
  /// Whether utilization has increased and the budget has little or no headroom left.
  var isSerious: Bool { isTighter && isNearLimit }

  /// Returns the changes, highest utilization first. The result is empty if either report has no
  /// budgets section.
  static func changes(_ old: JSONValue, _ new: JSONValue) -> [BudgetChange] {
    guard let oldRows = old["budgets"]?.items, let newRows = new["budgets"]?.items else {
      return []
    }
    let (before, after) = (utilizations(oldRows), utilizations(newRows))
    let changes = Set(before.keys).union(after.keys).compactMap { key -> BudgetChange? in
      // If a report lacks this failure scenario, fall back on the utilization at peak load, because
      // a report omits a scenario that neither raises utilization nor prompts a question about an
      // unspecified input.
      let peak = [key[0], key[1], "peak"]
      let (was, now) = ((before[key] ?? before[peak])?.share, after[key] ?? after[peak])
      guard text(was) != text(now?.share) else { return nil }
      return BudgetChange(
        kind: key[0], subject: key[1], scenario: key[2], before: was, after: now?.share,
        isNearLimit: now?.isNearLimit == true)
    }
    return changes.sorted {
      ($1.after ?? 0, $0.subject, $0.kind, $0.scenario) < (
        $0.after ?? 0, $1.subject, $1.kind, $1.scenario
      )
    }
  }

  /// Returns the utilization of each budget, omitting budgets whose demand is entirely unspecified.
  private static func utilizations(_ rows: [JSONValue]) -> [[String]: (
    share: Double, isNearLimit: Bool
  )] {
    var utilizations: [[String]: (share: Double, isNearLimit: Bool)] = [:]
    for row in rows {
      let key = ["kind", "subject", "scenario"].compactMap { row[$0]?.text }
      let utilization = row["utilization"]?.number ?? .infinity
      let isAssumed = row["inputs"]?.items?.isEmpty == true && row["status"]?.text == "ok"
      if key.count == 3, utilization > 0, !isAssumed {
        utilizations[key] = (
          utilization, ["tight", "absorbed", "over"].contains(row["status"]?.text)
        )
      }
    }
    return utilizations
  }

  private static func text(_ utilization: Double?) -> String {
    guard let utilization else { return "not checked" }
    let percent = (utilization * 100).rounded()
    return percent < 1e15 ? NumberText.grouped(Int64(percent), from: 1000) + "%" : "unbounded"
  }

  private var name: String {
    "\(MarkdownText.code(subject)) \(MarkdownText.inline(kind))"
      + (scenario == "peak" ? "" : " (\(MarkdownText.inline(scenario)))")
  }

  /// Returns a single line that lists up to three changes, or no lines if `changes` is empty.
  static func lines(_ title: String, _ changes: [BudgetChange]) -> [String] {
    guard !changes.isEmpty else { return [] }
    let listed = changes.prefix(3).map { "\($0.name) \(text($0.before)) → \(text($0.after))" }
    let more = changes.count > 3 ? "; \(changes.count - 3) more" : ""
    return ["\(title): \(listed.joined(separator: "; "))\(more)."]
  }

  var cells: [String] { [MarkdownText.cell(name), Self.text(before), Self.text(after)] }

  var json: JSONValue {
    func value(_ number: Double?) -> JSONValue {
      number.flatMap { $0.isFinite ? .double($0) : nil } ?? .null
    }
    return [
      "kind": .string(kind), "subject": .string(subject), "scenario": .string(scenario),
      "before": value(before), "after": value(after), "tighter": .bool(isTighter),
    ]
  }
}
