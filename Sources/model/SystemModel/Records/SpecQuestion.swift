import YAMLDocument

/// An entry of `questions`, which was left unanswered when a draft was converted to a spec.
package struct SpecQuestion: Record {
  package var ask: Stated<String> = .missing("")
  package var keys: StatedList<String> = .init()

  package init() {}

  package static let schema = RecordSchema<SpecQuestion>("a question", main: "ask") {
    Field("ask", \.ask, "The question.", affects: [])
    Field(
      "keys", \.keys,
      "Paths that answer it, such as `operations.buy.writes`. Without them, it is open until it is deleted.",
      affects: [])
  }

  func isOpen(in root: YAMLNode) -> Bool {
    keys.isEmpty || !keys.values.allSatisfy { Self.isSet($0[...], in: root) }
  }

  /// Whether a dotted path has a value. Names can contain dots, so every key that is a prefix is
  /// tried.
  private static func isSet(_ path: Substring, in node: YAMLNode) -> Bool {
    (node.named ?? []).contains { pair in
      guard let key = pair.key.scalarText else { return false }
      return path == key
        ? !pair.value.isNull
        : path.hasPrefix(key + ".") && isSet(path.dropFirst(key.count + 1), in: pair.value)
    }
  }
}
