import JSONDocument
import Benchmarks
import Analysis
import Diagnostics
import EmbeddedFiles
import Expressions
import HTMLPages
import Knowledge
import Markup
import Parallel

/// The knowledge and templates embedded in the binary.
package enum BuiltIn {
  /// Returns the built-in knowledge files. By default, they come pre-parsed from the build and skip
  /// validation, which `rules test` has already done. If `withExamples` is true, the files are
  /// parsed and validated again.
  package static func knowledge(withExamples: Bool = false) -> [KnowledgeSource] {
    EmbeddedFiles.below("knowledge").filter { !$0.path.hasPrefix(blueprintFolder) }.map { file in
      KnowledgeSource(
        path: file.path, file: SourceFile(name: file.path, text: file.text),
        compact: withExamples && !file.path.hasPrefix(adviserFolder) ? nil : file.compact)
    }
  }

  /// The tables have no examples, and only trusted ones count as built in.
  private static let adviserFolder = "knowledge/adviser/"
  private static let blueprintFolder = "knowledge/blueprints/"

  /// The built-in blueprint files, each with its path relative to the blueprints folder.
  static let blueprints = EmbeddedFiles.below(String(blueprintFolder.dropLast())).map {
    (
      path: String($0.path.dropFirst(blueprintFolder.count)),
      file: SourceFile(name: $0.path, text: $0.text)
    )
  }

  /// The facts available to expressions.
  package static let schema = FactTypes.schema.adding(definitionsOf: knowledge())

  /// Facts that are defined as expressions over other facts.
  package static var facts: [DefinedField] {
    KnowledgeBase.load(knowledge().filter(\.definesFacts), schema: FactTypes.schema).0.definitions
  }

  /// The knowledge that every analysis needs: everything except the products and the checklist.
  static let coreKnowledge = KnowledgeFiles(
    knowledge().filter { $0.productName == nil && !$0.isChecklist }, extendedSchema: schema)

  /// Starts loading `coreKnowledge` on another core, so that it loads while the spec is being read.
  package static func prefetchKnowledge() { Background { coreKnowledge.load() } }

  package static var analysisTemplate: ReportTemplate {
    ReportTemplate(template("report/analysis.mustache"), partials: partials)
  }

  /// The sections that the reports, the review and custom templates share, by name.
  package static var partials: [String: String] {
    Dictionary(uniqueKeysWithValues: named("templates/report/partials", ".mustache"))
  }

  package static func template(_ path: String) -> String {
    EmbeddedFiles.text(of: "templates/\(path)") ?? ""
  }

  /// The CPU times that `make timings` recorded.
  package static var timings: OperationReport? {
    JSONReader.read(SourceFile(name: "timings.json", text: template("bench/timings.json"))).0?[
      "operations"
    ]
    .flatMap(OperationJSON.report)
  }

  package static var exampleProtocol: String { template("protocols/example.yaml") }

  package static var starters: [(name: String, text: String)] {
    named("templates/systems", ".yaml")
  }

  private static func named(_ folder: String, _ suffix: String) -> [(String, String)] {
    EmbeddedFiles.below(folder).map { file in
      (String(file.path.split(separator: "/").last!.dropLast(suffix.count)), file.text)
    }
  }

  /// The template, stylesheet and script for HTML output.
  package static var page: HTMLReport.Files {
    HTMLReport.Files(
      page: template("report/page.mustache"), style: template("report/page.css"),
      script: template("report/page.js"))
  }
}

extension KnowledgeSource {
  /// Whether this is the checklist file, which an analysis does not need.
  var isChecklist: Bool { path == "knowledge/checklist.yaml" }
}
