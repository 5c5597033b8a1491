import Analysis
import SystemGraph
import SystemModel
import Testing
import YAMLDocument

@testable import ReportBuilder

/// Fixes use what the system has, and do not contradict its spec.
struct MaintainerFixTests {
  private func report(_ body: String, zones: String = "a, b, c") throws -> Report {
    try Sample.report(
      """
      dsdesign: 1
      system: {name: Fixes, stage: production}
      topology: {regions: {r: [\(zones)], tablets: {kind: device}, laptops: {kind: device}}}
      \(body)
      """)
  }

  /// The edits of the fix that passed its check.
  private func edits(_ rule: String, in report: Report) throws -> [String] {
    let finding = try #require(report.analysis.findings.first { $0.rule.id == rule })
    let checked = try #require(report.checkedFix(for: finding))
    try #require(checked.failure == nil)
    return checked.fix.edits.map(\.text)
  }

  @Test(arguments: [
    ("postgresql", "settings.synchronous_standby_names"),
    ("mysql", "settings.rpl_semi_sync_source_enabled"),
    ("mariadb, guarantees: {replication: async}", "guarantees.replication: sync"),
  ])
  func `automatic failover comes with the synchronous standby that an RPO of 0 needs`(
    product: String, synchronous: String
  ) throws {
    let report = try report(
      """
      requirements: {survive: zone, data_loss: none}
      stores: {db: {product: \(product), replicas: [r/a, r/b]}}
      data: {invoice: {store: db}}
      operations: {bill: {writes: invoice}}
      """)
    let edits = try edits("stopped-by-a-loss-to-be-survived", in: report)
    #expect(edits.contains("stores.db.failover.mode: automatic"))
    #expect(edits.contains { $0.contains(synchronous) })
    #expect(edits.contains { $0.hasSuffix("r/c") })
  }

  @Test func `a single node gets standbys in the free zones`() throws {
    let report = try report(
      """
      requirements: {survive: node}
      stores: {db: {product: postgresql, replicas: [r/b]}}
      data: {page: {store: db}}
      operations: {edit: {writes: page}}
      """)
    let added = try edits("single-node-must-survive", in: report).filter { $0.contains("replicas") }
    #expect(added.map { $0.suffix(3) } == ["r/a", "r/c"])
  }

  @Test(arguments: [("20/s", true), ("20k/s", false)])
  func `a queue in memory moves to the database if a table can carry it`(rate: String, fits: Bool)
    throws
  {
    let analysis = try report(
      """
      stores: {main: {product: mysql}, later: {product: in-process, role: broker}}
      data: {booking: {store: main, class: booking}}
      operations:
        book: {rate: \(rate), writes: booking, publishes: {Booked: later}}
        mail: {consumes: {Booked: later}, reads: booking}
      """
    ).analysis
    let edits = analysis.findings.flatMap(analysis.proposedFixes).flatMap(\.edits).map(\.text)
    #expect(edits.contains("operations.mail.consumes.Booked.from: main") == fits)
    let products = analysis.findings.flatMap { $0.remedy?.products ?? [] }
    #expect(products.allSatisfy { Sample.knowledge.product(id: $0.id)?.platform == nil })
  }

  @Test func `no step publishes to a queue that another step removes`() throws {
    let report = try report(
      """
      stores: {main: {product: mysql}, later: {product: in-process, role: broker}}
      data: {booking: {store: main, class: booking}}
      operations:
        book: {writes: booking, publishes: {Booked: {to: later, via: dual-write}}}
        mail: {consumes: {Booked: later}, reads: booking}
      """)
    let steps = FindingPresenter(report).all(atLeast: .high)
    #expect(steps.map { $0.fix.contains("job table in `main`") } == [true])
    #expect(steps.flatMap(\.snippets).isEmpty)
  }

  @Test func `arrival order does not replace the clocks of devices that write offline`() throws {
    let report = try report(
      """
      stores: {db: {product: mysql}}
      data: {note: {store: db, class: preferences, conflict: last-writer-wins, timestamps: wall-clock, written_in: [tablets, laptops]}}
      operations: {push: {from: [tablets, laptops], writes: note}}
      """)
    let finding = try #require(
      report.analysis.findings.first { $0.rule.id == "wall-clock-decides-last-writer" })
    #expect(
      report.checkedFix(for: finding) == nil
        && finding.instead.text.contains("version that it was based on"))
  }

  @Test func `invalidations of a per-process cache are broadcast`() throws {
    let report = try report(
      """
      services: {web: {instances: 2}}
      stores: {db: {product: mysql}, local: {product: in-process, cache: {ttl: 1h, invalidation: before-ack}}}
      data: {price: {stores: [db, local]}}
      operations: {set: {service: web, writes: price}, get: {service: web, reads: price}}
      """)
    #expect(
      try edits("cache-not-shared", in: report) == ["stores.local.cache.invalidation: stream"])
  }

  @Test(
    arguments: ["redis", "valkey"],
    [
      ("", "pub-sub"), (", delivery: at-most-once", "pub-sub"), (", dead_letter: true", "streams"),
      (", delivery: at-least-once", "streams"),
    ])
  func `Pub/Sub is not assumed for a consumer that declares redelivery`(
    product: String, consumer: (keys: String, messaging: String)
  ) throws {
    let analysis = try report(
      """
      stores: {bus: {product: \(product), role: broker}}
      operations: {send: {publishes: {Sent: bus}}, take: {consumes: {Sent: {from: bus\(consumer.keys)}}}}
      """
    ).analysis
    let setting = analysis.facts.graph.stores[0].settings.first { $0.name == "messaging" }
    #expect(setting?.value == consumer.messaging)
  }

  @Test func `the SQL for a scoped idempotency key uses its name`() throws {
    let analysis = try report(
      """
      stores: {db: {product: postgresql}}
      data: {bid: {store: db}}
      operations: {accept: {writes: bid}}
      """
    ).analysis
    let edit = SpecEdit(
      ["operations", "accept", "idempotency_key"],
      to: .map([.init("name", .text("bid-id")), .init("per", .text("bid"))]))
    let snippets = ProductSnippets(analysis: analysis)
      .snippets(for: [edit], of: analysis.operations[0].subject)
    #expect(snippets.first?.text.contains("VALUES (:bid_id,") == true)
  }
}
