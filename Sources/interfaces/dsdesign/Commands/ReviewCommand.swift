import Analysis
import ArgumentParser
import Checklist
import CommandReports
import DSDesignKit
import DesignReview
import Diagnostics
import Evidence
import HTMLPages
import Knowledge
import ReportBuilder
import ReportModel
import SystemIO
import SystemModel

struct ReviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "review",
    abstract: "Writes a design review document.",
    discussion: """
      Prepares the report of 'analyze' for a meeting, in Markdown or HTML. It opens with the \
      decision, its conditions, the requirements and the accepted risks. It adds the target \
      topology, alternatives, rollbacks, the checklist's gaps and a sign-off. \
      A spec without stores gets a review of its advice. With further specs, the \
      review first compares them as options, and takes the first as the author's choice. \
      --adr-dir also maintains an architecture decision record (ADR) for that choice, or else \
      for each choice that is hard to reverse. See \
      docs/reference/templates.md for the variables available to custom templates.
      """)

  @Argument(help: .spec(), completion: .specs)
  var path: String?

  var file: String { common.name(ofSpec: path) }

  @Argument(help: "The specs of the alternatives that were considered.", completion: .specs)
  var alternatives: [String] = []

  /// The maximum number of specs in one review. Each spec gets a column in the comparison table.
  private static let specLimit = 20

  enum Format: String, CaseIterable, ExpressibleByArgument { case markdown, html }

  @Option(help: "Output format. The default is html for an .html output file, otherwise markdown.")
  var format: Format?

  @Option(help: "Level of detail: short or full.")
  var detail: ReportOptions.Detail = .short

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp(
      "Write the document to a file. An existing file with other contents is first copied to FILE.bak.",
      valueName: "file"), completion: .file())
  var output: String?

  @Option(help: ArgumentHelp("A custom Mustache template.", valueName: "file"))
  var template: String?

  @Option(
    help: ArgumentHelp("Maintain decision records in this directory.", valueName: "dir"),
    completion: .directory)
  var adrDir: String?

  enum RecordStyle: String, CaseIterable, ExpressibleByArgument { case madr, plain }

  @Option(
    help:
      "Style of new records: madr (with front matter) or plain (for Log4brains and adr-tools). Existing records keep their style."
  )
  var adrStyle: RecordStyle = .madr

  @Option(
    help: ArgumentHelp(
      "The checklist answers file. Defaults to NAME.checklist.yaml next to the spec.",
      valueName: "file"))
  var answers: String?

  @Option(help: "Random seed.")
  var seed: UInt64 = 1

  @Option(help: "How many comparisons to run as evidence.")
  var evidence = ReportOptions.Evidence.quick

  @OptionGroup var timings: TimingsOption

  @OptionGroup var dateOption: TodayOption<ReviewDate>

  @OptionGroup var common: CommonOptions

  func run() throws {
    common.apply()
    if format == nil, template == nil {
      try EditableFiles.checkExtension(of: output, use: EditableFiles.printable)
    }
    let date = try ReportDate.date(dateOption.today)
    let options = AnalysisOptions(today: date, seed: seed)
    let result = try common.analyze(path, options: options, withChecklist: true)
    let compared = try compare(result, options)
    var report = result.presented
    report.evidence = EvidenceSource(report).comparisons(evidence, timings: try timings.read())
    // Drop the benchmarks that the comparison of the alternative specs already shows.
    report.evidence.comparisons.removeAll { own in
      compared?.evidence?.benchmarks.contains {
        $0.topics == own.topic.decisions && $0.subject == own.subject
      } == true
    }
    let system = SystemChecklist(
      report.analysis, plan: ChecklistPlan(report), today: CalendarDate(date))
    let checklist = Review.Checklist(try state(of: system))
    var reviewed = report.result(detail == .full ? .full : .short)
    reviewed.options = compared
    let text = try render(reviewed, checklist)
    if let output { try Files.checkWritable(output) }
    if let adrDir { try writeRecords(reviewed, to: adrDir) }
    if let output {
      try EditableFiles.write(text, to: output)
    } else if chosenFormat == .markdown, template == nil {
      Terminal.printMarkdown(text)
    } else {
      Terminal.print(text)
    }
  }

  /// Compares the chosen spec with the alternative specs; `nil` if there are none.
  private func compare(_ chosen: AnalysisResult, _ options: AnalysisOptions) throws
    -> ReportedOptions?
  {
    let paths = [file] + alternatives
    guard paths.count <= Self.specLimit else {
      throw DiagnosticError("a review compares at most \(Self.specLimit) specs", file: "review")
    }
    // With a shell pattern, as in `review outbox.yaml *.yaml`, a spec can be named twice.
    let distinct = paths.indices.filter { paths.firstIndex(of: paths[$0]) == $0 }.map { paths[$0] }
    guard distinct.count > 1 else { return nil }
    let others = try distinct.dropFirst().map { try common.analyze($0, options: options) }
    return try chosen.options(others, at: distinct, evidence: evidence) { index, files in
      let configuration = try ProjectConfiguration.nearest(to: distinct[index])
      var options = options
      options.rules = configuration.rules
      return try common.session(configuration).analyze(
        files, options: options, withChecklist: false)
    }
  }

  /// The format specified on the command line, or else the format implied by the output file's
  /// extension. The extension is ignored if there is a custom template, because the template may
  /// already produce HTML.
  private var chosenFormat: Format {
    let name = template == nil ? output?.lowercased() ?? "" : ""
    return format ?? (name.hasSuffix(".html") || name.hasSuffix(".htm") ? .html : .markdown)
  }

  /// The checklist with its saved answers.
  private func state(of checklist: SystemChecklist) throws(DiagnosticError) -> ChecklistState {
    var given: [String: GivenAnswer] = [:]
    if let path = answers ?? (file == "-" ? nil : AnswersFile.path(besides: file)) {
      let store = AnswersStore(path: path, items: checklist.items.map(\.item.id), isWritable: false)
      if answers != nil, !store.exists {
        throw DiagnosticError("the answers file does not exist", file: path)
      }
      given = try store.load().answers
    }
    return checklist.state(with: given)
  }

  /// Updates the decision records in `folder` and reports how many were written.
  private func writeRecords(_ result: ReportResult, to folder: String) throws(DiagnosticError) {
    try Files.makeFolder(folder)
    var files: [(name: String, text: String)] = []
    var plain: Set<String> = []
    var endings: [String: String] = [:]
    for name in try Files.names(in: folder) where name.hasSuffix(".md") {
      let file = try Files.inspect("\(folder)/\(name)", forUpdate: true)
      let saved = String(decoding: file.bytes, as: UTF8.self)
      let text = saved.replacing("\r\n", with: "\n").replacing("\r", with: "\n")
      endings[name] = saved.first(where: \.isNewline).map(String.init)
      let converted = PlainRecord.withFrontMatter(text)
      if converted != nil { plain.insert(name) }
      files.append((name, converted ?? text))
    }
    let changes = RecordFolder(result, files: files).changes()
    for change in changes {
      let isPlain = change.isNew ? adrStyle == .plain : plain.contains(change.name)
      let text = (isPlain ? PlainRecord.text(of: change.text) : change.text)
        .replacing("\n", with: endings[change.name] ?? "\n")
      let path = "\(folder)/\(change.name)"
      if change.replacesBody {
        try EditableFiles.write(text, to: path)
      } else {
        try Files.write(text, to: path)
      }
    }
    // Register the records as inputs, so that the review document cannot overwrite them.
    for name in try Files.names(in: folder) where name.first?.isNumber == true {
      InputFiles.register(path: "\(folder)/\(name)")
    }
    let new = changes.count(where: \.isNew)
    Terminal.printError(
      "\(folder): \(new) new \(new == 1 ? "record" : "records"), \(changes.count - new) changed\n")
  }

  private func render(_ result: ReportResult, _ checklist: Review.Checklist) throws -> String {
    let builtIn = "report/review.mustache"
    let file =
      try template.map { path throws(DiagnosticError) in try Files.read(path) }
      ?? SourceFile(name: builtIn, text: BuiltIn.template(builtIn))
    do {
      return switch chosenFormat {
      case .markdown:
        try MarkdownReview(Review(result, checklist: checklist)).render(
          template: file, partials: BuiltIn.partials)
      case .html:
        try HTMLReport(result, files: BuiltIn.page)
          .review(
            checklist: checklist, template: file,
            partials: BuiltIn.partials)
      }
    } catch let problem as TemplateProblem {
      throw DiagnosticError([problem.diagnostic])
    }
  }
}
