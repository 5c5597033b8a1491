import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TestScale
import Testing
import YAMLDocument

@testable import Adviser

struct SpecWriterTests {
  private static let checkout = """
    dsdesign: 1
    system: Shop  # the storefront
    topology: {regions: {us: {zones: [a, b, c]}}}
    services: {shop: {}, warehouse: {}, acme: {external: true, idempotency_keys: true}}
    data:
      orders: {class: order, owner: shop}
      stock: {class: inventory, owner: warehouse, invariants: [non-negative]}
    operations:
      buy: {service: shop, rate: 20/s, writes: [orders, stock], calls: [acme]}

    """

  private static let events = """
    dsdesign: 1
    system: Events
    topology: {regions: {us: {zones: [a, b, c]}}}
    requirements: {survive: zone, data_loss: none}
    data: {orders: {class: order}, totals: {class: counter}}
    operations:
      place: {rate: 50/s, retries: 2, writes: [orders], publishes: [Placed]}
      count: {consumes: [Placed], writes: {totals: {update: increment}}}

    """

  private func analysis(of spec: Advised) throws -> Analysis {
    Analyzer(knowledge: try builtInKnowledge.get())
      .analyze(spec.graph.description, in: spec.advice.subjects.facts.file)
  }

  @Test func aWrittenSpecKeepsEveryOperationAndStoresEveryItemThatIsWritten() throws {
    for spec in try generated.get().prefix(scaled(2_000, quick: 200)) {
      let graph = try spec.written().graph
      try #require(spec.graph.operations.allSatisfy { graph.operation($0.name) != nil }, "\(spec)")
      try #require(graph.data.allSatisfy { $0.writers.isEmpty || !$0.stores.isEmpty }, "\(spec)")
    }
  }

  @Test(arguments: [checkout, events])
  func theAnalysisAcceptsTheWrittenSpec(text: String) throws {
    let spec = try Advised(text)
    #expect(spec.advice.unstatedFindings(in: try analysis(of: spec.written())).map(\.rule.id) == [])
  }

  @Test(arguments: [("orders", "order-id", "orders"), ("message", "request-id", nil)])
  func aCallKeepsTheKeyThatIsDeclaredForEachRow(scope: String, name: String, entity: String?) throws
  {
    let spec = try Advised(
      """
      dsdesign: 1
      system: Billing
      services: {cards: {external: true, idempotency_keys: true}}
      data: {orders: {class: order}, invoices: {class: order}}
      operations:
        place: {writes: [orders], publishes: [Placed]}
        bill: {consumes: [Placed], calls: [cards], writes: [invoices], idempotency_key: {name: order-id, per: \(scope)}}
      """)
    let written = try spec.written()
    let steps = try #require(written.graph.operation("bill")).plan.steps
    try #require(steps.count > 1, "the call has a step of its own")
    let key = try #require(steps[0].key)
    #expect(key.name.value == name && key.entity?.value == entity)
    #expect(spec.advice.unstatedFindings(in: try analysis(of: written)).map(\.rule.id) == [])
  }

  @Test func aProtocolThatLostAStepHasAnUnstatedFinding() throws {
    let spec = try Advised(Self.events)
    let broken = try Advised(spec.written().text.replacing("via: outbox", with: "via: dual-write"))
    #expect(!spec.advice.unstatedFindings(in: try analysis(of: broken)).isEmpty)
  }

  /// The stores that a new system declares, and the items that it places there.
  struct Declaration: CustomTestStringConvertible {
    let testDescription: String
    let stores: YAMLValue
    var placed: [String: [String]] = [:]
  }

  private static let described: YAMLValue = [
    "product": "postgresql", "replicas": ["alfa", "alfa"], "failover": "manual",
  ]
  private static let cache: YAMLValue = ["product": "redis", "role": "cache"]
  static let declarations: [Declaration] = [
    .init(
      testDescription: "a product for all data", stores: ["db": ["product": "postgresql"]],
      placed: ["echo": ["db"], "foxtrot": ["db"], "golf": ["db"]]),
    .init(
      testDescription: "a kind for one item", stores: ["db": ["product": "sql"]],
      placed: ["foxtrot": ["db"]]),
    .init(testDescription: "a product without data", stores: ["db": ["product": "postgresql"]]),
    .init(testDescription: "a broker", stores: ["bus": ["product": "kafka"]]),
    .init(testDescription: "a cache without data", stores: ["memo": ["product": "redis"]]),
    .init(testDescription: "a cache alone", stores: ["memo": cache], placed: ["echo": ["memo"]]),
    .init(
      testDescription: "a cache and a product",
      stores: ["db": ["product": "postgresql"], "memo": cache], placed: ["echo": ["db", "memo"]]),
    .init(
      testDescription: "a described store", stores: ["db": described], placed: ["echo": ["db"]]),
  ]

