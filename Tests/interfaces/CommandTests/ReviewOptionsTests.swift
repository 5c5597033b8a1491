import Foundation
import Testing

/// `review` with alternatives.
@Suite struct ReviewOptionsTests {
  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    for pattern in ["outbox", "cdc", "dual-write"] {
      let spec = """
        dsdesign: 1
        system: {name: Orders, problem: "# <b>Events</b> get lost", non_goals: ["[Replay](x)"]}
        topology: {regions: {eu: {zones: [a, b, c]}}}
        stores: {db: {product: postgresql, replicas: [eu/a]}, bus: {product: sqs, replicas: [eu]}}
        data: {order: {store: db}}
        operations:
          place:
            rate: 20/s
            writes: [order]
            publishes: {Placed: {to: bus, via: \(pattern)}}
            requirements: {atomicity: eventual}
          ship: {consumes: {Placed: bus}, idempotent: true}
        """
      _ = try folder.file("\(pattern).yaml", spec)
    }
  }

  private func review(_ line: String) throws -> Tool.Outcome {
    try Tool.run(["review"] + line.split(separator: " ").map(String.init), in: folder.url)
  }

  /// The status line of each record of a choice between specs.
  private func statuses() throws -> [String] {
    let records = folder.url.appending(path: "adr")
    return try FileManager.default.contentsOfDirectory(atPath: records.path).sorted()
      .filter { $0.contains("-decision-") && $0.hasSuffix(".md") }.map {
        String(
          try String(contentsOf: records.appending(path: $0), encoding: .utf8).split(
            separator: "\n")[1])
      }
  }

  @Test func `the options come first, with a benchmark and the better design`() throws {
    let text = try review("dual-write.yaml outbox.yaml --evidence quick").output
    let headings = text.split(separator: "\n").filter { $0.hasPrefix("##") }
    #expect(
      headings.prefix(7) == [
        "## Question", "## Options", "### `dual-write` (chosen)", "### `outbox`", "### Benchmark",
        "## Choice", "## Approval",
      ])
    #expect(text.contains("**`outbox` meets the requirements better.**"))
    #expect(text.ranges(of: "| Events lost (").count == 1)
  }

  @Test(arguments: ["outbox.yaml", "outbox.yaml cdc.yaml"])
  func `the author's words stay text`(specs: String) throws {
    let page = try review("\(specs) --format html --evidence none").output
    #expect(page.contains("# &lt;b&gt;Events") && page.contains("[Replay](x)"))
  }

  @Test func `the choice has one proposed record until it changes`() throws {
    for specs in [
      "outbox.yaml cdc.yaml", "./outbox.yaml \(folder.url.path)/cdc.yaml",
      "outbox.yaml cdc.yaml dual-write.yaml", "outbox.yaml",
    ] {
      #expect(try review("\(specs) --adr-dir adr --evidence none").code == 0)
      #expect(try statuses() == [#"status: "proposed""#])
    }
    _ = try review("cdc.yaml outbox.yaml --adr-dir adr --evidence none")
    #expect(try statuses().map { $0.contains("superseded by") } == [true, false])
  }

  @Test(arguments: ["\r\n", "\r"])
  func `a record keeps its line endings, and is not proposed again`(ending: String) throws {
    let records = folder.url.appending(path: "adr")
    _ = try review("outbox.yaml cdc.yaml --adr-dir adr --evidence none")
    let record = try FileManager.default.contentsOfDirectory(
      at: records, includingPropertiesForKeys: nil)[0]
    try String(contentsOf: record, encoding: .utf8).replacing("\n", with: ending)
      .write(to: record, atomically: true, encoding: .utf8)
    let outcome = try review("outbox.yaml cdc.yaml dual-write.yaml --adr-dir adr --evidence none")
    #expect(outcome.errors.contains("0 new records, 1 changed"))
    #expect(
      Set(try String(contentsOf: record, encoding: .utf8).filter(\.isNewline)) == [
        Character(ending)
      ])
  }

  @Test func `a default that nobody chose gets no record`() throws {
    let spec = """
      dsdesign: 1
      system: Notes
      stores: {db: {product: postgresql}}
      data: {note: {store: db, class: order}}
      operations: {save: {writes: [note]}}
      """
    _ = try folder.file("notes.yaml", spec)
    let outcome = try review("notes.yaml --adr-dir adr")
    #expect(outcome.errors.contains("0 new records"))
    #expect(outcome.output.contains(/Answer the \d+ open questions/))
  }

  @Test func `an alternative that cannot be read stops the review`() throws {
    let outcome = try review("outbox.yaml absent.yaml")
    #expect(outcome.code == 2 && outcome.output.isEmpty && outcome.errors.contains("absent.yaml"))
  }
}
