import Diagnostics
import FactDefinitions
import Knowledge
import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// Product names, base products and capacity limits.
@Suite struct ProductCatalogTests {
  private static let knowledge = ProjectKnowledge.base

  private static func analysis(
    _ store: String, replicas: String = "r/a, r/b, r/c", operation: String = "writes: [item]"
  ) throws -> Analysis {
    try analyze(
      """
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {\(store), replicas: [\(replicas)]}}
      data: {item: {store: db}}
      operations: {use: {\(operation)}}
      """, with: knowledge)
  }

  private static func setting(_ name: String, _ analysis: Analysis) -> String? {
    analysis.graph.stores[0].settings.first { $0.name == name }?.value
  }

  @Test(
    arguments: [
      ("Amazon ElastiCache for Redis", "redis", nil), ("AWS SQS FIFO", "sqs", nil),
      ("Amazon Managed Streaming for Apache Kafka", "kafka", nil),
      ("Google Cloud SQL for PostgreSQL 16", "cloud-sql", "16"),
      ("Amazon Aurora Serverless v2", "aurora", nil),
      ("mcr.microsoft.com/mssql/server:2022-latest", "sqlserver", "2022"),
      ("clickhouse/clickhouse-server:25.8", "clickhouse", "25.8"),
      ("registry.example:5000/team/postgres:16.4", "postgresql", "16.4"),
      ("confluentinc/cp-kafka:5.5.3", "kafka", "2.5"), ("cp-kafka:99.0", "kafka", nil),
      ("quay.io/strimzi/kafka:0.45.0-kafka-3.9.0", "kafka", "3.9.0"),
      ("postgis:3.4", "postgresql", nil), ("postgis/postgis:16-3.4", "postgresql", "16"),
      ("timescale/timescaledb:2.14.2-pg15", "postgresql", "15"),
      ("pgvector/pgvector:pg17", "postgresql", "17"), ("patroni:4.0", "patroni", nil),
      ("sidekiq:7", "sidekiq", nil), ("AWS Postgres", nil, nil), ("Azure DocumentDB", nil, nil),
    ] as [(String, String?, String?)])
  func `a name resolves to a product and that product's version`(
    _ name: String, _ id: String?, _ version: String?
  ) {
    let reference = Self.knowledge.reference(to: name)
    #expect(reference?.product.id == id)
    #expect(reference?.version(specified: nil) == version)
  }

  @Test func `no name belongs to two products`() {
    for product in Self.knowledge.products {
      for name in [product.id, product.name] + product.otherNames {
        #expect(Self.knowledge.product(named: name)?.id == product.id, "\(name)")
      }
    }
  }

  @Test(arguments: [
    ("product: sqs-fifo", "queue_type", "FIFO"),
    ("product: sqs-fifo, settings: {FifoQueue: false}", "queue_type", "standard"),
    ("product: redis-cluster", "cluster-enabled", "yes"),
    ("product: dynamodb, settings: {consistent_read: true}", "ConsistentRead", "true"),
    ("product: 'cp-kafka:5.5'", "acks", "1"), ("product: cp-kafka, version: '7.6'", "acks", "all"),
    ("product: 'kafka:3.0.1'", "enable.idempotence", "true"),
    ("product: 'kafka:3.1.0'", "enable.idempotence", "false"),
    ("product: 'kafka:3.1.1'", "enable.idempotence", "true"),
    ("product: 'kafka:4.1', settings: {client: librdkafka}", "enable.idempotence", "false"),
    ("product: postgres, settings: {synchronous_mode: on}", "synchronous_mode", "on"),
    ("product: confluent-cloud", "replication.factor", "3"),
  ])
  func `the name, version and client determine the effective settings`(
    _ store: String, _ name: String, _ value: String
  ) throws {
    #expect(try Self.setting(name, Self.analysis(store)) == value)
  }

  @Test func `a managed service accepts only those engine parameters that do not matter`() throws {
    let rds = try #require(Self.knowledge.product(id: "rds"))
    #expect(rds.isTuning("wal_keep_size"))
    #expect(!rds.isTuning("fsync"))
    let lazy = try Self.analysis("product: rds, settings: {synchronous_commit: off}")
    #expect(lazy.graph.stores[0].provided[.losesAcknowledged] == "process-crash")
  }

  @Test func `a second node that serves reads is a read replica, and the guess is listed`() throws {
    let standby = try Self.analysis("product: rds", replicas: "r/a, r/b")
    let replica = try Self.analysis(
      "product: rds", replicas: "r/a, r/b", operation: "reads: [item], reads_from: follower")
    #expect(Self.setting("multi_az", standby) == "true")
    #expect(Self.setting("multi_az", replica) == "false")
    #expect(Assumption.ofSettings(standby.graph.stores[0]).map(\.value) == ["true"])
  }

