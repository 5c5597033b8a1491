import Analysis
import Benchmarks
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The fixes and decisions that a report recommends. Comparisons measure them but never change
/// them.
package struct Recommendations: Sendable {
  /// A step of the report's plan: a finding and the patches that fix it.
  package struct Step: Sendable {
    let finding: Finding
    let fixes: [SpecFix]
    /// Whether it is among the first steps, which are the only ones that a report measures.
    let isLeading: Bool

    package init(finding: Finding, fixes: [SpecFix], isLeading: Bool = true) {
      (self.finding, self.fixes, self.isLeading) = (finding, fixes, isLeading)
    }
  }

  /// A decision topic, the option chosen for it, and the subjects to which it applies.
  package struct Decision: Sendable {
    let topic: String
    let option: String
    let subjects: [String]

    /// What the simpler option would break; `nil` if nothing rules one out.
    let harm: AvoidedHarm?

    package init(
      topic: String, option: String, subjects: [String], harm: AvoidedHarm? = nil
    ) {
      (self.topic, self.option, self.subjects) = (topic, option, subjects)
      self.harm = harm
    }
  }

  package let analysis: Analysis
  /// The steps, with the most important first.
  let steps: [Step]
  /// The decisions of the approach, with the most important first.
  let decisions: [Decision]
  /// The benchmarks of the adviser's decisions, for a spec without stores. A report has the first
  /// `reportedRequests`.
  package var requests: [BenchmarkRequest]?
  package var reportedRequests = 0

  package init(_ analysis: Analysis, steps: [Step] = [], decisions: [Decision] = []) {
    (self.analysis, self.steps, self.decisions) = (analysis, steps, decisions)
  }

  /// Whether no store has been set up yet, so that any replication scheme is still possible.
  var isGreenfield: Bool { analysis.description.system.value.stage?.value == .greenfield }

  /// Whether to mark the option that the spec describes. A new system has none in use, unless a step
  /// replaces it.
  var marksCurrent: Bool { !analysis.description.isNew || !steps.isEmpty }

}

/// A comparison that has not run yet.
struct PlannedComparison {
  var subject: String
  var preference: Preference
  var estimatedEvents = 0
  var run: () -> Comparison
}

