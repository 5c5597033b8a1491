import Analysis
import Knowledge

/// An item or a question of the checklist, with the team's answer.
package protocol ChecklistEntry: Sendable {
  var id: String { get }
  /// The team's entry; `nil` if there is none.
  var given: GivenAnswer? { get }
  /// Changes to the facts that the answer was based on.
  var changes: [FactChange] { get }
  /// The facts to save with a new answer.
  var dependencies: [FactValue] { get }
  /// The answer that the spec gives; `nil` if it gives none.
  var shown: ChecklistAnswer? { get }
  /// Whether the entry needs an answer: neither the team nor the spec gives one, or it is stale.
  var isOpen: Bool { get }
}

extension ChecklistEntry {
  /// The team's answer; `nil` if there is none.
  package var answer: ChecklistAnswer? { given?.answer }
  /// Whether the underlying facts have changed since the answer was given.
  package var isStale: Bool { !changes.isEmpty }
  /// Whether the answer is "no" or "partly".
  package var isNegative: Bool { answer == .no || answer == .partly }
  package var isContradicted: Bool { answer.map(contradicts) ?? false }

  /// Returns whether `answer` is "yes" or "not applicable" although the spec indicates "no".
  package func contradicts(_ answer: ChecklistAnswer) -> Bool {
    [.yes, .notApplicable].contains(answer) && shown == .no
  }

  /// Whether the answer dismisses the failure, and neither a note nor the spec supports it.
  package var lacksEvidence: Bool {
    let dismissals: [ChecklistAnswer?] = [.yes, .notApplicable]
    return dismissals.contains(answer) && given?.note == nil && !dismissals.contains(shown)
  }
}

/// One of the items that every system has.
package struct ItemEntry: ChecklistEntry {
  /// The item and the evidence from the spec.
  package let prepared: PreparedItem
  package let given: GivenAnswer?
  package let changes: [FactChange]

  init(_ item: PreparedItem, _ given: GivenAnswer?) {
    let basis = given?.answer == nil ? nil : given?.basis
    // If the spec disputes a "yes" or "not applicable", compare all current facts, because the
    // cause may be a fact that was not saved with the answer.
    let isContested =
      [.yes, .notApplicable].contains(given?.answer) && [.no, .partly].contains(item.answer)
    let now =
      switch basis {
      case .dependencies: item.dependencies
      case .facts(let recorded) where !isContested: item.basis(comparableTo: recorded)
      default: item.basis
      }
    (prepared, self.given, changes) = (item, given, basis?.changes(to: now) ?? [])
  }

  package var id: String { prepared.item.id }
  package var dependencies: [FactValue] { prepared.dependencies }
  package var shown: ChecklistAnswer? { prepared.answer }
  /// Whether the item is unanswered and does not apply to this system.
  package var isImplicitlyNotApplicable: Bool { answer == nil && prepared.isNotApplicable }
  /// Whether the item is unanswered, and the spec shows that it is covered.
  package var isAnsweredBySpec: Bool { answer == nil && shown == .yes && !prepared.restsOnProvider }

  package var isOpen: Bool {
    answer == nil ? !prepared.isNotApplicable && !isAnsweredBySpec : isStale
  }

  /// The evidence that is a serious finding, and does not need to be verified.
  package var defects: [PreparedEvidence] {
    prepared.evidence.filter { $0.rule != nil && $0.answer == .no }
  }
}

/// A question about this system.
package struct QuestionEntry: ChecklistEntry {
  package let question: ChecklistQuestion
  package let given: GivenAnswer?
  package let changes: [FactChange]
  /// Whether the question is one of the few that a walk asks, and that an approval waits for.
  package internal(set) var isRequired = false

  init(_ question: ChecklistQuestion, _ given: GivenAnswer?) {
    let basis = given?.answer == nil || question.origin == .saved ? nil : given?.basis
    (self.question, self.given, changes) = (
      question, given, basis?.changes(to: question.dependencies) ?? []
    )
  }

  package var id: String { question.id }
  package var dependencies: [FactValue] { question.dependencies }
  package var shown: ChecklistAnswer? { question.origin == .saved && answer == .yes ? .yes : nil }
  package var isOpen: Bool { answer == nil ? isRequired : isStale }
}
