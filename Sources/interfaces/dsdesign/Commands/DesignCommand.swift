import ArgumentParser
import DSDesignKit
import SystemIO

struct DesignCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "design",
    abstract: "Writes the advice or the plan into a spec.",
    discussion: """
      For a spec without stores, adds the stores, steps and safeguards that 'analyze' advises, with a \
      product for each store. For an existing system, applies the patches of its plan. Your choices \
      and comments are kept. With --with or --without, the summary also compares the result with \
      the unconstrained design. With --format sql, prints the schema and the statements of each \
      store instead of the spec. Exit codes: 0 done · 1 requirements conflict, a product that you \
      named cannot be used, or a high finding stays open · 2 could not run.
      """)

  enum Format: String, CaseIterable, ExpressibleByArgument { case yaml, sql }

  @Argument(
    help: "The files or the directory of one spec; '-' reads standard input.", completion: .specs)
  var files: [String] = []

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "Write the result to a file, or to a directory if it is a spec of several files. An input is never overwritten. An existing file with other contents is first copied to FILE.bak.",
      valueName: "path"), completion: .file())
  var output: String?

  @Option(
    name: .shortAndLong,
    help:
      "Print the target spec, or its schema and statements for PostgreSQL and MySQL. Defaults to sql for an output file that ends in .sql, and otherwise to yaml."
  )
  var format: Format?

  @Option(help: ArgumentHelp("With --format sql, print only this store.", valueName: "name"))
  var store: String?

  @Option(
    name: .customLong("with"),
    help: ArgumentHelp(
      "Design with this product, as if it were in constraints.required (can be repeated).",
      valueName: "product"))
  var requiredProducts: [String] = []

  @Option(
    name: .customLong("without"),
    help: ArgumentHelp(
      "Design without this product, as if it were in constraints.forbidden (can be repeated).",
      valueName: "product"))
  var excludedProducts: [String] = []

  @OptionGroup var rules: RuleOptions
  @OptionGroup var dateOption: TodayOption<RiskExpiryDate>
  @OptionGroup var common: CommonOptions

  private var printsSQL: Bool {
    format.map { $0 == .sql } ?? (output?.lowercased().hasSuffix(".sql") == true)
  }

  func validate() throws {
    if store != nil, !printsSQL { throw ValidationError("--store needs --format sql") }
  }

  func run() throws {
    common.apply()
    if format == nil {
      try EditableFiles.checkExtension(of: output, use: "a name that ends in .yaml or .sql")
    }
    let configuration = try rules.configuration(for: files)
    var options = AnalysisOptions(today: try ReportDate.date(dateOption.today))
    options.rules = configuration.rules
    let sources = try SpecFiles.read(files, configuration: configuration)
    if let output, sources.count == 1 || printsSQL { try Files.checkWritable(output) }
    let result = try common.session(configuration).analyze(
      sources, options: options, withChecklist: false)
    Terminal.report(result.warnings)
    let design = try result.design(with: requiredProducts, without: excludedProducts)
    if design.obstacles.isEmpty, printsSQL {
      let scripts = try design.sql(store: store).map(\.text)
      try write(
        scripts.isEmpty ? "-- No store holds data or events.\n" : scripts.joined(separator: "\n"))
    } else if design.obstacles.isEmpty {
      try write(design.files)
    }
    Terminal.printError(Terminal.formattedForTerminal(design.notes.markdown))
    let isSerious =
      design.sections.hasConfirmedConflict
      || design.target.products.contains { $0.isRequested && !$0.works }
      || design.sections.unexpectedFindings.contains { $0.rule.severity >= .high && !$0.isPresumed }
    if isSerious || !design.obstacles.isEmpty || !design.unmetRequests.isEmpty { throw ExitCode(1) }
  }

  private func write(_ text: String) throws(DiagnosticError) {
    if let output { try EditableFiles.write(text, to: output) } else { Terminal.print(text) }
  }

  private func write(_ files: [SourceFile]) throws(DiagnosticError) {
    let texts = files.map { String(decoding: $0.bytes, as: UTF8.self) }
    guard files.count > 1 else { return try write(texts[0]) }
    guard let output else {
      throw DiagnosticError(
        "the spec has \(files.count) files", help: "pass '-o DIRECTORY' to write them")
    }
    // In the output directory, keep each file's path relative to the files' common parent
    // directory.
    let parts = files.map { $0.name.split(separator: "/").filter { $0 != "." && $0 != ".." } }
    let shared = (0...).first { depth in
      parts.contains { $0.count <= depth + 1 || $0[depth] != parts[0][depth] }
    }!
    let paths = parts.map { Files.path($0.dropFirst(shared).joined(separator: "/"), in: output) }
    for path in paths { try Files.makeFolder(Files.folder(of: path)) }
    try EditableFiles.write(Array(zip(texts, paths)))
  }
}
