import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import SystemModel

/// Builds the contents of the architecture decision records.
extension ReviewBuilder {
  private typealias Choice = ReportedRecords.Choice

  /// The topics whose decisions are hard to reverse once a system holds data, with the hardest first.
  private static let lastingTopics = [
    "replication", "sharding", "legacy-path", "transaction-pattern", "event-publishing",
    "conflict-handling", "consensus", "leader-election", "cap-stance",
  ]

  var records: ReportedRecords {
    let own = report.guidance.map { AdviceRecords($0, onlyCustom: true).records(report.evidence) }
    // The records of decisions that the target leaves open stay active.
    let open = analysis.approachChoices.map { ($0.topic.id, $0.subject.name) }
    return ReportedRecords(
      choices: choices + (own?.choices ?? []), questions: open + (own?.questions ?? []),
      topics: Set(analysis.knowledge.approaches.map(\.id)).union(own?.topics ?? []))
  }

  private var choices: [Choice] {
    // Rank the hard-to-reverse decisions, putting proposed changes before those already in place.
    let lasting = Self.lastingTopics.flatMap { id in
      groups.indices.filter { groups[$0].topic.id == id && isRealChoice(groups[$0]) }
    }
    let ranked =
      lasting.filter { groups[$0].isProposed } + lasting.filter { !groups[$0].isProposed }
    return groups.enumerated().map { index, group in
      Choice(
        topic: group.topic.id, option: group.option.id, subjects: group.subjects.map(\.name),
        isKey: ranked.prefix(Self.recordLimits.upperBound).contains(index)
      ) { [self] names in
        let choices = group.choices.filter { names.contains($0.subject.name) }
        return content(of: DecisionGroup(option: group.option, choices: choices))
      }
    }
  }

  /// Whether the decision is deliberate: the plan or the spec's author chose the option, and it is
  /// not merely a default.
  func isRealChoice(_ group: DecisionGroup) -> Bool {
    guard !group.isProposed else {
      return group.changes(in: analysis) || !findings(fixedWith: group).isEmpty
    }
    let (graph, names) = (analysis.facts.graph, group.subjects.map(\.name))
    if group.topic.decides == .partition {
      return names.contains { graph.operation($0)?.plan.requirements.onPartition != nil }
    }
    if group.topic.subject == .store {
      // Do not count the first option, which is the simplest and therefore a store's default.
      return group.option !== group.topic.options[0]
        && names.contains { graph.store($0)?.value.replicas.isEmpty == false }
    }
    return group.option.texts.phrase != nil
  }

  /// Returns the record contents for a decision about an existing system.
  private func content(of group: DecisionGroup) -> ReportedRecords.Content {
    let builder = withSeparateFootnotes()
    let record = DecisionRecords(builder: builder).record(group)
    let comparisons = report.evidence.comparisons
    let benchmarks = comparisons.indices.filter { index in
      comparisons[index].topic.decisions.contains(group.topic.id)
        && group.subjects.contains { $0.name == comparisons[index].subject }
    }
    var content = ReportedRecords.Content(
      decision: record, chosen: Phrasing.capitalized(title(group.option)), benchmarks: benchmarks,
      footnotes: builder.notes.lines)
    if let current = group.current, group.isProposed {
      content.current = Phrasing.capitalized(title(current))
    }
    let drills = steps(of: group).compactMap { document.drill(for: document.steps[$0])?.text }
    let tests = report.approach.explained.filter {
      $0.option === group.option && group.subjects.map(\.name).contains($0.subjects[0])
    }.compactMap(\.test)
    content.confirmation =
      unique(drills).map { "\(Phrasing.capitalized($0))." } + tests.map { "Test that \($0)." }
    return content
  }
}
