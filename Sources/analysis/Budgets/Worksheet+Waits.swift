import Knowledge
import SystemGraph
import SystemModel

/// The `deadline`, `staleness` and `data-loss` budgets, which compare a sum of waits with a
/// requirement.
extension Worksheet {
  /// A limit on the items per second that an operation can process.
  private struct Bottleneck {
    let throughput: Estimate
    /// The origin of the limit, as a phrase to show in parentheses.
    let note: String
    /// The number of items that are processed immediately, before the rate limit applies.
    var allowance = 0.0
    /// Whether the items beyond the allowance wait for later runs.
    var spansRuns = false
    var isQuota = false
    /// Returns the change that would raise the throughput to a given rate.
    let raising: (Double) -> String
  }

  func addDeadline(of operation: OperationNode) {
    var limits: [(value: Estimate, bound: Budget.Bound, name: String)] = []
    if let deadline = Estimate(operation.plan.requirements.deadline, "deadline") {
      limits.append((deadline, .capacity, "the deadline is"))
    }
    if let (item, time) = expiring(for: operation) {
      limits.append((time, .expiry, "\(code(item.name)) expires after"))
    }
    guard let (limit, bound, limitName) = limits.min(by: { $0.value.low < $1.value.low }) else {
      if operation.value.burst != nil, operation.publishes.isEmpty {
        skip(.deadline, operation, needs: "requirements.deadline")
      }
      return
    }
    let burst = burst(of: operation)
    let waits =
      upstreamWaits(of: operation)
      + [operation.isQueued ? operation.interval : nil, operation.batchWait].compactMap(\.self)
    let rate = operation.countsRuns ? .zero : model.offered.rate(of: operation)
    let arrivals = rate.isZero ? .zero : rate
    var run = model.duration(of: operation)?.tail ?? Estimate(missing: operation.path("duration"))
    // Without a burst or a rate, the amount of work is unknown.
    if burst == nil { run = run.citing(rate) }
    // The declared duration of a scheduled run includes the work of all of its items.
    let isWholeRun = operation.period != nil && operation.value.duration != nil
    let peak = Estimate(model.scale?.peakDuration, "peak_duration") ?? .unlimited

    func budget(_ bottleneck: Bottleneck?, after delay: Delay?) -> Budget {
      var (demand, terms) = sum(of: waits)
      // The explanation to show instead of the summed waits if the backlog grows without bound.
      var endless: String?
      var keys = [delay?.key, longest(of: waits)].compactMap(\.self)
      var hasBacklog = false
      var changes = waits.isEmpty ? [] : [shortening(waits)]
      if let delay {
        demand += delay.time
        terms.insert("\(Unit.seconds.text(delay.time.low)) (\(delay.cause))", at: 0)
        changes.insert(delay.change, at: 0)
      }
      var rest = run
      if let bottleneck {
        let most = bottleneck.throughput
        let queued = backlog(of: operation, behind: bottleneck, peak: peak)
        let drain = queued / most
        let rate = "\(Unit.perSecond.text(most.high)) (\(bottleneck.note))"
        if drain.low.isFinite, drain.low > 0 {
          hasBacklog = true
          terms.append("\(counted(queued.low, "queued item")) / \(rate)")
        } else if drain.low > 0 {
          if bottleneck.isQuota { keys.append("rate_limit") }
          endless =
            "its backlog keeps growing, because \(Unit.perSecond.text(arrivals.low)) arrive and the limit is \(rate)"
        }
        let spare = limit.low - demand.low - run.low
        if drain.low > 0, spare > 0 {
          changes.insert(bottleneck.raising(max(arrivals.low, (burst?.low ?? 0) / spare)), at: 0)
        }
        if isWholeRun, !bottleneck.spansRuns {
          rest = run.with(low: max(0, run.low - drain.low), high: max(0, run.high - drain.high))
        }
        demand += drain
      }
      if rest.low > 0 {
        terms.append("\(Unit.seconds.text(rest.low)) (processing)")
        if delay == nil { changes.append("shorten the processing") }
      }
      demand += rest
      let isPeakOpen =
        model.scale?.peakDuration == nil && !arrivals.isZero && burst == nil
        && (hasBacklog || endless != nil)
      return Budget(
        kind: .deadline, subject: operation, demand: demand, limit: limit, unit: .seconds,
        bound: bound,
        sum: endless
          ?? "\(total(terms, demand, hasQuotient: hasBacklog)); \(limitName) \(Unit.seconds.text(limit.low))",
        fix: sentence(changes)
          + (isPeakOpen
            ? " If the peak is short, state its \(code("system.scale.peak_duration"))." : ""),
        fixKeys: keys)
    }
    let bottlenecks = burst == nil && arrivals.isZero ? [] : bottlenecks(of: operation)
    // The consumers of a pipeline work at the same time, so their backlogs do not add up.
    let relayed = upstreamBacklog(of: operation).map { [budget(nil, after: $0)] } ?? []
    add(.deadline, operation, degraded: [.failure, .retries]) { scenario in
      let delay = delay(of: operation, in: scenario)
      guard scenario == .peak || delay != nil else { return [] }
      // If the declared retries last over ten times the deadline, apply the deadline to the first
      // attempt only.
      if scenario == .retries, bound != .expiry, operation.value.retries?.value.maxElapsed != nil,
        delay?.time.low ?? 0 > 10 * limit.low
      {
        return []
      }
      // Show the calculation for the tightest known limit, but widen its range to cover all limits.
      let all = bottlenecks.map { budget($0, after: delay) }
      var slowest = all.max { $0.demand.low < $1.demand.low } ?? budget(nil, after: delay)
      // Lifting the tightest limit is not enough if another one misses the deadline too.
      var advised: Set = [slowest.fix]
      for (bottleneck, other) in zip(bottlenecks, all)
      where other.demand.low > limit.low && other.demand.low < slowest.demand.low
        && advised.insert(other.fix).inserted
      {
        slowest.fix += " That alone is not enough, because of \(bottleneck.note). \(other.fix)"
      }
      for other in all { slowest.demand = slowest.demand.raised(to: other.demand) }
      return [slowest] + relayed
    }
  }

