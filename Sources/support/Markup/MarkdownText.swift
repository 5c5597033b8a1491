import TextFormatting

/// Escapes text for the different contexts in a Markdown document.
package enum MarkdownText {
  /// Escapes inline text from a spec. Markup has no effect, and control characters are removed.
  package static func inline(_ text: String) -> String { inline(text, trimmed: true) }

  /// Escapes inline text, and removes leading and trailing spaces if `trimmed` is set.
  package static func inline(_ text: String, trimmed: Bool) -> String {
    let text = VisibleText.line(text, trimmed: trimmed)
    guard text.utf8.contains(where: isMarkup) else { return text }
    var bytes: [UInt8] = []
    for byte in text.utf8 {
      if isMarkup(byte) { bytes.append(UInt8(ascii: "\\")) }
      bytes.append(byte)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  private static func isMarkup(_ byte: UInt8) -> Bool {
    switch byte {
    // The characters #&*<>[\]_`|~
    case 0x23, 0x26, 0x2A, 0x3C, 0x3E, 0x5B, 0x5C, 0x5D, 0x5F, 0x60, 0x7C, 0x7E: true
    default: false
    }
  }

  /// A code span, delimited by as many backticks as necessary.
  package static func code(_ text: String) -> String {
    let text = VisibleText.line(text)
    return text.isEmpty ? "` `" : CodeSpans.enclosing(text)
  }

  /// A code span in a table.
  package static func tableCode(_ text: String) -> String { cell(code(text)) }

  /// Escapes Markdown for a table cell. A pipe would end the cell, even inside a code span.
  package static func cell(_ markdown: String) -> String {
    guard markdown.utf8.contains(UInt8(ascii: "|")) else { return markdown }
    var bytes: [UInt8] = []
    var isEscaped = false
    for byte in markdown.utf8 {
      if byte == UInt8(ascii: "|"), !isEscaped { bytes.append(UInt8(ascii: "\\")) }
      isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
      bytes.append(byte)
    }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// Converts Markdown from the knowledge base to a single line. Markup is kept, but HTML tags are
  /// escaped.
  package static func fragment(_ markdown: String) -> String {
    let markdown = VisibleText.line(markdown)
    guard containsByte(UInt8(ascii: "<"), markdown) else { return markdown }
    return pieces(markdown).map { piece in
      guard !piece.isCode else { return piece.text }
      var bytes: [UInt8] = []
      var isEscaped = false
      for byte in piece.text.utf8 {
        if byte == UInt8(ascii: "<"), !isEscaped {
          bytes += "&lt;".utf8
        } else {
          bytes.append(byte)
        }
        isEscaped = byte == UInt8(ascii: "\\") && !isEscaped
      }
      return String(decoding: bytes, as: UTF8.self)
    }.joined()
  }

  /// Formats `fragment` as a sentence: adds a final period and capitalizes the first letter, unless
  /// the text starts with a code span.
  package static func sentence(_ markdown: String) -> String {
    blockSafe(closed(fragment(markdown)))
  }

  /// Capitalizes the first letter, and adds a final period.
  static func closed(_ text: String) -> String {
    guard let first = text.first else { return "" }
    let start = first.isLowercase ? first.uppercased() + text.dropFirst() : text
    return ".!?:".contains(start.last ?? ".") ? start : start + "."
  }

  /// Escapes text that would otherwise start a list, a heading or a horizontal rule.
  static func blockSafe(_ text: String) -> String {
    guard let first = text.first else { return text }
    if "-+=".contains(first) { return "\\" + text }
    let digits = text.prefix { $0.isASCII && $0.isNumber }
    guard !digits.isEmpty, let next = text.dropFirst(digits.count).first, ".)".contains(next),
      text.dropFirst(digits.count + 1).first.map({ $0 == " " }) ?? true
    else { return text }
    return digits + "\\" + text.dropFirst(digits.count)
  }

  /// Splits Markdown at the boundaries of code spans.
  ///
  /// - Complexity: O(length) if all code spans are closed, plus one scan per unclosed run of
  ///   backticks.
  package static func pieces(_ markdown: String) -> [(text: String, isCode: Bool)] {
    let bytes = Array(markdown.utf8)
    var pieces: [(text: String, isCode: Bool)] = []
    var start = 0
    var position = 0
    func run(_ position: Int) -> Int {
      var end = position
      while end < bytes.count, bytes[end] == UInt8(ascii: "`") { end += 1 }
      return end - position
    }
    func add(_ range: Range<Int>, isCode: Bool) {
      if !range.isEmpty {
        pieces.append((String(decoding: bytes[range], as: UTF8.self), isCode))
      }
    }
    while position < bytes.count {
      if bytes[position] == UInt8(ascii: "\\") {
        position += 2
        continue
      }
      let fence = run(position)
      guard fence > 0 else {
        position += 1
        continue
      }
      var close = position + fence
      var length = 0
      while close < bytes.count {
        length = run(close)
        if length == fence { break }
        close += max(length, 1)
      }
      guard close < bytes.count else {
        position += fence
        continue
      }
      add(start..<position, isCode: false)
      add(position..<close + fence, isCode: true)
      position = close + fence
      start = position
    }
    add(start..<bytes.count, isCode: false)
    return pieces
  }

  private static func containsByte(_ byte: UInt8, _ text: String) -> Bool {
    var text = text
    return text.withUTF8 { $0.contains(byte) }
  }
}
