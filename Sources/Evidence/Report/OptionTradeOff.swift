import Analysis
import Benchmarks

/// Describes the benefit and the cost of the recommended option relative to another option.
struct OptionTradeOff {
  private let other: Comparison.Row
  /// The results of both options, most important first.
  private let pairs: [(ours: MetricValue, theirs: MetricValue)]

  init(advised: Comparison.Row, other: Comparison.Row) {
    self.other = other
    pairs = zip(advised.all, other.all).enumerated().filter { $1.0.weight > 0 }
      .sorted { ($1.element.0.weight, $0.offset) < ($0.element.0.weight, $1.offset) }
      .map { ($0.element.0, $0.element.1) }
  }

  var gain: (ours: MetricValue, theirs: MetricValue)? {
    pairs.first { $0.ours.beats($0.theirs) }
  }
  /// For each metric, the first pair of results in which the other option beats the recommended
  /// option.
  private var drawbacks: [(ours: MetricValue, theirs: MetricValue)] {
    pairs.filter { $0.theirs.beats($0.ours) }.reduce(into: []) { found, pair in
      if !found.contains(where: { $0.ours.measure == pair.ours.measure }) { found.append(pair) }
    }
  }

  /// Whether the options differ by more than the variation between runs.
  var differ: Bool { gain != nil || !drawbacks.isEmpty }

  /// Whether the other option causes a violation that the recommended option avoids.
  var otherHasViolation: Bool { gain.map { $0.ours.weight >= 5 } ?? false }

  /// Returns a summary of the benefit and the cost of the recommendation, or `nil` if the runs
  /// provide no evidence for the decision.
  ///
  /// - Parameter price: A cost that the runs do not measure.
  func verdict(price: String?) -> String? {
    let others =
      other.isInUse
      ? "with the current design"
      : other.option == nil ? "without protection" : "with the alternative"
    guard let gain else {
      guard let (ours, theirs) = drawbacks.first, case .harm = ours.measure else { return nil }
      return
        "These simulations do not support the recommendation. \(Self.opening(ours))\(ours.phrase) with the recommendation, \(theirs.phrase) \(others)."
    }
    var ours = gain.ours.phrase
    if case .harm = gain.ours.measure { ours = "none" }
    // If the other option stays available only by acknowledging writes that it later loses, then
    // waiting for the failover is part of the benefit and not an additional cost.
    let wait = drawbacks.firstIndex {
      gain.ours.measure == .harm(.lostWrites) && $0.ours.measure == .unavailable
        && $0.ours.trial.faults == gain.ours.trial.faults && $0.theirs.value ?? 0 < 500
        && !$0.ours.lastsWholeFault && $0.ours.value ?? 0 <= 600_000
    }
    let waiting = wait == nil ? "" : ", which blocks until failover"
    let text =
      "\(Self.opening(gain.ours))\(gain.theirs.phrase) \(others), \(ours) with the recommendation\(waiting)."
    let costs =
      drawbacks.enumerated().filter { $0.offset != wait }.prefix(2).map {
        Self.words($0.element.ours, $0.element.theirs, after: gain.ours)
      } + [price].compactMap(\.self)
    guard costs.isEmpty else { return "\(text) Cost: \(costs.joined(separator: "; "))." }
    return wait == nil ? "\(text) The recommended option is no slower." : text
  }

  /// One or two clauses that describe how the other option is better.
  var otherAdvantage: String? {
    let clauses = drawbacks.prefix(2).map { Self.words($0.theirs, $0.ours) }
    return clauses.isEmpty ? nil : clauses.joined(separator: "; ")
  }

  private static func opening(_ figure: MetricValue) -> String {
    figure.faultClause.map { "When \($0): " } ?? "Without faults: "
  }

  /// - Parameter told: A result that the preceding text already describes, so that its fault does
  ///   not need to be named again.
  private static func words(
    _ figure: MetricValue, _ instead: MetricValue, after told: MetricValue? = nil
  )
    -> String
  {
    switch figure.measure {
    case .latency: "latency of \(figure.text) instead of \(instead.text)"
    case .answered:
      "\(figure.text) of requests served during a partition instead of \(instead.text)"
    case .unavailable
    where told == nil && !instead.lastsWholeFault && (500...600_000).contains(instead.value ?? 0):
      "\(figure.phrase) instead of \(instead.text)"
        + (figure.faultClause.map { " when \($0)" } ?? "")
    case .unavailable where told != nil && !figure.lastsWholeFault:
      "\(figure.phrase) instead of \(instead.value ?? 0 < 500 ? "none" : instead.text)"
        + (figure.trial.faults == told?.trial.faults
          ? "" : figure.faultClause.map { " when \($0)" } ?? "")
    case _ where figure.trial.faults == told?.trial.faults: figure.phrase
    default: figure.phrase + (figure.faultClause.map { " when \($0)" } ?? "")
    }
  }
}

