import ProtocolModel

/// Lets time pass, and lets the system run by itself.
extension Execution {
  /// In a long wait, the jobs run after each of these, and then after each quarter of the rest.
  private static let firstGaps = [60_000, 60_000, 60_000]

  /// Whether the runs in progress can stand still for so long.
  func canStall(_ span: Int) -> Bool {
    active.allSatisfy { now + span - $0.startedAt <= file.maxPause }
  }

  func wait(_ span: Int) throws {
    if !active.isEmpty, canStall(span) {
      observations.addWait(span, isStall: true)
      log(.fault, of: nil, "the runs in progress stall for \(Self.text(span))")
      return try moveClock(to: now + span)
    }
    try calmly { while let run = active.first(where: { !$0.isBlocked }) { try step(run) } }
    observations.addWait(span, isStall: false)
    guard span > file.maxOutage else {
      log(.time, of: nil, "\(Self.text(span)) later, with no job or message in between")
      return try moveClock(to: now + span)
    }
    let first = span > 2 * Self.firstGaps.reduce(0, +) ? Self.firstGaps : []
    let rest = span - first.reduce(0, +)
    try pass(first + [rest / 4, rest / 4, rest / 4, rest - rest / 4 * 3])
  }

  /// Finishes all work without further faults, and checks the final state.
  func settle() throws {
    try calmly {
      try drain()
      while let index = waiting.firstIndex(where: { $0.attempts == 0 }) {
        try proceed(makeRun(waiting.remove(at: index)))
        try drain()
      }
    }
    observations.unusedFaults = armed
    armed = []
    try pass(file.settle)
    try calmly {
      // A short `settle` must not leave a call or a retry undone.
      while !services.late.isEmpty || !waiting.isEmpty {
        try landCalls(dueBy: .max)
        try moveClock(to: max(now, waiting.map(\.dueAt).min() ?? 0))
        try drain(startsRequests: true)
      }
    }
    try check(sandbox.traits.finally)
  }

  private func calmly(_ body: () throws -> Void) rethrows {
    let wasCalm = isCalm
    isCalm = true
    defer { isCalm = wasCalm }
    try body()
  }

  private func moveClock(to time: Int) throws {
    try landCalls(dueBy: time)
    if time > now { stepsAtThisInstant = 0 }
    try sandbox.setClock(to: time)
  }

  /// Runs the jobs after each span, or at each of their periods.
  private func pass(_ spans: [Int]) throws {
    try calmly {
      try drain()
      for span in spans {
        let end = now + span
        repeat {
          let due = file.jobs.compactMap(\.period).map { (now / $0 + 1) * $0 }
          try moveClock(to: min(end, due.min() ?? end))
          for job in file.jobs where job.period.map({ now % $0 == 0 }) ?? (now == end) {
            try runJob(job)
          }
          try drain()
        } while now < end
        // A deadline can pass although nothing commits.
        if file.jobs.contains(where: { $0.period != nil }) { try check(sandbox.traits.always) }
      }
    }
  }

  private func runJob(_ job: ProtocolFile.Job) throws {
    let length = trace.count
    let before = effects
    try proceed(makeRun(Work(invocation: job.invocation, kind: .job)))
    while let run = active.first(where: { !$0.isBlocked }) { try step(run) }
    if effects == before { trace.removeLast(trace.count - length) }
    try drain()
  }

  /// Finishes the runs in progress, the messages and the retries, one at a time.
  private func drain(startsRequests: Bool = false) throws {
    while true {
      if let run = active.first(where: { !$0.isBlocked }) {
        try step(run)
      } else if let index = waiting.firstIndex(where: {
        $0.dueAt <= now && (startsRequests || $0.kind == .message || $0.attempts > 0)
      }) {
        try proceed(makeRun(waiting.remove(at: index)))
      } else {
        return
      }
    }
  }

  private static func text(_ span: Int) -> String { clockText(milliseconds: span) }
}

/// A time as a schedule writes it, in the largest unit that keeps it exact.
package func clockText(milliseconds: Int) -> String {
  let units = [(86_400_000, "d"), (3_600_000, "h"), (60_000, "m"), (1000, "s")]
  return units.first { milliseconds % $0.0 == 0 && (milliseconds > 0 || $0.1 == "s") }.map {
    "\(milliseconds / $0.0)\($0.1)"
  } ?? "\(milliseconds)ms"
}
