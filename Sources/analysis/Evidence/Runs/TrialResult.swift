import Benchmarks
import ReferenceAlgorithms

/// The measurements of a trial, aggregated over all seeds.
package struct TrialResult: Sendable, Hashable {
  package var kind: ProtocolKind
  /// The client-side measurements for each location.
  package var regions: [ProtocolMetrics.SiteMetrics] = []
  /// For each seed, the longest time without a response after the fault.
  package var unavailable: [Nanoseconds] = []
  /// For each seed and observer, the time from the failure to its detection.
  package var detections: [[Nanoseconds]] = []
  /// The violations, summed over all seeds.
  package var harms: [ProtocolMetrics.ViolationCount] = []
  /// The operation counts in each time bucket, summed over all seeds.
  package var timeline: [ProtocolMetrics.Bucket] = []
  /// The width of a timeline bucket.
  package var bucket: Nanoseconds = 1
  /// The start and end of the faults, relative to the end of the warm-up.
  package var faultSpan: ClosedRange<Nanoseconds>?
  package var seeds: [UInt64] = []

  package init(_ kind: ProtocolKind) { self.kind = kind }

  /// Adds the measurements of another seed.
  package mutating func add(_ figures: ProtocolMetrics, seed: UInt64) {
    seeds.append(seed)
    for region in figures.regions {
      guard let index = regions.firstIndex(where: { $0.name == region.name }) else {
        regions.append(region)
        continue
      }
      regions[index].latency.merge(region.latency)
      regions[index].before.merge(region.before)
      regions[index].during.merge(region.during)
      regions[index].after.merge(region.after)
    }
    if let gap = figures.unavailable { unavailable.append(gap) }
    if kind.family == .detection { detections.append(figures.detections) }
    for harm in figures.violations {
      guard let index = harms.firstIndex(where: { $0.kind == harm.kind }) else {
        harms.append(harm)
        continue
      }
      harms[index].count += harm.count
      harms[index].of += harm.of
      if harms[index].first.isEmpty { harms[index].first = harm.first }
    }
    bucket = figures.bucket
    faultSpan = faultSpan ?? figures.faultSpan
    for (index, more) in figures.timeline.enumerated() {
      if index >= timeline.count { timeline.append(.init()) }
      timeline[index].called += more.called
      timeline[index].answered += more.answered
      timeline[index].nanoseconds += more.nanoseconds
    }
  }

  package func harm(_ kind: ProtocolMetrics.ProtocolViolationKind) -> ProtocolMetrics
    .ViolationCount?
  {
    harms.first { $0.kind == kind }
  }

  /// The median of `unavailable`.
  package var medianUnavailable: Nanoseconds? { Self.median(unavailable) }

  /// Whether the protocol has no single leader and kept serving the clients in some location during
  /// the fault.
  package var isAlwaysAnswered: Bool {
    kind.isLeaderless && regions.contains { ($0.during.answeredShare ?? 0) > 0.9 }
  }

  /// Returns the median. For an even count, this is the higher of the two middle values.
  package static func median(_ spans: [Nanoseconds]) -> Nanoseconds? {
    spans.isEmpty ? nil : spans.sorted()[spans.count / 2]
  }

  /// The fraction of requests that got a response in one phase of the run, across all locations.
  package func answered(
    _ part: KeyPath<ProtocolMetrics.SiteMetrics, ProtocolMetrics.OperationCounts>
  ) -> Double? {
    var all = ProtocolMetrics.OperationCounts()
    for region in regions { all.merge(region[keyPath: part]) }
    return all.answeredShare
  }

  /// Compares only the measurements and the seeds.
  package static func == (left: TrialResult, right: TrialResult) -> Bool {
    left.regions == right.regions && left.unavailable == right.unavailable
      && left.detections == right.detections && left.harms == right.harms
      && left.timeline == right.timeline && left.seeds == right.seeds
  }

  package func hash(into hasher: inout Hasher) {
    hasher.combine(seeds)
    hasher.combine(harms)
  }
}

extension ProtocolMetrics {
  /// The time that each observer took to detect the failure, in ascending order.
  var detections: [Nanoseconds] { detectionTimes.sorted() }
}

extension ProtocolMetrics.ProtocolViolationKind {
  /// A short display name.
  package var words: String {
    switch self {
    case .lostWrites: "acknowledged writes lost"
    case .staleReads: "stale reads"
    case .notLinearizable: "not linearizable"
    case .halfDone: "operations left incomplete"
    case .lostEvents: "events lost"
    case .ghostEvents: "events without a committed row"
    case .repeatedEvents: "events published twice"
    case .staleEffects: "writes by a stale lock holder"
    case .falseSuspicions: "members falsely suspected"
    case .unnoticed: "members that never detected the failure"
    }
  }
}
