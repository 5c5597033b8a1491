import ModelChecking

/// Interprets a model as a transition system. A state is a byte string with a fixed layout.
///
/// The hot paths use pointers and `while` loops, which keeps unoptimized builds usable.
final class Machine: TransitionSystem {
  typealias State = UnsafeMutablePointer<UInt8>

  /// The execution of one program for one intent. A job has one run, or two if deliveries can
  /// overlap.
  struct Job {
    let index: Int
    let program: Int
    let intent: UInt8
    let code: UnsafeMutablePointer<Instruction>
    let codeCount: Int
    /// The position of the program's first compensation instruction.
    let rollback: Int
    let delivery: Delivery
    let offset: Int
    let firstRun: Int
    let runCount: Int
  }

  /// Offsets from the start of the state.
  enum Global {
    static var faults: Int { 0 }
    /// The offset of the `Faults` set of events that have occurred without counting as faults. If
    /// one of them occurs again, it counts as a fault.
    static var hazards: Int { 1 }
    static var isViolated: Int { 2 }
    /// The offset of the intent that has the earlier stamp. `cursorHasPassed` records whether the
    /// cursor has moved past that intent.
    static var firstStamped: Int { 3 }
    static var cursorHasPassed: Int { 4 }
    /// The offset of the set of intents that wrote cell 0. For the `invariant` property, the set
    /// holds the intents that committed without seeing the other intent.
    static var intents: Int { 5 }
    /// The offset of the two locks. Each lock stores its holder, its latest epoch, and the latest
    /// epoch in which a holder had an effect.
    static var locks: Int { 6 }
    static var cells: Int { 12 }
  }

  /// Offsets from the start of a job.
  enum JobField {
    static var pending: Int { 0 }
    static var isSent: Int { 1 }
    static var isProcessed: Int { 2 }
    /// The value of cell 0 that the triggering message carries.
    static var payload: Int { 3 }
    /// Whether each effect has been applied.
    static var effects: Int { 4 }
  }

  /// Offsets from the start of a run. An idle run is all zeros.
  enum RunField {
    /// The offset of the program counter, which holds the position of the next instruction plus 1.
    static var counter: Int { 0 }
    static var isRestarting: Int { 1 }
    /// The sender has stopped waiting for this run and delivered the work again.
    static var isAbandoned: Int { 2 }
    static var epoch: Int { 3 }
    /// The offset of the set of cells that the run has read. The `changed` field holds those that
    /// were already stale when they were read, or that another run has written since.
    static var read: Int { 4 }
    static var changed: Int { 5 }
    static var registers: Int { 6 }
  }

  let jobs: UnsafeMutablePointer<Job>
  let jobCount: Int
  let cellCount: Int
  /// The offset of the row lock holders, one per cell. `queues` is the offset of the intent queues,
  /// one per program.
  let rowLocks: Int
  let queues: Int
  let runSize: Int
  let wordsPerState: Int
  let property: Property
  let subject: Int
  let faultBudget: Int
  let faults: UInt8
  let copyIsAggregate: Bool
  let copyIsRefreshed: Bool
  private let roots: [Int]
  /// The event log, which is `nil` unless a counterexample is being replayed.
  let log: OccurrenceLog?

  init(_ model: Model, log: OccurrenceLog? = nil) {
    cellCount = model.cellCount
    rowLocks = Global.cells + model.cellCount
    queues = rowLocks + model.cellCount
    runSize = RunField.registers + max(model.cellCount, 1)
    property = model.property
    subject = model.subject
    faultBudget = model.faultBudget
    faults = model.faults.rawValue
    copyIsAggregate = model.copyIsAggregate
    copyIsRefreshed = model.copyIsRefreshed
    roots = model.roots
    self.log = log

    jobs = .allocate(capacity: model.roots.count * model.programs.count)
    var count = 0
    var offset = queues + model.programs.count
    for (position, root) in model.roots.enumerated() {
      // A program can trigger only programs with a higher index.
      var reachable: UInt8 = 1 << root
      for (index, program) in model.programs.enumerated() where reachable & 1 << index != 0 {
        var effects = 0
        for instruction in program.code {
          reachable |= instruction.sends
          if instruction.effect != Instruction.absent {
            effects = max(effects, Int(instruction.effect) + 1)
          }
        }
        let code = UnsafeMutablePointer<Instruction>.allocate(capacity: program.code.count)
        code.initialize(from: program.code, count: program.code.count)
        let overlaps = program.delivery.overlap != .never && model.faults.contains(.overlap)
        let job = Job(
          index: count, program: index, intent: UInt8(position + 1), code: code,
          codeCount: program.code.count,
          rollback: (program.code.firstIndex { $0.opcode == .finish } ?? 0) + 1,
          delivery: program.delivery, offset: offset,
          firstRun: offset + JobField.effects + effects, runCount: overlaps ? 2 : 1)
        (jobs + count).initialize(to: job)
        offset = job.firstRun + job.runCount * runSize
        count += 1
      }
    }
    jobCount = count
    wordsPerState = (offset + 7) / 8
  }

