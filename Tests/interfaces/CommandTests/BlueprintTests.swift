import Foundation
import Testing

/// Specs that use blueprints, in every command that needs no PostgreSQL.
@Suite struct BlueprintTests {
  private static let folder = Tool.root.appending(path: "knowledge/blueprints")
  private static let names =
    ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [])
    .filter { $0 != "parts" }.sorted()
  private static let examples = names.flatMap { name in
    ((try? FileManager.default.contentsOfDirectory(
      atPath: folder.appending(path: "\(name)/examples").path)) ?? [])
      .sorted().map { "knowledge/blueprints/\(name)/examples/\($0)" }
  }

  private static let head = """
    dsdesign: 1
    system: {name: Shop, stage: greenfield}
    requirements: {survive: zone, data_loss: none}
    topology: {regions: {eu: {zones: [a, b, c], provider: "aws:eu-west-1"}}}

    """
  private static let jobs =
    head + """
      services: {erp: {external: true, idempotency_keys: true, idempotency_window: 24h, latency: {p99: 40s}, rate_limit: 10/s}}
      uses:
        jobs: {blueprint: handover, by: erp, rate: 5/s, deadline: 5m, keep_for: 30d}

      """

  private func proposal(_ spec: String) throws -> String {
    let outcome = try Tool.run("analyze", "-", input: spec)
    try #require(outcome.code == 0, "\(outcome.errors)")
    return outcome.output
  }

  private func fixture(_ name: String) throws -> String {
    try proposal(
      String(
        contentsOf: Tool.root.appending(path: "Tests/Fixtures/blueprints/\(name).yaml"),
        encoding: .utf8))
  }

  private func target(_ spec: String) throws -> String {
    try Tool.run("design", "-", input: spec).output
  }

  @Test func `every blueprint has examples, and the manual lists it`() throws {
    let manual = try String(
      contentsOf: Tool.root.appending(path: "docs/reference/blueprints.md"), encoding: .utf8)
    let list = try Tool.run("init").output
    #expect(Self.names.count >= 14)
    for name in Self.names {
      #expect(Self.examples.contains { $0.contains("/\(name)/") })
      #expect(manual.contains("| `\(name)` |") && list.contains("  \(name) "))
      #expect(try Tool.run("explain", "blueprint:\(name)").output.contains("Questions"))
    }
  }

  private static let receipts = """
    dsdesign: 1
    system: {name: Shop, stage: greenfield}
    services:
      cards: {external: true, idempotency_keys: true, status_lookup: true, rate_limit: 100/s}
      mail: {external: true, idempotency_keys: false, latency: {p99: 1s}, rate_limit: 14/s}
    uses:
      orders: {blueprint: payment, rate: 30/s, per_day: 40000, paid_through: cards, payment: hosted-page}
      receipts: {blueprint: messages, by: mail, tolerates: duplicate, after: orders.paid, deadline: 5m}
    """

  @Test func `a need that a proposal misses is still missed once its stores exist`() throws {
    let target = try Tool.run("design", "-", input: Self.receipts).output
    let report = try Tool.run("analyze", "-", "--evidence", "none", input: target).output
    #expect(report.contains("**It does not meet** `deadline` for `receipts`"))
    #expect(!report.contains("No changes are needed"))
    let review = try Tool.run("review", "-", "--evidence", "none", input: target).output
    #expect(review.contains("**It does not meet** `deadline`") && !review.contains("may not meet"))
    #expect(review.contains("**Approve only if a named owner accepts what is at risk.**"))
  }

  @Test func `a comparison shows the needs that a blueprint misses`() throws {
    let spec = Self.jobs.replacing("rate: 5/s", with: "rate: 50/s")
    let summary = try Tool.run("design", "-", "--without", "rds", input: spec).errors
    #expect(summary.contains("| `deadline: 5m` for `jobs` | **not met** | **not met** |"))
  }

  @Test func `refunds leave the provider's quota to the payments`() throws {
    let report = try Tool.run("analyze", "-", "--evidence", "none", input: Self.receipts).output
    #expect(report.contains("start at most 60/s of the 100/s"))
  }

  @Test func `a syntax error is reported before the kind of file`() throws {
    let outcome = try Tool.run("test", "-", "--print", input: "dsdesign: 1\nuses: {a: {\n")
    #expect(outcome.code == 2 && outcome.errors.contains("is never closed"))
  }

  @Test func `a joint protocol is printed by its name`() throws {
    let joint = try Tool.run(
      "test", "-", "--use", "orders+receipts", "--print", input: Self.receipts)
    #expect(joint.output.contains("CREATE TABLE refunds") && joint.output.contains("-from-events"))
    #expect(try Tool.run("test", "-", "--use", "x+receipts", input: Self.receipts).code == 2)
  }

  @Test(arguments: examples)
  func `the design of an example has no finding and misses no need`(path: String) throws {
    let design = try Tool.run("design", path)
    try #require(design.code == 0, "\(design.errors)")
    #expect(
      !design.errors.contains("misses") && !design.errors.contains("open problem"),
      "\(design.errors)")
    #expect(!design.output.contains("\ncoordination:"), "the design overrides a blueprint's lease")
    let report = try Tool.run("analyze", "-", "--format", "json", input: design.output).output
    let root = try #require(JSONSerialization.jsonObject(with: Data(report.utf8)) as? [String: Any])
    let findings = try #require(root["findings"] as? [[String: Any]])
    #expect(
      findings.filter { $0["severity"] as? String != "note" }.compactMap { $0["rule"] as? String }
        == [])
  }

  @Test(arguments: names)
  func `the spec that init writes gets a design that lists its assumptions`(name: String) throws {
    let report = try proposal(Tool.run("init", name, "--no-input").output)
    #expect(report.contains("the \(name) blueprint") && report.contains("**It promises:**"))
    #expect(report.contains("Confirm the example values") && !report.contains("\\_"))
  }

  @Test func `init asks on a terminal, and an answer is no assumption`() throws {
    let folder = try TemporaryFolder()
    let terminal = try PseudoTerminal(["init", "leader", "-o", "system.yaml"], in: folder.url)
    try terminal.expect("system.name")
    terminal.send("Poller\n")
    try terminal.expect("team.engineers")
    terminal.send("many\n")
    try terminal.expect("That is not valid")
    terminal.send("7\n")
    try terminal.expect("team.operators")
    terminal.send("\u{4}")
    #expect(try terminal.end() == 0)
    let spec = try String(contentsOf: folder.url.appending(path: "system.yaml"), encoding: .utf8)
    #expect(spec.contains("name: Poller") && spec.contains("engineers: 7"))
    #expect(!spec.contains("team.engineers") && spec.contains("team.operators: 0"))
  }

  @Test func `the text and the SQL take their figures from the spec`() throws {
    let report = try proposal(Self.jobs)
    #expect(
      report.contains("with a timeout of 1 min")
        && report.contains("at most 9/s of the 10/s allowed"))
    #expect(report.contains("at READ COMMITTED"))
    let sql = try Tool.run("design", "-", "--format", "sql", input: Self.jobs).output
    let lease = try #require(
      report.firstMatch(of: /next_at = clock_timestamp\(\) \+ interval '[^']+'/)
    ).output
    #expect(sql.contains(lease) && !sql.contains("your_records"))
    let printed = try Tool.run("test", "-", "--print", input: Self.jobs).output
    #expect(printed.contains(lease) && printed.contains("your_records"))
  }

  @Test func `every blueprint says when not to build it`() throws {
    for name in try FileManager.default.contentsOfDirectory(atPath: Self.folder.path)
    where name != "parts" {
      #expect(
        try Tool.run("explain", "blueprint:\(name)").output.contains("When not to build it"),
        "\(name)")
    }
    #expect(try proposal(Self.jobs).contains("**Before you build it:** Prefer a job library"))
  }

  @Test(
    arguments: [
      ("", "", nil),
      (
        "rename: {writes: [accounts], rate: 1/s}", "",
        "`opening` works on a row of `accounts` while `rename` can"
      ),
      (
        "close: {writes: [accounts], rate: 1/s}",
        "closing: {blueprint: handover, by: erp, after: [close]}",
        "`opening` and `closing` can work on the same row of `accounts` at once."
      ),
    ] as [(String, String, String?)])
  func `a subject that others can change is named as not tested`(
    operation: String, use: String, sentence: String?
  ) throws {
    let report = try proposal(
      """
      dsdesign: 1
      system: {name: Accounts, stage: greenfield}
      services: {erp: {external: true, idempotency_keys: true, latency: {p99: 1s}}}
      data: {accounts: {class: identity}}
      operations:
        open: {writes: {accounts: {update: insert}}, rate: 1/s}
        \(operation)
      uses:
        opening: {blueprint: handover, by: erp, after: [open]}
        \(use)
      """)
    #expect(report.contains("**Not tested:** \(sentence ?? "")") == (sentence != nil), "\(report)")
  }

  @Test func `a deadline is missed if the peak exceeds the quota`() throws {
    #expect(try !proposal(Self.jobs).contains("| not met |"))
    let overloaded = Self.jobs.replacing("rate: 5/s", with: "rate: 60/s, per_day: 1000")
    #expect(try proposal(overloaded).contains("| `deadline` of `jobs` | not met |"))
    let json = try Tool.run("analyze", "-", "--format", "json", input: overloaded).output
    #expect(
      json.contains(#""status":"not-ready""#) && json.contains(#""path":"uses.jobs.deadline""#))
    #expect(try Tool.run("design", "-", input: overloaded).errors.contains("`deadline` for `jobs`"))
  }

  @Test func `another relational store gets the text, and any other an outline`() throws {
    let ported = try proposal(Self.jobs + "constraints: {required: [mysql]}")
    #expect(ported.contains("**It promises:**") && ported.contains("The SQL is untested on"))
    let outlined = try fixture("reminders-on-dynamodb")
    #expect(
      outlined.contains("needs a relational database with row locks")
        && !outlined.contains("It promises"))
  }

  @Test(arguments: [("rds-postgresql", "PostgreSQL"), ("rds-mysql", "MySQL")])
  func `a store that names only a product and its engine is completed`(
    product: String, engine: String
  ) throws {
    let spec =
      Self.jobs.replacing("by: erp", with: "by: erp, store: db")
      + "stores: {db: {product: \(product)}}"
    let design = try Tool.run("design", "-", input: spec)
    #expect(design.errors.contains("Use Amazon RDS for \(engine) for `db`."), "\(design.errors)")
    #expect(design.output.contains("replicas: [eu/a, eu/b]"))
  }

  @Test func `a stated deadline that no blueprint answers is not verified`() throws {
    let saga = try String(
      contentsOf: Self.folder.appending(path: "saga/examples/onboarding.yaml"), encoding: .utf8)
    let report = try proposal(saga + "operations: {tenants.run: {requirements: {deadline: 45m}}}")
    #expect(report.contains("| `deadline` | not verified |"))
  }

  @Test func `all data of a use stays in the tenant's home`() throws {
    let design = try Tool.run("design", "Tests/Fixtures/blueprints/resident-tenants.yaml").output
    let findings = try Tool.run("analyze", "-", "--format", "concise", input: design).output
    #expect(!findings.contains("copy-outside-residency"), "\(findings)")
  }

  @Test
  func `operations and events can start a use together, and an operation can consume its events`()
    throws
  {
    let spec =
      Self.jobs + """
          credit: {blueprint: ledger, rate: 10/s, after: [sign-up, jobs.done]}
        data: {users: {class: identity}}
        operations:
          sign-up: {writes: {users: {update: insert}}, rate: 1/s}
          audit: {consumes: [jobs.failed], tolerates: [duplicate]}
        """
    let report = try proposal(spec)
    #expect(report.contains("`jobs` writes `jobs.done` to the outbox"))
    #expect(report.contains("inside the transaction of `sign-up`"))
    #expect(try target(spec).contains(/consumes: \{jobs\.failed: \{from:/))
  }

  @Test func `an operation that starts a use runs its procedure before it commits`() throws {
    let spec =
      Self.jobs + """
          credit: {blueprint: ledger, rate: 10/s, after: [sign-up]}
        data: {users: {class: identity}}
        operations:
          sign-up: {writes: {users: {update: insert}}, rate: 1/s}
          count-jobs: {reads: [jobs], rate: 1/s}
        """
    let script = try Tool.run("design", "-", "--format", "sql", input: spec).output
    #expect(script.contains("-- Run the procedure credit.credit here.\nCOMMIT;"))
    #expect(script.contains("-- Missing: The query on the tables of jobs."))
  }

  @Test(arguments: [("loss", true), ("duplicate", false)])
  func `the failure table lists the messages that are not sent again`(
    tolerates: String, isLost: Bool
  ) throws {
    let report = try proposal(
      Self.head + """
        services: {sms: {external: true, idempotency_keys: false}}
        uses: {texts: {blueprint: messages, by: sms, rate: 5/s, tolerates: \(tolerates)}}
        """)
    #expect(report.contains("each claimed message that was not yet sent") == isLost)
    #expect(report.contains("or whose call times out without effect") == isLost)
  }

  @Test(arguments: [
    ("  other: {blueprint: bookng}", "did you mean 'booking'?"),
    ("  other: {blueprint: handover, rate: 1/s}", "needs `duration`"),
    ("  other: {blueprint: handover, by: erp, rate: 1/s, deadlin: 1m}", "did you mean `deadline`?"),
    ("  other: {blueprint: handover, by: nobody, rate: 1/s}", "no service is named 'nobody'"),
    (
      "  other: {blueprint: handover, by: erp, after: jobs.finished}",
      "it publishes jobs.done, jobs.failed"
    ),
    ("  other: {blueprint: handover, by: erp, after: other.done}", "start each other without end"),
    ("  a'b: {blueprint: handover, by: erp, rate: 1/s}", "also goes into SQL"),
    ("operations: {bypass: {writes: [jobs]}}", "only the operations of 'jobs' may write"),
    ("operations: {jobs.work: {guard: none}}", "`guard` cannot be set here"),
    ("operations: {jobs.run: {}}", "it has jobs.queue, jobs.work"),
  ])
  func `a wrong use gets one error that names the cause`(addition: String, message: String) throws {
    let outcome = try Tool.run("validate", "-", input: Self.jobs + addition)
    #expect(
      outcome.code == 2 && outcome.errors.contains(message) && outcome.errors.contains("\n1 error"),
      "\(outcome.errors)")
  }

  @Test func `a noun stays text in the report and in the protocol`() throws {
    let spec = Self.jobs.replacing("by: erp", with: #"by: erp, noun: "x'); <b>{{y}}""#)
    #expect(try proposal(spec).contains(#"x'); \<b\>{{y}}"#))
    let printed = try Tool.run("test", "-", "--print", input: spec)
    #expect(printed.code == 0 && !printed.output.contains("x');"))
  }

  @Test func `the other commands show a blueprint's operations`() throws {
    let folder = try TemporaryFolder()
    let before = try folder.file("before.yaml", Self.jobs)
    let after = try folder.file(
      "after.yaml",
      Self.jobs.replacing("rate: 5/s", with: "rate: 8/s")
        + "  more: {blueprint: handover, duration: 5s, rate: 1/s}")
    #expect(try Tool.run("review", before).output.contains("No job takes effect twice."))
    #expect(try Tool.run("diff", before, after).output.contains("more.queue"))
    #expect(try Tool.run("verify", before).output.contains("`dsdesign test`"))
    #expect(try Tool.run("analyze", before, "--format", "json").output.contains(#""fit":"tested""#))
  }

  @Test func `a team's blueprint needs only a folder, and a missing figure is an error`() throws {
    let folder = try TemporaryFolder()
    let own = folder.url.appending(path: "blueprints/outbound")
    try FileManager.default.createDirectory(
      at: own.deletingLastPathComponent(), withIntermediateDirectories: true)
    try FileManager.default.copyItem(at: Self.folder.appending(path: "handover"), to: own)
    let spec = Self.jobs.replacing("handover", with: "outbound")
    _ = try folder.file("blueprints/outbound/text.md.mustache", "# context\nIt runs at {{peak}}.\n")
    let report = try Tool.run("analyze", "-", "--knowledge", folder.url.path, input: spec).output
    #expect(report.contains("It runs at 5/s.") && report.contains("This report has not run it."))
    _ = try folder.file("blueprints/outbound/text.md.mustache", "# context\nIt runs at {{peek}}.\n")
    #expect(
      try Tool.run("analyze", "-", "--knowledge", folder.url.path, input: spec).output.contains(
        "no figure 'peek'"))
  }

  /// The SQL of some starters, with a copy of a built-in folder in which one text is replaced.
  private func sql(of starters: [String], editing path: String, _ old: String, to new: String)
    throws -> Tool.Outcome
  {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    let (source, copy) = (
      Self.folder.appending(path: path), folder.url.appending(path: "blueprints/\(path)")
    )
    let copies = copy.deletingLastPathComponent()
    try FileManager.default.createDirectory(
      at: copies.deletingLastPathComponent(), withIntermediateDirectories: true)
    try FileManager.default.copyItem(at: source.deletingLastPathComponent(), to: copies)
    try Data(String(contentsOf: source, encoding: .utf8).replacing(old, with: new).utf8)
      .write(to: copy)
    return try Tool.run(
      "design", "-", "--format", "sql", "--knowledge", folder.url.path,
      input: Tool.run(["init"] + starters).output)
  }

  @Test func `a team's part replaces the built-in one in every blueprint`() throws {
    let outcome = try sql(
      of: ["payment", "messages"], editing: "parts/worker/protocol.yaml.mustache", "schema: |\n",
      to: "schema: |\n  -- Our worker.\n")
    #expect(outcome.code == 0 && outcome.output.ranges(of: "-- Our worker.").count == 2)
  }

  @Test func `a team's blueprint gets the same parts as a built-in one`() throws {
    let own = try sql(
      of: ["payment"], editing: "payment/blueprint.yaml", "purpose: ", to: "# Ours.\npurpose: ")
    let builtIn = try Tool.run(
      "design", "-", "--format", "sql", input: Tool.run("init", "payment").output)
    #expect(own.code == 0 && own.output == builtIn.output)
  }

  @Test func `a blueprint with an unknown key gets an error and no SQL`() throws {
    let outcome = try sql(
      of: ["payment"], editing: "payment/blueprint.yaml", "purpose: ",
      to: "parts_version: 3\npurpose: ")
    #expect(outcome.code == 2 && outcome.output == "")
    #expect(outcome.errors.contains("parts_version"), "\(outcome.errors)")
  }

  @Test func `the golden proposal for a booking`() throws {
    let report = try Tool.run("analyze", "knowledge/blueprints/booking/examples/clinic.yaml").output
    try expectGolden(report, "blueprints/clinic.md")
  }
}
