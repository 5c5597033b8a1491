import Knowledge
import SystemGraph
import SystemModel

/// The limits on how fast a consumer takes messages from its queue.
extension LoadModel {
  /// The maximum messages per second that a consumer starts while it has a backlog.
  func drainRate(of consumer: OperationNode) -> Estimate {
    guard consumer.isDrivenByMessages else { return .unlimited }
    let dispatches = dispatchLimit(of: consumer)?.value ?? .unlimited
    let workers = workers(of: consumer, .peak).count.capped(at: lanes(of: consumer).count)
    guard workers.low.isFinite, let time = timeInBacklog(of: consumer) else { return dispatches }
    return (workers / time).capped(at: dispatches)
  }

  /// The worker time for one message. With a backlog, every batch is full.
  private func timeInBacklog(of consumer: OperationNode) -> Estimate? {
    guard let mean = duration(of: consumer)?.mean else { return nil }
    guard consumer.value.durationPer?.value == .batch else { return mean }
    guard let batch = consumer.value.batch?.value else { return workTime(of: consumer) }
    return Estimate(batch.size, "batch").map { mean / $0 }
  }

  /// The maximum messages per second that a consumer's queues deliver and its own limiter admits;
  /// `nil` if that is unlimited.
  ///
  /// - Parameter isShared: Whether to divide each queue's limit among the queue's consumers, in
  ///   proportion to their load.
  func dispatchLimit(of consumer: OperationNode, isShared: Bool = false) -> Limit? {
    guard consumer.isDrivenByMessages else { return nil }
    let own = Estimate(consumer.value.rateLimit, "rate_limit").map {
      Limit(value: $0, note: "its \(code("rate_limit"))", setting: "rate_limit")
    }
    return [own, deliveryLimit(of: consumer, isShared: isShared)].compactMap(\.self).min {
      $0.value.high < $1.value.high
    }
  }

  private func deliveryLimit(of consumer: OperationNode, isShared: Bool) -> Limit? {
    guard consumer.consumes.allSatisfy({ $0.store != nil }) else { return nil }
    var total: Limit?
    for queue in unique(consumer.consumes.compactMap(\.store)) {
      guard let limit = dispatchLimit(of: queue, to: consumer) else { return nil }
      let value =
        limit.value * deployments(of: queue) * (isShared ? share(of: consumer, in: queue) : 1)
      total = Limit(
        value: value + (total?.value ?? .zero), note: limit.note, setting: limit.setting)
    }
    return total
  }

  private func dispatchLimit(of queue: StoreNode, to consumer: OperationNode) -> Limit? {
    let byRate = limit(.dispatchRate, of: queue, for: consumer)
    guard let slots = limit(.concurrentDispatches, of: queue, for: consumer),
      let time = timeInBacklog(of: consumer), case let rate = slots.value / time,
      rate.high < byRate?.value.high ?? .infinity
    else { return byRate }
    return Limit(value: rate, note: slots.note, setting: slots.setting)
  }

  private func share(of consumer: OperationNode, in queue: StoreNode) -> Double {
    let own = offered.rate(of: consumer).low
    let consumers = queue.messaging.filter { $0.consumes.contains { $0.store === queue } }
    return own > 0 ? own / consumers.reduce(0) { $0 + offered.rate(of: $1).low } : 1
  }

  /// The workers of a consumer's service, and their calculation as text.
  func workers(of consumer: OperationNode, _ scenario: Budget.Scenario) -> (
    count: Estimate, text: String
  ) {
    guard let service = consumer.service, let instances = instances(of: service, scenario) else {
      return (.unlimited, "")
    }
    let concurrency =
      Estimate(service.value.concurrency, "concurrency")
      ?? Estimate(
        best: .infinity, worst: 1, .count, "the concurrency of \(code(service.name))",
        path: service.path("concurrency"))
    return (
      instances * processes(of: service) * concurrency,
      "\(fleet(instances.high, of: service)) × \(Unit.number(concurrency.high))"
    )
  }

  /// The concurrency that message ordering allows: one message per partition or key.
  struct Lanes {
    var count: Estimate
    var text: String
    /// The fix as an imperative phrase, to which the required count is appended.
    var change = "order messages by key, and raise the number of keys in progress to"
    var arePartitions = false
  }

  /// The number of messages that ordering lets a consumer process at once. It is a sum over the
  /// consumer's events, because each event has its own partitions or order.
  func lanes(of consumer: OperationNode) -> Lanes {
    let each = consumer.consumes.map { lanes(of: consumer, $0) }
    var all = each[0]
    all.count = each.reduce(.zero) { $0 + $1.count }
    if each.count > 1 { all.text = "\(Unit.number(all.count.high)) at a time" }
    return all
  }

  private func lanes(of consumer: OperationNode, _ link: OperationPlan.Consumption) -> Lanes {
    let ordering = link.entry.value.ordering
    if let ordering, ordering.value == .total {
      return Lanes(
        count: Estimate(1, "ordering", at: ordering.span), text: "1 message at a time (total order)"
      )
    }
    guard let broker = link.store else { return Lanes(count: .unlimited, text: "") }
    let isPartitioned = consumer.effectiveStore(broker).isPartitionedLog
    let count = (isPartitioned ? partitions(of: broker, for: consumer) : nil) ?? .unlimited
    if isPartitioned || ordering?.value == .perKey, let share = hottestShare(in: broker),
      1 / share.low < count.high
    {
      return Lanes(
        count: .one / share,
        text: "1 message at a time for the hottest key / \(Unit.fraction.text(share.low))",
        change: "use a finer key, and raise the number of equally busy keys to")
    }
    return Lanes(
      count: count, text: counted(count.high, "partition"),
      change: "raise the \(code(broker.name)) partition count to", arePartitions: true)
  }
}

extension OperationNode {
  /// Whether each message starts a run. This is false for a scheduled consumer, which handles many
  /// messages per run.
  var isDrivenByMessages: Bool { !consumes.isEmpty && value.every == nil }
}
