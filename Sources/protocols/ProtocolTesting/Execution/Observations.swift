import ProtocolModel

/// What one schedule has covered.
struct Observations: Sendable {
  enum Outcome: Int, CaseIterable {
    /// A statement matched rows, a condition held or a call succeeded; or the opposite.
    case yes, no
    case failed, blocked, crashed, lost, applied, late

    init(_ fault: Fault) {
      self = fault == .timeoutAfter ? .applied : fault == .timeoutLate ? .late : .lost
    }
  }

  /// A situation that is worth continuing from if no earlier schedule has had it.
  struct Feature: Sendable {
    let hash: UInt64
    /// The step and outcome at which it arose. It is negative if a stalled run was in progress.
    let point: Int
    /// How many turns its point gets in the search.
    var weight = 1
    /// The number of moves that lead to it.
    var moves = 0
    var faults = 0
  }

  private static let weights = (call: 5, stalled: 2)

  /// The steps with their outcomes, as `point` numbers them.
  private(set) var points: Set<Int> = []
  private(set) var features: [Feature] = []
  private(set) var stalls = 0
  var faults: [Fault] = []
  var unusedFaults: [(run: RunName, fault: Fault)] = []
  var steps = 0

  /// The faults and waits so far, and a hash of that set.
  private var marks: Set<Int> = []
  private var history: UInt64 = 0
  private var placedFeatures = 0

  static func point(_ step: Int, _ outcome: Outcome) -> Int {
    step * Outcome.allCases.count + outcome.rawValue
  }

  /// The faults that count toward the limit. A rejection is an ordinary outcome.
  var faultCount: Int { stalls + faults.count { $0 != .rejected } }

  mutating func add(
    _ step: Step, _ outcome: Outcome, in run: Run, beside others: [Run], isGuiding: Bool
  ) {
    let point = Self.point(step.id, outcome)
    points.insert(point)
    guard isGuiding else { return }
    if outcome.rawValue >= Outcome.crashed.rawValue { mark(point) }
    if run.outcomes.insert(point).inserted { run.path &+= Self.mix(point, 1) }
    // What follows a call cannot be rolled back with it, so that is where faults do the most harm.
    if step.statement != nil, outcome != .crashed { run.followsCall = false }
    if case .call = step.kind, outcome != .crashed { run.followsCall = true }
    let isAtCall = run.followsCall && (outcome == .crashed || step.children.isEmpty)
    features.append(
      Feature(hash: run.path &+ history, point: point, weight: isAtCall ? Self.weights.call : 1))
    let beside = others.filter { $0 !== run }.map {
      Self.mix(point, 3 + ($0.next?.id ?? -1)) &+ ($0.awaitsCommit ? 1 : 0)
    }
    features += beside.map { Feature(hash: $0, point: point) }
    // Runs that have outlived a wait can hold leases that others have taken over.
    let stale = others.filter { $0.startedAt < run.startedAt }
    guard !stale.isEmpty else { return }
    features.append(
      Feature(hash: beside.reduce(1, &+), point: -1 - point, weight: Self.weights.stalled))
  }

  mutating func addWait(_ span: Int, isStall: Bool) {
    if isStall { stalls += 1 }
    // Spans of the same order of magnitude count as one.
    mark(-2 * (span.bitWidth - span.leadingZeroBitCount) - (isStall ? 1 : 2))
  }

  mutating func endMove(count: Int) {
    let faults = faultCount
    for index in placedFeatures..<features.count {
      features[index].moves = count
      features[index].faults = faults
    }
    placedFeatures = features.count
  }

  private mutating func mark(_ mark: Int) {
    if marks.insert(mark).inserted { history &+= Self.mix(mark, 0) }
  }

  /// The finalizer of SplitMix64. Swift's own hashes differ between processes.
  private static func mix(_ first: Int, _ second: Int) -> UInt64 {
    var value = UInt64(truncatingIfNeeded: first &* 1_000_003 &+ second) &+ 0x9E37_79B9_7F4A_7C15
    value = (value ^ (value >> 30)) &* 0xBF58_476D_1CE4_E5B9
    value = (value ^ (value >> 27)) &* 0x94D0_49BB_1331_11EB
    return value ^ (value >> 31)
  }
}
