import Diagnostics
import ProtocolModel

/// How a protocol is tested.
package struct TestSettings: Sendable {
  /// The folder of PostgreSQL's programs.
  package var programs: String
  package var temporaryFolder = "/tmp"
  package var seed: UInt64 = 1
  /// The number of random schedules. By default, a protocol with long schedules gets fewer.
  package var schedules: Int?
  package var faults = 2
  package var mutates = false
  /// The most servers that run at once.
  package var servers = 16
  package var isCancelled: @Sendable () -> Bool = { false }
  package var progress: @Sendable (_ phase: String, _ share: Double) -> Void = { _, _ in }

  package init(programs: String) { self.programs = programs }
}

/// What all schedules together have covered.
package struct TestCoverage: Sendable {
  /// The random schedules.
  package internal(set) var schedules = 0
  package private(set) var faults: [Fault: Int] = [:]
  package private(set) var stalls = 0
  /// The names under `sometimes` that have happened.
  package private(set) var witnessed: Set<String> = []
  private var points: Set<Int> = []

  mutating func add(_ observations: Observations, witnessed names: [String]) {
    for fault in observations.faults { faults[fault, default: 0] += 1 }
    stalls += observations.stalls
    witnessed.formUnion(names)
    points.formUnion(observations.points)
  }

  func has(_ step: Step, _ outcomes: Observations.Outcome...) -> Bool {
    outcomes.contains { points.contains(Observations.point(step.id, $0)) }
  }
}

/// The result of testing a protocol.
package struct TestReport: Sendable {
  /// A schedule that has broken a property.
  package struct Counterexample: Sendable {
    package let violation: Violation
    package let trace: [TraceEvent]
    /// The lines of a scripted schedule that repeats it; `nil` if it came from one, or does not recur.
    package var script: [String]?
  }

  package struct Script: Sendable {
    package let schedule: ScriptedSchedule
    package var counterexample: Counterexample?
    /// The lines that did not do what they say.
    package var notes: [(span: SourceSpan, text: String)] = []
  }

  /// A step that never ran, or a condition that always had the same value.
  package struct Gap: Sendable {
    package enum Kind: String, Sendable {
      case neverRan = "never-ran"
      case neverTrue = "never-true"
      case neverFalse = "never-false"
    }

    package let step: Step
    package let kind: Kind
  }

  package struct Mutant: Sendable {
    package enum Result: Sendable {
      case noticed(by: String)
      /// Other SQL cannot run without the safeguard.
      case invalid(String)
      case excused(String)
      case unnoticed
    }

    package let mutation: Mutation
    package let result: Result
  }

  package let file: ProtocolFile
  package let seed: UInt64
  package let faultLimit: Int
  package internal(set) var scripts: [Script] = []
  /// The first violation of the search.
  package internal(set) var counterexample: Counterexample?
  package internal(set) var coverage = TestCoverage()
  /// `nil` unless mutations were tried.
  package internal(set) var mutants: [Mutant]?

  package var isViolated: Bool {
    counterexample != nil || scripts.contains { $0.counterexample != nil }
  }
  /// Whether the search ran to its end, so that its coverage means something.
  package var isSearched: Bool { !isViolated && coverage.schedules > 0 }
  package var passes: Bool { !isViolated && neverHappened.isEmpty }

  package var neverHappened: [ProtocolFile.Assertion] {
    isSearched ? file.sometimes.filter { !coverage.witnessed.contains($0.name) } : []
  }

  /// The gaps, in the order of the file. An alias shares those of its anchor only if both have them.
  package var gaps: [Gap] {
    guard !isViolated else { return [] }
    let copies = Dictionary(grouping: file.ownSteps, by: \.span).values.sorted {
      $0[0].span < $1[0].span
    }
    return copies.compactMap { steps in
      let step = steps[0]
      guard steps.contains(where: { coverage.has($0, .yes, .no, .failed, .lost, .applied, .late) })
      else { return Gap(step: step, kind: .neverRan) }
      guard case .branch = step.kind else { return nil }
      if !steps.contains(where: { coverage.has($0, .yes) }) {
        return Gap(step: step, kind: .neverTrue)
      }
      return steps.contains { coverage.has($0, .no) } ? nil : Gap(step: step, kind: .neverFalse)
    }
  }
}
