import ReferenceAlgorithms
import Simulation

/// Measures how long an event takes to reach the broker after its commit, averaged over commit
/// times throughout the relay's polling interval.
package struct PublicationTrial: Sendable {
  /// The time until the broker receives an event, in milliseconds.
  package let delay: SampleMean
  /// The window in which a crash makes the relay publish an event twice, in milliseconds. It is
  /// measured directly, because a few random crashes would miss such a short window.
  package let duplicateWindow: SampleMean

  package init(_ run: ProtocolRun) {
    let (scenario, phases) = (OutboxBench(run: run).scenario, Nanoseconds(16))
    let step = run.settings.pollingInterval / phases
    let sweeps = (0..<8).map { number in
      var run = run
      run.seed = run.seed &* 1_000 &+ UInt64(number)
      let first = run.phase(within: step)
      return (0..<phases).map { phase in
        Self.publish(
          at: first + phase * step, in: scenario, seed: run.seed &* 100 &+ UInt64(phase))
      }
    }
    delay = SampleMean(of: sweeps.map { SampleMean(of: $0.map(\.delay)).value })
    duplicateWindow = SampleMean(of: sweeps.map { SampleMean(of: $0.map(\.window)).value })
  }

  private static func publish(
    at time: Nanoseconds, in scenario: Scenario<OutboxBench.Rows>, seed: UInt64
  ) -> (delay: Double, window: Double) {
    let (service, broker, sites) = (0, 1, scenario.topology.nodes)
    var simulator = scenario.simulator(seed: seed)
    func nextStep(of node: NodeID) -> Nanoseconds? {
      while let occurrence = simulator.next(until: .max) {
        if case .stepped(node) = occurrence { return simulator.now }
      }
      return nil
    }
    while simulator.next(until: time) != nil {}
    _ = simulator.submit(0, to: service, from: sites[service])
    simulator.reportsSteps = true
    guard let committed = nextStep(of: service), let received = nextStep(of: broker) else {
      return (0, 0)
    }
    let sent = received - scenario.topology.oneWay(sites[service], sites[broker])
    var marked = sent
    while case .service(let relay) = simulator.processes[service], relay.hasPendingRow,
      let now = nextStep(of: service)
    {
      marked = now
    }
    return (Double(received - committed) / 1e6, Double(marked - sent) / 1e6)
  }
}
