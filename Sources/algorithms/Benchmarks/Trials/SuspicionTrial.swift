import Quantities
import ReferenceAlgorithms
import Simulation

/// Measures a heartbeat monitor on a network in which some links delay and lose heartbeats.
///
/// Every monitor sees the same losses and delays. If all links were alike, an adaptive detector
/// would do no better than a fixed timeout.
package struct SuspicionTrial: Sendable {
  package struct Result: Sendable {
    /// The shortest pause that is mistaken for a crash on a healthy link, in milliseconds.
    package var harmfulPause: SampleMean
    /// The time to detect a crash, over all links, in milliseconds.
    package var detection: SampleMean
    /// How many times per hour a healthy member is suspected over one congested link.
    package var falseSuspicions: SampleMean
  }

  /// The fraction of links that are congested, and the heartbeat loss rate on those links.
  package static let (congestedShare, loss) = (0.25, 0.2)

  /// The simulated heartbeat interval. It is fixed to avoid overflow, and results are scaled to the
  /// real interval.
  private static let interval: Nanoseconds = 1_000_000_000
  /// The number of heartbeats per link before and during the measurement.
  private static let (warmUp, measured): (Int64, Int64) = (100, 1_000)

  private let delay: Nanoseconds
  private let seed: UInt64

  /// Creates a trial in which congested links have exponentially distributed delays with mean
  /// `delay`.
  package init(delay: Nanoseconds, seed: UInt64) { (self.delay, self.seed) = (delay, seed) }

  package func run(_ kind: ProtocolKind, _ settings: ProtocolSettings) -> Result {
    kind == .phiAccrual
      ? run(PhiAccrualMonitor.self, settings) : run(MissedHeartbeats.self, settings)
  }

  /// Tunes φ accrual to have the same detection time as a heartbeat detector with `settings`.
  package func accrual(equalTo settings: ProtocolSettings) -> ProtocolSettings {
    let target = run(.heartbeat, settings).detection.value
    var tuned = settings
    (tuned.phiFit, tuned.acceptablePause) = (.akka, 0)
    // Try lower φ thresholds too. With the usual threshold of 8, detection can be slower than the
    // heartbeat detector's even if `acceptablePause` is zero.
    for threshold in [8, 2, 0.5, 0.1] {
      tuned.phi = threshold
      let spare = target - run(.phiAccrual, tuned).detection.value
      if spare >= 0 {
        tuned.acceptablePause = Nanoseconds(min(spare, 1e12) * 1e6)
        break
      }
    }
    return tuned
  }

  private func run<Monitor: ConfiguredMonitor>(_: Monitor.Type, _ settings: ProtocolSettings)
    -> Result
  {
    let scale = Double(settings.interval) / Double(Self.interval)
    var scaled = settings
    scaled.interval = Self.interval
    scaled.acceptablePause = Nanoseconds(Double(settings.acceptablePause) / scale)
    let (monitor, delay) = (Monitor.make(scaled), min(Double(delay) / scale, 1e15))
    var random = SeededGenerator(seed: seed)
    let healthy = Self.observe(with: monitor) { 0 }
    let congested = (0..<16).map { _ in
      Self.observe(with: monitor) {
        random.nextUnit() < Self.loss ? nil : Nanoseconds(DelaySampler.exponential(&random) * delay)
      }
    }
    let detections = congested.map {
      Self.congestedShare * $0.detection + (1 - Self.congestedShare) * healthy.detection
    }
    var mistakes = SampleMean(of: congested.map(\.mistakes))
    // If no false suspicion occurred in n heartbeats, use 3/n as the 95% bound (the rule of three).
    if mistakes.value == 0 { mistakes.margin = 3 / Double(congested.count) / Double(Self.measured) }
    // The detection time assumes a crash midway between heartbeats. The worst-case pause starts
    // just before a heartbeat is due, so it is suspected half an interval sooner.
    let pause = max(0, healthy.detection - Double(Self.interval / 2))
    return Result(
      harmfulPause: SampleMean(pause * scale / 1e6),
      detection: SampleMean(of: detections).scaled(by: scale / 1e6),
      falseSuspicions: mistakes.scaled(by: 3_600 / scale))
  }

  /// Sends heartbeats over one link, which keeps them in order.
  ///
  /// - Parameter delay: Returns the delay of the next heartbeat, or `nil` if that is lost.
  /// - Returns: The mean time to detect a crash, and the false suspicions per heartbeat.
  private static func observe(with monitor: some ArrivalMonitor, delay: () -> Nanoseconds?) -> (
    detection: Double, mistakes: Double
  ) {
    var (monitor, arrival, mistakes) = (monitor, Nanoseconds(0), 0)
    var detections: [Double] = []
    for number in 0..<warmUp + measured {
      let sent = number * interval
      if let delay = delay() {
        arrival = max(arrival, sent + delay)
        if number >= warmUp, monitor.suspects(at: LocalTime(nanoseconds: arrival - 1)) {
          mistakes += 1
        }
        monitor.recordHeartbeat(at: LocalTime(nanoseconds: arrival))
      }
      // On average, a crash occurs half an interval after the last heartbeat was sent.
      if number >= warmUp, number.isMultiple(of: 100) {
        detections.append(Double(timeToSuspect(monitor, from: sent + interval / 2)))
      }
    }
    return (SampleMean(of: detections).value, Double(mistakes) / Double(measured))
  }

  /// Finds by bisection how long a monitor takes to suspect a member that stays silent.
  private static func timeToSuspect(_ monitor: some ArrivalMonitor, from start: Nanoseconds)
    -> Nanoseconds
  {
    var (low, high) = (Nanoseconds(0), interval)
    func suspects(_ time: Nanoseconds) -> Bool {
      monitor.suspects(at: LocalTime(nanoseconds: start + time))
    }
    while !suspects(high), high < .max / 4 { high *= 2 }
    while high - low > interval / 1_000 {
      let middle = (low + high) / 2
      if suspects(middle) { high = middle } else { low = middle }
    }
    return high
  }
}
