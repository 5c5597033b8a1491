import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import SystemModel
import TextFormatting

/// The checklist of one system, before the team's answers are added.
package struct SystemChecklist {
  package let analysis: Analysis
  /// What the proposal plans; `nil` for an existing system.
  package let plan: ChecklistPlan?
  package let items: [PreparedItem]
  private let today: CalendarDate?

  package init(_ analysis: Analysis, plan: ChecklistPlan?, today: CalendarDate?) {
    (self.analysis, self.plan, self.today) = (analysis, plan, today)
    items = analysis.preparedChecklist()
  }

  package func state(with answers: [String: GivenAnswer]) -> ChecklistState {
    let current = QuestionWriter(self).questions(keeping: Set(answers.keys))
    return ChecklistState(
      items, questions: current + saved(answers, besides: Set(current.map(\.id))), answers: answers,
      today: today)
  }

  /// The answered questions that no longer arise. A "no" counts only while its finding is open, because
  /// otherwise the spec shows that the gap is closed.
  private func saved(_ answers: [String: GivenAnswer], besides current: Set<String>)
    -> [ChecklistQuestion]
  {
    let open = Set(analysis.findings.filter { !$0.isAccepted }.flatMap(\.fingerprints))
    return answers.sorted { $0.key < $1.key }.compactMap { id, given in
      guard !current.contains(id), let asked = given.asked, let answer = given.answer,
        [.yes, .notApplicable].contains(answer) || asked.findings.contains(where: open.contains)
      else { return nil }
      var question = ChecklistQuestion(
        id: id, origin: .saved, severity: .note,
        title: MarkdownText.fragment(
          items.first { $0.item.id == asked.item }?.item.title ?? "Earlier question"),
        text: MarkdownText.authored(VisibleText.line(asked.text)), otherwise: "")
      (question.item, question.findings) = (asked.item, asked.findings)
      return question
    }
  }
}
