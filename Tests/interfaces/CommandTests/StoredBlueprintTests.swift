import Foundation
import Testing

/// The spec, baseline and blueprint of commit 8207c9f4 must keep working.
@Suite struct StoredBlueprintTests {
  private static let project = Tool.root.appending(path: "Tests/Fixtures/stored/8207c9f4")

  @Test func `every finding of the baseline is recognized`() throws {
    let outcome = try Tool.run(
      ["analyze", "system.yaml", "--baseline", "baseline.json", "--format", "json"],
      in: Self.project)
    let root = try JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any]
    let baseline = try #require(root?["baseline"] as? [String: Any], "\(outcome.errors)")
    #expect((baseline["known"] as? [String])?.isEmpty == false)
    #expect(baseline["gone"] as? [String] == [] && baseline["new"] as? [String] == [])
  }

  @Test func `a saved blueprint replaces the built-in one`() throws {
    let outcome = try Tool.run(
      ["analyze", "uses.yaml", "--knowledge", "knowledge"], in: Self.project)
    #expect(outcome.code == 0 && outcome.errors == "")
    // Only the built-in blueprint names an alternative.
    #expect(
      outcome.output.contains("It promises") && !outcome.output.contains("Before you build it"))
  }
}
