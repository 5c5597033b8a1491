import Diagnostics
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import Verification

/// Collects the findings of one analysis from the rules, the model checker and the requirements.
/// `Analyzer.analyze` calls its methods in the order in which they are declared.
struct FindingPipeline {
  private let description: SystemDescription
  private let facts: FactBase
  private let knowledge: KnowledgeBase
  private let options: AnalysisOptions
  private let stage: FindingStage
  private let filter: FindingFilter
  private let locks: LockFindings
  let outlines: Outlines
  /// Every match of a rule, including the refuted and redundant ones.
  private var matches: FindingFilter.Found = []
  /// The matches that are neither refuted nor redundant.
  private var ruleFindings: FindingFilter.Found = []
  /// The rule findings that make a counterexample of the same defect redundant.
  private var described: [FindingKey] = []
  /// The findings from all sources, before any is suppressed.
  private var merged: FindingFilter.Found = []
  /// The findings that an outline addresses, which are not reported.
  private(set) var outlined: [Finding] = []

  init(
    _ description: SystemDescription, _ facts: FactBase, _ knowledge: KnowledgeBase,
    _ options: AnalysisOptions
  ) {
    self.description = description
    self.facts = facts
    self.knowledge = knowledge
    self.options = options
    filter = FindingFilter(options.rules, facts: facts, knowledge: knowledge)
    stage = FindingStage(
      facts: facts, knowledge: knowledge,
      acceptedRisks: AcceptedRisks(description, today: options.today))
    locks = LockFindings(graph: facts.graph, weights: knowledge.weights)
    outlines = Outlines(facts, knowledge)
  }

  /// Evaluates every rule, and returns the unknown facts that left a rule undecided.
  mutating func evaluateRules() -> [OpenQuestions] {
    let (found, questions) = facts.evaluateAllSubjects(asking: stage.rulesByKind) {
      [stage] rules, subjects in
      var stage = stage
      let selection = stage.selection(rules[...])
      return (subjects.flatMap { stage.run(selection, on: $0) }, stage.questions)
    }
    matches = found
    return questions
  }

  /// Drops the rule matches that the model checker refutes. If this analysis skips model checking,
  /// drops every match that a check could have refuted.
  mutating func removeRefuted(by verification: VerificationReport) {
    // Drop protocol findings inside a blueprint, because `dsdesign test` checks its protocol.
    let applicable = matches.filter { _, finding in
      !isInBlueprint(finding) || knowledge.category(of: finding.rule)?.isAboutProtocol != true
    }
    let unrefuted =
      options.depth == .estimates
      ? applicable.filter { stage.refutingChecks(of: $0.finding).isEmpty }
      : stage.withoutRefuted(applicable, by: verification)
    let (found, describing) = filter.withoutRedundant(unrefuted, rules: knowledge.findings)
    ruleFindings = found
    described = found.prefix(describing).map {
      FindingKey(rule: $0.finding.rule.id, subject: $0.finding.subject.name)
    }
  }

  /// Adds a finding for each counterexample and unmet requirement that no rule explains, and returns
  /// the results with the outlines applied.
  mutating func merge(_ verification: VerificationReport, _ checked: [RequirementResult])
    -> [RequirementResult]
  {
    let violations = verification.findings(
      given: described,
      searchesFixes: options.depth == .full && options.remediesPerRule > 0
        && !facts.graph.awaitsProtocols)
    let all = stage.merging(violations, into: ruleFindings)
    var rated = locks.rated(filter.withoutRedundant(all, rules: knowledge.findings).found)
    var results = checked
    if !outlines.all.isEmpty {
      outlined = rated.map(\.finding).filter(outlines.cover)
      rated.removeAll { [outlines] in outlines.cover($0.finding) }
      results = outlines.applied(
        to: checked, given: ThreatIndex(rated.map(\.finding), in: facts, knowledge))
    }
    merged = stage.reporting(results, in: rated, knowledge)
    return results
  }

  /// Adds the findings about requirements that were inferred instead of stated.
  mutating func addInferred(for operations: [OperationAnalysis]) {
    let known = Set((matches + merged).map(\.finding.fingerprint))
    let inferred = stage.inferred(for: operations, besides: known).filter {
      !isInBlueprint($0.finding) && !outlines.cover($0.finding)
    }
    merged += filter.redundancy.removed(fromInferred: inferred, given: merged)
  }

  /// Marks a finding as needing verification if it holds only for the assumed client locations.
  mutating func qualify(by clients: AssumedClients) { merged = clients.qualified(merged) }

  /// Applies the rule options and ignore comments, and sorts the remaining findings by importance.
  func ranked() -> (reported: [Finding], suppressed: [Finding], warnings: [Diagnostic]) {
    var kept = merged
    if options.depth < .full, let keep = options.scanFilter {
      kept = merged.compactMap { rule, finding in keep(finding).map { (rule: rule, finding: $0) } }
    }
    let (reported, suppressed, warnings) = filter.applied(to: kept)
    let sorted = FindingOrder(weights: knowledge.weights).sorted(reported)
    return (locks.merged(sorted), suppressed, warnings)
  }

  /// Gives each finding its corrective settings and its advice.
  func advised(
    _ findings: [Finding], _ operations: [OperationAnalysis], _ conflicts: [FeasibilityConflict]
  ) -> [Finding] {
    var remedies = RemedyStage(
      knowledge: knowledge, facts: facts, operations: operations,
      regressionRules: RegressionRules(knowledge.findings, facts: facts, found: ruleFindings))
    var advice = AdviceStage(
      facts: facts, knowledge: knowledge, operations: operations, feasibilityConflicts: conflicts)
    let remedied = remedies.withRemedies(findings, options: options)
    if options.withAdvice { return advice.advised(remedied) }
    // A message names the default settings that its remedy changes, unless a layout replaces it.
    return remedied.flatMap {
      $0.remedy?.changes.contains(where: \.isDefault) == true ? advice.advised([$0]) : [$0]
    }
  }

  /// Gives the suppressed conflicts their options, by which the advice for a new system recognizes them.
  func withChoices(
    _ suppressed: [Finding], _ operations: [OperationAnalysis], _ conflicts: [FeasibilityConflict]
  ) -> [Finding] {
    guard suppressed.contains(where: \.isRequirementsConflict) else { return suppressed }
    var advice = AdviceStage(
      facts: facts, knowledge: knowledge, operations: operations, feasibilityConflicts: conflicts)
    return advice.advised(suppressed.filter(\.isRequirementsConflict))
      + suppressed.filter { !$0.isRequirementsConflict }
  }

  /// The final requirement results. Even a suppressed finding can downgrade a result.
  func requirements(_ checked: [RequirementResult], reported: [Finding], suppressed: [Finding])
    -> Once<RequirementResults>
  {
    let (all, risks) = (merged.map(\.finding), stage.acceptedRisks)
    return Once { [facts, knowledge] in
      RequirementResults(
        checked, ThreatIndex(all, in: facts, knowledge), reported: reported,
        suppressed: suppressed, risks: risks)
    }
  }

  private func isInBlueprint(_ finding: Finding) -> Bool {
    description.blueprints.owner(ofPath: finding.subject.path) != nil
  }
}
