import Analysis
import Diagnostics
import Knowledge
import SystemModel
import Testing

@testable import Design

/// The prices of the products that a spec declares.
struct CostTests {
  private func spec(_ body: String, provider: String = ", provider: 'aws:eu-west-1'") -> String {
    """
    dsdesign: 1
    system: {name: Test}
    topology: {regions: {eu: {zones: [a, b, c]\(provider)}}}
    \(body)
    """
  }

  private func priceList(_ prices: KeyValuePairs<String, String>) -> String {
    prices.map { "- {for: \($0), usd: {\($1)}, source: A quote, date: 2020-01}\n" }.joined()
  }

  private func prices(_ prices: KeyValuePairs<String, String>) throws -> KnowledgeBase {
    let file = SourceFile(name: "prices.yaml", text: priceList(prices))
    return try knowledge(adding: [KnowledgeSource(path: "prices.yaml", file: file)])
  }

  private func shop(_ header: String = "", replicas: String = "eu/a, eu/b") -> String {
    spec(
      """
      \(header)
      services: {app: {runs_in: [eu/a, eu/b, eu/c], instances: 3}}
      stores:
        db:
          product: rds
          replicas: [\(replicas)]
          settings: {engine: postgres, multi_az: \(replicas.contains(","))}
          backups: {every: 1d, point_in_time: true, restore_tested: true, isolated: true}
      data: {notes: {store: db, class: content, size: 100GB}}
      operations: {put: {service: app, writes: [notes], rate: 600/s}}
      """)
  }

  private func estimate(_ analysis: Analysis) -> CostEstimate {
    CostEstimate(analysis.facts, analysis.knowledge)
  }

  private func dollars(_ cost: CostEstimate, _ name: String) throws -> Double {
    try #require(cost.lines.first { $0.name == name }).dollars
  }

  @Test func `a database costs its nodes, disks and backups`() throws {
    let own = try prices([
      "rds": "vcpu: 50, gb: 0.1, backup_gb: 0.05",
      "aws": "burstable_vcpu: 12, balancer: 20, million_balanced: 0",
    ])
    let cost = try estimate(analyze(shop(), in: own))
    // 2 nodes × 2 vCPUs × $50, 2 disks × 150 GB × $0.10, and 100 GB × $0.05 of backups.
    #expect(abs(try dollars(cost, "db") - 235) < 0.01)
    // 3 instances × 2 burstable vCPUs × $12, which suffice for 200 requests/s, and a load balancer.
    #expect(abs(try dollars(cost, "") - 92) < 0.01)
    #expect(abs(cost.total - 327) < 0.01)
    #expect(cost.parts == 1 && cost.date == "2020-01")
    #expect(!cost.lines.contains { $0.isProxy })
  }

  @Test func `requests are priced at the average load, in units of the item size`() throws {
    let text = spec(
      """
      stores: {table: {product: dynamodb, replicas: [eu]}}
      data: {notes: {store: table, size: 100GB, item_size: 2500B}}
      operations: {put: {writes: [notes], rate: 10/s}, get: {reads: [notes], rate: 100/s}}
      """
    ).replacing("name: Test", with: "name: Test, scale: {average_load: 50%}")
    let own = try prices([
      "dynamodb": "million_writes: 1, million_reads: 0.1, stored_gb: 0.25"
    ])
    // A month has 2.628 million seconds. A write takes 3 units of 1 KB, and a read 1 unit of 4 KB.
    let (writes, reads, storage) = (5 * 2.628 * 3, 50 * 2.628 * 0.1, 25.0)
    let cost = try estimate(analyze(text, in: own))
    #expect(abs(try dollars(cost, "table") - (writes + reads + storage)) < 0.01)
  }

  @Test func `a price list overrides one price and keeps the others`() throws {
    let builtIn = try analyze(shop())
    let listed = try #require(PriceList(builtIn.knowledge).entry(.vcpu, of: "rds")?.tiers[.vcpu])
      .cost(of: 1)
    let own = try analyze(shop(), in: prices(["rds": "vcpu: 1000"]))
    #expect(abs(estimate(own).total - estimate(builtIn).total - 4 * (1000 - listed)) < 0.01)
  }

  @Test func `each part of a quantity costs the price of its tier`() {
    let tiers: ListPrice.Tiers = [(0, 3), (10, 2), (30, 1)]
    #expect([5, 10, 11, 40].map(tiers.cost) == [15, 30, 32, 80])
  }

  @Test func `a daily volume replaces the average load, and an existing service is free`() throws {
    let text = spec(
      """
      services: {app: {runs_in: [eu/a], existing: true}}
      stores: {table: {product: dynamodb, replicas: [eu]}}
      data: {notes: {store: table, size: 1GB, item_size: 500B}}
      operations: {put: {service: app, writes: [notes], rate: 5k/s, per_day: 2.4M}}
      """)
    let cost = try estimate(
      analyze(text, in: prices(["dynamodb": "million_writes: 1, stored_gb: 0"])))
    // A month has 730 hours, each with 100,000 writes.
    #expect(abs(cost.total - 73) < 0.2)
  }

  @Test(arguments: ["", ", provider: 'gcp:europe-west1'"])
  func `no store is free, although its size, load or price is unknown`(provider: String) throws {
    let offered = try builtIn.get().archetypes.archetypes.flatMap(\.products).map(\.id)
    let products = Set(offered).sorted() + ["homegrown"]
    let stores = products.map { "s-\($0): {product: \($0)}" } + ["unnamed: {}"]
    let body = "stores: {\(stores.joined(separator: ", "))}\noperations: {idle: {}}"
    let cost = try estimate(analyze(spec(body, provider: provider)))
    #expect(cost.lines.count == stores.count)
    #expect(cost.lines.filter { !($0.dollars > 0) }.map(\.name) == [])
  }

  @Test func `a site without a cloud gets a labeled proxy price`() throws {
    let body =
      "stores: {db: {product: mysql, replicas: [eu/a, eu/b, eu/c]}}\noperations: {idle: {}}"
    let cloud = try #require(estimate(analyze(spec(body))).lines.first)
    let site = try #require(estimate(analyze(spec(body, provider: ""))).lines.first)
    #expect(site.isProxy && !cloud.isProxy)
    #expect(site.dollars == cloud.dollars)
  }

  @Test func `a cost is printed as a rounded range`() {
    #expect(CostEstimate.rangeText(1234) == "$930 to $1,900")
    #expect(CostEstimate.rangeText(0.2) == "under $10")
  }

  @Test func `a larger overrun of the budget is a larger shortfall`() throws {
    let sizes = try [10, 300, 100_000].map { dollars in
      Shortfall.all(in: try analyze(shop("constraints: {budget: $\(dollars)/month}")))
        .first { $0.requirement == "budget" }?.size ?? 0
    }
    #expect(sizes[0] > sizes[1] && sizes[1] > 0 && sizes[2] == 0)
  }

  @Test func `a sharded cluster counts its routers and coordinators as parts`() throws {
    let parts = try [1, 4].map { shards -> Int in
      let store = "{product: mongodb, replicas: [eu/a, eu/b, eu/c], shards: \(shards)}"
      return try estimate(analyze(spec("stores: {db: \(store)}\noperations: {idle: {}}"))).parts
    }
    #expect(parts == [1, 3])
  }
}
