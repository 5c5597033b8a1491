import Analysis
import ArgumentParser
import Diagnostics
import Knowledge
import SystemModel
import SystemIO
import DSDesignKit
import TextFormatting

struct Validate: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "validate",
    abstract: "Validates specs and reports every problem in them.")

  @Argument(
    help:
      "The specs, each a file or a directory; '-' reads standard input. Defaults to the configured spec, or else system.yaml.",
    completion: .specs)
  var files: [String] = []

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    var problems: [Diagnostic] = []
    var verdicts = ""
    for path in files.isEmpty ? [nil] : files.map(Optional.some) {
      do throws(DiagnosticError) {
        let (found, verdict) = try check(path)
        problems += found
        verdicts += verdict.map { Text.escapedForTerminal($0) + "\n" } ?? ""
      } catch {
        problems += error.diagnostics
      }
    }
    Terminal.report(problems)
    Terminal.printText(verdicts)
    if problems.contains(where: { $0.severity == .error }) { throw ExitCode(2) }
  }

  /// Returns all diagnostics in source order and, if there are no errors, a one-line summary.
  private func check(_ path: String?) throws(DiagnosticError) -> ([Diagnostic], String?) {
    let (sources, configuration) = try common.spec(path)
    let session = try common.session(configuration)
    let validation = try session.validate(sources)
    guard let description = validation.spec else {
      guard sources.count == 1, path != "-",
        let folder = SpecFiles.splitSpec(containing: sources[0].name)
      else { return (validation.diagnostics, nil) }
      let cause = Diagnostic(
        .error, "this file is only part of a spec, but each argument is validated separately",
        at: nil, fileName: sources[0].name,
        help:
          "run 'dsdesign validate \(Shell.quoted(folder))' to validate the files of that directory together"
      )
      // If the complete spec is valid, all errors in this file are caused by the absence of the
      // other files.
      let whole: Validation? = try? session.validate(SpecFiles.read([folder]))
      let others: [Diagnostic] = whole?.spec == nil ? validation.diagnostics : []
      return (others + [cause], nil)
    }
    let counts = [
      (description.operations.count, "operation"), (description.services.count, "service"),
      (description.stores.count, "store"), (description.data.count, "data item"),
    ].filter { $0.0 > 0 }.map { English.count($0, $1) }
    let names = sources.map(\.name).joined(separator: ", ")
    return (validation.diagnostics, "\(names): valid: \(counts.joined(separator: ", "))")
  }
}
