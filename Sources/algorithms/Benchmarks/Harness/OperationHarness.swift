import Quantities
import ReferenceAlgorithms

/// Measures the wall-clock time of operations on this machine.
///
/// Each benchmark is first warmed up and calibrated to find how many iterations fill a sample. All
/// benchmarks are then measured in every round, in a different order each time. A change in machine
/// conditions thus affects all benchmarks equally and shows up as variation between rounds. A
/// round's median is robust against an interruption, and the round medians are the observations for
/// confidence intervals and comparisons.
package struct OperationHarness {
  package struct Settings: Sendable, Hashable {
    /// The number of rounds. With 9 rounds, the second smallest and second largest medians form a
    /// 96% confidence interval for the true median.
    package var rounds: Int
    /// Samples per benchmark per round.
    package var samples: Int
    /// The duration of a sample, which must be much longer than the cost of reading the clock.
    package var sampleTime: Nanoseconds
    /// How long a benchmark runs before its first sample is recorded.
    package var warmUp: Nanoseconds
    /// The seed used to shuffle the order of the benchmarks in each round.
    package var seed: UInt64

    /// Creates the settings, clamping `warmUp` to at least 0 and the other counts and durations to
    /// at least 1.
    package init(
      rounds: Int = 9, samples: Int = 5, sampleTime: Nanoseconds = 1_000_000,
      warmUp: Nanoseconds = 5_000_000, seed: UInt64 = 1
    ) {
      self.rounds = max(1, rounds)
      self.samples = max(1, samples)
      self.sampleTime = max(1, sampleTime)
      self.warmUp = max(0, warmUp)
      self.seed = seed
    }
  }

  /// The maximum number of iterations per sample, which guards against a clock that does not
  /// advance.
  static let maxIterations = 1 << 30

  private let settings: Settings
  private let clock: () -> Nanoseconds
  private let heapBytes: () -> Int?

  /// Creates a harness. `clock` must be monotonic, and `heapBytes` returns the number of bytes
  /// currently allocated, or `nil` if that is unknown.
  package init(
    settings: Settings = Settings(), clock: @escaping () -> Nanoseconds,
    heapBytes: @escaping () -> Int? = { nil }
  ) {
    self.settings = settings
    self.clock = clock
    self.heapBytes = heapBytes
  }

  /// Runs all benchmarks of the given algorithms.
  ///
  /// - Parameter progress: Receives the completed fraction, from 0 to 1.
  package func run(
    _ algorithms: [AlgorithmBenchmarks], progress: (Double) -> Void = { _ in }
  ) -> [AlgorithmResult] {
    var subjects: [(algorithm: Int, size: Int, subject: BenchmarkSubject)] = []
    for (index, algorithm) in algorithms.enumerated() {
      subjects += algorithm.sizes.map { (index, $0, algorithm.subject($0)) }
    }
    var entries: [Entry] = []
    for (place, subject) in subjects.enumerated() {
      entries += subject.subject.operations.map { Entry(subject: place, benchmark: $0) }
    }
    let all = Double(max(1, entries.count * (settings.rounds + 1)))
    for index in entries.indices {
      entries[index].iterations = calibrated(entries[index].benchmark)
      progress(Double(index + 1) / all)
    }
    var random = SeededGenerator(seed: settings.seed)
    for round in 0..<settings.rounds {
      let done = entries.count * (round + 1)
      for (place, index) in entries.indices.shuffled(using: &random).enumerated() {
        measure(&entries[index])
        progress(Double(done + place + 1) / all)
      }
    }
    return algorithms.enumerated().map { index, algorithm in
      AlgorithmResult(
        id: algorithm.id, summary: algorithm.summary, parameter: algorithm.parameter,
        sizes: subjects.indices.filter { subjects[$0].algorithm == index }.map { place in
          let subject = subjects[place].subject
          return SizeResult(
            size: subjects[place].size, metadataBytes: subject.metadataBytes,
            memoryBytes: subject.states.flatMap(memory),
            operations: entries.filter { $0.subject == place }.map {
              OperationResult(name: $0.benchmark.name, rounds: $0.rounds)
            })
        })
    }
  }

  private struct Entry {
    var subject: Int
    var benchmark: OperationBenchmark
    var iterations = 1
    /// The samples of each round, in nanoseconds per operation.
    var rounds: [[Double]] = []
  }

  /// Warms up the benchmark and returns the number of iterations that take one sample's duration.
  private func calibrated(_ benchmark: OperationBenchmark) -> Int {
    let round = benchmark.begin()
    let start = clock()
    var iterations = 1
    while true {
      let span = time(round, iterations)
      let isLongEnough = span >= settings.sampleTime / 2
      if isLongEnough && clock() - start >= settings.warmUp {
        let wanted = Double(iterations) * Double(settings.sampleTime) / Double(max(1, span))
        return max(1, min(Self.maxIterations, Int(wanted.rounded())))
      }
      if !isLongEnough {
        if iterations >= Self.maxIterations { return iterations }
        iterations *= 2
      }
    }
  }

  private func measure(_ entry: inout Entry) {
    let round = entry.benchmark.begin()
    // Warm the caches with the new state. A quarter of a sample's iterations is enough.
    round.run(max(1, entry.iterations / 4))
    let operations = Double(entry.iterations * max(1, entry.benchmark.operations))
    entry.rounds.append(
      (0..<settings.samples).map { _ in Double(time(round, entry.iterations)) / operations })
  }

  private func time(_ round: any BenchmarkRound, _ iterations: Int) -> Nanoseconds {
    let start = clock()
    round.run(iterations)
    return clock() - start
  }

  /// The heap bytes used by one node's state. Averages over many states to amortize allocator
  /// overhead. Takes the median of several measurements, because freed blocks in the allocator's
  /// cache count as allocated and can distort a single measurement.
  private func memory(_ states: (Int) -> AnyObject) -> Int? {
    guard let first = used(1, states), let bytes = first.max() else { return nil }
    let count = min(256, (1 << 16) / max(1, bytes))
    guard count > 1 else { return Int(SampleStatistics(first.map(Double.init)).median) }
    return used(count, states).map { Int(SampleStatistics($0.map(Double.init)).median) }
  }

  /// Measures the bytes per state three times, keeping the states from earlier measurements alive.
  private func used(_ count: Int, _ states: (Int) -> AnyObject) -> [Int]? {
    var kept: [AnyObject] = []
    kept.reserveCapacity(3)
    var bytes: [Int] = []
    bytes.reserveCapacity(3)
    for _ in 0..<3 {
      guard let before = heapBytes() else { return nil }
      kept.append(states(count))
      guard let after = heapBytes() else { return nil }
      bytes.append(max(0, after - before) / count)
    }
    keep(kept)
    return bytes
  }
}
