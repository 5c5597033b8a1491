import ArgumentParser
import DSDesignKit
import Evidence
import JSONDocument
import ReportBuilder
import SystemIO

struct Analyze: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "analyze",
    abstract: "Analyzes a spec and prints the report.")

  @Argument(
    help:
      "The files or the directory of one spec; '-' reads standard input. Defaults to system.yaml or system.yml.",
    completion: .specs)
  var files: [String] = []

  @OptionGroup var report: ReportArguments

  @Option(
    help: ArgumentHelp(
      "Recompute the figures in an earlier JSON report and show which still hold.",
      valueName: "report"))
  var verify: String?

  func run() throws {
    let run = try report.start(inputs: files)
    let result = try run.session.analyze(
      SpecFiles.read(files, configuration: run.configuration), options: run.analysisOptions,
      withChecklist: false)
    guard let verify else { try run.finish(run.configuration.addingUnusedIgnores(to: result)) }
    Terminal.report(result.warnings)
    let (value, diagnostics) = JSONReader.read(try Files.read(verify))
    guard let value else { throw DiagnosticError(diagnostics) }
    let recheck = EvidenceSource(result.presented).recheck(value)
    Terminal.printText(Terminal.sanitized(recheck.text))
    Terminal.exit(recheck.holds ? 0 : 1)
  }
}