  /// The seconds that a consumer needs to drain its backlog; `nil` if it has none of known size.
  func drainTime(of consumer: OperationNode) -> Double? {
    let peak = Estimate(model.scale?.peakDuration, "peak_duration")
    guard !consumer.consumes.isEmpty, peak != nil || burst(of: consumer) != nil else { return nil }
    return bottlenecks(of: consumer).map {
      (backlog(of: consumer, behind: $0, peak: peak ?? .zero) / $0.throughput).low
    }.filter { $0 > 0 }.max()
  }

  /// Returns the number of items queued at a bottleneck, from one burst plus `peak` seconds of peak
  /// load.
  private func backlog(of operation: OperationNode, behind bottleneck: Bottleneck, peak: Estimate)
    -> Estimate
  {
    let (most, size) = (bottleneck.throughput, bottleneck.allowance)
    // Use the offered load, before upstream queues limit it, because waiting in an upstream queue
    // delays work as much as waiting in this one.
    let rate = model.offered.rate(of: operation)
    let arrivals = operation.countsRuns || rate.isZero ? .zero : rate
    let excess = arrivals.citing(most).with(
      low: max(0, arrivals.low - most.high), high: max(0, arrivals.high - most.low))
    let waiting = (burst(of: operation, fasterThan: most.low) ?? .zero).map {
      bottleneck.spansRuns ? max(0, roundedUp($0 / size) - 1) * size : max(0, $0 - size)
    }
    // Cap the peak's duration at the time in which the whole daily volume arrives at the peak rate.
    // The cap applies only if each day's backlog drains within the day.
    let longest = dailyShare(of: operation).flatMap {
      $0 * arrivals.high < most.low ? $0 * 86400 : nil
    }
    return waiting + excess * peak.map { min($0, longest ?? .infinity) }
  }

  /// The maximum number of items that become due at once.
  private func burst(of operation: OperationNode, fasterThan throughput: Double = 0) -> Estimate? {
    let batch = model.itemsPerRun(of: operation)
    return model.bursts.largest(for: operation, from: operation.consumes, fasterThan: throughput)?
      .size
      ?? polledBurst(of: operation) ?? (batch.low > 1 && !operation.isQueued ? batch : nil)
  }

  /// The most rows that one writer adds at once to the item that a job polls.
  private func polledBurst(of operation: OperationNode) -> Estimate? {
    guard let poll = operation.value.polls?.value, poll.olderThan == nil else { return nil }
    return graph.item(poll.data.value.text)?.writers.compactMap {
      Estimate($0.value.burst, "burst")
    }.max { $0.low < $1.low }
  }

