import SystemModel

extension OperationNode {
  /// Whether the spec prefers a repeated call to a lost one. Stated retries say so only for background
  /// work that moves no money, because a repeated payment is the worse failure.
  package var mayRepeatCalls: Bool {
    let isTolerated =
      value.tolerates.values.contains(.duplicate)
      || plan.steps.contains { !$0.calls.isEmpty && $0.tolerates.contains(.duplicate) }
    let isRetried =
      !isRequest
      && value.retries?.value.attempts.map { $0.value.magnitude ?? .infinity > 1 } == true
      && plan.requirements.exactlyOnce?.value != true
      && !(reads + writes).contains { $0.value.dataClass?.value == .money }
    return isTolerated || value.idempotent?.value == true || isRetried
  }

  /// Whether one process stamps every write to the operation's items, so that no two clocks can disagree.
  package var hasOneClock: Bool {
    guard let service, service.value.hasSeveralProcesses == false, isRequest, !writes.isEmpty else {
      return false
    }
    return writes.allSatisfy { item in
      (item.value.timestamps?.value != .wallClock || value.from.isEmpty)
        && item.writers.allSatisfy { $0.service === service }
    }
  }

  /// A `met` conclusion if the operation tolerates out-of-order arrival, naming the mechanism.
  package func restoredOrder(_ level: RequiredOrdering) -> Conclusion? {
    if value.commutative?.value == true { return .met("the runs of \(label) commute") }
    let writes = plan.writes
    if level == .perKey, !writes.isEmpty, writes.allSatisfy({ $0.guardKind.value == .version }) {
      return .met("\(label) rejects older versions")
    }
    guard let clock = value.orderingBy?.value,
      [.truetime, .sequence].contains(clock)
        // A logical clock can sort events afterward, but a replica cannot tell that none is missing.
        || [.lamport, .hlc, .vector].contains(clock) && level != .total
    else { return nil }
    return .met("\(label) orders its events itself (`ordering_by: \(clock.rawValue)`)")
  }
}
