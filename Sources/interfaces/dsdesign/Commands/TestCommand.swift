import TextFormatting
import ArgumentParser
import DSDesignKit
import SystemIO

struct TestCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "test",
    abstract: "Runs a protocol's SQL on a temporary PostgreSQL server, under races and faults.",
    discussion: """
      A protocol file has tables, procedures in SQL and invariants. Start with 'dsdesign init protocol'. \
      For a spec, it runs the protocols of its blueprints, with the spec's answers.

      Exits with 1 if an invariant is violated, or a case under 'sometimes' never happens.
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument { case text, json, junit }

  @Argument(
    help:
      "The protocol file, or the spec; '-' reads standard input. The default is protocol.yaml, or else the spec.",
    completion: .file(extensions: ["yaml", "yml"]))
  var file: String?

  @Option(
    help: ArgumentHelp(
      "For a spec, take only this use of a blueprint, or this joint protocol, such as orders+receipts.",
      valueName: "name"))
  var use: String?

  @Flag(
    name: .customLong("print"),
    help: "For a spec, print the protocol of one use instead of running it.")
  var prints = false

  @Option(
    name: [.long, .customLong("runs")],
    help: ArgumentHelp(
      "The number of random schedules; 0 runs only the scripted ones. The default is up to 2500.",
      valueName: "count"))
  var schedules: Int?

  @Option(help: ArgumentHelp("The seed of the random schedules.", valueName: "number"))
  var seed = ProtocolTestOptions().seed

  @Option(help: ArgumentHelp("The most faults in one schedule.", valueName: "count"))
  var faults = ProtocolTestOptions().faults

  @Flag(
    help:
      "Remove each lock, condition, constraint, key and job in turn, and list those that no invariant misses."
  )
  var mutate = false

  @Option(
    help: ArgumentHelp(
      "Write a copy of the protocol with the violation as a scripted schedule.", valueName: "file"),
    completion: .file())
  var save: String?

  @Option(
    help: "Output format: text, json or junit. By default, the extension of --output selects it.")
  var format: Format?

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp("The output file. Defaults to standard output.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(
    help: ArgumentHelp("The folder of PostgreSQL's programs.", valueName: "dir"),
    completion: .directory)
  var postgres: String?

  @OptionGroup var common: CommonOptions

  private static let defaultFile = "protocol.yaml"

  func run() throws {
    common.apply()
    let (sources, session) = try input()
    let isSpec = try sources.contains(where: { try $0.isSpec() })
    guard isSpec || use == nil && !prints else {
      throw DiagnosticError("--use and --print need a spec", file: sources[0].name)
    }
    let destination = output == "-" ? nil : output
    for path in [save, destination].compactMap(\.self) {
      guard !sources.contains(where: { Files.isSame(path, $0.name) }) else {
        throw DiagnosticError("this is the input file", file: path, help: "write to another file")
      }
      try Files.checkWritable(path)
    }
    let protocols = try isSpec ? session.protocols(of: sources, use: use) : sources
    if prints { return try print(protocols, to: destination) }
    let results = try Interruption.deferred {
      try protocols.map { try session.test($0, options: options) }
    }
    ProgressLine("").clear()
    if let save, let copy = try results.compactMap({ try $0.protocolWithViolation() }).first {
      try EditableFiles.write(copy, to: save)
      Terminal.printError(
        Terminal.sanitized(
          "Wrote \(save). To repeat the violation: dsdesign test \(Shell.quoted(save)) --schedules 0"
        ) + "\n")
    }
    let implied: Format =
      destination?.hasSuffix(".json") == true
      ? .json : destination?.hasSuffix(".xml") == true ? .junit : .text
    let width = destination == nil ? Terminal.width(default: 120) : 120
    let text =
      switch format ?? implied {
      case .text:
        Terminal.sanitized(isSpec ? results.text(width: width) : results[0].text(width: width))
      case .json: isSpec ? results.json : results[0].json
      case .junit: results.junit
      }
    if let destination {
      try EditableFiles.writeGenerated([text], to: destination)
    } else {
      Terminal.print(text)
    }
    Terminal.exit(results.allSatisfy(\.passes) ? 0 : 1)
  }

  /// A protocol file, or the files of a spec.
  private func input() throws -> (sources: [SourceFile], session: Session) {
    let hasOnlySpec = !Files.exists(Self.defaultFile) && Files.exists(Files.defaultSpecPath)
    let path = file ?? (hasOnlySpec ? Files.defaultSpecPath : Self.defaultFile)
    let sources = try Files.isFolder(path) ? SpecFiles.read([path]) : [Files.read(path)]
    guard try sources.contains(where: { try $0.isSpec() }) else { return (sources, Session()) }
    return (sources, try common.session(ProjectConfiguration.nearest(to: path)))
  }

  /// Prints the protocol of one `uses` entry. A protocol that combines several entries is printed
  /// only if `--use` names it.
  private func print(_ protocols: [SourceFile], to destination: String?) throws {
    let single = protocols.filter { protocols.count == 1 || !$0.name.contains("+") }
    guard single.count == 1 else {
      let names = single.map { $0.name.prefix { $0 != "." } }.joined(separator: ", ")
      throw DiagnosticError(
        "the spec has several uses", file: "--print", help: "add --use with one of \(names)")
    }
    let text = String(decoding: single[0].bytes, as: UTF8.self)
    if let destination {
      try EditableFiles.write(text, to: destination)
    } else {
      Terminal.print(text)
    }
  }

  private var options: ProtocolTestOptions {
    var options = ProtocolTestOptions()
    options.seed = seed
    options.schedules = schedules
    options.faults = faults
    options.mutates = mutate
    options.postgres = postgres
    options.isCancelled = { Interruption.isRequested }
    options.progress = { ProgressLine($0).show($1) }
    return options
  }
}