  deinit {
    for index in 0..<jobCount { jobs[index].code.deallocate() }
    jobs.deallocate()
  }

  static func bytes(_ words: UnsafePointer<UInt64>) -> State {
    UnsafeMutableRawPointer(mutating: words).assumingMemoryBound(to: UInt8.self)
  }

  func initialize(_ words: UnsafeMutablePointer<UInt64>) {
    for index in 0..<jobCount where roots[Int(jobs[index].intent) - 1] == jobs[index].program {
      deliver(to: jobs + index, in: Self.bytes(words))
    }
  }

  // MARK: Transitions

  func expand(_ words: UnsafePointer<UInt64>, into frontier: inout Frontier) {
    let state = Self.bytes(words)
    let scratch = frontier.scratch
    let faultsLeft = faultBudget &- Int(state[Global.faults])
    var index = 0

    func offer(_ move: Move, _ slot: Int, _ likelihood: Likelihood = .ordinary) {
      let isFault = likelihood == .fault
      if isFault, faultsLeft < move.faultCount { return }
      scratch.update(from: words, count: wordsPerState)
      let action = Action(job: index, slot: slot, move: move, isFault: isFault)
      guard apply(action, to: Self.bytes(scratch)) else { return }
      frontier.add(action: action.encoded, cost: isFault ? move.cost : 0)
    }
    func offerHazard(_ move: Move, _ slot: Int, _ likelihood: Likelihood) {
      let kind = move.hazard
      guard likelihood != .never, faults & kind != 0 else { return }
      offer(move, slot, state[Global.hazards] & kind == 0 ? likelihood : .fault)
    }

    while index < jobCount {
      let job = jobs + index
      if mayStart(job, in: state) { offer(.start, 0) }
      var slot = 0
      while slot < job.pointee.runCount {
        let run = run(job, slot, in: state)
        defer { slot &+= 1 }
        guard run[RunField.counter] != 0 else { continue }
        let instruction = job.pointee.code + Int(run[RunField.counter] &- 1)
        offer(.advance, slot)
        if instruction.pointee.opcode == .read {
          if instruction.pointee.cache != Instruction.absent { offer(.hitCache, slot) }
          if instruction.pointee.mayLag {
            offer(.lagByOne, slot)
            offer(.lagByTwo, slot)
          }
        }
        offerHazard(.timeOut, slot, instruction.pointee.timeout)
        if instruction.pointee.mayFail { offerHazard(.fail, slot, .fault) }
        if run[RunField.epoch] != 0 {
          offerHazard(.expireLease, slot, job.pointee.delivery.leaseExpiry)
        }
        // An acknowledged message is not delivered again.
        if slot == 0, job.pointee.code.pointee.opcode != .acknowledge || run[RunField.counter] == 1
        {
          offerHazard(.overlap, slot, job.pointee.delivery.overlap)
        }
        guard faultsLeft > 0, run[RunField.isAbandoned] == 0 else { continue }
        if instruction.pointee.opcode == .finish, job.pointee.delivery.repeatsOnLostResponse {
          offerHazard(.loseResponse, slot, .fault)
        }
        guard instruction.pointee.mayCrash, faults & Faults.crash.rawValue != 0 else { continue }
        let afterCrash = job.pointee.delivery.afterCrash
        if instruction.pointee.recovery != Instruction.absent {
          offer(.crashAndResume, slot, .fault)
          continue
        }
        if afterCrash != .never { offer(.crashAndRedeliver, slot, .fault) }
        if afterCrash == .never || afterCrash == .optional { offer(.crash, slot, .fault) }
        if afterCrash == .bounded { offer(.crashAndGiveUp, slot, .fault) }
      }
      index &+= 1
    }
    index = 0
    if copyIsRefreshed, isIdle(state), isDiverged(state) { offer(.refreshCopy, 0) }
  }

