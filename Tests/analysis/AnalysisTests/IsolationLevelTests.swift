import Consistency
import Diagnostics
import Foundation
import Knowledge
import SystemModel
import Testing

@testable import Analysis
@testable import SystemGraph

/// The isolation that a transaction gets when it requests a level from a product.
@Suite struct IsolationLevelTests {
  /// For each operation, on separate data: the model that it gets, ignoring real-time order, and
  /// whether the product offers the requested level.
  private static func given(
    _ store: String, _ operations: [String]
  ) throws -> [(model: String, isOffered: Bool)] {
    let text = """
      dsdesign: 1
      system: {name: s}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {\(store), replicas: [r/a, r/b, r/c]}}
      data: {\(operations.indices.map { "d\($0): {store: db}" }.joined(separator: ", "))}
      operations:
      \(operations.enumerated().map { "  o\($0): {\($1.replacing("ROW", with: "[d\($0)]"))}\n" }.joined())
      """
    let file = SourceFile(name: "s.yaml", text: text)
    let knowledge = ProjectKnowledge.base
    let description = try #require(SystemDescription.read(file).0).namingProducts(by: knowledge)
    let graph = FactBuilder(description, file: file, knowledge: knowledge).build().0.graph
    let store = graph.stores[0]
    return graph.operations.map { operation in
      let models = TransactionIsolation.given(by: store, to: operation)
      let product = store.product
      return (
        models.implies(.serializable) ? "serializable" : models.models.map(\.id).joined(),
        product?.levelSetting == nil || product.flatMap(operation.level(at:)) != nil
      )
    }
  }

  /// Each store in the first table of `docs/reference/isolation.md`, followed by its row's cells.
  static let documented: [[String]] = {
    let page = ProjectKnowledge.folder.deletingLastPathComponent().appending(
      path: "docs/reference/isolation.md")
    let lines = (try? String(contentsOf: page, encoding: .utf8))?.split(separator: "\n") ?? []
    return lines.filter { $0.hasPrefix("| `") }.flatMap { line -> [[String]] in
      let cells = line.split(separator: "|").map { $0.trimmingCharacters(in: [" ", "`"]) }
      return cells[0].components(separatedBy: "`; `").map { ["product: \($0)"] + cells.dropFirst() }
    }
  }()

  @Test(arguments: documented)
  func `each isolation level gives the documented model`(cells: [String]) throws {
    let short = [
      "read-uncommitted": "RU", "read-committed": "RC", "repeatable-read": "RR",
      "snapshot-isolation": "SI", "serializable": "S",
    ]
    let levels = ["read-uncommitted", "read-committed", "repeatable-read", "serializable"]
    let given = try Self.given(cells[0], levels.map { "reads: ROW, writes: ROW, isolation: \($0)" })
    #expect(
      given.map { $0.isOffered ? short[$0.model] ?? $0.model : "refused" }
        == Array(cells.dropFirst()))
  }

  @Test func `the documentation lists every product that has isolation levels`() {
    let base = ProjectKnowledge.base
    let named = Self.documented.compactMap { cells in
      base.product(named: String(cells[0].dropFirst("product: ".count).prefix { $0 != "," }))?.id
    }
    let missing = base.products.filter { $0.levelSetting != nil && !named.contains($0.id) }
    #expect(missing.map(\.id) == [])
  }

  @Test(arguments: [
    ("mysql", "isolation: repeatable-read", "snapshot-isolation"),
    ("mysql", "writes: ROW, isolation: snapshot-isolation", "read-committed"),
    ("mysql", "isolation: serializable, reads_from: follower", "snapshot-isolation"),
    (
      "mysql, settings: {replica_preserve_commit_order: OFF}", "reads_from: follower",
      "read-committed"
    ),
    ("postgresql", "writes: ROW, isolation: snapshot-isolation", "snapshot-isolation"),
    ("postgresql", "writes: ROW, isolation: strict-serializable", "serializable"),
    ("postgresql", "writes: ROW, isolation: serializable, reads_from: follower", "read-committed"),
    (
      "postgresql", "isolation: repeatable-read, reads_from: follower",
      "parallel-snapshot-isolation"
    ),
    (
      "postgresql, guarantees: {isolation: read-committed}", "writes: ROW, guard: serializable",
      "serializable"
    ),
    ("sqlserver", "isolation: read-uncommitted, reads_from: follower", "snapshot-isolation"),
    ("oracle", "writes: ROW, isolation: snapshot-isolation", "snapshot-isolation"),
    (
      "aurora-mysql, settings: {endpoint: reader}", "isolation: read-committed",
      "snapshot-isolation"
    ),
    // Only MySQL uses this spelling.
    ("aurora, settings: {transaction_isolation: REPEATABLE-READ}", "writes: ROW", "read-committed"),
    ("vitess, shards: 4", "isolation: repeatable-read", "read-committed"),
    ("cockroachdb", "reads_from: nearest", "serializable"),
    // If no version is specified, the one that is weakest at the requested level is assumed.
    (
      "mariadb, settings: {transaction_isolation: READ-COMMITTED}",
      "writes: ROW, isolation: repeatable-read", "read-committed"
    ),
    ("cosmosdb", "writes: ROW, isolation: serializable", "snapshot-isolation"),
    ("custom, guarantees: {isolation: read-committed}", "isolation: serializable", "serializable"),
  ])
  func `isolation depends on read-only access, replica reads and level aliases`(
    store: String, operation: String, model: String
  ) throws {
    #expect(try Self.given("product: \(store)", ["reads: ROW, \(operation)"])[0].model == model)
  }

  @Test func `requesting an isolation level keeps the declared guarantees`() throws {
    let analysis = try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores:
        db: {product: postgresql, replicas: [r/a, r/b, r/c], guarantees: {replication: sync, flush: each-write}}
      data: {order: {store: db, class: order}}
      operations: {place: {writes: [order], isolation: serializable, requirements: {data_loss: none}}}
      """, with: ProjectKnowledge.base)
    #expect(!analysis.findings.contains { $0.rule.category == "ack-write-loss" })
  }
}
