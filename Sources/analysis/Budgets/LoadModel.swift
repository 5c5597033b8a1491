import Knowledge
import SystemGraph
import SystemModel

/// The rates, times and instance counts that the budgets share. Each is computed on first use.
final class LoadModel {
  let graph: Graph
  private var plans: [ObjectIdentifier: RequestPlan] = [:]
  /// The operations whose `RequestPlan` is built, or will be once their callees' plans are.
  private var planned: Set<ObjectIdentifier> = []
  private var flows: [Budget.Scenario: LoadFlow] = [:]
  private var limits: [LimitKey: Limit?] = [:]
  private var responseTimes: [ResponseKey: Time] = [:]
  private var accessTimes: [String: (read: Time, write: Time)] = [:]
  private var losses: [String: InstanceLoss?] = [:]

  private lazy var hasCache =
    graph.stores.contains { $0.isCache }
    || graph.operations.contains { $0.plan.calls.contains { $0.hitRatio != nil } }
  private lazy var hasRetries = graph.operations.contains { $0.value.retries != nil }
  private lazy var hasStoreLatency = graph.stores.contains { $0.value.latency != nil }

  /// The number of stores that share the system's `data_size`.
  private(set) lazy var homeStores = graph.stores.count { !$0.isCache && !$0.data.isEmpty }
  /// For each store, the services that specify a pool for it.
  private(set) lazy var pooledServices = Self.index(graph.services) { $0.value.pools.names }
  /// For each store, the operations that run under one of its locks.
  private(set) lazy var lockHolders = Self.index(graph.operations) {
    lock(of: $0)?.store.map { [$0.name] } ?? []
  }
  private(set) lazy var publishers = Self.index(graph.operations) { $0.publishes.map(\.event) }
  private(set) lazy var consumers = Self.index(graph.operations) { $0.consumes.map(\.event) }
  /// For each event, the longest `delay` with which it is published.
  private(set) lazy var delays: [String: Estimate] = graph.operations.reduce(into: [:]) {
    delays, operation in
    for event in operation.value.publishes.entries {
      guard let delay = Estimate(event.value.delay, "delay") else { continue }
      delays[event.name] = delay.raised(to: delays[event.name] ?? .zero)
    }
  }
  /// For each data item or service, the cache-only items that are derived from it.
  private lazy var cachedCopies = Self.index(graph.data) {
    $0.isOnlyCached ? $0.value.derivedFrom.values : []
  }

  /// The number of attempts per request to assume if retries are `unbounded`.
  private static let unboundedAttempts = 10.0

  private struct LimitKey: Hashable {
    let store: ObjectIdentifier
    let operation: ObjectIdentifier?
    let name: LimitName
  }

  private lazy var hasTenants = graph.data.contains { $0.value.largestTenant != nil }

  private struct ResponseKey: Hashable {
    let source: ObjectIdentifier
    let count: Double
  }

  init(_ graph: Graph) { self.graph = graph }

  private static func index<Item>(_ items: [Item], by keys: (Item) -> [String]) -> [String: [Item]]
  {
    var index: [String: [Item]] = [:]
    for item in items {
      for key in keys(item) { index[key, default: []].append(item) }
    }
    return index
  }

  /// Returns the operations that access a data item or a service on a cache miss.
  func readersOfCopies(of source: Node) -> [OperationNode] {
    cachedCopies[source.name]?.flatMap(\.readers) ?? []
  }

  func callers(of service: ServiceNode) -> [OperationNode] {
    unique(service.callers + readersOfCopies(of: service))
  }

  /// Returns whether a scenario can produce different results from the peak scenario.
  func applies(_ scenario: Budget.Scenario) -> Bool {
    switch scenario {
    case .peak, .zoneLoss, .failure: true
    case .coldCache: hasCache
    case .retries: hasRetries
    case .deploy: graph.services.contains { $0.value.surge != nil }
    }
  }

  /// The lock or lease that the operation is declared to run under.
  func lock(of operation: OperationNode) -> CoordinationNode? { operation.plan.lock.stated?.value }

  var scale: Scale? { graph.description.system.value.scale?.value }

  // MARK: Rates

  /// The peak rates if every consumer kept up. Data volumes are computed from these rates, because
  /// a queue delays work without reducing it.
  private(set) lazy var offered = LoadFlow(self, .peak, peak: nil, isLimited: false)
  private(set) lazy var bursts = BurstFlow(self)

