import Reporting
import Verification
import CIFormats
import HTMLPages
import Diagnostics
import Analysis
import JSONDocument
import Evidence
import Parallel

/// The immutable result of analyzing one spec.
public struct AnalysisResult: Sendable {
  /// Facts, requirements, decisions, estimates and findings.
  public let analysis: Analysis
  /// All of the model checker's checks, each with its result and search bound.
  package let verification: VerificationReport
  /// Problems in the spec that did not prevent the analysis.
  public let warnings: [Diagnostic]

  /// The findings, with the most important first and the accepted risks last.
  public var findings: [Finding] { analysis.findings }

  package var counts: FindingCounts {
    FindingCounts(findings, suppressed: analysis.suppressed.count)
  }

  /// The first sentences of the report, in Markdown.
  public var verdict: String {
    FindingSummary.verdict(of: Report(analysis, verification: verification))
  }

  /// The report as `dsdesign analyze` prints it.
  public func report(_ format: ReportFormat = .markdown, options: ReportOptions = .init()) throws
    -> String
  {
    try reportPieces(format, options: options, triage: Triage(findings)).joined()
  }

  /// Returns the report as a sequence of chunks, so that a large report does not have to be copied
  /// into a single string.
  package func reportPieces(
    _ format: ReportFormat, options: ReportOptions, triage: Triage
  ) throws -> any Sequence<String> {
    let report = Report(
      analysis, evidence: evidence(for: format, options), verification: verification,
      diagramStyle: options.diagramStyle, hasSpec: analysis.options.screen == nil)
    let paths = RepositoryPaths(options.repositoryPaths)
    switch format {
    case .json:
      let comparison = options.baselineName.map { BaselineJSON(fileName: $0, triage) }
      return JSONReport(report, comparison: comparison).pieces()
    case .markdown where options.detail == .short:
      return [try MarkdownReport(report).renderShort(BuiltIn.shortTemplate)]
    case .markdown: return [try MarkdownReport(report).render(BuiltIn.analysisTemplate)]
    case .html:
      return [try HTMLReport(report, files: BuiltIn.page).analysis(BuiltIn.analysisTemplate)]
    case .sarif:
      let log = SARIFReport(
        report, triage: triage, version: Session.version, paths: paths,
        isOpenOnly: options.isOpenOnly)
      return [log.text()]
    case .github: return [GitHubAnnotations(report, triage: triage, paths: paths).text()]
    case .concise: return [ConciseReport(report, triage: triage).text()]
    case .gitlab: return [CodeQualityReport(report, paths: paths).text()]
    case .junit:
      let suite = JUnitReport(
        report, triage: triage, threshold: options.failureThreshold,
        countsPresumed: options.countsPresumed, paths: paths)
      return [suite.text()]
    }
  }

  /// The JSON report without evidence, as a tree.
  package var json: JSONValue { JSONReport(Report(analysis, verification: verification)).value }

  /// Returns the result as a recorded report. Designs are compared in this form, because either
  /// design may be a saved JSON report.
  package func recorded() throws(DiagnosticError) -> RecordedReport {
    let (report, problems) = RecordedReport.read(json, analysis.facts.file.name)
    guard let report else { throw DiagnosticError(problems) }
    return report
  }

  private func evidence(for format: ReportFormat, _ options: ReportOptions) -> EvidenceReport {
    guard [.markdown, .json, .html].contains(format) else { return EvidenceReport() }
    let seconds = options.evidenceBudget?.inSeconds
    switch options.evidence {
    case .none: return EvidenceReport()
    // The short report shows only the top findings and changes, so simulate only those.
    case .quick where format == .markdown && options.detail == .short:
      return EvidencePlanner(analysis, depth: .quick, seconds: seconds)
        .summary(2 * FindingSummary.limit)
    case .quick: return EvidencePlanner(analysis, depth: .quick, seconds: seconds).report()
    case .full: return EvidencePlanner(analysis, depth: .full, seconds: seconds ?? 600).report()
    }
  }
}
