import DSDesignKit
import Drafts
import Quantities
import SystemModel
import TestScale
import Testing
import YAMLDocument

/// The rewriting of specs that were written without the manual.
@Suite struct DraftTests {
  private func rewrite(_ text: String) throws -> RewrittenDraft {
    try #require(Session().rewrite(SourceFile(name: "draft.yaml", text: text)))
  }

  private func tree(_ text: String) throws -> YAMLValue {
    YAMLValue(try #require(YAMLComposer.compose(SourceFile(name: "", text: text)).root, "\(text)"))
  }

  private func spec(_ text: String) throws -> SystemDescription {
    let validation = try Session().validate([SourceFile(name: "system.yaml", text: text)])
    return try #require(validation.spec, "\(validation.diagnostics.map(\.message))\n\(text)")
  }

  private func value(_ path: String, in draft: RewrittenDraft) throws -> String? {
    try tree(draft.text())[at: path.split(separator: ".").map(String.init)].map {
      YAMLText.flow($0)
    }
  }

  private static let operations = """
    operations: [{name: save, type: write, entity: notes}, {name: load, kind: query, table: notes}]

    """

  @Test(arguments: [
    ("", "operations.save.writes", "[notes]"), ("", "operations.load.reads", "[notes]"),
    ("requirements: {latencyP99Ms: 80}", "requirements.latency", "{p99: 80ms}"),
    ("slo: {latency: p95 < 1s}", "requirements.latency", "{p95: 1s}"),
    ("nfr: {read_latency_p99: 9ms}", "operations.load.requirements.latency", "{p99: 9ms}"),
    ("requirements: {availability: 99.95}", "requirements.availability", "99.95%"),
    ("requirements: {rto_minutes: 5}", "requirements.recovery_time", "5min"),
    ("requirements: {fault_tolerance: 2}", "requirements.tolerate_faults", "2"),
    ("requirements: {fault_tolerance: zone failure}", "requirements.survive", "zone"),
    ("requirements: {cap: AP}", "requirements.on_partition", "continue"),
    ("topology: {datacenters: [ams, fra]}", "topology.regions", "{ams: {}, fra: {}}"),
    ("requirements: {fault_model: byzantine}", "requirements.byzantine", "true"),
    ("requirements: {single_leader: true}", "left_out", "[\"requirements.single_leader: true\"]"),
    ("topology: {central_db: mysql, stores: 85}", "stores", "{central-db: {product: mysql}}"),
    ("system: Notes\ndescription: For short texts", "system.name", "Notes"),
    ("database: {engine: PostgreSQL}", "stores.db.product", "postgresql"),
    (
      "requirements: {consistency: read-after-write}", "requirements.consistency",
      "read-your-writes"
    ),
    ("name: chat", "system.name", "chat"),
    ("requirements: {consistency: strong}", "requirements.consistency", "linearizable"),
    ("requirements: {durability: no data loss}", "requirements.data_loss", "none"),

    ("services: {main: {image: 'postgres:16'}}", "stores.main.product", "\"postgres:16\""),
    ("services: {main: {type: sql}}", "data.notes.store", "main"),
    ("sinks: [{name: lake, type: clickhouse}]", "stores.lake.product", "clickhouse"),
    ("database: {engine: mysql, primary: 1, read_replicas: 2}", "stores.db.replicas", "3"),
    ("database: {engine: kafka, acks: 1}", "stores.db.settings", "{acks: 1}"),
    (
      "topology: {nodes: 3, read_quorum: 1, write_quorum: 2}", "stores.db.guarantees.quorum",
      "{read: 1, write: 2}"
    ),
    ("lock: {backend: redis, lease_ttl: 10s}", "coordination.lock.lease", "{ttl: 10s}"),
  ])
  func `a fact with one meaning is carried over`(line: String, path: String, expected: String)
    throws
  {
    #expect(try value(path, in: rewrite(Self.operations + line)) == expected)
  }

  @Test(arguments: [
    ("durability: false", "data_loss")
  ])
  func `a word is not taken for one that the format reads otherwise`(line: String, key: String)
    throws
  {
    let draft = try rewrite(Self.operations + "requirements: {\(line)}")
    #expect(try value("requirements.\(key)", in: draft) == nil && draft.text().contains(line))
  }

  @Test(arguments: [
    ("consistency: high", "strict-serializable", "consistency", "strict-serializable"),
    ("latency_ms: 40", "p50", "latency", "{p50: 40ms}"),
    ("partition_tolerance: true", "continue", "on_partition", "continue"),
    ("durability: high", "5m", "data_loss", "5m"),
    ("durability: high", "none", "data_loss", "none"),
  ])
  func `a fact with several meanings waits for its answer`(
    line: String, answer: String, key: String, expected: String
  ) throws {
    var draft = try rewrite(Self.operations + "requirements: {\(line)}")
    #expect(try value("requirements.\(key)", in: draft) == nil)
    #expect(try spec(draft.text()).openQuestions.count == 1)
    #expect(draft.answer("banana") != nil)
    #expect(draft.answer(answer) == nil)
    #expect(try value("requirements.\(key)", in: draft) == expected)
    #expect(try spec(draft.text()).openQuestions.isEmpty)
  }

  @Test func `an operation that names a replica reads the same data from it`() throws {
    let draft = try rewrite(
      """
      database: {engine: postgres, read_replicas: 2}
      operations: [{name: save, writes: database}, {name: show, reads: read_replicas}]
      """)
    #expect(try value("operations.show.reads_from", in: draft) == "follower")
    #expect(
      try value("operations.show.reads", in: draft) == value("operations.save.writes", in: draft))
    #expect(draft.openQuestionTexts.isEmpty)
  }

