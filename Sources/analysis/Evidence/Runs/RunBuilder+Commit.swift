import Analysis
import Quantities
import Simulation

extension RunBuilder {
  /// Models the commit latency of a store that is simulated as a single node: its flush plus the
  /// median round trip to the replicas that it waits for. Any wait for the next block is excluded.
  func commit(of store: StoreInputs) -> DiskModel {
    let copies = store.votersFirst(for: Self.protocolKind(of: store))
    let awaited: Int
    var atCopies = 0.0
    switch store.replication {
    case _ where store.answersEarly: awaited = (store.writeQuorum ?? 1) - 1
    case "raft", "zab", "paxos": awaited = copies.count / 2
    case "bft": awaited = copies.count - 1 - (copies.count - 1) / 3
    case "quorum": awaited = (store.writeQuorum ?? 2) - 1
    case "sync", "semi-sync":
      awaited = max(1, (store.writeQuorum ?? 2) - 1)
      // The standby flushes after the primary does, not in parallel.
      atCopies = store.flushMedian.milliseconds
    default: awaited = 0
    }
    guard let leader = copies.first, awaited > 0, copies.count > 1 else {
      return DiskModel(sync: store.flush)
    }
    let paths = copies.dropFirst().map { inputs.roundTrip(from: leader, to: $0).medianMilliseconds }
      .sorted()
    let path = paths[min(awaited, paths.count) - 1] + atCopies
    return DiskModel(sync: .shifted(byMilliseconds: path, store.flush), overlaps: true)
  }
}
