import Knowledge
import SystemModel

/// The state of an interactive pass through the checklist.
///
/// This type performs no I/O. For each step, the caller gets the change from `change(for:)`, saves
/// it, and then calls `take(_:saved:)`.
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
  /// The index of the current item; `nil` when the pass is finished.
  package private(set) var position: Int?
  /// Whether to include items whose answer is still valid.
  private let asksAll: Bool

  /// Starts at the given item, or at the first open one.
  ///
  /// - Parameters:
  ///   - item: The ID of the item to start at, even if it is not open.
  ///   - asksAll: Whether to include items that are already answered.
  package init(_ state: ChecklistState, from item: String? = nil, asksAll: Bool = false) {
    self.state = state
    self.asksAll = asksAll
    let first = item.flatMap { id in state.entries.firstIndex { $0.id == id } }
    position = first ?? next(after: -1)
  }

  /// The current item, or `nil` if the walkthrough is finished.
  package var current: ChecklistState.Entry? { position.map { state.entries[$0] } }

  /// The change to save for a step; `nil` if there is none.
  package func change(for step: Step) -> AnswerChange? {
    guard let entry = current else { return nil }
    func trimmed(_ text: String) -> String? { text.isEmpty ? nil : text }
    switch step {
    case .answer(let answer):
      return .answer(
        item: entry.id, answer, on: state.today, AnswerBasis(entry.prepared.basis))
    case .note(let text): return .note(item: entry.id, trimmed(text))
    case .owner(let text): return .owner(item: entry.id, trimmed(text))
    case .due(let date): return .due(item: entry.id, date)
    case .clearAnswer: return entry.answer == nil ? nil : .clearAnswer(item: entry.id)
    case .back, .skip: return nil
    }
  }

  /// Takes a step after its change, if any, has been saved.
  ///
  /// - Parameter saved: All answers in the file after saving, which may include another user's
  ///   edits.
  package mutating func take(_ step: Step, saved: [String: GivenAnswer]? = nil) {
    if let saved {
      state = ChecklistState(state.entries.map(\.prepared), answers: saved, today: state.today)
    }
    guard let position else { return }
    switch step {
    case .answer, .skip: self.position = next(after: position)
    case .back: self.position = max(0, position - 1)
    case .note, .owner, .due, .clearAnswer: break
    }
  }

  /// Makes an item the current one. If `position` is `nil`, the pass is finished.
  package mutating func move(to position: Int?) { self.position = position }

  private func next(after position: Int) -> Int? {
    state.entries.indices.first { $0 > position && (asksAll || state.entries[$0].isOpen) }
  }
}
