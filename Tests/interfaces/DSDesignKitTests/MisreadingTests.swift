import DSDesignKit
import Diagnostics
import Drafts
import Testing
import YAMLDocument

/// A key, a value or a phrase with a second meaning is never read silently.
@Suite struct MisreadingTests {
  private static let base = """
    dsdesign: 1
    system: {name: Shop}
    topology: {regions: {eu: {}, us: {}}}
    services: {api: {}}
    stores: {db: {product: postgresql}, memo: {product: redis, role: cache}, bus: {product: kafka}}
    data: {orders: {store: db}, prices: {store: db}}
    operations: {buy: {writes: [orders]}, view: {reads: [orders]}}
    """

  private func tree(_ text: String) throws -> YAMLValue {
    YAMLValue(try #require(YAMLComposer.compose(SourceFile(name: "", text: text)).root))
  }

  private func keys(_ path: String) -> [String] { path.split(separator: ".").map(String.init) }

  private func file(adding line: String, at path: String) throws -> SourceFile {
    var spec = try tree(Self.base)
    for entry in try tree("{\(line)}").entries { spec[at: keys(path) + [entry.key]] = entry.value }
    return SourceFile(name: "system.yaml", text: YAMLText.flow(spec))
  }

  @Test(arguments: [
    (
      "operations.buy", "depends_on: [prices]", ["`reads: [prices]`", "`writes: [orders, prices]`"]
    ),
    ("operations.buy", "tables: [prices]", ["`reads: [prices]`"]),
    ("operations.buy", "min_rate: 10/s", []), ("operations.buy", "rate_limit: 10/s", []),
    ("operations.buy", "retries: {times: 3}", ["`attempts: N`", "`retries: N`"]),
    ("operations.buy", "max_availability: 99%", []), ("operations.buy", "rto: at least 5m", []),
    ("operations.buy", "staleness_min: 5s", []), ("operations.buy", "sla: 5", []),
    ("operations.buy", "requirements: {rpo: '>0'}", []),
    ("topology", "min_rtt: 10ms", []), ("stores.db", "max_replicas: 5", []),
    ("stores.db", "replicas_min: 2", []), ("stores.db", "replication: not sync", []),
    ("stores.memo", "min_ttl: 5s", []), ("stores.bus", "retention: 10GB", []),
    ("stores.bus", "retention_days: 7", []),
    ("services.api", "type: partner", ["`external: true`"]),
    ("data.prices", "class: positions", ["`class: money`", "`class: telemetry`"]),
    ("data.prices", "type: text", ["`type: register`", "`type: sequence`"]),
    ("data.prices", "cache: memo, ttl: 5m", ["`cache: {ttl: 5m}`", "`expires_after: 5m`"]),
  ])
  func `a spelling with a second meaning is an error`(path: String, line: String, offers: [String])
    throws
  {
    let errors = try Session().validate([file(adding: line, at: path)]).diagnostics.filter {
      $0.severity == .error
    }
    let help = try #require(errors.first).help ?? ""
    #expect(offers.allSatisfy(help.contains), "\(help)")
  }

  @Test(arguments: [
    ("services.api", "max_replicas: 20", "instances.max", "20"),
    ("services.api", "kind: third-party", "external", "true"),
    ("operations.view", "depends_on: [prices]", "reads", "{orders: {}, prices: {}}"),
    ("operations.buy", "depends_on: [api]", "calls", "[api]"),
    ("operations.buy", "peak_rps: 10", "rate", "10/s"),
    ("operations.buy", "requests_per_second: 10", "rate", "10/s"),
    ("operations.buy", "requests_per_day: 900", "per_day", "900"),
    ("operations.buy", "maxLatencyP99Ms: < 80", "requirements.latency", "{p99: 80ms}"),
    ("operations.buy", "min_availability: '>= 99.9'", "requirements.availability", "99.9%"),
    (
      "operations.buy", "consistency_level: eventual consistency", "requirements.consistency",
      "eventual"
    ),
    ("operations.buy", "no_data_loss: true", "requirements.data_loss", "none"),
    ("stores.db", "number_of_replicas: 3", "replicas", "3"),
  ])
  func `a spelling with one meaning is read`(path: String, line: String, key: String, value: String)
    throws
  {
    let knowledge = try Session().knowledge(products: [])
    let spelling = try #require(
      try StandardSpelling(file(adding: line, at: path), knowledge: knowledge))
    let read = try tree(String(decoding: spelling.file.standardFiles[0].bytes, as: UTF8.self))
    #expect(try read[at: keys(path) + keys(key)] == tree(value), "\(YAMLText.flow(read))")
  }

