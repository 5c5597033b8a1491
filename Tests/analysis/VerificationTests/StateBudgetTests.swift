import Synchronization
import Testing

@testable import Verification

struct StateBudgetTests {
  /// A workflow of `length` handlers, whose last one creates a row for a small second workflow.
  private func chain(of length: Int, claim: String) -> String {
    let states = (0...length).map { "s\($0)" }
    let handlers = (0..<length).map { index in
      let row = index == length - 1 ? ", mail: {update: insert}" : ""
      return
        "  h\(index): {steps: [{do: a, reads: {order: {state: s\(index)}}}, {do: b, calls: peer}, "
        + "{do: c, writes: {order: {from: s\(index), to: s\(index + 1)}\(row)}}]}"
    }
    return spec(
      """
      services: {peer: {idempotency_keys: true}}
      stores: {db: {product: postgresql}}
      data: {order: {store: db, states: \(states)}, mail: {store: db, states: [due, sending, sent]}}
      operations:
        send: {fires_on: loop, guard: none, polls: {data: mail, state: due}, steps: [{do: a, writes: {mail: {\(claim)to: sending}}}, {do: b, writes: {mail: {to: sent}}}]}
      \(handlers.joined(separator: "\n"))
      """)
  }

  @Test func `a workflow is decided without the operations that only feed it`() throws {
    let text = chain(of: 8, claim: "from: due, ")
    let whole = try verify(text).check(.legalTransition, "mail")
    let sliced = try verify(text, stateLimit: whole.states / 4).check(.legalTransition, "mail")
    #expect(whole.result == .holds && sliced.result == .holds)
  }

  @Test func `a slice hides no violation`() throws {
    let text = chain(of: 8, claim: "")
    let whole = try verify(text).check(.legalTransition, "mail")
    #expect(whole.result == .violated)
    #expect(
      try verify(text, stateLimit: whole.states / 4).check(.legalTransition, "mail").result
        != .holds)
  }

  private func check(_ name: String, needing states: Int, limit: Int) -> Check {
    Check(
      id: .init(property: .atomicity, subject: name), limit: states <= limit ? nil : .states,
      states: min(states, limit), bound: SearchBound(), violations: [], completes: [:],
      transitions: [], stateLimit: limit, spent: min(states, limit))
  }

  @Test func `a huge check does not starve a later one`() {
    let budget = StateBudget(stateLimit: Verifier.defaultStateLimit)
    let needs = ["a": Int.max, "b": .max, "c": .max, "d": .max, "e": 100_000]
    let first = needs.keys.sorted().map { check($0, needing: needs[$0]!, limit: budget.firstLimit) }
    let checks = budget.deepen(first) { old, limit, _ in
      check(old.subject, needing: needs[old.subject]!, limit: limit)
    }
    #expect(checks.filter(\.isComplete).map(\.subject) == ["e"])
    #expect(checks.reduce(0) { $0 + $1.states } <= StateBudget.defaultTotal)
  }

  @Test func `a large search that found no fix is not repeated for an edited spec`() throws {
    let earlier = try verify(
      spec(
        """
        stores: {db: {product: postgresql}}
        data: {stock: {store: db, class: inventory}}
        operations: {buy: {reads: [stock], writes: [stock], guard: none}}
        """))
    func hasFix() -> Bool {
      let edited = Verifier(knowledge: knowledge).verify(
        earlier.spec, facts: earlier.facts, reusing: earlier)
      return edited.causes(of: edited.violations).contains { $0.fix != nil }
    }
    #expect(hasFix())
    for violation in earlier.violations {
      earlier.failedSearches.withLock { $0[violation.key] = .init(attempts: 1, states: 800_000) }
    }
    #expect(!hasFix())
  }
}