  /// The calls made to process one item, including those of the operation's callees.
  private func calls(of operation: OperationNode) -> [(RequestPlan.Call, Estimate)] {
    var chain = CallChain()
    return calls(of: operation, &chain)
  }

  private func calls(of operation: OperationNode, _ chain: inout CallChain)
    -> [(RequestPlan.Call, Estimate)]
  {
    var followed: Set<String> = []
    return model.plan(of: operation).calls.flatMap { call -> [(RequestPlan.Call, Estimate)] in
      let own = [(call, model.calls(from: operation, to: call.service, .peak))]
      guard followed.insert(call.service.name).inserted else { return own }
      let (inner, _) = chain.follow(operation, to: call.service) { handler, chain in
        self.calls(of: handler, &chain).map {
          ($0, $1 * self.model.calls(from: operation, to: handler))
        }
      }
      return own + inner.joined()
    }
  }

  private func bottlenecks(of operation: OperationNode) -> [Bottleneck] {
    var all: [Bottleneck] = []
    let (plan, name) = (model.plan(of: operation), code(operation.name))
    let time =
      operation.period == nil
      ? model.workTime(of: operation) : plan.parts.reduce(.zero) { $0 + $1.time.mean }
    if !time.isZero {
      let workers = workers(of: operation)
      all.append(
        Bottleneck(
          throughput: workers / time,
          note: "\(counted(workers.high, "worker")) / \(Unit.seconds.text(time.low))"
        ) { "process \(withHeadroom($0 * time.low)) items at a time" })
    }
    if let limit = model.dispatchLimit(of: operation, isShared: burst(of: operation) == nil) {
      all.append(
        Bottleneck(throughput: limit.value, note: limit.note) {
          self.dispatching($0, to: operation)
        })
    }
    if let every = Estimate(operation.period, "every"),
      let size = Estimate(operation.value.batch?.value.size, "batch")
    {
      all.append(
        Bottleneck(
          throughput: size / every, note: "one batch per run", allowance: size.low, spansRuns: true
        ) { "raise the batch of \(name) to \(withHeadroom($0 * every.low))" })
    }
    for (call, calls) in calls(of: operation) {
      let callee = call.service
      // Each destination has its own quota, but the largest tenant sends all of its calls to one
      // destination, which limits how far the load can spread.
      let tenant = callee.value.destinations == nil ? nil : model.tenantShare(of: operation)
      let usable = destinations(of: callee).capped(at: tenant.map { .one / $0 } ?? .unlimited)
      let spread = usable.low
      for quota in callee.value.rateLimit?.value.quotas ?? [] {
        let throughput =
          Estimate(quota.value.perSecond, "rate_limit", at: quota.span) * usable / calls
        all.append(
          Bottleneck(
            throughput: throughput, note: "the \(code(callee.name)) quota",
            allowance: quota.value.window > 1 ? throughput.high * quota.value.window : 0,
            isQuota: true
          ) { rate in
            let needed = Unit.number(roundedUp(rate * calls.low * quota.value.window / spread))
            return
              "make fewer calls to \(code(callee.name)), or ask for a quota of \(needed)/\(quota.value.windowSymbol)"
          })
      }
      let held = model.responseTime(of: call).mean * calls
      guard let cap = callee.value.destinations?.value.concurrency, cap.value != .unbounded,
        let each = Estimate(cap, "concurrency"), !held.isZero
      else { continue }
      all.append(
        Bottleneck(
          throughput: each * usable / held,
          note: "the cap on calls to \(code(callee.name))"
        ) { "raise the cap for each destination to \(withHeadroom($0 * held.low / spread))" })
    }
    return all
  }

  /// Returns the number of items that the operation can process at a time.
  private func workers(of operation: OperationNode) -> Estimate {
    let isLeaderOnly = model.lock(of: operation)?.value.purpose?.value == .leaderElection
    if !operation.consumes.isEmpty, !isLeaderOnly {
      let known = model.workers(of: operation, .peak).count.capped(
        at: model.lanes(of: operation).count)
      if known.low.isFinite { return known }
    }
    let subject = "the number of items that \(code(operation.name)) processes at a time"
    let path = operation.service?.path("concurrency") ?? operation.path("service")
    let unknown = Estimate(best: .infinity, worst: 1, .count, subject, path: path)
    guard let service = operation.service,
      let each = Estimate(service.value.concurrency, "concurrency")
    else { return unknown }
    if operation.value.firesOn?.value == .oneInstance || model.lock(of: operation) != nil {
      return each
    }
    return (model.instances(of: service, .peak) ?? unknown) * model.processes(of: service) * each
  }

