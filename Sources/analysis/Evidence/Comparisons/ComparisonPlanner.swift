import Analysis
import Benchmarks
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// What a report recommends. A comparison only measures these options, and chooses none itself.
package struct Recommendations: Sendable {
  /// A finding that the report lists as a step, with the patches that it prints.
  package struct Step: Sendable {
    let finding: Finding
    let fixes: [SpecFix]

    package init(finding: Finding, fixes: [SpecFix]) {
      (self.finding, self.fixes) = (finding, fixes)
    }
  }

  /// The analysis of the existing system, or of the proposed one.
  package let analysis: Analysis
  /// The steps, with the most important first.
  let steps: [Step]
  let isProposal: Bool
  /// The operations whose protocol is only outlined, so that their steps do not describe it.
  let outlined: Set<String>

  package init(existing analysis: Analysis, steps: [Step] = []) {
    (self.analysis, self.steps, isProposal, outlined) = (analysis, steps, false, [])
  }

  package init(proposed analysis: Analysis, outlined: Set<String>) {
    (self.analysis, steps, isProposal, self.outlined) = (analysis, [], true, outlined)
  }
}

/// A comparison that has not run yet.
struct PlannedComparison {
  var topic: ComparisonTopic
  var subject: String
  var estimatedEvents = 0
  /// Returns `nil` if the results justify nothing.
  var run: () -> Comparison?
}

