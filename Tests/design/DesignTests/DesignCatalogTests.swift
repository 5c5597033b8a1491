import Analysis
import Diagnostics
import Knowledge
import SystemModel
import Foundation
import TestScale
import Testing
import YAMLDocument

@testable import Design

/// The designer's options in `knowledge/decisions/` agree with its code, the handbook and the tests.
struct DesignCatalogTests {
  private func options() throws -> [DecisionOption] {
    try builtIn.get().topics.flatMap(\.options)
  }

  @Test func `the catalog names exactly the registered rewrites`() throws {
    let named = Set(try options().compactMap(\.recipe.rewrite))
    #expect(named.symmetricDifference(Rewrites.all.keys).sorted() == [])
  }

  @Test func `only topics that the designer decides have edits and rewrites`() throws {
    let unused = try builtIn.get().topics.filter { $0.use == nil }.flatMap(\.options)
    #expect(unused.filter { $0.recipe.rewrite != nil || $0.recipe.edits != nil }.map(\.id) == [])
  }

  // The designer skips an option that makes the spec invalid, so a typo would go unnoticed.
  @Test func `the edits of every option are valid spec keys and values`() throws {
    let sections: [SubjectKind: String] = [
      .operation: "operations", .data: "data", .store: "stores", .service: "services",
    ]
    for topic in try builtIn.get().topics {
      for option in topic.options {
        for edit in option.recipe.edits?.entries ?? [] {
          let value = edit.value["*"].map { YAMLValue.map([.init("any", $0)]) } ?? edit.value
          let path = [sections[topic.subject] ?? topic.subject.rawValue, "any", edit.key]
          #expect(SpecFormat.accepts(value, at: path), "\(option.id): \(edit.key)")
        }
      }
    }
  }

  @Test func `every pattern has a handbook page with sources`() throws {
    let sourced = try builtIn.get().articles.filter { !$0.sources.isEmpty }.map(\.id)
    let pages = Set(try options().compactMap(\.recipe.page))
    #expect(pages.count > 20)
    #expect(pages.subtracting(sourced).sorted() == [])
  }

  @Test func `every pattern is expected by a design case`() throws {
    let cases = try ["protocols", "data-paths", "steering", "defaults", "approach", "kinds"]
      .flatMap(
        DesignCase.all(in:))
    // The examples of a topic cover the options that the analysis weighs too.
    let topics = try builtIn.get().topics.filter { Approach.aspect(of: $0) == nil }
    let patterns = Set(topics.flatMap(\.options).filter { $0.recipe.page != nil }.map(\.id))
    // `events-in-table` falls back on the same brokers, so these two win only on cost.
    let rivals = ["events-in-log", "events-in-queue"]
    #expect(patterns.subtracting(rivals + cases.flatMap(\.options)).sorted() == [])
  }

  @Test func `every pattern that is built has a test`() throws {
    let built = try options().filter { $0.recipe.page != nil && !$0.recipe.build.isEmpty }
    #expect(built.filter(\.recipe.test.isEmpty).map(\.id) == [])
  }

  @Test func `a text without its figure is an error, and not a dropped sentence`() throws {
    let option = try #require(try options().first { $0.id == "cache" })
    var texts = RecipeTexts(["ttl": "5 s"], subject: "view")
    #expect(!texts.fill(option.recipe.build).isEmpty)
    #expect(texts.missing.contains("ratio") && !texts.missing.contains("ttl"))
  }

  /// The paths of the realistic requirement specs, shortest first.
  private static func requirementSpecs() throws -> [String] {
    let folder = Proposal.fixtures.appending(path: "designs").path
    let sizes = try FileManager.default.contentsOfDirectory(atPath: folder).map {
      (try Data(contentsOf: URL(fileURLWithPath: "\(folder)/\($0)")).count, $0)
    }
    return sizes.sorted(by: <).prefix(scaled(sizes.count, quick: 3)).map(\.1)
  }

  @Test(arguments: try requirementSpecs())
  func `a realistic design has no flaw and lacks no figure`(name: String) throws {
    let url = Proposal.fixtures.appending(path: "designs/\(name)")
    let proposal = try Proposal(String(contentsOf: url, encoding: .utf8))
    #expect(!proposal.target.stores.isEmpty)
    // A design never changes the steps that the spec gives, so their flaws are only reported.
    let flaws = proposal.target.score.flaws.filter {
      proposal.given["operations", $0.subject]?["steps"] == nil
    }
    #expect(flaws.map(\.text) == [])
    #expect(proposal.target.obstacles == [])
  }
}
