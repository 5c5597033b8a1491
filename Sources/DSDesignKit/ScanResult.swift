import Analysis
import Deployments
import HTMLPages
import JSONDocument
import Reporting

/// The findings for a set of deployment files, and a summary of the files that were read.
package struct ScanResult: Sendable {
  package let result: AnalysisResult
  package let summary: ScanSummary

  package var findings: [Finding] { result.findings }

  /// The report as `dsdesign scan` prints it.
  package func report(_ format: ReportFormat = .markdown, options: ReportOptions = .init()) throws
    -> String
  {
    try reportPieces(format, options: options, triage: Triage(findings)).joined()
  }

  package func reportPieces(_ format: ReportFormat, options: ReportOptions, triage: Triage) throws
    -> any Sequence<String>
  {
    let report = Report(result.analysis, hasSpec: false)
    switch format {
    case .markdown: return [ScanReport(report, summary, isFull: options.detail == .full).markdown]
    case .html:
      let markdown = ScanReport(report, summary, isFull: true, hasAnchors: true).markdown
      return [try HTMLReport(report, files: BuiltIn.page).page(markdown: markdown)]
    case .json:
      let comparison = options.baselineName.map { BaselineJSON(fileName: $0, triage) }
      return JSONReport(report, comparison: comparison).pieces(scan: json)
    default: return try result.reportPieces(format, options: options, triage: triage)
    }
  }

  private var json: JSONValue {
    func item(_ label: String, _ text: String, _ key: String, _ values: [String]) -> JSONValue {
      var object: JSONObject = [:]
      object[label] = .string(text)
      object[key] = .array(values.map { .string($0) })
      return .object(object)
    }
    var object: JSONObject = [:]
    object["read"] = .array(summary.read.map { item("format", $0.format, "files", $0.paths) })
    object["skipped"] = .array(summary.skipped.map { item("reason", $0.reason, "items", $0.paths) })
    object["unresolved"] = .array(
      summary.unresolved.map { item("store", $0.name, "keys", $0.keys) })
    return .object(object)
  }
}
