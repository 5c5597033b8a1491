import Diagnostics
import Knowledge
import SystemModel
import YAMLDocument

/// The file that stores a team's answers: `NAME.checklist.yaml`, next to the spec.
///
/// Users also edit it manually, so a change rewrites only the affected values. Comments, key order
/// and unknown keys are preserved.
package struct AnswersFile: Sendable {
  /// The file's contents, or `nil` if the file does not exist yet.
  package let file: SourceFile?
  /// The answers, keyed by question ID.
  package let answers: [String: GivenAnswer]

  /// Represents a file that does not exist yet.
  package init() {
    file = nil
    answers = [:]
  }

  init(file: SourceFile, answers: [String: GivenAnswer]) {
    self.file = file
    self.answers = answers
  }

  static let versionKey = "dsdesign_checklist"

  /// The path of a spec's answers file: `design.checklist.yaml` for `design.yaml`.
  package static func path(besides description: String) -> String {
    for ending in [".yaml", ".yml"] where description.hasSuffix(ending) {
      return description.dropLast(ending.count) + ".checklist.yaml"
    }
    return description + ".checklist.yaml"
  }

  /// The contents of the file after applying changes.
  ///
  /// - Parameters:
  ///   - changes: The changes to apply, in order.
  ///   - name: The file name, for diagnostics and for a new file.
  /// - Throws: If the change cannot be applied without losing existing content.
  package func text(after changes: [AnswerChange], name: String) throws(YAMLEdit.EditFailure)
    -> String
  {
    var edit = try YAMLEdit(file ?? Self.empty(name))
    for change in changes {
      for (path, value) in change.edits {
        var node: YAMLNode? = edit.root
        let written = path.map { key in
          // A question ID contains names from the spec, which can differ by a separator alone.
          let written = ChecklistQuestion.isID(key) ? key : node?.key(spelled: key) ?? key
          node = node?[written]
          return written
        }
        try edit.set(written, to: value)
      }
    }
    return edit.file.text(of: SourceSpan(start: 0, end: edit.file.bytes.count))
  }

  private static func empty(_ name: String) -> SourceFile {
    SourceFile(
      name: name,
      text: YAMLEdit.document(
        [
          "Answers to the failure-resilience checklist, maintained by 'dsdesign checklist'.",
          "You can edit this file: comments and unknown keys are preserved. dsdesign writes the",
          "'relies_on' section, which records the facts at the time of each answer.",
        ], [.init(versionKey, .text("1")), .init("answers", .map([]))]))
  }
}

/// A change to one question's entry.
package enum AnswerChange: Hashable, Sendable {
  /// Sets the answer, with its date and the facts that it is based on.
  case answer(id: String, ChecklistAnswer, on: CalendarDate?, AnswerBasis)
  /// Sets what was asked.
  case question(id: String, AskedQuestion)
  /// Sets the note. For `note`, `owner` and `due`, a `nil` value removes the field.
  case note(id: String, String?)
  case owner(id: String, String?)
  case due(id: String, CalendarDate?)
  /// Removes the answer.
  case clearAnswer(id: String)

  /// The question's ID.
  package var id: String {
    switch self {
    case .answer(let id, _, _, _), .note(let id, _), .owner(let id, _), .due(let id, _),
      .clearAnswer(let id), .question(let id, _):
      id
    }
  }

  /// Applies the change to the answers of a file.
  package func apply(to answers: inout [String: GivenAnswer]) {
    var given = answers[id] ?? GivenAnswer()
    switch self {
    case .answer(_, let answer, let day, let basis):
      (given.answer, given.answered, given.basis) = (answer, day, basis)
    case .question(_, let asked): given.asked = asked
    case .note(_, let note): given.note = note
    case .owner(_, let owner): given.owner = owner
    case .due(_, let due): given.due = due
    case .clearAnswer: (given.answer, given.answered, given.basis) = (nil, nil, nil)
    }
    answers[id] = given
  }

  /// The paths to edit in the file, with their new values.
  var edits: [(path: [String], value: YAMLValue?)] {
    let entry = ["answers", id]
    func text(_ text: String?) -> YAMLValue? { text.map { .text($0) } }
    switch self {
    case .answer(_, let answer, let day, let basis):
      return [
        (entry + ["answer"], .text(answer.rawValue)),
        (entry + ["answered"], text(day?.description)),
        (["rests_on", id], nil), (["relies_on", id], nil), (["relies_on", id], basis.yaml),
      ]
    case .question(_, let asked):
      return [
        (entry + ["question"], .text(asked.text)), (entry + ["item"], text(asked.item)),
        (
          entry + ["findings"],
          asked.findings.isEmpty ? nil : .list(asked.findings.map { .text($0) })
        ),
      ]
    case .note(_, let note): return [(entry + ["note"], text(note))]
    case .owner(_, let owner): return [(entry + ["owner"], text(owner))]
    case .due(_, let due): return [(entry + ["due"], text(due?.description))]
    case .clearAnswer:
      return [
        (entry + ["answer"], nil), (entry + ["answered"], nil), (["rests_on", id], nil),
        (["relies_on", id], nil),
      ]
    }
  }
}

extension AnswerBasis {
  fileprivate var yaml: YAMLValue { .map(facts.map { .init($0.path, .text($0.value)) }) }
}
