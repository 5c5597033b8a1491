import Testing

@testable import DesignReview
@testable import Reporting

/// Tables and plans claim no more than the design provides.
@Suite struct QualifiedClaimsTests {
  private static func row(_ operation: String, of starter: String) throws -> OperationRow {
    let rows = OperationRows(analysis: try Sample.starter(starter).analysis).rows
    return try #require(rows.first { $0.name == operation })
  }

  private static func steps(_ starter: String) throws -> [String] {
    Review(try Sample.starter(starter)).plan.phases.flatMap(\.steps).map(\.text)
  }

  @Test func `a saga is serializable only per step`() throws {
    let report = try Sample.starter("settlement-network")
    #expect(try Sample.short(report).contains("linearizability, per saga step |"))
    let prices = Review(report).decisions.proposals.map(\.price)
    #expect(prices.contains { $0.contains("gives up the required serializability") })
  }

  @Test func `a reason covers every subject of its decision`() throws {
    let proposals = Review(try Sample.starter("collaborative-editor")).decisions.proposals
    let proposal = try #require(proposals.first { $0.proposed == "bounded staleness" })
    #expect(proposal.because.contains("`open-document` has a staleness bound of 5 s."))
    #expect(proposal.because.contains("`check-access` has a staleness bound of 10 s."))
  }

  @Test func `the status shows a gap in a requirement other than consistency`() throws {
    #expect(try Self.row("raise-alarm", of: "iot-telemetry").verdict.contains("can lose data"))
  }

  @Test func `an operation without needs is not shown as met`() throws {
    let row = try Self.row("reconnect", of: "collaborative-editor")
    #expect(!row.verdict.contains("consistency met"))
  }

  @Test func `a nonzero RPO is listed as a need`() throws {
    #expect(try Self.row("publish-post", of: "social-feed").needs.contains("RPO 10 s"))
  }

  @Test func `conflicts are merged before a second region accepts writes`() throws {
    let steps = try Self.steps("order-platform")
    let merge = try #require(steps.firstIndex { $0.contains("CRDT") })
    let deploy = try #require(steps.firstIndex { $0.contains("Deploy `checkout`") })
    #expect(merge < deploy)
  }

  @Test func `a step names the earlier steps that may already do its work`() throws {
    let steps = try Self.steps("settlement-network")
    let step = try #require(steps.first { $0.contains("in a single store") })
    #expect(step.contains("Check first what is left to do after step"))
  }
}
