import Diagnostics
import Expressions
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import Verification

/// Runs the stages of an analysis. The analyzer never reads files, the clock or a source of
/// randomness.
package struct Analyzer: Sendable {
  /// The size in bytes above which a spec gets corrective settings for only some of its stores.
  package static let largeSpec = 100_000

  let knowledge: KnowledgeBase
  private var earlier: VerificationReport?

  /// The operations whose client locations (`from`) were assumed in the unedited spec.
  private var assumedClients: Set<String> = []
  private var targets: Set<Check.ID>?
  var simulations: QuorumSimulation.Cache?

  /// Creates an analyzer from a knowledge base, which must have loaded without errors.
  package init(knowledge: KnowledgeBase) { self.knowledge = knowledge }

  /// Creates an analyzer for edited versions of a spec. It reruns only the model checks that an
  /// edit affects.
  ///
  /// - Parameter findings: The findings that the edits are meant to fix, if any.
  init(following analysis: Analysis, fixing findings: [Finding]? = nil) {
    targets = findings?.violatedChecks
    knowledge = analysis.knowledge
    earlier = analysis.verification

    simulations = analysis.facts.simulations
    assumedClients = analysis.description.assumedClients
  }

  private func prepared(_ description: SystemDescription) -> SystemDescription {
    var description = description.namingProducts(by: knowledge).assumingClients()
    description.assumedClients.formUnion(assumedClients)
    return description
  }

  /// Builds only the facts and requirements, for queries.
  package func facts(of description: SystemDescription, in file: SourceFile) -> FactBase {
    requirements(of: description, in: file, withEstimates: true).facts
  }

  func requirements(
    of description: SystemDescription, in file: SourceFile, withEstimates: Bool
  ) -> (
    facts: FactBase, needs: [Needs]
  ) {
    let description = prepared(description)
    let builder = FactBuilder(
      description, file: file, knowledge: knowledge, simulations: simulations)
    guard !withEstimates else {
      let facts = builder.build().0
      return (facts, fillNeeds(facts).0.map(\.needs))
    }
    let facts = builder.buildWithBudgets()
    let stage = RequirementStage(facts: facts, rules: knowledge.requirements)
    for item in facts.all(.data) { set(item, "needs", needsRecord(stage.needs(of: item), item)) }
    let needs = zip(facts.all(.operation), facts.graph.operations).map { operation, node in
      let needs = stage.needs(of: operation, stated: stage.stated(operation))
      set(operation, "needs", needsRecord(needs, operation))
      GuaranteeGap(of: node, needing: needs).fill(operation.record)
      return needs
    }
    return (facts, needs)
  }

  /// Builds the facts without the estimates, budgets and requirements, which take most of the time.
  package func guarantees(of description: SystemDescription, in file: SourceFile) -> FactBase {
    FactBuilder(prepared(description), file: file, knowledge: knowledge)
      .buildWithoutEstimates()
  }

  /// Analyzes a spec that was read from `file`.
  package func analyze(
    _ description: SystemDescription, in file: SourceFile, options: AnalysisOptions = .init()
  ) -> Analysis {
    let (isQuick, isFull) = (options.depth == .estimates, options.depth == .full)
    let description = prepared(description)

    // Each of these stages adds facts, which the later ones read.
    let (facts, numbers) = FactBuilder(
      description, file: file, knowledge: knowledge, simulations: simulations
    ).build()
    let (operations, dataNeeds) = fillNeeds(facts)
    let conflicts = findConflicts(facts, operations)

    var options = options
    // The adviser reads the options of conflicts.
    if facts.graph.isUnbuilt || facts.graph.stores.isEmpty { options.withAdvice = true }
    var pipeline = FindingPipeline(description, facts, knowledge, options)
    let ruleQuestions = pipeline.evaluateRules()
    let verification = Verifier(knowledge: knowledge).verify(
      description, facts: facts, reusing: earlier, fixing: targets, runsChecks: !isQuick)
    pipeline.removeRefuted(by: verification)
    let check = RequirementCheck(facts, knowledge, verification: verification)
    var checked = check.results(of: operations, budget: isQuick ? nil : options.budgetCheck)
    checked = pipeline.merge(verification, checked)
    if !isQuick { pipeline.addInferred(for: operations) }
    if isFull, let clients = assumedClients(of: facts.graph, in: file, options) {
      pipeline.qualify(by: clients)
      checked = clients.qualified(checked)
    }
    let (ranked, hidden, commentWarnings) = pipeline.ranked()
    let findings = isFull ? pipeline.advised(ranked, operations, conflicts) : ranked
    let suppressed = isFull ? pipeline.withChoices(hidden, operations, conflicts) : hidden

    let results = Analysis.Results(
      description: description, facts: facts, knowledge: knowledge, options: options,
      operations: operations, dataNeeds: dataNeeds,
      findings: findings, suppressed: suppressed, commentWarnings: commentWarnings,
      numbers: numbers, clashes: conflicts, verification: verification, outlines: pipeline.outlines,
      outlined: pipeline.outlined,
      failureEffects: check.failures,
      lazyRequirements: pipeline.requirements(checked, reported: findings, suppressed: suppressed),
      lazyBlueprints: Once {
        Result { () throws(DiagnosticError) in try BlueprintDesign.all(in: facts, knowledge) }
      })
    return Analysis(isFull ? completing(results, open: ruleQuestions) : results)
  }

  private func assumedClients(of graph: Graph, in file: SourceFile, _ options: AnalysisOptions)
    -> AssumedClients?
  {
    AssumedClients(graph) { Analyzer(knowledge: knowledge).analyze($0, in: file, options: options) }
  }

  /// Adds the parts that only a full analysis has. Most are computed on first use.
  private func completing(_ results: Analysis.Results, open: [OpenQuestions]) -> Analysis.Results {
    var complete = results
    complete.clashes = results.clashes.following(results.findings)
    complete.lazyConflictRoots = Once { results.findings.conflictRoots }
    complete.lazyApproachChoices = Once {
      SubjectKind.allCases.flatMap { kind in
        let topics = knowledge.approaches.filter { $0.subject == kind }
        return results.facts.all(kind).flatMap { subject in
          topics.compactMap { ApproachChoice($0, for: subject, in: results.facts) }
        }
      }
    }
    complete.lazyQuestions = Once { questions(about: results, open: open) }
    complete.lazyAssumptions = Once { assumptions(of: results) }
    return complete
  }
}
