import Diagnostics
import ProtocolModel

/// Tests a protocol: first its scripted schedules, then random ones, and then without each safeguard.
package struct ProtocolTester {
  /// The limits count work and not time, so that the result is the same on any machine.
  private static let defaultBudget = Search.Budget(schedules: 2500, steps: 400_000)
  /// A mutant's search goes on from the protocol's own, and gets this fraction of its budget.
  private static let mutantShare = 4

  private let file: ProtocolFile
  private let settings: TestSettings
  private let pool: ServerPool
  private let budget: Search.Budget

  /// - Throws: A `DiagnosticError`, or `PostgresError.cancelled`. No server is left in either case.
  package static func test(_ file: ProtocolFile, _ settings: TestSettings) throws -> TestReport {
    let budget =
      settings.schedules.map { Search.Budget(schedules: $0, steps: .max) } ?? defaultBudget
    return try ProtocolTester(
      file: file, settings: settings, pool: ServerPool(file, settings), budget: budget
    ).run()
  }

  private func run() throws -> TestReport {
    var report = TestReport(file: file, seed: settings.seed, faultLimit: settings.faults)
    var search = Search(seed: settings.seed, faults: settings.faults)
    if !file.schedules.isEmpty || budget.schedules == 0 {
      report.scripts = try pool.withSandbox { sandbox in
        try file.schedules.map { try Self.play($0, on: sandbox, adding: &search.coverage) }
      }
    }
    if !report.isViolated,
      let failure = try search.run(
        on: pool, within: budget, progress: { settings.progress("searching", $0) })
    {
      settings.progress("shrinking", 1)
      report.counterexample = try pool.withSandbox { try shrink(failure, on: $0) }
    }
    report.coverage = search.coverage
    if settings.mutates, !report.isViolated {
      let mutations = Mutation.all(of: file)
      report.mutants = try mutations.enumerated().map { index, mutation in
        settings.progress("mutating", Double(index) / Double(mutations.count))
        return .init(mutation: mutation, result: try judge(mutation, after: search))
      }
    }
    return report
  }

  private static func play(
    _ schedule: ScriptedSchedule, on sandbox: Sandbox, adding coverage: inout TestCoverage
  ) throws -> TestReport.Script {
    var script = TestReport.Script(schedule: schedule)
    let execution = Execution(on: sandbox)
    let violation = try execution.play(truncates: true) {
      for line in schedule.lines {
        for move in line.moves {
          if let reason = try execution.perform(move) { script.notes.append((line.span, reason)) }
        }
      }
    }
    for (run, fault) in execution.observations.unusedFaults {
      script.notes.append((schedule.span, "\(run) had no opportunity for \(fault.rawValue)"))
    }
    script.counterexample = violation.map { .init(violation: $0, trace: execution.trace) }
    coverage.add(execution.observations, witnessed: try sandbox.witnesses(except: []))
    return script
  }

  /// The trace that is shown is that of the script, which is thereby known to repeat the violation.
  private func shrink(_ failure: Search.Failure, on sandbox: Sandbox) throws
    -> TestReport.Counterexample
  {
    var shrinker = Shrinker(failure, on: sandbox)
    try shrinker.run()
    let lines = ScriptWriter(shrinker.best.records).lines
    var unused = TestCoverage()
    guard
      var repeated = try Self.play(
        ScriptedSchedule(lines: lines, of: file), on: sandbox, adding: &unused
      ).counterexample,
      repeated.violation.name == failure.violation.name
    else { return .init(violation: shrinker.best.violation, trace: shrinker.best.trace) }
    repeated.script = lines
    return repeated
  }

  private func judge(_ mutation: Mutation, after search: Search) throws -> TestReport.Mutant.Result
  {
    if let excuse = mutation.excuse(in: file) { return .excused(excuse) }
    var search = search
    let share = Search.Budget(
      schedules: (budget.schedules + Self.mutantShare - 1) / Self.mutantShare,
      steps: budget.steps / Self.mutantShare)
    do {
      let mutant = try mutation.applied(to: file)
      pool.load(mutant)
      let scripted = try pool.withSandbox { sandbox in
        try mutant.schedules.compactMap {
          try Self.play($0, on: sandbox, adding: &search.coverage).counterexample
        }.first
      }
      if let violation = try scripted?.violation
        ?? search.run(on: pool, within: share, progress: { _ in })?.violation
      {
        return .noticed(by: violation.name)
      }
    } catch let error as DiagnosticError {
      return .invalid(error.diagnostics.first?.message ?? "")
    }
    return .unnoticed
  }
}
