import Design
import Knowledge
import TestScale
import Testing

@testable import ReportBuilder

/// The table of decisions says what the steps and the choices say.
struct DecisionTableTests {
  private static func rows(_ report: Report) throws -> [String: [String]] {
    let rows = try Sample.failures(report).split(separator: "\n").map {
      $0.dropFirst(2).dropLast(2).split(separator: " | ").map(String.init)
    }
    let titles = DesignTopic.allCases.map(\.title)
    let decisions = rows.filter { $0.count == 4 }.map {
      (String($0[0].prefix { $0 != ":" }), Array($0.dropFirst()))
    }
    return Dictionary(decisions.filter { titles.contains($0.0) }) { first, _ in first }
  }

  @Test(arguments: [
    (DesignTopic.partitions, "partitions", "CP, `on_partition: refuse`"),
    (.consistency, "consistency", "linearizable"),
    (.transactions, "transactions", "durable workflow"),
    (.election, "election", "fence the previous holder"),
    (.clocks, "clocks", "wall clocks"),
    (.conflicts, "conflicts", "add-wins set"),
    (.detection, "failure-detection", "wait longer"),
  ])
  func `each topic has a fixture whose report decides it`(
    topic: DesignTopic, fixture: String, decision: String
  ) throws {
    let report = try Sample.verified(Sample.file("Tests/Fixtures/decisions/\(fixture).yaml"))
    let row = try #require(Self.rows(report)[topic.title])
    #expect(row[1].lowercased().contains(decision.lowercased()), "\(row)")
  }

  @Test(arguments: 0..<scaled(UInt64(150), quick: 12))
  func `a topic is kept only if its requirements hold, and cites only steps that exist`(
    seed: UInt64
  ) throws {
    let spec = VerdictTests.generated(seed: seed)
    let report = try Sample.report(spec)
    let (text, rows) = try (Sample.short(report), Self.rows(report))
    for match in rows.values.map({ $0[1] }).joined().matches(of: /steps? ([0-9]+)/) {
      #expect(text.contains("\n### \(match.1). "), "\(spec)")
    }
    let broken = report.analysis.findings.compactMap(\.broken)
    for kept in report.result(.short).recommendation.value.kept {
      #expect(
        kept.aspect?.kinds.contains(where: broken.contains) == false, "\(kept.option) in\n\(spec)")
    }
  }

  @Test(arguments: [("correctness", "CP"), ("availability", "AP")], ["reads", "writes"])
  func `the priorities choose between consistency and availability`(
    choice: (priority: String, stance: String), access: String
  ) throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: Pages
      priorities: [\(choice.priority)]
      topology: {regions: {north: [a, b], south: [a]}}
      stores: {db: {product: etcd, replicas: [north/a, north/b, south/a]}}
      data: {page: {store: db, class: content}}
      operations:
        use:
          \(access): page
          from: [north, south]
          requirements: {consistency: linearizable, on_partition: continue}
      """)
    let rows = try Self.rows(report)
    #expect(rows["Network partitions"]?[1].contains("(\(choice.stance), ") == true)
    #expect(
      choice.stance == "CP"
        || !report.result(.short).recommendation.value.kept.contains { $0.aspect == .consistency })
  }

  @Test func `a sound system gets its options, their costs and when to revisit them`() throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: Notes
      requirements: {survive: zone, consistency: linearizable}
      topology: {regions: {r: [a, b, c]}}
      services: {app: {runs_in: [r/a, r/b, r/c], instances: 3}}
      stores: {db: {product: etcd, role: source-of-truth, replicas: [r/a, r/b, r/c]}}
      data: {note: {store: db}}
      operations: {save: {service: app, writes: note}, show: {service: app, reads: note}}
      """)
    let text = try Sample.short(report)
    #expect(try Self.rows(report).isEmpty)
    #expect(
      text.contains("**Consensus replication** for `db`.") && text.contains("needs 2 of 3"),
      "\(text)")
    #expect(
      text.contains("- **Consensus replication.** Each write") && !text.contains("Revisit this if"))
    #expect(try Sample.failures(report).contains("Revisit this if"))
  }

  @Test(arguments: ["cache", "[cache, broker]"], ["", ", reads_from: cache"])
  func `a cached read is not linearizable, whatever else the cache does`(
    role: String, source: String
  ) throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: Shop
      stores:
        db: {product: postgresql}
        kv: {product: redis, role: \(role), cache: {ttl: 60s, invalidation: ttl}}
      data: {page: {stores: [db, kv], class: content}}
      operations: {show: {reads: page\(source)}, edit: {writes: page}}
      """)
    #expect(report.analysis.operations[0].provided?.contains("linearizable") == false)
    #expect(report.approach.approach.operations[0].model != "linearizable")
  }
}
