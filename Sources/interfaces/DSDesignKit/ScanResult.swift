import Analysis
import DataFormats
import Deployments
import HTMLPages
import JSONDocument
import MarkdownReports
import ReportBuilder
import SystemIO

/// The findings for a set of deployment files, and a summary of the files that were read.
package struct ScanResult: Sendable {
  package let result: AnalysisResult
  let model: DeploymentModel

  package var summary: ScanSummary { model.summary }

  /// The files and resources that the scan did not check, but that might define a production store.
  package var gaps: [CoverageGap] {
    summary.gaps.map { CoverageGap(file: $0.path, line: $0.line, item: $0.item, reason: $0.reason) }
  }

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
    let report = result.presented
    switch format {
    case .markdown:
      return [ScanReport(report.scan(of: model, isFull: options.detail == .full), model).markdown]
    case .html:
      let scan = report.scan(of: model, isFull: true)
      let markdown = ScanReport(scan, model, hasAnchors: true).markdown
      return [try HTMLReport(scan.result, files: BuiltIn.page).page(markdown: markdown)]
    case .json:
      let baseline = options.baselineName.map { BaselineJSON(fileName: $0, triage).value(findings) }
      return JSONReport(report.result(), baseline: baseline).pieces(scan: json)
    default:
      var options = options
      for gap in summary.gaps
      where !options.repositoryPaths.isEmpty && options.repositoryPaths[gap.path] == nil {
        options.repositoryPaths[gap.path] = Repository.path(of: gap.path)
      }
      return [format.findingList(of: report.result(triage: triage), options, gaps: gaps)]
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
    object["complete"] = .bool(summary.isComplete)
    object["read"] = .array(summary.read.map { item("format", $0.format, "files", $0.paths) })
    object["skipped"] = .array(summary.skipped.map { item("reason", $0.reason, "items", $0.paths) })
    object["not_checked"] = .array(
      ScanSummary.grouped(summary.gaps).map { item("reason", $0.reason, "items", $0.paths) })
    let stores = Dictionary(grouping: result.analysis.description.stores.entries.map(\.name)) {
      model.environment(of: "stores.\($0)")
    }
    object["environments"] = .array(
      stores.sorted { $0.key < $1.key }.map {
        item("environment", $0.key.rawValue, "stores", $0.value)
      })
    object["unresolved"] = .array(
      summary.unresolved.map { item("store", $0.name, "keys", $0.keys) })
    return .object(object)
  }
}
