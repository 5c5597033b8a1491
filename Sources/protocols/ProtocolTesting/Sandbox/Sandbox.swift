import Diagnostics
import Postgres
import ProtocolModel

/// A connection to one of the protocol's databases.
final class SandboxConnection {
  let connection: Connection
  let database: Int
  /// Whether its transaction may have changed a row.
  var hasWritten = false

  init(_ connection: Connection, database: Int) {
    self.connection = connection
    self.database = database
  }
}

/// One protocol's tables on one server, with the sessions that use them.
final class Sandbox {
  private struct Evaluation: Hashable {
    let sql: String
    let values: [SQLValue]
  }

  /// The SQLSTATE of a lock that is not available.
  static let lockedCode = "55P03"

  let file: ProtocolFile
  let traits: ProtocolTraits
  /// The leases, expiries and key windows, in milliseconds.
  private(set) var timers: [Int] = []
  /// The user's SQL that was sent last, for errors that have no place of their own.
  var currentSpan: SourceSpan?
  /// The simulated time, in milliseconds.
  private(set) var now = 0

  /// The microseconds that the steps have taken. Without them, successive transactions would have equal times.
  private var ticks = 0

  private let server: TemporaryServer
  /// Evaluates expressions and invariants, outside of any transaction.
  private let control: SandboxConnection
  private var idle: [[SandboxConnection]]
  private var parameterTypes: [Evaluation: [SQLValue.TypeID]] = [:]
  private var pureValues: [Evaluation: SQLValue] = [:]

  init(_ file: ProtocolFile, on server: TemporaryServer) throws {
    self.file = file
    self.server = server
    traits = ProtocolTraits(file)
    idle = file.databases.map { _ in [] }
    let role = WorldSchema.role
    let database = WorldSchema.database
    let administrator = try server.connect(as: TemporaryServer.administrator, to: "postgres")
    // The role exists if the server has had another protocol.
    _ = try administrator.run("CREATE ROLE \(role) LOGIN")
    try administrator.run("DROP DATABASE IF EXISTS \(database) WITH (FORCE)").check()
    try administrator.run("CREATE DATABASE \(database) OWNER \(role) TEMPLATE template0").check()
    try server.connect(as: TemporaryServer.administrator, to: database).run(WorldSchema.privileged)
      .check()
    // Nothing else runs while it waits, so a lock that it cannot get at once never becomes free.
    let connection = try Self.connect(
      to: file.databases, on: server, settings: [("lock_timeout", "1ms")])
    control = SandboxConnection(connection, database: 0)
  }

  private static func connect(
    to databases: [ProtocolFile.Database], on server: TemporaryServer,
    settings: [(String, String)] = []
  ) throws -> Connection {
    let path = (databases.map { "\"\($0.name)\"" } + ["world", "pg_catalog", "public"]).joined(
      separator: ", ")
    return try server.connect(
      as: WorldSchema.role, to: WorldSchema.database,
      settings: settings + [("search_path", path), ("world.began", "0")]
        + WorldSchema.sessionSettings)
  }

  /// Creates the tables and their first rows.
  func load() throws {
    try control.connection.run(WorldSchema.definition).check()
    for database in file.databases {
      let connection = try Self.connect(to: [database], on: server)
      try connection.run("CREATE SCHEMA IF NOT EXISTS \"\(database.name)\"").check()
      try run(database.definition, on: connection)
    }
    for (database, seed) in file.seeds {
      try run(
        seed,
        on: Self.connect(to: database.map { [file.databases[$0]] } ?? file.databases, on: server))
    }
    try control.connection.run(WorldSchema.snapshot).check()
    for assertion in file.always + file.finally + file.sometimes {
      try run(assertion.query, on: control.connection)
    }
    let intervals = try Set(file.fragments.flatMap(\.intervals)).compactMap { interval in
      try control.connection.run("SELECT (extract(epoch FROM \(interval)) * 1000)::bigint").rows
        .first?[0].text.flatMap { Int($0) }
    }
    let windows = file.services.values.flatMap { [$0.keyWindow ?? 0, $0.lookupLag] }
    timers = Set(intervals + windows).filter { $0 > 0 }.sorted()
  }

  @discardableResult
  private func run(_ sql: Fragment, on connection: Connection) throws -> SQLResult {
    currentSpan = sql.span(at: nil)
    let result = try connection.run(sql.sql)
    if let failure = result.failure { throw error(failure, in: sql) }
    return result
  }

  func error(_ failure: SQLResult.Failure, in sql: Fragment) -> DiagnosticError {
    let help: String? =
      if failure.code == "42501" {
        "a protocol runs as an unprivileged role"
      } else if failure.message.contains(where: { $0.isWhitespace && !$0.isASCII }) {
        "this text has a no-break space or another special space; replace it with ' '"
      } else {
        failure.hint
      }
    return DiagnosticError([
      Diagnostic(failure.message, at: file.location(sql.span(at: failure.position)), help: help)
    ])
  }

