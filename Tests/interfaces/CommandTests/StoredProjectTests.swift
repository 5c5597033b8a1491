import Foundation
import Testing

/// A project that was set up with commit 4963f449 must keep working.
@Suite struct StoredProjectTests {
  private static let project = Tool.root.appending(path: "Tests/Fixtures/stored/project")

  private func json(_ arguments: String..., newFindings: Int = 0) throws -> [String: Any] {
    let outcome = try Tool.run(arguments + ["--format", "json"], in: Self.project)
    #expect(
      outcome.code == min(newFindings, 1)
        && outcome.errors.ranges(of: "warning:").count == newFindings, "\(outcome.errors)")
    return try #require(
      JSONSerialization.jsonObject(with: Data(outcome.output.utf8)) as? [String: Any])
  }

  @Test func `the configuration applies, and every finding of the baseline is recognized`() throws {
    // That release approved a saga as all-or-nothing.
    let report = try json("analyze", newFindings: 1)
    let baseline = try #require(report["baseline"] as? [String: Any])
    // Two of the 18 findings are about one lock.
    #expect((baseline["known"] as? [String])?.count == 17)
    #expect(baseline["gone"] as? [String] == [])
    let findings = try #require(report["findings"] as? [[String: Any]])
    func severities(_ rule: String) -> Set<String?> {
      Set(findings.filter { $0["rule"] as? String == rule }.map { $0["severity"] as? String })
    }
    #expect(severities("event-beside-the-write") == ["critical"])
    #expect(severities("retries-without-backoff").isEmpty)
  }

  @Test func `a yes becomes stale when a fact that it did not record refutes it`() throws {
    func text(_ name: String) throws -> String {
      try String(contentsOf: Self.project.appending(path: name), encoding: .utf8)
    }
    let folder = try TemporaryFolder()
    _ = try folder.file(
      "system.checklist.yaml",
      text("system.checklist.yaml").replacing("answer: partly", with: "answer: yes"))
    _ = try folder.file(
      "system.yaml",
      text("system.yaml").replacing(
        "  place-order:\n", with: "  place-order:\n    call_timeout: none\n"))
    let list = try json("checklist", folder.url.appending(path: "system.yaml").path, "--list")
    let item = (list["items"] as? [[String: Any]])?.first { $0["id"] as? String == "node-slow" }
    #expect(item?["stale"] as? Bool == true)
  }

  @Test func `answers are kept, and are stale only where an item has new evidence`() throws {
    let list = try json("checklist", "--list", "--today", "2026-12-01")
    #expect((list["counts"] as? [String: Int])?["partly"] == 22)
    let stale = try #require(list["items"] as? [[String: Any]]).filter {
      $0["stale"] as? Bool == true
    }
    #expect(stale.map { $0["id"] as? String } == ["leader-fails", "message-lost", "clocks-drift"])
  }
}
