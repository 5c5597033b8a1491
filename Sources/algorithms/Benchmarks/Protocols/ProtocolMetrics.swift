import ReferenceAlgorithms
import Simulation

/// The metrics of one protocol run.
package struct ProtocolMetrics: Sendable, Hashable {
  /// The metrics of the clients at one site.
  package struct SiteMetrics: Sendable, Hashable {
    package var name: String
    /// The latency of completed operations.
    package var latency: LatencyHistogram
    /// Operations before the first fault, or all operations if there is no fault.
    package var before: OperationCounts
    /// Operations invoked during the faults. A response that arrives after the faults end counts as
    /// a failure. For a long fault, operations whose deadline falls after its end are excluded.
    package var during: OperationCounts
    /// Operations after the last fault has ended.
    package var after: OperationCounts

    package init(name: String) {
      self.name = name
      latency = LatencyHistogram()
      before = OperationCounts()
      during = OperationCounts()
      after = OperationCounts()
    }
  }

  /// Counts of invoked and completed operations.
  package struct OperationCounts: Sendable, Hashable {
    package var called = 0
    package var answered = 0
    /// The latency of the completed operations.
    package var latency = LatencyHistogram()

    package init() {}

    /// The success rate, from 0 to 1; `nil` if no operation was invoked.
    package var answeredShare: Double? { called == 0 ? nil : Double(answered) / Double(called) }

    package mutating func merge(_ other: OperationCounts) {
      called += other.called
      answered += other.answered
      latency.merge(other.latency)
    }
  }

  /// The number of violations of one kind.
  package struct ViolationCount: Sendable, Hashable {
    package var kind: ProtocolViolationKind
    package var count: Int
    /// The number of cases in which this violation could have occurred.
    package var of: Int
    /// A description of the first violation; empty if there is none.
    package var first: String
    /// The affected value or request ID, as it appears in traces.
    package var item: Int?
    /// The time at which a client received the incorrect response, if the violation is an incorrect
    /// response.
    package var heard: VirtualTime?

    package init(
      _ kind: ProtocolViolationKind, _ count: Int, of: Int, first: String = "", item: Int? = nil,
      heard: VirtualTime? = nil
    ) {
      self.kind = kind
      self.count = count
      self.of = of
      self.first = first
      self.item = item
      self.heard = heard
    }
  }

  package enum ProtocolViolationKind: String, Sendable, Hashable, CaseIterable {
    /// Acknowledged writes that were lost.
    case lostWrites = "lost-writes"
    /// Reads that missed a write acknowledged before they began.
    case staleReads = "stale-reads"
    /// A register history that is not linearizable. The count is 1 if so, and 0 otherwise.
    case notLinearizable = "not-linearizable"
    /// Operations that were partially applied, or whose outcome differs from the response.
    case halfDone = "half-done"
    /// Events of committed rows that were never applied.
    case lostEvents = "lost-events"
    /// Events without a committed row.
    case ghostEvents = "ghost-events"
    /// Events that the broker stored more than once, which consumers must deduplicate.
    case repeatedEvents = "repeated-events"
    /// Writes by a lock holder that had been superseded.
    case staleEffects = "stale-effects"
    /// Healthy members that were suspected.
    case falseSuspicions = "false-suspicions"
    /// Members that never detected the failure.
    case unnoticed
  }

  /// One interval of the timeline.
  package struct Bucket: Sendable, Hashable {
    package var called = 0
    /// The operations invoked in this interval that eventually completed.
    package var answered = 0
    /// The total latency of the completed operations.
    package var nanoseconds: Nanoseconds = 0

    package init() {}
  }

  /// The metrics of each client site, in deployment order. The list is empty for a failure
  /// detector.
  package var regions: [SiteMetrics]
  /// The longest time without a response to any client, from the first fault on; `nil` without
  /// faults.
  package var unavailable: Nanoseconds?
  /// For a failure detector, the time that each surviving member took to detect the failure.
  package var detectionTimes: [Nanoseconds]
  package var violations: [ViolationCount]
  /// The width of a bucket of the timeline.
  package var bucket: Nanoseconds
  /// Operations by invocation time, measured from the end of the warm-up.
  package var timeline: [Bucket]
  /// The period from the start of the first fault to the end of the last, measured from the end of
  /// the warm-up.
  package var faultSpan: ClosedRange<Nanoseconds>?
  /// The number of events that the simulator processed.
  package var events: Int

  /// The number of buckets that a run is divided into.
  static let bucketCount: Nanoseconds = 60

  /// Whether a fault is still in effect when the run ends.
  package var endsDuringFault: Bool {
    guard let faultSpan else { return false }
    return faultSpan.upperBound / Self.bucketCount >= bucket
  }

  package init(bucket: Nanoseconds) {
    regions = []
    detectionTimes = []
    violations = []
    self.bucket = bucket
    timeline = []
    events = 0
  }

  /// The number of violations of a kind; 0 if the kind does not apply to the protocol.
  package func count(of kind: ProtocolViolationKind) -> Int {
    violations.first { $0.kind == kind }?.count ?? 0
  }

  /// The metrics of all sites combined.
  package var overall: SiteMetrics {
    var all = SiteMetrics(name: "all")
    for region in regions {
      all.latency.merge(region.latency)
      all.before.merge(region.before)
      all.during.merge(region.during)
      all.after.merge(region.after)
    }
    return all
  }
}
