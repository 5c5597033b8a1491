import Parallel
import ReportModel

/// Places the checklist's gaps in the plan. A gap joins the steps that already call for its work, and
/// otherwise gets a step of its own after the others.
struct ChecklistWork {
  typealias Gap = Review.Checklist.Gap

  /// Each gap with the indices of its steps.
  let placed: [(gap: Gap, steps: [Int])]
  /// The gaps that have a step of their own.
  let added: [Gap]
  /// The number of steps of the advice, which precede those of the plan.
  private let earlierSteps: Int

  init(_ gaps: [Gap], in result: ReportResult) {
    let steps = result.plan.value.steps
    earlierSteps = result.adviceStepCount
    var added: [Gap] = []
    placed = gaps.map { gap in
      let own = steps.indices.filter { index in
        steps[index].findings.contains { gap.findings.contains($0.fingerprint) }
      }
      if own.isEmpty { added.append(gap) }
      return (gap, own.isEmpty ? [steps.count + added.count - 1] : own)
    }
    self.added = added
  }

  /// For the gaps that meet a condition, the indices of their steps among all steps of the review.
  func steps(where condition: (Gap) -> Bool = { _ in true }) -> [Int] {
    Set(placed.filter { condition($0.gap) }.flatMap(\.steps)).sorted().map { $0 + earlierSteps }
  }

  /// The result with each answer, owner and date in the step that it joins.
  func joining(_ result: ReportResult) -> ReportResult {
    var (result, plan) = (result, result.plan.value)
    for (gap, indices) in placed {
      for index in indices where plan.steps.indices.contains(index) {
        plan.steps[index].answers.append("**From the checklist.** \(gap.answer) \(gap.assignment)")
        if gap.confirmsFindings { plan.steps[index].toVerify = nil }
      }
    }
    result.plan = Once { [plan] in plan }
    return result
  }
}

extension ReportResult {
  var adviceStepCount: Int { advice?.value.steps.count ?? 0 }
}
