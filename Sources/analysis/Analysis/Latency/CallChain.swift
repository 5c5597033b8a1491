import SystemGraph

/// Follows an operation's calls to the operations that handle them.
struct CallChain {

  /// The operations that are waiting for a call, outermost first.
  private var callers: [OperationNode] = []
  /// The remaining number of operations that the traversal may visit. This limit keeps the cost of
  /// the estimates linear in the size of the spec.
  private var budget = 12

  /// Applies `work` to each operation in `service` that `caller` waits for.
  ///
  /// - Returns: The results, and whether they cover all the known work of the call.
  mutating func follow<Found>(
    _ caller: OperationNode, to service: ServiceNode,
    _ work: (OperationNode, inout CallChain) -> Found
  ) -> (found: [Found], isComplete: Bool) {
    guard let call = caller.plan.calls.first(where: { $0.service === service }) else {
      return ([], true)
    }
    var isComplete = call.handlers.isComplete
    callers.append(caller)
    defer { callers.removeLast() }
    var found: [Found] = []
    for handler in call.handlers.awaited {
      guard budget > 0, !callers.contains(where: { $0 === handler }) else {
        isComplete = false
        continue
      }
      budget -= 1
      found.append(work(handler, &self))
    }
    return (found, isComplete)
  }
}
