import Knowledge
import SystemGraph
import SystemModel

/// The `consumer-throughput`, `backlog` and `processing-deadline` budgets.
extension Worksheet {
  func addConsumerBudgets(of operation: OperationNode) {
    guard operation.isDrivenByMessages else { return }
    let duration = model.duration(of: operation)
    if duration == nil, model.dispatchLimit(of: operation) == nil {
      skip(.consumerThroughput, operation, needs: "duration")
      guard !model.delays.isEmpty || operation.batchWait != nil else { return }
    } else {
      addThroughput(of: operation)
    }
    add(.processingDeadline, operation, degraded: [.retries]) { scenario in
      operation.consumes.flatMap { link -> [Budget] in
        guard let store = link.store else { return [] }
        return [
          duration.flatMap { deadline(of: operation, link, store, $0, scenario) },
          model.delays[link.event].flatMap { delay(of: operation, link.entry.value, store, $0) },
          batchWait(of: operation, link, store, duration?.tail ?? .zero),
        ].compactMap(\.self)
      }
    }
  }

  // MARK: Throughput

  private func addThroughput(of operation: OperationNode) {
    let flow = model.flow(.peak)
    var arrivals = flow.arrivals(at: operation)
    if operation.value.rate != nil, flow.inflow(of: operation).low > arrivals.high {
      arrivals = Estimate(
        best: arrivals.low, worst: flow.inflow(of: operation).low, .perSecond,
        "the rate of the events that \(code(operation.name)) must process",
        path: operation.path("rate")
      ).citing(arrivals)
    }
    var overflowing: Set<Budget.Scenario> = []
    var budgets: [Budget.Scenario: Budget] = [:]
    for scenario in [.peak, .zoneLoss, .retries] as [Budget.Scenario] where model.applies(scenario)
    {
      let demand = arrivals * model.attempts(of: operation, scenario)
      let limits = [
        workerThroughput(of: operation, for: demand, scenario),
        dispatches(to: operation, for: demand),
      ]
      guard var budget = limits.compactMap(\.self).min(by: { $0.isTighter(than: $1) }) else {
        return skip(.consumerThroughput, operation, needs: "instances")
      }
      if addBacklog(of: operation, to: &budget, isPeak: scenario == .peak) {
        overflowing.insert(scenario)
      }
      budgets[scenario] = budget
      if budget.status == .absorbed { absorbed[operation.name, default: []].insert(scenario) }
    }
    let added = add(
      .consumerThroughput, operation, degraded: [.zoneLoss, .retries],
      isCovered: { $0 == .peak && overflowing.contains($0) }
    ) { budgets[$0].map { [$0] } ?? [] }
    guard let service = operation.service else { return }
    for budget in added where Budget.exceeds(budget.utilization) {
      laggingServices[service.name, default: []].insert(budget.scenario)
    }
  }

  /// The budget that compares a consumer's arrival rate with its workers' throughput; `nil` if the
  /// processing time or the concurrency is unknown.
  private func workerThroughput(
    of operation: OperationNode, for demand: Estimate, _ scenario: Budget.Scenario
  ) -> Budget? {
    let (workers, lanes) = (model.workers(of: operation, scenario), model.lanes(of: operation))
    let (parallel, time) = (workers.count.capped(at: lanes.count), model.workTime(of: operation))
    guard parallel.low.isFinite, model.duration(of: operation) != nil else { return nil }
    let (limit, needed) = (parallel / time, demand.low * time.low)
    var changes: [String] = []
    if needed > workers.count.high, let service = operation.service {
      changes = scaling(service, toWorkers: needed, scenario)
    }
    if needed > lanes.count.high {
      let wider = "\(lanes.change) \(withHeadroom(needed))"
      changes = changes.first.map { ["\(wider) and \($0)"] } ?? [wider]
    }
    changes.append(
      "reduce the mean duration to \(Unit.seconds.text(Estimate.quotient(parallel.high, demand.low)))"
    )
    let text = lanes.count.high <= workers.count.high ? lanes.text : workers.text
    return Budget(
      kind: .consumerThroughput, subject: operation, demand: demand, limit: limit, unit: .perSecond,
      sum: "\(Unit.perSecond.text(demand.low)) arrive; the limit is \(text) / "
        + "\(Unit.seconds.text(time.low)) = \(Unit.perSecond.text(limit.high))",
      fix: sentence(changes),
      fixKeys: needed > lanes.count.high && lanes.arePartitions ? ["shards"] : [],
      loss: scenario == .zoneLoss ? operation.service.flatMap(model.loss)?.domain : nil)
  }

