import ReferenceAlgorithms
import Simulation

/// Sets up, runs and checks one protocol.
protocol ProtocolBench: Sendable {
  func measure() -> ProtocolMetrics
  func count() -> ProtocolCosts
  func trace() -> [TraceEvent]
  var nodeNames: [String] { get }
}

/// A protocol that serves client requests.
protocol ClientBench: ProtocolBench {
  associatedtype W: Workload

  var run: ProtocolRun { get }
  init(run: ProtocolRun)

  /// The scenario for the run, without its faults.
  var scenario: Scenario<W> { get }
  /// The current leader; `nil` if there is none.
  func leader(in simulator: borrowing Simulator<W.P>) -> NodeID?
  func violations(of result: RunResult<W>) -> [ProtocolMetrics.ViolationCount]
  /// The role of each node. Nodes without a role are named after their site.
  var roles: [String] { get }
  /// The sites of additional nodes that are not in the deployment.
  var extraNodes: [Topology.SiteID] { get }
  /// The message kinds sent to or from client nodes. They do not count toward the protocol's cost.
  var clientMessageKinds: [String] { get }
  var metadataBytes: Int? { get }
}

extension ClientBench {
  var roles: [String] { [] }
  var extraNodes: [Topology.SiteID] { [] }
  var clientMessageKinds: [String] { [] }
  var metadataBytes: Int? { nil }

  var nodeNames: [String] {
    let places = run.deployment.nodes + extraNodes
    var seen: [Topology.SiteID: Int] = [:]
    return places.enumerated().map { node, place in
      let name = run.deployment.places[place].name
      if roles.indices.contains(node) { return "\(roles[node]) in \(name)" }
      seen[place, default: 0] += 1
      let isOnlyNodeAtSite = places.count { $0 == place } == 1
      return isOnlyNodeAtSite ? name : "\(name) #\(seen[place] ?? 1)"
    }
  }

  /// The run's nodes without clients, for a trial that submits its own requests. Faults are timed
  /// from the start.
  func simulator(faults: [FaultSchedule.Entry] = []) -> Simulator<W.P> {
    scenario.simulator(faults: faults, seed: run.seed)
  }

  /// How long to wait before a response is considered lost.
  var responseTimeout: Nanoseconds {
    max(100_000_000, 4 * run.deployment.longestRoundTrip + 40_000_000)
  }

  /// Returns clients that generate the load and contact any of `nodes`.
  ///
  /// - Parameter retries: Whether requests are safe to retry.
  func clients(of nodes: Range<NodeID>, retries: Bool) -> Clients {
    let responseTimeout = min(run.load.deadline, responseTimeout)
    var clients = Clients(
      places: run.deployment.clients,
      pace: run.load.thinking.map { .closed(thinking: $0) }
        ?? .open(perSecond: run.load.perSecond),
      timeout: retries ? responseTimeout : run.load.deadline, retries: retries,
      retryDelay: 50_000_000, nodes: Array(nodes), deadline: run.load.deadline)
    // Model the block interval by making clients batch their requests. Tendermint does not need
    // this, because it implements the interval itself.
    if run.kind != .tendermint { clients.batchInterval = run.settings.blockInterval }
    if let first = run.faults.map(\.at).min(), run.load.perSecondBeforeFault > 0 {
      let at = run.load.warmUp + first
      // Keep the raised request rate briefly after a leader failure, because unavailability is
      // measured from the first operation invoked after the failure.
      let isLeader = run.faults.contains { $0.what == .leaderCrash || $0.what.destroysDisks }
      let untilLast = min(run.load.lead, (run.faults.map(\.at).max() ?? first) - first)
      clients.burst = .init(
        from: max(0, at - run.load.lead), to: at + untilLast + (isLeader ? 100_000_000 : 0),
        perSecond: run.load.perSecondBeforeFault)
    }
    return clients
  }

  /// The replicas whose data still exists at the end of a run.
  func survivors<W>(of result: RunResult<W>) -> [NodeID] {
    let isPermanent = run.faults.contains { $0.what.destroysDisks && $0.lasting == nil }
    return run.deployment.nodes.indices.filter { !isPermanent || result.simulator.isUp($0) }
  }

  /// Returns the replicas to search for committed writes. If a surviving replica is the leader,
  /// only the survivors are returned. Otherwise failed replicas are included too, because the
  /// survivors might hold committed entries that they have not applied yet.
  func replicasToCheck(in result: RunResult<W>) -> [W.P] {
    let left = survivors(of: result)
    let hasLeader = leader(in: result.simulator).map(left.contains) ?? false
    return left.isEmpty || hasLeader
      ? left.map { result.simulator.processes[$0] } : result.simulator.processes
  }

  func scenario(
    _ workload: W, _ clients: Clients, disk: W.P.Disk, make: @escaping Simulator<W.P>.ProcessFactory
  ) -> Scenario<W> {
    Scenario(
      topology: run.deployment.topology(extra: extraNodes),
      environment: Environment(
        disk: run.deployment.disk, disks: run.deployment.disks, clocks: run.deployment.clocks,
        costs: run.deployment.processing), workload: workload,
      clients: clients, duration: run.load.warmUp + run.load.duration,
      settling: run.load.settling, warmUp: run.load.warmUp, disk: disk, make: make)
  }

