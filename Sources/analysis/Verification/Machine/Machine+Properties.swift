/// Evaluates the properties that depend on a whole state. Other properties are checked as each
/// transition is applied.
extension Machine {
  func isViolation(_ words: UnsafePointer<UInt64>) -> Bool {
    let state = Self.bytes(words)
    switch property {
    case .readYourWrites, .mutualExclusion: return state[Global.isViolated] != 0
    case .noDeadlock: return isDeadlocked(state)
    case .convergence: return !copyIsRefreshed && isDiverged(state) && liveIntents(in: state) == 0
    default: return false
    }
  }

  var hasGoal: Bool { property.isEventual }

  func isGoal(_ words: UnsafePointer<UInt64>) -> Bool {
    let state = Self.bytes(words)
    // A deadlock does not count as stuck: the store resolves it, and `no-deadlock` reports it.
    if isDeadlocked(state) { return true }
    if property == .atomicity { return words[Word.begun] == 0 || missingEffects(words) == 0 }
    guard let workflow else {
      return !(0..<jobCount).contains { index in
        let fields = state + jobs[index].offset
        return jobs[index].delivery.isSubject
          && fields[JobField.isSent] > fields[JobField.isProcessed]
      }
    }
    if property.watchesTransientStates { return !workflow.transient.has(state[statuses]) }
    if property == .noOrphan {
      let owner = state[statuses + 1]
      return workflow.ownerTransient.has(owner)
        || workflow.ownerNeeds.has(owner) == (state[statuses] != 0)
    }
    if concern != nil {
      return state[Global.isDiscarded] == 0
        || workflow.awaited.map { !$0.test.has(state[statuses + $0.cell]) } == true
    }
    return state[Global.owedEvents] == 0
      || workflow.precondition.map { !$0.test.has(state[statuses + $0.cell]) } == true
  }

  /// Returns the checked operation's required effects that no run has performed.
  func missingEffects(_ words: UnsafePointer<UInt64>) -> UInt64 {
    var missing = owed & ~words[Word.done]
    for milestone in workflow?.milestones ?? [] {
      let state = Self.bytes(words)
      let status = state[statuses + milestone.cell]
      // An absent row (state 0) counts as having reached a milestone state only if the row was
      // deleted, not if it was never created.
      if milestone.states.has(status),
        status != 0 || state[Global.deleted] &>> milestone.cell & 1 != 0
      {
        missing &= ~milestone.effects
      }
    }
    return missing
  }

  /// Returns the action without the identity of its run, so that violations by different runs count
  /// as one if they make the same move at the same instruction.
  func violationClass(of encoded: UInt32) -> UInt32 {
    var action = Action(encoded: encoded)
    action.job = jobs[action.job].program
    action.slot = 0
    return action.encoded
  }

  func isDiverged(_ state: State) -> Bool {
    let source = state[Global.cells]
    let copy = state[Global.cells + 1]
    if state[Global.isViolated] != 0 { return true }
    if copy == History.missing || copy == source { return false }
    return !(copyIsAggregate && History.length(source) == 2 && History.length(copy) == 2)
  }

  /// Returns whether all runs that the model allows at once are waiting for each other's row locks.
  private func isDeadlocked(_ state: State) -> Bool {
    var waiting = 0
    forEachRun(in: state) { job, run in
      let action = Action(job: job.pointee.index, move: .advance)
      if isBlocked(Context(state: state, job: job, run: run, action: action)) { waiting += 1 }
    }
    return waiting == max(2, roots.count)
  }
}
