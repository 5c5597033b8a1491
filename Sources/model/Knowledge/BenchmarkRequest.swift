/// A fault that tells some options apart. Each has one benchmark, which `analyze`, `review`, `explain`
/// and `bench` all run. The cases are in the order of the questions.
package enum BenchmarkFault: String, Sendable, CaseIterable {
  case readsInPartition = "reads-in-partition"
  case partition
  case limitInPartition = "limit-in-partition"
  case leaderLoss = "leader-loss"
  case regionLoss = "region-loss"
  case replicasDown = "replicas-down"
  case lyingLeader = "lying-leader"
  case race
  case lostResponse = "lost-response"
  case publisherCrash = "publisher-crash"
  case coordinatorCrash = "coordinator-crash"
  case pausedHolder = "paused-holder"
  case clockSkew = "clock-skew"
  case reorderedReplication = "reordered-replication"
  case concurrentUpdates = "concurrent-updates"
  case congestion
  case memberCrash = "member-crash"

  /// The options that its benchmark can run, the simplest first.
  package var options: [BenchmarkOption] {
    switch self {
    case .readsInPartition: [.leader, .copy]
    case .partition: [.leader, .raft, .home, .lastWriterWins, .merge, .leaderless]
    case .limitInPartition: [.merge, .leader, .escrow]
    case .leaderLoss: [.oneNode, .asynchronous, .synchronous, .raft]
    case .regionLoss: [.oneRegion, .asynchronous, .synchronous, .raft]
    case .replicasDown: [.anyReplica, .smallQuorum, .leaderless, .smallRaft, .raft]
    case .lyingLeader: [.raft, .paxos, .pbft]
    case .race: [.unguarded, .conditional]
    case .lostResponse: [.noRetry, .blindRetry, .keyedRetry]
    case .publisherCrash: [.dualWrite, .outbox]
    case .coordinatorCrash: [.unrecorded, .unloggedCommit, .twoPhaseCommit, .saga, .choreography]
    case .pausedHolder: [.unfenced, .fenced]
    case .clockSkew: [.wall, .lamport, .hybrid, .vector]
    case .reorderedReplication: [.hybrid, .vector]
    case .concurrentUpdates:
      [.lastWriterWins, .union, .counter, .set, .fields, .sequence, .siblings]
    case .congestion: [.shortTimeout, .heartbeats, .phiAccrual]
    case .memberCrash: [.heartbeats, .gossip]
    }
  }
}

/// A row of a benchmark.
package enum BenchmarkOption: String, Sendable, CaseIterable {
  case leader, copy, home, merge, leaderless, escrow
  case oneNode = "one-node"
  case oneRegion = "one-region"
  case asynchronous, synchronous, raft, paxos, pbft
  case anyReplica = "any-replica"
  case smallQuorum = "small-quorum"
  case smallRaft = "small-raft"
  case unguarded, conditional
  case noRetry = "no-retry"
  case blindRetry = "blind-retry"
  case keyedRetry = "keyed-retry"
  case dualWrite = "dual-write"
  case outbox, unrecorded, saga, choreography
  case unloggedCommit = "unlogged-commit"
  case twoPhaseCommit = "two-phase-commit"
  case unfenced, fenced, wall, lamport, hybrid, vector
  case lastWriterWins = "last-writer-wins"
  case union, counter, set, fields, sequence, siblings
  case shortTimeout = "short-timeout"
  case phiAccrual = "phi-accrual"
  case heartbeats, gossip
}

/// A figure of the system that a benchmark runs on. Times are in seconds, and rates per second.
package enum BenchmarkFigure: String, Sendable, CaseIterable {
  case rate, keys
  case hottestShare = "hottest_share"
  /// The requests that one row can accept.
  case limit
  case replicas, faults, regions
  case roundTrip = "round_trip"
  case timeout
  /// 1 if an operator decides a regional failover.
  case manual
  case steps
  case callTime = "call_time"
  case lease, renewal
  case clockOffset = "clock_offset"
  case interval, members
}

/// A decision's benchmark: its option against the rival, with the decision's own figures.
package struct BenchmarkRequest: Sendable {
  package let fault: BenchmarkFault
  /// The rival, the chosen option, and any further rows.
  package let options: [BenchmarkOption]
  /// A figure that is missing, zero or infinite is assumed.
  package let figures: [BenchmarkFigure: Double]
  /// The decision's ID, and the names that it is about.
  package let decision: String
  package let subjects: [String]

  package init(
    _ fault: BenchmarkFault, options: [BenchmarkOption], figures: [BenchmarkFigure: Double] = [:],
    decision: String = "", subjects: [String] = []
  ) {
    (self.fault, self.options, self.figures) = (fault, options, figures)
    (self.decision, self.subjects) = (decision, subjects)
  }
}
