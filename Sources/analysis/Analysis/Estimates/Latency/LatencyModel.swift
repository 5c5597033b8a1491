import SystemGraph
import Quantities
import Synchronization
import SystemModel

/// Estimates a route's latency from distances, fsync and processing times, combined by numerical
/// convolution (`Quantities.LatencyDistribution`). Queueing delay is not modeled.
///
/// Each stage issues its reads concurrently, then its calls one after another, then its writes. A
/// call includes the work of the operation that handles it.
/// Terms that several routes share are computed once.
final class LatencyModel: Sendable {
  /// Protocols to use in place of the configured ones.
  struct ProtocolOverrides: Hashable, Sendable {
    var read: AccessProtocol?
    var write: AccessProtocol?
    var coordination: StepCoordination?
  }

  let parts: AccessLatency
  let shapes: [ComponentShape]

  private struct WorkKey: Hashable {
    let route: Route
    let place: Place
    let forced: ProtocolOverrides
  }

  private struct EntryKey: Hashable {
    let client: String
    let place: Place
    let shape: Int
    let isInMemory: Bool
  }

  private let works = Mutex<[WorkKey: LatencyTerm?]>([:])
  private let entries = Mutex<[EntryKey: LatencyTerm]>([:])

  init(parts: AccessLatency, shapes: [ComponentShape]) {
    self.parts = parts
    self.shapes = shapes
  }

  /// The time of a lookup in process memory, which crosses no network.
  private static let lookupMilliseconds = 0.1

  /// The end-to-end latency for clients in one region.
  ///
  /// - Returns: `nil` if no dependency has a location, or a store does not support the protocol.
  func operation(
    _ route: Route, from client: String, forcing forced: ProtocolOverrides = ProtocolOverrides()
  ) -> LatencyTerm? {
    let here = Place(region: client)
    guard let service = service(route), !service.places.isEmpty else {
      return route.isPlaced(shapes) ? work(route, at: here, forced) : nil
    }
    if route.isInProcess, service.latency == nil, route.duration == nil,
      service.places.contains(where: { $0.region == client })
    {
      return parts.table.part(.constant(milliseconds: Self.lookupMilliseconds))
    }
    let near = service.places.map { parts.distances.expected(here, $0).milliseconds }.min() ?? 0
    // A request can go to any instance in the nearest region, so use the slowest instance.
    var worst: (part: LatencyTerm, place: Place, median: Double)?
    var seen: Set<Place> = []
    for place in service.places
    where parts.distances.expected(here, place).milliseconds <= near && seen.insert(place).inserted
    {
      guard let part = work(route, at: place, forced) else { return nil }
      let median = part.latency.milliseconds(atQuantile: 0.5)
      if worst.map({ median > $0.median }) ?? true { worst = (part, place, median) }
    }
    guard let worst else { return nil }
    return parts.table.sum(entry(route, service, from: here, to: worst.place), worst.part)
  }

  /// Returns the part of a request from `client` that has the highest p99 latency.
  func slowestPart(of route: Route, from client: String) -> LatencyCause? {
    var slowest: LatencyCause?
    var longest = 0.0
    func consider(_ terms: [LatencyTerm]?, _ cause: LatencyCause) {
      guard let time = terms?.first?.latency.milliseconds(atQuantile: 0.99), time > longest else {
        return
      }
      slowest = cause
      longest = time
    }
    let here = Place(region: client)
    var place = here
    if let own = service(route), let near = parts.nearest(own.places, to: here) {
      place = near
      consider([parts.hop(here, near)], LatencyCause(kind: .network))
      consider(
        [parts.work(of: own, on: route)],
        LatencyCause(kind: .processing, isAssumed: own.latency == nil))
    }
    if let duration = route.duration {
      consider([parts.specified(duration)], LatencyCause(kind: .processing))
    }
    for stage in route.stages + [route.publishes, route.acquired].map({ Route.Stage(writes: $0) }) {
      var single = stage
      for index in stage.reads {
        guard let shape = placed(index, route)?.shape else { continue }
        single.reads = [index]
        consider(
          reads(route, single, at: place, nil),
          LatencyCause(kind: .store, component: index, isAssumed: shape.read == nil))
      }
      for index in stage.writes {
        guard let shape = placed(index, route)?.shape,
          isAwaited(index, shape, among: stage.writes, route)
        else { continue }
        consider(
          writes(route, [index], at: place, nil, isStatement: false),
          LatencyCause(kind: .store, component: index, isAssumed: shape.write == nil))
      }
      let isTimed = stage.milliseconds != nil
      for index in stage.calls {
        guard case .service(let shape) = shapes[route.components[index]] else { continue }
        let isAssumed = shape.latency == nil && route.handlers[index] == nil
        single.calls = [index]
        consider(
          calls(single, route, at: place, onlyStated: isTimed),
          LatencyCause(kind: .call, component: index, isAssumed: isAssumed))
      }
      if let milliseconds = stage.milliseconds {
        consider(
          [parts.table.part(.constant(milliseconds: milliseconds))], LatencyCause(kind: .processing)
        )
      }
    }
    return slowest
  }

