import Diagnostics

extension YAMLEdit {
  /// A byte range and its replacement.
  struct Change {
    let range: Range<Int>
    let text: String
  }

  /// Finds the single range of text to replace in order to change a value.
  struct Locator {
    let bytes: [UInt8]
    let writesFlowStyle: Bool

    /// Returns `nil` if no single replacement can make the change.
    func change(_ node: YAMLNode, _ path: ArraySlice<String>, _ value: YAMLValue?) -> Change? {
      guard let key = path.first else { return nil }
      let rest = path.dropFirst()
      guard let pairs = node.pairs else {
        if let last = node.items?.last, Int(key) == node.items?.count, let value {
          let end =
            isFlow(node) ? range(of: last).upperBound : lineEnd(from: range(of: last).upperBound)
          let dash =
            newline + String(repeating: " ", count: column(of: Int(node.span.start))) + "- "
          return Change(range: end..<end, text: (isFlow(node) ? ", " : dash) + flow(value))
        }
        guard let item = node.node(at: [key]) else { return nil }
        guard rest.isEmpty else { return change(item, rest, value) }
        return value.map { Change(range: range(of: item), text: flow($0)) }
      }
      guard let pair = pairs.first(where: { $0.isNamed(key) }) else {
        return value.flatMap { insert(Self.nested(rest, $0), as: key, into: node) }
      }
      if rest.isEmpty, !contains(node, pair.key), !isAlias(node) {
        // Override the value that a merge key provides.
        return value.flatMap { insert($0, as: key, into: node) }
      }
      if rest.isEmpty {
        guard let value else { return removal(of: pair, from: node) }
        return replacement(of: pair, in: node, by: value)
      }
      if isEmpty(pair.value) {
        return value.flatMap { replacement(of: pair, in: node, by: Self.nested(rest, $0)) }
      }
      return change(pair.value, rest, value)
    }

    func swap(_ one: YAMLNode, _ other: YAMLNode) -> [Change] {
      let lines = [one, other].compactMap { item -> Range<Int>? in
        let own = range(of: item)
        let dash = skippingBlanks(from: own.lowerBound - column(of: own.lowerBound))
        return bytes[dash] == UInt8(ascii: "-") && skippingBlanks(from: dash + 1) == own.lowerBound
          ? withComments(dash..<own.upperBound) : nil
      }
      let ranges = lines.count == 2 ? lines : [one, other].map(range)
      return zip(ranges, ranges.reversed()).map { Change(range: $0, text: text($1)) }
    }

    private func flow(_ value: YAMLValue) -> String {
      YAMLText.flow(value, isJSON: YAMLText.isJSON(bytes))
    }

    private static func nested(_ path: ArraySlice<String>, _ value: YAMLValue) -> YAMLValue {
      path.reversed().reduce(value) { .map([.init($1, $0)]) }
    }

    /// Returns whether the text of `inner` lies within `outer`. The result is `false` for a value
    /// that comes from an alias or a merge key, because its text is elsewhere.
    private func contains(_ outer: YAMLNode, _ inner: YAMLNode) -> Bool {
      inner.span.start >= outer.span.start && inner.span.end <= outer.span.end
    }

    private func isAlias(_ node: YAMLNode) -> Bool {
      bytes[Int(node.span.start)...].first == UInt8(ascii: "*")
    }

    /// Whether the node is null or an empty map.
    private func isEmpty(_ node: YAMLNode) -> Bool {
      node.isNull || node.pairs?.isEmpty == true
    }

    func isFlow(_ node: YAMLNode) -> Bool {
      Int(node.span.start) < bytes.count && "{[".utf8.contains(bytes[Int(node.span.start)])
    }

    // MARK: Changes

    private func replacement(of pair: YAMLPair, in node: YAMLNode, by value: YAMLValue) -> Change? {
      guard let colon = colon(after: pair.key) else { return nil }
      let isWritten =
        pair.value.span.end > pair.value.span.start && Int(pair.value.span.start) > colon
      let start = isWritten ? Int(pair.value.span.start) : colon + 1
      let end = self.end(of: pair)
      guard case .map(let entries) = value, !entries.isEmpty, !isFlow(node), !writesFlowStyle else {
        // Unlike a block list, a value on its own line must be indented more than its key.
        let needsIndent = !isFlow(node) && column(of: start) <= column(of: Int(pair.key.span.start))
        let space = !isWritten ? " " : needsIndent ? "  " : ""
        return Change(
          range: start..<end, text: space + flow(value) + headerComment(in: start..<end))
      }
      if isWritten, pair.value.pairs != nil, !isFlow(pair.value) {
        let text = YAMLText.block(entries, indent: column(of: start), newline: newline)
        return Change(range: start..<end, text: text)
      }
      // A comment on the key's line stays on that line.
      let (indent, line) = (column(of: Int(pair.key.span.start)) + 2, lineEnd(from: colon))
      return Change(
        range: isWritten ? colon + 1..<end : line..<line,
        text: newline + String(repeating: " ", count: indent)
          + YAMLText.block(entries, indent: indent, newline: newline))
    }

