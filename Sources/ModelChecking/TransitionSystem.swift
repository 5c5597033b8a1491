/// A finite state machine with an invariant. A state is a fixed number of 64-bit words.
///
/// Two states are the same if their words are equal, so a system must zero the bits that it does
/// not use.
package protocol TransitionSystem {
  /// The number of 64-bit words in every state, which must be at least 1.
  var wordsPerState: Int { get }

  /// Writes the initial state into zeroed memory.
  func initialize(_ state: UnsafeMutablePointer<UInt64>)

  /// Whether the state violates the invariant.
  func isViolation(_ state: UnsafePointer<UInt64>) -> Bool

  /// Adds every successor of the state, always in the same order.
  func expand(_ state: UnsafePointer<UInt64>, into frontier: inout Frontier)
}

/// The outcome of a search.
package struct SearchResult: Equatable, Sendable {
  package enum Verdict: Equatable, Sendable {
    /// No reachable state violates the invariant.
    case holds
    /// The invariant is violated. `actions` is a lowest-cost path to a violation, and is the
    /// shortest of all paths with that cost.
    case violated(actions: [UInt32], cost: Int)
    /// The search reached the state limit before it reached a verdict.
    case undecided
  }

  package let verdict: Verdict
  /// The number of distinct states that the search reached.
  package let states: Int
}

extension TransitionSystem {
  /// Explores the reachable states by ascending path cost, and breadth-first within each cost.
  ///
  /// The search runs on one thread and is limited by the number of states rather than by time, so
  /// its result is the same on every machine.
  /// - Complexity: O(`stateLimit` × `wordsPerState`) memory.
  package func search(stateLimit: Int) -> SearchResult {
    var frontier = Frontier(wordsPerState: wordsPerState, stateLimit: stateLimit)
    initialize(frontier.scratch)
    frontier.add(action: 0)
    while let state = frontier.next() {
      if isViolation(state) {
        return SearchResult(
          verdict: .violated(actions: frontier.path, cost: frontier.cost), states: frontier.count)
      }
      expand(state, into: &frontier)
    }
    return SearchResult(verdict: frontier.isFull ? .undecided : .holds, states: frontier.count)
  }
}
