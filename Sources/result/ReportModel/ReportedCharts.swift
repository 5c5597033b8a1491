import Parallel

/// The values behind the diagrams and charts. Names are plain text, and times are in milliseconds.
package struct ReportedCharts: Sendable {
  /// The estimated latency from the slowest client region. Operations with equal estimates share
  /// one value.
  package struct Latency: Sendable {
    package let operations: [String]
    package let p50, p99, p999: Double
    package let p99Text: String
    package let limit: Double?
    /// Whether the latency SLO is met; `nil` if there is none, or the estimate is inconclusive.
    package let isMet: Bool?

    package init(
      operations: [String], p50: Double, p99: Double, p999: Double, p99Text: String, limit: Double?,
      isMet: Bool?
    ) {
      (self.operations, self.p50, self.p99, self.p999) = (operations, p50, p99, p999)
      (self.p99Text, self.limit, self.isMet) = (p99Text, limit, isMet)
    }
  }

  /// How soon a read sees a write.
  package struct Staleness: Sendable {
    package var operations: [String] = []
    package let freshAtOnce: Double
    /// The time after which 99.9% of reads are fresh.
    package let freshAfter: Double
    package let bound: Double?
    package let shareFresh: @Sendable (_ after: Double) -> Double

    package init(
      freshAtOnce: Double, freshAfter: Double, bound: Double?,
      shareFresh: @escaping @Sendable (_ after: Double) -> Double
    ) {
      (self.freshAtOnce, self.freshAfter, self.bound) = (freshAtOnce, freshAfter, bound)
      self.shareFresh = shareFresh
    }
  }

  package let topology: TopologyLayout
  package let dataFlow: FlowDiagram
  package let lifecycles: [LifecycleDiagram]
  package let latencies: [Latency]
  package let staleness: [Staleness]
  /// The operations that the table of guarantees shows.
  package let operations: [String]

  package init(
    topology: TopologyLayout, dataFlow: FlowDiagram, lifecycles: [LifecycleDiagram],
    latencies: [Latency], staleness: [Staleness],
    operations: [String]
  ) {
    (self.topology, self.dataFlow, self.lifecycles) = (topology, dataFlow, lifecycles)
    (self.latencies, self.staleness) = (latencies, staleness)
    self.operations = operations
  }
}
