import Analysis
import Diagnostics
import Knowledge
import SystemIO

/// The contents of a `.dsdesign.yaml` file, which configures rules and provides defaults for
/// command-line options.
public struct ProjectConfiguration: Sendable {
  /// The value for `AnalysisOptions.rules`.
  public var rules = RuleControl()
  /// The folders of additional knowledge.
  public var knowledge: [String] = []
  /// The files and folders of the spec to use when a command is run without paths.
  package var spec: [String] = []
  /// The files and folders that a scan leaves out.
  package var exclude: [Exclusion] = []
  package var format: ReportFormat?
  package var detail: ReportOptions.Detail?
  package var evidence: ReportOptions.Evidence?
  package var seed: UInt64?
  /// The severity at which findings make a command fail, or `never`.
  package var failOn: String?
  package var baseline: String?
  package var countsPresumed = false
  package var isOpenOnly = false
  /// The folder that contains the configuration file.
  private var folder = "."
  /// The `ignore` entries from the configuration file, excluding those from the command line.
  private var ignoreEntries: [String] = []

  private static let fileNames = [".dsdesign.yaml", ".dsdesign.yml"]

  public init() {}

  /// Reads a configuration file.
  ///
  /// - Throws: Every error in the file. Rule names are checked when a spec is analyzed.
  public init(contentsOfFile path: String) throws(DiagnosticError) {
    var reader = ConfigurationReader(try Files.read(path), folder: Files.folder(of: path))
    self = try reader.read()
    folder = Files.folder(of: path)
    ignoreEntries = rules.ignore
  }

  /// Returns the configuration that applies to a file or folder, or the default configuration if no
  /// configuration file is found.
  ///
  /// The search goes upwards from `path` and ends at the root of the repository.
  public static func nearest(to path: String) throws(DiagnosticError) -> ProjectConfiguration {
    try nearestFile(to: path).map(ProjectConfiguration.init(contentsOfFile:)) ?? .init()
  }

  package static func nearestFile(to path: String) throws(DiagnosticError) -> String? {
    let start = path == "-" ? "." : Files.isFolder(path) ? path : Files.folder(of: path)
    guard var folder = Repository.resolved(start) else { return nil }
    while true {
      let found = fileNames.map { Files.path($0, in: folder) }.filter(Files.exists)
      if let file = found.first.map(Files.relativeToWorkingDirectory) {
        guard found.count == 1 else {
          throw DiagnosticError(
            "the same folder also has \(fileNames[1])", file: file, help: "merge the two files")
        }
        guard Repository.contains(file, near: folder) else {
          throw DiagnosticError(
            "this link leads to no file in the repository", file: file,
            help: "replace the link with the file, or pass the file with --config")
        }
        return file
      }
      if folder == "/" || Files.exists(Files.path(".git", in: folder)) { return nil }
      folder = Files.folder(of: folder)
    }
  }

  /// Applies `--select` and `--ignore`. The `--select` names replace the configured selection and
  /// override any configured `ignore` entries with the same names.
  package mutating func override(select: [String], ignore: [String]) {
    if !select.isEmpty { rules.select = select }
    rules.ignore = rules.ignore.filter { !select.contains($0) } + ignore
  }

  /// Returns the result with a warning added for each `ignore` entry that matches no finding.
  ///
  /// The check applies only to the spec that the configuration lists, or else to the default spec
  /// in its folder. Other specs can share the configuration without needing every entry.
  package func addingUnusedIgnores(to result: AnalysisResult) -> AnalysisResult {
    let analysis = result.analysis
    guard !ignoreEntries.isEmpty, let main = analysis.facts.file.files.first, isOwnSpec(main.name)
    else { return result }
    var matched: Set<String> = []
    for finding in analysis.findings + analysis.suppressed {
      matched.formUnion([finding.rule.id, finding.rule.category])
      matched.formUnion(finding.rule.formerly)
    }
    let warnings: [Diagnostic] = ignoreEntries.filter { !matched.contains($0) }.map { name in
      Diagnostic(
        .warning, "unused ignore: '\(name)' matches no finding", at: rules.locations[name],
        help: "remove it, unless another spec or 'dsdesign scan' needs it")
    }
    var result = result
    result.warnings += warnings
    return result
  }

  /// Returns whether a file belongs to `spec`. If the configuration lists no spec, returns whether
  /// the file is the default spec in the configuration's folder.
  private func isOwnSpec(_ file: String) -> Bool {
    let paths = spec.isEmpty ? SpecFiles.defaultNames.map { Files.path($0, in: folder) } : spec
    let parent = Repository.resolved(Files.folder(of: file))
    return paths.contains { path in
      Files.isFolder(path) ? Repository.resolved(path) == parent : Files.isSame(path, file)
    }
  }
}
