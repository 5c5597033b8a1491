import Foundation
import Testing

/// Follows `docs/guide/tutorial.md` in an empty folder.
///
/// A `yaml` block creates the manifest or the spec, a `diff` block edits the spec, and an `sh` block
/// runs commands. A command must exit with 0 unless its comment says otherwise. List items that
/// start with a rule ID give the findings of the preceding `scan` or `analyze` command.
struct TutorialTests {
  private struct Block {
    let language: Substring
    let lines: [Substring]
    /// The rule IDs listed between this block and the next.
    let rules: Set<String>
    /// The quoted output that directly follows the block.
    let quotes: [Substring]
  }

  private let folder: TemporaryFolder
  private var spec = ""
  /// The output of the last command.
  private var output = ""
  private var seenRules: Set<String> = []
  private var lastRules: Set<String>?

  init() throws { folder = try TemporaryFolder() }

  private static func blocks(under heading: String) throws -> [Block] {
    let page = try String(
      contentsOf: Tool.root.appending(path: "docs/guide/tutorial.md"), encoding: .utf8)
    let section = page.components(separatedBy: "\n## ").first { $0.hasPrefix(heading) }
    let parts = try #require(section).components(separatedBy: "```")
    return stride(from: 1, to: parts.count - 1, by: 2).map { index in
      let lines = parts[index].split(separator: "\n")
      let rules = parts[index + 1].matches(of: /\n- `([a-z-]+)`:/).map { String($0.output.1) }
      let quotes = parts[index + 1].split(separator: "\n").prefix { $0.hasPrefix(">") }
      return Block(
        language: lines[0], lines: Array(lines.dropFirst()), rules: Set(rules),
        quotes: quotes.map { $0.dropFirst(2) }.filter { !$0.isEmpty })
    }
  }

  @Test mutating func `the tutorial designs a system and writes its review`() throws {
    try follow("Build on a blueprint")
    let review = try String(contentsOf: folder.url.appending(path: "review.html"), encoding: .utf8)
    #expect(review.contains("Ticket shop"))
  }

  @Test mutating func `the tutorial leads from four flaws to an approval`() throws {
    try follow("Review an existing system")
    #expect(seenRules.count == 4)
    #expect(lastRules == [])
  }

  @Test mutating func `the guide to a new system shows the results of its report`()
    throws
  {
    let page = try String(
      contentsOf: Tool.root.appending(path: "docs/guide/new-system.md"), encoding: .utf8)
    let blocks = page.components(separatedBy: "```")
    spec = String(blocks[1].dropFirst("yaml\n".count))
    try apply(Array(blocks[3].split(separator: "\n").dropFirst()))
    let report = try Tool.run("analyze", "-", "--evidence", "none", input: spec).output
    let rows = page.split(separator: "\n").filter {
      $0.contains(/^\| `.*` \| (to implement|not verified) \|/)
    }
    #expect(rows.count == 3 && rows.allSatisfy(report.contains), "\(report)")
    let headline = try #require(page.split(separator: "\n").first { $0.hasPrefix("> **") })
    #expect(report.contains(headline.dropFirst(2)), "\(report)")
    #expect(!report.contains("not met"))
    #expect(try Tool.run("design", "-", input: spec).code == 0)
  }

  private mutating func follow(_ heading: String) throws {
    for block in try Self.blocks(under: heading) {
      switch block.language {
      case "yaml" where block.lines[0].hasPrefix("apiVersion"):
        _ = try folder.file("db.yaml", block.lines.joined(separator: "\n"))
      case "yaml": spec = block.lines.map { $0 + "\n" }.joined()
      case "diff": try apply(block.lines)
      case "sh":
        for line in block.lines { try run(line, expecting: block.rules) }
        #expect(block.quotes.filter { !output.contains($0) } == [], "\(output)")
      default: Issue.record("unsupported code block '\(block.language)'")
      }
    }
  }

  private mutating func apply(_ diff: [Substring]) throws {
    func text(without marker: Character) -> String {
      diff.filter { $0.first != marker }.map { $0.dropFirst() + "\n" }.joined()
    }
    let old = text(without: "+")
    try #require(spec.ranges(of: old).count == 1, "the spec must contain this once:\n\(old)")
    spec = spec.replacing(old, with: text(without: "-"))
  }

  private mutating func run(_ line: Substring, expecting rules: Set<String>) throws {
    if !spec.isEmpty { _ = try folder.file("system.yaml", spec) }
    let pipe = line.firstMatch(of: /^printf '(.*)' \| (.*)/)?.output
    let words = (pipe?.2 ?? line).prefix { $0 != "#" }.split(separator: " ").map(String.init)
    // The lab runs this command, because it needs a server.
    if words.first == "psql" { return }
    try #require(words.first == "dsdesign")
    let outcome = try Tool.run(
      Array(words.dropFirst()), input: Data((pipe?.1.replacing("\\n", with: "\n") ?? "").utf8),
      in: folder.url)
    output = outcome.output
    let code = line.firstMatch(of: /# exits with (\d)/).flatMap { Int32($0.output.1) } ?? 0
    #expect(outcome.code == code, "\(line)\n\(outcome.errors)")
    if let text = line.firstMatch(of: /# prints "(.*)"/)?.output.1 {
      #expect(outcome.output.contains(text), "\(outcome.output)")
      return
    }

    guard words.contains("analyze") || words.contains("scan"), !words.contains("-o") else { return }
    let concise = try Tool.run(words.dropFirst() + ["--format", "concise"], in: folder.url).output
    let cited = concise.matches(of: /\d: (?:critical|high|medium) (?:\(.*?\) )?([a-z-]+)/).map {
      String($0.output.1)
    }
    #expect(Set(cited) == rules, "\(line)")
    seenRules.formUnion(rules)
    lastRules = rules
  }
}
