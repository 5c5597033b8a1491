/// Starts new requests, webhooks, messages and polls in a `Workflow` model.
extension Machine {
  /// The bits of a program's arrival flags.
  enum ArrivalFlag {
    static var isEnabled: UInt8 { 1 }
    static var hasArrived: UInt8 { 2 }
    /// Set once it is too late for the program to start.
    static var isClosed: UInt8 { 4 }
    /// The polled row has used up its retry attempts.
    static var isExhausted: UInt8 { 8 }
    static var hasRun: UInt8 { 16 }
    /// The work is enabled, but may never arrive.
    static var isOptional: UInt8 { 32 }
  }

  /// Returns the logical requests (intents) that have a run or a waiting message, as bits 1 to 3.
  func liveIntents(in state: State) -> UInt8 {
    var live: UInt8 = 0
    var index: Int = 0
    while index < jobCount {
      if state[jobs[index].offset + JobField.pending] != 0 { live |= 1 &<< jobs[index].intent }
      index &+= 1
    }
    forEachRun(in: state) { job, _ in live |= 1 &<< job.pointee.intent }
    return live
  }

  /// Calls `offer` for each piece of new work that can start. `isOptional` means that the work
  /// might never arrive.
  func forEachArrival(in state: State, _ offer: (Action, _ isOptional: Bool) -> Void) {
    let intent = (~(liveIntents(in: state) | 1)).trailingZeroBitCount
    let isReserve = intent == 3
    guard intent * programCount <= jobCount, !isReserve || state[runs] == 0 else { return }
    var program = 0
    while program < programCount {
      let job = jobs + ((intent - 1) * programCount + program)
      let arrival = job.pointee.arrival
      let flags = state[arrivals + program]
      program &+= 1
      var certainty = flags & ArrivalFlag.hasArrived == 0 ? arrival.first : arrival.later
      if certainty == .certain, flags & ArrivalFlag.isOptional != 0 { certainty = .optional }
      guard isReserve ? certainty == .certain : certainty != .never,
        isOpen(job, in: state), !isExcluded(job, in: state), !isPreceded(job, in: state)
      else { continue }
      if arrival.needsQuiescence, state[runs] != 0 || state[Global.faults] != 0 { continue }
      if job.pointee.delivery.mayBeLost, certainty == .certain {
        offer(Action(job: job.pointee.index, move: .loseWebhook, isFault: true), true)
      }
      var claimants: UInt16 = 0
      var holders: UInt16 = 0
      var needsBacklog = false
      if let condition = arrival.condition {
        needsBacklog = arrival.pollsAfterJobs && state[timers + condition.cell] != 0
        forEachRun(in: state) { other, run in
          if run[RunField.claimed] &>> condition.cell & 1 != 0 {
            claimants |= 1 &<< other.pointee.program
          }
          if run[RunField.outcome] != Outcome.exhausted.rawValue {
            holders |= arrival.leaseholders & 1 &<< other.pointee.program
          }
        }
      }
      guard claimants & arrival.waitsFor == 0 else { continue }
      // Count a delay from a queue backlog as a fault only if no fault has occurred yet. After a
      // fault, a retry can be arbitrarily late even without a backlog.
      let isFirstDelay = needsBacklog && state[Global.faults] == 0
      let overtakes =
        needsBacklog || holders != 0 || claimants != 0 && job.pointee.delivery.waitsForAge
      let needsPause = claimants & arrival.mayOvertake | holders & ~arrival.outlastLease != 0
      offer(
        Action(
          job: job.pointee.index, move: overtakes ? .overtake : .arrive,
          isFault: isFirstDelay || needsPause), certainty == .optional)
    }
  }

  /// Whether the program's arrival flags and the state of its row allow new work to arrive.
  private func isOpen(_ job: UnsafeMutablePointer<Job>, in state: State) -> Bool {
    let flags = state[arrivals + job.pointee.program]
    guard flags & ArrivalFlag.isClosed == 0,
      flags & ArrivalFlag.isEnabled != 0 || !job.pointee.arrival.needsEnabling,
      flags & ArrivalFlag.isExhausted == 0 || job.pointee.delivery.exhaustion != .abandonsRow
    else { return false }
    guard let condition = job.pointee.arrival.condition else { return true }
    return condition.test.has(state[statuses + condition.cell])
  }

  /// Whether the job must wait for work that the spec orders before it.
  func isPreceded(_ job: UnsafeMutablePointer<Job>, in state: State) -> Bool {
    let awaits = job.pointee.arrival.awaits
    let comesAfter = job.pointee.arrival.comesAfter
    guard awaits | comesAfter != 0 else { return false }
    var hasPredecessor = comesAfter == 0
    for program in 0..<programCount {
      let other = jobs + program
      let flags = state[arrivals + program]
      if comesAfter &>> program & 1 != 0, flags & ArrivalFlag.hasRun != 0 { hasPredecessor = true }
      guard awaits &>> program & 1 != 0 else { continue }
      let isDue =
        other.pointee.arrival.first == .certain && !other.pointee.delivery.isPeriodic
        && flags & (ArrivalFlag.hasArrived | ArrivalFlag.isOptional) == 0
        && isOpen(other, in: state)
      if isDue || hasWork(program, includingRuns: true, in: state) { return true }
    }
    return !hasPredecessor
  }

