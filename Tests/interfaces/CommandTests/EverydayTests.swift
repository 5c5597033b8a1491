import Foundation
import Testing

/// Configuration files, folders and `fix`, which need real files.
@Suite struct EverydayTests {
  private static let rule = "async-failover-loses-writes"
  private static let system = """
    dsdesign: 1
    system: Shop  # café
    requirements: {data_loss: none}
    topology: {regions: {eu: [a, b, c]}}
    stores:
      db:
        product: postgresql
        replicas: [eu/a, eu/b, eu/c]
        failover: automatic

    """
  private static let operations = "data: {x: {store: db}}\noperations: {save: {writes: [x]}}\n"

  private func folder(_ files: [String: String]) throws -> TemporaryFolder {
    let folder = try TemporaryFolder()
    for (name, text) in files {
      try FileManager.default.createDirectory(
        at: folder.url.appending(path: name).deletingLastPathComponent(),
        withIntermediateDirectories: true)
      _ = try folder.file(name, text)
    }
    return folder
  }

  private func run(_ command: String, in folder: TemporaryFolder) throws -> Tool.Outcome {
    try Tool.run(command.components(separatedBy: " "), in: folder.url)
  }

  @Test func `a directory is read as one spec, without its other files`() throws {
    let folder = try folder([
      "d/system.yml": Self.system, "d/operations/save.yaml": Self.operations,
      "d/compose.yaml": "services: {db: {image: postgres}}\n", "d/broken.yaml": "{{ template",
    ])
    let whole = try run("analyze d --format concise", in: folder)
    #expect(whole.output.hasPrefix("d/system.yml:") && whole.output.contains(Self.rule))
    let listed = try run("analyze d/system.yml d/operations/save.yaml --format concise", in: folder)
    #expect(listed.output == whole.output)
    _ = try folder.file("d/more.yaml", "operations: {a: [}\n")
    #expect(try run("validate d", in: folder).errors.hasPrefix("d/more.yaml:"))
  }

  @Test func `a directory with several specs or none is an error`() throws {
    let folder = try folder(["a.yaml": Self.system, "b.yaml": Self.system, "empty/notes.txt": ""])
    #expect(try run("analyze .", in: folder).errors.contains("2 specs"))
    #expect(try run("analyze empty", in: folder).errors.contains("dsdesign scan empty"))
  }

  @Test func `the nearest configuration supplies defaults that options override`() throws {
    let folder = try folder([
      "a/b/system.yaml": Self.system + Self.operations,
      ".dsdesign.yaml": "format: concise\nfail-on: medium\nselect: \(Self.rule)\nspec: a/b\n",
    ])
    let configured = try run("analyze", in: folder)
    #expect(configured.code == 1 && configured.output.hasPrefix("a/b/system.yaml:"))
    #expect(configured.errors.contains("1 finding"))
    #expect(try run("analyze a/b --fail-on never -o out.sarif", in: folder).code == 0)
    let written = try String(contentsOf: folder.url.appending(path: "out.sarif"), encoding: .utf8)
    #expect(written.contains("\"version\": \"2.1.0\""))
    #expect(try run("analyze a/b --no-config", in: folder).code == 0)
  }

  @Test(arguments: ["analyze", "validate", "review", "checklist --list", "query system.name"])
  func `the configured spec takes precedence over the default file`(command: String) throws {
    let folder = try folder([
      "system.yaml": "not: [a spec", "other.yaml": Self.system + Self.operations,
      "system.checklist.yaml": "[",
      ".dsdesign.yaml": "spec: other.yaml\n",
    ])
    let (outcome, named) = try (run(command, in: folder), run("validate system.yaml", in: folder))
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(named.code == 2)
  }

  @Test(arguments: [
    ("failon: high", "did you mean 'fail_on'?"), ("fail_on: hihg", "did you mean 'high'?"),
    ("ignore: [ack-write-los]", ".dsdesign.yaml:1:10: error: unknown rule"),
    ("severity: {ack-write-loss: off}", "under 'ignore'"), ("baseline: ..", "outside"),
  ])
  func `a wrong configuration stops the run`(text: String, expected: String) throws {
    let folder = try folder(["system.yml": Self.system + Self.operations, ".dsdesign.yaml": text])
    let outcome = try run("analyze", in: folder)
    #expect(outcome.code == 2 && outcome.errors.contains(expected), "\(outcome.errors)")
  }

  @Test func `the configured baseline must exist, except for the run that writes it`() throws {
    let folder = try folder([
      "system.yaml": Self.system + Self.operations, ".dsdesign.yaml": "baseline: known.json",
    ])
    #expect(try run("analyze", in: folder).code == 2)
    #expect(try run("analyze -o ./known.json", in: folder).code == 0)
    #expect(try run("analyze --format concise", in: folder).errors.contains("0 new"))
  }

  @Test func `a misspelled setting does not open the gate`() throws {
    let setting = "    settings: {synchronous_standby_name: x}\n"
    let folder = try folder(["system.yaml": Self.system + setting + Self.operations])
    #expect(try run("analyze --fail-on high --select \(Self.rule)", in: folder).code == 1)
  }

  @Test(arguments: [String.Encoding.utf8, .utf16LittleEndian, .utf16BigEndian])
  func `fix keeps the encoding, line breaks, mode and links`(encoding: String.Encoding) throws {
    func stored(_ text: String) throws -> Data {
      try #require(("\u{FEFF}" + text.replacing("\n", with: "\r\n")).data(using: encoding))
    }
    let (folder, files) = (try TemporaryFolder(), FileManager.default)
    let path = try folder.file("real.yaml", stored(Self.system + Self.operations))
    let link = folder.url.appending(path: "system.yaml").path
    try files.setAttributes([.posixPermissions: 0o640], ofItemAtPath: path)
    try files.createSymbolicLink(atPath: link, withDestinationPath: "real.yaml")

    let patch = try run("fix --diff", in: folder).output
    #expect(files.contents(atPath: path) == (try stored(Self.system + Self.operations)))
    let added = patch.components(separatedBy: "\r\n").filter { $0.hasPrefix("+ ") }
      .map { $0.dropFirst() + "\n" }.joined()
    #expect(added.contains("synchronous_standby_names"))
    #expect(try run("fix", in: folder).code == 0)
    #expect(files.contents(atPath: path) == (try stored(Self.system + added + Self.operations)))
    #expect(try files.attributesOfItem(atPath: path)[.posixPermissions] as? Int == 0o640)
    #expect(try files.destinationOfSymbolicLink(atPath: link) == "real.yaml")
  }

  @Test func `an invocation without a process is blamed on its own line`() throws {
    let history = """
      {"process": null, "type": "invoke", "f": "write", "value": 1}
      {"process": 0, "type": "ok", "f": "write", "value": 1}
      """
    let outcome = try run("check h.jsonl --model register", in: folder(["h.jsonl": history]))
    #expect(outcome.errors.hasPrefix("h.jsonl:1:1: error: the event has no process"))
  }

  @Test func `explain covers spec keys and suppression`() throws {
    #expect(try Tool.run("explain", Self.rule).output.contains("# dsdesign: ignore \(Self.rule)"))
    #expect(try Tool.run("explain", "accepted_risks").output.contains("until: YYYY-MM-DD"))
    #expect(try Tool.run("explain", "reads_from").output.contains("`operations.NAME.reads_from`"))
  }
}
