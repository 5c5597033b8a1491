import Quantities
import ReferenceAlgorithms
import Simulation

/// Sends pairs of requests that read the same row of a Raft store at once, check it and increment it.
package struct RaceTrial: Sendable {
  /// The share of the requests that were acknowledged although another overwrote what they had read.
  package let unchecked: SampleMean
  /// The share of the requests that had to read again.
  package let retried: SampleMean
  /// The mean time from a request's first read to its outcome, in milliseconds.
  package let duration: SampleMean

  private static let requests = 100

  /// - Parameter isConditional: Whether the write is a compare-and-set on the value that was read.
  /// - Parameter limit: The value from which a request is rejected.
  package init(_ run: ProtocolRun, isConditional: Bool, limit: Int = .max) {
    var simulator = RaftBench(run: run).simulator()
    var (pending, number) = ([RequestID: Int](), 0)
    var (acknowledged, retries, times) = (0, 0, [Double]())

    func send(_ command: KeyValueStore.Command, for request: Int) {
      number += 1
      let operation = KeyValueStore.Operation(client: request, number: number, command: command)
      pending[simulator.submit(.operation(operation), to: 0, from: run.deployment.clients[0])] =
        request
    }

    while simulator.next(until: run.load.warmUp) != nil {}
    for request in 0..<Self.requests { send(.read(request / 2), for: request) }
    while !pending.isEmpty, let occurrence = simulator.next(until: 4 * run.load.warmUp) {
      guard case .answered(let id, .done(let output)) = occurrence,
        let request = pending.removeValue(forKey: id)
      else { continue }
      let row = request / 2
      switch output {
      case .value(let value) where value < limit:
        send(
          isConditional ? .compareAndSet(row, expected: value, value + 1) : .write(row, value + 1),
          for: request)
        continue
      case .swapped(false):
        retries += 1
        send(.read(row), for: request)
        continue
      case .written, .swapped(true): acknowledged += 1
      case .value: break
      }
      times.append(Double(simulator.now - run.load.warmUp) / 1e6)
    }

    let stored = simulator.processes[0].store.values.values.reduce(0, +)
    unchecked = SampleMean(Double(acknowledged - stored) / Double(Self.requests))
    retried = SampleMean(Double(retries) / Double(Self.requests))
    duration = SampleMean(SampleMean(of: times).value)
  }
}
