import Knowledge
import SystemGraph
import SystemModel

/// The `hot-key` budget of a row that is locked, and the `timer-cap` budget.
extension Worksheet {
  /// The plausible time, in seconds, for which a commit holds a row lock.
  static let commitTime = (best: 0.0005, worst: 0.005)
  /// The plausible time, in seconds, for which acquiring a shared lock blocks the row.
  private static let sharedTime = (best: 0.00001, worst: 0.0001)

  /// Returns the budgets for a locked row. Only one transaction at a time holds an exclusive lock, so
  /// the maximum rate is the reciprocal of the lock time.
  func lockedRow(_ key: HotKey, _ scenario: Budget.Scenario) -> [Budget] {
    var runs = Sum()
    var locked = Estimate.zero
    var noun = "write"
    for operation in key.operations {
      let own = model.plan(of: operation).accesses.filter { $0.item === key.item }
      guard
        let access = own.first(where: { $0.isWrite && $0.locksRow })
          ?? own.first(where: { $0.locksRow && !own.contains(where: \.isWrite) || $0.sharesRow }),
        let time = lockTime(of: operation, access, key)
      else { continue }
      if !access.isWrite { noun = "run" }
      let all = model.runs(of: operation, scenario)
      // A run locks the row once, however many of its items belong to that row.
      let share = hits(access, of: operation, key).capped(at: .one)
      let rate = all * share * (1 / model.deployments(of: key.store))
      runs.add(rate, "\(Unit.perSecond.text(all.low))\(times(share)) (\(code(operation.name)))")
      locked += rate * time
    }
    let (demand, terms) = runs.result(.perSecond)
    guard !demand.isZero else {
      return [
        Budget(
          kind: .hotKey, subject: key.item, demand: demand, limit: .unlimited, unit: .perSecond,
          sum: "", fix: "")
      ]
    }
    let longest = locked.high / demand.high
    let time = locked.with(low: demand.low > 0 ? locked.low / demand.low : longest, high: longest)
    let limit = Estimate.one / time
    return [
      Budget(
        kind: .hotKey, subject: key.item, demand: demand, limit: limit, unit: .perSecond,
        bound: .rowLock,
        sum: "\(terms) = \(Unit.perSecond.text(demand.low)) to one row; each \(noun) locks it for "
          + "\(time.isExact ? "" : "at least ")\(Unit.seconds.text(time.low)), so the limit is "
          + Unit.perSecond.text(limit.high),
        fix: sentence([
          key.spreading(locked.low),
          "hold the lock for less than \(Unit.seconds.text(Estimate.quotient(1, demand.low)))",
        ]))
    ]
  }

  /// The mean time for which one run blocks other access to the row.
  private func lockTime(of operation: OperationNode, _ access: RequestPlan.Access, _ key: HotKey)
    -> Estimate?
  {
    func guess(_ range: (best: Double, worst: Double), atLeast worst: Double = 0) -> Estimate {
      Estimate(
        best: range.best, worst: max(range.worst, worst), .seconds,
        "the time that \(code(operation.name)) locks the row", path: operation.path("duration"))
    }
    if access.sharesRow { return guess(Self.sharedTime) }
    let plan = model.plan(of: operation)
    var time = plan.lockTime(key.item, in: key.store)
    // The lock is held until the commit has reached its quorum.
    var trips = commitTrip(of: key.store) ?? 0
    let readsFirst = plan.accesses.contains { $0.item === key.item && $0.locksRow && !$0.isWrite }
    if time.low == 0, key.store.family == .relational {
      time = guess(Self.commitTime, atLeast: time.high)
      trips = max(trips, zoneTrip(of: key.store) ?? 0)
    } else if time.low == 0, !readsFirst || trips <= Self.commitTime.best {
      // Assume no lock time for a non-relational store, which may commit in memory and pipeline
      // blind writes.
      return nil
    }
    // After a locking read, the lock is also held for a round trip to the service.
    if readsFirst, let leader = key.store.nodes.leader, key.store.value.per == nil {
      trips +=
        operation.service?.places.map {
          $0.region == leader.region ? 0 : graph.distances.floor($0, leader)?.inSeconds ?? 0
        }.min() ?? 0
    }
    guard trips > Self.commitTime.best else { return time }
    return time.with(low: max(time.low, trips), high: max(time.high, trips + Self.commitTime.worst))
  }

  /// The least time, in seconds, for which a commit waits for other replicas.
  private func commitTrip(of store: StoreNode) -> Double? {
    guard store.commitsAcrossRegions, let leader = store.nodes.leader else {
      return LatencyFloor(graph: graph).commit(store)?.inSeconds
    }
    let others = store.nodes.voters.map(\.place).filter { $0.region != leader.region }
    return others.compactMap { graph.distances.floor(leader, $0)?.inSeconds }.min()
  }

  /// The expected round trip to the nearest other voter, in seconds, if a commit waits for one.
  private func zoneTrip(of store: StoreNode) -> Double? {
    guard let leader = store.nodes.leader else { return nil }
    // A multi-zone service commits across zones, whichever locations the spec lists.
    if store.provided.has(.spansZones) {
      let zones = ["a", "b"].map { Place("\(leader.region)/\($0)") }
      return graph.distances.expected(zones[0], zones[1]).milliseconds / 1000
    }
    guard Access(store).write.quorum.answers > 1 else { return nil }
    var others = store.nodes.voters.map(\.place)
    if let own = others.firstIndex(of: leader) { others.remove(at: own) }
    return others.map { graph.distances.expected(leader, $0).milliseconds / 1000 }.min()
  }

  /// Compares the declared leases and visibility timeouts with the longest that the product accepts.
  func addTimerCap(of store: StoreNode) {
    var timers: [(time: Estimate?, key: String)] = graph.coordination.filter { $0.store === store }
      .map {
        (Estimate($0.value.lease?.value.timeToLive, "ttl"), "\($0.name).lease")
      }
    for operation in store.messaging {
      timers += operation.consumes.filter { $0.store === store }.map {
        (
          Estimate($0.entry.value.visibilityTimeout, "visibility_timeout"),
          "\(operation.name).consumes.\($0.event).visibility_timeout"
        )
      }
    }
    guard !timers.isEmpty, let cap = model.limit(.longestLock, of: store) else { return }
    add(.timerCap, store) { _ in
      timers.compactMap { time, key in
        // A timer at its cap is valid, so report only timers above it.
        guard let time, time.low > cap.value.high else { return nil }
        return Budget(
          kind: .timerCap, subject: store, demand: time, limit: cap.value, unit: .seconds,
          sum:
            "\(code(key)) is \(Unit.seconds.text(time.low)); the limit is \(described(cap, .seconds))",
          fix: "Set \(code(key)) to at most \(Unit.seconds.text(cap.value.high)).")
      }
    }
  }
}

extension Budget {
  /// The utilization of a locked row with the fastest plausible commit, regardless of replication.
  /// It is `nil` unless this is a row-lock budget whose lock time is assumed.
  package var utilizationWithLocalCommit: Double? {
    bound == .rowLock && !limit.guesses.isEmpty
      ? min(utilization, demand.low * Worksheet.commitTime.best) : nil
  }
}
