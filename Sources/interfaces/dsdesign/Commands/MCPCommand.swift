import ArgumentParser
import SystemIO
import DSDesignKit
import AgentServer
import SystemModel

struct MCPCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "mcp",
    abstract:
      "Runs a Model Context Protocol server for coding agents on standard input and output.",
    discussion: """
      The server's tools document the spec format, validate and analyze a spec, design a system \
      and its SQL, scan deployment files, compare two specs, \
      show a product's guarantees, run calculations and simulations, and check a history. They \
      read files only under the directory that the server was started in. They write no files, \
      except that 'test' starts PostgreSQL in a temporary directory.

      Example: dsdesign mcp --skill > .claude/skills/dsdesign/SKILL.md
      """)

  @Option(
    help: ArgumentHelp("Serve this directory instead of the current one.", valueName: "dir"),
    completion: .directory)
  var folder: String?

  @Flag(help: "Print the skill that teaches an agent to review a repository, and exit.")
  var skill = false

  @Flag(
    help: "Also offer the tool 'test', which runs the agent's SQL on a temporary PostgreSQL server."
  )
  var allowTest = false

  @Option(
    help: ArgumentHelp("Stop a tool call that runs for longer than this.", valueName: "duration"))
  var timeout = "5m"

  /// Whether this process is a worker. The server launches a copy of itself with this flag for each
  /// tool call.
  @Flag(help: .private)
  var worker = false

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    if skill { return Terminal.print(BuiltIn.template("agent/SKILL.md")) }
    Terminal.flush()
    if worker { return Worker.run(knowledgeFolders: common.knowledge) }
    guard let limit = Duration(written: timeout), limit > .zero, limit <= .seconds(86_400) else {
      throw ValidationError("--timeout must be a duration of up to a day, such as 30s or 5m")
    }
    let server = try MCPServer(
      folder: folder ?? ".", knowledgeFolders: common.knowledge, allowsTests: allowTest)
    var connection = Connection(server, timeLimit: limit)
    connection.serve()
  }
}
