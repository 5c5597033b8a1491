import Analysis
import Evidence
import TextFormatting
import Knowledge
import Markup
import SystemGraph

/// A decision that the compared designs make differently, such as how an event is published.
struct DifferingDecision {
  /// The option that one design uses.
  struct Use {
    let decision: ApproachChoice
    let option: ApproachOption
    let title: String
    /// The option's drawbacks, and the conditions for revisiting the decision, as sentences.
    let costs: [String]
    let revisit: [String]

    init?(_ decision: ApproachChoice, in analysis: Analysis, prose: Prose) {
      guard let current = decision.current else { return nil }
      let bindings = analysis.facts.bindings(decision.subject)
      let group = DecisionGroup(option: current, choices: [decision])
      (self.decision, option) = (decision, group.option)
      title = group.described(in: analysis, prose: prose) ?? MarkdownText.fragment(option.title)
      costs = option.texts.costs.map { prose.full($0, bindings) }
      revisit = option.texts.revisit.map { prose.full($0, bindings) }
    }
  }

  let subjects: [String]
  /// Each design's option; `nil` if the spec omits it or the decision does not apply.
  let uses: [Use?]
  let topic: ApproachTopic

  /// Returns the decisions that differ between the designs, grouping subjects that have the same
  /// options.
  static func all(in criteria: Criteria) -> [DifferingDecision] {
    func key(_ decision: ApproachChoice) -> [String] { [decision.topic.id, decision.subject.path] }
    let analyses = criteria.analyses
    let all = analyses.map { analysis in
      let prose = Prose(analysis)
      // Skip consistency and partition behavior, which other criteria compare.
      return analysis.approachChoices.filter {
        ![.consistency, .partition].contains($0.topic.decides)
      }
      .compactMap { Use($0, in: analysis, prose: prose) }
    }
    let byKey = all.map { Dictionary(grouping: $0) { key($0.decision) } }
    let everywhere = Set(
      Criteria.common(all.map { $0.map { [$0.decision.topic.id, $0.option.id] } }))
    let differing: [(decision: ApproachChoice, uses: [Use?])] = all.flatMap { $0.map(\.decision) }
      .groups(
        by: key
      ).map { alike in
        (decision: alike[0], uses: byKey.map { $0[key(alike[0])]?.first })
      }.filter { decision, uses in
        let known = uses.compactMap(\.self)
        guard unique(known.map(\.title)).count == 1 else { return true }
        // Every spec that makes this decision chooses the same option, but some specs might omit it.
        // An omission counts as a difference only if the option is a mechanism that must be built.
        return known[0].option.texts.phrase != nil && decision.subject.kind != .store
          && !everywhere.contains([decision.topic.id, known[0].option.id])
      }
    return differing.groups { [$0.decision.topic.id] + $0.uses.map { $0?.title } }.map { alike in
      DifferingDecision(
        subjects: alike.map(\.decision.subject.name), uses: alike[0].uses,
        topic: alike[0].decision.topic)
    }
  }

  /// The decision as a criterion that favors no design, because each sound option has its own
  /// drawbacks.
  var criterion: Criterion {
    let names = Phrasing.subjects(subjects, limit: 3, style: MarkdownText.code)
    let values = uses.map { use in
      Criterion.Value(
        cell: use?.title ?? "–",
        harm: use.flatMap { $0.decision.soundOption == nil ? nil : [$0.option.id: 1] },
        isDecisive: false)
    }
    let title = MarkdownText.fragment(topic.title)
    return Criterion(title: "\(title): \(names)", gain: nil, values: values)
  }

  /// The request for a benchmark of one design's option against its main alternative.
  func benchmark(of design: Int, in analysis: Analysis) -> Recommendations? {
    uses[design].map {
      Recommendations(
        analysis,
        decisions: [.init(topic: topic.id, option: $0.option.id, subjects: subjects)])
    }
  }
}
