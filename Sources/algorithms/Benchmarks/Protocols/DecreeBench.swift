import Quantities
import ReferenceAlgorithms
import Simulation

/// A node that runs a separate instance of single-decree Paxos for each write. A write's ID serves
/// as both the instance's decree number and the proposed value.
struct PaxosDecrees: Process {
  typealias Message = (decree: Int, message: SingleDecreePaxos.Message)
  typealias Timer = Int
  typealias Request = Int
  typealias Response = Int
  typealias Record = (decree: Int, state: SingleDecreePaxos.State)
  typealias Disk = [Int: SingleDecreePaxos.State]

  private let make: @Sendable (_ decree: Int) -> SingleDecreePaxos
  private var instances: [Int: SingleDecreePaxos] = [:]

  init(id: NodeID, nodes: Int, timeout: Nanoseconds, disk: Disk, seed: UInt64) {
    make = {
      SingleDecreePaxos(
        id: id, nodes: nodes, timeout: timeout, disk: disk[$0] ?? .init(), seed: seed &+ UInt64($0))
    }
  }

  mutating func step(_ input: Input<Self>, at now: LocalTime, effects: inout Effects<Self>) {
    switch input {
    case .start: break
    case .request(let decree, let id): step(decree, .request(decree, id: id), now, &effects)
    case .timer(let decree): step(decree, .timer(.retry), now, &effects)
    case .message(let sent, let from):
      step(sent.decree, .message(sent.message, from: from), now, &effects)
    }
  }

  private mutating func step(
    _ decree: Int, _ input: Input<SingleDecreePaxos>, _ now: LocalTime,
    _ effects: inout Effects<Self>
  ) {
    var own = Effects<SingleDecreePaxos>()
    var instance = instances[decree] ?? make(decree)
    instance.step(input, at: now, effects: &own)
    instances[decree] = instance
    for effect in own.list {
      switch effect {
      case .send(let message, let node): effects.send((decree, message), to: node)
      case .respond(let value, let id): effects.respond(value, to: id)
      case .setTimer(_, let span): effects.setTimer(decree, after: span)
      case .cancelTimer: effects.cancelTimer(decree)
      case .persist(let state): effects.persist((decree, state))
      case .sync: effects.sync()
      }
    }
  }

  static func write(_ record: Record, to disk: inout Disk) { disk[record.decree] = record.state }
  static func bytes(of message: Message) -> Int { 8 + SingleDecreePaxos.bytes(of: message.message) }
}

/// Paxos without a leader. The node nearest to a client proposes its write.
struct DecreeBench: ClientBench {
  let run: ProtocolRun

  var scenario: Scenario<NumberedRequests<PaxosDecrees>> {
    let (nodes, timeout) = (run.deployment.nodes.count, responseTimeout)
    return scenario(NumberedRequests(), clients(of: 0..<nodes, retries: true), disk: [:]) {
      PaxosDecrees(id: $0, nodes: nodes, timeout: timeout, disk: $1, seed: $2)
    }
  }

  func leader(in simulator: borrowing Simulator<PaxosDecrees>) -> NodeID? { nil }

  func violations(of result: RunResult<NumberedRequests<PaxosDecrees>>)
    -> [ProtocolMetrics.ViolationCount]
  {
    let kept = survivors(of: result).flatMap {
      result.simulator.disk(of: $0).values.compactMap { $0.accepted?.value }
    }
    return [result.lostRequests(kept: Set(kept))]
  }
}
