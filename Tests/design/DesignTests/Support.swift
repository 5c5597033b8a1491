import Adviser
import Analysis
import Design
import Diagnostics
import EmbeddedFiles
import Knowledge
import SystemGraph
import SystemModel
import TestScale
import Testing

extension Analysis {
  /// The result of each requirement and other need, by its path.
  var needs: [String: Conclusion] {
    let all =
      requirements.stated.map { ($0.path, $0.conclusion) }
      + keyResults.map { ($0.path, $0.conclusion) }
    return Dictionary(all.map { ($0.joined(separator: "."), $1) }) { $1 }
  }
}

private let builtInFiles = EmbeddedFiles.below("knowledge").map {
  KnowledgeSource(
    path: $0.path, file: SourceFile(name: $0.path, text: $0.text), compact: $0.compact)
}

/// The built-in knowledge, and the user's own files on top of it.
func knowledge(adding own: [KnowledgeSource]) throws -> KnowledgeBase {
  let schema = FactTypes.schema.adding(definitionsOf: builtInFiles)
  let (base, problems) = KnowledgeBase.load([
    KnowledgeFiles(builtInFiles, schema: schema), KnowledgeFiles(own, schema: schema),
  ])
  try #require(problems.isEmpty)
  return base
}

let builtIn = SharedFixture { try knowledge(adding: []) }

func analyze(_ text: String, in knowledge: KnowledgeBase? = nil) throws -> Analysis {
  let file = SourceFile(name: "system.yaml", text: text)
  let (spec, problems) = SystemDescription.read(file)
  var options = AnalysisOptions()
  options.budgetCheck = CostEstimate.budgetCheck
  return Analyzer(knowledge: try knowledge ?? builtIn.get())
    .analyze(
      try #require(spec, "\(problems.map(\.message)) in\n\(text)"), in: file, options: options)
}

private let tables = SharedFixture { try Tables(builtIn.get()) }

/// The advice for a spec without an architecture.
func proposal(_ text: String) throws -> Proposal {
  let analysis = try analyze(text)
  try #require(Proposal.isNeeded(for: analysis))
  return try Proposal(for: analysis, by: tables.get())
}

func simplerDesign(_ text: String) throws -> SimplerDesign? {
  let tables = try tables.get()
  let analysis = try analyze(text)
  return SimplerDesign(analysis) { analysis.advice { tables } }
}

extension TargetDesign {
  var text: String { String(decoding: files[0].bytes, as: UTF8.self) }
}
