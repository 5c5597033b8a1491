import Checklist
import CommandReports
import DesignReview
import Diagnostics
import Knowledge
import Markup
import SystemIO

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
  /// The position of the item that the previous key answered. Until the user does something else, a
  /// note, owner or due date belongs to that item, and Enter only confirms the answer.
  private var answered: Int?

  init(session: WalkSession, keys: KeyReader) {
    self.session = session
    self.keys = keys
  }

  /// Runs until the checklist ends, the user quits, or a termination signal arrives.
  mutating func run() -> ChecklistState {
    while let page = session.page {
      prompt(page)
      let event = nextKey()
      if followUp(event) { continue }
      switch event {
      case .character(let character):
        guard let command = WalkCommand(key: character) else {
          session.screen.line("")
          notice = session.screen.wrapped("Unknown key '\(character)'. Press '?' for help.")
          continue
        }
        session.screen.line(String(character))
        if command == .quit { return finish() }
        perform(command, on: page)
      case .enter, .right:
        session.screen.line("skip")
        take(.skip)
      case .left:
        session.screen.line("back")
        take(.back)
      case .endOfInput: return finish()
      case .signal, .disconnected: terminate(by: event)
      case .redraw, .backspace, .escape, .eraseLine: session.screen.line("")
      }
    }
    followUpOnLastItem()
    return finish()
  }

  /// Applies a key to the item that was just answered.
  ///
  /// - Returns: Whether the key was used.
  private mutating func followUp(_ event: KeyReader.Event) -> Bool {
    guard let position = answered, event != .redraw else { return false }
    if case .character(let key) = event, let command = WalkCommand(key: key),
      [.editNote, .editOwner, .editDue].contains(command)
    {
      let next = session.walk.position
      session.walk.move(to: position)
      session.screen.line(String(key))
      if let page = session.page { perform(command, on: page) }
      session.walk.move(to: next)
      return true
    }
    answered = nil
    if event == .enter { session.screen.line("") }
    return event == .enter
  }

  /// If the last checklist item was answered "partly", lets the user add a note, an owner or a due
  /// date before the program exits.
  private mutating func followUpOnLastItem() {
    while let position = answered,
      session.walk.state.entries[position].answer == .partly
    {
      session.screen.showMessage("e note · o owner · d due date · any other key to finish")
      session.screen.write("> ")
      let event = nextKey()
      switch event {
      case .signal, .disconnected: terminate(by: event)
      default: if !followUp(event) { session.screen.line("") }
      }
    }
  }

  private func nextKey() -> KeyReader.Event {
    session.screen.isDisconnected ? .disconnected : keys.next()
  }

  private mutating func finish() -> ChecklistState {
    keys.restore()
    session.close()
    return session.walk.state
  }

  private mutating func perform(_ command: WalkCommand, on page: ChecklistPage) {
    switch command {
    case .step(.answer(let given)): answer(given, on: page)
    case .step(let step): take(step)
    case .editNote:
      edit("note: ", session.walk.current?.given?.note) { .note($0) }
    case .editOwner:
      edit("owner: ", session.walk.current?.given?.owner) { .owner($0) }
    case .editDue: editDue()
    case .details: showPages(session.screen.lines(page.paragraphs))
    case .help: showPages(help.flatMap { [""] + session.screen.wrapped($0) })
    case .quit: break
    }
  }

  /// Saves an answer. Asks for a reason if the spec contradicts it, and for an owner and a due date
  /// if it is "no".
  private mutating func answer(_ answer: ChecklistAnswer, on page: ChecklistPage) {
    let position = session.walk.position
    if let challenge = page.challenge(to: answer) {
      session.screen.showMessage(
        "\(challenge) To keep the answer, give your reason. Enter alone goes back.")
      guard let reason = ask("reason: ", after: answer) else { return }
      take(
        .note(
          [session.walk.current?.given?.note, reason].compactMap(\.self).joined(separator: "; ")))
    }
    take(.answer(answer))
    guard answer == .no, answered == position else { return }
    let next = session.walk.position
    session.walk.move(to: position)
    if session.walk.current?.given?.owner == nil,
      let owner = ask("owner (Enter for none): ", after: answer)
    {
      take(.owner(owner))
    }
    if session.walk.current?.given?.due == nil { editDue() }
    session.walk.move(to: next)
  }

  /// Prompts for a line of text after the user has pressed an answer key; `nil` if it is empty.
  private mutating func ask(_ prompt: String, after answer: ChecklistAnswer) -> String? {
    switch LineEditor(prompt: prompt).edit("", keys, &session.screen) {
    // Ask again if the line is only the rest of the answer, such as "es" after the key y.
    case .entered(String(answer.rawValue.dropFirst())): ask(prompt, after: answer)
    case .entered(let text): text.allSatisfy(\.isWhitespace) ? nil : text
    case .cancelled: nil
    case .ended(_, let event): terminate(by: event)
    }
  }

  private mutating func take(_ step: Walkthrough.Step) {
    let position = session.walk.position
    do {
      try session.take(step)
      if case .answer = step { answered = position }
    } catch { reportSaveFailure(error) }
  }

  /// Reports a failed save. The current item stays selected so that the user can retry.
  private mutating func reportSaveFailure(_ failure: DiagnosticError) {
    let text = DiagnosticRenderer(color: false, width: session.screen.width)
      .render(failure.diagnostics)
    let reason = TerminalText.wrapped(text, width: session.screen.width)
    notice = session.screen.wrapped(
      "Not saved. Fix the problem and press the key again, or press q to quit.")
    notice.insert(contentsOf: reason.split(separator: "\n").map(String.init), at: 0)
  }

  private mutating func edit(
    _ prompt: String, _ text: String?, _ step: (String) -> Walkthrough.Step
  ) {
    switch LineEditor(prompt: prompt).edit(text ?? "", keys, &session.screen) {
    // Discard the edit if the user typed the word "yes" instead of the key `y`. In that case `y`
    // answered the item, `e` opened the note editor, and `s` was appended to the note.
    case .entered((text ?? "") + "s") where answered != nil && session.walk.current?.answer == .yes:
      answered = nil
    case .entered(let new): if new != text ?? "" { take(step(new)) }
    case .cancelled: break
    case .ended(let new, let event):
      // Save the partially typed text, so that it is not lost.
      if !new.isEmpty, new != text { take(step(new)) }
      terminate(by: event)
    }
  }

  private mutating func editDue() {
    var typed = session.walk.current?.given?.due?.description ?? ""
    while true {
      switch LineEditor(prompt: "due (YYYY-MM-DD): ").edit(typed, keys, &session.screen) {
      case .entered(let text):
        do throws(WalkCommand.InvalidCommand) {
          take(.due(try WalkCommand.date(text)))
          return
        } catch {
          session.screen.showMessage("\(error.message): \(error.help). Press Escape to cancel.")
          typed = text
        }
      case .cancelled: return
      case .ended(_, let event): terminate(by: event)
      }
    }
  }

  /// Prints the item and the key bindings so that they fit on the screen. The item is printed again
  /// before each prompt, so it never scrolls out of view.
  private mutating func prompt(_ page: ChecklistPage) {
    let screen = session.screen
    if answered != nil {
      notice += screen.wrapped(
        "The keys e, o and d edit the item that you just answered. Press Enter to move on.")
    }
    let footer = [""] + notice + WalkCommand.keys.flatMap(screen.wrapped)
    notice = []
    // Reserve one row for the prompt and one for the confirmation of the previous answer.
    let card = ItemCard(page: page, screen: screen).lines(rows: screen.height - footer.count - 2)
    session.screen.show(lines: card + footer)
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
      "Each change is saved immediately to \(session.store.path). After an answer, the keys e, o and d edit that item until you press Enter. Otherwise, Enter or the right arrow skips, the left arrow goes back, and Ctrl-C exits. While typing, Enter saves, Escape cancels, and Ctrl-U clears the text.",
      "Press i for all the evidence, the model checker's traces, the expected behavior and a game day exercise.",
      "Answer 'yes' only if you have verified it, not because it should be true. An answer becomes stale when the facts it depends on change.",
    ]
  }

  /// Exits the process. All answers are already saved.
  private mutating func terminate(by event: KeyReader.Event) -> Never {
    guard case .signal(let number) = event else {
      keys.restore()
      Terminal.exit(2)
    }
    if number != SIGHUP {
      session.screen.line("")
      session.screen.showMessage("Stopped. All answers are saved.")
    }
    keys.end(by: number)
  }
}
