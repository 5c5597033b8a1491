import SystemGraph
import SystemModel
import TextFormatting

/// Timing checks for operations that poll a table: a worker's lease on a row must outlast its work,
/// and a sweeper must not pick up a row that is still being processed.
extension MarginModel {
  /// A period of normal processing or waiting, during which a table row keeps its status but is not
  /// stuck.
  private struct Work {
    let operation: OperationNode
    let time: Duration
    /// A clause that explains `time` in the report, such as "a run of `ship` can take 30 s".
    let text: String
  }

  func claim(of operation: OperationNode) -> Margin? {
    guard let poll = operation.value.polls?.value, !poll.state.isEmpty,
      let lease = poll.lease?.value
    else { return nil }
    // Ignore rare process pauses if overlapping runs are safe: every call has an idempotency key
    // and every write is conditional.
    let toleratesOverlap = operation.plan.steps.allSatisfy { step in
      (step.effectCalls.isEmpty || step.key?.entity != nil)
        && step.writes.allSatisfy { !$0.states.isEmpty }
    }
    guard let work = run(of: operation, withPause: !toleratesOverlap) else { return nil }
    return Margin(
      .claim, holds: work.time <= lease,
      "\(code(operation.name)) claims a row of \(code(poll.data.value.text)) for \(time(lease)), "
        + "and \(work.text).", value: (work.time * 2).roundedUp, other: operation.name)
  }

  /// Checks that a sweeper's `older_than` covers the longest normal work on a row. A sweeper that
  /// changes no row's state is skipped: it only duplicates work, which the model checker covers.
  func sweep(by sweeper: OperationNode) -> Margin? {
    guard case .poll(let item, _) = sweeper.plan.trigger, let poll = sweeper.value.polls?.value,
      let age = poll.olderThan?.value, case let states = poll.state.values,
      sweeper.plan.writes.contains(where: {
        $0.item === item && ($0.newState != nil || $0.update.value == .delete)
      })
    else { return nil }
    let works = item.writers.filter { $0 !== sweeper }.flatMap {
      work(of: $0, on: item, in: states, heartbeat: poll.heartbeat?.value)
    }
    guard let longest = works.max(by: { $0.time < $1.time }) else { return nil }
    return Margin(
      .sweep, holds: longest.time <= age,
      "\(code(sweeper.name)) takes a row of \(code(item.name)) after \(time(age)), and "
        + "\(longest.text).", value: (longest.time * 2).roundedUp, other: longest.operation.name)
  }

  private func run(of operation: OperationNode, withPause: Bool = true) -> Work? {
    operation.workTime.map { time in
      let part = time == operation.duration ? "a run" : "the calls"
      let pause = withPause ? topology?.pauses?.max?.value ?? .zero : .zero
      return Work(
        operation: operation, time: time + pause,
        text: "\(part) of \(code(operation.name)) can take \(self.time(time))"
          + (pause > .zero ? " plus a pause of \(self.time(pause))" : ""))
    }
  }

  /// The time for which a live worker leaves its row unchanged if one heartbeat is lost.
  private func silence(of operation: OperationNode, refreshing interval: Duration) -> Work {
    let pause = topology?.pauses?.max?.value ?? .zero
    return Work(
      operation: operation, time: interval * 2 + pause,
      text: "\(code(operation.name)) is silent for \(time(interval * 2)) if one heartbeat is lost"
        + (pause > .zero ? ", plus a pause of \(time(pause))" : ""))
  }

  /// Returns the work that can still be pending for a row in one of `states`, either in `operation`
  /// or in an operation that follows it.
  private func work(
    of operation: OperationNode, on item: DataNode, in states: [String], heartbeat: Duration?
  ) -> [Work] {
    var works: [Work] = []
    func add(_ next: OperationNode, after wait: Duration, _ reason: String) {
      let rest = next.workTime.map { " and take \(time($0))" } ?? ""
      works.append(
        Work(
          operation: next, time: wait + (next.workTime ?? .zero),
          text: "\(code(next.name)) can start \(time(wait)) \(reason)\(rest)"))
    }
    if let poll = operation.value.polls?.value, poll.data.value.text == item.name,
      let due = poll.dueWithin?.value, poll.state.values.contains(where: states.contains)
    {
      add(operation, after: due, "later, when the row is due,")
    }
    let writes = operation.plan.writes.filter { $0.item === item }
    let entry = writes.firstIndex { write in
      let initial = write.update.value == .append ? item.value.states?.value.states.first : nil
      return (write.newState ?? initial).map(states.contains) == true
    }
    guard let entry else { return works }
    if writes[(entry + 1)...].contains(where: { $0.newState != nil }),
      let own = heartbeat.map({ silence(of: operation, refreshing: $0) }) ?? run(of: operation)
    {
      works.append(own)
    }
    for (follower, window) in followers[operation.name] ?? [] {
      add(follower, after: window, "after \(code(operation.name))")
    }
    for publication in operation.publishes {
      guard let delay = publication.entry.value.delay?.value else { continue }
      for consumer in item.writers where consumer.value.consumes[publication.event] != nil {
        add(consumer, after: delay, "after \(code(publication.event)) is published")
      }
    }
    return works
  }
}
