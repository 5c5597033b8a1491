import Knowledge
import TextFormatting

/// A requirement or a figure that rules out a simpler option, and the decision that follows from it.
package struct DecidingFact: Sendable {
  /// The load on a busy row, and the number of rows that the design spreads it over.
  package struct Split: Sendable {
    package let perSecond: Double
    /// The time for which one update holds a row, in seconds.
    package let hold: Double
    package let rows: Int
  }

  /// The IDs of the topic and of the chosen option.
  package internal(set) var topic: String
  package internal(set) var option: String
  package let subject: String
  package let harm: AvoidedHarm
  /// The requirement or the arithmetic, as sentences.
  package let reason: String
  /// The simpler option, as a noun phrase.
  package let ruledOut: String
  /// What to do, and what it costs, as clauses.
  package let advice: String
  package let price: String
  package internal(set) var split: Split?
}

extension RecipeTexts {
  /// The first case that applies to the subject, for each harm and each option that is ruled out.
  mutating func decidingFacts(of option: DecisionOption, in topic: DecisionTopic) -> [DecidingFact]
  {
    let cases = option.recipe.decisive.filter { knows($0.conditions) }
    return cases.groups(by: \.harm).map { $0[0] }.groups(by: \.ruledOut).compactMap { alike in
      let first = alike[0]
      return (first.reason.map { fill($0) } ?? fill(option.recipe.problem).first).map { reason in
        DecidingFact(
          topic: topic.id, option: option.id, subject: subject, harm: first.harm, reason: reason,
          ruledOut: fill(first.ruledOut), advice: fill(first.advice), price: fill(first.price))
      }
    }
  }
}

extension [DecidingFact] {
  /// The facts with the worst consequence first.
  var ranked: [DecidingFact] { AvoidedHarm.allCases.flatMap { harm in filter { $0.harm == harm } } }

  /// The facts of the one or two decisions with the worst consequence, which can have several subjects.
  package var leading: [DecidingFact] {
    groups(by: \.option).prefix(2).flatMap { alike in
      alike.filter { $0.ruledOut == alike[0].ruledOut }
    }
  }
}
