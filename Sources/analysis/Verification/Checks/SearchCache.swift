import ModelChecking
import Synchronization

/// Searches each distinct model once.
final class SearchCache: Sendable {
  final class Outcome: Sendable {
    let states: Int
    let isDecided: Bool
    let counterexamples: [Counterexample]
    /// The cost of the search: the explored states, with large states counting several times.
    let work: Int
    /// The programs that reached their end in some run, as a bit mask.
    let finished: UInt16
    let transitions: Set<Transition>

    init(
      states: Int, weight: Int = 1, isDecided: Bool, finished: UInt16 = 0,
      transitions: Set<Transition> = [], counterexamples: [Counterexample] = []
    ) {
      self.finished = finished
      self.transitions = transitions
      self.states = states
      work = states * weight
      self.isDecided = isDecided
      self.counterexamples = counterexamples
    }
  }

  /// Every 192 bytes of a state count as one state against the limit, so the limit also bounds the
  /// memory that a search uses.
  private static let wordsPerUnit = 24

  /// For each model, the outcome under each limit.
  private let outcomes = Mutex<[Model: [Int: Outcome]]>([:])

  /// The number of distinct models searched so far.
  var count: Int { outcomes.withLock { $0.count } }

  /// Returns the cached outcome, or searches the model. Two threads may search the same model at
  /// once, and get the same outcome.
  func outcome(of model: Model?, limit: Int) -> Outcome {
    guard let model else { return Outcome(states: 0, isDecided: false) }
    if let known = outcomes.withLock({ $0[model]?[limit] }) { return known }
    let machine = Machine(model)
    let weight = (machine.wordsPerState + Self.wordsPerUnit - 1) / Self.wordsPerUnit
    let result = machine.search(stateLimit: max(limit / weight, 1))
    var paths = result.violations
    if case .violated(let actions, _) = result.verdict { paths.append(actions) }
    let outcome = Outcome(
      states: result.states, weight: weight, isDecided: result.verdict != .undecided,
      finished: machine.finished, transitions: machine.transitions,
      counterexamples: paths.map { Counterexample(model, actions: $0) })
    outcomes.withLock { $0[model, default: [:]][limit] = outcome }
    return outcome
  }
}
