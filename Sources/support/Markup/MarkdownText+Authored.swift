import TextFormatting

extension MarkdownText {
  /// Converts prose from a spec to Markdown blocks. Paragraphs, lists, code spans and web links are
  /// kept. All other markup, such as HTML, headings and images, is escaped.
  package static func authored(_ text: String) -> String {
    var blocks: [(marker: String, text: String)] = []
    var isContinued = false
    for line in text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline) {
      let line = VisibleText.line(String(line))
      if let marker = listMarker(of: line) {
        blocks.append((marker, String(line.dropFirst(marker.count))))
      } else if isContinued, !line.isEmpty {
        blocks[blocks.count - 1].text += " " + line
      } else if !line.isEmpty {
        blocks.append(("", line))
      }
      isContinued = !line.isEmpty
    }
    return blocks.enumerated().map { index, block in
      let isInList =
        index > 0 && !block.marker.isEmpty
        && blocks[index - 1].marker.suffix(2) == block.marker.suffix(2)
      let text = authoredLine(block.text)
      // A period after an address would look like a part of it.
      let isSentence =
        blocks.count == 1 && block.marker.isEmpty && (!text.hasSuffix(">") || text.hasSuffix("\\>"))
      return (index == 0 ? "" : isInList ? "\n" : "\n\n") + block.marker
        + blockSafe(isSentence ? closed(text) : text)
    }.joined()
  }

  /// The bullet or number that starts a list item, with its space.
  private static func listMarker(of line: String) -> String? {
    if ["- ", "* ", "+ "].contains(where: line.hasPrefix) { return "- " }
    let digits = line.prefix { $0.isASCII && $0.isNumber }
    let isNumbered =
      (1...3).contains(digits.count)
      && [". ", ") "].contains(where: line.dropFirst(digits.count).hasPrefix)
    return isNumbered ? digits + ". " : nil
  }

  private static func authoredLine(_ line: String) -> String {
    pieces(line).map { $0.isCode ? $0.text : withLinks($0.text[...]) }.joined()
  }

  /// Escapes text, except for `[words](address)` and bare addresses.
  private static func withLinks(_ text: Substring) -> String {
    var (result, rest) = ("", text)
    while let start = rest.firstRange(of: "http")?.lowerBound {
      let candidate = rest[start...].prefix {
        $0.isASCII && $0 > " " && $0 <= "~" && !"<>()[]\"`\\|".contains($0)
      }
      guard ["http://", "https://"].contains(where: candidate.hasPrefix) else {
        result += inline(String(rest[...start]), trimmed: false)
        rest = rest[start...].dropFirst()
        continue
      }
      let (before, after) = (rest[..<start], rest[candidate.endIndex...])
      if before.hasSuffix("]("), after.hasPrefix(")"), let open = before.lastIndex(of: "[") {
        // Escape an exclamation mark before the link, which would make it an image.
        let lead = inline(String(before[..<open]), trimmed: false)
        result +=
          (lead.hasSuffix("!") ? lead.dropLast() + "\\!" : lead)
          + "[\(inline(String(before[open...].dropFirst().dropLast(2))))](\(candidate))"
        rest = after.dropFirst()
      } else {
        let address = candidate.dropLast(
          candidate.reversed().prefix { ".,;:!?".contains($0) }.count)
        let isBracketed = before.hasSuffix("<") && rest[address.endIndex...].hasPrefix(">")
        result +=
          inline(String(before.dropLast(isBracketed ? 1 : 0)), trimmed: false) + "<\(address)>"
        rest = rest[address.endIndex...].dropFirst(isBracketed ? 1 : 0)
      }
    }
    return result + inline(String(rest), trimmed: false)
  }
}
