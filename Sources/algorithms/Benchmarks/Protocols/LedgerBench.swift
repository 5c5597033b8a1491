import Quantities
import ReferenceAlgorithms
import Simulation

/// Requests that are numbered from 1. Any response completes a request.
struct NumberedRequests<P: Process>: Workload where P.Request == Int {
  private var count = 0

  mutating func next(client: Int, _ random: inout SeededGenerator) -> Int? {
    count += 1
    return count
  }
  func request(_ call: Int, client: Int, number: Int) -> Int { call }
  func reply(_ response: P.Response, to call: Int) -> Reply<P.Response> { .done(response) }
}

/// A Byzantine protocol that orders commands in blocks.
protocol LedgerProcess: Process where Request == Int {
  static var emptyDisk: Disk { get }
  static func make(_ run: ProtocolRun, id: NodeID, disk: Disk) -> Self
  /// The current leader, or `nil` if the leader changes with every block.
  static func leader(of nodes: [Self]) -> NodeID?
  var executed: [LedgerCommand] { get }
}

extension ProtocolRun {
  /// How long a Byzantine protocol waits for its leader. This is the election timeout of the other
  /// protocols, so that timeouts do not skew a comparison.
  var viewTimeout: Nanoseconds { max(settings.electionTimeout.lowerBound, 4 * longestRoundTrip) }
}

extension HotStuffNode: LedgerProcess {
  static var emptyDisk: Disk { Disk() }

  private static func configuration(_ count: Int) -> Configuration {
    Configuration(replicas: count, faults: (count - 1) / 3)
  }

  static func make(_ run: ProtocolRun, id: NodeID, disk: Disk) -> Self {
    var configuration = configuration(run.deployment.nodes.count)
    configuration.viewTimeout = run.viewTimeout
    configuration.blockSize = run.settings.blockSize
    return Self(id: id, configuration: configuration, disk: disk)
  }

  static func leader(of nodes: [Self]) -> NodeID? {
    nodes.map(\.view).max().map(configuration(nodes.count).leader)
  }
}

extension TendermintNode: LedgerProcess {
  static var emptyDisk: Disk { Disk() }

  static func make(_ run: ProtocolRun, id: NodeID, disk: Disk) -> Self {
    let count = run.deployment.nodes.count
    var configuration = Configuration(validators: count, faults: (count - 1) / 3)
    configuration.proposeTimeout = run.viewTimeout
    configuration.blockSize = run.settings.blockSize
    if configuration.faults == 0 { configuration.quorum = count }
    configuration.blockInterval = run.settings.blockInterval
    return Self(id: id, configuration: configuration, disk: disk)
  }

  static func leader(of nodes: [Self]) -> NodeID? { nil }
}

/// HotStuff or Tendermint with only honest replicas. Clients use the nearest replica.
struct LedgerBench<P: LedgerProcess>: ClientBench {
  let run: ProtocolRun

  var scenario: Scenario<NumberedRequests<P>> {
    let run = run
    return scenario(
      NumberedRequests(), clients(of: run.deployment.nodes.indices, retries: false),
      disk: P.emptyDisk
    ) { id, disk, _ in P.make(run, id: id, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<P>) -> NodeID? { P.leader(of: simulator.processes) }

  func violations(of result: RunResult<NumberedRequests<P>>) -> [ProtocolMetrics.ViolationCount] {
    let logs = survivors(of: result).map { result.simulator.processes[$0].executed }
    return result.violations(logs: logs, operation: \.operation)
  }
}

extension RunResult where W.Call == Int {
  /// Checks that the replicas' logs agree, and that they contain every acknowledged request.
  func violations<Entry: Equatable>(logs: [[Entry]], operation: (Entry) -> Int)
    -> [ProtocolMetrics.ViolationCount]
  {
    let longest = logs.max { $0.count < $1.count } ?? []
    let agree = logs.allSatisfy { longest.starts(with: $0) }
    return [
      lostRequests(kept: Set(longest.map(operation))),
      .init(
        .notLinearizable, agree ? 0 : 1, of: 1,
        first: agree ? "" : "replicas executed different requests at the same sequence number"),
    ]
  }

  func lostRequests(kept: Set<Int>) -> ProtocolMetrics.ViolationCount {
    let acknowledged = history.operations.filter { $0.answer != nil }.map(\.call)
    let lost = acknowledged.filter { !kept.contains($0) }
    return .init(
      .lostWrites, lost.count, of: acknowledged.count,
      first: lost.first.map { "request \($0)" } ?? "")
  }
}
