import DSDesignKit
import Design
import JSONDocument
import Reporting
import TestScale
import Testing

/// Properties of the target design of generated requirements.
struct DesignLaws {
  private static let seeds = 0..<scaled(150, quick: 10)
  private static let designs = seeds.map { seed in
    SharedFixture {
      let sample = try Sample(RequirementsGenerator.spec(seed: seed))
      let design = try sample.result.design()
      // Analyzing the printed text also shows that the target is a valid spec.
      return (given: sample, design: design, target: try Sample(design.files[0]))
    }
  }

  @Test(arguments: seeds) func `the target is valid and stores every data item`(seed: Int) throws {
    let (_, design, target) = try Self.designs[seed].get()
    #expect(design.obstacles.isEmpty && target.result.warnings.isEmpty, "\(target.text)")
    for (name, item) in target.spec[at: "data"].entries {
      #expect(item[at: "store"].exists || item[at: "stores"].exists, "\(name) in\n\(target.text)")
    }
  }

  @Test(arguments: seeds) func `designing a target again changes nothing`(seed: Int) throws {
    let target = try Self.designs[seed].get().target
    let again = try target.result.design()
    #expect(String(decoding: again.files[0].bytes, as: UTF8.self) == target.text)
  }

  @Test(arguments: seeds) func `the report lists every serious finding of the target`(seed: Int)
    throws
  {
    let (given, _, target) = try Self.designs[seed].get()
    var options = ReportOptions()
    options.evidence = .none
    let report = try given.result.report(options: options)
    let serious = target.claims.filter { $0.severity >= .high }
    #expect(serious.allSatisfy { report.contains("`\($0.rule)`") }, "\(serious) in\n\(report)")
    #expect(serious.isEmpty || !report.contains("no serious problem"))
    let prose = report.replacing(#/(?s)```.*?```/#, with: "").split(whereSeparator: \.isWhitespace)
    #expect(prose.count { $0.contains(where: \.isLetter) } <= 900 - 135)
  }

  @Test(arguments: seeds) func `every changed requirement is listed`(seed: Int) throws {
    let (given, design, target) = try Self.designs[seed].get()
    #expect(given.spec[at: "requirements"] == target.spec[at: "requirements"])
    for (name, operation) in given.spec[at: "operations"].entries {
      let before = operation[at: "requirements"]
      let after = target.spec[at: "operations"][at: name][at: "requirements"]
      let changed = (before.entries + after.entries).map(\.key).filter {
        before[at: $0] != after[at: $0]
      }
      let listed = design.target.relaxed.filter { $0.subject == name }.map(\.requirement)
      #expect(Set(changed) == Set(listed), "\(name) in\n\(target.text)")
    }
  }

  @Test(arguments: seeds) func `no choice depends on a name`(seed: Int) throws {
    let (given, design, _) = try Self.designs[seed].get()
    // The new names sort in the opposite order.
    let text = zip(RequirementsGenerator.names.sorted(by: >), 10...).reduce(given.text) {
      $0.replacing($1.0, with: "n\($1.1)")
    }
    let renamed = try Sample(text).result.design().target
    #expect(renamed.stores.map(\.summary) == design.target.stores.map(\.summary))
    #expect(renamed.choices.map(\.id).sorted() == design.target.choices.map(\.id).sorted())
  }

  @Test func `equal stores get equal fixes, even behind stores that have none`() throws {
    let products = Array(repeating: "redis", count: 3) + Array(repeating: "postgresql", count: 5)
    func each(_ entry: (Int) -> String) -> String {
      products.indices.map(entry).joined(separator: ", ")
    }
    let sample = try Sample(
      """
      dsdesign: 1
      system: {name: Many stores, stage: production}
      requirements: {data_loss: none}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {\(each { "s\($0): {product: \(products[$0]), replicas: [r/a, r/b, r/c], failover: {mode: automatic}}" })}
      data: {\(each { "d\($0): {store: s\($0), class: order}" })}
      operations: {save: {writes: [\(each { "d\($0)" })]}}
      """)
    let target = try Sample(sample.result.design().files[0])
    for index in 3..<products.count {
      let settings = target.spec[at: "stores"][at: "s\(index)"][at: "settings"]
      #expect(settings[at: "synchronous_standby_names"].exists, "s\(index) in\n\(target.text)")
    }
  }
}
