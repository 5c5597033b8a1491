import Diagnostics
import JSONDocument
import Postgres
import ProtocolModel

/// One line of a sequence diagram.
package struct TraceEvent: Sendable {
  package enum Kind: String, Sendable { case start, step, fault, end, time }

  /// The simulated time, in milliseconds.
  package let time: Int
  package let kind: Kind
  package let run: RunName?
  /// The database, service or procedure that the step addresses.
  package let target: String?
  /// Most traces are never shown, so the text is built on demand.
  let makeText: @Sendable () -> String

  package var text: String { makeText() }
}

/// A property that a schedule has broken.
package struct Violation: Error, Sendable {
  package let name: String
  package let span: SourceSpan
  /// The first rows of its query, or else an explanation.
  package var evidence: [String] = []

  private static let rowLimit = 3

  init(_ name: String, at span: SourceSpan, because reason: String) {
    self.name = name
    self.span = span
    evidence = [reason]
  }

  init(_ assertion: ProtocolFile.Assertion, rows result: SQLResult) {
    name = assertion.name
    span = assertion.span
    evidence = result.rows.prefix(Self.rowLimit).map { row in
      let values = row.map(\.literal).joined(separator: ", ")
      return
        "The query returns \(result.text(of: row) ?? (["", "1"].contains(values) ? "a row" : values))."
    }
  }
}

extension SQLResult {
  /// The named columns of a row; `nil` if it has none.
  func text(of row: [SQLValue]) -> String? {
    let named = zip(columns, row).filter { $0.0.name != "?column?" }.map {
      (name: $0.name, value: $1)
    }
    return named.isEmpty ? nil : named.text
  }

  /// What a statement did, as the end of its line in a trace.
  var summary: String {
    if let failure { return " → error \(failure.code): \(failure.message)" }
    guard let count else { return "" }
    let amount = count == 0 ? "no row" : count == 1 ? "1 row" : "\(count) rows"
    guard let first = rows.first.flatMap(text) else { return " → \(amount)" }
    return " → \(first)\(count > 1 ? " (first of \(amount))" : "")"
  }
}

extension ProtocolFile.Arguments {
  var text: String { map { "\($0.name)=\($0.value.literal)" }.joined(separator: ", ") }

  func value(of name: String) -> SQLValue { last { $0.name == name }?.value ?? .null }

  var json: SQLValue {
    let members = map { name, value in
      let isBare =
        value.type == SQLValue.booleanType || value.isNumber && value.text?.last?.isNumber == true
      return JSONWriter.text(.string(name)) + ":"
        + (value.text.map { isBare ? $0 : JSONWriter.text(.string($0)) } ?? "null")
    }
    return SQLValue("{\(members.joined(separator: ","))}")
  }
}
