import Budgets
import Diagnostics
import Expressions
import Knowledge
import SystemGraph

/// Exposes capacity budgets as facts of their subjects.
struct BudgetFacts {
  let base: FactBase

  static let fields = [
    RecordField(
      name: "budgets", type: .list(.record("budget")),
      meaning: "Its capacity budgets in every scenario, by descending utilization."),
    RecordField(
      name: "overloads", type: .list(.record("budget")),
      meaning: "The budgets that it exceeds, each only in the first scenario in which it does."),
  ]

  static let storeFields =
    fields + [
      RecordField(
        name: "has_unbounded_slot", type: .bool,
        meaning: "A change feed reads its log through a slot that may retain any amount of log.")
    ]

  static let operationFields =
    fields + [
      number("peak_rate", "Its `rate`, or else the rate that its triggers imply."),
      RecordField(
        name: "drain_time", type: .duration,
        meaning:
          "The time in which it works off the backlog of a burst or a peak; 0 if it has none."),
    ]

  static let dataFields =
    fields + [
      text(
        "size_conflict", "The calculation that contradicts its declared size; empty if none does."),
      number("peak_writes", "The rows that are written at peak."),
      number("peak_reads", "The reads at peak."),
      number("total_size", "Its declared or computed size; 0 if it is unknown.", unit: "bytes"),
    ]

  private static func number(_ name: String, _ meaning: String, unit: String = "per second")
    -> RecordField
  {
    RecordField(name: name, type: .double, unit: unit, meaning: meaning)
  }

  static let type = RecordType(
    name: "budget",
    fields: [
      text("kind", "What is compared.", Budget.Kind.allCases.map(\.rawValue)),
      text(
        "scenario", "The conditions of the comparison.", Budget.Scenario.allCases.map(\.rawValue)),
      text("status", "The outcome.", Budget.Status.allCases.map(\.rawValue)),
      text("bound", "What sets the limit.", Budget.Bound.allCases.map(\.rawValue)),
      text("loss", "The failure domain lost in the scenario.", ["none", "node", "zone", "region"]),
      RecordField(
        name: "utilization", type: .double,
        meaning: "Demand divided by limit, with the best plausible value of each unspecified input."
      ),
      text("condition", "The scenario, as the start of a sentence."),
      text("sum", "The calculation, as a clause."),
      text("fix", "The values that would fit, as a sentence."),
      text("basis", "Sentences that list the assumptions and the line of each input."),
      text("question", "The question that would settle the budget; empty if there is none."),
      RecordField(
        name: "fix_keys", type: .list(.string),
        meaning: "The keys that `fix` changes, if a patch can follow from them."),
      RecordField(
        name: "fix_count", type: .int,
        meaning: "The pool or batch size that `fix` recommends, or 0."),
    ])

  private static func text(_ name: String, _ meaning: String, _ words: [String] = []) -> RecordField
  {
    RecordField(name: name, type: .string, unit: nil, meaning: meaning, words: words)
  }

  func fill() {
    let graph = base.graph
    let sections: [[Node]] = [graph.operations, graph.services, graph.stores, graph.data]
    let bySubject = Dictionary(grouping: base.budgets.budgets) { ObjectIdentifier($0.subject) }
    for nodes in sections {
      guard let type = nodes.first?.record.type, let all = type.index(of: "budgets"),
        let over = type.index(of: "overloads")
      else { continue }
      for node in nodes {
        let budgets = bySubject[ObjectIdentifier(node)] ?? []
        let records = budgets.map(record)
        node.record.values[all] = .records(records)
        node.record.values[over] = .records(zip(budgets, records).filter(\.0.isReported).map(\.1))
      }
    }
    for item in graph.data {
      item.record.set("size_conflict", .string(base.budgets.understatedSizes[item.name] ?? ""))
      let load = base.budgets.items[item.name]
      item.record.set("peak_writes", .double(load?.rowsWritten ?? 0))
      item.record.set("peak_reads", .double(load?.reads ?? 0))
      item.record.set("total_size", .double(load?.bytes ?? 0))
    }
    for operation in graph.operations {
      operation.record.set("peak_rate", .double(base.budgets.rates[operation.name]?.items ?? 0))
      let drain = min(base.budgets.drainTimes[operation.name] ?? 0, 1e9)
      operation.record.set("drain_time", .duration(.seconds(drain.rounded())))
    }
    let unbounded = Set(base.budgets.unboundedSlots.map(\.name))
    for store in graph.stores {
      let index = store.record.type.index(of: "has_unbounded_slot")!
      store.record.values[index] = .bool(unbounded.contains(store.name))
    }
  }

  func record(_ budget: Budget) -> Expressions.Record {
    let path =
      "\(budget.subject.record.path).budgets.\(budget.kind.rawValue).\(budget.scenario.rawValue)"
    let record = Expressions.Record(type: Self.type, path: path)
    let values: [Value] = [
      .string(budget.kind.rawValue), .string(budget.scenario.rawValue),
      .string(budget.status.rawValue), .string(budget.bound.rawValue),
      .string(budget.loss ?? "none"), .double(budget.utilization), .string(budget.condition),
      .string(budget.sum), .string(budget.fix), .string(basis(budget.basis)),
      .string(budget.question ?? ""), .texts(budget.fixKeys),
      .int(.init(min(budget.fixCount ?? 0, 1e15))),
    ]
    for (index, value) in values.enumerated() { record.values[index] = value }
    return record
  }

  private func basis(_ figure: Estimate) -> String {
    var sentences: [String] = []
    if !figure.assumptions.isEmpty {
      sentences.append("This assumes that \(ValueText.joined(figure.assumptions)).")
    }
    if !figure.guesses.isEmpty {
      let paths = ValueText.joined(
        unique(figure.guesses.map(\.path)).prefix(3).map(ValueText.marked))
      sentences.append("The sum uses the most favorable plausible value for \(paths).")
    }
    var lines: [(label: String, keys: [String])] = []
    for input in figure.inputs.sorted(by: { $0.span.start < $1.span.start }) {
      let location = SourceLocation(file: base.file, span: input.span)
      let file = base.file.parts.isEmpty ? "" : " of \(ValueText.marked(location.file.name))"
      let label = "line \(location.start.line)\(file)"
      if lines.last?.label != label { lines.append((label, [])) }
      lines[lines.count - 1].keys.append(ValueText.marked(input.key))
    }
    let inputs = lines.map { "\(unique($0.keys).joined(separator: ", ")) (\($0.label))" }
    if !inputs.isEmpty {
      sentences.append("These figures come from \(inputs.joined(separator: " and from ")).")
    }
    return sentences.joined(separator: " ")
  }
}