  @Test func `too many spellings are one error that names the limit`() throws {
    let items = (1...1001).map { "d\($0): {class: catalog}" }.joined(separator: ", ")
    let errors = try Session().validate([file(adding: items, at: "data")]).diagnostics
    #expect(errors.count == 1 && errors[0].message.contains("1000"))
  }

  private func draft(_ text: String) throws -> RewrittenDraft {
    try #require(Session().rewrite(SourceFile(name: "draft.yaml", text: text)))
  }

  @Test(arguments: [
    ("RTO under 500 ms", "recovery_time", 0.5), ("RTO of 1 h 30 min", "recovery_time", 5400.0),
    ("RPO of 2 months", "data_loss", 5_184_000.0),
  ])
  func `a quantity in prose is suggested with its own unit`(
    text: String, key: String, seconds: Double
  ) throws {
    var draft = try draft("operations: {pay: {writes: balance}}\nrequirements: [\(text)]")
    #expect(try tree(draft.text())["requirements", key] == nil)
    #expect(draft.answer("all") == nil)
    let spec = try Session().validate([SourceFile(name: "", text: draft.text())]).spec?
      .requirements?.value
    #expect((spec?.recoveryTime?.value ?? spec?.dataLoss?.value.duration) == .seconds(seconds))
  }

  @Test(arguments: [
    "database: {type: postgres, password: SECRET, url: 'postgres://admin:SECRET@db/app'}",
    "auth: {apiKey: SECRET, clientSecret: [SECRET]}", "description: Log in with password=SECRET",
    "x-env: {DB_PASSWORD: SECRET}", "notes: 'Authorization: Bearer SECRET'",
    "database: {type: postgres, settings: {password: SECRET}}", "credentials: {admin: SECRET}",
  ])
  func `a secret of a draft is never copied`(line: String) throws {
    let secret = "madeUp0123456789"
    let text =
      "operations: {reset-password: {writes: tokens}}\n" + line.replacing("SECRET", with: secret)
    let spec = try draft(text).text(comments: ["token: \(secret)"])
    #expect(
      !spec.contains(secret) && spec.contains("reset-password: {writes: [tokens]}"), "\(spec)")
  }

  @Test(arguments: [
    (
      "updates commands and calls the miner",
      "{reads: [commands], writes: [commands], calls: [miner]}"
    ),
    ("reads and writes a, b; publishes Done", "{reads: [a, b], writes: [a, b], publishes: [Done]}"),
    ("charges the card", nil), ("writes the order to the database", nil), ("reads", nil),
  ])
  func `an answer about an operation is read whole, or asked again`(answer: String, keys: String?)
    throws
  {
    var draft = try draft("operations: [dispatch]")
    #expect((draft.answer(answer) == nil) == (keys != nil))
    #expect(
      try tree(draft.text())["operations", "dispatch"]?.entries ?? [] == tree(keys ?? "{}").entries)
  }

  @Test(arguments: [
    (
      "stores: {a: mysql, b: mysql}\noperations: {copy: {writes: a}, move: {reads: a, writes: b}}",
      "operations.move.writes", "[b]"
    ),
    ("operations: [get]\nconstraints: [latency is no concern]", "constraints", nil),
    ("operations: [get]\nsites: {main: {}, standby-site: none}", "topology.regions", "{main: {}}"),
    (
      "db: {type: mysql}\nsearch: runs on elasticsearch\noperations: {find: {reads: index}}",
      "data.index.store", nil
    ),
  ])
  func `a draft gets no fact that it does not state`(text: String, path: String, value: String?)
    throws
  {
    #expect(try tree(draft(text).text())[at: keys(path)] == value.map(tree))
  }

  @Test func `steps in prose and an unconnected queue are questions`() throws {
    var draft = try draft(
      """
      stores: {topic: {product: sns}, queue: {product: sqs}, files: {product: s3}}
      operations: {emit: {steps: [api publishes to the topic]}, keep: {consumes: queue, writes: files}}
      """)
    #expect(try tree(draft.text())["operations", "emit", "publishes"] == nil)
    while let question = draft.nextQuestion() {
      try #require(draft.answer(question.suggestion) == nil)
    }
    let operations = try tree(draft.text())["operations"]
    #expect(operations?["emit", "publishes"]?.keys == ["topic-message"])
    #expect(operations?["keep", "consumes"]?.keys == ["topic-message"])
  }
}
