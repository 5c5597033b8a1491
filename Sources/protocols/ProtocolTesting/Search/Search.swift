import ProtocolModel
import Quantities

/// Runs random schedules in rounds, and lets what one round has covered guide the next.
///
/// A batch starts from truncated tables and runs on one server, and results merge in the order of the
/// batches. The outcome therefore does not depend on the number of cores.
struct Search: Sendable {
  /// A schedule that has broken a property.
  struct Failure: Sendable {
    let violation: Violation
    let records: [Execution.Record]
    let trace: [TraceEvent]
  }

  /// When a search ends.
  struct Budget: Sendable {
    let schedules: Int
    let steps: Int
  }

  private struct Plan: Sendable {
    let seed: UInt64
    let prefix: ArraySlice<Move>
  }

  private struct Outcome: Sendable {
    let observations: Observations
    let moves: [Move]
    let witnessed: [String]
    let failure: Failure?
  }

  private static let batchSize = 24
  /// The batches of the first round and of the largest. Early rounds are small, so that guidance starts soon.
  private static let batches = (first: 2, most: 16)

  private let faults: Int
  private var random: SeededGenerator
  private var corpus = Corpus()
  var coverage = TestCoverage()

  init(seed: UInt64, faults: Int) {
    self.faults = faults
    random = SeededGenerator(seed: seed)
  }

  mutating func run(on pool: ServerPool, within budget: Budget, progress: (Double) -> Void) throws
    -> Failure?
  {
    var schedules = 0
    var steps = 0
    var round = 0
    while schedules < budget.schedules, steps < budget.steps {
      let size = min(Self.batches.first + 2 * round, Self.batches.most) * Self.batchSize
      let plans = (0..<min(size, budget.schedules - schedules)).map { _ in
        Plan(seed: random.next(), prefix: corpus.takePrefix(&random))
      }
      let batches = stride(from: 0, to: plans.count, by: Self.batchSize).map {
        plans[$0...].prefix(Self.batchSize)
      }
      let results = try pool.map(batches, until: { $0.last?.failure != nil }) {
        [faults, known = coverage.witnessed] batch, sandbox in
        try Self.run(batch, on: sandbox, faults: faults, witnessed: known)
      }
      for outcome in results.joined() {
        schedules += 1
        steps += outcome.observations.steps
        coverage.schedules += 1
        coverage.add(outcome.observations, witnessed: outcome.witnessed)
        if let failure = outcome.failure { return failure }
        corpus.add(outcome.observations.features, of: outcome.moves)
      }
      round += 1
      progress(
        max(Double(schedules) / Double(budget.schedules), Double(steps) / Double(budget.steps)))
    }
    return nil
  }

  private static func run(
    _ batch: ArraySlice<Plan>, on sandbox: Sandbox, faults: Int, witnessed: Set<String>
  ) throws -> [Outcome] {
    var outcomes: [Outcome] = []
    var witnessed = witnessed
    for plan in batch {
      let execution = Execution(on: sandbox)
      let violation = try execution.play(truncates: outcomes.isEmpty) {
        execution.isRepeating = true
        for move in plan.prefix { try execution.perform(move) }
        execution.isRepeating = false
        try RandomScheduler(execution, seed: plan.seed, faults: faults).play()
      }
      let found = try sandbox.witnesses(except: witnessed)
      witnessed.formUnion(found)
      let failure = violation.map {
        Failure(violation: $0, records: execution.records, trace: execution.trace)
      }
      outcomes.append(
        Outcome(
          observations: execution.observations, moves: execution.records.map(\.move),
          witnessed: found, failure: failure))
      if failure != nil { break }
    }
    return outcomes
  }
}

extension Sandbox {
  /// The names under `sometimes` whose queries return a row now.
  func witnesses(except known: Set<String>) throws -> [String] {
    try file.sometimes.filter {
      try !known.contains($0.name) && rows(of: $0.query)?.rows.isEmpty == false
    }.map(\.name)
  }
}
