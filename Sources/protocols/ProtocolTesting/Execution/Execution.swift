import Diagnostics
import Postgres
import ProtocolModel

/// One schedule of a protocol on a sandbox. It makes no choices: moves and `chooseFault` make them all.
///
/// Its methods throw a `Violation` as soon as a property is broken.
final class Execution {
  /// A move that took effect, with the step that it ran and the one that comes next.
  struct Record: Sendable {
    let move: Move
    var ran: String?
    var next: String?
  }

  /// The most steps between two waits, and in all.
  static let stepLimits = (instant: 5000, schedule: 200_000)

  let sandbox: Sandbox
  var file: ProtocolFile { sandbox.file }
  var now: Int { sandbox.now }

  var active: [Run] = []
  var waiting: [Work]
  var services = ServiceState()
  /// Picks one of the faults that can happen at a point, or none.
  var chooseFault: (([Fault]) -> Fault?)?
  /// Whether the execution is running by itself, in a fixed order and without new faults.
  var isCalm = false

  /// Whether an earlier schedule has checked the invariants after these moves.
  var isRepeating = false

  /// The moves that repeat this execution.
  private(set) var records: [Record] = []
  var trace: [TraceEvent] = []
  var observations = Observations()
  var stepsAtThisInstant = 0
  /// The writes, calls and messages so far.
  var effects = 0

  private var runCounts: [String: Int] = [:]
  private var aliases: [RunName: RunName] = [:]
  /// The faults that wait for their opportunity.
  var armed: [(run: RunName, fault: Fault)] = []
  /// The index in `records` of the move in progress.
  private var currentRecord: Int?

  init(on sandbox: Sandbox) {
    self.sandbox = sandbox
    waiting = sandbox.file.clients.map {
      Work(invocation: $0[0], kind: .request, followers: $0.dropFirst())
    }
  }

  /// Resets the sandbox, makes some moves and settles.
  func play(truncates: Bool, _ moves: () throws -> Void) throws -> Violation? {
    try sandbox.reset(truncates: truncates)
    do {
      try moves()
      try settle()
      return nil
    } catch {
      if error is PostgresError { throw error }
      try abandon()
      guard let violation = error as? Violation else { throw error }
      return violation
    }
  }

  // MARK: Moves

  /// - Returns: Why the move was impossible, or else `nil`.
  @discardableResult
  func perform(_ move: Move) throws -> String? {
    switch move {
    case .start(let alias, let arguments): return try start(alias, arguments)
    case .run(let name, let extent):
      guard let run = find(name) else { return name.number == 0 ? nil : "\(name) is not running" }
      if run.isBlocked { return "\(name) waits for a lock" }
      try advance(run, extent)
    case .overlap(let name):
      guard let run = find(name), canOverlap(run) else {
        return "\(name) is not about to run an autocommitted statement that writes or locks"
      }
      try recording(.overlap(run.name), of: run) { try step(run, delaysCommit: true) }
    case .fault(let name, .crash):
      try recordCommits()
      guard let run = find(name), !run.isBlocked else {
        return "\(name) is not running, or waits for a lock"
      }
      try recording(.fault(run.name, .crash)) { try crash(run) }
    case .fault(let name, let fault): armed.append((aliases[name] ?? name, fault))
    case .arrive(let name):
      try recordCommits()
      let actual = aliases[name] ?? name
      guard let index = services.late.firstIndex(where: { $0.run == actual }) else {
        return "\(name) has no late call"
      }
      try recording(.arrive(actual)) { try land(index) }
    case .wait(let span):
      try recordCommits()
      let isTooLong = !active.isEmpty && !canStall(span)
      try recording(move) { try wait(span) }
      return isTooLong
        ? "the runs in progress end first, because they would exceed `max_pause`" : nil
    case .expect(let query):
      if try sandbox.rows(of: query)?.rows.isEmpty != false {
        throw Violation(
          "expect \(query.text)", at: query.span,
          because: "An expectation must return a row, and this one returns none.")
      }
    }
    return nil
  }

  private func find(_ name: RunName) -> Run? {
    let actual = aliases[name] ?? name
    return active.first { $0.name == actual }
  }

  /// Commits the statements that overlap, as moves of their own.
  private func recordCommits() throws {
    while let run = active.first(where: \.awaitsCommit) { try advance(run, .steps(0)) }
  }

