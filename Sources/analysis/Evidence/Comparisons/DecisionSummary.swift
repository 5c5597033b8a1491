import Benchmarks

/// One screen with the options of each decision, for plain `bench`.
package enum DecisionSummary {
  /// Summarizes the first comparison of each topic. The table fits 80 columns.
  package static func table(_ comparisons: [Comparison]) -> BenchmarkTable {
    let first = ComparisonTopic.allCases.compactMap { topic in
      comparisons.first { $0.topic == topic }
    }
    let rows = first.flatMap { comparison in
      let (labels, harm, cost) = layout(comparison.topic)
      return comparison.rows.enumerated().map { index, row -> [String] in
        func text(_ id: String) -> String {
          row.allFigures.first { $0.id.hasPrefix(id) }?.amount ?? "–"
        }
        let (name, condition) = option(row.algorithm, in: comparison.topic, figure: text)
        return [labels.dropFirst(index).first ?? "", name, text(harm), text(cost), condition]
      }
    }
    return BenchmarkTable(
      "Decisions in a sample system: 100 requests/s, 3 zones, 60 ms to a second region",
      columns: [
        .init("decision (harm; cost)", isNumber: false), .init("option", isNumber: false),
        .init("harm"), .init("cost"), .init("wins if", isNumber: false),
      ],
      rows: rows,
      notes: ["Counts are per fault. For your system, run: dsdesign bench --system FILE"])
  }

  /// A topic's two labels, and the IDs of the figures for its harm and its cost.
  private static func layout(_ topic: ComparisonTopic) -> ([String], harm: String, cost: String) {
    switch topic {
    case .replication: (["Replication", " lost writes; latency"], "lost_per_fault", "p50@")
    case .consensus: (["Consensus", " failover; messages"], "failover", "messages")
    case .partition: (["Partition of 1 min", " overwritten; refused"], "overwritten", "refused")
    case .transaction: (["Transactions", " blocked; latency"], "blocked", "p50@")
    case .publication: (["Events", " lost events; delay"], "lost_per_fault", "publication_delay")
    case .fencing: (["Lease", " harmful pause; msgs"], "harmful_pause", "messages")
    case .conflicts: (["Conflicts", " lost updates; size"], "lost_share", "metadata")
    case .clock: (["Clocks", " reversed pairs; size"], "harm:reversed", "metadata")
    case .detection: (["Failure detection", " harmful pause; delay"], "harmful_pause", "reaction")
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
    case (.partition, _) where figure("overwritten") == "0": ("CP", "an invariant must hold")
    case (.partition, _): ("AP", "both sides must answer")
    case (.transaction, .twoPhaseCommit): ("2PC", "cold rows, fast restart")
    case (.transaction, _): ("saga", "partial states may show")
    case (.publication, .dualWrite): ("dual write", "events can be rebuilt")
    case (.publication, _): ("outbox", "no event may be lost")
    case (.fencing, .lease): ("unfenced", "double work is harmless")
    case (.fencing, _): ("fenced", "a stale write does harm")
    case (.conflicts, _) where algorithm == MergeKind.register.rawValue:
      ("LWW", "each key has one writer")
    case (.conflicts, _): ("CRDT", "writers share a key")
    case (.clock, _) where algorithm == ClockKind.wall.rawValue:
      ("wall", "writes are \(figure("commit_wait")) apart")
    case (.clock, _): ("hybrid", "writes come closer")
    case (.detection, .phiAccrual): ("φ accrual", "delays vary (not run)")
    case (.detection, _): ("heartbeat", "pauses are under \(figure("harmful_pause"))")
    }
  }
}