  private func service(_ route: Route) -> ServiceShape? {
    guard let index = route.service, case .service(let shape) = shapes[route.components[index]]
    else { return nil }
    return shape
  }

  /// The round trip from the client plus the service's processing time.
  private func entry(_ route: Route, _ service: ServiceShape, from client: Place, to place: Place)
    -> LatencyTerm
  {
    let key = EntryKey(
      client: client.region, place: place, shape: route.service.map { route.components[$0] } ?? -1,
      isInMemory: route.isInMemory)
    if let known = entries.withLock({ $0[key] }) { return known }
    let part = parts.table.sum(parts.hop(client, place), parts.work(of: service, on: route))
    entries.withLock { $0[key] = part }
    return part
  }

  /// The time that the service spends on stores and calls.
  private func work(_ route: Route, at place: Place, _ forced: ProtocolOverrides) -> LatencyTerm? {
    var inside = route
    inside.clients = []
    let key = WorkKey(route: inside, place: place, forced: forced)
    if let known = works.withLock({ $0[key] }) { return known }
    let part = compute(route, at: place, forced)
    works.withLock { $0[key] = part }
    return part
  }

  private func compute(_ route: Route, at place: Place, _ forced: ProtocolOverrides) -> LatencyTerm?
  {
    let coordination = forced.coordination ?? route.coordination
    let commitsOnce =
      coordination?.isOneTransaction ?? false
    var all = writes(route, route.acquired, at: place, nil, isStatement: !route.commitsLock) ?? []
    for stage in route.stages {
      if let milliseconds = stage.milliseconds {
        // Even if a step declares its duration, it takes at least as long as its store accesses and
        // as the declared latency of the services that it calls.
        let stated = parts.table.part(.constant(milliseconds: milliseconds))
        let stores =
          (reads(route, stage, at: place, forced.read) ?? [])
          + (writes(route, stage.writes, at: place, forced.write, isStatement: commitsOnce) ?? [])
        let slower = stores.filter { $0.latency.milliseconds(atQuantile: 0.5) > milliseconds }
        let calls = calls(stage, route, at: place, onlyStated: true)
        all.append(
          parts.table.slowest([stated] + slower + (calls.isEmpty ? [] : [parts.table.sum(calls)])))
        continue
      }
      guard let reads = reads(route, stage, at: place, forced.read) else { return nil }
      all += reads
      all += calls(stage, route, at: place)
      guard
        let writes = writes(route, stage.writes, at: place, forced.write, isStatement: commitsOnce)
      else { return nil }
      all += writes
    }
    if commitsOnce {
      guard
        let commit = writes(route, route.writtenStores, at: place, forced.write, isStatement: false)
      else { return nil }
      all += commit
      // After all participants have prepared, the coordinator flushes its decision to disk.
      if coordination == .twoPhaseCommit, !commit.isEmpty { all.append(parts.flush(nil)) }
    }
    guard let published = writes(route, route.publishes, at: place, nil, isStatement: false) else {
      return nil
    }
    let total = parts.table.sum(all + published)
    guard let stated = route.duration.map(parts.specified) else { return total }
    let isLonger =
      stated.latency.milliseconds(atQuantile: 0.99) > total.latency.milliseconds(atQuantile: 0.99)
    return isLonger ? stated : total
  }

