import FactDefinitions
import Knowledge
import SystemGraph
import SystemModel

/// A timer that expires unless a renewal or heartbeat arrives in time.
///
/// This type ignores the network round trip. Separate rules report timers that are too short to
/// allow for a round trip.
package struct RenewalTimer: Sendable, Equatable {
  /// The lease's TTL, or the detector's timeout.
  package var limit: Duration
  /// The time between renewals, or `nil` if the spec gives none.
  package var interval: Duration?
  /// The time from the first failed renewal until the holder gives up, if it has such a deadline.
  package var deadline: Duration?
  /// Whether the timer expires after a number of failed probes, not after a time with no response.
  var countsProbes = false

  /// The time from the last successful renewal until the timer expires or the holder gives up.
  package var window: Duration {
    guard let interval, let deadline else { return limit }
    return min(limit, interval + deadline)
  }

  /// The longest process pause that the timer survives, even if the pause starts just before a
  /// renewal is due. The timer tolerates the same amount of clock skew.
  package var pause: Duration { max(.zero, window - (interval ?? .zero)) }

  /// The number of consecutive renewals that can be lost. It is -1 if the timer expires even when
  /// none is lost.
  package var toleratedLosses: Int? {
    interval.map { interval in
      let intervals = min(1e9, (window / interval - 1e-9).rounded(.up))
      return max(-1, Int(intervals) - (countsProbes ? 1 : 2))
    }
  }

  /// The longest network or lock store outage that the timer survives, whenever the outage starts.
  package var outage: Duration? { interval.map { $0 * max(0, toleratedLosses ?? 0) } }
}

extension RenewalTimer {
  /// The renewal deadline to assume if the spec omits it, as a fraction of the TTL.
  static let deadlineShare = 2.0 / 3

  /// Creates the timer of a lock's lease, or returns `nil` if the lock has no lease TTL.
  package init?(_ lock: CoordinationNode) {
    guard let lease = lock.value.lease?.value, let ttl = lease.timeToLive?.value else { return nil }
    self.init(limit: ttl, interval: lease.renewEvery?.value)
    guard let store = lock.store, let text = store.provided[.renewDeadline] else { return }
    // The product's default deadline suits only its default TTL, so derive one from the actual TTL.
    deadline =
      store.declaresRenewDeadline
      ? SettingType.duration(text) : .exactly(ttl.inSeconds * Self.deadlineShare)
  }

  /// Creates the timer of a failure detector, or returns `nil` if it has no fixed threshold.
  init?(_ detector: FailureDetection) {
    let method = detector.method?.value ?? .heartbeat
    guard [.heartbeat, .lease, .healthCheck].contains(method), detector.phi == nil,
      var limit = detector.detectionTime
    else { return nil }
    let interval = detector.interval?.value
    var isCounted = detector.timeout == nil
    if let interval, !isCounted, limit <= interval {
      // If the detector has a `missed` count or is a health check, a timeout no longer than the
      // interval is a per-probe timeout. The detection time then depends on the number of misses.
      if let missed = detector.missed?.value {
        (limit, isCounted) = (interval * missed, true)
      } else if method == .healthCheck {
        return nil
      }
    }
    self.init(limit: limit, interval: interval, countsProbes: isCounted && method == .healthCheck)
  }

  /// The process pause and the outage that a timer must survive without expiring.
  struct Demands {
    var pause = Duration.zero
    var outage = Duration.zero
    /// The longest TTL or timeout that still meets the RTO.
    var longestLimit: Duration?
  }

  /// The intervals that a fix can recommend, longest first.
  private static let usualIntervals = [
    86_400, 3600, 1800, 600, 300, 120, 60, 30, 20, 15, 10, 5, 3, 2, 1, 0.5, 0.2, 0.1, 0.05, 0.02,
  ].map { Duration.exactly($0) }

  func satisfies(_ demands: Demands) -> Bool {
    (toleratedLosses ?? 0) >= 1 && pause >= demands.pause && (outage ?? .zero) >= demands.outage
      && limit <= demands.longestLimit ?? limit
  }

  /// Returns a similar timer that satisfies `demands`, or `nil` if there is none.
  ///
  /// It prefers more frequent renewals to a longer `limit`, which would delay every takeover.
  ///
  /// - Parameter isCounted: Whether `limit` must be a multiple of the interval.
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
