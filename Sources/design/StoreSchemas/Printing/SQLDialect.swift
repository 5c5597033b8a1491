import TextFormatting

/// How a family of servers spells names, values, statements and tables.
enum SQLDialect: String {
  case postgreSQL = "PostgreSQL"
  case mySQL = "MySQL"

  private static let lineWidth = 110

  // MARK: Names and values

  func quoted(_ identifier: String) -> String {
    self == .postgreSQL ? "\"\(identifier)\"" : "`\(identifier)`"
  }

  /// A column's name in SQL. Names from the spec are quoted, because they could be reserved words.
  func column(_ name: String) -> String { Column.standard[name] == nil ? quoted(name) : name }

  private func columns(_ names: [String]) -> String { names.map(column).joined(separator: ", ") }

  /// A string literal, escaped so that no server setting, comment or parameter syntax affects it.
  func literal(_ text: String) -> String {
    func isPlain(_ scalar: Unicode.Scalar) -> Bool {
      Names.isWordCharacter(scalar) || "-. :/+,=()@&!<>".unicodeScalars.contains(scalar)
    }
    if text.unicodeScalars.allSatisfy(isPlain) { return "'\(text)'" }
    guard self == .postgreSQL else {
      // Omit the character set prefix. With a prefix, MariaDB stores the literal unescaped if it
      // appears in a CHECK constraint.
      return "X'\(text.utf8.map { $0.hex(digits: 2) }.joined())'"
    }
    let escaped = text.unicodeScalars.map {
      isPlain($0) ? String($0) : "\\+\($0.value.hex(digits: 6))"
    }
    return "U&'\(escaped.joined())'"
  }

  private var now: String { self == .postgreSQL ? "now()" : "UTC_TIMESTAMP(6)" }

  private func interval(_ seconds: Double) -> String {
    // Cap the interval at 100 years, so that timestamps stay within their range.
    let seconds = min(seconds, 100 * 365 * 86400)
    let units: [(Double, String)] = [(86400, "day"), (3600, "hour"), (60, "minute"), (1, "second")]
    let (size, unit) =
      units.first { seconds.truncatingRemainder(dividingBy: $0.0) == 0 } ?? (1e-6, "microsecond")
    let count = Int((seconds / size).rounded())
    return self == .postgreSQL
      ? "interval '\(count) \(unit)\(count == 1 ? "" : "s")'"
      : "INTERVAL \(count) \(unit.uppercased())"
  }

  /// The SQL for a value, with `prefix` before each column name.
  func text(_ value: Value, prefix: String = "") -> String {
    func text(_ value: Value) -> String { self.text(value, prefix: prefix) }
    return switch value {
    case .column(let name): prefix + column(name)
    case .parameter(let name), .computed(let name): ":\(name)"
    case .text(let string): literal(string)
    case .number(let number): "\(number)"
    case .null: "NULL"
    case .time(0): now
    case .time(let seconds): "\(now) \(seconds < 0 ? "-" : "+") \(interval(abs(seconds)))"
    case .timeAfter(let name):
      self == .postgreSQL
        ? "\(now) + :\(name) * interval '1 second'" : "\(now) + INTERVAL :\(name) SECOND"
    case .sum(let left, let right): "\(text(left)) + \(text(right))"
    case .difference(let left, let right): "\(text(left)) - \(text(right))"
    case .coalesce(let left, let right): "COALESCE(\(text(left)), \(text(right)))"
    case .any(let conditions): "(\(conditions.map(self.text).joined(separator: " OR "))) IS TRUE"
    case .total(let name): "sum(\(column(name)))"
    }
  }

  func text(_ condition: Condition) -> String {
    let values = condition.values.map { text($0) }
    return "\(column(condition.column)) "
      + (values.count == 1
        ? "\(condition.test.rawValue) \(values[0])" : "IN (\(values.joined(separator: ", ")))")
  }

  // MARK: Statements

  func begin(isolation: String?) -> String {
    guard let isolation else { return "BEGIN;" }
    return self == .postgreSQL
      ? "BEGIN ISOLATION LEVEL \(isolation);"
      : "SET TRANSACTION ISOLATION LEVEL \(isolation);\nBEGIN;"
  }

  /// Splits an upsert into an insert and an update if it has conditions or its table has
  /// constraints. A single statement would apply the checks to the row proposed for insertion, not
  /// only to the updated row. Other statements are returned unchanged.
  func expanded(_ statement: Statement, in table: Table?) -> [Statement] {
    guard statement.kind == .upsert,
      !statement.conditions.isEmpty || table?.bounds.isEmpty == false
        || table?.unique.isEmpty == false
    else { return [statement] }
    let create = Statement(.upsert, statement.table, key: statement.key).with {
      $0.initial = statement.initial
    }
    return [create, statement.with { $0.kind = .update }]
  }

