import Knowledge
import SystemModel

/// The state of an interactive pass through the checklist.
///
/// This type performs no I/O. For each step, the caller gets the change from `change(for:)`, saves
/// it, and then calls `update(_:)` and `take(_:)`.
package struct Walkthrough: Sendable {
  /// A user action on the current item.
  package enum Step: Hashable, Sendable {
    /// Answers the item and moves on.
    case answer(ChecklistAnswer)
    /// Sets the note and stays on the item. For `note`, `owner` and `due`, an empty value removes
    /// the field.
    case note(String)
    case owner(String)
    case due(CalendarDate?)
    /// Removes the answer and stays on the item.
    case clearAnswer
    /// Moves to the previous item.
    case back
    /// Moves on without answering.
    case skip

    /// Whether the step sets a note, an owner or a due date.
    package var isAnnotation: Bool {
      switch self {
      case .note, .owner, .due: true
      case .answer, .clearAnswer, .back, .skip: false
      }
    }
  }

  package private(set) var state: ChecklistState
  /// The IDs of the entries in the pass.
  package private(set) var ids: [String]
  /// The index of the current entry in `ids`; `nil` when the pass is finished.
  package private(set) var position: Int?
  /// Whether to include items whose answer is still valid.
  private let asksAll: Bool
  private var followsQuestions = false

  /// Starts a pass through the items, at the given one or at the first open one.
  ///
  /// - Parameters:
  ///   - item: The ID of the item to start at, even if it is not open.
  ///   - asksAll: Whether to include items that are already answered.
  package init(_ state: ChecklistState, from item: String? = nil, asksAll: Bool = false) {
    (self.state, ids, self.asksAll) = (state, state.entries.map(\.id), asksAll)
    let first = item.flatMap { id in state.entries.firstIndex { $0.id == id } }
    position = first ?? next(after: -1)
  }

  /// Starts a pass through the remaining questions.
  ///
  /// - Parameters:
  ///   - item: The ID of an item, all of whose questions come first.
  ///   - asksAll: Whether to include the questions that are optional or already answered.
  package init(questionsOf state: ChecklistState, from item: String? = nil, asksAll: Bool = false) {
    let all: [any ChecklistEntry] = state.questions + state.entries.filter { $0.given != nil }
    let first = all.filter {
      item != nil && (($0 as? QuestionEntry)?.question.item ?? $0.id) == item
    }
    let rest = (asksAll ? all : state.remaining).filter { entry in
      !first.contains { $0.id == entry.id }
    }
    (self.state, ids, self.asksAll) = (state, (first + rest).map(\.id), true)
    followsQuestions = true
    position = next(after: -1)
  }

  /// The current entry, or `nil` if the walkthrough is finished.
  package var current: (any ChecklistEntry)? { position.flatMap(entry) }

  /// The entry at a position; `nil` if a change to the spec has removed it.
  private func entry(at position: Int) -> (any ChecklistEntry)? {
    state.all.first { $0.id == ids[position] }
  }

  /// The change to save for a step; `nil` if there is none.
  package func change(for step: Step) -> AnswerChange? {
    guard let entry = current else { return nil }
    func trimmed(_ text: String) -> String? { text.isEmpty ? nil : text }
    switch step {
    case .answer(let answer):
      return .answer(
        item: entry.id, answer, on: state.today, AnswerBasis(entry.dependencies))
    case .note(let text): return .note(item: entry.id, trimmed(text))
    case .owner(let text): return .owner(item: entry.id, trimmed(text))
    case .due(let date): return .due(item: entry.id, date)
    case .clearAnswer: return entry.answer == nil ? nil : .clearAnswer(item: entry.id)
    case .back, .skip: return nil
    }
  }

  /// Takes a step after its change, if any, has been saved.
  package mutating func take(_ step: Step) {
    guard let position else { return }
    switch step {
    case .answer, .skip: self.position = next(after: position)
    case .back:
      self.position = ids.indices.last { $0 < position && entry(at: $0) != nil } ?? position
    case .note, .owner, .due, .clearAnswer: break
    }
  }

  /// Replaces the checklist, and stays on the current entry. Questions that it newly requires come last.
  package mutating func update(_ state: ChecklistState) {
    self.state = state
    if followsQuestions { ids += state.remaining.map(\.id).filter { !ids.contains($0) } }
  }

  /// Makes an entry the current one. If `position` is `nil`, the pass is finished.
  package mutating func move(to position: Int?) { self.position = position }

  private func next(after position: Int) -> Int? {
    ids.indices.first { $0 > position && entry(at: $0).map { asksAll || $0.isOpen } == true }
  }
}