  private func dispatches(to operation: OperationNode, for demand: Estimate) -> Budget? {
    model.dispatchLimit(of: operation, isShared: true).map { limit in
      Budget(
        kind: .consumerThroughput, subject: operation, demand: demand, limit: limit.value,
        unit: .perSecond, bound: .broker,
        sum:
          "\(Unit.perSecond.text(demand.low)) arrive; its queue dispatches \(described(limit, .perSecond))",
        fix: sentence(["enqueue less work", dispatching(demand.low, to: operation)]))
    }
  }

  /// The advice to raise a dispatch limit. It is conditional, because the limit usually protects a
  /// dependency.
  func dispatching(_ rate: Double, to operation: OperationNode) -> String {
    "dispatch \(Unit.perSecond.text(rate)) to \(code(operation.name)) if its dependencies can take that load"
  }

  /// Computes the backlog that accumulates during a peak of known length, and whether that backlog
  /// is harmful.
  ///
  /// - Returns: Whether the backlog exceeds the capacity of a bounded queue.
  private func addBacklog(of operation: OperationNode, to budget: inout Budget, isPeak: Bool)
    -> Bool
  {
    let brokers = unique(operation.consumes.compactMap(\.store))
    let bounds = brokers.compactMap { broker in queueBound(of: broker).map { (broker, $0) } }
    guard Budget.exceeds(budget.utilization) else { return false }
    guard let peak = Estimate(model.scale?.peakDuration, "peak_duration") else {
      for (broker, _) in bounds where isPeak { skip(.backlog, broker, needs: "peak_duration") }
      return false
    }
    let (arrivals, drain) = (budget.demand, budget.limit)
    let excess = arrivals.citing(drain).with(
      low: arrivals.low - drain.high, high: arrivals.high - drain.low)
    let backlog = excess * peak
    let delay = backlog.low / drain.high
    let text =
      "(\(Unit.perSecond.text(arrivals.low)) − \(Unit.perSecond.text(drain.high))) × "
      + "\(Unit.seconds.text(peak.low)) = \(Unit.number(backlog.low)) messages"
    var overflows = false
    for (broker, bound) in bounds {
      let queued = Budget(
        kind: .backlog, subject: broker, demand: backlog, limit: bound, unit: .count,
        sum: "\(text) wait for \(code(operation.name)); the limit is \(Unit.number(bound.high))",
        fix: "Raise the \(code(broker.name)) bound to \(withHeadroom(backlog.low)), or raise the "
          + "throughput of \(code(operation.name)) to "
          + "\(Unit.perSecond.text(max(0, arrivals.low - bound.high / peak.low))).")
      overflows = overflows || queued.status == .over
      if isPeak, backlogs[broker.name].map(queued.isTighter) ?? true {
        backlogs[broker.name] = queued
      }
    }
    let required = operation.plan.requirements
    let staleness = required.staleness?.value
    let targets: [(name: String, seconds: Double?)] =
      [
        ("staleness bound", staleness == .any ? nil : staleness?.duration.inSeconds),
        ("latency SLO", required.latency?.value.entries.last?.duration.value.inSeconds),
      ] + brokers.map { ("retention", model.limit(.retention, of: $0)?.value.high) }
    budget.sum += "; the backlog reaches \(text), a delay of \(Unit.seconds.text(delay))"
    if let broken = targets.first(where: { delay > $0.seconds ?? .infinity }),
      let most = broken.seconds
    {
      budget.sum += " against a \(broken.name) of \(Unit.seconds.text(most))"
    } else if overflows {
      budget.sum += ", and exceeds the queue's bound"
    } else {
      budget.statusIfOver = .absorbed
    }
    return overflows
  }

