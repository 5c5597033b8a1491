/// The semantics of moves and instructions.
extension Machine {
  /// The run that an action is being applied to, and the state that contains the run.
  private struct Context {
    let state: State
    let job: UnsafeMutablePointer<Job>
    let fields: State
    let run: State
    let action: Action

    var position: Int { Int(run[RunField.counter]) &- 1 }
    var instruction: UnsafeMutablePointer<Instruction> { job.pointee.code + position }
    var intent: UInt8 { job.pointee.intent }
    /// The identifier of the run as a lock holder, which is never 0.
    var id: UInt8 { UInt8(truncatingIfNeeded: job.pointee.index &* 2 &+ action.slot &+ 1) }
    var lock: State { state + (Global.locks &+ 3 &* Int(job.pointee.delivery.lock)) }
    /// Whether the instruction's effect has been applied.
    var applied: State { fields + (JobField.effects &+ Int(instruction.pointee.effect)) }
  }

  private func context(_ action: Action, in state: State) -> Context {
    let job = jobs + action.job
    return Context(
      state: state, job: job, fields: state + job.pointee.offset,
      run: run(job, action.slot, in: state), action: action)
  }

  /// Applies the action in place.
  ///
  /// - Returns: `false` if the action is blocked; the state is then undefined.
  func apply(_ action: Action, to state: State) -> Bool {
    let context = context(action, in: state)
    if action.isFault {
      state[Global.faults] &+= UInt8(truncatingIfNeeded: action.move.faultCount)
    } else {
      state[Global.hazards] |= action.move.hazard
    }
    switch action.move {
    case .start: return start(context)
    case .advance: return execute(context)
    case .hitCache, .lagByOne, .lagByTwo: return read(context)
    case .overlap:
      let second = self.context(
        Action(job: action.job, slot: 1, move: .overlap, isFault: action.isFault), in: state)
      guard second.run[RunField.counter] == 0, context.run[RunField.isAbandoned] == 0 else {
        return false
      }
      context.run[RunField.isAbandoned] = 1
      begin(second, as: .overlapped)
    case .expireLease:
      guard context.lock[0] == context.id else { return false }
      context.lock[0] = 0
      note(.leaseExpired, context)
    case .timeOut:
      guard applyEffect(context) else { return true }
      note(.timedOut, context)
      if context.instruction.pointee.onTimeout == .undo {
        jump(to: context.job.pointee.rollback, context)
      }
    case .fail:
      let isCompensation = context.instruction.pointee.opcode == .compensate
      // A step that has succeeded once is not rejected when it is repeated.
      guard isCompensation || context.applied.pointee == 0 else { return false }
      note(.rejected, context)
      releaseRows(context)
      jump(to: isCompensation ? context.position + 1 : context.job.pointee.rollback, context)
    case .loseResponse:
      note(.lostResponse, context)
      context.fields[JobField.isProcessed] = 1
      end(context)
      deliver(to: context.job, in: state, isRedelivery: true)
    case .crashAndResume:
      note(.crashed, context)
      releaseRows(context)
      jump(to: Int(context.instruction.pointee.recovery), context)
      note(.resumed, context)
    case .crash, .crashAndRedeliver, .crashAndGiveUp:
      note(.crashed, context)
      if action.move == .crashAndGiveUp { note(.gaveUp, context) }
      end(context)
      if action.move == .crashAndRedeliver {
        deliver(to: context.job, in: state, isRedelivery: true)
      }
    case .refreshCopy:
      state[Global.cells + 1] = state[Global.cells]
      state[Global.isViolated] = 0
    }
    return true
  }

  // MARK: Runs

  private func start(_ context: Context) -> Bool {
    guard context.run[RunField.counter] == 0 else { return false }
    let state = context.state
    context.fields[JobField.pending] &-= 1
    if context.job.pointee.delivery.isOrdered { state[queues + context.job.pointee.program] >>= 2 }
    if context.job.pointee.delivery.hasCursor, state[Global.firstStamped] == 3 &- context.intent {
      state[Global.cursorHasPassed] = 1
    }
    begin(context, as: .started)
    return true
  }

