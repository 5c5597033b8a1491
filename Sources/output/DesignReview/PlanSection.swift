import Knowledge
import Markup
import Parallel
import ReportModel
import TextFormatting

/// The review's implementation plan: the report's numbered steps, followed by one step for each
/// checklist item that needs work.
struct PlanSection {
  let result: ReportResult
  let gaps: [Review.Checklist.Gap]

  private var steps: [ReportedStep] { result.system.isProposal ? [] : result.plan.value.steps }

  var plan: Review.Plan {
    let first = result.adviceStepCount + result.plan.value.steps.count + 1
    let work = gaps.enumerated().map { Review.Plan.Step(number: first + $0, text: $1.text) }
    return .init(phases: Once { phases(endingWith: work) }, checklistSteps: work)
  }

  /// Splits the steps into phases. The first phase ends after the serious steps and their
  /// prerequisites.
  private func phases(endingWith work: [Review.Plan.Step]) -> [Review.Plan.Phase] {
    let last =
      steps.filter { $0.severity >= .high }.flatMap { [$0.number] + $0.after }.max() ?? 0
    let all = steps.indices.map { Review.Plan.Step(number: $0 + 1, text: text($0)) }
    let parts = [
      ("Serious findings", Array(all.prefix(last))),
      ("Hardening", Array(all.dropFirst(last))),
    ].filter { !$0.1.isEmpty }
    let phases = parts.enumerated().map { index, part in
      Review.Plan.Phase(
        number: index + 1, title: part.0, steps: part.1,
        exit:
          "\(ShortID.list("F", part.1.map { $0.number - 1 })) \(part.1.count == 1 ? "is" : "are") closed."
      )
    }
    return phases
      + (work.isEmpty
        ? []
        : [.init(number: phases.count + 1, title: "Failure checklist", steps: work, exit: nil)])
  }

  private func text(_ index: Int) -> String {
    let step = steps[index]
    let missing = step.places.map(\.subject).filter {
      !step.briefFix.contains(MarkdownText.code($0))
    }
    let subjects = missing.isEmpty ? "" : ", for \(Review.names(missing))"
    let input = step.needs.isEmpty ? "" : " This needs your input."
    let condition =
      step.isPresumed ? " Skip this step if the system already has this safeguard." : ""
    return
      "\(step.briefFix)\(input)\(condition) (\(ShortID.finding(index))\(subjects))"
  }
}
