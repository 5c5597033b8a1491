import ArgumentParser
import DSDesignKit
import ReportBuilder
import SystemIO

struct FixCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "fix",
    abstract: "Applies the fixes of findings to a spec.",
    discussion: """
      By default, only fixes that change a product's settings are applied. Name a finding as RULE \
      or RULE@SUBJECT to apply its fix instead. Comments, layout and a backup are kept, and the output says \
      what to change in the real system. Exit codes: 0 done · 1 a named finding was not fixed · 2 \
      could not run.
      """)

  @Argument(
    help: ArgumentHelp(
      "The files or the directory of the spec, and the findings to fix.",
      valueName: "file-or-finding"), completion: .specs)
  var arguments: [String] = []

  @Flag(help: "Also apply the model checker's design changes, except for findings to verify.")
  var all = false

  @Flag(help: "Print the changes as a patch, and write nothing.")
  var diff = false

  @OptionGroup var rules: RuleOptions

  @OptionGroup var dateOption: TodayOption<RiskExpiryDate>

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    let paths = arguments.filter(Self.isPath)
    let names = arguments.filter { !Self.isPath($0) }
    if all, !names.isEmpty { throw DiagnosticError("name findings or pass --all, but not both") }
    if paths.contains("-"), paths.count > 1 {
      throw DiagnosticError("standard input cannot be fixed together with files")
    }
    let configuration = try rules.configuration(for: paths)
    var options = AnalysisOptions(today: try ReportDate.date(dateOption.today))
    options.rules = configuration.rules
    let files = try SpecFiles.read(paths, configuration: configuration, forUpdate: true)
    let request: FixRequest = all ? .all : names.isEmpty ? .settings : .named(names)
    let result = try common.session(configuration).fix(files, request, options: options)

    let changed = zip(files, result.files).filter { $0.bytes != $1.bytes }.map {
      (old: $0, new: $1)
    }
    let isPiped = paths == ["-"]
    if diff {
      for file in changed { Terminal.print(LineDiff(from: file.old, to: file.new).unified) }
    } else if isPiped {
      Terminal.print(String(decoding: files[0].removedMark + result.files[0].bytes, as: UTF8.self))
    } else {
      for file in changed { try Files.checkWritable(file.old.name) }
    }
    Terminal.report(result.after.warnings)
    let summary = result.summary(isPreview: diff).markdown
    if diff || isPiped {
      Terminal.printError((changed.isEmpty ? "" : "\n") + Terminal.formattedForTerminal(summary))
    } else {
      // Print the summary first. It lists the changes to make in the real system, and a later run
      // cannot list them again once the spec has been edited.
      Terminal.printMarkdown(summary)
      Terminal.flush()
      for file in changed { try EditableFiles.backUp(file.old.name) { _ in false } }
      try Files.update(changed)
    }
    if !names.isEmpty, !result.unfixed.isEmpty { throw ExitCode(1) }
  }

  /// Returns whether an argument is a path rather than a finding name. A rule ID never contains a
  /// dot or a slash.
  private static func isPath(_ argument: String) -> Bool {
    argument == "-" || Files.exists(argument)
      || argument.prefix { $0 != "@" }.contains { $0 == "." || $0 == "/" }
  }
}
