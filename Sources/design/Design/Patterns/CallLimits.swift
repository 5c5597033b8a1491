import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// Chooses the timeouts, concurrency limits and quotas of calls, which depend on no protocol.
enum CallLimits {
  /// The minimum concurrency limit per destination.
  private static let leastCap = 4
  /// A destination's cap as a multiple of the average concurrency, since destinations differ in load.
  private static let capFactor = 10.0
  /// The minimum number of concurrent calls worth reporting.
  private static let notableCalls = 5.0
  /// The fraction of a callee's quota that is always available for draining a burst, however much
  /// the other callers need.
  private static let leastShare = 0.1
  /// The ratio of two deadlines from which the work with the later one counts as bulk work.
  private static let patience = 10.0

  static let timeout: Rewrite = { name, sketch, workload in
    guard let operation = workload.graph.operation(name), operation.value.callTimeout == nil else {
      return nil
    }
    sketch.operations[name]["call_timeout"] = .time(operation.callTimeout)
    let unknown = operation.calls.filter { $0.isExternal && $0.slowest == nil }
    return [
      "timeout": timeText(operation.callTimeout), "callees": codes(operation.calls.map(\.name)),
      "unknown": codes(unknown.map(\.name)),
    ]
  }

  static let rewrite: Rewrite = { name, sketch, workload in
    guard let callee = workload.graph.service(name) else { return nil }
    let callers = unique(callee.callers)
    let rate = callers.reduce(0) { $0 + workload.facts.budgets.callRate(of: $1, to: callee) }
    let quota = callee.value.rateLimit?.value.magnitude
    var figures: Figures = ["callers": codes(callers.map(\.name)), "rate": rateText(rate)]
    if callee.slowest != nil, rate * callee.meanTime >= notableCalls {
      figures["concurrent"] = concurrency(at: 2 * rate, callee)
      figures["mean"] = timeText(rounded(callee.meanTime))
    }
    if let destinations = callee.value.destinations?.value {
      let count = Double(destinations.count.value)
      let cap = max(leastCap, whole(capFactor * rate * callee.meanTime / count))
      sketch.services[name].fill(["destinations": ["concurrency": .number(cap)]])
      let stated = sketch.services[name]["destinations", "concurrency"]?.text
      figures["cap"] = stated.flatMap { Int($0) }.map { "\($0)" }
      figures["count"] = countText(count)
      figures["each"] = quota.map(rateText)
    } else if let quota {
      figures["quota"] = rateText(quota)
      figures["requests"] = codes(callers.filter(\.isRequest).map(\.name))
      figures["background"] = codes(callers.filter { !$0.isRequest }.map(\.name))
      figures.merge(priorities(among: callers)) { $1 }
      let copiers = callers.filter { !$0.consumes.isEmpty }
      figures["copiers"] = rate > quota ? codes(copiers.map(\.name)) : nil
      figures.merge(burst(among: callers, of: callee, quota: quota, workload)) { $1 }
    }
    figures["substitute"] = codes(
      workload.graph.services.filter { $0.value.standsInFor?.value.text == name }.map(\.name))
    return figures
  }

  /// The callers with the shortest deadline, and those that have far longer and could use up the quota.
  private static func priorities(among callers: [OperationNode]) -> Figures {
    func deadline(_ caller: OperationNode) -> Double? {
      caller.plan.requirements.deadline?.value.inSeconds
    }
    guard let shortest = callers.compactMap(deadline).min() else { return [:] }
    let bulk = callers.filter { deadline($0) ?? 0 >= patience * shortest }
    return [
      "urgent": codes(callers.filter { deadline($0) == shortest }.map(\.name)),
      "deadline": timeText(shortest), "bulk": codes(bulk.map(\.name)),
    ]
  }

  /// The numbers for the advice on draining the largest burst. The burst uses the part of the
  /// callee's quota that the other callers leave unused.
  private static func burst(
    among callers: [OperationNode], of callee: ServiceNode, quota: Double, _ workload: Workload
  ) -> Figures {
    let bursts = callers.compactMap { caller in
      caller.value.burst.map { (caller, Double($0.value)) }
    }
    guard let (caller, size) = bursts.max(by: { $0.1 < $1.1 }) else { return [:] }
    let others = callers.filter { $0 !== caller }
    let used = others.reduce(0) { $0 + workload.facts.budgets.callRate(of: $1, to: callee) }
    let share = max(quota - used, leastShare * quota)
    return [
      "burst": countText(size), "bursting": code(caller.name), "share": rateText(share),
      "drain": timeText((size / share).rounded(.up)), "others": codes(others.map(\.name)),
      "workers": callee.slowest == nil
        ? "" : ", with about \(concurrency(at: share, callee)) concurrent calls",
    ]
  }

  /// The calls in progress, by Little's law.
  private static func concurrency(at rate: Double, _ callee: ServiceNode) -> String {
    countText(rounded(rate * callee.meanTime, .up).rounded(.up))
  }
}
