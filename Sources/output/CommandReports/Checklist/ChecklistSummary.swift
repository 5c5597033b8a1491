import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import TextFormatting

/// The plain-text paragraphs that open and close a run of the checklist.
package struct ChecklistSummary {
  private let checklist: SystemChecklist
  private let state: ChecklistState

  package init(_ checklist: SystemChecklist, _ state: ChecklistState) {
    (self.checklist, self.state) = (checklist, state)
  }

  /// What the spec already answers, and how many questions are left.
  package func opening(questionCount: Int) -> [ChecklistParagraph] {
    func line(_ label: String, _ condition: (PreparedItem) -> Bool) -> String? {
      let titles = checklist.items.filter(condition).map { English.lowercasingFirst($0.item.title) }
      return titles.isEmpty ? nil : "\(label): \(titles.joined(separator: ", "))."
    }
    let lines = [
      line("Problems that the report already has", \.hasDefect),
      // A spec without stores lacks most of the parts that its advice adds.
      line("Not applicable") { !$0.applies && checklist.plan == nil },
    ].compactMap(\.self)
    let source = checklist.plan == nil ? "spec" : "advice"
    let left =
      "\(Phrasing.count(questionCount, "question")) \(questionCount > 1 ? "are" : "is") left"
    return ChecklistParagraph.list("What the \(source) already answers", lines) + [
      .init(
        kind: .heading,
        text: English.capitalized(left) + (questionCount > 1 ? ", the riskiest first." : "."))
    ]
  }

  /// The number of questions by answer, the gaps and the answers without a question.
  package var status: [ChecklistParagraph] {
    [.init(kind: .heading, text: ChecklistLabels.summary(state))]
      + gaps.map { .init(kind: .item, text: $0) } + withoutQuestion
  }

  /// What changed, what is open, and the verdict.
  ///
  /// - Parameters:
  ///   - changes: A sentence for each change to the spec.
  ///   - verdict: The decision of the review, as Markdown.
  package func closing(changes: [String], verdict: String) -> [ChecklistParagraph] {
    let count = state.remaining.count
    let open =
      (count == 0 ? [] : ["\(Phrasing.count(count, "question")) without a current answer."]) + gaps
    func section(_ heading: String, _ lines: [String], otherwise: String) -> [ChecklistParagraph] {
      lines.isEmpty
        ? [.init(kind: .heading, text: heading), .init(kind: .text, text: otherwise)]
        : ChecklistParagraph.list(heading, lines)
    }
    return section("What changed", changes, otherwise: "The spec is unchanged.")
      + section("What is open", open, otherwise: "No question is left, and no answer is negative.")
      + withoutQuestion + section("The verdict now", [], otherwise: MarkdownText.plain(verdict))
  }

  private var gaps: [String] {
    state.all.filter { $0.isNegative || $0.isContradicted }.map { entry in
      "\(entry.question.plainText) \(English.capitalized(entry.answer?.rawValue ?? ""))"
        + (entry.isContradicted
          ? ". \(ChecklistLabels.contradiction)"
          : " (\(ChecklistLabels.assignment(entry) { $0 })).")
    }
  }

  private var withoutQuestion: [ChecklistParagraph] {
    ChecklistParagraph.list(
      "Answers without a question, which stay in the file",
      state.withoutQuestion.map { "\($0.id): \($0.answer?.rawValue ?? "no answer")" })
  }
}
