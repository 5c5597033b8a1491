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
  /// - Parameter path: A file or a folder. If this is the default path, the spec listed in the
  ///   configuration is read instead, unless the default file exists and is not in that list.
  func spec(_ path: String, forUpdate: Bool = false) throws(DiagnosticError) -> (
    [SourceFile], ProjectConfiguration
  ) {
    let configuration = try ProjectConfiguration.nearest(to: path)
    let isDefault =
      path == Files.defaultSpecPath && (!Files.exists(path) || configuration.spec.contains(path))
    return (
      try SpecFiles.read(
        isDefault ? [] : [path], configuration: configuration, forUpdate: forUpdate), configuration
    )
  }

  /// Analyzes a spec with the nearest configuration file, and prints its warnings.
  func analyze(
    _ path: String, options: AnalysisOptions = .init(), withChecklist: Bool = false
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