  private func begin(_ context: Context, as kind: Occurrence.Kind) {
    context.run[RunField.registers] = context.fields[JobField.payload]
    jump(to: 0, context)
    note(kind, context)
  }

  /// Continues the run at the first instruction at or after `position` that is not skipped.
  private func jump(to position: Int, _ context: Context) {
    var position = position
    while true {
      let instruction = context.job.pointee.code + position
      let opcode = instruction.pointee.opcode
      guard
        opcode == .skip
          || instruction.pointee.isSkippedOnRestart && context.run[RunField.isRestarting] != 0
          || opcode == .compensate
            && context.fields[JobField.effects + Int(instruction.pointee.effect)] == 0
      else { break }
      position &+= 1
    }
    context.run[RunField.counter] = UInt8(truncatingIfNeeded: position &+ 1)
  }

  private func end(_ context: Context) {
    releaseRows(context)
    if context.lock[0] == context.id { context.lock[0] = 0 }
    context.run.update(repeating: 0, count: runSize)
  }

  private func note(
    _ kind: Occurrence.Kind, _ context: Context, value: UInt8? = nil, current: UInt8? = nil
  ) {
    log?.occurrences.append(
      Occurrence(
        kind: kind, program: context.job.pointee.program, intent: context.intent,
        slot: context.action.slot, position: context.position, isFault: context.action.isFault,
        value: value ?? context.run[RunField.registers],
        current: current ?? (cellCount > 0 ? context.state[Global.cells] : 0)))
  }

  // MARK: Instructions

  private func execute(_ context: Context) -> Bool {
    let instruction = context.instruction
    switch instruction.pointee.opcode {
    case .read: return read(context)
    case .commit: return commit(context)
    case .lockRows:
      guard !isBlocked(context) else { return false }
      var cell = 0
      while cell < cellCount {
        if instruction.pointee.rows &>> cell & 1 != 0 {
          context.state[rowLocks + cell] = context.id
        }
        cell &+= 1
      }
      note(.lockedRows, context)
    case .acquire:
      let isHeld = context.lock[0] != 0
      guard !isHeld || context.job.pointee.delivery.lockIsShared else { return false }
      if context.job.pointee.delivery.lockSkipsFinishedWork,
        context.fields[JobField.isProcessed] != 0
      {
        end(context)
        return true
      }
      context.lock[0] = context.id
      context.lock[1] &+= 1
      context.run[RunField.epoch] = context.lock[1]
      note(isHeld ? .acquiredShared : .acquired, context)
    case .checkKey:
      if context.applied.pointee != 0 { return recognize(context) }
    case .stamp:
      if context.state[Global.firstStamped] == 0 {
        context.state[Global.firstStamped] = context.intent
      }
      note(.stamped, context)
    case .call:
      guard applyEffect(context) else { return true }
    case .publish:
      _ = applyEffect(context)
      // A message that is sent before the commit carries a change that is not yet stored.
      send(
        context,
        payload: instruction.pointee.appended & 1 == 0
          ? context.run[RunField.registers]
          : History.appending(context.intent, to: context.state[Global.cells]))
    case .compensate:
      context.applied.pointee = 0
      note(.compensated, context)
    case .acknowledge: note(.acknowledged, context)
    case .finish, .abort:
      note(instruction.pointee.opcode == .finish ? .finished : .aborted, context)
      if instruction.pointee.opcode == .finish || !context.job.pointee.delivery.ignoresErrors {
        context.fields[JobField.isProcessed] = 1
      }
      send(context, payload: 0)
      end(context)
      return true
    case .skip: break
    }
    jump(to: context.position &+ 1, context)
    return true
  }

  private func recognize(_ context: Context) -> Bool {
    note(.recognized, context)
    releaseRows(context)
    context.run[RunField.isRestarting] = 0
    jump(to: Int(context.instruction.pointee.target), context)
    return true
  }

