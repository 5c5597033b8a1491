import Adviser
import Analysis
import Design
import Diagnostics
import Evidence
import HTMLPages
import JSONDocument
import DataFormats
import MarkdownReports
import Parallel
import ReportBuilder
import ReportModel
import Verification

/// The immutable result of analyzing one spec.
public struct AnalysisResult: Sendable {
  /// Facts, requirements, decisions, estimates and findings.
  package let analysis: Analysis
  /// The properties that the model checker examined, each with its result and search bound.
  package var verification: VerificationReport { analysis.verification }
  /// Problems in the spec that did not prevent the analysis.
  public internal(set) var warnings: [Diagnostic]
  private let lazyReport: Once<Report>
  /// The adviser's tables; `nil` for a spec that is a design, whatever it declares.
  let tables: Once<Result<Tables, DiagnosticError>>?

  /// The result for a design.
  package init(analysis: Analysis, warnings: [Diagnostic] = []) {
    (self.analysis, self.warnings, tables) = (analysis, warnings, nil)
    lazyReport = Once { Report(analysis, hasSpec: analysis.options.scanFilter == nil) }
  }

  /// The result for a user's spec, which gets advice if it has no architecture.
  ///
  /// - Throws: If the adviser's tables are needed, and have an error.
  init(
    analysis: Analysis, tables: Once<Result<Tables, DiagnosticError>>,
    warnings: (Analysis) -> [Diagnostic] = { _ in [] }
  ) throws(DiagnosticError) {
    let hasSpec = analysis.options.scanFilter == nil
    let hasOwnTables = hasSpec && analysis.knowledge.adviserFiles.contains { !$0.isTrusted }
    let proposal =
      Proposal.isNeeded(for: analysis) ? try Proposal(for: analysis, by: tables.value.get()) : nil
    let guidance =
      proposal == nil && hasOwnTables
      ? try Adviser.advise(analysis.facts, by: tables.value.get()) : nil
    let spec = proposal?.spec ?? analysis
    (self.analysis, self.warnings, self.tables) = (spec, warnings(spec), tables)
    lazyReport = Once {
      Report(spec, hasSpec: hasSpec, proposal: proposal, guidance: guidance) {
        try? tables.value.get()
      }
    }
  }

  /// The report, whose fixes, plan and target are computed once and shared by all output formats.
  package var presented: Report { lazyReport.value }

  /// The findings, with the most important first and the accepted risks last.
  public var findings: [Finding] { analysis.findings }

  package var counts: FindingCounts {
    FindingCounts(findings, suppressed: analysis.suppressed.count)
  }

  /// The first sentences of the report, in Markdown.
  public var verdict: String {
    presented.result().verdict.value.headline.value
      .markdown
  }

  /// Returns spec edits that resolve `finding`, one of `findings`, without weakening a guarantee or
  /// introducing a more severe finding. Returns `nil` if the finding needs a manual change.
  ///
  /// - Complexity: Analyzes the edited spec on each call.
  public func fix(for finding: Finding) -> Fix? {
    let checker = FixChecker(analysis)
    let analyses = max(1, analysis.proposedFixes(for: finding).count)
    let checked = checker.checkFixes(of: [finding], minimumAnalyses: analyses)[finding.fingerprint]
    guard let checked, checked.failure == nil else { return nil }
    return checker.applying([checked.fix]).map {
      Fix(summary: checked.fix.text.text, edits: $0.textEdits)
    }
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
    var report = presented
    if [.markdown, .json, .html].contains(format) {
      report.evidence = EvidenceSource(report).evidence(
        options, counterexamplesOf: format == .json ? analysis : nil)
    }
    return try pieces(of: report, format, options: options, triage: triage)
  }

  /// Renders `report`, which must already contain the simulation evidence
  /// that `format` shows.
  func pieces(of report: Report, _ format: ReportFormat, options: ReportOptions, triage: Triage)
    throws -> any Sequence<String>
  {
    switch format {
    case .json:
      let baseline = options.baselineName.map { BaselineJSON(fileName: $0, triage).value(findings) }
      return jsonReport(report, baseline: baseline).pieces()
    case .markdown:
      let result = report.result(options.detail == .full ? .full : .short)
      let markdown = MarkdownReport(result, diagramStyle: options.diagramStyle)
      return [try markdown.render(BuiltIn.analysisTemplate)]
    case .html:
      let result = report.result(options.detail == .full ? .full : .folded)
      return [try HTMLReport(result, files: BuiltIn.page).analysis(BuiltIn.analysisTemplate)]
    default: return [format.findingList(of: report.result(triage: triage), options)]
    }
  }

  /// The JSON report without evidence, as a tree.
  package var json: JSONValue { jsonReport(presented).value }

  package func jsonReport(_ report: Report, baseline: JSONValue? = nil, withFixes: Bool = true)
    -> JSONReport
  {
    JSONReport(report.result(), baseline: baseline, withFixes: withFixes)
  }

  /// Returns the result as if it had been read from a saved JSON report. Designs are compared in
  /// this form, because either one can come from such a report.
  package func recorded() throws(DiagnosticError) -> RecordedReport {
    let json = jsonReport(presented, withFixes: false).value
    let (report, problems) = RecordedReport.read(json, analysis.facts.file.name)
    guard let report else { throw DiagnosticError(problems) }
    return report
  }
}
