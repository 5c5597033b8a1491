import Analysis
import Benchmarks
import Quantities
import ReferenceAlgorithms
import Simulation
import SystemModel

/// Collects the locations in a run, and converts the latencies from the analysis to the simulator's
/// network model.
struct SiteBuilder {
  enum Endpoint: Hashable {
    /// A location that has nodes.
    case node(Place)
    /// A region's clients, which connect through a service if there is one.
    case clients(String, through: Place?)
    /// Clients that are co-located with the nodes and call them directly.
    case callers(Place)
    /// An external service, for which only the response time is known.
    case outside(String, DelayModel)
  }

  let inputs: SimulationInputs
  private(set) var endpoints: [Endpoint] = []
  var nodes: [Simulation.Topology.SiteID] = []
  var clients: [Simulation.Topology.SiteID] = []
  var disk = DiskModel.instant
  var disks: [NodeID: DiskModel] = [:]
  /// The time that a store takes to process a client request.
  var work: LinkLatency?

  init(_ inputs: SimulationInputs) { self.inputs = inputs }

  mutating func place(_ spot: Endpoint) -> Simulation.Topology.SiteID {
    if let index = endpoints.firstIndex(of: spot) { return index }
    endpoints.append(spot)
    return endpoints.count - 1
  }

  mutating func addNode(_ place: Place) { nodes.append(self.place(.node(place))) }

  /// Adds an operation's client regions, including the hop through its service.
  ///
  /// - Parameters:
  ///   - isOwn: Whether each region has its own instance of the store. If so, only the clients in
  ///     the region of `near` are added.
  ///   - isServedThere: Whether `near` is the location of a service instance. If so, clients that
  ///     use an instance in another region are omitted.
  mutating func addClients(
    of operation: OperationInputs, near: Place?, isOwn: Bool = false, isServedThere: Bool = false
  ) {
    var regions = operation.clientRegions
    if isOwn, let near { regions.removeAll { $0 != near.region } }
    if isServedThere, let near {
      regions.removeAll { region in
        operation.entry(from: region).map { $0.region != near.region } ?? false
      }
    }
    if regions.isEmpty, let near { regions = [near.region] }
    for region in regions.prefix(6) {
      let entries = operation.entries(from: region)
      let own = endpoints.compactMap { spot -> Place? in
        if case .node(let place) = spot, place.region == region { place } else { nil }
      }
      let all: [Endpoint] =
        entries.isEmpty
        ? own.isEmpty ? [.clients(region, through: nil)] : own.map { .callers($0) }
        : entries.map { .clients(region, through: $0) }
      for spot in all.prefix(4) {
        let id = place(spot)
        if !clients.contains(id) { clients.append(id) }
      }
    }
  }

  /// Adds clients that are co-located with nodes and call them directly.
  mutating func addCallers(at places: [Place]) {
    for here in places where clients.count < 6 {
      let id = place(.callers(here))
      if !clients.contains(id) { clients.append(id) }
    }
  }

  var site: ProtocolDeployment {
    ProtocolDeployment(
      places: endpoints.map(site),
      paths: endpoints.map { from in endpoints.map { path(from, $0) } },
      nodes: nodes, clients: clients, disk: disk, disks: disks)
  }

  private func site(_ spot: Endpoint) -> Simulation.Topology.SimulatedSite {
    switch spot {
    case .node(let place):
      Simulation.Topology.SimulatedSite(
        place.description, zone: place.description, region: place.region)
    case .clients(let region, let entry?) where entry.region != region:
      // Record both the clients' region and their service's, so that a partition between the two
      // cuts the clients off.
      Simulation.Topology.SimulatedSite(
        region, zone: entry.description, region: entry.region, origin: region)
    case .clients(_, let entry?), .callers(let entry):
      Simulation.Topology.SimulatedSite(
        entry.description, zone: entry.description, region: entry.region)
    case .clients(let region, nil):
      Simulation.Topology.SimulatedSite(region, zone: region, region: region)
    case .outside(let name, _): Simulation.Topology.SimulatedSite(name, zone: name, region: name)
    }
  }

  private func path(_ from: Endpoint, _ to: Endpoint) -> ProtocolDeployment.NetworkPath {
    switch (from, to) {
    // An external service's whole latency is modeled on the request path, so its response takes no
    // time.
    case (.outside, .outside), (.outside, _): return .init(roundTrip: 0)
    case (_, .outside(_, let latency)):
      var path = ProtocolDeployment.NetworkPath(roundTrip: 0, jitter: latency)
      path.isOrdered = false
      return path
    case (.node(let a), .node(let b)): return Self.path([inputs.roundTrip(from: a, to: b)])
    case (.clients(let region, let entry), .node(let place)),
      (.node(let place), .clients(let region, let entry)):
      let here = Place(region: region)
      let paths =
        entry.map { [inputs.roundTrip(from: here, to: $0), inputs.roundTrip(from: $0, to: place)] }
        ?? [inputs.roundTrip(from: here, to: place)]
      return Self.path(paths + (work.map { [$0] } ?? []))
    case (.callers(let here), .node(let place)), (.node(let place), .callers(let here)):
      return Self.path([inputs.roundTrip(from: here, to: place)] + (work.map { [$0] } ?? []))
    // Clients do not talk to each other.
    default: return .init(roundTrip: 0)
    }
  }

  /// Combines consecutive hops into one link with the median and standard deviation of their sum.
  ///
  /// Each message's jitter is exponential with mean θ. A round trip has two messages, so its
  /// standard deviation is √2·θ and its median is 1.678·θ above its minimum (the median of an
  /// Erlang-2 distribution).
  private static func path(_ paths: [LinkLatency]) -> ProtocolDeployment.NetworkPath {
    if paths.count == 1, let points = paths[0].percentiles {
      let halves = points.map {
        DelayModel.Percentile(quantile: $0.quantile, milliseconds: $0.milliseconds / 2)
      }
      return .init(roundTrip: 0, jitter: .percentiles(halves))
    }
    let median = paths.reduce(0) { $0 + $1.medianMilliseconds }
    let variance = paths.reduce(0) { sum, path in
      // If percentiles are specified, estimate the standard deviation with a normal approximation.
      // The highest percentile is treated as the p99, which is 2.33 standard deviations above the
      // median.
      let deviation =
        path.percentiles.flatMap { points in
          points.last.map { max(0, $0.milliseconds - path.medianMilliseconds) / 2.33 }
        } ?? path.deviationMilliseconds
      return sum + deviation * deviation
    }
    let mean = min(variance.squareRoot() / 1.4142135623730951, median / 2.4)
    return .init(
      roundTrip: nanoseconds(median - 1.678 * mean),
      jitter: mean > 1e-6 ? .exponential(meanMilliseconds: mean) : .constant(milliseconds: 0))
  }
}
