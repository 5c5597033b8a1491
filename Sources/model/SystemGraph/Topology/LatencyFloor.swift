import Quantities
import SystemModel

/// A lower bound on an operation's latency, from the round trips that it cannot avoid.
package struct LatencyFloor {
  package let graph: Graph
  /// Cached results of `commit` for each store.
  private var commits: [ObjectIdentifier: Duration] = [:]

  package init(graph: Graph) { self.graph = graph }

  /// An instance with each store's commit latency precomputed, for use with many operations.
  package static func prepared(_ graph: Graph) -> LatencyFloor {
    var floor = LatencyFloor(graph: graph)
    for store in graph.stores { floor.commits[ObjectIdentifier(store)] = floor.commit(store) }
    return floor
  }

  /// Returns a lower bound on the operation's latency for its worst-placed client region. The bound
  /// covers the round trips from the clients to the best-placed service instance, and from there to
  /// the service's stores and dependencies.
  ///
  /// Lock acquisition, the steps and the calls within a step are sequential, and a call includes
  /// the work of its handler. Accesses outside any step are assumed to run concurrently with each
  /// other and with the steps. Processing, queueing and disk time are excluded, so no
  /// implementation with the same placement can be faster.
  ///
  /// - Returns: `nil` if a distance along the path is unknown.
  package func floor(of operation: OperationNode) -> Duration? {
    let clients = operation.clientRegions.map { Place(region: $0) }
    let entries = operation.service?.places ?? []
    guard !clients.isEmpty || !entries.isEmpty else { return nil }
    let callees = callees(of: operation)
    var worst: Duration?
    for client in clients.isEmpty ? entries : clients {
      guard let floor = floor(of: operation, from: client, entries, callees) else { return nil }
      worst = max(worst ?? .zero, floor)
    }
    return worst
  }

  /// The lower bound for one client region.
  package func floor(of operation: OperationNode, from client: String) -> Duration? {
    floor(
      of: operation, from: Place(region: client), operation.service?.places ?? [],
      callees(of: operation))
  }

  /// For each called service, the locations where it can run, each with the minimum time to handle
  /// the call at that location.
  private typealias Callees = [ObjectIdentifier: [(place: Place, work: Duration)]]

  private func callees(of operation: OperationNode) -> Callees {
    var chain = CallChain()
    return callees(of: operation, &chain)
  }

  private func callees(of operation: OperationNode, _ chain: inout CallChain) -> Callees {
    var found: Callees = [:]
    let required = operation.requiredCalls.map(\.service)
    for call in operation.plan.calls where found[ObjectIdentifier(call.service)] == nil {
      let service = call.service
      // A specified latency already covers the service's entire response time.
      let isCounted = required.contains(identical: service) && service.value.latency == nil
      let alternatives =
        isCounted
        ? chain.followAlternatives(operation, of: call) { ($0, callees(of: $0, &$1)) } : []
      let works = alternatives.map { $0.filter { !$0.0.dependencies.isEmpty } }
      // A service without a location can be in any region.
      let places =
        service.places.isEmpty && works.contains { !$0.isEmpty }
        ? graph.description.topology?.regions.names.map { Place(region: $0) } ?? [] : service.places
      found[ObjectIdentifier(service)] = unique(places).map { place in
        let times = works.map { $0.compactMap { work($0.0, at: place, $0.1) }.max() ?? .zero }
        return (place, times.min() ?? .zero)
      }
    }
    return found
  }

  private func floor(
    of operation: OperationNode, from client: Place, _ entries: [Place], _ callees: Callees
  ) -> Duration? {
    var best: Duration?
    for entry in entries.isEmpty ? [client] : entries {
      guard let networkTime = entries.isEmpty ? .zero : between(client, entry),
        let work = work(operation, at: entry, callees)
      else { continue }
      best = min(best ?? networkTime + work, networkTime + work)
    }
    return best
  }

  private func between(_ client: Place, _ entry: Place) -> Duration? {
    client.includes(entry) ? .zero : graph.distances.floor(client, entry)
  }

  private func work(_ operation: OperationNode, at place: Place, _ callees: Callees) -> Duration? {
    guard let published = published(operation, at: place) else { return nil }
    var (sum, concurrent) = (Duration.zero, Duration.zero)
    for step in operation.plan.steps {
      guard let stores = slowestStore(in: step, operation, at: place),
        let calls = calls(in: step, operation, at: place, callees)
      else { return nil }
      let part = max(stores, calls)
      if step.position == nil { concurrent = max(concurrent, part) } else { sum += part }
    }
    return (lock(of: operation, at: place) ?? .zero) + max(sum, concurrent) + published
  }

  private func lock(of operation: OperationNode, at place: Place) -> Duration? {
    guard let store = operation.acquiredLockStore, store.isPlaced else { return nil }
    return operation.commitsLock
      ? write(store, operation, at: place) : store.nodes.leader.flatMap { hop(place, $0) }
  }

  private func calls(
    in step: OperationPlan.Step, _ operation: OperationNode, at place: Place, _ callees: Callees
  ) -> Duration? {
    // With a fallback, the operation can respond without the services that it calls.
    if operation.value.fallback?.value.isPresent ?? false { return .zero }
    var times: [Duration] = []
    for call in step.calls
    where call.hitRatio.map({ $0.value.fraction == 0 }) ?? (call.cache == nil) {
      guard let sites = callees[ObjectIdentifier(call.service)], !sites.isEmpty else { continue }
      let networkTimes = sites.compactMap { site in hop(place, site.place).map { $0 + site.work } }
      guard let time = networkTimes.min() ?? (call.service.places.isEmpty ? .zero : nil) else {
        return nil
      }
      times.append(time)
    }
    let isParallel = step.calls.contains { $0.fanOut.value != nil }
    return isParallel ? times.max() ?? .zero : times.reduce(.zero, +)
  }

  /// The time spent waiting for brokers, which are contacted concurrently after all other work. An
  /// event published to a store that the operation writes is part of that write.
  private func published(_ operation: OperationNode, at place: Place) -> Duration? {
    var slowest = Duration.zero
    let written = operation.writtenStores
    for store in operation.awaitedBrokers
    where !store.places.isEmpty && !written.contains(where: { $0 === store }) {
      guard let time = write(store, operation, at: place) else { return nil }
      slowest = max(slowest, time)
    }
    return slowest
  }

  private func slowestStore(
    in step: OperationPlan.Step, _ operation: OperationNode, at place: Place
  ) -> Duration? {
    var slowest = Duration.zero
    // Assume a cache hit, because the result is a lower bound.
    for store in unique(step.reads.flatMap { $0.cache.value.map { [$0] } ?? $0.stores })
    where store.isPlaced {
      guard let time = read(store, operation, at: place) else { return nil }
      slowest = max(slowest, time)
    }
    let written = step.writtenStores
    for store in written
    where !store.places.isEmpty
      // Skip derived copies, which are updated asynchronously.
      && (written.count == 1 || ![.cache, .searchIndex, .derived].contains(store.role))
    {
      guard let time = write(store, operation, at: place) else { return nil }
      slowest = max(slowest, time)
    }
    return slowest
  }

  private func read(_ store: StoreNode, _ operation: OperationNode, at place: Place) -> Duration? {
    guard !store.isInProcess else { return .zero }
    let read = operation.access(to: store).read
    if store.value.per != nil || read.method == .followerRead { return nearest(store, place) }
    if read.method == .quorumRead { return quorum(read.quorum, of: store, from: place) }
    guard let leader = leader(store, operation, near: place), let networkTime = hop(place, leader)
    else {
      return nil
    }
    return read.method == .confirmedRead
      ? commit(operation.effectiveStore(store), leader).map { networkTime + $0 } : networkTime
  }

  /// Returns the location of the leader that serves the operation. Items with a home region have
  /// their leader near the caller, unless the spec names a global leader.
  private func leader(_ store: StoreNode, _ operation: OperationNode, near place: Place) -> Place? {
    guard operation.usesOnlyHomedItems(store),
      !store.nodes.nodes.contains(where: { $0.role == .leader })
    else { return store.nodes.leader }
    return store.nodes.voters.filter(\.holdsData).compactMap { node in
      hop(place, node.place).map { (place: node.place, networkTime: $0) }
    }.min { $0.networkTime < $1.networkTime }?.place ?? store.nodes.leader
  }

  /// The time that an operation waits for coordination between a store's nodes.
  package func order(_ store: StoreNode, _ operation: OperationNode) -> Duration? {
    let own = operation.effectiveStore(store)
    guard own.scheme.tolerance == .quorum, store.value.per == nil else { return commit(own) }
    let isWritten = operation.writtenStores.contains { $0 === store }
    let origins =
      operation.service.map(\.places) ?? operation.clientRegions.map { Place(region: $0) }
    return origins.compactMap {
      isWritten ? write(store, operation, at: $0) : read(store, operation, at: $0)
    }.max()
  }

  private func write(_ store: StoreNode, _ operation: OperationNode, at place: Place) -> Duration? {
    let (own, write) = (operation.effectiveStore(store), operation.access(to: store).write)
    guard write.isAwaited, !store.isInProcess else { return .zero }
    if store.value.per != nil { return nearest(store, place) }
    guard own.scheme.hasLeader, let leader = leader(store, operation, near: place) else {
      return quorum(write.quorum, of: store, from: place)
    }
    guard let networkTime = hop(place, leader), let commit = commit(own, leader) else { return nil }
    return networkTime + max(commit, write.minimumDelay ?? .zero)
  }

  /// The time that a write waits for replication from the leader to the rest of its quorum.
  package func commit(_ store: StoreNode) -> Duration? {
    if let known = commits[ObjectIdentifier(store)] { return known }
    return store.nodes.leader.flatMap { commit(store, $0) }
  }

  private func commit(_ store: StoreNode, _ leader: Place) -> Duration? {
    if leader == store.nodes.leader, let known = commits[ObjectIdentifier(store)] { return known }
    let quorum = Access(store).write.quorum.answers
    guard quorum > 1 else { return .zero }
    if store.scheme.tolerance == .byzantine { return byzantineCommit(store, leader, quorum) }
    var others = store.nodes.voters.map(\.place)
    if let own = others.firstIndex(of: leader) { others.remove(at: own) }
    // For a managed store, the spec may list one location without listing the replicas there.
    if others.isEmpty { return .zero }
    let times = others.compactMap { hop(leader, $0) }.sorted()
    return times.count >= quorum - 1 ? times[quorum - 2] : nil
  }

  private func byzantineCommit(_ store: StoreNode, _ leader: Place, _ quorum: Int) -> Duration? {
    let voters = store.nodes.voters.map(\.place)
    let needed = max(quorum, voters.count - (voters.count - 1) / 3)
    return ByzantineCommit(among: voters, leader: leader, quorum: needed) {
      hop($0, $1).map { $0 / .milliseconds(1) }
    }?.milliseconds.map { .nanoseconds(Int64(($0 * 1e6).rounded())) }
  }

  /// The time to reach a quorum, either directly from the caller or through a coordinator node,
  /// whichever is faster.
  private func quorum(_ quorum: Access.Quorum, of store: StoreNode, from place: Place) -> Duration?
  {
    let holders = store.nodes.holders.map(\.place)
    // A more distant coordinator can be faster only if the request takes several rounds.
    let zones = store.nodes.zones
    let near = zones.compactMap { zone in hop(place, zone).map { (zone, $0) } }.min { $0.1 < $1.1 }?
      .0
    return ([place] + (quorum.rounds > 1 ? zones : zones.filter { $0 == near })).compactMap {
      asking -> Duration? in
      let counted = quorum.inRegion == nil ? holders : holders.filter { $0.region == asking.region }
      let answers = quorum.answers(of: min(quorum.inRegion ?? .max, counted.count))
      let times = counted.compactMap { hop(asking, $0) }.sorted()
      guard times.count >= answers, let networkTime = hop(place, asking) else { return nil }
      return networkTime + times[answers - 1] * quorum.rounds
    }.min()
  }

  private func nearest(_ store: StoreNode, _ place: Place) -> Duration? {
    store.allPlaces.compactMap { hop(place, $0) }.min()
  }

  /// Returns a lower bound on the round-trip time between two locations. The bound is zero within a
  /// zone. It is also zero between zones whose distance is only assumed, because a lower bound
  /// cannot rely on assumed values.
  private func hop(_ a: Place, _ b: Place) -> Duration? {
    if a == b || a.includes(b) || b.includes(a) { return .zero }
    if a.region == b.region, !graph.distances.isStated(a, b) { return .zero }
    return graph.distances.floor(a, b)
  }
}

extension ByzantineCommit {
  /// Creates the model from the voters' locations. `trip` returns a round-trip time in
  /// milliseconds. Returns `nil` if a distance is unknown or the leader is not a voter.
  package init?(among voters: [Place], leader: Place, quorum: Int, trip: (Place, Place) -> Double?)
  {
    var counts: [Place: Int] = [:]
    for place in voters { counts[place, default: 0] += 1 }
    let places = counts.keys.sorted()
    let networkTimes = places.map { from in
      places.compactMap { to in from == to ? 0 : trip(from, to).map { $0 / 2 } }
    }
    guard let index = places.firstIndex(of: leader),
      networkTimes.allSatisfy({ $0.count == places.count })
    else { return nil }
    self.init(
      voters: places.map { counts[$0] ?? 0 }, oneWayMilliseconds: networkTimes, leader: index,
      quorum: quorum)
  }
}