  private func queueBound(of broker: StoreNode) -> Estimate? {
    if let bound = broker.run.queue?.value.bound, case .atMost = bound.value.bound {
      return Estimate(bound, "bound")
    }
    return model.limit(.queueLength, of: broker).flatMap { $0.value.low.isFinite ? $0.value : nil }
  }

  // MARK: Deadline

  /// How long a message can stay unacknowledged.
  private func deadlineLimit(
    of operation: OperationNode, _ consumption: Consumption, _ store: StoreNode
  ) -> LoadModel.Limit? {
    let key = "visibility_timeout"
    return Estimate(consumption.visibilityTimeout, key).map {
      LoadModel.Limit(value: $0, note: code(key), setting: key)
    } ?? model.limit(.processingDeadline, of: store, for: operation)
  }

  private func extending(_ limit: LoadModel.Limit, of store: StoreNode, to seconds: Double)
    -> String
  {
    // Recommend twice the required time, to leave room for slower runs.
    "raise \(limit.setting.map(code) ?? "the deadline") on \(code(store.name)) to "
      + Unit.seconds.text(2 * seconds)
  }

  /// Returns the budget that compares a message's delay with its acknowledgment deadline. Some task
  /// queues deliver a delayed message immediately, and the worker holds it unacknowledged during
  /// the delay.
  private func delay(
    of operation: OperationNode, _ consumption: Consumption, _ store: StoreNode, _ delay: Estimate
  ) -> Budget? {
    guard store.delayedMessageDeadline(for: operation) != nil,
      let limit = deadlineLimit(of: operation, consumption, store)
    else { return nil }
    return Budget(
      kind: .processingDeadline, subject: operation, demand: delay, limit: limit.value,
      unit: .seconds,
      sum: "a delayed message waits in a worker, unacknowledged, for "
        + "\(Unit.seconds.text(delay.low)); the limit is \(described(limit, .seconds))",
      fix: sentence([extending(limit, of: store, to: delay.low)]))
  }

  /// Returns the budget for the first message of a batch, which stays unacknowledged while the batch
  /// fills. The consumer of a partition keeps polling meanwhile.
  private func batchWait(
    of operation: OperationNode, _ link: OperationPlan.Consumption, _ store: StoreNode,
    _ run: Estimate
  ) -> Budget? {
    let broker = operation.effectiveStore(store)
    guard let wait = Estimate(operation.value.batch?.value.wait, "batch.wait"),
      link.entry.value.extendsDeadline?.value != true, !broker.isPartitionedLog,
      !link.acknowledgesFirst(isAutomatic: broker.provided.has(.acknowledgesOnDelivery)),
      let limit = deadlineLimit(of: operation, link.entry.value, store)
    else { return nil }
    let demand = wait + run
    return Budget(
      kind: .processingDeadline, subject: operation, demand: demand, limit: limit.value,
      unit: .seconds,
      sum:
        "the first message of a batch stays unacknowledged for \(Unit.seconds.text(demand.low)), with its "
        + "\(code("batch.wait")); the limit is \(described(limit, .seconds))",
      fix: sentence(["shorten \(code("batch.wait"))", extending(limit, of: store, to: demand.low)]))
  }