  func addStaleness(of operation: OperationNode) {
    guard let bound = operation.plan.requirements.staleness, bound.value != .any,
      let (item, waits) = operation.laggingRead
    else { return }
    let limit = Estimate(bound.value.duration.inSeconds, "staleness", at: bound.span)
    let (demand, terms) = sum(of: waits)
    add(.staleness, operation) { _ in
      [
        Budget(
          kind: .staleness, subject: operation, demand: demand, limit: limit, unit: .seconds,
          sum: "a change reaches its reads of \(code(item.name)) after \(total(terms, demand)); "
            + "the staleness bound is \(Unit.seconds.text(limit.low))",
          fix: fitting(waits, into: limit, "staleness"))
      ]
    }
  }

  /// Adds the budget for the time that an acknowledged write stays only in memory. Rules report the
  /// stores that cannot meet an RPO of zero.
  func addDataLoss(of operation: OperationNode) {
    guard let objective = operation.plan.requirements.dataLoss,
      objective.value.duration > .zero, objective.value.duration != .endless,
      !operation.writes.isEmpty
    else { return }
    let buffered = operation.writes.compactMap { item -> [Wait]? in
      guard let job = item.drainer, job !== operation, let store = item.home,
        operation.provided(.losesAcknowledged, of: store) == "process-crash"
      else { return nil }
      return job.cycle
    }.max { $0.seconds < $1.seconds }
    let acknowledgesFirst =
      operation.isRequest || operation.consumes.contains { $0.ack.value == .beforeProcessing }
    let waits = [acknowledgesFirst ? operation.deferral : nil].compactMap(\.self) + (buffered ?? [])
    guard !waits.isEmpty else { return }
    let limit = Estimate(objective.value.duration.inSeconds, "data_loss", at: objective.span)
    let (demand, terms) = sum(of: waits)
    add(.dataLoss, operation) { _ in
      [
        Budget(
          kind: .dataLoss, subject: operation, demand: demand, limit: limit, unit: .seconds,
          sum: "an acknowledged write can stay only in memory for \(total(terms, demand)); "
            + "the RPO is \(Unit.seconds.text(limit.low))",
          fix: fitting(waits, into: limit, "data_loss"),
          fixKeys: longest(of: waits).map { [$0] } ?? [])
      ]
    }
  }

  private func sum(of waits: [Wait]) -> (total: Estimate, terms: [String]) {
    (
      waits.reduce(.zero) { $0 + (Estimate($1.time, $1.key) ?? .zero) },
      waits.map { "\(Unit.seconds.text($0.time.value.inSeconds)) (\(name(of: $0)))" }
    )
  }

  /// Formats a sum as `a + b = total`. A single term omits `= total` unless it is a division.
  private func total(_ terms: [String], _ total: Estimate, hasQuotient: Bool = false) -> String {
    let (text, result) = (terms.joined(separator: " + "), Unit.seconds.text(total.low))
    return terms.count == 1 && !hasQuotient ? text : "\(text) = \(result)"
  }

  private func name(of wait: Wait) -> String { code("\(wait.owner).\(wait.key)") }

  /// The spec key that sets the longest wait, as `owner.key`.
  private func longest(of waits: [Wait]) -> String? {
    waits.max { $0.time.value < $1.time.value }.map { "\($0.owner).\($0.key)" }
  }

  private func shortening(_ waits: [Wait]) -> String { "reduce \(code(longest(of: waits) ?? ""))" }

  /// Returns the fix that shortens the longest wait until the sum is within the limit.
  private func fitting(_ waits: [Wait], into limit: Estimate, _ key: String) -> String {
    let longest = waits.map(\.time.value.inSeconds).max() ?? 0
    let spare = limit.low - (waits.seconds - longest)
    // An infrequent job may be too expensive to run as often as the limit would require.
    if let wait = waits.max(by: { $0.time.value < $1.time.value }), wait.key == "every",
      longest > 100 * limit.low
    {
      return sentence([
        "handle each change as it happens, and not only in \(code(wait.owner))",
        "relax \(code(key))",
      ])
    }
    return sentence([
      spare > 0
        ? "\(shortening(waits)) to at most \(Unit.seconds.text(spare))" : "shorten these waits",
      "relax \(code(key))",
    ])
  }
}
