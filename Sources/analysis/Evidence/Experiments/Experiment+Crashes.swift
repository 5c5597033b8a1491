import Benchmarks
import Knowledge

/// Operations with several effects, whose process crashes between them.
extension Experiment {
  /// The assumed time until a crashed process, or its replacement, runs again, in seconds.
  private static let downtime = 5.0

  private func interruption(of built: BuiltRun) -> FaultTrial.InterruptedWork {
    trial(built).interruptedWork(downtime: Self.time(Self.downtime))
  }

  /// A column of what one crash does to the requests in flight.
  ///
  /// - Parameter counts: The affected requests at 1,000 a second.
  private func column(
    _ id: String, _ title: String, _ noun: String, _ counts: [SampleMean],
    of works: [FaultTrial.InterruptedWork]
  ) -> Column {
    let shares = zip(counts, works).map {
      $0.scaled(by: 1e9 / Self.thousand / Double(max(1, $1.latency)))
    }
    return Column(
      id, title, noun, shares: shares,
      frequency: frequency(counts[0].value / Self.thousand, per: "crash", "crashes"))
  }

  /// The counts at the contenders' own rate, for the JSON report.
  private func detail(_ id: String, _ counts: [SampleMean], of built: BuiltRun) -> Column {
    Column(detail: id, counts.map { $0.scaled(by: (self[.rate] ?? built.rate) / Self.thousand) })
  }

  // MARK: Dual write against outbox

  func publisherCrash(_ runs: [BuiltRun], remark: String = "") -> Comparison {
    let contenders = runs.map { built -> Contender<BuiltRun> in
      built.run.kind == .dualWrite
        ? .init(
          built, "Dual write", "a dual write", winsIf: "an event may be lost", weakness: "lost")
        : .init(built, "Outbox", "an outbox", winsIf: "every commit needs its event")
    }
    let (works, timings) = (runs.map(interruption), runs.map { PublicationTrial(seeded($0)) })
    let (lost, repeats) = (works.map(\.abandoned), timings.map(\.duplicateWindow))
    let polling = Self.text(Double(runs[0].run.settings.pollingInterval) / 1e9)
    return table(
      .publication, contenders,
      title: "A service crashes with 1,000 requests\(naming("of")) in flight",
      setup:
        "Each commits a row and publishes an event. A relay is assumed to poll every \(polling).\(remark)",
      heading: "Publishing",
      columns: [
        column("lost", "Events lost", "lost events", lost, of: works),
        column("duplicates", "Events sent twice", "duplicates", repeats, of: works),
        Column("publication_delay", "Publication delay", "the delay", times: timings.map(\.delay)),
      ], lesson: "An outbox turns lost events into duplicates, which consumers must drop.",
      details: [
        detail("lost_per_fault", lost, of: runs[0]),
        detail("duplicates_per_fault", repeats, of: runs[0]),
      ])
  }

  func publisherCrash(_ options: [BenchmarkOption]) -> Comparison {
    publisherCrash(options.map { run($0 == .outbox ? .outbox : .dualWrite, on: Self.spread(3)) })
  }

  // MARK: Two-phase commit against saga

  /// - Parameter whole: The same runs with the time of their external calls, if `contenders` omit it.
  func coordinatorCrash(
    _ contenders: [Contender<BuiltRun>], whole: [BuiltRun]? = nil, clients region: String,
    remark: String
  ) -> Comparison {
    let runs = contenders.map(\.model)
    let works = zip(runs, whole ?? runs).map { built, whole in
      let work = interruption(of: whole)
      // The moment between two steps can be too short to hit beside a slow call, so omit the call.
      return built.run.kind == .stepAfterStep && work.abandoned.value == 0
        ? interruption(of: built) : work
    }
    let locks = runs.map { $0.run.kind == .twoPhaseCommit }
    func stuck(holdingLocks: Bool) -> [SampleMean] {
      zip(works, locks).map { $1 == holdingLocks ? $0.stuck : SampleMean(0) }
    }
    let abandoned = works.map(\.abandoned)
    let isolation = [
      column("blocked", "Blocked, holding locks", "blocking", stuck(holdingLocks: true), of: works),
      column(
        "exposed", "Half done until the restart", "visible partial results",
        stuck(holdingLocks: false),
        of: works),
    ]
    let durations = works.map {
      $0.abandoned.value > 0 ? nil : SampleMean(Double($0.duration) / 1e6)
    }
    return table(
      .transaction, contenders,
      title: "The coordinator crashes with 1,000 requests\(naming("of")) in flight",
      setup: "It restarts after an assumed \(Self.text(Self.downtime)). \(remark)",
      heading: "Coordination",
      columns: [column("abandoned", "Never finished", "unfinished requests", abandoned, of: works)]
        + (locks.contains(true) ? isolation : []) + [latency(of: runs, from: region, "request")],
      lesson:
        "With a log, every request finishes; until then, 2PC holds locks and a saga shows partial results.",
      details: [
        detail("abandoned_per_fault", abandoned, of: runs[0]),
        detail("stuck_per_fault", works.map(\.stuck), of: runs[0]),
        Column("stuck_for", "", "", times: durations, otherwise: "until repaired by hand"),
      ])
  }

  func coordinatorCrash(_ options: [BenchmarkOption]) -> Comparison {
    let steps = count(.steps, else: 2, in: 2...6)
    let call = self[.callTime].map { min($0, 5) }
    // A slow first step runs in a region of its own, at the distance of its response time.
    let nodes =
      [Zone(), call == nil ? Zone(zone: 1) : Zone(region: 1)]
      + (1..<steps).map { Zone(zone: $0 % 2 + 1) }
    let kinds: [BenchmarkOption: ProtocolKind] = [
      .unrecorded: .stepAfterStep, .saga: .saga, .choreography: .choreography,
    ]
    let contenders = options.map { option in
      var built = run(kinds[option] ?? .twoPhaseCommit, on: nodes, trip: call)
      built.run.settings.persistsDecision = option != .unloggedCommit
      built.run.settings.steps = (1...steps).map { .init(node: $0) }
      return Contender(coordinating: built, isOneCall: self[.steps] == 1)
    }
    return coordinatorCrash(
      contenders, clients: "0",
      remark:
        "Each request has \(steps) steps\(call.map { ", of which one takes \(Self.text($0))" } ?? "")."
    )
  }
}

extension Contender where Model == BuiltRun {
  /// - Parameter isOneCall: Whether the steps are one call and the commit of its outcome.
  init(coordinating built: BuiltRun, isOneCall: Bool = false) {
    switch built.run.kind {
    case .stepAfterStep:
      self.init(
        built, "Steps without a record", "steps without a record",
        winsIf: "a half-done request is harmless", weakness: "abandoned")
    case .twoPhaseCommit where !built.run.settings.persistsDecision:
      self.init(
        built, "2PC without a log", "2PC without a log", winsIf: "never", weakness: "abandoned")
    case .twoPhaseCommit:
      self.init(
        built, "2PC with a log", "2PC with a log", winsIf: "no partial result may show",
        weakness: "blocked")
    case .choreography:
      self.init(
        built, "Choreographed saga", "a saga", winsIf: "that, and the chain is short",
        weakness: "exposed")
    case _ where isOneCall: self.init(built, "Recorded intent", "a recorded intent")
    default:
      self.init(
        built, "Orchestrated saga", "a saga", winsIf: "partial results are acceptable",
        weakness: "exposed")
    }
  }
}
