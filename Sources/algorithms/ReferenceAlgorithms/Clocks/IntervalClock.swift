/// A reading of an interval clock. The true time is between `earliest` and `latest`.
package struct ClockInterval: Hashable, Sendable {
  package var earliest: Nanoseconds
  package var latest: Nanoseconds

  package init(earliest: Nanoseconds, latest: Nanoseconds) {
    self.earliest = min(earliest, latest)
    self.latest = max(earliest, latest)
  }

  /// Whether `moment` has certainly passed.
  package func isAfter(_ moment: Nanoseconds) -> Bool { earliest > moment }

  package static let metadataBytes = 16
}

/// A clock with a known error bound ε, which grows by drift between synchronizations.
///
/// - Source: Corbett et al., Spanner, OSDI 2012, §3 (TrueTime).
package struct IntervalClock: Hashable, Sendable {
  package var boundAfterSync: Nanoseconds
  package var driftPartsPerMillion: Int64
  package private(set) var syncedAt: LocalTime
  package private(set) var syncedTo: Nanoseconds

  package init(
    boundAfterSync: Nanoseconds, driftPartsPerMillion: Int64, syncedAt time: LocalTime,
    to reference: Nanoseconds
  ) {
    self.boundAfterSync = max(0, boundAfterSync)
    self.driftPartsPerMillion = max(0, driftPartsPerMillion)
    syncedAt = time
    syncedTo = reference
  }

  /// The clock's error bound ε at a local time.
  package func bound(at time: LocalTime) -> Nanoseconds {
    let elapsed = max(0, time - syncedAt)
    // Divide first to avoid overflow, and round up.
    let (millions, rest) = elapsed.quotientAndRemainder(dividingBy: 1_000_000)
    return boundAfterSync + millions * driftPartsPerMillion
      + (rest * driftPartsPerMillion + 999_999) / 1_000_000
  }

  package func now(at time: LocalTime) -> ClockInterval {
    let (estimate, bound) = (syncedTo + (time - syncedAt), bound(at: time))
    return ClockInterval(earliest: estimate - bound, latest: estimate + bound)
  }
}

/// Spanner's commit wait. A transaction becomes visible only after its timestamp has passed on every
/// clock, so any transaction that starts later gets a greater timestamp. The wait is about 2ε.
///
/// - Source: Corbett et al., Spanner, OSDI 2012, §4.1.2.
package struct CommitWait: Hashable, Sendable {
  package let timestamp: Nanoseconds

  /// Chooses a commit timestamp above `floor`, the last timestamp that this node assigned.
  package init(at now: ClockInterval, above floor: Nanoseconds = .min) {
    timestamp = floor == .max ? floor : max(now.latest, floor + 1)
  }

  package func isOver(at now: ClockInterval) -> Bool { now.isAfter(timestamp) }

  /// The remaining commit wait, assuming that the clock's error bound does not grow.
  package func remaining(at now: ClockInterval) -> Nanoseconds {
    max(0, timestamp - now.earliest + 1)
  }
}
