import Analysis
import Benchmarks
import Simulation
import SystemGraph
import SystemModel
import TextFormatting

/// The comparisons in which a process pause is mistaken for a crash.
extension ComparisonPlanner {
  /// Compares a lease without fencing and with it.
  func fencing(of name: String, isFix: Bool = false) -> PlannedComparison? {
    guard let lock = inputs.coordination(name), lock.term.assumption == nil,
      isFix ? !lock.isFenced : keeps(.fencing, of: name),
      let plain = ProtocolOption(
        builder, RunTarget(.coordination(name), .lease), isSpecified: !lock.isFenced),
      let fenced = ProtocolOption(
        builder, RunTarget(.coordination(name), .fencedLease), isSpecified: lock.isFenced)
    else { return nil }
    // Skip a lease that has no stated renewal and can expire during the work. The simulated holder
    // always renews, so it cannot show that failure.
    let durations = graph.operations.map(\.value).filter { $0.holds?.value == name }
      .compactMap { $0.duration?.value.longest?.inMilliseconds }
    guard lock.renewal.assumption == nil || durations.allSatisfy({ $0 < lock.term.milliseconds })
    else { return nil }
    let options = [
      plain.titled("Without fencing"), fenced.titled("The resource rejects a stale holder"),
    ]
    let preference: Preference =
      isFix ? .fix : lock.isFenced ? .kept(for: nil) : .sufficient(for: nil)
    let renewals = Int(min(1e9, lock.term.milliseconds / max(0.5, lock.renewal.milliseconds)))
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: 40_000 + 500 * renewals
    ) {
      let results = options.map { PauseTrial(seeded($0.built)).lease() }
      let columns = [
        Column(
          "Pause needed for a stale write",
          results.map {
            .init(id: "harmful_pause", milliseconds: $0.harmfulPause, otherwise: "impossible")
          }),
        Column(
          "Takeover after a crash", results.map { .init(id: "reaction", milliseconds: $0.reaction) }
        ),
        Column("Messages per write", steady([.messages], of: options)[0]),
      ]
      let pauses = columns[0].figures
      var tradeOff = TradeOff(option: "fencing")
      if pauses[0].value.isFinite, pauses[1].value.isInfinite {
        tradeOff.benefits.append(
          "prevent the stale write that a pause of \(pauses[0].amount) can cause")
      }
      tradeOff.weigh(columns[1].figures, "the takeover time")
      tradeOff.weigh(columns[2].figures, "the messages")
      let longer =
        inputs.pause.milliseconds > lock.term.milliseconds
        ? [] : [ParameterChange(.pause, Int(min(9e8, 2 * lock.term.milliseconds + 1)))]
      return Comparison(
        topic: .fencing, subject: name,
        title: "The holder of \(marked(name)) pauses during a write",
        setup:
          "Simulated with a lease of \(BuiltRun.text(lock.term.milliseconds)), renewed every \(MetricValue.time(lock.renewal.milliseconds))\(lock.renewal.assumption == nil ? "" : " (assumed)").",
        heading: "Lease", columns: columns.map(\.title),
        rows: rows(options, preference, columns, faults: []),
        conclusion: tradeOff.conclusion(preference) + statedPause, parameters: options.parameters,
        replay: (CounterexampleID(scenario: "lease-pause", subject: name, seed: seed), longer))
    }
  }

  /// Compares a failure detector's interval and timeout before and after a fix.
  func changedDetector(_ name: String, in fixed: RunBuilder) -> PlannedComparison? {
    guard let today = heartbeats(name, builder, isSpecified: true),
      let chosen = heartbeats(name, fixed), today.title != chosen.title
    else { return nil }
    return detectors(name, [today, chosen], .fix)
  }

  func keptDetector(_ name: String) -> PlannedComparison? {
    guard keeps(.detection, of: name) else { return nil }
    guard let today = heartbeats(name, builder, isSpecified: true) else { return membership(name) }
    return detectors(name, [today], .sufficient(for: nil))
  }

  /// Returns a comparison option that simulates a heartbeat or health-check detector. Other
  /// detectors yield `nil`, because their timing depends on product internals that the spec does
  /// not state.
  private func heartbeats(_ name: String, _ builder: RunBuilder, isSpecified: Bool = false)
    -> ProtocolOption?
  {
    guard let detector = builder.inputs.detection(name),
      [.heartbeat, .healthCheck].contains(detector.method), detector.interval.assumption == nil
    else { return nil }
    let limit =
      detector.timeoutMilliseconds.map { "timeout \(BuiltRun.text($0))" }
      ?? "\(detector.missed) missed"
    return ProtocolOption(builder, RunTarget(.detection(name)), isSpecified: isSpecified)?.titled(
      "Every \(BuiltRun.text(detector.interval.milliseconds)), \(limit)")
  }

  private func detectors(_ name: String, _ given: [ProtocolOption], _ preference: Preference)
    -> PlannedComparison?
  {
    // Compare a φ accrual detector only with heartbeats. Do not suggest it for monitoring a store,
    // because the store's failover manager has a built-in detector.
    let hasChoice =
      runsAll && inputs.detection(name)?.watched.flatMap(inputs.store) == nil
      && inputs.detection(name)?.method == .heartbeat
    guard hasChoice || given.count > 1 else { return nil }
    let intervals = given.map { min($0.built.run.settings.missed, 1_000_000) + 15 }.reduce(0, +)
    return PlannedComparison(
      subject: name, preference: preference, estimatedEvents: 2_000 * intervals
    ) {
      let delay = given[0].built.run.settings.interval / 2
      let trial = SuspicionTrial(delay: delay, seed: seed)
      var options = given
      if hasChoice {
        var phi = given[preference.chosen].titled("φ accrual, tuned equally")
        (phi.isSpecified, phi.built.run.kind) = (false, .phiAccrual)
        phi.built.run.settings = trial.accrual(equalTo: phi.built.run.settings)
        options.append(phi)
      }
      let results = options.map { trial.run($0.kind, $0.built.run.settings) }
      let columns = [
        Column(
          "Pause taken for a crash",
          results.map { .init(id: "harmful_pause", milliseconds: $0.harmfulPause) }),
        Column(
          "Crash detected after", results.map { .init(id: "reaction", milliseconds: $0.detection) }),
        Column(
          "Hourly false suspicions on such a link",
          results.map { .init(id: "false_suspicions_per_hour", $0.falseSuspicions) }),
      ]
      var tradeOff = TradeOff(option: given.count > 1 ? "the fix" : "φ accrual")
      tradeOff.weigh(columns[0].figures, "the tolerated pause", moreIsBetter: true)
      tradeOff.weigh(harm: columns[2].figures, "false suspicions per hour")
      let limit = recoveryMilliseconds(watchedBy: name).map {
        " (\(marked("recovery_time")): \(BuiltRun.text($0)))"
      }
      tradeOff.weigh(columns[1].figures, "the detection time", remark: limit ?? "")
      // Run no fault trials for the tuned φ accrual detector, because no command could reproduce
      // their results.
      let all =
        rows(given, preference, columns, faults: [.leaderPause, .leaderCrash])
        + rows(options, preference, columns, faults: []).dropFirst(given.count)
      return Comparison(
        topic: .detection, subject: name,
        title: "A node that \(marked(name)) watches pauses or crashes",
        setup:
          Self.congestion(delay: delay),
        heading: "Heartbeats", columns: columns.map(\.title), rows: all,
        conclusion: tradeOff.conclusion(preference) + statedPause,
        parameters: options[preference.chosen].built.parameters)
    }
  }

  /// Returns a sentence that describes the congested network on which detectors are compared.
  static func congestion(delay: Int64) -> String {
    "An assumed \(MetricValue.percent(SuspicionTrial.congestedShare)) of links lose \(MetricValue.percent(SuspicionTrial.loss)) of messages, and delay the rest by \(MetricValue.time(Double(delay) / 1e6)) on average."
  }

  var statedPause: String {
    inputs.pause.assumption == nil
      ? " The spec reports pauses of up to \(BuiltRun.text(inputs.pause.milliseconds))." : ""
  }

  /// Returns the tightest `recovery_time` among the operations that use the component that a
  /// detector monitors.
  private func recoveryMilliseconds(watchedBy name: String) -> Double? {
    guard let watched = inputs.detection(name)?.watched else { return nil }
    return inputs.operations.filter {
      $0.stores.contains(watched) || graph.operation($0.name)?.service?.name == watched
    }.compactMap(\.recoveryMilliseconds).min()
  }
}
