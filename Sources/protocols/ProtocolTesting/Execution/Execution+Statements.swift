import Diagnostics
import Postgres
import ProtocolModel

/// Runs statements, and lets them wait for each other's locks.
extension Execution {
  /// The classes of SQLSTATE that concurrent programs must expect: constraints, rollbacks, locks and `RAISE`.
  private static let expectedErrors = ["23", "40", "55", "P0"]
  /// The classes that mean a mistake in the file or an exceeded limit, in any schedule.
  private static let fatalErrors = ["08", "0A", "26", "3F", "42", "53", "54", "57", "58", "XX"]
  private static let deadlockCode = "40P01"
  private static let noDeadlock = "no deadlock"

  func send(_ sql: Fragment, in run: Run, delaysCommit: Bool = false) throws {
    let session = try run.session ?? sandbox.takeSession(of: run.database)
    if run.session == nil { run.sessions.append(session) }
    run.values = try values(for: sql, in: run)
    try sandbox.send(sql, run.values, on: session, delaysCommit: delaysCommit)
    try collect(run)
  }

  /// Whether the run's next step is an autocommitted statement whose commit can be delayed.
  func canOverlap(_ run: Run) -> Bool {
    run.next.map { sandbox.traits.overlaps[$0.id] } == true && !run.isBlocked && !run.awaitsCommit
      && run.session?.connection.isInTransaction != true
  }

  /// Ends the implicit transaction of a statement that has overlapped with others.
  func commit(_ run: Run) throws {
    run.isCommitting = true
    run.session?.connection.commit()
    try collect(run)
    try wakeBlocked()
  }

  /// Commits all such statements, because no wait or fault falls between a statement and its commit.
  func commitOverlapping() throws {
    while let run = active.first(where: \.awaitsCommit) { try commit(run) }
  }

  /// Waits until the run's statement has ended or waits for a lock.
  private func collect(_ run: Run) throws {
    guard let step = run.next, let sql = step.statement, let session = run.session else { return }
    let values = run.values
    let (wasBlocked, isCommitting) = (run.isBlocked, run.isCommitting)
    let database = file.databases[run.database].title
    guard let result = try session.connection.receive() else {
      session.connection.suspend()
      run.isBlocked = true
      if !wasBlocked {
        log(
          .step, of: run.name, to: database,
          "\(isCommitting ? "its commit" : sql.text(with: values)) → waits for a lock")
      }
      return observe(step, outcome: .blocked, in: run)
    }
    (run.isBlocked, run.isCommitting) = (false, false)
    let isUndone = result.tag == "ROLLBACK" && sql.verb != "ROLLBACK"
    let note = run.awaitsCommit ? ", not yet committed" : ""
    log(
      .step, of: run.name, to: database,
      isCommitting
        ? "that statement commits" + (result.failure == nil ? "" : result.summary)
        : (wasBlocked ? "gets the lock" : sql.text(with: values))
          + (isUndone ? " → rolls back" : result.summary) + note)
    guard !run.awaitsCommit else { return }
    if let failure = result.failure { return try fail(run, at: step, failure) }
    bind(result, in: run)
    let hasRows = result.count ?? 0 > 0
    observe(step, outcome: hasRows ? .yes : .no, in: run)
    let writing = sandbox.traits.writing[step.id]
    if writing == .possibly || writing == .ifRowsMatch && hasRows { session.hasWritten = true }
    if writing != .never, hasRows { effects += 1 }
    if session.hasWritten, !session.connection.isInTransaction {
      session.hasWritten = false
      run.hasJustActed = true
      try check(sandbox.traits.always)
    }
    if case .loop(_, let body) = step.kind {
      run.frames.append(
        .init(
          steps: body, index: body.count, columns: result.columns.map(\.name),
          rows: result.rows[...]))
    }
    try proceed(run)
  }

  private func bind(_ result: SQLResult, in run: Run) {
    run.variables["error"] = .null
    if let count = result.count {
      run.variables["found"] = SQLValue(count > 0)
      run.variables["rows"] = SQLValue(count)
    }
    for (index, column) in result.columns.enumerated() {
      run.variables[column.name] = result.rows.first?[index] ?? SQLValue(nil, type: column.type)
    }
  }

  private func fail(_ run: Run, at step: Step, _ failure: SQLResult.Failure) throws {
    let errorClass = String(failure.code.prefix(2))
    if Self.fatalErrors.contains(errorClass), let sql = step.statement {
      throw sandbox.error(failure, in: sql)
    }
    observe(step, outcome: .failed, in: run)
    if failure.code == Self.deadlockCode, !file.allowsDeadlocks {
      throw Violation(
        Self.noDeadlock, at: step.span,
        because: "If the application retries after a deadlock, set `allow_deadlocks: true`.")
    }
    if case .statement(_, catches: true) = step.kind {
      run.variables.merge([
        "error": SQLValue(failure.code), "found": SQLValue(false), "rows": SQLValue(0),
      ]) { $1 }
      return try proceed(run)
    }
    guard Self.expectedErrors.contains(errorClass) else {
      throw Violation(
        "no unexpected SQL error", at: step.span, because: "The server says: \(failure.message).")
    }
    try end(run, with: (SQLValue("error \(failure.code)"), true))
  }

  /// Lets the statements that have got their locks go on, one at a time and oldest run first.
  func wakeBlocked() throws {
    while let run = try active.first(where: isGranted) {
      run.session?.connection.resume()
      sandbox.currentSpan = run.next?.span
      try collect(run)
    }
    if let step = active.last?.next, active.allSatisfy(\.isBlocked) {
      throw Violation(
        Self.noDeadlock, at: step.span,
        because: "The locks are in different databases, so no server detects the cycle.")
    }
  }

  private func isGranted(_ run: Run) throws -> Bool {
    guard run.isBlocked, let process = run.session?.connection.processID else { return false }
    return try sandbox.query(WorldSchema.isBlocked, [SQLValue(Int(process))]).check().rows[0][0]
      .text == "false"
  }

  /// Ends all runs without a trace, so that the sandbox can be used again.
  func abandon() throws {
    for run in active where run.isBlocked {
      run.session?.connection.cancel()
      run.session?.connection.resume()
      _ = try run.session?.connection.finish()
    }
    for session in active.flatMap(\.sessions) { try sandbox.release(session) }
    active = []
  }
}
