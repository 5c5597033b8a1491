import Benchmarks
import Quantities
import ReferenceAlgorithms
import Simulation
import Testing

@Suite struct ProtocolRunTests {
  private func run(
    _ kind: ProtocolKind, nodes: Int = 3, _ change: (inout ProtocolRun) -> Void = { _ in }
  ) throws -> ProtocolMetrics {
    var run = ProtocolRun(kind, on: .zones(3, nodes: nodes))
    change(&run)
    return try #require(run.figures())
  }

  @Test func `two-phase commit aborts transactions that contend for a row`() throws {
    let figures = try run(.twoPhaseCommit) { $0.load.hottestShare = 1 }
    #expect(figures.overall.before.answeredShare ?? 1 < 0.95 && figures.count(of: .halfDone) == 0)
  }

  @Test(arguments: ProtocolKind.allCases)
  func `a run without faults has no violations`(kind: ProtocolKind) throws {
    let figures = try run(kind, nodes: max(4, kind.minNodes)) {
      $0.load.reads = 0.3
      if kind == .twoPhaseCommit { $0.load.keys = .max }
    }
    for harm in figures.violations { #expect(harm.count == 0, "\(kind) \(harm)") }
    if kind.family != .detection {
      #expect(figures.overall.before.answered > 50, "\(kind) \(figures.overall.before)")
      #expect(figures.overall.before.answeredShare == 1)
    }
  }

  @Test(arguments: [
    (ProtocolKind.raft, 3, 4.0, 1.0), (.raft, 5, 8.0, 1.0), (.multiPaxos, 3, 4.0, 1.0),
    (.asynchronous, 3, 4.0, 0.0), (.synchronous, 3, 4.0, 1.0), (.leaderlessQuorum, 3, 4.0, 1.0),
    (.twoPhaseCommit, 3, 8.0, 1.0), (.saga, 3, 4.0, 2.0),
    // 3 pre-prepares, 9 prepares and 12 commits. As for other protocols, client messages do not
    // count.
    (.pbft, 4, 24.0, 1.5),
  ])
  func `message and round-trip counts match the protocol`(
    kind: ProtocolKind, nodes: Int, messages: Double, roundTrips: Double
  ) throws {
    let costs = try #require(ProtocolRun(kind, on: .zones(3, nodes: nodes)).costs())
    #expect(abs(costs.messages - messages) < 0.6, "\(costs)")
    #expect(costs.roundTrips == roundTrips, "\(costs)")
  }

  @Test func `explicit steps execute in order before the prepare phase`() throws {
    var run = ProtocolRun(.twoPhaseCommit, on: .zones(3, nodes: 3))
    run.settings.steps = [.init(node: 1), .init(node: 2)]
    let costs = try #require(run.costs())
    // Each step adds two messages to the usual eight, and one round trip before the vote.
    #expect(abs(costs.messages - 12) < 0.6, "\(costs)")
    #expect(costs.roundTrips == 3, "\(costs)")
  }

  private static let second: Nanoseconds = 1_000_000_000

  /// An orchestrator and an external service for which only the response time is known.
  private func outside(_ points: [DelayModel.Percentile]) -> ProtocolDeployment {
    var path = ProtocolDeployment.NetworkPath(roundTrip: 0, jitter: .percentiles(points))
    path.isOrdered = false
    let none = ProtocolDeployment.NetworkPath(roundTrip: 0)
    return ProtocolDeployment(
      places: [.init("here"), .init("outside")], paths: [[none, path], [none, none]],
      nodes: [0, 1],
      clients: [0])
  }

  @Test func `a slow response within the typical range is not retried`() throws {
    let median = DelayModel.Percentile(quantile: 0.5, milliseconds: 180)
    let site = outside([median, .init(quantile: 0.99, milliseconds: 900)])
    #expect(site.longestRoundTrip == 900_000_000)
    #expect(outside([median]).longestRoundTrip == 180_000_000)
    var run = ProtocolRun(.saga, on: site)
    (run.load.perSecond, run.load.deadline) = (300, 10 * Self.second)
    run.load.settling = 11 * Self.second
    let figures = try #require(run.figures())
    let slow = try #require(figures.overall.latency.quantile(0.99))
    // A retry would return the faster of two responses, about 630 ms at this percentile.
    #expect(slow > 750_000_000, "\(slow)")
  }

  @Test func `permanently losing a region loses its unreplicated writes`() throws {
    func lost(lasting: Nanoseconds?) throws -> Int {
      try run(.multiLeader) {
        ($0.load.reads, $0.load.perSecond, $0.load.keys) = (0, 200, 1_000_000)
        $0.faults = [.init(at: 2 * Self.second, lasting: lasting, .leaderLoss)]
      }.count(of: .lostWrites)
    }
    #expect(try lost(lasting: nil) > 0)
    // A region that recovers still has them on disk.
    #expect(try lost(lasting: 3 * Self.second) == 0)
  }

  @Test(arguments: [ProtocolKind.asynchronous, .raft])
  func `losing the only replica loses its writes`(kind: ProtocolKind) throws {
    let figures = try run(kind, nodes: 1) { $0.faults = [.init(at: 2 * Self.second, .leaderLoss)] }
    #expect(figures.count(of: .lostWrites) > 0)
  }

  @Test func `a response after the partition does not count as a success during it`() throws {
    let figures = try run(.raft) {
      // The clients' side has one of three nodes, and their deadline outlasts the partition.
      $0.load.deadline = 10 * Self.second
      $0.load.settling = 11 * Self.second
      $0.faults = [
        .init(
          at: 2 * Self.second, lasting: 5 * Self.second,
          .fault(.partition([[.zone("region/a")], [.zone("region/b"), .zone("region/c")]])))
      ]
    }
    #expect(figures.overall.during.called > 50)
    // Operations that were in flight when the partition began may have completed.
    #expect((figures.overall.during.answeredShare ?? 1) < 0.05, "\(figures.overall.during)")
    #expect(figures.overall.after.answeredShare == 1)
  }

  @Test func `a crashed Raft leader is replaced within the election timeout`() throws {
    var gaps: [Nanoseconds] = []
    for seed in UInt64(1)...8 {
      let figures = try run(.raft) {
        $0.seed = seed
        ($0.load.reads, $0.load.duration) = (0, 8 * Self.second)
        $0.load.perSecondBeforeFault = 100
        $0.faults = [.init(at: 2 * Self.second, lasting: 4 * Self.second, .leaderCrash)]
      }
      gaps.append(try #require(figures.unavailable))
      #expect(figures.count(of: .lostWrites) == 0)
      #expect(figures.overall.after.answeredShare == 1)
    }
    // 1 to 2 s, minus the time since the last heartbeat, plus an occasional split vote.
    #expect(gaps.allSatisfy { (800_000_000...5_000_000_000).contains($0) }, "\(gaps)")
    #expect(Set(gaps).count > 4, "\(gaps)")
  }

  @Test(arguments: [(ProtocolKind.asynchronous, true), (.synchronous, false)])
  func `a failover loses acknowledged writes only with asynchronous replication`(
    kind: ProtocolKind, loses: Bool
  ) throws {
    var lost = 0
    for seed in UInt64(1)...6 {
      let figures = try run(kind) {
        $0.seed = seed
        $0.settings.failoverTimeout = Self.second
        ($0.settings.lag, $0.load.duration) = (100_000_000, 5 * Self.second)
        ($0.load.reads, $0.load.perSecond) = (0, 60)
        $0.faults = [.init(at: 2 * Self.second, .leaderLoss)]
      }
      lost += figures.count(of: .lostWrites)
    }
    #expect((lost > 0) == loses, "\(lost)")
  }

  @Test func `the majority side stays available and the minority side does not`() throws {
    let figures = try run(.raft) {
      $0.deployment.clients = [0, 2]
      // There is only one region, so partition its zones.
      $0.faults = [
        .init(
          at: 2 * Self.second, lasting: 5 * Self.second,
          .fault(
            .partition([
              [.zone("region/a"), .zone("region/b")], [.zone("region/c")],
            ])))
      ]
    }
    #expect((figures.regions[0].during.answeredShare ?? 0) > 0.5)
    #expect((figures.regions[1].during.answeredShare ?? 1) < 0.2)
    #expect(figures.overall.after.answeredShare == 1)
  }

  @Test(arguments: [(ProtocolKind.lease, true), (.fencedLease, false)])
  func `a paused holder causes stale writes only without fencing tokens`(
    kind: ProtocolKind, harms: Bool
  ) throws {
    var stale = 0
    for seed in UInt64(1)...10 {
      let figures = try run(kind, nodes: 5) {
        $0.seed = seed
        ($0.settings.term, $0.settings.renewal) = (Self.second, 400_000_000)
        $0.deployment.clients = [0, 1, 2]
        $0.faults = [.init(at: 3 * Self.second, lasting: 1_500_000_000, .leaderPause)]
      }
      stale += figures.count(of: .staleEffects)
    }
    #expect((stale > 0) == harms, "\(stale)")
  }

  @Test(arguments: [(ProtocolKind.dualWrite, true), (.outbox, false)])
  func `a crash loses events with a dual write but not with an outbox`(
    kind: ProtocolKind, loses: Bool
  ) throws {
    let figures = try run(kind) {
      $0.settings.pollingInterval = 50_000_000
      // The broker is unreachable for a second, during which the service restarts.
      $0.faults = [
        .init(
          at: 2 * Self.second, lasting: Self.second, .fault(.partition([[.node(0)], [.node(1)]]))),
        .init(at: 2_500_000_000, lasting: 200_000_000, .leaderCrash),
      ]
    }
    #expect((figures.count(of: .lostEvents) > 0) == loses, "\(figures.violations)")
  }

  @Test(arguments: [ProtocolKind.heartbeat, .phiAccrual, .swim])
  func `failure detectors detect a crash without false positives`(kind: ProtocolKind) throws {
    let figures = try run(kind, nodes: 5) {
      $0.load.duration = 30 * Self.second
      $0.faults = [.init(at: 5 * Self.second, .leaderCrash)]
    }
    #expect(figures.count(of: .unnoticed) == 0)
    #expect(figures.count(of: .falseSuspicions) == 0)
    #expect(figures.detectionTimes.count == 4)
  }

  @Test func `results are identical for the same seed and differ between seeds`() throws {
    func figures(_ seed: UInt64) throws -> ProtocolMetrics {
      try run(.raft) {
        $0.seed = seed
        $0.faults = [.init(at: Self.second, lasting: 2 * Self.second, .leaderCrash)]
      }
    }
    #expect(try figures(3) == figures(3))
    #expect(try figures(3) != figures(4))
  }

  @Test func `a run with too few nodes is rejected with a reason`() {
    let run = ProtocolRun(.pbft, on: .zones(3, nodes: 3))
    #expect(run.validationError == "pbft needs at least 4 nodes, but the run has 3")
    #expect(run.figures() == nil)
    #expect(ProtocolRun(.pbft, on: .zones(3, nodes: 4)).validationError == nil)
  }
}
