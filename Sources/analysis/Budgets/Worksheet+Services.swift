import SystemGraph
import SystemModel

/// The `workers`, `rate-limit` and `pushes` budgets.
extension Worksheet {
  /// The lowest plausible ratio of the average rate to the peak rate.
  static let lowestAverageShare = 0.1
  /// The lowest plausible number of messages per second that one process pushes to its clients.
  private static let fewestPushes = 10_000.0
  /// The seconds over which a burst of calls is averaged when sizing the callee's worker pool. A
  /// shorter overload only delays calls.
  private static let burstWindow = 60.0

  func addWorkers(of service: ServiceNode) {
    guard let concurrency = Estimate(service.value.concurrency, "concurrency") else {
      if !service.isExternal, service.operations.contains(where: { $0.value.rate != nil }) {
        skip(.workers, service, needs: "concurrency")
      }
      return
    }
    guard service.value.instanceRange?.max != nil else {
      return skip(.workers, service, needs: "instances")
    }
    let lagging = laggingServices[service.name] ?? []
    let isQueued = !service.operations.isEmpty && !service.operations.contains(where: \.isRequest)
    add(
      .workers, service, degraded: [.zoneLoss, .coldCache, .retries],
      isCovered: { lagging.contains($0) || lagging.contains(.peak) && isQueued }
    ) { scenario in
      guard let instances = model.instances(of: service, scenario) else { return [] }
      let (busy, terms) = busyWorkers(of: service, scenario)
      let limit = instances * model.processes(of: service) * concurrency
      let isAbsorbed =
        service.operations.count == 1
        && absorbed[service.operations[0].name]?.contains(scenario) == true
      return [
        Budget(
          kind: .workers, subject: service, demand: busy, limit: limit, unit: .count,
          sum: "\(terms) = \(Unit.number(busy.low)) busy workers; the limit is "
            + "\(fleet(instances.high, of: service)) × \(Unit.number(concurrency.low)) = "
            + Unit.number(limit.high),
          fix: sentence(scaling(service, toWorkers: busy.low, scenario)),
          loss: scenario == .zoneLoss ? model.loss(of: service)?.domain : nil,
          statusIfOver: isAbsorbed ? .absorbed : .over)
      ]
    }
  }

  /// The changes to `instances` or `concurrency` that would provide enough workers.
  func scaling(_ service: ServiceNode, toWorkers workers: Double, _ scenario: Budget.Scenario)
    -> [String]
  {
    guard let left = model.instances(of: service, scenario)?.high,
      let all = model.instances(of: service, .peak)?.high,
      let concurrency = service.value.concurrency.map({ Double($0.value) })
    else { return [] }
    let processes = model.processes(of: service).low
    let needed = roundedUp(workers / concurrency / processes)
    let loss = scenario == .zoneLoss ? model.loss(of: service) : nil
    let instances = loss?.instances(leaving: needed) ?? needed
    guard instances > all || workers > left * processes * concurrency else {
      return ["add \(code(service.name)) instances"]
    }
    return [
      "run at least \(Unit.number(instances)) \(code(service.name)) instances",
      "raise \(code("concurrency")) to \(withHeadroom(workers / left / processes))",
    ]
  }

  /// Returns the mean number of requests and messages in progress, according to Little's law.
  private func busyWorkers(of service: ServiceNode, _ scenario: Budget.Scenario)
    -> (total: Estimate, text: String)
  {
    var sum = Sum()
    let latency = TimeCurve(service.value.latency?.value, path: service.path("latency"))?.time()
      .mean
    let hasRequests = service.operations.contains(where: \.isRequest)
    // If the service has no operations that handle requests, derive its load from its callers.
    let callers = hasRequests ? [] : model.callers(of: service)
    let burst = fastestBurst(
      among: service.operations.filter(\.isRequest) + callers, over: Self.burstWindow
    ) { _ in 1 }
    for operation in service.operations {
      var time = model.workTime(of: operation)
      if operation.isRequest, operation.value.duration == nil, let latency {
        time = latency.raised(to: time)
      }
      if scenario == .coldCache {
        time += model.coldCacheDelay(of: operation) / model.batchPerDuration(of: operation)
      }
      // The demand on a consumer's workers includes the messages still in the queue.
      let arrivals =
        model.flow(scenario).arrivals(at: operation) * model.attempts(of: operation, scenario)
      let dispatches = model.dispatchLimit(of: operation, isShared: true)?.value ?? .unlimited
      let rate =
        time.isZero ? Estimate.zero : arrivals.capped(at: dispatches).raised(to: burst(operation))
      sum.add(rate * time, littlesLaw(rate, time, operation))
    }
    for caller in callers {
      let time = latency ?? Estimate(missing: service.path("latency"))
      let rate =
        model.executions(of: caller, scenario).raised(to: burst(caller))
        * model.calls(from: caller, to: service, scenario)
      sum.add(rate * time, littlesLaw(rate, time, caller))
    }
    return sum.result(.count)
  }

