import Knowledge
import Quantities
import SystemGraph
import SystemModel
import TextFormatting

/// The `fan-out-latency`, `run-time` and `idempotency-window` budgets.
extension Worksheet {
  /// The longest plausible delays between attempts, in seconds.
  private static let backoff = (constant: 60.0, firstExponential: 1.0)

  func addFanOutLatency(of operation: OperationNode) {
    let value = operation.value
    let readCount = Estimate(operation.plan.readFanOut.stated, "fan_out")
    guard readCount != nil || operation.plan.calls.contains(where: { $0.fanOut.value != nil })
    else { return }
    guard let targets = operation.plan.requirements.latency?.value.entries else {
      return skip(.fanOutLatency, operation, needs: "requirements.latency")
    }
    let plan = model.plan(of: operation)
    var fans = plan.calls.filter { $0.count.high > 1 }.compactMap { call in
      model.latency(of: call.service, call.handlers).map {
        (call.service as Node, $0.1, call.count, call.misses?.high ?? 1)
      }
    }
    if let count = readCount {
      fans = plan.accesses.filter { !$0.isWrite && $0.misses == nil }.compactMap { access in
        TimeCurve(
          access.store.value.latency?.value.read?.value, path: access.store.path("latency.read")
        )
        .map { (access.store, $0, count, 1) }
      }
    }
    guard !fans.isEmpty else { return skip(.fanOutLatency, operation, needs: "latency") }
    let hasFallback = value.fallback?.value.isPresent == true
    let cutoff = (hasFallback ? Estimate(value.timeout, "timeout") : nil) ?? .unlimited
    add(.fanOutLatency, operation) { _ in
      targets.flatMap { target in
        fans.compactMap { callee, curve, count, misses -> Budget? in
          // Convert the SLO's percentile of all requests to a percentile of cache misses. Cache
          // hits make no call, so they are the fastest requests.
          let quantile = (min(target.percent.fraction, 0.99999) - (1 - misses)) / misses
          guard quantile > 0 else { return nil }
          let best = curve.quantile(quantile, slowestOf: count.low)
          let worst = curve.quantile(quantile, slowestOf: count.high)
          let demand = best.citing(count).with(low: best.low, high: worst.high).capped(at: cutoff)
          let limit = Estimate(target.duration.value.inSeconds, "latency", at: target.duration.span)
          let single = "p" + Self.percent(Elementary.pow(quantile, 1 / count.low))
          let slo = Unit.seconds.text(limit.low)
          return Budget(
            kind: .fanOutLatency, subject: operation, demand: demand, limit: limit, unit: .seconds,
            sum:
              "the \(target.key) of the slowest of \(counted(count.low, "call")) to \(code(callee.name)) "
              + "is the \(single) of one call, \(Unit.seconds.text(demand.low)); the SLO is \(slo)",
            fix:
              "Reduce the \(single) of \(code(callee.name)) to \(slo), or return partial results "
              + "after \(slo) (set \(code("timeout")) and \(code("fallback"))).")
        }
      }
    }
  }

  /// Formats a quantile as a percentile, such as `99.9` or `99.975`. The difference from 100 has
  /// two significant digits.
  private static func percent(_ quantile: Double) -> String {
    var scale = 1.0
    while (1 - quantile) * 100 * scale < 9.95, scale < 1e9 { scale *= 10 }
    return NumberText.rounded(quantile * 100, scale: scale)
  }

  func addRunTime(of operation: OperationNode) {
    var limits: [(value: Estimate, bound: Budget.Bound, name: String, change: String)] = []
    // A run must end before the next one starts, unless the job polls for due rows or first
    // takes its rows out of the polled state. Such runs claim different rows, and can safely overlap.
    if let every = Estimate(operation.period, "every"),
      operation.value.polls?.value.dueWithin == nil, !operation.claimsPolledRows
    {
      limits.append(
        (every, .schedule, "the schedule starts a run every", "lengthen the interval to"))
    }
    if let lock = model.lock(of: operation), let lease = lock.value.lease?.value,
      lease.renewEvery == nil, let ttl = Estimate(lease.timeToLive, "ttl")
    {
      let name = code(lock.name)
      limits.append(
        (
          ttl.assuming("\(name) is not renewed"), .lease, "the \(name) lease expires after",
          "renew the lease (\(code("renew_every"))), raise its \(code("ttl")) to"
        ))
    }
    let platforms =
      [Estimate(operation.service?.value.maxRunTime, "max_run_time")]
      + operation.consumes.map { $0.store.flatMap { model.limit(.runTime, of: $0)?.value } }
    for case let most? in platforms {
      limits.append((most, .platform, "the platform stops it after", "use a platform that allows"))
    }
    // A run must fit in the shutdown grace period, unless it is a durable workflow, which resumes
    // after a restart. With a `shutdown_delay` and a `duration`, `MarginModel` checks this instead.
    if let grace = Estimate(operation.service?.value.shutdownGrace, "shutdown_grace"),
      operation.value.progress?.value != .durable,
      (operation.service?.value.shutdownDelay?.value ?? .zero) == .zero
        || operation.value.duration == nil
    {
      limits.append(
        (grace, .shutdown, "a deployment kills it after", "raise \(code("shutdown_grace")) to"))
    }
    guard !limits.isEmpty else { return }
    guard let time = model.duration(of: operation)?.tail else {
      return skip(.runTime, operation, needs: "duration")
    }
    // A scheduled job makes an unknown number of calls, so the latency of one call cannot prove
    // that the job finishes within its limits.
    let isStated =
      operation.value.duration != nil || operation.plan.steps.contains { $0.listed?.runTime != nil }
    if operation.period != nil, !isStated, limits.allSatisfy({ time.high < $0.value.low }) {
      return skip(.runTime, operation, needs: "duration")
    }
    let taken = Unit.seconds.text(time.low)
    add(.runTime, operation) { _ in
      limits.map { limit in
        let most = Unit.seconds.text(limit.value.high)
        return Budget(
          kind: .runTime, subject: operation, demand: time, limit: limit.value, unit: .seconds,
          bound: limit.bound, sum: "a run takes \(taken) (p99); \(limit.name) \(most)",
          fix: sentence([
            "split the work into runs of less than \(most)", "\(limit.change) more than \(taken)",
          ]))
      }
    }
  }

