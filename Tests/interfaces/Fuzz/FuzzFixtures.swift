import Analysis
import Diagnostics
import EmbeddedFiles
import DataFormats
import Knowledge
import ReportBuilder
import SystemModel

/// Fixtures shared by all inputs in a process.
enum FuzzFixtures {
  static let sources = EmbeddedFiles.below("knowledge").map {
    KnowledgeSource(
      path: $0.path, file: SourceFile(name: $0.path, text: $0.text), compact: $0.compact)
  }
  static let schema = FactTypes.schema.adding(definitionsOf: sources)
  static let files = KnowledgeFiles(sources, schema: FactTypes.schema)
  static let knowledge = KnowledgeBase.load([files]).0
  static let products = knowledge.catalogue

  static let platform: Analysis = {
    let file = SourceFile(name: "platform.yaml", text: template("systems/order-platform.yaml"))
    guard let description = SystemDescription.read(file).0 else { fatalError("no order platform") }
    return Analyzer(knowledge: knowledge).analyze(description, in: file)
  }()

  /// CPU time for the order platform's JSON report, including the rule compilation that a command
  /// would need.
  static let platformSeconds: Double = {
    _ = knowledge
    let start = Usage.now.seconds
    _ = JSONReport(Report(platform).result()).text()
    return Usage.now.seconds - start
  }()

  static func template(_ path: String) -> String {
    EmbeddedFiles.text(of: "templates/\(path)") ?? ""
  }
}
