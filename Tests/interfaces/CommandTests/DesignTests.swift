import Foundation
import Testing

/// `dsdesign design`, and the reports on a system that has no architecture yet.
@Suite struct DesignTests {
  private static let starter = "templates/systems/requirements.yaml"

  private func spec(
    _ header: String = "", regions: String = "eu: {zones: [a, b, c]}", data: String,
    operations: String
  ) -> String {
    """
    dsdesign: 1
    system: {name: New, stage: greenfield}
    \(header)
    topology: {regions: {\(regions)}}
    data: {\(data)}
    operations: {\(operations)}
    """
  }

  private func report(_ spec: String) throws -> String {
    let outcome = try Tool.run("analyze", "-", input: spec)
    #expect(outcome.errors.isEmpty)
    return outcome.output
  }

  @Test func `the report on the starter matches the golden file`() throws {
    let outcome = try Tool.run("analyze", Self.starter, "--evidence", "quick")
    try expectGolden(outcome.output, "analyze/requirements.md")
    try expectGolden(try Tool.run("design", Self.starter).output, "analyze/requirements.yaml")
  }

  @Test func `the target keeps comments, and the input is never overwritten`() throws {
    let folder = try TemporaryFolder()
    let text = spec("# Ask Finance.", data: "x: {class: money}", operations: "put: {writes: [x]}")
    let path = try folder.file("system.yaml", text)
    #expect(try Tool.run("design", path, "-o", path).code == 2)
    #expect(try String(contentsOfFile: path, encoding: .utf8) == text)
    let outcome = try Tool.run("design", path)
    #expect(outcome.code == 0 && outcome.output.contains("# Ask Finance."))
    #expect(outcome.output.contains("product: "))
  }

  @Test func `a conflict is settled by priority, and the report opens with the loss`() throws {
    let text = try report(
      spec(
        "priorities: [correctness, availability, latency]",
        regions:
          "us: {zones: [a, b, c], provider: 'aws:us-east-1'}, eu: {zones: [a, b, c], provider: 'aws:eu-west-1'}",
        data: "names: {class: uniqueness, invariants: [unique]}",
        operations:
          "claim: {reads: [names], writes: [names], from: [us, eu], requirements: {latency: {p99: 20ms}}}"
      ))
    let opening = try #require(text.components(separatedBy: "## Context").first)
    #expect(opening.contains("latency") && opening.contains("`claim`"))
    #expect(text.contains("| `latency` | not met |"))
    #expect(!text.contains("AP: "))
  }

  @Test func `a linearizable operation next to its leader is not called available`() throws {
    let text = try report(
      spec(
        "requirements: {survive: region}",
        regions: "eu: {zones: [a, b, c]}, us: {zones: [a, b, c]}",
        data: "rooms: {class: booking, invariants: [unique]}",
        operations: "book: {reads: [rooms], writes: [rooms], from: [eu]}"))
    #expect(text.contains("| CP: ") && !text.contains("AP: "))
  }

  @Test func `impossible constraints are named`() throws {
    let text = spec(
      "constraints: {forbidden: [cometbft, fabric]}", data: "x: {class: money}",
      operations: "put: {writes: [x], requirements: {byzantine: true}}")
    let outcome = try Tool.run("design", "-", input: text)
    #expect(outcome.code == 0 && outcome.output.contains("replication: bft"))
    #expect(outcome.errors.contains(/No product was found .* the constraints allow/))
  }

  @Test func `the page of a proposal is unfolded, and has the charts of its benchmarks`() throws {
    let page = try Tool.run(
      "analyze", "-", "--format", "html", "--evidence", "quick", "--detail", "full",
      input: """
        dsdesign: 1
        system: {name: Notes}
        data: {notes: {class: content}}
        operations: {save: {writes: [notes], requirements: {data_loss: none, recovery_time: 10s}}}
        """
    )
    .output
    let bars = try Tool.run("analyze", Self.starter, "--format", "html", "--evidence", "quick")
      .output
    #expect(page.contains("class=\"timeline") && bars.contains("class=\"bars"))
    #expect(!page.contains("<summary><h2"))
  }
}
