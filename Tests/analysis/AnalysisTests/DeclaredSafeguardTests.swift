import Knowledge
import SystemGraph
import Testing

@testable import Analysis

@Suite struct DeclaredSafeguardTests {
  @Test(arguments: [("get", false), ("put", true)])
  func `a call that only invokes reads is a read`(handler: String, hasEffect: Bool) throws {
    let analysis = try analyze(
      """
      services: {shelf: {idempotency_keys: false}}
      data: {book: {}}
      operations:
        ask: {calls: shelf, invokes: {\(handler): 1}}
        get: {service: shelf, reads: book}
        put: {service: shelf, writes: book}
      """, with: ProjectKnowledge.base)
    #expect(analysis.graph.operations[0].plan.calls.map(\.mayHaveSideEffect) == [hasEffect])
  }

  @Test(arguments: [("eventual", false), ("linearizable", true)])
  func `a missed inferred model is not reported as stated`(model: String, isStated: Bool) throws {
    let analysis = try analyze(
      """
      stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
      data: {handle: {store: db, invariants: [unique]}}
      operations: {claim: {writes: handle, requirements: {consistency: \(model)}}}
      """, with: ProjectKnowledge.base)
    let verdict = try #require(
      analysis.operations[0].results.first { $0.kind == .consistency && $0.hasGap })
    #expect(verdict.isStated == isStated)
  }
}
