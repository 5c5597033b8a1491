import Benchmarks
import Knowledge

/// The sizes of quorums, and Raft and Paxos against PBFT.
extension Experiment {
  func replicasDown(_ options: [BenchmarkOption]) -> Comparison {
    let down = count(.faults, else: 2, in: 2...4)
    let contenders = options.map { option -> Contender<BuiltRun> in
      let isSmall = [.anyReplica, .smallQuorum, .smallRaft].contains(option)
      let count = isSmall ? 2 * down - 1 : 2 * down + 1
      let quorum = option == .anyReplica ? 1 : count / 2 + 1
      guard ![.raft, .smallRaft].contains(option) else {
        return .init(
          run(.raft, on: Self.spread(count)), "Raft, \(quorum) of \(count)",
          "Raft with \(count) voters",
          winsIf: "linearizable, with \(count - quorum) down", weakness: "refused")
      }
      var built = run(.leaderlessQuorum, on: Self.spread(count))
      (built.run.settings.readQuorum, built.run.settings.writeQuorum) = (quorum, quorum)
      return .init(
        built, "R = W = \(quorum) of \(count)", "a quorum of \(quorum)",
        winsIf: quorum == 1 ? "an old value will do" : "\(count - quorum) may be down",
        weakness: quorum == 1 ? "stale" : "refused")
    }
    let runs = contenders.map(\.model)
    let trials = runs.map { QuorumTrial(seeded($0)) }
    return table(
      .replication, contenders, title: "\(down) replicas\(naming("of")) are down",
      setup: "Stale reads are counted separately, after writes that reached only their quorum.",
      heading: "Quorum",
      columns: [
        Column(
          "refused", "Writes refused", "refused writes",
          shares: trials.map { $0.refused(down: down) }),
        Column("stale", "Stale reads", "stale reads", shares: trials.map(\.staleReads)),
        messages(of: runs),
      ],
      lesson:
        "Overlapping quorums prevent stale reads, and need 2f + 1 replicas to work with f down.")
  }

  func lyingLeader(_ contenders: [Contender<BuiltRun>], clients region: String, remark: String)
    -> Comparison
  {
    let runs = contenders.map(\.model)
    let dissenters = runs.map { built -> Comparison.MeasuredValue in
      let trial = EquivocationTrial(seeded(built))
      return .init(
        id: "diverges", value: Double(trial.dissenters), unit: "count",
        amount: "\(trial.dissenters) of \(trial.logs.count)")
    }
    let gaps = runs.map { trial($0).failovers(recovery: $0.recovery) }
    return table(
      .consensus, contenders, title: "The leader\(naming("of")) lies",
      setup:
        "It proposes different writes to the two halves of the group. \(remark) Signatures cost no CPU time.",
      heading: "Protocol and quorum",
      columns: [
        Column("Honest replicas that diverge", "diverging replicas", dissenters),
        messages(of: runs),
        latency(of: runs, from: region, "write"),
        Column("failover", "Outage after a crash", "the outage", times: gaps),
      ],
      lesson: "Raft and Paxos cost the same, and only PBFT keeps the honest replicas in agreement.")
  }

  func lyingLeader(_ options: [BenchmarkOption]) -> Comparison {
    let (count, regions) = (
      count(.replicas, else: 4, in: 4...10), count(.regions, else: 1, in: 1...10)
    )
    let wait = timeout(else: 1, regions: regions)
    let contenders = options.map { option -> Contender<BuiltRun> in
      let kind: ProtocolKind = option == .pbft ? .pbft : option == .paxos ? .multiPaxos : .raft
      let built = run(kind, on: Self.spread(count, regions: regions), timeout: wait)
      let shape = CommitShape(built)
      let winsIf = [.pbft: "a member may lie", .multiPaxos: "your store already uses it"][kind]
      return .init(
        built, "\(shape.algorithm!), \(shape.acknowledgments) of \(count)", shape.algorithm!,
        winsIf: winsIf ?? "members only crash", weakness: "diverges")
    }
    return lyingLeader(
      contenders, clients: "0",
      remark: "The timeout is \(Self.text(wait))\(regions > 1 ? ", with \(distance)" : "").")
  }

  private func messages(of runs: [BuiltRun]) -> Column {
    let counts = runs.map { SampleMean(seeded($0).costs()?.messages ?? 0) }
    return Column(
      "Messages per write", "the messages per write",
      counts.map { .init(id: Metric.messages.id, $0) })
  }
}
