import Analysis
import Knowledge
import SystemModel

/// A question with the team's answer.
package struct ChecklistEntry: Sendable {
  package let question: ChecklistQuestion
  /// The team's entry; `nil` if there is none.
  package let given: GivenAnswer?
  /// Changes to the facts that the answer was based on.
  package let changes: [FactChange]
  /// Whether the question is on the short list that an approval waits for, or has an answer.
  package internal(set) var isRequired = false
  /// Whether the due date has passed, and the entry is a gap or an unanswered question.
  package private(set) var isOverdue = false

  init(_ question: ChecklistQuestion, _ given: GivenAnswer?, today: CalendarDate?) {
    let basis = question.isAsked ? given?.basis : nil
    (self.question, self.given) = (question, given)
    changes = basis?.changes(to: question.dependencies) ?? []
    if let due = given?.due, let today {
      isOverdue = due < today && (isNegative || answer == nil && question.isAsked)
    }
  }

  package var id: String { question.id }
  /// The team's answer; `nil` if there is none.
  package var answer: ChecklistAnswer? { given?.answer }
  /// Whether the question needs an answer: it is required and has none, or its answer is stale.
  package var isOpen: Bool { answer == nil ? isRequired : isStale }
  /// Whether the underlying facts have changed since the answer was given.
  package var isStale: Bool { !changes.isEmpty }
  /// Whether the answer is "no" or "partly", and the spec does not show that the gap is closed.
  package var isNegative: Bool { answer?.isNegative == true && question.canBeGap }
  /// Whether the answer is "yes" or "not applicable" although the spec shows "no".
  package var isContradicted: Bool { answer?.isNegative == false && question.shown == .no }

  /// Whether the answer dismisses a question, and neither a note nor the spec supports it.
  package var lacksEvidence: Bool {
    question.origin != .gone && answer?.isNegative == false && given?.note == nil
      && question.shown?.isNegative != false
  }
}

extension ChecklistEntry {
  /// A change to an entry.
  package enum Edit: Hashable, Sendable {
    case answer(ChecklistAnswer)
    /// For `note`, `owner` and `due`, an empty value removes the field.
    case note(String)
    case owner(String)
    case due(CalendarDate?)
    case clearAnswer
  }

  /// The changes to the answers file that make an edit.
  package func fileChanges(for edit: Edit, on today: CalendarDate?) -> [AnswerChange] {
    switch edit {
    case .answer(let answer):
      [
        .answer(id: id, answer, on: today, AnswerBasis(question.dependencies)),
        .question(
          id: id,
          AskedQuestion(text: question.text, item: question.item, findings: question.findings)),
      ]
    case .note(let text): [.note(id: id, text.isEmpty ? nil : text)]
    case .owner(let text): [.owner(id: id, text.isEmpty ? nil : text)]
    case .due(let date): [.due(id: id, date)]
    case .clearAnswer: [.clearAnswer(id: id)]
    }
  }
}
