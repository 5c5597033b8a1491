import Analysis
import Benchmarks
import Quantities
import Simulation
import SystemModel
import Calculators

extension ProtocolBenchmarks.Plan {
  /// Creates a benchmark plan for a spec's topology. Nodes are assigned to zones round-robin, and
  /// clients run in the locations from which operations are called.
  init(_ topology: TopologyLatencies, named name: String) {
    let places = topology.places
    let paths = places.map { from in
      places.map { ProtocolDeployment.NetworkPath(topology.roundTrip(from: from, to: $0)) }
    }
    let clients = topology.clients.compactMap { places.firstIndex(of: $0) }
    let flush = DiskModel(sync: .constant(milliseconds: topology.flushMilliseconds))
    self.init(
      site: { nodes in
        ProtocolDeployment(
          places: places.map {
            Topology.SimulatedSite("\($0)", zone: "\($0)", region: $0.region)
          }, paths: paths, nodes: (0..<nodes).map { $0 % places.count }, clients: clients,
          disk: flush
        )
      },
      siteDescription:
        "the topology of \(name), nodes placed round-robin in \(Self.list(places)), clients in "
        + "\(Self.list(topology.clients)), round trips "
        + "\(Self.roundTrips(topology)); disk flush "
        + "\(FigureText.time(topology.flushMilliseconds)) unless a store specifies otherwise; the spec's "
        + "link loss rates are ignored")
  }

  private static func list(_ places: [Place]) -> String {
    places.map { "\($0)" }.joined(separator: ", ")
  }

  /// Describes the round-trip times between each pair of regions, and between zones.
  private static func roundTrips(_ topology: TopologyLatencies) -> String {
    var texts: [String] = []
    var seen: Set<String> = []
    for (index, from) in topology.places.enumerated() {
      for to in topology.places[(index + 1)...] {
        let isNear = from.region == to.region
        let ends = isNear ? "zones of \(from.region)" : "\(from.region) to \(to.region)"
        guard seen.insert(ends).inserted else { continue }
        let path = topology.roundTrip(from: from, to: to)
        texts.append(
          "\(ends) \(FigureText.time(path.medianMilliseconds))"
            + (path.isAssumed ? " (assumed)" : "")
        )
      }
    }
    let shown = texts.prefix(6).joined(separator: ", ")
    return texts.isEmpty
      ? "within the zone only" : shown + (texts.count > 6 ? " and \(texts.count - 6) more" : "")
  }
}

extension ProtocolDeployment.NetworkPath {
  /// Creates a network path with exponential jitter in each direction, chosen to preserve the
  /// estimate's median and standard deviation.
  fileprivate init(_ path: TopologyLatencies.RoundTripEstimate) {
    // The sum of two exponentials with mean m has standard deviation √2 m and median 1.678 m.
    let mean = min(
      path.deviationMilliseconds / 2.0.squareRoot(), path.medianMilliseconds / 1.678347)
    let base = max(0, path.medianMilliseconds - 1.678347 * mean)
    let isUseful = mean > 0 && mean.isFinite
    self.init(
      roundTrip: Int64(min(base, 1e9) * 1e6),
      jitter: isUseful ? .exponential(meanMilliseconds: mean) : .constant(milliseconds: 0))
  }
}
