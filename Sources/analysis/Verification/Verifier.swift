import Diagnostics
import Knowledge
import ModelChecking
import Parallel
import Synchronization
import SystemModel
import TextFormatting

/// Derives a model from a spec, and searches its interleavings for violations.
package struct Verifier: Sendable {
  /// The default limit on states per search. A typical search has only a few hundred states.
  package static let defaultStateLimit = StateBudget.defaultTotal / 2

  let knowledge: KnowledgeBase
  private let stateLimit: Int

  /// Creates a verifier whose searches each explore at most `stateLimit` states. A check is
  /// undecided if one of its searches exceeds this limit and none of them finds a violation.
  package init(knowledge: KnowledgeBase, stateLimit: Int = Verifier.defaultStateLimit) {
    self.knowledge = knowledge
    self.stateLimit = stateLimit
  }

  /// Runs every check. The report computes traces and fixes on demand.
  ///
  /// `facts` comes from `Analyzer`, and `timing` overrides the lease of one lock. The state limit
  /// and cached searches of `earlier` are reused. If the spec is an edit of the earlier one,
  /// `targets` names the checks that the edit should fix.
  package func verify(
    _ spec: SystemDescription, facts: any SpecFacts, timing: LeaseTiming? = nil,
    reusing earlier: VerificationReport? = nil, fixing targets: Set<Check.ID>? = nil,
    runsChecks: Bool = true
  ) -> VerificationReport {
    var design = DesignReader.read(facts.graph, facts: facts, knowledge: knowledge)
    if let timing, let lock = spec.coordination.position(of: timing.lock) {
      design.locks[lock].timeToLive = timing.term
      design.locks[lock].longestPause = timing.pause
    }
    var labels: [ViolationKind: FindingRule] = [:]
    for rule in knowledge.findings where rule.isSearched {
      for entry in rule.searchKinds {
        if let kind = ViolationKind(rawValue: entry.id) {
          labels[kind] = rule.variant(severity: rule.severity, kind: entry)
        }
      }
    }
    let checker = Checker(
      planner: Planner(design),
      cache: earlier?.checker.cache ?? SearchCache(),
      budget: earlier?.checker.budget ?? StateBudget(stateLimit: stateLimit),
      weights: knowledge.weights, labels: labels)
    var checks: [Check] = []
    if let targets, let earlier {
      // Large checks are only partly rerun, so keep an earlier pass if the rerun is undecided.
      let held = Dictionary(grouping: earlier.checks.filter { $0.result == .holds }, by: \.id)
      checks = checker.checks(repeating: earlier.checks, for: targets).map {
        $0.result == .undecided ? held[$0.id]?[0] ?? $0 : $0
      }
    } else if runsChecks {
      checks = checker.checks()
    }
    return VerificationReport(
      checks: checks, spec: spec, checker: checker, knowledge: knowledge, facts: facts,
      earlier: earlier)
  }
}

/// The lease of one lock, and how long its holder can pause.
package struct LeaseTiming: Sendable {
  package var lock: String
  package let term: Duration
  /// The longest pause of the holder, or `nil` if a pause can outlast any lease.
  package let pause: Duration?

  package init(lock: String, term: Duration, pause: Duration?) {
    self.lock = lock
    self.term = term
    self.pause = pause
  }
}

