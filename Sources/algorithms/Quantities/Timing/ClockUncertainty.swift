/// How far a clock may be from true time.
package struct ClockUncertainty: Sendable, Hashable {
  /// The estimated offset from the time source, in either direction.
  package var offsetMilliseconds: Double
  /// The accumulated dispersion of the sources.
  package var rootDispersionMilliseconds: Double
  /// The round trip to the reference clock.
  package var rootDelayMilliseconds: Double
  /// The drift rate between synchronizations. This is 50 ppm for common crystal oscillators and 200
  /// ppm for TrueTime.
  package var driftPartsPerMillion: Double

  /// Throws if a value is out of range.
  package init(
    offsetMilliseconds: Double = 0, rootDispersionMilliseconds: Double = 0,
    rootDelayMilliseconds: Double = 0, driftPartsPerMillion: Double = 50
  ) throws(QuantityError) {
    try require(offsetMilliseconds.isFinite, "offset", "is not finite")
    try requireNonNegative(rootDispersionMilliseconds, "root dispersion")
    try requireNonNegative(rootDelayMilliseconds, "root delay")
    try requireNonNegative(driftPartsPerMillion, "drift")
    self.offsetMilliseconds = offsetMilliseconds
    self.rootDispersionMilliseconds = rootDispersionMilliseconds
    self.rootDelayMilliseconds = rootDelayMilliseconds
    self.driftPartsPerMillion = driftPartsPerMillion
  }

  /// The error bound ε at a given time after a synchronization.
  ///
  /// - Source: ClockBound: |offset| + root dispersion + root delay / 2, plus drift × elapsed.
  package func boundMilliseconds(afterSeconds elapsed: Double) -> Double {
    abs(offsetMilliseconds) + rootDispersionMilliseconds + rootDelayMilliseconds / 2
      + driftPartsPerMillion * 1e-3 * max(0, elapsed)
  }

  /// Returns the mean commit wait, 2ε, which lasts until the commit timestamp is in the past on
  /// every clock.
  ///
  /// - Source: Corbett et al., Spanner, OSDI 2012, §4.2.1.
  package static func commitWaitMilliseconds(boundMilliseconds: Double) -> Double {
    2 * max(0, boundMilliseconds)
  }

}
