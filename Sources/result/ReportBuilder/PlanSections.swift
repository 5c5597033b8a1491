import Analysis
import Knowledge
import Markup
import ReportModel
import StoreSchemas
import TextFormatting
import Verification

/// The step-by-step plans for the sagas and migrations that follow from the decisions.
package struct PlanSections {
  package let report: Report
  package let prose: Prose
  package let notes: Footnotes

  package init(report: Report, prose: Prose, notes: Footnotes) {
    self.report = report
    self.prose = prose
    self.notes = notes
  }

  /// The maximum number of plans shown. The JSON report has no limit.
  private static let limit = 6

  // MARK: Sagas

  /// The plans of all sagas as Markdown.
  package var sagaTexts: [SagaText] {
    let planned = report.analysis.decisions.compactMap { decision in
      decision.saga.map { (decision, $0) }
    }
    return planned.prefix(Self.limit).map { decision, plan in
      SagaText(
        decision: decision, title: "Saga for \(MarkdownText.code(decision.subject.name))",
        steps: plan.steps.indices.map { row(plan, $0) },
        notes: sagaNotes(plan))
    }
  }

  private func row(_ plan: SagaPlan, _ index: Int) -> SagaStepText {
    let step = plan.steps[index]
    let at =
      step.participants.isEmpty
      ? "" : Phrasing.joined(step.participants.map(MarkdownText.tableCode))
    let words = self.words(step)
    return .init(
      number: "\(index + 1)", step: MarkdownText.tableCode(step.name), at: at, role: words.role,
      refused: words.refused, silent: words.silent)
  }

  private func words(_ step: SagaPlan.Step) -> (role: String, refused: String, silent: String) {
    switch step.role {
    case .check: ("read-only", compensations(step), "retry, then treat as rejected")
    case .compensatable:
      (
        step.undo.map { "compensated by \(MarkdownText.tableCode($0))" }
          ?? (step.mayStay ? "needs no compensation" : "**no compensation**"),
        compensations(step),
        step.undo == nil
          ? "\(statusCheck(step)) to find out what happened"
          : "\(statusCheck(step)); on rollback, compensate this step too if it ran"
      )
    case .pivot:
      (
        // If the saga's pivot step has a compensation, say that the compensation is not needed. A
        // step with a compensation is the pivot only if the spec says that every later step
        // eventually succeeds.
        "**pivot (point of no return)**"
          + (step.undo.map {
            ": no later step can be rejected, so \(MarkdownText.tableCode($0)) is not needed here"
          } ?? ""), compensations(step),
        step.keyless.isEmpty
          ? "retry with the same key until it responds; roll back only if it rejects the request"
          : "\(statusCheck(step)); a missing record does not prove that the step did not run"
      )
    case .retriable:
      (
        "retried until it succeeds", "retry with backoff; never roll back",
        step.keyless.isEmpty
          ? "retry with the same key" : "\(statusCheck(step)); retry only what did not run"
      )
    }
  }

  /// Returns instructions for finding out whether a step ran.
  private func statusCheck(_ step: SagaPlan.Step) -> String {
    step.keyless.isEmpty
      ? "look it up by its idempotency key"
      : "look for its reference in the statement from \(Phrasing.joined(step.keyless.map(MarkdownText.tableCode))), which accepts no idempotency key"
  }

  private func compensations(_ step: SagaPlan.Step) -> String {
    let undos = step.undos.map(MarkdownText.tableCode).joined(separator: ", then ")
    guard !step.staying.isEmpty else { return undos.isEmpty ? "nothing to compensate" : undos }
    let staying =
      "**\(Phrasing.joined(step.staying.map(MarkdownText.tableCode))) \(step.staying.count == 1 ? "stays" : "stay") in effect: no compensation**"
    return undos.isEmpty ? staying : "\(undos); \(staying)"
  }

  private func sagaNotes(_ plan: SagaPlan) -> [String] {
    var lines = reorderNotes(plan) + plan.gaps.map(gap)
    if plan.steps.contains(where: { !$0.undos.isEmpty }) {
      lines.append(
        "Retry a failed compensation with the same key. If it still fails after an hour, escalate to an operator with the saga ID. A compensation must succeed even if its step never ran. It must also prevent that step from running later."
      )
    }
    return lines
      + plan.countermeasures.map { measure, words in
        "*\(MarkdownText.fragment(measure.title)).* \(prose.full(words))\(notes.marks(measure.sources))"
      }
  }

  /// Notes on steps that the plan reorders relative to the spec.
  private func reorderNotes(_ plan: SagaPlan) -> [String] {
    guard !plan.keepsOrder, let pivot = plan.pivot else { return [] }
    let border = plan.steps[pivot]
    let name = MarkdownText.code(border.name)
    return plan.steps.enumerated().compactMap { index, step in
      if index > pivot, step.place < border.place {
        return
          "Move \(MarkdownText.code(step.name)) after \(name): it has no compensation, but it can be retried until it succeeds. If \(name) or an earlier step depends on its result, leave it in place and either make it read-only or add a compensation."
      }
      if index < pivot, step.place > border.place {
        return
          "Move \(MarkdownText.code(step.name)) before \(name): it may be rejected, and the saga can only roll back before that point. If it depends on the effect of \(name), have \(name) make only a reservation first."
      }
      return nil
    }
  }

  private func gap(_ gap: SagaPlan.Gap) -> String {
    switch gap {
    case .noUndo(let step, let pivot):
      "**Missing compensation:** \(MarkdownText.code(step)) cannot be undone, and the later step \(MarkdownText.code(pivot)) may be rejected. Add a compensation, or have it make only a reservation that \(MarkdownText.code(pivot)) then finalizes."
    case .unreliableUndo(let step, let undo):
      "**Unreliable compensation:** \(MarkdownText.code(undo)) may fail permanently, which leaves \(MarkdownText.code(step)) in effect in an aborted saga. Have \(MarkdownText.code(step)) make only a reservation that expires, so that it is released automatically."
    case .refusableAfterPivot(let step, let pivot):
      "**Unrecoverable failure:** \(MarkdownText.code(step)) may be rejected permanently after \(MarkdownText.code(pivot)), which cannot be undone. Before \(MarkdownText.code(pivot)), check or reserve anything that could make it fail."
    case .perhapsRefusableAfterPivot(let step, let pivot):
      "**Verify:** \(MarkdownText.code(step)) comes after \(MarkdownText.code(pivot)), so it must be retried until it succeeds. Before \(MarkdownText.code(pivot)), check every condition that could cause a rejection."
    case .noRecord(let pivot, let store, let events):
      "**Missing step:** nothing records in \(MarkdownText.code(store)) that \(MarkdownText.code(pivot)) has completed. Add a final step there that clears the pending state and is retried until it succeeds"
        + (events.isEmpty
          ? "."
          : ". Write \(Phrasing.joined(events.map(MarkdownText.code))) in that step's transaction. If written earlier, \(events.count == 1 ? "the event announces" : "the events announce") something that may still be rejected.")
    case .notIdempotent(let step, let keyless):
      "**Not idempotent:** \(MarkdownText.code(step)) is applied twice if it is retried after a lost response. "
        + (keyless.isEmpty
          ? "Give it an idempotency key built from the saga ID and the step name."
          : "\(Phrasing.joined(keyless.map(MarkdownText.code))) \(keyless.count == 1 ? "accepts" : "accept") no idempotency key. Send a reference built from the saga ID, and use it to check whether the step ran before you retry.")
    }
  }

  // MARK: Migrations

  /// The migrations as Markdown, ordered by finding severity.
  package var migrationTexts: [MigrationText] {
    let worst = DecisionRanking(report)
    // Skip a migration that differs from an earlier one only in names.
    var distinct = DistinctTexts()
    let moving = worst.ranked(report.decisionGroups).flatMap(\.migrationGroups).compactMap {
      group in
      group.decisions[0].migration.map { (group, $0) }
    }.filter { _, migration in
      distinct.isNew(migration.steps.map { prose.full($0.words) }.joined(separator: " "))
    }
    return moving.prefix(Self.limit).map { group, migration in
      let from = group.current.map { title(group.topic.options[$0]) } ?? "the current design"
      return MigrationText(
        group: group, title: "From *\(from)* to *\(title(group.option))*: \(group.subjectNames)",
        steps: migration.steps.map { step in
          "\(prose.full(step.words)) (*\(English.lowercasingFirst(MarkdownText.fragment(step.milestone.title)))*)"
        }, back: prose.full(migration.back))
    }
  }

  private func title(_ option: DecisionOption) -> String {
    English.lowercasingFirst(MarkdownText.fragment(option.title))
  }
}

package struct SagaText {
  /// The decision that calls for the saga.
  package let decision: Decision
  package let title: String
  package let steps: [SagaStepText]
  package let notes: [String]
}

extension DecisionGroup {
  /// Splits the group by migration, because the steps can depend on the subject.
  package var migrationGroups: [DecisionGroup] {
    var groups: [[Decision]] = []
    for decision in decisions {
      let steps = decision.migration?.steps ?? []
      let same = groups.firstIndex { group in
        (group[0].migration?.steps ?? []).elementsEqual(steps) { $0.words.isWritten(as: $1.words) }
      }
      if let same { groups[same].append(decision) } else { groups.append([decision]) }
    }
    return groups.map { .init(topic: topic, choice: choice, current: current, decisions: $0) }
  }
}

/// The migration from the current option to the recommended one.
package struct MigrationText {
  /// The decision that calls for the migration.
  package let group: DecisionGroup
  package let title: String
  package let steps: [String]
  package let back: String
}
