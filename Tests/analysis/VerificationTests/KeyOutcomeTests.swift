import Testing

@testable import Verification

/// One idempotency key has one outcome.
@Suite struct KeyOutcomeTests {
  private func steps(handler: String, per scope: String) -> String {
    """
    {do: bill, calls: cards, on_timeout: retry, idempotency_key: {name: fee-id, per: \(scope)}}, \
    {do: keep, writes: {fee: {from: due, to: paid}}}, \
    {do: drop, when: \(handler), of: [bill], writes: {fee: {from: due, to: declined}}}
    """
  }

  private func isSafe(_ operations: String, cards: String) throws -> Bool {
    let report = try verify(
      spec(
        """
        services: {cards: {idempotency_keys: true, \(cards)}}
        stores: {db: {product: postgresql}, jobs: {product: sqs}}
        data: {fee: {store: db, class: money, states: {due: [paid, declined]}, transient: [due]}}
        operations:
        \(operations)
        """))
    #expect(report.checks.allSatisfy { $0.isComplete })
    return report.violations.isEmpty
  }

  /// A decline is true only if no attempt has succeeded and none will: every attempt has the same key,
  /// the callee stores its refusal, and the handler gets nothing but refusals.
  @Test(arguments: ["rejected", "error"], ["fee", "message", "attempt"])
  func `a consumer may record only a final refusal`(handler: String, scope: String) throws {
    let operations = """
        open: {writes: {fee: {update: insert}}, publishes: {Due: {to: jobs, via: outbox}}}
        collect:
          consumes: {Due: {from: jobs, dead_letter: true}}
          steps: [{do: find, reads: {fee: {state: due}}}, \(steps(handler: handler, per: scope))]
      """
    for isExternal in [true, false] {
      let expected = isExternal && handler == "rejected" && scope != "attempt"
      #expect(try isSafe(operations, cards: "external: \(isExternal)") == expected, "\(isExternal)")
    }
  }

  @Test(
    arguments: ["rejected", "error"], [("fee", 1), ("fee", 48), ("message", 1), ("attempt", 1)])
  func `a sweeper shares the outcome only under the same key and within its window`(
    handler: String, sweep: (scope: String, hours: Int)
  ) throws {
    let operations = """
        pay:
          steps: [{do: open, writes: {fee: {update: insert}}}, \(steps(handler: "rejected", per: "fee"))]
        sweep:
          every: 5m
          fires_on: one-instance
          repairs: [pay]
          polls: {data: fee, state: due, older_than: \(sweep.hours)h}
          steps: [\(steps(handler: handler, per: sweep.scope))]
      """
    let expected = handler == "rejected" && sweep.scope == "fee" && sweep.hours < 24
    #expect(try isSafe(operations, cards: "external: true, idempotency_window: 24h") == expected)
  }
}
