extension PlacementProblem {
  /// Returns the best sites for `count` voters, with one voter per site, and the best leader among
  /// them.
  ///
  /// The search is exhaustive for up to 12 candidates or up to `exhaustiveLimit` combinations.
  /// Otherwise, it builds a set greedily and swaps sites as long as that improves the placement,
  /// and `isOptimal` is false.
  ///
  /// - Parameters:
  ///   - candidates: The sites that may host a voter. Duplicates are ignored.
  ///   - domains: The failure domain of each site, by index. Each domain gets at most `perDomain`
  ///     voters.
  /// - Returns: `nil` if no placement both satisfies the `perDomain` limit and reaches all clients.
  package func bestPlacement(
    count: Int, candidates: [Int], domains: [Int]? = nil, perDomain: Int = .max,
    exhaustiveLimit: Int = 20_000
  ) -> Placement? {
    let candidates = Array(Set(candidates)).filter((0..<roundTrips.count).contains).sorted()
    guard count > 0, count <= candidates.count else { return nil }
    func allowed(_ voters: [Int]) -> Bool {
      guard let domains, perDomain < voters.count else { return true }
      func domain(_ voter: Int) -> Int? { domains.indices.contains(voter) ? domains[voter] : nil }
      return voters.allSatisfy { voter in
        guard let own = domain(voter) else { return true }
        return voters.count { domain($0) == own } <= perDomain
      }
    }
    let choices = Combinations.count(of: candidates.count, taking: count)
    if candidates.count <= 12 || choices <= exhaustiveLimit {
      var best: Placement?
      Combinations.forEach(of: candidates, taking: count) { voters in
        guard allowed(voters), let found = bestLeader(voters: voters) else { return }
        best = best.flatMap { Self.better([$0, found]) } ?? found
      }
      return best
    }
    return localSearch(count: count, candidates: candidates, allowed: allowed)
  }

  private func localSearch(
    count: Int, candidates: [Int], allowed: ([Int]) -> Bool
  ) -> Placement? {
    var best: Placement?
    for start in starts(among: candidates, count: count) {
      var voters = [start]
      while voters.count < count {
        let next = candidates.filter { !voters.contains($0) && allowed(voters + [$0]) }
          .compactMap { bestLeader(voters: voters + [$0]) }
        guard let grown = Self.better(next) else { break }
        voters = grown.voters
      }
      guard voters.count == count, var current = bestLeader(voters: voters) else { continue }
      while let better = bestExchange(current, candidates, allowed),
        better.meanMilliseconds < current.meanMilliseconds
      {
        current = better
      }
      best = best.flatMap { Self.better([$0, current]) } ?? current
    }
    best?.isOptimal = false
    return best
  }

  /// The maximum number of round trips that a search may examine.
  private static let stepLimit = 5_000_000

  /// Returns the starting points of the local search, which are the candidates nearest to the
  /// clients. The step limit determines how many are returned. The result is empty if a single
  /// starting point would exceed that limit.
  private func starts(among candidates: [Int], count: Int) -> [Int] {
    let steps = candidates.count * count * count * (count + clients.count)
    let latencies = candidates.map { candidate in
      clients.reduce(0) { $0 + $1.weight * (roundTrips.milliseconds($1.place, candidate) ?? 1e15) }
    }
    return candidates.indices.sorted { latencies[$0] < latencies[$1] }.prefix(
      min(24, Self.stepLimit / steps)
    )
    .sorted().map { candidates[$0] }
  }

  private func bestExchange(
    _ current: Placement, _ candidates: [Int], _ allowed: ([Int]) -> Bool
  ) -> Placement? {
    var found: [Placement] = []
    for index in current.voters.indices {
      for candidate in candidates where !current.voters.contains(candidate) {
        var voters = current.voters
        voters[index] = candidate
        if allowed(voters), let placement = bestLeader(voters: voters) { found.append(placement) }
      }
    }
    return Self.better(found)
  }
}
