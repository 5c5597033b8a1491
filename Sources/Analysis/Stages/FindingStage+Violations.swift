import Diagnostics
import Expressions
import Knowledge

extension FindingStage {
  /// Adds the model checker's violations to the findings of the rules.
  func merging(_ violations: [SearchFinding], into found: [(rule: Int, finding: Finding)])
    -> [(rule: Int, finding: Finding)]
  {
    var merged = found
    var subjects: [SubjectKind: [String: Int]] = [:]
    for result in violations {
      switch result.report {
      case .describedBy(let indices):
        for index in indices { merged[index].finding = found[index].finding.confirmed(by: result) }
      case .separate(let rule, let message, let presumption):
        let all = facts.all(rule.subject)
        if subjects[rule.subject] == nil {
          subjects[rule.subject] = Dictionary(zip(all.lazy.map(\.name), all.indices)) { first, _ in
            first
          }
        }
        guard let subject = subjects[rule.subject]?[result.violation.subject] else { continue }
        let finding = finding(rule, all[subject], message, presumption, result)
        merged.append((rules.count, finding))
      }
    }
    return merged
  }

  private func finding(
    _ rule: FindingRule, _ subject: Subject, _ message: String, _ presumption: Presumption?,
    _ result: SearchFinding
  ) -> Finding {
    func bind(_ template: TextTemplate, as text: String? = nil, after preface: String = "")
      -> BoundText
    {
      BoundText(
        template, of: subject, in: facts, after: preface, literal: text.map(ValueText.markingNames))
    }
    return Finding(
      rule: rule, subject: subject, harm: nil,
      message: bind(rule.message, as: message, after: Self.preface(presumption)),
      why: bind(rule.why),
      instead: bind(rule.instead, as: result.violation.fix?.fix.summary),
      location: SourceLocation(file: facts.file, span: subject.span),
      derivation: Derivation(rule: rule.id, premises: []),
      accepted: acceptedRisks.acceptance(rule, subject: subject.name), presumption: presumption,
      isPressing: result.isPressing, violation: result.violation)
  }
}

extension Finding {
  /// Returns the finding with the model checker's trace attached. The finding no longer needs
  /// verification if the violation occurs regardless of unspecified safeguards.
  fileprivate func confirmed(by result: SearchFinding) -> Finding {
    Finding(
      rule: rule, subject: subject, harm: harm,
      message: result.isStated ? message.withoutPreface : message, why: why, instead: instead,
      location: location, derivation: derivation, accepted: accepted,
      presumption: result.isStated ? nil : presumption, isPressing: isPressing,
      violation: result.violation)
  }
}
