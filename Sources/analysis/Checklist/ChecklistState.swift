import Analysis
import Knowledge
import SystemModel

/// One system's checklist: the evidence from the spec, the team's answers and the open items.
package struct ChecklistState: Sendable {
  package struct Entry: Sendable {
    /// The question and the evidence from the spec.
    package let prepared: PreparedItem
    /// The team's entry; `nil` if there is none.
    package let given: GivenAnswer?
    /// Changes to the facts that the answer was based on.
    package let changes: [FactChange]

    package var id: String { prepared.item.id }
    /// The team's answer; `nil` if there is none.
    package var answer: ChecklistAnswer? { given?.answer }
    /// Whether the underlying facts have changed since the answer was given.
    package var isStale: Bool { !changes.isEmpty }
    /// Whether the item is unanswered and does not apply to this system.
    package var isImplicitlyNotApplicable: Bool { answer == nil && prepared.isNotApplicable }
    /// Whether the item is unanswered, and the spec shows that it is covered.
    package var isAnsweredBySpec: Bool { answer == nil && prepared.answer == .yes }

    /// Whether the item needs an answer: neither the team nor the spec gives one, or it is stale.
    package var isOpen: Bool {
      answer == nil ? !prepared.isNotApplicable && !isAnsweredBySpec : isStale
    }
    /// Whether the answer is "no" or "partly".
    package var isNegative: Bool { answer == .no || answer == .partly }
    package var isContradicted: Bool { answer.map(contradicts) ?? false }

    /// Returns whether `answer` is "yes" or "not applicable" although the spec indicates "no".
    package func contradicts(_ answer: ChecklistAnswer) -> Bool {
      [.yes, .notApplicable].contains(answer) && prepared.answer == .no
    }
  }

  /// The entries, in checklist order.
  package internal(set) var entries: [Entry]
  /// The date that due dates are compared with; if `nil`, nothing is overdue.
  package let today: CalendarDate?

  /// Combines the evidence from the spec with the team's answers.
  package init(_ items: [PreparedItem], answers: [String: GivenAnswer], today: CalendarDate?) {
    entries = items.map { Self.entry($0, answers[$0.item.id]) }
    self.today = today
  }

  static func entry(_ item: PreparedItem, _ given: GivenAnswer?) -> Entry {
    let basis = given?.answer == nil ? nil : given?.basis
    var now = item.basis
    // If the spec disputes a "yes" or "not applicable", compare all current facts, because the
    // cause may be a fact that was not saved with the answer.
    let isContested =
      [.yes, .notApplicable].contains(given?.answer) && [.no, .partly].contains(item.answer)
    if case .facts(let recorded) = basis, !isContested { now = item.basis(comparableTo: recorded) }
    return Entry(prepared: item, given: given, changes: basis?.changes(to: now) ?? [])
  }

  /// Returns whether an item is past its due date and is not answered "yes" or "not applicable".
  package func isOverdue(_ entry: Entry) -> Bool {
    guard let due = entry.given?.due, let today, entry.answer != .yes,
      entry.answer != .notApplicable
    else { return false }
    return due < today
  }

  package func count(_ condition: (Entry) -> Bool) -> Int { entries.lazy.filter(condition).count }
}

/// A state of a checklist item that can make the `checklist` command fail.
package enum ChecklistGate: String, Sendable, CaseIterable {
  case unanswered
  /// The answer is "no" or "partly".
  case negative
  /// The underlying facts have changed since the answer was given.
  case stale
  /// The due date has passed.
  case overdue
  /// The answer is "yes" or "not applicable" although the spec indicates "no".
  case contradicted

  package func holds(_ entry: ChecklistState.Entry, in state: ChecklistState) -> Bool {
    switch self {
    case .unanswered: entry.answer == nil && entry.isOpen
    case .negative: entry.isNegative
    case .stale: entry.isStale
    case .overdue: state.isOverdue(entry)
    case .contradicted: entry.isContradicted
    }
  }
}
