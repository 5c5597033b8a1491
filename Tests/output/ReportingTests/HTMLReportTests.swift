import TestScale
import Testing

@testable import ReportBuilder
@testable import Markup
@testable import DesignReview
@testable import HTMLPages

@Suite struct HTMLReportTests {
  private static func text(_ name: String) throws -> String {
    String(decoding: try Sample.file("templates/report/\(name)").bytes, as: UTF8.self)
  }

  private static func renderer(_ report: Report, isFull: Bool = true) throws -> HTMLReport {
    try HTMLReport(
      report.result(isFull ? .full : .short),
      files: .init(
        page: try text("page.mustache"), style: try text("page.css"), script: try text("page.js")))
  }

  static func page(_ report: Report) throws -> String {
    try renderer(report).analysis(Sample.template("analysis"))
  }

  static func review(_ report: Report, isFull: Bool = true) throws -> String {
    try renderer(report, isFull: isFull).review(
      template: Sample.file("templates/report/review.mustache"),
      partials: Sample.partials())
  }

  @Test func `the topology's description counts no group without a zone`() throws {
    let page = try Self.review(Sample.starter("order-platform"))
    #expect(page.contains("no zone specified") && page.contains("eu-west with 3 zones"))
  }

  @Test(arguments: Sample.starters)
  func `a page is well formed and has landmarks and named charts`(
    _ starter: String
  ) throws {
    for page in try [Rendered.page(starter), Rendered.reviewPage(starter)] { try expectWhole(page) }
  }

