import ModelChecking
import Synchronization

/// Searches each distinct model once.
final class SearchCache: Sendable {
  final class Outcome: Sendable {
    let states: Int
    let isDecided: Bool
    let counterexamples: [Counterexample]
    /// The number of explored states, as a fraction of the state limit for this model.
    let shareOfLimit: Double
    /// The programs that reached their end in some run, as a bit mask.
    let finished: UInt16

    init(
      states: Int, limit: Int = 1, isDecided: Bool, finished: UInt16 = 0,
      counterexamples: [Counterexample] = []
    ) {
      self.finished = finished
      self.states = states
      shareOfLimit = Double(states) / Double(max(limit, 1))
      self.isDecided = isDecided
      self.counterexamples = counterexamples
    }
  }

  /// Every 192 bytes of a state count as one state against the limit, so the limit also bounds the
  /// memory that a search uses.
  private static let wordsPerUnit = 24

  private let stateLimit: Int
  private let outcomes = Mutex<[Model: Outcome]>([:])

  init(stateLimit: Int) { self.stateLimit = stateLimit }

  /// The number of distinct models searched so far.
  var count: Int { outcomes.withLock { $0.count } }

  /// Two threads may search the same model at the same time; they get the same outcome.
  func outcome(of model: Model?) -> Outcome {
    guard let model else { return Outcome(states: 0, isDecided: false) }
    if let known = outcomes.withLock({ $0[model] }) { return known }
    let machine = Machine(model)
    let limit = stateLimit / ((machine.wordsPerState + Self.wordsPerUnit - 1) / Self.wordsPerUnit)
    let result = machine.search(stateLimit: max(limit, 1))
    var paths = result.violations
    if case .violated(let actions, _) = result.verdict { paths.append(actions) }
    let outcome = Outcome(
      states: result.states, limit: limit, isDecided: result.verdict != .undecided,
      finished: machine.finished,
      counterexamples: paths.map { Counterexample(model, actions: $0) })
    outcomes.withLock { $0[model] = outcome }
    return outcome
  }
}
