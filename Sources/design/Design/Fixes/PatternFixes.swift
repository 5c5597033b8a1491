import Analysis
import Knowledge
import Parallel
import SystemModel

extension FixChecker {
  /// Checks the proposed fixes of findings. If none passes for a finding, tries the decision
  /// options that list its rule under `fixes`, and returns such a fix only if it passes.
  package func checkFixes(of findings: [Finding], minimumAnalyses: Int = 0) -> [String: CheckedFix]
  {
    let proposed = Chunks.map(findings) { $0.map(analysis.proposedFixes) }.flatMap(\.self)
    var results = check(proposed, minimumAnalyses: minimumAnalyses)
    guard canCheck(minimumAnalyses: minimumAnalyses) else { return results }
    let open = findings.filter { finding in
      results[finding.fingerprint].map { ![nil, .notChecked].contains($0.failure) } != false
    }
    let options = open.map(optionFixes).filter { !$0.isEmpty }
    for (fingerprint, checked) in check(options, minimumAnalyses: minimumAnalyses)
    where checked.failure == nil {
      results[fingerprint] = checked
    }
    return results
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
      guard root.resolution.edits.isEmpty else { return checked }
      // Acting on a decision can take months. Do not count urgent findings as resolved by it, so
      // that they keep their own patches, unless the decision removes their subject from the spec.
      let removed = checked.fix.edits.filter { $0.change == .remove }.map(\.path)
      let urgent = patched.filter {
        !removed.contains($0.subject.path) && (root.choice == nil || $0.rule.severity >= .high)
      }
      var checked = checked
      checked.resolved.subtract(urgent.map(\.fingerprint))
      return checked
    }
  }

  /// The most findings whose decisions are checked.
  private static let decisionLimit = 20

  private func optionFixes(for finding: Finding) -> [SpecFix] {
    guard finding.choice == nil, analysis.conflict(explaining: finding) == nil else { return [] }
    let subject = finding.subject
    let path = subject.path.split(separator: ".", maxSplits: 1).map(String.init)
    let topics = analysis.knowledge.topics.filter { topic in
      topic.use != nil && topic.subject == subject.kind
        && topic.options.contains { $0.recipe.fixes.contains(finding.rule.id) }
    }
    return topics.flatMap { analysis.facts.options(of: $0, for: subject) }.compactMap { option, _ in
      guard option.recipe.fixes.contains(finding.rule.id), let keys = option.recipe.edits else {
        return nil
      }
      let edits = keys.entries.map { SpecEdit(path + [$0.key], to: $0.value) }
      guard edits.allSatisfy(analysis.mayPatch) else { return nil }
      var texts = RecipeTexts([:], subject: subject.name)
      return finding.fix(.pattern, edits, texts.fill(option.recipe.change).joined(separator: " "))
    }
  }
}
