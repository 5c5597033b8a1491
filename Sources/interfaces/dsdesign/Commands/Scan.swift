import ArgumentParser
import DSDesignKit
import Deployments
import Diagnostics
import SystemIO

struct Scan: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "scan", abstract: "Finds design risks in deployment files.",
    discussion:
      "Reads Kubernetes, Helm values, Compose, Terraform, CloudFormation, SAM and serverless.yml files, and lists what it could not check. It needs no spec, and runs no program unless you pass --render."
  )

  @Argument(
    help: ArgumentHelp(
      "Directories and files; '-' reads standard input. Defaults to the current directory.",
      valueName: "path"),
    completion: .file())
  var paths: [String] = []

  @OptionGroup var variables: VariableOptions

  @Option(
    help: ArgumentHelp(
      "Leave out the files and directories that match a glob pattern (can be repeated).",
      valueName: "pattern"), completion: .file())
  var exclude: [String] = []

  @Flag(help: "Exit with 1 if something that may hold a store was not checked.")
  var strict = false

  @Flag(help: "Render the templates of local charts with the installed 'helm template'.")
  var render = false

  @OptionGroup var report: ReportArguments

  func run() throws {
    let paths = paths.isEmpty ? ["."] : paths
    let run = try report.start(inputs: paths)
    // Register a YAML output path as an input, so that it cannot be overwritten. No report format
    // is YAML, so such a file must be a spec or a manifest.
    if let output = run.output, output.hasSuffix(".yaml") || output.hasSuffix(".yml") {
      InputFiles.register(path: output)
    }
    let model = try run.session.model(
      of: paths, variables: try variables.parsed(),
      excluding: run.configuration.exclude + exclude.map { Exclusion($0) },
      options: ScanOptions(render: render ? try ScanRenderer.helm() : nil))
    let scan = try run.session.scan(model, options: run.analysisOptions)
    try run.finish(scan.result, gaps: scan.gaps, isStrict: strict) {
      try scan.reportPieces($0, options: $1, triage: $2)
    }
  }
}

/// Values for the variables in deployment files.
struct VariableOptions: ParsableArguments {
  @Option(
    name: .customLong("var"),
    help: ArgumentHelp(
      "Set a Terraform, Compose or template variable (can be repeated).", valueName: "name=value"))
  var values: [String] = []

  @Option(
    name: .customLong("var-file"),
    help: ArgumentHelp(
      "Read variables from a .tfvars or .env file (can be repeated).", valueName: "file"),
    completion: .file())
  var files: [String] = []

  func parsed() throws(DiagnosticError) -> Variables {
    var variables = Variables(files: files.map { FileTree.resolve($0, in: "") })
    for text in values {
      // The message does not quote the argument, which may be a secret.
      guard let equals = text.firstIndex(of: "="), equals > text.startIndex else {
        throw DiagnosticError(
          "expected a name and a value", file: "--var", help: "write --var NAME=VALUE")
      }
      variables.values[String(text[..<equals])] = String(text[equals...].dropFirst())
    }
    return variables
  }
}
