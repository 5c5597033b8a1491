import Knowledge
import Parallel
import Quantities
import SystemModel
import SystemGraph

/// Computes a system's estimates in parallel, once per distinct route.
struct NumbersBuilder {
  let graph: Graph
  let assumed: AssumedValues
  var simulations = QuorumSimulation.Cache()

  func build() -> SystemNumbers {
    let parts = AccessLatency(
      distances: graph.distances, assumed: assumed,
      clockMilliseconds: isClockErrorKnown ? clockMilliseconds : nil)
    let table = ShapeTable(graph, ElectionModel(graph: graph, latency: parts))
    var indices: [Route: Int] = [:]
    var routes: [(route: Route, operation: OperationNode)] = []
    var operations: [(route: Int, names: [String])] = []
    let namedRoutes = Chunks.map(graph.operations) { part in
      part.map { operation in
        let (route, nodes) = table.route(operation)
        return (route: route, names: nodes.map(\.name))
      }
    }.flatMap(\.self)
    for (operation, (route, names)) in zip(graph.operations, namedRoutes) {
      let index = indices[route] ?? routes.count
      if index == routes.count {
        indices[route] = index
        routes.append((route, operation))
      }
      operations.append((index, names))
    }
    let shapes = table.shapes
    let latency = LatencyModel(parts: parts, shapes: shapes)
    let floors = LatencyFloor(graph: graph)
    let found = Chunks.map(routes, count: max(8, min(routes.count, 64)), smallest: 4) { chunk in
      chunk.map { self.numbers(of: $0.route, like: $0.operation, latency, floors) }
    }.flatMap(\.self)
    let all = zip(graph.operations, operations).map { node, entry in
      OperationNumbers(numbers: found[entry.route], names: entry.names, of: node)
    }
    let least = Chunks.map(routes) { $0.map { floors.floor(of: $0.operation) } }.flatMap(\.self)
    for (operation, entry) in zip(graph.operations, operations) {
      operation.floor = least[entry.route]
    }
    let builder = self
    let routeIndices = operations.map(\.route)
    let distinct = routes.map(\.route)
    return SystemNumbers(
      operations: all, distances: distances, clockMilliseconds: clockMilliseconds,
      isClockStated: graph.description.topology?.clocks?.maxOffset != nil, assumed: assumed
    ) { builder.details(distinct, routeIndices, all, latency) }
  }

  private func details(
    _ routes: [Route], _ routeIndices: [Int], _ all: [OperationNumbers], _ latency: LatencyModel
  ) -> NumberDetails {
    var members = routes.map { _ in [Int]() }
    for (operation, route) in routeIndices.enumerated() { members[route].append(operation) }
    let hasOptions = routes.count <= NumberDetails.optionLimit
    let details = zip(routes, members).map { route, members in
      NumberDetails.RouteDetails(
        operations: members,
        lazyPairs: Once {
          survival(of: route, latency.shapes, names: all[members[0]].names).pairs()
        }, lazyOptions: Once { hasOptions ? latency.options(route) : [] })
    }
    let timing = TimingModel(
      graph: graph, latency: latency.parts, clockMilliseconds: clockMilliseconds,
      clockKey: clockKey)
    return NumberDetails(
      routes: details, routeOfOperation: routeIndices, leases: timing.leases(),
      detectors: timing.detectors(), elections: timing.elections(),
      droppedWrites: timing.droppedWrites(), retries: timing.retries(),
      timeouts: timing.timeouts(all), placements: PlacementModel(graph: graph).numbers(),
      quorums: QuorumModel(graph: graph).numbers(),
      fartherCopies: RemoteReplicaFallbackModel(graph: graph).copies(),
      namedStandbys: namedStandbys,
      unusedLocks: unusedLocks(all))
  }

  private func unusedLocks(_ operations: [OperationNumbers]) -> [(name: String, store: String)] {
    guard !graph.coordination.isEmpty else { return [] }
    let used = Set(operations.flatMap(\.names))
    return graph.coordination.compactMap { lock -> (name: String, store: String)? in
      guard let store = lock.store, !used.contains(store.name) else { return nil }
      return (name: lock.name, store: store.name)
    }
  }