  @Test func `a default that depends on the client is an assumption until the client is known`()
    throws
  {
    let unknown = try Self.analysis("product: kafka")
    let java = try Self.analysis("product: kafka, settings: {client: java}")
    #expect(Assumption.ofSettings(unknown.graph.stores[0]).count == 2)
    #expect(Assumption.ofSettings(java.graph.stores[0]).isEmpty)
  }

  @Test(arguments: [("msk:3.5", "2025-10-23"), ("elasticache:5.0", "2026-01-31")])
  func `a managed service has its own end of support`(_ name: String, _ end: String) throws {
    #expect(try Self.analysis("product: '\(name)'").productNotes()[0].supportEnds == end)
  }

  @Test func `a derived product inherits everything that it does not drop`() throws {
    let neon = try Self.analysis(
      "product: neon, settings: {isolation: serializable}", replicas: "r/a")
    let store = neon.graph.stores[0]
    #expect(store.provided[.isolation] == "serializable")
    #expect(store.provided[.losesAcknowledged] == "no")
    #expect(store.provided[.waitsFor] == nil)
    #expect(store.product?.setting(named: "fsync") == nil)
    #expect(store.product?.pitfalls.contains { $0.say.source.contains("archive_mode") } == false)
  }

  @Test(
    arguments: [
      ("product: postgresql", .connections, 97...97),
      ("product: rds-postgres, settings: {max_connections: 1600}", .connections, 1597...1597),
      ("product: rds-mysql, settings: {max_connections: 1600}", .connections, 1600...1600),
      ("product: supabase", .connections, 57...497),
      ("product: supabase, settings: {compute: Small}", .connections, 87...87),
      ("product: aurora-mysql, settings: {tier: db.r6g.2xlarge}", .connections, 3000...3000),
      ("product: cloud-sql", .connections, nil),
      ("product: postgresql", .slotLog, Double.infinity...Double.infinity),
      ("product: postgres, settings: {max_slot_wal_keep_size: 1GB}", .slotLog, 0x1p30...0x1p30),
      ("product: rds-mysql", .slotLog, nil), ("product: dynamodb", .keyReads, 6000...6000),
      ("product: sqs, settings: {visibility_timeout: 90}", .processingDeadline, 90...90),
      ("product: kafka", .retention, 604_800...604_800),
    ] as [(String, LimitName, ClosedRange<Double>?)])
  func `a limit follows the settings and the tier`(
    _ store: String, _ name: LimitName, _ range: ClosedRange<Double>?
  ) throws {
    let analysis = try Self.analysis(store)
    #expect(analysis.graph.stores[0].limit(name).map { $0.worst...$0.best } == range)
  }

  @Test func `an operation's own settings override the store's limit`() throws {
    let analysis = try Self.analysis(
      "product: kafka", operation: "reads: [item], settings: {max.poll.records: 20}")
    let store = analysis.graph.stores[0]
    #expect(store.limit(.batchSize)?.worst == 500)
    #expect(store.limit(.batchSize, for: analysis.graph.operations[0])?.worst == 20)
  }

  @Test func `a fork inherits settings, but is not covered by the name of its origin`() throws {
    let fork = try #require(Self.knowledge.product(named: "valkey"))
    let hosted = try #require(Self.knowledge.product(named: "sidekiq"))
    #expect(fork.setting(named: "appendfsync") != nil)
    #expect(fork.isRecommended && fork.supportSchedules.count == 1)
    #expect(!Self.knowledge.name("redis", covers: fork, engine: nil))
    #expect(Self.knowledge.name("redis", covers: hosted, engine: nil))
  }

  @Test(arguments: [
    ("base: nothing", "unknown product 'nothing'"), ("base: own", "form a cycle"),
    ("extends: nothing", "unknown product 'nothing'"), ("extends: own", "form a cycle"),
    ("base: plain\nextends: plain", "has both 'base' and 'extends'"),
    ("base: plain\ndefaults: {color: red}", "inherits no setting 'color'"),
    ("base: plain\nversions: newest", "is not a version scheme"),
    ("base: plain\nlimits: {storage: [{value: big, note: n, sources: []}]}", "not a valid value"),
  ])
  func `a mistake in a derived product is an error`(_ body: String, _ message: String) {
    let files = [("plain", "profiles: []"), ("own", body)].map { id, body in
      let text = "product: \(id)\nname: \(id)\nkind: k\nfamily: log\nmanaged: none\n\(body)\n"
      return KnowledgeSource(path: "products/\(id).yaml", file: SourceFile(name: id, text: text))
    }
    let problems = KnowledgeBase.load(files, schema: FactTypes.schema).1.map(\.message)
    #expect(problems.contains { $0.contains(message) }, "\(problems)")
  }
}
