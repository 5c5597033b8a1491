/// Microbenchmarks of the CPU cost of the reference algorithms, excluding network and disk.
package enum OperationBenchmarks {
  /// All operation benchmarks, in the order in which tables list them.
  package static let all: [AlgorithmBenchmarks] =
    clocks + convergentStates + [missedHeartbeats, phiAccrual, raft, multiPaxos, pbft]
    + [primaryBackup, leaderlessQuorum, twoPhaseCommit, lease, saga, outbox]

  /// An empty loop, which measures the overhead of the harness.
  package static let harness = AlgorithmBenchmarks(
    "harness", "The loop overhead that is included in every timing.", by: "loop", [1]
  ) { _ in
    BenchmarkSubject([
      OperationBenchmark("empty", state: { 0 }) { number, count in
        for _ in 0..<count { keep(number) }
      }
    ])
  }
}
