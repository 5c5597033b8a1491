import Checklist
import CommandReports
import DesignReview
import Diagnostics
import Knowledge
import Markup
import SystemIO
import SystemModel

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Runs the checklist interactively. Each change is saved before the next key press is read.
struct TerminalWalk {
  var session: WalkSession
  let keys: KeyReader
  /// A message to show above the next prompt.
  private var notice: [String] = []
  /// Whether the previous key gave an answer, so that Enter only confirms it and skips nothing.
  private var hasJustAnswered = false

  init(session: WalkSession, keys: KeyReader) {
    self.session = session
    self.keys = keys
  }

  /// Runs until the checklist ends, the user quits, or a termination signal arrives.
  mutating func run() -> ChecklistState {
    session.screen.show(session.summary.opening(questionCount: session.walk.ids.count))
    if session.walk.ids.isEmpty {
      session.screen.showMessage(
        "Use --all for every question, or --item ID for those of one item.")
    }
    while let card = session.card {
      prompt(card)
      var event = nextKey()
      if hasJustAnswered, event == .enter { event = nextKey() }
      hasJustAnswered = false
      switch event {
      case .character(let character):
        guard let command = WalkCommand(key: character) else {
          session.screen.line("")
          notice = session.screen.wrapped("Unknown key '\(character)'. Press '?' for help.")
          continue
        }
        session.screen.line(String(character))
        if command == .quit { return finish() }
        perform(command, on: card)
        // An entry without a question disappears once it is empty.
        if session.walk.current == nil { session.walk.advance() }
      case .enter, .right:
        session.screen.line("skip")
        session.walk.advance()
      case .left:
        session.screen.line("back")
        session.walk.goBack()
      case .endOfInput: return finish()
      case .signal, .disconnected: terminate(by: event)
      case .redraw, .backspace, .escape, .eraseLine: session.screen.line("")
      }
    }
    return finish()
  }

  private func nextKey() -> KeyReader.Event {
    session.screen.isDisconnected ? .disconnected : keys.next()
  }

  private mutating func finish() -> ChecklistState {
    keys.restore()
    let state = session.walk.state
    session.screen.show(
      session.summary.closing(changes: session.spec.changes, verdict: session.spec.verdict(state)))
    session.screen.line("")
    session.close()
    return session.walk.state
  }

  private mutating func perform(_ command: WalkCommand, on card: ChecklistCard) {
    switch command {
    case .answer(let given): answer(given, on: card)
    case .clearAnswer:
      if session.walk.current?.answer != nil { save(.clearAnswer) }
    case .back: session.walk.goBack()
    case .skip: session.walk.advance()
    case .editNote:
      edit("note: ", session.walk.current?.given?.note) { .note($0) }
    case .editOwner:
      edit("owner: ", session.walk.current?.given?.owner) { .owner($0) }
    case .editDue: editDue()
    case .details: showPages(session.screen.lines(card.paragraphs))
    case .help: showPages(help.flatMap { [""] + session.screen.wrapped($0) })
    case .quit: break
    }
  }

  /// Saves an answer with its reason, its effect on the spec, and its owner, before the next question
  /// appears.
  private mutating func answer(_ answer: ChecklistAnswer, on card: ChecklistCard) {
    guard let question = session.walk.current?.question else { return }
    guard question.isAsked else {
      notice = session.screen.wrapped(
        question.origin == .settled
          ? "The spec now answers this question. To change the answer, edit the spec."
          : "This is no longer asked, so the answer can only be cleared.")
      return
    }
    if answer == .notApplicable, card.hasSubject {
      session.screen.showMessage(
        "The spec has a part that this is about. To keep the answer, give your reason. Enter alone goes back."
      )
      guard let reason = ask("reason: ", after: answer), addNote(reason) else { return }
    }
    guard save(.answer(answer)) else { return }
    let isWritten = record(answer, to: question)
    if answer == .yes, !isWritten, session.walk.current?.given?.note == nil,
      let evidence = ask("evidence (Enter for none): ", after: answer)
    {
      addNote(evidence)
    }
    if answer.isNegative, question.canBeGap { assign(after: answer) }
    session.walk.advance()
    hasJustAnswered = true
  }

  /// Asks what is missing, and who will add it by when.
  private mutating func assign(after answer: ChecklistAnswer) {
    let given = session.walk.current?.given
    if given?.note == nil, let note = ask("what is missing (Enter to skip): ", after: answer) {
      addNote(note)
    }
    if given?.owner == nil, let owner = ask("owner (Enter for none): ", after: answer) {
      save(.owner(owner))
    }
    if given?.due == nil { editDue() }
  }

  @discardableResult private mutating func addNote(_ text: String) -> Bool {
    save(
      .note([session.walk.current?.given?.note, text].compactMap(\.self).joined(separator: "; ")))
  }

