import ReportModel
import Testing

@testable import DesignReview
@testable import ReportBuilder

/// Tables and plans claim no more than the design provides.
@Suite struct QualifiedClaimsTests {
  private static func row(_ operation: String, of starter: String) throws -> OperationRow {
    let rows = OperationRows(analysis: try Sample.starter(starter).analysis).rows
    return try #require(rows.first { $0.name == operation })
  }

  private static func steps(_ starter: String) throws -> [String] {
    try Rendered.review(starter).plan.phases.value.flatMap(\.steps).map(\.text)
  }

  @Test func `a saga is serializable only per step`() throws {
    let report = try Sample.starter("settlement-network")
    let costs = report.analysis.approachChoices.flatMap { choice in
      let bindings = report.analysis.facts.bindings(choice.subject)
      let saga = choice.topic.options.first { $0.id == "saga-orchestration" }
      return (saga?.texts.costs ?? []).map { Prose(report.analysis).full($0, bindings) }
    }
    #expect(costs.contains { $0.contains("gives up the required serializability") })
  }

  @Test func `the status shows a gap in a requirement other than consistency`() throws {
    #expect(
      try Self.row("raise-alarm", of: "iot-telemetry").verdict.contains("**not met**: `survive`"))
  }

  @Test func `an operation without needs is not shown as met`() throws {
    let row = try Self.row("reconnect", of: "collaborative-editor")
    #expect(!row.verdict.hasPrefix("met"), "\(row.verdict)")
  }

  @Test func `a nonzero RPO is listed as a need`() throws {
    #expect(try Self.row("publish-post", of: "social-feed").needs.contains("RPO 10 s"))
  }

  @Test func `conflicts are merged before a second region accepts writes`() throws {
    // The model checker supplies the fix that merges the changes.
    let report = try Sample.verified(Sample.starter("order-platform").analysis.facts.file)
    let steps = Review(report.result(.short)).plan.phases.value.flatMap(\.steps).map(\.text)
    let deploy = try #require(steps.first { $0.contains("Deploy `checkout`") })
    #expect(deploy.contains(/First fix .* in `cart`/), "\(deploy)")
  }

  @Test func `a missed SLO gets no step of its own if another step removes it`() throws {
    let ledger = try Self.steps("payments-ledger")
    #expect(
      ledger.contains { $0.contains("Run `cluster-config` as a cluster with a majority quorum") })
    #expect(!ledger.contains { $0.contains("downtime for `post-transfer`") })
  }

  @Test func `the default report does not list the choices that are kept`() throws {
    let text = try Sample.short(Sample.starter("social-feed"))
    #expect(!text.contains("No alternative is proposed"))
  }
}
