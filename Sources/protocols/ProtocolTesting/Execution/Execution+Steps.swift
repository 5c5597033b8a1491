import Diagnostics
import Postgres
import ProtocolModel

/// Interprets the steps of runs.
extension Execution {
  /// The most times that a request or message is sent again.
  private static let retryLimit = 8
  private static let retryDelay = 1000

  /// Runs the step that comes next, and then whatever it has unblocked.
  func step(_ run: Run, delaysCommit: Bool = false) throws {
    guard let step = run.next else { return }
    guard !run.awaitsCommit else { return try commit(run) }
    // The handler of a service runs in one step, so it cannot wait for a delayed commit.
    if case .call(let call) = step.kind, file.services[call.service]?.handlers[call.action] != nil {
      try commitOverlapping()
    }
    run.hasJustActed = false
    try sandbox.tick()
    switch step.kind {
    case .statement(let sql, _), .loop(let sql, _):
      try send(sql, in: run, delaysCommit: delaysCommit)
    case .call(let call): try self.call(call, at: step, in: run)
    case .lookup(let call): try lookUp(call, at: step, in: run)
    case .send(let procedure, let arguments):
      let values = try evaluate(arguments, in: run)
      waiting.append(
        Work(
          invocation: .init(procedure: procedure, arguments: values, span: step.span),
          kind: .message))
      log(
        .step, of: run.name, to: procedure,
        values.isEmpty ? "message" : "message with \(values.text)")
      effects += 1
      run.hasJustActed = true
      observe(step, outcome: .yes, in: run)
      try proceed(run)
    case .branch, .include, .connect, .finish: preconditionFailure("not a step of its own")
    }
    try wakeBlocked()
  }

  /// Follows the control flow to the next statement, call or message, or to the end.
  func proceed(_ run: Run) throws {
    while let step = run.takeStep() {
      try count(step)
      switch step.kind {
      case .branch(let condition, let then, let otherwise):
        let holds = try evaluate(condition, in: run).text == "true"
        observe(step, outcome: holds ? .yes : .no, in: run)
        run.frames.append(.init(steps: holds ? then : otherwise))
        continue
      case .include(let procedure):
        run.frames.append(.init(steps: file.procedures[procedure] ?? []))
      case .connect(let database): run.database = database
      case .finish(let result, let isFailure):
        observe(step, outcome: .yes, in: run)
        let value =
          try result.hasPrefix(":")
          ? value(of: String(result.dropFirst()), at: step.span, in: run) : SQLValue(result)
        return try end(run, with: (value, isFailure))
      default: return run.next = step
      }
      observe(step, outcome: .yes, in: run)
    }
    try end(run, with: (SQLValue("ok"), false))
  }

  private func count(_ step: Step) throws {
    observations.steps += 1
    stepsAtThisInstant += 1
    let isStuck = stepsAtThisInstant > Self.stepLimits.instant
    guard isStuck || observations.steps > Self.stepLimits.schedule else { return }
    let amount =
      isStuck
      ? "\(Self.stepLimits.instant) steps without a wait" : "\(Self.stepLimits.schedule) steps"
    throw DiagnosticError([
      Diagnostic(
        "the work does not end: it took \(amount)",
        at: file.location(step.span), label: "the last step",
        help: "look for a message that causes itself, or a loop over too many rows")
    ])
  }

  /// - Parameter ending: `nil` for a crash.
  func end(_ run: Run, with ending: (result: SQLValue, isFailure: Bool)?) throws {
    let rollsBack = run.sessions.contains { $0.connection.isInTransaction }
    for session in run.sessions { try sandbox.release(session) }
    run.sessions = []
    run.next = nil
    run.ending = ending
    active.removeAll { $0 === run }
    let outcome =
      ending.map { "\($0.isFailure ? "fails with" : "returns") \($0.result.text ?? "NULL")" }
      ?? "ends"
    log(.end, of: run.name, rollsBack ? "rolls back, and \(outcome)" : outcome)
    var work = run.work
    guard work.kind == .request || work.kind == .message else { return }
    let isRepeated = work.kind == .message || file.retried.contains(work.invocation.procedure)
    if let ending, !ending.isFailure {
      if !isRepeated || fault(for: run.name, among: [.lostResponse]) == nil {
        return try respond(to: work, with: ending.result)
      }
      log(.fault, of: run.name, "its response is lost")
    }
    guard isRepeated, work.attempts < Self.retryLimit else { return releaseFollower(of: work) }
    work.attempts += 1
    work.dueAt = isCalm && ending?.isFailure == true ? now + Self.retryDelay : 0
    waiting.append(work)
  }

  private func respond(to work: Work, with result: SQLValue) throws {
    releaseFollower(of: work)
    guard sandbox.traits.readsResponses else { return }
    let invocation = work.invocation
    try sandbox.query(
      WorldSchema.recordResponse,
      [SQLValue(invocation.procedure), invocation.arguments.json, SQLValue(result.text)]
    ).check()
    try check(sandbox.traits.always)
  }

  private func releaseFollower(of work: Work) {
    guard let next = work.followers.first else { return }
    waiting.append(Work(invocation: next, kind: .request, followers: work.followers.dropFirst()))
  }

  // MARK: Variables

  private func value(of name: String, at span: SourceSpan, in run: Run) throws -> SQLValue {
    if let value = run.variables[name] { return value }
    let known = run.variables.keys.sorted()
    let help =
      Spelling.nearest(to: name, among: known).map { "did you mean :\($0)?" }
      ?? "the variables here are \(known.map { ":" + $0 }.joined(separator: ", "))"
    throw DiagnosticError([
      Diagnostic(":\(name) has no value in \(run.name)", at: file.location(span), help: help)
    ])
  }

  func values(for sql: Fragment, in run: Run) throws -> [SQLValue] {
    try sql.variables.map { try value(of: $0.name, at: $0.span, in: run) }
  }

  private func evaluate(_ expression: Fragment, in run: Run) throws -> SQLValue {
    try sandbox.evaluate(expression, values(for: expression, in: run))
  }

  func evaluate(_ arguments: [Step.Argument], in run: Run) throws -> ProtocolFile.Arguments {
    try arguments.map { argument in
      let isVariable = argument.value.soleVariable != nil
      return (
        argument.name,
        try isVariable ? values(for: argument.value, in: run)[0] : evaluate(argument.value, in: run)
      )
    }
  }
}
