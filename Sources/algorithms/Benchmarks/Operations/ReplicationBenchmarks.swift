import ReferenceAlgorithms

extension OperationBenchmarks {
  private static let writes = 256

  static let primaryBackup = AlgorithmBenchmarks(
    "primary-backup",
    "CPU time per write on the primary, without waiting for a standby and with waiting for one.",
    by: "nodes", [2, 3, 5]
  ) { nodes in
    func recording(_ acknowledgement: PrimaryBackup.Acknowledgement) -> Recording<PrimaryBackup> {
      let settings = PrimaryBackup.Settings(
        replicas: nodes, acknowledgement: acknowledgement, failover: .none)
      var group = DirectGroup(
        (0..<nodes).map { PrimaryBackup($0, settings: settings, disk: .init()) }, observing: 0)
      return group.record(decisions: writes) { group in
        for number in 1...writes {
          group.submit(.write(key: number % 10, value: number), id: number, of: 0)
        }
      }
    }
    return BenchmarkSubject([
      OperationBenchmark("asynchronous", replaying: recording(.asynchronous)),
      OperationBenchmark("synchronous", replaying: recording(.synchronous(copies: 1))),
    ])
  }

  static let leaderlessQuorum = AlgorithmBenchmarks(
    "leaderless-quorum", "CPU time per majority write on its coordinator, including all messages.",
    by: "replicas", [3, 5, 9]
  ) { replicas in
    let settings = LeaderlessQuorum.Settings(
      replicas: replicas, read: replicas / 2 + 1, write: replicas / 2 + 1, conflict: .lastWriterWins
    )
    var group = DirectGroup(
      (0..<replicas).map { LeaderlessQuorum($0, settings: settings, disk: .init()) }, observing: 0)
    let recording = group.record(decisions: writes) { group in
      for number in 1...writes {
        group.submit(.write(key: number % 10, value: number, context: .init()), id: number, of: 0)
      }
    }
    return BenchmarkSubject([OperationBenchmark("coordinator", replaying: recording)])
  }
}
