import TextFormatting

extension MarkdownText {
  /// Strips code spans, emphasis and escapes from one line of Markdown.
  package static func plain(_ markdown: String) -> String {
    pieces(VisibleText.line(markdown)).map { piece in
      guard piece.isCode else { return withoutEmphasis(piece.text) }
      let fence = piece.text.prefix { $0 == "`" }.count
      let inner = piece.text.dropFirst(fence).dropLast(fence)
      let isPadded = inner.hasPrefix(" `") || inner.hasSuffix("` ")
      return String(isPadded ? inner.dropFirst().dropLast() : inner)
    }.joined()
  }

  /// Removes escapes and emphasis markers. The asterisks in `2 * 3` and `2*3` are kept.
  private static func withoutEmphasis(_ text: String) -> String {
    var result = ""
    let characters = Array(text)
    var position = 0
    while position < characters.count {
      let character = characters[position]
      let next = position + 1 < characters.count ? characters[position + 1] : " "
      if character == "\\", next.isASCII, next.isPunctuation || next.isSymbol {
        result.append(next)
        position += 2
        continue
      }
      guard character == "*" else {
        result.append(character)
        position += 1
        continue
      }
      var end = position
      while end < characters.count, characters[end] == "*" { end += 1 }
      let before = position > 0 ? characters[position - 1] : " "
      let after = end < characters.count ? characters[end] : " "
      func isInner(_ character: Character) -> Bool { character.isLetter || character.isNumber }
      let opens = !isInner(before) && !after.isWhitespace
      let closes = !before.isWhitespace && !isInner(after)
      if !opens && !closes { result += String(repeating: "*", count: end - position) }
      position = end
    }
    return result
  }
}