  private func deadline(
    of operation: OperationNode, _ link: OperationPlan.Consumption, _ store: StoreNode,
    _ duration: Time, _ scenario: Budget.Scenario
  ) -> Budget? {
    let consumption = link.entry.value
    let broker = operation.effectiveStore(store)
    // The consumer of a partition must poll before the deadline, regardless of when it commits its
    // offsets.
    let isAcknowledged = link.acknowledgesFirst(
      isAutomatic: broker.provided.has(.acknowledgesOnDelivery))
    guard consumption.extendsDeadline?.value != true, broker.isPartitionedLog || !isAcknowledged,
      let limit = deadlineLimit(of: operation, consumption, store)
    else { return nil }
    let name = code(operation.name)
    var batch = model.batch(of: operation, consumption, from: store)
    if operation.value.durationPer?.value == .batch {
      batch = .one
    } else if !broker.isPartitionedLog, let concurrency = operation.service?.value.concurrency {
      let subject = "the number of messages in a batch that \(name) processes sequentially"
      batch = Estimate(
        best: roundedUp(batch.low / Double(concurrency.value)), worst: batch.high, nil, subject,
        path: operation.path("duration_per")
      ).citing(batch)
    }
    // In the worst case, every message in a batch is slow, for example because one tenant's
    // endpoint is slow.
    let others =
      batch.high == 1
      ? duration.mean
      : Estimate(
        best: duration.mean.low, worst: duration.tail.high, .seconds,
        "the mean time per message in the slowest batch of \(name)",
        path: operation.path("duration")
      ).citing(duration.mean)
    // The consumer of a partition retries inside its poll loop, so all attempts count against the
    // deadline.
    let attempts = broker.isPartitionedLog ? model.attempts(of: operation, scenario) : .one
    let demand = (duration.tail + batch.map { $0 - 1 } * others) * attempts
    let (slow, usual) = (Unit.seconds.text(duration.tail.low), Unit.seconds.text(others.low))
    var text =
      batch.low == 1
      ? "one message takes \(slow) (p99)"
      : duration.tail.low == others.low
        ? "\(counted(batch.low, "message")) × \(usual)"
        : "\(slow) (p99) + \(counted(batch.low - 1, "message")) × \(usual) (mean)"
    if attempts.low > 1 { text = "\(counted(attempts.low, "attempt")) × (\(text))" }
    if batch.low > 1 || attempts.low > 1 { text += " = \(Unit.seconds.text(demand.low))" }
    // Compute the largest batch size that meets the deadline even if all of its messages are slow.
    let fitting = roundedDown(limit.value.high / (duration.tail.high * attempts.low))
    let setting = model.limit(.batchSize, of: store, for: operation)?.setting.map {
      " (\(code($0)))"
    }
    // The advice is a round number that takes at most half of the deadline.
    let roundSizes: [Double] = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000]
    let advised = roundSizes.last { $0 <= fitting / 2 }
    let smaller = "reduce the batch to \(counted(advised ?? 1, "message"))\(setting ?? "")"
    var fix = sentence([smaller, extending(limit, of: store, to: demand.low)])
    var keys = ["batch"]
    if fitting < 1 || fitting >= batch.low {
      keys = (batch.low > 1 ? keys : []) + ["extends_deadline"]
      let keepingAlive =
        broker.isPartitionedLog
        ? "run slow work outside the poll loop, and keep polling with its partition paused"
        : "split the work, or extend the deadline while it runs if \(code(store.name)) allows that"
      fix =
        sentence([
          (batch.low > 1 ? "\(smaller); then " : "")
            + "\(keepingAlive) (\(code("extends_deadline: true")))"
        ])
        + " Otherwise, \(extending(limit, of: store, to: duration.tail.low * attempts.low)). A hung consumer then goes unnoticed for that long."
    }
    return Budget(
      kind: .processingDeadline, subject: operation, demand: demand, limit: limit.value,
      unit: .seconds, bound: fitting >= 1 ? .batch : .capacity,
      sum: "\(text); the limit is \(described(limit, .seconds))",
      fix: fix, fixKeys: keys, fixCount: advised ?? 1)
  }
}
