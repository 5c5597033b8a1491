import Diagnostics
import Postgres

/// A piece of the user's SQL, ready for the server.
package struct Fragment: Sendable {
  /// The SQL with `$1`, `$2` and so on for its variables, and with the simulated clock.
  package private(set) var sql = ""
  /// Each occurrence of a variable is a parameter of its own.
  package private(set) var variables: [(name: String, span: SourceSpan)] = []
  package let span: SourceSpan
  /// The SQL as written, on one line.
  package private(set) var text = ""
  /// All tokens, including those in the bodies of functions.
  private(set) var tokens: [Token] = []
  /// The byte in `sql` at which each token starts.
  private var starts: [(offset: Int, span: SourceSpan)] = []

  /// The keywords that would read the real clock.
  private static let clockKeywords = [
    "CURRENT_TIMESTAMP": "world.now()", "CURRENT_DATE": "CAST(world.now() AS date)",
    "LOCALTIMESTAMP": "CAST(world.now() AS timestamp)",
    "CURRENT_TIME": "CAST(world.now() AS timetz)",
    "LOCALTIME": "CAST(world.now() AS time)",
  ]

  /// The settings that would hide lock waits from the tester, or end sessions by the real clock. SQL gets
  /// a setting of the same name in `world` instead, which has no effect.
  package static let inertSettings = [
    "client_min_messages", "statement_timeout", "idle_in_transaction_session_timeout",
    "idle_session_timeout", "transaction_timeout",
  ]

  /// Returns the token with an inert setting in place of the real one; `nil` if it names none.
  private func withInertSetting(_ token: Token) -> String? {
    let name = (token.kind == .word ? token.text : token.content).lowercased()
    guard Self.inertSettings.contains(name), token.kind == .word || token.text.hasPrefix("'") else {
      return nil
    }
    let before = tokens.dropLast().reversed().prefix { $0.key != ";" }.map(\.key)
    guard token.kind == .word else {
      return ["SET_CONFIG", "CURRENT_SETTING"].contains(before.dropFirst().first)
        ? "'world.\(name)'" : nil
    }
    // The defaults of a role or a database yield to the settings of the connection.
    let isDefault =
      before.contains("ROLE") || before.contains("USER") || before.contains("DATABASE")
    return ["SET", "LOCAL", "SESSION", "RESET", "SHOW"].contains(before.first) && !isDefault
      ? "world.\(name)" : nil
  }

  /// - Parameters:
  ///   - wrapper: The SQL before and after the tokens.
  ///   - bindsVariables: Whether `:name` is a variable.
  init(
    _ tokens: [Token], of source: EmbeddedText, within wrapper: (String, String) = ("", ""),
    bindsVariables: Bool = true
  ) {
    span = SourceSpan(
      start: Int(tokens.first?.span.start ?? 0), end: Int(tokens.last?.span.end ?? 0))
    text = Self.line(tokens)
    sql = wrapper.0
    append(tokens, of: source, bindsVariables: bindsVariables)
    sql += wrapper.1
  }

  private mutating func append(_ tokens: [Token], of source: EmbeddedText, bindsVariables: Bool) {
    var rest = tokens[...]
    while let token = rest.popFirst() {
      let previous = self.tokens.last?.key ?? ""
      self.tokens.append(token)
      if token.followsSpace { sql += token.startsLine ? "\n" : " " }
      starts.append((sql.utf8.count, token.span))
      if token.kind == .variable, bindsVariables {
        variables.append((token.content, token.span))
        sql += "$\(variables.count)"
      } else if let clock = Self.clockKeywords[token.key] {
        // Its precision does not matter, because the clock counts whole milliseconds.
        if rest.first?.key == "(" { rest = rest.dropFirst(3) }
        sql += clock
      } else if token.kind == .dollarQuoted, !bindsVariables, ["AS", "DO"].contains(previous) {
        let tag = "$" + token.text.dropFirst().prefix { $0 != "$" } + "$"
        let body = token.range.dropFirst(tag.utf8.count).dropLast(tag.utf8.count)
        var lexer = SQLLexer(source, in: body, reportingTo: nil)
        sql += tag
        append(lexer.rest(), of: source, bindsVariables: false)
        sql += " " + tag
      } else {
        sql += withInertSetting(token) ?? token.text
      }
    }
  }

  /// Tokens on one line, each with the text that `spelling` gives it.
  static func line(_ tokens: some Sequence<Token>, spelling: (Token) -> String = \.text) -> String {
    tokens.reduce(into: "") { line, token in
      line += (token.followsSpace && !line.isEmpty ? " " : "") + spelling(token)
    }
  }

  /// The SQL on one line, with values in place of its variables.
  package func text(with values: [SQLValue]) -> String {
    var rest = values[...]
    return Self.line(tokens) {
      $0.kind == .variable ? rest.popFirst()?.literal ?? $0.text : $0.text
    }
  }

  /// The token at which the server found an error, or else the first one.
  package func span(at position: Int?) -> SourceSpan {
    guard let position else { return tokens.first?.span ?? span }
    let offset = sql.unicodeScalars.prefix(position).reduce(0) { $0 + $1.utf8.count }
    return (starts.last { $0.offset <= offset } ?? starts.first)?.span ?? span
  }

  /// The name of the variable that is the whole fragment.
  package var soleVariable: String? { tokens.count == 1 ? variables.first?.name : nil }

  /// The keywords and names, in uppercase.
  package var words: [String] { tokens.filter { $0.kind == .word }.map(\.key) }

  /// The first keyword, in uppercase.
  package var verb: String { tokens.first?.key ?? "" }

  /// Whether its value depends only on its variables, because it has no query and calls no function.
  package var isPure: Bool {
    let operators = ["IN", "AND", "OR", "NOT", "WHEN", "THEN", "ELSE", "COALESCE"]
    return !words.contains { $0 == "SELECT" || Self.clockKeywords[$0] != nil }
      && !zip(tokens, tokens.dropFirst()).contains {
        $0.kind == .word && $1.key == "(" && !operators.contains($0.key)
      }
  }

  /// The constants of type `interval`, as SQL.
  package var intervals: [String] {
    tokens.indices.filter { index in
      tokens[index].kind == .string
        && (index > 0 && tokens[index - 1].key == "INTERVAL"
          || tokens[index...].dropFirst().prefix(3).map(\.key) == [":", ":", "INTERVAL"])
    }.map { index in
      let unit = tokens[index...].dropFirst().first.flatMap {
        ["SECOND", "MINUTE", "HOUR", "DAY"].contains($0.key) ? $0.key : nil
      }
      return "interval \(tokens[index].text) \(unit ?? "")"
    }
  }

  /// The names of the functions that it creates, in uppercase.
  package var createdFunctions: [String] {
    tokens.indices.filter { ["FUNCTION", "PROCEDURE"].contains(tokens[$0].key) }.compactMap {
      index in
      tokens[index...].prefix(5).prefix { $0.key != "(" }.last?.key
    }
  }
}
