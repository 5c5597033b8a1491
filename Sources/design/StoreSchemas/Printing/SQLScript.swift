/// A store's schema, followed by its statements inside block comments, so that a client can load
/// the script as it is.
struct SQLScript {
  let model: StoreModel
  let dialect: SQLDialect

  var text: String {
    var taken = Set(model.tables.map(\.name))
    let tables = model.tables.map { comment($0.notes) + dialect.definition(of: $0, taken: &taken) }
    let procedures = model.procedures.map { "/*\n\(text(of: $0))\n*/" }
    return (tables + (procedures.isEmpty ? [] : [legend]) + procedures).joined(separator: "\n\n")
  }

  private func comment(_ sentences: [String]) -> String {
    var lines: [String] = []
    for word in sentences.flatMap({ $0.split(separator: " ") }) {
      if let last = lines.last, last.count + word.count < 110 {
        lines[lines.count - 1] += " \(word)"
      } else {
        lines.append("-- \(word)")
      }
    }
    return lines.map { $0 + "\n" }.joined()
  }

  private var legend: String {
    let used = Set(model.procedures.flatMap(\.statements).compactMap(\.onNoRow))
    let noRowActions = Statement.NoRowAction.allCases.filter(used.contains).map {
      "--   \($0.rawValue)\(String(repeating: " ", count: 10 - $0.rawValue.count))\($0.meaning)"
    }
    let connection =
      dialect == .postgreSQL
      ? "Use READ COMMITTED unless a transaction names another level."
      : "Set each connection to READ COMMITTED and utf8mb4. Count matched rows, and treat error 1062 as no row for an INSERT that has a rule for it."
    let text = comment([
      "The statements follow, inside comments. A :name is a parameter, and a SELECT sets the parameters that it names.",
      "Add your own columns to the writes, and set the types of your fields, which the spec does not give. Amounts are positive integers. A read without a query in the spec finds one row by its key.",
      connection,
      "Repeat a transaction after a deadlock or a serialization failure.",
      "Steps run in order. A step marked \"on\" runs only after that outcome, or if a \"then\" names it.",
      "A failed call ends the run, after those steps. An undo must be safe to repeat.",
      noRowActions.isEmpty ? "" : "If a statement finds no row:",
    ])
    return noRowActions.isEmpty
      ? String(text.dropLast()) : text + noRowActions.joined(separator: "\n")
  }

  private func text(of procedure: Procedure) -> String {
    let name = Names.word(procedure.name)
    let head =
      "-- operation: \(name), on \(procedure.trigger.rawValue)\n" + comment(procedure.notes)
    return head + procedure.steps.map { "\n" + text(of: $0, in: procedure) }.joined(separator: "\n")
  }

  private func text(of step: Procedure.Step, in procedure: Procedure) -> String {
    var step = step
    step.actions = step.actions.flatMap { action in
      action.statement.map {
        dialect.expanded($0, in: model.table($0.table)).map(Procedure.Action.run)
      } ?? [action]
    }
    let outcomes = step.outcomes.map(\.rawValue).joined(separator: " or ")
    var lines = [
      "-- step: \(step.name)" + (outcomes.isEmpty ? "" : ", on \(outcomes)")
        + (step.handled.isEmpty ? "" : " of \(step.handled.joined(separator: " or "))")
    ]
    let transactions = step.transactions.filter { range in
      let statements = step.actions[range].compactMap(\.statement)
      return procedure.isolation != nil || step.actions[range].contains(where: \.isInclude)
        || statements.count > 1 && statements.contains { $0.kind != .select || $0.lock != nil }
    }
    var names: Set<String> = []
    for (index, action) in step.actions.enumerated() {
      // Poll at the default isolation level, because concurrent polls would conflict at a higher
      // one.
      let isolation =
        step.statements.contains { $0.lock == .skipLocked } && !step.isAtomic
        ? nil : procedure.isolation
      if transactions.contains(where: { $0.lowerBound == index }) {
        lines.append(dialect.begin(isolation: isolation))
      }
      switch action {
      case .run(let statement):
        let name = Names.unused("\(statement.verb)_\(statement.table)", names.contains)
        names.insert(name)
        let onNoRow = statement.onNoRow.map { ", no row: \($0.rawValue)" } ?? ""
        lines.append(
          "-- name: \(Names.word(procedure.name)).\(step.name).\(name)\(onNoRow)\n"
            + comment([statement.note].compactMap(\.self))
            + dialect.text(statement, in: model.table(statement.table)))
      case .call(let call):
        let subject = call.subject.map { ":\($0)" }.joined(separator: " ")
        lines.append(
          "-- \(call.kind.rawValue): \(Names.word(call.service))"
            + (subject.isEmpty
              ? "" : ", \(call.isKeyed ? "with idempotency key" : "for") \(subject)"))
      case .include(let name): lines.append("-- Run the procedure \(name) here.")
      case .elsewhere(let sentence): lines.append("-- \(sentence)")
      case .missing(let sentence): lines.append(String(comment(["Missing:", sentence]).dropLast()))
      }
      if transactions.contains(where: { $0.upperBound == index }) { lines.append("COMMIT;") }
    }
    return (lines + (step.next.map { ["-- then: \($0)"] } ?? [])).joined(separator: "\n")
  }
}

extension Statement {
  fileprivate var verb: String {
    switch kind {
    case .select: "select"
    case .insert, .insertIfAbsent: "insert"
    case .upsert: "upsert"
    case .update: "update"
    case .delete: "delete"
    }
  }
}

extension Statement.NoRowAction {
  fileprivate var meaning: String {
    switch self {
    case .continue: "Go on with the next statement."
    case .skip: "Roll back, and go on after this transaction."
    case .stop:
      "Roll back, run the steps on stop, and finish: the work is already done, or is not allowed."
    case .retry: "Roll back, run the steps on retry, and try the operation again."
    case .reject: "Roll back, and handle it like a rejected call."
    case .end:
      "Roll back, and do nothing more: no work is due, or another worker has taken it over."
    }
  }
}
