import Diagnostics
import YAMLDocument

/// Turns edits into text replacements that leave the rest of the spec as it is, including comments.
///
/// The editor handles block and flow style, JSON, and the spec format's short forms. Callers parse
/// the edited text again, so a mishandled layout results in no fix rather than a wrong fix.
struct SpecEditor {
  private let bytes: [UInt8]
  private let root: YAMLNode
  private let isJSON: Bool

  /// - Parameter root: The parsed content of `file`.
  init?(_ file: SourceFile, root: YAMLNode?) {
    guard let root, let first = root.pairs?.first else { return nil }
    bytes = file.bytes
    self.root = root
    isJSON =
      bytes[Int(first.key.span.start)] == UInt8(ascii: "\"")
      && bytes[Int(root.span.start)] == UInt8(ascii: "{")
  }

  /// Whether this file declares the operation, store or other entry that the edit changes.
  func declaresSubject(of edit: SpecEdit) -> Bool {
    guard case .key(let section) = edit.components[0], case .key(let name) = edit.components[1],
      let node = root.pairs.flatMap({ pair(named: section, in: $0) })?.value
    else { return false }
    return node[name] != nil || (node.items ?? []).contains { $0.scalarText == name }
  }

  /// Returns the replacements for an edit, or `nil` if the value comes from an alias or a merge
  /// key, or is written in an unsupported form.
  func replacements(for edit: SpecEdit) -> [TextReplacement]? {
    replacements(edit.change, at: edit.components[...], in: root, of: nil)
  }

  /// For each section, the key that is implied if an entry is written as a single value. For
  /// example, `Placed: bus` under `publishes` means `Placed: {to: bus}`.
  private static let shortForms = [
    "publishes": "to", "consumes": "from", "stores": "product", "steps": "do",
  ]

  /// - Parameter mainKey: The key that a scalar stands for at this node.
  private func replacements(
    _ change: SpecEdit.Change, at path: ArraySlice<SpecEdit.Component>, in node: YAMLNode,
    of mainKey: String?, section: String? = nil
  ) -> [TextReplacement]? {
    guard bytes.dropFirst(Int(node.span.start)).first != UInt8(ascii: "*") else { return nil }
    let entryKey = section.flatMap { Self.shortForms[$0] }
    switch path.first {
    case nil:
      guard case .swap(let first, let second) = change, let items = node.items,
        items.indices.contains(max(first, second))
      else { return nil }
      let (one, other) = (extent(items[first]), extent(items[second]))
      return [
        TextReplacement(span: one, text: text(other)),
        TextReplacement(span: other, text: text(one)),
      ]
    case .entry(let position, _)?:
      guard let items = node.items, items.indices.contains(position) else { return nil }
      return replacements(change, at: path.dropFirst(), in: items[position], of: entryKey)
    case .key(let key)?:
      guard let pairs = node.pairs else {
        return expand(node, mainKey: mainKey, key: key, rest: path.dropFirst(), change: change)
      }
      guard let pair = self.pair(named: key, in: pairs) else {
        guard case .set(let value) = change else { return change == .remove ? [] : nil }
        return insertion(of: entry(key, path.dropFirst(), value), into: node).map { [$0] }
      }
      guard pair.key.span.start >= node.span.start, pair.key.span.end <= node.span.end else {
        return nil
      }
      if path.count == 1, case .set(let value) = change {
        return [replacement(of: pair.value, by: scalar(value))]
      }
      if path.count == 1, change == .remove { return [removal(of: pair, from: node)] }
      return replacements(
        change, at: path.dropFirst(), in: pair.value, of: key == "polls" ? "data" : entryKey,
        section: key)
    }
  }

  /// Returns the pair with the given key. The spec format also accepts capitalized keys.
  private func pair(named key: String, in pairs: [YAMLPair]) -> YAMLPair? {
    pairs.first { $0.isNamed(key) } ?? pairs.first { $0.key.scalarText?.lowercased() == key }
  }

  /// Rewrites a short form as a map that has the key.
  private func expand(
    _ node: YAMLNode, mainKey: String?, key: String, rest: ArraySlice<SpecEdit.Component>,
    change: SpecEdit.Change
  ) -> [TextReplacement]? {
    guard case .set(let value) = change else { return change == .remove ? [] : nil }
    let added = entry(key, rest, value)
    if node.isNull { return [replacement(of: node, by: "{\(added)}")] }
    if let mainKey, node.scalarText != nil {
      return [replacement(of: node, by: "{\(quoted(mainKey)): \(text(node.span)), \(added)}")]
    }
    // Otherwise, the node should be a single name or a list of names.
    let names = (node.items ?? [node]).map(\.scalarText)
    guard !names.contains(nil), node.items == nil || isFlow(node) else { return nil }
    let others = names.compactMap(\.self).map { $0 == key ? added : "\(quoted($0)): {}" }
    let entries = others + (names.contains(key) ? [] : [added])
    return [replacement(of: node, by: "{\(entries.joined(separator: ", "))}")]
  }

