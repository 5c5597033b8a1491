import DSDesignKit
import Testing

/// A proposed store fits the need, and its examples work as it is described.
struct ProposedStoreTests {
  private func spec(
    _ requirements: String, regions: String = "eu: [a, b, c]", item: String = "",
    put: String = ""
  ) -> String {
    """
    dsdesign: 1
    system: Example
    requirements: {\(requirements)}
    topology: {regions: {\(regions)}}
    data: {item: {\(item)}}
    operations: {put: {writes: item, \(put)}}
    """
  }

  private func design(_ text: String) throws -> String {
    String(decoding: try Sample(text).result.design().files[0].bytes, as: UTF8.self)
  }

  private func examples(in report: String) -> Substring {
    report.split(separator: "\n").first { $0.hasPrefix("Products that work") } ?? ""
  }

  @Test(arguments: ["availability: 99%", ""])
  func `a few requests a day get one node, and a question about data loss`(needs: String) throws {
    let report = try proposal(on: spec(needs, item: "class: order", put: "rate: 30/d"))
    #expect(report.contains("one node with backups") && report.contains("data_loss"), "\(report)")
    let busy = try proposal(on: spec(needs, item: "class: order", put: "rate: 30/s"))
    #expect(!busy.contains("one node with backups"))
  }

  @Test func `two zones get a primary and one standby, in every sentence`() throws {
    let report = try proposal(on: spec("survive: zone, data_loss: none", regions: "eu: [a, b]"))
    #expect(report.contains("a primary in `eu/a` and a standby in `eu/b`"))
    #expect(report.contains("waits for the standby") && report.contains("(2 nodes)"))
  }

  @Test func `a witness holds only the log, and the leader stays with the clients`() throws {
    let report = try proposal(
      on: spec(
        "survive: region, data_loss: none, recovery_time: 5s",
        regions: "north: [a], south: [a]", put: "from: [north, south]"))
    #expect(report.contains("a witness that stores only the log in `third`"))
    #expect(report.contains("writing in `north`") && report.contains("meets every requirement"))
  }

  @Test func `a primary is proposed if its failover is fast enough`() throws {
    let report = try proposal(on: spec("survive: zone, data_loss: none, recovery_time: 50s"))
    #expect(report.contains("commit each write to `db` on a synchronous standby"))
    #expect(report.contains("promote the one that is ahead"))
    #expect(!examples(in: report).isEmpty && !examples(in: report).contains("DynamoDB"))
  }

  @Test func `two tolerated faults take five voters, in the examples too`() throws {
    let text = spec(
      "consistency: linearizable, tolerate_faults: 2", regions: "eu: [a, b, c, d, e]",
      item: "class: configuration")
    let report = try proposal(on: text)
    #expect(report.contains("Raft with 5 voters") && !report.contains("DynamoDB"))
    #expect(report.contains("the leader must confirm with a majority"))
    #expect(try !design(text).contains("dynamodb"))
  }

  @Test func `validators that may lie are not one provider's service`() throws {
    let text = spec("byzantine: true", regions: "eu: {provider: aws, zones: [a, b, c, d]}")
    #expect(try proposal(on: text).contains("4 validators"))
    #expect(try !design(text).contains("managed"))
  }

  @Test func `searched data goes to a store that can search`() throws {
    let text = spec("survive: zone, recovery_time: 10s", put: "rate: 500/s")
      .replacing("data: {", with: "data: {found: {class: search, derived_from: item}, ")
      .replacing("operations: {", with: "operations: {find: {reads: found, rate: 900/s}, ")
    let report = try proposal(on: text)
    #expect(!report.contains("DynamoDB"))
    #expect(try design(text).contains(/found: \{[^}]*store: (index|db)/))
  }
}
