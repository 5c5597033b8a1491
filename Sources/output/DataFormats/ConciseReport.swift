import Diagnostics
import ReportModel

/// Renders each open finding as `file:line:column: severity rule message`, a format that editors
/// and problem matchers can parse.
package struct ConciseReport {
  private let result: ReportResult
  private let gaps: [CoverageGap]

  package init(_ result: ReportResult, gaps: [CoverageGap] = []) {
    (self.result, self.gaps) = (result, gaps)
  }

  package func text() -> String {
    let notes = gaps.map {
      Text.escapedForTerminal("\($0.file):\($0.line):1: note \(CoverageGap.id) \($0.message)")
        + "\n"
    }
    return result.openFindings.map { finding in
      let start = finding.location.start
      let line =
        "\(finding.location.file.name):\(start.line):\(start.column): "
        + "\(finding.rule.severity.rawValue) \(finding.rule.id) \(finding.message)"
      return Text.escapedForTerminal(line) + "\n"
    }.joined() + notes.joined()
  }
}