  /// Returns each operation's rate during the burst that causes the most load. Only one operation
  /// has a nonzero rate, because the spec does not say that bursts coincide.
  private func fastestBurst(
    among operations: [OperationNode], over window: Double, weight: (OperationNode) -> Double
  ) -> (OperationNode) -> Estimate {
    let rates = operations.map { (operation: $0, rate: model.bursts.rate(of: $0, over: window)) }
    let fastest = rates.filter { !$0.rate.isZero }.max {
      $0.rate.low * weight($0.operation) < $1.rate.low * weight($1.operation)
    }
    return { $0 === fastest?.operation ? fastest?.rate ?? .zero : .zero }
  }

  func addRateLimit(of service: ServiceNode) {
    let quotas = service.value.rateLimit?.value.quotas ?? []
    guard !quotas.isEmpty || service.value.destinations?.value.concurrency != nil else {
      if service.isExternal, !service.callers.isEmpty {
        skip(.rateLimit, service, needs: "rate_limit")
      }
      return
    }
    let callers = model.callers(of: service)
    add(.rateLimit, service, degraded: [.coldCache, .retries]) { scenario in
      quotas.flatMap { quota in
        (service.value.destinations == nil ? [false] : [false, true]).map { isForTenant in
          rateLimit(quota, of: service, callers: callers, isForTenant: isForTenant, scenario)
        }
      } + destinationCap(of: service, callers: callers, scenario)
    }
  }

  /// Compares the rate of calls to a service with its quota. If `isForTenant`, counts only the
  /// calls to the largest tenant's destination, because each destination has its own quota.
  private func rateLimit(
    _ quota: Stated<Rate>, of service: ServiceNode, callers: [OperationNode], isForTenant: Bool,
    _ scenario: Budget.Scenario
  ) -> Budget {
    var sum = Sum()
    // A per-destination concurrency limit already throttles bursts.
    let isCapped = ![nil, .unbounded].contains(service.value.destinations?.value.concurrency?.value)
    let burst = fastestBurst(among: isCapped ? [] : callers, over: quota.value.window) {
      model.calls(from: $0, to: service, scenario).low
    }
    for caller in callers {
      let calls = model.calls(from: caller, to: service, scenario) * model.itemsPerRun(of: caller)
      let share = isForTenant ? model.tenantShare(of: caller) ?? .zero : .one
      let steady =
        rate(of: caller, over: quota.value.window, scenario) * model.attempts(of: caller, scenario)
      let rate = steady.raised(to: burst(caller))
      let source = code(caller.name) + (rate.low > steady.low ? " during a burst" : "")
      let each = calls.low == 1 ? "" : " × \(counted(calls.low, "call"))"
      sum.add(
        rate * calls * share,
        "\(Unit.perSecond.text(rate.low))\(each)\(times(share)) (\(source))")
    }
    let (demand, terms) = sum.result(.perSecond)
    let spread =
      isForTenant
      ? Estimate.one.assuming("the calls for one tenant go to one destination")
      : destinations(of: service)
    let limit = Estimate(quota.value.perSecond, "rate_limit", at: quota.span) * spread
    let written = quota.value.window == 1 ? "" : " (\(quota.value))"
    let scope =
      isForTenant ? " for the largest tenant's destination" : " for all destinations together"
    let needed = Unit.number(roundedUp(demand.low * quota.value.window / spread.low))
    return Budget(
      kind: .rateLimit, subject: service, demand: demand, limit: limit, unit: .perSecond,
      sum: "\(terms) = \(Unit.perSecond.text(demand.low)); the limit is "
        + Unit.perSecond.text(limit.high) + written
        + (service.value.destinations == nil ? "" : scope),
      fix: "Throttle calls to \(quota.value), or ask for a \(code(service.name)) quota of "
        + "\(needed)/\(quota.value.windowSymbol).")
  }

