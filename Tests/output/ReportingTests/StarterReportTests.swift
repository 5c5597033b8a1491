import Analysis
import DataFormats
import Testing

@testable import Markup
@testable import ReportBuilder

/// How the reports on the starter specs describe the current design and the recommended changes.
@Suite struct StarterReportTests {
  @Test
  func `each of three regions is partitioned, and those with the same outcome share a row`()
    throws
  {
    let text = try ReviewTests.document(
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
        "| `a` is cut off | `put`: down in that region, and down for about 12 s in the others |"
      ))
    #expect(text.contains("| `b` or `c` is cut off | `put`: down in that region |"))
  }

  @Test func `consumers get no new messages while their broker rejects writes`() throws {
    let analysis = try Sample.starter("iot-telemetry").analysis
    let index = try #require(analysis.operations.firstIndex { $0.subject.name == "raise-alarm" })
    #expect(analysis.numbers.operations[index].losses.contains { $0.outcome.isStarved })
    let text = try Rendered.fullReview("iot-telemetry")
    #expect(
      text.contains(
        "`ingest-reading`: down until an operator fails over | The latest writes to `readings-log` |\n|  | All background work: no new messages"
      ))
    #expect(text.contains(/Power loss everywhere.*`readings-log`/))
  }

  @Test(arguments: [
    (
      "collaborative-editor", "safe even if two holders overlap",
      "Enable pre-vote"
    ),
    (
      "settlement-network", "Lower the availability target",
      "without waiting for the services it calls"
    ),
  ])
  func `the report gives the fix that applies and omits the one that does not`(
    starter: String, right: String, wrong: String
  )
    throws
  {
    let report = try Sample.starter(starter)
    let text = try ReviewTests.variables(report) + JSONReport(report.result()).text()
    #expect(text.contains(right) && !text.contains(wrong))
  }

  @Test(arguments: [
    ("payments-ledger", "sync-standbys", false), ("social-feed", "last-writer-set", false),
    ("order-platform", "sync-standbys", true),
  ])
  func `the review keeps an option that works, and changes one that does not`(
    starter: String, option: String, isChanged: Bool
  ) throws {
    let groups = try Sample.starter(starter).decisionGroups.filter { $0.option.id == option }
    #expect(groups.contains { $0.isProposed == isChanged })
  }
}