extension MetricValue {
  /// The importance of the result. Violations rank above availability, which ranks above latency.
  /// Zero means that the result is too noisy to use.
  fileprivate var weight: Int {
    switch measure {
    case .harm: dependsOnAssumedLag ? 5 : 6
    case .unavailable, .noticedByMajority: 4
    case .answered: 3
    case .latency(_, let percent): percent == 50 ? 2 : 0
    default: 0
    }
  }

  /// Whether this result is better by more than the variation between runs.
  fileprivate func beats(_ other: MetricValue) -> Bool {
    if lastsWholeFault || other.lastsWholeFault { return value != nil && !lastsWholeFault }
    guard let ours = value, let theirs = other.value else { return false }
    // If the per-seed ranges overlap, the difference may be chance.
    if ours > 0, let mine = spread, let others = other.spread, mine.overlaps(others) {
      return false
    }
    switch measure {
    // A single violation proves that the option permits this kind of violation. The count reflects
    // only the load of the run.
    case .harm: return ours == 0 && theirs > 0
    case .answered: return ours >= theirs + 0.2
    case .unavailable, .noticedByMajority: return theirs > 1.5 * ours && theirs > ours + 1_000
    case .latency: return theirs > 1.2 * ours && theirs > ours + 0.3
    default: return false
    }
  }

  /// Returns a score for how well this metric distinguishes two options. The score is 0 if it does
  /// not distinguish them, and is higher for more important metrics.
  func distance(to other: MetricValue) -> Double {
    // Unreplicated writes are already reported in the leader-loss column.
    guard weight > 0, !dependsOnAssumedLag, !other.dependsOnAssumedLag,
      beats(other) || other.beats(self)
    else { return 0 }
    if case .latency = measure, let ours = value, let theirs = other.value {
      return abs(ours - theirs)
    }
    return Double(1 << weight)
  }

  /// A description of the injected fault, as a clause that can follow the word "when".
  fileprivate var faultClause: String? {
    switch (trial.faults.first, trial.target.subject) {
    case (.outageAndRestart?, .event): "the service crashes while the broker is unreachable"
    case (.outageAndRestart?, _): "the service crashes partway through"
    case (.leaderPause?, .coordination): "the lock holder pauses"
    case (.leaderCrash?, .coordination): "the lock holder crashes"
    case (.leaderPause?, .detection): "a member pauses"
    case (.leaderCrash?, .detection): "a member crashes"
    case (let fault, _): fault?.words(for: trial.target.kind)
    }
  }

  /// Whether the result counts a failed node's unreplicated writes, which depends on an assumed
  /// lag.
  var dependsOnAssumedLag: Bool {
    measure == .harm(.lostWrites) && (value ?? 0) > 0
      && [[FaultKind.leaderLoss], [.zoneLoss]].contains(trial.faults)
  }

  /// The value with its unit or noun, for a table cell or a sentence.
  package var phrase: String {
    let count = ValueText.grouped(Int64(value ?? 0))
    let isNone = value == 0
    let crashes = "in \(trial.seeds) crashes"
    switch measure {
    case .harm(.lostWrites) where dependsOnAssumedLag: return "recent writes lost"
    case .harm(.lostWrites): return isNone ? "no writes lost" : "\(text) acknowledged writes lost"
    case .harm(.halfDone):
      return isNone ? "none left incomplete" : "\(count) operations left incomplete \(crashes)"
    case .harm(.lostEvents): return isNone ? "no events lost" : "\(count) events lost \(crashes)"
    case .harm(.staleEffects): return isNone ? "no stale write accepted" : "stale write accepted"
    case .harm(.falseSuspicions): return isNone ? "not suspected" : "falsely declared dead"
    case .unavailable where lastsWholeFault: return "unavailable until recovery"
    // Only a manual failover takes this long, and its duration is an assumption.
    case .unavailable where value ?? 0 > 600_000:
      return "downtime until an operator promotes a replica"
    case .unavailable: return (value ?? 0) < 500 ? "no downtime" : "\(text) of downtime"
    case .answered: return "\(text) of requests served"
    default: return text
    }
  }
}
