/// What happens to a request to a store during a failure.
package struct StoreOutcome: Sendable {
  /// The cases are ordered from best to worst.
  package enum State: Comparable, Sendable {
    case available, stale
    case pauses(Recovery)
    case unknown, unavailable
  }

  /// The automatic action that ends a pause.
  package enum Recovery: Comparable, Sendable {
    case standbyReplacement, election, promotion
    /// The promotion of a replica in another region, if that has no vote or takes its own time.
    case remotePromotion
  }

  /// The acknowledged writes that a failure loses, ordered from fewest to most.
  package enum DataLoss: Comparable, Sendable { case unflushed, unreplicated, everyCopy }

  package let state: State
  /// The sites whose items are unavailable, if the outage is partial.
  package var refusedIn: [String] = []
  /// Whether failover is uncertain because fewer than half of the nodes remain.
  package var lacksMajority = false
  /// Whether follower reads succeed only if they fall back to the leader.
  package var lacksFollower = false

  static let unaffected = StoreOutcome(state: .available)

  /// Whether requests succeed without an operator, or `nil` if that is unknown.
  package var recovers: Bool? { state == .unknown ? nil : state != .unavailable }
  package var isPause: Bool { if case .pauses = state { true } else { false } }
  /// Whether requests resume on another node.
  package var replacesLeader: Bool { isPause && state != .pauses(.standbyReplacement) }
}
