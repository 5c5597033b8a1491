import Foundation
import ReportModel
import Testing

@testable import DesignReview
@testable import ReportBuilder

/// Checks that readers can rely on a review: its sections agree with each other, and no
/// sentence is missing a value.
@Suite struct ReviewConsistencyTests {
  @Test(arguments: Sample.starters)
  func `no sentence has a missing value or a placeholder`(_ starter: String) throws {
    let text = try Rendered.fullReview(starter)
    var isDiagram = false
    for line in text.split(separator: "\n") {
      if line.hasPrefix("```") { isDiagram.toggle() }
      guard !isDiagram, !line.hasPrefix("```") else { continue }
      for hole in [
        " .", " ,", "``", "()", "(nothing)", "of nothing", "round trip to is",
        " 1 failures", " 1 steps", "a slow `", "JSON report. ",
      ] {
        #expect(!line.contains(hole) || line.contains(" ...") && hole == " .", "\(hole): \(line)")
      }
    }
  }

  @Test func `only the poller writes to the derived store that it fills`() throws {
    let report = try Sample.report(
      """
      dsdesign: 1
      system: {name: Billing}
      stores: {db: {product: postgresql}, lake: {product: s3, role: derived}}
      data: {invoice: {stores: [db, lake]}}
      operations:
        bill: {writes: invoice}
        extract: {polls: {data: invoice, cursor: sequence}, reads: invoice, writes: invoice}
      """)
    let diagram = FlowDiagram.dataFlow(of: report.analysis)
    let writes = diagram.flows.filter { $0.text.hasPrefix("writes") }.map {
      "\(diagram.boxes[$0.from].details) \(diagram.boxes[$0.to].title)"
    }
    #expect(writes == [#"["bill"] db"#, #"["extract"] lake"#])
  }

  @Test func `an operation's verdict includes the findings on its stores`() throws {
    let rows = try Rendered.review("order-platform").guarantees.rows
    let verdicts = Dictionary(uniqueKeysWithValues: rows.map { ($0.operation, $0.verdict) })
    #expect(verdicts["`return-goods`"]?.contains("not met") == true)
    #expect(verdicts["`view-orders`"] == "met if: `staleness`")
  }

  @Test func `a conflict has distinct resolutions and a recommended one`() throws {
    let clashes = try Sample.starter("social-feed").analysis.clashes
    let clash = try #require(clashes.first { $0.subject == "claim-handle" })
    #expect(clash.relaxations.map(\.gives) == [["consistency"], ["on_partition"]])
    #expect(clash.settled == 1 && clash.isDecided)
  }

  /// A store with conditional writes is not moved to consensus just because a few operations need a
  /// total order.
  @Test func `a quorum store keeps its replication if conditional writes suffice`() throws {
    let groups = try Sample.starter("social-feed").decisionGroups
    let replication = try #require(
      groups.first { $0.topic.id == "replication" && $0.subjectNames == "`feed-db`" })
    #expect(replication.option.id == "leaderless-quorum")
    #expect(!replication.isProposed)
  }

  @Test(arguments: Sample.starters)
  func `the review lists every question that the summary counts`(_ starter: String) throws {
    let review = try Rendered.review(starter)
    let count = review.summary.caveats.value?.firstMatch(of: /([0-9]+) open questions?/).flatMap {
      Int($0.1)
    }
    #expect(review.questions.value.items.count >= count ?? 1)
  }
}
