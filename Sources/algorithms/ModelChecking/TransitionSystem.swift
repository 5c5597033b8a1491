/// A finite state machine with an invariant and an optional goal. A state is a fixed
/// number of 64-bit words.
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

  /// Whether the search checks that every state can reach a goal state without relying on
  /// transitions that were added as optional.
  var hasGoal: Bool { get }

  func isGoal(_ state: UnsafePointer<UInt64>) -> Bool

  /// The class of a violating transition. The search reports one path for each class.
  func violationClass(of action: UInt32) -> UInt32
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
  /// For each `violationClass`, the best path that ends in a violating transition: one that is
  /// forbidden or makes the goal unreachable. An empty path means that the goal is unreachable from
  /// the initial state.
  package var violations: [[UInt32]] = []
}

extension TransitionSystem {
  package var hasGoal: Bool { false }
  package func isGoal(_ state: UnsafePointer<UInt64>) -> Bool { true }
  package func violationClass(of action: UInt32) -> UInt32 { action }

  /// Explores the reachable states by ascending path cost, and breadth-first within each cost.
  ///
  /// The search runs on one thread and is limited by the number of states rather than by time, so
  /// its result is the same on every machine.
  /// - Complexity: O(`stateLimit` × `wordsPerState`) memory.
  package func search(stateLimit: Int) -> SearchResult {
    var frontier = Frontier(
      wordsPerState: wordsPerState, stateLimit: stateLimit, keepsEdges: hasGoal)
    initialize(frontier.scratch)
    frontier.add(action: 0)
    while let state = frontier.next() {
      if isViolation(state) {
        return SearchResult(
          verdict: .violated(actions: frontier.path, cost: frontier.cost), states: frontier.count)
      }
      expand(state, into: &frontier)
    }
    var result = SearchResult(
      verdict: frontier.isFull ? .undecided : .holds, states: frontier.count)
    let fatal = frontier.fatalEdges(isGoal: isGoal)
    if fatal == nil { result.violations = [[]] }
    var classes: Set<UInt32> = []
    for origin in frontier.forbidden + (fatal ?? [])
    where classes.insert(violationClass(of: UInt32(truncatingIfNeeded: origin))).inserted {
      result.violations.append(frontier.path(through: origin))
    }
    return result
  }
}
