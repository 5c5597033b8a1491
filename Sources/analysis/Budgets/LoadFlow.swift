import SystemGraph
import SystemModel

/// The rate of every operation in one scenario, propagated along calls and events.
///
/// Each operation and each event is visited once, after the operations and events that send load to
/// it. Load is propagated around a cycle only once. A consumer passes on no more than its workers and
/// its queue allow, and the rest waits in the queue.
final class LoadFlow {
  /// The number of first attempts per second for each operation, in spec order, followed by the
  /// rate of each event.
  private var rates: [Estimate]
  /// The load that each operation or event receives from callers and events, indexed like `rates`.
  private var inflows: [Estimate]
  /// The rate of each operation before the limits of its own queue and workers.
  private var arrivals: [Estimate]
  private let description: SystemDescription

  private struct Edge {
    let target: Int
    let factor: Estimate
    /// Whether the load comes from a call. Retries repeat calls, but they do not repeat events or
    /// the user's next request.
    let isCall: Bool
  }

  /// Computes the rates in a scenario. `peak` is the flow of the peak scenario, or `nil` when
  /// creating that flow. If `isLimited` is false, every consumer is assumed to keep up.
  init(_ model: LoadModel, _ scenario: Budget.Scenario, peak: LoadFlow?, isLimited: Bool = true) {
    let operations = model.graph.operations
    description = model.graph.description
    let edges = Self.edges(model, scenario)
    rates = Array(repeating: .zero, count: edges.count)
    inflows = rates
    arrivals = rates
    var waiting = Array(repeating: 0, count: edges.count)
    for edge in edges.joined() { waiting[edge.target] += 1 }
    let isFed = waiting.map { $0 > 0 }
    let entryRate = Self.entryRate(model, operations.indices.filter { !isFed[$0] })
    var isDone = Array(repeating: false, count: edges.count)
    // Start traversing a cycle at an operation that has a specified rate. If there is none, start
    // where load flows into the cycle from outside.
    let stated = operations.indices.filter { operations[$0].value.rate != nil }
    var starts = Array((edges.indices.filter { !isFed[$0] } + stated).reversed())
    var reached: [Int] = []
    var remaining = Array(edges.indices.reversed())
    var ready: [Int] = []
    while let index = ready.popLast() ?? starts.popLast() ?? reached.popLast()
      ?? remaining.popLast()
    {
      guard !isDone[index] else { continue }
      isDone[index] = true
      var attempts = Estimate.one
      if index < operations.count {
        let operation = operations[index]
        attempts = model.attempts(of: operation, scenario)
        if let rate = Estimate(operation.value.rate, "rate") {
          rates[index] = peak.map { grown(rate, index, $0) } ?? rate
        } else if let every = Estimate(operation.period, "every") {
          rates[index] = .one / every
        } else {
          rates[index] = isFed[index] ? inflows[index] : entryRate(operation)
        }
        arrivals[index] = rates[index]
        if isLimited, operation.isDrivenByMessages, !rates[index].isZero {
          // Retries count against a queue's dispatch limit, so divide the limit by the attempts.
          let dispatches = model.dispatchLimit(of: operation, isShared: true)?.value ?? .unlimited
          let most = model.drainRate(of: operation).capped(at: dispatches / attempts)
          // If the worker count is unspecified, assume the highest plausible drain rate.
          rates[index] = rates[index].capped(at: most.with(low: most.high, high: most.high))
        }
      } else {
        rates[index] = inflows[index]
      }
      for edge in edges[index] where !isDone[edge.target] {
        let unretried = scenario == .retries ? peak?.rates[index] ?? rates[index] : rates[index]
        inflows[edge.target] += (edge.isCall ? rates[index] * attempts : unretried) * edge.factor
        waiting[edge.target] -= 1
        if waiting[edge.target] == 0 {
          ready.append(edge.target)
        } else {
          reached.append(edge.target)
        }
      }
    }
  }

  func rate(of operation: OperationNode) -> Estimate { rates[index(of: operation)] }

  func arrivals(at operation: OperationNode) -> Estimate { arrivals[index(of: operation)] }

  /// Returns the rate of the events and calls that reach the operation, regardless of its specified
  /// `rate`.
  func inflow(of operation: OperationNode) -> Estimate { inflows[index(of: operation)] }

