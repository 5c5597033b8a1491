import Analysis
import Benchmarks
import Design
import Diagnostics
import Evidence
import JSONDocument
import ReportBuilder

/// Runs the simulations for a report. Reports, reviews, `bench --system` and `--verify` all use this
/// type, so their figures agree.
package struct EvidenceSource {
  private let report: Report

  package init(_ report: Report) { self.report = report }

  package init(_ analysis: Analysis) { report = Report(analysis) }

  /// The analysis of the user's spec.
  package var analysis: Analysis { report.analysis }

  /// The analysis that the simulations use: that of the proposed design if the spec has no
  /// architecture yet, and otherwise that of the spec.
  package var simulated: Analysis {
    report.proposal?.written?.analysis ?? analysis
  }

  /// The analysis of the recommended design.
  package var design: Analysis {
    (report.proposal?.written ?? report.target)?.analysis ?? analysis
  }

  package func comparisons(depth: EvidenceDepth, withDetails: Bool = false, all: Bool = false)
    -> EvidenceReport
  {
    EvidencePlanner(report.recommendations, depth: depth).comparisons(
      withDetails: withDetails, all: all)
  }

  /// Returns a planner that compares the options of one design decision at a time.
  package func planner(depth: EvidenceDepth) -> ComparisonPlanner {
    ComparisonPlanner(report.recommendations, depth: depth)
  }

  /// The comparisons for a review.
  package func comparisons(_ level: ReportOptions.Evidence, timings: OperationReport?)
    -> EvidenceReport
  {
    level.depth.map { comparisons(depth: $0).adding(timings) } ?? EvidenceReport()
  }

  /// Recomputes the figures of an earlier JSON report.
  package func recheck(_ earlier: JSONValue) -> ReportRecheck {
    ReportRecheck(earlier, of: report.recommendations, design: design, file: report.sourceName)
  }

  func evidence(_ options: ReportOptions, counterexamplesOf spec: Analysis?) -> EvidenceReport {
    guard let depth = options.evidence.depth else { return EvidenceReport() }
    let planner = EvidencePlanner(
      report.recommendations, depth: depth, seconds: options.evidenceBudget?.inSeconds)
    return (spec.map(planner.report(for:)) ?? planner.comparisons()).adding(
      options.timings)
  }
}

extension ReportOptions.Evidence {
  var depth: EvidenceDepth? {
    switch self {
    case .none: nil
    case .quick: .quick
    case .full: .full
    }
  }
}
