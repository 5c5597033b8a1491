import Foundation
import Testing

/// The files of commits 8207c9f4 and 9d5fcc58 must keep working. `check_protocols.py` runs their SQL.
@Suite struct StoredBlueprintTests {
  private static let project = Tool.root.appending(path: "Tests/Fixtures/stored/8207c9f4")
  private static let stored = project.deletingLastPathComponent()
  private static let commits = ["8207c9f4", "9d5fcc58"]

  @Test(arguments: commits) func `every finding of the baseline is recognized`(commit: String)
    throws
  {
    let outcome = try Tool.run(
      ["analyze", "system.yaml", "--baseline", "baseline.json", "--format", "json"],
      in: Self.stored.appending(path: commit))
    let root = try JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any]
    let baseline = try #require(root?["baseline"] as? [String: Any], "\(outcome.errors)")
    #expect((baseline["known"] as? [String])?.isEmpty == false)
    #expect(baseline["gone"] as? [String] == [])
    // That release approved a saga as all-or-nothing.
    let corrected = commit == "9d5fcc58" ? ["atomicity-not-met@operations.return-goods"] : []
    #expect(baseline["new"] as? [String] == corrected)
  }

  @Test func `a saved blueprint replaces the built-in one`() throws {
    let outcome = try Tool.run(
      ["analyze", "uses.yaml", "--knowledge", "knowledge"], in: Self.project)
    #expect(outcome.code == 0 && outcome.errors == "")
    // Only the built-in blueprint names an alternative.
    #expect(
      outcome.output.contains("It promises") && !outcome.output.contains("Before you build it"))
  }

  /// Prints the SQL of some starters with a copy of some blueprint folders, whose tables have a comment.
  private func sql(of starters: [String], copying names: [String], from source: URL) throws
    -> Tool.Outcome
  {
    let folder = try TemporaryFolder()
    let copies = folder.url.appending(path: "blueprints")
    try FileManager.default.createDirectory(at: copies, withIntermediateDirectories: true)
    for name in names {
      try FileManager.default.copyItem(
        at: source.appending(path: "knowledge/blueprints/\(name)"), to: copies.appending(path: name)
      )
    }
    for part in ["worker", "outbox"] {
      let file = copies.appending(path: "parts/\(part)/protocol.yaml.mustache")
      try String(contentsOf: file, encoding: .utf8).replacing(
        "schema: |\n", with: "schema: |\n  -- Our \(part).\n"
      )
      .write(to: file, atomically: true, encoding: .utf8)
    }
    return try Tool.run(
      "design", "-", "--format", "sql", "--knowledge", folder.url.path,
      input: Tool.run(["init"] + starters).output)
  }

  @Test(arguments: commits)
  func `a saved part applies to the blueprints that it fits`(commit: String) throws {
    let outcome = try sql(
      of: ["payment", "messages"], copying: ["parts", "payment"],
      from: Self.stored.appending(path: commit))
    #expect(outcome.code == 0, "\(outcome.errors)")
    for once in ["-- Our worker.", "-- Our outbox.", "CREATE TABLE outbox_subscriptions"] {
      #expect(outcome.output.ranges(of: once).count == 1, "\(once)")
    }
    #expect(
      outcome.errors.contains("'messages' needs another")
        && !outcome.errors.contains("'payment' needs"))
  }

  @Test func `a copy of the current parts applies to every blueprint`() throws {
    let outcome = try sql(
      of: ["payment", "messages"], copying: ["parts", "payment"], from: Tool.root)
    #expect(
      outcome.output.ranges(of: "-- Our worker.").count == 2 && !outcome.errors.contains("warning"))
  }

  @Test func `saved answers, records, templates and benchmarks still open`() throws {
    let folder = try TemporaryFolder()
    let copy = folder.url.appending(path: "project")
    try FileManager.default.copyItem(at: Self.stored.appending(path: "9d5fcc58"), to: copy)
    let options = ["--template", "review.mustache", "--today", "2026-12-31"]
    let review = try Tool.run(["review", "--adr-dir", "adr"] + options, in: copy)
    #expect(
      review.errors.contains("adr: 0 new records")
        && review.output.contains("**Failure checklist.**"))
    let proposal = try Tool.run(["review", "uses.yaml"] + options, in: copy).output
    #expect(proposal.contains("Recommended Approach") && !proposal.contains("Summary("))
    let bench = try Tool.run(
      ["bench", "--system", "tickets.yaml", "--baseline", "bench.json", "--rounds", "1"], in: copy)
    #expect(bench.output.contains("results match the baseline"), "\(bench.output)")
  }
}
