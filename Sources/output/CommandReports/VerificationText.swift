import Analysis
import Diagnostics
import MarkdownReports
import Markup
import ReportBuilder
import SystemGraph
import SystemModel
import Verification

/// The text output of `verify`: each violation with its trace and fix, then every check.
package struct VerificationText {
  private let report: VerificationReport
  private let causes: [VerificationReport.Cause]
  private let width: Int

  /// The maximum number of root causes of violations that are shown with a trace. The remaining
  /// violations appear only in the table of checks.
  private static let traceLimit = 50

  package init(_ report: VerificationReport, causes: [VerificationReport.Cause], width: Int = 100) {
    self.report = report
    self.causes = causes
    self.width = width
  }

  /// The complete output. It contains names from the spec verbatim, so it must be escaped before it
  /// is written to a terminal.
  package var text: String {
    var blocks = causes.prefix(Self.traceLimit).map(block)
    if !report.checks.isEmpty { blocks.append(table) }
    let gaps = report.gaps.flatMap { wrapped($0, first: "  - ") }
    if !gaps.isEmpty { blocks.append(["Not checked:"] + gaps) }
    let undecided = report.checks.filter { $0.result == .undecided }.groups(by: \.limitText).flatMap
    {
      wrapped("\(Phrasing.count($0.count, "check")): \($0[0].limitText ?? "")", first: "  - ")
    }
    if !undecided.isEmpty { blocks.append(["Undecided:"] + undecided) }
    let totals = report.checks.isEmpty ? "Nothing to check" : Coverage(report).totals
    blocks.append(
      wrapped(
        "\(totals). \(Claims.limits) Failover, network partitions and load are outside it.",
        first: ""))
    return blocks.map { $0.joined(separator: "\n") + "\n" }.joined(separator: "\n")
  }

  private func block(_ cause: VerificationReport.Cause) -> [String] {
    let violation = cause.violations[0]
    let explanation = report.explain(violation)
    let faults = violation.faults == 0 ? "no faults" : Phrasing.count(violation.faults, "fault")
    var lines = [
      "\(violation.title): \(cause.checks[0]) "
        + "(\(Self.label(of: violation.basis)), \(faults))"
    ]
    lines += wrapped(explanation.message) + [""]
    lines += SequenceDiagram(explanation.trace).text.map { "    " + $0 } + [""]
    lines += wrapped(explanation.trace.summary) + explanation.assumptions.flatMap { wrapped($0) }
    if !explanation.settledBy.isEmpty {
      lines +=
        ["  If the safeguard exists, declare it:"] + explanation.settledBy.map { "    \($0.text)" }
    }
    let others = cause.checks.dropFirst()
    if !others.isEmpty { lines += wrapped("Same cause: \(others.joined(separator: ", ")).") }
    guard let fix = cause.fix else {
      let advice = cause.advice.map { "Possible fix, which depends on a third party: \($0)" }
      return lines + wrapped(advice ?? "No fix was found that passes the checks.")
    }
    return lines + wrapped("Verified fix: \(fix.summary)") + fix.edits.map { "    \($0.text)" }
  }

  private var table: [String] {
    let rows =
      [["property", "subject", "result", "states", "bound"]]
      + report.checks.map { check in
        [
          check.property.rawValue, check.subject,
          check.result.rawValue + (check.violation.map { " (\(Self.label(of: $0.basis)))" } ?? ""),
          ValueText.grouped(Int64(check.states)), check.bound.text,
        ]
      }
    let widths = (0..<4).map { column in rows.map { Text.width($0[column]) }.max() ?? 0 }
    return rows.map { row in
      let cells = zip(row, widths).enumerated().map { column, cell in
        let padding = String(repeating: " ", count: cell.1 - Text.width(cell.0))
        return column == 3 ? padding + cell.0 : cell.0 + padding
      }
      return (cells + [row[4]]).joined(separator: "  ")
    }
  }

  private func wrapped(_ text: String, first: String = "  ") -> [String] {
    text.split(separator: " ").wrapped(
      to: width, first: first, rest: String(repeating: " ", count: first.count), measure: Text.width
    )
  }

  private static func label(of basis: PropertyViolation.Basis) -> String {
    basis == .presumed ? "to verify" : "stated"
  }
}
