import ArgumentParser
import Blueprints
import SystemIO
import DSDesignKit
import Diagnostics
import TextFormatting

struct Initialize: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "init",
    abstract: "Writes a first spec, from your answers, a draft, blueprints or an example.",
    discussion: """
      On a terminal, plain init offers an interview that writes system.yaml. Elsewhere it lists the \
      blueprints and the examples. With --output, it asks its questions on a terminal. Elsewhere it \
      writes them into the spec, or with no name writes 'minimal'.
      """)

  @Argument(
    help: ArgumentHelp(
      "Blueprints, such as 'booking messages', or one example, such as order-platform.",
      valueName: "name"),
    completion: .starters)
  var names: [String] = []

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp("The output file. Defaults to standard output.", valueName: "file"),
    completion: .file())
  var output: String?

  @Option(
    help: ArgumentHelp(
      "Rewrite this draft of a spec, or describe the deployment files in this directory or file (can be repeated).",
      valueName: "path"), completion: .file())
  var from: [String] = []

  @OptionGroup var variables: VariableOptions

  @Flag(help: "Overwrite the file if it exists.")
  var force = false

  @Flag(help: "Ask nothing, and write the example answers.")
  var noInput = false

  @OptionGroup var common: CommonOptions

  static let minimal = """
    dsdesign: 1
    system: {name: My system}
    operations:
      place-order: {writes: [order], requirements: {data_loss: none}}
    data: {order: {class: order}}

    """

  mutating func run() throws {
    common.apply()
    if !from.isEmpty {
      guard names.isEmpty else {
        throw DiagnosticError("a starter and --from cannot be combined", file: "init")
      }
      return try write(try rewrittenDraft() ?? deploymentSpec())
    }
    let session = try common.session()
    let (interview, usual) = (Interview(session: session), "system.yaml")
    if names.isEmpty, output == nil, !noInput, (0...2).allSatisfy(Terminal.isTTY),
      force || !Files.exists(usual),
      interview.isWanted(for: usual)
    {
      output = usual
    }
    if names.isEmpty, let output, try mayAsk() {
      return try write(try interview.newSpec(for: output))
    }
    guard let first = names.first ?? output.map({ _ in "minimal" }) else {
      return Terminal.printText(Self.listing(try session.blueprints.all()))
    }
    let examples =
      [("minimal", Self.minimal)] + BuiltIn.starters + [("protocol", BuiltIn.exampleProtocol)]
    if names.count <= 1, let example = examples.first(where: { $0.0 == first }) {
      return try write(example.1)
    }
    let blueprints = try names.map { name in
      if let blueprint = try session.blueprints.blueprint(named: name) { return blueprint }
      let all = session.blueprints.names + examples.map(\.0)
      guard !all.contains(name) else {
        throw DiagnosticError(
          "'\(name)' is a complete example, so it cannot be combined", file: "init")
      }
      throw DiagnosticError(
        "unknown starter '\(name)'", file: "init",
        help: Spelling.nearest(to: name, among: all).map { "did you mean '\($0)'?" }
          ?? "expected one of " + all.joined(separator: ", "))
    }
    var starter = StarterSpec(blueprints)
    if try mayAsk() { interview.ask(&starter) }
    try write(starter.text)
  }

  /// Whether the command can ask questions interactively. Throws if the output file cannot be
  /// written, because the user's answers could not be saved.
  func mayAsk() throws -> Bool {
    guard !noInput, let output, output != "-", Terminal.isTTY(0), Terminal.isTTY(2) else {
      return false
    }
    try checkIsNew(output)
    try Files.checkWritable(output)
    return true
  }

  private static func listing(_ blueprints: [Blueprint]) -> String {
    func lines(_ entries: [(name: String, text: String)]) -> String {
      entries.map { "  \($0.name.padded(to: 23)) \($0.text)\n" }.joined()
    }
    let examples =
      [("minimal", "The smallest useful spec.")]
      + BuiltIn.starters.map { ($0.name, firstSentence(of: $0.text)) }
      + [("protocol", "Not a spec, but SQL for 'dsdesign test'.")]
    return
      "Blueprints, by purpose (combine them, as in 'dsdesign init booking messages -o system.yaml'):\n"
      + lines(blueprints.map { ($0.name, $0.purpose ?? "") })
      + "\nAvailable starters (write one with 'dsdesign init NAME -o system.yaml'):\n"
      + lines(examples)
  }

  private func checkIsNew(_ output: String) throws {
    if !force, (try? Files.inspect(output, forUpdate: true)) != nil {
      throw DiagnosticError(
        "the file already exists", file: output, help: "use --force to overwrite it")
    }
  }

  /// The first sentence of the comment at the top of a starter spec.
  private static func firstSentence(of spec: String) -> String {
    let comment = spec.split(separator: "\n").prefix { $0.hasPrefix("#") }
      .map { $0.dropFirst(2) + " " }.joined()
    return (comment.split(separator: ". ").first ?? "") + "."
  }

  /// Writes the spec. If the output is a file, also writes the JSON Schema next to it for editor
  /// completion and validation.
  private func write(_ spec: String) throws {
    guard let output, output != "-" else { return Terminal.print(spec) }
    try checkIsNew(output)
    let isProtocol = names == ["protocol"]
    let name = isProtocol ? "protocol.schema.json" : "dsdesign.schema.json"
    let schema = Files.path(name, in: Files.folder(of: output))
    let isDevice = output.hasPrefix("/dev/")
    try EditableFiles.write(
      isDevice ? spec : "# yaml-language-server: $schema=\(name)\n" + spec, to: output)
    guard !isDevice else { return }
    let isNew = !Files.exists(schema)
    if isNew {
      try Files.write(Schema.text(forProtocols: isProtocol, session: common.session()), to: schema)
    }
    let also = isNew ? " and \(schema) (completion in editors)" : ""
    Terminal.printError(
      Terminal.sanitized(
        "Wrote \(output)\(also). Next: dsdesign \(isProtocol ? "test" : "analyze") \(Shell.quoted(output))"
      )
        + "\n")
  }
}
