import SystemModel
import SystemGraph

/// Computes exactly how one route is affected by each node, zone, region, link and shared-fate
/// failure, and by total power loss. The nodes of a component that share a location are reported
/// once.
final class SurvivalModel {
  let route: Route
  let shapes: [ComponentShape]
  /// The component names, in route order.
  let names: [String]
  let sharedFate: [(of: String, places: [Place])]
  let assumed: AssumedValues
  /// The links for which the spec declares outages or partial failures.
  let faulty: [(Place, Place)]
  /// The regions that represent end-user devices. Losing a device does not count as an outage,
  /// because its only client is lost with it.
  let devices: Set<String>
  /// The devices, and the sites that stop with their one machine in the same way.
  let singleMachines: Set<String>

  /// A single node of a component. Each node can fail.
  struct Member {
    let component: Int
    let node: Int
    let place: Place
  }

  /// The cached outcomes of all components during one site or link failure, or when nothing has
  /// failed. If a node also fails, only that node's component has to be evaluated again.
  final class OutcomeBaseline {
    fileprivate let world: FailureState
    /// The severity threshold for caching: only outcomes at least this bad are stored.
    fileprivate let least: FailureOutcome.State
    /// The components whose outcome is `least` or worse, keyed by the calling region and the
    /// client's region.
    fileprivate var degraded: [[String?]: [(component: Int, outcome: FailureOutcome)]] = [:]

    fileprivate init(_ world: FailureState, least: FailureOutcome.State) {
      self.world = world
      self.least = least
    }
  }

  fileprivate struct FailureState {
    /// Whether each node is down, indexed like `members`.
    var down: [Bool]
    let cuts: [(Place, Place)]
    /// A region that is partitioned from all others.
    let island: String?
    /// The regions that the events affect.
    let regions: [String]
    /// The components in which individual nodes fail. The outcomes of all other components are read
    /// from the cached baseline.
    let changed: [Int]
    /// The zones and regions that are down.
    let lostDomains: [Place]
    let baseline: OutcomeBaseline?

    init(
      _ events: [Event], members: Int, island: String? = nil,
      against baseline: OutcomeBaseline? = nil
    ) {
      self.island = island
      down = Array(repeating: false, count: members)
      for event in events { for member in event.down { down[member] = true } }
      cuts = events.compactMap(\.cut)
      regions = events.flatMap { $0.places.map(\.region) } + [island].compactMap(\.self)
      changed = events.compactMap(\.component)
      lostDomains = events.filter { $0.component == nil && $0.cut == nil }.flatMap(\.places)
      self.baseline = baseline
    }

    func isPartitionEndpoint(_ place: Place) -> Bool {
      island != nil || cuts.contains { $0.0.contains(place) || $0.1.contains(place) }
    }

    func reaches(_ a: Place, _ b: Place) -> Bool {
      if let island { return (a.region == island) == (b.region == island) }
      return cuts.isEmpty || a == b
        || !cuts.contains {
          $0.0.contains(a) && $0.1.contains(b) || $0.0.contains(b) && $0.1.contains(a)
        }
    }

    func reaches(_ a: String, _ b: String) -> Bool {
      cuts.isEmpty && island == nil || reaches(Place(region: a), Place(region: b))
    }
  }

  let members: [Member]
  /// The distinct locations of the nodes in `members`, sorted.
  let places: [Place]
  /// The regions of all nodes, clients and external services, sorted.
  let regions: [String]
  /// The index in `members` of each component's first node.
  private let starts: [Int]
  /// The instances of each store, indexed by component. The entry is `nil` for a service and for a
  /// store with no specified location.
  let stores: [StoreInstances?]
  /// Which components the route reads, writes and requires. This is computed once because the
  /// evaluation of every failure needs it.
  private let uses: ComponentUsage
  /// The client regions, or a single `nil` if none is specified.
  private let clients: [String?]
  /// The regions in which the operation's service runs, or `nil` if there is no service or the
  /// service has no location.
  let entryRegions: [ServiceRegion]?

  /// A region in which the service runs, with the service's instances in that region. For an
  /// external service, `members` is empty.
  struct ServiceRegion {
    let region: String
    var members: [Int] = []

