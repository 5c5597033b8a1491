/// Marks the calls whose retries reach an operation that is declared not idempotent.
///
/// A retry repeats everything downstream, through calls and events, up to the first operation that
/// is safe to repeat.
struct RepeatFlow {
  /// For each operation that is unsafe to retry, the non-idempotent operation that it reaches.
  private var nonIdempotentTargets: [ObjectIdentifier: OperationNode] = [:]

  static func resolve(_ graph: Graph) {
    let unsafe = graph.operations.filter { $0.plan.isSafeToRepeat == false }
    guard !unsafe.isEmpty else { return }
    let flow = RepeatFlow(from: unsafe, in: graph)
    for operation in graph.operations where !operation.calls.isEmpty {
      for step in operation.plan.steps.indices {
        operation.plan.steps[step].calls = operation.plan.steps[step].calls.map(flow.marked)
      }
    }
  }

  private init(from unsafe: [OperationNode], in graph: Graph) {
    var callers: [ObjectIdentifier: [OperationNode]] = [:]
    var publishers: [String: [OperationNode]] = [:]
    for operation in graph.operations where operation.plan.isSafeToRepeat == nil {
      for handler in operation.plan.calls.filter(\.passesRepeats).flatMap(\.handlers.possible) {
        callers[ObjectIdentifier(handler), default: []].append(operation)
      }
      for publication in operation.publishes {
        publishers[publication.event, default: []].append(operation)
      }
    }
    for operation in unsafe { nonIdempotentTargets[ObjectIdentifier(operation)] = operation }
    var queue = unsafe[...]
    while let operation = queue.popFirst() {
      let id = ObjectIdentifier(operation)
      let senders = operation.consumes.flatMap { publishers.removeValue(forKey: $0.event) ?? [] }
      for upstream in callers[id, default: []] + senders
      where nonIdempotentTargets[ObjectIdentifier(upstream)] == nil {
        nonIdempotentTargets[ObjectIdentifier(upstream)] = nonIdempotentTargets[id]
        queue.append(upstream)
      }
    }
  }

  private func marked(_ call: OperationPlan.Call) -> OperationPlan.Call {
    guard call.passesRepeats,
      let nonIdempotent = call.handlers.possible.lazy.compactMap({
        nonIdempotentTargets[ObjectIdentifier($0)]
      }).first
    else { return call }
    var call = call
    let unsafe = call.handlers.possible.filter { $0.plan.isSafeToRepeat == false }
    guard let handler = unsafe.first,
      !call.handlers.isAmbiguous || unsafe.count == call.handlers.possible.count
    else {
      call.nonIdempotentOperation = .assumed(nonIdempotent)
      return call
    }
    let span = handler.value.idempotent?.span ?? handler.span
    call.nonIdempotentOperation = .declared(handler, at: span)
    call.hasSideEffect = .declared(true, at: span)
    return call
  }
}

extension OperationPlan.Call {
  /// Whether a retry can repeat a side effect, because the service is not declared to deduplicate
  /// calls.
  fileprivate var passesRepeats: Bool {
    mayHaveSideEffect && service.value.idempotencyKeys?.value != true
  }
}
