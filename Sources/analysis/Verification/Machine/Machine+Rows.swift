/// Tests and changes the lifecycle states of rows.
extension Machine {
  /// Returns whether the rows are in the states that the instruction requires. If not, the run ends
  /// or jumps to its error handling.
  ///
  /// - Parameter stale: The state that a lagging replica returned.
  func passesTests(_ context: Context, stale: UInt8? = nil) -> Bool {
    // The row states that this commit has written so far, which its later state tests must see.
    // Each row has one byte, which holds its new state plus 1, or 0 if it was not written.
    var uncommitted: UInt64 = 0
    var index: Int = 0
    while index < context.instruction.pointee.accessCount {
      let access = context.accesses[index]
      index &+= 1
      guard context.run[RunField.otherRows] &>> access.cell & 1 == 0 else { continue }
      let shift = UInt64(8 * access.cell)
      let own = UInt8(truncatingIfNeeded: uncommitted &>> shift)
      let status = own != 0 ? own &- 1 : stale ?? context.state[statuses + access.cell]
      if !access.early.isEmpty, access.test.union(access.early).has(status) {
        context.state[Global.isDiscarded] = access.early.has(status) ? 1 : 0
      }
      if access.test.has(status) {
        let next = UInt64(self.status(after: access, from: status, context) &+ 1)
        uncommitted = uncommitted & ~(0xFF &<< shift) | next &<< shift
      } else if access.otherwise != .skip {
        log?.rows.append(RowChange(cell: access.cell, old: status, new: status))
        // If another operation has overwritten the state that this run set, the run need not
        // finish. A stale read does not prove such an overwrite, so require the current state.
        if status != 0, status == context.state[statuses + access.cell], access.otherwise == .stop {
          context.begun.pointee &= ~access.superseded
        }
        // The checked operation need not finish its work on a row that another operation deleted.
        if status == 0, property == .atomicity, context.job.pointee.delivery.isSubject,
          access.test == .present, access.change == .update,
          context.state[Global.deleted] &>> access.cell & 1 != 0
        {
          context.begun.pointee = 0
        }
        if access.raises, context.position < context.job.pointee.rollback {
          note(.postponed, context)
          raise(.failed, context, isTransient: true)
        } else {
          refuse(context, retries: access.otherwise == .retry)
        }
        return false
      }
    }
    return true
  }

  private func refuse(_ context: Context, retries: Bool) {
    let job = context.job
    note(retries ? .postponed : .refused, context)
    releaseRows(context)
    // A run that stops at its first effect has nothing of its own to compensate.
    let hasCompensations =
      job.pointee.code[job.pointee.compensation].opcode == .compensate
      && (0..<context.position).contains { job.pointee.code[$0].isEffect }
    if context.position > job.pointee.compensation { return jump(to: job.pointee.last, context) }
    if context.position >= job.pointee.rollback
      || !retries && hasCompensations && context.instruction.pointee.isEffect && !context.isApplied
    {
      return jump(to: job.pointee.compensation, context)
    }
    // The row might never reach the required state, so the retries can run out. Treat this attempt
    // as the last one.
    if retries, ![.never, .anyFailure].contains(job.pointee.delivery.exhaustion) {
      return raise([], context, isTransient: false, isLast: true)
    }
    if !retries { markProcessed(context) }
    end(context, redelivers: retries && job.pointee.delivery.retriesErrors)
  }

  private func status(after access: RowAccess, from old: UInt8, _ context: Context) -> UInt8 {
    switch access.change {
    case .unchanged: return old
    case .delete, .release: return 0
    case .update, .upsert, .insert, .insertNew:
      let seen = access.restores ? context.run[RunField.registers + access.cell] : 0
      return access.to != 0 ? access.to : seen != 0 ? seen : max(old, 1)
    }
  }

  /// Applies the state changes of a commit, and returns the cells that it leaves untouched.
  func changeRows(_ context: Context) -> UInt8 {
    let state = context.state
    let run = context.run
    var skipped: UInt8 = 0
    var changed: UInt8 = 0
    var index: Int = 0
    while index < context.instruction.pointee.accessCount {
      let access = context.accesses[index]
      index &+= 1
      let bit = UInt8(1) &<< access.cell
      let old = state[statuses + access.cell]
      let isInsert = access.change == .insert || access.change == .insertNew
      if isInsert, access.test.has(old),
        old != 0 || access.change == .insertNew && state[Global.deleted] & bit != 0
      {
        run[RunField.otherRows] |= bit | access.children
      }
      let isOtherRow = run[RunField.otherRows] & bit != 0
      if isOtherRow || access.test.has(old) { context.done.pointee |= access.performs }
      let isDeleted = access.respectsTombstone && old == 0 && state[Global.deleted] & bit != 0
      guard !isOtherRow, !isDeleted, access.test.has(old) else {
        skipped |= bit
        log?.rows.append(
          RowChange(
            cell: access.cell, old: old, new: old, isSkipped: !isOtherRow, isOtherRow: isOtherRow))
        continue
      }
      let new = status(after: access, from: old, context)
      log?.rows.append(RowChange(cell: access.cell, old: old, new: new))
      if access.cell == 0, old != new, new != 0 { judgeTransition(from: old, to: new, in: state) }
      if access.cell == 0, property == .legalTransition, !isForbidden, state[Global.faults] == 0,
        workflow?.concurrentRuns == 1, access.change != .unchanged
      {
        transitions.insert(Transition(actor: context.job.pointee.program, old: old, new: new))
      }
      if access.change == .delete, old != 0 {
        state[Global.deleted] |= bit
        // Reset the recorded effects, because a row created after the delete is a new entity.
        if property == .oncePerEntity { (context.begun.pointee, context.done.pointee) = (0, 0) }
      }
      if old != new, context.instruction.pointee.marksDone,
        run[RunField.outcome] & Outcome([.rejected, .failed]).rawValue != 0
      {
        state[Global.isDiscarded] = 1
      }
      if old != new, context.job.pointee.delivery.isUnrelated { state[Global.isDiscarded] = 0 }
      if lagging & bit != 0 { state[Global.cells + access.cell] = old &+ 1 }
      if context.job.pointee.delivery.recalled & bit != 0 {
        run[RunField.registers + access.cell] = new
      }
      if access.startsTimer { run[RunField.claimed] |= bit }
      if old != new { state[timers + access.cell] = access.startsTimer ? context.intent : 0 }
      state[statuses + access.cell] = new
      changed |= bit
    }
    return skipped & ~changed
  }

  private func judgeTransition(from old: UInt8, to new: UInt8, in state: State) {
    if old == 0 {
      if property == .noResurrection, state[Global.deleted] & 1 != 0 { isForbidden = true }
    } else if property == .legalTransition, workflow?.successors[Int(old)].has(new) == false {
      isForbidden = true
    }
  }
}
