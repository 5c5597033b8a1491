import Quantities
import ReferenceAlgorithms
import Simulation

/// Measures what the sizes of a store's quorums decide: stale reads, and writes with replicas down.
package struct QuorumTrial: Sendable {
  private let run: ProtocolRun

  /// - Parameter run: A run of Raft or of leaderless quorums.
  package init(_ run: ProtocolRun) { self.run = run }

  /// The share of the writes that fail while the last `count` replicas are down.
  package func refused(down count: Int) -> SampleMean {
    var run = run
    let down = run.deployment.nodes.indices.suffix(count).map { Fault.Target.node($0) }
    (run.load.reads, run.load.warmUp, run.load.duration) = (0, 1_000_000_000, 2_000_000_000)
    run.faults = [.init(at: 0, .nodeLoss(down))]
    return SampleMean(1 - (run.figures()?.overall.during.answeredShare ?? 1))
  }

  /// The share of the reads that miss a write which reached only its write quorum. Each replica
  /// receives an equal share of the reads.
  package var staleReads: SampleMean {
    run.kind == .raft
      ? Self.staleReads(RaftBench(run: run)) : Self.staleReads(QuorumBench(run: run))
  }

  private static func staleReads<Bench: ClientBench, P>(_ bench: Bench) -> SampleMean
  where Bench.W == RegisterWorkload<P> {
    let (sites, second) = (bench.run.deployment.nodes, Nanoseconds(1_000_000_000))
    let quorum = bench.run.settings.writeQuorum ?? sites.count / 2 + 1
    var stall = FaultSchedule.Entry.cut(
      Array(0..<quorum), from: Array(quorum..<sites.count), for: second / 2)
    stall.at = second
    var simulator = bench.simulator(faults: [stall])
    let keys = 1...40 * sites.count

    while simulator.next(until: second) != nil {}
    for key in keys {
      let write = P.request(.write(key: key, value: key), client: key, number: 1)
      _ = simulator.submit(write, to: 0, from: sites[0])
    }
    while simulator.next(until: second + second / 2) != nil {}
    for key in keys {
      let node = key % sites.count
      _ = simulator.submit(
        P.request(.read(key: key), client: key, number: 2), to: node, from: sites[node])
    }
    var misses: [Int] = []
    while let occurrence = simulator.next(until: 3 * second) {
      if case .answered(_, let response) = occurrence,
        case .done(.values(let values)) = P.reply(response)
      {
        misses.append(values.isEmpty ? 1 : 0)
      }
    }
    return SampleMean(SampleMean(of: misses).value)
  }
}
