import Parallel

/// The total number of states that the searches for one spec are allowed to explore.
///
/// Every search first runs with a small limit, which is free and decides most checks. The budget
/// then pays for larger searches of the remaining checks, with limits that grow in rounds.
struct StateBudget: Sendable {
  static let defaultTotal = 2_000_000
  private static let freeLimit = 10_000
  /// The large checks are rerun in full for each fix only if their states total at most this
  /// number.
  private static let repeatedStates = 200_000
  /// The factor by which the state limit grows in each round. At 4, all earlier rounds together
  /// cost at most a third of the last.
  private static let growth = 4
  /// The number of checks that run in parallel. It is fixed so that results do not depend on the
  /// core count.
  private static let batchSize = 2

  /// The maximum number of states in one search.
  let stateLimit: Int

  var firstLimit: Int { min(stateLimit, Self.freeLimit) }

  /// The state limit for a check that did not exist before a fix.
  var limitOfNewCheck: Int { limit(after: limit(after: firstLimit)) }

  func limit(after limit: Int) -> Int { min(stateLimit, limit * Self.growth) }

  /// The state limits for repeating the earlier checks on an edited spec.
  ///
  /// The `targets`, which the edit should fix, get a higher limit than before. So does any other
  /// check that was complete and is small enough to repeat for every fix. The remaining checks have
  /// no entry in the result, and are repeated without concurrent runs.
  func limits(repeating checks: [Check], for targets: Set<Check.ID>) -> [Check.ID: Int] {
    let large = checks.filter { $0.stateLimit > firstLimit }
    let isAffordable = large.reduce(0) { $0 + $1.states } <= Self.repeatedStates
    let repeated = checks.filter {
      targets.contains($0.id) || $0.isComplete && (isAffordable || $0.stateLimit == firstLimit)
    }
    return Dictionary(repeated.map { ($0.id, limit(after: $0.stateLimit)) }, uniquingKeysWith: max)
  }

  /// Runs the incomplete checks again with larger limits, as long as the budget lasts.
  ///
  /// - Parameter run: Runs a check with a limit for one search and an allowance for all of them.
  func deepen(_ checks: [Check], by run: @Sendable (Check, _ limit: Int, _ allowance: Int) -> Check)
    -> [Check]
  {
    var checks = checks
    var limit = firstLimit
    var remaining = max(Self.defaultTotal, 2 * stateLimit)
    while limit < stateLimit {
      let previous = limit
      limit = self.limit(after: limit)
      // Queue violated checks last: their result is known, and more states could only add findings.
      let open = checks.indices.filter {
        !checks[$0].isComplete && checks[$0].stateLimit == previous
      }
      var queue =
        (open.filter { checks[$0].violations.isEmpty }
        + open.filter { !checks[$0].violations.isEmpty })[...]
      while !queue.isEmpty, remaining >= limit {
        let batch = Array(queue.prefix(min(Self.batchSize, remaining / limit)))
        queue = queue.dropFirst(batch.count)
        let current = checks
        let limit = limit
        let allowance = remaining / batch.count
        let results = Chunks.map(batch, smallest: 1) {
          $0.map { run(current[$0], limit, allowance) }
        }.joined()
        for (index, result) in zip(batch, results) {
          remaining -= result.spent
          if result.states >= checks[index].states { checks[index] = result }
        }
      }
    }
    return checks
  }
}
