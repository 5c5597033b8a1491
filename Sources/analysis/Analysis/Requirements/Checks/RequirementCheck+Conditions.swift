import Budgets
import SystemGraph
import SystemModel
import TextFormatting

/// Tests the lag of background work against the outages, pauses and loads that the spec states.
extension RequirementCheck {
  /// Checks whether delays with no enforced bound, such as replication lag, fit within `slack`
  /// seconds. The best possible result is conditional: met, assuming that the delays fit.
  ///
  /// - Parameter outlasting: Whether to count the lag during link outages and process pauses.
  func condition(on lags: [DataAge.Lag], within slack: Double, outlasting: Bool, remedy: String)
    -> Conclusion
  {
    let subjects = English.list(unique(lags.map(\.subject)))
    let fix = English.capitalized(remedy) + "."
    guard slack > 0 else { return .notMet("\(subjects) can lag", fix: fix) }
    let refutations = lags.map { lag in
      (outlasting ? interruption(of: lag, beyond: slack, fix: fix) : nil)
        ?? backlog(of: lag, beyond: slack, fix: fix)
    }
    return worst(refutations) ?? monitored(lags, within: slack)
      ?? .assuming(
        "\(subjects) \(lags.count == 1 ? "lags" : "together lag") by less than \(durationText(slack))",
        usual: assumed[.lagTail], breakEven: slack,
        remedy: lags.allSatisfy { $0.store != nil }
          ? "measure the lag and set `monitored_lag`, or \(remedy)" : remedy
      ).with(caveat: .unenforcedLag)
  }

  /// Compares the lags with `slack` seconds, if each is that of a store with a `monitored_lag`.
  private func monitored(_ lags: [DataAge.Lag], within slack: Double) -> Conclusion? {
    let limits = lags.compactMap { lag in
      lag.store.flatMap(graph.store).flatMap {
        Wait($0.value.monitoredLag, "monitored_lag", of: $0)
      }
    }
    guard !limits.isEmpty, limits.count == lags.count else { return nil }
    let subjects = English.list(unique(lags.map(\.subject)))
    guard limits.seconds <= slack else {
      return .notMet(
        "\(subjects) can lag by \(limits.text)",
        fix: "Bring the lag below \(durationText(slack)), and lower `monitored_lag` to match."
      ).with(ratio: limits.seconds / slack)
    }
    return .metIf(
      "the lag of \(subjects) stays under its monitored \(durationText(limits.seconds))"
    )
    .with(ratio: limits.seconds / slack, caveat: .unenforcedLag)
  }

  /// Checks whether a run time limit, outage or pause keeps a job from refreshing a copy on time.
  func stall(of job: OperationNode, beyond slack: Double) -> Conclusion {
    let overrun = budgets(of: job).first {
      $0.kind == .runTime && $0.bound == .platform && $0.status == .over
    }
    if let overrun { return Conclusion(exceeding: overrun) }
    return interruption(
      of: DataAge.Lag(job), beyond: slack, fix: "Read the source, or relax `staleness`.")
      ?? .satisfied
  }

  /// Checks that a broker retains messages for as long as its consumer needs to drain a burst.
  func expiry(on edge: FlowEdge) -> Conclusion {
    guard case .deliver(let consumer, let taken) = edge, let broker = taken.store,
      let seconds = facts.budgets.drainTimes[consumer.name],
      let kept = broker.limit(.retention)?.best, seconds > kept
    else { return .satisfied }
    return .notMet(
      "\(consumer.label) needs \(durationText(seconds)) for a burst, but \(broker.label) keeps a message for \(durationText(kept))",
      at: consumer, broker,
      fix: "Raise the retention of \(broker.label), or the throughput of \(consumer.label).")
  }

  /// Returns `.notMet` if a stated link outage or process pause lasts longer than `slack` seconds.
  private func interruption(of lag: DataAge.Lag, beyond slack: Double, fix: String) -> Conclusion? {
    if let (ends, seconds) = graph.outage(among: lag.regions), seconds > slack {
      return .notMet(
        "\(lag.subject) lags by up to \(durationText(seconds)) while the link between \(codes(ends) ?? "") is down",
        fix: fix
      ).with(caveat: .outage)
    }
    guard let pause = graph.description.topology?.value.pauses?.value.max?.value.inSeconds,
      pause > slack
    else { return nil }
    return .notMet("\(lag.subject) lags by \(durationText(pause)) in a process pause", fix: fix)
  }

  /// Returns `.notMet` if a worker or replica cannot keep up at the stated load, burst or
  /// bandwidth.
  private func backlog(of lag: DataAge.Lag, beyond slack: Double, fix: String) -> Conclusion? {
    guard let worker = lag.worker.flatMap(graph.operation) else {
      guard lag.regions.count > 1, !facts.budgets.budgets.isEmpty else { return nil }
      return lag.store.flatMap(graph.store)?.writers.flatMap(budgets).first {
        $0.kind == .bandwidth && $0.status == .over
      }.map { Conclusion(exceeding: $0).with(caveat: .overloaded) }
    }
    if var overload = worst(overloads(of: worker)) {
      overload.causes.append(worker.name)
      return overload
    }
    guard let seconds = facts.budgets.drainTimes[worker.name], seconds > slack else { return nil }
    return .notMet(
      "\(worker.label) lags by \(durationText(seconds)) after a burst", at: worker,
      fix: "Raise the throughput of \(worker.label), or \(English.lowercasingFirst(fix))")
  }
}
