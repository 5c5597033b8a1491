import Design
import SystemGraph
import SystemModel

/// The SQL that adds one safeguard to an operation of an existing system.
package struct SafeguardSQL {
  private let operation: OperationNode?
  private let dialect: SQLDialect?
  /// The item that the safeguard protects.
  private let item: DataNode?

  package init(in store: StoreNode, operation: OperationNode?, item: DataNode?) {
    self.operation = operation
    self.item = item
    dialect = if case .sql(let dialect) = StoreSchema.Output(store) { dialect } else { nil }
  }

  /// Whether the write has a stored version to compare.
  package var updatesExistingRow: Bool {
    let others: [UpdateKind?] = [.insert, .append, .insertIfAbsent, .upsert, .delete]
    return operation?.plan.writes.contains { $0.item === item && others.contains($0.update.value) }
      != true
  }

  /// Replaces the placeholders `TABLE_NAME` and `INDEX_NAME` in a snippet of the catalog.
  package func naming(_ code: String) -> String {
    let name = Names.identifier(item?.name ?? "protected_rows")
    // Default to PostgreSQL's double quotes, which also work in SQLite, CQL and JavaScript.
    let quoting = dialect ?? .postgreSQL
    return code.replacing("TABLE_NAME", with: quoting.quoted(name))
      .replacing("INDEX_NAME", with: quoting.quoted(Names.identifier(name, "unique")))
  }

  /// Returns the SQL that implements a spec edit, or `nil` if there is no SQL for this store or for
  /// the edited key.
  ///
  /// - Parameter keys: The path of the edited key.
  package func text(setting keys: [String], to value: String) -> String? {
    guard let dialect, let operation else { return nil }
    func commented(_ comment: String, _ statements: Statement...) -> String {
      (["-- \(comment)"] + statements.map { dialect.text($0, in: nil) }).joined(
        separator: "\n")
    }
    switch (keys.last, value) {
    case ("idempotency_key", _):
      // Never expire the idempotency keys of a `once_per` step, or the step could run again.
      let expires = operation.plan.steps.allSatisfy { $0.oncePer == nil }
      // A job's key names the record too, or its second record would count as a duplicate.
      let record = IdempotencyKeys(name: "idempotency_keys").insert(
        value == "period" ? "record-and-period" : value, of: operation.name, window: nil,
        for: operation,
        keepsResponse: false, expires: expires)
      let duplicate = dialect == .mySQL ? "it fails with error 1062" : "it inserts no row"
      return commented(
        "Run this in the same transaction as the write. The primary key is (idempotency_key, operation).\n"
          + "-- If \(duplicate), the request is a duplicate: skip it."
          + (expires ? "" : " Never delete these keys."),
        record)
    case ("via", "outbox") where keys.count > 2:
      let event = keys[keys.count - 2]
      let relay = Outbox.relayName(
        to: operation.publishes.first { $0.event == event }?.store?.name ?? "broker")
      return commented(
        "Run this in the transaction that makes the change. A relay publishes each row, and then deletes it.",
        Outbox(name: "outbox").insert(event, for: relay))
    case ("guard", "serializable"), ("isolation", "serializable"):
      let failure =
        dialect == .mySQL ? "a deadlock (error 1213)" : "a serialization failure (SQLSTATE 40001)"
      return "-- Retry the whole transaction after \(failure).\n"
        + dialect.begin(isolation: "SERIALIZABLE")
    default: break
    }
    guard keys.last == "guard", let item else { return nil }
    var names = Names()
    let rows = ItemTable(item, names: &names)
    let table = dialect.quoted(rows.name)
    switch GuardKind(rawValue: value) {
    case .rowLock:
      let query = Statement(.select, rows.name, key: rows.key).with {
        $0.selectsAll = true
        $0.lock = .wait
      }
      return commented("Run this on the primary, in the transaction that writes the row.", query)
    case .compareAndSet, .version:
      guard updatesExistingRow else { return nil }
      let version = Value.computed(rows.parameter("version"))
      let isNewer =
        value == GuardKind.version.rawValue && !operation.reads.contains(identical: rows.item)
      let update = Statement(.update, rows.name, key: rows.key).with {
        $0.assignments = [
          Binding(.version, isNewer ? version : .sum(.column(Column.version.name), .number(1)))
        ]
        $0.conditions = [Condition(.version, isNewer ? .less : .equal, version)]
      }
      let reason =
        isNewer
        ? "the row is missing or already has this version or a newer one"
        : "another writer came first, so read again and retry"
      return commented("Also set your own columns. If no row is updated, \(reason).", update)
    case .constraint where !rows.table.bounds.isEmpty:
      let caveat =
        dialect == .mySQL
        ? "-- Before 8.0.16, MySQL accepts a CHECK constraint but ignores it.\n" : ""
      return caveat
        + rows.table.bounds.map { "ALTER TABLE \(table) ADD CHECK (\(dialect.text($0)));" }.joined(
          separator: "\n")
    case .uniqueIndex where rows.has(.unique) || rows.layout.hasUniqueField:
      let isStated = !rows.layout.hasUniqueField
      let columns = (isStated ? rows.table.key : rows.uniqueColumns).map(dialect.column).joined(
        separator: ", ")
      return (isStated ? "" : "-- unique_key stands for the columns whose values must be unique.\n")
        + (rows.lacksUniqueIndex
          ? "-- If some states free the value, use a unique index on the rows in the other states instead.\n"
          : "")
        + "ALTER TABLE \(table) ADD UNIQUE (\(columns));"
    default: return nil
    }
  }
}
