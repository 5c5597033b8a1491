import TextFormatting
import Knowledge

extension Analysis {
  /// A conflict between requirements that was found outside the analysis.
  package struct StatedConflict {
    let rule: FindingRule
    let subject: Subject
    /// The conflict and its options, as plain text.
    let text: String

    package init(rule: FindingRule, subject: Subject, text: String) {
      (self.rule, self.subject, self.text) = (rule, subject, text)
    }
  }

  /// A copy that reports only these conflicts and findings. The rule options, the ignore comments and
  /// the accepted risks apply to the conflicts too.
  package func reporting(_ conflicts: [StatedConflict], and findings: [Finding]) -> Analysis {
    let risks = AcceptedRisks(description, today: options.today)
    let found = conflicts.groups { [$0.rule.id, $0.subject.path] }.map { alike in
      let (rule, subject) = (alike[0].rule.variant(severity: .high), alike[0].subject)
      func literal(_ text: String) -> BoundText {
        BoundText(rule.message, of: subject, in: facts, literal: text)
      }
      let finding = Finding(
        rule: rule, subject: subject, harm: nil,
        message: literal(alike.map(\.text).joined(separator: " ")),
        why: literal("No design meets these requirements together."),
        instead: literal("Decide which requirement to relax, and state that in the spec."),
        location: .init(file: facts.file, span: subject.span),
        derivation: Derivation(rule: rule.id, premises: []),
        accepted: risks.acceptance(rule, subject: subject.name), presumption: nil, isPressing: false
      )
      let presumed = presumption(ofConflictsIn: subject).map { finding.with($0) }
      return (rule: 0, finding: presumed ?? finding)
    }
    let filter = FindingFilter(options.rules, facts: facts, knowledge: knowledge)
    let (reported, suppressed, warnings) = filter.applied(to: found)
    let shown = Set(findings.map(\.fingerprint))
    var results = storage.results
    // A conflict can have the identity of a finding that the analysis has already suppressed.
    let known = Set(results.suppressed.map(\.fingerprint))
    results.suppressed += suppressed.filter { !known.contains($0.fingerprint) }
    // A comment is unused only if it suppresses no conflict either.
    results.commentWarnings.removeAll { own in
      !warnings.contains { $0.location?.span == own.location?.span }
    }
    results.selection = FindingSelection(
      conflicts: reported.map(\.finding),
      hidden: Set(self.findings.map(\.fingerprint)).subtracting(shown))
    return Analysis(results.selected)
  }

  /// The assumption of clients in every region, if the subject has no conflict without it.
  private func presumption(ofConflictsIn subject: Subject) -> Presumption? {
    let own = (findings + suppressed).filter {
      $0.subject.path == subject.path && $0.isRequirementsConflict
    }
    return own.allSatisfy(\.assumesClients) ? own.first?.presumption : nil
  }
}

extension Finding {
  var isRequirementsConflict: Bool { rule.category == "requirements-conflict" }
}

/// The findings that the report on a new system has in place of those of the analysis.
struct FindingSelection: Sendable {
  let conflicts: [Finding]
  /// The fingerprints of the findings that the advice answers.
  let hidden: Set<String>
}

extension Analysis.Results {
  /// The results with only the findings that `selection` leaves.
  var selected: Self {
    guard let selection else { return self }
    let all = selection.conflicts + findings.filter { !selection.hidden.contains($0.fingerprint) }
    var results = self
    results.findings = all.filter { !$0.isAccepted } + all.filter(\.isAccepted)
    (results.clashes, results.lazyConflictRoots) = ([], .init { [:] })
    return results
  }
}
