import Analysis
import Knowledge
import Parallel
import SystemModel

extension FixChecker {
  /// Checks the proposed fixes of findings.
  package func checkFixes(of findings: [Finding], minimumAnalyses: Int = 0) -> [String: CheckedFix]
  {
    let proposed = Chunks.map(findings) { $0.map(analysis.proposedFixes) }.flatMap(\.self)
    return check(proposed, minimumAnalyses: minimumAnalyses)
  }

  /// Checks the edit that the user would make for each finding without a patch: the recommended
  /// option of a conflict, or the example of a decision. The result shows which other findings the
  /// same decision resolves.
  ///
  /// - Parameter fixes: The checked fixes of the findings.
  package func checkDecisions(besides fixes: [String: CheckedFix]) -> [String: CheckedFix] {
    guard canCheck(minimumAnalyses: 0) else { return [:] }
    let findings = analysis.majorFindings
    let patched = findings.filter { fixes[$0.fingerprint].map { $0.failure == nil } == true }
    let open = findings.filter {
      !patched.contains(identical: $0) && analysis.conflict(explaining: $0) == nil
    }
    let examples = open.prefix(Self.decisionLimit).filter {
      $0.choice != nil || open.count > 1 && fixes[$0.fingerprint] == nil
    }.map {
      $0.fix(byAdvice: $0.resolution.example)
    }
    return check(examples.filter { !$0.edits.isEmpty }.map { [$0] }).compactMapValues { checked in
      let root = checked.fix.finding
      guard root.choice != nil || checked.failure?.isSideEffect != false else { return nil }
      guard root.resolution.edits.isEmpty, root.choice == nil || checked.failure != nil else {
        return checked
      }
      // An example or an option with side effects may never be built. Urgent findings then keep their
      // own patches, unless the decision removes their subject from the spec.
      let removed = checked.fix.edits.filter { $0.change == .remove }.map(\.path)
      let urgent = patched.filter {
        !removed.contains($0.subject.path) && (root.choice == nil || $0.rule.severity >= .high)
      }
      var checked = checked
      checked.resolved.subtract(urgent.map(\.fingerprint))
      return checked
    }
  }

  /// For each fault in an operation's protocol, checks all patches of its step to that operation as
  /// one fix. Returns those that pass.
  ///
  /// - Parameter fixes: The checked fixes of the findings.
  package func checkProtocols(of plan: RepairPlan, besides fixes: [String: CheckedFix]) -> [String:
    CheckedFix]
  {
    let merged = plan.steps.flatMap { step -> [[SpecFix]] in
      let patches = Dictionary(
        grouping: step.patches.filter { !$0.isChoice }.map(\.fix), by: \.finding.subject.path)
      return (step.findings + step.consequences).compactMap { finding -> [SpecFix]? in
        guard finding.violation != nil, finding.subject.kind == .operation,
          !step.uncovered.contains(finding.fingerprint),
          let own = patches[finding.subject.path], plan.closes(finding),
          [fixes[finding.fingerprint]?.fix].compactMap(\.self).edits != own.edits
        else { return nil }
        return [SpecFix.joining(own, for: finding)]
      }
    }
    return check(merged).filter { $0.value.failure == nil }
  }

  /// The most findings whose decisions are checked.
  private static let decisionLimit = 20
}
