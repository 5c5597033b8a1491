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
        $0.verdict.hasPrefix("The data_loss requirement is met without synchronous replication")
      })
  }

  @Test func `the summary has every decision, and fits one screen`() throws {
    let planner = try EvidenceSource.sample(seed: 1).planner(depth: .quick)
    let all = ComparisonTopic.allCases.compactMap { planner.comparison(of: $0) }
    #expect(Set(all.map(\.topic)) == Set(ComparisonTopic.allCases))
    let lines = DecisionSummary.table(all).text(width: 80).split(separator: "\n")
    #expect(lines.count < 24 && lines.allSatisfy { $0.count <= 80 && !$0.contains("–") })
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

  /// The figures of each option, by its title, in the first comparison of a new system.
  private func figures(_ body: String) throws -> [(title: String, values: [Double])] {
    let spec = "dsdesign: 1\nsystem: Test\ntopology: {regions: {r: [a, b, c]}}\n\(body)"
    return try #require(try comparisons(spec).first).rows.map {
      ($0.title, $0.figures.map { $0?.value ?? .nan })
    }
  }

  @Test func `a failover takes about as long as its timeout`() throws {
    let rows = try figures(
      "data: {x: {}}\noperations: {put: {writes: [x], requirements: {survive: zone, recovery_time: 10s}}}"
    )
    try #require(
      rows.count == 2 && rows[0].title.contains("standby") && rows[1].title.contains("Raft"))
    let timeouts = try rows.map {
      try #require($0.title.firstMatch(of: /a timeout of (\d+) s/).flatMap { Double($0.1) })
    }
    #expect((1...1.2).contains(rows[0].values[0] / 1_000 / timeouts[0]))
    #expect((0.7...1.5).contains(rows[1].values[0] / 1_000 / timeouts[1]) && timeouts[1] < 10)
  }

  @Test func `gossip sends a constant number of messages, and heartbeats one for each member`()
    throws
  {
    let rows = try figures(
      """
      services: {agents: {instances: 501}}
      data: {x: {}}
      failure_detection: {alive: {watches: agents, method: swim, timeout: 12s, on_suspect: evict}}
      operations: {put: {service: agents, writes: [x]}}
      """)
    #expect(rows.map(\.title) == ["All-to-all heartbeats", "SWIM"])
    #expect(abs(rows[0].values[1] - 500) < 25 && rows[1].values[1] < 3)
    // The suspicion timeout is 12 s.
    #expect(rows.allSatisfy { (10_000...20_000).contains($0.values[0]) })
  }

  @Test func `last write wins undoes half of the concurrent deletes, and remove wins none`() throws
  {
    let spec = """
      dsdesign: 1
      system: Test
      topology: {regions: {e: [a, b, c], w: [a, b, c]}, links: [{between: [e, w], rtt: 80ms}]}
      requirements: {on_partition: continue}
      data: {sessions: {class: session}}
      operations:
        touch: {from: [e, w], writes: [sessions]}
        leave: {from: [e, w], writes: {sessions: {update: delete}}}
      """
    let design = try #require(try analyze(spec).presented.proposal?.written).analysis
    let decision = Recommendations.Decision(
      topic: "conflict-handling", option: "last-writer-wins-hlc", subjects: ["sessions"],
      harm: .violation)
    let planner = ComparisonPlanner(Recommendations(design, decisions: [decision]), depth: .quick)
    let rows = try #require(planner.run().comparisons.first).rows
    let undone = rows.compactMap { $0.figures[0]?.value }
    #expect(abs(undone[0] - 0.5) < 0.05 && undone[1] == 0 && rows[1].isChosen)
  }

  @Test func `only a coordinator with a log finishes its transactions`() throws {
    let rows = try figures(
      """
      services: {left: {}, right: {}}
      data: {x: {}, y: {}}
      operations:
        both: {calls: [left, right], invokes: {one: 1, two: 1}, requirements: {atomicity: all-or-nothing}}
        one: {service: left, writes: [x]}
        two: {service: right, writes: [y]}
      """)
    #expect(
      rows.map(\.title) == ["Two-phase commit without a coordinator log", "Two-phase commit"])
    #expect(
      rows.map(\.values[1].isFinite) == [false, true]
        && rows.map { $0.values[0] > 0 } == [true, false])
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
      ReportedEvidence(evidence, file: "system.yaml").markdown(only: [0], concludes: false))
    #expect(try result.report().contains(section))
  }
}
