import Algorithms
import Analysis
import Knowledge
import Markup
import ReportBuilder

/// A Markdown summary of the changes that `dsdesign fix` made and the work that remains for the
/// user.
package struct FixSummary {
  /// A fix that was applied and then confirmed by analyzing the modified spec.
  package struct Applied: Sendable {
    /// The change to make in the real system.
    package let change: PresentedFinding.Change
    /// The findings that the fix resolves, each written as `RULE@SUBJECT`.
    package let resolved: [String]
    /// The findings that appear only after the fix is applied.
    package let uncovered: [String]
    /// The spec paths of the changed values that a YAML anchor shares among several places.
    package let shared: [String]

    package init(
      change: PresentedFinding.Change, resolved: [String], uncovered: [String], shared: [String]
    ) {
      (self.change, self.resolved, self.uncovered, self.shared) = (
        change, resolved, uncovered, shared
      )
    }
  }

  /// A finding whose fix was requested but not applied.
  package struct Skipped: Sendable {
    package let finding: Finding
    /// Why the fix was not applied; `nil` if the finding has no automatic fix.
    package let reason: CheckedFix.Failure?

    package init(finding: Finding, reason: CheckedFix.Failure?) {
      (self.finding, self.reason) = (finding, reason)
    }
  }

  private static let listLimit = 10

  private let applied: [Applied]
  private let skipped: [Skipped]
  private let before: Analysis
  private let after: Report
  private let isPreview: Bool
  private let isPartOfAll: (SpecFix) -> Bool

  /// Creates a summary. `isPartOfAll` returns whether `fix --all` would apply a given fix.
  package init(
    applied: [Applied], skipped: [Skipped], before: Analysis, after: Analysis, isPreview: Bool,
    isPartOfAll: @escaping (SpecFix) -> Bool
  ) {
    (self.applied, self.skipped, self.before, self.after) = (
      applied, skipped, before, Report(after)
    )
    (self.isPreview, self.isPartOfAll) = (isPreview, isPartOfAll)
  }

  package var markdown: String {
    var blocks = [headline].compactMap(\.self)
    blocks += list(
      "**\(isPreview ? "Would write" : "Wrote") the standard spelling** of these keys:",
      before.description.spellings.map { "\(MarkdownText.code($0.written)): \(names($0.standard))" }
    )
    for (index, fix) in applied.enumerated() {
      blocks += self.blocks(fix, number: index + 1)
    }
    blocks += list("Not fixed:", skipped.map(line))
    let named = Set(skipped.map(\.finding.fingerprint))
    let others = after.analysis.findings.filter {
      !$0.isAccepted && !named.contains($0.fingerprint)
    }
    .compactMap { after.analysis.proposedFixes(for: $0).first }
    let stated = others.filter { !$0.finding.isPresumed }
    blocks += list(
      "The fixes for these findings are tried only on request. Name a finding, as in `dsdesign fix RULE@SUBJECT`, or pass `--all`:",
      lines(stated.filter(isPartOfAll)))
    blocks += list(
      "The fixes for these findings are tried only if you name the finding:",
      lines(stated.filter { !isPartOfAll($0) }))
    blocks += list(
      "The fixes for these findings declare a protection that the spec does not mention. If the protection exists or you will build it, name the finding, as in `dsdesign fix RULE@SUBJECT`:",
      lines(others.filter(\.finding.isPresumed)))
    let label = applied.isEmpty ? "" : "After the fixes: "
    blocks.append(label + after.counts.markdown)
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private var headline: String? {
    guard !applied.isEmpty else {
      return before.description.spellings.isEmpty ? "**The spec is unchanged.**" : nil
    }
    let remaining = Set(after.analysis.findings.map(\.fingerprint))
    let resolved = before.findings.count { !remaining.contains($0.fingerprint) }
    return
      "**\(isPreview ? "Would fix" : "Fixed") \(Phrasing.count(resolved, "finding")) in the spec.** "
      + "The new spec is true only after you change the system as follows."
  }

  private func blocks(_ fix: Applied, number: Int) -> [String] {
    let text =
      "**\(number).** \(fix.change.advice)" + (fix.change.cost.map { " **Cost.** \($0)" } ?? "")
    let details = [
      ("In the spec", fix.change.edits), ("Shared through a YAML anchor", fix.shared),
      ("Resolves", fix.resolved), ("Now reported", fix.uncovered),
    ].filter { !$0.1.isEmpty }.map { "- \($0.0): \(names($0.1))" }
    return [text] + fix.change.snippets.map(\.markdown)
      + [details.joined(separator: "\n")]
  }

  private func line(_ skipped: Skipped) -> String {
    let finding = skipped.finding
    let advice =
      switch skipped.reason {
      case nil: " " + FindingPresenter(after).present(finding, checksFix: false).fix
      case .notEditable:
        " Edit it by hand: \(names(after.analysis.proposedFixes(for: finding)[0].edits.map(\.text)))."
      case .notChecked: " Run the command again."
      default: ""
      }
    return
      "\(MarkdownText.code(finding.shortName)): \(skipped.reason?.sentence ?? "It has no automatic fix.")\(advice)"
  }

  /// Returns one line per distinct fix. Each line names the first finding with that fix.
  private func lines(_ fixes: [SpecFix]) -> [String] {
    fixes.uniqued(on: \.edits).map {
      "\(MarkdownText.code($0.finding.shortName)): \(MarkdownText.sentence($0.finding.rule.title))"
    }
  }

  private func list(_ title: String, _ lines: [String]) -> [String] {
    guard !lines.isEmpty else { return [] }
    let more = lines.count - Self.listLimit
    let shown = Array(lines.prefix(Self.listLimit)) + (more > 0 ? ["and \(more) more"] : [])
    return [title, shown.map { "- \($0)" }.joined(separator: "\n")]
  }

  private func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: Self.listLimit, style: MarkdownText.code)
  }
}
