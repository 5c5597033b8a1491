import Quantities
import ReferenceAlgorithms
import Simulation

/// A replication protocol whose writes are identified by number.
package protocol ScriptedStore: Process {
  static func simulator(for run: ProtocolRun, faults: [FaultSchedule.Entry]) -> Simulator<Self>
  static func request(writing number: Int, to key: Int) -> Request
  static func isAcknowledgment(_ response: Response) -> Bool
  func has(_ number: Int) -> Bool
  var leads: Bool { get }
}

extension PrimaryBackup: ScriptedStore {
  package static func simulator(for run: ProtocolRun, faults: [FaultSchedule.Entry])
    -> Simulator<Self>
  {
    PrimaryBackupBench(run: run).simulator(faults: faults)
  }

  package static func request(writing number: Int, to key: Int) -> Request {
    .write(key: key, value: number)
  }

  package static func isAcknowledgment(_ response: Response) -> Bool { response == .written }
  package func has(_ number: Int) -> Bool { log.contains { $0.key != nil && $0.value == number } }
  package var leads: Bool { role == .primary }
}

extension LeaderlessQuorum: ScriptedStore {
  package static func simulator(for run: ProtocolRun, faults: [FaultSchedule.Entry])
    -> Simulator<Self>
  {
    QuorumBench(run: run).simulator(faults: faults)
  }

  package static func request(writing number: Int, to key: Int) -> Request {
    .write(key: key, value: number, context: .init())
  }

  package static func isAcknowledgment(_ response: Response) -> Bool { response == .written }

  package func has(_ number: Int) -> Bool {
    data.values.contains { $0.versions.contains { $0.value == number } }
  }

  package var leads: Bool { false }
}

/// A protocol run without random load, whose caller writes to chosen nodes at chosen times.
///
/// Times are relative to the first fault. The nodes acknowledge one write before that fault.
package struct ScriptedRun<P: ScriptedStore> {
  package struct Write {
    package let number: Int
    let request: RequestID
    package let asked: Nanoseconds
    package var acknowledged: Nanoseconds?
  }

  private let sites: [Topology.SiteID]
  private var simulator: Simulator<P>
  package private(set) var writes: [Write] = []
  /// The first node that replaced node 0 as the leader, and the time at which it did so.
  package private(set) var takeover: (node: NodeID, time: Nanoseconds)?

  private static var start: Nanoseconds { 4_000_000_000 }

  /// Returns `nil` if no write is acknowledged even without faults, because such a run would prove
  /// nothing.
  package init?(_ run: ProtocolRun, faults: [FaultSchedule.Entry]) {
    sites = run.deployment.nodes
    simulator = P.simulator(
      for: run, faults: faults.map { .init(at: Self.start + $0.at, lasting: $0.lasting, $0.fault) })
    simulator.reportsSteps = true
    write(0, to: 0, at: -Self.start / 2)
    self.run(until: 0)
    guard writes.removeFirst().acknowledged != nil else { return nil }
  }

  package var nodes: [P] { simulator.processes }

  /// Sends a write to a node from its own site. Without a `key`, each write goes to a different item.
  package mutating func write(_ number: Int, to node: NodeID, at time: Nanoseconds, key: Int? = nil)
  {
    run(until: time)
    let request = P.request(writing: number, to: key ?? number)
    let id = simulator.submit(request, to: node, from: sites[node])
    writes.append(Write(number: number, request: id, asked: time))
  }

  package mutating func run(until time: Nanoseconds) {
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

  package var acknowledged: [Write] { writes.filter { $0.acknowledged != nil } }

  /// The acknowledged writes that are missing from all of the surviving nodes.
  package func lost(by survivors: [NodeID]) -> [Int] {
    acknowledged.map(\.number).filter { number in !survivors.contains { nodes[$0].has(number) } }
  }
}

extension ScriptedRun where P == PrimaryBackup {
  /// The leader with the latest epoch.
  package var leader: NodeID {
    nodes.indices.filter { nodes[$0].leads }.max { nodes[$0].epoch < nodes[$1].epoch } ?? 0
  }
}

extension FaultSchedule.Entry {
  package static func cut(_ one: [NodeID], from other: [NodeID], for span: Nanoseconds? = nil)
    -> Self
  {
    Self(at: 0, lasting: span, .partition([one.map { .node($0) }, other.map { .node($0) }]))
  }

  package static func crash(_ nodes: [NodeID], at time: Nanoseconds, for span: Nanoseconds? = nil)
    -> Self
  {
    Self(at: time, lasting: span, .crash(nodes.map { .node($0) }))
  }
}