  /// Compares the calls in progress to the largest tenant's destination with the cap on them.
  private func destinationCap(
    of service: ServiceNode, callers: [OperationNode], _ scenario: Budget.Scenario
  ) -> [Budget] {
    guard let stated = service.value.destinations?.value.concurrency, stated.value != .unbounded,
      let cap = Estimate(stated, "concurrency"),
      let time = TimeCurve(service.value.latency?.value, path: service.path("latency"))?.time().mean
    else { return [] }
    var sum = Sum()
    for caller in callers {
      let rate =
        model.executions(of: caller, scenario) * model.calls(from: caller, to: service, scenario)
        * (model.tenantShare(of: caller) ?? .zero)
      sum.add(rate * time, littlesLaw(rate, time, caller))
    }
    let (demand, terms) = sum.result(.count)
    return [
      Budget(
        kind: .rateLimit, subject: service,
        demand: demand.assuming("the calls for one tenant go to one destination"), limit: cap,
        unit: .count,
        sum:
          "\(terms) = \(Unit.number(demand.low)) calls at a time to the largest tenant's destination; "
          + "the cap is \(Unit.number(cap.high))",
        fix: "Raise the cap for that destination to \(withHeadroom(demand.low)).")
    ]
  }

  func destinations(of service: ServiceNode) -> Estimate {
    Estimate(service.value.destinations?.value.count, "destinations")?.assuming(
      "calls are spread evenly over the \(code(service.name)) destinations") ?? .one
  }

  func addPushes(of service: ServiceNode) {
    let pushing = service.operations.filter { $0.value.pushes != nil }
    guard !pushing.isEmpty else { return }
    let stated = service.run.limits.values.lazy.compactMap { entry -> Estimate? in
      guard entry.of?.value == "pushes", case .rate? = entry.at?.value else { return nil }
      return Estimate(entry.at, "limits")
    }.first
    let processes = (model.instances(of: service, .peak) ?? .one) * model.processes(of: service)
    // The best case is unlimited, because the service may use multicast or a managed gateway.
    let limit =
      stated
      ?? Estimate(
        best: .infinity, worst: processes.high * Self.fewestPushes, nil,
        "the rate at which \(code(service.name)) can push messages", path: service.path("limits"))
    var sum = Sum()
    for operation in pushing {
      let rate = model.runs(of: operation, .peak)
      let clients = Estimate(operation.value.pushes, "pushes") ?? .one
      sum.add(
        rate * clients,
        "\(Unit.perSecond.text(rate.low)) × \(counted(clients.low, "client")) (\(code(operation.name)))"
      )
    }
    let (demand, terms) = sum.result(.perSecond)
    add(.pushes, service) { _ in
      [
        Budget(
          kind: .pushes, subject: service, demand: demand, limit: limit, unit: .perSecond,
          sum: "\(terms) = \(Unit.perSecond.text(demand.low)); the limit is "
            + Unit.perSecond.text(limit.high),
          fix: "Add \(code(service.name)) instances until they push "
            + "\(Unit.perSecond.text(demand.low)), or combine several updates into one message.")
      ]
    }
  }

  /// The highest rate of an operation, averaged over a quota's window.
  private func rate(of operation: OperationNode, over window: Double, _ scenario: Budget.Scenario)
    -> Estimate
  {
    let rate = model.flow(scenario).rate(of: operation)
    if operation.value.rate == nil, let every = operation.period?.value.inSeconds {
      // A scheduled job makes all of its calls during the run, instead of spreading them over its
      // period. If a run handles a batch, its duration cannot be derived from one call's latency.
      let isTimed = operation.value.duration != nil || model.itemsPerRun(of: operation).high == 1
      let run =
        (isTimed ? model.duration(of: operation)?.mean : nil)
        ?? Estimate(
          best: every, worst: min(every, window), nil, "the duration of \(code(operation.name))",
          path: operation.path("duration"))
      return rate.raised(to: .one / run.map { max($0, window) })
    }
    guard window > 3600 else { return rate }
    // A daily quota is consumed at the average rate, unless the rate is already specified per day.
    if let stated = operation.value.rate?.value, stated.window >= window { return rate }
    // Average the offered rate, which ignores queue limits, because a consumer still processes the
    // delayed messages after the peak.
    return (model.offered.rate(of: operation).raised(to: rate) * averageShare).capped(at: rate)
  }

  /// The ratio of the average rate to the peak rate.
  var averageShare: Estimate {
    let path = "system.scale.average_load"
    return Estimate(model.scale?.averageLoad, "average_load")
      ?? Estimate(
        best: Self.lowestAverageShare, worst: 1, .fraction,
        "the average load as a share of the peak", path: path)
  }
}
