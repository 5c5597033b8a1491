import Analysis
import Foundation
import GeneratedSpecs
import SystemModel
import TestScale
import Testing
import YAMLDocument

@testable import Design

/// Properties of the target design of generated requirements. Set `DESIGN_SEEDS` to test more specs.
struct DesignLaws {
  static let seeds =
    0..<(ProcessInfo.processInfo.environment["DESIGN_SEEDS"].flatMap { Int($0) }
    ?? scaled(60, quick: 3))
  private static let designs = seeds.map { seed in
    SharedFixture { try Proposal(RequirementsGenerator.spec(seed: seed)) }
  }

  @Test(arguments: seeds) func `the target is valid and stores every data item`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    #expect(design.target.obstacles == [], "\(design.text)")
    #expect(
      try analyze(design.text).facts.graph.data.allSatisfy { !$0.stores.isEmpty }, "\(design.text)")
  }

  @Test(arguments: seeds) func `every item is placed in exactly one new store`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    let own = try #require(design.given["data"]).keys
    #expect(
      design.target.stores.flatMap(\.items).filter(own.contains).sorted() == own.sorted(),
      "\(design.text)")
  }

  @Test(arguments: seeds) func `cost alone never rules out the relational database`(seed: Int)
    throws
  {
    let design = try Self.designs[seed].get()
    for store in design.target.stores
    where ["key-value", "distributed-sql"].contains(store.archetype) {
      let reason = try #require(store.justification, "\(design.text)")
      #expect(!reason.contains(/a month more|more work|no better|lower\. $/), "\(design.text)")
    }
  }

  @Test(arguments: seeds) func `designing a target again changes nothing`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    let again = try Proposal(design.text)
    #expect(again.choices == [] && !again.target.isChanged, "\(design.text)")
  }

  @Test(arguments: seeds) func `the target keeps the original requirements`(seed: Int) throws {
    let design = try Self.designs[seed].get()
    #expect(design.given["requirements"] == design.spec["requirements"])
    for operation in try #require(design.given["operations"]).entries {
      let after = design.spec["operations", operation.key]
      #expect(
        after != nil && operation.value["requirements"] == after?["requirements"],
        "\(operation.key)")
    }
  }

  @Test(arguments: seeds) func `no choice depends on a name`(seed: Int) throws {
    let (given, design) = (RequirementsGenerator.spec(seed: seed), try Self.designs[seed].get())
    // The new names sort in the opposite order.
    let text = zip(RequirementsGenerator.names.sorted(by: >), 10...).reduce(given) {
      $0.replacing($1.0, with: "n\($1.1)")
    }
    let (before, after) = (design.target, try Proposal(text).target)
    #expect(after.stores.map(\.summary) == before.stores.map(\.summary), "\(given)")
    #expect(after.choices.map(\.id).sorted() == before.choices.map(\.id).sorted(), "\(given)")
    #expect(after.score.cost.total == before.score.cost.total, "\(given)")
  }

  /// The requirements of seed 8 conflict, and its search reaches the limit.
  @Test(arguments: Set(seeds).union(runsFullTests ? [8] : []).sorted())
  func `an unrelated item changes no other group's design`(seed: Int) throws {
    let given = RequirementsGenerator.spec(seed: seed)
    let design =
      try Self.seeds.contains(seed) ? Self.designs[seed].get() : Proposal(given)
    let extended = try Proposal(
      given.replacing(
        "\ndata:\n", with: "\ndata:\n  themes: {class: preferences, size: 1MB}\n")
        + "  restyle: {writes: [themes], rate: 1/min}\n")
    #expect(extended.store(of: "themes") != nil)
    func outline(_ proposal: Proposal) -> [String] {
      let stores = (design.given["data"]?.entries ?? []).map { item in
        "\(item.key): \(proposal.store(of: item.key).map { "\($0.product), \($0.layout)" } ?? "")"
      }
      // A search that stops at its limit may not have tried every pattern, and its report says so.
      if design.target.searched.isExhausted { return stores }
      let choices = proposal.target.choices.filter {
        RequirementsGenerator.names.contains($0.subject)
      }
      return stores + choices.map { "\($0.id)@\($0.subject)" }.sorted()
    }
    #expect(outline(extended) == outline(design), "\(given)")
  }

  @Test(arguments: seeds)
  func `an easier spec misses a further requirement only for a better score`(seed: Int) throws {
    let (given, design) = (RequirementsGenerator.spec(seed: seed), try Self.designs[seed].get())
    func shortfalls(_ proposal: Proposal) -> Set<String> {
      // The operations and stores that two designs add need not have the same names.
      Set(
        proposal.shortfalls.map {
          "\($0.requirement)@\(RequirementsGenerator.names.contains($0.subject) ? $0.subject : "")"
        })
    }
    let easings = RequirementsGenerator.easings.filter { given.contains($0.from) }
    try #require(!easings.isEmpty)
    for easing in runsFullTests ? easings : [easings[seed % easings.count]] {
      let easier = try Proposal(given.replacing(easing.from, with: easing.to))
      // Only `on_partition: continue` permits home regions, which can meet other requirements too.
      if design.text.contains("home: per-item"), !easier.text.contains("home: per-item"),
        easing.from.contains("on_partition")
      {
        continue
      }
      let added = shortfalls(easier).subtracting(shortfalls(design)).sorted()
      #expect(
        added == [] || easier.target.score.isBetter(than: design.target.score),
        "with \(easing) in\n\(given)")
    }
  }

  @Test(arguments: seeds) func `the reason for each rejection is true`(seed: Int) throws {
    let (given, design) = (RequirementsGenerator.spec(seed: seed), try Self.designs[seed].get())
    #expect(design.target.searched.count == 1 || !design.target.alternatives.isEmpty, "\(given)")
    var winner = design.target.score
    // The alternatives were ranked on the relaxed requirements, which the target then restores.
    if design.target.isRestored {
      let edits = design.target.resolutions.flatMap(\.edits).filter(\.isRequirement)
      let settled = try #require(SpecEditor(design.target.analysis.facts.file).applying(edits))
      winner = Score(try analyze(String(decoding: settled.files[0].bytes, as: UTF8.self)))
    }
    for other in design.target.alternatives {
      let refutation = other.refutation(given: winner)
      #expect(refutation == nil, "\(other.summary): \(other.reason)\n\(given)")
    }
  }
}
