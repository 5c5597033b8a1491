import Analysis
import Checklist
import CommandReports
import DesignReview
import Diagnostics
import Knowledge
import ReportBuilder

/// A checklist walkthrough together with its answers file and its screen.
struct WalkSession {
  var walk: Walkthrough
  let store: AnswersStore
  let analysis: Analysis
  let plan: ChecklistPlan?
  /// The command-line arguments that identify the spec and its answers file, for printing the next
  /// command to run.
  let arguments: String
  var screen = Screen()

  /// The current item; `nil` when the walk is finished.
  var page: ChecklistPage? {
    walk.position.map {
      ChecklistPage(at: $0, in: walk.state, of: analysis, plan: plan)
    }
  }

  /// Shows the whole current item.
  mutating func showItem() {
    guard let page else { return }
    screen.show(page.paragraphs)
    screen.line("")
  }

  /// Applies a step, saves it, and prints what was saved.
  ///
  /// - Throws: If saving fails. The walk's position is then unchanged.
  mutating func take(_ step: Walkthrough.Step) throws(DiagnosticError) {
    guard let change = walk.change(for: step) else {
      walk.take(step)
      return
    }
    let saved = try store.save(change)
    screen.showMessage("Saved for \(change.item): \(Self.summary(change))")
    walk.take(step, saved: saved)
  }

  private static func summary(_ change: AnswerChange) -> String {
    switch change {
    case .answer(_, let answer, _, _): answer.rawValue
    case .note(_, let note): note.map { "note '\($0)'" } ?? "no note"
    case .owner(_, let owner): owner.map { "owner \($0)" } ?? "no owner"
    case .due(_, let due): due.map { "due \($0)" } ?? "no date"
    case .clearAnswer: "no answer"
    }
  }

  /// Prints a summary, the path of the answers file and the next command.
  mutating func close() {
    screen.line("")
    screen.showMessage(ChecklistPage.closing(walk.state))
    screen.showMessage(
      store.exists ? "Answers: \(store.path)" : "Nothing was answered, so there is no answers file."
    )
    let command = walk.state.entries.contains(where: \.isOpen) ? "checklist" : "review"
    screen.showMessage("Next: dsdesign \(command) \(arguments)")
  }
}
