import ReferenceAlgorithms
import Simulation

/// Tests whether replicas diverge if the leader proposes different writes to the two halves of its
/// group.
package struct EquivocationTrial: Sendable {
  /// The writes that each honest replica has executed, in order.
  package let logs: [[Int]]

  package var diverges: Bool { dissenters > 0 }

  /// The honest replicas whose log conflicts with that of the largest group.
  package var dissenters: Int {
    let groups = logs.map { log in logs.count(where: log.starts) }
    return logs.count - (groups.max() ?? 0)
  }

  /// Runs the trial with PBFT if the protocol of `run` is Byzantine, and otherwise with Paxos or Raft.
  package init(_ run: ProtocolRun) {
    if run.kind.isByzantine {
      let bench = PBFTBench(run: run)
      var scenario = bench.scenario
      scenario.make = { id, disk, _ in
        PBFTNode(
          id: id, configuration: bench.configuration, behaviour: id == 0 ? .equivocating : nil,
          disk: disk)
      }
      // Remove duplicates, because a request that appears twice in the log takes effect only once.
      logs = Self.nodes(after: [1, 2], to: run.deployment.nodes.count, in: scenario, run).compactMap
      {
        $0.honest?.service.history.map(\.operation).uniqued(on: \.self)
      }
    } else if run.kind == .multiPaxos {
      logs = Self.logs(of: PaxosBench(run: run), store: \.store) { message in
        guard case .accept(let ballot, let slot, .operation(let operation), let chosen) = message
        else { return message }
        return .accept(ballot, slot: slot, .operation(Self.swapping(operation)), chosen: chosen)
      }
    } else {
      logs = Self.logs(of: RaftBench(run: run), store: \.store, lie: Self.swapping)
    }
  }

  /// Runs a protocol whose leader passes its messages to the upper half of the nodes through `lie`.
  private static func logs<Bench: ClientBench, P>(
    of bench: Bench, store: (P) -> KeyValueStore, lie: @escaping @Sendable (P.Message) -> P.Message
  ) -> [[Int]] where Bench.W == RegisterWorkload<P> {
    var scenario = bench.scenario
    let count = bench.run.deployment.nodes.count
    scenario.environment.behaviours["lie"] = { message, node, _ in
      [(2 * node < count ? message : lie(message), node)]
    }
    let writes = [1, 2].map { P.request(.write(key: $0, value: $0), client: $0, number: 1) }
    let fault = FaultSchedule.Entry(at: 0, .byzantine([.node(0)], behaviour: "lie"))
    return nodes(after: writes, to: 0, in: scenario, under: [fault], bench.run).dropFirst().map {
      node in
      [1, 2].compactMap { store(node).values[$0] }
    }
  }

  private static func swapping(_ operation: KeyValueStore.Operation) -> KeyValueStore.Operation {
    guard case .write(let key, let value) = operation.command else { return operation }
    return .init(
      client: operation.client, number: operation.number, command: .write(key, 3 - value))
  }

  private static func swapping(_ message: RaftMessage) -> RaftMessage {
    guard case .append(var append) = message else { return message }
    for index in append.entries.indices {
      guard case .operation(let operation) = append.entries[index].payload else { continue }
      append.entries[index].payload = .operation(swapping(operation))
    }
    return .append(append)
  }

  private static func nodes<W>(
    after requests: [W.P.Request], to node: NodeID, in scenario: Scenario<W>,
    under faults: [FaultSchedule.Entry] = [], _ run: ProtocolRun
  ) -> [W.P] {
    var simulator = scenario.simulator(faults: faults, seed: run.seed)
    while simulator.next(until: run.load.warmUp) != nil {}
    for request in requests {
      _ = simulator.submit(request, to: node, from: scenario.topology.nodes[node])
    }
    while simulator.next(until: run.load.warmUp + 8 * run.viewTimeout) != nil {}
    return simulator.processes
  }
}
