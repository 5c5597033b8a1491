import Budgets
import Diagnostics
import Expressions
import Foundation
import Knowledge
import SystemGraph
import SystemModel
import Testing

@testable import Analysis

/// Queries, batches, bursts and deadlines, and the facts that follow from the structure of a spec.
@Suite struct WorkloadTests {
  private func analysis(_ yaml: String) throws -> Analysis {
    try analyze(yaml, with: ProjectKnowledge.base)
  }

  private func status(_ kind: RequirementKind, _ analysis: Analysis, at index: Int = 0)
    -> Conclusion.Status?
  {
    analysis.requirements[analysis.graph.operations[index]].first { $0.kind == kind }?.conclusion
      .status
  }

  private func budget(_ kind: Budget.Kind, _ analysis: Analysis) -> Budget? {
    analysis.budgets.budgets.first { $0.kind == kind && $0.scenario == .peak }
  }

  private func seriousRules(_ analysis: Analysis) -> [String] {
    analysis.findings.filter { $0.rule.severity >= .medium }.map(\.rule.id)
  }

  // MARK: Deadlines

  private static func reminders(_ keys: String, workers: String = "concurrency: 100") -> String {
    """
    requirements: {deadline: 5m}
    services:
      app: {instances: 2, \(workers)}
      sms: {external: true, rate_limit: 100/s, latency: {p50: 1s, p99: 1s}}
    data: {reminders: {}}
    operations:
      send: {service: app, every: 1m, polls: reminders, calls: sms, \(keys)}
      book: {service: app, writes: reminders}
    """
  }

  @Test(arguments: [
    ("burst: 20000", "concurrency: 100", 261.0, Conclusion.Status.met),
    ("burst: 30000", "concurrency: 100", 361, .notMet),
    ("burst: 20000", "concurrency: 10", 1061, .notMet),
    ("burst: 20000, fires_on: one-instance", "concurrency: 50", 461, .notMet),
    ("burst: 2001, batch: 500", "concurrency: 100", 301, .notMet),
    ("burst: 2000, duration: 50s", "concurrency: 100", 110, .met),
    ("burst: 20000", "", 261, .notShown),
    ("", "concurrency: 100", 61, .metIf),
    ("rate: 150/s", "concurrency: 100", .infinity, .notMet),
  ])
  func `a deadline covers the poll interval, the drain time and the work`(
    keys: String, workers: String, seconds: Double, expected: Conclusion.Status
  ) throws {
    let found = try analysis(Self.reminders(keys, workers: workers))
    #expect(budget(.deadline, found)?.demand.low.rounded() == seconds)
    #expect(status(.deadline, found) == expected)
    #expect(status(.deadline, found, at: 1) == nil)
    #expect(seriousRules(found).contains("deadline-missed") == (expected == .notMet))
  }

