import Analysis
import Diagnostics
import Knowledge
import Markup
import Reporting
import TextFormatting

/// Formats a finding for the output formats that list findings individually.
///
/// The parts are in the same order as in the report: title, impact, mechanism, evidence, fix and
/// cost.
struct FindingFormatter {
  private let report: Report
  private let presenter: FindingPresenter

  init(_ report: Report) {
    (self.report, presenter) = (report, FindingPresenter(report))
  }

  /// The finding whose fix also removes this one.
  func cause(of finding: Finding) -> Finding? { report.cause(of: finding) }

  /// A consequence has no fix of its own.
  private func present(_ finding: Finding) -> PresentedFinding {
    presenter.present(finding, checksFix: cause(of: finding) == nil)
  }

  /// Returns the name of the problem and an explanation of its cause, as plain text.
  func message(_ finding: Finding) -> String {
    let presented = presenter.present(finding, checksFix: false)
    let mark = finding.isPresumed ? " (to verify)" : ""
    let namesSubject = presented.mechanism.contains(finding.subject.name)
    let text = namesSubject ? presented.mechanism : presented.problem
    return MarkdownText.plain("\(presented.name)\(mark): \(text)")
  }

  /// The whole finding as Markdown blocks.
  func blocks(_ finding: Finding) -> [String] {
    let presented = present(finding)
    return paragraphs(presented) + presented.snippets.map(\.markdown)
  }

  /// The whole finding as one paragraph of plain text, without code blocks.
  func fullText(_ finding: Finding) -> String {
    paragraphs(present(finding)).map(MarkdownText.plain).joined(separator: " ")
  }

  private func paragraphs(_ presented: PresentedFinding) -> [String] {
    let cost = presented.cost.map { " **Cost:** \($0)" } ?? ""
    // Omit edits to settings, because the fix text already mentions them.
    let edits = presented.changes.flatMap(\.edits).filter { !$0.contains(".settings.") }
    let spec =
      edits.isEmpty ? "" : " In the spec: \(edits.map(MarkdownText.code).joined(separator: ", "))."
    let reference = cause(of: presented.first).map {
      "**Fix:** Fix its cause, \($0.label.phrase) at line \($0.location.start.line)."
    }
    let paragraphs: [String?] = [
      "**\(presented.title).** \(presented.problem)", presented.evidence?.summary,
      reference ?? "**Fix:** \(presented.fix)\(spec)\(cost)", presented.checkNote,
      presented.toVerify,
      expiryNote(presented.first),
    ]
    return paragraphs.compactMap(\.self)
  }

  /// Replaces braces with parentheses. SARIF requires braces to be doubled, and some viewers
  /// display the doubled braces literally.
  static func value(_ text: String) -> String {
    VisibleText.line(text).replacing("{", with: "(").replacing("}", with: ")")
  }

  /// The expiry date and reason of an accepted risk.
  func acceptance(_ finding: Finding) -> String {
    guard let accepted = finding.accepted else { return "" }
    let until = accepted.until.map { " until \($0)" } ?? ""
    let because = accepted.because.map { ": \(VisibleText.line($0))" } ?? ""
    return "accepted\(until)\(because)"
  }

  private func expiryNote(_ finding: Finding) -> String? {
    guard let accepted = finding.accepted, accepted.isExpired, let until = accepted.until else {
      return nil
    }
    return "This risk was accepted until \(until), and the acceptance has expired."
  }
}

extension FindingCounts {
  /// The summary sentence, followed by the comparison with the baseline if there is one.
  package func sentence(with triage: Triage) -> String {
    guard triage.isCompared else { return sentence }
    let known = triage.statuses.count { $0 == .known }
    return "\(sentence) Since the baseline: \(triage.open.count) new, \(known) known."
  }
}

extension Finding {
  /// Whether the finding can fail a run without `--count-presumed`. A finding that is unconfirmed
  /// because of a misspelled setting also counts, so that a typo cannot make the run pass.
  package var countsForGate: Bool { presumption.map { !$0.ignoredSettings.isEmpty } ?? true }
}
