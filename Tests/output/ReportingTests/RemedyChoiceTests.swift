import Analysis
import ReportModel
import Testing

@testable import ReportBuilder

/// A remedy follows from the cause and the capabilities, and a conflict is a choice.
struct RemedyChoiceTests {
  private func report(_ body: String) throws -> Report {
    try Sample.report("dsdesign: 1\nsystem: {name: Example, stage: production}\n\(body)\n")
  }

  private func steps(_ report: Report) -> [PresentedFinding] { FindingPresenter(report).all() }
  private func edits(_ report: Report) -> [String] {
    steps(report).flatMap(\.changes).flatMap(\.edits)
  }

  @Test(arguments: ["", ", status_lookup: false", ", status_lookup: true"])
  func `a lookup is a patch only if the callee has one`(lookup: String) throws {
    let report = try report(
      """
      services: {batch: {instances: 1, runs_in: [eu/a]}, bank: {external: true, idempotency_keys: false\(lookup)}}
      topology: {regions: {eu: [a, b, c]}}
      stores: {db: {product: cockroachdb, replicas: [eu/a, eu/b, eu/c]}}
      data: {payout: {store: db, class: money, states: [due, sent]}}
      operations:
        send:
          service: batch
          every: 1d
          fires_on: one-instance
          polls: {data: payout, state: due}
          requirements: {exactly_once: true, survive: zone}
          steps: [{do: upload, calls: bank}, {do: mark, writes: {payout: {from: due, to: sent}}}]
      """)
    let hasLookup = lookup.hasSuffix("true")
    #expect(edits(report).contains { $0.hasSuffix("on_timeout: reconcile") } == hasLookup)
    #expect(!edits(report).contains { $0.hasSuffix("request-id") })
    #expect(report.analysis.choices.count == (hasLookup ? 0 : 1))
    let outage = try #require(steps(report).first { $0.first.rule.category == "spof" })
    #expect(outage.fix.contains("`batch`") && outage.earlierProblems?.contains("`send`") == true)
  }