    /// Groups a service's instances by region. `start` is the index of its first instance in
    /// `SurvivalModel.members`.
    static func all(of shape: ServiceShape, from start: Int) -> [ServiceRegion] {
      var entryRegions: [ServiceRegion] = []
      for (index, place) in shape.instances.enumerated() {
        let known = entryRegions.firstIndex { $0.region == place.region }
        if known == nil { entryRegions.append(ServiceRegion(region: place.region)) }
        guard !shape.isExternal else { continue }
        entryRegions[known ?? entryRegions.count - 1].members.append(start + index)
      }
      return entryRegions
    }
  }

  private struct ComponentUsage {
    let written: Set<Int>
    let read: Set<Int>
    let asked: Set<Int>
    /// The components that the route requires, including those that health checks query.
    let needed: [Int]
    /// The stores that hold the operation's acknowledged writes. The dictionary maps each store's
    /// component index to the store's position in the list of reported data losses.
    let kept: [Int: Int]
    /// The caches that the operation reads and that are empty after a restart.
    let caches: [Int]
    /// Whether any store on the route is deployed per region or zone, or uses a quorum inside one
    /// region for its reads or writes.
    let isRegional: Bool
    /// Whether any store handles items differently depending on their home region.
    let isHomed: Bool

    init(_ route: Route, _ shapes: [ComponentShape]) {
      let writes = route.neededWrites + route.locks + route.delegatedWrites
      let reads = route.neededReads.filter { !writes.contains($0) }
      let others = route.neededCalls + route.consumes + route.dependencies
      (written, read, asked) = (Set(writes + route.publishes), Set(reads), Set(others))
      needed = unique(writes + route.publishes + reads + others + route.probes.map(\.component))
      func shape(_ index: Int) -> StoreShape? {
        if case .store(let shape) = shapes[route.components[index]] { shape } else { nil }
      }
      let written = route.writtenStores + route.publishes.filter { !route.refilled.contains($0) }
      // If a log loses messages, they are never processed, so the loss also affects the log's
      // consumers.
      let keeping = unique(written + route.consumes.filter { !route.refilled.contains($0) }).filter
      { index in
        shape(index).map { ![.cache, .searchIndex, .derived].contains($0.role) } ?? false
      }
      kept = Dictionary(uniqueKeysWithValues: zip(keeping, 0...))
      caches = route.readStores.filter { shape($0)?.startsEmpty ?? false }
      isHomed = route.components.indices.contains { index in
        shape(index).map { $0.isHomed || $0.ownership != .nothing } ?? false
      }
      isRegional = route.components.contains { index in
        guard case .store(let shape) = shapes[index] else { return false }
        return shape.per != nil || shape.access.write.quorum.inRegion != nil
          || shape.access.read.quorum.inRegion != nil
      }
    }
  }

  init(
    route: Route, shapes: [ComponentShape], names: [String],
    sharedFate: [(of: String, places: [Place])], assumed: AssumedValues, distances: Distances,
    faulty: [(Place, Place)] = [], devices: Set<String> = [], singleMachines: Set<String> = []
  ) {
    (self.devices, self.singleMachines) = (devices, singleMachines)
    self.route = route
    self.shapes = shapes
    self.names = names
    self.sharedFate = sharedFate
    self.assumed = assumed
    self.faulty = faulty
    var members: [Member] = []
    var starts: [Int] = []
    for (index, component) in route.components.enumerated() {
      starts.append(members.count)
      let places =
        switch shapes[component] {
        case .store(let shape): shape.nodes.map(\.place)
        case .service(let shape): shape.isExternal ? [] : shape.instances
        }
      members += places.enumerated().map { Member(component: index, node: $0, place: $1) }
    }
    self.members = members
    self.starts = starts
    places = Set(members.map(\.place)).sorted()
    // External services never fail in this model, but the links to them can.
    let called = (route.calls + route.dependencies).flatMap { index -> [String] in
      guard case .service(let shape) = shapes[route.components[index]], shape.isExternal else {
        return []
      }
      return shape.places.map(\.region)
    }
    regions = Set(places.map(\.region) + route.clients + called).sorted()
    stores = route.components.map { component in
      guard case .store(let shape) = shapes[component], !shape.nodes.isEmpty else { return nil }
      return StoreInstances(shape, distances)
    }
    uses = ComponentUsage(route, shapes)
    clients = route.clients.isEmpty ? [nil] : route.clients.map(\.self)
    entryRegions = route.service.flatMap { service in
      guard case .service(let shape) = shapes[route.components[service]], !shape.places.isEmpty
      else { return nil }
      return ServiceRegion.all(of: shape, from: starts[service])
    }
  }

