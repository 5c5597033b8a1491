import Quantities
import ReferenceAlgorithms
import Simulation

extension ProtocolRun {
  /// The configured steps, or by default one step on every node except the first.
  var steps: [ProtocolSettings.Step] {
    settings.steps
      ?? deployment.nodes.indices.dropFirst().map { ProtocolSettings.Step(node: $0) }
  }
}

/// Two-phase commit with one branch per participating node.
struct TwoPhaseCommitBench: InterruptibleBench {
  struct Transactions: Workload {
    typealias P = TwoPhaseCommitNode
    let participants: [NodeID]
    let run: ProtocolRun
    /// The key that each transaction locks at every participant.
    var keys: [Int] = []

    mutating func next(client: Int, _ random: inout SeededGenerator) -> Int? {
      keys.append(run.load.key(&random))
      return keys.count
    }

    func request(_ call: Int, client: Int, number: Int) -> Transaction {
      // Explicitly configured steps execute in order before the prepare phase.
      Transaction(
        participants.map { .init(participant: $0, key: keys[call - 1], value: call) },
        worksFirst: run.settings.steps != nil)
    }

    func reply(_ response: TransactionOutcome, to call: Int) -> Reply<TransactionOutcome> {
      response == .committed ? .done(response) : .failed
    }
  }

  let run: ProtocolRun

  private var participants: [NodeID] {
    Set(run.steps.map(\.node)).filter(run.deployment.nodes.indices.contains).sorted()
  }

  var roles: [String] {
    run.deployment.nodes.indices.map { $0 == 0 ? "coordinator" : "participant" }
  }