  private func mayStart(_ job: UnsafeMutablePointer<Job>, in state: State) -> Bool {
    guard state[job.pointee.offset + JobField.pending] != 0 else { return false }
    let delivery = job.pointee.delivery
    if delivery.isOrdered, state[queues + job.pointee.program] & 3 != job.pointee.intent {
      return false
    }
    guard delivery.isOrdered || delivery.mutex != 0 else { return true }
    var index = 0
    while index < jobCount {
      let other = jobs + index
      index &+= 1
      guard
        delivery.isOrdered && other.pointee.program == job.pointee.program
          || delivery.mutex != 0 && other.pointee.delivery.mutex == delivery.mutex
      else { continue }
      var slot = 0
      while slot < other.pointee.runCount {
        let run = run(other, slot, in: state)
        if run[RunField.counter] != 0, run[RunField.isAbandoned] == 0 { return false }
        slot &+= 1
      }
    }
    return true
  }

  func run(_ job: UnsafeMutablePointer<Job>, _ slot: Int, in state: State) -> State {
    state + (job.pointee.firstRun &+ slot &* runSize)
  }

  /// Queues one delivery. A redelivery goes to the front of an ordered queue.
  func deliver(to job: UnsafeMutablePointer<Job>, in state: State, isRedelivery: Bool = false) {
    let fields = state + job.pointee.offset
    fields[JobField.isSent] = 1
    // Queue at most two deliveries of a message, because a third would reveal no new behavior.
    guard fields[JobField.pending] < 2 else { return }
    fields[JobField.pending] &+= 1
    guard job.pointee.delivery.isOrdered else { return }
    let queue = state + (queues + job.pointee.program)
    if isRedelivery {
      queue.pointee = queue.pointee << 2 | job.pointee.intent
    } else {
      var shift: UInt8 = 0
      while queue.pointee >> shift != 0 { shift &+= 2 }
      queue.pointee |= job.pointee.intent << shift
    }
  }

  // MARK: Properties

  func isViolation(_ words: UnsafePointer<UInt64>) -> Bool {
    let state = Self.bytes(words)
    switch property {
    case .atMostOnce, .readYourWrites, .mutualExclusion: return state[Global.isViolated] != 0
    case .invariant: return state[Global.intents] == 3
    case .noDeadlock: return isDeadlocked(state)
    case .convergence: return !copyIsRefreshed && isDiverged(state) && isIdle(state)
    case .noLostUpdate, .atomicity, .noLostMessage:
      guard isIdle(state) else { return false }
      var index = 0
      while index < jobCount {
        if hasFailed(jobs + index, in: state) { return true }
        index &+= 1
      }
      return false
    }
  }

  /// Returns whether the job violates the property in a state where no work is pending.
  func hasFailed(_ job: UnsafeMutablePointer<Job>, in state: State) -> Bool {
    let fields = state + job.pointee.offset
    let intent = job.pointee.intent
    if property == .noLostUpdate {
      return fields[JobField.isProcessed] != 0 && state[Global.intents] & intent != 0
        && !History.contains(state[Global.cells], intent)
    }
    guard job.pointee.program == subject else { return false }
    if property == .noLostMessage {
      return fields[JobField.isSent] != 0 && fields[JobField.isProcessed] == 0
    }
    var (hasApplied, hasMissing) = (false, false)
    var index = 0
    while index < job.pointee.rollback {
      let instruction = job.pointee.code + index
      index &+= 1
      guard instruction.pointee.isRequired else { continue }
      if fields[JobField.effects + Int(instruction.pointee.effect)] == 0 {
        hasMissing = true
      } else {
        hasApplied = true
      }
    }
    return hasApplied && hasMissing
  }

  private func isIdle(_ state: State) -> Bool {
    var index = 0
    while index < jobCount {
      let job = jobs + index
      if state[job.pointee.offset + JobField.pending] != 0 || state[job.pointee.firstRun] != 0
        || job.pointee.runCount == 2 && state[job.pointee.firstRun + runSize] != 0
      {
        return false
      }
      index &+= 1
    }
    return true
  }

  private func isDiverged(_ state: State) -> Bool {
    let (source, copy) = (state[Global.cells], state[Global.cells + 1])
    if state[Global.isViolated] != 0 { return true }
    if copy == History.missing || copy == source { return false }
    return !(copyIsAggregate && History.length(source) == 2 && History.length(copy) == 2)
  }
}
