import Diagnostics
import TextFormatting

/// Changes to the layout of a text. Each is skipped if it would also change the content.
extension YAMLEdit {
  private static let width = 120

  /// Adds a top-level key above another key and its comments.
  package mutating func addEmptyMap(_ key: String, above other: String) {
    let locator = locator
    guard !locator.isFlow(root), let pair = root.pair(anyCase: other),
      locator.column(of: Int(pair.key.span.start)) == 0
    else { return }
    var start = Int(pair.key.span.start)
    let previousEnd = root.pairs?.last { $0.key.span.start < pair.key.span.start }
      .map { locator.lineEnd(from: locator.range(of: $0.value).upperBound) }
    guard let previousEnd, previousEnd < start else { return }
    start = previousEnd
    var wanted = PlainContent(root)
    wanted.set([key][...], to: .map([:]))
    let change = Change(range: start..<start, text: "\(locator.newline)\(key): {}")
    try? apply([change], at: [key]) { PlainContent($0) == wanted }
  }

  /// Rewrites flow collections on changed lines in block style, if the line is too long or holds a
  /// top-level map of maps.
  package mutating func wrapLines(changedSince original: SourceFile) {
    guard original !== file else { return }
    let locator = locator
    let unchanged = Set(original.bytes.split { $0 == 0x0A || $0 == 0x0D })
    var changes: [Change] = []
    func visit(_ node: YAMLNode) {
      guard !locator.isFlow(node) else { return }
      for pair in node.pairs ?? [] {
        let (start, value) = (Int(pair.key.span.start), pair.value)
        guard locator.isFlow(value) else {
          visit(value)
          continue
        }
        let indent = locator.column(of: start)
        let line = locator.bytes[(start - indent)..<locator.lineEnd(from: start)]
        let isSection = indent == 0 && value.pairs?.contains { $0.value.pairs != nil } == true
        guard Int(value.span.end) <= line.endIndex, !unchanged.contains(line),
          !line.contains(where: "&*".utf8.contains), isSection || line.count > Self.width,
          let colon = locator.colon(after: pair.key), let text = block(value, indent: indent + 2)
        else { continue }
        // A comment after the collection stays on the line of its key.
        let end = locator.comment(after: Int(value.span.end))?.upperBound ?? Int(value.span.end)
        changes.append(
          Change(range: colon + 1..<end, text: locator.text(Int(value.span.end)..<end) + text))
      }
    }
    visit(root)
    applyLayout(changes)
  }

  /// Writes each comment above the key at its path or, if that key does not start a line, above the
  /// nearest ancestor that does.
  package mutating func add(comments: [(path: [String], text: String)]) {
    let locator = locator
    var texts: [Int: [String]] = [:]
    for (path, text) in comments {
      var (node, start): (YAMLNode, Int?) = (root, nil)
      for key in path {
        guard !locator.isFlow(node),
          let pair = node.pairs?.first(where: { $0.isNamed(key) }) ?? node.pair(anyCase: key)
        else { break }
        let offset = Int(pair.key.span.start)
        if locator.skippingBlanks(from: offset - locator.column(of: offset)) == offset {
          start = offset
        }
        node = pair.value
      }
      if let start { texts[start, default: []].append(text) }
    }
    applyLayout(
      texts.map { start, texts in
        let indent = locator.column(of: start)
        let margin = locator.newline + String(repeating: " ", count: indent)
        let lines = texts.flatMap { $0.wrapped(to: max(Self.width - indent - 2, 40)) }
        return Change(range: start..<start, text: lines.map { "# \($0)\(margin)" }.joined())
      })
  }

  mutating func applyLayout(_ changes: [Change]) {
    guard !changes.isEmpty else { return }
    let content = PlainContent(root)
    try? apply(changes, at: []) { PlainContent($0) == content }
  }

  /// Renders a flow collection in block style. Returns `nil` if it is empty or a list of scalars.
  private func block(_ node: YAMLNode, indent: Int) -> String? {
    let margin = locator.newline + String(repeating: " ", count: indent)
    if let items = node.items, items.contains(where: { $0.pairs != nil }) {
      return items.map { "\(margin)- \(file.text(of: $0.span))" }.joined()
    }
    guard let pairs = node.pairs, !pairs.isEmpty else { return nil }
    return pairs.map { pair in
      let (key, value) = (file.text(of: pair.key.span), file.text(of: pair.value.span))
      let isLong = indent + key.utf8.count + value.utf8.count + 2 > Self.width
      let wrapped = isLong ? block(pair.value, indent: indent + 2) : nil
      return "\(margin)\(key):\(wrapped ?? " \(value)")"
    }.joined()
  }
}
