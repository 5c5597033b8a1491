import Benchmarks

/// All simulation results for an analysis.
package struct EvidenceReport: Sendable {
  /// The comparisons, with the most important first.
  package var comparisons: [Comparison] = []
  /// Runs that demonstrate findings.
  package var counterexamples: [Counterexample] = []
  /// The comparisons that were skipped to limit the work, as `topic/subject`.
  package var leftOut: [String] = []
  package var depth = EvidenceDepth.quick
  package var seed: UInt64 = 1
  /// The machine on which the CPU times were measured, if there are any.
  package private(set) var machine: String?

  package init() {}

  package func counterexample(rule: String, subject: String) -> Counterexample? {
    counterexamples.first { $0.rules.contains(.init(rule: rule, subject: subject)) }
  }

  /// Returns the report with the CPU times of the compared algorithms.
  package func adding(_ timings: OperationReport?) -> EvidenceReport {
    guard let timings else { return self }
    var report = self
    report.comparisons = comparisons.map { $0.adding(timings) }
    if report.comparisons.map(\.columns) != comparisons.map(\.columns) {
      report.machine = timings.machine.description
    }
    return report
  }

  /// The command that reproduces the comparisons.
  package func command(_ file: String) -> String {
    "dsdesign bench --system \(Trial.input(file))" + (depth == .full ? " --evidence full" : "")
      + (seed == 1 ? "" : " --seed \(seed)")
  }
}

/// How much simulation to run.
package enum EvidenceDepth: String, Sendable, Hashable, CaseIterable {
  case quick
  /// The same comparisons with more seeds, and more counterexamples.
  case full

  var seeds: Int { self == .quick ? 2 : 25 }
  /// The number of times that a fault is injected to average its effect, such as the writes lost.
  var faults: Int { self == .quick ? 32 : 256 }
}
