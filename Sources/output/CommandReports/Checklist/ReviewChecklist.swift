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
    let isWalked = state.entries.contains { $0.given != nil }
    let ids = Self.ids(report)
    let items = state.entries.map { Self.item($0, in: state, ids, plan) }
    self.init(
      state: isWalked ? ChecklistLabels.summary(state) : Self.shown(state, plan),
      items: items, answered: zip(state.entries, items).filter { $0.0.answer != nil }.map(\.1))
    unanswered = state.count(\.isOpen)
    let open = state.entries.filter { $0.isNegative || $0.isContradicted }
    unownedGaps = open.count { $0.given?.owner == nil }
    gaps = open.map { Self.gap($0, in: state, ids) }
  }

  private static func gap(
    _ entry: ChecklistState.Entry, in state: ChecklistState, _ ids: [String: Int]
  ) -> Gap {
    let (given, exercise) = (entry.given, entry.prepared.exercises.first)
    let own = steps(of: entry, ids)
    let work =
      entry.isContradicted
      ? "The spec contradicts the answer, so correct one of them."
      : "Goal: "
        + MarkdownText.inline(
          Sentences.first(exercise?.expects.sentence ?? entry.prepared.item.asks))
    let parts = [
      "**\(MarkdownText.fragment(entry.prepared.item.title))** (\(entry.answer?.rawValue ?? "")).",
      work,
      own.isEmpty ? nil : "See \(Phrasing.steps(own)).",
      given?.note.map { "Note: \(MarkdownText.inline($0)) ·" },
      "Owner: \(given?.owner.map { MarkdownText.inline($0) } ?? "**none**"), due: \(given?.due.map { "\($0)" } ?? "**no date**")\(state.isOverdue(entry) ? " (**overdue**)" : "").",
    ]
    return Gap(
      text: parts.compactMap(\.self).joined(separator: " "),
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
    let given = entry.given
    let marks = ChecklistLabels.marks(entry, in: state).filter { $0 != "no owner" }
    let answer = entry.answer.map { "**\($0.rawValue)**" } ?? "–"
    let found = steps(of: entry, ids)
    let shown =
      ChecklistLabels.shown(entry.prepared, plan)
      + (found.isEmpty ? "" : ": \(Phrasing.steps(found))")
    let owner = [
      given?.owner.map { MarkdownText.inline($0) }, given?.due.map { "due \($0)" },
    ].compactMap(\.self).joined(separator: ", ")
    let stale =
      entry.isStale
      ? ChecklistLabels.changes(entry.changes, name: MarkdownText.code, value: MarkdownText.code)
      : nil
    let note = [given?.note.map { MarkdownText.inline($0) }, stale].compactMap(\.self)
    return Item(
      question: MarkdownText.cell(MarkdownText.fragment(entry.prepared.item.title)),
      answer: ([answer] + marks).joined(separator: ", "), shown: shown,
      owner: owner.isEmpty ? "–" : MarkdownText.cell(owner),
      note: MarkdownText.cell(note.joined(separator: "; ")))
  }
}
