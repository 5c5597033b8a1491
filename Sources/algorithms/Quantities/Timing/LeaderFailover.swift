/// The time without a leader after the leader crashes.
package struct LeaderFailover: Sendable, Hashable {
  package struct Outage: Sendable, Hashable {
    /// The duration of the outage, averaged over all crash times.
    package var meanMilliseconds: Double
    package var worstMilliseconds: Double

  }

  /// Returns the duration of the outage if failover waits for a lease to expire.
  ///
  /// The crash time is uniformly distributed within the renewal interval r, so the remaining lease
  /// time is between T - r and T.
  ///
  /// - Parameter takeoverMilliseconds: The sum of the watch delay, lease acquisition (a quorum
  ///   round) and recovery (log replay, warm-up).
  /// - Source: derived.
  package static func lease(
    ttlMilliseconds: Double, renewEveryMilliseconds: Double, takeoverMilliseconds: Double
  ) throws(QuantityError) -> Outage {
    try requirePositive(ttlMilliseconds, "TTL")
    try requireNonNegative(renewEveryMilliseconds, "renewal interval")
    try require(
      renewEveryMilliseconds <= ttlMilliseconds, "renewal interval", "is longer than the TTL")
    try requireNonNegative(takeoverMilliseconds, "takeover")
    return Outage(
      meanMilliseconds: ttlMilliseconds - renewEveryMilliseconds / 2 + takeoverMilliseconds,
      worstMilliseconds: ttlMilliseconds + takeoverMilliseconds)
  }

}
