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

    /// Returns `nil` if no single replacement can make the change.
    func change(_ node: YAMLNode, _ path: ArraySlice<String>, _ value: YAMLValue?) -> Change? {
      guard let key = path.first else { return nil }
      let rest = path.dropFirst()
      guard let pairs = node.pairs else { return nil }
      guard let pair = pairs.first(where: { $0.isNamed(key) }) else {
        return value.flatMap { insert(Self.nested(rest, $0), as: key, into: node) }
      }
      guard contains(node, pair.key) else { return nil }
      if rest.isEmpty {
        guard let value else { return removal(of: pair, from: node) }
        return replacement(of: pair, in: node, by: value)
      }
      if isEmpty(pair.value) {
        return value.flatMap { replacement(of: pair, in: node, by: Self.nested(rest, $0)) }
      }
      guard contains(node, pair.value) else { return nil }
      return change(pair.value, rest, value)
    }

    private static func nested(_ path: ArraySlice<String>, _ value: YAMLValue) -> YAMLValue {
      path.reversed().reduce(value) { .map([.init($1, $0)]) }
    }

    /// Returns whether the text of `inner` lies within `outer`. The result is `false` for a value
    /// that comes from an alias or a merge key, because its text is elsewhere.
    private func contains(_ outer: YAMLNode, _ inner: YAMLNode) -> Bool {
      inner.span.start >= outer.span.start && inner.span.end <= outer.span.end
        && bytes[Int(inner.span.start)...].first != UInt8(ascii: "*")
    }

    /// Whether the node is null or an empty map.
    private func isEmpty(_ node: YAMLNode) -> Bool {
      node.isNull || node.pairs?.isEmpty == true
    }

    private func isFlow(_ node: YAMLNode) -> Bool {
      Int(node.span.start) < bytes.count && bytes[Int(node.span.start)] == UInt8(ascii: "{")
    }

    // MARK: Changes

    private func replacement(of pair: YAMLPair, in node: YAMLNode, by value: YAMLValue) -> Change? {
      guard let colon = colon(after: pair.key) else { return nil }
      let isWritten =
        pair.value.span.end > pair.value.span.start && Int(pair.value.span.start) > colon
      let start = isWritten ? Int(pair.value.span.start) : colon + 1
      let end = isWritten ? Int(pair.value.span.end) : colon + 1
      if isFlow(node) {
        let text = YAMLText.flow(value, isJSON: YAMLText.isJSON(bytes))
        return Change(range: start..<end, text: (isWritten ? "" : " ") + text)
      }
      switch value {
      case .text:
        return Change(range: start..<end, text: (isWritten ? "" : " ") + YAMLText.flow(value))
      case .map(let entries) where entries.isEmpty:
        return Change(range: start..<end, text: (isWritten ? "" : " ") + "{}")
      case .map(let entries):
        if isWritten, pair.value.pairs != nil, !isFlow(pair.value) {
          let indent = column(of: start)
          return Change(
            range: start..<end, text: YAMLText.block(entries, indent: indent, newline: newline))
        }
        // A comment on the key's line stays on that line.
        let indent = column(of: Int(pair.key.span.start)) + 2
        let text =
          newline + String(repeating: " ", count: indent)
          + YAMLText.block(entries, indent: indent, newline: newline)
        if !isWritten {
          let line = lineEnd(from: colon)
          return Change(range: line..<line, text: text)
        }
        return Change(range: colon + 1..<end, text: text)
      }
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
          + YAMLText.block([entry], indent: indent, newline: newline))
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
        while before > 0, isBlank(bytes[before - 1]) { before -= 1 }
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
      while start > 0, isBlank(bytes[start - 1]) { start -= 1 }
      return Change(range: start..<end, text: "")
    }

    // MARK: Offsets

    /// The offset after a pair's value, or after its colon if it has no value.
    private func end(of pair: YAMLPair) -> Int {
      let colon = colon(after: pair.key).map { $0 + 1 } ?? Int(pair.key.span.end)
      if let inner = pair.value.pairs, !isFlow(pair.value), let last = inner.last,
        contains(pair.value, last.key)
      {
        return max(colon, end(of: last))
      }
      let isWritten = pair.value.span.end > pair.value.span.start
      return isWritten ? max(colon, Int(pair.value.span.end)) : colon
    }

    private func colon(after key: YAMLNode) -> Int? {
      let offset = skippingBlanks(from: Int(key.span.end))
      return offset < bytes.count && bytes[offset] == UInt8(ascii: ":") ? offset : nil
    }

    private func skippingBlanks(from start: Int) -> Int {
      var offset = start
      while offset < bytes.count, isBlank(bytes[offset]) { offset += 1 }
      return offset
    }

    private func isBlank(_ byte: UInt8) -> Bool { byte == 0x20 || byte == 0x09 }

    private func lineEnd(from start: Int) -> Int {
      var offset = start
      while offset < bytes.count, bytes[offset] != 0x0A, bytes[offset] != 0x0D { offset += 1 }
      return offset
    }

    /// The number of bytes from the start of the line. For an indented key, this is its
    /// indentation.
    private func column(of offset: Int) -> Int {
      var start = offset
      while start > 0, bytes[start - 1] != 0x0A, bytes[start - 1] != 0x0D { start -= 1 }
      return offset - start
    }

    /// The line ending of the first line.
    private var newline: String {
      let first = lineEnd(from: 0)
      guard first + 1 < bytes.count, bytes[first] == 0x0D else { return "\n" }
      return bytes[first + 1] == 0x0A ? "\r\n" : "\r"
    }
  }
}
