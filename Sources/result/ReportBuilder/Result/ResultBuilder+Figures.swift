import Analysis
import Design
import Markup
import Parallel
import ReportModel
import SystemGraph
import TextFormatting

/// The tables of a full report, and the values behind the charts.
extension ResultBuilder {
  private var numbers: NumbersSections { NumbersSections(analysis: analysis) }

  var figures: ReportedFigures {
    var figures = ReportedFigures()
    let rows = OperationRows(analysis: analysis).rows
    figures.guarantees = rows
    figures.omittedGuarantees = analysis.operations.count - rows.count
    let budgets = BudgetSection(analysis: analysis, prose: prose)
    (figures.estimates, figures.budgets) = (numbers.table, budgets.table)
    figures.bottleneck = analysis.budgets.firstBottleneck.map(budgets.bottleneck)
    figures.assumptions = analysis.assumptionLines(ReportResult.rowLimit)
    (figures.faults, figures.faultCount) = numbers.faults
    (figures.operations, figures.margins) = (
      analysis.operations.map(\.subject.name), numbers.margins
    )
    return figures
  }

  func charts(marking steps: [FindingSummary.Entry]) -> ReportedCharts {
    let groups = numbers.operationGroups
    return ReportedCharts(
      topology: TopologyBuilder(report, marking: steps).layout,
      dataFlow: .dataFlow(of: analysis, marking: report.steps.major),
      lifecycles: LifecycleDiagram.all(in: analysis),
      latencies: groups.prefix(NumbersSections.operationGroupLimit).compactMap(latency),
      staleness: staleness(groups),
      operations: names(at: OperationRows(analysis: analysis).shown))
  }

  /// The charts of a system that has no stores to draw, and no estimates.
  func charts(ofAdvice dataFlow: FlowDiagram) -> ReportedCharts {
    ReportedCharts(
      topology: TopologyLayout(regions: [], distances: [], changes: []), dataFlow: dataFlow,
      lifecycles: [], latencies: [], staleness: [],
      operations: [])
  }

  private func names(at indices: [Int]) -> [String] {
    indices.map { analysis.operations[$0].subject.name }
  }

  private func latency(_ index: Int, _ alike: [Int]) -> ReportedCharts.Latency? {
    let operation = analysis.numbers.operations[index]
    guard let latency = operation.latency else { return nil }
    let points = [0.5, 0.99, 0.999].map { latency.milliseconds(atQuantile: $0) }
    let budget = analysis.operations[index].budget.map { $0 / .milliseconds(1) }
    let result = analysis.requirements[analysis.facts.graph.operations[index]].first {
      $0.kind == .latency
    }?.conclusion
    return .init(
      operations: names(at: alike), p50: points[0], p99: points[1], p999: points[2],
      p99Text: NumbersSections.latencyText(points[1], of: operation), limit: budget,
      isMet: result?.status == .notMet ? false : result?.holds == true ? true : nil)
  }

  private func staleness(_ groups: [(first: Int, alike: [Int])]) -> [ReportedCharts.Staleness] {
    var curves: [ReportedCharts.Staleness] = []
    var places: [[String?]: Int] = [:]
    for (first, alike) in groups {
      guard let estimate = analysis.numbers.operations[first].staleness, estimate.cause != .none,
        estimate.freshAfterMilliseconds.isFinite, estimate.freshAfterMilliseconds > 0
      else { continue }
      let bound = analysis.operations[first].stalenessMilliseconds
      let key =
        [estimate.freshAfterMilliseconds, bound].map { $0.map(NumberText.milliseconds) }
        + [estimate.cause.rawValue, "\(estimate.freshAtOnce)"]
      let place = places[key] ?? curves.count
      if places.updateValue(place, forKey: key) == nil {
        curves.append(
          .init(
            freshAtOnce: estimate.freshAtOnce, freshAfter: estimate.freshAfterMilliseconds,
            bound: bound, shareFresh: { estimate.probabilityFresh(afterMilliseconds: $0) }))
      }
      curves[place].operations += names(at: alike)
    }
    return curves
  }
}