  /// Restores the first rows and the clock.
  ///
  /// - Parameter truncates: Whether to restore the physical layout too, which decides the order of unsorted rows.
  ///   That takes several times as long, because it discards all plans.
  func reset(truncates: Bool) throws {
    now = 0
    ticks = 0
    try query(WorldSchema.restore, [SQLValue(truncates)]).check()
  }

  func setClock(to time: Int) throws {
    now = time
    try tick()
  }

  /// Gives the next step a time of its own, and leaves one microsecond after it for expressions and invariants.
  func tick() throws {
    ticks += 2
    if traits.readsLiveClock {
      try query(WorldSchema.setClock, [SQLValue(microseconds + 1)]).check()
    }
  }

  private var microseconds: Int { now * 1000 + ticks }

  // MARK: Sessions

  func takeSession(of database: Int) throws -> SandboxConnection {
    try idle[database].popLast()
      ?? SandboxConnection(
        Self.connect(to: [file.databases[database]], on: server), database: database)
  }

  /// Rolls back the session's transaction, and frees its locks.
  func release(_ session: SandboxConnection) throws {
    if session.connection.isInTransaction || session.connection.awaitsCommit {
      _ = try session.connection.run("ROLLBACK")
    }
    if traits.changesSessions { _ = try session.connection.run(WorldSchema.cleanSession) }
    session.hasWritten = false
    idle[session.database].append(session)
  }

  /// As in PostgreSQL, `now()` does not advance within a transaction.
  private func clockSetting(for session: SandboxConnection) -> String? {
    session.connection.isInTransaction
      ? nil : "SET world.began = '\(microseconds + (session === control ? 1 : 0))'"
  }

  func send(
    _ sql: Fragment, _ values: [SQLValue], on session: SandboxConnection, delaysCommit: Bool = false
  )
    throws
  {
    let types = try types(of: sql, values)
    currentSpan = sql.span(at: nil)
    session.connection.send(
      sql.sql, types: types, values: values,
      // `DISCARD ALL` cannot share its transaction.
      after: sql.verb == "DISCARD" ? nil : clockSetting(for: session), delaysCommit: delaysCommit)
  }

  /// A parameter has the type of its value. A string is like a quoted constant, which takes the type that its place needs.
  private func types(of sql: Fragment, _ values: [SQLValue]) throws -> [SQLValue.TypeID] {
    guard values.contains(where: \.isString) else { return values.map(\.type) }
    let key = Evaluation(sql: sql.sql, values: values.map { SQLValue(nil, type: $0.type) })
    if let known = parameterTypes[key] { return known }
    var types = values.map { $0.isString ? SQLValue.unspecifiedType : $0.type }
    while true {
      let (inferred, failure) = try control.connection.inferTypes(of: sql.sql, given: types)
      guard let failure else {
        parameterTypes[key] = inferred
        return inferred
      }
      // The place of one parameter, such as an argument of `concat`, accepts any type.
      guard failure.code == "42P18",
        let index = Int(failure.message.drop { !$0.isNumber }).map({ $0 - 1 }),
        types.indices.contains(index), types[index] == SQLValue.unspecifiedType
      else { return failure.code == Self.lockedCode ? types : values.map(\.type) }
      types[index] = SQLValue.textType
    }
  }

  // MARK: Queries

  /// Runs SQL of our own.
  func query(_ sql: String, _ values: [SQLValue] = []) throws -> SQLResult {
    control.connection.send(
      sql, types: values.map(\.type), values: values, after: clockSetting(for: control))
    return try control.connection.finish()
  }

  func evaluate(_ expression: Fragment, _ values: [SQLValue]) throws -> SQLValue {
    let key = Evaluation(sql: expression.sql, values: values)
    if let known = pureValues[key] { return known }
    try send(expression, values, on: control)
    let result = try control.connection.finish()
    if let failure = result.failure { throw error(failure, in: expression) }
    let value = result.rows.first?.first ?? .null
    if expression.isPure { pureValues[key] = value }
    return value
  }

  /// The rows of a query; `nil` if a run has locked one of its tables.
  func rows(of sql: Fragment) throws -> SQLResult? {
    try send(sql, [], on: control)
    let result = try control.connection.finish()
    guard let failure = result.failure else { return result }
    if failure.code == Self.lockedCode { return nil }
    throw error(failure, in: sql)
  }

  /// The first assertion that has rows. One query tests them all, because they usually have none.
  func firstWithRows(among group: AssertionGroup) throws -> (
    assertion: ProtocolFile.Assertion, rows: SQLResult
  )? {
    guard let first = group.assertions.first else { return nil }
    currentSpan = first.query.span(at: nil)
    if try query(group.sql).rows.first?.first?.text == "false" { return nil }
    for assertion in group.assertions {
      if let result = try rows(of: assertion.query), !result.rows.isEmpty {
        return (assertion, result)
      }
    }
    return nil
  }
}

extension SQLResult {
  /// Fails if a statement of our own has failed.
  @discardableResult
  func check() throws(PostgresError) -> SQLResult {
    if let failure { throw .disconnected(failure.message) }
    return self
  }
}
