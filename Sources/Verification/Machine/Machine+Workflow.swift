/// Arrivals of new work, and the states of rows.
extension Machine {
  /// The bits of a program's arrival flags.
  enum ArrivalFlag {
    static var isEnabled: UInt8 { 1 }
    static var hasArrived: UInt8 { 2 }
  }

  /// Returns the intents that have a run or a waiting message, as bits 1 to 3.
  func liveIntents(in state: State) -> UInt8 {
    var (live, index): (UInt8, Int) = (0, 0)
    while index < jobCount {
      if state[jobs[index].offset + JobField.pending] != 0 { live |= 1 &<< jobs[index].intent }
      index &+= 1
    }
    forEachRun(in: state) { job, _ in live |= 1 &<< job.pointee.intent }
    return live
  }

  /// Calls `offer` for each piece of new work that can start, with whether it may never arrive.
  func forEachArrival(in state: State, _ offer: (Action, _ isOptional: Bool) -> Void) {
    let intent = (~(liveIntents(in: state) | 1)).trailingZeroBitCount
    let isReserve = intent == 3
    guard intent * programCount <= jobCount, !isReserve || state[runs] == 0 else { return }
    var program = 0
    while program < programCount {
      let job = jobs + ((intent - 1) * programCount + program)
      let (arrival, flags) = (job.pointee.arrival, state[arrivals + program])
      program &+= 1
      let certainty = flags & ArrivalFlag.hasArrived == 0 ? arrival.first : arrival.later
      guard isReserve ? certainty == .certain : certainty != .never,
        !arrival.needsEnabling || flags & ArrivalFlag.isEnabled != 0, !isExcluded(job, in: state)
      else { continue }
      if arrival.needsQuiescence, state[runs] != 0 || state[Global.faults] != 0 { continue }
      var claimants: UInt16 = 0
      var needsBacklog = false
      if let condition = arrival.condition {
        guard condition.test.has(state[statuses + condition.cell]) else { continue }
        needsBacklog = arrival.outwaitsJobs && state[timers + condition.cell] != 0
        forEachRun(in: state) { other, run in
          if run[RunField.claimed] &>> condition.cell & 1 != 0 {
            claimants |= 1 &<< other.pointee.program
          }
        }
      }
      guard claimants & arrival.waitsFor == 0 else { continue }
      // After a fault, a retry can come arbitrarily late.
      let isFirstDelay = needsBacklog && state[Global.faults] == 0
      offer(
        Action(
          job: job.pointee.index,
          move: needsBacklog || claimants != 0 && job.pointee.delivery.waitsForAge
            ? .overtake : .arrive,
          isFault: isFirstDelay || claimants & arrival.mayOvertake != 0), certainty == .optional)
    }
  }

  func arrive(_ context: Context) {
    let (job, state) = (context.job, context.state)
    let arrival = job.pointee.arrival
    if arrival.first != arrival.later {
      state[arrivals + job.pointee.program] |= ArrivalFlag.hasArrived
    }
    if property == .noLostMessage, job.pointee.delivery.isSubject {
      state[Global.owedEvents] |= job.pointee.eventBit
    }
    state[Global.deleted] &= ~arrival.recreates
    begin(context, as: .arrived)
    if context.action.move == .overtake { note(.overtook, context) }
  }

  func enable(_ context: Context) {
    var programs = context.instruction.pointee.enables
    while programs != 0 {
      context.state[arrivals + programs.trailingZeroBitCount] |= ArrivalFlag.isEnabled
      programs &= programs &- 1
    }
  }

