import Diagnostics
import JSONDocument
import SchemaChecking
import SystemModel
import Testing
import YAMLDocument

/// The JSON Schema and the field table agree with the reader.
struct SchemaTests {
  static let schema: JSONValue = {
    let file = SourceFile(name: "schema.json", text: Schema.jsonSchema())
    return JSONReader.read(file).0 ?? .null
  }()

  @Test func `every field is documented in the schema`() throws {
    for record in Schema.records.dropFirst() {
      let properties = try #require(Self.schema["$defs"]?[record.recordName]?["properties"])
      for field in record.fields where !field.isDerived {
        #expect(properties[field.key]?["description"] == .string(field.doc))
      }
    }
  }

  @Test func `field documentation is written as sentences`() {
    for field in Schema.records.flatMap({ $0.fields }) {
      #expect(field.doc.hasSuffix("."), "\(field.key)")
      #expect(field.doc.first?.isUppercase == true || field.doc.first == "`", "\(field.key)")
    }
  }

  @Test func `the schema is deterministic`() {
    #expect(Schema.jsonSchema() == Schema.jsonSchema())
    #expect(Schema.jsonSchema().hasSuffix("}\n"))
  }

  /// Valid specs.
  static let right =
    [fullDescription, exampleDescription, description()]
    + [
      "idempotency_key: 16", "fallback: true", "fallback: cached", "retries: {attempts: unbounded}",
      "retries: ", "settings: {a: {b: [1, x]}}", "timeout: 250\u{B5}s", "timeout: 1.5 s",
      "requirements: {staleness: any, latency: {p50: 1ms, p99.99: 2s, p100: 3s}}",
      "requirements: {availability: 100.0%, tolerate_faults: 0, data_loss: 0s}",
      "retries: 3", "timeout: 5 min", "timeout: 1h30m", "rate: 100 rps", "rate: 10K/s",
      "steps: [pay, ship]", "requirements: {session: read-your-writes}",
      "rate: 0.5k/d", "publishes: ", "publishes: {E: }", "requirements: {rpo: 0, RTO: 1 hour}",
      "Guard: SELECT_FOR_UPDATE", "guard: false", "idempotent: yes", "schedule: '*/5 * * * *'",
      "every: nightly", "timeout: PT30S", "rate: '2,500 requests per second'", "retry: none",
      "description: Sells", "requirements: {availability: 0.999}", "steps: {Do: pay}",
    ].map { description(operation: "{\($0)}") }
    + [
      "stores: {db: postgres}", "stores: {db: {failover: manual}}", "data: {a: {size: 10Gi}}",
      "topology: {regions: {r: [a, b]}}", "stores: {db: {backups: none}}",
      "stores: {db: {backups: }}", "stores:",
      "services: {a: {limits: [{at: 10, now: 5%}, {at: 40k/s}, {now: 0}]}}",
      ".shared: &shared {product: redis}\nstores: {a: *shared}", "stores: [{name: a}, b]",
      "data: {a: {items: 1M, states: {new: done, done: }}}", "stores: {db: {backups: daily}}",
      "constraints: [a, 1]", "constraints: {managed_only: true}",
      "topology: {regions: {a: , b: }, links: [{between: [a, b], rtt: {p50: 1ms}}]}",
      "topology: {regions: {a: {location: {lat: -90, lon: 12.5}}}}",
    ].map { description(with: $0) }

  /// Specs with exactly one error.
  static let wrong =
    [
      "dsdesign: 2\nsystem: {name: a}\noperations: {b: }", "dsdesign: 1\noperations: {b: }",
      "dsdesign: 1\nsystem: {name: a}\noperations: {}", "dsdesign: 1\nsystem: {name: a}",
      "dsdesign: 1\nsystem: {name: ''}\noperations: {b: }", "[]",
    ]
    + [
      "idempotency_key: ", "idempotency_key: [a]", "fallback: {a: b}", "retries: often",
      "retries: {attempts: 0}", "retries: {attempts: -1}", "retries: {attempts: 2.5}",
      "retries: {attempts: many}", "retries: {budget: 101%}", "retries: {jitter: 'true'}",
      "settings: {a: }", "settings: [a]", "timeout: 80", "timeout: 0s", "timeout: 0.0ms",
      "timeout: -5ms", "timeout: 5 parsecs", "rate: 90", "rate: 0/s", "rate: 90/w",
      "requirements: {availability: 0%}", "requirements: {availability: 995}",
      "requirements: {latency: {q50: 1ms}}", "requirements: {latency: {p0: 1ms}}",
      "requirements: {latency: {p101: 1ms}}", "requirements: {latency: {p99: 0s}}",
      "requirements: {staleness: old}", "requirements: {consistency: strong}",
      "reads: 3", "reads: {a: b}", "frm: []", "steps: [{}]", "steps: [{undo: a}]", "guard: lock",
      ".hidden: 1", "retry: often", "requirements: {rpo: soon}",
    ].map { description(operation: "{\($0)}") }
    + [
      "stores: []", "stores: {db: {backups: seldom}}", "stores: {db: {shards: 0}}",
      "stores: {db: {replicas: [{role: voter}]}}", "stores: {db: {replicas: [~]}}",
      "services: {a: {limits: [{at: 0}]}}", "services: {a: {limits: [{at: soon}]}}",
      "constraints: {texts: [a]}", "team: {skills: [a]}", "team: {skills: {a: good}}",
      "topology: {regions: {a: }, links: [{between: [a]}]}", "topology: {links: [{rtt: 5ms}]}",
      "topology: {regions: {a: {location: {lat: 91, lon: 0}}}}",
      "topology: {regions: {a: {location: {lat: 9}}}}",
      "topology: {clocks: {drift: 200}}", "topology: {shared_fate: [{of: power}]}",
      "failure_detection: {a: {missed: 1000001}}", "failure_detection: {a: {phi: 0}}",
      "accepted_risks: [{}]",
      "accepted_risks: [{rule: a, until: soon}]", "stors: {}",
    ].map { description(with: $0) }

