/// The next event that can happen to a run.
enum Move: UInt8, Sendable {
  case start, advance
  /// A read is served by the cache, or by a replica that is one or two writes behind.
  case hitCache, lagByOne, lagByTwo
  case timeOut, fail, loseResponse, overlap, expireLease
  case crash, crashAndRedeliver, crashAndResume, crashAndGiveUp
  case refreshCopy

  /// The cost of the move as a fault, which is higher for rarer faults. The search prefers traces
  /// with a low total cost.
  var cost: Int {
    switch self {
    case .timeOut, .fail, .loseResponse: 1
    case .expireLease, .crashAndGiveUp: 3
    default: 2
    }
  }

  var faultCount: Int { self == .crashAndGiveUp ? 2 : 1 }

  /// The kind of fault, as a raw value of `Faults`. The value is 0 for crashes and normal steps.
  var hazard: UInt8 {
    switch self {
    case .timeOut, .fail: Faults.failedStep.rawValue
    case .loseResponse: Faults.lostResponse.rawValue
    case .overlap: Faults.overlap.rawValue
    case .expireLease: Faults.leaseExpiry.rawValue
    default: 0
    }
  }
}

/// A transition of the machine.
struct Action {
  let job: Int
  let slot: Int
  let move: Move
  let isFault: Bool

  var encoded: UInt32 {
    UInt32(truncatingIfNeeded: job << 10 | slot << 9 | (isFault ? 256 : 0) | Int(move.rawValue))
  }
}

extension Action {
  init(encoded: UInt32) {
    guard let move = Move(rawValue: UInt8(truncatingIfNeeded: encoded)) else {
      preconditionFailure("\(encoded) is not an action")
    }
    self.init(
      job: Int(encoded >> 10), slot: Int(encoded >> 9 & 1), move: move,
      isFault: encoded & 256 != 0)
  }
}
