import Foundation
import Testing

/// How commands read and write files.
@Suite struct FilesTests {
  private let folder: TemporaryFolder
  private let manager = FileManager.default
  private static let small = "dsdesign: 1\nsystem: Shop\noperations: [buy]\n"

  init() throws { folder = try TemporaryFolder() }

  private func write(to path: String) throws -> Tool.Outcome {
    try Tool.run("init", "minimal", "--force", "-o", path)
  }

  private func text(_ path: String) throws -> String {
    try String(contentsOfFile: path, encoding: .utf8)
  }

  @Test(arguments: [true, false])
  func `a symbolic link is followed, even if its target does not exist`(isThere: Bool) throws {
    let target = try folder.file("target.yaml", "old")
    if !isThere { try manager.removeItem(atPath: target) }
    let link = folder.url.appending(path: "link.yaml").path
    try manager.createSymbolicLink(atPath: link, withDestinationPath: "target.yaml")
    #expect(try write(to: link).code == 0)
    #expect(try manager.destinationOfSymbolicLink(atPath: link) == "target.yaml")
    #expect(try text(target).contains("\ndsdesign: 1"))
  }

  @Test(arguments: [("real.yaml", "real.yaml"), ("../outside.yaml", "link.yaml")])
  func `SARIF names the target of a link inside the repository`(target: String, uri: String) throws
  {
    let root = folder.url.appending(path: "repository")
    try manager.createDirectory(at: root.appending(path: ".git"), withIntermediateDirectories: true)
    let link = root.appending(path: "link.yaml").path
    try manager.createSymbolicLink(atPath: link, withDestinationPath: target)
    #expect(try Tool.run("init", "order-platform", "-o", link).code == 0)
    let sarif = try Tool.run("analyze", link, "--format", "sarif", "--evidence", "none").output
    let named = ["real.yaml", "link.yaml", "outside.yaml"].filter { sarif.contains("\($0)\"") }
    #expect(named == [uri])
  }

  @Test func `the file mode is preserved, and a read-only file is rejected`() throws {
    let path = try folder.file("a.yaml", "old")
    try manager.setAttributes([.posixPermissions: 0o444], ofItemAtPath: path)
    let refused = try write(to: path)
    #expect(refused.code == 2 && refused.errors.contains("read-only"))
    #expect(try text(path) == "old")
    try manager.setAttributes([.posixPermissions: 0o640], ofItemAtPath: path)
    #expect(try write(to: path).code == 0)
    #expect(try manager.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o640)
    let files = try manager.contentsOfDirectory(atPath: folder.url.path).sorted()
    #expect(files == ["a.yaml", "a.yaml.bak", "dsdesign.schema.json"])
  }

  @Test func `a dash means standard output`() throws {
    #expect(try Tool.run("analyze", "-", "-o", "-", input: Self.small).output.contains("Shop"))
  }

  @Test(.enabled(if: FileManager.default.fileExists(atPath: "/dev/full")))
  func `a full device is reported`() throws {
    let outcome = try Tool.run("analyze", "-", "-o", "/dev/full", input: Self.small)
    #expect(outcome.code == 2 && outcome.errors.contains("No space left"), "\(outcome.errors)")
  }

  @Test func `the spec defaults to the one in the current directory`() throws {
    let missing = try Tool.run(["validate"], in: folder.url)
    #expect(missing.code == 2 && missing.errors.contains("dsdesign init"))
    _ = try folder.file("system.yaml", Self.small)
    #expect(
      try Tool.run(["validate"], in: folder.url).output == "system.yaml: valid: 1 operation\n")
    #expect(try Tool.run(["analyze"], in: folder.url).output.contains("Shop"))
    #expect(try Tool.run(["query", "system.name"], in: folder.url).output == "\"Shop\"\n")
  }

  @Test func `answers survive being rewritten by a YAML 1.1 tool`() throws {
    let stored = Tool.root.appending(path: "Tests/Fixtures/stored")
    func list(_ answers: String) throws -> String {
      try Tool.run(
        "checklist", stored.appending(path: "library.yaml").path, "--list", "--today", "2026-12-01",
        "--answers", try folder.file("answers.yaml", answers)
      ).output
    }
    let written = try text(stored.appending(path: "library.checklist.yaml").path)
    let rewritten = written.replacing(": yes\n", with: ": true\n")
      .replacing(": no\n", with: ": false\n").replacing("01-31", with: "01-31T00:00:00.000Z")
    let expected = try list(written)
    #expect(expected.contains("Ann"))
    #expect(try list(rewritten) == expected)
  }

  @Test func `environment variables force or disable color`() throws {
    func isColoured(_ environment: [String: String]) throws -> Bool {
      try Tool.run(["validate", "-"], environment: environment).errors.contains("\u{1B}[")
    }
    #expect(try isColoured(["CLICOLOR_FORCE": "1", "NO_COLOR": ""]))
    #expect(try !isColoured(["CLICOLOR_FORCE": "0"]))
    #expect(try !isColoured(["CLICOLOR_FORCE": "1", "NO_COLOR": "1"]))
  }

  @Test func `validate reports unknown products and settings along with errors`() throws {
    let outcome = try Tool.run(
      "validate", "-",
      input: Self.small
        + "stores: {a: postgress, b: {product: kafka, settings: {aks: 1}, shards: x}}")
    #expect(outcome.code == 2 && outcome.output.isEmpty)
    for word in ["'postgress'", "'aks'", "`shards`"] { #expect(outcome.errors.contains(word)) }
  }

  @Test func `an unknown product fails the gate`() throws {
    let text = Self.small + "stores: {db: ourbase}"
    #expect(try Tool.run("analyze", "-", "--fail-on", "high", input: text).code == 1)
  }

  @Test func `the schema describes every enum value and suggests products and their settings`()
    throws
  {
    let output = try Tool.run("schema").output
    var unexplained: [String] = []
    func visit(_ value: Any, at path: String) {
      for item in value as? [Any] ?? [] { visit(item, at: path) }
      guard let object = value as? [String: Any] else { return }
      if let words = object["enum"] as? [String] {
        let meanings = object["enumDescriptions"] as? [String] ?? []
        if meanings.count != words.count || meanings.contains("") { unexplained.append(path) }
      }
      for (key, value) in object where key != "if" { visit(value, at: "\(path)/\(key)") }
    }
    visit(try JSONSerialization.jsonObject(with: Data(output.utf8)), at: "")
    #expect(
      unexplained.sorted() == [], "add the missing descriptions to templates/schema/editor.yaml")
    for word in ["markdownDescription", "defaultSnippets", "PostgreSQL: ", "\"remote_apply\""] {
      #expect(output.contains(word))
    }
  }
}
