import Testing

@testable import Verification

/// The size of a workflow hides no violation that needs only a few of its operations.
@Suite struct SmallSearchTests {
  /// A job that charges a fee, among editors that multiply the states of its workflow.
  private func workflow(scope: String, editors: Int) -> String {
    let items = (0..<editors).map { "  tag\($0): {store: db, states: {a: [b], b: [a]}}" }
    let operations = (0..<editors).flatMap { index in
      [("a", "b"), ("b", "a")].map {
        "  \($1)\(index): {writes: {tag\(index): {from: \($0), to: \($1)}, fee: {from: due, to: due}}}"
      }
    }
    return spec(
      """
      services: {cards: {external: true, idempotency_keys: true}}
      stores: {db: {product: postgresql}}
      data:
        fee: {store: db, class: money, states: [due, paid]}
      \(items.joined(separator: "\n"))
      operations:
        collect:
          every: 1h
          fires_on: one-instance
          polls: {data: fee, state: due}
          steps:
            - {do: bill, calls: cards, idempotency_key: {name: id, per: \(scope)}}
            - {do: mark, writes: {fee: {from: due, to: paid}}}
      \(operations.joined(separator: "\n"))
      """)
  }

  @Test(arguments: [
    ("attempt", 6, Expected.stated), ("attempt", 9, .presumed), ("fee", 6, .undecided),
  ])
  func `a search that stops at its limit reports what its parts show`(
    scope: String, editors: Int, expected: Expected
  ) throws {
    let check = try verify(workflow(scope: scope, editors: editors), stateLimit: 200).check(
      .oncePerEntity, "collect")
    #expect(!check.isComplete && Expected(check) == expected)
  }

  @Test func `the whole search confirms what a part has found`() throws {
    let text = workflow(scope: "attempt", editors: 5)
    let part = try verify(text, stateLimit: 200).violations.filter { $0.basis == .stated }.map(
      \.check)
    let whole = try verify(text).violations.map(\.check)
    #expect(!part.isEmpty && Set(part).isSubset(of: whole))
  }
}
