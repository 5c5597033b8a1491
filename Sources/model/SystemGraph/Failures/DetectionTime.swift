import SystemModel

extension FailureDetection {
  /// The number of mean heartbeat intervals without a heartbeat after which φ reaches 8, assuming
  /// exponentially distributed intervals. The value is 8 ln 10.
  private static let intervalsAtPhi8 = 18.42

  /// The specified timeout, or otherwise interval × missed. For a phi accrual detector with
  /// exponentially distributed intervals, the time is interval × φ ln 10 (Hayashibara et al. 2004,
  /// with Cassandra's fit).
  package var detectionTime: Duration? {
    if let timeout = timeout?.value { return timeout }
    guard let interval = interval?.value else { return nil }
    if method?.value == .phiAccrual {
      let intervals = Self.intervalsAtPhi8 / 8 * (phi?.value ?? 8)
      return interval.inSeconds * intervals < Duration.endless.inSeconds
        ? interval * intervals : .endless
    }
    return missed.map { interval * Double($0.value) }
  }
}

extension ComponentNode {
  /// The detection time of the fastest `failure_detection` entry that triggers a failover.
  package var detectorTimeout: Duration? {
    watchedBy.filter { $0.value.onSuspect?.value == .failover }.compactMap(\.value.detectionTime)
      .min()
  }

  /// The time until a failover starts. It waits for both `failover.timeout` and its detector.
  package var failoverTimeout: Duration? {
    let failover = (self as? StoreNode)?.value.failover ?? (self as? ServiceNode)?.value.failover
    return [failover?.value.timeout?.value, detectorTimeout].compactMap(\.self).max()
  }

  /// The stated time of a failover to another region.
  package var regionFailoverTimeout: Duration? {
    ((self as? StoreNode)?.value.failover ?? (self as? ServiceNode)?.value.failover)?.value
      .regionTimeout?.value
  }
}
