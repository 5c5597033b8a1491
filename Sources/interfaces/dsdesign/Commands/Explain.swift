import ArgumentParser
import Diagnostics
import Knowledge
import ReportBuilder
import HTMLPages
import HandbookPages
import SystemIO
import DSDesignKit

struct Explain: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "explain",
    abstract: "Shows the handbook page for a topic, rule, decision or product.",
    discussion: """
      Look up a topic by any common name ('explain 2pc', 'explain vector clocks', 'explain split \
      brain') or by an id from a report ('explain lock-without-fencing'). 'explain blueprint:booking' \
      lists the questions of a blueprint.

      Example: dsdesign explain --all -o handbook.html
      """)

  enum BookFormat: String, CaseIterable, ExpressibleByArgument {
    case markdown, html
  }

  @Argument(
    help: "A topic or an id. If omitted, prints the table of contents.", completion: .ruleIDs)
  var words: [String] = []

  @Flag(help: "Print the whole handbook as one document.")
  var all = false

  @Option(
    help:
      "Output format for --all: markdown, or html for a single searchable page that works offline. Defaults to the format of the output file's extension, or to markdown."
  )
  var format: BookFormat?

  @Flag(help: "If a decision has the same name as the topic, also print its full reasoning.")
  var full = false

  @Flag(help: "Print the spec that the handbook's example commands use.")
  var playground = false

  @Option(
    name: .shortAndLong,
    help: ArgumentHelp("The output file. Defaults to standard output.", valueName: "file"),
    completion: .file())
  var output: String?

  @OptionGroup var common: CommonOptions

  private var isHTML: Bool {
    if let format { return format == .html }
    guard let output, !playground else { return false }
    return ReportFormat(fileName: output) == ReportFormat.html
  }

  func run() throws {
    common.apply()
    if [all, playground, !words.isEmpty].filter({ $0 }).count > 1 {
      throw DiagnosticError("specify only one of a topic, --all and --playground", file: "explain")
    }
    if isHTML, !all {
      throw DiagnosticError(
        "HTML output is available only for the whole handbook",
        file: format == nil ? "--output" : "--format", help: "add --all")
    }
    let text = try playground ? BuiltIn.template("handbook/playground.yaml") : document()
    if let output { return try EditableFiles.writeGenerated([text], to: output) }
    if playground || isHTML { Terminal.print(text) } else { Terminal.printMarkdown(text) }
  }

  private func document() throws -> String {
    let session = try common.session()
    if let page = try session.blueprintPage(words.joined(separator: " ")) { return page }
    let handbook = Handbook(
      try session.knowledge(withExamples: !words.isEmpty), timings: BuiltIn.timings)
    if all { return try isHTML ? handbook.html(files: Self.files) : handbook.markdown }
    if words.isEmpty { return handbook.contents }
    let asked = words.joined(separator: " ")
    if let page = handbook.page(asked, isFull: full) { return page }
    if let blueprint = try session.blueprints.blueprint(named: asked) { return blueprint.page }
    let near = handbook.suggestions(for: asked).map { "'\($0)'" }.joined(separator: " or ")
    throw DiagnosticError(
      "the handbook has no page for '\(asked)'", file: "explain",
      help: near.isEmpty ? "'dsdesign explain' lists all pages" : "did you mean \(near)?")
  }

  private static var files: HTMLReport.Files {
    HTMLReport.Files(
      page: BuiltIn.template("handbook/page.mustache"),
      style: BuiltIn.page.style + BuiltIn.template("handbook/search.css"),
      script: BuiltIn.template("handbook/search.js"))
  }
}