  /// The number of locations at which it becomes faster to group equivalent locations than to
  /// evaluate each one.
  var groupingThreshold = 12

  func alike() -> FailureDomainClasses {
    // If a store's failure detectors have specified locations, do not group locations: losing one
    // that hosts a detector can have a different outcome.
    let hasDetectors = stores.contains { $0?.shape.detectors.isEmpty == false }
    return FailureDomainClasses(
      self, isFolding: !hasDetectors && max(places.count, regions.count) >= groupingThreshold)
  }

  /// Whether failures in different components can combine to cause an outage by disabling the
  /// service in different regions.
  var isRegional: Bool { uses.isRegional && entryRegions?.count ?? 0 > 1 }

  /// Returns the number of nodes in a component.
  func size(of component: Int) -> Int {
    (component + 1 < starts.count ? starts[component + 1] : members.count) - starts[component]
  }

  /// The outcome of each single failure.
  func survival() -> Survival {
    let alike = alike()
    let events = events(alike).filter { $0.twin == nil }
    guard isIntact else {
      let unknown = FailureOutcome(state: .unknown)
      return Survival(
        single: events.map { ($0.loss, unknown) }, cutOff: regions.map { ($0, unknown) })
    }
    let intact = baseline(of: nil, least: .ageing)
    var known: [Int: FailureOutcome] = [:]
    return Survival(
      single: events.map { event in
        let found =
          known[event.kind] ?? outcome(event, alike, against: event.component == nil ? nil : intact)
        // Do not reuse a partial outage for equivalent failures, because each of them affects
        // different locations.
        if found.refusedIn.isEmpty { known[event.kind] = found }
        return (event.loss, found)
      }, cutOff: cutOff(alike), areLinksLeftOut: areLinksLeftOut)
  }

  /// Whether the operation is available when nothing has failed. If it is not, the spec lacks
  /// information.
  private var isIntact: Bool {
    let world = FailureState([], members: members.count)
    var known: [FailureOutcome?] = []
    return !members.isEmpty
      && clients.allSatisfy { outcome(from: $0, world, &known).state == .goesOn }
  }

  /// Returns the pairs of failures that cause an outage although neither failure does so alone, or
  /// `nil` if the search exceeds a limit.
  func pairs() -> [(first: FailureCase, second: FailureCase)]? {
    guard isIntact else { return [] }
    var search = FailurePairSearch(self)
    return search.find()
  }

  func baseline(of event: Event?, least: FailureOutcome.State) -> OutcomeBaseline {
    OutcomeBaseline(FailureState(event.map { [$0] } ?? [], members: members.count), least: least)
  }

  // MARK: Outcomes

  private func outcome(
    _ event: Event, _ alike: FailureDomainClasses, against baseline: OutcomeBaseline?
  ) -> FailureOutcome {
    let world = FailureState([event], members: members.count, against: baseline)
    let kind = event.loss.kind
    let touched = unique(event.down.map { members[$0].component })
    let isPower = kind == .power
    var known: [FailureOutcome?] = []
    var whole = worst(world, alike) { outcome(from: $0, world, &known) }
    addDataLoss(of: touched, world, by: kind, to: &whole)
    addUnplacedStores(by: kind, to: &whole)
    if whole.state == .refuses { whole.pauseSeconds = 0 }
    whole.isShort = whole.state != .refuses && isShort(touched, world, by: kind)
    whole.isCold = isPower && !uses.caches.isEmpty
    whole.findsLess =
      isPower && whole.loses == nil
      && route.readStores.contains { index in
        guard case .store(let shape) = shapes[route.components[index]],
          ![.cache, .searchIndex, .derived].contains(shape.role)
        else { return false }
        return store(index, world)?.loses(by: .power) != nil
      }
    return whole
  }