  private func recording(_ move: Move, of run: Run? = nil, _ body: () throws -> Void) throws {
    currentRecord = records.count
    records.append(Record(move: move, ran: run?.next?.text))
    defer {
      records[records.count - 1].next = run?.isBlocked == true ? nil : run?.next?.text
      currentRecord = nil
      observations.endMove(count: records.count)
    }
    try body()
  }

  private func start(_ alias: RunName, _ arguments: [(name: String, text: String)]) throws
    -> String?
  {
    let work: Work
    // The arguments of a message can depend on moves that were removed from a recorded schedule.
    let index =
      waiting.firstIndex { $0.matches(alias.procedure, arguments) }
      ?? waiting.firstIndex {
        alias.number > 0 && $0.kind == .message && $0.matches(alias.procedure, [])
      }
    if let index {
      work = waiting.remove(at: index)
    } else if let job = jobs.first(where: { $0.matches(alias.procedure, arguments) }) {
      work = job
    } else {
      aliases[alias] = RunName("", 0)
      return "no such request, message or job is waiting"
    }
    let run = makeRun(work)
    aliases[alias] = run.name
    try recording(.start(run.name, arguments: work.texts), of: run) { try proceed(run) }
    return nil
  }

  var jobs: [Work] { file.jobs.map { Work(invocation: $0.invocation, kind: .job) } }

  func makeRun(_ work: Work) -> Run {
    let procedure = work.invocation.procedure
    runCounts[procedure, default: 0] += 1
    let run = Run(
      RunName(procedure, runCounts[procedure, default: 0]), work,
      steps: file.procedures[procedure] ?? [],
      number: runCounts.values.reduce(0, +), at: now)
    active.append(run)
    let arguments = work.invocation.arguments
    let verb = work.attempts > 0 ? "starts again" : "starts"
    log(.start, of: run.name, arguments.isEmpty ? verb : "\(verb) with \(arguments.text)")
    return run
  }

  private func advance(_ run: Run, _ extent: Move.Extent) throws {
    // The implicit commit is no step.
    if run.awaitsCommit { try recording(.run(run.name, .steps(0)), of: run) { try commit(run) } }
    var taken = 0
    while let next = run.next, !run.isBlocked {
      switch extent {
      case .steps(let count) where taken >= count: return
      case .until(let cue) where next.text.lowercased().contains(cue.lowercased()): return
      default: taken += 1
      }
      try recording(.run(run.name, .steps(1)), of: run) { try step(run) }
    }
  }

  // MARK: Faults

  /// The fault that happens to a run at a point where some can.
  func fault(for run: RunName, among possible: [Fault]) -> Fault? {
    guard !active.contains(where: \.awaitsCommit) else { return nil }
    let index = armed.firstIndex { $0.run == run && possible.contains($0.fault) }
    guard
      let fault = index.map({ armed.remove(at: $0).fault })
        ?? (isCalm ? nil : chooseFault?(possible))
    else { return nil }
    // A replay must arm the fault before it makes the move.
    records.insert(Record(move: .fault(run, fault)), at: currentRecord ?? records.count)
    currentRecord? += 1
    observations.faults.append(fault)
    return fault
  }

  private func crash(_ run: Run) throws {
    observations.faults.append(.crash)
    if let next = run.next { observe(next, outcome: .crashed, in: run) }
    log(.fault, of: run.name, "crashes")
    try end(run, with: nil)
    try wakeBlocked()
  }

  // MARK: Evidence

  func log(
    _ kind: TraceEvent.Kind, of run: RunName?, to target: String? = nil,
    _ text: @autoclosure @escaping @Sendable () -> String
  ) {
    trace.append(TraceEvent(time: now, kind: kind, run: run, target: target, makeText: text))
  }

  func observe(_ step: Step, outcome: Observations.Outcome, in run: Run) {
    observations.add(step, outcome, in: run, beside: active, isGuiding: !isCalm)
  }

  func check(_ group: AssertionGroup) throws {
    // A service changes its own state in one step.
    guard !isRepeating, !active.contains(where: { $0.work.kind == .handler }) else { return }
    if let (assertion, rows) = try sandbox.firstWithRows(among: group) {
      throw Violation(assertion, rows: rows)
    }
  }
}
