import Expressions
import Knowledge

/// Stage 3: chooses an option for every decision topic and every subject that the topic applies to.
///
/// An option with a matching `excluded` argument is never chosen. Among the other options, the one
/// with the highest score (arguments in favor minus arguments against) is chosen. A tie goes to the
/// option listed first, which is the simpler one. The current option is kept if no argument opposes
/// it and no other option exceeds its score by at least the weight of one strong argument.
struct DecisionStage {
  let facts: FactBase
  let topics: [DecisionTopic]
  /// A hypothetical value for one fact, used to test whether an answer would change a decision.
  var supposition: Supposition?
  var questions = OpenQuestions()

  /// Chooses an option for the topic at `index` and one subject.
  ///
  /// - Parameter settled: The verdicts that do not depend on the hypothetical fact (see
  ///   `OptionVerdict.isSettled`).
  mutating func run(
    _ index: Int, on subject: Subject, _ bindings: [Value], settled: [OptionVerdict?]? = nil
  ) -> Decision? {
    let topic = topics[index]
    if let when = topic.when {
      switch when.evaluate(bindings, supposing: supposition) {
      case .bool(true): break
      case .unknown(let unknown):
        questions.note(unknown, dependent: .decision(index), of: subject)
        return nil
      default: return nil
      }
    }
    var unknown: [UnknownFacts] = []
    let supposition = supposition
    let verdicts = (0..<topic.sharedOptions.count).map { index in
      settled?[index]
        ?? topic.sharedOptions.with(index) {
          Self.verdict(index, $0, bindings, supposition, &unknown)
        }
    }
    guard let best = Self.best(verdicts, topic) else { return nil }
    var current: Int?
    if case .string(let id)? = topic.current?.evaluate(bindings, supposing: supposition) {
      current = topic.options.firstIndex { $0.id == id }
    }
    let keepsCurrent =
      current.map {
        $0 != best && !topic.options[$0].isFlaw && Self.shouldKeep($0, best, verdicts)
      } ?? false
    let choice = keepsCurrent ? current! : best
    let confidence = Self.confidence(
      choice, verdicts, margin: keepsCurrent ? Self.migrationMargin : 0)
    if confidence == .low {
      for facts in unknown { questions.note(facts, dependent: .decision(index), of: subject) }
    }
    if case .bool(true)? = topic.options[choice].met?.evaluate(
      bindings, supposing: supposition)
    {
      current = choice
    }
    return Decision(
      topic: topic, subject: subject, choice: choice, current: current, confidence: confidence,
      verdicts: verdicts)
  }

  private static func verdict(
    _ index: Int, _ option: DecisionOption, _ bindings: [Value], _ supposition: Supposition?,
    _ unknown: inout [UnknownFacts]
  ) -> OptionVerdict {
    var verdict = OptionVerdict(option: index)
    var gain = 0
    var loss = 0
    var mayBeExcluded = false
    option.excluded.conditions.forEachHolding(bindings, supposing: supposition) {
      position, outcome in
      switch outcome {
      case .holds: verdict.excluded.insert(position)
      case .unknown(let facts):
        unknown.append(facts)
        mayBeExcluded = true
      }
    }
    // An excluded option can never be chosen, so skip its other arguments.
    guard verdict.excluded.isEmpty, !option.isFlaw else {
      verdict.best = nil
      verdict.worst = nil
      return verdict
    }
    option.supported.conditions.forEachHolding(bindings, supposing: supposition) {
      position, outcome in
      let weight = option.supported[position].strength.rawValue
      switch outcome {
      case .holds:
        verdict.supported.insert(position)
        verdict.score += weight
      case .unknown(let facts):
        unknown.append(facts)
        gain += weight
      }
    }
    option.opposed.conditions.forEachHolding(bindings, supposing: supposition) {
      position, outcome in
      let weight = option.opposed[position].strength.rawValue
      switch outcome {
      case .holds:
        verdict.opposed.insert(position)
        verdict.score -= weight
      case .unknown(let facts):
        unknown.append(facts)
        loss += weight
      }
    }
    verdict.best = verdict.score + gain
    verdict.worst = mayBeExcluded ? nil : verdict.score - loss
    return verdict
  }

  static func best(_ verdicts: [OptionVerdict], _ topic: DecisionTopic) -> Int? {
    var best: OptionVerdict?
    for verdict in verdicts
    where verdict.excluded.isEmpty && !topic.options[verdict.option].isFlaw {
      if best == nil || verdict.score > best!.score { best = verdict }
    }
    return best?.option
  }

  /// Returns whether to keep the current option. Migrating has a cost, so an option with no
  /// arguments against it is replaced only if another option exceeds its score by at least the
  /// weight of one strong argument.
  private static func shouldKeep(_ current: Int, _ best: Int, _ verdicts: [OptionVerdict]) -> Bool {
    let verdict = verdicts[current]
    return verdict.excluded.isEmpty && verdict.opposed.isEmpty
      && verdicts[best].score - verdict.score < migrationMargin
  }

  private static let migrationMargin = Consideration.Strength.strong.rawValue

  /// Rates the confidence in a choice by comparing its lowest possible score with the other
  /// options' highest possible scores. Another option must lead by `margin` points to replace the
  /// choice.
  private static func confidence(
    _ choice: Int, _ verdicts: [OptionVerdict], margin: Int
  ) -> Decision.Confidence {
    guard let worst = verdicts[choice].worst else { return .low }
    var runnerUp: Int?
    for rival in verdicts where rival.option != choice {
      guard let best = rival.best else { continue }
      if margin > 0
        ? best - worst >= margin : best > worst || best == worst && rival.option < choice
      {
        return .low
      }
      runnerUp = max(runnerUp ?? best, best)
    }
    return runnerUp.map { worst - $0 >= 2 } ?? true ? .high : .medium
  }
}
