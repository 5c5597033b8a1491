import Analysis
import SystemGraph
import Testing

/// Results agree with what a product's documentation says about its settings and limits.
struct DocumentedBehaviorTests {
  /// Whether each stated requirement holds, for a spec with the store `db`.
  private func holds(
    _ product: String, _ settings: String, replicas: String = "r/a, r/b, r/c",
    otherStore: String = "", _ rest: String
  ) throws -> [Bool] {
    var options = AnalysisOptions()
    options.remediesPerRule = 0
    return try analyze(
      """
      topology: {regions: {r: [a, b, c]}}
      stores: {db: {product: "\(product)", replicas: [\(replicas)], settings: {\(settings)}}, \(otherStore)}
      \(rest)
      """, with: ProjectKnowledge.base, options: options
    ).requirements.stated.map { [.met, .metIf].contains($0.status) }
  }

  private func writer(requiring requirement: String, _ keys: String = "") -> String {
    """
    data: {item: {store: db}}
    operations: {save: {from: r, writes: [item], requirements: {\(requirement)}, \(keys)}}
    """
  }

  private func consumer(requiring requirement: String, threads: Int = 1) -> String {
    """
    services: {worker: {instances: 1, concurrency: \(threads)}}
    operations:
      send: {publishes: {Sent: {to: db, key: id}}}
      take: {service: worker, consumes: {Sent: {from: db, dead_letter: true}}, idempotent: true, requirements: {\(requirement)}}
    """
  }

  @Test(
    arguments: [
      ("mysql:8.4", "binlog_group_commit_sync_delay: DELAY000"),
      ("spanner", "max_commit_delay: DELAYms"), ("kafka", "linger.ms: DELAY"),
      ("cassandra", "commitlog_sync: group, commitlog_sync_group_window: DELAYms"),
    ], [20, 200])
  func `a commit delay counts against latency`(store: (String, String), delay: Int) throws {
    let settings = store.1.replacing("DELAY", with: "\(delay)")
    #expect(
      try holds(store.0, settings, writer(requiring: "latency: {p99: 200ms}")) == [delay < 200])
  }

  @Test(
    arguments: [
      ("cassandra", "cdc_enabled"), ("cassandra", "cdc"), ("scylladb", "cdc.enabled"),
      ("cockroachdb", "kv.rangefeed.enabled"), ("dynamodb", "StreamEnabled"),
    ], [false, true])
  func `events need change capture to be on`(store: (String, String), isOn: Bool) throws {
    let spec = writer(requiring: "atomicity: eventual", "publishes: {Saved: {to: bus, via: cdc}}")
    #expect(
      try holds(store.0, "\(store.1): \(isOn)", otherStore: "bus: {product: sqs}", spec) == [isOn])
  }

  @Test(arguments: [nil, 0, 40, 41, 300] as [Int?])
  func `a restart and two loops must fit the RTO`(timeout: Int?) throws {
    let settings = "synchronous_mode: on" + (timeout.map { ", primary_start_timeout: \($0)" } ?? "")
    let fits = (timeout ?? 300) + 2 * 10 <= 60
    #expect(try holds("patroni", settings, writer(requiring: "recovery_time: 60s")) == [fits])
  }

  @Test(arguments: [nil, 7, 40] as [Int?], [nil, 1, 40] as [Int?])
  func `a topic's retention overrides the broker's`(topicDays: Int?, brokerDays: Int?) throws {
    let settings = [
      topicDays.map { "retention.ms: \($0 * 86_400_000)" },
      brokerDays.map { "log.retention.hours: \($0 * 24)" },
    ].compactMap(\.self).joined(separator: ", ")
    let spec = """
      data: {item: {store: db, type: log, keep_for: 30d}}
      operations: {save: {writes: [item]}}
      """
    #expect(try holds("kafka", settings, spec) == [(topicDays ?? brokerDays ?? 7) >= 30])
  }

  @Test(arguments: [
    ("client: java", true), ("client: librdkafka", false),
    ("client: librdkafka, enable.auto.commit: false", true),
    ("client: librdkafka, enable.auto.offset.store: false", true),
  ])
  func `a background commit can skip a record`(settings: String, isSafe: Bool) throws {
    let spec = consumer(requiring: "data_loss: none")
    #expect(try holds("kafka", "min.insync.replicas: 2, \(settings)", spec) == [isSafe])
  }

  @Test(arguments: [1, 8], [1, 20])
  func `order depends on the messages in flight`(threads: Int, window: Int) throws {
    let spec = consumer(requiring: "ordering: per-key", threads: threads)
    let queue = "queue_type: quorum, single-active-consumer: true, prefetch: \(window)"
    #expect(try holds("rabbitmq", queue, spec) == [min(threads, window) == 1])
    #expect(
      try holds("nats-jetstream", "replicas: 3, max_ack_pending: \(window)", spec) == [window == 1])
  }

  @Test(arguments: [50, 51])
  func `only the transaction above 100 items fails`(batch: Int) throws {
    let keys =
      "writes: [a, b], coordinated_by: local-transaction, requirements: {atomicity: all-or-nothing}"
    let spec = """
      data: {a: {store: db}, b: {store: db}}
      operations: {bulk: {batch: {size: \(batch)}, \(keys)}, single: {\(keys)}}
      """
    #expect(try holds("dynamodb", "", replicas: "r", spec) == [2 * batch <= 100, true])
  }

  @Test(arguments: ["ab", "aabb", "aabc", "aabbcc", "aaabbc"])
  func `an arbiter does not acknowledge majority writes`(zones: String) throws {
    let members = zones.map { "r/\($0), " }.joined() + "{place: r/c, role: witness}"
    let majority = (zones.count + 1) / 2 + 1
    let survives = "abc".allSatisfy { lost in zones.count { $0 != lost } >= majority }
    #expect(
      try holds("mongodb", "w: majority", replicas: members, writer(requiring: "survive: zone"))
        == [survives])
  }

  @Test(arguments: [
    ("elasticsearch:6.8", "discovery.zen.minimum_master_nodes", "2", "3", "survive: zone"),
    (
      "elasticache-valkey:9.0", "cluster-enabled: 'yes', maxmemory-policy: noeviction, Durability",
      "sync", "async",
      "data_loss: none"
    ),
    ("aurora-mysql:8.0", "innodb_flush_log_at_trx_commit", "2", "0", "data_loss: none"),
    ("aurora-mysql:5.7", "innodb_flush_log_at_trx_commit", "1", "2", "data_loss: none"),
    ("msk", "instance_type", "express.m7g.large", "kafka.m7g.large", "data_loss: none"),
    ("redis-sentinel", "rename-command", "KEYS x", "CLIENT x", "survive: zone"),
  ])
  func `one value decides the result`(
    product: String, setting: String, safe: String, risky: String, requirement: String
  ) throws {
    let results = try [safe, risky].flatMap {
      try holds(product, "\(setting): \($0)", writer(requiring: requirement))
    }
    #expect(results == [true, false])
  }
}
