import Foundation
import Testing

@Suite struct HandbookCommandTests {
  /// Running the commands of every page takes many minutes in a debug build.
  static let isReleaseBuild = Tool.executable.path.contains("/release/")

  @Test func `a topic can be several unquoted words`() throws {
    let page = try Tool.run("explain", "two", "phase", "commit")
    #expect(page.output.hasPrefix("# Two-phase commit"))
    #expect(try Tool.run("explain").output.contains("`two-phase-commit`"))
    #expect(try Tool.run("explain", "raft", "--all").code == 2)
    #expect(try Tool.run("explain", "raft", "--format", "html").code == 2)
  }

  @Test func `a page compares its algorithm with a rival, as bench does`() throws {
    let page = try Tool.run("explain", "saga").output
    #expect(page.contains("| 2PC with a log |") && page.contains("Blocked, holding locks"))
    let clocks = try Tool.run("explain", "vector-clock").output
    #expect(clocks.contains(/\| Vector clock \|.* ns/) && clocks.contains("| Wall clock |"))
  }

  @Test(arguments: ["money-error-tolerated", "survive-not-shown"])
  func `a risk that is not a rule has a page`(id: String) throws {
    #expect(try Tool.run(["explain", id]).output.contains("{rule: \(id), because:"))
  }

  @Test func `the HTML handbook is a single self-contained page`() throws {
    let folder = try TemporaryFolder()
    #expect(try Tool.run(["explain", "--all", "-o", "book.html"], in: folder.url).code == 0)
    let page = try String(contentsOf: folder.url.appending(path: "book.html"), encoding: .utf8)
    for part in ["default-src &#39;none&#39;", "role=\"search\"", "<h3 id=\"s-raft\">"] {
      #expect(page.replacingOccurrences(of: "'", with: "&#39;").contains(part), "\(part)")
    }
    #expect(!page.contains(" src="))
  }

  @Test(.enabled(if: HandbookCommandTests.isReleaseBuild, "runs in make test-all"))
  func `every command in the handbook runs`() throws {
    let lines = try Tool.run("explain", "--all").output.components(separatedBy: "\n")
    var seen: Set<String> = []
    let commands = lines.filter { $0.hasPrefix("dsdesign ") && seen.insert($0).inserted }
    #expect(commands.count >= 30)
    let folder = try TemporaryFolder()
    for command in commands {
      let words = command.filter { $0 != "'" }.components(separatedBy: " ").dropFirst()
      let outcome = try Tool.run(Array(words), in: folder.url)
      // Exit code 1 means a violation, which many of the commands are meant to demonstrate.
      #expect([0, 1].contains(outcome.code), "\(command): \(outcome.errors)")
      #expect(!outcome.output.isEmpty || words.contains("-o"), "\(command)")
    }
  }

}