  /// The combined outcome for all clients. Equivalent clients are evaluated once.
  private func worst(
    _ world: FailureState, _ alike: FailureDomainClasses, _ outcome: (String?) -> FailureOutcome
  )
    -> FailureOutcome
  {
    var whole = FailureOutcome.unaffected
    var refused: [String] = []
    var isEverywhere = true
    var byKind: [Int?: FailureOutcome] = [:]
    for client in clients {
      let clientKind = kind(of: client, world, alike)
      let one = byKind[clientKind] ?? outcome(client)
      if byKind[clientKind] == nil { whole.worsen(by: one) }
      if clientKind != nil, one.refusedIn.isEmpty { byKind[clientKind] = one }
      guard one.state == .refuses else {
        isEverywhere = false
        continue
      }
      if !one.refusedIn.isEmpty { isEverywhere = false }
      refused += one.refusedIn.isEmpty ? [client].compactMap(\.self) : one.refusedIn
    }
    whole.refusedIn = isEverywhere ? [] : unique(refused)
    return whole
  }

  private func cutOff(_ alike: FailureDomainClasses) -> [(region: String, outcome: FailureOutcome)]
  {
    if areLinksLeftOut { return [] }
    guard regions.count > 1 else { return regions.map { ($0, .unaffected) } }
    var known: [Int: FailureOutcome] = [:]
    return regions.map { region in
      let kind = alike.kind(ofRegion: region)
      if var found = known[kind] {
        found.refusedIn = found.refusedIn.map { _ in region }
        return (region, found)
      }
      let found = outcome(cutOff: region, alike)
      // Reuse the outcome for equivalent regions only if no clients outside `region` are rejected.
      if found.refusedIn.allSatisfy({ $0 == region }) { known[kind] = found }
      return (region, found)
    }
  }

  /// Returns the outcome when `region` is partitioned from all other regions. The other regions
  /// treat it as down and fail over where possible. Clients in the isolated region can use only the
  /// nodes in that region.
  private func outcome(cutOff region: String, _ alike: FailureDomainClasses) -> FailureOutcome {
    let inside = FailureState([], members: members.count, island: region)
    var outside = inside
    outside.down = members.map { $0.place.region == region }
    // If the other regions also lose the coordination service, they cannot elect new leaders.
    let canElect = !route.dependencies.contains { index in
      guard let store = store(index, outside), store.shape.role == .coordination else {
        return false
      }
      return store.write(from: nil, for: nil).state == .unavailable
    }
    let replaced = route.components.indices.filter { index in
      canElect && stores[index]?.shape.hasOneLeader == true
        && store(index, outside)?.write(from: nil, for: nil).isPause == true
    }
    // The old leader in the isolated region has been replaced, so its reads count as stale and its
    // writes count as failed, even if it accepts them.
    var deposed = FailureOutcome.unaffected
    for index in replaced where stores[index]?.shape.access.hasClientReplicas == false {
      if uses.written.contains(index) { deposed.worsen(by: FailureOutcome(state: .refuses)) }
      if uses.read.contains(index) { deposed.worsen(by: FailureOutcome(state: .ageing)) }
    }
    var (within, beyond): ([FailureOutcome?], [FailureOutcome?]) = ([], [])
    var whole = worst(inside, alike) { client in
      guard client == region else { return outcome(from: client, outside, &beyond) }
      var found = outcome(from: client, inside, &within)
      found.worsen(by: deposed)
      if found.state == .refuses { found.pauseSeconds = 0 }
      return found
    }
    // Keep the failover pause if only the isolated region's clients are rejected, because clients
    // in the other regions still wait for the failover.
    if whole.state == .refuses, whole.refusedIn != [region] { whole.pauseSeconds = 0 }
    let isAnyBehind = replaced.contains {
      uses.kept[$0] != nil && store($0, outside)?.loses(by: .region) == .unreplicated
    }
    if isAnyBehind { whole.loses = .unreplicated }
    addUnplacedStores(by: .link, to: &whole)
    return whole
  }

