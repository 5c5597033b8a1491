import Analysis
import Knowledge
import Markup

extension SystemAdvice {
  private static let conflictRule = "requirements-contradict"

  /// The conflicts between requirements as findings, so that they can be accepted and can fail a run.
  ///
  /// If a rule that the conflict admits has a finding on the spec, the conflict takes its identity.
  package func conflicts(in spec: Analysis) -> [Analysis.StatedConflict] {
    let operations = Dictionary(grouping: spec.facts.all(.operation), by: \.name)
    let found = (spec.findings + spec.suppressed).filter { $0.choice != nil }
    let rule = spec.knowledge.findings.first { $0.id == Self.conflictRule }
    return decisions.filter(\.isConflict).compactMap { decision in
      let names = decision.affected + decision.operations
      let same = found.first {
        decision.admittedRules.contains($0.rule.id)
          && (names + decision.items).contains($0.subject.name)
      }
      guard let rule = same?.rule ?? rule,
        let subject = same?.subject ?? names.first.flatMap({ operations[$0]?.first }),
        let text = passages(.conflict, of: [decision]).first?.text
      else { return nil }
      return .init(rule: rule, subject: subject, text: MarkdownText.plain(text))
    }
  }
}
