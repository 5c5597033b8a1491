import Adviser
import Analysis
import DSDesignKit
import Design
import Evidence
import GeneratedSpecs
import Knowledge
import ReportBuilder
import TestScale
import Testing

/// A report's benchmarks support what it recommends.
struct BenchmarkLaws {
  /// Each figure of a row, negated where more is better.
  private func costs(of row: Comparison.Row) -> [Double] {
    row.figures.map { $0.map { $0.id == "harmful_pause" ? -$0.value : $0.value } ?? 0 }
  }

  /// The rival is not recommended, and no row is better than the recommended one in every column.
  private func check(_ comparison: Comparison, in text: String) throws {
    let told = Comment(rawValue: text + "\n" + comparison.table.text(width: 200))
    let chosen = try #require(comparison.rows.first { $0.isChosen }, told)
    #expect(!comparison.rows[0].isChosen, told)
    for row in comparison.rows where costs(of: row) != costs(of: chosen) {
      #expect(zip(costs(of: row), costs(of: chosen)).contains { $0 > $1 }, told)
    }
  }

  @Test func `the rival of every advised option is worse in the harm column`() throws {
    var runs: [[String]: Int] = [:]
    for seed in 0..<scaled(2_000, quick: 150) {
      let sample = try Sample(AdviceGenerator.spec(seed: seed))
      let advice = try #require(sample.result.presented.proposal).advice
      for request in advice.decisions.compactMap(advice.benchmark) {
        let key = [request.fault.rawValue] + request.options.map(\.rawValue)
        runs[key, default: 0] += 1
        guard runs[key]! <= scaled(30, quick: 1) else { continue }
        let comparison = Experiment.run(request, depth: .quick, seed: 1)
        try check(comparison, in: sample.text)
        #expect(costs(of: comparison.rows[0])[0] > costs(of: comparison.rows[1])[0], "\(request)")
      }
    }
    #expect(runs.count > 25)
  }

  @Test func `no row beats the recommended one for an existing system`() throws {
    var count = 0
    try checkLaw(inAtLeast: 0) { sample, _ in
      for comparison in EvidenceSource(sample.result.presented).comparisons(depth: .quick)
        .comparisons
      {
        try check(comparison, in: sample.text)
        count += 1
      }
    }
    #expect(count > 0)
  }
}
