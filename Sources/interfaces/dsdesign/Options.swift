import ArgumentParser
import SystemIO
import DSDesignKit
import Diagnostics

/// Options shared by every command that reads a spec.
struct CommonOptions: ParsableArguments {
  @Option(
    help: ArgumentHelp(
      "Load rules from this directory on top of the built-in ones (can be repeated).",
      valueName: "dir"),
    completion: .directory)
  var knowledge: [String] = []

  @Option(help: "When to color diagnostics: auto, always or never.")
  var color: Terminal.Color = .auto

  func apply() { Terminal.color = color }

  func session() throws(DiagnosticError) -> Session { try Session(knowledgeFolders: knowledge) }

  func session(_ configuration: ProjectConfiguration) throws(DiagnosticError) -> Session {
    try Session(knowledgeFolders: configuration.knowledge + knowledge)
  }

  /// The files of a spec, and the nearest configuration file.
  ///
  /// - Parameter given: A file or a folder; `nil` for the configured spec, or else the default file.
  ///   The default path also means the configured spec, unless that file exists and is not part of it.
  func spec(_ given: String?, forUpdate: Bool = false) throws(DiagnosticError) -> (
    [SourceFile], ProjectConfiguration
  ) {
    let path = given ?? Files.defaultSpecPath
    let configuration = try ProjectConfiguration.nearest(to: path)
    let isDefault =
      given == nil
      || path == Files.defaultSpecPath && (!Files.exists(path) || configuration.spec.contains(path))
    return (
      try SpecFiles.read(
        isDefault ? [] : [path], configuration: configuration, forUpdate: forUpdate), configuration
    )
  }

  /// The path that names a spec in commands, and beside which its checklist answers are kept. It is
  /// the default path for a configured spec too, unless another spec has that path.
  func name(ofSpec given: String?) -> String {
    let usual = Files.defaultSpecPath
    guard given == nil, Files.exists(usual),
      let names = try? spec(nil).0.map(\.name), !names.contains(where: { Files.isSame($0, usual) })
    else { return given ?? usual }
    return names.first ?? usual
  }

  /// Analyzes a spec with the nearest configuration file, and prints its warnings.
  func analyze(
    _ path: String?, options: AnalysisOptions = .init(), withChecklist: Bool = false
  ) throws(DiagnosticError) -> AnalysisResult {
    let (sources, configuration) = try spec(path)
    var options = options
    options.rules = configuration.rules
    let result = try session(configuration).analyze(
      sources, options: options, withChecklist: withChecklist)
    Terminal.report(result.warnings)
    return result
  }
}

extension Terminal.Color: ExpressibleByArgument {}

extension ArgumentHelp {
  /// The help of a command's optional spec.
  static func spec(standardInput: String = "") -> ArgumentHelp {
    ArgumentHelp(
      "The spec file; '-' reads standard input\(standardInput). Defaults to the configured spec, or else system.yaml.",
      valueName: "file")
  }
}