  /// Prompts for a line of text after the user has pressed an answer key; `nil` if it is empty.
  mutating func ask(_ prompt: String, after answer: ChecklistAnswer) -> String? {
    switch LineEditor(prompt: prompt).edit("", keys, &session.screen) {
    // Ask again if the line is only the rest of the answer, such as "es" after the key y.
    case .entered(String(answer.rawValue.dropFirst())): ask(prompt, after: answer)
    case .entered(let text): text.allSatisfy(\.isWhitespace) ? nil : text
    case .cancelled: nil
    case .ended(_, let event): terminate(by: event)
    }
  }

  /// Saves an edit of the current entry, and returns whether that succeeded.
  @discardableResult private mutating func save(_ edit: ChecklistEntry.Edit) -> Bool {
    guard let entry = session.walk.current else { return false }
    do { try session.save([(entry, edit)]) } catch {
      reportSaveFailure(error)
      return false
    }
    session.screen.showMessage("Saved: \(WalkSession.summary(edit))")
    return true
  }

  /// Reports a failed save. The current question stays selected so that the user can retry.
  private mutating func reportSaveFailure(_ failure: DiagnosticError) {
    let text = DiagnosticRenderer(color: false, width: session.screen.width)
      .render(failure.diagnostics)
    let reason = TerminalText.wrapped(text, width: session.screen.width)
    notice = session.screen.wrapped(
      "Not saved. Fix the problem and press the key again, or press q to quit.")
    notice.insert(contentsOf: reason.split(separator: "\n").map(String.init), at: 0)
  }

  private mutating func edit(
    _ prompt: String, _ text: String?, _ change: (String) -> ChecklistEntry.Edit
  ) {
    switch LineEditor(prompt: prompt).edit(text ?? "", keys, &session.screen) {
    case .entered(let new): if new != text ?? "" { save(change(new)) }
    case .cancelled: break
    case .ended(let new, let event):
      // Save the partially typed text, so that it is not lost.
      if !new.isEmpty, new != text { save(change(new)) }
      terminate(by: event)
    }
  }

  private mutating func editDue() {
    var typed = session.walk.current?.given?.due?.description ?? ""
    while true {
      switch LineEditor(prompt: "due (YYYY-MM-DD): ").edit(typed, keys, &session.screen) {
      case .entered(let text):
        let date = CalendarDate(text)
        if text.isEmpty || date != nil {
          if date != session.walk.current?.given?.due { save(.due(date)) }
          return
        }
        session.screen.showMessage(
          "'\(text)' is not a date: use the format 2026-12-31. Press Escape to cancel.")
        typed = text
      case .cancelled: return
      case .ended(_, let event): terminate(by: event)
      }
    }
  }

  /// Prints the question and the key bindings so that they fit on the screen. The question is printed again
  /// before each prompt, so it never scrolls out of view.
  private mutating func prompt(_ card: ChecklistCard) {
    let screen = session.screen
    let footer = [""] + notice + WalkCommand.legend(width: screen.width)
    notice = []
    // Reserve one row for the prompt and one for the confirmation of the previous answer.
    let lines = CardLayout(card: card, screen: screen).lines(rows: screen.height - footer.count - 2)
    session.screen.show(lines: lines + footer)
    session.screen.write("> ")
  }

  /// Shows a text one screen at a time.
  private mutating func showPages(_ lines: [String]) {
    var rest = lines[...]
    while !rest.isEmpty {
      let rows = max(1, session.screen.height - 2)
      session.screen.show(lines: Array(rest.prefix(rows)))
      rest = rest.dropFirst(rows)
      session.screen.write(
        rest.isEmpty ? "\nPress any key to return. " : "\nPress Space for more, or q to return. ")
      let event = nextKey()
      session.screen.line("")
      switch event {
      case .signal, .disconnected: terminate(by: event)
      case .character(" "), .enter, .right: continue
      default: return
      }
    }
  }

  private var help: [String] {
    [
      "Each change is saved immediately to \(session.store.path). The keys e, o and d edit the question on the screen. Enter or the right arrow skips, the left arrow goes back, and Ctrl-C exits. While typing, Enter saves, Escape cancels, and Ctrl-U clears the text.",
      "Press i for the question's ID, the model checker's traces, the expected behavior and a game day exercise.",
      "Answer 'yes' only if you have verified it, not because it should be true. An answer becomes stale when the facts it depends on change.",
    ]
  }

  /// Exits the process. All answers are already saved.
  mutating func terminate(by event: KeyReader.Event) -> Never {
    guard case .signal(let number) = event else {
      keys.restore()
      Terminal.exit(2)
    }
    if number != SIGHUP {
      session.screen.line("")
      session.screen.showMessage("Stopped. All answers are saved.")
      for change in session.spec.changes { session.screen.showMessage(change) }
    }
    keys.end(by: number)
  }
}
