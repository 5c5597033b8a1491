import Benchmarks

/// A short table of each decision's options, which `bench` prints by default.
package enum DecisionSummary {
  /// Summarizes one comparison of each topic. The table fits 80 columns.
  package static func table(_ comparisons: [Comparison]) -> BenchmarkTable {
    let rows = comparisons.flatMap { comparison in
      let (labels, harm, cost) = layout(comparison.topic)
      return comparison.rows.enumerated().map { index, row -> [String] in
        func text(_ id: String) -> String {
          row.allFigures.first { $0.id.hasPrefix(id) }?.text.replacing(" ± ", with: "±") ?? "–"
        }
        let (name, condition) = option(row.algorithm, in: comparison.topic, figure: text)
        return [labels.dropFirst(index).first ?? "", name, text(harm), text(cost), condition]
      }
    }
    return BenchmarkTable(
      "Decisions in a sample system: 100 requests/s, 3 zones, 60 ms to a second region",
      columns: [
        .init("decision", isNumber: false), .init("option", isNumber: false),
        .init("harm"), .init("cost"), .init("wins if", isNumber: false),
      ],
      rows: rows,
      notes: [
        "Each decision names its harm and cost. Counts are per fault, ± a 95% interval.",
        "For your own system, add --system FILE. For every algorithm, add --full.",
      ])
  }

  /// Returns a topic's two-line label in the table, and the ID prefixes of the metrics to show in
  /// its "harm" and "cost" columns.
  private static func layout(_ topic: ComparisonTopic) -> ([String], harm: String, cost: String) {
    switch topic {
    case .replication: (["Replication", " lost writes; p50"], "lost_per_fault", "p50@")
    case .consensus: (["Consensus", " failover; messages"], "failover", "messages")
    case .partition: (["Partition of 1 min", " lost; refused"], "overwritten", "refused")
    case .transaction: (["Transactions", " blocked; p50"], "blocked", "p50@")
    case .publication: (["Events", " lost events; delay"], "lost_per_fault", "publication_delay")
    case .fencing: (["Lease", " unsafe pause; msgs"], "harmful_pause", "messages")
    case .conflicts: (["Conflicts", " lost updates; size"], "lost_share", "metadata")
    case .clock: (["Clocks", " misordered; size"], "harm:reversed", "metadata")
    case .detection:
      (["Failure detection", " mistakes/h; delay"], "false_suspicions", "reaction")
    }
  }

  /// An option's short name, and the condition under which it is the one to use.
  private static func option(
    _ algorithm: String, in topic: ComparisonTopic, figure: (String) -> String
  ) -> (String, String) {
    switch (topic, ProtocolKind(rawValue: algorithm)) {
    case (.replication, .asynchronous): ("async", "RPO exceeds the lag")
    case (.replication, _): ("sync", "no write may be lost")
    case (.consensus, .raft): ("Raft", "nodes only crash")
    case (.consensus, .multiPaxos): ("Paxos", "nodes only crash")
    case (.consensus, _): ("PBFT", "a node may lie")
    case (.partition, _) where figure("overwritten") == "0": ("CP", "invariants must hold")
    case (.partition, _): ("AP", "both sides must work")
    case (.transaction, .twoPhaseCommit): ("2PC", "rows rarely contend")
    case (.transaction, _): ("saga", "partial work is okay")
    case (.publication, .dualWrite): ("dual write", "events may be lost")
    case (.publication, _): ("outbox", "no event may be lost")
    case (.fencing, .lease): ("unfenced", "double work is okay")
    case (.fencing, _): ("fenced", "stale writes do harm")
    case (.conflicts, _) where algorithm == MergeKind.register.rawValue:
      ("LWW", "one writer per key")
    case (.conflicts, _): ("CRDT", "writers share a key")
    case (.clock, _) where algorithm == ClockKind.wall.rawValue:
      ("wall", "writes \(figure("commit_wait")) apart")
    case (.clock, _): ("hybrid", "writes come closer")
    case (.detection, .phiAccrual): ("φ accrual", "links differ")
    case (.detection, _): ("heartbeat", "links are alike")
    }
  }
}
