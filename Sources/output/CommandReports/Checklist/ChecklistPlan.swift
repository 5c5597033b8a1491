import Adviser
import Analysis
import Checklist
import Design
import Markup
import ReportBuilder
import ReportModel

/// The questions about the advice for a new system: its open choices, and then the eight failures.
package struct ChecklistPlan {
  private let report: Report
  private let advice: SystemAdvice

  /// Returns `nil` if the system has an architecture.
  package init?(_ report: Report) {
    guard let proposal = report.proposal else { return nil }
    (self.report, advice) = (report, proposal.advice)
  }

  var preface: String {
    "\(MarkdownText.code(report.sourceName)) has no architecture yet, so this checklist is about its advice. All safeguards are still to be built."
  }

  var questions: [ChecklistQuestion] { forks + failures }

  private var forks: [ChecklistQuestion] {
    AdviceReport(advice).ranked.compactMap { decision in
      guard let fork = decision.fork,
        let text = advice.passages(of: [decision], { _ in [fork.question] }).first?.text
      else { return nil }
      var question = ChecklistQuestion(
        id: "choice:\(decision.id)", origin: .report, severity: .critical, title: "Open choice",
        text: text,
        otherwise: advice.passages(of: [decision]) { _ in [fork.text] }.map(\.text).joined())
      question.declaration = .init(
        keys: SpecWriter.edits(answering: true, to: decision, of: advice),
        alternative: SpecWriter.edits(answering: false, to: decision, of: advice))
      question.canBeGap = false
      return question
    }
  }

  private var failures: [ChecklistQuestion] {
    (report.result(.short).advice?.value.failures ?? []).map { failure in
      var question = ChecklistQuestion(
        id: "advice:\(failure.item)@system", origin: .report, severity: .high, title: failure.title,
        text: "\(failure.title). \(failure.answer) Will a test show that before launch?",
        otherwise: "A fault in the mechanism goes unnoticed until this failure happens.")
      question.item = failure.item
      question.dependencies = [FactValue(path: "answer", value: MarkdownText.plain(failure.answer))]
      return question
    }
  }
}
