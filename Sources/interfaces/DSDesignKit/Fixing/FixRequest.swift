import Analysis
import Diagnostics
import Knowledge
import ReportBuilder

/// Which fixes to apply.
///
/// Applying a fix changes what the spec asserts about the real system. Fixes that change a setting
/// are applied by default, because a setting is easy to check. Fixes that change the design must be
/// requested. The fix for an unconfirmed finding must be requested by name, because it declares a
/// safeguard that only the user can confirm.
public enum FixRequest: Sendable {
  /// The fixes that only change product settings.
  case settings
  /// Fixes that change product settings, and fixes that the model checker found. Fixes for
  /// unconfirmed findings are excluded.
  case all
  /// The fixes of these findings, each written as `RULE` or `RULE@SUBJECT`.
  case named([String])

  var names: [FindingName] {
    if case .named(let names) = self { names.map(FindingName.init) } else { [] }
  }

  func includes(_ fix: SpecFix) -> Bool {
    switch (self, fix.origin) {
    case (.named, _): isNaming(fix.finding)
    case (.settings, .settings): !fix.finding.isPresumed && fix.finding.violation?.fix == nil
    case (.all, .settings), (.all, .modelChecker): !fix.finding.isPresumed
    default: false
    }
  }

  func isNaming(_ finding: Finding) -> Bool { names.contains { $0.matches(finding) } }
}

/// The name of a finding, written as `RULE` or `RULE@SUBJECT`. `SUBJECT` identifies the spec entry
/// that the finding is about, either by name or by the path used in the finding's fingerprint.
struct FindingName {
  let text: String
  let rule: String
  let subject: String?

  init(_ text: String) {
    self.text = text
    let parts = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    rule = String(parts[0])
    subject = parts.dropFirst().first.map(String.init)
  }

  /// The possible names of the subject, with and without a leading spec section.
  var subjectNames: [String] {
    guard let subject else { return [] }
    return [subject] + subject.split(separator: ".", maxSplits: 1).dropFirst().map(String.init)
  }

  func matches(_ finding: Finding) -> Bool {
    (rule == finding.rule.id || finding.rule.formerly.contains(rule))
      && (subject == nil || finding.subjects.contains { subject == $0.name || subject == $0.path })
  }

  /// Returns an error if no open finding has this name.
  func problem(in analysis: Analysis) -> Diagnostic? {
    let open = analysis.findings.filter { !$0.isAccepted }
    guard !open.contains(where: matches) else { return nil }
    let ids = analysis.knowledge.findings.flatMap { [$0.id] + $0.formerly }
    var message = "'\(text)' is not reported for this spec"
    var near = open.first { $0.rule.id == rule }?.shortName
    if analysis.findings.contains(where: matches) {
      message = "'\(text)' is an accepted risk, so it is not fixed"
    } else if analysis.suppressed.contains(where: matches) {
      message = "'\(text)' is suppressed, so it is not fixed"
    } else if !ids.contains(rule) {
      message = "'\(rule)' is neither a file nor a rule"
      near = Spelling.nearest(to: rule, among: ids)
    }
    return Diagnostic(
      message, at: nil,
      help: near.map { "did you mean '\($0)'?" }
        ?? "'dsdesign analyze --format concise' lists the findings")
  }
}
