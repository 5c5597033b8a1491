/// Compares a run with a baseline, and finds the changes that exceed the noise of both.
///
/// A timing counts as changed if three conditions hold: the round medians differ in a Mann-Whitney
/// test (p <= 0.01); the shift exceeds the combined uncertainty of the runs (the root sum of
/// squares); and the shift exceeds 5%, which is how much runs can differ on a quiet machine.
/// The test alone is not enough, because the rounds of one run are correlated.
/// Metadata sizes are exact, so any difference is a change.
package struct OperationComparison: Sendable, Hashable {
  /// The largest p-value at which two timings count as different.
  package static let significance = 0.01

  package enum Verdict: String, Sendable, Hashable {
    /// The change is too small to detect.
    case unchanged
    case faster
    case slower
  }

  /// The timings of one operation at one size in both runs.
  package struct Row: Sendable, Hashable {
    /// The benchmark's name, such as `vector-clock merge at 100 nodes`.
    package var name: String
    /// Nanoseconds per operation in the baseline.
    package var before: Double
    /// Nanoseconds per operation in this run.
    package var now: Double
    /// The change as a fraction of the baseline median.
    package var shift: Double
    /// The relative change that the noise of both runs can explain.
    package var noise: Double
    /// The p-value of the rank test.
    package var probability: Double
    package var verdict: Verdict
  }

  package struct ByteChange: Sendable, Hashable {
    /// The measurement's name, such as `vector-clock at 100 nodes: metadata`.
    package var name: String
    package var before: Int
    package var now: Int
  }

  /// The operations that were measured in both runs.
  package var rows: [Row] = []
  /// Changes in metadata size, and changes of more than 5% in memory use. Smaller memory changes
  /// are ignored because the allocator rounds sizes and caches blocks.
  package var bytes: [ByteChange] = []
  /// The operations that were measured only in this run.
  package var added: [String] = []
  /// The operations that were measured only in the baseline. Only algorithms in this run are
  /// considered.
  package var missing: [String] = []

  /// Whether the runs have enough rounds for the rank test to reach significance.
  package private(set) var canDetectChanges = false

  /// The rows whose timing changed, largest change first.
  package var changed: [Row] {
    rows.filter { $0.verdict != .unchanged }
      .sorted { (abs($1.shift), $0.name) < (abs($0.shift), $1.name) }
  }

  package init(_ now: [AlgorithmResult], against before: [AlgorithmResult]) {
    for algorithm in now {
      let earlier = before.first { $0.id == algorithm.id }
      for size in algorithm.sizes {
        compare(size, with: earlier?.sizes.first { $0.size == size.size }, of: algorithm)
      }
      for size in earlier?.sizes ?? [] {
        let current = algorithm.sizes.first { $0.size == size.size }
        missing += size.operations.filter { current?[$0.name] == nil }
          .map { Self.name($0.name, size, algorithm) }
      }
    }
  }

  private static func name(_ operation: String, _ size: SizeResult, _ algorithm: AlgorithmResult)
    -> String
  {
    "\(algorithm.id) \(operation) at \(BenchmarkNumber.grouped(size.size)) \(algorithm.parameter)"
  }

  private mutating func compare(
    _ size: SizeResult, with earlier: SizeResult?, of algorithm: AlgorithmResult
  ) {
    for operation in size.operations {
      let name = Self.name(operation.name, size, algorithm)
      if let old = earlier?[operation.name] {
        rows.append(Self.row(name, operation, old))
        let (left, right) = (operation.roundMedians.count, old.roundMedians.count)
        let extreme = RankTest.probability(
          (0..<left).map { Double($0) }, (0..<right).map { Double(left + $0) })
        canDetectChanges = canDetectChanges || extreme <= Self.significance
      } else {
        added.append(name)
      }
    }
    let place = "\(algorithm.id) at \(BenchmarkNumber.grouped(size.size)) \(algorithm.parameter)"
    if let now = size.metadataBytes, let old = earlier?.metadataBytes, now != old {
      bytes.append(ByteChange(name: "\(place): metadata", before: old, now: now))
    }
    if let now = size.memoryBytes, let old = earlier?.memoryBytes,
      abs(Double(now - old)) > 0.05 * Double(max(now, old))
    {
      bytes.append(ByteChange(name: "\(place): memory", before: old, now: now))
    }
  }

  private static func row(_ name: String, _ now: OperationResult, _ old: OperationResult) -> Row {
    let shift = old.median > 0 ? now.median / old.median - 1 : 0
    let noise = (now.uncertainty * now.uncertainty + old.uncertainty * old.uncertainty).squareRoot()
    let probability = RankTest.probability(now.roundMedians, old.roundMedians)
    let isBeyond =
      probability <= significance && abs(shift) > noise && abs(shift) > OperationResult.tolerance
    return Row(
      name: name, before: old.median, now: now.median, shift: shift, noise: noise,
      probability: probability, verdict: isBeyond ? (shift < 0 ? .faster : .slower) : .unchanged)
  }
}
