import Algorithms
import SystemGraph
import SystemModel

/// The regions of a spec, and the round trips between them.
struct Geography {
  struct Region {
    let name: String
    let kind: RegionKind?
    let zones: [String]
    /// The sites or devices that the entry stands for.
    let count: Int
    /// Whether data may be stored there.
    let isAllowed: Bool

    var votingZones: [String] {
      let third = ["witness", "witness-2", "witness-3"].first { !zones.contains($0) }!
      return zones.count == 2 ? zones + [third] : zones
    }

    func places(in zones: [String]) -> [String] {
      zones.isEmpty ? [name] : zones.map { "\(name)/\($0)" }
    }
  }

  /// The round trip to assume between two regions at an unknown distance, in seconds. It rules out
  /// a remote leader only for a latency target of 50 ms or less.
  static let shortTrip = 0.045

  /// The stated regions, and an assumed data center if there is none.
  let regions: [Region]
  private let distances: Distances

  init(_ graph: Graph) {
    let spec = graph.description
    let stated = spec.topology?.value.regions.entries ?? []
    let residency = spec.constraints?.value.residency.values.map(\.text) ?? []
    let isLimited = stated.contains { $0.value.kind == nil && residency.contains($0.name) }
    let regions = stated.map {
      Region(
        name: $0.name, kind: $0.value.kind?.value, zones: $0.value.zoneNames,
        count: $0.value.count?.value ?? 1,
        isAllowed: $0.value.kind == nil && (!isLimited || residency.contains($0.name)))
    }
    let name = (1...).lazy.map { "region-\($0)" }.first { spec.topology?.value.regions[$0] == nil }!
    let assumed = Region(name: name, kind: nil, zones: ["a", "b", "c"], count: 1, isAllowed: true)
    self.regions = regions.contains(where: \.isAllowed) ? regions : regions + [assumed]
    distances = graph.distances
  }

  var dataCenters: [String] { regions.filter { $0.kind == nil }.map(\.name) }
  var allowed: [String] { regions.filter(\.isAllowed).map(\.name) }

  /// The round trip in seconds, or `nil` if it is unknown.
  func roundTrip(_ a: String, _ b: String) -> Double? {
    a == b ? 0 : distances.roundTrip(Place(region: a), Place(region: b))?.inSeconds
  }

  /// A bound on the known round trips, which is the longest one by way of the first data center.
  var longestTrip: Double {
    let trips = regions.compactMap { roundTrip(allowed[0], $0.name) }
    return trips.max(count: 2).reduce(0, +)
  }

  /// Sorts regions by their distance from `origin`, and otherwise keeps their order.
  func nearestFirst(_ names: [String], from origin: String) -> [String] {
    names.sorted { roundTrip(origin, $0) ?? .infinity < roundTrip(origin, $1) ?? .infinity }
  }

  /// The regions of the operation's clients. A request that names none comes from where its data is
  /// written, or else from every allowed region.
  func clients(of operation: OperationNode, in graph: Graph) -> [String] {
    let isAssumed = graph.description.assumedClients.contains(operation.name)
    if !isAssumed, !operation.clientRegions.isEmpty { return operation.clientRegions }
    guard case .request = operation.plan.trigger else { return [] }
    let written = unique(operation.writes.flatMap(\.value.writtenIn.values).map(\.region))
    return written.isEmpty ? allowed : written
  }

  /// The data centers at which the operation's requests arrive: for each client, the nearest one
  /// that runs its service.
  func entries(of operation: OperationNode, in graph: Graph) -> [String] {
    let stated = operation.service?.places.map(\.region).filter(dataCenters.contains) ?? []
    let candidates = stated.isEmpty ? dataCenters : stated
    return unique(clients(of: operation, in: graph).map { nearestFirst(candidates, from: $0)[0] })
  }
}

extension Lowering {
  static let region: [Trait<Geography.Region>] = [
    .word(
      "kind", "What the location is, if it is no data center.", from: "topology.regions.*.kind"
    ) { $0.kind },
    .flag("allowed", "It is a data center in which data may be stored.") { $0.isAllowed },
    .count("zones", "The number of zones.", from: "topology.regions.*.zones") {
      $0.zones.count
    },
    .names("places", "Its zones, or the region itself if it has none.") { $0.places(in: $0.zones) },
    .names("voting_zones", "Its zones, with a third for a deciding vote if it has two.") {
      $0.votingZones
    },
    .names("voting_places", "Those as places.") { $0.places(in: $0.votingZones) },
    .count("count", "The sites or devices that it stands for.", from: "topology.regions.*.count") {
      $0.count
    },
  ]
}
