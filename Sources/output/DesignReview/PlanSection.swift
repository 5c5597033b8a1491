import Analysis
import Knowledge
import Markup
import Reporting
import TextFormatting

/// The implementation plan, by milestone. It refers to findings by ID, because the findings section
/// already describes their fixes.
struct PlanSection {
  let builder: ReviewBuilder

  private var analysis: Analysis { builder.analysis }

  var plan: Review.Plan {
    let sections = PlanSections(
      report: builder.report, prose: builder.prose, notes: builder.notes)
    return .init(
      phases: PlanPhases(builder: builder).phases, milestones: milestones,
      sagas: sections.sagaTexts.map { text in
        .init(
          title: titled(id(text.decision), text.title), steps: text.steps,
          notes: text.notes.map { .init($0) })
      },
      migrations: sections.migrationTexts.map { text in
        .init(
          title: titled(builder.numbering.id(text.group), text.title),
          steps: text.steps.map { .init($0) }, back: text.back)
      })
  }

  private func id(_ decision: Decision) -> String? {
    builder.numbering.decision(decision.topic.id, about: decision.subject.name)
  }

  private func titled(_ id: String?, _ title: String) -> String {
    id.map { $0.isEmpty ? title : "\(title) (\($0))" } ?? title
  }

  private var milestones: [Review.Plan.Milestone] {
    var stages: [[PlannedStep]] = []
    for step in analysis.steps {
      if stages.last?.first?.milestone.id != step.milestone.id { stages.append([]) }
      stages[stages.count - 1].append(step)
    }
    return stages.enumerated().map { index, steps in
      let fixes = Set(steps.filter(isOnlyAFix).flatMap(builder.numbering.indices(fixedBy:)))
      return .init(
        id: "M\(index + 1)", title: MarkdownText.fragment(steps[0].milestone.title),
        fixes: fixes.isEmpty ? nil : Phrasing.joined(fixes.sorted().map(finding)) + ".",
        steps: steps.filter { !isOnlyAFix($0) }.map { .init(task($0)) },
        exit: MarkdownText.sentence(steps[0].milestone.exit))
    }
  }

  /// Whether the step would only repeat the fix that its finding describes.
  private func isOnlyAFix(_ step: PlannedStep) -> Bool {
    step.changes.isEmpty && builder.numbering.decisions(behind: step).isEmpty
  }

  /// A finding's ID, followed by its title in parentheses.
  private func finding(_ index: Int) -> String {
    let title = MarkdownText.fragment(builder.numbering.entries[index].group.rule.title)
    return "\(Numbering.findingID(index)) (\(English.lowercasingFirst(title)))"
  }

  /// The text of a settings change, or of a step that comes from a decision.
  private func task(_ step: PlannedStep) -> String {
    let ids =
      builder.numbering.decisions(behind: step)
      + builder.numbering.indices(fixedBy: step).map(Numbering.findingID)
    let references = ids.isEmpty ? "" : " (\(ids.joined(separator: ", ")))"
    guard step.changes.isEmpty else { return RemedyText.sentence(step) + references }
    let others = Array(step.subjects.dropFirst())
    let also = others.isEmpty ? "" : " Do the same for \(builder.names(others, limit: 5))."
    return builder.prose.full(step.words) + also + references
  }
}
