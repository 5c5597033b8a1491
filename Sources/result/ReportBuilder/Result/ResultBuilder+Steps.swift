import Analysis
import Design
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph
import SystemModel
import TextFormatting

/// The plan: one ranked list of steps.
extension ResultBuilder {
  var plan: ReportedPlan {

    var broken: [String: [[String]]] = [:]
    for requirement in analysis.requirements.stated {
      for finding in requirement.results.filter({ !$0.conclusion.holds }).compactMap(\.finding) {
        broken[finding.fingerprint, default: []].append(requirement.path)
      }
    }
    let notes = Footnotes(analysis.knowledge.citations)
    var plan = ReportedPlan(steps: steps.map { completed($0, broken: broken, notes: notes) })
    (plan.isBrief, plan.footnotes) = (isBrief, notes.lines)
    let rest = (report.steps.major + report.steps.minor).dropFirst(steps.count)
    plan.omittedCount = rest.count
    if !rest.isEmpty, rest.allSatisfy({ $0.severity < .medium }) {
      plan.omittedMinor = rest.map(\.first.label).phrase(limit: 4)
    }
    if report.hasSpec, !report.steps.major.isEmpty {
      plan.outcomes = Once { PlanText(self.report).outcomes }
    }
    return plan
  }

  /// Adds a step's subjects, requirements, failure drill, rollback and reasoning.
  ///
  /// - Parameter broken: For each finding's fingerprint, the spec paths of the requirements that
  ///   are not met because of the finding.
  private func completed(_ found: PresentedFinding, broken: [String: [[String]]], notes: Footnotes)
    -> ReportedStep
  {
    var step = found.step
    step.subjects = found.first.subject.kind == .system ? [] : found.subjectsAtFault
    step.grounds = step.evidence == nil ? found.first.grounds : .trace
    step.broken = unique(found.findings.compactMap(\.broken?.rawValue))
    step.requirements = unique(step.findings.flatMap { broken[$0.fingerprint] ?? [] })
    step.restatesConflict =
      step.choice != nil && analysis.knowledge.category(of: found.first.rule)?.harm == .noFailure
    step.test = drill(for: found)?.text
    step.rollback = detail == .data ? nil : rollback(found)
    guard isFull || detail == .folded else { return step }
    // Only the first rule's reasoning is shown, so only its sources become footnotes.
    step.reasoning = found.groups.enumerated().map { index, group in
      FindingSections(report: report, prose: prose, notes: index == 0 ? notes : Footnotes([:]))
        .section(group)
    }
    return step
  }

  private func rollback(_ step: PresentedFinding) -> String? {
    let edits = step.edits
    let keys = edits.map(\.keys).filter { $0.count == 3 }
    // Choose the rollback from what the patch changes, which can differ from the rule's usual fix.
    let directions =
      step.rootCauses.prefix(ReportResult.rowLimit).compactMap {
        analysis.direction(of: $0, patch: edits)
      }
      .filter { $0.isTaken(by: edits) != false }
      + analysis.knowledge.allDirections.filter { $0.isTaken(by: edits) == true }
    let movesData = keys.contains {
      [["stores", "product"], ["data", "store"], ["data", "key"]].contains([$0[0], $0[2]])
    }
    let changesInterface =
      step.first.choice != nil && step.first.resolution.needs.contains { $0.pattern != nil }
    return movesData
      ? "Replicate back to the old copy after the cutover. To go back, stop the writes, wait for that copy, and switch."
      : changesInterface
        ? "Clients will depend on the new responses, so offer them as a new API version. To go back, finish the open requests first."
        : directions.compactMap(\.rollback).first
  }
}
