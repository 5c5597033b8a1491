import Analysis
import Budgets
import Markup
import ReportModel

/// The capacity section, which shows the budgets with the least headroom, the first bottleneck and
/// the budgets that were not checked.
struct BudgetSection {
  let analysis: Analysis
  let prose: Prose

  /// Returns `nil` if the spec has no input for any budget.
  var table: ReportedFigures.Table? {
    let sheet = analysis.budgets
    // Hide a budget whose status is `ok` if its demand is based only on assumptions, because such a
    // budget says nothing about this system.
    let shown = sheet.budgets.filter { $0.status != .ok || !$0.demand.inputs.isEmpty }
    guard !shown.isEmpty || !sheet.unchecked.isEmpty else { return nil }
    let rows = shown.prefix(ReportResult.rowLimit).map(row)
    return .init(rows: rows, omitted: shown.count - rows.count, note: unchecked(limit: 12))
  }

  private func name(_ budget: Budget) -> String {
    "\(MarkdownText.code(budget.subject.name)) \(budget.label)"
  }

  func bottleneck(_ budget: Budget) -> String {
    let start = "The first bottleneck is the \(name(budget)) budget"
    guard budget.utilization <= 1, let factor = budget.breaksAt else {
      return "\(start), which is already exceeded at peak."
    }
    return
      "\(start), which runs out at \(budget.isLowerBound ? "no more than " : "")\(Self.times(factor)) today's peak."
  }

  private static func times(_ factor: Double) -> String {
    let scale: Double = factor < 1.1 ? 100 : factor < 10 ? 10 : 1
    return "\(Unit.count.text(factor < 0.1 ? factor : (factor * scale).rounded() / scale)) ×"
  }

  private static func percent(_ utilization: Double) -> String {
    utilization > 0 && utilization < 0.01
      ? "under 1%" : Unit.fraction.text((utilization * 100).rounded() / 100)
  }

  private func row(_ budget: Budget) -> [String: String] {
    func range(_ figure: Estimate) -> String {
      let (low, high) = (budget.unit.text(figure.low), budget.unit.text(figure.high))
      return low == high ? low : figure.high.isFinite ? "\(low) to \(high)" : "\(low) or more"
    }
    let (best, worst) = (Self.percent(budget.utilization), Self.percent(budget.worstUtilization))
    let utilization =
      switch budget.status {
      case .over: "**\(best)**"
      case .absorbed: "\(best), absorbed by the queue"
      case .question where best != worst && budget.utilization == 0: "unknown, up to \(worst)"
      case .question where best != worst: "\(best) to \(worst)"
      case _ where !budget.isLowerBound: best
      default: budget.utilization < 0.01 ? "\(best) for the known load" : "\(best) or more"
      }
    let grows = analysis.description.system.value.scale?.value.growth != nil
    return [
      "budget": MarkdownText.cell(name(budget)),
      "scenario": budget.kind == .storage && grows ? "in a year" : budget.scenario.rawValue,
      "demand": range(budget.demand),
      "limit": range(budget.limit), "utilization": utilization,
      "breaks": budget.breaksAt.map { "\(Self.times($0)) peak" } ?? "–",
      "sum": budget.utilization > 0 ? MarkdownText.cell(prose.value(.string(budget.sum))) : "–",
    ]
  }

  private func unchecked(limit: Int) -> String? {
    let groups = BudgetsJSON.grouped(analysis.budgets.unchecked)
    guard !groups.isEmpty else { return nil }
    let limit = groups.count == limit + 1 ? groups.count : limit
    let listed = groups.prefix(limit).map { group in
      let subjects = Phrasing.subjects(group.subjects, limit: 2, style: MarkdownText.code)
      return "\(group.kind.rawValue) for \(subjects) (needs \(MarkdownText.code(group.needs)))"
    }
    let more = groups.count > limit ? "; and \(groups.count - limit) more" : ""
    return "These budgets could not be checked: \(listed.joined(separator: "; "))\(more)."
  }
}
