import Quantities
import ReferenceAlgorithms
import Simulation

/// A way to timestamp writes. The raw value is its name in commands and reports.
package enum ClockKind: String, Sendable, CaseIterable {
  case wall = "wall-clock"
  case lamport = "lamport-clock"
  case hybrid = "hybrid-clock"
  case vector = "vector-clock"
  case interval = "interval-clock"
}

/// Measures how often a kind of clock misorders two writes on nodes with clock skew.
///
/// The second write of a pair runs on another node, shortly after the first was acknowledged. A
/// pair is dependent if the second writer has read the first write, and independent otherwise.
package struct ClockTrial: Sendable {
  package struct Result: Sendable, Hashable {
    package var metadataBytes = 0
    /// The dependent pairs whose timestamps are in the wrong order.
    package var reversedDependent = 0
    /// The independent pairs whose timestamps are in the wrong order.
    package var reversedIndependent = 0
    /// The independent pairs that the timestamps mark as concurrent.
    package var concurrent = 0
    /// The median commit wait: how long a write's acknowledgment is delayed to cover clock
    /// uncertainty.
    package var wait: Nanoseconds = 0

    package var reversedShare: SampleMean {
      SampleMean(of: (0..<ClockTrial.pairs).map { $0 < reversedDependent ? 1.0 : 0 })
    }
  }

  /// The number of dependent pairs to simulate, and also the number of independent pairs.
  package static let pairs = 1_000

  private let nodes: Int
  private let uncertainty: Nanoseconds
  private let gap: Nanoseconds
  private let seed: UInt64

  /// Creates a trial. `uncertainty` is the bound ε on each clock's error, so two clocks differ by
  /// at most 2ε. `gap` is the time from the first write's acknowledgment to the second write.
  package init(nodes: Int, uncertainty: Nanoseconds, gap: Nanoseconds, seed: UInt64) {
    (self.nodes, self.uncertainty) = (max(2, nodes), max(0, uncertainty))
    (self.gap, self.seed) = (max(1, gap), seed)
  }

  package func run(_ kind: ClockKind) -> Result {
    switch kind {
    case .wall:
      run(bytes: 8, clock: { _ in 0 }, order: Self.order) { _, _, time, _ in (time, 0) }
    case .lamport:
      run(bytes: LamportTimestamp.metadataBytes, clock: LamportClock.init, order: Self.order) {
        (clock, _, _, read: LamportTimestamp?) in
        if let read { clock.observe(read) }
        return (clock.tick(), 0)
      }
    case .hybrid:
      run(bytes: HybridTimestamp.metadataBytes, clock: { _ in HybridClock() }, order: Self.order) {
        (clock, _, time, read: HybridTimestamp?) in
        let stamp = try? clock.receive(read ?? clock.latest, physical: UInt64(time / 1_000_000))
        return (stamp ?? clock.latest, 0)
      }
    case .vector:
      run(
        bytes: VectorClock(nodes: nodes).metadataBytes, clock: { _ in VectorClock(nodes: nodes) },
        order: { $0.order(to: $1) },
        stamp: { (clock, node, _, read: VectorClock?) in
          if let read { clock.merge(read) }
          clock.tick(node)
          return (clock, 0)
        })
    case .interval:
      run(
        bytes: ClockInterval.metadataBytes,
        clock: { _ in
          IntervalClock(
            boundAfterSync: uncertainty, driftPartsPerMillion: 0, syncedAt: .zero, to: 0)
        }, order: Self.order,
        stamp: { (clock, _, time, _: Nanoseconds?) in
          let now = clock.now(at: LocalTime(nanoseconds: time))
          let wait = CommitWait(at: now)
          return (wait.timestamp, wait.remaining(at: now))
        })
    }
  }

  /// The fraction of causally dependent write pairs for which a replica exposes the second write
  /// before it has the first.
  ///
  /// The replica exposes a write on arrival, unless the write's timestamp reveals a missing
  /// dependency. A scalar timestamp cannot reveal missing dependencies.
  ///
  /// - Parameter lag: The mean of each write's exponentially distributed replication delay.
  package func missedDependencies(_ kind: ClockKind, lag: Nanoseconds) -> SampleMean {
    var random = SeededGenerator(seed: seed)
    func delay() -> Double { DelaySampler.exponential(&random) * Double(lag) }
    var (writer, replica) = (VectorClock(nodes: 2), VectorClock(nodes: 2))
    let misses = (0..<Self.pairs).map { _ -> Int in
      writer.tick(0)
      let hasFirst = delay() <= Double(gap) + delay()
      if hasFirst { replica.merge(writer) }
      writer.tick(1)
      replica.tick(1)
      let showsSecond = kind != .vector || writer.isAtMost(replica)
      replica.merge(writer)
      return showsSecond && !hasFirst ? 1 : 0
    }
    return SampleMean(of: misses)
  }

  private static func order<Stamp: Comparable>(_ first: Stamp, _ second: Stamp) -> CausalOrder {
    first < second ? .before : .after
  }

  /// Simulates all pairs with one kind of clock. Given a node's local time and any timestamp that
  /// it has read, `stamp` returns the write's timestamp and how long to delay its acknowledgment.
  private func run<Clock, Stamp>(
    bytes: Int, clock: (NodeID) -> Clock, order: (Stamp, Stamp) -> CausalOrder,
    stamp: (inout Clock, NodeID, Nanoseconds, Stamp?) -> (Stamp, Nanoseconds)
  ) -> Result {
    var random = SeededGenerator(seed: seed)
    var clocks = (0..<nodes).map(clock)
    var result = Result(metadataBytes: bytes)
    var waits: [Nanoseconds] = []
    // For each write, the clock's error is uniform from −ε to ε.
    func error() -> Nanoseconds { Nanoseconds((2 * random.nextUnit() - 1) * Double(uncertainty)) }
    var now = uncertainty
    for pair in 0..<2 * Self.pairs {
      let one = Int(random.next() % UInt64(nodes))
      let other = (one + 1 + Int(random.next() % UInt64(nodes - 1))) % nodes
      let isDependent = pair.isMultiple(of: 2)
      let (first, wait) = stamp(&clocks[one], one, now + error(), nil)
      now += wait + gap
      let (second, _) = stamp(&clocks[other], other, now + error(), isDependent ? first : nil)
      now += 4 * uncertainty + gap
      waits.append(wait)
      switch order(first, second) {
      case .after where isDependent: result.reversedDependent += 1
      case .after: result.reversedIndependent += 1
      case .concurrent: result.concurrent += 1
      default: break
      }
    }
    result.wait = waits.sorted()[waits.count / 2]
    return result
  }
}
