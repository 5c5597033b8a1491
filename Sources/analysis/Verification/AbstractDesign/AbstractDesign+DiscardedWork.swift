import SystemModel

/// Finds the operations that can acknowledge work that they have not done.
extension AbstractDesign {
  /// A row state that an event handler requires, and that the row has not yet reached if the event
  /// arrives early.
  struct AwaitedState {
    let cell: Int
    let test: StateSet
    let early: StateSet
  }

  /// Returns the first condition on a row's state that makes the operation discard an early event.
  /// Skips a condition that accepts only transient states, which the `no-stuck-state` check covers.
  func awaitedState(of operation: Operation) -> AwaitedState? {
    let steps = operation.steps.filter { !$0.isErrorHandler }
    let changed = steps.flatMap { step in step.writes.filter { step.details(of: $0).to != 0 } }
    for cell in changed {
      let tests = steps.flatMap { $0.tests(of: cell) }
      guard let test = tests.first, discards(test, on: cell, in: operation) else { continue }
      let item = item(of: cell)
      var early = item.states(before: test.states)
      // A missing row also means that the event is early, because a callee can send its webhook
      // before the caller has stored the row.
      if case .webhook = operation.trigger, !test.states.has(0), item.hasDeclaredInsert {
        early.insert(.absent)
      }
      guard !early.isEmpty, !test.states.isSubset(of: item.transient) else { continue }
      return AwaitedState(cell: cell, test: test.states, early: early)
    }
    return nil
  }

  private func discards(_ test: StateTest, on cell: Int, in operation: Operation) -> Bool {
    switch operation.trigger {
    case .message, .webhook: test.otherwise != .retry
    case .poll(let item, _): test.otherwise == .skip && items[item].cell != cell && isInbox(item)
    case .request, .schedule: false
    }
  }

  /// Whether webhooks or messages create the item's rows.
  func isInbox(_ item: Int) -> Bool {
    items[item].writers.map { operations[$0] }.contains { writer in
      !writer.isPeriodic && writer.trigger != .request
        && writer.steps.contains {
          $0.writes.contains(items[item].cell) && $0.details(of: items[item].cell).creates
        }
    }
  }

  /// Whether an error handler's write leaves the row in the same state as a successful run does. A
  /// retry that checks the state would then treat the failed work as done.
  func marksFailureAsDone(_ write: Write, in operation: Operation) -> Bool {
    guard write.step.map({ operation.steps[$0].isErrorHandler }) == true,
      write.details.to != 0 || write.details.creates && !write.details.hasImpliedKey
    else { return false }
    let steps = operation.steps.filter { !$0.isErrorHandler }
    let state = max(write.details.to, 1)
    guard let last = steps.last(where: { $0.writes.contains(write.cell) })?.details(of: write.cell),
      last.to != 0 || last.creates, max(last.to, 1) == state,
      let test = steps.flatMap({ $0.tests(of: write.cell) }).first
    else { return false }
    return test.otherwise == .stop && !test.states.has(state)
  }
}
