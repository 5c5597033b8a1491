import Quantities
import ReferenceAlgorithms
import Simulation

extension LeaderlessQuorum: RegisterProcess {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request {
    switch demand {
    case .read(let key): .read(key: key)
    // This is a blind write, so its causal context is empty.
    case .write(let key, let value): .write(key: key, value: value, context: .init())
    }
  }

  static func reply(_ response: Response) -> Reply<RegisterResult> {
    switch response {
    case .values(let values, _): .done(.values(values))
    case .written: .done(.written)
    case .failed: .unknown
    }
  }
}

extension MultiLeader: RegisterProcess {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request {
    switch demand {
    case .read(let key): .read(key: key)
    case .write(let key, let value): .write(key: key, value: value)
    }
  }

  static func reply(_ response: Response) -> Reply<RegisterResult> {
    switch response {
    case .values(let values): .done(.values(values))
    case .written: .done(.written)
    }
  }
}

/// A benchmark of leaderless quorum replication. The node nearest to a client coordinates its
/// requests.
struct QuorumBench: ClientBench {
  let run: ProtocolRun

  private var settings: LeaderlessQuorum.Settings {
    let nodes = run.deployment.nodes.count
    let copies = max(1, min(run.settings.copies ?? nodes, nodes))
    let majority = copies / 2 + 1
    var settings = LeaderlessQuorum.Settings(
      replicas: copies, read: max(1, min(run.settings.readQuorum ?? majority, copies)),
      write: max(1, min(run.settings.writeQuorum ?? majority, copies)),
      conflict: run.settings.keepsSiblings ? .siblings : .lastWriterWins, nodes: nodes)
    settings.timeout = run.load.deadline
    settings.fallbackTimeout = max(100_000_000, 2 * run.deployment.longestRoundTrip)
    settings.minimumRead = run.settings.minimumReadQuorum
    settings.minimumWrite = run.settings.minimumWriteQuorum
    settings.isSloppy = settings.minimumRead != nil || settings.minimumWrite != nil
    settings.handOff = 2_000_000_000
    return settings
  }

  var scenario: Scenario<RegisterWorkload<LeaderlessQuorum>> {
    let settings = settings
    return scenario(
      RegisterWorkload(run.load), clients(of: 0..<run.deployment.nodes.count, retries: false),
      disk: .init()
    ) { LeaderlessQuorum($0, settings: settings, disk: $1, seed: $2) }
  }

  func leader(in simulator: borrowing Simulator<LeaderlessQuorum>) -> NodeID? { nil }

  var metadataBytes: Int? {
    // A sibling has a dot and the writer's version vector, with one entry per writing node.
    run.settings.keepsSiblings ? Dot.bytes * (1 + run.deployment.nodes.count) : 8 + Dot.bytes
  }

  func violations(of result: RunResult<RegisterWorkload<LeaderlessQuorum>>) -> [ProtocolMetrics
    .ViolationCount]
  {
    let simulator = result.simulator
    let up = simulator.processes.indices.filter { simulator.isUp($0) }
    let conflict = settings.conflict
    return result.violations(
      surviving: { key in
        var all = Siblings()
        for node in up {
          if let own = simulator.processes[node].data[key] { all.merge(own, conflict) }
          for (hint, own) in simulator.processes[node].hints where hint.key == key {
            all.merge(own, conflict)
          }
        }
        return all.versions.map(\.value)
      }, overwritten: result.overwritten(in: run), since: run.load.warmUp,
      checksLinearizability: run.checksLinearizability)
  }
}

/// A benchmark of multi-leader replication, in which every node is a leader.
struct MultiLeaderBench: ClientBench {
  let run: ProtocolRun

  private var settings: MultiLeader.Settings {
    var settings = MultiLeader.Settings(
      regions: run.deployment.nodes.count,
      conflict: run.settings.keepsSiblings ? .siblings : .lastWriterWins)
    settings.period = max(1_000_000, run.settings.replicationInterval)
    return settings
  }

  var scenario: Scenario<RegisterWorkload<MultiLeader>> {
    let settings = settings
    return scenario(
      RegisterWorkload(run.load), clients(of: 0..<run.deployment.nodes.count, retries: false),
      disk: [:]
    ) { node, disk, _ in MultiLeader(node, settings: settings, disk: disk) }
  }

  func leader(in simulator: borrowing Simulator<MultiLeader>) -> NodeID? { nil }

  var metadataBytes: Int? {
    run.settings.keepsSiblings ? Dot.bytes * (1 + run.deployment.nodes.count) : 8 + Dot.bytes
  }

  func violations(of result: RunResult<RegisterWorkload<MultiLeader>>) -> [ProtocolMetrics
    .ViolationCount]
  {
    let simulator = result.simulator
    let up = simulator.processes.indices.filter { simulator.isUp($0) }
    let conflict: Siblings.Conflict = run.settings.keepsSiblings ? .siblings : .lastWriterWins
    return result.violations(
      surviving: { key in
        var all = Siblings()
        for node in up {
          if let own = simulator.processes[node].data[key] { all.merge(own, conflict) }
        }
        return all.versions.map(\.value)
      }, overwritten: result.overwritten(in: run), since: run.load.warmUp,
      checksLinearizability: run.checksLinearizability)
  }
}

extension Dot {
  /// The encoded size of a node ID and a counter.
  fileprivate static let bytes = 16
}
