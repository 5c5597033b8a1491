import Analysis
import Knowledge
import SystemModel

/// One system's checklist: the evidence from the spec, the team's answers and what is still open.
package struct ChecklistState: Sendable {
  package typealias Entry = ItemEntry

  /// The items, in checklist order.
  package let entries: [ItemEntry]
  /// The questions about this system, the riskiest first.
  package private(set) var questions: [QuestionEntry]
  /// The date that due dates are compared with; if `nil`, nothing is overdue.
  package let today: CalendarDate?

  /// A walk asks this many questions, and more only for risks of at least medium severity.
  private static let usualCount = 10
  private static let limit = 12

  /// Combines the evidence from the spec with the team's answers.
  package init(
    _ items: [PreparedItem], questions: [ChecklistQuestion] = [], answers: [String: GivenAnswer],
    today: CalendarDate?
  ) {
    entries = items.map { ItemEntry($0, answers[$0.item.id]) }
    self.questions = questions.map { QuestionEntry($0, answers[$0.id]) }
    self.today = today
    selectQuestions()
  }

  /// Requires a question for each failure that is always covered, and then the riskiest others.
  /// Answered questions count, so that a finished walk is not followed by ten new questions.
  private mutating func selectQuestions() {
    for index in questions.indices { questions[index].isRequired = questions[index].answer != nil }
    let answered = Set(entries.filter { $0.answer != nil }.map(\.id))
    for item in entries where item.prepared.item.isAlwaysCovered && item.answer == nil {
      let own = questions.indices.filter { questions[$0].question.item == item.id }
      guard let first = own.first, !own.contains(where: { questions[$0].isRequired }) else {
        continue
      }
      questions[first].isRequired =
        questions[first].question.origin == .report || item.isOpen && item.defects.isEmpty
    }
    for (index, entry) in questions.enumerated() where !entry.isRequired {
      let (question, asked) = (entry.question, questions.filter(\.isRequired))
      questions[index].isRequired =
        switch question.origin {
        case .report where question.severity >= .high:
          asked.count { $0.question.origin != .saved } < Self.limit
        case .report: asked.count < Self.limit
        case .safeguard:
          asked.count < (question.severity >= .medium ? Self.limit : Self.usualCount)
            && !answered.contains(question.item ?? "")
        case .drill, .saved: false
        }
    }
  }

  /// The items and the questions.
  package var all: [any ChecklistEntry] { entries + questions }

  /// What a walk on a terminal would ask: the open questions, and the items whose answer is stale.
  package var remaining: [any ChecklistEntry] {
    questions.filter(\.isOpen) + entries.filter(\.isStale)
  }

  /// Returns whether an entry is past its due date and is not answered "yes" or "not applicable".
  package func isOverdue(_ entry: any ChecklistEntry) -> Bool {
    guard let due = entry.given?.due, let today, entry.answer != .yes,
      entry.answer != .notApplicable
    else { return false }
    return due < today
  }

  package func count(_ condition: (ItemEntry) -> Bool) -> Int { entries.count(where: condition) }
}

/// A state of a checklist entry that can make the `checklist` command fail.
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

  /// The IDs of the entries in this state. A team answers either the questions or all of the items,
  /// so `unanswered` is about the items until a question has an answer.
  package func entries(in state: ChecklistState) -> [String] {
    let usesQuestions = state.questions.contains { $0.answer != nil }
    return state.all.filter { entry in
      switch self {
      case .unanswered:
        entry.answer == nil && entry.isOpen && (entry is QuestionEntry) == usesQuestions
      case .negative: entry.isNegative
      case .stale: entry.isStale
      case .overdue: state.isOverdue(entry)
      case .contradicted: entry.isContradicted
      }
    }.map(\.id)
  }
}
