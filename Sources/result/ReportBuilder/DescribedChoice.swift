import Analysis
import Expressions
import Knowledge
import Markup

/// The choice that the spec currently makes for a decision.
extension DecisionGroup {
  /// Whether the spec uses something other than the recommendation, even if that is not one of the
  /// topic's options.
  package func changes(in analysis: Analysis) -> Bool {
    if let current { return current != choice }
    return practice(of: decisions[0], in: analysis) != nil
      || differsFromRecommendation(in: analysis)
  }

  /// Describes the current choice in the topic's own words, such as `4 voters in 2 zones`. If the
  /// choice differs between subjects and matches none of the options, the result also names the
  /// subject that it describes.
  package func described(in analysis: Analysis, prose: Prose) -> String? {
    let texts = decisions.prefix(8).map { decision in
      practice(of: decision, in: analysis).map {
        prose.part($0.text, analysis.facts.bindings(decision.subject))
      }
    }
    if texts.allSatisfy({ $0 == texts[0] }) { return texts[0] }
    guard current == nil, let index = texts.firstIndex(where: { $0 != nil }) else { return nil }
    return texts[index].map { "\($0) (\(MarkdownText.code(decisions[index].subject.name)))" }
  }

  private func practice(of decision: Decision, in analysis: Analysis) -> DecisionTopic.Practice? {
    let bindings = analysis.facts.bindings(decision.subject)
    return topic.today.first {
      if case .bool(true) = $0.when.evaluate(bindings) { true } else { false }
    }
  }

  /// Returns whether the spec has every fact that is needed to recognize the recommended option,
  /// and those facts do not match the option.
  private func differsFromRecommendation(in analysis: Analysis) -> Bool {
    guard let current = topic.current else { return false }
    let (value, read) = current.trace(analysis.facts.bindings(decisions[0].subject))
    let isKnown = !read.map(analysis.facts.premise).contains {
      if case .unknown = $0.origin { true } else { false }
    }
    guard case .string = value, isKnown else { return false }
    // Report a difference only if the expression that detects the option in use can return the
    // recommended option. If it cannot, the system might use that option undetected.
    return current.source.contains("'\(option.id)'")
  }
}