  /// Records that a run has begun. Programs that are allowed to run only before it can no longer
  /// start.
  func close(after context: Context) {
    var programs = context.job.pointee.arrival.closes
    while programs != 0 {
      context.state[arrivals + programs.trailingZeroBitCount] |= ArrivalFlag.isClosed
      programs &= programs &- 1
    }
    if context.job.pointee.arrival.isRecorded {
      context.state[arrivals + context.job.pointee.program] |= ArrivalFlag.hasRun
    }
  }

  /// Resets a row's retry attempts once the row leaves the states that its poll selects.
  func updateArrivals(after context: Context) {
    var program = 0
    while program < programCount {
      let flags = context.state + (arrivals &+ program)
      if flags.pointee & ArrivalFlag.isExhausted != 0, let row = jobs[program].arrival.condition,
        !row.test.has(context.state[statuses + row.cell])
      {
        flags.pointee &= ~ArrivalFlag.isExhausted
      }
      program &+= 1
    }
  }

  func loseWebhook(_ context: Context) {
    context.state[arrivals + context.job.pointee.program] |= ArrivalFlag.hasArrived
    context.run[RunField.counter] = 1
    note(.webhookLost, context)
    end(context)
  }

  func arrive(_ context: Context) {
    let job = context.job
    let state = context.state
    let arrival = job.pointee.arrival
    if arrival.first != arrival.later {
      state[arrivals + job.pointee.program] |= ArrivalFlag.hasArrived
    }
    if property == .noLostMessage, job.pointee.delivery.isSubject {
      state[Global.owedEvents] |= job.pointee.eventBit
    }
    state[Global.deleted] &= ~arrival.recreates
    close(after: context)
    begin(context, as: .arrived)
    if context.action.move == .overtake { note(.overtook, context) }
    if !job.pointee.delivery.givesUpUnderClaim { _ = givesUp(context) }
  }

  /// Jumps to the `exhausted` steps if the polled row has no attempts left. Returns whether it did.
  func givesUp(_ context: Context) -> Bool {
    let job = context.job
    guard context.state[arrivals + job.pointee.program] & ArrivalFlag.isExhausted != 0 else {
      return false
    }
    context.run[RunField.outcome] = Outcome.exhausted.rawValue
    jump(to: job.pointee.rollback, context)
    return true
  }

  func enable(_ context: Context) {
    var programs = context.instruction.pointee.enables
    // Each call causes a new webhook, unless the callee deduplicates it by a per-entity key.
    let isNewCall =
      context.instruction.pointee.opcode == .call && !context.instruction.pointee.isKeyedByEntity
    while programs != 0 {
      let program = programs.trailingZeroBitCount
      programs &= programs &- 1
      guard context.run[RunField.otherRows] & jobs[program].arrival.subjects == 0 else { continue }
      let flags = context.state + (arrivals + program)
      if context.instruction.pointee.allows &>> program & 1 == 0 {
        flags.pointee &= ~ArrivalFlag.isOptional
      } else if flags.pointee & ArrivalFlag.isEnabled == 0 {
        flags.pointee |= ArrivalFlag.isOptional
      }
      if isNewCall { flags.pointee &= ~(ArrivalFlag.hasArrived | ArrivalFlag.isClosed) }
      flags.pointee |= ArrivalFlag.isEnabled
    }
  }

  /// Discards what no remaining run can observe, which keeps the state space finite.
  func forgetHistory(of intent: UInt8, in state: State) {
    if liveIntents(in: state) &>> intent & 1 == 0 {
      let first = jobs + Int(intent - 1) * programCount
      let last = jobs + (Int(intent) * programCount - 1)
      let end = last.pointee.offset + JobField.effects + last.pointee.effectBytes
      (state + first.pointee.offset).update(repeating: 0, count: end - first.pointee.offset)
      var timer = timers
      while timer < timers &+ cellCount {
        if state[timer] == intent { state[timer] = 0 }
        timer &+= 1
      }
    }
    // Renumber the lock epochs to keep them bounded. At most one run remains, so record only
    // whether a later lock holder has had an effect.
    var offset = locks
    while offset < queues {
      let lock = state + offset
      let acted = state[offset + 2]
      lock[1] = 0
      lock[2] = 0
      forEachRun(in: state) { job, run in
        guard run[RunField.epoch] != 0, locks + 3 * Int(job.pointee.delivery.lock) == offset else {
          return
        }
        lock[1] = 2
        lock[2] = run[RunField.epoch] < acted ? 2 : 0
        run[RunField.epoch] = 1
      }
      offset &+= 3
    }
  }
}