  func flow(_ scenario: Budget.Scenario) -> LoadFlow {
    // Losing instances does not change the load.
    let scenario = scenario == .zoneLoss ? .peak : scenario
    if let flow = flows[scenario] { return flow }
    let flow = LoadFlow(self, scenario, peak: scenario == .peak ? nil : flow(.peak))
    flows[scenario] = flow
    return flow
  }

  /// Returns the number of executions per second, including retries.
  func executions(of operation: OperationNode, _ scenario: Budget.Scenario) -> Estimate {
    flow(scenario).rate(of: operation) * attempts(of: operation, scenario)
  }

  func attempts(of operation: OperationNode, _ scenario: Budget.Scenario) -> Estimate {
    guard scenario == .retries, let retries = operation.value.retries?.value else { return .one }
    var attempts = Estimate(retries.attempts, "retries") ?? .one
    if retries.attempts?.value == .unbounded {
      attempts = attempts.map { _ in Self.unboundedAttempts }.assuming(
        "\(code(operation.name)) makes \(counted(Self.unboundedAttempts, "attempt")) per request")
    }
    return Estimate(retries.budget, "budget").map { attempts.capped(at: $0 + .one) } ?? attempts
  }

  /// Returns the fraction of requests that miss a cache in the given scenario.
  func share(_ misses: Estimate?, _ scenario: Budget.Scenario) -> Estimate {
    scenario == .coldCache ? .one : misses ?? .one
  }

  func missRatio(of cache: StoreNode) -> Estimate {
    let hits =
      Estimate(cache.value.cache?.value.hitRatio, "hit_ratio")
      ?? Estimate(
        best: 1, worst: max(0, 2 * graph.defaults.hitRatio - 1), .fraction,
        "the hit ratio of \(code(cache.name))",
        path: cache.path("cache.hit_ratio"))
    return hits.with(low: 1 - hits.high, high: 1 - hits.low)
  }

  /// Returns the fraction of requests that make a call, or `nil` if no cache applies.
  func misses(of call: OperationPlan.Call) -> Estimate? {
    Estimate(call.hitRatio, "hit_ratio").map { $0.with(low: 1 - $0.high, high: 1 - $0.low) }
      ?? call.cache.map(missRatio)
  }

  /// Returns the fraction of the caller's requests that reach the operations that it `invokes` in
  /// `service`. It is below 1 only if every call to that service is cached.
  func invokingShare(of caller: OperationNode, in service: ServiceNode, _ scenario: Budget.Scenario)
    -> Estimate
  {
    let calls = caller.plan.calls.filter { $0.service === service }
    guard !calls.isEmpty, calls.allSatisfy({ $0.hitRatio != nil }) else { return .one }
    return calls.reduce(.zero) { $0.raised(to: share(misses(of: $1), scenario)) }
  }

  /// Returns the mean time that a cold cache adds to a request, because every cached call misses.
  func coldCacheDelay(of operation: OperationNode) -> Estimate {
    plan(of: operation).calls.reduce(.zero) { delay, call in
      guard let misses = call.misses else { return delay }
      return delay + responseTime(of: call).mean
        * misses.with(low: 1 - misses.high, high: 1 - misses.low)
    }
  }

  /// Returns the number of calls that one execution of an operation makes to a service.
  func calls(from caller: OperationNode, to service: ServiceNode, _ scenario: Budget.Scenario)
    -> Estimate
  {
    if let invoked = handlers(of: caller, in: service)?.invoked, !invoked.isEmpty {
      return invoked.compactMap { Estimate($0.count, "invokes") }.reduce(.zero, +)
        * invokingShare(of: caller, in: service, scenario)
    }
    return plan(of: caller).calls.filter { $0.service === service }
      .reduce(.zero) { $0 + $1.count * share($1.misses, scenario) }
  }

  /// Returns how many times one execution of `caller` runs `handler`, an operation that it always
  /// calls.
  func calls(from caller: OperationNode, to handler: OperationNode) -> Estimate {
    guard let service = handler.service else { return .one }
    let invoked = handlers(of: caller, in: service)?.invoked.first { $0.operation === handler }
    return Estimate(invoked?.count, "invokes").map {
      $0 * invokingShare(of: caller, in: service, .peak)
    } ?? calls(from: caller, to: service, .peak)
  }

  func handlers(of caller: OperationNode, in service: ServiceNode) -> CallHandlers? {
    (caller.plan.calls + caller.plan.cacheFills.calls).first { $0.service === service }?.handlers
  }

  // MARK: Times