  func addIdempotencyWindow(of operation: OperationNode) {
    guard let retries = operation.value.retries?.value else { return }
    let hasKey =
      operation.plan.idempotencyKey.value != nil
      || operation.plan.steps.contains { $0.idempotencyKey.value != nil }
    var windows: [(owner: Node, value: Estimate, bound: Budget.Bound)] = []
    var isUnspecified = false
    for step in operation.plan.steps {
      guard let window = Estimate(step.key?.window, "window") else { continue }
      windows.append((operation, window, .ownKeys))
    }
    let repeated = operation.plan.steps.filter { $0.listed?.onTimeout?.value != .escalate }
    for service in unique(repeated.flatMap(\.effectCalls)) {
      if let window = Estimate(service.value.idempotencyWindow, "idempotency_window") {
        windows.append((service, window, .callee))
      } else if hasKey, service.value.idempotencyKeys?.value == true {
        isUnspecified = true
      }
    }
    if hasKey || operation.plan.requirements.exactlyOnce?.value == true {
      for broker in unique(operation.publishes.compactMap(\.store)) {
        guard let text = operation.effectiveStore(broker).provided[.dedupWindow],
          let window = SettingType.duration(text)?.inSeconds, window > 0
        else { continue }
        windows.append((broker, Estimate(window), .broker))
      }
    }
    guard !windows.isEmpty else {
      if isUnspecified { skip(.idempotencyWindow, operation, needs: "idempotency_window") }
      return
    }
    let (span, text) = retrySpan(of: operation, retries)
    add(.idempotencyWindow, operation) { _ in
      windows.map { owner, window, bound in
        let kept = Unit.seconds.text(window.high)
        return Budget(
          kind: .idempotencyWindow, subject: operation, demand: span, limit: window, unit: .seconds,
          bound: bound, sum: "\(text); \(code(owner.name)) keeps keys for \(kept)",
          fix:
            "Stop retrying \(code(operation.name)) within \(kept) (\(code("retries.max_elapsed")))."
        )
      }
    }
  }

  /// Returns the time from the first attempt to the last possible attempt.
  func retrySpan(of operation: OperationNode, _ retries: Retries) -> (Estimate, String) {
    if let stated = Estimate(retries.maxElapsed, "max_elapsed") {
      return (stated, "retries continue for \(Unit.seconds.text(stated.low))")
    }
    let path = operation.path("retries.max_elapsed")
    guard let attempts = Estimate(retries.attempts, "retries") else {
      return (Estimate(missing: path), "")
    }
    guard retries.attempts?.value != .unbounded else {
      return (attempts.map { _ in .infinity }, "retries never stop")
    }
    let repeats = attempts.map { $0 - 1 }
    let timeout = Estimate(operation.value.timeout, "timeout") ?? .zero
    let longest =
      switch retries.backoff?.value {
      case .immediate?: 0.0
      case .constant?: Self.backoff.constant * repeats.low
      default: Self.backoff.firstExponential * (Elementary.pow(2, min(repeats.low, 25)) - 1)
      }
    let subject = "the total backoff between the attempts of \(code(operation.name))"
    let span = repeats * timeout + Estimate(best: 0, worst: longest, .seconds, subject, path: path)
    return (
      span,
      "\(counted(repeats.low, "timeout")) × \(Unit.seconds.text(timeout.low)) = "
        + "\(Unit.seconds.text(span.low)) until the last attempt"
    )
  }
}

extension OperationNode {
  /// Whether its first effect is a conditional write that takes a row out of the states that it polls.
  fileprivate var claimsPolledRows: Bool {
    guard let poll = value.polls?.value, let first = plan.steps.first(where: \.changesState),
      first.calls.isEmpty
    else {
      return false
    }
    return first.writes.contains { write in
      write.item.name == poll.data.value.text && !write.states.isEmpty
        && write.newState.map { !write.states.contains($0) && !poll.state.values.contains($0) }
          == true
    }
  }
}
