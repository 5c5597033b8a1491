import ReferenceAlgorithms
import Benchmarks
import Knowledge

import TextFormatting

/// The benchmarks in which a slow process is mistaken for a dead one.
extension Experiment {
  // MARK: Fencing

  func pausedHolder(_ runs: [BuiltRun]) -> Comparison {
    let contenders = runs.map { built -> Contender<BuiltRun> in
      built.run.kind == .lease
        ? .init(
          built, "Without fencing", "a lease alone", winsIf: "a second holder only wastes work",
          weakness: "stale_writes")
        : .init(built, "With a fencing token", "a fencing token", winsIf: "a stale write does harm")
    }
    let results = runs.map { PauseTrial(seeded($0)).lease() }
    let (term, renewal) = (runs[0].run.settings.term, runs[0].run.settings.renewal)
    func text(_ time: Nanoseconds) -> String { Self.text(Double(time) / 1e9) }
    var pauses = Column(
      "harmful_pause", "Shortest harmful pause", "the harmful pause",
      times: results.map(\.harmfulPause),
      otherwise: "none")
    pauses.moreIsBetter = true
    return table(
      .fencing, contenders,
      title: "The holder\(naming("of")) pauses for \(text(2 * term)) with writes in flight",
      setup:
        "Its lease of \(text(term)) is renewed every \(text(renewal)), and a successor writes meanwhile.",
      heading: "Lease",
      columns: [
        Column(
          "stale_writes", "Stale writes accepted", "stale writes", shares: results.map(\.stale)),
        pauses,
        Column("reaction", "Takeover after", "the takeover time", times: results.map(\.reaction)),
      ], lesson: "Without a token, a former holder overwrites its successor's work.",
      timelines: zip(runs, results).map { built, result in
        var timeline = trial(built).outage(
          .leaderPause, lasting: 2 * term, recovery: 2 * term, lost: SampleMean(0)
        ).timeline
        let end = timeline.fault.upperBound
        if result.stale.value > 0 { timeline.lostSpan = end...end + timeline.interval }
        return timeline
      })
  }

  func pausedHolder(_ options: [BenchmarkOption]) -> Comparison {
    let term = value(.lease, else: 15, in: 0.1...86_400)
    return pausedHolder(
      options.map { option in
        var built = run(
          option == .fenced ? .fencedLease : .lease, on: Self.spread(4), clients: [Zone(zone: 2)])
        built.run.settings.term = Self.time(term)
        built.run.settings.renewal = Self.time(
          value(.renewal, else: term / 3, in: term / 20...term / 2))
        return built
      })
  }

  // MARK: Detectors

  /// Heartbeats on which a detector is tuned to have the same detection time.
  func accrual(equalTo heartbeats: BuiltRun) -> Contender<BuiltRun> {
    var built = heartbeats
    built.run.kind = .phiAccrual
    built.run.settings = suspicionTrial(heartbeats).accrual(equalTo: heartbeats.run.settings)
    return .init(built, "Phi accrual, as fast", "phi accrual", winsIf: "links differ")
  }

  private func suspicionTrial(_ built: BuiltRun) -> SuspicionTrial {
    SuspicionTrial(delay: built.run.settings.interval / 2, seed: seed)
  }

  private static func congestion(of built: BuiltRun) -> String {
    let (links, messages) = (
      MetricValue.percent(SuspicionTrial.congestedShare), MetricValue.percent(SuspicionTrial.loss)
    )
    return
      "An assumed \(links) of links lose \(messages) of messages, and delay the rest by \(text(Double(built.run.settings.interval) / 2e9)) on average."
  }

  func congestion(_ contenders: [Contender<BuiltRun>]) -> Comparison {
    let trial = suspicionTrial(contenders[0].model)
    let results = contenders.map { trial.run($0.model.run.kind, $0.model.run.settings) }
    var pauses = Column(
      "harmful_pause", "Pause taken for a crash", "the tolerated pause",
      times: results.map(\.harmfulPause))
    pauses.moreIsBetter = true
    return table(
      .detection, contenders, title: "Congestion delays the heartbeats\(naming("of"))",
      setup: Self.congestion(of: contenders[0].model), heading: "Detector",
      columns: [
        Column(
          "False suspicions per hour on such a link", "false suspicions",
          results.map { .init(id: "false_suspicions_per_hour", $0.falseSuspicions) }),
        Column(
          "reaction", "Crash detected after", "the detection time", times: results.map(\.detection)),
        pauses,
      ],
      lesson:
        "A longer timeout errs less and detects later; phi accrual lengthens it only on the slow links."
    )
  }

