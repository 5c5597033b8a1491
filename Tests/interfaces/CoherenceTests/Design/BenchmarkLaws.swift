import Analysis
import DSDesignKit
import Design
import Evidence
import GeneratedSpecs
import ReportBuilder
import TestScale
import Testing

/// A report's benchmarks support what it recommends.
struct BenchmarkLaws {
  /// The columns of each kind of comparison, by the heading of its options.
  private static let columns: [String: [String]] = {
    let commit = ["Acknowledged writes lost", "Writes resume after", "Median write"]
    let clock = ["Pairs reversed", "Metadata per write", "Wait needed to order them"]
    return [
      "Commit waits for": commit, "Replication": commit,
      "Failover": ["Writes resume after", "Median write"],
      "Failover timeout": [
        "Writes resume after", "Shortest pause that causes a failover", "Median write",
      ],
      "Protocol and quorum": ["Replicas diverge", "Failover", "Median write", "Messages"],
      "A write needs": ["Writes refused", "Writes overwritten", "Median write"],
      "Coordination": ["Left unfinished and unnoticed", "Median request"],
      "Atomic commit": [
        "Left unfinished and unnoticed", "Others blocked", "Seen half done", "Median request",
      ],
      "Publishing": [
        "Events lost", "Lost after a 1 s broker outage", "Duplicates", "Publication delay",
      ],
      "Lease": ["Pause needed for a stale write", "Takeover after a crash", "Messages per write"],
      "Conflict resolution": ["Updates lost", "Lost in a partition", "Metadata"],
      "Delete against update": ["Deletes undone", "Later updates discarded"],
      "Clock": clock, "Causal clock": clock + ["Reads that miss the first write"],
      "Heartbeats": [
        "Pause taken for a crash", "Crash detected after", "Hourly false suspicions on such a link",
      ],
      "Detector": [
        "Crash detected after", "Messages per member per second", "Healthy peers taken for dead",
      ],
    ]
  }()

  /// Each figure of a row, negated where more is better.
  private func costs(of row: Comparison.Row) -> [Double] {
    row.figures.map { $0.map { $0.id == "harmful_pause" ? -$0.value : $0.value } ?? 0 }
  }

  /// - Returns: The number of benchmarks.
  private func check(_ sample: Sample) throws -> Int {
    let report = sample.result.presented
    let comparisons = EvidenceSource(report).comparisons(depth: .quick).comparisons
    for comparison in comparisons {
      let told = Comment(rawValue: sample.text + "\n" + comparison.table.text(width: 200))
      let chosen = try #require(comparison.rows.first { $0.isChosen }, told)
      #expect(comparison.columns == Self.columns[comparison.heading], told)
      #expect(!comparison.rows[0].isChosen, told)
      for row in comparison.rows where costs(of: row) != costs(of: chosen) {
        #expect(zip(costs(of: row), costs(of: chosen)).contains { $0 > $1 }, told)
      }
      guard let design = report.proposal?.written?.analysis,
        comparison.title.contains(/leader|its node/),
        let outage = chosen.figures.first(where: { ["outage", "failover"].contains($0?.id) })??
          .value,
        let pause = design.numbers.operations.flatMap(\.losses).filter({ loss, outcome in
          loss.kind == .node && loss.component == comparison.subject && outcome.state == .pauses
        }).map(\.outcome.pauseSeconds).max()
      else { continue }
      #expect(abs(outage / 1_000 - pause) <= 0.2 * pause + 2, told)
    }
    return comparisons.count
  }

  @Test func `no row beats the recommended one in a proposal`() throws {
    let counts = try (0..<scaled(240, quick: 20)).map { seed in
      let spec =
        switch seed % 4 {
        case 0: RequirementsGenerator.spec(seed: seed)
        case 1: WorkflowGenerator.spec(seed: seed)
        default: TextbookProblem(seed * 7919 % TextbookProblem.count).spec
        }
      return try check(Sample(spec))
    }
    #expect(3 * counts.count { $0 > 0 } > counts.count)
  }

  @Test func `no row beats the recommended one for an existing system`() throws {
    var count = 0
    try checkLaw(inAtLeast: 0) { sample, _ in count += try check(sample) }
    #expect(count > 0)
  }
}
