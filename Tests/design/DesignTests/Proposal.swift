import Analysis
import Design
import Diagnostics
import EmbeddedFiles
import Foundation
import Knowledge
import SystemGraph
import SystemModel
import TestScale
import Testing
import YAMLDocument

/// A spec and its target design.
struct Proposal: Sendable {
  static let fixtures = URL(fileURLWithPath: #filePath + "/../../../Fixtures").standardized

  /// The design with products.
  let target: TargetDesign
  /// The target spec, with maps in place of short forms.
  let spec: YAMLValue
  /// The original spec, in the same form.
  let given: YAMLValue

  init(_ text: String) throws { try self.init(analyze(text)) }

  init(_ analysis: Analysis) throws {
    target = Designer.deployment(of: try #require(Designer.target(of: analysis)))
    func tree(_ analysis: Analysis) throws -> YAMLValue {
      let file = try #require(SpecTree(analysis.facts.file)).file(named: "tree.yaml")
      return YAMLValue(try #require(YAMLComposer.compose(file).0))
    }
    (spec, given) = (try tree(target.analysis), try tree(analysis))
  }

  var text: String { String(decoding: target.files[0].bytes, as: UTF8.self) }

  /// Each choice as `option@subject`.
  var choices: [String] { target.choices.map { "\($0.id)@\($0.subject)" } }

  /// The requirements that the target does not meet.
  var shortfalls: [Shortfall] { target.score.shortfalls.filter { $0.size > 0 } }

  var needs: [String: Conclusion] { target.needs }

  /// The new store that is the source of truth for an item.
  func store(of item: String) -> TargetDesign.NewStore? {
    target.stores.first { $0.items.contains(item) }
  }
}

extension TargetDesign {
  /// The result of each requirement and other need, by its path.
  var needs: [String: Conclusion] {
    let all =
      analysis.requirements.stated.map { ($0.path, $0.conclusion) }
      + analysis.keyResults.map { ($0.path, $0.conclusion) }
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

extension YAMLValue {
  /// The items of a list, or else the value itself.
  private var asList: [YAMLValue] { if case .list(let items) = self { items } else { [self] } }

  /// The items of a list, or else the value itself, as text.
  var words: [String] { asList.compactMap(\.text) }

  /// The places at which a value differs from this pattern.
  ///
  /// A map matches if its entries do, whatever other keys the value has. A list matches item by
  /// item, and a scalar stands for a list of one. `absent` matches only a missing value.
  func mismatches(in value: YAMLValue?, at path: String = "") -> [String] {
    let difference = [
      "\(path) is \(value.map { YAMLText.flow($0) } ?? "absent"), not \(YAMLText.flow(self))"
    ]
    guard let value else { return self == "absent" ? [] : difference }
    switch self {
    case .text: return value.asList == [self] ? [] : difference
    case .map(let entries):
      return entries.flatMap { $0.value.mismatches(in: value[$0.key], at: "\(path).\($0.key)") }
    case .list(let items):
      guard items.count == value.asList.count else { return difference }
      return items.indices.flatMap {
        items[$0].mismatches(in: value.asList[$0], at: "\(path)[\($0)]")
      }
    }
  }

  /// Sets the value at a path, or removes it if the value is `absent`. A step is named by its `do`.
  func setting(_ path: ArraySlice<String>, to value: YAMLValue) throws -> YAMLValue? {
    guard let key = path.first else { return value == "absent" ? nil : value }
    if case .list(var steps) = self {
      let index = try #require(steps.firstIndex { $0["do"]?.text == key }, "no step \(key)")
      let step = try steps[index].setting(path.dropFirst(), to: value)
      steps.replaceSubrange(index...index, with: step.map { [$0] } ?? [])
      return .list(steps)
    }
    try #require(self[key] != nil || path.count == 1 && value != "absent", "no key \(key)")
    var map = self
    map[key] = try (self[key] ?? [:]).setting(path.dropFirst(), to: value)
    return map
  }
}
