/// Follows an operation's calls to the operations that handle them.
package struct CallChain {
  /// The operations that are waiting for a call, outermost first.
  private var callers: [OperationNode] = []
  /// The most operations that a traversal of calls visits, which keeps the analysis linear in the size
  /// of the spec.
  static let limit = 32
  private var budget = limit
  private var isTruncated = false

  package init() {}

  /// A `notShown` conclusion if the operation's calls reach more than `limit` operations.
  package static func truncation(from operation: OperationNode) -> Conclusion? {
    func walk(_ caller: OperationNode, _ chain: inout CallChain) {
      for service in caller.calls { _ = chain.follow(caller, to: service, walk) }
    }
    var chain = CallChain()
    walk(operation, &chain)
    return chain.isTruncated
      ? .notExamined(.searchLimit, "it waits for more than the \(limit) calls that are followed")
      : nil
  }

  /// Applies `work` to each operation in `service` that `caller` waits for.
  ///
  /// - Returns: The results, and whether the visited operations account for all of the call's work.
  package mutating func follow<Found>(
    _ caller: OperationNode, to service: ServiceNode,
    _ work: (OperationNode, inout CallChain) -> Found
  ) -> (found: [Found], isComplete: Bool) {
    guard let call = caller.plan.calls.first(where: { $0.service === service }) else {
      return ([], true)
    }
    let (found, isWhole) = visit(call.handlers.awaited, for: caller, work)
    return (found, isWhole && call.handlers.isComplete)
  }

  /// Applies `work` to the handlers that the caller waits for. Returns one list of results for each
  /// set of handlers in `call.handlers.alternatives`.
  mutating func followAlternatives<Found>(
    _ caller: OperationNode, of call: OperationPlan.Call,
    _ work: (OperationNode, inout CallChain) -> Found
  ) -> [[Found]] {
    call.handlers.alternatives.map {
      visit($0.filter(\.worksBeforeResponding), for: caller, work).found
    }
  }

  private mutating func visit<Found>(
    _ handlers: [OperationNode], for caller: OperationNode,
    _ work: (OperationNode, inout CallChain) -> Found
  ) -> (found: [Found], isComplete: Bool) {
    var isComplete = true
    callers.append(caller)
    defer { callers.removeLast() }
    var found: [Found] = []
    for handler in handlers {
      guard budget > 0, !callers.contains(where: { $0 === handler }) else {
        if budget == 0 { isTruncated = true }
        isComplete = false
        continue
      }
      budget -= 1
      found.append(work(handler, &self))
    }
    return (found, isComplete)
  }
}
