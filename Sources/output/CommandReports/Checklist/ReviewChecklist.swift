import Analysis
import Checklist
import DesignReview
import Knowledge
import Markup
import ReportBuilder

extension Review.Checklist {
  /// Builds the review's checklist from the questions and the team's answers.
  package init(_ state: ChecklistState) {
    let entries = state.questions.filter(\.isRequired) + state.withoutQuestion
    let answered = entries.filter { $0.answer != nil }
    self.init(
      state: answered.isEmpty && !state.remaining.isEmpty
        ? "The checklist has not been filled in. Run `dsdesign checklist` to answer its \(Phrasing.count(state.remaining.count, "question")) for this system and save the answers."
        : ChecklistLabels.summary(state),
      items: entries.map(Self.row), answered: answered.map(Self.row))
    unanswered = state.remaining.count
    let unsupported = entries.filter(\.lacksEvidence)
    withoutEvidence = unsupported.count
    dismissedWithoutReason = unsupported.count { $0.answer == .notApplicable }
    let open = entries.filter { $0.isNegative || $0.isContradicted }
    unownedGaps = open.count { $0.given?.owner == nil }
    gaps = open.map(Self.gap)
  }

  private static func gap(_ entry: ChecklistEntry) -> Gap {
    let (question, given) = (entry.question, entry.given)
    let note = given?.note.map { "Note: \(MarkdownText.inline($0)) · " } ?? ""
    let answer = "\(question.text) **\(Phrasing.capitalized(entry.answer?.rawValue ?? "")).**"
    var gap = Gap(
      answer: entry.isContradicted ? "\(answer) \(ChecklistLabels.contradiction)" : answer,
      work: entry.isContradicted ? "" : question.otherwise,
      assignment:
        "\(note)Owner: \(given?.owner.map { MarkdownText.inline($0) } ?? "**none**"), due: \(given?.due.map { "\($0)" } ?? "**no date**")\(entry.isOverdue ? " (**overdue**)" : "").",
      isScheduled: given?.owner != nil && given?.due != nil && !entry.isOverdue)
    if entry.isNegative { gap.findings = question.findings }
    // An answer to a whole item does not say which of its findings is real.
    gap.confirmsFindings = entry.answer == .no && ChecklistQuestion.isID(entry.id)
    return gap
  }

  private static func row(_ entry: ChecklistEntry) -> Item {
    let (question, given) = (entry.question, entry.given)
    let answer = entry.answer.map { "**\($0.rawValue)**" } ?? "–"
    let marks = ChecklistLabels.marks(entry) + (question.origin == .gone ? ["no longer asked"] : [])
    let isUnrecorded =
      entry.answer == .yes && question.origin == .report && !question.findings.isEmpty
    let owner = [
      given?.owner.map { MarkdownText.inline($0) }, given?.due.map { "due \($0)" },
    ].compactMap(\.self).joined(separator: ", ")
    let stale =
      entry.isStale ? ChecklistLabels.changes(entry.changes, style: MarkdownText.code) : nil
    let note = [given?.note.map { MarkdownText.inline($0) }, stale].compactMap(\.self)
    return Item(
      question: MarkdownText.cell(question.text),
      answer: ([answer] + marks).joined(separator: ", "),
      shown: question.shown?.rawValue
        ?? (isUnrecorded ? "nothing yet, so the finding stays open" : "–"),
      owner: owner.isEmpty ? "–" : MarkdownText.cell(owner),
      note: MarkdownText.cell(note.joined(separator: "; ")))
  }
}