/// Chooses and runs the benchmarks for the decisions that matter most.
package struct ComparisonPlanner: Sendable {
  /// The most comparisons in a report.
  package static let limit = 2

  let recommendations: Recommendations
  let builder: RunBuilder
  let depth: EvidenceDepth
  package var seed: UInt64
  /// Whether to run the simulations for `Comparison.Row.details` too.
  var measuresDetails = false

  /// The most events that one comparison may need, whatever the budget. Short timers could otherwise
  /// take hours to simulate.
  var ceiling: Int { 5_000_000 * depth.seeds }

  var analysis: Analysis { recommendations.analysis }
  var inputs: SimulationInputs { builder.inputs }
  var graph: Graph { analysis.facts.graph }

  package init(_ recommendations: Recommendations, depth: EvidenceDepth) {
    (self.recommendations, self.depth) = (recommendations, depth)
    seed = recommendations.analysis.options.seed
    builder = RunBuilder(recommendations.analysis)
  }

  /// Runs the most important comparisons, at most one for each decision.
  ///
  /// - Parameter budget: The limit on the estimated number of simulated events.
  package func run(budget: Int = .max) -> EvidenceReport {
    var report = EvidenceReport()
    (report.depth, report.seed) = (depth, seed)
    var left = budget
    var settled: Set<ComparisonTopic> = []
    for (topic, plan) in candidates where report.comparisons.count < Self.limit {
      guard !settled.contains(topic), let planned = plan() else { continue }
      if planned.estimatedEvents > min(left, ceiling) {
        report.leftOut.append("\(topic.rawValue)/\(planned.subject)")
        settled.insert(topic)
        continue
      }
      left -= planned.estimatedEvents
      guard let comparison = planned.run() else { continue }
      report.comparisons.append(comparison)
      settled.insert(topic)
    }
    return report
  }

  private typealias Candidate = (topic: ComparisonTopic, plan: () -> PlannedComparison?)

  /// The most subjects of one kind that are considered.
  private static let subjectLimit = 8

  /// The ways out of conflicts, then the steps, then the mechanisms that stay.
  private var candidates: [Candidate] {
    var all: [Candidate] = []
    func add<Subject>(
      _ topic: ComparisonTopic, _ subjects: some Sequence<Subject>,
      _ plan: @escaping (Subject) -> PlannedComparison?
    ) {
      for subject in subjects.prefix(Self.subjectLimit) { all.append((topic, { plan(subject) })) }
    }
    if !recommendations.isProposal { add(.replication, analysis.choices.joined(), thirdRegion) }
    var seen: Set<[String]> = []
    for step in recommendations.steps.prefix(3 * Self.subjectLimit) {
      if step.fixes.isEmpty { add(.replication, [step.finding], remoteStandby) }
      for edit in step.fixes.flatMap(\.edits) {
        guard let topic = Self.topic(of: edit, fixing: step.finding),
          seen.insert([topic.rawValue] + edit.keys.prefix(2)).inserted
        else { continue }
        add(topic, [Array(edit.keys.prefix(2))]) { changed(topic, at: $0) }
      }
    }
    let operations = inputs.operations.sorted { $0.ratePerSecond ?? 0 > $1.ratePerSecond ?? 0 }
    add(.replication, builder.storesByImportance.filter(\.isMain), keptReplication)
    add(.transaction, operations.filter { $0.participants.count > 1 }, keptTransaction)
    add(.conflicts, inputs.data.filter { $0.conflict != nil || $0.isEscrowed }, keptMerge)
    add(.clock, operations.filter { $0.orderingSource != nil }, keptClock)
    return all
  }

  /// The decision that an edit changes.
  private static func topic(of edit: SpecEdit, fixing finding: Finding) -> ComparisonTopic? {
    let keys = edit.keys
    guard keys.count > 2 else { return nil }
    switch (keys[0], keys[2]) {
    case ("stores", "settings"), ("stores", "replicas"):
      return ComparisonTopic.replication.categories.contains(finding.rule.category)
        ? .replication : nil
    case ("operations", "coordinated_by"), ("operations", "progress"): return .transaction
    case ("data", "conflict"), ("data", "escrow"): return .conflicts
    case ("data", "timestamps"), ("operations", "ordering_by"): return .clock
    case ("failure_detection", _): return .detection
    default: return nil
    }
  }

  /// Compares an entry of the spec before and after all the patches that edit it.
  private func changed(_ topic: ComparisonTopic, at path: [String]) -> PlannedComparison? {
    let fixes = recommendations.steps.flatMap(\.fixes).filter {
      $0.edits.contains { $0.keys.starts(with: path) }
    }
    let editor = SpecEditor(analysis.facts.file).applying(fixes.edits)
    guard let (spec, file) = editor?.read(editing: analysis.description) else { return nil }
    var options = analysis.options
    // With a screen, the analysis skips the searches for further fixes.
    options.screen = { $0 }
    let fixed = RunBuilder(
      Analyzer(following: analysis, fixing: []).analyze(spec, in: file, options: options))
    return switch topic {
    case .replication: changedReplication(of: path[1], in: fixed)
    case .transaction: changedTransaction(of: path[1], in: fixed)
    case .conflicts: changedMerge(of: path[1], in: fixed)
    case .clock: changedClock(of: path[1], isData: path[0] == "data", in: fixed)
    case .detection: changedDetector(path[1], in: fixed)
    }
  }

  // MARK: Requirements

  /// Whether the report leaves a subject's option as it is: no finding opposes it and no patch edits it.
  func keeps(_ topic: ComparisonTopic, of name: String) -> Bool {
    let isOpposed = analysis.findings.contains {
      $0.subject.name == name && !$0.isAccepted && $0.rule.severity >= .medium
        && ($0.choice != nil || topic.categories.contains($0.rule.category))
    }
    let isEdited = recommendations.steps.flatMap(\.fixes).contains { fix in
      fix.edits.contains {
        $0.keys.dropFirst().first == name && Self.topic(of: $0, fixing: fix.finding) == topic
      }
    }
    return !isOpposed && !isEdited
  }

  /// Whether an operation has a requirement, and the analysis reports no problem with it.
  func isMet(_ kind: RequirementKind, by operation: String) -> Bool {
    guard let node = analysis.facts.graph.operation(operation) else { return false }
    return analysis.requirements[node].byKind.contains {
      $0.kind == kind && $0.result.isUnchallenged
    }
  }
}

/// A name or a key within a sentence.
func marked(_ name: String) -> String {
  "\(ValueText.nameMarks.start)\(ValueText.unmarked(name))\(ValueText.nameMarks.end)"
}
