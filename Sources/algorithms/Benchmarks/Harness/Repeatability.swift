/// Estimates from the variation between rounds whether another run on this machine would give the
/// same results. If not, it also identifies the likely sources of noise.
package struct Repeatability: Sendable, Hashable {
  /// A benchmark whose rounds vary too much.
  package struct UncertainBenchmark: Sendable, Hashable {
    /// The benchmark's name, such as `vector-clock merge at 100 nodes`.
    package var name: String
    /// The distance from the median to the farther end of its confidence interval, as a fraction of
    /// the median.
    package var uncertainty: Double
  }

  /// How many benchmarks were measured.
  package var measured: Int
  /// Whether there were enough rounds to estimate the variation between them.
  package var isKnown: Bool
  /// The benchmarks whose median is uncertain by more than 5%, most uncertain first.
  package var doubtful: [UncertainBenchmark]
  /// The median, over all benchmarks, of the relative change from the first half of the run to the
  /// second. 0.1 means 10% slower.
  package var drift: Double?
  /// The likely sources of noise, most likely first; empty if there are none.
  package var causes: [String]

  /// The drift threshold. A larger drift across all benchmarks is attributed to the machine.
  static let noticeableDrift = 0.03
  /// The run is noisy if more than this fraction of its benchmarks is uncertain.
  static let tolerableShare = 0.05

  /// Whether every benchmark is accurate to 5% and the two halves of the run agree.
  package var holds: Bool { isKnown && doubtful.isEmpty && !drifts }

  /// Whether the noise is widespread enough to be attributed to the machine instead of to
  /// individual benchmarks.
  package var isNoisy: Bool {
    drifts || Double(doubtful.count) > Self.tolerableShare * Double(measured)
  }

  private var drifts: Bool { abs(drift ?? 0) > Self.noticeableDrift }

  /// Assesses a run. `before` and `after` are the system counters at its start and end.
  package init(
    _ results: [AlgorithmResult], on machine: Machine, before: MachineReading, after: MachineReading
  ) {
    let all = results.flatMap { algorithm in
      algorithm.sizes.flatMap { size in
        size.operations.map { operation in
          let place = "at \(BenchmarkNumber.grouped(size.size)) \(algorithm.parameter)"
          return (name: "\(algorithm.id) \(operation.name) \(place)", operation: operation)
        }
      }
    }
    measured = all.count
    let assessed = all.filter { $0.operation.hasEnoughRounds }
    isKnown = assessed.count == all.count
    doubtful = assessed.filter { !$0.operation.isRepeatable }
      .map { UncertainBenchmark(name: $0.name, uncertainty: $0.operation.uncertainty) }
      .sorted { ($1.uncertainty, $0.name) < ($0.uncertainty, $1.name) }
    let drifts = assessed.compactMap(\.operation.drift)
    drift = drifts.isEmpty ? nil : SampleStatistics(drifts).median
    causes = []
    if isKnown, !holds { causes = Self.causes(drift: drift, machine, before, after) }
  }

  /// Returns the likely causes of noise, ordered from the strongest evidence to the weakest.
  private static func causes(
    drift: Double?, _ machine: Machine, _ before: MachineReading, _ after: MachineReading
  ) -> [String] {
    let span = after.seconds - before.seconds
    guard span > 0 else { return [] }
    var causes: [String] = []
    if let stolen = difference(before.stolenSeconds, after.stolenSeconds) {
      let share = stolen / span
      if share > 0.005 {
        causes.append("the hypervisor gave \(percent(share)) of a core's time to other machines")
      }
    }
    if let busy = difference(before.busySeconds, after.busySeconds),
      let own = difference(before.ownSeconds, after.ownSeconds)
    {
      let others = max(0, busy - own) / span
      if others > 0.1 {
        causes.append(
          "other processes kept \(BenchmarkNumber.decimal(others)) of \(machine.cores) "
            + "core\(machine.cores == 1 ? "" : "s") busy")
      }
    }
    if let switches = after.interruptions.flatMap({ after in before.interruptions.map { after - $0 }
    }),
      Double(switches) / span > 20
    {
      causes.append("the process was preempted \(Int(Double(switches) / span)) times per second")
    }
    // The load average lags by a minute, so use it only if CPU times are not available.
    if after.busySeconds == nil,
      let load = [before.loadAverage, after.loadAverage].compactMap({ $0 }).max(),
      load > Double(machine.cores)
    {
      causes.append(
        "the load average was \(BenchmarkNumber.decimal(load)) on \(machine.cores) "
          + "core\(machine.cores == 1 ? "" : "s")")
    }
    if let governor = machine.frequencyGovernor, governor != "performance" {
      causes.append("the CPU frequency varies (governor '\(governor)')")
    }
    if let drift, abs(drift) > noticeableDrift, causes.isEmpty {
      causes.append(
        "the machine became \(drift > 0 ? "slower" : "faster") during the run, which can "
          + "happen when the CPU frequency or temperature changes")
    }
    return causes
  }

  private static func difference(_ before: Double?, _ after: Double?) -> Double? {
    guard let before, let after else { return nil }
    return max(0, after - before)
  }

  private static func percent(_ share: Double) -> String { BenchmarkNumber.percent(share) }
}
