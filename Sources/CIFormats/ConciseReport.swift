import Analysis
import Diagnostics
import Reporting

/// Renders each open finding as `file:line:column: severity rule message`, a format that editors
/// and problem matchers can parse.
package struct ConciseReport {
  private let analysis: Analysis
  private let triage: Triage
  private let words: FindingFormatter

  package init(_ report: Report, triage: Triage) {
    analysis = report.analysis
    self.triage = triage
    words = FindingFormatter(report)
  }

  package func text() -> String {
    triage.open.map { index in
      let finding = analysis.findings[index]
      let start = finding.location.start
      let line =
        "\(finding.location.file.name):\(start.line):\(start.column): "
        + "\(finding.rule.severity.rawValue) \(finding.rule.id) \(words.message(finding))"
      return Text.escapedForTerminal(line) + "\n"
    }.joined()
  }
}
