import Analysis
import Knowledge
import Quantities
import SystemGraph
import SystemModel
import TestScale
import Testing

/// Compares the analysis with theory on small cases. CI runs a seeded sample, and the full run all.
struct TextbookLaws {
  private static func sample<Element>(_ all: [Element], quick: Int) -> ArraySlice<Element> {
    var generator = SeededGenerator(seed: 1)
    return all.shuffled(using: &generator).prefix(scaled(all.count, quick: quick))
  }

  private func hazards(in spec: String, of family: TextbookFamily) throws -> (Analysis, [String]) {
    var options = AnalysisOptions()
    options.remediesPerRule = 0
    let analysis = try analyze(spec, with: ProjectKnowledge.base, options: options)
    let found = analysis.findings.filter {
      $0.rule.severity >= .medium && family.categories.contains($0.rule.category)
    }
    return (analysis, found.map(\.fingerprint))
  }

  @Test(arguments: TextbookFamily.all.map(\.name))
  func `a hazard has a finding on every route that reaches it, and a safe design has none`(
    name: String
  ) throws {
    let family = try #require(TextbookFamily.all.first { $0.name == name })
    #expect(Set(family.cases.map(\.isSafe)).count == 2)
    let all = family.cases.flatMap { sample in sample.routes.map { (sample, $0) } }
    for (sample, route) in Self.sample(all, quick: 24) {
      let spec = sample.spec(by: route, beside: .absent)
      let (analysis, found) = try hazards(in: spec, of: family)
      // A caller waits even for a call that it can do without.
      if TextbookCase.Route.exempt.contains(route), name != "latency" {
        var free = sample
        free.requirement = ""
        let own = try hazards(in: free.spec(by: route, beside: .absent), of: family).1
        #expect(found == own, "\(route): \(found) in\n\(spec)")
        continue
      }
      #expect(found.isEmpty == sample.isSafe, "\(route): \(found) in\n\(spec)")
      if !sample.isSafe, !sample.requirement.isEmpty {
        #expect(!Verdict(analysis).isClear, "\(route) is approved:\n\(spec)")
      }
    }
  }

  @Test(arguments: TextbookFamily.all.map(\.name))
  func `an unrelated safeguard hides no hazard`(name: String) throws {
    let family = try #require(TextbookFamily.all.first { $0.name == name })
    let all = family.cases.filter { !$0.isSafe }.flatMap { sample in
      TextbookCase.Bystander.allCases.dropFirst().flatMap { bystander in
        sample.routes.prefix(2).map { sample.spec(by: $0, beside: bystander) }
      }
    }
    for spec in Self.sample(all, quick: 10) {
      #expect(try !hazards(in: spec, of: family).1.isEmpty, "\(spec)")
    }
  }

  @Test func `requirements flow around a cycle of calls`() throws {
    let analysis = try analyze(
      """
      services: {a: {}, b: {}}
      operations:
        first: {service: a, calls: [b], requirements: {survive: zone}}
        second: {service: b, calls: [a], requirements: {recovery_time: 1m}}
      """, with: ProjectKnowledge.base)
    for operation in analysis.facts.graph.operations {
      let required = operation.plan.requirements
      #expect(required.survive?.value == .zone && required.recoveryTime?.value == .seconds(60))
    }
  }

  @Test func `a call whose handlers differ raises a question, and no all-clear`() throws {
    let analysis = try analyze(
      """
      services: {app: {}}
      stores: {strong: {product: etcd}, weak: {product: etcd, settings: {serializable: true}}}
      data: {a: {store: strong}, b: {store: weak}}
      operations:
        entry: {calls: [app], requirements: {consistency: linearizable}}
        first: {service: app, reads: [a]}
        second: {service: app, reads: [b]}
      """, with: ProjectKnowledge.base)
    #expect(analysis.questions.first?.facts == ["operations.entry.invokes"])
    #expect(Verdict(analysis).status == .incomplete)
  }
}
