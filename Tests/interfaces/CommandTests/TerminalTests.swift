import Foundation
import Testing

/// What a user sees in a terminal of 80 columns and 24 rows.
@Suite struct TerminalTests {
  private static let spec = """
    dsdesign: 1
    system: {name: Bank}
    topology: {regions: {eu: {zones: [a, b, c]}}}
    stores:
      accounts-and-payments-db:
        product: postgresql
        settings: {synchronous_standby_names: "ANY 1 (b, c)"}
        replicas: [eu/a, eu/b, eu/c]
        failover: {mode: automatic, fencing: none}
    data: {balance: {store: accounts-and-payments-db, class: money}}
    operations:
      pay: {reads: [balance], writes: [balance], guard: none, requirements: {data_loss: none}}

    """

  private static let manifest = """
    services:
      db: {image: "postgres:16"}
      queue: {image: "redis:7", command: redis-server --maxmemory-policy allkeys-lru}

    """

  private static let rule = """
    - id: daily-backups
      category: backup-unverified
      severity: medium
      for: store
      when: store.backups.taken && store.backups.every > duration('1h')
      title: Backups are too far apart
      message: "{store.name} is backed up every {store.backups.every}."
      why: The bank promises to lose at most an hour.
      instead: Back it up every hour.
      sources: [{cite: sre16}]
      examples:
        caught: [{stores: {db: {backups: {every: 1d}}}}]
        allowed: [{stores: {db: {backups: {every: 30m}}}}]

    """

  /// The arguments for each command. A word that starts with `#` names a fixture.
  private static let examples = [
    "analyze weak.yaml --evidence none", "analyze weak.yaml --evidence none --detail full",
    "verify weak.yaml", "review weak.yaml", "scan compose.yaml", "fix weak.yaml --all",
    "checklist weak.yaml --list", "test #protocols/oversold.yaml",
    "checklist weak.yaml --list --details", "diff safe.yaml weak.yaml --detail full",
    "simulate run weak.yaml --operation pay --seeds 1",
    "simulate merge #stored/0.1.0/simulation.json",
    "validate invalid.yaml", "query weak.yaml size(system.stores)", "explain",
    "explain async-failover-loses-writes", "explain split brain", "explain postgresql",
    "rules list", "rules test rules", "facts", "init --no-input", "products list",
    "products show postgresql", "check #histories/stale-read.log --model cas-register",
    "bench --list",
    "bench lamport-clock --rounds 1 --sample-time 10us", "calc quorum a*b+c*d*e --explain",
    "calc availability lb&db --each 99.9% --explain", "calc retries --attempts 3 --depth 3",
    "calc lease --ttl 10s --renew-every 3s --pause 1s --explain",
    "calc detector --method heartbeat --interval 1s --missed 3 --loss 1%",
    "calc clock --sync ntp --offset 20ms --drift 50ppm --since-sync 30s",
    "calc staleness -n 3 -r 1 -w 1 --fit lnkd-disk",
  ]

  /// These commands print only data, which must not be wrapped.
  private static let dataCommands: Set = ["schema", "design", "mcp", "manual", "help"]

