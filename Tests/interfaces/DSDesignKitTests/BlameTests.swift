import Analysis
import DSDesignKit
import ReportBuilder
import Testing

/// A finding names the right operation, describes its own trace, and is rated by its harm.
struct BlameTests {
  private func analyze(_ body: String) throws -> AnalysisResult {
    let header = "dsdesign: 1\nsystem: {name: Test, stage: production}\n"
    return try Session().analyze([SourceFile(name: "spec", text: header + body + "\n")])
  }

  private func names(_ result: AnalysisResult) -> [String] {
    result.findings.filter { $0.rule.severity >= .medium }.map(\.shortName)
  }

  private func shop(_ operations: String) -> String {
    """
    services: {psp: {external: true, idempotency_keys: true}}
    stores: {db: {product: postgresql}, locks: {product: redis, role: coordination}}
    data:
      order: {store: db, class: order, states: {open: [paying, void], paying: [paid, void], paid: [sent]}}
      stock: {store: db, class: inventory}
    operations:
    \(operations)
    """
  }

  @Test func `the write that starts a race gets the blame`() throws {
    let result = try analyze(
      shop(
        """
          drop: {guard: none, reads: {order: {state: open}}, writes: {order: {to: void}}}
          pay:
            progress: durable
            steps:
              - {do: start, writes: {order: {from: open, to: paying}}}
              - {do: charge, calls: psp, idempotent: true}
              - {do: note, writes: {order: {from: paying, to: paid}}}
        """))
    let report = Report(result.analysis)
    let root = try #require(
      result.findings.first { $0.shortName == "check-then-act-unguarded@drop" })
    let victim = try #require(result.findings.first { $0.shortName == "atomicity@pay" })
    #expect(root.message.text.contains("can set it to void after pay has moved it to paying"))
    #expect(report.cause(of: victim) === root && victim.rule.severity == .medium)
    #expect(
      report.checkedFix(for: root)?.fix.edits.map(\.text) == [
        "operations.drop.writes.order.from: open"
      ])
  }

  @Test(arguments: [("from: [open, paying], ", false), ("", true)])
  func `a skipped state is a question, and hides no move back`(condition: String, isFinding: Bool)
    throws
  {
    let result = try analyze(
      shop(
        """
          cancel: {writes: {order: {from: open, to: void}}}
          settle: {writes: {order: {\(condition)to: paid}}}
        """))
    #expect(names(result).contains("legal-transition@settle") == isFinding)
    let asks = result.analysis.questions.contains { $0.asks.contains("directly from open to paid") }
    #expect(asks != isFinding)
  }

  @Test(arguments: [
    ("10s", "holds: turn,", Severity.high), ("10m", "holds: turn,", .medium), ("10s", "", .medium),
  ])
  func `a lock has one finding, rated by how likely it is to fail`(
    lease: String, holds: String, severity: Severity
  ) throws {
    let result = try analyze(
      shop(
        """
          take: {\(holds) guard: none, writes: {stock: {update: decrement}}}
          count: {holds: other, guard: none, writes: {stock: {update: increment}}}
        coordination:
          turn: {purpose: mutual-exclusion, store: locks, lease: \(lease), fencing: none, release: unconditional, protects: db}
          other: {purpose: mutual-exclusion, store: db, scope: session, protects: db}
        """
      ).replacing(
        "take: { guard: none, writes: {stock: {update: decrement}}}", with: "take: {reads: stock}"))
    let findings = result.findings.filter { $0.subject.name == "turn" }
    #expect(findings.map(\.rule.severity) == [severity])
    #expect(findings[0].message.text.contains("the lock store can lose a granted lock"))
    #expect(findings[0].rule.formerly.contains("lock-store-forgets-grants"))
  }

  @Test(arguments: [("row-lock", false), ("none", true)])
  func `a poll holds its row lock until its transaction ends`(guardKind: String, isRepeated: Bool)
    throws
  {
    let result = try analyze(
      shop(
        """
          expire:
            every: 30s
            fires_on: every-instance
            polls: {data: order, state: open}
            guard: \(guardKind)
            steps:
              - {do: ask, transaction: t, calls: psp, idempotent: true}
              - {do: remove, transaction: t, writes: {stock: {update: increment}, order: {update: delete}}}
        """))
    #expect(names(result).contains("schedule-fires-several-times@expire") == isRepeated)
  }

  @Test func `a pending row after a declined charge is no dual write`() throws {
    let result = try analyze(
      shop(
        """
          pay: {steps: [{do: add, writes: {order: {update: insert}}}, {do: charge, calls: psp, idempotent: true}]}
          paid: {called_by: psp, writes: {order: {from: open, to: paying}}}
        """))
    #expect(!result.analysis.verification.violations.contains { $0.check.property == .atomicity })
  }

  @Test(arguments: [("", true), ("holds: turn,", false)])
  func `a rule yields to a passing check`(holds: String, isRace: Bool) throws {
    let steps = """
      {do: load, reads: {order: {state: open}}}, {do: mark, guard: none, writes: {order: {to: void}}}, \
      {do: take, writes: {stock: {update: increment}}}
      """
    let result = try analyze(
      shop(
        """
          back: {\(holds) steps: [{do: ask, calls: psp, idempotent: true}, \(steps)]}
          hook: {\(holds) called_by: psp, steps: [\(steps)]}
        coordination: {turn: {purpose: \(isRace ? "efficiency" : "mutual-exclusion"), store: db, scope: session, protects: db}}
        """))
    #expect(names(result).contains("finished-from-two-sides@hook") == isRace)
    let traced = result.findings.first { $0.violation?.property == "once-per-entity" }
    #expect((traced?.violation?.assumptions.last?.contains("`dsdesign test`") == true) == isRace)
  }

  @Test(arguments: [("", "old-value-comes-back@hot"), (", guard: version", "convergence@page")])
  func `a cache finding describes its own trace`(fill: String, expected: String) throws {
    let result = try analyze(
      """
      stores: {db: {product: postgresql}, hot: {product: redis, role: cache, cache: {ttl: 1h, invalidation: before-ack}}}
      data: {page: {stores: [db, hot], class: configuration}}
      operations: {edit: {writes: {page: {update: overwrite}}}, show: {reads: page, reads_from: cache\(fill)}}
      """)
    let stale = result.findings.filter { $0.violation?.property == "convergence" }
    #expect(stale.map(\.shortName) == [expected] && stale[0].rule.severity == .medium)
    #expect(stale[0].message.text.contains("crashes") == !fill.isEmpty)
  }

  @Test(arguments: [("follower", ["read-your-writes@add"]), ("leader", [])])
  func `a read after the write is no read-modify-write`(target: String, expected: [String]) throws {
    let result = try analyze(
      """
      topology: {regions: {eu: [a, b]}}
      stores: {db: {product: postgresql, replicas: [eu/a, eu/b]}}
      data: {post: {store: db, class: content}}
      operations:
        add: {reads_from: \(target), steps: [{do: save, writes: {post: {update: insert}}}, {do: show, reads: post}]}
      """)
    #expect(names(result).filter { $0.hasSuffix("@add") } == expected)
  }

  @Test(arguments: [("guard: none", true), ("holds: turn", false)])
  func `a webhook that fetches the latest state races only without a lock`(
    safeguard: String, isRace: Bool
  ) throws {
    let result = try analyze(
      """
      services: {crm: {external: true, status_lookup: true}}
      stores: {db: {product: postgresql}}
      data: {plan: {store: db, class: order, derived_from: crm}}
      coordination: {turn: {purpose: \(isRace ? "efficiency" : "mutual-exclusion"), store: db, scope: session, protects: db}}
      operations:
        sync: {called_by: crm, \(safeguard), steps: [{do: get, calls: crm, lookup: true}, {do: put, writes: {plan: {update: upsert}}}]}
      """)
    let messages = result.findings.filter { $0.shortName == "convergence@plan" }.map(\.message.text)
    #expect(messages.map { $0.contains("can read crm in one order") } == (isRace ? [true] : []))
  }

  @Test func `a buffer that each process flushes is neither shared nor flushed twice`() throws {
    let result = try analyze(
      """
      services: {api: {instances: 3}}
      stores: {memory: {product: in-process}, db: {product: postgresql}}
      data: {recent: {store: memory, class: counter}, total: {store: db, class: counter}}
      operations:
        count: {service: api, writes: {recent: {update: increment}}}
        flush: {service: api, every: 1s, fires_on: every-instance, writes: {recent: {update: delete}, total: {update: increment}}}
      """)
    #expect(
      Set(names(result)).isDisjoint(with: [
        "state-not-shared@recent", "schedule-fires-several-times@flush",
      ]))
  }

  @Test(arguments: [
    ("api: {pools: {db: 5}}", "", "services.api.reconnects"),
    (
      "api: {instances: 50000}, hub: {}",
      "calls: hub, idempotent: true, retries: {attempts: unbounded, backoff: exponential},",
      "operations.look.retries.jitter"
    ),
  ])
  func `a likely fault that depends on an omitted fact is asked about`(
    services: String, keys: String, fact: String
  ) throws {
    let result = try analyze(
      """
      topology: {regions: {eu: [a, b]}}
      services: {\(services)}
      stores: {db: {product: rds-postgresql, replicas: [eu/a, eu/b], failover: automatic}}
      data: {post: {store: db, class: content}}
      operations: {look: {service: api, \(keys) reads: post}}
      """)
    #expect(try result.report().contains("`\(fact)`"))
  }

  @Test(arguments: [1, 3])
  func `a region's failover needs more than one observer`(observers: Int) throws {
    let result = try analyze(
      """
      topology: {regions: {us: [a, b], eu: [a], ap: [a], sa: [a]}}
      stores: {db: {product: aurora-postgresql, replicas: [us/a, us/b, eu/a], failover: {cross_region: true, region_mode: automatic}}}
      failure_detection: {dns: {watches: us, runs_in: \(observers == 1 ? "[eu]" : "[eu, ap, sa]"), observers: \(observers), on_suspect: failover}}
      data: {row: {store: db}}
      operations: {save: {writes: row}}
      """)
    #expect(result.findings.contains { $0.rule.id == "one-observer-promotes" } == (observers == 1))
  }

  @Test func `a clean result names the parts that the model leaves out`() throws {
    let result = try analyze(
      """
      stores: {db: {product: postgresql}}
      data: {cash: {store: db, class: content, invariants: [sum-preserved]}}
      operations: {move: {guard: row-lock, idempotency_key: id, reads: cash, writes: {cash: {rows: 2}}}}
      """)
    let scope = AnalysisScope(Report(result.analysis)).text
    #expect(
      scope.contains("the amounts that your code computes in `move`")
        && scope.contains("between the rows of one item in `move`"))
  }
}