  private func entry(_ key: String, _ rest: ArraySlice<SpecEdit.Component>, _ value: String)
    -> String
  {
    guard case .key(let next)? = rest.first else { return "\(quoted(key)): \(scalar(value))" }
    return "\(quoted(key)): {\(entry(next, rest.dropFirst(), value))}"
  }

  private func scalar(_ value: String) -> String {
    value == "true" || value == "false" || Int(value) != nil ? value : quoted(value)
  }

  private func quoted(_ text: String) -> String {
    let isPlain =
      text.first.map { $0.isLetter || $0.isNumber } == true
      && text.allSatisfy { $0.isLetter || $0.isNumber || "-_.".contains($0) }
    if isPlain, !isJSON { return text }
    let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
    return "\"\(escaped.replacing("\n", with: "\\n"))\""
  }

  private func replacement(of node: YAMLNode, by text: String) -> TextReplacement {
    TextReplacement(span: extent(node), text: node.span.start == node.span.end ? " " + text : text)
  }

  private func insertion(of entry: String, into node: YAMLNode) -> TextReplacement? {
    let own = (node.pairs ?? []).filter { $0.key.span.start >= node.span.start }
    guard let last = own.max(by: { $0.key.span < $1.key.span }) else {
      let start = Int(node.span.start) + 1
      return isFlow(node)
        ? TextReplacement(span: SourceSpan(start: start, end: start), text: entry) : nil
    }
    var position = end(of: last)
    if isFlow(node) {
      return TextReplacement(span: SourceSpan(start: position, end: position), text: ", " + entry)
    }
    position = lineEnd(from: position)
    let key = Int(last.key.span.start)
    let indent = String(repeating: " ", count: key - lineStart(of: key))
    let newline = bytes.contains(UInt8(ascii: "\r")) ? "\r\n" : "\n"
    return TextReplacement(
      span: SourceSpan(start: position, end: position), text: newline + indent + entry)
  }

  /// Removes the pair up to the next key, or from the end of the previous pair.
  private func removal(of pair: YAMLPair, from node: YAMLNode) -> TextReplacement {
    let pairs = node.pairs ?? []
    var (start, end) = (Int(pair.key.span.start), self.end(of: pair))
    if let previous = pairs.last(where: { $0.key.span < pair.key.span }) {
      start = isFlow(node) ? self.end(of: previous) : lineEnd(from: self.end(of: previous))
      if !isFlow(node) { end = lineEnd(from: end) }
    } else if let next = pairs.first(where: { $0.key.span > pair.key.span }) {
      end = Int(next.key.span.start)
    }
    return TextReplacement(span: SourceSpan(start: start, end: end), text: "")
  }

  // MARK: Positions

  private func range(_ span: SourceSpan) -> Range<Int> { Int(span.start)..<Int(span.end) }

  private func text(_ span: SourceSpan) -> String {
    String(decoding: bytes[range(span)], as: UTF8.self)
  }

  private func isFlow(_ node: YAMLNode) -> Bool {
    [UInt8(ascii: "{"), UInt8(ascii: "[")].contains(bytes.dropFirst(Int(node.span.start)).first)
  }

  /// Returns the span of a node up to its last value, without trailing comments and blank lines.
  private func extent(_ node: YAMLNode) -> SourceSpan {
    guard !isFlow(node), bytes.dropFirst(Int(node.span.start)).first != UInt8(ascii: "*") else {
      return node.span
    }
    let end =
      node.pairs?.map(self.end).max() ?? node.items?.last.map { Int(extent($0).end) }
      ?? Int(node.span.end)
    return SourceSpan(start: Int(node.span.start), end: max(end, Int(node.span.start)))
  }

  private func end(of pair: YAMLPair) -> Int {
    max(Int(extent(pair.value).end), Int(pair.key.span.end))
  }

  private func isBreak(_ byte: UInt8) -> Bool {
    byte == UInt8(ascii: "\n") || byte == UInt8(ascii: "\r")
  }

  private func lineStart(of position: Int) -> Int {
    bytes[..<position].lastIndex(where: isBreak).map { $0 + 1 } ?? 0
  }

  private func lineEnd(from position: Int) -> Int {
    bytes[position...].firstIndex(where: isBreak) ?? bytes.count
  }
}
