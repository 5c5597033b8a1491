package struct AlgorithmResult: Sendable, Hashable {
  package var id: String
  package var summary: String
  /// The unit of the input size, such as `nodes` or `elements`.
  package var parameter: String
  /// The results for each size, in ascending order of size.
  package var sizes: [SizeResult]

  /// The operation names, in benchmark order.
  package var operationNames: [String] {
    var names: [String] = []
    for name in sizes.flatMap({ $0.operations.map(\.name) }) where !names.contains(name) {
      names.append(name)
    }
    return names
  }

  /// How an operation's time grows with the size; `nil` with fewer than three sizes.
  package func growth(of operation: String) -> GrowthFit? {
    GrowthFit(
      sizes.compactMap { size in size[operation].map { (size.size, $0.median) } })
  }
}

package struct SizeResult: Sendable, Hashable {
  package var size: Int
  /// The encoded size in bytes, excluding the values.
  package var metadataBytes: Int?
  /// The memory used by one node's state.
  package var memoryBytes: Int?
  package var operations: [OperationResult]

  package subscript(operation: String) -> OperationResult? {
    operations.first { $0.name == operation }
  }
}

/// The timings of one operation at one size, in nanoseconds per operation.
package struct OperationResult: Sendable, Hashable {
  /// The largest relative uncertainty at which a median counts as repeatable.
  package static let tolerance = 0.05
  /// The minimum number of rounds. With fewer, even the full range of the round medians contains
  /// the true median less than 90% of the time.
  package static let minimumRounds = 5

  package let name: String
  /// The median of each round, in round order.
  package let roundMedians: [Double]
  /// The median of the round medians. This is the reported value.
  package let median: Double
  /// A confidence interval for the true median, assuming that rounds differ only by chance.
  package let interval: SampleStatistics.MedianInterval?
  /// The interquartile range of all samples.
  package let interquartileRange: Double
  /// The number of samples far outside the quartiles.
  package let outliers: Int
  package let samples: Int

  /// Creates a result from `rounds`, which holds the samples of each round in nanoseconds per
  /// operation.
  package init(name: String, rounds: [[Double]]) {
    let all = SampleStatistics(rounds.joined())
    self.init(
      name: name, roundMedians: rounds.map { SampleStatistics($0).median },
      interquartileRange: all.interquartileRange, outliers: all.outliers,
      samples: all.sorted.count)
  }

  /// Restores a result from a saved run.
  init(
    name: String, roundMedians: [Double], interquartileRange: Double, outliers: Int, samples: Int
  ) {
    self.name = name
    self.roundMedians = roundMedians
    self.interquartileRange = interquartileRange
    self.outliers = outliers
    self.samples = samples
    let medians = SampleStatistics(roundMedians)
    median = medians.median
    interval = medians.medianInterval()
  }

  /// The distance from the median to the farther end of its confidence interval, as a fraction of
  /// the median.
  package var uncertainty: Double {
    guard let interval, median > 0 else { return 0 }
    return max(interval.high - median, median - interval.low) / median
  }

  /// Whether there are enough rounds for `uncertainty` to be meaningful.
  package var hasEnoughRounds: Bool { roundMedians.count >= Self.minimumRounds }

  /// Whether the median of another run is expected to be within 5% of this one, based on the
  /// variation between rounds.
  package var isRepeatable: Bool { hasEnoughRounds && uncertainty <= Self.tolerance }

  /// The relative change of the median from the first half of the run to the second: 0.1 means 10%
  /// slower. The value is `nil` if there are fewer than four rounds.
  package var drift: Double? {
    guard roundMedians.count >= 4 else { return nil }
    let half = roundMedians.count / 2
    let first = SampleStatistics(roundMedians.prefix(half)).median
    let second = SampleStatistics(roundMedians.suffix(half)).median
    return first > 0 ? second / first - 1 : nil
  }
}
