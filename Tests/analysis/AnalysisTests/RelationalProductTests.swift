import Testing

@testable import Analysis

/// The configurations that relational products reject and the failures that they survive.
@Suite struct RelationalProductTests {
  private static func rules(_ store: String, _ operation: String) throws -> [String] {
    try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}, q: {}}}
      stores: {db: {product: \(store)}}
      data: {row: {store: db, class: order, invariants: [referential]}}
      operations: {use: {\(operation)}}
      """, with: ProjectKnowledge.base
    ).findings.map(\.rule.id)
  }

  /// The flag tells whether a PostgreSQL 15 server accepts the value.
  @Test(arguments: [
    ("ANY 1 (a, b)", true), ("any 1(a,b)", true), ("FIRST 2 (a, b)", true), ("1 (a, b)", true),
    ("a, b", true), ("*", true), ("ANY 1 (*)", true), (#"ANY 1 ("a-1", "b(2)")"#, true),
    (#""a(1)", b"#, true), ("ANY (a, b)", false), ("FIRST (a)", false), ("(a, b)", false),
    ("ANY one (a, b)", false), ("ANY 1 (a, b", false), ("ANY 1 ()", false),
    ("ALL 2 (a, b)", false), ("ANY1 (a, b)", false), ("ANY 1 (a) b", false),
  ])
  func `a malformed list of standbys is reported`(_ value: String, _ isValid: Bool) throws {
    let rules = try Self.rules(
      "postgresql, replicas: [r/a, r/b, r/c], settings: {synchronous_standby_names: '\(value)'}",
      "writes: [row]")
    #expect(rules.contains("configuration-refused") != isValid)
  }

  /// The last two values are a rejected substring of the store or operation and its valid
  /// replacement.
  @Test(arguments: [
    (
      "patroni, replicas: [r/a, r/b]",
      "reads: [row], reads_from: follower, isolation: serializable",
      "serializable", "repeatable-read"
    ),
    (
      "aurora-postgresql, settings: {endpoint: reader}", "reads: [row], isolation: serializable",
      "postgresql", "mysql"
    ),
    (
      "postgresql, settings: {synchronous_standby_names: 'ANY 2 (*)'}, replicas: [r/a, r/b]",
      "writes: [row]", "ANY 2", "ANY 1"
    ),
    (
      "rds-multi-az, replicas: [r/a, r/b]", "reads: [row], reads_from: follower", "r/b]",
      "r/b, r/c]"
    ),
    (
      "sqlserver, settings: {ALLOW_SNAPSHOT_ISOLATION: OFF}",
      "reads: [row], isolation: snapshot-isolation", "OFF", "ON"
    ),
    ("sqlite, settings: {foreign_keys: OFF}", "writes: [row], guard: constraint", "OFF", "ON"),
    (
      "cockroachdb, settings: {survival_goal: region}, replicas: [r/a, r/b, q]", "writes: [row]",
      "region", "zone"
    ),
  ])
  func `a configuration that the product rejects is reported`(
    store: String, operation: String, refused: String, taken: String
  ) throws {
    #expect(try Self.rules(store, operation).contains("configuration-refused"))
    let mended = [store, operation].map { $0.replacing(refused, with: taken) }
    #expect(try !Self.rules(mended[0], mended[1]).contains("configuration-refused"))
  }

  @Test(arguments: [
    "rds-postgres, replicas: [r/a, r/b]", "rds-multi-az, replicas: [r]",
    "patroni, settings: {synchronous_mode: on}, replicas: [r/a, r/b]",
  ])
  func `a pair survives the loss of either node`(store: String) throws {
    let rules = try Self.rules(store, "writes: [row], requirements: {survive: zone}")
    let stopping = [
      "every-copy-must-answer", "stopped-by-a-loss-to-be-survived", "single-node-must-survive",
    ]
    #expect(rules.filter(stopping.contains) == [])
  }

  @Test func `spare machines do not make up for a missing replica`() throws {
    let rules = try Self.rules(
      "foundationdb, settings: {redundancy_mode: double}, replicas: [r/a, r/a, r/b, r/c]",
      "writes: [row], requirements: {tolerate_faults: 2}")
    #expect(rules.contains("fewer-replicas-than-faults-need"))
  }
}
