import Diagnostics

/// Keeps the comments of an entry with it when the entry moves.
extension YAMLEdit {
  /// A comment that was taken out of an entry.
  package struct Comment: Sendable {
    /// The key inside the entry that it belongs to; `nil` if it belongs to the entry itself.
    package let innerKey: String?
    /// The comment with its `#`.
    package let text: String
  }

  /// Gives an entry another key and an empty map, and returns the comments that were inside it. The
  /// comments above it, and after a value of one line, stay in place.
  package mutating func replaceEntry(at path: [String], byEmpty key: String) throws(EditFailure)
    -> [Comment]
  {
    guard let pair = pair(at: path) else { throw .entangled(path: path) }
    let locator = locator
    var range = Int(pair.key.span.start)..<locator.end(of: pair)
    if locator.lineEnd(from: range.lowerBound) < range.upperBound, !locator.isFlow(pair.value),
      let last = locator.comment(after: range.upperBound)
    {
      range = range.lowerBound..<last.upperBound
    }
    let comments = comments(at: locator.comments(in: range, of: root), of: pair)
    var wanted = PlainContent(root)
    wanted.set(path[...], to: nil)
    wanted.set((path.dropLast() + [key])[...], to: .map([:]))
    let text = YAMLText.flow(.init(key, [:]), isJSON: YAMLText.isJSON(file.bytes))
    try apply([Change(range: range, text: text)], at: path) { PlainContent($0) == wanted }
    return comments
  }

  /// Removes an entry with its comments, and returns them.
  package mutating func takeEntry(at path: [String]) throws(EditFailure) -> [Comment] {
    guard let pair = pair(at: path) else { return [] }
    let locator = locator
    let own = Int(pair.key.span.start)..<locator.end(of: pair)
    let ranges = locator.comments(in: locator.withComments(own) ?? own, of: root)
    let comments = comments(at: ranges, of: pair)
    applyLayout(ranges.map { Change(range: locator.withBlanks(comment: $0), text: "") })
    try set(path, to: nil)
    return comments
  }

  /// Writes comments above the line of the key at `path`, or of its nearest ancestor that exists.
  package mutating func put(_ comments: [Comment], above path: [String]) throws(EditFailure) {
    guard !comments.isEmpty else { return }
    let pair = path.indices.reversed().lazy.compactMap { [self] in self.pair(at: Array(path[...$0]))
    }.first
    guard let pair else { throw .entangled(path: path) }
    let content = PlainContent(root)
    let change = locator.lines(comments.map(\.text), above: Int(pair.key.span.start))
    try apply([change], at: path) { PlainContent($0) == content }
  }

  func pair(at path: [String]) -> YAMLPair? {
    node(at: path.dropLast())?.pairs?.first { $0.isNamed(path[path.count - 1]) }
  }

  private func comments(at ranges: [Range<Int>], of pair: YAMLPair) -> [Comment] {
    let locator = locator
    let header = locator.lineEnd(from: Int(pair.key.span.start))
    return ranges.map { range in
      let inner = pair.value.pairs?.first {
        range.lowerBound > header && locator.lineEnd(from: locator.end(of: $0)) > range.lowerBound
      }
      return Comment(innerKey: inner?.key.scalarText, text: locator.text(range))
    }
  }
}

extension YAMLEdit.Locator {
  func text(_ range: Range<Int>) -> String { String(decoding: bytes[range], as: UTF8.self) }

  /// The comments that start in a range. A `#` in one of the document's scalars starts none.
  func comments(in range: Range<Int>, of root: YAMLNode) -> [Range<Int>] {
    func isInScalar(_ offset: Int, _ node: YAMLNode) -> Bool {
      guard (Int(node.span.start)..<Int(node.span.end)).contains(offset) else { return false }
      guard let inner = node.items ?? node.pairs?.flatMap({ [$0.key, $0.value] }) else {
        return true
      }
      return inner.contains { isInScalar(offset, $0) }
    }
    var found: [Range<Int>] = []
    for offset in range
    where bytes[offset] == UInt8(ascii: "#") && offset >= found.last?.upperBound ?? 0
      && (offset == 0 || bytes[offset - 1] <= 0x20) && !isInScalar(offset, root)
    {
      found.append(offset..<lineEnd(from: offset))
    }
    return found
  }

  /// The comment that follows an offset on its line.
  func comment(after offset: Int) -> Range<Int>? {
    let start = skippingBlanks(from: offset)
    return bytes[start...].first == UInt8(ascii: "#") ? start..<lineEnd(from: start) : nil
  }

  /// The whole lines of a range, with the comment lines above them; `nil` if other content shares
  /// those lines.
  func withComments(_ range: Range<Int>) -> Range<Int>? {
    var start = range.lowerBound - column(of: range.lowerBound)
    let end = comment(after: range.upperBound)?.upperBound ?? skippingBlanks(from: range.upperBound)
    guard skippingBlanks(from: start) == range.lowerBound, end == lineEnd(from: end) else {
      return nil
    }
    while case let above = start - newline.utf8.count, above >= 0,
      comment(after: above - column(of: above)) != nil
    {
      start = above - column(of: above)
    }
    return start..<end
  }

  /// A comment with the blanks before it, or with its whole line if it is alone there.
  fileprivate func withBlanks(comment: Range<Int>) -> Range<Int> {
    let margin = comment.lowerBound - column(of: comment.lowerBound)
    guard let last = bytes[margin..<comment.lowerBound].lastIndex(where: { $0 > 0x20 }) else {
      return margin..<min(bytes.count, comment.upperBound + newline.utf8.count)
    }
    return last + 1..<comment.upperBound
  }

  /// The change that inserts lines above the line of an offset, with its indentation.
  func lines(_ texts: [String], above offset: Int) -> YAMLEdit.Change {
    let start = offset - column(of: offset)
    let margin = text(start..<skippingBlanks(from: start))
    return YAMLEdit.Change(range: start..<start, text: texts.map { margin + $0 + newline }.joined())
  }
}
