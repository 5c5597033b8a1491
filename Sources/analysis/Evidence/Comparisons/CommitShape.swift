import Benchmarks

/// How many replicas must acknowledge a write before it commits, and where those replicas are.
struct CommitShape: Equatable {
  let kind: ProtocolKind
  /// The number of nodes whose acknowledgment counts toward a commit.
  let nodes: Int
  let acknowledgments: Int
  /// Whether every acknowledged write has reached a replica outside the first node's zone.
  let leavesZone: Bool
  let leavesRegion: Bool
  let zones: Int
  /// The number of voting nodes in the first node's zone, including the first node.
  let neighbors: Int
  /// The nodes that a commit can wait for. A region that only an operator promotes just follows.
  private let members: Int

  init(_ built: BuiltRun) {
    let settings = built.run.settings
    let sites = built.sites.enumerated().filter { !settings.nonVoters.contains($0.offset) }.map(
      \.element)
    let count = sites.count
    let needed =
      switch built.run.kind {
      case .asynchronous, .multiLeader: 1
      case .synchronous, .semiSynchronous: 1 + settings.standbysAwaited
      case .leaderlessQuorum: settings.writeQuorum ?? 1
      case .pbft, .hotStuff, .tendermint: count < 4 ? count : (count + (count - 1) / 3) / 2 + 1
      default: count / 2 + 1
      }
    (kind, nodes, acknowledgments) = (built.run.kind, count, min(needed, count))
    (zones, neighbors) = (Set(sites.map(\.zone)).count, sites.count { $0.zone == sites[0].zone })
    leavesZone = min(needed, count) > neighbors
    let local = sites.count { $0.region == sites[0].region }
    leavesRegion = min(needed, count) > local
    if case .ordinary = built.regionFailover {
      members = count
    } else {
      members = needed > local ? count : local
    }
  }

  var hasPrimary: Bool { kind.hasPrimary }

  /// Returns a row title such as `2 of 3 replicas, across zones`. It mentions the placement only if
  /// that differs from the placement of `other`.
  func title(beside other: CommitShape) -> String {
    if nodes == 1 { return "A single node" }
    if acknowledgments == 1 { return kind.isLeaderless ? "One replica" : "The leader alone" }
    let noun = kind.isByzantine ? "validators" : algorithm == nil ? "replicas" : "voters"
    let title = "\(acknowledgments) of \(members) \(noun)"
    if leavesRegion != other.leavesRegion {
      return title + (leavesRegion ? ", across regions" : ", within one region")
    }
    guard other.acknowledgments > 1 else { return title }
    if leavesZone == other.leavesZone {
      return nodes == other.nodes && neighbors != other.neighbors
        ? "\(title), in \(zones) zones" : title
    }
    return title + (leavesZone ? ", across zones" : ", within one zone")
  }

  /// The name of the consensus algorithm, if the protocol is one.
  var algorithm: String? {
    [.raft: "Raft", .multiPaxos: "Multi-Paxos", .pbft: "PBFT", .tendermint: "Tendermint"][kind]
  }
}
