import Checklist
import Diagnostics
import Knowledge
import Markup
import ReportBuilder
import SystemModel
import YAMLDocument

/// Records answers in the spec.
extension TerminalWalk {
  /// Shows what an answer does to the findings, and offers to write it into the spec.
  ///
  /// - Returns: Whether the spec was changed.
  mutating func record(_ answer: ChecklistAnswer, to question: ChecklistQuestion) -> Bool {
    if let revision = revision(recording: answer, of: question), offer(revision, after: answer) {
      do {
        try session.write(revision, for: question)
        session.screen.showMessage("Written.")
        return true
      } catch { report(error) }
    }
    let findings = session.spec.checklist.analysis.findings.filter {
      question.findings.contains($0.fingerprint)
    }
    guard !findings.isEmpty else { return false }
    let names = MarkdownText.plain(findings.map(\.label).phrase())
    session.screen.showMessage(
      answer.isNegative
        ? "This confirms \(names). The review adds your answer to its step."
        : "Still open until the spec declares the safeguard or accepts the risk: \(names).")
    return false
  }

  /// The spec with the line that records an answer. A "no" is worth a line only if it confirms a finding.
  private mutating func revision(recording answer: ChecklistAnswer, of question: ChecklistQuestion)
    -> CheckedSpec.Revision?
  {
    guard let declaration = question.declaration else { return nil }
    func edits(_ value: String) -> [SpecEdit] {
      let parsed =
        value.hasPrefix("{") ? YAMLComposer.compose(SourceFile(name: "", text: value)).root : nil
      return declaration.keys.map {
        SpecEdit(
          components: $0.components, change: .set(parsed.map(YAMLValue.init) ?? .text(value)))
      }
    }
    if answer == .no, !declaration.alternative.isEmpty {
      return revision(with: declaration.alternative)
    }
    if answer == .no, let denial = declaration.denial {
      return revision(with: edits(denial)).flatMap { $0.confirmed.isEmpty ? nil : $0 }
    }
    guard answer == .yes else { return nil }
    guard let example = declaration.example else {
      return revision(with: declaration.keys)
    }
    session.screen.showMessage(
      "The spec can record this as \(declaration.keys[0].path), such as \(example).")
    while let value = ask("value (Enter to skip): ", after: answer) {
      if let revision = revision(with: edits(value)) { return revision }
    }
    return nil
  }

  /// The spec with these edits. If they cannot be made, says why.
  private mutating func revision(with edits: [SpecEdit]) -> CheckedSpec.Revision? {
    do { return try session.spec.revision(with: edits) } catch {
      report(error)
      return nil
    }
  }

  /// Shows a revision, and returns whether the user wants it written. Enter alone decides nothing,
  /// because it can be the end of the answer.
  private mutating func offer(_ revision: CheckedSpec.Revision, after answer: ChecklistAnswer)
    -> Bool
  {
    session.screen.showMessage("This line records the answer in the spec:")
    for line in revision.lines {
      session.screen.show(
        lines: Text.wrapped(line, width: session.screen.width, first: "  ", rest: "    "))
    }
    let respelling =
      revision.respells ? ["Other spellings become the standard ones, as with 'dsdesign fix'."] : []
    for text in revision.effects + respelling { session.screen.showMessage(text) }
    while true {
      switch LineEditor(prompt: "write it, with a backup? (y/n): ").edit("", keys, &session.screen)
      {
      case .entered(let text) where ["y", "yes"].contains(text.lowercased()): return true
      case .entered(let text) where ["n", "no"].contains(text.lowercased()): return false
      case .entered(let text):
        if !text.isEmpty { session.screen.showMessage("Type y or n, and Enter.") }
      case .cancelled: return false
      case .ended(_, let event): terminate(by: event)
      }
    }
  }

  private mutating func report(_ error: DiagnosticError) {
    for problem in error.diagnostics.filter({ $0.severity == .error }).prefix(1) {
      session.screen.showMessage(
        "Not written: \(problem.message)" + (problem.help.map { " (\($0))" } ?? "") + ".")
    }
  }
}
