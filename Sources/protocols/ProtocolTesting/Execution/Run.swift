import Postgres
import ProtocolModel

/// A request, message or job that can start.
struct Work {
  enum Kind { case request, message, job, handler }

  let invocation: ProtocolFile.Invocation
  let kind: Kind
  /// The same client's later requests.
  var followers: ArraySlice<ProtocolFile.Invocation> = []
  var attempts = 0
  /// While nothing goes wrong, it starts no earlier than this.
  var dueAt = 0

  /// Its arguments, as a move names them.
  var texts: [(name: String, text: String)] {
    invocation.arguments.map { ($0.name, $0.value.text ?? "NULL") }
  }

  func matches(_ procedure: String, _ arguments: [(name: String, text: String)]) -> Bool {
    invocation.procedure == procedure
      && arguments.allSatisfy { wanted in texts.contains { $0 == wanted } }
  }
}

/// One execution of a procedure.
final class Run {
  /// A block in progress. A loop repeats it for each of its remaining rows.
  struct Frame {
    let steps: [Step]
    var index = 0
    var columns: [String] = []
    var rows: ArraySlice<[SQLValue]> = []
  }

  let name: RunName
  let work: Work
  let startedAt: Int
  var variables: [String: SQLValue]
  var frames: [Frame]
  /// The statement, call or message that comes next; `nil` once the run has ended.
  var next: Step?
  var sessions: [SandboxConnection] = []
  var database = 0
  /// The parameters of the statement in progress.
  var values: [SQLValue] = []
  var isBlocked = false
  /// Whether the statement in progress has been reported, and only its commit is left.
  var isCommitting = false
  /// Whether its last step had an effect that a crash would not undo.
  var hasJustActed = false
  /// Whether no statement has run since its last call.
  var followsCall = false
  /// What `\return` or `\fail` gave.
  var ending: (result: SQLValue, isFailure: Bool)?
  /// The steps and outcomes that it has had, and a hash of that set.
  var outcomes: Set<Int> = []
  var path: UInt64 = 0

  init(_ name: RunName, _ work: Work, steps: [Step], number: Int, at time: Int) {
    self.name = name
    self.work = work
    startedAt = time
    frames = [Frame(steps: steps)]
    variables = ["run": SQLValue(number), "error": .null]
    for (name, value) in work.invocation.arguments { variables[name] = value }
  }

  var session: SandboxConnection? { sessions.first { $0.database == database } }

  /// Whether its statement has run, and others can act before it commits.
  var awaitsCommit: Bool { session?.connection.awaitsCommit == true }

  /// The next step of the innermost block that has one left.
  func takeStep() -> Step? {
    while let top = frames.indices.last {
      if frames[top].index < frames[top].steps.count {
        frames[top].index += 1
        return frames[top].steps[frames[top].index - 1]
      }
      guard let row = frames[top].rows.popFirst() else {
        frames.removeLast()
        continue
      }
      for (name, value) in zip(frames[top].columns, row) { variables[name] = value }
      frames[top].index = 0
    }
    return nil
  }
}
