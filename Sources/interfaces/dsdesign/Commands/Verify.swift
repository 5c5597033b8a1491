import ArgumentParser
import CommandReports
import DSDesignKit
import Design
import JSONDocument
import ReportBuilder
import SystemIO
import Verification

struct Verify: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "verify",
    abstract: "Model checks a spec and lists every check, with traces and verified fixes.",
    discussion: "Exits with 1 if a check is violated or undecided.")

  enum Format: String, CaseIterable, ExpressibleByArgument { case text, json }

  @Argument(help: .spec(), completion: .specs)
  var path: String?

  @Option(help: "Output format: text or json.")
  var format = Format.text

  @Option(
    help: ArgumentHelp(
      "The number of states after which a search is undecided.", valueName: "count"))
  var stateLimit = Verifier.defaultStateLimit

  @OptionGroup var common: CommonOptions

  func validate() throws {
    guard (1...10_000_000).contains(stateLimit) else {
      throw ValidationError("--state-limit must be between 1 and 10000000")
    }
  }

  func run() throws {
    common.apply()
    let (sources, configuration) = try common.spec(path)
    let (report, warnings) = try common.session(configuration).verify(
      sources, stateLimit: stateLimit)
    Terminal.report(warnings)
    let causes = report.checkedCauses(of: report.violations)
    switch format {
    case .json:
      let value = VerificationJSON.value(report, causes: causes)
      Terminal.print(JSONWriter.text(value, pretty: true) + "\n")
    case .text:
      let text = VerificationText(report, causes: causes, width: Terminal.width(default: 100)).text
      Terminal.printText(Terminal.sanitized(text))
    }
    Terminal.exit(report.checks.allSatisfy { $0.result == .holds } ? 0 : 1)
  }
}
