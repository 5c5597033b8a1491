import Evidence
import Foundation
import JSONDocument
import Reporting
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
    EvidenceSource(Report(try analyze(spec).analysis)).comparisons(depth: .quick).comparisons
  }

  @Test(arguments: [
    ("consensus", "replication", "raft"), ("transactions", "transactions", "saga-orchestration"),
    ("clocks", "clocks", "hybrid-clock"), ("conflicts", "conflicts", "or-set"),
    ("failure-detection", "failure-detection", "heartbeat"),
  ])
  func `each kind of decision has a benchmark in a default report`(
    name: String, decision: String, algorithm: String
  ) throws {
    let result = try analyze(try text("decisions/\(name)"))
    let source = EvidenceSource(Report(result.analysis))
    let evidence = source.comparisons(depth: .quick)
    let comparison = try #require(evidence.comparisons.first { $0.decision == decision })
    #expect(comparison.rows.map(\.isChosen) == [false, true])
    #expect(comparison.rows[1].algorithm == algorithm)
    #expect(comparison.rows.count(where: \.isInUse) == 1)
    #expect(comparison.rows[0].cells != comparison.rows[1].cells)

    let section = try #require(ComparisonSection(evidence, file: "system.yaml").full())
    #expect(try result.report().contains(section))
    let words = section.split(whereSeparator: \.isWhitespace).count {
      $0.contains(where: \.isLetter)
    }
    #expect(words < 90 * evidence.comparisons.count)

    let json = evidence.comparisons.map {
      EvidenceJSON(file: "system.yaml").comparison($0, in: evidence, of: result.analysis.knowledge)
    }
    #expect(source.recheck(["evidence": .array(json)]).holds)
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

  @Test func `a mechanism that no requirement depends on has no benchmark`() throws {
    let spec = try text("decisions/consensus").replacing(/\nrequirements: .*/, with: "")
    #expect(try comparisons(spec).isEmpty)
  }

  @Test func `a proposal has no option in use, and reproduces its benchmark`() throws {
    let result = try analyze(try text("designs/outgoing-webhooks"))
    let evidence = EvidenceSource(Report(result.analysis)).comparisons(depth: .quick)
    #expect(!evidence.comparisons.flatMap(\.rows).contains { $0.isInUse })
    let section = try #require(ComparisonSection(evidence, file: "system.yaml").full())
    #expect(try result.report().contains(section))
  }
}
