import Checklist
import CommandReports
import Diagnostics

/// A checklist walkthrough together with its spec, its answers file and its screen.
struct WalkSession {
  var walk: Walkthrough
  var spec: CheckedSpec
  let store: AnswersStore
  /// The command-line arguments that identify the spec and its answers file, for printing the next
  /// command to run.
  let arguments: String
  var screen = Screen()

  /// The current entry; `nil` when the walk is finished.
  var card: ChecklistCard? { spec.checklist.card(in: walk) }

  var summary: ChecklistSummary { ChecklistSummary(spec.checklist, walk.state) }

  /// Saves the change that a step makes, if any, and prints what was saved. The walk stays on its entry.
  mutating func save(_ step: Walkthrough.Step) throws(DiagnosticError) {
    guard let change = walk.change(for: step) else { return }
    var changes = [change]
    if case .answer = step, let question = (walk.current as? QuestionEntry)?.question {
      changes.append(asking(question, about: question.findings))
    }
    walk.update(spec.checklist.state(with: try store.save(changes)))
    let subject = walk.current is ItemEntry ? " for \(change.item)" : ""
    screen.showMessage("Saved\(subject): \(Self.summary(step))")
  }

  /// Saves a step and takes it.
  ///
  /// - Throws: If saving fails. The walk's position is then unchanged.
  mutating func take(_ step: Walkthrough.Step) throws(DiagnosticError) {
    try save(step)
    walk.take(step)
  }

  /// Writes a revision of the spec, and links the answer to the findings that the revision confirms.
  mutating func write(_ revision: CheckedSpec.Revision, for question: ChecklistQuestion)
    throws(DiagnosticError)
  {
    let findings =
      revision.confirmed + question.findings.filter { !revision.confirmed.contains($0) }
    let answers = try store.save([asking(question, about: findings)])
    try spec.write(revision)
    walk.update(spec.checklist.state(with: answers))
  }

  private func asking(_ question: ChecklistQuestion, about findings: [String]) -> AnswerChange {
    .question(
      item: question.id,
      AskedQuestion(text: question.text, item: question.item, findings: findings))
  }

  private static func summary(_ step: Walkthrough.Step) -> String {
    switch step {
    case .answer(let answer): answer.rawValue
    case .note(let note): note.isEmpty ? "no note" : "note '\(note)'"
    case .owner(let owner): owner.isEmpty ? "no owner" : "owner \(owner)"
    case .due(let due): due.map { "due \($0)" } ?? "no date"
    case .clearAnswer, .back, .skip: "no answer"
    }
  }

  /// Prints the path of the answers file and the next command.
  mutating func close(isFinished: Bool) {
    screen.showMessage(
      store.exists ? "Answers: \(store.path)" : "Nothing was answered, so there is no answers file."
    )
    screen.showMessage("Next: dsdesign \(isFinished ? "review" : "checklist") \(arguments)")
  }
}
