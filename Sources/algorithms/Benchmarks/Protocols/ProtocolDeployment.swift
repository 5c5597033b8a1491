import Quantities
import ReferenceAlgorithms
import Simulation

/// The deployment of a protocol: sites, the network paths between them, nodes, clients and disks.
package struct ProtocolDeployment: Sendable, Hashable {
  /// The network path between two sites.
  package struct NetworkPath: Sendable, Hashable {
    /// The round-trip time, excluding jitter.
    package var roundTrip: Nanoseconds
    /// The delay of each message in addition to half the round trip.
    package var jitter: DelayModel
    /// The fraction of messages that are lost.
    package var loss: Double
    /// Whether messages stay in order, as on a single connection.
    package var isOrdered = true

    package init(
      roundTrip: Nanoseconds, jitter: DelayModel = .constant(milliseconds: 0), loss: Double = 0
    ) {
      self.roundTrip = roundTrip
      self.jitter = jitter
      self.loss = loss
    }

    /// The 90th percentile of the jitter, or the next higher percentile that is specified. A
    /// timeout that allows for less jitter would trigger retries while responses are still in
    /// flight.
    var typicalJitter: Nanoseconds {
      switch jitter {
      case .exponential(let mean): Nanoseconds(mean * 2.3e6)
      case .percentiles(let points):
        Nanoseconds(((points.first { $0.quantile >= 0.9 } ?? points.last)?.milliseconds ?? 0) * 1e6)
      case .constant(let value): Nanoseconds(value * 1e6)
      default: 0
      }
    }
  }

  package var places: [Topology.SimulatedSite]
  /// The network paths between sites, with one row per site. The diagonal holds the path between
  /// two nodes at the same site.
  package var paths: [[NetworkPath]]
  /// The site of each node, in the order in which ``ProtocolKind`` assigns roles.
  package var nodes: [Topology.SiteID]
  /// The sites that have clients.
  package var clients: [Topology.SiteID]
  /// The default disk.
  package var disk: DiskModel
  /// Per-node overrides of `disk`.
  package var disks: [NodeID: DiskModel]
  /// The clocks of the nodes that have skew or drift.
  package var clocks: [NodeID: ClockModel]
  /// The CPU cost of messages; zero by default.
  package var processing = ProcessingCosts()

  package init(
    places: [Topology.SimulatedSite], paths: [[NetworkPath]], nodes: [Topology.SiteID],
    clients: [Topology.SiteID], disk: DiskModel = .instant, disks: [NodeID: DiskModel] = [:],
    clocks: [NodeID: ClockModel] = [:]
  ) {
    self.places = places
    self.paths = paths
    self.nodes = nodes
    self.clients = clients
    self.disk = disk
    self.disks = disks
    self.clocks = clocks
  }

  /// Spreads nodes over the zones of one region, with clients in the first zone.
  ///
  /// - Parameters:
  ///   - within: The round trip within a zone, between nodes or from a client.
  ///   - jitter: The mean jitter per message, in milliseconds.
  package static func zones(
    _ zones: Int, nodes: Int, roundTrip: Nanoseconds = 1_500_000, within: Nanoseconds = 500_000,
    jitter: Double = 0.1, disk: DiskModel = DiskModel(sync: .constant(milliseconds: 2))
  ) -> ProtocolDeployment {
    let zones = max(1, zones)
    let jitter = DelayModel.exponential(meanMilliseconds: jitter)
    let paths = (0..<zones).map { from in
      (0..<zones).map { NetworkPath(roundTrip: $0 == from ? within : roundTrip, jitter: jitter) }
    }
    return ProtocolDeployment(
      places: (0..<zones).map {
        Topology.SimulatedSite("region/\(name($0))", zone: "region/\(name($0))", region: "region")
      },
      paths: paths, nodes: (0..<max(1, nodes)).map { $0 % zones }, clients: [0], disk: disk)
  }

  private static func name(_ zone: Int) -> String {
    zone < 26 ? String(UnicodeScalar(UInt8(97 + zone))) : "z\(zone)"
  }

  /// The simulator topology, with additional nodes at the sites in `extra`.
  func topology(extra: [Topology.SiteID] = []) -> Topology {
    let nodes = nodes + extra
    let ends = nodes + places.indices
    var links: [Topology.NodePair: Link] = [:]
    for from in ends.indices {
      for to in ends.indices where from != to {
        let path = path(ends[from], ends[to])
        // Client messages are not ordered, because each client has a separate connection.
        let isOrdered = path.isOrdered && from < nodes.count && to < nodes.count
        var link = Link(
          jitter: path.jitter, loss: path.loss, reordering: isOrdered ? 0 : 1, reorderingDelay: 0)
        link.isEven = !path.isOrdered
        links[.init(from: from, to: to)] = link
      }
    }
    return Topology(
      places: places, roundTrips: paths.map { $0.map(\.roundTrip) }, nodes: nodes, links: links)
  }

  /// The network path between two sites. If none is defined, the round-trip time is zero.
  package func path(_ from: Topology.SiteID, _ to: Topology.SiteID) -> NetworkPath {
    guard paths.indices.contains(from), paths[from].indices.contains(to) else {
      return NetworkPath(roundTrip: 0)
    }
    return paths[from][to]
  }

  /// The longest round trip between two communicating endpoints, including typical jitter.
  package var longestRoundTrip: Nanoseconds {
    let used = Set(nodes + clients).sorted()
    return used.reduce(0) { longest, from in
      used.reduce(longest) { max($0, usual(from, $1)) }
    }
  }

  private func usual(_ from: Topology.SiteID, _ to: Topology.SiteID) -> Nanoseconds {
    let (there, back) = (path(from, to), path(to, from))
    return there.roundTrip + there.typicalJitter + back.typicalJitter
  }

  /// Returns a deployment for counting costs. It has the same nodes, with a uniform round-trip time
  /// between them, and one client that has no latency to any node.
  func unit(roundTrip: Nanoseconds) -> ProtocolDeployment {
    let client = nodes.count
    let paths = (0...client).map { from in
      (0...client).map { to in
        NetworkPath(roundTrip: from == to || from == client || to == client ? 0 : roundTrip)
      }
    }
    return ProtocolDeployment(
      places: (0...client).map { Topology.SimulatedSite("\($0)") }, paths: paths,
      nodes: Array(nodes.indices), clients: [client])
  }
}
