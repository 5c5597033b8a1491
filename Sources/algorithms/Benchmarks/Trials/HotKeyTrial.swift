import Quantities
import Simulation

/// Simulates updates that queue for the lock of a row. Each chooses one of several rows at random, so
/// one row's share of the updates stands for all.
package struct HotKeyTrial: Sendable {
  package struct Result: Sendable {
    /// The share of the updates that gave up.
    package let timedOut: SampleMean
    /// The median time of the others until they commit, in milliseconds.
    package let median: SampleMean
  }

  /// The time for which an update waits for the lock, in seconds.
  package static let timeout = 1.0
  /// The length of a run, in seconds, and the bounds on its number of updates.
  private static let (duration, updates) = (10.0, 1_000.0...500_000.0)

  private let perSecond: Double
  private let hold: Double

  /// - Parameter hold: The time for which an update holds its row, in seconds.
  package init(perSecond: Double, hold: Double) { (self.perSecond, self.hold) = (perSecond, hold) }

  package func run(rows: Int, runs: Int, seed: UInt64) -> Result {
    var random = SeededGenerator(seed: seed)
    let rate = perSecond / Double(rows)
    let count = Int(
      min(max(rate * Self.duration, Self.updates.lowerBound), Self.updates.upperBound))
    let results = (0..<runs).map { _ -> (timedOut: Double, median: Double) in
      var (now, free, times) = (0.0, 0.0, [Double]())
      for _ in 0..<count {
        now += DelaySampler.exponential(&random) / rate
        guard free - now <= Self.timeout else { continue }
        free = max(free, now) + hold
        times.append(free - now)
      }
      return (1 - Double(times.count) / Double(count), 1_000 * times.sorted()[times.count / 2])
    }
    return Result(
      timedOut: SampleMean(of: results.map(\.timedOut)),
      median: SampleMean(of: results.map(\.median)))
  }
}