  func measure() -> ProtocolMetrics {
    var events = 0
    let faults = schedule(&events)
    var scenario = scenario
    scenario.environment.faults = faults
    let result = scenario.run(seed: run.seed)
    var figures = MetricsCollector(run: run, faults: faults).figures(result.outcomes)
    figures.violations = violations(of: result)
    figures.events = events + result.simulator.counts.events
    return figures
  }

  func trace() -> [TraceEvent] {
    var events = 0
    var scenario = scenario
    scenario.environment.faults = schedule(&events)
    scenario.isTracing = true
    return scenario.run(seed: run.seed).simulator.trace
  }

  /// The fault schedule, with leader faults resolved to specific nodes.
  ///
  /// The leader at a given time is found by simulating the same run up to that time. This works
  /// because faults consume no random numbers before they begin.
  func schedule(_ events: inout Int) -> FaultSchedule {
    var schedule = FaultSchedule()
    for fault in run.faults.sorted(by: { $0.at < $1.at }) {
      let at = run.load.warmUp + max(0, fault.at)
      if case .fault(let known) = fault.what {
        schedule.entries.append(.init(at: at, lasting: fault.lasting, known))
      } else if case .nodeLoss(let targets) = fault.what {
        schedule.entries.append(.init(at: at, lasting: fault.lasting, .crash(targets)))
      } else if fault.what == .leaderCrash, run.kind.family == .publication {
        // Keep unsynced writes, because only the publishing service crashes. Its store stays up and
        // completes the commits that it has received.
        schedule.entries.append(
          .init(at: at, lasting: fault.lasting, .crash([.node(0)], unsynced: .kept)))
      } else if schedule.entries.isEmpty, run.kind.beginsWithFirstNode {
        let all = fault.what.faults(of: 0, among: run.deployment.nodes.count + extraNodes.count)
        schedule.entries += all.map { .init(at: at, lasting: fault.lasting, $0) }
      } else {
        var early = scenario
        early.environment.faults = schedule
        (early.duration, early.settling, early.recordsHistory) = (at, 0, false)
        let simulator = early.run(seed: run.seed).simulator
        events += simulator.counts.events
        for what in fault.what.faults(
          of: leader(in: simulator) ?? 0, among: run.deployment.nodes.count + extraNodes.count)
        {
          schedule.entries.append(.init(at: at, lasting: fault.lasting, what))
        }
      }
    }
    return schedule
  }

  func count() -> ProtocolCosts {
    let roundTrip: Nanoseconds = 2_000_000
    var unit = run
    unit.deployment = run.deployment.unit(roundTrip: roundTrip)
    unit.faults = []
    (unit.settings.work, unit.settings.lag, unit.settings.blockInterval) = (0, 0, 0)
    unit.load.reads = 0
    (unit.load.thinking, unit.load.duration) = (40_000_000, 2_000_000_000)
    unit.load.deadline = 2_000_000_000
    let busy = Self(run: unit).scenario.run(seed: run.seed)
    unit.deployment.clients = []
    let idle = Self(run: unit).scenario.run(seed: run.seed)
    let operations = Double(max(1, busy.answered))
    func each(_ busy: Int, _ idle: Int) -> Double { max(0, Double(busy - idle)) / operations }
    func ofNodes(_ counts: [Int]) -> Int {
      zip(W.P.messageKinds, counts).reduce(0) {
        $0 + (clientMessageKinds.contains($1.0) ? 0 : $1.1)
      }
    }
    let shortest = busy.latencies.map(\.shortest).max() ?? 0
    return ProtocolCosts(
      messages: each(ofNodes(busy.counts.sent), ofNodes(idle.counts.sent)),
      bytes: each(ofNodes(busy.counts.bytes), ofNodes(idle.counts.bytes)),
      roundTrips: Double(shortest) / Double(roundTrip),
      flushes: each(busy.counts.syncs, idle.counts.syncs), metadataBytes: metadataBytes,
      events: busy.counts.events + idle.counts.events)
  }
}

extension ProtocolFault.FaultAction {
  var destroysDisks: Bool { if case .nodeLoss = self { true } else { self == .leaderLoss } }

  /// Returns the simulator faults that implement this action, given the leader and the number of
  /// nodes.
  func faults(of leader: NodeID, among nodes: Int) -> [Fault] {
    let others = (0..<nodes).filter { $0 != leader }.map { Fault.Target.node($0) }
    return switch self {
    case .fault(let fault): [fault]
    case .nodeLoss(let targets): [.crash(targets)]
    case .leaderCrash, .leaderLoss: [.crash([.node(leader)])]
    case .leaderPause: [.pause([.node(leader)])]
    case .leaderCut: [.partition([[.node(leader)], others])]
    }
  }
}

extension Scenario {
  func simulator(faults: [FaultSchedule.Entry] = [], seed: UInt64) -> Simulator<W.P> {
    var environment = environment
    environment.faults = FaultSchedule(faults)
    return Simulator(
      topology: topology, environment: environment, seed: seed, disk: disk, make: make)
  }
}
