import Analysis
import Diagnostics
import ReportModel
import Testing

@testable import ReportBuilder

/// A step fits the product and its capacity, and comes with whatever it needs first.
struct StepOrderTests {
  private func report(_ body: String) throws -> Report {
    try Sample.verified(
      SourceFile(name: "system.yaml", text: "dsdesign: 1\nsystem: Example\n\(body)\n"))
  }

  private func steps(_ body: String) throws -> [ReportedStep] {
    try report(body).result().plan.value.steps
  }

  @Test(arguments: ["postgresql", "etcd", "clickhouse"], [20, 200_000])
  func `a counter moves only to a store that suits it and has room`(product: String, rate: Int)
    throws
  {
    let edits = try steps(
      """
      services: {gateway: {instances: 12}}
      stores: {memory: {product: in-process}, shared: {product: \(product)}}
      data: {hits: {store: memory, class: counter}, limits: {store: shared, class: configuration}}
      operations:
        count: {service: gateway, rate: \(rate)/s, reads: [hits], writes: [hits], guard: none}
      """
    ).flatMap(\.edits)
    #expect(edits.contains("data.hits.store: shared") == (product == "postgresql" && rate == 20))
  }

  @Test(arguments: [(500, true), (150_000, false)])
  func `reads move to the leader only if it can serve them`(rate: Int, isPatched: Bool) throws {
    let steps = try steps(
      """
      topology: {regions: {eu: [a, b, c]}}
      stores: {db: {product: postgresql, replicas: [eu/a, eu/b, eu/c]}}
      data: {page: {store: db}}
      operations:
        edit: {writes: [page]}
        view: {rate: \(rate)/s, reads: [page], reads_from: follower, requirements: {consistency: linearizable}}
      """)
    let step = try #require(steps.first { $0.subjects == ["view"] })
    #expect(step.edits == (isPatched ? ["operations.view.reads_from: leader"] : []))
    #expect(step.needs.isEmpty == isPatched)
  }

  @Test(arguments: [false, true])
  func `a pool shrinks only once no call holds a connection`(isHeld: Bool) throws {
    let steps = try steps(
      """
      services: {api: {instances: 20, pools: {db: 30}}, bank: {external: true, idempotency_keys: true}}
      stores: {db: {product: postgresql, settings: {max_connections: 200}}}
      data: {order: {store: db}}
      operations:
        pay:
          service: api
          idempotency_key: id
          steps:
            - {do: open, writes: [order], transaction: first}
            - {do: charge, calls: [bank]}
            - {do: close, writes: [order], transaction: \(isHeld ? "first" : "second")}
      """)
    let limit = try #require(steps.first { $0.rules.contains("connection-limit-exceeded") })
    let holder = steps.filter { $0.rules.contains("connection-held-across-remote-call") }
    #expect(limit.edits.contains { $0.hasPrefix("services.api.pools") } != isHeld)
    #expect(limit.after == holder.map(\.number) && holder.isEmpty != isHeld)
  }

  @Test func `a unique index comes before the repair of a lock`() throws {
    let steps = try steps(
      """
      stores: {db: {product: postgresql}, locks: {product: redis, role: coordination}}
      data: {booking: {store: db, class: booking, invariants: [unique]}}
      coordination: {seat: {purpose: mutual-exclusion, store: locks, lease: 10s, fencing: none, protects: [db]}}
      operations:
        book: {holds: seat, reads: [booking], writes: {booking: {update: insert}}, guard: none}
      """)
    #expect(steps.first?.edits.first == "operations.book.writes.booking.guard: unique-index")
  }

  @Test(arguments: [("postgresql", true), ("mysql", true), ("dynamodb", false), ("redis", false)])
  func `only a store with unique constraints is told to use one`(product: String, hasThem: Bool)
    throws
  {
    let steps = try steps(
      """
      stores: {db: {product: \(product)}, queue: {product: sqs}}
      data: {points: {store: db, class: money}}
      operations:
        award: {consumes: {Paid: queue}, writes: {points: {update: increment}}, idempotent: false}
      """)
    let step = try #require(steps.first { $0.subjects == ["award"] })
    #expect(step.instruction.contains("unique constraint") == hasThem)
    #expect(step.snippets.contains { $0.language == "sql" } == hasThem)
  }

  @Test(arguments: [["a", "b"], ["b", "c"], ["a", "b", "c"]])
  func `the target has three zones for each local majority`(zones: [String]) throws {
    let report = try report(
      """
      topology: {regions: {us: [a, b, c], eu: \(zones)}}
      stores:
        db:
          product: cassandra
          settings: {replication_factor: 3, write_consistency: ONE}
          replicas: \(["us/a", "us/b", "us/c"] + zones.map { "eu/\($0)" })
      data: {order: {store: db, class: order}}
      operations: {save: {writes: {order: {update: insert}}, requirements: {data_loss: none, survive: node}}}
      """)
    let places = report.target?.analysis.facts.graph.store("db")?.places.filter {
      $0.region == "eu"
    }
    #expect(places?.compactMap(\.zone).sorted() == ["a", "b", "c"])
  }

  @Test func `a replacement store does not hide a lost guarantee`() throws {
    let report = try report(
      """
      topology: {regions: {eu: [a, b, c]}}
      stores: {db: {product: postgresql, replicas: [eu/a, eu/b, eu/c]}}
      data: {account: {store: db, class: money}, events: {store: db, class: telemetry, size: 400TB}}
      operations:
        post:
          writes: {account: {update: increment}, events: {update: append}}
          coordinated_by: local-transaction
          requirements: {atomicity: all-or-nothing}
      """)
    let moved = try #require(
      report.target?.analysis.requirements.stated.first { $0.kind == .atomicity })
    #expect(report.plan().replacements == ["db": 0])
    #expect((PlanText(report).outcomes[moved.path] == "met") == moved.conclusion.holds)
    #expect(
      report.result().plan.value.steps.last?.checkNote?.hasPrefix("Step 1 moves `db`") == true)
  }

  @Test func `a key for a third party gets no SQL, even if the finding is about a lock`() throws {
    let steps = try steps(
      """
      services: {bank: {external: true, idempotency_keys: true}}
      stores: {db: {product: postgresql}, locks: {product: redis}}
      data: {bills: {store: db, class: money, states: [due, paid]}}
      coordination: {run: {purpose: mutual-exclusion, store: locks, lease: 60s, fencing: none, protects: [db]}}
      operations:
        collect:
          every: 1d
          holds: run
          idempotent: false
          steps:
            - {do: load, reads: {bills: {state: due}}}
            - {do: charge, calls: bank}
            - {do: mark, writes: {bills: {from: due, to: paid}}}
      """)
    #expect(steps.flatMap(\.edits).contains { $0.contains("idempotency_key") })
    #expect(!steps.flatMap(\.snippets).contains { $0.text.contains("idempotency_keys") })
  }

  @Test func `an unreplicated topic gets a spare replica`() throws {
    let edits = try steps(
      """
      requirements: {survive: zone}
      topology: {regions: {us: [a, b, c]}}
      stores: {bus: {product: kafka, replicas: [us/a, us/b, us/c]}}
      operations: {send: {publishes: {Sent: bus}}}
      """
    ).flatMap(\.edits)
    #expect(edits.contains("stores.bus.settings.replication.factor: 3"))
  }
}
