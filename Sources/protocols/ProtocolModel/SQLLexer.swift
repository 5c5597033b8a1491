import Diagnostics

struct Token: Sendable {
  enum Kind { case word, number, string, quotedName, dollarQuoted, variable, symbol, command }

  let kind: Kind
  let text: String
  /// Its bytes in the `EmbeddedText`.
  let range: Range<Int>
  let span: SourceSpan
  /// Whether white space or a comment comes before it, and whether that includes a line break.
  let followsSpace: Bool
  let startsLine: Bool

  /// The text of a word in uppercase, or of a symbol; otherwise empty.
  var key: String { kind == .word ? text.uppercased() : kind == .symbol ? text : "" }
  /// The change in the nesting of parentheses and brackets.
  var nesting: Int {
    kind != .symbol ? 0 : text == "(" || text == "[" ? 1 : text == ")" || text == "]" ? -1 : 0
  }
  /// The name of a variable or a command, or the contents of a string.
  var content: String { String(text.drop { ":\\'".contains($0) }.prefix { $0 != "'" }) }
}

/// Splits SQL into tokens, as far as is needed to find statements, variables and commands.
struct SQLLexer {
  let source: EmbeddedText
  private let problems: Problems?
  private let end: Int
  var position: Int

  init(_ source: EmbeddedText, in range: Range<Int>? = nil, reportingTo problems: Problems?) {
    self.source = source
    self.problems = problems
    position = range?.lowerBound ?? 0
    end = range?.upperBound ?? source.bytes.count
  }

  private func byte(at index: Int) -> UInt8 { (0..<end).contains(index) ? source.bytes[index] : 0 }

  private func has(_ text: String, at index: Int) -> Bool {
    index <= end && source.bytes[index..<end].starts(with: text.utf8)
  }

  var peeked: Token? {
    var copy = self
    return copy.next()
  }

  mutating func rest() -> [Token] { Array(sequence(state: self) { $0.next() }) }

  mutating func next() -> Token? {
    let before = position
    let startsLine = skipSpace()
    guard position < end else { return nil }
    let start = position
    let kind = scan()
    return Token(
      kind: kind, text: source.text(of: start..<position), range: start..<position,
      span: source.span(of: start..<position),
      followsSpace: start > before, startsLine: startsLine)
  }

  /// Returns whether a line ends. A backslash at the end of a line continues it.
  private mutating func skipSpace() -> Bool {
    var hasLineBreak = position == 0
    while position < end {
      if has("--", at: position) {
        position = min(end, source.lineEnd(from: position))
      } else if has("/*", at: position) {
        skip(past: "*/", from: position + 2, "comment")
      } else if has("\\", at: position), case let lineEnd = source.lineEnd(from: position),
        source.bytes[(position + 1)..<lineEnd].allSatisfy(\.isSpace)
      {
        position = min(end, lineEnd + 1)
      } else if byte(at: position).isSpace {
        hasLineBreak = hasLineBreak || has("\n", at: position)
        position += 1
      } else {
        break
      }
    }
    return hasLineBreak
  }

  private mutating func skip(
    past closing: String, from start: Int, _ noun: String, escapes: Bool = false
  ) {
    let opening = position..<min(start, end)
    position = start
    while position < end, !has(closing, at: position) {
      position += escapes && has("\\", at: position) ? 2 : 1
    }
    if position >= end {
      problems?.report(
        "this \(noun) is not closed", at: source.span(of: opening), help: "end it with \(closing)")
    }
    position = min(end, position + closing.utf8.count)
  }

  private mutating func skipName() {
    while byte(at: position).isLetter || byte(at: position).isDigit { position += 1 }
  }

  private mutating func scan() -> Token.Kind {
    let start = position
    let first = byte(at: start)
    let second = byte(at: start + 1)
    let isEscaped = first | 0x20 == UInt8(ascii: "e") && has("'", at: start + 1)
    if has("'", at: start) || isEscaped {
      repeat {
        skip(
          past: "'", from: position + (has("'", at: position) ? 1 : 2), "string", escapes: isEscaped
        )
      } while has("'", at: position)
      return .string
    }
    if has("\"", at: start) {
      skip(past: "\"", from: start + 1, "name")
      return .quotedName
    }
    if has(":'", at: start) {
      skip(past: "'", from: start + 2, "variable")
      return .variable
    }
    position += 1
    if first.isLetter || first.isDigit {
      skipName()
      return first.isDigit ? .number : .word
    }
    // A colon that follows an operand is that of a cast or an array slice.
    let previous = byte(at: start - 1)
    let isVariable =
      has(":", at: start) && !previous.isLetter && !previous.isDigit
      && !has(":", at: max(0, start - 1)) || start == 0 && has(":", at: 0)
    if second.isLetter, isVariable || has("\\", at: start) {
      skipName()
      return isVariable ? .variable : .command
    }
    if has("$", at: start), !second.isDigit {
      skipName()
      if has("$", at: position) {
        let tag = source.text(of: start..<(position + 1))
        position = start
        skip(past: tag, from: start + tag.utf8.count, "string")
        return .dollarQuoted
      }
      position = start + 1
    }
    return .symbol
  }
}
