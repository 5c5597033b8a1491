import DSDesignKit
import ReportModel
import Testing

@Suite struct OptionComparisonTests {
  /// A design whose merits are known without any analysis.
  private struct Design {
    /// A lock removes a serious defect at no measurable cost.
    var isLocked = true
    /// A second database isolates the two services, and is one more part to pay for and to operate.
    var isSplit = false
    var extra = ""

    var text: String {
      """
      dsdesign: 1
      system: Shop
      services: [shop, blog]
      stores: {db: {product: postgresql}\(isSplit ? ", db2: {product: postgresql}" : "")}
      data: {stock: {store: db, class: inventory}, posts: {store: \(isSplit ? "db2" : "db")}}
      operations:
        buy: {service: shop, rate: 5/s, reads: [stock], writes: [stock], guard: \(isLocked ? "row-lock" : "none")}
        read: {service: blog, rate: 50/s, reads: [posts]}
      \(extra)
      """
    }
  }

  private func analyze(_ text: String) throws -> AnalysisResult {
    try Session().analyze([SourceFile(name: "system.yaml", text: text)])
  }

  private func compare(_ texts: String...) throws -> ReportedOptions {
    let results = try texts.map(analyze)
    return try results[0].options(
      Array(results.dropFirst()), at: texts.indices.map { "\($0).yaml" }, evidence: .none
    ) { try Session().analyze($1) }
  }

  @Test func `moving read-only data to an identical store does not make it more durable`() throws {
    let texts = [false, true].map {
      Design(isSplit: $0, extra: "topology: {regions: {eu: {zones: [a, b]}}}").text
        .replacing("postgresql", with: "postgresql, replicas: [eu/a]")
    }
    let titles = try compare(texts[0], texts[1]).rows.map(\.title)
    #expect(titles.contains("Services that fail together"))
    #expect(!titles.contains { $0.hasPrefix("Data loss") })
  }

  @Test(arguments: [nil, "availability", "simplicity", "maintainability, availability"])
  func `a design wins only by dominance or by a priority that can be measured`(priorities: String?)
    throws
  {
    let extra = priorities.map { "priorities: [\($0)]" } ?? ""
    let designs = [false, true].flatMap { lock in
      [false, true].map { Design(isLocked: lock, isSplit: $0, extra: extra) }
    }
    func wins(_ one: Design, _ other: Design) -> Bool {
      if one.isSplit == other.isSplit { return one.isLocked && !other.isLocked }
      return priorities == (one.isSplit ? "availability" : "simplicity")
        && (one.isLocked || !other.isLocked)
    }
    let results = try designs.map { try analyze($0.text) }
    for (old, before) in zip(designs, results) {
      for (new, after) in zip(designs, results) {
        let expected: DesignComparison.Side? = wins(old, new) ? .old : wins(new, old) ? .new : nil
        #expect(try before.compare(with: after).preferred == expected, "\(old) against \(new)")
      }
    }
  }

  @Test func `a problem of all options is no disadvantage of any`() throws {
    let flawed = try compare(
      Design(isLocked: false).text, Design(isLocked: false, isSplit: true).text)
    let sound = try compare(Design().text, Design(isSplit: true).text)
    #expect(
      flawed.sharedProblems.flatMap(\.findings) == ["check-then-act-unguarded@operations.buy"])
    #expect(flawed.options.map(\.disadvantages) == sound.options.map(\.disadvantages))
    #expect(sound.sharedProblems.isEmpty && sound.options.allSatisfy { !$0.disadvantages.isEmpty })
  }

  @Test func `the author's reasons change no result`() throws {
    let (own, other) = (Design(isLocked: false).text, Design().text)
    let argued = try compare(
      own.replacing("Shop", with: "{name: Shop, rationale: [No lock-in]}"), other)
    #expect(argued.options.map(\.rationale) == [["No lock-in."], []])
    #expect(try argued.preferred == 1 && argued.verdict == compare(own, other).verdict)
  }

  @Test func `a renamed store is no reason to prefer a design`() throws {
    let options = try compare(Design().text, Design().text.replacing("db", with: "main"))
    #expect(options.preferred == nil && options.options.allSatisfy(\.disadvantages.isEmpty))
  }

  @Test(arguments: [
    ("when: after-commit", "when: before-commit", "A crash in `edit`"),
    ("ttl: 30m", "ttl: 5m", "Reloads by `cache`"),
    ("calls: [mail]", "calls: []", "Requests to `mail`"),
    ("calls: [mail]", "calls: []", "`mail` is down"),
  ])
  func `a difference has a row`(old: String, new: String, row: String) throws {
    let text = """
      dsdesign: 1
      system: Pages
      services: {mail: {external: true, read_only: true}}
      stores:
        db: {product: postgresql}
        bus: {product: sqs}
        cache: {product: memcached, role: cache, cache: {invalidation: ttl, ttl: 30m}}
      data: {page: {stores: [db, cache]}}
      operations:
        edit: {writes: [page], publishes: {Edited: {to: bus, via: dual-write, when: after-commit}}}
        view: {rate: 9/s, reads: [page], calls: [mail]}
      """
    #expect(try compare(text, text.replacing(old, with: new)).rows.map(\.title).contains(row))
    #expect(try compare(text, text).rows.count == 1)
  }
}