  /// Whether the operation is unavailable to any client.
  func stops(_ events: [Event], _ alike: FailureDomainClasses, against baseline: OutcomeBaseline?)
    -> Bool
  {
    let world = FailureState(events, members: members.count, against: baseline)
    var known: [FailureOutcome?] = []
    var asked: Set<Int> = []
    return clients.contains { client in
      (kind(of: client, world, alike).map { asked.insert($0).inserted } ?? true)
        && outcome(from: client, world, &known).state == .refuses
    }
  }

  /// Returns the client's equivalence class, or `nil` if the failures affect the client's region.
  private func kind(of client: String?, _ world: FailureState, _ alike: FailureDomainClasses)
    -> Int?
  {
    client.flatMap { world.regions.contains($0) ? nil : alike.kind(ofRegion: $0) }
  }

  /// Returns the outcome for clients in one region. `known` caches the outcome for each region in
  /// which the service runs.
  private func outcome(
    from client: String?, _ world: FailureState, _ known: inout [FailureOutcome?]
  ) -> FailureOutcome {
    guard let entryRegions else {
      // The clients' location does not matter if a partition stops the requests of every region.
      if client == nil, !world.cuts.isEmpty,
        regions.allSatisfy({ dependencyOutcome($0, nil, world).state == .refuses })
      {
        return FailureOutcome(state: .refuses)
      }
      // Without a service, stores are accessed from the client's region, unless that region is
      // down.
      let isLost = client.map { world.lostDomains.contains(Place(region: $0)) } == true
      return dependencyOutcome(isLost ? nil : client, client, world)
    }
    // Clear the cache if items have home regions, because outcomes then differ by client region.
    if known.isEmpty || uses.isHomed { known = Array(repeating: nil, count: entryRegions.count) }
    var best: FailureOutcome?
    let own = entryRegions.firstIndex { $0.region == client }
    for index in (own.map { [$0] } ?? []) + entryRegions.indices.filter({ $0 != own }) {
      let entryRegion = entryRegions[index]
      if let client, !world.reaches(client, entryRegion.region) { continue }
      let isUp = entryRegion.members.isEmpty || entryRegion.members.contains { !world.down[$0] }
      guard isUp || takeover != nil && hasSurvivingNode(entryRegion.region, world) else { continue }
      var found = known[index] ?? dependencyOutcome(entryRegion.region, client, world)
      if let seconds = [takeover, route.leaseSeconds].compactMap(\.self).max(),
        entryRegion.members.contains(where: { world.down[$0] })
      {
        found.worsen(by: FailureOutcome(state: .pauses, pauseSeconds: seconds))
      }
      known[index] = found
      // Clients wait out a failover in their own region instead of being routed to another one.
      if entryRegion.region == client, found.state == .pauses { return found }
      if best.map({ found.state < $0.state }) ?? true { best = found }
      if found.state == .goesOn { break }
    }
    // The clients of a lost region wait until they are routed to another one.
    if let seconds = serviceShape?.reroutingSeconds,
      world.island == nil,
      (own.map { [entryRegions[$0]] } ?? entryRegions).contains(where: {
        !$0.members.isEmpty && $0.members.allSatisfy { world.down[$0] }
      })
    {
      best?.worsen(by: FailureOutcome(state: .pauses, pauseSeconds: seconds))
    }
    return best ?? FailureOutcome(state: .refuses)
  }

  /// Whether any node in the region is still up, so that an automatic failover can restart the
  /// service there.
  private func hasSurvivingNode(_ region: String, _ world: FailureState) -> Bool {
    members.indices.contains { members[$0].place.region == region && !world.down[$0] }
  }

  /// The time until another service instance takes over from a failed instance, or `nil` if any
  /// instance can take over immediately.
  private var takeover: Double? { serviceShape?.failoverSeconds.map { $0 + assumed[.takeover] } }

  private var serviceShape: ServiceShape? {
    guard let service = route.service, case .service(let shape) = shapes[route.components[service]]
    else { return nil }
    return shape
  }

