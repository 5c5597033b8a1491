import Knowledge
import Design
import Evidence
import Foundation
import JSONDocument
import ReportBuilder
import ReportModel
import Testing

@testable import DSDesignKit

/// A benchmark justifies a decision of the report, or is absent.
@Suite struct BenchmarkTests {
  private static let fixtures = URL(fileURLWithPath: #filePath + "/../../../Fixtures").standardized

  private func text(_ name: String) throws -> String {
    try String(contentsOf: Self.fixtures.appending(path: "\(name).yaml"), encoding: .utf8)
  }

  private func analyze(_ spec: String) throws -> AnalysisResult {
    try Session().analyze(
      [SourceFile(name: "system.yaml", text: spec)], options: .init(), withChecklist: false)
  }

  private func comparisons(_ spec: String) throws -> [Comparison] {
    EvidenceSource(try analyze(spec).presented).comparisons(depth: .quick).comparisons
  }

  @Test(arguments: [
    ("consensus", "replication", "raft"), ("transactions", "transactions", "saga-orchestration"),
    ("clocks", "clocks", "hybrid-clock"), ("conflicts", "conflicts", "or-set"),
    ("failure-detection", "failure-detection", "heartbeat"),
    ("election", "election", "lease-with-token"), ("dual-write", "transactions", "outbox"),
  ])
  func `each kind of decision has a benchmark in a default report`(
    name: String, decision: String, algorithm: String
  ) throws {
    let result = try analyze(try text("decisions/\(name)"))
    let source = EvidenceSource(result.presented)
    let evidence = source.comparisons(depth: .quick)
    let comparison = try #require(evidence.comparisons.first { $0.decision == decision })
    #expect(comparison.rows.indices.filter { comparison.rows[$0].isChosen } == [1])
    #expect(comparison.rows[1].algorithm == algorithm)
    #expect(comparison.rows.count(where: \.isInUse) == 1)
    #expect(comparison.rows[0].cells != comparison.rows[1].cells)

    let section = try #require(ReportedEvidence(evidence, file: "system.yaml").markdown())
    #expect(try result.report().contains(section))
    let words = section.split(whereSeparator: \.isWhitespace).count {
      $0.contains(where: \.isLetter)
    }
    #expect(words < 120 * evidence.comparisons.count)

    let json = evidence.comparisons.map {
      EvidenceJSON(file: "system.yaml").comparison($0, in: evidence, of: result.analysis.knowledge)
    }
    #expect(source.recheck(["evidence": .array(json)]).holds)
  }

  @Test(arguments: [
    ("order-platform", ComparisonTopic.replication, "orders-db"),
    ("iot-telemetry", .replication, "readings-log"), ("settlement-network", .replication, "ledger"),
    ("social-feed", .partition, "claim-handle"),
    ("collaborative-editor", .partition, "invite-member"),
  ])
  func `a starter's first benchmark shows the benefit of a leading step`(
    name: String, topic: ComparisonTopic, subject: String
  ) throws {
    let first = try #require(try comparisons(try text("../../templates/systems/\(name)")).first)
    #expect(
      first.topic == topic && first.subject == subject && !first.verdict.contains("no benefit"))
  }