    /// The comment after the `|` or `>` of a block scalar, with the blanks that precede it.
    private func headerComment(in value: Range<Int>) -> String {
      let header = bytes[value].prefix { $0 != 0x0A && $0 != 0x0D }
      guard let first = header.first, "|>".utf8.contains(first), header.contains(UInt8(ascii: "#"))
      else { return "" }
      return String(decoding: header.drop { !isBlank($0) }, as: UTF8.self)
    }

    private func insert(_ value: YAMLValue, as key: String, into node: YAMLNode) -> Change? {
      let own = (node.pairs ?? []).filter { contains(node, $0.key) }
      let entry = YAMLValue.Entry(key, value)
      let flowEntry = YAMLText.flow(entry, isJSON: YAMLText.isJSON(bytes))
      guard let last = own.max(by: { $0.key.span.start < $1.key.span.start }) else {
        guard isFlow(node) else { return nil }
        let offset = Int(node.span.start) + 1
        return Change(range: offset..<offset, text: flowEntry)
      }
      let end = self.end(of: last)
      if isFlow(node) { return Change(range: end..<end, text: ", " + flowEntry) }
      let indent = column(of: Int(last.key.span.start))
      let line = lineEnd(from: end)
      return Change(
        range: line..<line,
        text: newline + String(repeating: " ", count: indent)
          + (writesFlowStyle
            ? flowEntry : YAMLText.block([entry], indent: indent, newline: newline)))
    }

    private func removal(of pair: YAMLPair, from node: YAMLNode) -> Change? {
      var start = Int(pair.key.span.start)
      var end = self.end(of: pair)
      if isFlow(node) {
        let after = skippingBlanks(from: end)
        if after < bytes.count, bytes[after] == UInt8(ascii: ",") {
          return Change(range: start..<skippingBlanks(from: after + 1), text: "")
        }
        var before = start
        while before > 0, bytes[before - 1] <= 0x20 { before -= 1 }
        if before > 0, bytes[before - 1] == UInt8(ascii: ",") { start = before - 1 }
        return Change(range: start..<end, text: "")
      }
      // Remove the whole line, unless it has a comment.
      let line = lineEnd(from: end)
      let isAlone = skippingBlanks(from: end) >= line
      guard isAlone else { return Change(range: start..<end, text: "") }
      end = line
      if end < bytes.count {
        end += bytes[end] == 0x0D && bytes[(end + 1)...].first == 0x0A ? 2 : 1
      }
      // If the removed key follows a list entry's dash, move the next key up to take its place.
      let margin = start - column(of: start)
      if skippingBlanks(from: margin) < start {
        end = skippingBlanks(from: end)
      } else {
        start = margin
      }
      return Change(range: start..<end, text: "")
    }

    // MARK: Offsets

    /// The offset after a pair's value, or after its colon if it has no value.
    func end(of pair: YAMLPair) -> Int {
      let colon = colon(after: pair.key).map { $0 + 1 } ?? Int(pair.key.span.end)
      let value = range(of: pair.value)
      return value.isEmpty ? colon : max(colon, value.upperBound)
    }

    /// The text of a node, without trailing comments and blank lines.
    func range(of node: YAMLNode) -> Range<Int> {
      let start = Int(node.span.start)
      let last =
        isFlow(node) || isAlias(node)
        ? nil : node.pairs?.map(end).max() ?? node.items?.last.map { range(of: $0).upperBound }
      return start..<(last.flatMap { $0 > start ? $0 : nil } ?? Int(node.span.end))
    }

    func colon(after key: YAMLNode) -> Int? {
      let offset = skippingBlanks(from: Int(key.span.end))
      return offset < bytes.count && bytes[offset] == UInt8(ascii: ":") ? offset : nil
    }

    func skippingBlanks(from start: Int) -> Int {
      var offset = start
      while offset < bytes.count, isBlank(bytes[offset]) { offset += 1 }
      return offset
    }

    private func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }

    func lineEnd(from start: Int) -> Int {
      var offset = start
      while offset < bytes.count, bytes[offset] != 0x0A, bytes[offset] != 0x0D { offset += 1 }
      return offset
    }

    /// The number of bytes from the start of the line. For an indented key, this is its
    /// indentation.
    func column(of offset: Int) -> Int {
      var start = offset
      while start > 0, bytes[start - 1] != 0x0A, bytes[start - 1] != 0x0D { start -= 1 }
      return offset - start
    }

    /// The line ending of the first line.
    var newline: String {
      let first = lineEnd(from: 0)
      guard first + 1 < bytes.count, bytes[first] == 0x0D else { return "\n" }
      return bytes[first + 1] == 0x0A ? "\r\n" : "\r"
    }
  }
}
