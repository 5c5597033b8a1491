#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// A session on a `TemporaryServer`.
///
/// This is a minimal client, because libpq needs libraries that cannot be linked statically. It knows
/// no TLS and no passwords, so it cannot reach any other server.
package final class Connection {
  /// The real time that one statement can take, without its waits for locks.
  package static let timeLimit = Duration.seconds(10)
  /// The most bytes in the response to one statement.
  package static let sizeLimit = 1_000_000

  private struct Statement: Hashable {
    let sql: String
    let types: [SQLValue.TypeID]
  }

  private let socket: LocalSocket
  private let isCancelled: @Sendable () -> Bool
  private var received: [UInt8] = []
  private var consumed = 0
  private var prepared: [Statement: String] = [:]
  /// The statement that the server is preparing.
  private var preparing: (statement: Statement, name: String)?
  /// Whether the messages that arrive are still those of the `SET` before a statement.
  private var isSetting = false
  /// Whether the statement in progress must not commit until `commit()` is called.
  private var delaysCommit = false
  private var preparedCount = 0
  private var result = SQLResult()
  private var parameterTypes: [SQLValue.TypeID] = []

  /// The ID of the session's server process.
  package private(set) var processID: Int32 = 0
  /// Whether a transaction block is open, or has failed and awaits its rollback.
  package private(set) var isInTransaction = false
  /// Whether an autocommitted statement has run, and waits for `commit()`.
  package private(set) var awaitsCommit = false

  init(
    _ socket: LocalSocket, settings: [(String, String)], isCancelled: @escaping @Sendable () -> Bool
  )
    throws(PostgresError)
  {
    self.socket = socket
    self.isCancelled = isCancelled
    var writer = MessageWriter()
    writer.message(nil) { writer in
      writer.int32(3 << 16)
      for (name, value) in settings {
        writer.string(name)
        writer.string(value)
      }
      writer.string("")
    }
    socket.write(writer.bytes)
    _ = try finish()
  }

  /// Runs any number of statements without parameters, and returns the last result.
  package func run(_ sql: String) throws(PostgresError) -> SQLResult {
    var writer = MessageWriter()
    writer.message("Q") { $0.string(sql) }
    socket.write(writer.bytes)
    return try finish()
  }

  /// Starts a statement, which stays prepared for later calls.
  ///
  /// - Parameters:
  ///   - setting: A `SET` command that runs first, in the same transaction and round trip.
  ///   - delaysCommit: Whether the statement keeps its implicit transaction open if it succeeds.
  package func send(
    _ sql: String, types: [SQLValue.TypeID], values: [SQLValue], after setting: String? = nil,
    delaysCommit: Bool = false
  ) {
    let statement = Statement(sql: sql, types: types)
    var writer = MessageWriter()
    isSetting = setting != nil
    if let setting {
      parse(Statement(sql: setting, types: []), as: "", &writer)
      execute("", with: [], &writer)
    }
    let known = prepared[statement]
    let name = known ?? "dsdesign \(preparedCount)"
    if known == nil {
      preparedCount += 1
      preparing = (statement, name)
      parse(statement, as: name, &writer)
    }
    execute(name, with: values, &writer)
    // Unlike Sync, Flush asks for the result without ending the implicit transaction.
    writer.message(delaysCommit ? "H" : "S")
    self.delaysCommit = delaysCommit
    socket.write(writer.bytes)
  }

  /// Starts the delayed commit. `receive` then returns the statement's result again, with any error.
  package func commit() {
    var writer = MessageWriter()
    writer.message("S")
    socket.write(writer.bytes)
    (delaysCommit, awaitsCommit) = (false, false)
  }

  /// The types that the server infers for the unspecified parameters of a statement.
  package func inferTypes(of sql: String, given types: [SQLValue.TypeID]) throws(PostgresError)
    -> (types: [SQLValue.TypeID], failure: SQLResult.Failure?)
  {
    var writer = MessageWriter()
    parse(Statement(sql: sql, types: types), as: "", &writer)
    writer.message("D") { $0.string("S") }
    writer.message("S")
    socket.write(writer.bytes)
    let failure = try finish().failure
    return (failure == nil ? parameterTypes : types, failure)
  }

  private func execute(_ name: String, with values: [SQLValue], _ writer: inout MessageWriter) {
    writer.message("B") { writer in
      writer.string("")
      writer.string(name)
      writer.int16(0)
      writer.int16(values.count)
      for value in values { writer.value(value.text) }
      writer.int16(0)
    }
    writer.message("D") { $0.string("P") }
    writer.message("E") { writer in
      writer.string("")
      writer.int32(0)
    }
  }

  private func parse(_ statement: Statement, as name: String, _ writer: inout MessageWriter) {
    writer.message("P") { writer in
      writer.string(name)
      writer.string(statement.sql)
      writer.int16(statement.types.count)
      for type in statement.types { writer.int32(Int(type)) }
    }
  }

  /// Waits for the result of the statement that was sent, also through its waits for locks.
  package func finish() throws(PostgresError) -> SQLResult {
    let deadline = ContinuousClock.now + Self.timeLimit
    while true {
      if let result = try receive(until: deadline) { return result }
    }
  }

  /// Waits for the result of the statement that was sent.
  ///
  /// - Returns: `nil` if the statement waits for a lock. The server logs such a wait to the client
  ///   after its test for a deadlock, so the statement that closes a cycle is always the victim.
  package func receive(until deadline: ContinuousClock.Instant = .now + timeLimit)
    throws(PostgresError) -> SQLResult?
  {
    var size = 0
    while true {
      var message = try nextMessage(until: deadline)
      size += message.bytes.count + 5
      guard size <= Self.sizeLimit else { throw .tooLarge }
      switch message.kind {
      case "Z":
        isInTransaction = message.byte() != UInt8(ascii: "I")
        (preparing, awaitsCommit) = (nil, false)
        defer { result = SQLResult() }
        return result
      case "N":
        let fields = message.fields()
        if fields["R"] == "ProcSleep", fields["M"]?.contains("still waiting") == true { return nil }
      case "G", "H": throw .copyUnsupported
      case "C" where delaysCommit && !isSetting:
        take(&message)
        (delaysCommit, awaitsCommit) = (false, true)
        return result
      case "E" where delaysCommit:
        take(&message)
        commit()
      default: take(&message)
      }
    }
  }

  private func take(_ message: inout MessageReader) {
    switch message.kind {
    case "1": if let preparing, !isSetting { prepared[preparing.statement] = preparing.name }
    case "K": processID = Int32(message.int32())
    case "C":
      result.tag = message.string()
      isSetting = false
      if ["DEALLOCATE ALL", "DISCARD ALL"].contains(result.tag) { prepared = [:] }
    case "t": parameterTypes = (0..<message.int16()).map { _ in message.typeID() }
    case "D": result.rows.append(readRow(&message))
    case "T":
      result.rows = []
      result.columns = (0..<message.int16()).map { _ in
        let name = message.string()
        message.skip(6)
        defer { message.skip(8) }
        return (name, message.typeID())
      }
    case "E":
      let fields = message.fields()
      result.failure = .init(
        code: fields["C"] ?? "", message: fields["M"] ?? "", hint: fields["H"],
        position: fields["P"].flatMap { Int($0) }.map { $0 - 1 })
    default: break
    }
  }

  private func readRow(_ message: inout MessageReader) -> [SQLValue] {
    message.skip(2)
    return result.columns.map { SQLValue(message.value(), type: $0.type) }
  }

  private func nextMessage(until deadline: ContinuousClock.Instant) throws(PostgresError)
    -> MessageReader
  {
    while true {
      if received.count - consumed >= 5 {
        var header = MessageReader(
          kind: Unicode.Scalar(received[consumed]), bytes: received[(consumed + 1)...])
        let length = header.int32() - 4
        guard (0...Self.sizeLimit).contains(length) else { throw .tooLarge }
        if header.bytes.count >= length {
          consumed += 5 + length
          return MessageReader(kind: header.kind, bytes: header.bytes.prefix(length))
        }
      }
      received.removeFirst(consumed)
      consumed = 0
      guard try socket.read(into: &received, until: deadline, isCancelled: isCancelled) else {
        throw .disconnected(result.failure?.message ?? "the server closed the connection")
      }
    }
  }

  // MARK: Waiting sessions

  /// Keeps a session that waits for a lock from going on when it gets it. Sessions that one commit
  /// wakes would otherwise race each other.
  package func suspend() { signalProcess(SIGSTOP) }

  package func resume() { signalProcess(SIGCONT) }

  /// Makes the statement in progress fail.
  package func cancel() { signalProcess(SIGINT) }

  private func signalProcess(_ number: Int32) {
    if processID > 1 { kill(processID, number) }
  }
}