  @Test(arguments: right.map(Sample.init))
  func `the reader and the schema both accept valid specs`(sample: Sample) throws {
    let file = SourceFile(name: "system.yaml", text: sample.text)
    let root = try #require(YAMLComposer.compose(file).root)
    #expect(SystemDescription.decode(root, in: file).1.map(summary) == [])
    #expect(SchemaChecker(Self.schema).problems(of: json(root)) == [])
  }

  @Test(arguments: wrong.map(Sample.init))
  func `the reader and the schema both reject invalid specs`(sample: Sample) throws {
    let file = SourceFile(name: "system.yaml", text: sample.text)
    let root = try #require(YAMLComposer.compose(file).root)
    #expect(SystemDescription.decode(root, in: file).0 == nil)
    #expect(SchemaChecker(Self.schema).problems(of: json(root)) != [])
  }

  /// A spec, which test output identifies by its first lines.
  struct Sample: Sendable, CustomTestStringConvertible {
    let text: String
    var testDescription: String { String(text.prefix(120)) }
  }

  private func json(_ node: YAMLNode) -> JSONValue {
    switch node.content {
    case .mapping(let pairs):
      return .object(
        JSONObject(pairs.map { (key: $0.key.scalarText ?? "", value: json($0.value)) }))
    case .sequence(let items): return .array(items.map(json))
    case .scalar(let text, _):
      if node.isNull { return .null }
      if let value = node.plainBool { return .bool(value) }
      if let value = node.plainInteger { return .int(value) }
      if let value = node.plainDouble { return .double(value) }
      return .string(text)
    }
  }

  @Test(
    arguments: [
      ("dsdesign", "1", nil, true), ("system.name", "string", nil, true),
      ("system.scale.growth", "growth", nil, false),
      ("topology.fault_model", "`crash` `crash-recovery` `omission` `byzantine`", "crash", false),
      ("topology.regions.NAME.zones", "list of strings", nil, false),
      (
        "topology.links[].between", "list of 2: name of a location (region or region/zone)", nil,
        true
      ),
      ("services.NAME.depends_on", "list of stores and services", nil, false),
      ("services.NAME.limits[].of", "string", nil, false),
      ("stores.NAME.failover", "map, same as services.NAME.failover", nil, false),
      ("stores.NAME.backups.every", "duration", nil, false),
      (
        "stores.NAME.replicas[].role", "`leader` `follower` `voter` `learner` `witness` `standby`",
        nil, false
      ),
      ("operations.NAME.requirements", "map, same as requirements", nil, false),
      ("operations.NAME.steps[].do", "string", nil, true),
      ("operations.NAME.retries.attempts", "integer or `unbounded`", nil, false),
      (
        "operations.NAME.publishes.NAME.via",
        "`outbox` `cdc` `dual-write` `transaction` `event-sourcing`", nil, false
      ),
    ] as [(String, String, String?, Bool)])
  func `the table has every field`(path: String, type: String, value: String?, isRequired: Bool)
    throws
  {
    let row = try #require(Schema.fieldTable().first { $0.path == path })
    #expect(row.type == type)
    #expect(row.default == value)
    #expect(row.isRequired == isRequired)
  }

  @Test func `the table expands each record once`() {
    let paths = Schema.fieldTable().map(\.path)
    #expect(Set(paths).count == paths.count)
    #expect(!paths.contains("operations.NAME.requirements.consistency"))
    #expect(!paths.contains("stores.NAME.failover.mode"))
  }
}
