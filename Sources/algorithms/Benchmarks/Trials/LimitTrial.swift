import ReferenceAlgorithms

/// Spends a limited quantity on both sides of a partition, and then merges the two counters.
package struct LimitTrial: Sendable {
  package enum Policy: Sendable {
    /// Each side checks its own copy of a PN-counter.
    case independent
    /// The first side holds all the rights of a bounded counter.
    case oneOwner
    /// Each side holds half of them.
    case escrow
  }

  /// The quantity, and each side's requests for one unit.
  package static let (stock, requests) = (800, [300, 700])

  /// The units that were granted beyond the stock.
  package let excess: Int
  /// The requests that were refused although some stock remained.
  package let refused: Int

  package init(_ policy: Policy) {
    let stock = Int64(Self.stock)
    let left: Int64
    if policy == .independent {
      var counter = PositiveNegativeCounter()
      counter.add(stock, at: 0)
      left = Self.spending(counter) { if $0.value > 0 { $0.add(-1, at: $1) } }.value
    } else {
      var counter = BoundedCounter(bound: 0, replicas: 2)
      counter.increment(by: stock, at: 0)
      if policy == .escrow { _ = counter.transfer(stock / 2, from: 0, to: 1) }
      left = Self.spending(counter) { _ = $0.decrement(at: $1) }.value
    }
    (excess, refused) = (max(0, -Int(left)), max(0, Int(left)))
  }

  private static func spending<Counter: ConvergentState>(
    _ counter: Counter, by take: (inout Counter, NodeID) -> Void
  ) -> Counter {
    requests.enumerated().reduce(counter) { merged, side in
      var copy = counter
      for _ in 0..<side.element { take(&copy, side.offset) }
      return merged.merged(with: copy)
    }
  }
}
