import Foundation
import ReferenceAlgorithms
import Simulation
import Testing

@testable import Benchmarks

/// The trials of detectors, relays, clocks and blocks agree with formulas.
@Suite struct TrialFormulaTests {
  /// One node in each zone. A round trip takes 4 ms, and a flush 2 ms.
  private func run(_ kind: ProtocolKind, nodes: Int = 3, seed: UInt64 = 1) -> ProtocolRun {
    ProtocolRun(
      kind, on: .zones(nodes, nodes: nodes, roundTrip: 4_000_000, within: 0, jitter: 1e-6),
      seed: seed)
  }

  @Test(arguments: [2, 3], [0.2, 5])
  func `a heartbeat detector errs once for each run of lost heartbeats`(
    missed: Int, seconds: Double
  ) {
    var settings = ProtocolSettings()
    (settings.missed, settings.interval) = (missed, Nanoseconds(seconds * 1e9))
    let measured = SuspicionTrial(delay: 0, seed: 1).run(.heartbeat, settings).falseSuspicions
    let loss = SuspicionTrial.loss
    let formula = 3_600 / seconds * (1 - loss) * pow(loss, Double(missed))
    #expect(abs(measured.value - formula) < 1.7 * measured.margin && measured.margin < formula / 3)
  }

  @Test(arguments: [2, 3, 5])
  func `at equal detection time, φ accrual errs less on a congested link`(missed: Int) {
    var settings = ProtocolSettings()
    settings.missed = missed
    let trial = SuspicionTrial(delay: settings.interval / 2, seed: 1)
    let fixed = trial.run(.heartbeat, settings)
    let adaptive = trial.run(.phiAccrual, trial.accrual(equalTo: settings))
    #expect(abs(fixed.detection.value - 1_000 * (Double(missed) - 0.5)) < 150)
    #expect(abs(adaptive.detection.value / fixed.detection.value - 1) < 0.02)
    #expect(adaptive.falseSuspicions.value < fixed.falseSuspicions.value / 2)
  }

  @Test func `in a group, only a short timeout errs, and only on the congested links`() {
    let trials = [2, 12].map { missed in
      var run = run(.heartbeat, nodes: 5)
      run.settings.missed = missed
      return MembershipTrial(run, delay: 500_000_000, within: 30_000_000_000)
    }
    #expect((0.1...SuspicionTrial.congestedShare).contains(trials[0].falseSuspicions.value))
    #expect(trials[1].falseSuspicions.value == 0 && abs(trials[1].detection.value - 11_500) < 400)
  }

  @Test(arguments: UInt64(1)...3)
  func
    `a relay delays an event by half its interval, and risks a duplicate until the broker answers`(
      seed: UInt64
    )
  {
    let (outbox, direct) = (
      PublicationTrial(run(.outbox, seed: seed)), PublicationTrial(run(.dualWrite, seed: seed))
    )
    #expect(abs(outbox.delay.value - 52) < 1 && abs(outbox.duplicateWindow.value - 6) < 0.1)
    #expect(abs(direct.delay.value - 4) < 0.1 && direct.duplicateWindow.value == 0)
  }

  @Test(arguments: [1, 100] as [Nanoseconds])
  func `only a vector clock hides a write that overtakes its dependency`(gap: Nanoseconds) {
    let trial = ClockTrial(nodes: 3, uncertainty: 0, gap: gap * 1_000_000, seed: 1)
    let missed = trial.missedDependencies(.hybrid, lag: 100_000_000)
    #expect(abs(missed.value - exp(-Double(gap) / 100) / 2) < 1.7 * missed.margin)
    #expect(trial.missedDependencies(.vector, lag: 100_000_000).value == 0)
  }

  @Test func `a coordinator without a log abandons the rate times the window`() {
    var run = run(.twoPhaseCommit)
    run.settings.persistsDecision = false
    run.deployment.disk = DiskModel(sync: .constant(milliseconds: 2), overlaps: true)
    let work = FaultTrial(run, rate: 1_000, faults: 24).interruptedWork(downtime: 100_000_000)
    #expect(work.abandoned == work.stuck)
    #expect(abs(work.abandoned.value - 6) < 1.7 * work.abandoned.margin)
  }

  @Test(arguments: [ProtocolKind.synchronous, .raft])
  func `a pause of about the timeout causes a failover`(kind: ProtocolKind) throws {
    var run = run(kind)
    run.settings.failoverTimeout = 3_000_000_000
    run.settings.electionTimeout = 3_000_000_000...3_300_000_000
    let pause = try #require(PauseTrial(run).failover(within: 9_000_000_000))
    #expect((2_900...3_200).contains(pause.value))
  }

  @Test(arguments: [ProtocolKind.raft, .pbft, .tendermint])
  func `every protocol of a ledger waits for half a block interval`(kind: ProtocolKind) throws {
    var run = run(kind, nodes: 4)
    (run.settings.blockInterval, run.load.warmUp) = (500_000_000, 1_000_000_000)
    let median = try #require(run.figures()?.overall.latency.quantile(0.5))
    #expect((200_000_000...340_000_000).contains(median))
  }
}
