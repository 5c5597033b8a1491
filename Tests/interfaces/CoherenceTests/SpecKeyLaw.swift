import DSDesignKit
import Foundation
import JSONDocument
import DataFormats
import ReportBuilder
import TestScale
import Testing
import Verification
import YAMLDocument

@testable import Analysis
@testable import Design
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

  private struct Question: Hashable {
    let kind: RequirementKind
    let subject: String
  }

  /// Strict and lenient requirements for the examples that do not state their own.
  private static let probes = [
    """
    requirements: {consistency: linearizable, session: read-your-writes, staleness: 1m, ordering: per-key,
      atomicity: all-or-nothing, exactly_once: true, on_partition: refuse, survive: zone, data_loss: none,
      recovery_time: 5m, tolerate_faults: 1, availability: 99.9%, latency: {p99: 1s}, deadline: 10m}
    constraints: {budget: 1, managed_only: true}
    """,
    """
    requirements: {consistency: eventual, staleness: 1d, atomicity: eventual, on_partition: continue,
      data_loss: 1h, recovery_time: 1d}
    """,
  ]

  private let root = URL(fileURLWithPath: #filePath + "/../../../..").standardized.path
  private let knowledge: KnowledgeBase
  private let blueprints = Session().blueprints

  init() throws { knowledge = try Session().knowledge(withExamples: true) }

  @Test func `every key changes a result or is documented as descriptive`() throws {
    let manual = try String(contentsOfFile: root + "/docs/reference/format.md", encoding: .utf8)
    let paragraph = manual.components(separatedBy: "\n\n").first {
      $0.hasPrefix("These keys are descriptive")
    }
    let descriptive = Set((paragraph ?? "").matches(of: /`([^`]+)`/).map { String($0.1) })
    let paths = SpecKey.all.filter { !$0.field.isRequired }.reduce(into: [:]) {
      $0[$1.field.id] = $1.path
    }
    #expect(paths.count > 200 && descriptive.isSubset(of: paths.values))

    let examples = try examples()
    let users = users(among: examples)
    var baselines: [Int: [String]] = [:]
    for (id, path) in paths.sorted(by: <) where !descriptive.contains(path) {
      // The examples of a rule that names the key are the most likely to depend on it.
      let name = "." + id.prefix { $0 != " " }
      let all = users[id] ?? []
      let likely = all.filter { examples[$0].condition.contains(name) }
      let hasEffect = (likely + all).contains { index in
        let example = examples[index]
        let reduced = example.node.editingKeys { $0.id == id ? nil : $1 }
        guard let changed = results(of: reduced, in: example.file) else { return false }
        baselines[index] = baselines[index] ?? results(of: example.node, in: example.file)
        #expect(baselines[index] != nil, "an example for \(path) is invalid")
        return changed != baselines[index]
      }
      #expect(hasEffect, "\(path) changes no result in \(all.count) examples")
    }
  }

  @Test(arguments: 0..<scaled(8, quick: 1))
  func `some value of a key changes each result that its declaration names`(part: Int) throws {
    let examples = try examples()
    let users = users(among: examples)
    let probes = try Self.probes.map {
      try #require(YAMLComposer.compose(SourceFile(name: "probe", text: $0)).0)
    }
    for (position, key) in SpecKey.all.enumerated() where position % 8 == part {
      var unread = Set(key.field.affects)
      for example in (users[key.field.id] ?? []).lazy.map({ examples[$0] }) where !unread.isEmpty {
        for spec in probes.map(example.node.merging) {
          guard let before = conclusions(of: spec, in: example.file) else { continue }
          for variant in key.variants(of: spec) where !unread.isEmpty {
            guard let after = conclusions(of: variant, in: example.file) else { continue }
            // A key that states a requirement decides whether it has a result at all.
            let isStatement =
              key.path.hasPrefix("constraints.") || key.path.hasPrefix("requirements.")
              || key.field.key == "resident"
            unread.subtract(
              before.filter { after[$0] != $1 && (isStatement || after[$0] != nil) }.keys.map(
                \.kind))
          }
        }
      }
      #expect(unread.isEmpty, "no value of \(key.path) changes \(unread.map(\.rawValue).sorted())")
    }
  }

  /// The examples that have each key.
  private func users(among examples: [Example]) -> [String: [Int]] {
    var users: [String: [Int]] = [:]
    for (index, example) in examples.enumerated() {
      _ = example.node.editingKeys { field, value in
        if users[field.id]?.last != index { users[field.id, default: []].append(index) }
        return value
      }
    }
    return users
  }

  /// The status and figure of each result, or `nil` if the spec is invalid.
  private func conclusions(of node: YAMLNode, in file: SourceFile) -> [Question: String]? {
    analysis(of: node, in: file).map { analysis in
      let pairs = analysis.requirements.all.filter(\.isStated).map { result in
        let figure = result.checked.basis == .estimate ? result.checked.attained : ""
        return (
          Question(kind: result.kind, subject: result.subject.path),
          "\(result.checked.status) \(result.conclusion.status) \(figure)"
        )
      }
      return Dictionary(pairs, uniquingKeysWith: +)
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
    return all
  }

  private func analysis(of node: YAMLNode, in file: SourceFile) -> Analysis? {
    let complete = ExampleRunner.addingRequiredKeys(node)
    guard
      let spec = SystemDescription.decode(
        complete, in: file, uses: .expanding(blueprints)
      ).0
    else { return nil }
    var options = AnalysisOptions(today: "2026-01-01")
    options.remediesPerRule = 0
    options.budgetCheck = CostEstimate.budgetCheck
    return Analyzer(knowledge: knowledge).analyze(spec, in: file, options: options)
  }

  /// Returns the conclusions about a spec, without the parts of a report that only quote the spec,
  /// or `nil` if the spec is invalid.
  private func results(of node: YAMLNode, in file: SourceFile) -> [String]? {
    guard let analysis = analysis(of: node, in: file) else { return nil }
    let report = JSONReport(Report(analysis).result(), withFixes: false).value
    var results = analysis.findings.map {
      "\(Sample.Claim($0)) \($0.isAccepted) \($0.instead.text)"
    }
    results += analysis.approachChoices.map { "\($0.current?.id ?? "") \($0.simplest?.id ?? "")" }
    results += analysis.preparedClaims(keeping: []).map(\.id)
    results += analysis.requirements.all.map { "\($0.conclusion.status)" }
    results += analysis.clashes.map { "\($0.settled ?? -1)" }
    results += Shortfall.all(in: analysis).map(\.reason)
    results.append("\(CostEstimate(analysis.facts, knowledge).total)")
    // Simulations are slow, so their size stands in for their results.
    results += analysis.facts.all(.coordination).map {
      "\(analysis.simulationInputs.coordination($0.name)?.holders ?? 0)"
    }
    return results
      + ["numbers", "budgets", "verification"].map {
        JSONWriter.text(report[at: $0], pretty: false)
      }
  }
}