  @Test(arguments: declarations)
  func aDeclaredStoreIsUsedAndNoUnusedOneIsAdded(declaration: Declaration) throws {
    expectLaw(on: Array(try generated.get().prefix(scaled(1_000, quick: 20)))) { plain in
      var tree = plain.tree
      tree["system", "stage"] = "greenfield"
      tree["stores"] = declaration.stores
      for (item, stores) in declaration.placed {
        tree["data", item, stores.count > 1 ? "stores" : "store"] =
          stores.count > 1 ? .texts(stores) : .text(stores[0])
      }
      let spec = try Advised(tree)
      let written = try spec.written()
      let graph = written.graph
      func isStored(_ item: DataNode, besides options: [String]) -> Bool {
        !options.contains(spec["authority@\(item.name)"]!.option)
      }
      // The advice chooses no cache, and needs a broker only for events.
      let mayBeUnused: [String: Bool] = [
        "memo": declaration.placed.isEmpty,
        "bus": graph.operations.allSatisfy { $0.publishes.isEmpty && $0.consumes.isEmpty },
        "db": !graph.data.contains { isStored($0, besides: ["derived", "file", "disposable"]) },
      ]
      var violations = graph.unusedStores.filter { mayBeUnused[$0.name] != true }
        .map { "\($0.name) is unused." }
      violations += graph.data
        .filter { $0.declaredDatabase == nil && isStored($0, besides: ["disposable"]) }
        .map { "\($0.name) has no database." }
      if declaration.stores["db"] == Self.described,
        written.tree["stores", "db"] != spec.tree["stores", "db"]
      {
        violations.append("A described store has changed.")
      }
      if graph.store("memo")?.value.kind == .sql {
        violations.append("The cache has become a database.")
      }
      return violations.isEmpty ? [] : violations + [written.text]
    }
  }

  @Test func aBlueprintKeepsItsProtocolInOneRelationalStore() throws {
    expectLaw(on: try blueprintExamples.get()) { spec in
      let graph = try spec.written().graph
      func isGenerated(_ name: String) -> Bool {
        spec.graph.description.blueprints.owner(of: name, in: "operations") != nil
      }
      let protocols = spec.advice.decisions.filter {
        [.transactions, .election].contains($0.question)
          && $0.operations.contains(where: isGenerated)
          && !["blueprint", "unneeded"].contains($0.option)
      }
      let tables = grouped(graph.data) { $0.tableOwner(in: graph.description) }.filter {
        $0.key != nil
      }
      // Tables whose rows have a home need an instance in each region, and the others do not.
      let scattered = tables.filter { _, items in
        items.contains { $0.home?.family != .relational }
          || grouped(items) { $0.value.home == nil }.contains {
            Set($1.map(\.home?.name)).count > 1
          }
      }
      let added = graph.operations.map(\.name).filter { name in
        spec.graph.operation(name) == nil
          && !spec.graph.operations.contains { !isGenerated($0.name) && name.contains($0.name) }
      }
      return protocols.map(\.id) + scattered.map { "The tables of \($0.key!) are apart." } + added
    }
  }

  @Test func commentsSurvive() throws {
    #expect(try Advised(Self.checkout).written().text.contains("# the storefront"))
  }

  @Test func aNewStoreTakesNoNameThatIsInUse() throws {
    let names = try Advised(Self.events).written().graph.stores.map(\.name)
    let name = try #require(names.first)
    let graph = try Advised(Self.events.replacing("totals", with: name)).written().graph
    #expect(graph.stores.count == names.count && graph.store(name) == nil)
  }

  @Test func everyAdmittedRuleExists() throws {
    let rules = Set(try builtInKnowledge.get().findings.map(\.id))
    let admitted = try builtInTables.get().tables.flatMap(\.options).flatMap(\.admitted).map(
      \.target)
    #expect(!admitted.isEmpty && Set(admitted).subtracting(rules) == [])
  }
}
