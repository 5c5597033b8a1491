import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The results of the timing checks for one lease or failure detector.
package struct TimerMargins: Sendable {
  package let name: String
  package let timer: RenewalTimer
  /// Whether each node measures expiry on its own clock, so that clock skew shortens the timer.
  package let dependsOnSkew: Bool
  package let margins: [Margin]
  /// Timer settings that pass every check, or `nil` if no check fails or no such settings exist.
  let adjusted: RenewalTimer?
  /// A sentence that recommends the `adjusted` timer settings, or explains why no settings work.
  let advice: String
}

/// Timing checks for leases and failure detectors.
extension MarginModel {
  /// Collects a timer's margins, and the longest pause and outage that new settings must tolerate.
  private struct Collector {
    var margins: [Margin] = []
    var declared = RenewalTimer.Demands()
    /// The longest pause and outage to tolerate, whether declared in the spec or assumed.
    var all = RenewalTimer.Demands()

    mutating func demand(
      _ amount: Duration, of key: WritableKeyPath<RenewalTimer.Demands, Duration>, isDeclared: Bool
    ) {
      all[keyPath: key] = max(all[keyPath: key], amount)
      if isDeclared { declared[keyPath: key] = max(declared[keyPath: key], amount) }
    }
  }

  func margins(of lock: CoordinationNode) -> TimerMargins? {
    guard let timer = RenewalTimer(lock) else { return nil }
    var found = Collector()
    let (name, purpose) = (code(lock.name), lock.value.purpose?.value)
    let isFenced = lock.value.fencing?.value == .token
    let isLocal = lock.value.lease?.value.clock?.value == .local
    addHeartbeats(of: timer, name, "renewal", to: &found)
    if lock.isForCorrectness, !isFenced, let pause = topology?.pauses?.max?.value {
      addPause(pause, of: timer, name, presuming: nil, to: &found)
    }
    if purpose != .efficiency, let store = lock.store,
      !lock.protectedStores.contains(identical: store)
    {
      addFailover(of: store, timer, name, to: &found)
    }
    if lock.isForCorrectness || purpose == .membership, isLocal {
      addSkew(of: timer, name, isFenced: isFenced, to: &found)
    }
    let users =
      Self.users(of: lock.protectedStores)
      + lock.protectedServices.flatMap(\.operations)
    let (adjusted, advice) = fix(timer, found, users: users, isCounted: false) { timer in
      let deadline = timer.deadline.map { ", with a renewal deadline of \(time($0.roundedUp))" }
      return "Use a \(time(timer.limit)) lease that is renewed every "
        + time(timer.interval ?? .zero) + (deadline ?? "")
    }
    return TimerMargins(
      name: lock.name, timer: timer, dependsOnSkew: isLocal, margins: found.margins,
      adjusted: adjusted, advice: advice)
  }

  func margins(of detector: DetectionNode) -> TimerMargins? {
    guard let timer = RenewalTimer(detector.value) else { return nil }
    var found = Collector()
    let name = code(detector.name)
    if detector.replaces {
      addHeartbeats(of: timer, name, timer.countsProbes ? "probe" : "heartbeat", to: &found)
      // If the spec declares no pause, assume one only where a false suspicion is costly. A
      // majority election is cheap and fences the old leader, unlike an eviction.
      let isCostly =
        !detector.services.isEmpty
        || detector.stores.contains {
          detector.value.onSuspect?.value == .evict || $0.provided[.failsOver] != "majority"
        }
      let declared = topology?.pauses?.max?.value
      if let pause = declared ?? (isCostly ? reference("reference-pause") : nil) {
        let presumption = Presumption(
          id: "pauses", does: "limits process pauses",
          settledBy: "pauses: {max: \(written(timer.pause))}",
          question:
            "Is topology.pauses.max at most \(time(timer.pause)), even during host maintenance?")
        addPause(pause, of: timer, name, presuming: declared == nil ? presumption : nil, to: &found)
      }
      for service in detector.services { addEviction(of: service, timer, name, to: &found) }
    }
    let users =
      Self.users(of: detector.stores)
      + detector.services.flatMap(\.operations)
    let isCounted = detector.value.timeout?.value != timer.limit
    let (adjusted, advice) = fix(timer, found, users: users, isCounted: isCounted) { timer in
      let interval = timer.interval ?? timer.limit
      let threshold =
        isCounted ? "\(Int((timer.limit / interval).rounded())) misses" : time(timer.limit)
      return "Use an interval of \(time(interval)), and suspect a node only after \(threshold)"
    }
    return TimerMargins(
      name: detector.name, timer: timer, dependsOnSkew: false,
      margins: found.margins, adjusted: adjusted, advice: advice)
  }

  private func addHeartbeats(
    of timer: RenewalTimer, _ name: String, _ noun: String, to found: inout Collector
  ) {
    guard let toleratedLosses = timer.toleratedLosses, let interval = timer.interval else { return }
    let result =
      switch toleratedLosses {
      case ..<0: "it can expire even if no \(noun) is lost"
      case 0: "it can expire after a single lost \(noun)"
      default: "it tolerates \(toleratedLosses) lost \(noun)\(toleratedLosses == 1 ? "" : "s")"
      }
    found.margins.append(
      Margin(
        .heartbeats, holds: toleratedLosses >= 1,
        "\(name) allows \(time(timer.window)) for a \(noun) that is sent every \(time(interval)), "
          + "so \(result)."))
  }

  /// Formats the pause or skew that the timer tolerates, such as "10 s (15 s − the 5 s interval)".
  private func slack(of timer: RenewalTimer) -> String {
    guard let interval = timer.interval else { return "at most \(time(timer.window))" }
    guard interval < timer.window else { return "none" }
    return "\(time(timer.pause)) (\(time(timer.window)) − the \(time(interval)) interval)"
  }

