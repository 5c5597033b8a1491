import SystemModel

/// A set of the states of one row. State 0 is `absent`, and the declared states follow it.
struct StateSet: OptionSet, Hashable, Sendable {
  let rawValue: UInt64

  static let absent = StateSet(rawValue: 1)
  static let present = StateSet(rawValue: ~1)
  static let any = StateSet(rawValue: .max)

  func has(_ state: UInt8) -> Bool { rawValue &>> UInt64(state) & 1 != 0 }
}

extension StateSet {
  init(states: some Sequence<UInt8>) { self.init(rawValue: states.reduce(0) { $0 | 1 << $1 }) }
}

/// A write that takes a row from one state to another, or leaves it in its state.
struct Transition: Hashable, Sendable {
  /// A program index in a search, or an operation index in a check (-1 for code outside the spec).
  let actor: Int
  let old: UInt8
  let new: UInt8
}

/// The part of a model that follows one row of each entity. In such a model, work keeps arriving,
/// and an intent is reused once its work has ended.
struct Workflow: Hashable, Sendable {
  /// Effects that count as done while a row is in one of the states.
  struct Milestone: Hashable, Sendable {
    let effects: UInt64
    let cell: Int
    let states: StateSet
  }

  /// The initial state of each cell.
  var initial: [UInt8]
  /// For each state of cell 0, the states that may follow it.
  var successors: [StateSet] = []
  var transient: StateSet = []
  var milestones: [Milestone] = []
  /// The subject's first state test. A message that would fail it is not lost.
  var precondition: RowAccess?
  /// The test that an early event fails.
  var awaited: RowAccess?
  /// The states in which the owner (cell 1) needs the row of cell 0, and the owner's transient
  /// states.
  var ownerNeeds: StateSet = []
  var ownerTransient: StateSet = []
  var concurrentRuns: Int
  /// Whether messages can circulate indefinitely. Recovery then gets an intent of its own.
  var hasEndlessWork = false
  /// The cells that are read from a lagging replica. Each holds its previous state plus 1.
  var lagging: UInt8 = 0
}

/// How an instruction tests and changes the state of one row.
struct RowAccess: Hashable, Sendable {
  enum Change: UInt8, Sendable {
    case unchanged, update, upsert, insert, delete
    /// An insert with a generated key, which never creates the same row again.
    case insertNew
    /// A delete that only gives up a claim.
    case release
  }

  var test = StateSet.any
  /// The subject's effects that this access performs unless it is skipped.
  var performs: UInt64 = 0
  /// The subject's earlier changes of state that another operation has replaced if the test fails.
  var superseded: UInt64 = 0
  /// The states in which a failed test means that the work has come too early.
  var early: StateSet = []
  var cell: Int
  var otherwise = MismatchHandling.stop
  var change = Change.unchanged
  /// The new state, or 0 if the access names none.
  var to: UInt8 = 0
  /// The cells whose keys derive from the key of the inserted row, as a bit mask.
  var children: UInt8 = 0
  /// Whether a failed test is an error, which the error steps handle.
  var raises = false
  /// Whether the write leaves a deleted row deleted.
  var heedsTombstone = false
  /// Whether the write stores the state that the run read.
  var restores = false
  /// Whether a poll with `older_than` selects the new state.
  var startsTimer = false

  var creates: Bool { change == .upsert || change == .insert || change == .insertNew }
}

/// How work reaches a program from outside a workflow.
struct Arrival: Hashable, Sendable {
  enum Certainty: UInt8, Sendable { case never, optional, certain }

  var first = Certainty.never
  var later = Certainty.never
  /// The states of a row in which work arrives.
  var condition: RowAccess?
  /// Whether work arrives only after an instruction has enabled the program.
  var needsEnabling = false
  /// Whether work arrives only between runs and before any fault.
  var needsQuiescence = false
  /// The deleted cells that this work may create again.
  var recreates: UInt8 = 0
  /// The programs that finish before `older_than` has passed, and those that might not.
  var waitsFor: UInt16 = 0
  var mayOvertake: UInt16 = 0
  /// Whether the jobs that follow a row's change normally finish before `older_than` has passed.
  var outwaitsJobs = false
  /// The programs that claim the polled row with a lease, and those of them that outlast it.
  var leaseholders: UInt16 = 0
  var outlastLease: UInt16 = 0
  /// The programs that must have no work left, and those that cannot start afterward.
  var awaits: UInt16 = 0
  var closes: UInt16 = 0
  /// At least one of these programs must have run before the work arrives.
  var comesAfter: UInt16 = 0
  /// Whether another program comes after this one.
  var isRecorded = false
  /// The cells whose rows the work is about.
  var subjects: UInt8 = 0
}
