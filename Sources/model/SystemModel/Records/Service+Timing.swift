import TextFormatting

/// The times of calls to a service, in seconds.
extension Service {
  /// The slowest declared response time.
  package var slowest: Double? { latency?.value.entries.last?.duration.value.inSeconds }

  /// The call timeout to use: 1.5 times the slowest declared response time, or else a default.
  package var timeout: Double {
    slowest.map { roundTime(1.5 * $0) } ?? (external?.value == true ? 10 : 2)
  }

  /// The estimated mean response time. The slowest 1% of calls raise it above the median by about a
  /// fifteenth of the gap between the median and the slowest time.
  package var meanTime: Double {
    let median = latency?.value.entries.first?.duration.value.inSeconds ?? 0.3
    guard let slowest, slowest > median else { return slowest.map { $0 / 3 } ?? median }
    return median + (slowest - median) / 15
  }
}
