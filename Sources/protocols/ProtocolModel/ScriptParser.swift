import Diagnostics

/// Parses the script of a procedure: SQL statements, and commands in the style of psql.
struct ScriptParser {
  /// What a script can refer to.
  struct Names {
    let procedures: [String]
    let services: [String]
    let databases: [String]
  }

  private static let commands = [
    "if", "elif", "else", "endif", "for", "endfor", "try", "call", "lookup", "send", "include",
    "connect", "return", "fail",
  ]
  private static let deepestNesting = 50

  private var lexer: SQLLexer
  private let names: Names
  private let problems: Problems
  private var depth = 0
  /// The steps of this and all earlier scripts, by ID.
  private(set) var steps: [Step]

  init(_ source: EmbeddedText, after steps: [Step], names: Names, _ problems: Problems) {
    lexer = SQLLexer(source, reportingTo: problems)
    self.steps = steps
    self.names = names
    self.problems = problems
  }

  mutating func script() -> [Step] {
    var all: [Step] = []
    while true {
      let (body, closer) = block()
      all += body
      guard let closer else { return all }
      problems.report(
        "\(closer.text) has no matching \(closer.content == "endfor" ? "\\for" : "\\if")",
        at: closer.span)
      _ = restOfLine()
    }
  }

  /// Parses steps up to a command that ends a block, or the end of the script.
  private mutating func block() -> (steps: [Step], closer: Token?) {
    var body: [Step] = []
    while let token = lexer.peeked {
      guard token.kind == .command else {
        body += statement(after: nil).map { [$0] } ?? []
        continue
      }
      _ = lexer.next()
      if ["elif", "else", "endif", "endfor"].contains(token.content) { return (body, token) }
      body += command(token).map { [$0] } ?? []
    }
    return (body, nil)
  }

  private mutating func add(_ kind: Step.Kind, _ tokens: [Token]) -> Step {
    let whole = Fragment(tokens, of: lexer.source)
    steps.append(Step(id: steps.count, kind, at: whole.span, text: whole.text))
    return steps[steps.count - 1]
  }

  /// - Parameter prefix: The `\try` before the statement, if it has one.
  private mutating func statement(after prefix: Token?) -> Step? {
    var tokens: [Token] = []
    while let token = lexer.peeked {
      if token.kind == .command {
        let help =
          token.content == "gset"
          ? "write `;` instead, because the columns of every statement become variables" : nil
        problems.report(
          "missing `;` before \(token.text)", at: tokens.last?.span ?? token.span, help: help)
        if help != nil { _ = lexer.next() }
        break
      }
      _ = lexer.next()
      if token.key == ";" { break }
      tokens.append(token)
    }
    guard !tokens.isEmpty else { return nil }
    return add(
      .statement(Fragment(tokens, of: lexer.source), catches: prefix != nil),
      (prefix.map { [$0] } ?? []) + tokens)
  }

  /// A command ends with its line, unless a parenthesis is open.
  private mutating func restOfLine() -> [Token] {
    var tokens: [Token] = []
    var nesting = 0
    while let token = lexer.peeked, token.kind != .command, !token.startsLine || nesting > 0 {
      tokens.append(token)
      nesting += token.nesting
      _ = lexer.next()
    }
    return tokens.last?.key == ";" ? tokens.dropLast() : tokens
  }

  private mutating func command(_ word: Token) -> Step? {
    switch word.content {
    case "try": return statement(after: word)
    case "return", "fail": return finish(word)
    default: break
    }
    let line = restOfLine()
    guard
      problems.check(
        word.text, is: "command", among: Self.commands.map { "\\" + $0 }, at: word.span)
    else { return nil }
    if line.isEmpty { problems.report("\(word.text) needs an argument", at: word.span) }
    switch word.content {
    case "if": return branch(word, line)
    case "for":
      let (body, closer) = nested(in: word)
      close(closer, of: word, with: "endfor")
      return add(.loop(Fragment(line, of: lexer.source), body: body), [word] + line)
    default: return line.isEmpty ? nil : action(word, line[...]).map { add($0, [word] + line) }
    }
  }

  private mutating func nested(in word: Token) -> (steps: [Step], closer: Token?) {
    guard depth < Self.deepestNesting else {
      problems.report("blocks can be nested at most \(Self.deepestNesting) deep", at: word.span)
      lexer.position = lexer.source.bytes.count
      return ([], nil)
    }
    depth += 1
    defer { depth -= 1 }
    return block()
  }

