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

/// The settings of a model that tracks one row of each entity, such as an order, through its
/// lifecycle. In such a model, new requests keep arriving, and reuse the intent numbers of finished
/// ones.
struct Workflow: Hashable, Sendable {
  /// A set of row states in which some of the checked operation's effects count as done.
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
  /// The checked operation's first test of a row's state. An unhandled message does not count as
  /// lost if it would fail this test anyway.
  var precondition: RowAccess?
  /// The state test that an event fails if it arrives too early.
  var awaited: RowAccess?
  /// For the `no-orphan` check, the states of the owning row (cell 1) that require the owned row
  /// (cell 0) to exist. `ownerTransient` holds the owner's transient states.
  var ownerNeeds: StateSet = []
  var ownerTransient: StateSet = []
  var concurrentRuns: Int
  /// Whether programs can keep triggering each other indefinitely. If so, the model allows a third
  /// concurrent request, which is reserved so that recovery jobs can still start.
  var hasEndlessWork = false
  /// The cells that are read from a lagging replica. The machine stores each one's previous state,
  /// plus 1, as the cell's value.
  var lagging: UInt8 = 0
}

/// How an instruction tests and changes the state of one row.
struct RowAccess: Hashable, Sendable {
  enum Change: UInt8, Sendable {
    case unchanged, update, upsert, insert, delete
    /// An insert with a generated key, which never creates the same row again.
    case insertNew
    /// A delete that only undoes or releases an insert, so the row may be created again.
    case release
  }

  var test = StateSet.any
  /// The checked operation's effects that this access performs unless it is skipped.
  var performs: UInt64 = 0
  /// The checked operation's earlier state changes on this row, as a bit mask of effects. If this
  /// access finds the row in an unexpected state, another operation has overwritten those changes.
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
  var respectsTombstone = false
  /// Whether the write saves the whole row, and so writes back the state that the run read.
  var restores = false
  /// Whether a poll selects the new state once the row is old enough (`older_than`).
  var startsTimer = false

  var creates: Bool { change == .upsert || change == .insert || change == .insertNew }
}

/// How work reaches a program from outside a workflow.
struct Arrival: Hashable, Sendable {
  enum Certainty: UInt8, Sendable { case never, optional, certain }

  var first = Certainty.never
  var later = Certainty.never
  /// The states that a row must be in for work to arrive.
  var condition: RowAccess?
  /// Whether work arrives only after an instruction has enabled the program.
  var needsEnabling = false
  /// Whether work arrives only between runs and before any fault.
  var needsQuiescence = false
  /// The cells (modeled data items) whose row the arriving work is allowed to recreate after a
  /// delete.
  var recreates: UInt8 = 0
  /// The programs that always finish before the row is old enough for this poll (`older_than`).
  /// `mayOvertake` holds the programs that a pause can delay past that age.
  var waitsFor: UInt16 = 0
  var mayOvertake: UInt16 = 0
  /// Whether the jobs that a row's change triggers normally finish before the row is old enough for
  /// this poll.
  var pollsAfterJobs = false
  /// The programs that lease the polled row. `outlastLease` holds the programs that run longer than
  /// their lease.
  var leaseholders: UInt16 = 0
  var outlastLease: UInt16 = 0
  /// The programs that must finish before this work starts. `closes` holds the programs that can no
  /// longer start after this work has.
  var awaits: UInt16 = 0
  var closes: UInt16 = 0
  /// At least one of these programs must have run before the work arrives.
  var comesAfter: UInt16 = 0
  /// Whether to record that this program has run, because another lists it in `comesAfter`.
  var isRecorded = false
  /// The cells (modeled data items) whose row the arriving work refers to. A run that inserts a
  /// second row in one of them concerns another entity, so it does not cause this work to arrive.
  var subjects: UInt8 = 0
}
