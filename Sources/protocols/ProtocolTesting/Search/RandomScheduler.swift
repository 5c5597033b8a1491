import ProtocolModel
import Quantities

/// Continues an execution with random moves.
///
/// Each schedule draws its own rates, because bugs differ in how many switches, jobs and faults they need.
final class RandomScheduler {
  private static let rejectionRate = 0.25
  /// How far the clock moves past a timer.
  private static let margin = 1000
  /// The most periods of a job that a wait for a timer spans.
  private static let periodLimit = 100

  private let execution: Execution
  private var random: SeededGenerator
  private var faultLimit = 0
  private var faultRate = 0.0
  /// The chance that the last run also takes the next step.
  private var persistence = 0.0
  /// The chance that other runs act between an autocommitted statement and its commit.
  private var overlapRate = 0.0
  private var movesLeft = 400
  private var jobsLeft = 0
  private var waitsLeft = 0
  private var faultsAtLastWait = 0
  private var last: Run?
  /// The runs that were interrupted and now let the others go first, which keeps their race windows open.
  private var parked: Set<RunName> = []

  private var file: ProtocolFile { execution.file }

  init(_ execution: Execution, seed: UInt64, faults: Int) {
    self.execution = execution
    random = SeededGenerator(seed: seed)
    faultLimit = chance(0.25) ? pick(Array(0...faults)) : faults
    faultRate = pick([0.03, 0.1, 0.3])
    persistence = pick([0.5, 0.8, 0.93])
    jobsLeft = pick([2, 3, 4, 6])
    waitsLeft = pick([0, 0, 1, 3])
    overlapRate = pick([0, 0, 0.15, 0.5])
  }

  private func uniform() -> Double { Double(random.next() >> 11) / Double(1 << 53) }
  private func chance(_ probability: Double) -> Bool { uniform() < probability }
  private func pick<Item>(_ items: [Item]) -> Item {
    items[Int(random.next() % UInt64(items.count))]
  }

  private var canFail: Bool { execution.observations.faultCount < faultLimit }

  func play() throws {
    execution.chooseFault = { [self] possible in
      chance(possible == [.rejected] ? Self.rejectionRate : canFail ? 2 * faultRate : 0)
        ? pick(possible) : nil
    }
    defer { execution.chooseFault = nil }
    parked = Set(execution.active.map(\.name).filter { _ in chance(0.5) })
    if case .run(let name, _)? = execution.records.last?.move,
      let run = execution.active.first(where: { $0.name == name }), !run.isBlocked
    {
      try disturb(run)
    }
    try moveUntilIdle()
    // Work that the last requests leave for jobs would otherwise be done only while settling, without faults.
    guard canFail, chance(0.6) else { return }
    for job in execution.jobs where execution.active.isEmpty {
      _ = try start(job)
      try moveUntilIdle()
    }
  }

  private func moveUntilIdle() throws {
    while movesLeft > 0, try move() { movesLeft -= 1 }
  }

  /// The run that ends a prefix has just done something new, so that is the place for a fault or a race.
  private func disturb(_ run: Run) throws {
    let draw = uniform()
    if draw < 0.25, canFail, run.hasJustActed {
      try execution.perform(.fault(run.name, .crash))
    } else if draw < 0.6 {
      parked.insert(run.name)
      if canFail, chance(0.5), let span = span() { _ = try wait(span) }
    } else {
      last = run
    }
  }

  /// Recovery from a fault usually depends on a timer.
  private var awaitsTimer: Bool { execution.observations.faultCount > faultsAtLastWait }

  private func move() throws -> Bool {
    let interrupted = last.flatMap { $0.next != nil && !$0.isBlocked ? $0 : nil }
    if let interrupted {
      if chance(persistence) { return try step(interrupted) }
      if chance(0.5) { parked.insert(interrupted.name) }
    }
    var options: [(weight: Double, action: () throws -> Bool)] = []
    for run in execution.active where !run.isBlocked {
      options.append((parked.contains(run.name) ? 0.25 : 2, { try self.step(run) }))
    }
    if execution.active.count < file.concurrency {
      for work in execution.waiting { options.append((1, { try self.start(work) })) }
      for job in execution.jobs where jobsLeft > 0 {
        // A job is most likely to race with another run of itself.
        let isRunning = execution.active.contains { $0.name.procedure == job.invocation.procedure }
        options.append((isRunning ? 3 : 1, { try self.start(job) }))
      }
    }
    for call in execution.services.late {
      options.append((0.5, { try self.execution.perform(.arrive(call.run)) == nil }))
    }
    if waitsLeft > 0 || awaitsTimer, execution.active.isEmpty || canFail, let span = span() {
      options.append((awaitsTimer && execution.active.isEmpty ? 6 : 1, { try self.wait(span) }))
    }
    var rest = uniform() * options.reduce(0) { $0 + $1.weight }
    for option in options {
      rest -= option.weight
      if rest < 0 { return try option.action() }
    }
    return false
  }

  private func step(_ run: Run) throws -> Bool {
    last = run
    parked.remove(run.name)
    guard !run.awaitsCommit else { return try execution.perform(.run(run.name, .steps(0))) == nil }
    if execution.canOverlap(run), chance(overlapRate) {
      last = nil
      parked.insert(run.name)
      return try execution.perform(.overlap(run.name)) == nil
    }
    // A crash anywhere else in a transaction has the same effect as one before its commit.
    let isAtBoundary = run.hasJustActed || run.next?.statement?.verb == "COMMIT"
    let crashes = canFail && chance(isAtBoundary ? faultRate : faultRate / 20)
    try execution.perform(crashes ? .fault(run.name, .crash) : .run(run.name, .steps(1)))
    return true
  }

  private func start(_ work: Work) throws -> Bool {
    if work.kind == .job { jobsLeft -= 1 }
    let count = execution.active.count
    try execution.perform(.start(RunName(work.invocation.procedure, 0), arguments: work.texts))
    guard execution.active.count > count, let run = execution.active.last else { return true }
    return try step(run)
  }

  private func wait(_ span: Int) throws -> Bool {
    waitsLeft -= 1
    last = nil
    try execution.perform(.wait(milliseconds: span))
    faultsAtLastWait = execution.observations.faultCount
    jobsLeft = max(jobsLeft, 2)
    return true
  }

  /// A declared wait, or one that ends just after a timer that an earlier step may have set.
  private func span() -> Int? {
    let period = file.jobs.compactMap(\.period).min()
    let longest =
      file.waits.max() ?? period.map { max(file.maxOutage, Self.periodLimit * $0) } ?? .max
    let setAt = execution.trace.isEmpty || chance(0.5) ? execution.now : pick(execution.trace).time
    let timers = execution.sandbox.timers.map { setAt + $0 + Self.margin - execution.now }.filter {
      (1...max(1, longest)).contains($0)
    }
    let groups = [file.waits, timers].map { $0.filter(execution.canStall) }.filter { !$0.isEmpty }
    return groups.isEmpty ? nil : pick(pick(groups))
  }
}
