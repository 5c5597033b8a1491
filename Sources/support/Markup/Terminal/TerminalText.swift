/// Fits preformatted text to a terminal. A line that fits is unchanged, and a longer one is wrapped
/// at spaces. A word is never split, so that a path or URL can still be copied or clicked.
package enum TerminalText {
  /// The minimum width needed to wrap text within a table's last column.
  private static let minimumColumnWidth = 24

  package static func wrapped(_ text: String, width: Int) -> String {
    text.split(separator: "\n", omittingEmptySubsequences: false)
      .flatMap { lines(of: $0, width: width) }.joined(separator: "\n")
  }

  /// Replaces the backticks around names with color. A name can continue on the next line.
  package static func highlighted(_ text: String, isColoured: Bool) -> String {
    var result = ""
    var rest = text[...]
    while let open = rest.firstIndex(of: "`") {
      result += rest[..<open]
      rest = rest[open...].dropFirst()
      let name = rest.prefix { $0 != "`" }
      guard name.endIndex < rest.endIndex, name.count(where: \.isNewline) < 2 else {
        result += "`"
        continue
      }
      result += TerminalStyle.code.applied(to: name, if: isColoured)
      rest = rest[name.endIndex...].dropFirst()
    }
    return result + rest
  }

  /// Wraps one line to `width`. For code, pass its `language`, so that a wrapped comment remains a
  /// comment, and a wrapped shell command remains a single command.
  static func lines(of line: Substring, width: Int, language: String? = nil) -> [String] {
    guard line.utf8.count > width, line.columns > width else { return [String(line)] }
    let isCommand = isCommand(line, language: language)
    let limit = isCommand ? width - 2 : width
    let words = words(of: line, keepsQuotes: isCommand)
    let indent = words.first?.gap ?? 0
    var hanging = String.spaces(indent + 2)
    // Wrap the last column of a table row within that column. If the column is too narrow, move its
    // text below the row.
    var moved: Int?
    if language == nil, let column = lastColumn(of: words) {
      let hasRoom = column.start + minimumColumnWidth <= width
      hanging = .spaces(hasRoom ? column.start : indent + 4)
      if !hasRoom { moved = column.word }
    }
    var isInComment = false
    var lines: [String] = []
    var current = ""
    var used = 0
    for (index, (gap, word)) in words.enumerated() {
      let size = word.columns
      if used > 0, used + gap + size > limit || index == moved {
        lines.append(current + (isCommand && !isInComment ? " \\" : ""))
        current = isInComment || hanging.count + size <= limit ? hanging : ""
        used = current.count
      } else {
        let gap = used == 0 && gap + size > limit ? 0 : gap
        current += .spaces(gap)
        used += gap
      }
      if !isInComment, let language, word == (language == "sql" ? "--" : "#") {
        isInComment = true
        hanging = .spaces(indent) + word + " "
      }
      current += word
      used += size
    }
    return lines + [current]
  }

  private static func isCommand(_ line: Substring, language: String?) -> Bool {
    if ["sh", "bash", "shell"].contains(language) { return true }
    let words = line.split(separator: " ")
    // A label may precede the command, as in "replay: dsdesign simulate …".
    guard let start = words.firstIndex(of: "dsdesign"),
      start == 0 || words[start - 1] == "$" || words[start - 1].hasSuffix(":")
    else { return false }
    return language != nil || words[start...].contains { $0.hasPrefix("--") }
  }

  /// The words of a line, each with the number of spaces before it.
  private static func words(of line: Substring, keepsQuotes: Bool) -> [(gap: Int, text: String)] {
    var words: [(gap: Int, text: String)] = []
    var gap = 0
    var quote: Character?
    for character in line {
      if character == " ", quote == nil {
        gap += 1
        continue
      }
      if gap > 0 || words.isEmpty { words.append((gap, "")) }
      gap = 0
      words[words.count - 1].text.append(character)
      if character == quote {
        quote = nil
      } else if keepsQuotes, quote == nil, character == "'" || character == "\"" {
        quote = character
      }
    }
    return words
  }

  /// Where the last column of a table row starts; `nil` if the line has no columns.
  private static func lastColumn(of words: [(gap: Int, text: String)]) -> (word: Int, start: Int)? {
    var column: (word: Int, start: Int)?
    var used = 0
    for (index, word) in words.enumerated() {
      if index > 0, word.gap > 1 { column = (index, used + word.gap) }
      used += word.gap + word.text.columns
    }
    return column
  }
}
