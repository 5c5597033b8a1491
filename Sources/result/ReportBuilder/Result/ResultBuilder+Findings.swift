import Algorithms
import Analysis
import Diagnostics
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemGraph

extension ResultBuilder {
  var subjects: [ReportedSubject] {
    SubjectKind.allCases.flatMap { analysis.facts.all($0).map(reported) }
  }

  func findings(_ triage: Triage?) -> [ReportedFinding] {
    let presenter = FindingPresenter(report)
    return zip(analysis.findings, (triage ?? Triage(analysis.findings)).statuses).map {
      reported($0, status: $1, presenter)
    }
  }

  private func reported(_ subject: Subject) -> ReportedSubject {
    var reported = ReportedSubject(
      name: subject.name, path: subject.path, kind: subject.kind,
      location: SourceLocation(file: analysis.facts.file, span: subject.span))
    if subject.kind == .store {
      reported.traits = ["product", "role"].compactMap { subject.record[$0] }.filter(\.isKnown).map(
        ValueText.plain)
    }
    return reported
  }

  private func reported(_ finding: Finding, status: FindingStatus, _ presenter: FindingPresenter)
    -> ReportedFinding
  {
    ReportedFinding(
      identity: report.hasSpec ? finding.fingerprint : Finding.withoutLocation(finding.fingerprint),
      rule: finding.rule, subject: reported(finding.subject), location: finding.location,
      status: status, isPresumed: finding.isPresumed, countsForGate: finding.countsForGate,
      acceptance: acceptance(of: finding),
      summary: Once {
        let presented = presenter.present(finding, checksFix: false)
        let namesSubject = finding.message.mentionedNames.contains(finding.subject.name)
        return (presented.name, namesSubject ? presented.mechanism : presented.problem)
      },
      explanation: Once { self.explanation(of: finding, presenter) },
      premises: Once { self.premises(of: finding) },
      help: Once { self.help(for: finding.rule) })
  }

  private func acceptance(of finding: Finding) -> ReportedFinding.Acceptance? {
    finding.accepted.map { accepted in
      let entry = analysis.description.acceptedRisks.items.first { risk in
        risk.rule.value == finding.rule.id
          && (risk.subject.map { $0.value == finding.subject.name } ?? true)
      }
      return .init(
        accepted, at: entry.map { SourceLocation(file: analysis.facts.file, span: $0.span) })
    }
  }

  private func explanation(of finding: Finding, _ presenter: FindingPresenter)
    -> ReportedFinding.Explanation
  {
    // Skip checking this finding's fix if fixing its cause already removes the finding.
    let cause = report.cause(of: finding)
    let presented = presenter.present(finding, checksFix: cause == nil)
    var text = ReportedFinding.Explanation(
      title: presented.title, problem: presented.problem, fix: presented.fix)
    (text.evidence, text.cost) = (presented.evidence?.summary, presented.cost)
    text.edits = presented.changes.flatMap { $0.fixes.map(\.fix).edits }.filter {
      !$0.keys.dropLast().contains("settings")
    }.map(\.text)
    text.notes = [presented.checkNote, presented.toVerify].compactMap(\.self)
    text.snippets = presented.snippets.map(\.markdown)
    text.cause = cause.map { ($0.fingerprint, $0.label.phrase, $0.location.start.line) }
    return text
  }

  private func premises(of finding: Finding) -> [ReportedFinding.Premise] {
    PremiseText(analysis: analysis).keyPremises(finding).compactMap { premise in
      guard case .stated(let span) = premise.origin else { return nil }
      return (
        premise.path, premise.valueText, SourceLocation(file: analysis.facts.file, span: span)
      )
    }
  }

  private func help(for rule: FindingRule) -> ReportedFinding.Help {
    let sources = rule.sources.uniqued().map { source in
      let citation = analysis.knowledge.citations[source.cite]
      return "\(citation?.text ?? source.cite)\(source.at.map { ", \($0)" } ?? "")"
        + (citation?.url.map { " <\($0)>" } ?? "")
    }
    return .init(
      why: HandbookText.readable(rule.why), fix: HandbookText.readable(rule.instead),
      exceptions: rule.except.map { HandbookText.readable($0) }, sources: sources)
  }
}

extension ReportedFinding.Acceptance {
  init(_ risk: AcceptedRisk, at location: SourceLocation?) {
    self.init(
      because: risk.because, until: risk.until, isExpired: risk.isExpired, location: location)
    owner = risk.owner
  }
}

extension Finding {
  /// Whether the finding can fail a run without `--count-presumed`. A finding that is unconfirmed
  /// because of a misspelled setting also counts, so that a typo cannot make the run pass.
  package var countsForGate: Bool { presumption.map { !$0.ignoredSettings.isEmpty } ?? true }
}

extension FindingCounts {
  package init(_ findings: [Finding], suppressed: Int = 0) {
    self.init(suppressed: suppressed)
    for finding in findings {
      add(finding.rule.severity, isPresumed: finding.isPresumed, isAccepted: finding.isAccepted)
    }
  }
}
