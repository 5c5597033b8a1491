import Analysis
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import TextFormatting
import Verification

/// Decides whether a fix may be shown or applied. In a full analysis of the edited spec, its finding
/// must be closed, no new finding may be as severe, and there may be no `FixSideEffect`.
package struct FixChecker: Sendable {
  /// The cost of one analysis, in units of the time to apply one fix.
  private static let analysisCost = 16

  /// The most analyses that one call of `failures` runs.
  private static let jointAnalysisLimit = 12

  package let analysis: Analysis

  private let editor: Once<SpecEditor>
  private let judged: Once<Judged>
  package let scopes: Once<FixScopes>

  package init(_ analysis: Analysis) {
    self.analysis = analysis
    editor = Once { SpecEditor(analysis.facts.file) }
    judged = Once { Judged(analysis) }
    scopes = Once { FixScopes(analysis) }
  }

  package func applying(_ fixes: [SpecFix]) -> SpecEditor? {
    editor.value.applying(fixes.edits)
  }

  /// The work limit of one call, in units of the time to apply one fix.
  private func budget(minimumAnalyses: Int) -> Int {
    WorkBudget(.fixes, of: analysis, atLeast: minimumAnalyses).analyses * (Self.analysisCost + 1)
  }

  /// Whether the work limit allows at least one analysis of this spec.
  func canCheck(minimumAnalyses: Int) -> Bool {
    budget(minimumAnalyses: minimumAnalyses) > Self.analysisCost
  }

  /// Whether the work limit allows that many fixes to be applied, and the result to be analyzed.
  func canCheck(together count: Int) -> Bool {
    budget(minimumAnalyses: 0) >= Self.analysisCost + count
  }

  /// Checks each finding's alternative fixes in turn, until one passes or the work limit is
  /// reached.
  ///
  /// - Parameter minimumAnalyses: The number of analyses to allow however large the spec is.
  /// - Returns: For each finding's fingerprint, the fix that passed, or else the last one tried.
  package func check(_ alternatives: [[SpecFix]], minimumAnalyses: Int = 0) -> [String: CheckedFix]
  {
    var budget = budget(minimumAnalyses: minimumAnalyses)
    var states = minimumAnalyses > 0 ? Int.max : WorkBudget(.fixes, of: analysis, atLeast: 0).states
    var results: [String: CheckedFix] = [:]
    var open = alternatives.filter { !$0.isEmpty }
    while !open.isEmpty {
      let fixes = open.map { $0[0] }
      for fix in fixes {
        results[fix.finding.fingerprint] = CheckedFix(fix: fix, failure: .notChecked)
      }
      var batches =
        budget > Self.analysisCost ? scopes.value.batches(Array(fixes.prefix(budget / 2))) : []
      while !batches.isEmpty {
        let affordable = batches.compactMap { batch -> [SpecFix]? in
          let count = min(batch.count, budget - Self.analysisCost)
          guard count > 0 else { return nil }
          // Do not charge the state budget for edits that the model checker proposed, because it
          // has already explored their states.
          let edited = batch.filter { !$0.isFromModelChecker }.edits.operations
          let searched = analysis.verification.states(
            involving: edited, fixing: batch.map(\.finding).violatedChecks)
          guard states > 0 || searched == 0 else { return nil }
          states -= searched
          budget -= Self.analysisCost + count
          return Array(batch.prefix(count))
        }
        let outcomes = Chunks.map(affordable, smallest: 2) { $0.map { check(batch: $0) } }.joined()
        batches = []
        for (batch, checked) in zip(affordable, outcomes) {
          for result in checked { results[result.fix.finding.fingerprint] = result }
          let unclear = batch.filter { results[$0.finding.fingerprint]?.failure == .notChecked }
          batches += [
            Array(unclear[..<(unclear.count / 2)]), Array(unclear[(unclear.count / 2)...]),
          ]
        }
      }
      open = open.filter {
        $0.count > 1 && ![nil, .notChecked].contains(results[$0[0].finding.fingerprint]?.failure)
      }.map { Array($0.dropFirst()) }
    }
    return results
  }

  /// Checks whether fixes that each passed alone also pass when they are applied together. A fix
  /// that fails on top of the earlier ones is left out.
  ///
  /// - Returns: Why each of those fixes fails, by the fingerprint of its finding.
  package func failures(of fixes: [CheckedFix])
    -> [String: CheckedFix.Failure]
  {
    var (accepted, open) = ([CheckedFix](), fixes[...])
    var failures: [String: CheckedFix.Failure] = [:]
    var analyses = min(budget(minimumAnalyses: 1) / Self.analysisCost, Self.jointAnalysisLimit)
    // The length of a prefix of `open` that is known to fail. Bisecting it finds the faulty fix.
    var failing: (count: Int, reason: CheckedFix.Failure)?
    while let first = open.first {
      if let reason = failing?.count == 1 ? failing?.reason : analyses == 0 ? .notChecked : nil {
        failures[first.fix.finding.fingerprint] = reason
        (open, failing) = (open.dropFirst(), nil)
        continue
      }
      let next = open.prefix(failing.map { $0.count / 2 } ?? open.count)
      analyses -= 1
      if let reason = failure(ofAll: accepted + next) {
        failing = (next.count, reason)
      } else {
        accepted += next
        open = open.dropFirst(next.count)
        failing?.count -= next.count
      }
    }
    return failures
  }

  private func failure(ofAll checked: [CheckedFix]) -> CheckedFix.Failure? {
    let fixes = checked.map(\.fix)
    guard Set(fixes.map(\.edits)).count > 1 else { return nil }
    let edits = Dictionary(grouping: fixes.edits.filter { $0.value != nil }, by: \.path)
    if let path = fixes.edits.first(where: { edits[$0.path]?.count ?? 0 > 1 })?.path {
      return .harms("contradict another fix's value of \(code(path))")
    }
    guard let effect = effect(of: fixes) else { return .notEditable }
    let known = Set(checked.flatMap(\.uncovered).map(\.name))
    if let new = effect.added.first(where: {
      $0.rule.severity >= .medium && !known.contains($0.shortName)
    }) {
      return .adds(new.label)
    }
    let closed = Set(effect.closed.map(\.fingerprint))
    if let open = fixes.first(where: { !closed.contains($0.finding.fingerprint) }) {
      return .harms("leave or reopen the finding about \(code(open.finding.subject.name))")
    }
    return effect.losses.first?.failure
  }

  /// Checks independent fixes with one analysis. If a regression cannot be attributed to exactly
  /// one fix, the result omits every fix that might have caused it.
  private func check(batch: [SpecFix]) -> [CheckedFix] {
    let owners = Dictionary(batch.map { ($0.edits, scopes.value.of($0)) }) { $0.union($1) }
    guard let edited = analyze(applying(batch), fixing: batch.map(\.finding)) else {
      return owners.count > 1 ? [] : batch.map { CheckedFix(fix: $0, failure: .notEditable) }
    }
    let effect = effect(in: edited)
    func causes(_ path: String) -> Set<[SpecEdit]> {
      let scope = scopes.value.of([path])
      let near = owners.filter { !$0.value.isDisjoint(with: scope) }
      return Set((near.isEmpty ? owners : near).keys)
    }
    let closed = Dictionary(grouping: effect.closed) { causes($0.subject.path) }
    let added = Dictionary(grouping: effect.added) { causes($0.subject.path) }
    let losses = Dictionary(grouping: effect.losses) { causes($0.path) }
    let impacts = Dictionary(grouping: edited.impacts(since: analysis)) {
      causes("operations.\($0.operation)")
    }
    let suspects = Set((Array(added.keys) + losses.keys).filter { $0.count > 1 }.joined())
    return batch.filter { !suspects.contains($0.edits) }.map { fix in
      var result = CheckedFix(fix: fix)
      let own = closed[[fix.edits], default: []].filter { old in
        // A problem has not disappeared if another rule now reports it.
        let isRenamed = added[[fix.edits], default: []].contains {
          $0.label.problem == old.label.problem && $0.subject.path == old.subject.path
        }
        return !isRenamed
          && old.violation.map { effect.unlikelyViolations.contains($0.key) } != true
          && (fix.prerequisites.isEmpty || old.violation?.cause == fix.finding.violation?.cause)
      }
      result.resolved = Set(([fix.finding] + own).map(\.fingerprint))
      let new = added[[fix.edits], default: []]
      result.uncovered = new.map(\.label)
      result.impacts = impacts[[fix.edits]] ?? []
      let old = fix.finding
      if !effect.closed.contains(where: { $0 === old }) {
        result.failure = .remains
      } else if let worse = new.first(where: fix.merelyTrades) {
        result.failure = .adds(worse.label)
      } else {
        result.failure = losses[[fix.edits]]?.first?.failure
      }
      return result
    }
  }

  /// Returns whether edits that belong to no finding can be applied without a `FixSideEffect`.
  package func isHarmless(_ edits: [SpecEdit]) -> Bool {
    analyze(editor.value.applying(edits), fixing: []).map { effect(in: $0).losses.isEmpty } ?? false
  }

  private func analyze(_ edited: SpecEditor?, fixing findings: [Finding]) -> Analysis? {
    analysis.evaluating(edited, depth: .findings, fixing: findings)
  }

  /// Analyzes the edited spec. Returns `nil` if the edits cannot be made or give an invalid spec.
  private func effect(of fixes: [SpecFix]) -> FixEffect? {
    analyze(applying(fixes), fixing: fixes.map(\.finding)).map(effect(in:))
  }

  func effect(in edited: Analysis) -> FixEffect {
    FixEffect(from: judged.value, to: edited)
  }
}

extension SpecFix {
  /// Whether the fix only trades its finding for a new one that is at least as bad. Another cause
  /// of the same problem on the same subject does not count, because the fix only uncovers it.
  func merelyTrades(for new: Finding) -> Bool {
    guard new.rule.severity == finding.rule.severity else {
      return new.rule.severity > finding.rule.severity
    }
    if case .catalog = origin, new.rule.category == finding.rule.category,
      new.subject.path == finding.subject.path
    {
      return false
    }
    return finding.isPresumed || !new.isPresumed
  }
}
