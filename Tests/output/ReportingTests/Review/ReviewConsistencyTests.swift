import Foundation
import ReportModel
import Testing

@testable import DesignReview
@testable import ReportBuilder

/// Checks that readers can rely on a review: its sections agree with each other, its arithmetic is
/// correct, and no sentence is missing a value.
@Suite struct ReviewConsistencyTests {
  @Test(arguments: Sample.starters)
  func `every high or critical finding except a missed SLO has a failure mode`(
    _ starter: String
  ) throws {
    let report = try Sample.starter(starter)
    let review = try Rendered.review(starter)
    let told = Set(
      review.failureModes.rows.flatMap {
        $0.mitigation.split(whereSeparator: { ", ".contains($0) }).map(String.init)
      })
    let numbering = ReviewBuilder(ResultBuilder(report, detail: .short, fixesFindings: true))
      .numbering
    for group in numbering.findings
    where group.rule.severity >= .high
      && report.analysis.knowledge.category(of: group.rule)?.harm != .noFailure
    {
      let id = numbering.ids([group])[0]
      #expect(told.contains(id), "\(id) \(group.rule.id) (\(group.rule.category))")
    }
  }

  /// Each factor shows two significant digits of its unavailability, so the product is accurate to
  /// about a tenth of the total unavailability.
  @Test(arguments: Sample.starters)
  func `availability factors multiply to the reported total`(_ starter: String) throws {
    for line in try Rendered.review(starter).context.missed {
      let parts = line.text.split(separator: " = ")
      let left = try #require(parts.first?.split(separator: "required component:").last)
      let factors = left.split(separator: "×").compactMap { Self.share($0) }
      let whole = try #require(Self.share(parts[1]))
      let product = factors.reduce(1, *)
      #expect(abs(product - whole) < 0.06 * (1 - whole) + 1e-6, "\(line.text): \(product)")
    }
  }

  @Test(arguments: Sample.starters)
  func `a milestone lists each finding once`(_ starter: String) throws {
    for fixes in try Rendered.review(starter).plan.milestones.compactMap(\.fixes) {
      let ids = fixes.matches(of: /F[0-9]+/).map(\.output)
      #expect(!ids.isEmpty && Set(ids).count == ids.count, "\(fixes)")
    }
  }

  private static func share(_ text: Substring) -> Double? {
    text.firstMatch(of: /([0-9.]+)%/).flatMap { Double($0.1) }.map { $0 / 100 }
  }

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

  @Test func `choosing no backup is not listed as a mitigation`() throws {
    let review = Review(
      try Sample.report(
        """
        dsdesign: 1
        system: {name: S}
        topology: {regions: {r: {zones: [a]}}}
        services: {s: {runs_in: [r/a]}}
        stores: {db: {product: clickhouse, role: source-of-truth, replicas: [r/a]}}
        data: {reading: {store: db, class: telemetry}}
        operations: {take: {service: s, writes: [reading]}}
        """
      ).result(.short))
    let none = review.decisions.settled + []
    let id = none.first { $0.choice == "no backup" }?.id
    #expect(id != nil)
    #expect(review.failureModes.rows.allSatisfy { row in !row.mitigation.contains(id ?? "?") })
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
    let review = try Rendered.review("social-feed")
    let replication = review.decisions.settled.first {
      $0.topic == "Replication" && $0.subjects == "`feed-db`"
    }
    #expect(replication?.choice == "leaderless replication")
    #expect(replication?.status == "in use")
  }

  @Test(arguments: Sample.starters)
  func `the review lists every question that the summary counts`(_ starter: String) throws {
    let review = try Rendered.review(starter)
    let count = review.summary.caveats?.firstMatch(of: /([0-9]+) open questions?/).flatMap {
      Int($0.1)
    }
    #expect(review.questions.items.count >= count ?? 1)
  }

}