  func plan(of operation: OperationNode) -> RequestPlan {
    if let plan = plans[ObjectIdentifier(operation)] { return plan }
    // Callees are planned first, without recursion, so that a chain of calls can have any length.
    var stack = [operation]
    while let caller = stack.last {
      planned.insert(ObjectIdentifier(caller))
      let callees = (caller.plan.calls + caller.plan.cacheFills.calls).lazy.flatMap(
        \.handlers.awaited)
      if let next = callees.first(where: { !planned.contains(ObjectIdentifier($0)) }) {
        stack.append(next)
      } else {
        let plan = RequestPlan(stack.removeLast(), in: self)
        plans[ObjectIdentifier(caller)] = plan
      }
    }
    return plans[ObjectIdentifier(operation)]!
  }

  /// Returns the time to process one request or message, or `nil` if the spec gives no time for any
  /// part of the operation.
  func duration(of operation: OperationNode) -> Time? {
    let mayBeTimed =
      operation.value.duration != nil || hasStoreLatency
      || operation.plan.steps.contains { $0.listed?.runTime != nil }
      || operation.plan.calls.contains {
        $0.service.value.latency != nil || !$0.handlers.identified.isEmpty
      }
    guard mayBeTimed else { return nil }
    let duration = plan(of: operation).duration
    return duration.isKnown ? duration : nil
  }

  /// The mean time for which one request or message occupies a worker.
  func workTime(of operation: OperationNode) -> Estimate {
    guard let mean = duration(of: operation)?.mean else {
      return Estimate(missing: operation.path("duration"))
    }
    return mean / batchPerDuration(of: operation)
  }

  /// Returns the number of messages that the operation processes within one `duration`.
  func batchPerDuration(of operation: OperationNode) -> Estimate {
    operation.value.durationPer?.value == .batch && !operation.countsRuns
      ? batchSize(of: operation) : .one
  }

  /// Returns the number of items that share one run and its store accesses.
  func batchSize(of operation: OperationNode) -> Estimate {
    guard let stated = operation.value.batch?.value else {
      guard operation.value.durationPer?.value == .batch, let link = operation.consumes.first
      else { return .one }
      return batch(of: operation, link.entry.value, from: link.store)
    }
    let size = Estimate(stated.size, "batch")
    if operation.countsRuns { return itemsPerRun(of: operation) }
    let rate = offered.rate(of: operation)
    guard
      let wait = Estimate(
        stated.wait ?? operation.period, stated.wait == nil ? "every" : "wait"),
      !rate.isZero
    else { return size ?? .one }
    // Each process that serves requests fills its own batches.
    var fillers = Estimate.one
    if operation.isRequest, let service = operation.service {
      fillers = (instances(of: service, .peak) ?? .one) * processes(of: service)
    }
    return (rate * wait / fillers).capped(at: size ?? .unlimited).raised(to: .one)
  }

  /// Returns the number of items that one execution processes. The rate of a scheduled job counts
  /// its runs, but its calls and events are per item.
  func itemsPerRun(of operation: OperationNode) -> Estimate {
    guard operation.countsRuns, let every = Estimate(operation.period, "every") else { return .one }
    let size = Estimate(operation.value.batch?.value.size, "batch")
    if let daily = Estimate(operation.value.perDay, "per_day") {
      return (daily * every * (1 / 86_400)).capped(at: size ?? .unlimited).raised(to: .one)
    }
    // Without a rate, the number of items in the batch is unknown.
    let subject = "the number of items in one run of \(code(operation.name))"
    return Estimate(best: 1, worst: size?.high ?? 1, .count, subject, path: operation.path("rate"))
  }

  /// Returns the number of runs per second, each of which handles one batch.
  func runs(of operation: OperationNode, _ scenario: Budget.Scenario) -> Estimate {
    let items = executions(of: operation, scenario)
    return operation.countsRuns ? items : items / batchSize(of: operation)
  }

  /// Returns the runs per second at peak if every consumer kept up.
  func offeredRuns(of operation: OperationNode) -> Estimate {
    offered.rate(of: operation) / (operation.countsRuns ? .one : batchSize(of: operation))
  }

  /// Returns the number of rows that one run accesses.
  func rows(_ stated: Resolved<Int>, of operation: OperationNode) -> Estimate {
    Estimate(stated.stated, "rows") ?? batchSize(of: operation)
  }

  func batch(of operation: OperationNode, _ consumption: Consumption, from broker: StoreNode?)
    -> Estimate
  {
    Estimate(consumption.batch ?? operation.value.batch?.value.size, "batch")
      ?? broker.flatMap { limit(.batchSize, of: $0, for: operation)?.value } ?? .one
  }