  func text(_ statement: Statement, in table: Table?) -> String {
    let clauses = clauses(of: statement, in: table)
    let line = clauses.map { $0.joined(separator: " ") }.joined(separator: " ")
    return (line.count < Self.lineWidth ? line : clauses.map(wrapped).joined(separator: "\n")) + ";"
  }

  private func wrapped(_ pieces: [String]) -> String {
    pieces.wrapped(to: Self.lineWidth, rest: "  ").joined(separator: "\n")
  }

  /// A clause as pieces between which a line can break.
  private func list(_ opening: String, _ items: [String], closing: String = "") -> [String] {
    items.enumerated().map {
      ($0 == 0 ? opening : "") + $1 + ($0 == items.count - 1 ? closing : ",")
    }
  }

  private func clauses(of statement: Statement, in table: Table?) -> [[String]] {
    let name = quoted(statement.table)
    func settings(_ opening: String, prefix: String = "") -> [String] {
      list(
        opening,
        statement.assignments.map { "\(column($0.name)) = \(text($0.value, prefix: prefix))" })
    }
    let filter = tests(of: statement).enumerated().map { "\($0 == 0 ? "WHERE" : "AND") \($1)" }
    let limit = statement.limit.map { "LIMIT \($0)" }
    var clauses: [[String]]
    switch statement.kind {
    case .select:
      let outputs = statement.outputs.map { output in
        output.value == .column(output.name)
          ? column(output.name) : "\(text(output.value)) AS \(quoted(output.name))"
      }
      let order =
        statement.order.isEmpty
        ? nil
        : "ORDER BY "
          + statement.order.map { column($0) + (statement.isDescending ? " DESC" : "") }.joined(
            separator: ", ")
      let lock = statement.lock.map { $0 == .wait ? "FOR UPDATE" : "FOR UPDATE SKIP LOCKED" }
      clauses = [
        list("SELECT ", (statement.selectsAll ? ["*"] : []) + outputs), ["FROM \(name)"] + filter,
        [order, limit, lock].compactMap(\.self),
      ]
    case .update:
      clauses = [settings("UPDATE \(name) SET "), filter]
    case .delete where limit != nil && self == .postgreSQL:
      let key = columns(table?.key ?? [])
      clauses = [
        ["DELETE FROM \(name) WHERE (\(key)) IN ("],
        ["  SELECT \(key) FROM \(name)"] + filter + ["\(limit ?? "") FOR UPDATE SKIP LOCKED)"],
      ]
    case .delete:
      clauses = [["DELETE FROM \(name)"], filter, [limit].compactMap(\.self)]
    case .insert, .insertIfAbsent, .upsert:
      var values: [Binding] = []
      for binding in statement.key + statement.assignments + statement.initial
      where !values.contains(where: { $0.name == binding.name }) {
        // A new row starts at zero, so insert `column + x` as `x`.
        if case .sum(.column, let first) = binding.value {
          values.append(Binding(binding.name, first))
        } else {
          values.append(binding)
        }
      }
      clauses = [
        list("INSERT INTO \(name) (", values.map { column($0.name) }, closing: ")"),
        list("VALUES (", values.map { text($0.value) }, closing: ")"),
      ]
      let key = statement.key.map(\.name)
      switch (statement.kind, self) {
      case (.upsert, .postgreSQL) where !statement.assignments.isEmpty:
        clauses.append(settings("ON CONFLICT (\(columns(key))) DO UPDATE SET ", prefix: "\(name)."))
      case (.upsert, .mySQL) where !statement.assignments.isEmpty:
        clauses.append(settings("ON DUPLICATE KEY UPDATE "))
      case (.upsert, .mySQL):
        clauses.append(["ON DUPLICATE KEY UPDATE \(column(key[0])) = \(column(key[0]))"])
      case (.upsert, .postgreSQL), (.insertIfAbsent, .postgreSQL):
        clauses.append(["ON CONFLICT DO NOTHING"])
      // MySQL reports a duplicate with error 1062. INSERT IGNORE would hide other errors as well.
      default: break
      }
    }
    return clauses.filter { !$0.isEmpty }
  }

