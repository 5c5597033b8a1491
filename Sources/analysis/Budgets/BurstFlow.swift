import SystemGraph
import SystemModel

/// The bursts of work in a spec, propagated along events and calls. Passing through a queue leaves
/// a burst's size unchanged, but limits its rate to the consumer's.
struct BurstFlow {
  struct Burst {
    var size: Estimate
    /// The items per second; unlimited if they all come at once.
    var rate = Estimate.unlimited
    /// The operation that enqueues the messages, or `nil` if the consumer declares the burst.
    var publisher: OperationNode?
    /// Whether the burst has passed through a queue.
    var isQueued = false

    fileprivate func times(_ factor: Estimate) -> Burst {
      Burst(size: size * factor, rate: rate * factor, publisher: publisher, isQueued: isQueued)
    }

    fileprivate func covers(_ other: Burst) -> Bool {
      size.low >= other.size.low && rate.low >= other.rate.low && (isQueued || !other.isQueued)
    }
  }

  /// The bursts of each event, omitting a burst if another is at least as large and as fast.
  private(set) var published: [String: [Burst]] = [:]
  /// The bursts that reach each operation, with their rates capped at the operation's throughput.
  private(set) var processed: [String: [Burst]] = [:]

  init(_ model: LoadModel) {
    var queue = model.graph.operations.map { operation in
      let size = Estimate(operation.value.burst, "burst") ?? model.itemsPerRun(of: operation)
      return (operation: operation, burst: Burst(size: size), earlier: [OperationNode]())
    }[...]
    while let (operation, arriving, earlier) = queue.popFirst() {
      var burst = arriving
      if burst.size.low > 1 {
        burst.rate = burst.rate.capped(at: model.drainRate(of: operation))
        burst.isQueued = burst.isQueued || operation.isDrivenByMessages
        guard Self.insert(burst, into: &processed[operation.name, default: []]) else { continue }
      }
      func pass(_ burst: Burst, to next: OperationNode) {
        // A burst goes around a cycle only once.
        guard next.value.burst == nil, burst.size.low > 1, next !== operation,
          !earlier.contains(identical: next)
        else { return }
        queue.append((next, burst, earlier + [operation]))
      }
      var messages = burst.times(operation.messageFanOut ?? .one)
      messages.publisher = operation
      for event in operation.publishes.map(\.event) where messages.size.low > 1 {
        guard Self.insert(messages, into: &published[event, default: []]) else { continue }
        for consumer in model.consumers[event] ?? [] { pass(messages, to: consumer) }
      }
      for call in operation.plan.calls where burst.size.low > 1 || call.fanOut.value != nil {
        for handler in call.handlers.always {
          pass(burst.times(model.calls(from: operation, to: handler)), to: handler)
        }
      }
    }
  }

  /// Adds a burst, or returns `false` if the list has one that is at least as large and as fast.
  private static func insert(_ burst: Burst, into list: inout [Burst]) -> Bool {
    guard !list.contains(where: { $0.covers(burst) }) else { return false }
    list.removeAll(where: burst.covers)
    list.append(burst)
    return true
  }

  /// The burst that the operation declares, or else the largest burst among the events in `links`.
  ///
  /// - Parameter throughput: A burst that arrives no faster than this leaves no backlog, and is ignored.
  func largest(
    for operation: OperationNode, from links: [OperationPlan.Consumption],
    fasterThan throughput: Double = 0
  ) -> Burst? {
    if let own = Estimate(operation.value.burst, "burst") { return Burst(size: own) }
    return links.flatMap { published[$0.event] ?? [] }
      .filter { $0.rate.high.isInfinite || $0.rate.high > throughput }.max {
        $0.size.low < $1.size.low
      }
  }

  /// Returns an operation's rate while a queue drains a burst, averaged over `window` seconds.
  /// Returns zero if the spec gives a `rate`, because that is already the peak.
  func rate(of operation: OperationNode, over window: Double) -> Estimate {
    guard operation.value.rate == nil, operation.period == nil else { return .zero }
    return processed[operation.name, default: []].filter(\.isQueued).reduce(.zero) {
      highest, burst in
      let most = burst.size * (1 / window)
      let unknown = Estimate(
        best: 0, worst: most.high, .perSecond, "the peak rate of \(code(operation.name))",
        path: operation.path("rate"))
      return highest.raised(
        to: burst.rate.low.isFinite ? burst.rate.capped(at: most).citing(most) : unknown)
    }
  }
}
