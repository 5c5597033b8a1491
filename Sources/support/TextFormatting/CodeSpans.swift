/// Names in running text, delimited by backticks as in CommonMark. A name may contain backticks.
package enum CodeSpans {
  /// Formats a name as a code span, with a delimiter longer than any run of backticks in the name.
  package static func enclosing(_ name: String) -> String {
    guard name.utf8.contains(backtick) else { return "`\(name)`" }
    let longest = name.utf8.split { $0 != backtick }.map(\.count).max() ?? 0
    let fence = String(repeating: "`", count: longest + 1)
    let pad = name.utf8.first == backtick || name.utf8.last == backtick ? " " : ""
    return fence + pad + name + pad + fence
  }

  /// Applies `names` to the content of each code span, and `others` to the text around the spans.
  /// An unclosed span counts as text.
  package static func converting(
    _ text: String, names: (String) -> String, others: (String) -> String = { $0 }
  ) -> String {
    let fences = text.utf8.split { $0 != backtick }
    var (result, end, position) = ("", text.startIndex, 0)
    while position < fences.count {
      let open = fences[position]
      position += 1
      guard let close = fences[position...].firstIndex(where: { $0.count == open.count }) else {
        continue
      }
      var name = text.utf8[open.endIndex..<fences[close].startIndex]
      let inner = name.dropFirst().dropLast()
      if inner.first == backtick || inner.last == backtick, name.first == space, name.last == space
      {
        name = inner
      }
      result += others(String(decoding: text.utf8[end..<open.startIndex], as: UTF8.self))
      result += names(String(decoding: name, as: UTF8.self))
      (end, position) = (fences[close].endIndex, close + 1)
    }
    return result + others(String(decoding: text.utf8[end...], as: UTF8.self))
  }

  package static func removed(from text: String) -> String { converting(text, names: { $0 }) }

  private static let (backtick, space) = (UInt8(ascii: "`"), UInt8(ascii: " "))
}

/// A name as a code span on one line.
package func code(_ name: String) -> String { CodeSpans.enclosing(VisibleText.line(name)) }

/// Names as code spans, or `nil` if there are none. A long list is truncated.
package func codes(_ names: [String]) -> String? {
  let shown =
    names.count > 6 ? names.prefix(5).map(code) + ["\(names.count - 5) more"] : names.map(code)
  return names.isEmpty ? nil : English.list(shown)
}