  var scenario: Scenario<Transactions> {
    var policy = TwoPhaseCommitNode.Policy()
    let trip = run.deployment.longestRoundTrip
    policy.voteTimeout = max(300_000_000, 3 * trip)
    policy.resendInterval = max(100_000_000, 2 * trip)
    policy.doubtTimeout = max(150_000_000, 2 * trip)
    policy.forcesDecision = run.settings.persistsDecision
    policy.logsDecision = run.settings.persistsDecision
    // The participants are databases that cannot contact each other, so they query only the
    // coordinator.
    policy.inDoubt = .askCoordinator
    let fixed = policy
    return scenario(
      Transactions(participants: participants, run: run),
      clients(of: 0..<1, retries: false), disk: TwoPhaseCommitNode.Disk()
    ) { id, disk, _ in TwoPhaseCommitNode(id: id, policy: fixed, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<TwoPhaseCommitNode>) -> NodeID? { 0 }

  /// Counts the transactions that hold a lock, or that only some participants have committed.
  func unfinished(in simulator: borrowing Simulator<TwoPhaseCommitNode>) -> Int {
    let nodes = simulator.processes
    let logs = participants.map { nodes[$0].log }
    let partial = logs.flatMap(\.committedValues).filter { value in
      !logs.allSatisfy { $0.committedValues.contains(value) }
    }
    return Set(partial + logs.flatMap(\.prepared.values).compactMap(\.branch.value)).count
  }

  func isFinal(_ simulator: borrowing Simulator<TwoPhaseCommitNode>) -> Bool {
    unresolvable(among: simulator.processes).count == unfinished(in: simulator)
  }

  /// The transactions that stay in doubt, because the coordinator has forgotten them.
  private func unresolvable(among nodes: [TwoPhaseCommitNode]) -> Set<Int> {
    let prepared = participants.flatMap { nodes[$0].log.prepared }
    return Set(prepared.filter { !nodes[0].canResolve($0.key) }.compactMap(\.value.branch.value))
  }

  func violations(of result: RunResult<Transactions>) -> [ProtocolMetrics.ViolationCount] {
    let nodes = result.simulator.processes
    let inDoubt = unresolvable(among: nodes)
    var half: [Int] = []
    for operation in result.history.operations {
      let done = participants.count { nodes[$0].log.committedValues.contains(operation.call) }
      let isWhole = done == participants.count || done == 0
      let isTrue = operation.answer != .committed || done == participants.count
      if !isWhole || !isTrue || inDoubt.contains(operation.call) { half.append(operation.call) }
    }
    return [
      .init(
        .halfDone, half.count, of: result.history.operations.count,
        first: half.first.map { "operation \($0)" } ?? "", item: half.first)
    ]
  }
}

/// A workload in which every request starts a saga with the same plan.
struct Sagas<P: Process>: Workload where P.Request == SagaPlan, P.Response == SagaOutcome {
  let plan: SagaPlan
  private var count = 0

  init(plan: SagaPlan) { self.plan = plan }

  mutating func next(client: Int, _ random: inout SeededGenerator) -> Int? {
    count += 1
    return count
  }
  func request(_ call: Int, client: Int, number: Int) -> SagaPlan { plan }
  func reply(_ response: SagaOutcome, to call: Int) -> Reply<SagaOutcome> { .done(response) }
}

struct SagaBench: InterruptibleBench {
  let run: ProtocolRun

  var roles: [String] {
    run.deployment.nodes.indices.map { $0 == 0 ? "orchestrator" : "participant" }
  }

  var scenario: Scenario<Sagas<SagaNode>> {
    var policy = SagaNode.Policy()
    policy.progress = run.kind == .stepAfterStep ? .volatile : .forced
    policy.retryInterval = max(100_000_000, 2 * run.deployment.longestRoundTrip)
    let fixed = policy
    return scenario(
      Sagas(plan: run.sagaPlan), clients(of: 0..<1, retries: false), disk: SagaNode.Disk()
    ) { id, disk, _ in SagaNode(id: id, policy: fixed, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<SagaNode>) -> NodeID? { 0 }

  func unfinished(in simulator: borrowing Simulator<SagaNode>) -> Int {
    run.incompleteSagas(
      run.deployment.nodes.indices.flatMap { simulator.disk(of: $0).effects }, of: 0
    ).count
  }

  func violations(of result: RunResult<Sagas<SagaNode>>) -> [ProtocolMetrics.ViolationCount] {
    let effects = run.deployment.nodes.indices.flatMap { result.simulator.disk(of: $0).effects }
    return [run.incompleteSagas(effects, of: result.history.operations.count)]
  }
}

struct ChoreographyBench: InterruptibleBench {
  let run: ProtocolRun

  var roles: [String] {
    run.deployment.nodes.indices.map { $0 == 0 ? "initiator" : "participant" }
  }

  var scenario: Scenario<Sagas<ChoreographyNode>> {
    var policy = ChoreographyNode.Policy()
    policy.resendInterval = max(100_000_000, 2 * run.deployment.longestRoundTrip)
    let fixed = policy
    return scenario(
      Sagas(plan: run.sagaPlan), clients(of: 0..<1, retries: false), disk: .init()
    ) { id, disk, _ in ChoreographyNode(id: id, policy: fixed, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<ChoreographyNode>) -> NodeID? { 0 }

  func unfinished(in simulator: borrowing Simulator<ChoreographyNode>) -> Int {
    run.incompleteSagas(
      run.deployment.nodes.indices.flatMap { simulator.disk(of: $0).effects }, of: 0
    ).count
  }

  func violations(of result: RunResult<Sagas<ChoreographyNode>>) -> [ProtocolMetrics.ViolationCount]
  {
    let effects = run.deployment.nodes.indices.flatMap { result.simulator.disk(of: $0).effects }
    return [run.incompleteSagas(effects, of: result.history.operations.count)]
  }
}

extension ProtocolRun {
  fileprivate var sagaPlan: SagaPlan {
    let steps = self.steps.filter { deployment.nodes.indices.contains($0.node) && $0.node > 0 }
    let pivot = steps.firstIndex { !$0.canBeUndone }
    return SagaPlan(
      steps.enumerated().map { place, step in
        let kind: SagaPlan.Kind =
          pivot.map { place < $0 ? .compensatable : place == $0 ? .pivot : .retriable }
          ?? .compensatable
        return SagaPlan.Step(service: step.node, kind: kind)
      })
  }

  fileprivate func incompleteSagas(_ effects: [SagaEffect], of count: Int)
    -> ProtocolMetrics.ViolationCount
  {
    let steps = sagaPlan.steps.count
    var sagas: [RequestID: [SagaEffect]] = [:]
    for effect in effects { sagas[effect.key.saga, default: []].append(effect) }
    var half: [(text: String, saga: RequestID)] = []
    for (saga, effects) in sagas.sorted(by: { $0.key < $1.key }) {
      let done = effects.sorted { $0.at < $1.at }.map(\.key)
      if let wrong = SagaHistory(steps: steps, done: done, answer: nil).violation {
        half.append(("operation \(saga): \(wrong)", saga))
      }
    }
    return .init(
      .halfDone, half.count, of: count, first: half.first?.text ?? "", item: half.first?.saga)
  }
}
