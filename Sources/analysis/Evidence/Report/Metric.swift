import Analysis
import Benchmarks
import ReferenceAlgorithms
import Simulation
import TextFormatting

/// A metric that reports show, with a stable ID.
package enum Metric: Sendable, Hashable {
  /// A latency percentile for a region's clients, in milliseconds.
  case latency(from: String, percent: Int)
  /// The number of messages per operation or, for a failure detector, per member per second.
  case messages
  /// The number of bytes per operation or, for a failure detector, per member per second.
  case bytes
  /// The round trips between nodes that an operation waits for.
  case roundTrips
  /// Disk flushes per operation.
  case flushes
  /// Bytes of metadata per item.
  case metadata
  /// The median across seeds of the time without a response, in milliseconds.
  case unavailable
  /// The maximum across seeds of the time without a response, in milliseconds.
  case unavailableLongest
  /// The fraction of requests that got a response during the fault, for a region or a
  /// comma-separated list of locations.
  case answered(from: String)
  /// The number of violations of one kind.
  case harm(ProtocolMetrics.ProtocolViolationKind)
  /// The median across seeds of the time until the first observer detects a failure, in
  /// milliseconds.
  case noticedFirst
  /// The median across seeds of the time until a majority of observers detect a failure, in
  /// milliseconds.
  case noticedByMajority
  /// The median across seeds of the time until all observers detect a failure, in milliseconds.
  case noticedByAll

  /// A wildcard that matches the clients in every location.
  static let everywhere = "*"

  /// The ID used in JSON.
  package var id: String {
    switch self {
    case .latency(let place, let percent): "p\(percent)@\(place)"
    case .messages: "messages"
    case .bytes: "bytes"
    case .roundTrips: "round_trips"
    case .flushes: "flushes"
    case .metadata: "metadata_bytes"
    case .unavailable: "unavailable_median"
    case .unavailableLongest: "unavailable_longest"
    case .answered(let place): "answered@\(place)"
    case .harm(let kind): "harm:\(kind.rawValue)"
    case .noticedFirst: "noticed_first"
    case .noticedByMajority: "noticed_by_majority"
    case .noticedByAll: "noticed_by_all"
    }
  }

  package init?(id: String) {
    if let at = id.firstIndex(of: "@") {
      let (head, place) = (id[..<at], String(id[id.index(after: at)...]))
      if head == "answered" {
        self = .answered(from: place)
      } else if head.first == "p", let percent = Int(head.dropFirst()), (1...99).contains(percent) {
        self = .latency(from: place, percent: percent)
      } else {
        return nil
      }
      return
    }
    if id.hasPrefix("harm:") {
      guard let kind = ProtocolMetrics.ProtocolViolationKind(rawValue: String(id.dropFirst(5)))
      else {
        return nil
      }
      self = .harm(kind)
      return
    }
    let plain: [Metric] = [
      .messages, .bytes, .roundTrips, .flushes, .metadata, .unavailable, .unavailableLongest,
      .noticedFirst, .noticedByMajority, .noticedByAll,
    ]
    guard let known = plain.first(where: { $0.id == id }) else { return nil }
    self = known
  }

  package var unit: String {
    switch self {
    case .latency, .unavailable, .unavailableLongest, .noticedFirst, .noticedByMajority,
      .noticedByAll:
      "ms"
    case .bytes, .metadata: "B"
    case .answered: "share"
    case .messages, .roundTrips, .flushes, .harm: "count"
    }
  }

  /// Extracts the metric's value. Returns `nil` if the results do not include it.
  func value(_ result: TrialResult?, _ costs: ProtocolCosts?) -> Double? {
    switch self {
    case .messages: return costs.map { Self.rounded($0.messages, to: 10) }
    case .bytes: return costs.map { $0.bytes.rounded() }
    case .roundTrips: return costs?.roundTrips.map { Self.rounded($0, to: 10) }
    case .flushes: return costs?.flushes.map { Self.rounded($0, to: 10) }
    case .metadata: return costs?.metadataBytes.map(Double.init)
    default: break
    }
    guard let result else { return nil }
    switch self {
    case .latency(let place, let percent):
      return Self.latencies(of: result.regions, in: place).quantile(Double(percent) / 100).map(
        Self.milliseconds)
    case .unavailable:
      return result.isAlwaysAnswered ? 0 : result.medianUnavailable.map(Self.milliseconds)
    case .unavailableLongest: return result.unavailable.max().map(Self.milliseconds)
    case .answered(let place):
      var all = ProtocolMetrics.OperationCounts()
      for region in result.regions where Self.covers(place, region.name) {
        all.merge(region.during)
      }
      return all.answeredShare.map { Self.rounded($0, to: 1000) }
    case .harm(let kind): return result.harm(kind).map { Double($0.count) }
    case .noticedFirst: return Self.median(result.detections.compactMap(\.first))
    case .noticedByMajority:
      return Self.median(
        result.detections.compactMap { $0.isEmpty ? nil : $0[$0.count / 2] })
    case .noticedByAll: return Self.median(result.detections.compactMap(\.last))
    default: return nil
    }
  }

  /// The latencies of the clients in a region, or in a comma-separated list of locations.
  static func latencies(
    of sites: [ProtocolMetrics.SiteMetrics], in place: String,
    _ phase: KeyPath<ProtocolMetrics.SiteMetrics, LatencyHistogram> = \.latency
  ) -> LatencyHistogram {
    var all = LatencyHistogram()
    for site in sites where covers(place, site.name) { all.merge(site[keyPath: phase]) }
    return all
  }

  /// Whether the clients called `name` are in one of the comma-separated `places`.
  private static func covers(_ places: String, _ name: String) -> Bool {
    places.split(separator: ",").contains { part in
      let place = part.drop { $0 == " " }
      return place == everywhere || name == place || name.hasPrefix("\(place)/")
    }
  }

  private static func median(_ spans: [Nanoseconds]) -> Double? {
    TrialResult.median(spans).map(milliseconds)
  }

  /// Rounds to the nearest microsecond.
  private static func milliseconds(_ span: Nanoseconds) -> Double {
    rounded(Double(span) / 1e6, to: 1000)
  }

  private static func rounded(_ value: Double, to part: Double) -> Double {
    (value * part).rounded() / part
  }
}

