import DSDesignKit
import Design
import Foundation
import JSONDocument
import Reporting
import Testing
import Verification
import YAMLDocument

@testable import Analysis
@testable import SystemModel

/// No key of the format is silently ignored.
///
/// A key has an effect if removing it from some spec changes a result. The specs are the examples
/// of the built-in rules and those in `Tests/Fixtures/key-effects.yaml`. A required key cannot be
/// removed, so the key that contains it is tested instead.
struct SpecKeyLaw {
  private struct Example {
    let node: YAMLNode
    let file: SourceFile
    /// The condition of the rule that the example illustrates.
    var condition = ""
  }

  private let root = URL(fileURLWithPath: #filePath + "/../../../..").standardized.path
  private let knowledge: KnowledgeBase
  private let blueprints = Session().blueprints

  init() throws { knowledge = try Session().knowledge(withExamples: true) }

  @Test func `every key changes a result or is documented as descriptive`() throws {
    let manual = try String(contentsOfFile: root + "/docs/format.md", encoding: .utf8)
    let paragraph = manual.components(separatedBy: "\n\n").first {
      $0.hasPrefix("These keys are descriptive")
    }
    let descriptive = Set((paragraph ?? "").matches(of: /`([^`]+)`/).map { String($0.1) })
    var paths: [String: String] = [:]
    collectKeys(of: SystemDescription.syntax, at: "", into: &paths)
    #expect(paths.count > 200 && descriptive.isSubset(of: paths.values))

    let examples = try examples()
    var users: [String: [Int]] = [:]
    for (index, example) in examples.enumerated() {
      _ = filter(example.node, SystemDescription.syntax) { field in
        if users[field.id]?.last != index { users[field.id, default: []].append(index) }
        return true
      }
    }
    var baselines: [Int: [String]] = [:]
    for (id, path) in paths.sorted(by: <) where !descriptive.contains(path) {
      // The examples of a rule that names the key are the most likely to depend on it.
      let name = "." + id.prefix { $0 != " " }
      let all = users[id] ?? []
      let likely = all.filter { examples[$0].condition.contains(name) }
      let hasEffect = (likely + all).contains { index in
        let example = examples[index]
        let reduced = filter(example.node, SystemDescription.syntax) { $0.id != id }
        guard let changed = results(of: reduced, in: example.file) else { return false }
        baselines[index] = baselines[index] ?? results(of: example.node, in: example.file)
        #expect(baselines[index] != nil, "an example for \(path) is invalid")
        return changed != baselines[index]
      }
      #expect(hasEffect, "\(path) changes no result in \(all.count) examples")
    }
  }

  private func examples() throws -> [Example] {
    let file = try SourceFile.contents(ofFile: root + "/Tests/Fixtures/key-effects.yaml")
    var all = try #require(YAMLComposer.compose(file).0?.items).map {
      Example(node: $0, file: file)
    }
    for rule in knowledge.findings {
      guard let file = rule.examples.file else { continue }
      all += (rule.examples.caught + rule.examples.allowed).map {
        Example(node: $0, file: file, condition: rule.when.source)
      }
    }
    all += knowledge.decisions.flatMap(\.examples).map { Example(node: $0.system, file: $0.file) }
    return all
      + knowledge.checklist.flatMap(\.examples).map { Example(node: $0.system, file: $0.file) }
  }

  /// Returns the conclusions about a spec, without the parts of a report that only quote the spec,
  /// or `nil` if the spec is invalid.
  private func results(of node: YAMLNode, in file: SourceFile) -> [String]? {
    let complete = ExampleRunner.addingRequiredKeys(node)
    guard
      let spec = SystemDescription.decode(
        complete, in: file, uses: .expanding(blueprints)
      ).0
    else { return nil }
    var options = AnalysisOptions(today: "2026-01-01")
    options.remediesPerRule = 0
    let analysis = Analyzer(knowledge: knowledge).analyze(
      spec, in: file, options: options)
    let report = JSONReport(Report(analysis), withFixes: false).value
    let checklist = ChecklistStage(analysis: analysis)
    var results = analysis.findings.map {
      "\(Sample.Claim($0)) \($0.isAccepted) \($0.instead.text)"
    }
    results += analysis.decisions.map { "\($0.option.id) \($0.verdicts.map(\.score))" }
    results += knowledge.checklist.map { checklist.prepare($0).answer?.rawValue ?? "" }
    let score = Score(analysis)
    results += score.misses.map(\.clause) + ["\(score.cost.total)"]
    // Simulations are slow, so their size stands in for their results.
    results += analysis.facts.all(.coordination).map {
      "\(analysis.simulationInputs.coordination($0.name)?.holders ?? 0)"
    }
    return results
      + ["numbers", "budgets", "verification"].map {
        JSONWriter.text(report[at: $0], pretty: false)
      }
  }

  /// Finds the first path to each optional key.
  private func collectKeys(of syntax: Syntax, at path: String, into paths: inout [String: String]) {
    switch syntax {
    case .list(let item, _): collectKeys(of: item, at: path + "[]", into: &paths)
    case .map(let item): collectKeys(of: item, at: path + ".NAME", into: &paths)
    case .either(let forms): for form in forms { collectKeys(of: form, at: path, into: &paths) }
    case .record(let record):
      for field in record.fields where !field.isDerived && paths[field.id] == nil {
        let path = path.isEmpty ? field.key : "\(path).\(field.key)"
        if !field.isRequired { paths[field.id] = path }
        collectKeys(of: field.syntax, at: path, into: &paths)
      }
    default: break
    }
  }

  /// Removes the fields that `keeps` rejects. The remaining nodes keep their locations.
  private func filter(_ node: YAMLNode, _ syntax: Syntax, keeps: (FieldDescriptor) -> Bool)
    -> YAMLNode
  {
    let content: YAMLNode.Content
    switch (syntax, node.content) {
    case (.either(let forms), _): return forms.reduce(node) { filter($0, $1, keeps: keeps) }
    case (.list(let item, _), .sequence(let items)):
      content = .sequence(items.map { filter($0, item, keeps: keeps) })
    case (.map(let item), .mapping(let pairs)):
      content = .mapping(
        pairs.map { YAMLPair(key: $0.key, value: filter($0.value, item, keeps: keeps)) })
    case (.record(let record), .mapping(let pairs)):
      content = .mapping(
        pairs.compactMap { pair in
          guard let field = record.fields.first(where: { pair.isNamed($0.key) }) else {
            return pair
          }
          guard keeps(field) else { return nil }
          return YAMLPair(key: pair.key, value: filter(pair.value, field.syntax, keeps: keeps))
        })
    default: return node
    }
    return YAMLNode(content: content, span: node.span)
  }
}

extension FieldDescriptor {
  /// Identifies the declaration, which several records can share.
  fileprivate var id: String { "\(key) \(doc)" }
}