  private func read(_ context: Context) -> Bool {
    let instruction = context.instruction
    let move = context.action.move
    if move == .advance, instruction.pointee.effect != Instruction.absent,
      context.applied.pointee != 0
    {
      return recognize(context)
    }
    var next = context.position &+ 1
    let cell = Int(instruction.pointee.cell)
    guard instruction.pointee.cell != Instruction.absent else {
      note(.read, context, value: 0, current: 0)
      jump(to: next, context)
      return true
    }
    let current = context.state[Global.cells + cell]
    var value = current
    if move == .hitCache {
      value = context.state[Global.cells + Int(instruction.pointee.cache)]
      guard value != History.missing else { return false }
      next &+= 1
    } else if move != .advance {
      guard History.length(current) >= (move == .lagByOne ? 1 : 2) else { return false }
      value = move == .lagByOne ? current >> 2 : 0
    }
    let bit: UInt8 = 1 &<< cell
    context.run[RunField.registers + cell] = value
    context.run[RunField.read] |= bit
    context.run[RunField.changed] &= ~bit
    if value != current { context.run[RunField.changed] |= bit }
    if instruction.pointee.fencing == .token {
      context.lock[2] = max(context.lock[2], context.run[RunField.epoch])
    }
    if instruction.pointee.expectsWrite, !History.contains(value, context.intent) {
      context.state[Global.isViolated] = 1
    }
    note(
      move == .advance ? .read : move == .hitCache ? .readCache : .readStale, context,
      value: value, current: current)
    jump(to: next, context)
    return true
  }

  private func commit(_ context: Context) -> Bool {
    guard !isBlocked(context) else { return false }
    let instruction = context.instruction
    let isRepeat = context.applied.pointee != 0
    if isRepeat, instruction.pointee.onRepeat == .stops { return recognize(context) }
    if isRepeat, instruction.pointee.onRepeat == .skips {
      if cellCount > 0 { context.run[RunField.registers] = context.state[Global.cells] }
      note(.deduplicated, context)
    } else if instruction.pointee.validated & context.run[RunField.changed] != 0 {
      note(.conflicted, context)
      releaseRows(context)
      context.run[RunField.isRestarting] = 1
      jump(to: Int(instruction.pointee.restart), context)
      return true
    } else {
      guard passesFence(context) else { return true }
      count(context)
      if instruction.pointee.decides, !hasSeenOtherIntent(context) {
        context.state[Global.intents] |= context.intent
      }
      note(write(context) ? .committed : .ignoredOlderVersion, context)
      send(context, payload: context.run[RunField.registers])
    }
    if instruction.pointee.validated != 0 { context.run[RunField.isRestarting] = 0 }
    if instruction.pointee.releasesRows { releaseRows(context) }
    if instruction.pointee.releasesLock, context.lock[0] == context.id { context.lock[0] = 0 }
    jump(to: context.position &+ 1, context)
    return true
  }

  /// Writes the cells of a commit. Returns `false` if a version check rejected a write to a copy.
  private func write(_ context: Context) -> Bool {
    let instruction = context.instruction
    let registers = context.run + RunField.registers
    var written: UInt8 = 0
    var isAccepted = true
    var cell = 0
    while cell < cellCount {
      let bit: UInt8 = 1 &<< cell
      let value = context.state + (Global.cells &+ cell)
      defer { cell &+= 1 }
      if instruction.pointee.appended & bit != 0 {
        value.pointee = History.appending(context.intent, to: value.pointee)
      } else if instruction.pointee.modified & bit != 0 {
        value.pointee = History.appending(context.intent, to: registers[cell])
      } else if instruction.pointee.evicted & bit != 0 {
        value.pointee = History.missing
      } else if instruction.pointee.copied & bit != 0 {
        // For an empty cache, compare against the source's version, as if the cache remembered the
        // version that invalidated its entry.
        let stored = value.pointee == History.missing ? context.state[Global.cells] : value.pointee
        if instruction.pointee.isVersioned, History.length(registers[0]) < History.length(stored) {
          isAccepted = false
          continue
        }
        value.pointee = registers[0]
      } else {
        continue
      }
      written |= bit
    }
    if written & 1 != 0 {
      if property == .noLostUpdate { context.state[Global.intents] |= context.intent }
      if property.tracksCopies { registers[0] = context.state[Global.cells] }
    }
    var index = 0
    while index < jobCount, written != 0 {
      var slot = 0
      while slot < jobs[index].runCount {
        let other = run(jobs + index, slot, in: context.state)
        if other != context.run { other[RunField.changed] |= written & other[RunField.read] }
        slot &+= 1
      }
      index &+= 1
    }
    return isAccepted
  }

