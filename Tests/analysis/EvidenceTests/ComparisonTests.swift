import Analysis
import Benchmarks
import Foundation
import JSONDocument
import Quantities
import TestScale
import Testing

@testable import Evidence

@Suite struct ComparisonTests {
  private static func spec(_ store: String, survive: String = "zone", from: String = "east")
    -> String
  {
    """
    dsdesign: 1
    system: {name: Shop}
    requirements: {survive: \(survive), data_loss: none, latency: {p99: 800ms}}
    topology:
      regions: {east: {zones: [a, b, c]}, mid: {zones: [a, b]}, west: {zones: [a]}}
      links:
        - {between: [east, mid], rtt: 20ms}
        - {between: [east, west], rtt: 70ms}
        - {between: [mid, west], rtt: 55ms}
    services: {app: {runs_in: [east/a, east/b, west/a], instances: 6}}
    stores:
      db: \(store)
    data: {item: {store: db, class: order}}
    operations:
      buy: {service: app, writes: [item], rate: 50/s, from: [\(from)]}
    """
  }

  private static let failover = "failover: {mode: automatic, timeout: 10s, fencing: lease}"
  private static let asynchronous =
    "{product: postgresql, replicas: [east/a, east/b, east/c], \(failover)}"

  /// Recommends the first fix of every finding.
  private func recommendations(_ yaml: String) throws -> Recommendations {
    let analysis = try Sample.analysis(yaml)
    let steps = analysis.findings.filter { $0.rule.severity >= .medium }.map {
      Recommendations.Step(finding: $0, fixes: Array(analysis.proposedFixes(for: $0).prefix(1)))
    }
    return Recommendations(analysis, steps: steps)
  }

  private static func generated(seed: Int) -> String {
    var random = SeededGenerator(seed: UInt64(seed))
    func pick(_ options: String...) -> String {
      options[Int(random.next() % UInt64(options.count))]
    }
    let product = pick(
      "postgresql, \(failover)",
      "postgresql, \(failover), settings: {synchronous_standby_names: 'ANY 1 (*)'}",
      "patroni, settings: {synchronous_mode: true, synchronous_mode_strict: true}",
      "patroni, settings: {synchronous_mode: true, synchronous_node_count: 2}", "etcd", "etcd",
      "cockroachdb", "mongodb", "mongodb, settings: {w: 1}",
      "cassandra, settings: {replication_factor: 3, write_consistency: ONE}",
      "cassandra, settings: {replication_factor: 3, write_consistency: QUORUM}")
    let replicas = pick(
      "east/a, east/b, east/c", "east/a, east/b, mid/a", "east/a, mid/a, west/a",
      "east/a, east/b, mid/a, mid/b, west/a", "east/a, east/a, east/b")
    return spec(
      "{product: \(product), replicas: [\(replicas)]}", survive: pick("zone", "region"),
      from: pick("east", "east, west"))
  }

  @Test func `no benchmark of a generated spec contradicts its failure table`() throws {
    var checked = 0
    for seed in 0..<scaled(200, quick: 24) {
      let yaml = Self.generated(seed: seed)
      let recommended = try recommendations(yaml)
      let losses = recommended.analysis.numbers.operations[0].losses
      for comparison in ComparisonPlanner(recommended, depth: .quick).run().comparisons
      where comparison.topic == .replication {
        let today = try #require(comparison.rows.first { $0.isInUse })
        let kind: FailureCase.Kind =
          comparison.title.contains("the region")
          ? .region : comparison.title.contains("the zone") ? .zone : .node
        let outcomes = losses.filter {
          $0.loss.kind == kind && (kind == .node || ["east", "east/a"].contains($0.loss.name))
        }.map(\.outcome)
        let told = Comment(rawValue: yaml + "\n" + comparison.table.text(width: 200))
        if let lost = today.allFigures.first(where: { $0.id == "lost_per_fault" })?.finiteValue {
          #expect((lost > 0) == outcomes.contains { $0.loses != nil }, told)
        }
        if let outage = today.allFigures.first(where: { $0.id == "outage" }) {
          #expect(outage.value.isFinite == outcomes.allSatisfy(\.recovers), told)
        }
        #expect(!comparison.verdict.contains("no benefit"), told)
        checked += 1
      }
    }
    #expect(checked >= 10)
  }

  @Test func `a fix is compared with the spec as it is`() throws {
    let planner = ComparisonPlanner(
      try recommendations(Self.spec(Self.asynchronous)), depth: .quick)
    let rows = try #require(planner.run().comparisons.first).rows
    #expect(rows.map(\.title) == ["The leader alone", "2 of 3 replicas"])
    #expect(rows.map(\.isInUse) == [true, false] && rows.map(\.isChosen) == [false, true])
    #expect(rows.map { $0.figures[0]?.value == 0 } == [false, true])
    let medians = rows.compactMap { $0.figures[2]?.value }
    #expect(medians[0] < medians[1])
  }

  @Test func `an option that a finding opposes is not recommended without a step`() throws {
    let analysis = try Sample.analysis(Self.spec(Self.asynchronous))
    #expect(ComparisonPlanner(.init(analysis), depth: .quick).run().comparisons.isEmpty)
  }

  @Test func `a run without harm does not overrule a finding`() {
    let tradeOff = TradeOff([
      Column("lost", "Lost", "lost events", shares: [SampleMean(0), SampleMean(0)])
    ])
    #expect(
      tradeOff.sentence(about: "an outbox", .fix).hasSuffix("which does not refute the finding."))
  }

  @Test func `a small budget skips and lists comparisons but keeps counterexamples`() throws {
    let recommended = try recommendations(Self.spec(Self.asynchronous))
    let report = EvidencePlanner(recommended, depth: .quick, seconds: 0.001)
      .report(for: recommended.analysis)
    #expect(report.leftOut == ["replication/db"] && report.comparisons.isEmpty)
    #expect(report.counterexample(rule: "async-failover-loses-writes", subject: "db") != nil)
  }

  @Test func `verification detects a change of the spec`() throws {
    let recommended = try recommendations(Self.spec(Self.asynchronous))
    let evidence = ComparisonPlanner(recommended, depth: .quick).run()
    let json = EvidenceJSON(file: "system.yaml").comparison(
      try #require(evidence.comparisons.first), in: evidence, of: Sample.knowledge)
    func holds(_ now: Recommendations) -> Bool {
      ReportRecheck(
        ["evidence": .array([json])], of: now, design: now.analysis, file: "system.yaml"
      )
      .holds
    }
    #expect(holds(recommended))
    let moved = Self.asynchronous.replacing("east/b, east/c", with: "mid/a, mid/b")
    #expect(!holds(try recommendations(Self.spec(moved))))
  }
}
