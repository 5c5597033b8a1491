import ModelChecking

/// An event in a counterexample, which refers to the model by index and not by name.
struct Occurrence: Sendable {
  enum Kind: Sendable {
    case started, overlapped
    case read, readStale, readCache, recognized
    case lockedRows, acquired, acquiredShared, stamped
    case committed, ignoredOlderVersion, deduplicated, conflicted, fenced
    case called, timedOut, rejected, published, compensated
    /// A poller's cursor had already passed the committed row.
    case skippedByCursor
    case acknowledged, finished, aborted
    case lostResponse, leaseExpired, crashed, resumed, gaveUp
  }

  let kind: Kind
  let program: Int
  let intent: UInt8
  let slot: Int
  /// The instruction that was executed, or that would have been next.
  let position: Int
  let isFault: Bool
  /// The value that a read returned. For other events, this is the run's view of cell 0.
  let value: UInt8
  /// The value on the primary at the time of a read. For other events, this is the value of cell 0.
  let current: UInt8
}

final class OccurrenceLog {
  var occurrences: [Occurrence] = []
}

/// An execution of a model that violates its property.
struct Counterexample: Sendable {
  let occurrences: [Occurrence]
  let faultCount: Int
  let cost: Int
  /// The final value of each cell.
  let cells: [UInt8]
  /// For `convergence`, whether an aggregate has counted a change twice.
  let hasDoubled: Bool
  /// The intent that was lost or left incomplete, for properties that are checked at the end.
  let failedIntent: UInt8?

  func contains(_ kind: Occurrence.Kind) -> Bool { occurrences.contains { $0.kind == kind } }

  /// Replays the actions that the search found.
  init(_ model: Model, actions: [UInt32], cost: Int) {
    let log = OccurrenceLog()
    let machine = Machine(model, log: log)
    let words = UnsafeMutablePointer<UInt64>.allocate(capacity: machine.wordsPerState)
    defer { words.deallocate() }
    words.initialize(repeating: 0, count: machine.wordsPerState)
    machine.initialize(words)
    let state = Machine.bytes(words)
    for action in actions {
      let isEnabled = machine.apply(Action(encoded: action), to: state)
      precondition(isEnabled, "the replay diverged from the search")
    }
    occurrences = log.occurrences
    faultCount = Int(state[Machine.Global.faults])
    self.cost = cost
    hasDoubled = model.copyIsAggregate && state[Machine.Global.isViolated] != 0
    cells = (0..<model.cellCount).map { state[Machine.Global.cells + $0] }
    failedIntent = (0..<machine.jobCount).first { machine.hasFailed(machine.jobs + $0, in: state) }
      .map { machine.jobs[$0].intent }
  }
}
