import Analysis
import Deployments
import Knowledge
import Markup
import Reporting

/// The Markdown report of a scan, which lists the findings and then describes the scan's coverage.
struct ScanReport {
  private let report: Report
  private let summary: ScanSummary
  private let isFull: Bool
  /// Whether headings include the marks that the HTML page uses to turn findings into cards.
  private let hasAnchors: Bool

  init(_ report: Report, _ summary: ScanSummary, isFull: Bool, hasAnchors: Bool = false) {
    self.report = report
    self.summary = summary
    self.isFull = isFull
    self.hasAnchors = hasAnchors
  }

  var markdown: String {
    let name = MarkdownText.inline(report.analysis.description.system.value.name.value)
    let all = FindingPresenter(report).all(limit: .max)
    let detailed = all.filter { isFull || $0.severity >= .medium }
    let brief = all.filter { !isFull && $0.severity < .medium }
    var blocks = ["# Scan of \(name)", verdict]
    if !detailed.isEmpty { blocks.append("## Findings") }
    for (index, finding) in detailed.enumerated() {
      blocks += [
        "### \(index + 1). \(finding.title)\(hasAnchors ? PageAnchor.finding(index).mark : "")",
        finding.markdown(),
      ]
      if finding.places.count > 4 {
        blocks.append("Also affected: \(places(finding.places.dropFirst(3))).")
      }
    }
    if !brief.isEmpty {
      let lines = brief.map {
        "- \($0.title) (\(MarkdownText.code($0.rules[0]))): \(places($0.places[...]))"
      }
      blocks += ["## Low Severity", lines.joined(separator: "\n")]
    }
    blocks += ["## Coverage", coverage.map { "- \($0)" }.joined(separator: "\n"), nextStep]
    return blocks.joined(separator: "\n\n") + "\n"
  }

  private var stores: [String] { report.analysis.description.stores.entries.map(\.name) }

  private var verdict: String {
    let services = report.analysis.description.services.entries.count
    let checked = "\(counted(stores.count, "store")) and \(counted(services, "service"))"
    let skipped = summary.skipped.reduce(0) { $0 + $1.paths.count }
    let gap = skipped == 0 ? "" : " Skipped \(counted(skipped, "item")); see Coverage."
    guard report.verdict != .nothingFound else {
      return
        "**No problem found** in \(checked).\(gap) A scan sees only the deployment, not what the code does."
    }
    return "**Checked \(checked).** \(report.counts.markdown)\(gap)"
  }

  private var coverage: [String] {
    var lines = [
      "Read "
        + summary.read.map { counted($0.paths.count, "\($0.format) file") }.joined(separator: ", ")
        + "."
    ]
    if !stores.isEmpty {
      let described = report.analysis.facts.all(.store).map { store in
        let facts = ["product", "role"].compactMap { store.record[$0] }.filter(\.isKnown).map(
          ValueText.plain)
        return
          "\(MarkdownText.code(store.name)) (\(MarkdownText.inline(facts.joined(separator: ", "))))"
      }
      lines.append("Stores, with their inferred roles: \(list(described)).")
    }
    lines += summary.skipped.map {
      "Skipped \(list($0.paths.map(MarkdownText.code))): \(MarkdownText.inline($0.reason))."
    }
    if !summary.unresolved.isEmpty {
      let stores = summary.unresolved.map {
        "\(MarkdownText.code($0.name)) (\(MarkdownText.inline($0.keys.joined(separator: ", "))))"
      }
      lines.append("Not checked, because their values are not known: \(list(stores)).")
    }
    return lines
  }

  private var nextStep: String {
    "To check operations such as retries and transactions too, run `dsdesign init --from PATH -o system.yaml`."
      + (isFull ? "" : " For every detail, use `--detail full`.")
  }

  private func places(_ places: ArraySlice<PresentedFinding.Place>) -> String {
    list(places.map { "\(MarkdownText.code($0.subject)) (\(MarkdownText.code($0.position)))" })
  }

  private func list(_ items: [String]) -> String {
    let shown = isFull ? items.count : 6
    return items.prefix(shown).joined(separator: ", ")
      + (items.count > shown ? " and \(items.count - shown) more" : "")
  }

  private func counted(_ count: Int, _ noun: String) -> String {
    "\(count) \(noun)\(count == 1 ? "" : "s")"
  }
}
