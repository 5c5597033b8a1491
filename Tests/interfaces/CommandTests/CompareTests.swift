import Foundation
import Testing

/// `diff` on requirements, and the options of `design` that compare designs or write files.
@Suite struct CompareTests {
  private typealias Object = [String: Any]

  private static let requirements = """
    dsdesign: 1
    system: {name: Meters, stage: greenfield}
    topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}
    data: {readings: {class: telemetry}}
    operations: {record: {writes: [readings], rate: 5/s}}

    """

  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    _ = try folder.file("small.yaml", Self.requirements)
    _ = try folder.file(
      "strict.yaml", Self.requirements + "requirements: {survive: zone, recovery_time: 5s}\n")
  }

  private func run(_ line: String, input: String? = nil) throws -> Tool.Outcome {
    try Tool.run(
      line.split(separator: " ").map(String.init), input: input.map { Data($0.utf8) },
      in: folder.url)
  }

  private func read(_ name: String) throws -> Data {
    try Data(contentsOf: folder.url.appending(path: name))
  }

  /// The advised design with a store that it does not need.
  private func writeOwnDesign() throws {
    let spare = "stores:\n  spare: {product: mongodb, replicas: [eu/a, eu/b, eu/c]}\n"
    _ = try folder.file(
      "own.yaml", run("design small.yaml").output.replacing("stores:\n", with: spare))
  }

  private func object(_ text: String) throws -> Object {
    try #require(try JSONSerialization.jsonObject(with: Data(text.utf8)) as? Object)
  }

  @Test func `diff compares the proposals of specs and of their saved reports`() throws {
    let text = try run("diff small.yaml strict.yaml").output
    let row = try #require(text.split(separator: "\n").first { $0.hasPrefix("| Additional parts") })
    #expect(Set(row.split(separator: "|")).count == 3)
    #expect(text.contains("The specs differ in `requirements") && !text.contains("price"))

    for name in ["small", "strict"] { _ = try run("analyze \(name).yaml -o \(name).json") }
    #expect(try run("diff small.json strict.json").output == text)
    #expect(try run("diff small.json small.yaml").output.hasPrefix("No guarantee, finding"))
  }

  @Test func `more parts alone are no failure`() throws {
    try writeOwnDesign()
    let outcome = try run("diff small.yaml own.yaml --format json")
    let json = try object(outcome.output)
    #expect(outcome.code == 0 && json["changed"] as? Bool == true)
    let comparison = try #require(json["comparison"] as? Object)
    #expect(comparison["preferred"] as? String == "old")
    #expect(
      ["old", "new"].map { (comparison[$0] as? Object)?["proposal"] as? Bool } == [true, false])
  }

  @Test func `diff says why a spec has no design`() throws {
    _ = try folder.file(
      "stuck.yaml",
      Self.requirements + String(repeating: "# padding\n", count: 11_000))
    let text = try run("diff small.yaml stuck.yaml").output
    #expect(text.contains("**The new spec has no design.**") && !text.contains("| criterion |"))
  }

  @Test func `names stay text in the table`() throws {
    let spec = """
      dsdesign: 1
      system: Notes
      stores: {db: {product: postgresql}}
      data: {notes: {store: db}}
      operations: {read: {reads: [notes]}}
      """
    _ = try folder.file("old.yaml", spec)
    _ = try folder.file("new.yaml", spec.replacing("postgresql", with: "'<b>a|b</b>'"))
    let text = try run("diff old.yaml new.yaml").output
    let row = try #require(text.split(separator: "\n").first { $0.hasPrefix("| Additional parts") })
    #expect(row.contains(#"a\|b"#) && !row.contains(" <b>"))
  }

  @Test func `design prints the target, and compares it on standard error`() throws {
    let outcome = try run("design small.yaml --with cassandra --without kafka --without redis")
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.contains("product: cassandra"))
    #expect(outcome.output.contains("forbidden: [kafka, redis]"))
    #expect(outcome.errors.contains("| criterion |") && !outcome.output.contains("| criterion |"))

    let unmet = try run("design small.yaml --with spanner")
    #expect(unmet.code == 1 && unmet.errors.hasPrefix("**The design cannot use `spanner`.**"))
    let misspelled = try run("design small.yaml --with casandra")
    #expect(misspelled.code == 2 && misspelled.output.isEmpty)
  }

  @Test func `design keeps a copy of each edited output file`() throws {
    let command = "design small.yaml -o target.yaml"
    #expect(try run(command).code == 0)
    let target = try read("target.yaml")
    #expect(try !run(command).errors.contains(".bak"))

    // The second edit is not UTF-8, and its copy must still be exact.
    let edits = [target + Data("# Mine.\n".utf8), Data([0xFF, 0xFE, 0x61, 0])]
    let copies = ["target.yaml.bak", "target.yaml.2.bak"]
    for (edit, copy) in zip(edits, copies) {
      _ = try folder.file("target.yaml", edit)
      let outcome = try run(command)
      #expect(outcome.code == 0 && outcome.errors.contains("a copy is kept as \(copy)"))
    }
    #expect(try copies.map(read) == edits && read("target.yaml") == target)
  }

  @Test func `an agent can require a product and rank two designs`() throws {
    func call(_ tool: String, _ arguments: Object) throws -> Object {
      let message: Object = [
        "jsonrpc": "2.0", "id": 1, "method": "tools/call",
        "params": ["name": tool, "arguments": arguments] as Object,
      ]
      let line = String(
        decoding: try JSONSerialization.data(withJSONObject: message), as: UTF8.self)
      let result = try object(run("mcp", input: line).output)["result"] as? Object
      return try #require((result?["structuredContent"] as? Object)?["data"] as? Object)
    }
    let design = try call("design", ["file": "small.yaml", "with": ["cassandra"]])
    #expect((design["comparison"] as? String)?.contains("design with `cassandra`") == true)
    let misspelled = try call("design", ["file": "small.yaml", "without": ["casandra"]])
    #expect((misspelled["error"] as? String)?.contains("did you mean 'cassandra'?") == true)
    try writeOwnDesign()
    let diff = try call("diff", ["old_file": "own.yaml", "new_file": "small.yaml"])
    #expect(diff["preferred"] as? String == "new")
  }
}
