import Analysis
import Benchmarks
import Knowledge

/// Chooses and runs the simulations for a report: comparisons for its decisions, and counterexamples
/// for its findings.
package struct EvidencePlanner: Sendable {
  private let recommendations: Recommendations
  private let depth: EvidenceDepth
  private let seconds: Double?

  /// Converts a budget in seconds to simulated events, at roughly the speed of one core. The budget
  /// is enforced with this estimate instead of a clock, so that reports are deterministic.
  private static let eventsPerSecond = 600_000.0

  /// Creates a planner. `seconds`, if given, limits the estimated time spent on comparisons.
  package init(_ recommendations: Recommendations, depth: EvidenceDepth, seconds: Double? = nil) {
    (self.recommendations, self.depth, self.seconds) = (recommendations, depth, seconds)
  }

  /// Produces the comparisons, and the counterexamples for the findings of an analysis.
  package func report(for analysis: Analysis) -> EvidenceReport {
    var report = comparisons(withDetails: true)
    report.counterexamples = Self.counterexamples(of: analysis, depth == .quick ? 20 : 200)
    return report
  }

  /// Produces the comparisons without counterexamples. Produces none for a system that was read
  /// from deployment files, because no command could reproduce the results.
  ///
  /// `withDetails` adds the JSON report's extra measurements, unless there is a time budget. `all`
  /// runs every applicable comparison instead of only those that a report shows.
  package func comparisons(withDetails: Bool = false, all: Bool = false) -> EvidenceReport {
    guard recommendations.analysis.options.depth == .full else { return EvidenceReport() }
    let budget = seconds.map { Int(min(max(0, $0), 1e6) * Self.eventsPerSecond) }
    var planner = ComparisonPlanner(recommendations, depth: depth)
    planner.measuresDetails = withDetails && budget == nil
    planner.runsAll = all
    return planner.run(budget: budget ?? .max)
  }

  /// Returns up to three counterexamples for each of the first `count` rules.
  private static func counterexamples(of analysis: Analysis, _ count: Int) -> [Counterexample] {
    var seen: [String: Int] = [:]
    let first = analysis.findings.filter { finding in
      let rule = finding.rule
      guard !finding.isAccepted, rule.severity >= .medium else { return false }
      guard seen[rule.id] != nil || seen.count < count else { return false }
      seen[rule.id, default: 0] += 1
      return seen[rule.id, default: 0] <= 3
    }
    return CounterexampleSearch(analysis).all(for: first)
  }
}