  @Test func `the simpler option of every comparison wins if nothing needs more`() throws {
    let source = EvidenceSource(Report(try analyze(try text("decisions/simple-options")).analysis))
    let all = source.comparisons(depth: .quick, all: true).comparisons
    #expect(Set(all.filter(\.rows[0].isChosen).map(\.topic)) == Set(ComparisonTopic.allCases))
    #expect(source.comparisons(depth: .quick).comparisons.allSatisfy { !$0.rows[0].isChosen })
    #expect(
      all.contains {
        $0.verdict.contains(/^The data_loss requirement is met.* without synchronous replication/)
      })
  }

  @Test func `neither the seed nor the evidence changes the plan`() throws {
    let file = SourceFile(name: "system.yaml", text: try text("decisions/dual-write"))
    let plans = try [(1, ReportOptions.Evidence.none), (2, .quick), (3, .full)].map {
      seed, evidence in
      try Session().analyze([file], options: .init(seed: UInt64(seed))).report(
        options: .init(evidence: evidence)
      ).components(separatedBy: "## Trade-offs")[0]
    }
    #expect(Set(plans).count == 1 && plans[0].contains("outbox"))
  }

  @Test func `the recommended way out of a conflict comes first`() throws {
    let spec = try text("decisions/consensus")
      .replacing(", west: {zones: [a]}", with: "").replacing(/.*west\], rtt.*\n/, with: "")
      .replacing("[east/a, mid/a, west/a]", with: "[east/a, east/b, mid/a]")
    let comparison = try #require(try comparisons(spec).first)
    #expect(
      comparison.rows.map(\.title) == [
        "2 of 3 voters, within one region", "3 of 5 voters, across regions",
      ])
    #expect(comparison.rows[0].isInUse && comparison.setup.contains("assumed to be 20 ms away"))
  }

  @Test func `a system without requirements has no benchmark`() throws {
    let spec = try text("decisions/consensus").replacing(/\nrequirements: .*/, with: "")
    #expect(try comparisons(spec).isEmpty)
  }

  private func advised(_ body: String, problem: String = "") throws -> [Comparison] {
    try comparisons(
      "dsdesign: 1\nsystem: {name: Test\(problem)}\ntopology: {regions: {r: [a, b, c]}}\n\(body)")
  }

  @Test func `advice benchmarks its leading decision, with its own timers`() throws {
    let all = try advised(
      "data: {x: {}}\noperations: {put: {writes: [x], requirements: {survive: zone, recovery_time: 10s}}}"
    )
    #expect(all.map(\.decisionID) == ["replication@x"])
    // The advised timeout is 2 s.
    #expect(all[0].rows.map(\.algorithm) == ["primary-backup-sync", "raft"])
    #expect((2_000...4_000).contains(try #require(all[0].rows[1].figures[0]).value))
  }

  @Test func `a question in the problem gets a second benchmark`() throws {
    let body = """
      services: {left: {}, right: {}}
      data: {x: {owner: left}, y: {owner: right}, z: {}}
      operations:
        both: {writes: [x, y], requirements: {atomicity: all-or-nothing}}
        tell: {writes: [z], publishes: [Told]}
      """
    #expect(try advised(body).map(\.decisionID) == ["transaction@both"])
    #expect(
      try advised(body, problem: ", problem: 2PC or a saga").map(\.topic) == [
        .transaction, .transaction,
      ])
  }

  @Test func `advice that rules nothing out has no benchmark`() throws {
    #expect(try advised("data: {x: {}}\noperations: {put: {writes: [x], rate: 1/min}}").isEmpty)
  }

  @Test(arguments: [BenchmarkFault.leaderLoss, .partition, .pausedHolder])
  func `a timeline shows each option on one axis, and the harm of the simpler one`(
    fault: BenchmarkFault
  ) throws {
    let options: [BenchmarkFault: [BenchmarkOption]] = [
      .leaderLoss: [.asynchronous, .raft], .partition: [.leader, .merge],
      .pausedHolder: [.unfenced, .fenced],
    ]
    let comparison = Experiment.run(.init(fault, options: options[fault]!), depth: .quick, seed: 1)
    #expect(Set(comparison.rows.map { $0.timeline.value?.interval }).count == 1)
    let lines = try #require(ReportedEvidence.Benchmark(comparison, file: "").timelineText).split(
      separator: "\n")
    let full = lines[1...2].map { $0.count { $0 == "█" } }
    #expect(lines.allSatisfy { $0.count <= 80 } && full[0] < full[1], "\(lines)")
  }

  @Test func `a fix of a store's failover timeout is benchmarked`() throws {
    let spec = """
      dsdesign: 1
      system: Test
      requirements: {recovery_time: 60s}
      topology: {regions: {r: [a, b, c]}}
      services: {app: {runs_in: [r/a, r/b, r/c], instances: 3}}
      stores:
        db:
          product: patroni
          replicas: [r/a, r/b, r/c]
          settings: {synchronous_mode: quorum}
          failover: {mode: automatic, timeout: 5m}
      data: {x: {store: db}}
      operations: {put: {service: app, writes: [x]}}
      """
    let rows = try #require(try comparisons(spec).first { $0.topic == .detection }).rows
    let outages = rows.compactMap { $0.figures[0]?.value }
    #expect(rows[0].isInUse && outages[0] > 300_000 && outages[1] < 60_000)
  }

  @Test func `a proposal has no option in use, and reproduces its benchmark`() throws {
    let result = try analyze(try text("../../templates/systems/requirements"))
    let evidence = EvidenceSource(result.presented).comparisons(depth: .quick)
    try #require(!evidence.comparisons.isEmpty)
    #expect(!evidence.comparisons.flatMap(\.rows).contains { $0.isInUse })
    let section = try #require(
      ReportedEvidence(evidence, file: "system.yaml").markdown())
    #expect(try result.report().contains(section))
  }
}