  @Test(arguments: [(200, true), (201, false), (9000, false)])
  func `a draft has a limit on the entries of a list`(count: Int, isRead: Bool) {
    let regions = (1...count).map { "r\($0)" }.joined(separator: ", ")
    let text = Self.operations + "topology: {regions: [\(regions)], rtt: 70ms}"
    #expect((Session().rewrite(SourceFile(name: "draft.yaml", text: text)) != nil) == isRead)
  }

  @Test func `a spec that lacks only its version keeps all of its entries`() throws {
    for (name, text) in BuiltIn.starters {
      var original = try tree(text)
      original["dsdesign"] = nil
      let rewritten = try tree(rewrite(YAMLText.flow(original)).text())
      #expect(Set(leaves(original)).subtracting(leaves(rewritten)).sorted() == [], "\(name)")
    }
  }

  private func leaves(_ value: YAMLValue, _ path: String = "") -> [String] {
    value.text.map { ["\(path): \($0)"] }
      ?? value.entries.flatMap { leaves($0.value, "\(path).\($0.key)") }
      + value.items.flatMap { leaves($0, path) }
  }

  /// Each fact has its own number, which must appear in the spec, in a question or in the list of omissions.
  @Test(arguments: 1...scaled(600, quick: 60))
  func `no fact of a generated draft is dropped silently`(seed: Int) throws {
    let (text, numbers) = Self.draft(seed: seed)
    var draft = try rewrite(text)
    let open = draft.text()
    while let question = draft.nextQuestion() {
      try #require(draft.answer(question.suggestion) == nil, "\(question.text)\n\(text)")
    }
    for result in [open, draft.text()] {
      _ = try spec(result)
      #expect(numbers.filter { !result.contains("\($0)") } == [], "\(text)\n\(result)")
    }
    // Uncommenting a suggestion is the same as accepting it on a terminal.
    let uncommented = open.replacing("#? ", with: "")
    #expect(try spec(uncommented).openQuestions.allSatisfy(\.value.keys.isEmpty))
    var answered = try tree(uncommented)
    // A question without a line stays open, and its facts move to `left_out` once it is declined.
    let asked = (answered.take("questions")?.entries ?? []).compactMap { $0.value["ask"]?.text }
    var accepted = try tree(draft.text())
    accepted["left_out"] = .list(
      (accepted["left_out"]?.items ?? []).filter { fact in
        !asked.contains { $0.contains("`\(fact.text ?? "")`") }
      })
    #expect(Set(leaves(answered)) == Set(leaves(accepted)), "\(open)")
  }

  private static func draft(seed: Int) -> (text: String, numbers: [Int]) {
    var (random, numbers) = (SeededGenerator(seed: UInt64(seed)), [Int]())
    func some(_ entries: String...) -> String {
      entries.filter { _ in Int.random(in: 0..<3, using: &random) == 0 }.map { entry in
        guard entry.contains("N") else { return entry }
        numbers.append(7001 + numbers.count)
        return entry.replacing("N", with: "\(7000 + numbers.count)")
      }.joined(separator: ", ")
    }
    let operations = ["add_item", "listItems", "checkout"].map { name in
      let keys = some(
        "type: write", "entity: cart", "latency_ms: N", "p99: Nms", "qps: N", "consistency: strong",
        "idempotent: true", "priority: N", "path: /vN", "max_staleness: Ns", "limits: {size: N}")
      return "- {name: \(name), \(keys)}\n"
    }
    let requirements = some(
      "latency: Nms", "write_latency_p95_ms: N", "throughput: N", "rpo: N", "rto_seconds: N",
      "consistency: eventual", "compliance: [isoN]", "retention: Nd", "users: N",
      "invariants: [stock is never negative]")
    let topology = some(
      "regions: [east, west]", "zones: 3", "nodes: N", "rtt_ms: N", "mode: active-active",
      "primary_region: east", "bandwidth: N")
    let rest = some("database: {type: postgresql, size: N}", "team: {size: N}", "budget: N")
    let text = """
      operations:
      \(operations.joined())requirements: {\(requirements)}
      topology: {\(topology)}
      system: {\(rest)}
      """
    return (text, numbers)
  }
}
