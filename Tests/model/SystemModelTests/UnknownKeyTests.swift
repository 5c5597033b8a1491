import Diagnostics
import SystemModel
import Testing
import YAMLDocument

/// An unknown key is an error in every kind of record.
struct UnknownKeyTests {
  /// The path to each kind of record in the full spec.
  static let places: [(record: String, path: [String])] = [
    ("description", []), ("system", ["system"]), ("scale", ["system", "scale"]),
    ("team", ["team"]), ("constraints", ["constraints"]), ("requirements", ["requirements"]),
    ("topology", ["topology"]), ("region", ["topology", "regions", "us-east"]),
    ("location", ["topology", "regions", "us-east", "location"]),
    ("link", ["topology", "links", "0"]), ("clock-description", ["topology", "clocks"]),
    ("shared-fate", ["topology", "shared_fate", "0"]), ("pauses", ["topology", "pauses"]),
    ("service", ["services", "checkout"]), ("failover", ["services", "checkout", "failover"]),
    ("health-check", ["services", "checkout", "health_check"]),
    ("capacity", ["services", "checkout", "capacity"]),
    ("queue", ["services", "checkout", "queue"]),
    ("limit", ["services", "checkout", "limits", "0"]),
    ("integrity-checks", ["services", "checkout", "integrity"]),
    ("store", ["stores", "orders-db"]), ("replica", ["stores", "orders-db", "replicas", "1"]),
    ("guarantees", ["stores", "orders-db", "guarantees"]),
    ("quorum", ["stores", "orders-db", "guarantees", "quorum"]),
    ("backups", ["stores", "orders-db", "backups"]),
    ("store-latency", ["stores", "orders-db", "latency"]),
    ("cache-policy", ["stores", "orders-db", "cache"]), ("data-item", ["data", "order"]),
    ("operation", ["operations", "place-order"]),
    ("step", ["operations", "place-order", "steps", "0"]),
    ("publication", ["operations", "place-order", "publishes", "E"]),
    ("consumption", ["operations", "place-order", "consumes", "F"]),
    ("retry-policy", ["operations", "place-order", "retries"]),
    ("coordination", ["coordination", "c"]), ("lease", ["coordination", "c", "lease"]),
    ("failure-detection", ["failure_detection", "f"]), ("change", ["changes", "d"]),
    ("automation", ["automation", "a"]), ("practices", ["practices"]),
    ("accepted-risk", ["accepted_risks", "0"]), ("question", ["questions", "1"]),
    ("instance-range", ["services", "card-processor", "instances"]),
    ("deployment", ["stores", "orders-db", "deployment"]),
    ("pooler", ["stores", "orders-db", "pooler"]),
    ("poll", ["operations", "place-order", "polls"]),
    ("owner", ["data", "order", "belongs_to"]),
    ("rpo-tiers", ["operations", "place-order", "requirements", "data_loss"]),
    ("rto-tiers", ["operations", "place-order", "requirements", "recovery_time"]),
    ("batch", ["operations", "place-order", "batch"]),
    ("destinations", ["services", "checkout", "destinations"]),
    ("tested-load", ["stores", "orders-db", "tested_load"]),
    ("write", ["operations", "place-order", "writes", "order"]),
    ("read", ["operations", "place-order", "steps", "0", "reads", "order"]),
    ("idempotency-key", ["operations", "place-order", "steps", "0", "idempotency_key"]),
  ]

  @Test func `the cases cover every kind of record`() {
    // The keys of a use depend on its blueprint, so `BlueprintTests` covers them.
    #expect(Set(Self.places.map(\.record) + ["use"]) == Set(Schema.records.map { $0.recordName }))
  }

  @Test(arguments: places)
  func `an unknown key is reported`(record: String, path: [String]) throws {
    let file = SourceFile(name: "system.yaml", text: fullDescription)
    let root = try #require(YAMLComposer.compose(file).root)
    let changed = adding("no_such_key", to: root, at: path)
    let (description, diagnostics) = SystemDescription.decode(changed, in: file)
    #expect(description == nil)
    let title = try #require(Schema.record(named: record)).title
    #expect(diagnostics.map(\.message) == ["unknown key `no_such_key` in \(title)"])
  }

  @Test func `a misspelled key gets a suggestion`() {
    let diagnostics = read(description(operation: "{timeuot: 1s, xyzzy: y}")).1
    #expect(diagnostics.map(pointedAt) == ["timeuot", "xyzzy"])
    #expect(diagnostics[0].help?.hasPrefix("did you mean `timeout`? Time after which") == true)
    #expect(
      diagnostics[1].help?.contains("'dsdesign explain operations' lists the keys") == true)
  }

  @Test func `the help shows where to nest a misplaced key`() {
    let diagnostics = read(description(operation: "{data_loss: none, attempts: 3}")).1
    #expect(diagnostics.map(pointedAt) == ["data_loss", "attempts"])
    #expect(
      diagnostics.map(\.help) == [
        "move it one level deeper: `requirements: {data_loss: none}`",
        "move it one level deeper: `retries: {attempts: 3}`",
      ])
  }

  @Test func `the value of a misplaced key is validated too`() {
    let diagnostics = read(description(operation: "{consistency: strong}")).1
    #expect(diagnostics.map(pointedAt) == ["consistency", "strong"])
  }

  @Test func `the value of a misspelled key is validated too`() {
    let diagnostics = read(description(operation: "{qps: 5, servise: x, steps: [{name: a}]}")).1
    #expect(diagnostics.map(pointedAt) == ["qps", "5", "servise", "x", "name"])
  }

  @Test(arguments: ["every: 1h, schedule: 2h", "schedule: 1h, every: 2h", "cron: 1h, schedule: 2h"])
  func `two aliases of the same key are rejected`(fields: String) {
    #expect(problems(operation: fields) == ["`every` is specified twice"])
  }

  @Test func `a derived field cannot be used as a key`() {
    let problem = problems(description(with: "constraints: {texts: [a]}"))
    #expect(problem == ["4:15 unknown key `texts` in a set of constraints"])
  }

  /// Adds a key to the map at a path of keys and list indices.
  private func adding(_ key: String, to node: YAMLNode, at path: [String]) -> YAMLNode {
    let new = YAMLNode(content: .scalar(key, .plain), span: node.span)
    var content = node.content
    switch node.content {
    case .mapping(var pairs) where path.isEmpty:
      pairs.append(YAMLPair(key: new, value: new))
      content = .mapping(pairs)
    case .mapping(let pairs):
      content = .mapping(
        pairs.map { pair in
          pair.key.scalarText == path[0]
            ? YAMLPair(
              key: pair.key, value: adding(key, to: pair.value, at: Array(path.dropFirst())))
            : pair
        })
    case .sequence(let items):
      content = .sequence(
        items.enumerated().map { index, item in
          "\(index)" == path.first ? adding(key, to: item, at: Array(path.dropFirst())) : item
        })
    case .scalar: break
    }
    return YAMLNode(content: content, span: node.span, tag: node.tag)
  }
}
