import Analysis
import Knowledge
import Markup
import Reporting

/// A Markdown summary of the changes that `dsdesign fix` made and the work that remains for the
/// user.
package struct FixSummary {
  private static let listLimit = 10

  private let result: FixResult
  private let isPreview: Bool
  private let presenter: FindingPresenter

  /// - Parameter isPreview: Whether the files are left unchanged.
  package init(_ result: FixResult, isPreview: Bool) {
    self.result = result
    self.isPreview = isPreview
    presenter = FindingPresenter(Report(result.after.analysis))
  }

  package var markdown: String {
    var blocks = [headline]
    for (index, fix) in result.applied.enumerated() {
      blocks += self.blocks(fix, number: index + 1)
    }
    blocks += list("Not fixed:", result.skipped.map(line))
    let skipped = Set(result.skipped.map(\.finding.fingerprint))
    let others = result.after.findings.filter {
      $0.offersFix && !$0.isAccepted && !skipped.contains($0.fingerprint)
    }
    blocks += list(
      "These fixes apply only on request. Name a finding, as in `dsdesign fix RULE@SUBJECT`, or pass `--all`:",
      lines(others.filter { !$0.isPresumed }))
    blocks += list(
      "These fixes declare a protection that the spec does not mention. If the protection exists or you will build it, name the finding, as in `dsdesign fix RULE@SUBJECT`:",
      lines(others.filter(\.isPresumed)))
    let label = result.applied.isEmpty ? "" : "After the fixes: "
    blocks.append(label + result.after.counts.markdown)
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private var headline: String {
    guard !result.applied.isEmpty else { return "**The spec is unchanged.**" }
    let remaining = Set(result.after.findings.map(\.fingerprint))
    let resolved = result.before.findings.count { !remaining.contains($0.fingerprint) }
    return
      "**\(isPreview ? "Would fix" : "Fixed") \(Phrasing.count(resolved, "finding")) in the spec.** "
      + "The new spec is true only after you change the system as follows."
  }

  private func blocks(_ fix: FixResult.Applied, number: Int) -> [String] {
    var text = "**\(number).** " + fix.changes.map(\.advice).joined(separator: " ")
    let costs = fix.changes.compactMap(\.cost)
    if !costs.isEmpty { text += " **Cost.** " + costs.joined(separator: " ") }
    let details = [
      ("In the spec", fix.changes.flatMap(\.edits)), ("Shared through a YAML anchor", fix.shared),
      ("Resolves", fix.resolved), ("Now reported", fix.uncovered),
    ].filter { !$0.1.isEmpty }.map { "- \($0.0): \(names($0.1))" }
    return [text] + fix.changes.flatMap(\.snippets).map(\.markdown)
      + [details.joined(separator: "\n")]
  }

  private func line(_ skipped: FixResult.Skipped) -> String {
    let advice = presenter.present(skipped.finding).fix
    let reason =
      switch skipped.reason {
      case .noFix: "It has no automatic fix. \(advice)"
      case .notEditable: "The value comes from a YAML alias or cannot be edited in place. \(advice)"
      case .remains: "It would still be reported after the edit."
      case .adds(let other): "The edit would add \(MarkdownText.code(other))."
      case .limit: "It was not tried in this run. Run the command again."
      }
    return "\(MarkdownText.code(skipped.finding.shortName)): \(reason)"
  }

  /// Returns one line for each distinct fix, labeled with the first finding that has that fix.
  private func lines(_ findings: [Finding]) -> [String] {
    var seen: Set<String> = []
    return findings.compactMap { finding in
      let fix = presenter.present(finding).fix
      return seen.insert(fix).inserted ? "\(MarkdownText.code(finding.shortName)): \(fix)" : nil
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