  @Test(arguments: ["money", "content"], ["latency", "durability"])
  func `priorities choose the way out, but never one that loses money`(
    dataClass: String, first: String
  ) throws {
    let report = try report(
      """
      priorities: [\(first), correctness]
      topology: {regions: {us: [a], eu: [a], ap: [a]}, links: [{between: [us, eu], rtt: 80ms}, {between: [us, ap], rtt: 160ms}, {between: [eu, ap], rtt: 180ms}]}
      services: {app: {runs_in: [us/a]}}
      stores: {db: {product: cockroachdb, replicas: [us/a, eu/a, ap/a]}}
      data: {row: {store: db, class: \(dataClass)}}
      operations:
        put: {service: app, from: [us], writes: [row], requirements: {data_loss: none, survive: region, latency: {p99: 20ms}}}
      """)
    let choices = report.analysis.choices.compactMap(\.[0].choice)
    #expect(choices.count == 1)
    #expect(
      choices.first?.recommendedOption.gives.contains(.dataLoss)
        == (first == "latency" && dataClass != "money"))
  }

  @Test(arguments: ["EACH_QUORUM", "ALL", "LOCAL_QUORUM"])
  func `a write to every region is one choice that names its setting`(level: String) throws {
    let report = try report(
      """
      requirements: {survive: region, recovery_time: 5m, on_partition: continue}
      topology: {regions: {us: {}, eu: {}}}
      services: {api: {runs_in: [us, eu], instances: 4}}
      stores:
        db: {product: cassandra, replicas: [us, us, us, eu, eu, eu], settings: {replication_factor: 3, write_consistency: LOCAL_QUORUM}}
      data: {login: {store: db, class: session}}
      operations:
        leave: {service: api, from: [us], writes: {login: {update: delete}}, settings: {write_consistency: \(level)}}
      """)
    let choices = ReportedConflict.all(in: report, prose: Prose(report.analysis))
    #expect(
      choices.map { $0.reason.contains("write_consistency: \(level)") }
        == (level == "LOCAL_QUORUM" ? [] : [true]))
  }

  @Test(arguments: [
    ("us/a, eu/a", []), ("us/a, us/b, eu/a", ["us"]),
    ("us/a, us/b, us/a, us/b, us/a, eu/a", ["us"]),
    ("us/a, us/b, eu/a, eu/b", ["us", "eu"]),
  ])
  func `a quorum's fix adds a zone only to the regions that have several nodes`(
    replicas: String, expected: [String]
  ) throws {
    let report = try report(
      """
      topology: {regions: {us: [a, b], eu: [a, b]}}
      stores:
        db: {product: cassandra, replicas: [\(replicas)], settings: {replication_factor: 3, write_consistency: ONE}}
      data: {order: {store: db}}
      operations:
        place: {writes: [order], requirements: {data_loss: none}}
      """)
    let step = try #require(steps(report).first { $0.first.rule.id == "one-replica-acknowledges" })
    let patch = step.changes.flatMap(\.edits).joined(separator: "\n")
    #expect(["us", "eu"].filter { patch.contains("\($0)/c") } == expected, "\(patch)")
  }

  @Test(arguments: ["clickhouse", "opensearch", "s3", "cassandra", "redis", "dynamodb"])
  func `no patch uses what the product lacks`(product: String) throws {
    let report = try report(
      """
      stores: {db: {product: \(product), role: source-of-truth}, bus: {product: sqs}}
      data: {item: {store: db, class: inventory, invariants: [non-negative]}}
      operations:
        take: {reads: [item], writes: [item], guard: none, publishes: {Taken: {to: bus, via: dual-write}}}
        look: {reads: [item], follows: [take], requirements: {session: [read-your-writes]}}
      """)
    let lacking = [
      "guard: row-lock": ["clickhouse", "opensearch", "s3", "cassandra", "redis", "dynamodb"],
      "guard: compare-and-set": ["clickhouse"], "via: outbox": ["clickhouse", "opensearch", "s3"],
      "_by: leader": ["cassandra", "dynamodb", "s3"],
    ]
    for (edit, products) in lacking where products.contains(product) {
      #expect(!edits(report).contains { $0.hasSuffix(edit) }, "\(edit)")
    }
  }

  @Test(arguments: ["at-most-once", "at-least-once"])
  func `an ignored error is described and never patched`(delivery: String) throws {
    let report = try report(
      """
      stores: {db: {product: postgresql}, bus: {product: redis, role: broker}}
      data: {doc: {store: db, class: order}}
      operations:
        apply: {consumes: {E: {from: bus, delivery: \(delivery)}}, writes: [doc], idempotent: true, on_error: ignore}
      """)
    #expect(!edits(report).contains { $0.contains("on_error") || $0.contains("delivery") })
    let finding = try #require(report.analysis.findings.first { $0.rule.id == "error-swallowed" })
    #expect(finding.instead.text.contains("so that it is retried") == (delivery == "at-least-once"))
  }

  @Test func `each patch applies to the spec with the earlier patches`() throws {
    let report = try report(
      """
      requirements: {data_loss: none}
      topology: {regions: {eu: [a, b, c]}}
      stores:
        log: {product: kafka, replicas: [eu/a, eu/b, eu/c], settings: {acks: 1, replication.factor: 3, retention.ms: 259200000}}
      operations: {emit: {publishes: {E: log}}, keep: {consumes: {E: log}, idempotent: true}}
      """)
    let patches = steps(report).compactMap(\.patch).map {
      $0.split(separator: "\n").dropFirst().map { $0.dropFirst() }
    }
    try #require(patches.count == 2)
    #expect(patches[0][1] == patches[1][0])
  }

  @Test func `a fix that contradicts an earlier one is left out`() throws {
    let report = try report(
      """
      stores: {db: {product: postgresql}}
      data: {stock: {store: db, class: inventory}}
      operations: {buy: {reads: [stock], writes: [stock], guard: none}}
      """)
    let lock = try #require(steps(report).first?.changes.first?.fixes.first)
    let other = try #require(report.analysis.findings.first)
    for (key, value) in [("guard", "version"), ("reads_from", "follower")] {
      let fix = other.fix(.catalog, [.init(["operations", "buy", key], to: .text(value))], "")
      #expect(report.fixChecker.failures(of: [lock, CheckedFix(fix: fix)]).count == 1, "\(key)")
    }
  }
}