/// The results of all checks of one spec.
package final class VerificationReport: Sendable {
  /// Why a violation occurs, and what it depends on.
  package struct Explanation: Sendable {
    /// The problem in one sentence.
    package let message: String
    package let trace: Trace
    /// For a presumed violation, the spec lines that would rule it out if the system has those
    /// protections.
    package let settledBy: [SpecEdit]
    /// One sentence for each assumption that the violation depends on.
    package let assumptions: [String]
  }

  /// All checks, ordered by property and then by their order in the spec.
  package let checks: [Check]
  /// The number of distinct models that were searched for the checks, including reused searches.
  package let searches: Int

  package let spec: SystemDescription
  let checker: Checker
  package let knowledge: KnowledgeBase
  package let facts: any SpecFacts
  /// The cost of each large fix search that failed, for this spec or for its version before an
  /// edit.
  let failedSearches: Mutex<[FindingKey: SearchCost]>
  let isOfEditedSpec: Bool

  fileprivate init(
    checks: [Check], spec: SystemDescription, checker: Checker, knowledge: KnowledgeBase,
    facts: any SpecFacts, earlier: VerificationReport?
  ) {
    self.checks = checks
    failedSearches = Mutex(earlier?.failedSearches.withLock { $0 } ?? [:])
    isOfEditedSpec = earlier != nil
    searches = checker.cache.count
    self.spec = spec
    self.checker = checker
    self.knowledge = knowledge
    self.facts = facts
  }

  /// About how many states must be searched again to check an edit of the named operations.
  ///
  /// - Parameter targets: The checks that the edit should fix.
  package func states(involving names: Set<String>, fixing targets: Set<Check.ID>) -> Int {
    let limits = checker.budget.limits(repeating: checks, for: targets)
    return checks.reduce(0) { sum, check in
      let isAffected = check.completes.keys.contains {
        names.contains(checker.design.operations[$0].name)
      }
      return sum + (isAffected && limits[check.id] != nil ? check.states : 0)
    }
  }

  /// The operations that every run of the model stops or never starts, so that no pass covers them.
  package var neverRun: [String] { checker.planner.neverRun(in: checks) }

  /// The operations for which a check holds, ignoring the searches that involve an operation in
  /// `excluded`. The result is empty if the remaining searches prove nothing.
  package func operations(passing check: Check, without excluded: Set<String> = []) -> [String] {
    let names = checker.design.operations
    let parts = check.parts.filter { !$0.operations.contains { excluded.contains(names[$0].name) } }
    guard check.limit != .groups, parts.allSatisfy(\.holds),
      parts.count < check.parts.count || check.result == .holds
    else { return [] }
    // If nothing retries the operation, the pass is vacuous and does not show that retries are
    // safe.
    if check.property == .atMostOnce,
      let index = names.firstIndex(where: { $0.name == check.subject }),
      checker.planner.plans[index].delivery.afterCrash == .never
    {
      return []
    }
    // The check skips effects that tolerate duplicates or loss, so its pass does not cover the
    // operation.
    if let waived = check.property.waivedBy,
      names.first(where: { $0.name == check.subject })?.tolerances.joined().contains(waived) == true
    {
      return []
    }
    // Exclude an operation that never completes in the model, because its pass is vacuous.
    let passing = Set(parts.flatMap(\.operations)).filter { check.completes[$0] != false }
      .sorted().map { names[$0].name }
    return check.property.subjectKind != .operation || passing.contains(check.subject)
      ? passing : []
  }

  /// Sentences that describe what the search could not check.
  package var gaps: [String] { checker.planner.gaps(in: checks) }

  /// The services that are assumed to return the same rejection for the same idempotency key.
  package var servicesRepeatingRejections: [String] { checker.planner.servicesRepeatingRejections }

  /// Noun phrases for the details that the model omits, such as amounts, branches and multi-row
  /// writes.
  package var unmodeled: [String] { checker.design.unmodeled }

  /// The violations: reported before unreported, then certain before presumed, then by weight. Ties
  /// among invariant or convergence violations are broken by item name. One cause can affect
  /// several items, and their order in the spec must not decide which one is reported.
  package var violations: [PropertyViolation] {
    let all = checks.flatMap(\.violations)
    let starts = Dictionary(zip(all.map(\.check.property), all.indices), uniquingKeysWith: min)
      .filter { [.invariant, .convergence].contains($0.key) }
    let ranked = all.enumerated().map { index, violation in
      (
        violation.isReported ? 0 : 1, violation.basis == .stated ? 0 : 1, -violation.weight,
        starts[violation.check.property] ?? index, violation.check.subject, index
      )
    }
    return ranked.sorted(by: <).map { all[$0.5] }
  }

  /// Describes the violation as a clause, for use inside a longer sentence.
  package func clause(for violation: PropertyViolation) -> String {
    English.lowercasingFirst(String(Narrator.message(of: violation, in: checker.design).dropLast()))
  }

  /// The spec lines that would rule out a presumed violation.
  package func settlingEdits(of violation: PropertyViolation) -> [SpecEdit] {
    checker.settlingProtections(violation.witness).map(checker.design.declaration)
  }

  package func explain(_ violation: PropertyViolation) -> Explanation {
    let witness = violation.witness
    let design = checker.design
    return Explanation(
      message: Narrator.message(of: violation, in: design),
      trace: Narrator.trace(of: witness, in: design),
      settledBy: settlingEdits(of: violation),
      assumptions: witness.assumptions(in: design))
  }
}
