import Analysis
import Checklist
import Knowledge
import Markup
import ReportBuilder
import TextFormatting

/// The plain-text paragraphs that open and close a walk through the checklist.
package struct ChecklistSummary {
  private let checklist: SystemChecklist
  private let state: ChecklistState

  package init(_ checklist: SystemChecklist, _ state: ChecklistState) {
    (self.checklist, self.state) = (checklist, state)
  }

  /// What the spec already answers, and how many questions are left.
  package func opening(questionCount: Int) -> [ChecklistParagraph] {
    func line(_ label: String, _ condition: (ItemEntry) -> Bool) -> ChecklistParagraph? {
      let titles = state.entries.filter(condition).map {
        English.lowercasingFirst($0.prepared.item.title)
      }
      return titles.isEmpty
        ? nil : .init(kind: .item, text: "\(label): \(titles.joined(separator: ", ")).")
    }
    let lines = [
      line("Problems that the report already has") { !$0.defects.isEmpty },
      line(checklist.plan == nil ? "Covered" : "Planned") { $0.shown == .yes },
      line("Not applicable") { $0.prepared.isNotApplicable },
    ].compactMap(\.self)
    let source = checklist.plan == nil ? "spec" : "proposal"
    let left =
      "\(Phrasing.count(questionCount, "question")) \(questionCount > 1 ? "are" : "is") left"
    return
      (lines.isEmpty
      ? [] : [.init(kind: .heading, text: "What the \(source) already answers")] + lines)
      + [
        .init(
          kind: .heading,
          text: English.capitalized(left) + (questionCount > 1 ? ", the riskiest first." : "."))
      ]
  }

  /// The status of the items, after piped answers.
  package var itemStatus: String {
    let unassigned = state.entries.filter(Self.isUnassigned).map(\.id)
    let gaps =
      " Gaps without an owner or a date: \(Phrasing.subjects(unassigned, limit: 4) { $0 })."
    return ChecklistLabels.summary(state) + (unassigned.isEmpty ? "" : gaps)
  }

  private static func isUnassigned(_ entry: any ChecklistEntry) -> Bool {
    entry.isNegative && (entry.given?.owner == nil || entry.given?.due == nil)
  }

  /// What changed, what is open, and the verdict.
  ///
  /// - Parameters:
  ///   - changes: A sentence for each change to the spec.
  ///   - verdict: The decision of the review, as Markdown.
  package func closing(changes: [String], verdict: String) -> [ChecklistParagraph] {
    let gaps = state.all.filter(\.isNegative).map { entry in
      let text =
        (entry as? QuestionEntry)?.question.plainText ?? (entry as? ItemEntry)?.prepared.item.title
        ?? ""
      let owner = entry.given?.owner.map { "owner \($0)" } ?? "no owner"
      return
        "\(text) \(English.capitalized(entry.answer?.rawValue ?? "")) (\(owner), \(entry.given?.due.map { "due \($0)" } ?? "no date"))."
    }
    let count = state.remaining.count
    let open =
      (count == 0 ? [] : ["\(Phrasing.count(count, "question")) without a current answer."]) + gaps
    func section(_ heading: String, _ lines: [String], otherwise: String) -> [ChecklistParagraph] {
      [.init(kind: .heading, text: heading)]
        + (lines.isEmpty
          ? [.init(kind: .text, text: otherwise)] : lines.map { .init(kind: .item, text: $0) })
    }
    return section("What changed", changes, otherwise: "The spec is unchanged.")
      + section("What is open", open, otherwise: "No question is left, and no answer is negative.")
      + section("The verdict now", [], otherwise: MarkdownText.plain(verdict))
  }
}
