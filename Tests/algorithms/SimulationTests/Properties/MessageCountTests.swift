import SimulationHarness
import Quantities
import ReferenceAlgorithms
import Simulation
import Testing

/// Checks the exact number of messages per decision on a network without faults.
@Suite struct MessageCountTests {
  static let millisecond: Int64 = 1_000_000

  /// Submits each call at its time. Every link takes 1 ms.
  private func run<P: Process>(
    _ nodes: Int, _ calls: [(at: VirtualTime, node: NodeID, request: P.Request)], disk: P.Disk,
    syncMilliseconds: Double = 0, isTracing: Bool = false,
    make: @escaping Simulator<P>.ProcessFactory
  ) -> (simulator: Simulator<P>, answers: [(time: VirtualTime, response: P.Response)]) {
    var simulator = Simulator<P>(
      topology: .cluster(nodes: nodes, roundTrip: 2 * Self.millisecond),
      environment: Environment(disk: DiskModel(sync: .constant(milliseconds: syncMilliseconds))),
      seed: 1, disk: disk, make: make)
    simulator.isTracing = isTracing
    for index in calls.indices { simulator.setAlarm(index, at: calls[index].at) }
    var answers: [(VirtualTime, P.Response)] = []
    while let occurrence = simulator.next(until: 20_000 * Self.millisecond) {
      switch occurrence {
      case .alarm(let index):
        _ = simulator.submit(calls[index].request, to: calls[index].node)
      case .answered(_, let response): answers.append((simulator.now, response))
      case .stepped: break
      }
    }
    return (simulator, answers)
  }

  // MARK: PBFT

  @Test(arguments: [4, 7, 10, 13])
  func `PBFT takes 2n² − n + 1 messages, including the client's, and 5 message delays`(n: Int) {
    let configuration = PBFTConfiguration(replicas: n, faults: (n - 1) / 3)
    let result = run(n + 1, [(0, n, 7)], disk: PBFTNode.Disk()) { id, disk, _ in
      PBFTNode(id: id, configuration: configuration, disk: disk)
    }
    let expected = [
      "request": 1, "pre-prepare": n - 1, "prepare": (n - 1) * (n - 1),
      "commit": n * (n - 1), "reply": n,
    ]
    for (kind, count) in zip(PBFTNode.messageKinds, result.simulator.counts.sent) {
      #expect(count == expected[kind] ?? 0, "\(kind)")
    }
    #expect(result.simulator.counts.totalSent == 2 * n * n - n + 1)
    // Five message delays, plus the trip to the client node and back.
    #expect(result.answers.map(\.time) == [7 * Self.millisecond])
  }

  @Test func `a PBFT checkpoint takes n(n − 1) messages every K requests`() {
    let configuration = PBFTConfiguration(replicas: 4, faults: 1)
    let calls = (0..<16).map { (Int64($0) * 20 * Self.millisecond, 4, $0) }
    let result = run(5, calls, disk: PBFTNode.Disk()) { id, disk, _ in
      PBFTNode(id: id, configuration: configuration, disk: disk)
    }
    #expect(result.simulator.counts.totalSent == 16 * 29 + 2 * 12)
    #expect(result.simulator.processes[0].honest?.stable.sequence == 16)
  }

  // MARK: Two-phase commit

  private func commit(
    _ branches: [Transaction.Branch], nodes: Int, syncMilliseconds: Double = 0
  ) -> (
    simulator: Simulator<TwoPhaseCommitNode>,
    answers: [(time: VirtualTime, response: TransactionOutcome)]
  ) {
    run(
      nodes, [(0, 0, Transaction(branches))], disk: TwoPhaseCommitNode.Disk(),
      syncMilliseconds: syncMilliseconds
    ) { id, disk, _ in TwoPhaseCommitNode(id: id, disk: disk) }
  }

  @Test(arguments: 1...6)
  func `a commit takes 4N messages and 1 + 2N forced writes`(n: Int) {
    let branches = (1...n).map { Transaction.Branch(participant: $0, key: 0, value: 1) }
    let result = commit(branches, nodes: n + 1)
    #expect(result.simulator.counts.sent.prefix(4) == [n, n, n, n])
    #expect(result.simulator.counts.sent.dropFirst(4).allSatisfy { $0 == 0 }, "nothing else")
    #expect(result.simulator.counts.syncs == 1 + 2 * n)
    #expect(result.answers.map(\.response) == [.committed])
  }

  @Test(arguments: 1...6)
  func `an abort takes 3N − 1 messages and one forced write per yes vote`(n: Int) {
    let branches = (1...n).map {
      Transaction.Branch(participant: $0, key: 0, value: 1, isForbidden: $0 == n)
    }
    let result = commit(branches, nodes: n + 1)
    #expect(result.simulator.counts.sent.prefix(3) == [n, n, n - 1])
    #expect(result.simulator.counts.sent.dropFirst(3).allSatisfy { $0 == 0 }, "nothing else")
    #expect(result.simulator.counts.syncs == n - 1)
    #expect(result.answers.map(\.response) == [.aborted])
  }

  @Test func `a read-only participant takes 2 messages and no forced write`() {
    let branches = (1...4).map {
      Transaction.Branch(participant: $0, key: 0, value: $0 > 2 ? nil : 1)
    }
    let result = commit(branches, nodes: 5)
    #expect(result.simulator.counts.totalSent == 4 * 2 + 2 * 2)
    #expect(result.simulator.counts.syncs == 1 + 2 * 2)
  }

  @Test(arguments: 2...6)
  func `a decision takes 3N − 3 messages if the coordinator is one of N participants`(n: Int) {
    let branches = (0..<n).map { Transaction.Branch(participant: $0, key: 0, value: 1) }
    let result = commit(branches, nodes: n)
    let sent = result.simulator.counts.sent
    #expect(sent[0] + sent[1] + sent[2] == 3 * n - 3)
    #expect(sent[3] == n - 1, "acknowledgments, which Gray and Lamport do not count")
  }

  @Test func `a commit completes after one round trip and two forced writes`() {
    let branches = (1...3).map { Transaction.Branch(participant: $0, key: 0, value: 1) }
    let result = commit(branches, nodes: 4, syncMilliseconds: 5)
    // Plus 1 ms from the client and 1 ms back.
    #expect(result.answers.map(\.time) == [(2 + 2 + 5 + 5) * Self.millisecond])
  }
}
