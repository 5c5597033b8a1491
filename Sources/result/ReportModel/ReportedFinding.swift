import Diagnostics
import Knowledge
import Parallel

/// An operation, a store or another part of the system.
package struct ReportedSubject: Sendable {
  package let name: String
  package let path: String
  package let kind: SubjectKind
  package let location: SourceLocation
  /// The product and the role of a store, if they are known.
  package var traits: [String] = []

  package init(name: String, path: String, kind: SubjectKind, location: SourceLocation) {
    (self.name, self.path, self.kind, self.location) = (name, path, kind, location)
  }
}

/// One rule, applied to one subject.
package struct ReportedFinding: Sendable {
  /// A rule's documentation, as Markdown.
  package struct Help: Sendable {
    package let why: String
    package let fix: String
    package let exceptions: String?
    package let sources: [String]

    package init(why: String, fix: String, exceptions: String?, sources: [String]) {
      (self.why, self.fix, self.exceptions, self.sources) = (why, fix, exceptions, sources)
    }
  }

  /// An accepted risk, which may have expired.
  package struct Acceptance: Sendable {
    package let because: String?
    package let until: String?
    package var owner: String?
    package let isExpired: Bool
    package let location: SourceLocation?

    package init(because: String?, until: String?, isExpired: Bool, location: SourceLocation?) {
      (self.because, self.until) = (because, until)
      (self.isExpired, self.location) = (isExpired, location)
    }
  }

  /// The problem and its checked fix. The texts are Markdown.
  package struct Explanation: Sendable {
    package let title: String
    package let problem: String
    package let fix: String
    package var evidence: String?
    /// The spec edits of the fix, except the product settings, which the text in `fix` already
    /// names.
    package var edits: [String] = []
    package var cost: String?
    /// Notes from checking the fix, and instructions for verifying a presumed finding.
    package var notes: [String] = []
    /// Code blocks for the product in use.
    package var snippets: [String] = []
    /// The finding whose fix also removes this one.
    package var cause: (fingerprint: String, name: String, line: Int)?

    package init(title: String, problem: String, fix: String) {
      (self.title, self.problem, self.fix) = (title, problem, fix)
    }
  }

  /// A stated value that triggers the finding.
  package typealias Premise = (path: String, value: String, location: SourceLocation)

  /// Identifies the finding across runs, even if its lines move.
  package let identity: String
  package let rule: FindingRule
  package let subject: ReportedSubject
  package let location: SourceLocation
  package let status: FindingStatus
  package let isPresumed: Bool
  /// Whether the finding can trigger `--fail-on` without `--count-presumed`.
  package let countsForGate: Bool
  package let acceptance: Acceptance?
  /// The problem's name and cause. Unlike `explanation`, this does not require checking the fix.
  package let summary: Once<(name: String, text: String)>
  package let explanation: Once<Explanation>
  package let premises: Once<[Premise]>
  package let help: Once<Help>

  package init(
    identity: String, rule: FindingRule, subject: ReportedSubject, location: SourceLocation,
    status: FindingStatus, isPresumed: Bool, countsForGate: Bool, acceptance: Acceptance?,
    summary: Once<(name: String, text: String)>, explanation: Once<Explanation>,
    premises: Once<[Premise]>, help: Once<Help>
  ) {
    (self.identity, self.rule, self.subject, self.location) = (identity, rule, subject, location)
    (self.status, self.isPresumed, self.countsForGate) = (status, isPresumed, countsForGate)
    (self.acceptance, self.summary, self.explanation) = (acceptance, summary, explanation)
    (self.premises, self.help) = (premises, help)
  }

  package var isAccepted: Bool { if case .accepted = status { true } else { false } }
}
