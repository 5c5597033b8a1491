import Quantities
import ReferenceAlgorithms
import Simulation

/// A way to merge concurrent updates. The raw value is the name of its operation benchmark.
package enum MergeKind: String, Sendable, CaseIterable {
  case register = "lww-register"
  case siblings = "dotted-version-vector"
  case growOnlyCounter = "grow-only-counter"
  case counter = "pn-counter"
  case boundedCounter = "bounded-counter"
  case union = "grow-only-set"
  case set = "or-set"
  case map = "lww-map"
  case sequence = "fugue-sequence"
}

/// Counts the updates that are lost when several replicas update one item and merge their states.
/// Each update changes a counter by one, or adds a set element, a map field or a character.
package struct MergeTrial: Sendable {
  package struct Result: Sendable, Hashable {
    package var lost: Int
    /// The amount by which the merged counter is beyond its bound.
    package var excess = 0
    package var metadataBytes: Int
  }

  package static let updatesPerReplica = 20

  package let replicas: Int

  /// The updates, in order of time.
  private var schedule: [(time: Double, replica: NodeID)]
  /// The replication delay, in the time unit of `schedule`.
  private var delay = Double.infinity

  /// A trial in which the replicas are disconnected until the end.
  package init(replicas: Int) {
    self.replicas = max(2, replicas)
    schedule = (0..<self.replicas * Self.updatesPerReplica).map {
      (Double($0), $0 / Self.updatesPerReplica)
    }
  }

  package var updates: Int { schedule.count }

  /// Measures the fraction of updates that are lost while the replicas are connected.
  ///
  /// - Parameter overlap: The item's update rate times the replication delay. If conflicts would be
  ///   too rare to count, a higher overlap is simulated and the result is scaled down.
  package func lostShare(_ kind: MergeKind, overlap: Double, runs: Int, seed: UInt64) -> SampleMean
  {
    var random = SeededGenerator(seed: seed)
    var trial = self
    trial.delay = max(0.1, overlap)
    // Simulate more updates per run for a register, because its merge takes constant time.
    let count = kind == .register ? 300 : 20
    let shares = (0..<runs).map { _ in
      var now = 0.0
      trial.schedule = (0..<count).map { _ in
        now += DelaySampler.exponential(&random)
        return (now, Int(random.next() % UInt64(replicas)))
      }
      return Double(trial.run(kind).lost) / Double(count)
    }
    return SampleMean(of: shares).scaled(by: overlap / trial.delay)
  }

  /// The initial value of a bounded counter: about half the number of updates. Each update
  /// subtracts one, so only half of the updates can succeed.
  private var stock: Int { updates / 2 / replicas * replicas }

  private func stamp(_ update: Int, _ replica: NodeID) -> WriteTimestamp {
    WriteTimestamp(time: HybridTimestamp(physical: UInt64(update)), writer: replica)
  }

  /// Applies each replica's updates to its own copy of `initial`, and merges the copies.
  private func merged<State: ConvergentState>(
    _ initial: State, _ apply: (inout State, _ update: Int, NodeID) -> Void
  ) -> State {
    var copies = Array(repeating: initial, count: replicas)
    var (sent, delivered) = ([State](), 0)
    for (update, (time, replica)) in schedule.enumerated() {
      while delivered < update, schedule[delivered].time + delay <= time {
        copies = copies.map { $0.merged(with: sent[delivered]) }
        delivered += 1
      }
      apply(&copies[replica], update, replica)
      sent.append(copies[replica])
    }
    return copies.reduce(initial) { $0.merged(with: $1) }
  }

  private func lost(_ contains: (Int) -> Bool) -> Int { (0..<updates).count { !contains($0) } }

  package func run(_ kind: MergeKind) -> Result {
    switch kind {
    case .register:
      // Each update increments the register, so its final value counts the updates that survived.
      let state = merged(LastWriterWinsRegister<Int>()) {
        $0.write(($0.value ?? 0) + 1, stamp: stamp($1, $2))
      }
      return Result(lost: updates - (state.value ?? 0), metadataBytes: state.metadataBytes)
    case .siblings:
      let state = merged(SiblingSet<[Int]>()) {
        $0.write(Set($0.values.joined()).sorted() + [$1], seen: $0.context, at: $2)
      }
      return Result(
        lost: updates - Set(state.values.joined()).count, metadataBytes: state.metadataBytes)
    case .growOnlyCounter:
      let state = merged(GrowOnlyCounter()) { $0.increment(at: $2) }
      return Result(lost: updates - Int(state.value), metadataBytes: state.metadataBytes)
    case .counter:
      let state = merged(PositiveNegativeCounter()) { $0.add(1, at: $2) }
      return Result(lost: updates - Int(state.value), metadataBytes: state.metadataBytes)
    case .boundedCounter:
      var initial = BoundedCounter(bound: 0, replicas: replicas)
      for replica in 0..<replicas { initial.increment(by: Int64(stock / replicas), at: replica) }
      var taken = 0
      let state = merged(initial) { state, _, replica in
        if state.decrement(at: replica) { taken += 1 }
      }
      return Result(
        lost: Int(state.value) - (stock - taken), excess: max(0, taken - stock),
        metadataBytes: state.metadataBytes)
    case .union:
      let state = merged(GrowOnlySet<Int>()) { state, update, _ in _ = state.add(update) }
      return Result(lost: lost(state.contains), metadataBytes: 0)
    case .set:
      let state = merged(ObservedRemoveSet<Int>()) { $0.add($1, at: $2) }
      return Result(lost: lost(state.contains), metadataBytes: state.metadataBytes)
    case .map:
      let state = merged(LastWriterWinsMap<Int, Int>()) {
        $0.write($1, for: $1, stamp: stamp($1, $2))
      }
      return Result(lost: lost { state[$0] != nil }, metadataBytes: state.metadataBytes)
    case .sequence:
      let state = merged(FugueSequence<Int>()) { $0.insert($1, at: $0.count / 2, by: $2) }
      return Result(lost: lost(Set(state.values).contains), metadataBytes: state.metadataBytes)
    }
  }

}