  private mutating func close(_ closer: Token?, of word: Token, with expected: String) {
    if closer?.content != expected {
      problems.report("\(word.text) has no matching \\\(expected)", at: word.span)
    }
    if let extra = restOfLine().first {
      problems.report("\\\(expected) takes no argument", at: extra.span)
    }
  }

  private mutating func branch(_ word: Token, _ condition: [Token]) -> Step {
    var (then, closer) = nested(in: word)
    var otherwise: [Step] = []
    if let next = closer, next.content == "elif" {
      depth += 1
      otherwise = [branch(next, restOfLine())]
      depth -= 1
    } else {
      if closer?.content == "else" {
        if let extra = restOfLine().first {
          problems.report(
            "\\else takes no argument", at: extra.span, help: "for a condition, write \\elif")
        }
        (otherwise, closer) = nested(in: word)
      }
      close(closer, of: word, with: "endif")
    }
    let test = Fragment(condition, of: lexer.source, within: ("SELECT (", "\n)::boolean"))
    return add(.branch(test, then: then, otherwise: otherwise), [word] + condition)
  }

  /// The result is free text, so it is not split into tokens.
  private mutating func finish(_ word: Token) -> Step {
    let range = lexer.position..<lexer.source.lineEnd(from: lexer.position)
    lexer.position = range.upperBound
    let line = lexer.source.text(of: range).split(
      separator: "--", omittingEmptySubsequences: false)[0]
    let result = line.split { $0.isWhitespace || $0 == ";" }.joined(separator: " ")
    let isFailure = word.content == "fail"
    steps.append(
      Step(
        id: steps.count,
        .finish(result: result.isEmpty ? isFailure ? "error" : "ok" : result, isFailure: isFailure),
        at: word.span,
        text: result.isEmpty ? word.text : "\(word.text) \(result)"))
    return steps[steps.count - 1]
  }

  private func action(_ word: Token, _ line: ArraySlice<Token>) -> Step.Kind? {
    var rest = line
    let (name, span) = takeName(&rest)
    switch word.content {
    case "call", "lookup":
      problems.check(name, is: "service", among: names.services, at: span)
      guard !rest.isEmpty, !startsArgument(rest) else {
        problems.report(
          "\(word.text) needs a service and an action", at: span,
          help: "write `\(word.text) \(name) ACTION ref=VALUE`")
        return nil
      }
      let call = Step.Call(service: name, action: takeName(&rest).name, arguments: arguments(rest))
      if word.content == "call" { return .call(call) }
      if call.arguments.map(\.name) != ["ref"] {
        problems.report("\\lookup takes only `ref=VALUE`", at: word.span)
      }
      return .lookup(call)
    case "connect":
      problems.check(name, is: "database", among: names.databases, at: span)
      return .connect(database: names.databases.firstIndex(of: name) ?? 0)
    case "include":
      problems.check(name, is: "procedure", among: names.procedures, at: span)
      if let extra = rest.first {
        problems.report(
          "\\include takes no arguments", at: extra.span,
          help: "the procedure shares the variables of the run")
      }
      return .include(procedure: name)
    default:
      problems.check(name, is: "procedure", among: names.procedures, at: span)
      return .send(procedure: name, arguments(rest))
    }
  }

  /// A name ends at white space, so that it can contain hyphens.
  private func takeName(_ rest: inout ArraySlice<Token>) -> (name: String, span: SourceSpan) {
    let tokens = rest.prefix(1) + rest.dropFirst().prefix { !$0.followsSpace }
    rest = rest.dropFirst(tokens.count)
    let whole = Fragment(Array(tokens), of: lexer.source)
    return (whole.text, whole.span)
  }

  private func startsArgument(_ tokens: ArraySlice<Token>) -> Bool {
    tokens.first.map { $0.kind == .word && $0.followsSpace } == true
      && tokens.dropFirst().first?.key == "="
  }

  private func arguments(_ tokens: ArraySlice<Token>) -> [Step.Argument] {
    var rest = tokens
    var arguments: [Step.Argument] = []
    while let name = rest.first {
      guard startsArgument(rest), rest.count > 2 else {
        problems.report("expected an argument such as `ref=:id`", at: name.span)
        break
      }
      rest = rest.dropFirst(2)
      var value: [Token] = []
      var nesting = 0
      while let token = rest.first, nesting > 0 || value.isEmpty || !startsArgument(rest) {
        value.append(rest.removeFirst())
        nesting += token.nesting
      }
      if value.last?.key == ",", value.count > 1 { value.removeLast() }
      arguments.append(
        .init(name: name.text, value: Fragment(value, of: lexer.source, within: ("SELECT ", ""))))
    }
    return arguments
  }
}
