import ReferenceAlgorithms
import Simulation

/// Tests whether replicas diverge if the leader proposes different writes to the two halves of its
/// group.
package struct EquivocationTrial: Sendable {
  /// The writes that each honest replica has executed, in order.
  package let logs: [[Int]]

  package var diverges: Bool {
    let longest = logs.max { $0.count < $1.count } ?? []
    return !logs.allSatisfy(longest.starts)
  }

  /// Runs the trial with PBFT if the protocol of `run` is Byzantine, and with Raft otherwise.
  package init(_ run: ProtocolRun) {
    let count = run.deployment.nodes.count
    if run.kind.isByzantine {
      let bench = PBFTBench(run: run)
      var scenario = bench.scenario
      scenario.make = { id, disk, _ in
        PBFTNode(
          id: id, configuration: bench.configuration, behaviour: id == 0 ? .equivocating : nil,
          disk: disk)
      }
      // Remove duplicates, because a request that appears twice in the log takes effect only once.
      logs = Self.nodes(after: [1, 2], to: count, in: scenario, run).compactMap {
        $0.honest?.service.history.map(\.operation).uniqued(on: \.self)
      }
    } else {
      var scenario = RaftBench(run: run).scenario
      scenario.environment.faults = FaultSchedule([
        .init(at: 0, .byzantine([.node(0)], behaviour: "swap"))
      ])
      scenario.environment.behaviours["swap"] = { message, node, _ in
        [(2 * node < count ? message : Self.swapping(message), node)]
      }
      let writes = [1, 2].map { Raft.request(.write(key: $0, value: $0), client: $0, number: 1) }
      logs = Self.nodes(after: writes, to: 0, in: scenario, run).dropFirst().map { node in
        [1, 2].compactMap { node.store.values[$0] }
      }
    }
  }

  private static func swapping(_ message: RaftMessage) -> RaftMessage {
    guard case .append(var append) = message else { return message }
    for index in append.entries.indices {
      guard case .operation(var operation) = append.entries[index].payload,
        case .write(let key, let value) = operation.command
      else { continue }
      operation.command = .write(key, 3 - value)
      append.entries[index].payload = .operation(operation)
    }
    return .append(append)
  }

  private static func nodes<W>(
    after requests: [W.P.Request], to node: NodeID, in scenario: Scenario<W>, _ run: ProtocolRun
  ) -> [W.P] {
    var simulator = Simulator(
      topology: scenario.topology, environment: scenario.environment, seed: run.seed,
      disk: scenario.disk, make: scenario.make)
    while simulator.next(until: run.load.warmUp) != nil {}
    for request in requests {
      _ = simulator.submit(request, to: node, from: scenario.topology.nodes[node])
    }
    while simulator.next(until: run.load.warmUp + 8 * run.viewTimeout) != nil {}
    return simulator.processes
  }
}
