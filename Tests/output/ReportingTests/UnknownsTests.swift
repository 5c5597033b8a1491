import Analysis
import DataFormats
import Knowledge
import ReportModel
import Testing

@testable import ReportBuilder
@testable import ReportDiff

struct UnknownsTests {
  private func report(store: String, operation: String = "writes: [order]") throws -> Report {
    try Sample.report(
      """
      dsdesign: 1
      system: {name: Shop}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {\(store)}}
      data: {order: {store: db, class: order}}
      operations: {save: {\(operation), idempotent: true}}
      """)
  }

  private static let standbys =
    "product: postgresql, replicas: [r/a, r/b, r/c], failover: {mode: automatic}"

  @Test func `an unknown product makes the verdict incomplete and takes no top place`() throws {
    let report = try report(store: "product: ourbase")
    let summary = FindingSummary(report: report, prose: Prose(report.analysis))
    #expect(summary.headline.markdown.hasPrefix("**Shop: incomplete.**"))
    #expect(report.analysis.findings.last?.rule.id == "product-not-known")
    #expect(
      summary.headline.markdown.contains("Not analyzed because the product is unknown: `db`."))
  }

  @Test(arguments: [
    ("{}", false), ("{wait_for_standby: true}", true),
    (
      "{wait_for_standby: true, synchronous_standby_names: ANY 1 (*), synchronous_commit: local}",
      false
    ),
  ])
  func `an ignored setting can overturn only a finding that rests on a default`(
    settings: String, isPresumed: Bool
  ) throws {
    let findings = try report(store: "\(Self.standbys), settings: \(settings)").analysis.findings
    let loss = try #require(findings.first { $0.rule.id == "failover-loses-last-writes" })
    #expect(loss.isPresumed == isPresumed)
  }

  @Test func `the report names assumed defaults`() throws {
    let report = try report(store: "\(Self.standbys), settings: {wal_level: logical}")
    #expect(
      try Sample.markdown(report).contains("The spec omits `synchronous_standby_names`"))
  }

  @Test func `the default that sets the number of copies is named first`() throws {
    let store = "product: kafka, replicas: [r/a, r/b, r/c], settings: {acks: all}"
    let analysis = try report(store: store).analysis
    let finding = try #require(analysis.findings.first { $0.rule.id == "one-copy-of-each-item" })
    #expect(analysis.assumedDefaults(of: finding).first == "replication.factor")
  }

  @Test func `independent instances per zone are not linearizable`() throws {
    let report = try report(store: "product: postgresql, per: zone, replicas: [r/a, r/b, r/c]")
    #expect(report.analysis.operations[0].provided == ["eventual"])
  }

  @Test func `a finding that goes away with a label is not resolved`() throws {
    func recorded(_ store: String) throws -> RecordedReport {
      try #require(
        RecordedReport.read(JSONReport(report(store: store).result()).value, "report.json").0)
    }
    func lines(_ change: String) throws -> String {
      let diff = try DesignDiff(
        from: recorded(Self.standbys), to: recorded("\(Self.standbys), \(change)"))
      return DiffLines(diff: diff).all.joined()
    }
    let relabeled = try lines("role: cache")
    #expect(relabeled.contains("since `stores.db.role` changed") && !relabeled.contains("Resolved"))
    #expect(try lines("settings: {synchronous_standby_names: ANY 1 (*)}").contains("Resolved"))
  }

  @Test func `a failover needs half of the nodes`() throws {
    func availability(_ replicas: String) throws -> Double {
      let store = "product: redis, replicas: [\(replicas)], failover: {mode: automatic}"
      return try #require(report(store: store).analysis.numbers.operations[0].availability)
        .availability
    }
    #expect(try availability("r/a, r/a, r/b") < availability("r/a, r/b, r/c") - 0.0001)
  }
}
