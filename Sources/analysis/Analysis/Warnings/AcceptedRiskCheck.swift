import Diagnostics
import Knowledge
import SystemModel

/// Reports accepted risks that match no finding, because a name is incorrect or the finding no
/// longer occurs.
package enum AcceptedRiskCheck {
  /// Returns a warning for each wrong name and a note for each finding that no longer occurs.
  package static func diagnostics(_ analysis: Analysis) -> [Diagnostic] {
    let risks = analysis.description.acceptedRisks.items
    guard !risks.isEmpty else { return [] }
    let keys = analysis.keyResults
    let rules = Set(
      analysis.knowledge.findings.flatMap { [$0.id] + $0.formerly }
        + RequirementKind.allCases.map(\.riskID) + keys.map(\.riskID) + [CarriedRisk.moneyID])
    let subjects = Set(
      SubjectKind.allCases.flatMap { analysis.facts.all($0).map(\.name) } + keys.compactMap(\.owner)
    )
    var found: [String: Set<String>] = [:]
    for finding in analysis.findings + analysis.suppressed {
      for id in [finding.rule.id] + finding.rule.formerly {
        found[id, default: []].formUnion(finding.subjects.map(\.name))
      }
    }
    for result in analysis.requirements.all
    where result.isStated && result.conclusion.status == .notShown {
      found[result.kind.riskID, default: []].formUnion(result.names)
    }
    for result in keys where result.conclusion.status == .notShown {
      found[result.riskID, default: []].insert(result.owner ?? "")
    }
    found[CarriedRisk.moneyID] = Set(analysis.toleratedMoneyErrors.map(\.subject))
    return risks.compactMap { risk in
      func at(_ span: SourceSpan) -> SourceLocation {
        SourceLocation(file: analysis.facts.file, span: span)
      }
      let rule = risk.rule
      guard rules.contains(rule.value) else {
        return Diagnostic(
          .warning, "unknown finding rule '\(rule.value)'; this entry has no effect",
          at: at(rule.span),
          help: nearest(rule.value, rules, "run 'dsdesign rules list' to see all rules"))
      }
      if let subject = risk.subject, !subjects.contains(subject.value) {
        return Diagnostic(
          .warning, "unknown subject '\(subject.value)'; this entry has no effect",
          at: at(subject.span), help: nearest(subject.value, subjects, nil))
      }
      let names = found[rule.value] ?? []
      guard risk.subject.map({ names.contains($0.value) }) ?? !names.isEmpty else {
        let about = risk.subject.map { " for '\($0.value)'" } ?? ""
        return Diagnostic(
          .note, "'\(rule.value)' is no longer reported\(about); you can remove this entry",
          at: at(risk.span)
        )
      }
      return nil
    }
  }

  private static func nearest(_ name: String, _ names: Set<String>, _ otherwise: String?) -> String?
  {
    Spelling.nearest(to: name, among: names.sorted()).map { "did you mean '\($0)'?" } ?? otherwise
  }
}
