import Analysis
import Diagnostics
import Knowledge
import Parallel
import SystemModel

/// Derives a model from a spec, and searches its interleavings for violations.
package struct Verifier: Sendable {
  /// The default limit on states per search. A typical search has only a few hundred states.
  package static let defaultStateLimit = 200_000

  let knowledge: KnowledgeBase
  private let stateLimit: Int

  /// - Parameter stateLimit: The maximum number of states in one search. A check is undecided if
  ///   one of its searches exceeds this limit and none of them finds a violation.
  package init(knowledge: KnowledgeBase, stateLimit: Int = Verifier.defaultStateLimit) {
    self.knowledge = knowledge
    self.stateLimit = stateLimit
  }

  /// Runs every check. The report computes traces and fixes on demand.
  ///
  /// - Parameter facts: The facts of this spec, from `Analyzer`.
  /// - Parameter timing: Overrides for one lock.
  package func verify(_ spec: SystemDescription, facts: FactBase, timing: LeaseTiming? = nil)
    -> VerificationReport
  {
    var design = DesignReader.read(spec, facts: facts, knowledge: knowledge)
    if let timing, let lock = spec.coordination.position(of: timing.lock) {
      design.locks[lock].timeToLive = timing.term
      design.locks[lock].longestPause = timing.pause
    }
    var rules: [Property: FindingRule] = [:]
    for rule in knowledge.findings where rule.isSearched {
      if let property = Property(rawValue: rule.id) { rules[property] = rule }
    }
    let checker = Checker(
      planner: Planner(design),
      cache: SearchCache(stateLimit: stateLimit), weights: knowledge.weights, rules: rules)
    return VerificationReport(checker: checker, knowledge: knowledge, facts: facts)
  }
}

/// The lease of one lock, and how long its holder can pause.
package struct LeaseTiming: Sendable {
  package var lock: String
  package let term: Duration
  /// The longest pause of the holder, or `nil` if a pause can outlast any lease.
  package let pause: Duration?

  package init(lock: String, term: Duration, pause: Duration?) {
    (self.lock, self.term, self.pause) = (lock, term, pause)
  }
}

/// The results of all checks of one spec.
package struct VerificationReport: Sendable {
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

  /// Violations with a common cause. `fix.resolves` says which of them pass after the fix.
  package struct Cause: Sendable {
    /// The violated checks, most important first. The array is never empty.
    package let checks: [Check]
    /// The verified fix, or `nil` if the search found none within its budget.
    package let fix: VerifiedFix?
  }

  /// The maximum number of edited specs to check for one fix. `bytesForFixes` limits the total size
  /// of the edited specs for all fixes.
  private static let attemptsPerFix = 24
  private static let bytesForFixes = 1_000_000

  /// All checks, ordered by property and then by their order in the spec.
  package let checks: [Check]
  /// The number of distinct models that were searched for the checks.
  package let searches: Int

  let checker: Checker
  let knowledge: KnowledgeBase
  let facts: FactBase

  fileprivate init(checker: Checker, knowledge: KnowledgeBase, facts: FactBase) {
    checks = checker.checks()
    searches = checker.cache.count
    self.checker = checker
    self.knowledge = knowledge
    self.facts = facts
  }

  /// Sentences that describe what the search could not check.
  package var gaps: [String] { checker.planner.gaps(in: checks) }

  /// The violated checks. Those that pass the reporting threshold come first, then the stated ones,
  /// and the remaining order is by weight.
  package var violations: [Check] {
    let ranked = checks.indices.compactMap { index in
      checks[index].violation.map {
        ($0.isReported ? 0 : 1, $0.basis == .stated ? 0 : 1, -$0.weight, index)
      }
    }
    return ranked.sorted(by: <).map { checks[$0.3] }
  }

  package func explain(_ violation: PropertyViolation) -> Explanation {
    let (witness, design) = (violation.witness, checker.design)
    return Explanation(
      message: Narrator.message(of: witness, in: design),
      trace: Narrator.trace(of: witness, in: design),
      settledBy: checker.settlingProtections(witness).map(design.declaration),
      assumptions: witness.inferences.map { $0.text(in: design) })
  }

  /// Finds a fix for each violated check in turn, and groups the check with the other violations
  /// that the same fix removes.
  ///
  /// The total work is limited, so the later violations of a large spec get no fix.
  package func causes(of violations: [Check]) -> [Cause] {
    var attempts = Self.bytesForFixes / max(facts.file.bytes.count, 1)
    let spec = EditedSpec(facts.file)
    var explained: Set<Check.ID> = []
    var causes: [Cause] = []
    for check in violations where explained.insert(check.id).inserted {
      var fix: VerifiedFix?
      if attempts > 0 {
        let budget = min(attempts, Self.attemptsPerFix)
        var search = FixSearch(
          knowledge: knowledge, original: checker, spec: spec, facts: facts, checks: checks,
          budget: budget)
        fix = search.fix(check)
        attempts -= max(budget - search.budget, 1)
      }
      let others =
        fix.map { fix in
          violations.filter {
            !explained.contains($0.id) && sharesCause($0, with: check, fixedBy: fix)
          }
        } ?? []
      explained.formUnion(others.map(\.id))
      causes.append(Cause(checks: [check] + others, fix: fix))
    }
    return causes
  }

  /// Returns whether two violations have the same cause.
  ///
  /// They do if they are related and the fix removes both, or if they are of the same kind and the
  /// fix's first step is also the first suggestion for the other violation.
  private func sharesCause(_ other: Check, with check: Check, fixedBy fix: VerifiedFix) -> Bool {
    guard let violation = other.violation else { return false }
    let isSameKind = violation.category == check.violation?.category
    let isRelated = isSameKind || other.subject == check.subject
    if fix.resolves.contains(other.id), fix.steps.count == 1 || isRelated { return true }
    guard isSameKind else { return false }
    let candidates = Candidates(
      design: checker.design, witness: violation.witness, facts: facts, allFacts: Once { facts })
    return candidates.all.first?.summary == fix.steps.first
  }
}
