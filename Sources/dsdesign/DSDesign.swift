import ArgumentParser
import CMalloc
import SystemIO
import DSDesignKit
import Calculators
import Diagnostics
import Parallel

/// The command-line interface: arguments, files, terminal output and exit codes. All other logic is
/// in library modules.
@main
struct DSDesign: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "dsdesign",
    abstract: "Reviews the design of a distributed system.",
    discussion: """
      Reads a YAML spec and reports the guarantees that each operation needs, the guarantees that \
      the design actually provides, how the design can fail, and how to fix it. Start with \
      'dsdesign init'.

      Exit codes: 0 clean · 1 findings at or above --fail-on, or a check failed · 2 could not run.
      """,
    version: Session.version,
    // Each command sets `commandName` explicitly, because deriving the names from the types takes a
    // third of a short command's run time.
    subcommands: [
      Scan.self, Analyze.self, FixCommand.self, Verify.self, ReviewCommand.self,
      ChecklistCommand.self,
      Simulate.self, Diff.self,
      Validate.self, Query.self, Explain.self, Rules.self, Facts.self, Schema.self,
      Initialize.self, Calc.self, Products.self, Check.self, Bench.self, MCPCommand.self,
      Manual.self,
    ])

  @Flag(help: "Do not show long output in a pager.")
  var noPager = false

  /// Runs the command. Usage errors and unreadable input both produce exit code 2.
  static func main() {
    prefault_static_data()
    malloc_grow_in_large_steps()
    // Enable huge pages on the first worker thread too, because each thread has its own heap.
    Background { malloc_use_huge_pages() }
    // Load the knowledge on other cores during the few milliseconds of argument parsing.
    if CommandLine.arguments.dropFirst().first == Analyze.configuration.commandName {
      BuiltIn.prefetchKnowledge()
    }
    malloc_use_huge_pages()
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
          Terminal.printText(message)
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
