import ReferenceAlgorithms

/// A way to merge concurrent updates. The raw value is the name of its operation benchmark.
package enum MergeKind: String, Sendable, CaseIterable {
  case register = "lww-register"
  case siblings = "dotted-version-vector"
  case growOnlyCounter = "grow-only-counter"
  case counter = "pn-counter"
  case boundedCounter = "bounded-counter"
  case set = "or-set"
  case map = "lww-map"
  case sequence = "fugue-sequence"
}

/// Updates one item at several disconnected replicas, and measures the merged state. Each update adds
/// a unit, an element, a field or a character.
package struct MergeTrial: Sendable {
  package static let updatesPerReplica = 20

  package let replicas: Int

  package init(replicas: Int) { self.replicas = max(2, replicas) }

  package var updates: Int { replicas * Self.updatesPerReplica }

  private func stamp(_ update: Int, _ replica: NodeID) -> WriteTimestamp {
    WriteTimestamp(time: HybridTimestamp(physical: UInt64(update)), writer: replica)
  }

  /// Applies each replica's updates to its own copy of `initial`, and merges the copies.
  private func merged<State: ConvergentState>(
    _ initial: State, _ apply: (inout State, _ update: Int, NodeID) -> Void
  ) -> State {
    (0..<replicas).reduce(initial) { all, replica in
      var own = initial
      for step in 0..<Self.updatesPerReplica {
        apply(&own, replica * Self.updatesPerReplica + step, replica)
      }
      return all.merged(with: own)
    }
  }

  package func metadataBytes(_ kind: MergeKind) -> Int {
    switch kind {
    case .register:
      merged(LastWriterWinsRegister<Int>()) { $0.write($1, stamp: stamp($1, $2)) }.metadataBytes
    case .siblings:
      merged(SiblingSet<Int>()) { $0.write($1, seen: $0.context, at: $2) }.metadataBytes
    case .growOnlyCounter: merged(GrowOnlyCounter()) { $0.increment(at: $2) }.metadataBytes
    case .counter: merged(PositiveNegativeCounter()) { $0.add(1, at: $2) }.metadataBytes
    case .boundedCounter:
      merged(BoundedCounter(bound: 0, replicas: replicas)) { $0.increment(by: 1, at: $2) }
        .metadataBytes
    case .set: merged(ObservedRemoveSet<Int>()) { $0.add($1, at: $2) }.metadataBytes
    case .map:
      merged(LastWriterWinsMap<Int, Int>()) { $0.write($1, for: $1, stamp: stamp($1, $2)) }
        .metadataBytes
    case .sequence:
      merged(FugueSequence<Int>()) { $0.insert($1, at: $0.count / 2, by: $2) }.metadataBytes
    }
  }
}