  private func index(of operation: OperationNode) -> Int {
    description.operations.position(of: operation.name)!
  }

  /// Scales an operation's specified peak rate to a degraded scenario, in which the rate grows with
  /// any extra load from the operation's callers.
  private func grown(_ rate: Estimate, _ index: Int, _ peak: LoadFlow) -> Estimate {
    let (now, before) = (inflows[index], peak.inflows[index])
    func added(_ now: Double, _ before: Double) -> Double {
      now > before ? (now - before) * min(1, before > 0 ? rate.low / before : 1) : 0
    }
    let extra = now.with(low: added(now.low, before.low), high: added(now.high, before.high))
    return extra.isZero ? rate : rate + extra
  }

  private static func edges(_ model: LoadModel, _ scenario: Budget.Scenario) -> [[Edge]] {
    let graph = model.graph
    var edges = [[Edge]](repeating: [], count: graph.operations.count)
    var events: [String: Int] = [:]
    func position(_ name: String) -> Int? { graph.description.operations.position(of: name) }
    for (index, operation) in graph.operations.enumerated() {
      for event in operation.publishes.map(\.event) {
        if events[event] == nil {
          events[event] = edges.count
          edges.append([])
        }
        edges[index].append(
          Edge(target: events[event]!, factor: model.events(perRunOf: operation), isCall: false))
      }
    }
    for (index, operation) in graph.operations.enumerated() {
      let sources =
        operation.consumes.compactMap { events[$0.event] }
        + operation.value.follows.values.compactMap(position)
      for source in sources {
        edges[source].append(Edge(target: index, factor: .one, isCall: false))
      }
    }
    for service in graph.services where !service.operations.isEmpty {
      for caller in model.callers(of: service) {
        guard let handlers = model.handlers(of: caller, in: service) else { continue }
        let share = model.invokingShare(of: caller, in: service, scenario)
        var targets = handlers.invoked.map {
          ($0.operation, (Estimate($0.count, "invokes") ?? .one) * share)
        }
        if targets.isEmpty, let callee = handlers.callee {
          targets = [(callee, model.calls(from: caller, to: service, scenario))]
        }
        for (callee, count) in targets {
          guard let from = position(caller.name), let to = position(callee.name) else { continue }
          edges[from].append(
            Edge(target: to, factor: count * model.itemsPerRun(of: caller), isCall: true))
        }
      }
    }
    return edges
  }

  /// Computes the rate of an operation that has no `rate` and receives no calls or events. Such
  /// operations share the part of `peak_rate` that the other operations do not use.
  private static func entryRate(_ model: LoadModel, _ unfed: [Int]) -> (OperationNode) -> Estimate {
    let entries = unfed.map { model.graph.operations[$0] }.filter(\.isRequest)
    let taken = entries.reduce(0) { $0 + ($1.value.rate?.value.perSecond ?? 0) }
    let unrated = Double(entries.count { $0.value.rate == nil })
    let total = Estimate(model.scale?.peakRate, "peak_rate")
    return { operation in
      let path = operation.path("rate")
      guard operation.isRequest, let total, total.low > taken else {
        return Estimate(missing: path)
      }
      if entries.count == 1 { return total }
      let subject = "the peak rate of \(code(operation.name))"
      return Estimate(
        best: 0, worst: (total.low - taken) / unrated, .perSecond, subject, path: path)
    }
  }
}

extension OperationNode {
  /// Whether the operation's rate is that of its schedule, and so counts runs instead of items.
  var countsRuns: Bool { value.rate == nil && period != nil }

  /// The messages published for each item processed. The value is `nil` if the operation makes
  /// calls, because `fan_out` then means the number of parallel calls.
  var messageFanOut: Estimate? { calls.isEmpty ? Estimate(value.fanOut, "fan_out") : nil }
}

extension LoadModel {
  /// The number of times that one run publishes each of its events.
  func events(perRunOf operation: OperationNode) -> Estimate {
    if let fanOut = operation.messageFanOut { return fanOut * itemsPerRun(of: operation) }
    // A poller publishes once per matching row, so its schedule does not determine the rate.
    if case .poll = operation.plan.trigger, operation.value.rate == nil,
      operation.value.perDay == nil
    {
      return Estimate(missing: operation.path("rate"))
    }
    return itemsPerRun(of: operation)
  }
}
