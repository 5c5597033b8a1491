/// Identifies the role of each operation in a race.
extension Witness {
  /// A write to a row whose state has changed since the same run checked it.
  struct StaleWrite: Sendable {
    let commit: Occurrence
    let operation: Int
    let write: Write
    let change: RowChange
    let checked: AbstractDesign.StateTest
    /// Whether the run makes no call before the write, so that its window is milliseconds wide.
    let isNarrow: Bool
  }

  /// The first write based on an outdated state check, if that write is the root cause. It is the
  /// root cause if another operation then violates the property, or if work stays unfinished
  /// because other operations acted on the wrong state.
  var raceStart: StaleWrite? {
    guard group.isWorkflow else { return nil }
    let commits = counterexample.occurrences.lazy.filter { $0.kind == .committed }
    guard let first = commits.compactMap(staleWrite).first else { return nil }
    return first.operation != culprit || group.property.isEventual && !isDirectHarm ? first : nil
  }

  private func staleWrite(in commit: Occurrence) -> StaleWrite? {
    guard let operation = group.roles[commit.program].operation else { return nil }
    for change in commit.rows where change.old != change.new {
      guard let write = action(commit).writes.last(where: { $0.cell == group.cells[change.cell] }),
        write.details.from == nil, !write.details.creates,
        let test = outdatedTest(of: change, in: commit), test.otherwise != .skip
      else { continue }
      let earlier = plans[commit.program].actions[..<commit.position]
      let window = earlier.reversed().prefix { !$0.tests.contains { $0.cell == write.cell } }
      return StaleWrite(
        commit: commit, operation: operation, write: write, change: change, checked: test,
        isNarrow: window.allSatisfy { $0.service == nil })
    }
    return nil
  }

  /// The state test that the blamed run passed at its read, but would have failed by the time of
  /// its write.
  var outdatedTest: AbstractDesign.StateTest? {
    guard let commit = counterexample.decisive, let transition else { return nil }
    return outdatedTest(of: transition, in: commit)
  }

  private func outdatedTest(of change: RowChange, in commit: Occurrence) -> AbstractDesign
    .StateTest?
  {
    let cell = group.cells[change.cell]
    let earlier = plans[commit.program].actions[..<commit.position].last {
      $0.tests.contains { $0.cell == cell }
        || $0.writes.contains { $0.cell == cell && $0.details.changesState }
    }
    return earlier?.tests.first { $0.cell == cell && !$0.test.states.has(change.old) }?.test
  }

  /// Whether the culprit repeats or loses an effect with no other operation's commit in between.
  var isDirectHarm: Bool {
    let isAboutEffects =
      [.atMostOnce, .oncePerEntity, .atomicity, .noLostMessage].contains(group.property)
      || group.property.watchesTransientStates
    let events = counterexample.occurrences[..<counterexample.violation.upperBound]
    func isOwn(_ event: Occurrence) -> Bool { group.roles[event.program].operation == culprit }
    return isAboutEffects
      && !events.drop { !isOwn($0) }.contains { $0.kind == .committed && !isOwn($0) }
  }

  /// Whether another run changes the checked row while the violating run is in progress.
  private var hasRivalChange: Bool {
    guard let last = counterexample.decisive else { return false }
    let earlier = counterexample.occurrences[..<counterexample.violation.lowerBound]
    let start = earlier.lastIndex {
      $0.isSameRun(as: last) && [.started, .arrived, .overlapped].contains($0.kind)
    }
    return earlier[(start ?? 0)...].contains { event in
      !event.isSameRun(as: last) && event.rows.contains { $0.cell == 0 && $0.old != $0.new }
    }
  }

  /// If the violating write only skips lifecycle states, returns the inference that the skip is a
  /// bug, rather than a legal transition that is missing from the spec.
  func undeclaredTransition(in design: AbstractDesign) -> Inference? {
    guard group.property == .legalTransition, let move = transition, outdatedTest == nil,
      raceStart == nil, !hasRivalChange, case let cell = group.cells[0],
      design.item(of: cell).successors(skippingFrom: move.old).has(move.new),
      counterexample.decisive.map(action)?.writes.contains(where: {
        $0.cell == cell && $0.details.to == move.new
      }) == true
    else { return nil }
    return .undeclaredTransition(item: design.cells[cell].item, from: move.old, to: move.new)
  }
}
