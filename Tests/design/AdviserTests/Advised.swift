import Analysis
import Blueprints
import Design
import Diagnostics
import EmbeddedFiles
import Foundation
import GeneratedSpecs
import Knowledge
import Parallel
import SystemGraph
import SystemModel
import TestScale
import Testing
import YAMLDocument

@testable import Adviser

import struct Adviser.Decision

let builtInFiles = EmbeddedFiles.below("knowledge").map {
  KnowledgeSource(
    path: $0.path, file: SourceFile(name: $0.path, text: $0.text), compact: $0.compact)
}

func knowledge(from files: [KnowledgeSource]) -> KnowledgeBase {
  let schema = FactTypes.schema.adding(definitionsOf: files)
  return KnowledgeBase.load([KnowledgeFiles(files, schema: schema)]).0
}

let builtInKnowledge = SharedFixture { knowledge(from: builtInFiles) }

/// The adviser's files without their compact form, so that every expression is checked.
let tableFiles = builtInFiles.filter {
  $0.path.hasPrefix("knowledge/adviser/")
}.map { KnowledgeSource(path: $0.path, file: $0.file) }

let builtInTables = SharedFixture { try Tables(knowledge(from: tableFiles)) }

private let blueprints = BlueprintCatalog(
  builtIn: builtInFiles.compactMap { source in source.blueprintPath.map { ($0, source.file) } },
  added: [])

/// A spec, and the advice on it.
struct Advised: Sendable, CustomStringConvertible {
  let text: String
  let advice: SystemAdvice

  init(_ text: String, by tables: Tables? = nil) throws {
    let file = SourceFile(name: "spec.yaml", text: text)
    let (spec, problems) = SystemDescription.read(file, uses: .expanding(blueprints))
    guard let spec else { throw DiagnosticError(problems) }
    let facts = Analyzer(knowledge: try builtInKnowledge.get()).facts(of: spec, in: file)
    self.text = text
    advice = try Adviser.advise(facts, by: tables ?? builtInTables.get())
  }

  init(_ tree: YAMLValue) throws { try self.init(YAMLText.flow(tree)) }

  var description: String { text }
  var tree: YAMLValue { SpecTree(file)!.value }
  var graph: Graph { advice.subjects.graph }
  var file: SourceFile { advice.subjects.facts.file }

  /// Every text of the decisions, and then the result of each requirement.
  var texts: [String] {
    let all = advice.decisions
    let paragraphs = Paragraph.allCases.flatMap { advice.passages($0, of: all) }
    let failures = ChecklistFailure.allCases.flatMap { failure in
      advice.passages(of: all) { [$0.choice.failures[failure]] }
    }
    let forks = advice.passages(of: all) {
      [$0.fork?.text, $0.fork?.assumption, $0.fork?.question]
    }
    return (paragraphs + failures + forks).map(\.text) + all.compactMap(advice.fact)
      + advice.requirements.map { "\($0.kind.rawValue) of \($0.subject ?? "all"): \($0.status)" }
  }

  /// The advice with the analyses of the spec and of the written one.
  func proposal() throws -> Proposal {
    let analyzer = Analyzer(knowledge: try builtInKnowledge.get())
    return try Proposal(for: analyzer.analyze(graph.description, in: file), by: builtInTables.get())
  }

  /// The spec with the decisions' edits.
  ///
  /// - Throws: If it is not valid.
  func written() throws -> Advised {
    let tree = try #require(SpecWriter.spec(from: advice))
    return try Advised(
      String(decoding: tree.text(editing: file).editor.files[0].bytes, as: UTF8.self))
  }

  /// The spec without the values at some paths; `nil` if that is not valid.
  func omitting(_ paths: [[String]]) -> Advised? {
    func pruned(_ value: YAMLValue, _ paths: [ArraySlice<String>]) -> YAMLValue? {
      func child(_ key: String, _ value: YAMLValue) -> YAMLValue? {
        pruned(value, paths.filter { $0.first == key }.map { $0.dropFirst() })
      }
      if paths.isEmpty { return value }
      if paths.contains(where: \.isEmpty) { return nil }
      return switch value {
      case .map(let entries):
        .map(
          entries.compactMap { entry in child(entry.key, entry.value).map { .init(entry.key, $0) } }
        )
      case .list(let items): .list(items.enumerated().compactMap { child("\($0)", $1) })
      // A short form stands for its only key.
      case .text: nil
      }
    }
    return pruned(tree, paths.map { $0[...] }).flatMap { try? Advised($0) }
  }

  subscript(id: String) -> Decision? { advice.decisions.first { $0.id == id } }

  func all(_ topic: String) -> [Decision] { advice.decisions.filter { $0.topic == topic } }

  /// The decision of a table that covers an item.
  func decision(_ topic: String, about item: DataNode) -> Decision? {
    all(topic).first { $0.items.contains(item.name) }
  }

  func status(_ kind: RequirementKind, of subject: String) -> RequirementCoverage.Status? {
    advice.requirements.first { $0.kind == kind && $0.subject == subject }?.status
  }
}

private let environment = ProcessInfo.processInfo.environment

/// The advice on generated specs, in the order of their seeds. `ADVISER_SEED` is the first seed.
let generated = SharedFixture {
  let first = environment["ADVISER_SEED"].flatMap { Int($0) } ?? 0
  return try (0..<scaled(20_000, quick: 2_000)).map {
    try Advised(AdviceGenerator.spec(seed: first + $0))
  }
}

/// The advice on the valid specs that `EXTRA_SPECS` names.
let supplied = SharedFixture { () throws -> [Advised] in
  let paths = try extraSpecPaths()
  let specs = try paths.compactMap { path -> Advised? in
    let text = try String(contentsOfFile: path, encoding: .utf8)
    let file = SourceFile(name: path, text: text)
    let isValid = SystemDescription.read(file, uses: .expanding(blueprints)).0 != nil
    return isValid ? try Advised("\(text)\n# \(path)\n") : nil
  }
  if !paths.isEmpty { print("\(specs.count) of the \(paths.count) extra specs are valid.") }
  return specs
}

/// The specs on which a law must hold, with at most `limit` generated ones.
func lawSpecs(generating limit: Int = .max) throws -> [Advised] {
  let rare = try AdviceCases.rareShapes.map { try Advised($0) }
  return try Array(generated.get().prefix(limit)) + rare + supplied.get()
}

/// The examples of the built-in blueprints.
let blueprintExamples = SharedFixture {
  let folder = URL(filePath: #filePath).appending(path: "../../../../knowledge/blueprints")
  return try specPaths(below: folder.standardized.path).filter { $0.contains("/examples/") }
    .map { try Advised(String(contentsOfFile: $0, encoding: .utf8)) }
}

/// Checks specs in parallel, and fails with the violations of the first few that have any.
func expectLaw(
  on specs: [Advised], sourceLocation: Testing.SourceLocation = #_sourceLocation,
  violations: @Sendable (Advised) throws -> [String]
) {
  let failures = Chunks.map(specs, smallest: 2) { specs in
    specs.compactMap { spec -> String? in
      do {
        let found = try violations(spec)
        return found.isEmpty ? nil : (found.map { "- \($0)" } + [spec.text]).joined(separator: "\n")
      } catch {
        return "- \(error)\n\(spec)"
      }
    }
  }.flatMap(\.self)
  guard !failures.isEmpty else { return }
  let shown = failures.prefix(5).joined(separator: "\n")
  Issue.record(
    "\(failures.count) of \(specs.count) specs fail.\n\(shown)", sourceLocation: sourceLocation)
}
