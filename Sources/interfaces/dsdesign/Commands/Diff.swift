import Analysis
import ArgumentParser
import Diagnostics
import JSONDocument
import ReportBuilder
import SystemModel
import ReportDiff
import SystemIO
import DSDesignKit

struct Diff: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diff",
    abstract: "Compares two designs: guarantees, findings, numbers and cost.",
    discussion: """
      Each design is a spec (a file or a directory) or a JSON report from 'analyze'. A spec that has \
      only requirements stands for its target. Two specs are also shown side by side, with their \
      differences in requirements, failures, load, operating work and price, and with the better \
      one or the trade-off. That comparison does not change the exit code. The Markdown \
      output is intended for a pull request comment. A guarantee is weaker if the new design is \
      lower in the partial order of consistency models, tolerates fewer failures, or has a new \
      finding for loss of acknowledged writes or split brain. Exit codes: 0 no guarantee got \
      weaker · 1 a guarantee got weaker · 2 could not run.
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument { case markdown, json }

  @Argument(help: "The old design; '-' reads standard input.", completion: .designs)
  var old: String

  @Argument(help: "The new design.", completion: .designs)
  var new: String

  @Option(
    help: "Output format. Defaults to json if the output file ends in .json, or to markdown.")
  var format: Format?

  @Option(
    help:
      "Level of detail in the Markdown output: short (the main changes) or full (adds every change in a collapsed section)."
  )
  var detail: ReportOptions.Detail = .short

  @Option(
    name: .shortAndLong, help: ArgumentHelp("Write the output to a file.", valueName: "file"),
    completion: .file())
  var output: String?

  @OptionGroup var dateOption: TodayOption<RiskExpiryDate>

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    if old == "-", new == "-" {
      throw DiagnosticError("only one design can be read from standard input", file: "diff")
    }
    if format == nil {
      try EditableFiles.checkExtension(
        of: output, refusing: ["html", "htm"], use: "a name that ends in .md or .json")
    }
    let configuration = try ProjectConfiguration.nearest(to: new)
    let (diff, warnings) = try common.session(configuration).diff(
      from: read(old), to: read(new), today: ReportDate.date(dateOption.today),
      rules: configuration.rules)
    Terminal.report(warnings)
    let implied = output.flatMap { ReportFormat(fileName: $0) }
    let format: Format = self.format ?? (implied == .json ? .json : .markdown)
    let text =
      format == .json ? DiffJSON(diff).text() : DiffMarkdown(diff).text(withTables: detail == .full)
    if let output, format == .markdown {
      try EditableFiles.write(text, to: output)
    } else if let output {
      try EditableFiles.writeGenerated([text], to: output)
    } else if format == .json {
      Terminal.print(text)
    } else {
      Terminal.printMarkdown(text)
    }
    if diff.isWeaker { throw ExitCode(1) }
  }

  private func read(_ path: String) throws(DiagnosticError) -> SourceFile {
    guard Files.isFolder(path) else {
      return try Files.read(path, kind: path.hasSuffix(".json") ? .report : .spec)
    }
    let files = try SpecFiles.read([path])
    return files.count == 1 ? files[0] : SourceFile(joining: files)
  }
}
