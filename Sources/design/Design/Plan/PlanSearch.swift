import Analysis
import Diagnostics
import Knowledge
import SystemModel
import Verification

/// Builds a plan in rounds, so that later fixes see the earlier ones.
package struct PlanSearch {
  /// Checks the permitted fixes of the given findings, and returns them by finding fingerprint.
  typealias Check = (FixChecker, [Finding]) -> [String: CheckedFix]

  private var plan: RepairPlan
  private let check: Check
  /// The recommended option of each conflict, by step. No other patch may contradict these.
  private var conflictFixes: [(step: Int, checked: CheckedFix)] = []
  /// The fingerprints of patched findings. Each is patched once, so patches cannot undo each other.
  private var patched: Set<String> = []
  private var round = 0
  private var budget: WorkBudget

  init(_ plan: RepairPlan, check: @escaping Check = { $0.checkFixes(of: $1) }) {
    (self.plan, self.check) = (plan, check)
    budget = WorkBudget(.plan, of: plan.source, atLeast: 1)
  }

  /// Finds the patches for a plan's steps. `fixes` holds the result of checking each finding's fix
  /// alone, and `conflictFixes` the result of checking each conflict's recommended option.
  package static func plan(
    _ steps: [RepairPlan.Step], checker: FixChecker, fixes: [String: CheckedFix],
    conflictFixes: [String: CheckedFix]
  ) -> RepairPlan {
    var search = PlanSearch(RepairPlan(steps, checker: checker))
    for (index, step) in steps.enumerated() {
      for conflictFix in step.findings.compactMap({ conflictFixes[$0.fingerprint] })
      where !conflictFix.fix.finding.resolution.edits.isEmpty {
        // Only a worse result disqualifies a conflict's recommended option; see `addChoices`.
        if conflictFix.failure?.isSideEffect != false, search.admits(conflictFix, in: index) {
          search.conflictFixes.append((index, conflictFix))
        } else {
          search.plan.rejected[conflictFix.fix.finding.fingerprint] = conflictFix
        }
      }
    }
    return search.run(checker, fixes: fixes)
  }

  /// Appends steps for minor findings to a plan. Their patches get at most one round of search.
  package static func plan(_ steps: [RepairPlan.Step], after plan: RepairPlan, patches: Bool)
    -> RepairPlan
  {
    var search = PlanSearch(plan)
    search.plan.steps += steps
    if patches {
      search.addPatches(to: plan.steps.count..<search.plan.steps.count, FixChecker(plan.result))
    }
    return search.plan
  }

  /// Completes a plan with the values that it suggests for its open decisions. Every claim about the
  /// plan's outcome is read from the result.
  package static func projection(of plan: RepairPlan) -> RepairPlan {
    var search = PlanSearch(plan)
    search.plan.rejected = [:]
    search.addChoices(
      plan.steps.indices.flatMap { step in
        plan.open(in: step).compactMap { finding in
          guard finding.rule.severity >= .medium, case let resolution = finding.resolution,
            resolution.edits.isEmpty,
            resolution.needs.allSatisfy({ $0.kind == .decision }), !resolution.example.isEmpty
          else { return nil }
          return (step, CheckedFix(fix: finding.fix(byAdvice: resolution.example)))
        }
      })
    return search.plan
  }

  mutating func run(_ checker: FixChecker, fixes: [String: CheckedFix]? = nil) -> RepairPlan {
    var isGrowing = addPatches(to: plan.steps.indices, checker, fixes: fixes)
    while isGrowing || addPatchWithFollowUps() {
      isGrowing = addPatches(to: plan.steps.indices, FixChecker(plan.result))
    }
    dropUnnecessaryPatches()
    addChoices(conflictFixes.filter { !plan.open(in: $0.step).isEmpty })
    return plan
  }

  // MARK: Rounds

  /// Adds to the plan the fixes that `FixChecker` accepts together. Returns whether it added any.
  @discardableResult
  private mutating func addPatches(
    to steps: Range<Int>, _ checker: FixChecker, fixes: [String: CheckedFix]? = nil
  ) -> Bool {
    let open = steps.map { plan.open(in: $0).filter { !patched.contains($0.fingerprint) } }
    guard budget.analyses > 0 else {
      for finding in open.joined() where plan.rejected[finding.fingerprint] == nil {
        plan.rejected[finding.fingerprint] = plan.result.proposedFixes(for: finding).first.map {
          CheckedFix(fix: $0, failure: .notChecked)
        }
      }
      return false
    }
    let fixes = fixes ?? check(checker, open.flatMap(\.self))
    plan.rejected.merge(fixes.filter { $0.value.failure != nil }) { $1 }
    var selected = zip(steps, open).flatMap { step, findings in
      FixSelection.parts(of: findings) {
        fixes[$0.fingerprint].flatMap { admits($0, in: step) ? $0 : nil }
      }
      .compactMap(\.fix).map { (step: step, checked: $0) }
    }
    func reject(_ failure: (SpecFix) -> CheckedFix.Failure?) {
      selected.removeAll { _, checked in
        let reason = failure(checked.fix)
        plan.rejected[checked.fix.finding.fingerprint] = reason.map {
          CheckedFix(fix: checked.fix, failure: $0)
        }
        return reason != nil
      }
    }
    let failures = checker.failures(of: selected.map(\.checked))
    reject { failures[$0.finding.fingerprint] }
    let made = Set(selected.flatMap(\.checked.fix.edits))
    reject {
      made.isSuperset(of: $0.prerequisites) ? nil : .harms("rely on a change that has no patch")
    }
    return !selected.isEmpty && add(selected)
  }

  /// Whether a fix is compatible with the patches so far. It may change an earlier patch only by
  /// adding nested keys to it, or by replacing all of it.
  private func admits(_ checked: CheckedFix, in step: Int) -> Bool {
    let edits = checked.fix.edits
    func conflicts(_ old: SpecEdit) -> [SpecEdit] { edits.filter(old.conflicts) }
    return conflictFixes.flatMap(\.checked.fix.edits).flatMap(conflicts).isEmpty
      && plan.steps.enumerated().allSatisfy { index, other in
        other.patches.allSatisfy { patch in
          checked.fix.replaces(patch)
            || patch.fix.edits.allSatisfy { old in
              conflicts(old).allSatisfy { index <= step && $0.keys.count > old.keys.count }
            }
        }
      }
  }

  private mutating func add(_ fixes: [(step: Int, checked: CheckedFix)]) -> Bool {
    var next = plan
    for index in next.steps.indices {
      next.steps[index].patches.removeAll { old in fixes.contains { $0.checked.fix.replaces(old) } }
    }
    for (step, checked) in fixes {
      next.steps[step].patches.append(.init(checked: checked, round: round))
    }
    patched.formUnion(fixes.map(\.checked.fix.finding.fingerprint))
    round += 1
    guard let analyzed = analyze(next) else { return false }
    plan = analyzed
    return true
  }

  /// Analyzes a plan and charges the budget. Ends the search if too few states remain for another
  /// model check of the same size.
  private mutating func analyze(_ next: RepairPlan) -> RepairPlan? {
    budget.analyses -= 1
    guard let analyzed = next.analyzed() else { return nil }
    // Charge only for the model checks that the patches changed, because the others are cached.
    let before = Dictionary(
      plan.result.verification.checks.map { ($0.id, $0.states) }, uniquingKeysWith: max)
    let searched = analyzed.result.verification.checks.filter { before[$0.id] != $0.states }.reduce(
      0
    ) { $0 + $1.states }
    budget.states -= searched
    if budget.states < searched { budget.analyses = 0 }
    return analyzed
  }

  /// Retries a fix that was rejected for adding a finding, together with the new finding's fix.
  private mutating func addPatchWithFollowUps() -> Bool {
    for step in plan.steps.indices {
      for finding in plan.open(in: step)
      where finding.choice == nil && budget.analyses >= 2 && !patched.contains(finding.fingerprint)
      {
        guard var checked = plan.rejected[finding.fingerprint], case .adds? = checked.failure,
          checked.fix.prerequisites.isEmpty, admits(checked, in: step)
        else { continue }
        checked.failure = nil
        var trial = self
        let isPatched =
          trial.add([(step, checked)])
          && trial.addPatches(to: step..<step + 1, FixChecker(trial.plan.result))
        if isPatched, isImproved(by: checked.fix, in: trial.plan) {
          self = trial
          return true
        }
        budget = trial.budget
        patched.insert(finding.fingerprint)
      }
    }
    return false
  }

  private func isImproved(by fix: SpecFix, in next: RepairPlan) -> Bool {
    let effect = FixChecker(plan.result).effect(in: next.result)
    let open = Set(next.result.majorFindings.map(\.fingerprint))
    return effect.losses.isEmpty && !open.contains(fix.finding.fingerprint)
      && !effect.added.contains(where: fix.merelyTrades)
  }

  // MARK: Finishing

  /// Removes each patch whose finding a follow-up patch on the same element closes as well.
  private mutating func dropUnnecessaryPatches() {
    for step in plan.steps.indices {
      for (index, patch) in plan.steps[step].patches.enumerated().reversed()
      where budget.analyses > 0 {
        let elements = Set(patch.fix.edits.map { $0.keys.prefix(2) })
        let later = plan.steps[step].patches.filter { $0.round > patch.round }.flatMap(\.fix.edits)
        guard later.contains(where: { elements.contains($0.keys.prefix(2)) }) else { continue }
        var next = plan
        next.steps[step].patches.remove(at: index)
        guard let analyzed = analyze(next),
          case let effect = FixChecker(plan.result).effect(in: analyzed.result),
          effect.added.isEmpty, effect.losses.isEmpty
        else { continue }
        plan = analyzed
      }
    }
  }

  /// Adds patches that only the user can choose, except for those that make a result worse. The other
  /// patches were found without them, and so remain valid whatever the user chooses.
  private mutating func addChoices(_ choices: [(step: Int, checked: CheckedFix)]) {
    let steps = choices.groups(by: \.step)
    guard !steps.isEmpty, steps.count == 1 || failure(adding: choices) != nil else { return }
    let limit = WorkBudget(.plan, of: plan.source, atLeast: 1).analyses
    for (count, step) in steps.enumerated() where !plan.open(in: step[0].step).isEmpty {
      guard let failure = count < limit ? failure(adding: step) : .notChecked else { continue }
      for (_, checked) in step {
        plan.rejected[checked.fix.finding.fingerprint] = CheckedFix(
          fix: checked.fix, failure: failure)
      }
    }
  }

  /// Adds choices to the plan, or returns why it cannot have them.
  private mutating func failure(adding choices: [(step: Int, checked: CheckedFix)]) -> CheckedFix
    .Failure?
  {
    guard FixChecker(plan.source).canCheck(together: choices.count) else { return .notChecked }
    var next = plan
    for (step, checked) in choices {
      next.steps[step].patches.append(.init(checked: checked, round: 0, isChoice: true))
    }
    guard let analyzed = next.analyzed() else { return .notEditable }
    let findings = choices.map(\.checked.fix.finding)
    let relaxed = findings.flatMap { $0.choice?.recommendedOption.gives ?? [] }.map(\.rawValue)
    let difference = Difference(from: plan.result.compared, to: analyzed.result.compared)
    if let worse = difference.worsened.first(where: {
      !relaxed.contains(where: $0.statement.hasPrefix)
    }) {
      return worse.failure
    }
    let planned = plan.stepIndices()
    if let reopened = difference.new.first(where: { planned[$0.fingerprint] != nil }) {
      return .adds(reopened.label)
    }
    // A suggested value may be only a part of the answer.
    guard findings.allSatisfy({ $0.resolution.edits.isEmpty || analyzed.closes($0) }) else {
      return .remains
    }
    plan = analyzed
    return nil
  }
}

extension SpecFix {
  /// Whether this fix overwrites every key that a patch sets.
  fileprivate func replaces(_ patch: RepairPlan.Patch) -> Bool {
    !patch.isChoice && Set(patch.fix.edits.map(\.components)).isSubset(of: edits.map(\.components))
  }
}
