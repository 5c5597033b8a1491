import Analysis
import Knowledge
import SystemModel

/// One system's checklist: its questions, the team's answers and what is still open.
package struct ChecklistState: Sendable {
  /// The questions about this system, the riskiest first.
  package private(set) var questions: [ChecklistEntry]
  /// The saved answers that have no question. They stay in the file, and answer nothing.
  package let withoutQuestion: [ChecklistEntry]
  /// The date of new answers, and the one that due dates are compared with; if `nil`, nothing is overdue.
  package let today: CalendarDate?

  /// The short list has this many questions, and more only for risks of at least medium severity.
  private static let usualCount = 10
  private static let limit = 12

  package init(
    _ questions: [ChecklistQuestion], items: [PreparedItem], answers: [String: GivenAnswer],
    today: CalendarDate?
  ) {
    let entries = questions.map { ChecklistEntry($0, answers[$0.id], today: today) }
    self.questions = entries.filter { $0.question.origin != .gone }
    withoutQuestion = entries.filter { $0.question.origin == .gone }
    self.today = today
    selectQuestions(covering: items.filter(\.item.isAlwaysCovered))
  }

  /// Requires a question for each failure that is always covered, and then the riskiest others.
  ///
  /// The questions that the spec has settled count, so that a finished walk is not followed by ten new
  /// ones. Other answers do not, so that an answer to an optional question never displaces a required one.
  private mutating func selectQuestions(covering items: [PreparedItem]) {
    for index in questions.indices {
      questions[index].isRequired = !questions[index].question.isAsked
    }
    for item in items {
      let own = questions.indices.filter { questions[$0].question.item == item.item.id }
      guard let first = own.first, !own.contains(where: { questions[$0].isRequired }) else {
        continue
      }
      questions[first].isRequired =
        questions[first].question.origin == .report || item.applies && !item.hasDefect
    }
    for (index, entry) in questions.enumerated() where !entry.isRequired {
      let (question, asked) = (entry.question, questions.filter(\.isRequired))
      questions[index].isRequired =
        switch question.origin {
        case .report where question.severity >= .high:
          asked.count(where: \.question.isAsked) < Self.limit
        case .report: asked.count < Self.limit
        case .safeguard: asked.count < (question.severity >= .medium ? Self.limit : Self.usualCount)
        case .drill, .settled, .gone: false
        }
    }
    for index in questions.indices where questions[index].answer != nil {
      questions[index].isRequired = true
    }
  }

  /// The questions, and the answers without one.
  package var all: [ChecklistEntry] { questions + withoutQuestion }

  /// The questions that need an answer.
  package var remaining: [ChecklistEntry] { questions.filter(\.isOpen) }

  /// The entries of an item, followed by the other entries that meet a condition.
  package func entries(startingWith item: String?, then isIncluded: (ChecklistEntry) -> Bool)
    -> [ChecklistEntry]
  {
    func isFirst(_ entry: ChecklistEntry) -> Bool { item != nil && entry.question.item == item }
    return all.filter(isFirst) + all.filter { !isFirst($0) && isIncluded($0) }
  }
}

/// A state of a checklist entry that can make the `checklist` command fail.
package enum ChecklistGate: String, Sendable, CaseIterable {
  /// A required question has no answer.
  case unanswered
  /// The answer is "no" or "partly".
  case negative
  /// The underlying facts have changed since the answer was given.
  case stale
  /// The due date has passed.
  case overdue
  /// The answer is "yes" or "not applicable" although the spec shows "no".
  case contradicted

  /// The IDs of the entries in this state.
  package func entries(in state: ChecklistState) -> [String] {
    state.all.filter { entry in
      switch self {
      case .unanswered: entry.answer == nil && entry.isRequired
      case .negative: entry.isNegative
      case .stale: entry.isStale
      case .overdue: entry.isOverdue
      case .contradicted: entry.isContradicted
      }
    }.map(\.id)
  }
}
