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

  /// Saves edits with one write. The walk stays on its entry.
  mutating func save(_ edits: [(entry: ChecklistEntry, edit: ChecklistEntry.Edit)])
    throws(DiagnosticError)
  {
    guard !edits.isEmpty else { return }
    let changes = edits.flatMap { $0.entry.fileChanges(for: $0.edit, on: walk.state.today) }
    walk.update(spec.checklist.state(with: try store.save(changes)))
  }

  /// Writes a revision of the spec, and links a "no" to the findings that the revision confirms.
  mutating func write(_ revision: CheckedSpec.Revision, for question: ChecklistQuestion)
    throws(DiagnosticError)
  {
    let confirmed = walk.current?.isNegative == true ? revision.confirmed : []
    let asked = AskedQuestion(
      text: question.text, item: question.item,
      findings: confirmed + question.findings.filter { !confirmed.contains($0) })
    let answers = try store.save([.question(id: question.id, asked)])
    try spec.write(revision)
    walk.update(spec.checklist.state(with: answers))
  }

  static func summary(_ edit: ChecklistEntry.Edit) -> String {
    switch edit {
    case .answer(let answer): answer.rawValue
    case .note(let note): note.isEmpty ? "no note" : "note '\(note)'"
    case .owner(let owner): owner.isEmpty ? "no owner" : "owner \(owner)"
    case .due(let due): due.map { "due \($0)" } ?? "no date"
    case .clearAnswer: "no answer"
    }
  }

  /// Prints the path of the answers file and the next command.
  mutating func close() {
    screen.showMessage(
      store.exists ? "Answers: \(store.path)" : "Nothing was answered, so there is no answers file."
    )
    screen.showMessage(
      "Next: dsdesign \(walk.state.remaining.isEmpty ? "review" : "checklist") \(arguments)")
  }
}
