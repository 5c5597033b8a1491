import Checklist
import Knowledge
import SystemModel

/// A checklist command, entered as a key press or as a line of input.
enum WalkCommand: Equatable {
  case step(Walkthrough.Step)
  /// Commands that prompt for text on the terminal.
  case editNote, editOwner, editDue
  case details, help, quit

  private static let keys = [
    "y yes", "p partly", "n no", "x not applicable", "i details", "s skip", "b back", "e note",
    "o owner",
    "d due date", "u clear the answer", "q quit", "? help",
  ]

  /// The key bindings shown below a question, in lines that break only between bindings.
  static func legend(width: Int) -> [String] {
    keys.reduce(into: []) { lines, key in
      if let last = lines.last, last.count + key.count + 3 <= min(width, 76) {
        lines[lines.count - 1] += " · " + key
      } else {
        lines.append(key)
      }
    }
  }

  /// Creates the command for a key, or returns `nil` if the key is not bound.
  init?(key: Character) {
    switch key.lowercased() {
    case "y": self = .step(.answer(.yes))
    case "p": self = .step(.answer(.partly))
    case "n": self = .step(.answer(.no))
    case "x": self = .step(.answer(.notApplicable))
    case "e": self = .editNote
    case "o": self = .editOwner
    case "d": self = .editDue
    case "u": self = .step(.clearAnswer)
    case "b": self = .step(.back)
    case "s": self = .step(.skip)
    case "i": self = .details
    case "q": self = .quit
    case "?", "h": self = .help
    default: return nil
    }
  }

  /// An invalid line of input.
  struct InvalidCommand: Error, Equatable {
    let message: String
    let help: String
  }

  /// Parses a line that contains a command key, a command name, or `e`, `o` or `d` followed by
  /// text.
  init(line: String) throws(InvalidCommand) {
    let words = line.split(separator: " ", maxSplits: 1, omittingEmptySubsequences: true)
    let text = words.joined(separator: " ")
    if let answer = ChecklistAnswer(written: text) {
      self = .step(.answer(answer))
      return
    }
    let rest = words.count > 1 ? String(words[1].drop { $0 == " " }) : ""
    switch words.first?.lowercased() {
    case nil, "skip": self = .step(.skip)
    case "e", "note": self = .step(.note(rest))
    case "o", "owner": self = .step(.owner(rest))
    case "d", "due":
      guard let date = try Self.date(rest) else {
        self = .step(.due(nil))
        return
      }
      self = .step(.due(date))
    case "back": self = .step(.back)
    case "quit": self = .quit
    case let word?:
      guard rest.isEmpty, word.count == 1, let command = WalkCommand(key: Character(word)) else {
        throw InvalidCommand(
          message: "'\(line)' is not a valid answer",
          help: "expected y, p, n, x (not applicable), e NOTE, o OWNER, d DATE, u, b, s or q")
      }
      self = command
    }
  }

  /// Parses a date; `nil` if `text` is empty.
  static func date(_ text: String) throws(InvalidCommand) -> CalendarDate? {
    guard !text.isEmpty else { return nil }
    guard let date = CalendarDate(text) else {
      throw InvalidCommand(message: "'\(text)' is not a date", help: "use the format 2026-12-31")
    }
    return date
  }
}
