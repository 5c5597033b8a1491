import Quantities
import ReferenceAlgorithms
import Simulation

extension Raft: RegisterProcess {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request {
    .operation(.init(demand, client: client, number: number))
  }

  static func reply(_ response: Response) -> Reply<RegisterResult> {
    switch response {
    case .done(let output): .done(.init(output))
    case .changed, .refused: .failed
    case .notLeader(let leader): .elsewhere(leader)
    }
  }
}

extension MultiPaxos: RegisterProcess {
  static func request(_ demand: RegisterRequest, client: Int, number: Int) -> Request {
    .init(demand, client: client, number: number)
  }

  static func reply(_ response: Response) -> Reply<RegisterResult> {
    switch response {
    case .done(let output): .done(.init(output))
    case .notLeader(let leader): .elsewhere(leader)
    }
  }
}

extension KeyValueStore.Operation {
  fileprivate init(_ demand: RegisterRequest, client: Int, number: Int) {
    switch demand {
    case .read(let key): self.init(client: client, number: number, command: .read(key))
    case .write(let key, let value):
      self.init(client: client, number: number, command: .write(key, value))
    }
  }
}

extension RegisterResult {
  fileprivate init(_ output: KeyValueStore.Output) {
    switch output {
    case .value(let value): self = .values(value == 0 ? [] : [value])
    case .written, .swapped: self = .written
    }
  }
}

struct RaftBench: ClientBench {
  let run: ProtocolRun

  var scenario: Scenario<RegisterWorkload<Raft>> {
    let nodes = run.deployment.nodes.count
    let group = RaftConfiguration(voters: NodeGroup(0..<nodes))
    let policy = RaftPolicy(
      heartbeat: run.settings.heartbeat, electionTimeout: run.settings.electionTimeout,
      preVote: run.settings.preVote)
    return scenario(
      RegisterWorkload(run.load), clients(of: 0..<nodes, retries: true), disk: RaftDisk()
    ) { id, disk, seed in
      var policy = policy
      // The first replica is the initial leader, as it is in a system spec.
      policy.campaignsAtStart = id == 0
      return Raft(id: id, configuration: group, policy: policy, disk: disk, seed: seed)
    }
  }

  func leader(in simulator: borrowing Simulator<Raft>) -> NodeID? {
    simulator.processes.filter { $0.role == .leader }.max { $0.term < $1.term }?.id
  }

  func violations(of result: RunResult<RegisterWorkload<Raft>>) -> [ProtocolMetrics.ViolationCount]
  {
    let last = replicasToCheck(in: result).max { $0.applied < $1.applied }
    return result.violations(
      surviving: { key in last?.store.values[key].map { [$0] } ?? [] },
      since: run.load.warmUp,
      checksLinearizability: run.checksLinearizability)
  }
}

/// Multi-Paxos, with quorums of any size.
struct PaxosBench: ClientBench {
  let run: ProtocolRun

  var quorums: PaxosQuorums {
    let nodes = run.deployment.nodes.count
    guard run.kind == .flexiblePaxos else { return .majority(of: nodes) }
    let accept = min(2, nodes)
    return PaxosQuorums(prepare: nodes + 1 - accept, accept: accept)
  }

  var scenario: Scenario<RegisterWorkload<MultiPaxos>> {
    let nodes = run.deployment.nodes.count
    let policy = MultiPaxos.Policy(
      quorums: quorums, heartbeat: run.settings.heartbeat,
      electionTimeout: run.settings.electionTimeout)
    return scenario(
      RegisterWorkload(run.load), clients(of: 0..<nodes, retries: true), disk: MultiPaxos.Disk()
    ) { id, disk, seed in
      var policy = policy
      policy.campaignsAtStart = id == 0
      return MultiPaxos(id: id, nodes: nodes, policy: policy, disk: disk, seed: seed)
    }
  }

  func leader(in simulator: borrowing Simulator<MultiPaxos>) -> NodeID? {
    simulator.processes.filter { $0.role == .leader }.max { $0.promised < $1.promised }?.id
  }

  func violations(of result: RunResult<RegisterWorkload<MultiPaxos>>) -> [ProtocolMetrics
    .ViolationCount]
  {
    let last = replicasToCheck(in: result).max { $0.applied < $1.applied }
    return result.violations(
      surviving: { key in last?.store.values[key].map { [$0] } ?? [] },
      since: run.load.warmUp,
      checksLinearizability: run.checksLinearizability)
  }
}

/// PBFT with only honest replicas. The clients at each site run on a simulated node, because PBFT
/// clients take part in the protocol.
struct PBFTBench: ClientBench {
  typealias Numbers = NumberedRequests<PBFTNode>

  let run: ProtocolRun

  var extraNodes: [Topology.SiteID] { Set(run.deployment.clients).sorted() }
  var clientMessageKinds: [String] { ["request", "reply"] }

  var configuration: PBFTConfiguration {
    let replicas = run.deployment.nodes.count
    var configuration = PBFTConfiguration(replicas: replicas, faults: (replicas - 1) / 3)
    let trip = run.deployment.longestRoundTrip
    configuration.viewTimeout = run.viewTimeout
    if configuration.faults == 0 { configuration.quorum = replicas }
    configuration.resendInterval = max(run.settings.heartbeat, 3 * trip)
    configuration.clientTimeout = clients(of: 0..<replicas, retries: true).timeout
    configuration.clientDeadline = run.load.deadline
    // The PBFT paper checkpoints every 100 requests and allows 200 between the low and high
    // watermarks (section 4.3). Use larger values if that window would throttle the load.
    let perSecond = max(run.load.perSecond, run.load.perSecondBeforeFault)
    let inFlight = perSecond * Double(run.deployment.clients.count) * Double(4 * trip) / 1e9
    configuration.checkpointInterval = Int(min(1e6, max(100, inFlight)))
    configuration.window = 2 * configuration.checkpointInterval
    return configuration
  }

  var scenario: Scenario<Numbers> {
    let configuration = configuration
    let (replicas, places) = (configuration.replicas, extraNodes)
    let nodes = replicas + places.count
    var result = scenario(
      Numbers(), clients(of: replicas..<nodes, retries: false), disk: PBFTNode.Disk()
    ) { id, disk, _ in PBFTNode(id: id, configuration: configuration, disk: disk) }
    var local = Link()
    local.isLocal = true
    // A client node reaches the replicas over the same links as the clients of other protocols.
    var links = result.topology.links
    for (node, place) in zip(replicas..., places) {
      let end = nodes + place
      result.clients.ownNodes[place] = node
      links[.init(from: end, to: node)] = local
      links[.init(from: node, to: end)] = local
      for replica in 0..<replicas {
        links[.init(from: node, to: replica)] = links[.init(from: end, to: replica)]
        links[.init(from: replica, to: node)] = links[.init(from: replica, to: end)]
      }
    }
    result.topology.links = links
    return result
  }

  var roles: [String] {
    run.deployment.nodes.indices.map { "replica \($0 + 1)" } + extraNodes.map { _ in "client" }
  }

  func leader(in simulator: borrowing Simulator<PBFTNode>) -> NodeID? {
    let replicas = run.deployment.nodes.count
    let view = simulator.processes.compactMap { $0.honest?.view }.max() ?? 0
    return view % max(1, replicas)
  }

  func violations(of result: RunResult<Numbers>) -> [ProtocolMetrics.ViolationCount] {
    let histories = result.simulator.processes.compactMap { $0.honest?.service.history }
    return result.violations(logs: histories, operation: \.operation)
  }
}
