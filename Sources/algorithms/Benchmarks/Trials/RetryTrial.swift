import Quantities
import ReferenceAlgorithms
import Simulation

/// Crashes the leader of a Raft group with requests in flight, and counts each request's effects
/// after its client has reacted to the missing response.
package struct RetryTrial: Sendable {
  package enum Policy: Sendable {
    case never
    /// The client sends a new request.
    case blind
    /// The client sends the same session and sequence number, which the state machine remembers.
    case keyed
  }

  /// The shares of the requests in flight that took effect twice, and not at all.
  package let repeated: SampleMean
  package let missing: SampleMean
  /// How long a request is in flight.
  package let latency: Nanoseconds

  private static let requests = 100

  package init(_ run: ProtocolRun, _ policy: Policy) {
    let (bench, client, crash) = (RaftBench(run: run), run.deployment.clients[0], run.load.warmUp)
    let latency = FaultTrial(run, rate: 1, faults: 1).latency.quantile(0.5) ?? 1
    var simulator = bench.simulator(faults: [.crash([0], at: crash)])
    var waiting: [RequestID: Int] = [:]

    func advance(to time: Nanoseconds) {
      while let occurrence = simulator.next(until: time) {
        if case .answered(let id, .done) = occurrence { waiting[id] = nil }
      }
    }
    // Each attempt writes a key of its own, so that the store shows which ones took effect.
    func send(_ request: Int, attempt: Int, number: Int) -> RequestID {
      simulator.submit(
        Raft.request(.write(key: 2 * request + attempt, value: 1), client: request, number: number),
        to: bench.leader(in: simulator) ?? 0, from: client)
    }

    for request in 0..<Self.requests {
      advance(
        to: crash - latency + latency * Nanoseconds(2 * request + 1)
          / Nanoseconds(2 * Self.requests))
      waiting[send(request, attempt: 0, number: 1)] = request
    }
    advance(to: crash + 4 * run.settings.electionTimeout.upperBound)
    for request in waiting.values.sorted() where policy != .never {
      _ = send(request, attempt: 1, number: policy == .keyed ? 1 : 2)
    }
    advance(to: simulator.now + 4 * latency + run.settings.electionTimeout.upperBound)

    let values = simulator.processes[bench.leader(in: simulator) ?? 1].store.values
    let effects = (0..<Self.requests).map {
      values[2 * $0, default: 0] + values[2 * $0 + 1, default: 0]
    }
    func share(_ count: Int) -> SampleMean {
      SampleMean(Double(effects.count { $0 == count }) / Double(Self.requests))
    }
    (repeated, missing, self.latency) = (share(2), share(0), latency)
  }
}