  /// Returns the response times of a service. These come from its `latency` or, if that is absent,
  /// from the `duration` of the called operation.
  func latency(of service: ServiceNode, _ handlers: CallHandlers) -> (Node, TimeCurve)? {
    if let curve = TimeCurve(service.value.latency?.value, path: service.path("latency")) {
      return (service, curve)
    }
    guard let callee = handlers.callee else { return nil }
    return TimeCurve(callee.value.duration?.value.percentiles, path: callee.path("duration"))
      .map { (callee, $0) }
  }

  func responseTime(of call: RequestPlan.Call) -> Time {
    // Invocations run one after another, unless they fan out.
    func repeats(_ counts: [Int]) -> Double {
      call.count.low > 1 ? 1 : max(1, counts.reduce(0) { $0 + Double($1) })
    }
    let invoked = call.handlers.invoked
    guard let (source, curve) = latency(of: call.service, call.handlers) else {
      return call.handlers.awaited.reduce(Time()) { time, handler in
        // A handler has no plan yet only if the calls form a cycle.
        guard plans[ObjectIdentifier(handler)] != nil else { return time }
        let count = repeats(invoked.filter { $0.operation === handler }.map(\.count.value))
        return time + (duration(of: handler)?.repeated(count) ?? Time())
      }
    }
    let count = call.count.low
    let key = ResponseKey(source: ObjectIdentifier(source), count: count)
    let time = responseTimes[key] ?? curve.time(slowestOf: count)
    responseTimes[key] = time
    return time.repeated(repeats(invoked.map(\.count.value)))
  }

  func accessTime(_ store: StoreNode, _ isWrite: Bool) -> Time {
    guard let latency = store.value.latency?.value else { return Time() }
    func time(_ stated: Stated<Percentiles>?, _ key: String) -> Time {
      TimeCurve(stated?.value, path: store.path("latency.\(key)"))?.time() ?? Time()
    }
    let times =
      accessTimes[store.name]
      ?? (time(latency.read, "read"), time(latency.write, "write") + time(latency.flush, "flush"))
    accessTimes[store.name] = times
    return isWrite ? times.write : times.read
  }

  // MARK: Capacity

  /// A limit from the product catalog.
  struct Limit {
    let value: Estimate
    /// The source of the value, as a phrase to show in parentheses.
    let note: String
    /// The name of the setting that changes the limit.
    let setting: String?
  }

  /// Returns a product limit under the store's settings. Settings on `operation` take precedence.
  func limit(_ name: LimitName, of store: StoreNode, for operation: OperationNode? = nil) -> Limit?
  {
    let operation = operation?.value.settings == nil ? nil : operation
    let key = LimitKey(
      store: ObjectIdentifier(store), operation: operation.map(ObjectIdentifier.init), name: name)
    if let known = limits[key] { return known }
    let limit = store.limit(name, for: operation).map { limit -> Limit in
      let note = limit.note.split(separator: "`", omittingEmptySubsequences: false).enumerated()
        .map { $0.offset % 2 == 1 ? code(String($0.element)) : String($0.element) }.joined()
      var value = Estimate(
        best: limit.best, worst: limit.worst, nil,
        "the \(name.rawValue.replacing("_", with: " ")) limit of \(code(store.name)) (\(note))",
        path: store.path("settings"))
      for setting in limit.settings {
        let names = store.product?.setting(named: setting)?.names ?? [setting]
        let stated = [operation?.value.settings, store.value.settings].lazy.flatMap { settings in
          names.compactMap { settings?.value[$0] }
        }.first
        if let stated { value = value.citing(Estimate(0, stated.name, at: stated.span)) }
      }
      if value.inputs.isEmpty, value.isExact, let setting = limit.settings.first {
        value = value.assuming("\(code(store.name)) uses the default \(code(setting))")
      }
      return Limit(value: value, note: note, setting: limit.settings.first)
    }
    limits[key] = limit
    return limit
  }

  /// Returns the number of instances that serve requests in a scenario, or `nil` if the spec gives
  /// no maximum number of instances.
  func instances(of service: ServiceNode, _ scenario: Budget.Scenario) -> Estimate? {
    guard let stated = service.value.instanceRange, let most = stated.max else { return nil }
    let all = Estimate(Double(most), "instances", at: stated.span)
    if scenario == .deploy, let surge = service.value.surge {
      return all + Estimate(surge.value.extra(over: all.low), "surge", at: surge.span)
    }
    guard scenario == .zoneLoss, let loss = loss(of: service) else { return all }
    let left = all.low - loss.count
    guard stated.isAutoscaled else { return all.map { _ in left }.citing(loss.requirement) }
    let subject = "the number of \(code(service.name)) instances left after the loss"
    return Estimate(best: all.low, worst: left, .count, subject, path: service.path("instances"))
      .citing(all)
  }

