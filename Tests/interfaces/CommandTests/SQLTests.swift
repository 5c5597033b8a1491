import Testing

/// `dsdesign design --format sql`, and the SQL that reports quote.
@Suite struct SQLTests {
  private static let names = "Tests/Fixtures/sql/awkward-names.yaml"
  private static let texts = """
    dsdesign: 1
    system: {name: Texts, stage: greenfield}
    constraints: {required: [postgresql]}
    services: {sms: {external: true, idempotency_keys: false}}
    data: {order-texts: {states: {due: [sent]}, transient: [due]}}
    operations:
      add: {rate: 5/s, writes: {order-texts: {update: insert}}}
      send: {every: 5s, polls: {data: order-texts, state: due}, calls: sms, writes: {order-texts: {to: sent}}}
    """

  @Test func `a store can be selected, but only for SQL`() throws {
    let one = try Tool.run("design", Self.names, "--format", "sql", "--store", "my")
    #expect(one.output.hasPrefix("-- store: my, in MySQL") && !one.output.contains("store: pg"))
    let unknown = try Tool.run("design", Self.names, "--format", "sql", "--store", "db")
    #expect(unknown.code == 2 && unknown.errors.contains("pg, my"))
    #expect(try Tool.run("design", Self.names, "--store", "my").code == 2)
  }

  @Test func `the SQL for advice has the user's tables, and none that the spec lacks`() throws {
    let script = try Tool.run("design", "-", "--format", "sql", input: Self.texts).output
    #expect(script.matches(of: /CREATE TABLE "(\w+)"/).map(\.1) == ["order_texts"], "\(script)")
  }

  @Test func `a fix quotes the spec's names`() throws {
    let spec = """
      dsdesign: 1
      system: {name: Shop}
      stores: {db: {product: mysql}}
      data: {seat-counts: {store: db, class: inventory, invariants: [non-negative]}}
      operations: {buy: {reads: seat-counts, writes: seat-counts, guard: none}}
      """
    let report = try Tool.run("analyze", "-", input: spec).output
    let quote = try #require(report.firstMatch(of: /(?s)```sql\n(.*?)```/)).output.1
    #expect(quote.contains("`seat_counts`"))
  }
}
