import ReportModel
import Testing

@testable import DesignReview
@testable import ReportBuilder

/// Each rating of a failure mode is derived from a column in the same row.
@Suite struct FailureModeTests {
  static let head = """
    dsdesign: 1
    system: {name: Shop}
    topology: {regions: {r: {zones: [a, b, c], availability: 99.5%}}, pauses: {max: 2s}}
    """

  static func rows(_ yaml: String) throws -> [ReviewContent.FailureModes.Row] {
    Review(try Sample.report(yaml).result(.short)).failureModes.rows
  }

  static func store(_ more: String) -> String {
    """
    \(head)
    stores: {db: {product: postgresql, replicas: [r/a, r/b]\(more)}}
    data: {x: {store: db}}
    operations: {put: {writes: [x], requirements: {data_loss: none}}}
    """
  }

  @Test func `the rows include those of the report, and a loss has the worst severity`() throws {
    let report = try Sample.report(Self.store(", failover: {mode: automatic}"))
    let rows = Review(report.result(.short)).failureModes.rows
    #expect(
      Set(rows.map(\.failure)).isSuperset(
        of: FailureRows(report.analysis, isFull: true).rows.map(\.failure))
    )
    let node = try #require(rows.first { $0.failure.hasPrefix("a node of `db`") })
    #expect(node.severity == 5 && node.effect.contains("loses"))
  }

  @Test(arguments: [("dual-write", true), ("outbox", false)])
  func `a crash between two steps is rated only if it has a finding`(
    _ way: String, _ isRated: Bool
  ) throws {
    let rows = try Self.rows(
      """
      \(Self.head)
      stores: {db: {product: postgresql, replicas: [r/a]}, log: {product: kafka, replicas: [r/a]}}
      data: {x: {store: db, class: order}}
      operations: {put: {writes: [x], publishes: {Put: {to: log, via: \(way)}}}}
      """)
    let row = rows.first { $0.failure == "the process crashes between two steps" }
    #expect((row != nil) == isRated)
    if let row { #expect(row.mitigation.contains("F") && row.priority == 125) }
  }

  @Test(arguments: Sample.starters)
  func `rows are sorted by priority and every rating is in range`(_ starter: String) throws {
    let rows = try Rendered.review(starter).failureModes.rows
    #expect(!rows.isEmpty)
    #expect(rows.map(\.priority) == rows.map(\.priority).sorted(by: >))
    for row in rows {
      #expect((2...5).contains(row.severity))
      #expect((1...5).contains(row.likelihood))
      #expect((1...5).contains(row.detectability))
    }
  }
}
