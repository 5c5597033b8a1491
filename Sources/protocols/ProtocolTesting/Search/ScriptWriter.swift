import ProtocolModel

/// Writes the moves of an execution as the lines of a scripted schedule.
struct ScriptWriter {
  /// The consecutive steps of one run.
  private struct Turn {
    let run: RunName
    let head: String
    var ran: [String] = []
    var next: String?
  }

  /// The fewest words that name a step.
  private static let shortestCue = 3

  private(set) var lines: [String] = []
  private var turn: Turn?

  init(_ records: [Execution.Record]) {
    for record in records { add(record) }
    endTurn()
  }

  private mutating func add(_ record: Execution.Record) {
    switch record.move {
    case .start(let name, let arguments):
      endTurn()
      let words = arguments.filter { !$0.text.contains(where: \.isNewline) }.map {
        "\($0.name)=\(Self.quoted($0.text))"
      }
      turn = Turn(
        run: name, head: (["run", name.procedure] + words).joined(separator: " "), next: record.next
      )
    case .run(let name, let extent):
      if turn?.run != name {
        endTurn()
        turn = Turn(run: name, head: "run \(name)")
      }
      // A delayed commit is no step.
      if case .steps(1) = extent { turn?.ran.append(record.ran ?? "") }
      turn?.next = record.next
    case .fault(let name, let fault):
      // A fault in a run's first step can be armed before the run starts.
      if fault == .crash || turn?.ran.isEmpty != true { endTurn() }
      lines.append("fault \(name) \(fault.rawValue)")
    case .overlap(let name):
      endTurn()
      lines.append("overlap \(name)")
    case .arrive(let name):
      endTurn()
      lines.append("arrive \(name)")
    case .wait(let span):
      endTurn()
      lines.append("wait \(clockText(milliseconds: span))")
    case .expect: break
    }
  }

  private mutating func endTurn() {
    guard let ended = turn else { return }
    turn = nil
    guard let words = ended.next?.split(whereSeparator: \.isWhitespace) else {
      return lines.append(ended.head)
    }
    // Text survives more edits of the procedure than a count does.
    let cues = (min(Self.shortestCue, words.count)...words.count).lazy.map {
      words.prefix($0).joined(separator: " ")
    }
    let cue = cues.first { cue in
      ended.next?.hasPrefix(cue) == true
        && !ended.ran.contains { $0.lowercased().contains(cue.lowercased()) }
    }
    lines.append(
      "\(ended.head) \(cue.map { "until \($0)" } ?? "for \(ended.ran.count) step\(ended.ran.count == 1 ? "" : "s")")"
    )
  }

  private static func quoted(_ text: String) -> String {
    text.isEmpty || text.contains { $0.isWhitespace || $0 == "'" }
      ? "'\(text.replacing("'", with: "''"))'" : text
  }
}
