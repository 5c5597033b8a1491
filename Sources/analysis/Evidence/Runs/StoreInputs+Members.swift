import Algorithms
import Analysis
import Benchmarks
import SystemGraph
import SystemModel

extension StoreInputs {
  /// Returns the nodes on which to simulate a protocol. If the store shards its items over more
  /// nodes than the replication factor, these are the replicas of one item, which clients contact
  /// directly.
  ///
  /// - Parameter changed: The number of replicas, which overrides the spec.
  func members(for kind: ProtocolKind, copies changed: Int? = nil) -> [Place] {
    let all = nodes
    guard !all.isEmpty else { return [] }
    if kind == .multiLeader, RunBuilder.protocolKind(of: self) != .multiLeader {
      // Place one leader in each region.
      let leaders = all.map(\.region).uniqued().compactMap { region in
        all.first { $0.region == region }
      }
      if leaders.count > 1 { return leaders }
    }
    return (changed ?? copies).map(places(ofCopies:)) ?? all
  }

  /// Returns the replica locations, with the voters first. For a consensus protocol, omits the
  /// non-voting replicas.
  func votersFirst(for kind: ProtocolKind, copies changed: Int? = nil) -> [Place] {
    let all = members(for: kind, copies: changed)
    guard let votingRegion, nodes.first?.region == votingRegion,
      kind == RunBuilder.protocolKind(of: self), !kind.isLeaderless
    else {
      // A witness counts toward the majority of a group that has all of the store's nodes.
      return all
        + ([.raft, .multiPaxos].contains(kind) && all.count == nodes.count ? witnesses : [])
    }
    let voters = ReplicaPlacement.sets(
      of: changed ?? copies, on: nodes.filter { $0.region == votingRegion }, shares: [:], at: \.self
    )[0]
    return voters + (kind.hasPrimary ? all.filter { $0.region != votingRegion } : [])
  }
}
