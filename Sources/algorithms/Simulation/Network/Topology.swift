import Quantities
import ReferenceAlgorithms

/// The locations of nodes and clients, and the latencies between them.
package struct Topology: Sendable {
  /// The index of a site, from 0.
  package typealias SiteID = Int

  /// A location that hosts nodes and clients.
  package struct SimulatedSite: Sendable, Hashable {
    package var name: String
    /// The failure domain within the region, such as an availability zone.
    package var zone: String
    package var region: String
    /// The region that this site's clients come from, if it differs from the site's region. A
    /// partition between the two regions isolates those clients.
    package var origin: String?

    /// Creates a site. The zone and region default to `name`.
    package init(
      _ name: String, zone: String? = nil, region: String? = nil, origin: String? = nil
    ) {
      self.name = name
      self.zone = zone ?? name
      self.region = region ?? name
      self.origin = origin
    }
  }

  package var places: [SimulatedSite]
  /// The round-trip time between each pair of sites. The diagonal holds the round-trip time within
  /// each site.
  package var roundTrips: [[Nanoseconds]]
  /// The site of each node.
  package var nodes: [SiteID]
  /// The link settings used for every pair of endpoints that ``links`` does not override.
  package var link: Link
  /// Per-link overrides, by sender and receiver.
  package var links: [NodePair: Link]

  package struct NodePair: Hashable, Sendable {
    package var from: NodeID
    package var to: NodeID

    package init(from: NodeID, to: NodeID) {
      self.from = from
      self.to = to
    }
  }

  /// Creates a topology. `roundTrips` is a square matrix with one row per site, and missing cells
  /// are treated as 0.
  package init(
    places: [SimulatedSite], roundTrips: [[Nanoseconds]], nodes: [SiteID], link: Link = Link(),
    links: [NodePair: Link] = [:]
  ) {
    self.places = places
    self.roundTrips = roundTrips
    self.nodes = nodes
    self.link = link
    self.links = links
  }

  /// Half the round trip between two sites.
  package func oneWay(_ from: SiteID, _ to: SiteID) -> Nanoseconds {
    guard roundTrips.indices.contains(from), roundTrips[from].indices.contains(to) else { return 0 }
    return max(0, roundTrips[from][to]) / 2
  }
}

/// The behavior of a link. Messages stay in order, as on a single connection, except for the
/// fraction given by ``reordering``.
package struct Link: Sendable, Hashable {
  /// The delay of each message in addition to half the round trip.
  package var jitter: DelayModel
  /// The fraction of messages that are lost, from 0 to 1.
  package var loss: Double
  /// The fraction of messages that arrive twice.
  package var duplication: Double
  /// The fraction of messages that are delayed by up to ``reorderingDelay`` and may arrive out of
  /// order.
  package var reordering: Double
  package var reorderingDelay: Nanoseconds
  /// The bandwidth; `nil` for unlimited.
  package var bytesPerSecond: Double?
  /// Whether jitter follows a deterministic sequence that covers its distribution evenly, so that
  /// protocols compared over this link see the same delays.
  package var isEven = false
  /// Whether both ends are on one machine, so that the latency within the site does not apply.
  package var isLocal = false

  /// Creates a link. The defaults describe a perfect link.
  package init(
    jitter: DelayModel = .constant(milliseconds: 0), loss: Double = 0, duplication: Double = 0,
    reordering: Double = 0, reorderingDelay: Nanoseconds = 50_000_000,
    bytesPerSecond: Double? = nil
  ) {
    self.jitter = jitter
    self.loss = loss
    self.duplication = duplication
    self.reordering = reordering
    self.reorderingDelay = reorderingDelay
    self.bytesPerSecond = bytesPerSecond
  }
}