  /// Returns the combined outcome of all dependencies for a request that runs in `region` on behalf
  /// of a client in the region `client`.
  private func dependencyOutcome(_ region: String?, _ client: String?, _ world: FailureState)
    -> FailureOutcome
  {
    var whole = FailureOutcome.unaffected
    guard let baseline = world.baseline else {
      for index in uses.needed { whole.worsen(by: outcome(of: index, region, client, world)) }
      return whole
    }
    let key = [region, uses.isHomed ? client : nil]
    if baseline.degraded[key] == nil {
      let all = uses.needed.map { ($0, outcome(of: $0, region, client, baseline.world)) }
      // If only outages matter, caching three unavailable components is enough. Two node failures
      // change at most two components, so at least one cached entry stays valid and shows the
      // outage.
      baseline.degraded[key] = Array(
        all.filter { $0.1.state >= baseline.least }.prefix(baseline.least == .refuses ? 3 : .max))
    }
    for (index, outcome) in baseline.degraded[key] ?? [] where !world.changed.contains(index) {
      whole.worsen(by: outcome)
    }
    for index in world.changed { whole.worsen(by: outcome(of: index, region, client, world)) }
    return whole
  }

  private func outcome(of index: Int, _ region: String?, _ client: String?, _ world: FailureState)
    -> FailureOutcome
  {
    guard let store = store(index, world) else {
      if uses.asked.contains(index) { return serve(index, region, world) }
      return healthChecks(of: index, region) { serve(index, $0, world) }
    }
    func timed(_ outcome: StoreOutcome) -> FailureOutcome {
      if outcome.replacesLeader, !store.shape.hasDetectors(without: world.lostDomains) {
        return FailureOutcome(state: .refuses)
      }
      guard outcome.replacesLeader, route.staleConnections.contains(index) else {
        return FailureOutcome(outcome, of: store.shape, assumed: assumed)
      }
      var found = FailureOutcome(state: .refuses)
      found.needsRestart = true
      return found
    }
    let keeps = store.shape.ownership
    var whole = FailureOutcome.unaffected
    if uses.written.contains(index) { whole = timed(store.write(from: region, for: client)) }
    if uses.read.contains(index) {
      whole.worsen(by: timed(store.read(from: region, for: client, isOwn: keeps != .nothing)))
    }
    if uses.asked.contains(index) {
      let found = store.read(
        from: region, for: client, isOwn: keeps == .items && route.consumes.contains(index))
      // The operation does not return this store's data, so staleness does not matter.
      whole.worsen(by: found.state == .stale ? .unaffected : timed(found))
    }
    whole.worsen(by: healthChecks(of: index, region) { timed(store.healthCheck(from: $0)) })
    if route.consumes.contains(index), acceptsNoWrites(index, store, world) {
      whole.worsen(by: FailureOutcome(state: .refuses, isStarved: true))
    }
    return whole
  }

  /// Returns the combined outcome of the health checks that query a component.
  ///
  /// - Parameter query: Returns the outcome of a query from a region, or from any location if the
  ///   region is `nil`.
  private func healthChecks(
    of index: Int, _ region: String?, query: (String?) -> FailureOutcome
  ) -> FailureOutcome {
    var whole = FailureOutcome.unaffected
    for probe in route.probes where probe.component == index {
      var found = query(probe.isDelegated || entryRegions == nil ? nil : region)
      // The instances stay in rotation if the failover completes before the check fails.
      if found.state == .pauses, !probe.failsOverTooSlowly { continue }
      found.isCausedByHealthCheck = found.state == .pauses || found.state == .refuses
      whole.worsen(by: found)
    }
    return whole
  }

  /// Whether a store has lost so many nodes that it accepts no writes.
  private func acceptsNoWrites(_ index: Int, _ store: StoreUnderFailure, _ world: FailureState)
    -> Bool
  {
    guard world.down[starts[index]..<starts[index] + size(of: index)].contains(true) else {
      return false
    }
    let found = store.write(from: nil, for: nil)
    return found.state == .unavailable && found.refusedIn.isEmpty
  }

  private func serve(_ index: Int, _ region: String?, _ world: FailureState) -> FailureOutcome {
    guard case .service(let shape) = shapes[route.components[index]], !shape.places.isEmpty
    else { return .unaffected }
    let isUp = shape.instances.enumerated().contains { node, place in
      (shape.isExternal || !world.down[starts[index] + node])
        && (region.map { world.reaches($0, place.region) } ?? true)
    }
    guard isUp else { return FailureOutcome(state: .refuses) }
    guard !shape.isExternal, let seconds = shape.failoverSeconds,
      shape.instances.indices.contains(where: { world.down[starts[index] + $0] })
    else { return .unaffected }
    return FailureOutcome(state: .pauses, pauseSeconds: seconds + assumed[.takeover])
  }

