import Algorithms
import Markup
import ReportModel
import TextFormatting

/// Implementation Steps: one ranked list.
extension MarkdownReport {
  /// The maximum number of steps with a section in the default report. The rest get one line each.
  private static let sectionLimit = 15
  /// The maximum number of traces that the default report draws.
  private static let diagramLimit = 3

  var laidOutSteps: ArraySlice<ReportedStep> { steps.prefix(isFull ? .max : Self.sectionLimit) }

  func addSteps(to view: inout TemplateParts) {
    func parts(_ step: ReportedStep, _ title: String, _ blocks: [String]) -> TemplateParts {
      ["number": "\(step.number)", "title": title, "body": blocks.joined(separator: "\n\n")]
    }
    let laidOut = laidOutSteps
    let others = steps.dropFirst(laidOut.count).map {
      "\($0.number). \($0.compactLine)" + rollback($0).map { " \($0)" }.joined()
    }
    view["steps"] = laidOut.map { parts($0, heading($0), body($0)) }
    var blocks = (others.isEmpty ? [] : [others.joined(separator: "\n")]) + migration
    if let remainder { blocks.append(remainder) }
    let empty =
      result.verdict.value.isApproved
      ? isForReview ? "The analysis calls for no change." : "No changes are needed."
      : "dsdesign found no defect. Before you rely on that, resolve the items under *Next Steps*."
    let note = blocks.joined(separator: "\n\n")
    view["stepsNote"] = !note.isEmpty ? note : steps.isEmpty ? empty : nil
  }

  /// The stages in which data moves to another store.
  var migration: [String] {
    guard let target = result.target.value, !target.migration.isEmpty else { return [] }
    return [
      "**Migrate in stages.**\(target.migrationQuestion.map { " \($0)" } ?? "")\n\n"
        + MarkdownText.bullets(target.migration)
    ]
  }

  /// A note on the findings that get no step at this level of detail.
  private var remainder: String? {
    let plan = result.plan.value
    guard plan.omittedCount > 0 else { return nil }
    guard !isFull, let minor = plan.omittedMinor else {
      return "`--format json` has \(Phrasing.count(plan.omittedCount, "more problem"))."
    }
    guard isFolded else {
      return "**Minor findings:** \(minor). Run with `--detail full` for the fixes."
    }
    let lines = result.problems.value.dropFirst(steps.count).map(\.compactLine)
    return folded("Minor findings", [MarkdownText.bullets(lines)]).joined(separator: "\n\n")
  }

  private func folded(_ label: String, _ blocks: [String]) -> [String] {
    blocks.isEmpty ? [] : [PageAnchor.fold(label)] + blocks + [PageAnchor.foldEnd.mark]
  }

  // MARK: One step

  private func conflicts(in step: ReportedStep) -> [ReportedConflict] {
    result.conflicts.value.filter { $0.step == step.number }
  }

  private func heading(_ step: ReportedStep) -> String {
    let conflict = step.choice == nil ? nil : conflicts(in: step).first
    return
      (conflict.map { "Conflict: \(English.lowercasingFirst($0.title))" }
      ?? step.name + (step.subjects.isEmpty ? "" : ": \(names(step.subjects))"))
      + (isForPage ? PageAnchor.finding(step.number - 1).mark : "")
  }

  private func body(_ step: ReportedStep) -> [String] {
    let earlier = steps.prefix(step.number - 1)
    let isLeading = isFull || earlier.count { $0.evidence != nil } < Self.diagramLimit
    let figure = step.evidence.map { _ in PageAnchor.trace(earlier.count).mark }
    let diagram = step.evidence.flatMap { evidence in
      isForPage
        ? isLeading || !isFolded ? figure : nil
        : isLeading ? SequenceDiagram(evidence.trace).markdown(diagramStyle) : nil
    }
    // Except in a full report, a sequence diagram replaces the text summary of the trace, and only
    // the trace's assumptions are printed.
    let trace =
      diagram != nil && !isFull
      ? step.evidence?.assumptions
      : isLeading || !result.plan.value.isBrief ? step.evidenceParagraph : nil
    let conflicts = conflicts(in: step)
    let problem: [String?] =
      [placeLine(step)] + conflicts.map(\.reason) + [
        step.restatesConflict && !conflicts.isEmpty ? nil : step.problem, diagram, trace,
        step.furtherProblemsBlock(limit: limit(4)), isFull ? step.consequencesParagraph : nil,
      ]
    let given = Set(earlier.flatMap(\.snippets))
    let code = step.code.filter { !given.contains($0) }.map(\.markdown)
    let fix = step.fixBlocks(inPlanWith: code, option: conflicts.first?.options.first?.action)
    let details = (diagram == nil && isFolded ? [figure].compactMap(\.self) : []) + background(step)
    return problem.compactMap(\.self) + conflicts.flatMap { $0.optionBlocks(hasFix: true) } + fix
      + step.answers + rollback(step)
      + (isFolded ? folded("Reasoning and sources", details) : details)
  }

  private func rollback(_ step: ReportedStep) -> [String] {
    isForReview ? step.rollback.map { ["**Rollback.** \($0)"] } ?? [] : []
  }

  private func placeLine(_ step: ReportedStep) -> String {
    let parts = [
      "**\(step.severityLabel)**",
      step.broken.isEmpty ? nil : "breaks \(Phrasing.joined(step.broken.map(MarkdownText.code)))",
      step.grounds.map { "basis: \($0.rawValue)" },
      names(step.places.map(\.position).uniqued(on: \.self), limit: 2), names(step.rules, limit: 2),
    ]
    return parts.compactMap(\.self).joined(separator: " · ")
  }

  /// Returns the reasoning and sources for a step's main finding, followed by its related findings.
  private func background(_ step: ReportedStep) -> [String] {
    guard let main = step.reasoning.first else { return [] }
    let related = step.reasoning.dropFirst().map {
      "**Related: \($0.title)** · **\($0.severity)** · `\($0.rule)` · \($0.subjects) \($0.message)"
    }
    return [
      step.places.count > 1 ? "**Subjects.** \(main.subjects)" : nil,
      "**Why it matters.** \(main.why)", main.except.map { "**Exceptions.** \($0)" },
      "**Based on:** \(main.premises)",
    ].compactMap(\.self) + related
  }
}
