import ReferenceAlgorithms
import Simulation

/// A protocol whose operations have several effects, so that a crash can fall between them.
protocol InterruptibleBench: ClientBench {
  /// Counts the operations that have had some of their effects, but not all.
  func unfinished(in simulator: borrowing Simulator<W.P>) -> Int
  /// Whether it is certain that no further operation will finish.
  func isFinal(_ simulator: borrowing Simulator<W.P>) -> Bool
}

/// What one crash does to the operations in flight.
struct Interruption: Sendable {
  /// The number of operations that are unfinished when the node restarts.
  var stuck = 0
  /// The number of operations that never finish.
  var abandoned = 0
  /// The time from the restart until the last recoverable operation finishes.
  var recovery: Nanoseconds = 0
}

extension InterruptibleBench {
  func isFinal(_ simulator: borrowing Simulator<W.P>) -> Bool { false }

  /// Counts the unfinished operations when the crashed node restarts, and again at doubling
  /// intervals for over a minute to see which ones recover.
  func interruption() -> Interruption {
    var (scenario, events) = (scenario, 0)
    scenario.environment.faults = schedule(&events)
    let restart = scenario.environment.faults.end ?? scenario.duration
    scenario.settling = restart - 1 - scenario.duration
    var simulator = scenario.run(seed: run.seed).simulator
    let stuck = unfinished(in: simulator)
    var result = Interruption(stuck: stuck, abandoned: stuck)
    for elapsed in (0..<12).map({ Nanoseconds(40_000_000) << $0 }) where result.abandoned > 0 {
      let before = simulator.counts.events
      while simulator.next(until: restart + elapsed) != nil {}
      guard simulator.counts.events > before else { continue }
      let left = unfinished(in: simulator)
      if left < result.abandoned { (result.abandoned, result.recovery) = (left, elapsed) }
      if isFinal(simulator) { break }
    }
    return result
  }
}
