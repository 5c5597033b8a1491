import Knowledge
import TestScale
import Testing

@testable import Reporting

/// The table of decisions says what the steps and the choices say.
struct DecisionTableTests {
  private static func rows(_ report: Report) throws -> [String: [String]] {
    let rows = try Sample.short(report).split(separator: "\n").map {
      $0.dropFirst(2).dropLast(2).split(separator: " | ").map(String.init)
    }
    let titles = DesignTopic.allCases.map(\.title)
    return Dictionary(
      uniqueKeysWithValues: rows.filter { $0.count == 4 && titles.contains($0[0]) }.map {
        ($0[0], Array($0.dropFirst()))
      })
  }

  @Test(arguments: [
    (DesignTopic.partitions, "partitions", "CP, `on_partition: refuse`"),
    (.consistency, "consistency", "read current data"),
    (.replication, "consensus", "Keep"),
    (.transactions, "transactions", "saga"),
    (.election, "election", "fence the previous holder"),
    (.clocks, "clocks", "wall clocks"),
    (.conflicts, "conflicts", "concurrent write"),
    (.detection, "failure-detection", "less eagerly"),
  ])
  func `each topic has a fixture whose report decides it`(
    topic: DesignTopic, fixture: String, decision: String
  ) throws {
    let report = try Sample.verified(Sample.file("Tests/Fixtures/decisions/\(fixture).yaml"))
    let row = try #require(Self.rows(report)[topic.title])
    #expect(row[1].contains(decision), "\(row)")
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
    let topics = [
      "on_partition": DesignTopic.partitions, "consistency": .consistency,
      "staleness": .consistency,
      "survive": .replication, "data_loss": .replication, "recovery_time": .detection,
    ]
    for kind in report.analysis.findings.compactMap(\.broken) {
      let row = topics[kind.rawValue].flatMap { rows[$0.title] }
      #expect(row?[1] != "Keep", "\(kind) in\n\(spec)")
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
    #expect(choice.stance == "CP" || rows["Consistency"]?[1] != "Keep")
  }

  @Test func `a topic that does not apply gets a sentence`() throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: Notes
      topology: {regions: {r: [a]}}
      stores: {db: {product: postgresql, replicas: [r/a]}}
      data: {note: {store: db}}
      operations: {save: {writes: note}, show: {reads: note}}
      """)
    let text = try Sample.short(report)
    #expect(try Array(Self.rows(report).keys) == [DesignTopic.replication.title])
    #expect(text.contains("Not at issue: CAP") && text.contains("logical clocks and CRDTs"))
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
    #expect(try Self.rows(report)["Consistency"]?[0].contains("`show`: from a cache") == true)
  }
}
