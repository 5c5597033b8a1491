/// The statements that one operation runs on one store, and the service calls between them.
struct Procedure {
  enum Trigger: String {
    case request, message, schedule, poll
  }

  /// An outcome after which a step runs.
  enum Outcome: String {
    case rejected, timeout, exhausted, retry, stop, jump
  }

  struct Call {
    enum Kind: String { case call, lookup, undo }

    var kind = Kind.call
    let service: String
    /// The parameters that identify the request. If `isKeyed`, they form the call's idempotency
    /// key.
    var subject: [String] = []
    var isKeyed = false
  }

  enum Action {
    case run(Statement)
    case call(Call)
    /// A blueprint's procedure, which joins the transaction.
    case include(String)
    /// A sentence that describes work done outside the store.
    case elsewhere(String)
    /// A statement that the spec does not determine, with a sentence that says what is missing.
    case missing(String)

    var statement: Statement? { if case .run(let statement) = self { statement } else { nil } }
    var call: Call? { if case .call(let call) = self { call } else { nil } }
    var isInclude: Bool { if case .include = self { true } else { false } }
    var isInStore: Bool { statement != nil || isInclude }
  }

  struct Step {
    var name: String
    var actions: [Action] = []
    /// The outcomes after which the step runs; empty for a step of the main sequence.
    var outcomes: [Outcome] = []
    /// The steps whose outcomes it handles; empty for all.
    var handled: [String] = []
    /// Whether one transaction covers its statements, even if there are calls between them.
    var isAtomic = false
    var next: String?

    var statements: [Statement] { actions.compactMap(\.statement) }
    var writes: Bool { statements.contains { $0.kind != .select } }

    /// The ranges of actions that each form one transaction.
    var transactions: [ClosedRange<Int>] {
      var ranges: [ClosedRange<Int>] = []
      for index in actions.indices where actions[index].isInStore {
        if let last = ranges.last, isAtomic || last.upperBound == index - 1 {
          ranges[ranges.count - 1] = last.lowerBound...index
        } else {
          ranges.append(index...index)
        }
      }
      return ranges
    }

    /// Puts a statement at the start of the transaction that follows the step's calls.
    mutating func lead(with statement: Statement) {
      let afterCalls = actions.lastIndex { $0.call != nil }.map { $0 + 1 } ?? 0
      let start = actions[afterCalls...].firstIndex(where: \.isInStore) ?? actions.count
      actions.insert(.run(statement), at: start)
    }

    /// Puts a statement at the end of the step's last transaction.
    mutating func close(with statement: Statement) {
      let end = actions.lastIndex { $0.isInStore || $0.call != nil }
      actions.insert(.run(statement), at: end.map { $0 + 1 } ?? actions.count)
    }
  }

  let name: String
  var trigger: Trigger
  var notes: [String] = []
  /// The isolation level in SQL's words, if it is above read committed.
  var isolation: String?
  var steps: [Step] = []

  var statements: [Statement] { steps.flatMap(\.statements) }

  /// Whether the procedure accesses the store, or notes a missing statement.
  var isRelevant: Bool {
    steps.flatMap(\.actions).contains {
      if case .missing = $0 { true } else { $0.isInStore }
    }
  }

  /// A name that no step has yet.
  func unusedName(_ name: String) -> String {
    Names.unused(name, separator: "-") { name in steps.contains { $0.name == name } }
  }
}