  private func tests(of statement: Statement) -> [String] {
    var tests =
      statement.key.map { "\(column($0.name)) = \(text($0.value))" }
      + statement.conditions.map(text)
    if let first = statement.alternatives.first {
      func row(_ values: [String]) -> String {
        values.count == 1 ? values[0] : "(\(values.joined(separator: ", ")))"
      }
      let keys = statement.alternatives.map { row($0.map { text($0.value) }) }
      tests.append("\(row(first.map { column($0.name) })) IN (\(keys.joined(separator: ", ")))")
    }
    if !statement.cursor.isEmpty {
      let last = statement.cursor.map { text($0) }.joined(separator: ", ")
      tests.append("(\(columns(statement.order))) \(statement.isDescending ? "<" : ">") (\(last))")
    }
    if !statement.searched.isEmpty {
      tests.append(
        self == .postgreSQL
          ? "\(document(statement.searched)) @@ websearch_to_tsquery('simple', :search_terms)"
          : "MATCH (\(columns(statement.searched))) AGAINST (:search_terms)")
    }
    if !statement.firstOf.isEmpty {
      let name = quoted(statement.table)
      let same =
        (statement.firstOf.map { "earlier.\($0) = \(name).\($0)" }
          + statement.conditions.filter { $0.column == Column.status.name }.map {
            "earlier.\(text($0))"
          })
      tests.append(
        "NOT EXISTS (SELECT 1 FROM \(name) AS earlier WHERE earlier.id < \(name).id\n    AND \(same.joined(separator: " AND ")))"
      )
    }
    return tests
  }

  private func document(_ names: [String]) -> String {
    "to_tsvector('simple', \(names.map(column).joined(separator: " || ' ' || ")))"
  }

  // MARK: Tables

  private func type(_ kind: Column.Kind) -> String {
    switch (kind, self) {
    case (.integer, _): "bigint"
    case (.key, .postgreSQL), (.text, _): "text"
    case (.key, .mySQL): "varchar(128)"
    case (.time, .postgreSQL): "timestamptz"
    case (.time, .mySQL): "datetime(6)"
    case (.serial, .postgreSQL): "bigint GENERATED ALWAYS AS IDENTITY"
    case (.serial, .mySQL): "bigint AUTO_INCREMENT"
    }
  }

  /// The SQL that creates a table and its indexes.
  ///
  /// - Parameter taken: The table and index names in use, which share a namespace.
  func definition(of table: Table, taken: inout Set<String>) -> String {
    func newName(_ suffix: String) -> String {
      let name = Names.unused(Names.identifier(table.name, suffix), taken.contains)
      taken.insert(name)
      return quoted(name)
    }
    var lines = table.columns.map { column -> String in
      let initial = column.initial.map {
        " DEFAULT \($0 == .now && self == .mySQL ? "(\(now))" : text($0))"
      }
      return
        "\(self.column(column.name)) \(type(column.kind))\(column.isOptional ? "" : " NOT NULL")\(initial ?? ""),"
        + (column.note.map { " -- \($0)" } ?? "")
    }
    if table.isForItem { lines.append("-- Add your own columns here.") }
    let constraints =
      ["PRIMARY KEY (\(columns(table.key)))"]
      + (table.unique.isEmpty ? [] : ["UNIQUE (\(columns(table.unique)))"])
      + (Condition.status(table.states) + table.bounds).map { "CHECK (\(text($0)))" }
    let name = quoted(table.name)
    let ending = self == .mySQL ? " ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_bin" : ""
    let body = (lines + list("", constraints)).map { "  \($0)\n" }.joined()
    // MySQL has no partial indexes, so the status leads the index instead.
    var seen: Set<Table.Index> = []
    let indexes = table.indexes.compactMap { index -> String? in
      var index = index
      index.isForPruning = false
      if self == .mySQL, !index.states.isEmpty {
        index = .init(columns: [Column.status.name] + index.columns)
      }
      guard seen.insert(index).inserted else { return nil }
      let words = (index.states.count == 1 ? index.states : []) + ["by"] + index.columns
      let head = "INDEX \(newName(words.joined(separator: "_"))) ON \(name)"
      guard !index.isFullText else {
        return self == .postgreSQL
          ? "CREATE \(head) USING gin (\(document(index.columns)));"
          : "CREATE FULLTEXT \(head) (\(columns(index.columns)));"
      }
      return
        "CREATE \(head) (\(columns(index.columns)))\(Condition.status(index.states).map { " WHERE \(text($0))" }.joined());"
    }
    return (["CREATE TABLE \(name) (\n\(body))\(ending);"] + indexes).joined(separator: "\n")
  }
}
