import SystemModel

/// A store's nodes and their locations, and the failures that it tolerates.
///
/// If a product keeps fewer replicas of an item (`copies`) than it has nodes, `ReplicaPlacement`
/// determines where they are.
package struct StoreNodes: Sendable {
  package struct Node: Sendable {
    package let place: Place
    package let role: ReplicaRole?

    package init(place: Place, role: ReplicaRole?) {
      self.place = place
      self.role = role
    }
    package var votes: Bool { role != .learner }
    package var holdsData: Bool { role != .witness }
  }

  /// The replication parameters needed for quorum arithmetic.
  package struct Scheme: Sendable, Hashable {
    package var replication: String?
    /// The number of acknowledgments that a write waits for, including the leader's.
    package var writeQuorum: Int?
    /// How many of the item's own replicas must be reachable, if that is fewer than `writeQuorum`.
    var leastForWrite: Int?
    package var copies: Int?
    /// The number of replicas that a quorum is drawn from, if each region forms its own quorum.
    package var copiesInRegion: Int?
    /// The number of nodes that must be up for a write, if any node can replace a failed node.
    package var placedOver: Int?
    /// The region that holds all voting replicas of an item, if there is one.
    package var home: String?
    /// Whether failover is automatic.
    package var isAutomatic: Bool?
    package var hasLeader: Bool
    package var tolerance: Tolerance

    package init(
      replication: String? = nil, writeQuorum: Int? = nil, leastForWrite: Int? = nil,
      copies: Int? = nil, copiesInRegion: Int? = nil, placedOver: Int? = nil, home: String? = nil,
      isAutomatic: Bool? = nil, hasLeader: Bool, tolerance: Tolerance
    ) {
      self.replication = replication
      self.writeQuorum = writeQuorum
      self.leastForWrite = leastForWrite
      self.copies = copies
      self.copiesInRegion = copiesInRegion
      self.placedOver = placedOver
      self.home = home
      self.isAutomatic = isAutomatic
      self.hasLeader = hasLeader
      self.tolerance = tolerance
    }

    /// Whether each write needs a majority or a Byzantine quorum.
    package var isConsensus: Bool { tolerance == .majority || tolerance == .byzantine }

    /// Whether voting nodes in this location take part in the quorum.
    package func votes(at place: Place) -> Bool { home.map { $0 == place.region } ?? true }

    /// The rule that determines whether enough nodes remain after a failure.
    package enum Tolerance: Sendable, Hashable {
      case majority, byzantine, quorum, leaderBased
    }
  }

  package let nodes: [Node]
  /// The nodes' zones and regions, without duplicates, in node order.
  package let zones: [Place]
  package let regions: [String]
  /// The number of replicas of an item in each region. The dictionary is empty unless replica
  /// counts are specified per region.
  package let shares: [String: Int]
  private let voting: ReplicaPlacement.NodeLayout<Node>
  private let holding: ReplicaPlacement.NodeLayout<Node>
  /// The voters of each region.
  private let votingByRegion: [ReplicaPlacement.NodeLayout<Node>]

  package init(nodes: [Node], shares: [String: Int] = [:]) {
    self.nodes = nodes
    self.shares = shares
    zones = Self.unique(nodes.map(\.place))
    regions = Self.unique(zones.map(\.region))
    let voters = nodes.filter(\.votes)
    voting = ReplicaPlacement.NodeLayout(voters, shares: shares, at: \.place)
    holding = ReplicaPlacement.NodeLayout(nodes.filter(\.holdsData), shares: shares, at: \.place)
    votingByRegion = regions.map { region in
      ReplicaPlacement.NodeLayout(
        voters.filter { $0.place.region == region }, shares: shares, at: \.place)
    }
  }

  package var voters: [Node] { voting.nodes }
  package var holders: [Node] { holding.nodes }

  /// The maximum number of replicas of an item.
  package var capacity: Int { holding.capacity }

  /// The minimum number of replicas that any item has in a region.
  package func copies(in region: String, of copies: Int?) -> Int {
    holding.survivingReplicas(of: copies ?? capacity) { $0.place.region != region }
  }

  package var leader: Place? {
    (nodes.first { $0.role == .leader } ?? nodes.first)?.place
  }

  /// Returns the largest number of voters in any one group, such as a zone. A region without zones
  /// counts as one zone.
  package func largestGroup(by key: (Place) -> String) -> Int {
    var counts: [String: Int] = [:]
    for node in voters { counts[key(node.place), default: 0] += 1 }
    return counts.values.max() ?? 0
  }

  /// Returns whether the store keeps accepting writes, without manual intervention, if all the
  /// nodes selected by `isLost` fail.
  ///
  /// - Returns: `nil` if the replication scheme does not determine the outcome.
  package func writesContinue(without isLost: (Place) -> Bool, _ scheme: Scheme) -> Bool? {
    let left = nodes.filter { !isLost($0.place) }
    if left.count == nodes.count { return true }
    if left.isEmpty { return false }
    switch scheme.tolerance {
    case .majority:
      let voting =
        scheme.home == nil
        ? self.voting
        : ReplicaPlacement.NodeLayout(voters.filter { scheme.votes(at: $0.place) }, at: \.place)
      let copies = min(scheme.copies ?? voting.nodes.count, voting.nodes.count)
      return survivingReplicas(copies, on: voting, isLost) >= copies / 2 + 1
    case .byzantine:
      return left.count(where: \.votes) >= voters.count - (voters.count - 1) / 3
    case .quorum:
      let copies = min(scheme.copies ?? voters.count, voters.count)
      guard let quorum = scheme.leastForWrite ?? scheme.writeQuorum else { return nil }
      if let inRegion = scheme.copiesInRegion, regions.count > 1 {
        return everyRegionHasQuorum(inRegion, quorum, isLost)
      }
      return survivingReplicas(copies, on: voting, isLost) >= quorum
    case .leaderBased:
      guard left.contains(where: { $0.holdsData && scheme.votes(at: $0.place) && $0.votes }) else {
        return false
      }
      // The store handles failover within its home region automatically.
      if scheme.home != nil { return true }
      let copies = min(scheme.copies ?? holders.count, holders.count)
      let quorum = max(1, scheme.leastForWrite ?? scheme.writeQuorum ?? 1)
      if let needed = scheme.placedOver {
        if left.count(where: \.holdsData) < min(needed, holders.count) { return false }
      } else if survivingReplicas(copies, on: holding, isLost) < quorum {
        return false
      }
      // With fewer replicas than nodes, every node is the leader for some items.
      let losesLeader = copies < holders.count || leader.map(isLost) ?? false
      return losesLeader && scheme.hasLeader ? scheme.isAutomatic : true
    }
  }

  /// Returns whether every surviving region has its own quorum, as region-local quorums require.
  private func everyRegionHasQuorum(_ copies: Int, _ quorum: Int, _ isLost: (Place) -> Bool) -> Bool
  {
    let quorum = Access.Quorum(answers: quorum, least: quorum, inRegion: copies)
    return votingByRegion.allSatisfy { part in
      part.capacity == 0 || part.nodes.allSatisfy { isLost($0.place) }
        || survivingReplicas(copies, on: part, isLost)
          >= quorum.least(of: min(copies, part.capacity))
    }
  }

  private func survivingReplicas(
    _ copies: Int, on ground: ReplicaPlacement.NodeLayout<Node>, _ isLost: (Place) -> Bool
  ) -> Int {
    ground.survivingReplicas(of: copies) { isLost($0.place) }
  }

  /// Returns the number of nodes that can fail, one at a time and in the worst order, while writes
  /// continue.
  package func tolerated(_ scheme: Scheme) -> Int? {
    switch scheme.tolerance {
    case .majority: return (min(scheme.copies ?? voters.count, voters.count) - 1) / 2
    case .byzantine: return (voters.count - 1) / 3
    case .quorum:
      let all = min(scheme.copies ?? voters.count, voters.count)
      let copies = regions.count > 1 ? min(scheme.copiesInRegion ?? all, all) : all
      return (scheme.leastForWrite ?? scheme.writeQuorum).map { max(0, copies - max($0, 1)) }
    case .leaderBased:
      guard let isAutomatic = scheme.isAutomatic else { return nodes.count < 2 ? 0 : nil }
      guard isAutomatic else { return 0 }
      let copies = min(scheme.copies ?? holders.count, holders.count)
      // At least one replica of the existing data must survive, regardless of how many nodes
      // remain.
      if let needed = scheme.placedOver { return max(0, min(holders.count - needed, copies - 1)) }
      return max(0, copies - max(1, scheme.leastForWrite ?? scheme.writeQuorum ?? 1))
    }
  }

  private static func unique<Element: Hashable>(_ items: [Element]) -> [Element] {
    var seen: Set<Element> = []
    return items.filter { seen.insert($0).inserted }
  }
}
