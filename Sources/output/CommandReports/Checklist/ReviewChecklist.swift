import Algorithms
import Analysis
import Checklist
import DesignReview
import Knowledge
import Markup
import ReportBuilder
import ReportModel

extension Review.Checklist {
  /// Builds the review's checklist from the team's answers, falling back on the evidence in the
  /// spec.
  package init(_ state: ChecklistState, of report: Report, plan: ChecklistPlan? = nil) {
    let ids = Self.ids(report)
    let answered = state.questions.filter { $0.answer != nil }.map { Self.row($0, in: state) }
    let items = state.entries.map { Self.item($0, in: state, ids, plan) }
    let summaries = [
      answered.isEmpty ? nil : ChecklistLabels.questionSummary(state),
      state.entries.contains { $0.given != nil } ? ChecklistLabels.summary(state) : nil,
    ].compactMap(\.self)
    self.init(
      state: summaries.isEmpty ? Self.shown(state, plan) : summaries.joined(separator: " "),
      items: answered + items,
      answered: answered + zip(state.entries, items).filter { $0.0.answer != nil }.map(\.1))
    unanswered = state.remaining.count
    let unsupported = state.all.filter(\.lacksEvidence)
    withoutEvidence = unsupported.count
    dismissedWithoutReason = unsupported.count { $0.answer == .notApplicable }
    unownedGaps = state.all.count { ($0.isNegative || $0.isContradicted) && $0.given?.owner == nil }
    gaps =
      state.questions.filter(\.isNegative).map { Self.gap($0, in: state) }
      + state.entries.filter { $0.isNegative || $0.isContradicted }.map { Self.gap($0, in: state) }
  }

  private static func gap(_ entry: QuestionEntry, in state: ChecklistState) -> Gap {
    let question = entry.question
    var gap = gap(
      entry, in: state,
      about: "\(question.text) **\(Phrasing.capitalized(entry.answer?.rawValue ?? "")).**",
      work: question.otherwise)
    (gap.findings, gap.step, gap.confirmsFindings) = (
      question.findings, question.step, entry.answer == .no
    )
    return gap
  }

  private static func gap(_ entry: ItemEntry, in state: ChecklistState) -> Gap {
    let goal = Sentences.first(
      entry.prepared.exercises.first?.expects.sentence ?? entry.prepared.item.asks)
    var gap = gap(
      entry, in: state,
      about:
        "**\(MarkdownText.fragment(entry.prepared.item.title))** (\(entry.answer?.rawValue ?? "")).",
      work: entry.isContradicted
        ? "The spec contradicts the answer, so correct one of them."
        : "Goal: \(MarkdownText.inline(goal))")
    if entry.isNegative { gap.findings = entry.prepared.evidence.flatMap(\.findings) }
    return gap
  }

  private static func gap(
    _ entry: any ChecklistEntry, in state: ChecklistState, about answer: String, work: String
  ) -> Gap {
    let given = entry.given
    let note = given?.note.map { "Note: \(MarkdownText.inline($0)) · " } ?? ""
    return Gap(
      answer: answer, work: work,
      assignment:
        "\(note)Owner: \(given?.owner.map { MarkdownText.inline($0) } ?? "**none**"), due: \(given?.due.map { "\($0)" } ?? "**no date**")\(state.isOverdue(entry) ? " (**overdue**)" : "").",
      isScheduled: given?.owner != nil && given?.due != nil && !state.isOverdue(entry))
  }

  private static func steps(of entry: ChecklistState.Entry, _ ids: [String: Int]) -> [Int] {
    let keys = entry.prepared.evidence.flatMap { evidence in
      evidence.subjects.map { "\(evidence.rule?.id ?? "") \($0)" }
    }
    return Set(keys.compactMap { ids[$0] }).sorted()
  }

  /// The summary of a checklist that has no answers yet.
  private static func shown(_ state: ChecklistState, _ plan: ChecklistPlan?) -> String {
    let shown = state.entries.map { ChecklistLabels.shown($0.prepared, plan) }
    let counts = [ChecklistAnswer.no, .partly, .yes, .notApplicable, nil].map { answer in
      let word = ChecklistLabels.answer(answer, plan)
      return (word, shown.count { $0 == word })
    }
    let parts = counts.filter { $0.1 > 0 }.map { "\($0.1) \($0.0)" }
    return
      "The checklist has not been filled in. Run `dsdesign checklist` to answer its questions for this system and save the answers. Based on the \(plan == nil ? "spec" : "proposal") alone: \(parts.joined(separator: ", "))."
  }

  /// Maps each finding's rule ID and subject name to the index of the step that fixes it. The
  /// result is empty for a proposal, whose steps build the system instead of fixing findings.
  private static func ids(_ report: Report) -> [String: Int] {
    let entries =
      report.isProposal
      ? []
      : FindingSummary(report: report, prose: Prose(report.analysis)).allEntries.prefix(
        ReportResult.rowLimit)
    return Dictionary(
      entries.enumerated().flatMap { index, entry in
        entry.groups.flatMap(\.findings).map { ("\($0.rule.id) \($0.subject.name)", index) }
      }, uniquingKeysWith: min)
  }

  private static func item(
    _ entry: ChecklistState.Entry, in state: ChecklistState, _ ids: [String: Int],
    _ plan: ChecklistPlan?
  ) -> Item {
    let found = steps(of: entry, ids)
    let shown =
      ChecklistLabels.shown(entry.prepared, plan)
      + (found.isEmpty ? "" : ": \(Phrasing.steps(found))")
    return row(
      entry, in: state, question: MarkdownText.fragment(entry.prepared.item.title), shown: shown)
  }

  private static func row(_ entry: QuestionEntry, in state: ChecklistState) -> Item {
    let isUnrecorded =
      entry.answer == .yes && entry.question.origin == .report && !entry.question.findings.isEmpty
    return row(
      entry, in: state, question: entry.question.text,
      shown: entry.shown?.rawValue
        ?? (isUnrecorded ? "nothing yet, so the finding stays open" : "–"))
  }

  private static func row(
    _ entry: any ChecklistEntry, in state: ChecklistState, question: String, shown: String
  ) -> Item {
    let given = entry.given
    let marks = ChecklistLabels.marks(entry, in: state).filter { $0 != "no owner" }
    let answer = entry.answer.map { "**\($0.rawValue)**" } ?? "–"
    let owner = [
      given?.owner.map { MarkdownText.inline($0) }, given?.due.map { "due \($0)" },
    ].compactMap(\.self).joined(separator: ", ")
    let stale =
      entry.isStale
      ? ChecklistLabels.changes(entry.changes, name: MarkdownText.code, value: MarkdownText.code)
      : nil
    let note = [given?.note.map { MarkdownText.inline($0) }, stale].compactMap(\.self)
    return Item(
      question: MarkdownText.cell(question),
      answer: ([answer] + marks).joined(separator: ", "), shown: shown,
      owner: owner.isEmpty ? "–" : MarkdownText.cell(owner),
      note: MarkdownText.cell(note.joined(separator: "; ")))
  }
}
