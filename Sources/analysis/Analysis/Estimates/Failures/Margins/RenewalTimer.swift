import FactDefinitions
import Knowledge
import SystemGraph
import SystemModel

/// A timer that expires unless a renewal or heartbeat arrives in time.
///
/// The round trip is taken to be negligible. Other rules report timers that are too short for it.
package struct RenewalTimer: Sendable, Equatable {
  /// The lease's TTL, or the detector's timeout.
  package var limit: Duration
  /// The time between renewals, or `nil` if the spec gives none.
  package var interval: Duration?
  /// The time from the first failed renewal until the holder gives up, if it has such a deadline.
  package var deadline: Duration?
  /// Whether the timer counts failed probes instead of measuring silence.
  var countsProbes = false

  /// The time from the last successful renewal until the timer expires or the holder gives up.
  package var window: Duration {
    guard let interval, let deadline else { return limit }
    return min(limit, interval + deadline)
  }

  /// The longest pause that starts just before a renewal is due. It is also the largest clock skew.
  package var pause: Duration { max(.zero, window - (interval ?? .zero)) }

  /// The number of consecutive renewals that can be lost. It is -1 if the timer expires even when
  /// none is lost.
  package var misses: Int? {
    interval.map { interval in
      let intervals = min(1e9, (window / interval - 1e-9).rounded(.up))
      return max(-1, Int(intervals) - (countsProbes ? 1 : 2))
    }
  }

  /// The longest network or lock store outage that the timer survives, whenever the outage starts.
  package var outage: Duration? { interval.map { $0 * max(0, misses ?? 0) } }
}

extension RenewalTimer {
  /// The share of the TTL that is assumed for a renewal deadline that the spec omits.
  static let deadlineShare = 2.0 / 3

  /// Returns `nil` if the lock has no lease.
  package init?(_ lock: CoordinationNode) {
    guard let lease = lock.value.lease?.value, let ttl = lease.timeToLive?.value else { return nil }
    self.init(limit: ttl, interval: lease.renewEvery?.value)
    guard let store = lock.store, let text = store.provided[.renewDeadline] else { return }
    // The product's default deadline belongs to its default TTL, so it is scaled with the TTL.
    deadline =
      store.declaresRenewDeadline
      ? SettingType.duration(text) : .exactly(ttl.inSeconds * Self.deadlineShare)
  }

  /// Returns `nil` if the detector has no fixed threshold.
  init?(_ detector: FailureDetection) {
    let method = detector.method?.value ?? .heartbeat
    guard [.heartbeat, .lease, .healthCheck].contains(method), detector.phi == nil,
      var limit = detector.detectionTime
    else { return nil }
    let interval = detector.interval?.value
    var isCounted = detector.timeout == nil
    if let interval, !isCounted, limit <= interval {
      // With a `missed` count, or in a health check, this timeout applies to a single probe.
      if let missed = detector.missed?.value {
        (limit, isCounted) = (interval * missed, true)
      } else if method == .healthCheck {
        return nil
      }
    }
    self.init(limit: limit, interval: interval, countsProbes: isCounted && method == .healthCheck)
  }

  /// What a timer has to tolerate.
  struct Demands {
    var pause = Duration.zero
    var outage = Duration.zero
    /// The largest limit that the RTO allows.
    var longestLimit: Duration?
  }

  /// The intervals that a fix can recommend, longest first.
  private static let usualIntervals = [
    86_400, 3600, 1800, 600, 300, 120, 60, 30, 20, 15, 10, 5, 3, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02,
  ].map { Duration.exactly($0) }

  func satisfies(_ demands: Demands) -> Bool {
    (misses ?? 0) >= 1 && pause >= demands.pause && (outage ?? .zero) >= demands.outage
      && limit <= demands.longestLimit ?? limit
  }

  /// Returns the nearest timer that satisfies all demands, or `nil` if there is none.
  ///
  /// A shorter interval is preferred, because a longer limit delays every takeover.
  ///
  /// - Parameter isCounted: Whether the limit must be a multiple of the interval.
  func adjusted(to demands: Demands, isCounted: Bool) -> RenewalTimer? {
    let shorter = Self.usualIntervals.filter { $0 < interval ?? limit / 2 }
    var candidates: [RenewalTimer] = []
    if !isCounted {
      candidates = shorter.filter { $0 * 3 <= limit && $0 * 10 >= limit }.map {
        RenewalTimer(limit: limit, interval: $0, deadline: deadline)
      }
    }
    let silence = max(demands.pause, demands.outage)
    // Counting hundreds of missed heartbeats is impractical, so try a longer interval first.
    let longer =
      isCounted && silence > (interval ?? silence) * 100
      ? Self.usualIntervals.first { $0 * 10 <= silence } : nil
    for interval in [longer, interval].compactMap(\.self) + shorter.prefix(5) {
      let needed = interval * (max(1, (silence / interval - 1e-9).rounded(.up)) + 2)
      var timer = RenewalTimer(limit: needed, interval: interval, countsProbes: countsProbes)
      if deadline != nil { timer.limit = max(needed, (needed - interval) / Self.deadlineShare) }
      if !isCounted { timer.limit = timer.limit.roundedUp }
      if deadline != nil { timer.deadline = .exactly(timer.limit.inSeconds * Self.deadlineShare) }
      candidates.append(timer)
    }
    return candidates.first { $0.satisfies(demands) }
  }
}

extension StoreNode {
  var declaresRenewDeadline: Bool { declares(setting: "renewDeadline") }

  /// Whether the spec gives a setting, as opposed to leaving it at the product's default.
  func declares(setting: String) -> Bool {
    let names = product?.setting(named: setting)?.names ?? [setting]
    return names.contains { value.settings?.value[$0] != nil }
  }
}
