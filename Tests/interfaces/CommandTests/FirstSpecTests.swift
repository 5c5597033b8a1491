import Foundation
import Testing

/// The path from a first attempt to a report.
@Suite struct FirstSpecTests {
  private static let draft = """
    name: Lockers
    operations:
      - {name: reserve_locker, type: write, consistency: high}
      - {name: list_lockers, type: read, latency_ms: 300}
    requirements: {availability: 99.9, compliance: [gdpr]}
    topology: {regions: [eu-west-1, eu-central-1]}

    """

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func run(_ arguments: String...) throws -> Tool.Outcome {
    try Tool.run(arguments, in: folder.url)
  }

  private func text(_ name: String) throws -> String {
    try String(contentsOf: folder.url.appending(path: name), encoding: .utf8)
  }

  private func isIncomplete(_ spec: String) throws -> Bool {
    try Tool.run("analyze", "-", input: spec).output.contains(": incomplete.**")
  }

  @Test(arguments: ["analyze", "validate"])
  func `a draft gets one screen with the command that saves it`(command: String) throws {
    _ = try folder.file("my draft.yaml", Self.draft)
    let outcome = try run(command, "my draft.yaml")
    let rows = outcome.errors.split(separator: "\n", omittingEmptySubsequences: false)
    #expect(outcome.code == 2 && rows.map { max(1, ($0.count + 79) / 80) }.reduce(0, +) <= 24)
    #expect(outcome.errors.contains("dsdesign init --from 'my draft.yaml' -o system.yaml"))
  }

