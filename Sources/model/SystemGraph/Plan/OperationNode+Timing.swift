import SystemModel

extension OperationNode {
  /// The time between scheduled runs; `nil` for a continuous loop, which sleeps only when it is
  /// idle.
  package var period: Stated<Duration>? { value.firesOn?.value == .loop ? nil : value.every }

  /// The longest declared time of one run.
  package var duration: Duration? {
    let steps = value.steps.items.compactMap { $0.value.duration?.value }
    return value.duration?.value.longest ?? (steps.isEmpty ? nil : steps.reduce(.zero, +))
  }

  /// How long the calls of one run can take, by the call timeout or else by the callees' latencies.
  package var callTime: Duration {
    let timeout = value.callTimeout.flatMap {
      $0.value.duration == .endless ? nil : $0.value.duration
    }
    let seconds = plan.calls.compactMap {
      (timeout ?? $0.service.value.latency?.value[atLeast: 99]?.value)?.inSeconds
    }.reduce(0, +)
    return seconds < Duration.endless.inSeconds ? .seconds(seconds) : .endless
  }

  /// The longer of `duration` and `callTime`, which a worker's lease on a row must cover; `nil` if
  /// unknown.
  package var workTime: Duration? {
    callTime > duration ?? .zero ? callTime : duration
  }

  /// Whether the attempt counter for `retries` is stored in the row that the operation polls.
  package var countsAttemptsInRow: Bool {
    guard let poll = value.polls?.value, !poll.state.isEmpty, value.retries != nil,
      value.retries?.value.owner?.value != .operation
    else { return false }
    return poll.lease != nil || plan.errorSteps.contains { $0.listed?.when?.value == .exhausted }
  }

  /// Who makes the declared retries. A caller, a broker or a poll repeats the whole operation, and
  /// the operation itself repeats only the call that failed.
  package var retryOwner: RetryOwner? {
    guard let retries = value.retries?.value else { return nil }
    if let owner = retries.owner { return owner.value }
    // `timeout` is enforced by the caller, so the caller also makes the retries.
    let hasCaller = isRequest && (value.timeout != nil || !value.calledBy.isEmpty)
    let handlesAttempts = plan.errorSteps.contains { $0.listed?.when?.value == .exhausted }
    if hasCaller || countsAttemptsInRow || handlesAttempts && !consumes.isEmpty { return .caller }
    return handlesAttempts ? .operation : nil
  }
}
