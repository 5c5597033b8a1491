import Analysis
import Design
import Diagnostics
import Knowledge
import SystemGraph
import SystemModel
import Testing

/// The product that `design` names for each advised store.
struct ProductChoiceTests {
  private static let zone = "requirements: {survive: zone, data_loss: none}"

  private func spec(_ header: String = "", item: String = "", isInCloud: Bool = true) -> String {
    let regions = [("a", "us-east-1"), ("b", "us-west-2")].map { name, code in
      "\(name): {zones: [a, b, c]\(isInCloud ? ", provider: 'aws:\(code)'" : "")}"
    }
    return """
      dsdesign: 1
      system: {name: Test, stage: greenfield}
      \(header)
      topology: {regions: {\(regions.joined(separator: ", "))}}
      data: {orders: {class: order, \(item)}}
      operations: {put: {from: [a], writes: [orders], rate: 10/s}}
      """
  }

  private func target(_ text: String) throws -> TargetDesign { try #require(proposal(text).target) }

  private func uses(_ product: String, _ design: TargetDesign) -> Bool {
    !design.analysis.facts.graph.stores(using: product, design.analysis.knowledge).isEmpty
  }

  @Test(arguments: [true, false])
  func `the advice names no product, and the target has one that the place offers`(isInCloud: Bool)
    throws
  {
    let proposal = try proposal(spec(Self.zone, isInCloud: isInCloud))
    let (written, target) = try (#require(proposal.written), #require(proposal.target))
    #expect(!written.analysis.description.namesProduct)
    #expect(target.products.map(\.works) == [true] && !target.products[0].isRequested)
    #expect(target.analysis.facts.graph.stores[0].product?.platform == (isInCloud ? "aws" : nil))
    #expect(target.analysis.needs.values.allSatisfy { $0.holds })
  }

  @Test(arguments: [2, 3, 5], ["none", "1m"])
  func `the nodes of one region do not depend on the number of regions`(count: Int, loss: String)
    throws
  {
    let regions = (1...count).map { "r\($0)" }
    let design = try target(
      """
      dsdesign: 1
      system: Lists
      topology: {regions: {\(regions.map { "\($0): {zones: [a, b, c]}" }.joined(separator: ", "))}}
      requirements: {survive: zone, data_loss: \(loss)}
      data: {lists: {type: set, conflict: merge}}
      operations:
        edit: {from: [\(regions.joined(separator: ", "))], writes: [lists], requirements: {on_partition: continue}}
      """)
    #expect(uses("cassandra", design))
    #expect(design.analysis.facts.graph.stores.map(\.nodes.nodes.count) == [3 * count])
  }

  @Test(arguments: ["mysql", "mongodb", "dynamodb"], [true, false])
  func `a required or declared product is kept`(product: String, isDeclared: Bool) throws {
    let proposal = try proposal(
      isDeclared
        ? spec("stores: {db: {product: \(product)}}", item: "store: db")
        : spec("constraints: {required: [\(product)]}"))
    let target = try #require(proposal.target)
    #expect(uses(product, target) && target.products.map(\.isRequested) == [true])
    #expect(proposal.unfitProducts.isEmpty && proposal.unusedProducts == [])
  }

  @Test(arguments: [
    ("sqlite", "constraints: {required: [sqlite]}", ""),
    ("redis", "stores: {db: {product: redis}}", "store: db"),
  ])
  func `a product that cannot work as advised is kept, and reported`(
    product: String, header: String, item: String
  ) throws {
    let proposal = try proposal(spec("\(Self.zone)\n\(header)", item: item))
    let target = try #require(proposal.target)
    #expect(uses(product, target) && proposal.unfitProducts.count == 1)
    #expect(target.analysis.needs.values.contains { $0.status == .notMet })
  }

  @Test func `a required product that suits no advised store is reported`() throws {
    let proposal = try proposal(spec("constraints: {required: [postgresql, kafka]}"))
    #expect(proposal.unusedProducts == ["kafka"] && proposal.unfitProducts.isEmpty)
  }

  @Test func `a forbidden product gives way to the next`() throws {
    #expect(try uses("rds", target(spec())))
    let other = try target(spec("constraints: {forbidden: [rds]}"))
    #expect(!uses("rds", other) && other.products.map(\.works) == [true])
  }

  @Test func `the team's skills choose among products that work`() throws {
    #expect(try !uses("mysql", target(spec())))
    #expect(try uses("mysql", target(spec("team: {skills: {mysql: expert}}"))))
  }

  @Test func `a budget chooses no product`() throws {
    let titles = try ["", "constraints: {budget: 10}"].map {
      try target(spec($0)).products.map(\.title)
    }
    #expect(titles[0] == titles[1])
  }

  @Test func `constraints that leave no product keep the advised algorithm`() throws {
    let target = try target(
      spec("constraints: {forbidden: [cometbft, fabric]}\nrequirements: {byzantine: true}"))
    #expect(target.products.map(\.title) == [nil] && !target.products[0].works)
    #expect(target.analysis.facts.graph.stores[0].scheme.tolerance == .byzantine)
  }

  /// An operator has an hour, so the usual database will do. Five minutes take another layout.
  @Test(arguments: [("1h", true), ("5m", false)], [true, false])
  func `a recovery region gets a product`(recovery: (String, isManual: Bool), isInCloud: Bool)
    throws
  {
    let target = try target(
      spec(
        "requirements: {survive: region, data_loss: 1m, recovery_time: \(recovery.0)}",
        isInCloud: isInCloud))
    #expect(target.products.map(\.obstacle) == [nil])
    let failover = target.analysis.facts.graph.stores[0].value.failover?.value
    #expect((failover?.regionMode?.value == .manual) == recovery.isManual)
    #expect(target.analysis.needs.values.allSatisfy { $0.status != .notMet })
  }

  @Test func `a product gets none of the settings by which the advice describes an algorithm`()
    throws
  {
    let target = try target(
      """
      dsdesign: 1
      system: Test
      requirements: {on_partition: continue, survive: zone}
      constraints: {required: [cassandra]}
      topology: {regions: {eu: [a, b, c]}}
      data: {wall: {type: log}}
      operations: {post: {writes: {wall: {update: append}}}, show: {reads: [wall]}}
      """)
    #expect(uses("cassandra", target) && !target.text.contains("n_val"), "\(target.products)")
  }

  @Test func `a spec with aliases gets the design of its expanded form`() throws {
    let facts = try [
      "&item {class: order}, quotes: *item", "{class: order}, quotes: {class: order}",
    ]
    .map { data in
      let design = try target(spec().replacing("{class: order, }", with: data))
      return design.analysis.facts.graph.data.map { [$0.name, $0.home?.product?.id] }
    }
    #expect(facts[0] == facts[1] && facts[0].count == 2 && !facts[0].joined().contains(nil))
  }
}