  func congestion(_ options: [BenchmarkOption]) -> Comparison {
    let interval = value(.interval, else: 1, in: 0.001...86_400)
    func heartbeats(missed: Int) -> Contender<BuiltRun> {
      var built = run(.heartbeat, on: Self.spread(3))
      (built.run.settings.interval, built.run.settings.missed) = (Self.time(interval), missed)
      let timeout = Self.text(Double(missed) * interval)
      return .init(
        built, "Every \(Self.text(interval)), timeout \(timeout)", "a timeout of \(timeout)",
        winsIf: missed == 2 ? "a wrong verdict is cheap" : "the detection time must be known",
        weakness: "false_suspicions_per_hour")
    }
    let usual = heartbeats(
      missed: Int(
        (value(.timeout, else: 3 * interval, in: 3 * interval...1e6 * interval) / interval)
          .rounded()))
    return congestion(
      options.map {
        $0 == .shortTimeout
          ? heartbeats(missed: 2) : $0 == .phiAccrual ? accrual(equalTo: usual.model) : usual
      })
  }

  /// The largest group to simulate. All-to-all heartbeats make larger groups too slow.
  static let simulatedMembers = 12

  /// Compares all-to-all heartbeats with a gossip protocol, at equal detection time.
  func memberCrash(gossip: BuiltRun, members: Int) -> Comparison {
    let (interval, simulated) = (gossip.run.settings.interval, gossip.sites.count)
    let gossiped = MembershipTrial(seeded(gossip), delay: interval / 2, within: gossip.recovery)
    var all = gossip
    all.run.kind = .heartbeat
    // Add 0.5 because, on average, a crash occurs half an interval after a heartbeat.
    all.run.settings.missed = max(
      1, Int((gossiped.detection.value * 1e6 / Double(interval) + 0.5).rounded()))
    // Four members are enough for all-to-all heartbeats, because each detects failures independently.
    var few = seeded(all)
    few.deployment.nodes = Array(few.deployment.nodes.prefix(4))
    let trials = [MembershipTrial(few, delay: interval / 2, within: gossip.recovery), gossiped]
    // Heartbeat traffic per member grows with the group. Gossip probes only one member at a time.
    let growth = [Double(members - 1) / Double(few.deployment.nodes.count - 1), 1]
    let messages = zip([few, seeded(gossip)], growth).map {
      SampleMean(($0.costs()?.messages ?? 0) * $1)
    }
    let name = gossip.run.kind == .swim ? "SWIM" : "Gossip"
    return table(
      .detection,
      [
        .init(
          all, "All-to-all heartbeats", "heartbeats", winsIf: "the group is small",
          weakness: "messages_at_scale"),
        .init(gossip, name, "gossip", winsIf: "the group is large"),
      ], title: "One of \(BenchmarkNumber.grouped(members)) members\(naming("of")) crashes",
      setup: (members > simulated
        ? "Messages are scaled from \(simulated) members, and gossip takes longer in a larger group. "
        : "")
        + Self.congestion(of: gossip), heading: "Detector",
      columns: [
        Column(
          "Messages per member per second", "each member's messages",
          messages.map { .init(id: "messages_at_scale", $0) }),
        Column(
          "reaction", "Crash detected after", "the detection time", times: trials.map(\.detection)),
        Column(
          "falsely_suspected", "Healthy peers suspected", "false suspicions",
          shares: trials.map(\.falseSuspicions)),
      ], lesson: "At the same detection time, only gossip keeps each member's traffic constant.")
  }

  func memberCrash(_ options: [BenchmarkOption]) -> Comparison {
    let (members, interval) = (
      count(.members, else: 100, in: 3...1_000_000_000),
      value(.interval, else: 1, in: 0.01...86_400)
    )
    var built = run(.swim, on: Self.spread(min(members, Self.simulatedMembers)))
    built.run.settings.interval = Self.time(interval)
    built.run.settings.gossipTimeout = Self.time(
      value(.timeout, else: 10 * interval, in: interval...200 * interval))
    built.load()
    return memberCrash(gossip: built, members: members)
  }
}