  @Test func `a missed deadline shows its sum and the quota that would meet it`() throws {
    let found = try analysis(Self.reminders("burst: 30000"))
    let finding = try #require(found.findings.first { $0.rule.id == "deadline-missed" })
    #expect(
      finding.message.text.contains(
        "60 s (send.every) + 30,000 queued items / 100/s (the sms quota) + 1 s (processing) = 361 s"
      ))
    #expect(finding.instead.text.hasPrefix("Make fewer calls to sms, or ask for a quota of 126/s"))
  }

  // MARK: Buffers

  private static func counters(flushedEvery interval: String) -> String {
    """
    requirements: {data_loss: 1m}
    topology: {regions: {r: {}, s: {}}}
    services: {app: {runs_in: [r], instances: 4}}
    stores: {memory: {product: in-process}, db: {product: mysql, replicas: [r], backups: {point_in_time: true, at: [s]}}}
    data: {pending: {store: memory, class: counter}, views: {store: db, class: counter, hottest_key: 15%}}
    operations:
      count: {service: app, writes: pending, update: increment, rate: 12k/s}
      show: {service: app, reads: views, requirements: {staleness: 5m}}
      flush:
        service: app
        every: \(interval)
        fires_on: every-instance
        tolerates: [duplicate, loss]
        steps:
          - {do: take, reads: pending, writes: pending, update: delete, guard: single-writer}
          - {do: add, writes: {views: {update: increment, rows: 5000}}}
    """
  }

  @Test(arguments: [
    ("30s", 30.0, [String]()), ("2m", 120, ["buffered-writes-exceed-rpo"]),
    ("50m", 3000, ["buffered-writes-exceed-rpo", "refresh-exceeds-staleness-bound"]),
  ])
  func `a flush interval adds to staleness and to possible loss`(
    interval: String, seconds: Double, rules: [String]
  ) throws {
    let found = try analysis(Self.counters(flushedEvery: interval))
    #expect(seriousRules(found).sorted() == rules)
    #expect(
      status(.dataLoss, found) == (seconds > 60 ? .notMet : .notShown), "the store has no replicas")
    #expect(status(.staleness, found, at: 1) == (seconds > 300 ? .notMet : .met))
    let estimate = try #require(found.numbers.operations[1].staleness)
    #expect(abs(estimate.freshAfterMilliseconds / 1000 / seconds - 1) < 0.01)
  }

  @Test func `the RPO of an item applies only to that item's store`() throws {
    let found = try analysis(
      """
      requirements: {data_loss: none}
      stores: {db: {product: postgresql}, fast: {product: redis}}
      data: {orders: {store: db, class: order}, hits: {store: fast, data_loss: any}}
      operations: {buy: {writes: [orders, hits]}, count: {writes: hits}}
      """)
    #expect(found.operations.map(\.needs.durability) == [true, false])
    #expect(!found.findings.contains { $0.subject.name == "fast" })
  }

  // MARK: Queries

  @Test(arguments: [
    ("query: key", Conclusion.Status.met), ("query: list, rows: 20", .met),
    ("query: list, rows: 50k", .notShown), ("query: aggregate", .notShown),
    ("query: text", .metIf),
  ])
  func `the estimate for one row does not prove the latency of a large query`(
    keys: String, expected: Conclusion.Status
  ) throws {
    let found = try analysis(
      """
      topology: {regions: {r: {}}}
      services: {app: {runs_in: [r]}}
      stores: {db: {product: postgresql, replicas: [r]}}
      data: {posts: {store: db}}
      operations: {find: {service: app, reads: {posts: {\(keys)}}, requirements: {latency: {p99: 1s}}}}
      """)
    #expect(status(.latency, found) == expected)
  }

  @Test(arguments: [("", 0.1), ("rows: 100", 2.5)])
  func `the rows of a query use up the read limit of a key`(keys: String, factor: Double) throws {
    let found = try analysis(
      """
      stores: {db: {product: dynamodb, settings: {ConsistentRead: true}}}
      data: {posts: {store: db, item_size: 1KiB, hottest_key: 10%}}
      operations: {list: {rate: 3000/s, reads: {posts: {query: list, \(keys)}}}}
      """)
    #expect(abs(try #require(budget(.hotKey, found)).utilization - factor) < 0.01)
  }

  // MARK: Derived facts

  @Test(arguments: [
    ("product: redis, cache: {ttl: 1m}", "stores: [db, other]", StoreRole.cache),
    ("product: redis, cache: {ttl: 1m}", "store: other, class: money", .sourceOfTruth),
    ("product: elasticsearch", "store: other, derived_from: source", .searchIndex),
    ("product: mysql", "store: other, derived_from: source", .derived),
    ("product: mysql", "store: other, derived_from: brief", .sourceOfTruth),
    ("product: mysql, role: source-of-truth", "store: other, derived_from: source", .sourceOfTruth),
  ])
  func `a store's role follows from its settings and data`(
    store: String, item: String, role: StoreRole
  ) throws {
    let found = try analysis(
      """
      stores: {db: {product: postgresql}, other: {\(store)}}
      data: {source: {store: db}, brief: {store: db, expires_after: 1h}, item: {\(item)}}
      """)
    #expect(found.graph.stores[1].role == role)
  }

  @Test(arguments: [
    ("kafka, shards: 32", "key: none", "", DeliveryOrdering?.some(.unordered)),
    ("kafka, shards: 32", "key: none", "ordering: per-key", .unordered),
    ("kafka, shards: 32", "key: user", "", .perKey), ("kafka, shards: 32", "", "", nil),
    ("kafka, settings: {num.partitions: 1}", "key: none", "", .total),
    ("sqs", "key: user", "", nil),
  ])
  func `delivery order follows from the key and the partitions`(
    broker: String, key: String, declared: String, expected: DeliveryOrdering?
  ) throws {
    let found = try analysis(
      """
      stores: {bus: {product: \(broker)}}
      operations:
        process: {consumes: {Seen: {from: bus, \(declared)}}}
        accept: {publishes: {Seen: {to: bus, \(key)}}}
      """)
    #expect(found.graph.operations[0].consumes[0].ordering.value == expected)
  }

  @Test func `process memory is not treated as a server`() throws {
    let found = try analysis(
      """
      services: {app: {instances: 1}}
      stores: {memory: {product: in-process}}
      data: {readings: {store: memory, class: telemetry}}
      operations: {record: {service: app, writes: readings, call_timeout: none}}
      """)
    #expect(found.findings.isEmpty)
    #expect(!found.approachChoices.contains { $0.subject.name == "memory" })
    #expect(!found.faultMatrix.faults.contains { $0.component.name == "memory" })
    #expect(found.operations[0].provided == ["linearizable"])
    #expect(!found.questions.flatMap(\.facts).contains { $0.hasPrefix("stores.memory") })
  }

  @Test(arguments: [("single-writer", true), ("none", false)])
  func `state that a single writer rebuilds from a log has the guarantees of the log`(
    guardKind: String, isReplayed: Bool
  ) throws {
    let found = try analysis(
      """
      services: {matcher: {instances: 3}}
      stores:
        memory: {product: in-process}
        log: {product: custom, guarantees: {reads: linearizable, writes: linearizable, replication: raft, flush: each-write}}
      data: {journal: {store: log, type: log}, book: {store: memory, derived_from: journal}}
      operations:
        place: {service: matcher, reads: book, writes: [book, journal], guard: \(guardKind)}
      """)
    #expect((found.graph.operations[0].stores.map(\.name) == ["log"]) == isReplayed)
    #expect(found.graph.data[1].record["is_replayed"] == .bool(isReplayed))
  }

  // MARK: Requirement specs

  private static let designs = URL(fileURLWithPath: #filePath + "/../../../Fixtures/designs")
    .standardized

  @Test(arguments: try FileManager.default.contentsOfDirectory(atPath: designs.path).sorted())
  func `a spec with only requirements is analyzed without warnings`(name: String) throws {
    let text = try String(contentsOf: Self.designs.appending(path: name), encoding: .utf8)
    let file = SourceFile(name: name, text: text)
    let (read, problems) = SystemDescription.read(file)
    let spec = try #require(read)
    #expect(problems.isEmpty && spec.stores.isEmpty)
    #expect(SpecWarnings.all(spec, in: file, knowledge: ProjectKnowledge.base).isEmpty)
    let found = Analyzer(knowledge: ProjectKnowledge.base).analyze(spec, in: file)
    #expect(!seriousRules(found).contains("understated-data-size"))
  }
}
