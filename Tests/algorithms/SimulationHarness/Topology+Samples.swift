import ReferenceAlgorithms
import Simulation

extension Topology {
  /// Creates a topology with a single site, in which the round-trip time between any two nodes, or
  /// between a client and a node, is `roundTrip`.
  package static func cluster(
    nodes: Int, roundTrip: Nanoseconds, link: Link = Link()
  ) -> Topology {
    Topology(
      places: [SimulatedSite("here")], roundTrips: [[roundTrip]],
      nodes: Array(repeating: 0, count: nodes),
      link: link)
  }

  /// Creates a topology with one site for each row of `roundTrips` and one node at each site.
  ///
  /// - Parameter within: The round trip from a client to the node at its own site.
  package static func spread(
    between roundTrips: [[Nanoseconds]], within: Nanoseconds, link: Link = Link()
  ) -> Topology {
    let places = roundTrips.indices.map { SimulatedSite("place \($0)") }
    var matrix = roundTrips
    for place in matrix.indices where place < matrix[place].count { matrix[place][place] = within }
    return Topology(
      places: places, roundTrips: matrix, nodes: Array(places.indices), link: link)
  }
}
