import SystemModel

/// A store's nodes and their locations.
///
/// If a product keeps fewer replicas of an item (`copies`) than it has nodes, `ReplicaPlacement`
/// determines where they are.
package struct StoreNodes: Sendable {
  package struct Node: Hashable, Sendable {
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
    /// How many of an item's designated replicas a write must reach, if that is fewer than
    /// `writeQuorum`, as in a sloppy quorum.
    var leastForWrite: Int?
    package var copies: Int?
    /// The number of replicas that a quorum is drawn from, if each region forms its own quorum.
    package var copiesInRegion: Int?
    /// The number of nodes that a write is striped across. A write needs that many nodes to be up,
    /// regardless of which ones.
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
  package let voters: [Node]
  private let holding: ReplicaPlacement.NodeLayout<Node>

  package init(nodes: [Node], shares: [String: Int] = [:]) {
    self.nodes = nodes
    self.shares = shares
    zones = unique(nodes.map(\.place))
    regions = unique(zones.map(\.region))
    voters = nodes.filter(\.votes)
    holding = ReplicaPlacement.NodeLayout(nodes.filter(\.holdsData), shares: shares, at: \.place)
  }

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

}
