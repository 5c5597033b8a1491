import JSONDocument
import Testing

/// Families of small systems, each with a model of the failure that is independent of the analysis.
/// A requirement must be met in the sound members of a family, and only in those.
struct SoundAndUnsoundTests {
  private func result(of key: String, in body: String) throws -> String {
    let sample = try Sample(
      "dsdesign: 1\nsystem: Test\ntopology: {regions: {eu: {zones: [a, b, c]}}}\n" + body)
    let entry = sample.report[at: "requirements"].list.first { $0[at: "path"].word.hasSuffix(key) }
    return try #require(entry)[at: "result"].word
  }

  @Test(arguments: [false, true], ["manual", "automatic"])
  func `an invariant survives a failover only if the standby has every write`(
    isSynchronous: Bool, mode: String
  ) throws {
    for mustSurvive in [false, true] {
      let result = try result(
        of: "invariants.unique",
        in: """
          stores:
            db:
              product: postgresql
              replicas: [eu/a, eu/b, eu/c]
              failover: {mode: \(mode), fencing: stonith}
              settings: {synchronous_standby_names: "\(isSynchronous ? "ANY 1 (*)" : "")"}
          data: {units: {store: db, invariants: [unique]}}
          operations:
            allocate:
              writes: {units: {update: insert}}
              guard: unique-index
              \(mustSurvive ? "requirements: {survive: zone}" : "")
          """)
      let canWaitForPrimary = mode == "manual" && !mustSurvive
      #expect(result == (isSynchronous ? "met" : canWaitForPrimary ? "met-if" : "not-met"))
    }
  }

  /// How the two writes of a job that empties a buffer are committed.
  enum Transactions: CaseIterable { case one, two, unstated }

  /// The totals that are possible if a run crashes after any commit, and a second run completes.
  private func totals(after commits: [[String]]) -> Set<Int> {
    Set(
      (0...commits.count).map { crash in
        var (pending, earned) = (1, 0)
        for run in [commits.prefix(crash), commits[...]] {
          let read = pending
          for write in run.joined() {
            if write == "add" { earned += read } else { pending = 0 }
          }
        }
        return earned
      })
  }

  private func job(_ order: [String], _ transactions: Transactions) -> String {
    let writes = ["add": "earned: {update: increment}", "drain": "pending: {update: delete}"]
    let first = transactions == .unstated ? "" : ", transaction: t"
    let second = transactions == .two ? ", transaction: u" : first
    return """
      stores: {db: {product: postgresql}}
      data: {pending: {store: db}, earned: {store: db}}
      operations:
        play: {writes: {pending: {update: insert}}}
        credit:
          every: 1m
          progress: none
          guard: row-lock
          requirements: {exactly_once: true}
          steps:
            - {do: pick, reads: [pending]\(first)}
            - {do: \(order[0]), writes: {\(writes[order[0]] ?? "")}\(first)}
            - {do: \(order[1]), writes: {\(writes[order[1]] ?? "")}\(second)}
      """
  }

  @Test(arguments: [["add", "drain"], ["drain", "add"]], Transactions.allCases)
  func `a job empties a buffer exactly once only if no crash changes the total`(
    order: [String], transactions: Transactions
  ) throws {
    let commits = transactions == .one ? [order] : order.map { [$0] }
    let result = try result(of: "exactly_once", in: job(order, transactions))
    #expect((result == "met") == (totals(after: commits) == [1]), "\(result)")
  }

  @Test func `a job that deletes what it has added is given a key for each batch`() throws {
    let report = try markdown(on: "dsdesign: 1\nsystem: Test\n" + job(["add", "drain"], .two))
    #expect(report.contains("the name of a batch"))
    #expect(!report.contains("the record and the period"))
  }

  @Test(arguments: [5, 30, 60, 120], [30, 60, 300])
  func `a successor is in time only if the lease ends before the RTO`(lease: Int, rto: Int) throws {
    let result = try result(
      of: "recovery_time",
      in: """
        stores: {db: {product: dynamodb, replicas: [eu]}}
        data: {rows: {store: db}}
        services: {app: {instances: 3, runs_in: [eu/a, eu/b, eu/c]}}
        coordination:
          lead: {purpose: leader-election, store: db, lease: \(lease)s, fencing: token, protects: [db]}
        operations:
          run: {service: app, holds: lead, writes: [rows], requirements: {survive: zone, recovery_time: \(rto)s}}
        """)
    #expect(result == (lease < rto ? "met" : "not-met"))
  }

  @Test(arguments: [false, true])
  func `a call keeps the order of its events unconditionally only if it has a key`(takesKeys: Bool)
    throws
  {
    let result = try result(
      of: "ordering",
      in: """
        stores:
          db: {product: postgresql}
          bus:
            product: kafka
            replicas: [eu/a, eu/b, eu/c]
            settings: {acks: all, replication.factor: 3, min.insync.replicas: 2}
        services: {shop: {external: true, idempotency_keys: \(takesKeys)}}
        data: {price: {store: db}}
        operations:
          set: {writes: [price], guard: row-lock, publishes: {Changed: {to: bus, via: cdc, key: sku}}}
          push: {consumes: {Changed: bus}, calls: [shop], idempotent: true, requirements: {ordering: per-key}}
        """)
    #expect(result == (takesKeys ? "met" : "met-if"))
  }
}
