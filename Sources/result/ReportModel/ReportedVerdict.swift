import Knowledge
import Markup
import Parallel

package struct ReportedVerdict: Sendable {
  /// The overall verdict. The JSON report uses the raw values.
  package enum Status: String, Sendable {
    case notReady = "not-ready"
    case incomplete
    case toVerify = "needs-verification"
    case atRisk = "at-risk"
    /// The advice has no open choice and no conflict. It is not checked, and so not approved.
    case recommended
    case nothingSerious = "no-serious-problem-reported"
    case nothingFound = "no-problem-found"
  }

  package let status: Status
  package var headline: Once<Headline>
  /// The requirements that fall short, and that the team accepts.
  package var unmet: [String] = []

  package init(status: Status, headline: Once<Headline>) {
    (self.status, self.headline) = (status, headline)
  }

  package var isApproved: Bool { [.nothingSerious, .nothingFound].contains(status) }
}

/// The first sentences of every output.
package struct Headline: Sendable {
  /// The system's name, as plain text.
  package let system: String
  /// A clause, such as `not ready`.
  package let conclusion: String
  package let reasons: [String]

  package init(system: String, conclusion: String, reasons: [String]) {
    (self.system, self.conclusion, self.reasons) = (system, conclusion, reasons)
  }

  package var markdown: String { markdown(emphasis: "**") }

  /// Renders the headline, with `emphasis` on both sides of the first sentence.
  package func markdown(emphasis: String) -> String {
    (["\(emphasis)\(MarkdownText.inline(system)): \(conclusion).\(emphasis)"] + reasons).joined(
      separator: " ")
  }
}

/// A risk that the spec accepts, tolerates or ignores. All texts except the title are plain text.
package struct ReportedRisk: Sendable {
  /// The value of `rule` that identifies this risk in `accepted_risks`.
  package let id: String
  package let title: String
  package let subject: String
  package let severity: Severity
  /// The entry in `accepted_risks`; `nil` if the spec only tolerates or ignores the risk.
  package let acceptance: ReportedFinding.Acceptance?
  package let lacksOwner: Bool
  /// Whether its acceptance has expired, so that it is a finding again.
  package let isReopened: Bool

  package init(
    id: String, title: String, subject: String, severity: Severity,
    acceptance: ReportedFinding.Acceptance?, lacksOwner: Bool, isReopened: Bool
  ) {
    (self.id, self.title, self.subject, self.severity) = (id, title, subject, severity)
    (self.acceptance, self.lacksOwner, self.isReopened) = (acceptance, lacksOwner, isReopened)
  }
}