  /// Makes a call or publishes an event. Returns `false` if the run ended instead, because its
  /// fencing token was outdated.
  private func applyEffect(_ context: Context) -> Bool {
    guard passesFence(context) else { return false }
    count(context)
    note(context.instruction.pointee.opcode == .call ? .called : .published, context)
    return true
  }

  private func count(_ context: Context) {
    let instruction = context.instruction
    let onRepeat = instruction.pointee.onRepeat
    // An aggregate that counts a change twice no longer matches its source.
    let isWatched =
      property == .atMostOnce && context.job.pointee.program == subject
      || copyIsAggregate && (instruction.pointee.appended | instruction.pointee.modified) & 3 == 2
    if isWatched, context.applied.pointee != 0,
      onRepeat == .doubles
        || onRepeat == .doublesIfSeen
          && instruction.pointee.modified & context.run[RunField.changed] == 0
    {
      context.state[Global.isViolated] = 1
    }
    context.applied.pointee = 1
  }

  private func passesFence(_ context: Context) -> Bool {
    let epoch = context.run[RunField.epoch]
    guard epoch != 0 else { return true }
    guard epoch < context.lock[2] else {
      context.lock[2] = epoch
      return true
    }
    switch context.instruction.pointee.fencing {
    case .exempt: return true
    case .unfenced:
      if property == .mutualExclusion { context.state[Global.isViolated] = 1 }
      return true
    case .token:
      note(.fenced, context)
      end(context)
      return false
    }
  }

  private func send(_ context: Context, payload: UInt8) {
    let sends = context.instruction.pointee.sends
    var index = 0
    while index < jobCount, sends != 0 {
      let job = jobs + index
      index &+= 1
      guard job.pointee.intent == context.intent, sends &>> job.pointee.program & 1 != 0 else {
        continue
      }
      let fields = context.state + job.pointee.offset
      if job.pointee.delivery.hasCursor, context.state[Global.cursorHasPassed] != 0,
        context.state[Global.firstStamped] == context.intent
      {
        fields[JobField.isSent] = 1
        note(.skippedByCursor, context)
        continue
      }
      if property.tracksCopies { fields[JobField.payload] = payload }
      deliver(to: job, in: context.state)
    }
  }

  private func hasSeenOtherIntent(_ context: Context) -> Bool {
    var cell = 0
    while cell < cellCount {
      if History.contains(context.run[RunField.registers + cell], 3 &- context.intent) {
        return true
      }
      cell &+= 1
    }
    return false
  }

  /// Returns whether two runs are waiting for row locks. In a model with two runs, that means that
  /// each is waiting for the other.
  func isDeadlocked(_ state: State) -> Bool {
    (0..<jobCount).count { job in
      let context = context(Action(job: job, slot: 0, move: .advance, isFault: false), in: state)
      return context.run[RunField.counter] != 0 && isBlocked(context)
    } == 2
  }

  /// Whether another run has locked a row that the instruction needs.
  private func isBlocked(_ context: Context) -> Bool {
    let rows = context.instruction.pointee.rows
    var cell = 0
    while cell < cellCount {
      let holder = context.state[rowLocks + cell]
      if rows &>> cell & 1 != 0, holder != 0, holder != context.id { return true }
      cell &+= 1
    }
    return false
  }

  private func releaseRows(_ context: Context) {
    var cell = 0
    while cell < cellCount {
      if context.state[rowLocks + cell] == context.id { context.state[rowLocks + cell] = 0 }
      cell &+= 1
    }
  }
}
