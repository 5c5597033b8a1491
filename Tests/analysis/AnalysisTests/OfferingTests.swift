import Knowledge
import Testing
import YAMLDocument

@testable import Analysis

/// The products and layouts that a design can use.
@Suite struct OfferingTests {
  private static let knowledge = ProjectKnowledge.base
  private static let offerings = knowledge.archetypes.archetypes.flatMap(\.products)
  private static let upgrades = knowledge.archetypes.archetypes.flatMap(\.upgrades)

  @Test func `every product that holds data or events has an offering`() {
    // Poolers, locks, libraries and tools have no data of their own to design for.
    let others = [
      "bookkeeper", "clickhouse-keeper", "debezium", "in-process", "kubernetes-lease", "pgbouncer",
      "rds-proxy", "redlock", "step-functions", "temporal",
    ]
    let offered = Set(Self.offerings.map(\.id))
    let catalog = Set(Self.knowledge.catalogue.map(\.id))
    #expect(catalog.subtracting(offered).sorted() == others)
    let parts = Self.offerings.flatMap { $0.needs.values.joined().compactMap(\.product) }
    #expect(offered.union(parts).isSubset(of: catalog))
  }

  @Test func `the product accepts the settings of each of its layouts`() throws {
    for offering in Self.offerings + Self.upgrades {
      let product = try #require(Self.knowledge.product(id: offering.id))
      let stated = offering.layouts.values.joined().flatMap { entry -> [YAMLValue.Entry] in
        if entry.key == "settings", case .map(let settings) = entry.value { settings } else { [] }
      }
      for entry in stated {
        let setting = try #require(product.setting(named: entry.key), "\(product.id) \(entry.key)")
        guard case .text(let value) = entry.value, !setting.values.isEmpty else { continue }
        #expect(setting.values.contains(setting.canonical(value)), "\(product.id) \(entry.key)")
      }
    }
  }

  @Test func `an offering satisfies a constraint that names its skill`() {
    for offering in Self.offerings {
      #expect(
        Self.knowledge.name(offering.skill ?? offering.id, covers: offering), "\(offering.id)")
    }
  }

  @Test(
    arguments: [
      ("sql server", ["azure-sql", "rds-sqlserver", "sqlserver"]), ("azure-sql", ["azure-sql"]),
      ("aurora-mysql", ["aurora"]), ("vitess", ["vitess", "planetscale"]),
    ])
  func `a name covers only the offerings that run its product`(_ name: String, _ ids: [String]) {
    #expect(Self.offerings.filter { Self.knowledge.name(name, covers: $0) }.map(\.id) == ids)
  }

  @Test(arguments: [("replicated-state-machine", 2, false), ("etcd", 2, true), ("cdn", 10, true)])
  func `a product's own latency replaces the default`(
    _ product: String, _ milliseconds: Int, _ isMissed: Bool
  ) throws {
    let analysis = try analyze(
      """
      topology:
        regions: {r: {zones: [a, b, c]}}
        links: [{between: [r/a, r/b], rtt: 0.05ms}, {between: [r/a, r/c], rtt: 0.05ms}]
      stores: {db: {product: \(product), replicas: [r/a, r/b, r/c], latency: {flush: {p50: 0.1ms}}}}
      data: {book: {store: db}}
      operations:
        order:
          from: [r]
          reads: [book]
          writes: [book]
          requirements: {latency: {p99: \(milliseconds)ms}}
      """, with: Self.knowledge)
    #expect(analysis.findings.contains { $0.rule.id == "slower-than-the-target" } == isMissed)
  }

  @Test func `a sharded store needs more parts`() throws {
    let mongo = try #require(Self.offerings.first { $0.id == "mongodb" })
    #expect(mongo.parts(in: "one-region", isSharded: false).isEmpty)
    #expect(mongo.parts(in: "one-region", isSharded: true).map(\.nodes) == [3, 2])
  }
}
