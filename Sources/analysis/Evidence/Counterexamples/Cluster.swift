import Analysis
import Quantities
import ReferenceAlgorithms
import Simulation
import SystemModel

/// A simulated replication protocol whose writes are identified by number.
protocol ReplicatedStore: Process {
  static func request(writing number: Int, to key: Int) -> Request
  static func isAcknowledgment(_ response: Response) -> Bool
  func has(_ number: Int) -> Bool
  var leads: Bool { get }
}

extension PrimaryBackup: ReplicatedStore {
  static func request(writing number: Int, to key: Int) -> Request {
    .write(key: key, value: number)
  }
  static func isAcknowledgment(_ response: Response) -> Bool { response == .written }
  func has(_ number: Int) -> Bool { log.contains { $0.key != nil && $0.value == number } }
  var leads: Bool { role == .primary }
}

extension LeaderlessQuorum: ReplicatedStore {
  static func request(writing number: Int, to key: Int) -> Request {
    .write(key: key, value: number, context: .init())
  }
  static func isAcknowledgment(_ response: Response) -> Bool {
    if case .written = response { true } else { false }
  }
  func has(_ number: Int) -> Bool {
    data.values.contains { $0.versions.contains { $0.value == number } }
  }
  var leads: Bool { false }
}

/// The nodes of a store in the simulator, with co-located clients that write at chosen times.
///
/// Times are relative to the first fault. The nodes acknowledge one write before that fault.
struct Cluster<P: ReplicatedStore> {
  struct Write {
    let number: Int
    let request: RequestID
    let asked: Nanoseconds
    var acknowledged: Nanoseconds?
  }

  private var simulator: Simulator<P>
  private(set) var writes: [Write] = []
  /// The first node that replaced node 0 as the leader, and the time at which it did so.
  private(set) var takeover: (node: NodeID, time: Nanoseconds)?
  private static var start: Nanoseconds { 4 * ScenarioContext.second }

  /// Starts the cluster. Returns `nil` if no write is acknowledged even without faults, because
  /// such a run would prove nothing.
  init?(
    _ places: [Place], _ context: ScenarioContext, faults: [FaultSchedule.Entry], disk: P.Disk,
    make: @escaping Simulator<P>.ProcessFactory
  ) {
    let inputs = context.inputs
    let topology = Simulation.Topology(
      places: places.map { .init($0.description) },
      roundTrips: places.map { from in
        places.map { nanoseconds(inputs.roundTrip(from: from, to: $0).medianMilliseconds) }
      }, nodes: Array(places.indices), link: .init(jitter: .exponential(meanMilliseconds: 0.02)))
    let entries = faults.map {
      FaultSchedule.Entry(at: Self.start + $0.at, lasting: $0.lasting, $0.fault)
    }
    simulator = Simulator(
      topology: topology, environment: Environment(faults: FaultSchedule(entries)),
      seed: context.seed, disk: disk, make: make)
    simulator.reportsSteps = true
    write(0, to: 0, at: -Self.start / 2)
    run(until: 0)
    guard writes.removeFirst().acknowledged != nil else { return nil }
  }

  var nodes: [P] { simulator.processes }

  /// Sends a write to a node at the given time. Without a `key`, each write goes to a different
  /// item.
  mutating func write(_ number: Int, to node: NodeID, at time: Nanoseconds, key: Int? = nil) {
    run(until: time)
    let request = P.request(writing: number, to: key ?? number)
    writes.append(
      Write(number: number, request: simulator.submit(request, to: node, from: node), asked: time))
  }

  mutating func run(until time: Nanoseconds) {
    while let occurrence = simulator.next(until: Self.start + time) {
      let now = simulator.now - Self.start
      switch occurrence {
      case .answered(let request, let response) where P.isAcknowledgment(response):
        if let index = writes.firstIndex(where: { $0.request == request }) {
          writes[index].acknowledged = now
        }
      case .stepped(let node) where node != 0 && takeover == nil:
        if simulator.processes[node].leads { takeover = (node, now) }
      default: break
      }
    }
  }

  var acknowledged: [Write] { writes.filter { $0.acknowledged != nil } }

  /// Returns the acknowledged writes that are missing from all of the surviving nodes.
  func lost(by survivors: [NodeID]) -> [Int] {
    acknowledged.map(\.number).filter { number in !survivors.contains { nodes[$0].has(number) } }
  }
}

extension Cluster where P == PrimaryBackup {
  /// Creates a cluster of a primary and its standbys. The last node is the failover manager.
  init?(
    _ replicas: ReplicaSet, fencing: PrimaryBackup.Fencing? = PrimaryBackup.Fencing.none,
    _ context: ScenarioContext,
    faults: [FaultSchedule.Entry]
  ) {
    let others = replicas.places.count - 1
    let acknowledgement: PrimaryBackup.Acknowledgement =
      if let ackTimeout = replicas.ackTimeout {
        .semiSynchronous(copies: others, least: replicas.minAcks - 1, timeout: ackTimeout)
      } else if replicas.minAcks > 1 { .synchronous(copies: replicas.minAcks - 1) } else {
        .asynchronous
      }
    var settings = PrimaryBackup.Settings(
      replicas: replicas.places.count, acknowledgement: acknowledgement,
      failover: fencing.map { .coordinator($0) } ?? PrimaryBackup.Failover.none)
    settings.timeout = replicas.failover
    settings.heartbeat = replicas.failover / 25
    settings.leaseTerm = replicas.lease
    let fixed = settings
    let manager = fencing == nil ? [] : [replicas.places[others]]
    self.init(replicas.places + manager, context, faults: faults, disk: .init()) {
      PrimaryBackup($0, settings: fixed, disk: $1, seed: $2)
    }
  }

  /// The leader with the latest epoch.
  var leader: NodeID {
    nodes.indices.filter { nodes[$0].leads }.max { nodes[$0].epoch < nodes[$1].epoch } ?? 0
  }
}

extension Cluster where P == LeaderlessQuorum {
  /// Creates a cluster with one replica in each location and the given write quorum.
  init?(
    _ places: [Place], quorum: Int, conflict: Siblings.Conflict = .lastWriterWins,
    _ context: ScenarioContext,
    faults: [FaultSchedule.Entry]
  ) {
    var settings = LeaderlessQuorum.Settings(
      replicas: places.count, read: 1, write: min(quorum, places.count), conflict: conflict)
    settings.timeout = 2 * ScenarioContext.second
    let fixed = settings
    self.init(places, context, faults: faults, disk: .init()) {
      LeaderlessQuorum($0, settings: fixed, disk: $1, seed: $2)
    }
  }
}

extension FaultSchedule.Entry {
  static func cut(_ one: [NodeID], from other: [NodeID], for span: Nanoseconds? = nil) -> Self {
    Self(at: 0, lasting: span, .partition([one.map { .node($0) }, other.map { .node($0) }]))
  }

  static func crash(_ nodes: [NodeID], at time: Nanoseconds, for span: Nanoseconds? = nil) -> Self {
    Self(at: time, lasting: span, .crash(nodes.map { .node($0) }))
  }
}
