import Analysis
import Checklist
import Knowledge
import Markup

/// A paragraph of unwrapped plain text for a terminal.
package struct ChecklistParagraph: Hashable, Sendable {
  package enum Kind: Hashable, Sendable {
    case title
    case heading
    case text
    /// An item in a list.
    case item
  }

  package let kind: Kind
  /// The text of the paragraph, which contains no line breaks.
  package let text: String
}

/// An item or a question, as a terminal shows it.
package struct ChecklistCard {
  /// The title and the question.
  package let question: [ChecklistParagraph]
  /// A heading and the evidence, the most important first.
  package let evidence: [ChecklistParagraph]
  /// The traces and the game day.
  package let details: () -> [ChecklistParagraph]
  /// The team's answer, note, owner and due date; empty if there is none.
  package let answer: [ChecklistParagraph]
  /// The objection to an answer that dismisses the failure; `nil` if the spec does not contradict one.
  package let objection: String?
  /// Whether the spec has a part that the failure affects.
  package let hasSubject: Bool

  package var paragraphs: [ChecklistParagraph] { question + evidence + details() + answer }
}

extension SystemChecklist {
  /// The card of the walk's current entry; `nil` if the walk is finished.
  package func card(in walk: Walkthrough) -> ChecklistCard? {
    guard let position = walk.position, let entry = walk.current else { return nil }
    let question = (entry as? QuestionEntry)?.question
    let prepared = items.first { $0.item.id == (question == nil ? entry.id : question?.item) }
    let page = prepared.map { ChecklistPage($0, of: analysis, plan: plan) }
    let title = question?.plainTitle ?? prepared?.item.title ?? ""
    let otherwise = question.map(\.plainOtherwise).flatMap { $0.isEmpty ? nil : "Risk: \($0)" }
    let lines = [question?.plainText ?? prepared?.item.asks, otherwise].compactMap(\.self)
    return ChecklistCard(
      question: [.init(kind: .title, text: "\(position + 1)/\(walk.ids.count) \(title)")]
        + lines.map { .init(kind: .text, text: $0) },
      evidence: question == nil ? page?.findings ?? [] : [],
      details: { page?.details(for: question) ?? [] },
      answer: Self.answer(of: entry, in: walk.state),
      objection: entry.contradicts(.yes)
        ? prepared?.evidence.first.map { "The spec contradicts this answer. \($0.text.sentence)" }
        : nil,
      hasSubject: question?.origin == .report || prepared?.isNotApplicable == false)
  }

  private static func answer(of entry: any ChecklistEntry, in state: ChecklistState)
    -> [ChecklistParagraph]
  {
    guard let given = entry.given else { return [] }
    let parts = [
      given.answer.map { $0.rawValue + (given.answered.map { " (\($0))" } ?? "") },
      given.owner.map { "owner \($0)" },
      given.due.map { "due \($0)" + (state.isOverdue(entry) ? ", overdue" : "") },
    ].compactMap(\.self)
    let notes = [
      given.note.map { "Note: \($0)" },
      entry.isStale
        ? "Stale: \(ChecklistLabels.changes(entry.changes, name: { $0 }, value: { $0 }))." : nil,
      entry.isContradicted ? "The spec shows no. Correct the answer or the spec." : nil,
    ].compactMap(\.self)
    let heading = "Your answer: " + (parts.isEmpty ? "none yet" : parts.joined(separator: " · "))
    return [.init(kind: .heading, text: heading)] + notes.map { .init(kind: .item, text: $0) }
  }
}

extension ChecklistQuestion {
  package var plainText: String { MarkdownText.plain(text) }
  var plainTitle: String { MarkdownText.plain(title) }
  var plainOtherwise: String { MarkdownText.plain(otherwise) }
}
