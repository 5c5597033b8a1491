import YAMLDocument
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
    while let question = draft.nextQuestion() {
      guard let answer = answer(to: question.text, prompt: "[\(question.suggestion)]") else {
        return
      }
      if answer == "-" {
        draft.skip()
      } else if let problem = draft.answer(answer.isEmpty ? question.suggestion : answer) {
        say("That is not valid: \(problem).")
      }
    }
  }

  /// Builds a draft from the opening questions, asks its follow-up questions, and returns the spec.
  func newSpec() throws(DiagnosticError) -> String {
    Terminal.flush()
    say("Type an answer, or press Return to accept the suggestion. '-' skips a question.")
    var entries: YAMLValue = [:]
    for (key, question, suggestion) in DraftVocabulary.shared.opening {
      guard let answer = answer(to: question, prompt: "[\(suggestion)]") else { break }
      if answer != "-" { entries[key] = .text(answer.isEmpty ? suggestion : answer) }
    }
    guard var draft = session.rewrite(SourceFile(name: "system", text: YAMLText.flow(entries))),
      draft.errors.isEmpty
    else {
      throw DiagnosticError("a spec needs an operation, so nothing was written", file: "init")
    }
    ask(&draft, isContinued: true)
    return draft.text()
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
    let width = Terminal.size(of: 2)?.columns ?? 100
    let paragraphs = text.split(separator: "\n", omittingEmptySubsequences: false)
    let lines = paragraphs.flatMap {
      $0.isEmpty ? [""] : Text.wrapped(String($0), width: width, first: "", rest: "")
    }
    Terminal.printError(Terminal.sanitized(lines.joined(separator: "\n")) + "\n")
  }
}