  private func expectWhole(_ page: String) throws {
    expectWellFormed(page)
    for landmark in ["<header>", "<nav aria-label=\"Contents\">", "<main ", "<h1 ", "lang=\"en\""] {
      #expect(page.components(of: landmark) == 1, "\(landmark)")
    }
    let ids = page.matches(of: #/ id="([^"]*)"/#).map { String($0.output.1) }
    #expect(Set(ids).count == ids.count)
    let targets = page.matches(of: #/ (?:href="#|aria-labelledby="|aria-describedby=")([^"]*)"/#)
    #expect(Set(targets.map { String($0.output.1) }).subtracting(ids).isEmpty)
    let drawings = page.components(of: "role=\"img\"")
    #expect(drawings >= 2)
    #expect(page.matches(of: #/<title id="[^"]+">[^<]+<\/title>/#).count == drawings)
    #expect(page.matches(of: #/<desc id="[^"]+">[^<]+<\/desc>/#).count == drawings)
    #expect(!page.unicodeScalars.contains { (0xE000...0xE00F).contains($0.value) })
  }

  @Test(arguments: Sample.starters)
  func `a page loads no resources and its policy blocks them`(_ starter: String) throws {
    let page = try Rendered.page(starter)
    #expect(!page.contains(#/ (src|srcset|poster|action|on[a-z]+|style)=/#))
    #expect(
      page.components(of: "<link") == 1 && page.contains("<link rel=\"icon\" href=\"data:,\">"))
    #expect(!page.contains("@import") && !page.contains("url("))
    let policy = try #require(
      page.firstMatch(of: #/http-equiv="Content-Security-Policy" content="([^"]*)"/#)
    ).output.1
    #expect(policy.contains("default-src") && !policy.contains("http"))
    #expect(!policy.contains("unsafe"))
    #expect(policy.matches(of: #/sha256-[A-Za-z0-9+\/]{43}=/#).count == 2)
  }

  @Test(arguments: Sample.starters)
  func `a page has the headings and the rows of the Markdown document`(_ starter: String) throws {
    let report = try Sample.starter(starter)
    let page = try Rendered.page(starter)
    let document = BlockReader.read(try Rendered.markdown(starter))
    let headings = document.blocks.compactMap { block in
      if case .heading(_, let text) = block { HTMLText.escape(text.plain) } else { nil }
    }
    let found = page.matches(of: #/<h([1-6]) id="[^"]+">(.*)<\/h\1>/#).map {
      String($0.output.2).replacing(#/<[^>]*>/#, with: "")
    }
    #expect(found[0] == HTMLText.escape(report.analysis.description.system.value.name.value))
    #expect(found[1...] == headings[1...] + ["References"])
    let rows = document.blocks.reduce(0) { sum, block in
      if case .table(_, let rows) = block { sum + rows.count } else { sum }
    }
    let figures = page.matches(of: #/(?s)<figure.*?<\/figure>|class="overview".*?<\/table>/#).map {
      String($0.output)
    }
    let own = figures.reduce(0) { $0 + $1.components(of: "<tr") }
    let tables = document.blocks.count { if case .table = $0 { true } else { false } }
    #expect(page.components(of: "<tr") - own == rows + tables)
    #expect(page.components(of: "<li id=\"note-") == document.notes.count)
  }

  @Test func `a review page has the headings, the map and the Mermaid source`() throws {
    let page = try Rendered.reviewPage("order-platform")
    let document = BlockReader.read(try Rendered.fullReview("order-platform"))
    let headings = document.blocks.compactMap { block in
      if case .heading(_, let text) = block { HTMLText.escape(text.plain) } else { nil }
    }
    let found = page.matches(of: #/<h([1-6]) id="[^"]+">(.*)<\/h\1>/#).map {
      String($0.output.2).replacing(#/<[^>]*>/#, with: "")
    }
    #expect(found == headings)
    #expect(page.components(of: "<title>Design review: Order platform</title>") == 1)
    #expect(page.contains("figure-topology-title"))
    #expect(page.components(of: "<pre tabindex=\"0\" aria-label=\"Code: mermaid\">") == 2)
    #expect(page.contains(" class=\"heat paused\">"))
    #expect(page.contains(#/<h3 id="[^"]+">[0-9]\. .*<\/h3>\n<p><span class="badge critical">/#))
  }

  @Test func `text from the spec is escaped everywhere`() throws {
    let attack = #"x</script></style><img src=x onerror=a()>"' &amp; `y` | **b** \u202E ]]>"#
    let name = #"a"><svg onload=a()>'&"#
    let yaml = """
      dsdesign: 1
      system: {name: \(quoted(attack)), summary: \(quoted(attack))}
      topology:
        regions: {\(quoted(name)): {zones: [\(quoted("z" + name)), b]}, other: {}}
      services: {\(quoted("s" + name)): {runs_in: [\(quoted(name + "/z" + name))]}}
      stores:
        \(quoted("d" + name)):
          product: postgresql
          replicas: [\(quoted(name + "/z" + name)), \(quoted(name + "/b"))]
      data:
        \(quoted("t" + name)):
          store: \(quoted("d" + name))
          class: inventory
          invariants: [non-negative]
      operations:
        \(quoted("o" + name)):
          reads: [\(quoted("t" + name))]
          reads_from: follower
          requirements: {latency: {p99: 1ms}, staleness: 1s}
        \(quoted("p" + name)):
          writes: [\(quoted("t" + name))]
          requirements: {data_loss: none}
      """
    let page = try Self.page(Sample.report(yaml, name: "a\"><b>.yaml"))
    expectWellFormed(page)
    #expect(page.contains("a&quot;&gt;&lt;svg onload"))
    #expect(page.components(of: "<script") == 1 && page.components(of: "</style") == 1)
    #expect(!page.contains(#/<[^>"]*(?:"[^"]*"[^>"]*)* on[a-z]+=/#))
    #expect(!page.contains("<img") && !page.contains("\u{202E}"))
    #expect(!page.contains("<strong>b</strong>"))
  }

  private func quoted(_ text: String) -> String {
    "\"" + text.replacing("\"", with: #"\""#) + "\""
  }

  @Test func `findings are tagged with their severity and affected operations`() throws {
    let page = try Rendered.page("order-platform")
    let options = page.matches(of: #/<option value="([0-9]+)">([^<]*)</#).map(\.output)
    #expect(options.count == 5)
    let names = Dictionary(
      options.map { (String($0.1), String($0.2)) }, uniquingKeysWith: { first, _ in first })
    func concerned(_ rule: String) throws -> [String] {
      let pattern = try Regex(
        #"<details class="finding ([a-z]+)" aria-labelledby="[^"]*" data-severity="([a-z]+)" data-operations="([0-9 ]*)" open="">\n[^\n]*\n[^\n]*\#(rule)"#
      )
      let match = try #require(page.firstMatch(of: pattern), "\(rule)")
      #expect(match.output[1].substring == match.output[2].substring)
      return match.output[3].substring?.split(separator: " ").compactMap { names[String($0)] } ?? []
    }
    #expect(try concerned("event-beside-the-write") == ["place-order"])
    #expect(try concerned("one-replica-acknowledges") == ["add-to-cart"])
    #expect(
      try concerned("unfenced-automatic-failover")
        == ["place-order", "ship-order", "return-goods", "view-orders"])
    #expect(page.components(of: "<form class=\"filter\" hidden=\"\"") == 1)
  }

  @Test func `each cell of the failure table has a class that matches its text`() throws {
    let page = try Rendered.reviewPage("order-platform")
    for (style, words) in [
      ("good", "up|recovers"), ("paused", "down for|paused"),
    ] {
      let cells = page.matches(of: try Regex("class=\"heat \(style)\">(.*?)</td>"))
      #expect(!cells.isEmpty, "\(style)")
      let pattern = try Regex(words)
      #expect(
        cells.allSatisfy { $0.output[1].substring?.contains(pattern) == true }, "\(style)")
    }
  }

  @Test(.enabled(if: runsFullTests, "runs in make test-all"))
  func `page size is bounded for a very large spec`() throws {
    let names = (0..<400).map { "op-\($0)" }
    let regions = (0..<30).map { "r\($0): {zones: [a, b, c]}" }.joined(separator: ", ")
    let stores = (0..<60).map { "  s\($0): {product: postgresql, replicas: [r0/a, r1/b]}" }
    let yaml = """
      dsdesign: 1
      system: {name: Many}
      topology: {regions: {\(regions)}}
      stores:
      \(stores.joined(separator: "\n"))
      data: {stock: {store: s0, class: inventory, invariants: [non-negative]}}
      operations:
      \(names.map { "  \($0): {writes: [stock], retries: {attempts: 5, backoff: none}}" }.joined(separator: "\n"))
      """
    let page = try Self.page(Sample.report(yaml))
    expectWellFormed(page)
    #expect(page.utf8.count < 1_000_000)
    #expect(page.contains("22 more regions omitted."))
    #expect(page.contains("and 52 more"))
    #expect(page.components(of: "<option value=\"4") == 1)
  }

  @Test func `a spec without locations has no map`() throws {
    let page = try Self.page(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Small}
        stores: {db: {product: postgresql}}
        data: {a: {store: db}}
        operations: {b: {writes: [a]}}
        """))
    expectWellFormed(page)
    #expect(!page.contains("figure-topology"))
  }
}

/// Checks that elements are properly nested and that no attribute is duplicated.
func expectWellFormed(
  _ markup: String, sourceLocation: Testing.SourceLocation = #_sourceLocation
) {
  let void: Set<Substring> = ["meta", "link", "input", "hr", "br", "img"]
  var open: [Substring] = []
  // The contents of scripts and styles are not markup.
  let markup = markup.replacing(#/(?s)<(script|style)>.*?<\/\1>/#, with: "")
  let tags = markup.matches(
    of: #/<(\/?)([a-zA-Z][a-zA-Z0-9]*)((?: [a-zA-Z][a-zA-Z0-9:-]*(?:="[^"<>]*")?)*)>/#)
  let attribute = #/ ([a-zA-Z][a-zA-Z0-9:-]*)(?:="[^"]*")?/#
  for tag in tags {
    let (_, slash, name, attributes) = tag.output
    if slash == "/" {
      guard open.popLast() == name else {
        Issue.record("</\(name)> closes nothing", sourceLocation: sourceLocation)
        return
      }
    } else if !void.contains(name) {
      open.append(name)
    }
    let keys = attributes.matches(of: attribute).map(\.output.1)
    #expect(Set(keys).count == keys.count, "\(tag.output.0)", sourceLocation: sourceLocation)
  }
  #expect(open.isEmpty, "\(open) open at the end", sourceLocation: sourceLocation)
  // Every `<` must belong to one of the matched tags.
  let brackets = markup.count { $0 == "<" } - (markup.contains("<!doctype html>") ? 1 : 0)
  #expect(brackets == tags.count, sourceLocation: sourceLocation)
}