  /// Returns the number of processes in one instance of a service.
  func processes(of service: ServiceNode) -> Estimate {
    Estimate(service.value.processes, "processes") ?? .one
  }

  func loss(of service: ServiceNode) -> InstanceLoss? {
    if let known = losses[service.name] { return known }
    let loss = InstanceLoss(service, in: graph)
    losses[service.name] = loss
    return loss
  }

  /// The number of independent deployments of a store that share its load.
  func deployments(of store: StoreNode) -> Double {
    Double(store.deployments(in: graph.description)) * Double(store.run.cells?.value ?? 1)
  }

  /// Returns the largest tenant's share of an operation's work, from the operation's data or else
  /// from the data of its upstream publishers and callers.
  func tenantShare(of operation: OperationNode) -> Estimate? {
    func own(_ operation: OperationNode) -> [Estimate] {
      (operation.reads + operation.writes + operation.consumes.flatMap { $0.store?.data ?? [] })
        .compactMap { Estimate($0.value.largestTenant, "largest_tenant") }
    }
    guard hasTenants else { return nil }
    let sources = reach(from: operation) { next in
      guard own(next).isEmpty else { return [] }
      return next.consumes.flatMap { publishers[$0.event] ?? [] }
        + (next.isRequest ? next.service?.callers ?? [] : [])
    }
    return ([operation] + sources).flatMap(own).max { $0.low < $1.low }
  }

  /// Returns the fraction of a broker's messages that have the most frequent key.
  func hottestShare(in broker: StoreNode) -> Estimate? {
    broker.data.compactMap { Estimate($0.value.hottestKey, "hottest_key") }.max { $0.low < $1.low }
  }

  /// The number of partitions or shards, from the settings or from `shards`.
  func partitions(of store: StoreNode, for operation: OperationNode? = nil) -> Estimate? {
    (operation?.value.settings?.value.partitions ?? store.partitions).flatMap {
      Estimate($0.count, $0.key)
    }
  }
}

/// The instances that a service loses in an outage of the largest failure domain whose loss it must
/// survive.
struct InstanceLoss {
  /// The kind of failure domain, which is `node`, `zone` or `region`.
  let domain: String
  let count: Double
  let requirement: Estimate
  /// The fraction of the instances that are in the failure domain, or 0 if the domain is one node.
  private let share: Double

  /// Returns the smallest number of instances that leaves `count` running after the loss.
  func instances(leaving count: Double) -> Double {
    share == 0 ? count + 1 : roundedUp(count / (1 - share))
  }

  /// Returns `nil` if the service is not required to survive any failure, or if the failure leaves
  /// no instance. Other rules report the second case.
  init?(_ service: ServiceNode, in graph: Graph) {
    let shared = graph.description.requirements?.value.survive
    let required =
      service.operations.isEmpty
      ? [shared] : service.operations.map { $0.plan.requirements.survive }
    let claimed = service.run.capacity?.value.survivesLossOf
    let domains = ["node", "zone", "region"]
    let all =
      required.compactMap { $0.map { ($0.value.rawValue, "survive", $0.span) } }
      + (claimed.map { [($0.value.rawValue, "survives_loss_of", $0.span)] } ?? [])
    let ranked = all.compactMap { entry in domains.firstIndex(of: entry.0).map { ($0, entry) } }
    guard let (rank, (_, key, span)) = ranked.max(by: { $0.0 < $1.0 }), !service.isExternal,
      let instances = service.value.instanceRange?.max.map(Double.init)
    else { return nil }
    let regions = graph.description.topology?.value.regions
    let places = service.places.isEmpty ? (regions?.names ?? []).map { Place($0) } : service.places
    var zonesByRegion: [String: Int] = [:]
    for place in unique(places) {
      let zones = place.zone == nil ? regions?[place.region]?.value.zoneNames.count ?? 1 : 1
      zonesByRegion[place.region, default: 0] += max(1, zones)
    }
    let zones = Double(zonesByRegion.values.reduce(0, +))
    if rank == 2, zonesByRegion.count > 1, let largest = zonesByRegion.values.max() {
      (domain, share) = ("region", Double(largest) / zones)
    } else if rank >= 1, zones > 1 {
      (domain, share) = ("zone", 1 / zones)
    } else {
      (domain, share) = ("node", 0)
    }
    count = max(1, roundedUp(instances * share))
    requirement = Estimate(0, key, at: span)
    guard count < instances else { return nil }
  }
}
