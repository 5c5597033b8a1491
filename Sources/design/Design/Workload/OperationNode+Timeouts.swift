import SystemGraph
import SystemModel
import TextFormatting

/// The timeouts of an operation's calls, in seconds.
extension OperationNode {
  /// The factor by which a caller waits longer than its callee does, and the deepest nesting that counts.
  private static let nesting = (margin: 1.15, depth: 4)

  /// The timeout of each call. It exceeds the callee's own timeouts, and fits in the latency target if the
  /// callee's slowest response does. Together, the calls leave a fifth of the operation's own timeout.
  var callTimeout: Double {
    if let statedCallTimeout { return statedCallTimeout }
    let share = value.timeout.map { 0.8 * $0.value.inSeconds / Double(max(calls.count, 1)) }
    let (least, usual) = timeouts(depth: 0)
    let fitted = max(least, min(usual, timeoutLimit(depth: 0)))
    let isRound = calls.contains { $0.timeout == fitted }
    return min(isRound ? fitted : rounded(fitted, .up), share ?? .infinity)
  }

  private var statedCallTimeout: Double? {
    value.callTimeout.flatMap { $0.value.duration < .endless ? $0.value.duration.inSeconds : nil }
  }

  /// The shortest timeout that lets the callees finish, and the usual one.
  private func timeouts(depth: Int) -> (least: Double, usual: Double) {
    if depth > 0, let statedCallTimeout { return (statedCallTimeout, statedCallTimeout) }
    var all = calls.map { service in
      (service.slowest.map { 1.1 * $0 } ?? service.timeout, service.timeout)
    }
    let handlers = unique(plan.calls.flatMap(\.handlers.identified)).filter { !$0.calls.isEmpty }
    for handler in handlers where depth < Self.nesting.depth {
      let (inner, factor) = (handler.timeouts(depth: depth + 1), handler.nestingFactor)
      all.append((factor * inner.least, factor * inner.usual))
    }
    return (all.map(\.0).max() ?? 0, all.map(\.1).max() ?? 0)
  }

  /// The longest timeout that fits in the latency targets of the operation and of its callers.
  private func timeoutLimit(depth: Int) -> Double {
    let own = latencyTarget.flatMap { 0.9 * $0 >= timeouts(depth: 0).least ? 0.9 * $0 : nil }
    let callers = unique(service?.callers ?? []).filter { caller in
      depth < Self.nesting.depth
        && caller.plan.calls.contains { $0.handlers.identified.contains(identical: self) }
    }
    let inherited = callers.map {
      ($0.statedCallTimeout ?? $0.timeoutLimit(depth: depth + 1)) / nestingFactor
    }
    return (inherited + [own ?? .infinity]).min() ?? .infinity
  }

  private var nestingFactor: Double { Self.nesting.margin * Double(max(calls.count, 1)) }
}
