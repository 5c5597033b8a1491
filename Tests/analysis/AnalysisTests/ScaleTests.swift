import TestScale
import Testing

@testable import Analysis

/// Large systems are analyzed in parallel chunks, which must not affect the results.
@Suite struct ScaleTests {
  /// Independent operations, each with its own data and store.
  static func system(_ range: Range<Int>) -> String {
    let kinds = ["order", "inventory", "cart", "telemetry", "content", "money", "messages"]
    let backoffs = ["none", "exponential", "constant"]
    var (operations, data, stores) = ("operations:\n", "data:\n", "stores:\n")
    for index in range {
      let replicas = index % 4 == 0 ? "[r/a]" : "[r/a, r/b]"
      operations += """
          o\(index): {reads: [d\(index)], writes: [d\(index)], guard: none, \
        idempotent: \(index % 2 == 0), \
        retries: {attempts: \(1 + index % 11), backoff: \(backoffs[index % 3])}}

        """
      data += "  d\(index): {store: s\(index), class: \(kinds[index % 7])}\n"
      stores += """
          s\(index): {product: postgresql, replicas: \(replicas), \
        failover: {mode: automatic, timeout: 30s, fencing: \(index % 5 == 0 ? "none" : "stonith")}}

        """
    }
    return "topology: {regions: {r: {zones: [a, b]}}}\n" + operations + data + stores
  }

  /// All conclusions about individual subjects, in report order.
  static func conclusions(_ analysis: Analysis) -> [String] {
    analysis.findings.filter { $0.subject.kind != .system }.map {
      "\($0.rule.id) \($0.subject.name): \($0.message.text)"
    }
      + analysis.approachChoices.map {
        "\($0.topic.id) \($0.subject.name): \($0.current?.id ?? "") \($0.simplest?.id ?? "")"
      }
      + analysis.operations.map { "\($0.subject.name): \($0.needs.consistency) \($0.missing)" }
  }

  static let size = scaled(600, quick: 132)

  static let whole = SharedFixture {
    try analyze(system(0..<size), with: ProjectKnowledge.base)
  }

  @Test func `a system gets the same conclusions as its two halves`() throws {
    let whole = Self.conclusions(try Self.whole.get())
    let halves = try [0..<Self.size / 2, Self.size / 2..<Self.size].flatMap {
      Self.conclusions(try analyze(Self.system($0), with: ProjectKnowledge.base))
    }
    #expect(whole.count > 3 * Self.size)
    #expect(whole.sorted() == halves.sorted())
  }

  @Test func `parts too small to run in parallel get the same conclusions`() throws {
    let whole = Set(Self.conclusions(try Self.whole.get()))
    for start in stride(from: 0, to: Self.size, by: 97) {
      let part = Self.conclusions(
        try analyze(Self.system(start..<start + 3), with: ProjectKnowledge.base))
      #expect(!part.isEmpty && whole.isSuperset(of: part))
    }
  }

  @Test func `repeating an analysis gives the same results in the same order`() throws {
    let again = try analyze(Self.system(0..<Self.size), with: ProjectKnowledge.base)
    #expect(Self.conclusions(try Self.whole.get()) == Self.conclusions(again))
    #expect(try Self.whole.get().questions.map(\.asks) == again.questions.map(\.asks))
  }

  @Test func `a premise names at most 100 entries of a list`() {
    func text(_ count: Int) -> String {
      FactPremise(
        path: "writers", value: .list((1...count).map { .string("o\($0)") }), origin: .computed
      ).valueText
    }
    #expect(text(100).hasSuffix("o99 and o100"))
    #expect(text(250).hasSuffix("o99, o100 and 150 more"))
  }

  /// A data race here crashes only a few runs, unless the test runs under ThreadSanitizer.
  @Test func `stores that depend on each other can be configured in parallel`() throws {
    let stores = (0..<30).map {
      "s\($0): {product: etcd, replicas: [r/a, r/b, r/c], depends_on: [s\(($0 + 1) % 30), lone]}"
    }
    let analysis = try analyze(
      """
      topology: {regions: {r: [a, b, c]}}
      stores: {\(stores.joined(separator: ", ")), lone: {product: etcd, replicas: [r/a]}}
      """, with: ProjectKnowledge.base)
    for _ in 0..<scaled(200, quick: 5) {
      let facts = Analyzer(knowledge: ProjectKnowledge.base).guarantees(
        of: analysis.description, in: analysis.facts.file)
      #expect(facts.graph.stores[0].record["single_site_dependencies"] == .list([.string("lone")]))
    }
  }
}
