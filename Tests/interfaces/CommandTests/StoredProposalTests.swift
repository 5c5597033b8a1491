import Foundation
import Testing

/// The requirements, target, baseline and checklist answers that commit 4594b5ab wrote must keep working.
@Suite struct StoredProposalTests {
  private static let project = Tool.root.appending(path: "Tests/Fixtures/stored/4594b5ab")

  private func section(_ name: String, of arguments: String...) throws -> [String: Any] {
    let outcome = try Tool.run(
      arguments + ["--format", "json", "--today", "2026-12-01"], in: Self.project)
    let root = try JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any]
    return try #require(root?[name] as? [String: Any], "\(outcome.errors)")
  }

  @Test(arguments: ["system.yaml", "target.yaml"])
  func `a saved spec or target is valid without warnings`(name: String) throws {
    let outcome = try Tool.run(["validate", name], in: Self.project)
    #expect(outcome.code == 0 && outcome.errors == "")
  }

  @Test func `a target that names no outlines is still designed without an error`() throws {
    let folder = Tool.root.appending(path: "Tests/Fixtures/stored/69ce49d1")
    let outcome = try Tool.run(["design", "target.yaml"], in: folder)
    #expect(
      outcome.code == 0 && outcome.output.contains("outline: [intent-then-call]"),
      "\(outcome.errors)"
    )
    let diff = try Tool.run(["diff", "proposal.json", "requirements.yaml"], in: folder)
    #expect(diff.code == 0, "\(diff.output)")
  }

  @Test func `every finding of the baseline is recognized`() throws {
    let baseline = try section("baseline", of: "analyze", "--baseline", "baseline.json")
    #expect((baseline["known"] as? [String])?.count == 2)
    #expect(baseline["gone"] as? [String] == [])
    // The baseline has no entry for this crash, because a more serious finding hid it.
    #expect(baseline["new"] as? [String] == ["effect-and-record-not-bound@operations.pay"])
  }

  @Test func `the answers and records of a proposal outlast its move to vendor-free stores`() throws
  {
    let folder = try TemporaryFolder()
    let copy = folder.url.appending(path: "project")
    try FileManager.default.copyItem(
      at: Tool.root.appending(path: "Tests/Fixtures/stored/9c934eae"), to: copy)
    let list = try Tool.run(
      ["checklist", "requirements.yaml", "--list", "--format", "json", "--today", "2027-01-02"],
      in: copy)
    let root = try JSONSerialization.jsonObject(with: Data(list.output.utf8)) as? [String: Any]
    let counts = try #require(root?["counts"] as? [String: Int], "\(list.errors)")
    #expect(counts["yes"] == 1 && counts["no"] == 1)
    let records = copy.appending(path: "adr").path
    let before = try FileManager.default.contentsOfDirectory(atPath: records)
    let review = try Tool.run(["review", "requirements.yaml", "--adr-dir", "adr"], in: copy)
    #expect(review.code == 0 && !before.isEmpty, "\(review.errors)")
    #expect(
      try Set(FileManager.default.contentsOfDirectory(atPath: records)).isSuperset(of: before))
  }

  /// That proposal had an operation which today's lacks, so the answers that relied on it are stale.
  @Test func `saved answers are kept`() throws {
    let counts = try section("counts", of: "checklist", "--list")
    let keys = ["yes", "partly", "no", "not_applicable", "stale"]
    #expect(keys.map { counts[$0] as? Int } == [1, 1, 1, 2, 3])
  }
}
