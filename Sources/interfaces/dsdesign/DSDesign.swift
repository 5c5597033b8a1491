import ArgumentParser
import SystemIO
import DSDesignKit
import Calculators
import Diagnostics

/// The command-line interface: arguments, files, terminal output and exit codes. All other logic is
/// in library modules.
@main
struct DSDesign: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dsdesign",
    abstract: "Designs and reviews distributed systems.",
    discussion: """
      'dsdesign analyze SPEC' checks each requirement of a YAML spec, and reports how the design can \
      fail and how to fix it. If the spec has no stores, it advises on the design. 'dsdesign init' writes \
      a first spec.

      Exit codes: 0 clean · 1 findings at or above --fail-on, or a check failed · 2 could not run.
      """,
    version: Session.version,
    groupedSubcommands: [
      CommandGroup(
        name: "Main", subcommands: [Analyze.self, ChecklistCommand.self, ReviewCommand.self]),
      CommandGroup(name: "Starting", subcommands: [Initialize.self, Scan.self, Validate.self]),
      CommandGroup(
        name: "Design", subcommands: [DesignCommand.self, FixCommand.self, Diff.self, Explain.self]),
      CommandGroup(name: "Evidence", subcommands: [TestCommand.self, Verify.self, Simulate.self]),
      CommandGroup(
        name: ShortHelp.otherCommands,
        subcommands: [
          Bench.self, Calc.self, Check.self, Products.self, Rules.self, Facts.self, Query.self,
          Schema.self, MCPCommand.self, Manual.self,
        ]),
    ])

  @Flag(help: "Do not show long output in a pager.")
  var noPager = false

  /// Runs the command. Usage errors and unreadable input both produce exit code 2.
  static func main() {
    // Load the knowledge on other cores during the few milliseconds of argument parsing.
    if CommandLine.arguments.dropFirst().first == Analyze.configuration.commandName {
      BuiltIn.prefetchKnowledge()
    }
    Terminal.begin(arguments: Array(CommandLine.arguments.dropFirst()))
    do {
      if let failure = unknownCommand(in: Array(CommandLine.arguments.dropFirst())) {
        throw failure
      }
      var command = try parseAsRoot()
      try command.run()
    } catch let exit as ExitCode {
      Terminal.exit(exit.rawValue)
    } catch let failure as DiagnosticError {
      Terminal.report(failure.diagnostics)
      Terminal.exit(2)
    } catch {
      let code = exitCode(for: error)
      if code == .success {
        let message = CompletionScript.patched(fullMessage(for: error)) + "\n"
        if message.hasPrefix("OVERVIEW:") {
          let isLong = CommandLine.arguments.count > 2 && CommandLine.arguments[1] == "help"
          Terminal.printText(isLong ? message : ShortHelp.text(of: message))
        } else {
          Terminal.print(message)
        }
        Terminal.exit(0)
      }
      Terminal.printError(Terminal.sanitized(fullMessage(for: error)) + "\n")
      Terminal.exit(2)
    }
    Terminal.exit(0)
  }
}
