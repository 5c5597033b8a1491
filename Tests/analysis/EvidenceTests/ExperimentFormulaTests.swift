import Foundation
import Knowledge
import Testing

@testable import Evidence

/// The harm in each benchmark's table agrees with a formula in the figures that it was given.
///
/// Zones are 1.5 ms apart, a client is 0.5 ms from its node, and a flush takes 2 ms.
@Suite struct ExperimentFormulaTests {
  /// Checks the first column, which is the harm of the first option, in the order of the options.
  private func check(
    _ fault: BenchmarkFault, _ options: [BenchmarkOption],
    _ figures: [BenchmarkFigure: Double] = [:],
    is formulas: Double..., location: SourceLocation = #_sourceLocation
  ) {
    let comparison = Experiment.run(
      .init(fault, options: options, figures: figures), depth: .quick, seed: 1)
    let table = Comment(rawValue: comparison.table.text(width: 200))
    for (row, formula) in zip(comparison.rows, formulas) {
      let (value, margin) = (row.figures[0]!.value, row.figures[0]!.margin ?? 0)
      // One in twenty 95% intervals misses, so this allows the 99.9% interval, but never a factor of 1.5.
      let tolerance = min(0.33 * formula, max(1.7 * margin, 0.08 * formula))
      #expect(
        value == formula || abs(value - formula) <= tolerance, table, sourceLocation: location)
    }
  }

  @Test(arguments: [2.0, 3])
  func partition(regions: Double) {
    let (figures, share) = ([BenchmarkFigure.regions: regions], 1 / regions)
    for option in [BenchmarkOption.home, .merge, .lastWriterWins] {
      check(.partition, [.leader, option], figures, is: 1_000 * share, 0)
    }
    // Of a row's ten writes, each but the last is lost if it came from the other side than the last.
    check(.partition, [.lastWriterWins, .leader], figures, is: 900 * 2 * share * (1 - share), 0)
    check(.readsInPartition, [.leader, .copy], figures, is: 1_000 * share, 0)
    check(.readsInPartition, [.copy, .leader], figures, is: 1_000 * share, 0)
  }

  @Test(arguments: [3.0, 5])
  func sloppyQuorum(replicas: Double) {
    check(.partition, [.raft, .leaderless], [.replicas: replicas], is: 1_000 / replicas, 0)
  }

  @Test func limit() {
    check(.limitInPartition, [.merge, .escrow, .leader], is: 1_000 - 800, 0, 0)
    check(.limitInPartition, [.leader, .escrow, .merge], is: 800 - 300, 400 - 300, 0)
  }

  @Test(arguments: [2.0, 10])
  func leaderLoss(timeout: Double) {
    check(.leaderLoss, [.asynchronous, .synchronous], [.timeout: timeout], is: 1_000 * 0.1, 0)
    check(
      .leaderLoss, [.oneNode, .asynchronous], [.timeout: timeout], is: .infinity, 1_000 * timeout)
    // The shorter of two timeouts that are uniform from t to 2t averages 4t/3.
    check(
      .leaderLoss, [.synchronous, .raft], [.timeout: timeout], is: 30_000, 1_000 * timeout * 4 / 3)
  }

  @Test(arguments: [0.02, 0.15])
  func regionLoss(trip: Double) {
    let figures = [BenchmarkFigure.roundTrip: trip]
    // A write is at risk for the lag, and for its way to the other region.
    let lost = 1_000 * (0.1 + trip / 2)
    check(.regionLoss, [.oneRegion, .asynchronous], figures, is: .infinity, lost)
    check(.regionLoss, [.asynchronous, .synchronous, .raft], figures, is: lost, 0, 0)
    // A commit takes the client's trip, the standby's, and two flushes.
    check(.regionLoss, [.synchronous, .asynchronous], figures, is: 4.5 + 1_000 * trip, 4.5 + 1.5)
  }

  @Test(arguments: [2.0, 3])
  func quorums(faults: Double) {
    check(
      .replicasDown, [.smallRaft, .raft, .smallQuorum, .leaderless], [.faults: faults], is: 1_000,
      0, 1_000, 0)
    check(
      .replicasDown, [.anyReplica, .smallQuorum, .raft], [.faults: faults],
      is: 1_000 * (1 - 1 / (2 * faults - 1)), 0, 0)
  }

  @Test(arguments: [4.0, 7])
  func lyingLeader(replicas: Double) {
    let half = ((replicas - 1) / 2).rounded(.down)
    check(.lyingLeader, [.raft, .pbft, .paxos], [.replicas: replicas], is: half, 0, half)
  }

  @Test(arguments: [0.0, 1])
  func race(limit: Double) {
    check(.race, [.unguarded, .conditional], [.limit: limit], is: 1_000 / 2, 0)
  }

  @Test func lostResponse() {
    // A request spends 0.25 ms on its way in, 3.5 ms in the commit, and 0.25 ms on its way out.
    check(.lostResponse, [.blindRetry, .keyedRetry, .noRetry], is: 1_000 * 3.5 / 4, 0, 0)
    check(.lostResponse, [.noRetry, .blindRetry, .keyedRetry], is: 1_000 * 0.25 / 4, 0, 0)
  }

  @Test func publisherCrash() {
    // A request works for 5 ms, and its event is lost if the crash falls within the commit after that.
    check(.publisherCrash, [.dualWrite, .outbox], is: 1_000 * 2 / 7.5, 0)
  }

  @Test(arguments: [2.0, 4])
  func coordinatorCrash(steps: Double) {
    // A step takes a round trip and a flush. A request is half done during all steps but the last.
    let figures = [BenchmarkFigure.steps: steps]
    check(
      .coordinatorCrash, [.unrecorded, .saga, .choreography], figures,
      is: 1_000 * 3.5 * (steps - 1) / (0.5 + 3.5 * steps), 0, 0)
    // A participant is in doubt from the prepare to the decision: one step and the coordinator's flush.
    check(
      .coordinatorCrash, [.twoPhaseCommit, .saga], figures, is: 1_000 * 5.5 / (6 + 1.5 * steps), 0)
    check(
      .coordinatorCrash, [.saga, .twoPhaseCommit], figures,
      is: 1_000 * 5.5 * (steps - 1) / (2.5 + 5.5 * steps), 0)
  }

  @Test(arguments: [1.0, 15])
  func pausedHolder(lease: Double) {
    check(.pausedHolder, [.unfenced, .fenced], [.lease: lease], is: 1_000, 0)
  }

  @Test(arguments: [0.004, 0.25])
  func clocks(offset: Double) {
    let gap = min(0.0015, offset / 4)
    check(
      .clockSkew, [.wall, .hybrid, .lamport, .vector], [.clockOffset: offset],
      is: 1_000 * pow(1 - gap / offset, 2) / 2, 0, 0, 0)
    check(.clockSkew, [.hybrid, .vector], [.clockOffset: offset], is: 1_000, 0)
    check(.reorderedReplication, [.hybrid, .vector], is: 1_000 * exp(-0.0015 / 0.1) / 2, 0)
  }

  @Test(arguments: [1.0, 8], [2.0, 3])
  func concurrentUpdates(rate: Double, replicas: Double) {
    // An update that survives follows the latest one that its replica has seen.
    let skipped = (replicas - 1) * (1 - exp(-rate * 0.13 / replicas))
    check(
      .concurrentUpdates, BenchmarkFault.concurrentUpdates.options,
      [.rate: rate, .keys: 1, .replicas: replicas],
      is: 1_000 * skipped / (1 + skipped), 0, 0, 0, 0, 0, 0)
  }

  @Test(arguments: [0.5, 5])
  func congestion(interval: Double) {
    // A fifth of the heartbeats are lost, and the rest are late by half an interval on average. A suspicion
    // follows the last arrival by `missed` intervals, so the next arrival is late by the difference of two delays.
    func suspicions(missed: Int) -> Double {
      let shares = (1...30).map { next -> Double in
        let slack = 2 * Double(missed - next)
        return 0.8 * pow(0.2, Double(next - 1))
          * (slack >= 0 ? exp(-slack) / 2 : 1 - exp(slack) / 2)
      }
      return 3_600 / interval * 0.8 * shares.reduce(0, +)
    }
    check(
      .congestion, [.shortTimeout, .heartbeats], [.interval: interval], is: suspicions(missed: 2),
      suspicions(missed: 3))
  }

  @Test(arguments: [8.0, 500])
  func memberCrash(members: Double) {
    // SWIM sends one probe and one acknowledgment in each interval.
    check(
      .memberCrash, [.heartbeats, .gossip], [.members: members, .interval: 2],
      is: (members - 1) / 2, 2 / 2)
  }

  @Test func `the sentence says how often the stated load meets the harm`() {
    func conclusion(rate: Double) -> String {
      let request = BenchmarkRequest(
        .leaderLoss, options: [.asynchronous, .synchronous], figures: [.rate: rate])
      return Experiment.run(request, depth: .quick, seed: 1).conclusion
    }
    func number(in text: String) -> Double {
      text.firstMatch(of: /\d+/).flatMap { Double($0.0) } ?? 0
    }
    #expect((40...60).contains(number(in: conclusion(rate: 500))))
    #expect(
      (160...250).contains(number(in: conclusion(rate: 0.05)))
        && conclusion(rate: 0.05).contains("one in"))
    #expect(!conclusion(rate: 0).contains("load"))
  }

  @Test(arguments: BenchmarkFault.allCases)
  func `a sample table has distinct labels and units, and fits 80 columns`(fault: BenchmarkFault) {
    let comparison = Experiment.sample(fault)
    let rows = comparison.rows
    #expect(
      Set(rows.map(\.title)).count == rows.count
        && Set(rows.compactMap(\.winsIf)).count == rows.count)
    #expect(comparison.table.text(width: 80).split(separator: "\n").allSatisfy { $0.count <= 80 })
    for (index, title) in comparison.columns.enumerated() {
      let isBare = rows.contains { !$0.cells[index].contains(where: \.isLetter) }
      #expect(!isBare || title.contains(/1,000|\bper\b/), "\(title)")
    }
  }
}
