import Testing

@testable import Analysis

/// Two systems that differ in one fact must get reports that differ only in its consequences.
@Suite struct PairTests {
  @Test(arguments: Pair.all)
  func `changing one fact changes only the conclusions that depend on it`(_ pair: Pair) throws {
    let pieces = pair.base.split(separator: pair.first, omittingEmptySubsequences: false)
    try #require(pieces.count == 2, "'\(pair.first)' occurs \(pieces.count - 1) times")
    let first = try analyze(pair.base, with: ProjectKnowledge.base)
    let second = try analyze(pieces.joined(separator: pair.second), with: ProjectKnowledge.base)
    #expect(Self.differences(first, second) == pair.differs)
  }

  @Test func `each pair covers a different fact`() {
    #expect(Set(Pair.all.map(\.fact)).count == Pair.all.count)
    #expect(Pair.all.count >= 30)
  }

  private static func differences(_ first: Analysis, _ second: Analysis) -> [String] {
    let (old, new) = (findings(first), findings(second))
    let (before, after) = (decisions(first), decisions(second))
    return old.subtracting(new).sorted().map { "- \($0)" }
      + new.subtracting(old).sorted().map { "+ \($0)" }
      + Set(before.keys).union(after.keys).sorted().compactMap { topic in
        let (old, new) = (before[topic] ?? "none", after[topic] ?? "none")
        return old == new ? nil : "~ \(topic): \(old) -> \(new)"
      }
  }

  private static func findings(_ analysis: Analysis) -> Set<String> {
    Set(analysis.findings.map { "\($0.rule.id) \($0.subject.name)" })
  }

  private static func decisions(_ analysis: Analysis) -> [String: String] {
    let pairs = analysis.approachChoices.compactMap { choice in
      choice.current.map {
        (
          "\(choice.topic.id) \(choice.subject.name)",
          $0.id + (choice.allows($0) ? "" : " (ruled out)")
        )
      }
    }
    return Dictionary(pairs) { first, _ in first }
  }
}
