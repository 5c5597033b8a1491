import Budgets
import Diagnostics
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import Verification

/// The results of analyzing one spec.
package struct Analysis: Sendable {
  struct Results: Sendable {
    let description: SystemDescription
    let facts: FactBase
    let knowledge: KnowledgeBase
    let options: AnalysisOptions
    let operations: [OperationAnalysis]
    let dataNeeds: [Needs]

    var findings: [Finding]
    var suppressed: [Finding]
    var commentWarnings: [Diagnostic]
    let numbers: SystemNumbers
    var clashes: [FeasibilityConflict]
    let verification: VerificationReport
    let outlines: Outlines
    let outlined: [Finding]
    let failureEffects: FailureEffects
    let lazyRequirements: Once<RequirementResults>
    let lazyBlueprints: Once<Result<[BlueprintDesign], DiagnosticError>>
    /// It also applies to the analyses of edited specs, so that they can be compared.
    var selection: FindingSelection?
    // These results are computed on first use, because most output formats omit them.
    var lazyConflictRoots = Once { [String: [Finding]]() }
    var lazyApproachChoices = Once { [ApproachChoice]() }
    var lazyQuestions = Once { [Question]() }
    var lazyAssumptions = Once { [Assumption]() }
  }

  /// Holds the results behind one reference, because every section of a report stores an analysis.
  /// `Indirect` would copy all results on each access in an unoptimized build.
  final class Storage: Sendable {
    let results: Results
    let evaluations = EvaluationCache()

    init(_ results: Results) { self.results = results }
  }

  let storage: Storage

  init(_ results: Results) { storage = Storage(results) }

  /// The spec that was analyzed.
  package var description: SystemDescription { _read { yield storage.results.description } }
  /// The facts about the spec, including those that were added after the first analysis stage.
  package var facts: FactBase { storage.results.facts }
  package var knowledge: KnowledgeBase { _read { yield storage.results.knowledge } }
  package var options: AnalysisOptions { storage.results.options }
  /// One entry per operation, in spec order.
  package var operations: [OperationAnalysis] { storage.results.operations }
  /// The requirements of each data item, indexed like `facts.all(.data)`.
  package var dataNeeds: [Needs] { storage.results.dataNeeds }
  /// The choice for each approach topic and each subject that it applies to, by kind of subject.
  package var approachChoices: [ApproachChoice] { storage.results.lazyApproachChoices.value }
  /// Sorted by importance, with accepted risks last.
  package var findings: [Finding] { storage.results.findings }
  /// The findings that `options.rules` or an ignore comment removed from `findings`.
  package var suppressed: [Finding] { storage.results.suppressed }
  /// Ignore comments that are malformed or suppress nothing.
  package var commentWarnings: [Diagnostic] { storage.results.commentWarnings }
  /// The rules that could not be evaluated, because a regular expression exceeded its match limit.
  package var skippedRuleWarnings: [Diagnostic] { facts.skippedRules.warnings(in: facts.file) }
  /// Questions about unspecified facts that could change the results, most important first.
  package var questions: [Question] { storage.results.lazyQuestions.value }
  /// The defaults that the results depend on.
  package var assumptions: [Assumption] { storage.results.lazyAssumptions.value }
  /// Estimates of latency, fault tolerance, availability and staleness.
  package var numbers: SystemNumbers { storage.results.numbers }
  /// Sets of requirements that no design can meet on this topology, per operation.
  package var clashes: [FeasibilityConflict] { storage.results.clashes }
  /// What a failure or a network partition does to each operation.
  package var failureEffects: FailureEffects { storage.results.failureEffects }
  /// The model checker's results.
  package var verification: VerificationReport { storage.results.verification }
  /// The protocols that the spec names instead of giving their steps.
  package var outlines: Outlines { storage.results.outlines }
  /// Whether each requirement is met, and why.
  package var requirements: RequirementResults { storage.results.lazyRequirements.value }
  /// The capacity budgets.
  package var budgets: BudgetSheet { facts.budgets }
  var graph: Graph { facts.graph }
}

/// The guarantees that one operation requires and the guarantees that are provided to it.
package final class OperationAnalysis: Sendable {
  package let subject: Subject
  package let needs: Needs
  /// The IDs of the consistency models provided to the operation, or `nil` if a store's guarantees
  /// are unknown.
  package let provided: [String]?
  /// The IDs of the required consistency models that the operation's stores do not provide.
  package let missing: [String]
  /// An example of an anomaly that can occur because a required consistency model is missing, or
  /// `nil` if no model is missing.
  package let violation: Violation?
  /// The consistency models that are provided but not required, with the cost of each.
  package let excess: [ExcessGuarantee]
  /// The lower bound on latency from round trips alone, or `nil` if the distances are unknown.
  package let floor: Duration?
  /// The p99 latency target, or `nil` if none is specified.
  package let budget: Duration?
  /// The availability target as a fraction, or `nil` if none is specified.
  package let availabilityTarget: Double?
  /// The staleness bound, or `nil` if none is specified or any staleness is acceptable.
  package let stalenessMilliseconds: Double?
  /// The requirement results that are decided before the model checker and the rules run.
  let results: [RequirementResult]

  init(
    subject: Subject, needs: Needs, provided: [String]?, missing: [String], violation: Violation?,
    excess: [ExcessGuarantee], floor: Duration?, budget: Duration?, availabilityTarget: Double?,
    stalenessMilliseconds: Double?, results: [RequirementResult]
  ) {
    self.results = results
    self.subject = subject
    self.needs = needs
    self.provided = provided
    self.missing = missing
    self.violation = violation
    self.excess = excess
    self.floor = floor
    self.budget = budget
    self.availabilityTarget = availabilityTarget
    self.stalenessMilliseconds = stalenessMilliseconds
  }
}