/// The value of one metric in one trial.
package struct MetricValue: Sendable, Hashable {
  package var measure: Metric
  /// The trial that produced the value. Cost metrics depend only on its target, not on its seeds or
  /// faults.
  package var trial: Trial
  /// The value in the metric's unit, or `nil` if there is none.
  package var value: Double?
  /// The total that `value` is a part of, such as the 100 in "3 of 100 writes", if there is one.
  package var of: Int?
  /// Whether the outage lasted as long as the fault. If so, `value` is `nil`, because the fault's
  /// duration is an arbitrary choice of the simulation.
  package var lastsWholeFault = false

  init(_ measure: Metric, _ trial: Trial, _ results: TrialResults) {
    self.measure = measure
    self.trial = trial
    let result = results.result(trial)
    value = measure.value(result, results.costs(trial.target))
    if case .harm(let kind) = measure { of = result?.harm(kind)?.of }
    if measure == .unavailable, let gap = result?.medianUnavailable, let span = result?.faultSpan {
      // Allow a small margin, because responses that were in flight still arrive shortly after the
      // fault begins.
      lastsWholeFault = Double(gap) >= 0.95 * Double(span.upperBound - span.lowerBound)
      if lastsWholeFault { value = nil }
    }
  }

  /// The formatted value.
  package var text: String {
    if lastsWholeFault { return "until recovery" }
    guard let value else { return "–" }
    switch measure {
    case .unavailable where value == 0: return "none"
    case .latency, .unavailable, .unavailableLongest, .noticedFirst, .noticedByMajority,
      .noticedByAll:
      return Self.time(value)
    case .answered: return Self.percent(value)
    case .harm where value == 0: return "none"
    case .harm:
      return ValueText.grouped(Int64(value))
        + (of.map { " of \(ValueText.grouped(Int64($0)))" } ?? "")
    case .bytes, .metadata: return "\(ValueText.grouped(Int64(value))) B"
    case .messages, .roundTrips, .flushes:
      return value == value.rounded() ? "\(Int64(value))" : "\(value)"
    }
  }

  /// Formats a duration, such as `0.42 ms`, `3.1 ms`, `76 ms` or `1.3 s`.
  static func time(_ milliseconds: Double) -> String {
    let (size, name) = timeUnit(milliseconds)
    let isWhole = size == 60_000 || size == 1 && milliseconds >= 10
    return NumberText.rounded(
      milliseconds / size, scale: isWhole ? 1 : milliseconds >= 1 ? 10 : 100) + " " + name
  }

  /// The unit in which `time` formats a duration, and its size in milliseconds.
  static func timeUnit(_ milliseconds: Double) -> (size: Double, name: String) {
    milliseconds >= 180_000 ? (60_000, "min") : milliseconds >= 999.5 ? (1_000, "s") : (1, "ms")
  }

  static func percent(_ share: Double) -> String {
    if share > 0.999, share < 1 { return "99.9%" }
    return NumberText.rounded((share * 1000).rounded() / 10, scale: 10) + "%"
  }
}
