import ProtocolModel

/// Finds a schedule with fewer faults, steps and switches that breaks the same property.
struct Shrinker {
  /// The steps that all attempts together can take.
  private static let stepLimit = 40_000

  private let sandbox: Sandbox
  private(set) var best: Search.Failure
  private var bestCost = (Int.max, 0, 0)
  private var steps = 0

  private var moves: [Move] { best.records.map(\.move) }

  init(_ failure: Search.Failure, on sandbox: Sandbox) {
    self.sandbox = sandbox
    best = failure
  }

  mutating func run() throws {
    // A violation that depends on the physical order of rows may not recur.
    guard try attempt(moves) else { return }
    var previous: (Int, Int, Int)
    repeat {
      previous = bestCost
      try removeRuns()
      try removeOverlaps()
      try removeMoves()
      try joinTurns()
    } while bestCost < previous
  }

  private mutating func attempt(_ moves: [Move]) throws -> Bool {
    guard steps < Self.stepLimit else { return false }
    // Truncation is slow, so only a promising candidate is repeated with it.
    guard try improvement(moves, truncates: false) != nil || bestCost.0 == .max,
      let better = try improvement(moves, truncates: true)
    else { return false }
    (best, bestCost) = better
    return true
  }

  private mutating func improvement(_ moves: [Move], truncates: Bool) throws -> (
    Search.Failure, (Int, Int, Int)
  )? {
    let execution = Execution(on: sandbox)
    let violation = try execution.play(truncates: truncates) {
      for move in moves { try execution.perform(move) }
    }
    steps += execution.observations.steps + 10
    guard let violation, violation.name == best.violation.name else { return nil }
    let runs = execution.trace.map(\.run)
    let switches = zip(runs, runs.dropFirst()).count { $0 != $1 }
    let cost = (
      execution.observations.faultCount, execution.trace.count + switches,
      execution.records.count { $0.move.run == nil }
    )
    return cost < bestCost
      ? (.init(violation: violation, records: execution.records, trace: execution.trace), cost)
      : nil
  }

  private mutating func removeRuns() throws {
    var index = moves.count
    while index > 0 {
      index = min(index, moves.count) - 1
      guard index >= 0, case .start(let name, _) = moves[index] else { continue }
      _ = try attempt(moves.filter { $0.run != name })
    }
  }

  /// Runs each overlapping statement as an ordinary one.
  private mutating func removeOverlaps() throws {
    for index in moves.indices.reversed() where index < moves.count {
      guard case .overlap(let run) = moves[index] else { continue }
      var candidate = moves
      candidate[index] = .run(run, .steps(1))
      _ = try attempt(candidate)
    }
  }

  /// Removes each fault and wait, and each turn of a run.
  private mutating func removeMoves() throws {
    var index = 0
    while index < moves.count {
      let turn = turn(from: index)
      var candidate = moves
      candidate.removeSubrange(turn)
      if try !attempt(candidate) { index = turn.upperBound }
    }
  }

  /// Moves a turn next to the same run's previous one, or the previous one next to it.
  private mutating func joinTurns() throws {
    var index = 0
    while index < moves.count {
      let all = moves
      let turn = turn(from: index)
      index = turn.upperBound
      guard let run = all[turn.lowerBound].run,
        let next = all[index...].firstIndex(where: { $0.run == run }), next > index
      else { continue }
      let later = self.turn(from: next)
      let before = all[..<turn.lowerBound]
      let between = all[index..<next]
      let after = all[later.upperBound...]
      let joined = Array(all[turn] + all[later])
      if try attempt(before + joined + between + after)
        || attempt(before + between + joined + after)
      {
        index = turn.lowerBound
      }
    }
  }

  /// The consecutive steps of one run, or else a single move.
  private func turn(from start: Int) -> Range<Int> {
    let all = moves
    guard all[start].isProgress else { return start..<(start + 1) }
    return
      start..<(all[(start + 1)...].firstIndex { !$0.isProgress || $0.run != all[start].run }
      ?? all.count)
  }
}

extension Move {
  fileprivate var run: RunName? {
    switch self {
    case .start(let name, _), .run(let name, _), .overlap(let name), .fault(let name, _),
      .arrive(let name):
      name
    case .wait, .expect: nil
    }
  }

  fileprivate var isProgress: Bool {
    switch self {
    case .start, .run: true
    default: false
    }
  }
}
