import Analysis
import Design
import Diagnostics
import SystemGraph
import SystemModel
import Testing

/// The outlines in a saved target keep their effect, although `design` no longer writes one.
struct OutlineTests {
  private func charge(_ outline: String, stage: String = "greenfield") throws -> Analysis {
    try analyze(
      """
      dsdesign: 1
      system: {name: Example, stage: \(stage)}
      topology: {regions: {eu: {zones: [a, b, c]}}}
      services: {cards: {external: true, idempotency_keys: true}}
      stores: {db: {product: postgresql, replicas: [eu/a]}}
      data: {bills: {class: money, store: db}}
      operations: {charge: {writes: [bills], calls: [cards], requirements: {exactly_once: true}, outline: [\(outline)]}}
      """)
  }

  @Test(arguments: [
    ("intent-then-call", "greenfield", true), ("intent-then-call", "production", false),
    ("", "greenfield", false),
  ])
  func `only the outline of a new system gives "to implement"`(
    outline: String, stage: String, hasEffect: Bool
  ) throws {
    let analysis = try charge(outline, stage: stage)
    #expect(analysis.needs.values.contains { $0.status == .toImplement } == hasEffect)
    #expect(analysis.outlines.warnings.count == (stage == "production" ? 1 : 0))
    #expect(!Proposal.isNeeded(for: analysis) && !Verdict(analysis).isClear)
  }
}