  /// Every command that has no subcommands, according to the tool itself.
  private static func commands() throws -> [String] {
    func paths(_ command: [String: Any]) -> [String] {
      (command["subcommands"] as? [[String: Any]] ?? []).flatMap { child -> [String] in
        let name = child["commandName"] as? String ?? ""
        let inner = paths(child)
        return inner.isEmpty ? [name] : inner.map { "\(name) \($0)" }
      }
    }
    let dump = Data(try Tool.run("--experimental-dump-help").output.utf8)
    let document = try JSONSerialization.jsonObject(with: dump) as? [String: Any]
    return paths(try #require(document?["command"] as? [String: Any]))
  }

  private let folder: TemporaryFolder

  init() throws {
    folder = try TemporaryFolder()
    _ = try folder.file("safe.yaml", Self.spec)
    _ = try folder.file("weak.yaml", Self.spec.replacing("ANY 1 (b, c)", with: ""))
    _ = try folder.file("invalid.yaml", Self.spec.replacing("mode: automatic", with: "mod: always"))
    _ = try folder.file("compose.yaml", Self.manifest)
    try FileManager.default.createDirectory(
      at: folder.url.appending(path: "rules/findings"), withIntermediateDirectories: true)
    _ = try folder.file("rules/findings/own.yaml", Self.rule)
  }

  private func run(_ line: String, environment: [String: String] = [:]) throws -> (
    code: Int32, output: String
  ) {
    let arguments = line.split(separator: " ").map { word -> String in
      guard word.first == "#" else { return String(word) }
      return Tool.root.appending(path: "Tests/Fixtures/\(word.dropFirst())").path
    }
    let terminal = try PseudoTerminal(arguments, in: folder.url, environment: environment)
    return (try terminal.end(), terminal.output)
  }

  private func expectReadable(_ output: String, _ line: String) {
    let text = output.replacing(/\e\[[0-9;]*m/, with: "")
    #expect(!text.isEmpty, "\(line)")
    let markdown =
      /^ *(#+ |\|.*\|$|```|<\/?(details|summary|a id))|\*\*\w|\]\(http|\[\^\w+\]|\\[_*#<\[]/
    for row in text.split(separator: "\n") {
      // The terminal would break a longer row, unless it is a single URL or path.
      #expect(row.count <= 80 || !row.contains(" ") && row.contains("/"), "\(line): \(row)")
      let isComment =
        row.hasPrefix("  ") && row.drop { $0 == " " }.hasPrefix("# ") || row.hasPrefix("# yaml")
      guard row.contains(where: "#|`<*[\\".contains) else { continue }
      #expect(row.firstMatch(of: markdown) == nil || isComment, "\(line): \(row)")
    }
  }

  @Test func `every command has an example, and readable help`() throws {
    let commands = try Self.commands()
    #expect(commands.contains("calc quorum"))
    for command in commands where command != "help" {
      let hasExample = Self.examples.contains { ($0 + " ").hasPrefix(command + " ") }
      #expect(hasExample || Self.dataCommands.contains(command), "add an example for '\(command)'")
      expectReadable(try run("\(command) --help").output, command)
    }
  }

  @Test(arguments: examples)
  func `no word is broken and no Markdown is shown`(line: String) throws {
    let (code, output) = try run(line)
    // Only `test` needs PostgreSQL, and CI checks elsewhere that it is installed.
    if output.contains("needs the programs of a PostgreSQL") { return }
    #expect(code < 2 || line.contains("invalid"), "\(output)")
    expectReadable(output, line)
  }

  @Test func `a pipe gets Markdown, and data is never wrapped`() throws {
    let piped = try Tool.run(["diff", "safe.yaml", "weak.yaml"], in: folder.url).output
    #expect(piped.hasPrefix("#"))
    let json = try run("verify weak.yaml --format json").output
    #expect(
      json == (try Tool.run(["verify", "weak.yaml", "--format", "json"], in: folder.url).output))
  }

  @Test func `severity has a color unless NO_COLOR is set`() throws {
    let line = "diff safe.yaml weak.yaml"
    let colored = try run(line).output
    #expect(colored.contains("\u{1B}[1;37;41m"))
    let plain = try run(line, environment: ["NO_COLOR": "1"]).output
    #expect(plain == colored.replacing(/\e\[[0-9;]*m/, with: ""))
  }

  // MARK: Pager

  private static let marking = ["PAGER": "sed 's/^/paged: /'"]

  @Test func `only output that is longer than the screen is paged`() throws {
    #expect(try run("facts", environment: Self.marking).output.hasPrefix("paged: "))
    #expect(try !run("validate weak.yaml", environment: Self.marking).output.contains("paged: "))
    #expect(try !Tool.run(["facts"], environment: Self.marking).output.contains("paged: "))
  }

  @Test(arguments: [
    ("facts --no-pager", [:]), ("--no-pager facts", [:]), ("facts", ["DSDESIGN_PAGER": ""]),
    ("facts", ["CI": "true"]), ("facts", ["TERM": "dumb"]),
    ("facts", ["DSDESIGN_PAGER": "./no-such-pager"]),
  ])
  func `without a pager, all output is still shown`(line: String, environment: [String: String])
    throws
  {
    let (code, output) = try run(line, environment: Self.marking.merging(environment) { $1 })
    #expect(code == 0 && output.contains("\nfunctions\n") && !output.contains("paged: "))
  }

  @Test func `quitting the pager early keeps the exit code`() throws {
    let line = "analyze weak.yaml --evidence none --detail full --fail-on high"
    #expect(try run(line, environment: ["PAGER": "true"]).code == 1)
  }

  // MARK: Progress

  @Test func `a command shows progress while it runs, and erases it`() throws {
    // The command waits for its input, so it runs for as long as the test needs.
    let path = folder.url.appending(path: "slow.yaml").path
    try #require(mkfifo(path, 0o600) == 0)
    let terminal = try PseudoTerminal(["validate", "slow.yaml"], in: folder.url)
    try terminal.waitForProgress("validate: running (1 s)")
    let writer = try #require(FileHandle(forWritingAtPath: path))
    try writer.write(contentsOf: Data(Self.spec.utf8))
    try writer.close()
    #expect(try terminal.end() == 0)
    #expect(terminal.output.hasPrefix("slow.yaml: valid"))
  }
}
