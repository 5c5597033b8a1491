import Checklist
import CommandReports
import Diagnostics

#if canImport(Glibc)
  import Glibc
#else
  import Darwin
#endif

/// Walks through the items on piped input, one command per line. Scripts rely on their order.
struct PipedWalk {
  var session: WalkSession

  /// Runs until the input or the checklist ends.
  mutating func run() throws(DiagnosticError) -> ChecklistState {
    var number = 0
    // The position of the item just answered, to which a following note, owner or due date applies.
    var answered: Int?
    guard session.walk.current != nil else {
      session.screen.showMessage(
        "No items are open. Use --all to review every item again, or --item ID to start at a specific one."
      )
      return finish()
    }
    showItem()
    reading: while session.walk.current != nil || answered != nil, let line = Self.line() {
      number += 1
      let position = session.walk.position
      let command: WalkCommand
      do { command = try WalkCommand(line: line) } catch {
        if position == nil { break }
        throw DiagnosticError(
          "line \(number): \(error.message)", file: "<stdin>",
          help: "\(error.help); earlier answers were saved")
      }
      switch command {
      case .step(let step) where step.isAnnotation:
        session.walk.move(to: answered ?? position)
        try session.take(step)
        session.walk.move(to: position)
      case .step(let step):
        if [.answer(.yes), .answer(.notApplicable)].contains(step),
          let objection = session.card?.objection
        {
          session.screen.showMessage(objection)
        }
        try session.take(step)
        answered = if case .answer = step { position } else { nil }
      case .quit: break reading
      case .editNote, .editOwner, .editDue, .details, .help: break
      }
      if session.walk.position != position { showItem() }
    }
    return finish()
  }

  private mutating func showItem() {
    guard let card = session.card else { return }
    session.screen.show(card.paragraphs)
    session.screen.line("")
  }

  private mutating func finish() -> ChecklistState {
    session.screen.line("")
    session.screen.showMessage(session.summary.itemStatus)
    session.close(isFinished: !session.walk.state.entries.contains(where: \.isOpen))
    return session.walk.state
  }

  /// The next line without its newline; `nil` at the end of input.
  private static func line() -> String? {
    var bytes: [UInt8] = []
    while true {
      var byte: UInt8 = 0
      let count = read(0, &byte, 1)
      if count < 0, errno == EINTR { continue }
      guard count == 1 else { return bytes.isEmpty ? nil : text(bytes) }
      if byte == 0x0A { return text(bytes) }
      // Truncate very long lines, because no useful note needs more than 64 KiB.
      if bytes.count < 1 << 16 { bytes.append(byte) }
    }
  }

  private static func text(_ bytes: [UInt8]) -> String {
    String(decoding: bytes.last == 0x0D ? bytes.dropLast() : bytes[...], as: UTF8.self)
  }
}