  @Test func `a rewritten draft is incomplete until its questions are answered`() throws {
    let spec = try Tool.run("init", "--from", "-", input: Self.draft).output
    #expect(try isIncomplete(spec))
    let answered = spec.replacing("#? ", with: "")
    let report = try Tool.run("analyze", "-", input: answered).output
    #expect(try Tool.run("analyze", "-", input: spec).output.contains("open question"))
    #expect(
      !report.contains("open question") && report.contains("leaves out these facts"), "\(report)")
  }

  @Test func `a draft from another editor gives the same spec, with its comments`() throws {
    let text = "# For the station\n" + Self.draft
    let specs = try [text, "\u{FEFF}" + text.replacing("\n", with: "\r\n")].map {
      try Tool.run("init", "--from", "-", input: $0).output
    }
    #expect(specs[0] == specs[1] && specs[0].contains("For the station"))
  }

  @Test func `a draft above the limit is refused by name`() throws {
    let large = Self.draft + String(repeating: "# a comment\n", count: 10_000)
    let outcome = try Tool.run("init", "--from", "-", input: large)
    #expect(outcome.code == 2 && outcome.errors.contains("at most 100 kB"))
  }

  @Test func `on a terminal, init asks what a draft leaves open`() throws {
    _ = try folder.file("draft.yaml", Self.draft)
    let terminal = try PseudoTerminal(
      ["init", "--from", "draft.yaml", "-o", "system.yaml"], in: folder.url)
    for (prompt, answer) in [
      ("[writes locker]: ", "bookings"), ("[reads bookings]: ", ""), ("[linearizable]: ", "very"),
      ("[linearizable]: ", "causal"), ("[p99]: ", "95"),
    ] {
      try terminal.expect(prompt)
      terminal.send(answer + "\n")
    }
    #expect(try terminal.end() == 0)
    let spec = try text("system.yaml")
    for part in ["reads: [bookings]", "causal", "p95: 300ms", "gdpr"] {
      #expect(spec.contains(part))
    }
    #expect(!spec.contains("questions:"))
  }

  @Test(arguments: [["init"], ["init", "-o", "system.yaml"]])
  func `on a terminal, init writes a spec from nothing`(arguments: [String]) throws {
    let terminal = try PseudoTerminal(arguments, in: folder.url)
    terminal.send(String(repeating: "\n", count: 12))
    #expect(try terminal.end() == 0)
    #expect(try run("analyze", "--fail-on", "high").code == 0)
    #expect(try !isIncomplete(text("system.yaml")))
  }

  @Test(arguments: [
    "operations: [get, put]\nrequirements: {consistency: linearizable}",
    "stores: {db: {product: etcd}}\ndata: {keys: {store: db}}\noperations: {get: {reads: [keys]}}\nrequirements: {deadline: 1h}",
  ])
  func `a requirement that applies to nothing is not approved`(body: String) throws {
    let spec = "dsdesign: 1\nsystem: {name: Keys}\n\(body)\n"
    #expect(try isIncomplete(spec))
    let review = try Tool.run("review", "-", input: spec)
    #expect(review.code == 0 && !review.output.contains("**Approve"))
  }

  @Test(arguments: [
    "requirements: {consistency: strict-serializable}\noperations: {move: {reads: [keys], writes: [keys]}}",
    "requirements: {tolerate_faults: 2}\noperations: {put: {writes: [keys]}}",
    "requirements: {consistency: causal}\noperations: {put: {writes: [keys], requirements: {consistency: linearizable}}}",
  ])
  func `the usual answers lead to a design that meets them`(body: String) throws {
    let spec = "dsdesign: 1\nsystem: Keys\ntopology: {regions: [eu]}\ndata: {keys: {}}\n\(body)\n"
    #expect(try !Tool.run("analyze", "-", input: spec).output.contains(/not met|not verified/))
    let target = try Tool.run("design", "-", input: spec).output
    let json = try Tool.run("analyze", "-", "--format", "json", input: target).output
    let results = json.matches(of: /"requirement":"[^"]*","result":"([a-z-]+)"/).map(\.1)
    #expect(Set(results) == ["met"], "\(target)")
  }

  @Test func `a miss that rests on assumed clients changes no exit code`() throws {
    func analyze(_ clients: String) throws -> Tool.Outcome {
      let spec = """
        dsdesign: 1
        system: {name: Names}
        requirements: {latency: {p99: 30ms}, consistency: linearizable}
        topology: {regions: [a, b], links: [{between: [a, b], rtt: 150ms}]}
        data: {names: {}}
        operations: {claim: {writes: [names], \(clients)}}
        """
      return try Tool.run("analyze", "-", "--fail-on", "medium", input: spec)
    }
    let assumed = try analyze("")
    #expect(assumed.code == 0 && assumed.output.contains("clients are assumed in every region"))
    #expect(try analyze("from: [a, b]").code == 1)
  }

  private static let shop = """
    dsdesign: 1
    system: {name: Shop}
    stores: {db: {product: postgresql}}
    data: {seats: {store: db, class: inventory}}
    operations: {buy: {reads: [seats], writes: [seats], guard: none}}

    """

  @Test(arguments: ["notes.html", "notes.json", "notes.sarif", "notes.xml"])
  func `a foreign file is kept, and an earlier report is replaced`(name: String) throws {
    _ = try (folder.file("system.yaml", Self.shop), folder.file(name, "mine\n"))
    for _ in 1...2 { #expect(try run("analyze", "-o", name).code == 0) }
    #expect(try text("\(name).bak") == "mine\n")
    #expect((try? text("\(name).2.bak")) == nil)
  }

  @Test func `fix keeps the spec as it was`() throws {
    _ = try folder.file("system.yaml", Self.shop)
    #expect(try run("fix", "--all").code == 0)
    #expect(try text("system.yaml") != Self.shop && text("system.yaml.bak") == Self.shop)
  }

  @Test func `only the extension of another format is refused`() throws {
    _ = try folder.file("system.yaml", Self.shop)
    #expect(try run("analyze", "-o", "report.pdf").code == 2)
    #expect((try? text("report.pdf")) == nil)
    #expect(try run("analyze", "-o", "report.pdf", "--format", "markdown").code == 0)
    #expect(try run("analyze", "-o", "report.v2").code == 0)
  }

  @Test func `an answers file accepts the spellings of a spec`() throws {
    _ = try folder.file("system.yaml", Self.shop)
    let reviews = try ["answers: {overload: {answer: no}}", "Answers: {Overload: {Answer: no}}"].map
    {
      _ = try folder.file("system.checklist.yaml", "dsdesign_checklist: 1\n\($0)\n")
      return try run("review")
    }
    #expect(reviews[1].errors.isEmpty && reviews[1].output == reviews[0].output)
  }
}