/// Chooses and runs the benchmarks for the decisions that matter most.
package struct ComparisonPlanner: Sendable {
  /// The maximum number of comparisons in a report.
  package static let limit = 2

  let recommendations: Recommendations
  private(set) var builder: RunBuilder
  let depth: EvidenceDepth
  package var seed: UInt64
  /// Whether to run the simulations for `Comparison.Row.details` too.
  var measuresDetails = false
  /// Whether to run every applicable comparison instead of only those that a report shows. When
  /// this is set, stores without a location are assumed to be in one zone.
  var runsAll = false {
    didSet {
      builder.assumedPlace =
        runsAll ? inputs.zones(nearest: nil).first ?? Place(region: "local", zone: "a") : nil
    }
  }

  /// The maximum number of simulated events per comparison, regardless of the budget. A spec with
  /// short timers could otherwise take hours to simulate.
  var ceiling: Int { 5_000_000 * depth.seeds }

  var analysis: Analysis { recommendations.analysis }
  var inputs: SimulationInputs { builder.inputs }
  var graph: Graph { builder.graph }

  package init(_ recommendations: Recommendations, depth: EvidenceDepth) {
    (self.recommendations, self.depth) = (recommendations, depth)
    seed = recommendations.analysis.options.seed
    builder = RunBuilder(recommendations.analysis)
  }

  /// Runs the most important comparisons, at most one for each decision. They are selected before
  /// they run, so their results cannot bias the selection.
  ///
  /// - Parameter budget: The limit on the estimated number of simulated events.
  package func run(budget: Int = .max) -> EvidenceReport {
    var report = EvidenceReport()
    (report.depth, report.seed) = (depth, seed)
    if let requests = recommendations.requests {
      report.comparisons = requests.prefix(runsAll ? .max : recommendations.reportedRequests).map {
        Experiment.run($0, depth: depth, seed: seed)
      }
      return report
    }
    var left = budget
    var settled: Set<[String]> = []
    for (topic, plan) in candidates where runsAll || report.comparisons.count < Self.limit {
      guard !settled.contains([topic.decisions[0]]), let planned = plan(),
        settled.insert(
          runsAll
            ? [topic.rawValue, planned.subject, "\(planned.preference.chosen)"]
            : [topic.decisions[0]]
        ).inserted
      else { continue }
      if planned.estimatedEvents > min(left, ceiling) {
        report.leftOut.append("\(topic.rawValue)/\(planned.subject)")
      } else {
        left -= planned.estimatedEvents
        report.comparisons.append(planned.run())
      }
    }
    return report
  }

  /// Runs the most important comparison of a topic, even if the plan does not change that decision.
  package func comparison(of topic: ComparisonTopic, subject: String? = nil) -> Comparison? {
    var planner = self
    planner.runsAll = true
    for candidate in planner.candidates where candidate.topic == topic {
      guard let planned = candidate.plan(), subject == nil || subject == planned.subject,
        planned.estimatedEvents <= ceiling
      else { continue }
      return planned.run()
    }
    return nil
  }

  typealias Candidate = (topic: ComparisonTopic, plan: () -> PlannedComparison?)

  /// The maximum number of stores, operations or other subjects to consider per kind of comparison.
  private static let subjectLimit = 8

  /// The possible comparisons in priority order: fixes for conflicting requirements, then the
  /// plan's steps, then decisions that the report leaves unchanged.
  private var candidates: [Candidate] {
    var all: [Candidate] = []
    func add<Subject>(
      _ topic: ComparisonTopic, _ subjects: some Sequence<Subject>,
      _ plan: @escaping (Subject) -> PlannedComparison?
    ) {
      for subject in subjects.prefix(Self.subjectLimit) { all.append((topic, { plan(subject) })) }
    }
    if recommendations.marksCurrent { add(.replication, analysis.choices.joined(), thirdRegion) }
    var seen: Set<[String]> = []
    for step in recommendations.steps.prefix(3 * Self.subjectLimit) where runsAll || step.isLeading
    {
      if step.fixes.isEmpty { add(.replication, [step.finding], remoteStandby) }
      let (rule, name) = (step.finding.rule, step.finding.subject.name)
      // Recognize Byzantine and fencing fixes by their rule, because their patches vary or are
      // absent.
      if rule.category == "byzantine-outside-model", step.finding.subject.kind == .store {
        add(.consensus, [name]) { consensus(in: $0, isFix: true) }
      }
      let harm = analysis.knowledge.scenarios.first { $0.id == rule.counterexample }?
        .counterexample?.harm
      if rule.category == "lock-without-fencing", harm == SimulatedViolation.staleEffects.rawValue {
        add(.fencing, [name]) { fencing(of: $0, isFix: true) }
      }
      for edit in step.fixes.flatMap(\.edits) {
        guard let topic = Self.topic(of: edit, fixing: step.finding),
          seen.insert([topic.rawValue] + edit.keys.prefix(2)).inserted
        else { continue }
        add(topic, [Array(edit.keys.prefix(2))]) { changed(topic, at: $0) }
      }
    }
    // If the plan has steps, compare only the decisions that those steps change.
    guard runsAll || recommendations.steps.isEmpty else { return all }
    for decision in recommendations.decisions
    where runsAll || decision.harm != nil || recommendations.marksCurrent {
      // A report compares a decision only with an option that was ruled out.
      func rulesOut(_ planned: PlannedComparison) -> Bool {
        planned.preference.chosen == 1 && (decision.harm != nil || planned.preference.decides)
      }
      for (topic, plan) in comparisons(of: decision) {
        all.append((topic, { plan().flatMap { runsAll || rulesOut($0) ? $0 : nil } }))
      }
    }
    guard runsAll else { return all }
    let operations = inputs.operations.sorted { $0.ratePerSecond ?? 0 > $1.ratePerSecond ?? 0 }
    let stores = builder.storesByImportance.filter(\.isMain)
    add(.consensus, stores) { consensus(in: $0.name) }
    add(.replication, stores, keptReplication)
    add(.partition, operations.filter(\.writes)) { capComparison(of: $0.name) }
    add(.transaction, operations.filter { $0.participants.count > 1 }, keptTransaction)
    add(.conflicts, inputs.data.filter { $0.conflict != nil || $0.isEscrowed }, keptMerge)
    add(.publication, operations.filter { $0.publication != nil }) { publication(of: $0.name) }
    add(.clock, operations.filter { $0.orderingSource != nil }) {
      keptClock(of: $0.name, isData: false)
    }
    add(.clock, inputs.data.filter { $0.timestamps != nil }) {
      keptClock(of: $0.name, isData: true)
    }
    add(.fencing, graph.coordination) { fencing(of: $0.name) }
    add(.detection, graph.detections.map(\.name), keptDetector)
    return all
  }

  /// Returns the candidates that compare a decision's chosen option with its main alternative.
  private func comparisons(of decision: Recommendations.Decision) -> [Candidate] {
    decision.subjects.prefix(Self.subjectLimit).flatMap { name -> [Candidate] in
      switch ComparisonTopic(rawValue: decision.topic) {
      case .replication where decision.option == "byzantine":
        [(.consensus, { consensus(in: name) })]
      case .replication: schemes(of: name, against: decision.harm)
      case .transaction:
        [(.transaction, { inputs.operation(name).flatMap { pattern(decision.option, of: $0) } })]
      case .publication: [(.publication, { publication(of: name) })]
      case .fencing: [(.fencing, { fencing(of: name) })]
      case .conflicts:
        [(.conflicts, { inputs.data.first { $0.name == name }.flatMap(keptMerge) })]
      case .clock: [(.clock, { keptClock(of: name, isData: false) })]
      case .detection: [(.detection, { keptDetector(name) })]
      case .partition, .consensus, nil: []
      }
    }
  }

  /// The candidates that compare a store's scheme with the one that would cause `harm`, or with any.
  private func schemes(of name: String, against harm: AvoidedHarm?) -> [Candidate] {
    let stances = (graph.store(name)?.writers ?? []).prefix(Self.subjectLimit).map {
      writer -> Candidate in
      (.partition, { capComparison(of: writer.name) })
    }
    let commit = { inputs.store(name).flatMap(keptReplication) }
    return switch harm {
    case nil: stances + [(.replication, { commit() ?? succession(in: name) })]
    case .partition, .latency: stances
    case .regionLoss: [(.replication, { remoteCopy(of: name) ?? commit() })]
    case .lostWrites: [(.replication, commit)]
    case .downtime: [(.replication, { succession(in: name) ?? singleNode(name) })]
    case .violation, .overload: []
    }
  }

  /// The decision that an edit changes.
  private static func topic(of edit: SpecEdit, fixing finding: Finding) -> ComparisonTopic? {
    let keys = edit.keys
    guard keys.count > 2 else { return nil }
    switch (keys[0], keys[2]) {
    case ("stores", "failover") where keys.last == "timeout": return .detection
    case ("stores", "settings"), ("stores", "replicas"):
      return ComparisonTopic.replication.categories.contains(finding.rule.category)
        ? .replication : nil
    case ("operations", "coordinated_by"), ("operations", "progress"): return .transaction
    case ("data", "conflict"), ("data", "escrow"): return .conflicts
    case ("data", "timestamps"), ("operations", "ordering_by"): return .clock
    case ("failure_detection", _): return .detection
    case ("data", "home"): return .partition
    case ("operations", "requirements") where finding.choice != nil: return .partition
    case ("operations", "publishes"): return .publication
    case ("coordination", "fencing"): return .fencing
    default: return nil
    }
  }

  /// Compares an entry of the spec before and after the patches that change one of its decisions.
  private func changed(_ topic: ComparisonTopic, at path: [String]) -> PlannedComparison? {
    let fixes = recommendations.steps.flatMap(\.fixes).filter { fix in
      fix.edits.contains {
        $0.keys.starts(with: path) && Self.topic(of: $0, fixing: fix.finding) == topic
      }
    }
    let editor = SpecEditor(analysis.facts.file).applying(fixes.edits)
    guard let patched = analysis.evaluating(editor, depth: .findings, fixing: []) else {
      return nil
    }
    var fixed = RunBuilder(patched)
    fixed.assumedPlace = builder.assumedPlace
    return switch topic {
    case .replication: changedReplication(of: path[1], in: fixed)
    case .transaction: changedTransaction(of: path[1], in: fixed)
    case .conflicts: changedMerge(of: path[1], in: fixed)
    case .clock: changedClock(of: path[1], isData: path[0] == "data", in: fixed)
    case .detection where path[0] == "stores": changedTimeout(of: path[1], in: fixed)
    case .detection: changedDetector(path[1], in: fixed)
    case .partition: changedStance(at: path, in: fixed)
    case .publication:
      [builder, fixed].map { $0.inputs.operation(path[1])?.publication?.pattern == .outbox } == [
        false, true,
      ] ? publication(of: path[1], isFix: true) : nil
    case .fencing: fencing(of: path[1], isFix: true)
    case .consensus: nil
    }
  }

  // MARK: Requirements

  /// Whether the report keeps the named component's current choice for the topic: no finding
  /// opposes that choice, and no patch edits it.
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

  /// Returns the result for the first of the given requirements that the operation meets.
  func met(_ kinds: [RequirementKind], by operation: String) -> RequirementResult? {
    results(kinds, of: operation).first(where: \.conclusion.holds)
  }

  func violates(_ kinds: [RequirementKind], _ operation: String) -> Bool {
    !results(kinds, of: operation).allSatisfy(\.isUnchallenged)
  }

  func results(_ kinds: [RequirementKind], of operation: String) -> [RequirementResult] {
    let all = graph.operation(operation).map { analysis.requirements[$0].byKind } ?? []
    return kinds.compactMap { kind in all.first { $0.kind == kind }?.result }
  }
}
