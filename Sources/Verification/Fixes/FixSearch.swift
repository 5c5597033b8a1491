import Analysis
import Diagnostics
import Knowledge
import Parallel
import SystemModel

/// Searches for edits under which a violated check passes and no other check gets worse.
///
/// Each counterexample suggests candidates. A candidate is applied to the spec's text, and the
/// edited spec is read and checked like any other. If a violation remains, or a new one appears,
/// its counterexample suggests the next edit.
struct FixSearch {
  /// The maximum number of steps in a fix. Anything longer would be a redesign.
  private static let maximumSteps = 4

  let knowledge: KnowledgeBase
  let original: Checker
  /// The unedited spec and its facts.
  let spec: EditedSpec
  let facts: FactBase
  let checks: [Check]
  /// How many more edited specs may be checked.
  var budget: Int

  private struct Attempt {
    let steps: [Candidate]
    let spec: EditedSpec
    /// The facts that the model is built from.
    let guarantees: FactBase
    /// All facts, which are computed only if a candidate for the next step needs them.
    let facts: Once<FactBase>
    let checker: Checker
    /// The first check that prevents this attempt from being a fix, or `nil` if it is a fix.
    var obstacle: Check?
    var checks: [Check] = []
  }

  mutating func fix(_ check: Check) -> VerifiedFix? {
    let start = Attempt(
      steps: [], spec: spec, guarantees: facts, facts: Once { [facts] in facts }, checker: original,
      obstacle: check)
    guard var found = extend(start, target: check.id) else { return nil }
    // A later step can make an earlier one unnecessary.
    for step in found.steps.dropLast() {
      let rest = found.steps.filter { $0 != step }
      if let smaller = attempt(rest, from: start, target: check.id), smaller.obstacle == nil {
        found = smaller
      }
    }
    let failing = Set(found.checks.filter { $0.result != .holds }.map(\.id))
    return VerifiedFix(
      steps: found.steps.map(\.summary), edits: found.steps.flatMap(\.edits),
      replacements: found.spec.replacements,
      resolves: checks.filter { $0.result == .violated && !failing.contains($0.id) }.map(\.id),
      states: found.checks.first { $0.id == check.id }?.states ?? 0)
  }

  /// Tries every candidate as the last step of a fix. If none succeeds, continues the search from
  /// the candidates that changed the trace.
  private mutating func extend(_ current: Attempt, target: Check.ID) -> Attempt? {
    guard let obstacle = current.obstacle, let witness = obstacle.violation?.witness,
      current.steps.count < Self.maximumSteps
    else { return nil }
    let edited = Set(current.steps.flatMap(\.edits).map(\.components))
    var promising: [Attempt] = []
    let candidates = Candidates(
      design: current.checker.design, witness: witness, facts: current.guarantees,
      allFacts: current.facts)
    for candidate in candidates.all
    where !candidate.edits.isEmpty
      && !candidate.edits.contains(where: { $0.isAssignment && edited.contains($0.components) })
    {
      guard let next = attempt([candidate], from: current, target: target) else { continue }
      guard let remaining = next.obstacle else { return next }
      if remaining.id != obstacle.id || remaining.violation?.witness.isAlike(witness) == false {
        promising.append(next)
      }
    }
    for next in promising {
      if let found = extend(next, target: target) { return found }
    }
    return nil
  }

  private mutating func attempt(_ steps: [Candidate], from base: Attempt, target: Check.ID)
    -> Attempt?
  {
    guard budget > 0 else { return nil }
    budget -= 1
    guard let spec = base.spec.applying(steps.flatMap(\.edits)) else { return nil }
    let file = spec.file
    guard let description = spec.description() else { return nil }
    // Most edits do not change the facts, and computing them takes longer than all checks.
    let isStale = steps.flatMap(\.edits).contains {
      DesignReader.changesFacts($0, of: base.checker.design)
    }
    let analyzer = Analyzer(knowledge: knowledge)
    let guarantees = isStale ? analyzer.guarantees(of: description, in: file) : base.guarantees
    let facts = isStale ? Once { analyzer.facts(of: description, in: file) } : base.facts
    let checker = Checker(
      planner: Planner(DesignReader.read(description, facts: guarantees, knowledge: knowledge)),
      cache: original.cache, weights: original.weights, rules: original.rules)
    let stores = zip(original.design.stores, checker.design.stores)
    guard !stores.contains(where: { !$0.isMisconfigured && $1.isMisconfigured }) else { return nil }
    var attempt = Attempt(
      steps: base.steps + steps, spec: spec, guarantees: guarantees, facts: facts, checker: checker)
    // Reject an edit that makes the check inapplicable, because that does not count as passing.
    guard let planned = checker.planner.check(target) else { return nil }
    let result = checker.run(planned)
    guard result.result == .holds else {
      attempt.obstacle = result
      return attempt
    }
    attempt.checks = checker.checks()
    let before = Dictionary(uniqueKeysWithValues: checks.map { ($0.id, $0.badness) })
    attempt.obstacle = attempt.checks.first { $0.badness > before[$0.id] ?? 0 }
    return attempt
  }
}

extension Check {
  fileprivate var badness: Int {
    result == .holds ? 0 : violation?.basis == .stated ? 2 : 1
  }
}

extension SpecEdit {
  fileprivate var isAssignment: Bool { if case .set = change { true } else { false } }
}

extension Witness {
  /// Returns whether two traces show the same operations taking the same steps.
  fileprivate func isAlike(_ other: Witness) -> Bool {
    group.roles == other.group.roles && isStated == other.isStated
      && counterexample.occurrences.elementsEqual(other.counterexample.occurrences) {
        ($0.kind, $0.program, $0.intent) == ($1.kind, $1.program, $1.intent)
          && action($0).service == other.action($1).service
          && action($0).step == other.action($1).step
      }
  }
}
