import Drafts
import Blueprints
import DSDesignKit
import Diagnostics
import SystemIO

/// Asks the questions of a starter spec or a draft on the terminal.
struct Interview {
  let session: Session

  /// Asks the starter's questions. If the input ends, the remaining example values stay
  /// unconfirmed.
  func ask(_ starter: inout StarterSpec) {
    Terminal.flush()
    say(
      "Type an answer, or press Return to keep the example as an assumption. '-' skips an optional question."
    )
    var asked: Set<[String]> = []
    while let question = starter.questions.first(where: { !asked.contains($0.path) }) {
      let prompt = "\(question.path.suffix(2).joined(separator: ".")) [\(question.example)]"
      guard let answer = answer(to: question.text, prompt: prompt) else { return }
      var answered = starter
      if !answer.isEmpty {
        answered.answers[question.path] =
          answer == "-" && starter.isOptional(question) ? "" : answer
      }
      let known = errors(in: starter).map(\.message)
      if let error = errors(in: answered).first(where: { !known.contains($0.message) }) {
        say("That is not valid: \(error.message)." + (error.help.map { " (\($0))" } ?? ""))
      } else {
        starter = answered
        asked.insert(question.path)
      }
    }
  }

  /// Asks the draft's open questions, until none is left or the input ends.
  func ask(_ draft: inout RewrittenDraft, isContinued: Bool = false) {
    Terminal.flush()
    if !isContinued {
      say("Type an answer, or press Return to accept the suggestion. '-' leaves a question open.")
    }
    while let question = draft.nextQuestion(), let answer = answer(to: question) {
      if answer == "-" {
        draft.skip()
      } else if let problem = draft.answer(answer) {
        say("That is not valid: \(problem).")
      }
    }
  }

  /// Asks whether the user wants the interview, and not the list of blueprints and examples.
  func isWanted(for file: String) -> Bool {
    let menu = """
      How do you want to start?
      1. Answer about ten questions on your system, and write \(file).
      2. List the blueprints and examples.
      """
    while let answer = answer(to: menu, prompt: "[1]") {
      if ["", "1", "2"].contains(answer) { return answer != "2" }
    }
    return false
  }

  /// Asks the opening questions and those that follow from them. Returns the spec once the user has
  /// seen it.
  func newSpec(for file: String) throws(DiagnosticError) -> String {
    Terminal.flush()
    say("Type an answer, or press Return to accept the suggestion. '-' skips a question.")
    let folder = Repository.resolved(Files.folder(of: file))?.split(separator: "/").last
    var opening = try session.opening(name: String(folder ?? "system"))
    while let question = opening.next, let answer = answer(to: question) {
      if answer == "-" {
        opening.skip()
      } else if let problem = opening.answer(answer) {
        say("That is not valid: \(problem).")
      }
    }
    guard var draft = opening.rewritten, draft.errors.isEmpty else {
      throw DiagnosticError("a spec needs an operation, so nothing was written", file: "init")
    }
    ask(&draft, isContinued: true)
    let lines = draft.outline(width: width - 2).map { "  \($0)\n" }.joined()
    Terminal.printError(Terminal.sanitized("\nThis is what dsdesign understood:\n\n" + lines))
    guard
      answer(to: "Write it to \(file) (yes or no)?", prompt: "[yes]")?.lowercased().hasPrefix("n")
        != true
    else {
      throw DiagnosticError("nothing was written", file: "init")
    }
    return draft.text()
  }

  private var width: Int { Terminal.size(of: 2)?.columns ?? 100 }

  /// Asks a question of a draft. An empty answer is its suggestion.
  private func answer(to question: DraftQuestion) -> String? {
    answer(to: question.text, prompt: "[\(question.suggestion)]").map {
      $0.isEmpty ? question.suggestion : $0
    }
  }

  /// Asks a question and reads the answer; `nil` at the end of the input.
  private func answer(to question: String, prompt: String) -> String? {
    say("\n" + question)
    Terminal.printError(Terminal.sanitized("\(prompt): "))
    guard let line = readLine() else {
      say("")
      return nil
    }
    return line.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private func errors(in starter: StarterSpec) -> [Diagnostic] {
    let validation = try? session.validate([SourceFile(name: "", text: starter.text)])
    return (validation?.diagnostics ?? []).filter { $0.severity == .error }
  }

  private func say(_ text: String) {
    let paragraphs = text.split(separator: "\n", omittingEmptySubsequences: false)
    let lines = paragraphs.flatMap {
      $0.isEmpty ? [""] : Text.wrapped(String($0), width: width, first: "", rest: "")
    }
    Terminal.printError(Terminal.sanitized(lines.joined(separator: "\n")) + "\n")
  }
}