  /// Discards what no remaining run can observe, which keeps the state space finite.
  func forgetHistory(of intent: UInt8, in state: State) {
    if liveIntents(in: state) &>> intent & 1 == 0 {
      let (first, last) = (
        jobs + Int(intent - 1) * programCount, jobs + (Int(intent) * programCount - 1)
      )
      let end = last.pointee.offset + JobField.effects + last.pointee.effectBytes
      (state + first.pointee.offset).update(repeating: 0, count: end - first.pointee.offset)
      var timer = timers
      while timer < timers &+ cellCount {
        if state[timer] == intent { state[timer] = 0 }
        timer &+= 1
      }
    }
    // At most one run remains. All that matters is whether a later lock holder has acted.
    var offset = locks
    while offset < queues {
      let (lock, acted) = (state + offset, state[offset + 2])
      (lock[1], lock[2]) = (0, 0)
      forEachRun(in: state) { job, run in
        guard run[RunField.epoch] != 0, locks + 3 * Int(job.pointee.delivery.lock) == offset else {
          return
        }
        (lock[1], lock[2]) = (2, run[RunField.epoch] < acted ? 2 : 0)
        run[RunField.epoch] = 1
      }
      offset &+= 3
    }
  }

  // MARK: Rows

  /// Returns whether the instruction's state tests pass. If one fails, the run is redirected.
  ///
  /// - Parameter stale: The state that a lagging replica returned.
  func passesTests(_ context: Context, stale: UInt8? = nil) -> Bool {
    // A test sees the earlier writes of its own commit. Each byte holds a cell's state plus 1.
    var (uncommitted, index): (UInt64, Int) = (0, 0)
    while index < context.instruction.pointee.accessCount {
      let access = context.accesses[index]
      index &+= 1
      guard context.run[RunField.otherRows] &>> access.cell & 1 == 0 else { continue }
      let shift = UInt64(8 * access.cell)
      let own = UInt8(truncatingIfNeeded: uncommitted &>> shift)
      let status = own != 0 ? own &- 1 : stale ?? context.state[statuses + access.cell]
      if access.test.has(status) {
        let next = UInt64(self.status(after: access, from: status, context) &+ 1)
        uncommitted = uncommitted & ~(0xFF &<< shift) | next &<< shift
      } else if access.otherwise != .skip {
        log?.rows.append(RowChange(cell: access.cell, old: status, new: status))
        // Nothing is owed to a row that another operation has deleted.
        if status == 0, property == .atomicity, context.job.pointee.delivery.isSubject,
          access.test == .present, access.change == .update,
          context.state[Global.deleted] &>> access.cell & 1 != 0
        {
          context.begun.pointee = 0
        }
        refuse(context, retries: access.otherwise == .retry)
        return false
      }
    }
    return true
  }

  private func refuse(_ context: Context, retries: Bool) {
    let job = context.job
    note(retries ? .postponed : .refused, context)
    releaseRows(context)
    let hasCompensations = job.pointee.code[job.pointee.compensation].opcode == .compensate
    if context.position >= job.pointee.rollback
      || !retries && hasCompensations && context.instruction.pointee.isEffect && !context.isApplied
    {
      return jump(to: job.pointee.compensation, context)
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
    let (state, run) = (context.state, context.run)
    var (skipped, changed, index): (UInt8, UInt8, Int) = (0, 0, 0)
    while index < context.instruction.pointee.accessCount {
      let access = context.accesses[index]
      index &+= 1
      let (bit, old) = (UInt8(1) &<< access.cell, state[statuses + access.cell])
      let isInsert = access.change == .insert || access.change == .insertNew
      if isInsert, access.test.has(old),
        old != 0 || access.change == .insertNew && state[Global.deleted] & bit != 0
      {
        run[RunField.otherRows] |= bit
      }
      let isOtherRow = run[RunField.otherRows] & bit != 0
      if isOtherRow || access.test.has(old) { context.done.pointee |= access.performs }
      guard !isOtherRow, access.test.has(old) else {
        skipped |= bit
        log?.rows.append(
          RowChange(
            cell: access.cell, old: old, new: old, isSkipped: !isOtherRow, isOtherRow: isOtherRow))
        continue
      }
      let new = status(after: access, from: old, context)
      log?.rows.append(RowChange(cell: access.cell, old: old, new: new))
      if access.cell == 0, old != new, new != 0 { judgeTransition(from: old, to: new, in: state) }
      if access.change == .delete, old != 0 {
        state[Global.deleted] |= bit
        // A row that is created after this is another entity.
        if property == .oncePerEntity { (context.begun.pointee, context.done.pointee) = (0, 0) }
      }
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
