import Foundation
import ReferenceAlgorithms
import Simulation
import Testing

@testable import Benchmarks

/// Each measured harm agrees with a formula that shares no code with the simulation.
@Suite struct HarmFormulaTests {
  private static func time(_ milliseconds: Double) -> Nanoseconds {
    Nanoseconds(milliseconds * 1e6)
  }

  /// One node in each zone, without jitter. A flush takes 2 ms and waits for no other.
  private func run(_ kind: ProtocolKind, nodes: Int, trip: Double) -> ProtocolRun {
    let disk = DiskModel(sync: .constant(milliseconds: 2), overlaps: true)
    return ProtocolRun(
      kind,
      on: .zones(
        nodes, nodes: nodes, roundTrip: Self.time(trip), within: 0, jitter: 1e-6, disk: disk))
  }

  /// One in twenty 95% intervals misses, so a sweep uses the 99.9% interval. It must be narrow
  /// enough to expose a factor of two.
  private func check(
    _ measured: SampleMean, _ formula: Double, _ location: SourceLocation = #_sourceLocation
  ) {
    #expect(
      abs(measured.value - formula) <= 1.7 * measured.margin, "\(measured) against \(formula)",
      sourceLocation: location)
    #expect(
      measured.margin <= 0.29 * formula, "\(measured) against \(formula)", sourceLocation: location)
  }

  @Test(arguments: [2.0, 184, 50_000], [(5.0, 1.0), (100, 1), (1_000, 70)])
  func `an asynchronous failover loses the rate times the lag`(
    rate: Double, times: (lag: Double, trip: Double)
  ) {
    func lost(_ kind: ProtocolKind, nodes: Int, faults: Int) -> SampleMean {
      FaultTrial(run(kind, nodes: nodes, trip: times.trip), rate: rate, faults: faults).lostWrites(
        with: .node(0), lag: Self.time(times.lag), recovery: Self.time(6_000))
    }
    check(lost(.asynchronous, nodes: 2, faults: 64), rate * times.lag / 1_000)
    check(lost(.asynchronous, nodes: 3, faults: 96), 0.6 * rate * times.lag / 1_000)
    #expect(lost(.synchronous, nodes: 3, faults: 4).value == 0)
    #expect(lost(.raft, nodes: 3, faults: 2).value == 0)
  }

  @Test(arguments: [25.0, 3_000], [2.0, 40])
  func `a coordinator's crash catches the rate times the window`(rate: Double, trip: Double) {
    func work(_ kind: ProtocolKind) -> FaultTrial.InterruptedWork {
      FaultTrial(run(kind, nodes: 3, trip: trip), rate: rate, faults: 40).interruptedWork(
        downtime: Self.time(1_000))
    }
    // From the first message to the last: a round trip, the participant's flush and the coordinator's.
    for durable in [work(.twoPhaseCommit), work(.saga)] {
      check(durable.stuck, rate * (trip + 4) / 1_000)
      #expect(
        durable.abandoned.value == 0
          && (Self.time(1_000)...Self.time(1_400)).contains(durable.duration))
    }
    check(work(.stepAfterStep).abandoned, rate * (trip + 2) / 1_000)
  }

  @Test(arguments: [5.0, 2_000], [(2.0, 0.0), (30, 0), (2, 500)])
  func `a dual write loses the rate times the unpublished time`(
    rate: Double, times: (commit: Double, outage: Double)
  ) {
    func work(_ kind: ProtocolKind) -> FaultTrial.InterruptedWork {
      var run = run(kind, nodes: 3, trip: 1)
      run.settings.work = 0
      run.deployment.disks[0] = DiskModel(
        sync: .constant(milliseconds: times.commit), overlaps: true)
      return FaultTrial(run, rate: rate, faults: 24).interruptedWork(
        downtime: Self.time(1_000), isolation: Self.time(times.outage))
    }
    check(work(.dualWrite).abandoned, rate * (times.commit + times.outage) / 1_000)
    #expect(work(.outbox).abandoned.value == 0)
  }

  @Test(arguments: [10.0, 4_000], [(1.0, 20.0), (50, 150)])
  func `a partition refuses the isolated rate under CP, and overwrites under AP`(
    rate: Double, load: (writesPerKey: Double, trip: Double)
  ) {
    let writes = rate * 60
    func partition(_ kind: ProtocolKind) -> FaultTrial.Partition {
      var run = run(kind, nodes: 2, trip: load.trip)
      run.deployment.places = [.init("east"), .init("west")]
      (run.deployment.clients, run.settings.failover, run.settings.heartbeat) = (
        [0, 1], .none, Self.time(5_000)
      )
      run.load.keys = Int(writes / load.writesPerKey)
      return FaultTrial(run, rate: rate, faults: 48).partition(
        [[.region("east")], [.region("west")]], lasting: Self.time(60_000))
    }
    let (cp, ap) = (partition(.asynchronous), partition(.multiLeader))
    check(cp.refused, writes / 2)
    // Each write but the last of its key is on the losing side half of the time.
    check(ap.overwritten, writes / 2 * (1 - (1 - exp(-load.writesPerKey)) / load.writesPerKey))
    #expect(cp.overwritten.value == 0 && ap.refused.value == 0)
  }

  @Test(arguments: [0.001, 0.3, 2], [2, 4])
  func `last-writer-wins loses the updates that overlap a remote one`(
    overlap: Double, replicas: Int
  ) {
    let trial = MergeTrial(replicas: replicas)
    // An update that survives follows the latest one that its replica has seen.
    let skipped = Double(replicas - 1) * (1 - exp(-overlap / Double(replicas)))
    check(trial.lostShare(.register, overlap: overlap, runs: 16, seed: 1), skipped / (1 + skipped))
    for kind in MergeKind.allCases where kind != .register {
      #expect(trial.lostShare(kind, overlap: overlap, runs: 2, seed: 1).value == 0, "\(kind)")
    }
  }

  @Test(arguments: [1.0, 8, 30], [20.0, 250])
  func `wall clocks reverse the pairs whose gap is below their skew`(gap: Double, skew: Double) {
    let trial = ClockTrial(nodes: 3, uncertainty: Self.time(skew / 2), gap: Self.time(gap), seed: 1)
    check(trial.run(.wall).reversedShare, pow(max(0, 1 - gap / skew), 2) / 2)
    #expect(trial.run(.hybrid).reversedShare.value == 0)
  }

  @Test(arguments: [(200.0, 3), (1_000, 5), (5_000, 2)], [1.0, 10])
  func `a detector tolerates a pause of one interval less than its timeout`(
    timer: (interval: Double, missed: Int), trip: Double
  ) {
    var run = run(.heartbeat, nodes: 3, trip: trip)
    (run.settings.interval, run.settings.missed) = (Self.time(timer.interval), timer.missed)
    run.load.warmUp = 2 * run.settings.interval
    var pause = SuspicionTrial(delay: 0, seed: 1).run(.heartbeat, run.settings).harmfulPause
    // A member checks its monitors ten times in an interval.
    pause.margin = timer.interval / 10
    check(pause, Double(timer.missed - 1) * timer.interval)
    run.load.duration = 8 * run.settings.interval
    let suspicions = [-1.0, 3].map { margins in
      (1...12).contains { seed in
        (run.seed, run.faults) = (
          UInt64(seed),
          [.init(at: 0, lasting: Self.time(pause.value + margins * pause.margin), .leaderPause)]
        )
        return run.figures()?.count(of: .falseSuspicions) != 0
      }
    }
    #expect(suspicions == [false, true])
  }

  @Test(arguments: [(1_000.0, 400.0), (15_000, 5_000), (60_000, 2_000)], [1.0, 20])
  func `a pause is harmful from the TTL less the renewal interval, unless writes are fenced`(
    lease: (term: Double, renewal: Double), trip: Double
  ) throws {
    var run = run(.lease, nodes: 4, trip: trip)
    (run.settings.term, run.settings.renewal) = (Self.time(lease.term), Self.time(lease.renewal))
    // The rival also needs three one-way trips, a flush and its work.
    check(
      try #require(PauseTrial(run).lease().harmfulPause),
      lease.term - lease.renewal + 1.5 * trip + 7)
    run.kind = .fencedLease
    #expect(PauseTrial(run).lease().harmfulPause == nil)
  }

  @Test(arguments: [ProtocolKind.raft, .multiPaxos], [(1_000.0, 2.0), (5_000, 40)])
  func `a failover takes the shorter of the two followers' timeouts`(
    kind: ProtocolKind, times: (timeout: Double, trip: Double)
  ) {
    var run = run(kind, nodes: 3, trip: times.trip)
    run.settings.electionTimeout = Self.time(times.timeout)...Self.time(2 * times.timeout)
    run.settings.heartbeat = Self.time(times.timeout / 10)
    let gap = FaultTrial(run, rate: 1, faults: 48).failovers(recovery: Self.time(5 * times.timeout))
    check(gap, 4 / 3 * times.timeout + 3 * times.trip)
  }

  @Test(arguments: [4, 5, 7])
  func `a lying leader splits Raft and Paxos, but not PBFT`(nodes: Int) {
    // The smaller half of the followers disagrees with the larger one.
    for kind in [ProtocolKind.raft, .multiPaxos] {
      #expect(EquivocationTrial(run(kind, nodes: nodes, trip: 2)).dissenters == (nodes - 1) / 2)
    }
    let tolerant = EquivocationTrial(run(.pbft, nodes: nodes, trip: 2))
    #expect(!tolerant.diverges && tolerant.logs.contains { Set($0) == [1, 2] })
  }

  @Test func `with equal batching, no Byzantine protocol outruns Raft`() throws {
    var plan = ProtocolBenchmarks.Plan.threeZones
    (plan.clientsPerPlace, plan.processing) = (
      [6], ProcessingCosts(perInput: 1_000_000, perSend: 1_000_000)
    )
    let rates = [ProtocolKind.raft, .pbft, .hotStuff, .tendermint].compactMap {
      ProtocolBenchmarks(plan).saturation(ProtocolRun($0, on: .zones(3, nodes: 4)))?.perSecond
    }
    #expect(
      rates.count == 4 && rates.dropFirst().allSatisfy { $0 > 0 && $0 < rates[0] }, "\(rates)")
  }
}
