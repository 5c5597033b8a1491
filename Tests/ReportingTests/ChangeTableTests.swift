import Analysis
import Testing

@testable import Reporting
@testable import Markup

/// How the reports on the starter specs describe the current design and the recommended changes.
@Suite struct ChangeTableTests {
  private static func short(_ starter: String) throws -> String {
    try Sample.short(Sample.starter(starter))
  }

  /// The rows of the table of changes.
  private static func rows(_ starter: String) throws -> [Substring] {
    let report = try Sample.starter(starter)
    let table = ChangeTable(report: report, prose: Prose(report.analysis))
    let template = ReportTemplate(
      "{{% CONTENT_TYPE:TEXT}}{{#rows}}| {{what}} | {{now}} | {{instead}} | {{why}} | {{price}} |\n{{/rows}}"
    )
    return try template.render(["rows": table.changes.map(table.row)]).split(separator: "\n")
  }

  @Test(arguments: [
    ("payments-ledger", "| 4 attempts at a fixed interval |"),
    ("payments-ledger", "| 4 voters in 2 zones |"),
    ("payments-ledger", "| Backups every 1 d, restore never tested |"),
    ("order-platform", "| Only the leader acknowledges (`acks=1`) |"),
    ("order-platform", "| At least once, with no deduplication |"),
    ("social-feed", "cross-region round trips, which can exceed the latency SLO of 200 ms"),
    ("settlement-network", "misses the 500 ms SLO"),
    (
      "iot-telemetry", "`store-reading` and `track-device-state` | The message crashes the consumer"
    ),
  ])
  func `a row shows the current choice and the cost of the change`(starter: String, words: String)
    throws
  {
    #expect(try Self.rows(starter).contains { $0.contains(words) })
  }

  @Test(arguments: [
    ("social-feed", "handle`"), ("collaborative-editor", "`invite-member`"),
    ("settlement-network", "`show-balance`"), ("payments-ledger", "`authorise-card`"),
  ])
  func `each change gets exactly one row`(starter: String, subject: String) throws {
    #expect(try Self.rows(starter).count { $0.split(separator: "|")[0].contains(subject) } == 1)
  }

  @Test func `requirements that conflict in a long partition are not listed as needing no change`()
    throws
  {
    let report = try Sample.starter("order-platform")
    let line = try #require(
      ChangeTable(report: report, prose: Prose(report.analysis)).openTradeOff)
    #expect(line.hasPrefix("Open trade-off: "))
    #expect(line.hasSuffix("stop serving `view-orders` or exceed the staleness bound."))
  }

  @Test
  func `each of three regions is partitioned, and those with the same outcome share a column`()
    throws
  {
    let text = try Sample.markdown(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Sites}
        topology: {regions: {a: {}, b: {}, c: {}}}
        services: {api: {runs_in: [a, b, c], instances: 6}}
        stores: {db: {product: mongodb, replicas: [a, b, c]}}
        data: {x: {store: db}}
        operations: {put: {service: api, writes: [x]}}
        """))
    #expect(
      text.contains(
        "| `a` partitioned | one of `b` and `c` partitioned | network partition `a–b`, `a–c` or `b–c` |"
      ))
    #expect(text.contains("| **down** there, elsewhere down for 12 s | **down** there | up |"))
  }

  @Test func `consumers get no new messages while their broker rejects writes`() throws {
    #expect(try Self.short("iot-telemetry").contains("`raise-alarm`: no new messages"))
    let text = try Rendered.markdown("iot-telemetry")
    #expect(text.contains(" and `raise-alarm` | **no new messages** | down for 9 s |"))
    #expect(text.contains("`readings-log` and `readings` acknowledge writes before flushing them"))
  }

  @Test(arguments: Sample.starters)
  func `findings at a glance are sorted by severity`(starter: String) throws {
    let text = try Rendered.markdown(starter)
    let order = ["critical", "high", "medium", "low", "note"]
    let rows = text.split(separator: "\n").compactMap { line in
      order.firstIndex { line.hasPrefix("| \($0) ") }
    }
    #expect(rows == rows.sorted())
    #expect(!rows.isEmpty)
  }

  @Test(arguments: [
    (
      "payments-ledger", "rejected as a duplicate, the later steps may still be unfinished",
      "so acknowledge it and stop"
    ),
    ("payments-ledger", "background job look up that reference", "finish it in the same way"),
    ("payments-ledger", "Synchronous replication (in use)", "a leader and a majority"),
    (
      "payments-ledger", "Assign sequence numbers to `journal-entry` after commit",
      "Order `journal-entry` by position in a single log"
    ),
    (
      "collaborative-editor", "Switch all writers of a record at the same time",
      "`invite-member` requests to the new path"
    ),
    (
      "collaborative-editor", "Conditional writes without a lock",
      "Enable pre-vote"
    ),
    ("social-feed", "LWW-element set", "Shorten the expiry"),
    (
      "settlement-network", "Lower the availability SLO",
      "without waiting for the services it calls"
    ),
  ])
  func `the report gives the fix that applies and omits the one that does not`(
    starter: String, right: String, wrong: String
  )
    throws
  {
    let text = try Rendered.markdown(starter)
    #expect(text.contains(right) && !text.contains(wrong))
  }
}