  private func addPause(
    _ pause: Duration, of timer: RenewalTimer, _ name: String, presuming presumption: Presumption?,
    to found: inout Collector
  ) {
    found.demand(pause, of: \.pause, isDeclared: presumption == nil)
    let source =
      presumption == nil ? "A process can pause for" : "Host maintenance can pause a VM for"
    found.margins.append(
      Margin(
        .pause, holds: pause <= timer.pause && pause < timer.window,
        "\(source) \(time(pause)), and \(name) tolerates \(slack(of: timer)).",
        presuming: presumption))
  }

  private func addFailover(
    of store: StoreNode, _ timer: RenewalTimer, _ name: String, to found: inout Collector
  ) {
    guard let outage = timer.outage, let outcome = matrix.leaderLoss(of: store),
      outcome.state == .pauses
    else { return }
    let (pause, isDeclared) = (
      Duration.exactly(outcome.pauseSeconds), store.failoverTimeout != nil
    )
    found.demand(pause, of: \.outage, isDeclared: isDeclared)
    let presumption = Presumption(
      id: "failover-time", does: "limits the failover time of the lock store",
      settledBy: "failover: {timeout: DURATION}",
      question: "Does \(store.name) fail over within \(time(outage))?")
    found.margins.append(
      Margin(
        .storeFailover, holds: outage >= pause,
        "\(name) survives a \(code(store.name)) outage of \(time(outage)), and a failover of that "
          + "store takes \(isDeclared ? "about" : "an estimated") \(time(pause.roundedUp)).",
        other: store.name, presuming: isDeclared ? nil : presumption))
  }

  private func addSkew(
    of timer: RenewalTimer, _ name: String, isFenced: Bool, to found: inout Collector
  ) {
    let declared = clocks?.maxOffset?.value
    guard let skew = declared ?? (isFenced ? nil : reference("reference-skew")) else { return }
    found.demand(skew, of: \.pause, isDeclared: declared != nil)
    let source = declared == nil ? "Clocks can differ by an assumed" : "Clocks can differ by"
    found.margins.append(
      Margin(
        .skew, holds: skew <= timer.pause && skew < timer.window,
        "\(source) \(time(skew)), and \(name) tolerates \(slack(of: timer)).",
        presuming: declared == nil ? offsetPresumption(tolerating: timer.pause) : nil))
  }

  func offsetPresumption(tolerating skew: Duration) -> Presumption {
    Presumption(
      id: "clock-offset", does: "limits clock skew",
      settledBy: "clocks: {max_offset: \(written(skew))}",
      question: "Is topology.clocks.max_offset at most \(time(skew))?")
  }

  /// Checks that the detector does not evict an instance during a transient outage. Eviction helps
  /// only if the outage lasts longer than the replacement's cold start.
  private func addEviction(
    of service: ServiceNode, _ timer: RenewalTimer, _ name: String, to found: inout Collector
  ) {
    let declared = (topology?.links.values ?? []).compactMap { $0.outage?.value }.max()
    guard let outage = timer.outage, let start = service.run.capacity?.value.coldStart?.value,
      let longest = declared ?? reference("reference-outage")
    else { return }
    let needed = min(longest, start)
    found.demand(needed, of: \.outage, isDeclared: declared != nil)
    let presumption = Presumption(
      id: "outages", does: "limits transient network outages",
      settledBy: "links: [{between: [ZONE, ZONE], outage: \(written(outage))}]",
      question: "Is the outage of every link at most \(time(outage))?")
    found.margins.append(
      Margin(
        .eviction, holds: outage >= needed,
        "A transient outage can last \(time(longest)), and \(name) tolerates \(time(outage)). A "
          + "replacement for \(code(service.name)) takes \(time(start)) to start.",
        other: service.name, presuming: declared == nil ? presumption : nil))
  }

  /// Recommends timer settings that pass every check with 50% headroom and meet the strictest RTO
  /// of `users`. If the RTO is too tight, drops the headroom, and then the assumed pauses and
  /// outages.
  private func fix(
    _ timer: RenewalTimer, _ found: Collector, users: [OperationNode], isCounted: Bool,
    describe: (RenewalTimer) -> String
  ) -> (RenewalTimer?, String) {
    guard found.margins.contains(where: { $0.status != .holds }) else { return (nil, "") }
    let recovery = users.compactMap { $0.plan.requirements.recoveryTime?.value }.min()
    let isViolated = found.margins.contains { $0.status == .violated }
    var ample = found.all
    (ample.pause, ample.outage) = (ample.pause * 1.5, ample.outage * 1.5)
    for var demands in [ample, found.all] + (isViolated ? [found.declared] : []) {
      demands.longestLimit = recovery.map { $0 - assumed.duration(.takeover) }
      guard let adjusted = timer.adjusted(to: demands, isCounted: isCounted) else { continue }
      return (
        adjusted,
        "\(describe(adjusted)). That tolerates a pause of \(time(adjusted.pause)) and an outage of "
          + "\(time(adjusted.outage ?? .zero))."
      )
    }
    let silence = time(max(found.all.pause, found.all.outage).roundedUp)
    guard let recovery else { return (nil, "Allow for \(silence) plus two intervals of silence.") }
    return (
      nil,
      "No timer values tolerate \(silence) of silence and also meet the RTO of \(time(recovery)). "
        + "Shorten the pauses and failovers, or relax the RTO."
    )
  }

  private static func users(of stores: [StoreNode]) -> [OperationNode] {
    stores.flatMap { [$0.readers, $0.writers, $0.messaging].joined() }
  }
}