  private func calls(
    _ stage: Route.Stage, _ route: Route, at place: Place, onlyStated: Bool = false
  ) -> [LatencyTerm] {
    stage.calls.compactMap { index -> LatencyTerm? in
      guard case .service(let shape) = shapes[route.components[index]],
        !onlyStated || shape.latency != nil
      else { return nil }
      let site = parts.nearest(shape.places, to: place) ?? place
      let handled = (route.handlers[index] ?? []).compactMap { handler in
        work(handler, at: site, .init()).map { inSequence($0, count: handler.repeats) }
      }
      let trips = inSequence(parts.call(shape, from: place), count: stage.repeats[index] ?? 1)
      let answer = repeated(
        parts.table.sum([trips] + handled), index, stage)
      guard let timeout = route.fallbackAfterMilliseconds else { return answer }
      let end = parts.table.part(.constant(milliseconds: timeout))
      return parts.table.waiting(for: 1, of: [answer, end])
    }
  }

  private func inSequence(_ part: LatencyTerm, count: Int) -> LatencyTerm {
    guard count > 1 else { return part }
    let half = inSequence(part, count: count / 2)
    return parts.table.sum([half, half] + (count.isMultiple(of: 2) ? [] : [part]))
  }

  /// Applies the stage's fan-out and cache misses to the latency of one request to a component.
  private func repeated(_ part: LatencyTerm, _ component: Int, _ stage: Route.Stage) -> LatencyTerm
  {
    parts.table.repeated(
      part, count: stage.fanOut[component] ?? 1, share: stage.misses[component] ?? 1)
  }

  private func reads(
    _ route: Route, _ stage: Route.Stage, at place: Place, _ forced: AccessProtocol?
  ) -> [LatencyTerm]? {
    var found: [LatencyTerm] = []
    for component in stage.reads where stage.misses[component] != 0 {
      guard let (index, shape) = placed(component, route) else { continue }
      let accessProtocol =
        forced ?? route.leaderReads[component] ?? shape.access.read.accessProtocol
      guard let part = parts.access(index, shape, from: place, accessProtocol) else { return nil }
      found.append(repeated(part, component, stage))
    }
    return found.isEmpty ? [] : [parts.table.slowest(found)]
  }

  private func writes(
    _ route: Route, _ stores: [Int], at place: Place, _ forced: AccessProtocol?, isStatement: Bool
  ) -> [LatencyTerm]? {
    var found: [LatencyTerm] = []
    for component in stores {
      guard let (index, shape) = placed(component, route),
        isAwaited(component, shape, among: stores, route)
      else { continue }
      let accessProtocol = forced ?? shape.access.write.accessProtocol
      guard
        let part = parts.access(index, shape, from: place, accessProtocol, isStatement: isStatement)
      else { return nil }
      found.append(part)
    }
    return found.isEmpty ? [] : [parts.table.slowest(found)]
  }

  /// Returns whether the operation waits for a write. Caches and indexes are updated
  /// asynchronously, unless the operation depends on them or writes to each store in turn.
  private func isAwaited(_ component: Int, _ shape: StoreShape, among stores: [Int], _ route: Route)
    -> Bool
  {
    let isCopy =
      [.cache, .searchIndex, .derived].contains(shape.role) && route.optional.contains(component)
    return stores.count == 1 || !isCopy || route.coordination == .uncoordinated
  }

  private func placed(_ index: Int, _ route: Route) -> (index: Int, shape: StoreShape)? {
    guard case .store(let shape) = shapes[route.components[index]], !shape.nodes.isEmpty else {
      return nil
    }
    return (route.components[index], shape)
  }
}

extension Route {
  /// Returns whether any of the components has a location or a specified duration.
  func isPlaced(_ shapes: [ComponentShape]) -> Bool {
    stages.contains { $0.milliseconds != nil }
      || (stores + calls + acquired).contains { index in
        switch shapes[components[index]] {
        case .store(let shape): !shape.nodes.isEmpty
        case .service: true
        }
      }
  }
}
