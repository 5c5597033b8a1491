import SimulationHarness
import Quantities
import ReferenceAlgorithms
import Simulation
import Testing

/// Tests when two-phase commit blocks and what unblocks it. Links take 1 ms and a sync 5 ms, so the
/// votes arrive at 8 ms, the commit record is durable at 13 ms, and the outcome arrives at 14 ms.
@Suite struct BlockingTests {
  static let millisecond: Int64 = 1_000_000

  private func simulator(
    _ faults: [FaultSchedule.Entry],
    inDoubt: TwoPhaseCommitNode.InDoubt = .cooperativeTermination
  ) -> Simulator<TwoPhaseCommitNode> {
    var policy = TwoPhaseCommitNode.Policy()
    policy.inDoubt = inDoubt
    let fixed = policy
    var simulator = Simulator<TwoPhaseCommitNode>(
      topology: .cluster(nodes: 4, roundTrip: 2 * Self.millisecond),
      environment: Environment(
        disk: DiskModel(sync: .constant(milliseconds: 5)), faults: FaultSchedule(faults)),
      seed: 1, disk: TwoPhaseCommitNode.Disk()
    ) { id, disk, _ in TwoPhaseCommitNode(id: id, policy: fixed, disk: disk) }
    _ = simulator.submit(transaction, to: 0)
    return simulator
  }

  private let transaction = Transaction(
    (1...3).map { Transaction.Branch(participant: $0, key: 0, value: 1) })

  private func advance(_ simulator: inout Simulator<TwoPhaseCommitNode>, to milliseconds: Int64) {
    while simulator.next(until: milliseconds * Self.millisecond) != nil {}
  }

  private func inDoubt(_ simulator: Simulator<TwoPhaseCommitNode>) -> [NodeID] {
    (1...3).filter { !simulator.processes[$0].inDoubt.isEmpty }
  }

  private func crash(at: Int64, lasting: Int64) -> FaultSchedule.Entry {
    .init(
      at: at * Self.millisecond, lasting: lasting * Self.millisecond, .crash([.node(0)]))
  }

  @Test(arguments: [TwoPhaseCommitNode.InDoubt.askCoordinator, .cooperativeTermination])
  func `a coordinator crash before the commit record blocks every prepared participant`(
    policy: TwoPhaseCommitNode.InDoubt
  ) {
    var run = simulator([crash(at: 10, lasting: 5000)], inDoubt: policy)
    advance(&run, to: 4900)
    #expect(inDoubt(run) == [1, 2, 3])
    #expect(run.processes[1].locks[0] != nil)
    advance(&run, to: 6000)
    #expect(inDoubt(run) == [])
    #expect((1...3).allSatisfy { run.processes[$0].log.data.isEmpty })
  }

  @Test func `a key locked by an in-doubt transaction makes other transactions abort`() {
    var run = simulator([crash(at: 10, lasting: 5000)])
    advance(&run, to: 1000)
    let other = Transaction([Transaction.Branch(participant: 1, key: 0, value: 2)])
    _ = run.submit(other, to: 2)
    var answers: [TransactionOutcome] = []
    while let occurrence = run.next(until: 4900 * Self.millisecond) {
      if case .answered(_, let outcome) = occurrence { answers.append(outcome) }
    }
    #expect(answers == [.aborted])
  }

  @Test func `a coordinator that crashes after the commit record commits on recovery`() {
    var run = simulator([
      .init(
        at: 9 * Self.millisecond, lasting: 6000 * Self.millisecond,
        .oneWayCut(from: [.node(0)], to: [.node(1), .node(2), .node(3)])),
      crash(at: 20, lasting: 4000),
    ])
    advance(&run, to: 5900)
    #expect(inDoubt(run) == [1, 2, 3])
    advance(&run, to: 7000)
    #expect(inDoubt(run) == [])
    #expect((1...3).allSatisfy { run.processes[$0].log.data == [0: 1] })
  }

  @Test func `a coordinator crash before the vote blocks no participant that has not voted`() {
    var run = simulator([crash(at: 1, lasting: 5000)])
    advance(&run, to: 4900)
    #expect(inDoubt(run) == [])
  }

  /// The commit reaches only participant 1.
  @Test(arguments: [
    (TwoPhaseCommitNode.InDoubt.cooperativeTermination, [NodeID]()), (.askCoordinator, [2, 3]),
  ])
  func `with cooperative termination a participant shares a known outcome with its peers`(
    policy: TwoPhaseCommitNode.InDoubt, stillInDoubt: [NodeID]
  ) {
    var run = simulator(
      [
        .init(
          at: 9 * Self.millisecond, lasting: 100 * Self.millisecond,
          .oneWayCut(from: [.node(0)], to: [.node(2), .node(3)])),
        crash(at: 20, lasting: 5000),
      ], inDoubt: policy)
    advance(&run, to: 4900)
    #expect(inDoubt(run) == stillInDoubt)
    #expect(run.processes[1].log.data == [0: 1])
    advance(&run, to: 6000)
    #expect((1...3).allSatisfy { run.processes[$0].log.data == [0: 1] })
  }

  /// The prepare does not reach participant 3.
  @Test(arguments: [
    (TwoPhaseCommitNode.InDoubt.cooperativeTermination, [NodeID]()), (.askCoordinator, [1, 2]),
  ])
  func `with cooperative termination a participant that has not voted lets its peers abort`(
    policy: TwoPhaseCommitNode.InDoubt, stillInDoubt: [NodeID]
  ) {
    var run = simulator(
      [
        .init(
          at: 0, lasting: 5 * Self.millisecond, .oneWayCut(from: [.node(0)], to: [.node(3)])),
        crash(at: 10, lasting: 5000),
      ], inDoubt: policy)
    advance(&run, to: 4900)
    #expect(inDoubt(run) == stillInDoubt)
    advance(&run, to: 6000)
    #expect(inDoubt(run) == [])
    #expect((1...3).allSatisfy { run.processes[$0].log.data.isEmpty })
  }

  @Test func `a heuristic abort unblocks participants but breaks atomicity`() {
    var run = simulator(
      [
        .init(
          at: 9 * Self.millisecond, lasting: 1000 * Self.millisecond,
          .oneWayCut(from: [.node(0)], to: [.node(2), .node(3)]))
      ], inDoubt: .abortAlone)
    advance(&run, to: 3000)
    #expect(inDoubt(run) == [])
    #expect((1...3).map { run.processes[$0].log.data.isEmpty } == [false, true, true])
  }
}