  private func store(_ index: Int, _ world: FailureState) -> StoreUnderFailure? {
    guard let instances = stores[index] else { return nil }
    let start = starts[index]
    return StoreUnderFailure(
      instances, isUp: { !world.down[start + $0] },
      reaches: { world.reaches($0, $1) }, isPartitionEndpoint: world.isPartitionEndpoint)
  }

  /// Adds the data loss in all stores. Published events count as acknowledged writes.
  private func addDataLoss(
    of components: [Int], _ world: FailureState, by kind: FailureCase.Kind,
    to outcome: inout FailureOutcome
  ) {
    let regions = entryRegions?.map(\.region) ?? route.clients
    let regional = kind == .region ? route.regionalStores : []
    let kept = (components + regional).filter { uses.kept[$0] != nil }.sorted {
      uses.kept[$0] ?? 0 < uses.kept[$1] ?? 0
    }
    let losses = kept.compactMap { index -> FailureOutcome.StoreLoss? in
      var loss = store(index, world)?.dataLoss(in: kind, writtenFrom: regions)
      if regional.contains(index) { loss = .everyCopy }
      return loss.map { FailureOutcome.StoreLoss(store: names[index], loses: $0) }
    }
    (outcome.loses, outcome.storeLosses) = (losses.map(\.loses).max(), losses)
    outcome.isLossUnknown =
      outcome.loses == nil && kept.contains { store($0, world)?.isLossUnknown == true }
    if losses.contains(where: { $0.loses != outcome.loses }) { outcome.losesIn = losses }
    guard outcome.loses == .unreplicated, outcome.losesIn.isEmpty else { return }
    outcome.losesOnManualFailover = kept.allSatisfy { index in
      guard let scheme = stores[index]?.shape.scheme,
        losses.contains(where: { $0.store == names[index] })
      else { return true }
      return scheme.hasLeader && scheme.isAutomatic == false
    }
  }

  /// Marks the outcome as unknown if the failure might reach a store that has no location.
  private func addUnplacedStores(by kind: FailureCase.Kind, to outcome: inout FailureOutcome) {
    for index in route.unplacedStores where kind != .node {
      guard case .store(let shape) = shapes[route.components[index]] else { continue }
      // A managed service with a remote copy spans zones, so it survives these failures.
      if shape.isManagedService, shape.keepsRemoteCopy, kind == .zone || kind == .sharedFate {
        continue
      }
      if uses.needed.contains(index), outcome.state < .unknown {
        outcome.isIncomplete = true
        if outcome.state == .goesOn { outcome.state = .unknown }
      }
      let mayLose = kind == .power ? shape.flush != "each-write" : kind != .link
      if mayLose, uses.kept[index] != nil, outcome.loses == nil { outcome.isLossUnknown = true }
    }
  }

  // MARK: Capacity

  /// Whether a service has lost more instances than its specified spare capacity covers.
  private func isShort(_ components: [Int], _ world: FailureState, by kind: FailureCase.Kind)
    -> Bool
  {
    components.contains { index in
      guard case .service(let shape) = shapes[route.components[index]], !shape.isExternal,
        shape.survivesLossOf != nil || shape.headroom != nil
      else { return false }
      let lost = shape.instances.indices.filter { world.down[starts[index] + $0] }
      if let headroom = shape.headroom,
        Double(lost.count) <= headroom * Double(shape.instances.count) + 1e-9
      {
        return false
      }
      // If the spec does not say which loss the service is sized for, assume that a zone or region
      // outage overloads it but a node failure does not. A location can have any number of
      // instances.
      guard let stated = shape.survivesLossOf else { return kind != .node }
      guard lost.count > 1 || stated != .node && !lost.isEmpty else { return false }
      let places = Set(lost.map { shape.instances[$0] })
      // Capacity is short if the lost instances span more than the one node, zone or region that
      // the service is sized to lose.
      return switch stated {
      case .node: true
      case .zone: places.count > 1 || places.contains { $0.zone == nil }
      case .region: Set(places.map(\.region)).count > 1
      }
    }
  }
}
