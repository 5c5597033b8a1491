import Adviser
import Analysis
import DesignReview
import Diagnostics
import Foundation
import HandbookPages
import JSONDocument
import Knowledge
import Markup
import SystemModel
import TestScale
import Testing
import Verification
import YAMLDocument

@testable import MarkdownReports
@testable import ReportBuilder

/// Builds reports from specs, using the repository's knowledge base.
enum Sample {
  static let root = URL(fileURLWithPath: #filePath)
    .deletingLastPathComponent().deletingLastPathComponent().deletingLastPathComponent()
    .deletingLastPathComponent()

  static func file(_ path: String) throws -> SourceFile {
    SourceFile(
      name: path, text: try String(contentsOf: root.appending(path: path), encoding: .utf8))
  }

  private static let sources: [KnowledgeSource] = {
    let folder = root.appending(path: "knowledge")
    let paths = (FileManager.default.enumerator(atPath: folder.path)?.compactMap { $0 as? String })
    return (paths ?? []).filter { $0.hasSuffix(".yaml") }.sorted().compactMap { path in
      (try? file("knowledge/\(path)")).map { KnowledgeSource(path: path, file: $0) }
    }
  }()

  /// The knowledge with its examples.
  static let knowledge = KnowledgeBase.load(sources, schema: FactTypes.schema).0

  /// Shared, because a handbook runs each of its benchmarks once.
  static let handbook = Handbook(knowledge)

  /// The knowledge as the executable loads it. Tables in other files count as the user's own.
  private static let builtIn = KnowledgeBase.load(
    sources.map {
      KnowledgeSource(
        path: $0.path, file: $0.file, compact: YAMLComposer.compose($0.file).root?.compact)
    }, schema: FactTypes.schema
  ).0

  private static let tables = try? Tables(builtIn)

  static func report(_ yaml: String, name: String = "system.yaml") throws -> Report {
    try verified(SourceFile(name: name, text: yaml))
  }

  /// A report that includes the model checker's findings and fixes.
  static func verified(_ file: SourceFile) throws -> Report {
    let (description, problems) = SystemDescription.read(file)
    let analysis = Analyzer(knowledge: builtIn).analyze(
      try #require(description, "\(problems.map(\.message))"), in: file)
    return Report(analysis) { tables }
  }

  static func short(_ report: Report) throws -> String {
    try MarkdownReport(report.result(.short)).render(template("analysis"))
  }

  /// The full report, whose failure table merges and omits nothing.
  static func failures(_ report: Report) throws -> String {
    try MarkdownReport(report.result(.full)).render(template("analysis"))
  }

  static func partials() throws -> [String: String] {
    let folder = root.appending(path: "templates/report/partials")
    let files = try FileManager.default.contentsOfDirectory(
      at: folder, includingPropertiesForKeys: nil)
    return try Dictionary(
      uniqueKeysWithValues: files.map {
        ($0.deletingPathExtension().lastPathComponent, try String(contentsOf: $0, encoding: .utf8))
      })
  }

  static func template(_ name: String) throws -> ReportTemplate {
    let text = String(decoding: try file("templates/report/\(name).mustache").bytes, as: UTF8.self)
    return ReportTemplate(text, partials: try partials())
  }

  private static let starterReports = PerStarter { name in
    let file = try file("templates/systems/\(name).yaml")
    return try report(String(decoding: file.bytes, as: UTF8.self), name: "\(name).yaml")
  }

  /// A starter's report, which all tests share.
  static func starter(_ name: String) throws -> Report { try starterReports(name) }

  static func markdown(_ report: Report) throws -> String {
    try MarkdownReport(report.result(.full)).render(template("analysis"))
  }

  static let starters = [
    "order-platform", "payments-ledger", "social-feed", "collaborative-editor", "iot-telemetry",
    "settlement-network",
  ]
}

extension MarkdownReview {
  /// Renders with the repository's partials.
  func render(template: SourceFile) throws -> String {
    try render(template: template, partials: Sample.partials())
  }
}

/// One value for each starter, which is built on first use and shared by all tests.
struct PerStarter<Value: Sendable>: Sendable {
  private let fixtures: [SharedFixture<Value>]

  init(_ build: @escaping @Sendable (String) throws -> Value) {
    fixtures = Sample.starters.map { name in SharedFixture { try build(name) } }
  }

  func callAsFunction(_ starter: String) throws -> Value {
    try fixtures[#require(Sample.starters.firstIndex(of: starter))].get()
  }
}

/// The starters' documents.
enum Rendered {
  static let markdown = PerStarter { try Sample.markdown(Sample.starter($0)) }
  static let page = PerStarter { try HTMLReportTests.page(Sample.starter($0)) }
  static let review = PerStarter { Review(try Sample.starter($0).result(.short)) }
  static let fullReview = PerStarter { try ReviewTests.document(Sample.starter($0)) }
  static let reviewPage = PerStarter { try HTMLReportTests.review(Sample.starter($0)) }
}

/// The number of cells in a table row. An escaped pipe does not end a cell.
func cells(_ row: Substring) -> Int {
  var count = -1
  var isEscaped = false
  for character in row {
    if character == "|", !isEscaped { count += 1 }
    isEscaped = character == "\\" && !isEscaped
  }
  return count
}
