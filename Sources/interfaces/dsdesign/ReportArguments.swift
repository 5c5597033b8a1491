import ArgumentParser
import DataFormats
import DSDesignKit
import ReportBuilder
import SystemIO

/// The options shared by commands that report findings. They control the format, the output, the
/// rules to apply, and the findings that fail a run.
struct ReportArguments: ParsableArguments {
  @Option(
    help:
      "Output format. Defaults to the format of the output file's extension, or to markdown.")
  var format: ReportFormat?

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the report to a file.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(help: "Level of detail in the Markdown report. Defaults to short.")
  var detail: ReportOptions.Detail?

  @OptionGroup var rules: RuleOptions

  @OptionGroup var gate: Gate

  @Option(help: "How many simulations to run as evidence. Defaults to quick.")
  var evidence: ReportOptions.Evidence?

  @Option(
    help: ArgumentHelp(
      "Simulation budget for '--evidence full', as run time on one typical core, such as 30s or 5m.",
      valueName: "duration"))
  var budget: String?

  @OptionGroup var timings: TimingsOption

  @Option(help: "Random seed. Defaults to 1.")
  var seed: UInt64?

  @OptionGroup var dateOption: TodayOption<RiskExpiryDate>

  @OptionGroup var common: CommonOptions

  /// Validates the options and fills in omitted ones from the configuration file.
  ///
  /// - Parameter inputs: The files and folders on the command line.
  func start(inputs: [String]) throws(DiagnosticError) -> ReportRun {
    common.apply()
    var configuration = try rules.configuration(for: inputs)
    // Ignore the configured baseline if this run is about to overwrite it.
    if let output, let baseline = configuration.baseline, Files.isSame(output, baseline) {
      configuration.baseline = nil
    }
    let gate = gate.completed(by: configuration)
    try gate.validate(inputs: inputs)
    if self.format == nil {
      try EditableFiles.checkExtension(of: output, use: EditableFiles.printable)
    }
    if let output { try Files.checkWritable(output) }

    var analysis = AnalysisOptions(
      today: try ReportDate.date(dateOption.today), seed: seed ?? configuration.seed ?? 1)
    analysis.rules = configuration.rules
    var report = ReportOptions(
      detail: detail ?? configuration.detail ?? .short,
      evidence: evidence ?? configuration.evidence ?? .quick)
    report.evidenceBudget = try evidenceBudget()
    report.timings = try timings.read()
    report.failureThreshold = gate.threshold
    report.countsPresumed = gate.countPresumed
    report.isOpenOnly = gate.openOnly
    report.baselineName = gate.baseline
    if output == nil, Terminal.isTTY(1) { report.diagramStyle = .text }
    let implied = output.flatMap { ReportFormat(fileName: $0) }
    let format = self.format ?? implied ?? configuration.format ?? .markdown
    analysis.withAdvice = format != .concise
    return ReportRun(
      session: try common.session(configuration), configuration: configuration,
      analysisOptions: analysis, reportOptions: report,
      format: format, output: output, gate: gate)
  }

  private func evidenceBudget() throws(DiagnosticError) -> Duration? {
    guard let budget else { return nil }
    guard let duration = Duration(written: budget) else {
      throw DiagnosticError(
        "'--budget \(budget)' is not a duration", help: "use a value such as 30s or 5m")
    }
    return duration
  }
}

/// One run of a command that reports findings.
struct ReportRun {
  let session: Session
  let configuration: ProjectConfiguration
  let analysisOptions: AnalysisOptions
  var reportOptions: ReportOptions
  let format: ReportFormat
  let output: String?
  let gate: Gate

  /// Prints the warnings and writes the report. Exits with code 1 if the findings fail the run, and
  /// with code 0 otherwise.
  ///
  /// - Parameter render: A custom renderer to use instead of the result's own.
  /// - Parameter gaps: What a scan did not check. With `isStrict`, a gap fails the run.
  func finish(
    _ result: AnalysisResult, gaps: [CoverageGap] = [], isStrict: Bool = false,
    render: ((ReportFormat, ReportOptions, Triage) throws -> any Sequence<String>)? = nil
  ) throws -> Never {
    Terminal.report(result.warnings)
    let analysis = result.analysis
    let triage = try gate.triage(analysis)
    var options = reportOptions
    for file in analysis.facts.file.files {
      options.repositoryPaths[file.name] = Repository.path(of: file.name)
    }
    let pieces =
      try render?(format, options, triage)
      ?? result.reportPieces(format, options: options, triage: triage)
    if let output, format == .markdown {
      try EditableFiles.write(pieces.joined(), to: output)
    } else if let output {
      try EditableFiles.writeGenerated(pieces, to: output)
    } else if format == .markdown {
      Terminal.printMarkdown(pieces.joined())
    } else {
      pieces.forEach(Terminal.print)
    }
    if format != .github, format != .concise || output != nil {
      gate.reportNewFindings(analysis, triage)
      gate.reportFailure(analysis, triage)
    }
    // These formats cannot include the totals, so print them to standard error.
    if format == .concise || format == .gitlab {
      Terminal.printError(
        gaps.preface + result.counts.sentence(with: triage.isCompared ? triage.statuses : nil)
          + "\n")
    }
    // Exit without deallocating the result, because deallocation would take a tenth of the run time
    // of a large analysis.
    let isFailed = gate.isFailed(analysis, triage, hasGaps: isStrict && !gaps.isEmpty)
    withExtendedLifetime(result) { Terminal.exit(isFailed ? 1 : 0) }
  }
}

extension ReportFormat: ExpressibleByArgument {}
extension ReportOptions.Detail: ExpressibleByArgument {}
extension ReportOptions.Evidence: ExpressibleByArgument {}
