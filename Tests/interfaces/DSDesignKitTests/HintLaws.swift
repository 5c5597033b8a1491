import DSDesignKit
import Diagnostics
import SystemModel
import Testing
import YAMLDocument

/// Following the help of an unknown key removes its error, and causes no new one.
@Suite struct HintLaws {
  private static let base = """
    dsdesign: 1
    system: {name: Depot}
    requirements: {}
    topology: {regions: {eu: {zones: [a, b]}, us: {}}, links: [{between: [eu, us], rtt: {p50: 70ms}}]}
    services: {api: {}}
    stores: {db: {product: postgresql}}
    data: {stock: {store: db}}
    operations: {buy: {writes: {stock: {}}}, ship: {steps: [{do: pack, writes: {stock: {}}}]}}
    """

  private static let places = [
    "", "system", "requirements", "topology", "topology.regions.eu", "services.api", "stores.db",
    "data.stock", "operations.buy",
  ]

  /// Keys of other places, typos, and the words of drafts.
  private static let entries = """
    type: write; kind: read; method: POST; version: 1; latency_p99: 50ms; p99: 80ms; latency: 200ms
    fault_tolerance: 2; durability: high; region: eu; nodes: 5; replication_factor: 3; rps: 100
    rate: 5/s; availability: 99.9%; consistency: strong; consistency: causal; timeuot: 5s; qps: 20/s
    survive: zone; budget: 900; engineers: 4; instances: 3; class: money; guard: row-lock; owner: ann
    queues: {events: {product: kafka}}; zones: [x, y]; retention: 30d; idempotent: true; stage: production
    isolation: serializable; failover: automatic; staleness: 5s; entity: stock; rto_seconds: 60
    clocks: ntp; replicas: 3; provider: aws; sla: 99.95%; size: 3; colour: blue; invariants: [unique]
    """.split { ";\n".contains($0) }.map { String($0.drop(while: \.isWhitespace)) }

  private func tree(_ text: String) throws -> YAMLValue {
    YAMLValue(try #require(YAMLComposer.compose(SourceFile(name: "", text: text)).root, "\(text)"))
  }

  private func problems(in spec: YAMLValue) throws -> [Diagnostic] {
    try Session().validate([SourceFile(name: "system.yaml", text: YAMLText.flow(spec))]).diagnostics
  }

  private func errors(in spec: YAMLValue) throws -> [Diagnostic] {
    try problems(in: spec).filter { $0.severity == .error }
  }

  /// The ways to follow a help. There are none if it is prose, or names no replacement.
  private func alternatives(_ help: String, key: String, value: YAMLValue, at place: [String])
    throws -> [[(path: [String], value: YAMLValue)]]
  {
    let spans = help.matches(of: /`([^`]+)`/).map { String($0.1) }
    func path(_ text: some StringProtocol) -> [String] {
      let names = [
        "regions": "eu", "services": "api", "stores": "db", "data": "stock", "writes": "stock",
        "operations": text.contains("steps") ? "ship" : "buy",
      ]
      return text.split(separator: ".").reduce(into: []) {
        $0.append($1 == "NAME" ? names[$0.last ?? ""] ?? "new" : String($1))
      }
    }
    func edit(_ snippet: String, under place: [String]) throws -> ([String], YAMLValue) {
      let entry = try #require(tree(snippet).entries.first)
      return (place + path(entry.key), entry.value)
    }
    if help.hasPrefix("did you mean") { return [[(place + [spans[0]], value)]] }
    if help.contains("`x-`") { return [[(place + ["x-\(key)"], value)]] }
    if help.contains("replace it with") { return [try spans.map { try edit($0, under: []) }] }
    guard help.contains("move it") else { return [] }
    let snippets = spans.filter { $0.contains(": ") }
    guard snippets.isEmpty else { return try snippets.map { [try edit($0, under: place)] } }
    // A path may start at the key's own map, and a percentile keeps its key.
    return spans.map { span in
      let first = String(span.prefix { $0 != "." && $0 != "[" })
      let isRelative =
        (help.contains("deeper") || key == "p99") && SpecFormat.key(first, under: place) != nil
      let start = isRelative ? place : []
      return [(start + path(span) + (key == "p99" ? [key] : []), value)]
    }
      + (help.contains("top level") ? [[([key], value)]] : [])
  }

  /// A key that ends in `[]` stands for the first entry of its list.
  private func adding(_ value: YAMLValue, at path: ArraySlice<String>, to old: YAMLValue?)
    -> YAMLValue
  {
    guard let key = path.first else { return old?.filled(value) ?? value }
    let name = key.replacing("[]", with: "")
    var map = old ?? [:]
    let inner = adding(
      value, at: path.dropFirst(), to: name == key ? map[name] : map[name]?.items.first)
    map[name] = name == key ? inner : [inner]
    return map
  }

  @Test(arguments: places)
  func `following a hint removes the error`(place: String) throws {
    let place = place.split(separator: ".").map(String.init)
    var followed = 0
    for text in Self.entries {
      let entry = try #require(tree(text).entries.first)
      var spec = try tree(Self.base)
      spec[at: place + [entry.key]] = entry.value
      let before = try errors(in: spec)
      guard let help = before.first(where: { $0.strayKey?.key == entry.key })?.help else {
        // A spelling that is read needs no hint.
        if try problems(in: spec).contains(where: { $0.message.contains("is read as") }) {
          followed += 1
        }
        continue
      }
      // An error in the value is reported together with its key.
      let known = before.filter { $0.strayKey?.key != entry.key }.map(\.message)
      for edits in try alternatives(help, key: entry.key, value: entry.value, at: place) {
        var edited = try tree(Self.base)
        for (path, value) in edits { edited = adding(value, at: path[...], to: edited) }
        let new = try errors(in: edited).map(\.message).filter { !known.contains($0) }
        #expect(new == [], "\(text): \(help)")
        followed += 1
      }
    }
    #expect(followed >= 15)
  }

  @Test(arguments: [
    ("requirements", "durability: high"), ("requirements", "compliance: strict"),
    ("topology", "nodes: 5"), ("", "queues: {events: {product: kafka}}"),
    ("operations.buy", "max_latency: 20ms"),
  ])
  func `a requirement or a component is never turned into a note`(place: String, text: String)
    throws
  {
    var spec = try tree(Self.base)
    let entry = try #require(tree(text).entries.first)
    spec[at: place.split(separator: ".").map(String.init) + [entry.key]] = entry.value
    let problem = try #require(problems(in: spec).first)
    #expect(!"\(problem.message) \(problem.help ?? "")".contains("x-"))
  }

  @Test(arguments: [
    ("operations: {show: {rate: 1,000/s}}", "a comma ends a value inside braces"),
    ("topology:\n  regions:\n    eu:\n      zones: a, b\noperations: [show]", "`zones: [a, b]`"),
    ("operations: {show: {requirements: {latency: {p99: 500m}}}}", "`500ms`"),
    ("operations: {save: {writes: [notes]}}", "`data: {notes: {}}`"),
    ("operations:\n  show: {}\n  requirements:", "indent it"),
    (
      "stores: {db: {product: postgresql, settings: {fsync: “on”}}}\noperations: [a]",
      "smart quotes"
    ),
  ])
  func `a slip of the keyboard is named`(body: String, cause: String) throws {
    let file = SourceFile(
      name: "system.yaml", text: "dsdesign: 1\nsystem: {name: Depot}\n\(body)\n")
    let found = try Session().validate([file]).diagnostics.map { "\($0.message) \($0.help ?? "")" }
    #expect(found.count == 1 && found[0].contains(cause), "\(found)")
  }
}
