import Diagnostics
import Dispatch
import Postgres
import ProtocolModel
import Synchronization
import TextFormatting

/// Runs work on all cores. Each core has a server of its own, because sessions on one server would
/// see each other's transactions in their snapshots.
final class ServerPool: Sendable {
  /// Only one thread has a worker at a time.
  private final class Worker: @unchecked Sendable {
    let server: TemporaryServer
    var sandbox: Sandbox?
    var version = -1

    init(_ server: TemporaryServer) { self.server = server }
  }

  private let options: TestSettings
  private let idle = Mutex<[Worker]>([])
  private let loaded: Mutex<(file: ProtocolFile, version: Int)>

  init(_ file: ProtocolFile, _ options: TestSettings) {
    self.options = options
    loaded = Mutex((file, 0))
  }

  /// Makes later work use another protocol.
  func load(_ file: ProtocolFile) { loaded.withLock { $0 = (file, $0.version + 1) } }

  /// - Throws: A `DiagnosticError`, or `PostgresError.cancelled`.
  func withSandbox<Value>(_ body: (Sandbox) throws -> Value) throws -> Value {
    let (file, version) = loaded.withLock { $0 }
    var worker = idle.withLock { $0.popLast() }
    do {
      let own =
        try worker
        ?? Worker(
          TemporaryServer(
            programs: options.programs, in: options.temporaryFolder,
            isCancelled: options.isCancelled))
      worker = own
      if own.version != version {
        own.sandbox = nil
        own.sandbox = try Sandbox(file, on: own.server)
        try own.sandbox?.load()
        own.version = version
      }
      let value = try own.sandbox.map(body)
      idle.withLock { $0.append(own) }
      return value!
    } catch let failure as PostgresError {
      // The server may still be busy, so it ends with its worker.
      throw Self.explained(failure, at: worker?.sandbox?.currentSpan.map(file.location))
    } catch {
      if let worker { idle.withLock { $0.append(worker) } }
      throw error
    }
  }

  /// Runs the tasks up to the first whose result is final, and returns their results in order.
  func map<Task: Sendable, Value: Sendable>(
    _ tasks: [Task], until isFinal: @Sendable (Value) -> Bool,
    _ body: @Sendable (Task, Sandbox) throws -> Value
  ) throws -> [Value] {
    let results = Mutex<[Result<Value, any Error>?]>(tasks.map { _ in nil })
    let progress = Mutex((next: 0, end: tasks.count))
    @Sendable func takeTask() -> Int? {
      progress.withLock { progress in
        defer { progress.next += 1 }
        return progress.next < progress.end ? progress.next : nil
      }
    }
    DispatchQueue.concurrentPerform(iterations: min(tasks.count, options.servers)) { _ in
      while let index = takeTask() {
        let result = Result { try withSandbox { try body(tasks[index], $0) } }
        results.withLock { $0[index] = result }
        if (try? isFinal(result.get())) != false {
          progress.withLock { $0.end = min($0.end, index + 1) }
        }
      }
    }
    let end = progress.withLock { $0.end }
    return try results.withLock { $0 }.prefix(end).compactMap { try $0?.get() }
  }

  private static func explained(_ failure: PostgresError, at location: SourceLocation?) -> any Error
  {
    func error(_ message: String, help: String) -> DiagnosticError {
      DiagnosticError([Diagnostic(message, at: location, help: help)])
    }
    return switch failure {
    case .cancelled: failure
    case .cannotStart(let reason):
      DiagnosticError(
        "cannot start PostgreSQL: \(reason)",
        help: "use --postgres to select another installation of version 14 or later")
    case .disconnected(let reason):
      error(
        "the test cannot go on: \(reason)",
        help: "a protocol must not end its session, or change the schema `world`")
    case .tooSlow:
      error(
        "this SQL ran for over \(NumberText.time(Connection.timeLimit)), and was stopped",
        help:
          "look for an endless recursion; time is simulated, so use `waits` instead of `pg_sleep`")
    case .tooLarge:
      error(
        "this SQL returned over \(Connection.sizeLimit / 1_000_000) MB",
        help: "a few rows are enough to show a race")
    case .copyUnsupported: error("COPY is not supported", help: "use INSERT or SELECT")
    }
  }
}
