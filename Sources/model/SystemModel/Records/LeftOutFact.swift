import YAMLDocument

/// An entry of `left_out`, such as `cache.eviction: lru`.
package struct LeftOutFact: Sendable {
  package let text: String
  /// The keys before the colon. The first can be the name of an operation or a store.
  package let keys: [String]
  /// The requirements that it can affect; `nil` for all of them.
  private let kinds: Set<String>?

  private static let affected = VocabularyFile.inverted(VocabularyFile.root["affects"])

  init(_ text: String) {
    self.text = text
    keys = text.prefix { $0 != ":" }.split(separator: ".").map(String.init)
    let listed = keys.suffix(2).flatMap(VocabularyFile.words).compactMap { Self.affected[$0] }
      .joined()
    // One more requirement changes no result of the others.
    kinds =
      keys.contains("requirements")
      ? [] : listed.isEmpty ? nil : Set(listed.flatMap { YAMLValue.text($0).words })
  }

  package func canAffect(_ kind: RequirementKind) -> Bool { kinds?.contains(kind.rawValue) ?? true }
}

extension SystemDescription {
  package var leftOutFacts: [LeftOutFact] { leftOut.values.map(LeftOutFact.init) }
}