  private func numbers(
    of route: Route, like operation: OperationNode, _ latency: LatencyModel,
    _ floors: LatencyFloor
  ) -> RouteNumbers {
    let names = ComponentPlaceholders.names(route.components.count)
    let latencies = route.clients.compactMap { client -> LatencyFigures? in
      guard let part = latency.operation(route, from: client) else { return nil }
      return LatencyFigures(
        region: client,
        floorMilliseconds: floors.floor(of: operation, from: client)?.inMilliseconds, part: part)
    }
    let cause = RouteNumbers.worst(of: latencies).flatMap {
      latency.slowestPart(of: route, from: $0.region)
    }
    return RouteNumbers(
      route: route, latencies: latencies, latencyCause: cause,
      survival: survival(of: route, latency.shapes, names: names).survival(),
      availability: Result {
        try AvailabilityModel(
          route: route, shapes: latency.shapes, names: names, sharedFate: sharedFate,
          assumed: assumed, regions: regionAvailabilities, distances: graph.distances,
          outages: outage, devices: userDevices
        ).estimate()
      },
      staleness: StalenessModelBuilder(
        route: route, shapes: latency.shapes, latency: latency.parts, simulations: simulations
      ).estimate())
  }

  private var userDevices: Set<String> {
    Set(
      (graph.description.topology?.value.regions.entries ?? []).filter {
        $0.value.kind?.value == .device
      }.map(\.name))
  }

  func survival(of route: Route, _ shapes: [ComponentShape], names: [String]) -> SurvivalModel {
    SurvivalModel(
      route: route, shapes: shapes, names: names, sharedFate: sharedFate, assumed: assumed,
      distances: graph.distances, faulty: faultyLinks, devices: graph.devices,
      singleMachines: graph.singleMachines)
  }

  private var sharedFate: [(of: String, places: [Place])] {
    (graph.description.topology?.sharedFate.values ?? []).map {
      ($0.of?.value ?? "a shared cause", $0.places.values)
    }
  }

  private var regionAvailabilities: [String: Double] {
    Dictionary(
      (graph.description.topology?.regions.entries ?? []).compactMap { entry in
        entry.value.availability.map { (entry.name, $0.value.fraction) }
      }, uniquingKeysWith: { first, _ in first })
  }

  private var namedStandbys: [(store: String, seconds: Double?)] {
    graph.stores.compactMap { store in
      let shape = StoreShape(store)
      guard (shape.scheme.writeQuorum ?? 1) > 1, let seconds = shape.standbySeconds, seconds > 0
      else { return nil }
      return (store.name, seconds < 365 * 86_400 ? seconds : nil)
    }
  }

  /// The links for which the spec declares outages or partial failures.
  private var faultyLinks: [(Place, Place)] {
    (graph.description.topology?.links.values ?? []).filter {
      $0.outage != nil || $0.partial?.value == true
    }.map { ($0.between.first.value, $0.between.second.value) }
  }

  /// The longest specified network partition between two regions, in seconds.
  private func outage(_ a: String, _ b: String) -> Double? {
    (graph.description.topology?.links.values ?? []).filter { link in
      let ends = (link.between.first.value.region, link.between.second.value.region)
      return ends == (a, b) || ends == (b, a)
    }.compactMap { $0.outage?.value.inSeconds }.max()
  }

  /// The maximum offset between two clocks. If the spec does not set it, it is derived from the
  /// synchronization method.
  private var clockMilliseconds: Double? {
    let clocks = graph.description.topology?.clocks
    if let offset = clocks?.maxOffset?.value { return offset.inMilliseconds }
    return clockKey.map { assumed.milliseconds($0) }
  }

  /// Whether the clock API reports its error bound (ClockBound, TrueTime), or the bound is enforced
  /// by stopping a node that exceeds it.
  private var isClockErrorKnown: Bool {
    let clocks = graph.description.topology?.clocks
    return [.clockbound, .truetime].contains(clocks?.sync?.value) || clocks?.enforced?.value == true
  }

  /// The key of the assumed clock offset, or `nil` if the offset is specified or unbounded.
  private var clockKey: AssumedValues.Key? {
    let clocks = graph.description.topology?.clocks
    return clocks?.maxOffset == nil ? clocks?.value.assumedOffset : nil
  }

  private var distances: [DistanceNumbers] {
    let regions = graph.description.topology?.regions.entries.map(\.name) ?? []
    return regions.enumerated().flatMap { index, a in
      regions.prefix(Survival.regionLimit).dropFirst(index + 1).map { b in
        let trip = graph.distances.expected(Place(region: a), Place(region: b))
        return DistanceNumbers(
          between: (a, b), milliseconds: trip.milliseconds,
          origin: (trip.isRelayed ? .assumed : trip.origin).name,
          lightMilliseconds: graph.distances.lightFloor(a, b)?.inMilliseconds)
      }
    }
  }
}

extension RoundTripMatrix.Origin {
  var name: String {
    switch self {
    case .stated: "stated"
    case .published: "published"
    case .greatCircle: "great-circle"
    case .assumed: "assumed"
    }
  }
}
