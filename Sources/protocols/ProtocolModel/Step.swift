import Diagnostics

/// A statement or command of a procedure.
package final class Step: Sendable {
  package struct Argument: Sendable {
    package let name: String
    package let value: Fragment
  }

  package struct Call: Sendable {
    package let service: String
    package let action: String
    package let arguments: [Argument]
  }

  package enum Kind: Sendable {
    /// With `catches`, an error does not end the run.
    case statement(Fragment, catches: Bool)
    case branch(Fragment, then: [Step], otherwise: [Step])
    case loop(Fragment, body: [Step])
    case call(Call)
    case lookup(Call)
    case send(procedure: String, [Argument])
    case include(procedure: String)
    case connect(database: Int)
    /// A result that starts with a colon is the value of that variable.
    case finish(result: String, isFailure: Bool)
  }

  /// Its index in `ProtocolFile.steps`.
  package let id: Int
  package let kind: Kind
  package let span: SourceSpan
  /// Its first line as written, without the steps that it contains.
  package let text: String

  init(id: Int, _ kind: Kind, at span: SourceSpan, text: String) {
    self.id = id
    self.kind = kind
    self.span = span
    self.text = text
  }

  /// The steps that it contains.
  package var children: [Step] {
    switch kind {
    case .branch(_, let then, let otherwise): then + otherwise
    case .loop(_, let body): body
    default: []
    }
  }

  var withDescendants: [Step] { [self] + children.flatMap(\.withDescendants) }

  /// The statement that it runs in the database.
  package var statement: Fragment? {
    switch kind {
    case .statement(let sql, _), .loop(let sql, _): sql
    default: nil
    }
  }

  package var fragments: [Fragment] {
    switch kind {
    case .statement(let sql, _), .loop(let sql, _), .branch(let sql, _, _): [sql]
    case .call(let call), .lookup(let call): call.arguments.map(\.value)
    case .send(_, let arguments): arguments.map(\.value)
    case .include, .connect, .finish: []
    }
  }
}
