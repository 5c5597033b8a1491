import Diagnostics
import Expressions
import Knowledge
import Verification

extension FindingStage {
  /// Removes the findings that a passing model check refutes.
  func withoutRefuted(_ found: FindingFilter.Found, by verification: VerificationReport)
    -> FindingFilter.Found
  {
    lazy var proven = verification.proven
    return found.filter { _, finding in
      let checks = refutingChecks(of: finding)
      return checks.isEmpty || !checks.allSatisfy { proven.contains($0) }
    }
  }

  /// The model checks that refute a finding if all of them pass.
  func refutingChecks(of finding: Finding) -> [FindingKey] {
    let (rule, subject) = (finding.rule, finding.subject)
    guard rule.refutedIf?.evaluate(facts.bindings(subject)).isTrue != false else { return [] }
    return rule.refutedBy.map { FindingKey(rule: $0, subject: subject.name) }
  }

  /// Adds the model checker's violations to the findings of the rules.
  func merging(_ violations: [SearchFinding], into found: [(rule: Int, finding: Finding)])
    -> [(rule: Int, finding: Finding)]
  {
    var merged = found

    for result in violations {
      switch result.report {
      case .describedBy(let indices):
        for index in indices { merged[index].finding = found[index].finding.confirmed(by: result) }
      case .separate(let rule, let message, let advice, let presumption):
        guard let subject = facts.checkedSubject(rule.subject, named: result.violation.key.subject)
        else { continue }
        let finding = finding(rule, subject, message, advice, presumption, result)
        merged.append((rules.count, finding))
      }
    }
    return merged
  }

  private func finding(
    _ rule: FindingRule, _ subject: Subject, _ message: String, _ advice: String?,
    _ presumption: Presumption?,
    _ result: SearchFinding
  ) -> Finding {
    func bind(_ template: TextTemplate, as text: String? = nil, after preface: String = "")
      -> BoundText
    {
      BoundText(
        template, of: subject, in: facts, after: preface, literal: text.map(ValueText.markingNames))
    }
    let derivation = Derivation(rule: rule.id, premises: [])
    let names = [subject.name] + result.violation.checks.map(\.subject)
    return Finding(
      // Omit the category's generic `harm` text, because it might contradict the trace.
      rule: rule, subject: subject, harm: nil,
      message: bind(rule.message, as: message, after: Self.preface(presumption)),
      why: bind(rule.why),
      instead: bind(rule.instead, as: advice),
      location: SourceLocation(file: facts.file, span: findingSpan(rule, subject, derivation)),
      derivation: derivation,
      accepted: names.lazy.compactMap { acceptedRisks.acceptance(rule, subject: $0) }.first,
      presumption: presumption,
      isPressing: result.isPressing
        || rule.pressing?.evaluate(facts.bindings(subject)).isTrue == true,
      violation: result.violation)
  }
}

extension Question {
  /// Asks which operation handles a call, if the caller's requirements apply to that operation.
  static func ofAmbiguousCalls(facts: FactBase, rules: [FindingRule]) -> [Question] {
    let callers = zip(facts.graph.operations, facts.all(.operation)).filter {
      !$0.0.plan.ambiguousCallees.isEmpty
    }
    guard let (caller, subject) = callers.first, let template = rules.first?.message else {
      return []
    }
    let text =
      "Which operation of \(ValueText.marked(caller.plan.ambiguousCallees[0].name)) does \(ValueText.marked(caller.name)) call? Its requirements apply to that operation."
    return [
      Question(
        words: BoundText(template, of: subject, in: facts, literal: text),
        meaning: "The operations that handle its calls.",
        facts: callers.map { "\($1.record.path).invokes" }, couldReveal: [],
        answers: [])
    ]
  }

  /// Asks whether it is intended that a row can skip one of its lifecycle `states`, for each such
  /// transition that the model checker found.
  static func ofTransitions(_ verification: VerificationReport, facts: FactBase) -> [Question] {
    verification.questions.compactMap { item, text, rule in
      guard let subject = facts.checkedSubject(.data, named: item) else { return nil }
      return Question(
        words: BoundText(
          rule.message, of: subject, in: facts, literal: ValueText.markingNames(in: text)),
        meaning: "The states of a row, and the transitions between them.",
        facts: ["\(subject.record.path).states"], couldReveal: [rule], answers: [])
    }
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
