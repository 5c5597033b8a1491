import Markup

/// A decision record without front matter, for tools that do not support front matter. adr-tools
/// takes the title from the first line, and Log4brains takes the status and date from a list below
/// the title.
///
/// Both formats hold the same information, and each can be converted to the other.
package enum PlainRecord {
  private static let identityKey = "dsdesign: "
  private static let identityStart = "<!-- " + identityKey
  private static let identityEnd = " -->"

  /// Converts a record with front matter to a plain record. Any other text is returned unchanged.
  package static func text(of record: String) -> String {
    let lines = lines(record)
    guard lines.first == "---", let end = lines.dropFirst().firstIndex(of: "---"),
      let identity = lines[..<end].first(where: { $0.hasPrefix(identityKey) }),
      let title = lines[end...].firstIndex(where: { $0.hasPrefix("# ") })
    else { return record }
    let list = lines[1..<end].filter { $0 != identity }.map { line -> String in
      if line.isEmpty || line.hasPrefix(" ") { return String(line.dropFirst()) }
      let isStatus = line.hasPrefix("status: ")
      return "- " + Phrasing.capitalized(isStatus ? line.replacing("\"", with: "") : line)
    }
    // Escape `>` so that a name cannot close the HTML comment.
    let json = String(identity.dropFirst(identityKey.count)).replacing(">", with: "\\u003e")
    let head: [String] = [lines[title], ""] + list + ["", identityStart + json + identityEnd]
    return (head + lines[(title + 1)...]).joined(separator: "\n")
  }

  /// Converts a plain record to one with front matter; `nil` if the text is not a plain record.
  package static func withFrontMatter(_ text: String) -> String? {
    let lines = lines(text)
    guard lines[0].hasPrefix("# "),
      let end = lines.firstIndex(where: { $0.hasPrefix(identityStart) && $0.hasSuffix(identityEnd) }
      )
    else { return nil }
    var list = lines[1..<end].drop(while: \.isEmpty)
    while list.last == "" { list.removeLast() }
    let header = list.map { line -> String in
      guard line.hasPrefix("- ") else { return line.isEmpty ? line : " " + line }
      return line.dropFirst(2).prefix(1).lowercased() + String(line.dropFirst(3))
    }
    let json = String(lines[end].dropFirst(identityStart.count).dropLast(identityEnd.count))
    let head: [String] = ["---"] + header + [identityKey + json, "---", "", lines[0]]
    return (head + lines[(end + 1)...]).joined(separator: "\n")
  }

  private static func lines(_ text: String) -> [String] {
    text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init)
  }
}
