import Diagnostics
import Foundation
import JSONDocument
import TestScale
import Testing

/// The commands on a spec without stores, which gets advice.
@Suite struct ProposalTests {
  private static let header = "dsdesign: 1\nsystem: {name: Shop}\n"
  private static let plain =
    header + "data: {orders: {class: order}}\noperations:\n  buy: {writes: [orders], rate: 5/s}\n"
  /// It does not say whether `partner` accepts idempotency keys.
  private static let forked =
    plain.replacing("rate:", with: "calls: [partner], rate:")
    + "services: {partner: {external: true}}\n"
  private static let conflicting =
    plain.replacing(
      "rate: 5/s",
      with: "from: [us, eu], requirements: {consistency: linearizable, on_partition: continue}")
    + "topology: {regions: {us: [a, b, c], eu: [a, b, c]}}\n"
  private static let declaring =
    plain.replacing("rate: 5/s", with: "publishes: {Bought: {via: dual-write}}")
    + "  ship: {consumes: [Bought], idempotent: true}\n"
  private static let built =
    plain.replacing("class: order", with: "class: order, store: db")
    + "stores: {db: {product: postgresql}}\n"

  private static let table = """
    - table: audit
      title: Audit trail
      subject: operation
      options:
        - id: none
          title: No trail
          unless: [{if: size(operation.writes) > 0, fact: it writes}]
        - id: trail
          title: A trail
          answer: An audit record for each request
          step: Record who ran {subject}.

    """

  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  /// Saves a spec as `system.yaml`, and runs a command on it.
  @discardableResult private func run(_ command: String, _ spec: String, _ options: String...)
    throws
    -> Tool.Outcome
  {
    try write(spec, to: "system.yaml")
    return try Tool.run([command, "system.yaml"] + options, in: folder.url)
  }

  private func write(_ text: String, to path: String) throws {
    try FileManager.default.createDirectory(
      at: folder.url.appending(path: path).deletingLastPathComponent(),
      withIntermediateDirectories: true)
    _ = try folder.file(path, text)
  }

  private func read(_ path: String) throws -> String {
    try String(contentsOf: folder.url.appending(path: path), encoding: .utf8)
  }

  private func json(_ outcome: Tool.Outcome) throws -> JSONValue {
    try #require(JSONReader.read(SourceFile(name: "", text: outcome.output)).0, "\(outcome.errors)")
  }

  private func status(of spec: String) throws -> String? {
    try json(run("analyze", spec, "--format", "json"))["verdict"]?["status"]?.text
  }

  private func records() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: folder.url.appending(path: "adr").path)
      .filter { $0.hasSuffix(".md") }.sorted()
  }

  // MARK: Findings

  @Test(arguments: [
    (plain, "recommended", Int32(0)), (forked, "incomplete", 0), (conflicting, "not-ready", 1),
    (declaring, "not-ready", 1),
  ])
  func `only conflicts and the faults of declared mechanisms fail a run`(
    spec: String, status: String, code: Int32
  ) throws {
    #expect(try self.status(of: spec) == status)
    #expect(try run("analyze", spec, "--fail-on", "low").code == code)
    #expect(try run("analyze", spec, "--fail-on", "high", "--format", "sarif").code == code)
    #expect(try run("design", spec).code == code)
  }

  @Test(arguments: [(conflicting, "latest-while-cut-off"), (declaring, "event-beside-the-write")])
  func `such a finding can be accepted, ignored or kept in a baseline`(spec: String, rule: String)
    throws
  {
    let saved = try run("analyze", spec, "--format", "json")
    let findings = try json(saved)["findings"]?.items ?? []
    #expect(findings.map { $0["fingerprint"]?.text } == ["\(rule)@operations.buy"])
    #expect(findings.map { $0["severity"]?.text } == ["high"])

    let accepted = spec + "accepted_risks: [{rule: \(rule), subject: buy, owner: Ada}]\n"
    let commented = "# dsdesign: ignore-file \(rule)\n" + spec
    for (text, count) in [(accepted, "accepted"), (commented, "suppressed")] {
      let outcome = try run("analyze", text, "--fail-on", "high", "--format", "json")
      #expect(outcome.code == 0 && !outcome.errors.contains("warning"), "\(outcome.errors)")
      #expect(try json(outcome)["counts"]?[count] == 1)
      #expect(try json(outcome)["verdict"]?["status"] == "recommended")
    }
    #expect(try run("analyze", spec, "--fail-on", "high", "--ignore", rule).code == 0)

    try write(saved.output, to: "known.json")
    #expect(try run("analyze", spec, "--fail-on", "high", "--baseline", "known.json").code == 0)
    try write(run("analyze", Self.plain, "--format", "json").output, to: "known.json")
    #expect(try run("analyze", spec, "--fail-on", "high", "--baseline", "known.json").code == 1)
  }

  // MARK: Products

  @Test func `a product that cannot work as advised is named, and fails the design`() throws {
    let spec = Self.plain + "requirements: {survive: zone}\nconstraints: {required: [sqlite]}\n"
    #expect(try status(of: spec) == "not-ready")
    #expect(try run("analyze", spec).output.contains("SQLite"))
    let design = try run("design", spec)
    #expect(design.code == 1 && design.output.contains("product: sqlite"))
  }

  @Test func `a required product that no store can use is named`() throws {
    let spec = Self.plain + "constraints: {required: [kafka]}\n"
    #expect(try run("analyze", spec).output.contains("`kafka`"))
    #expect(try run("design", spec).errors.contains("`kafka`"))
    #expect(try run("design", Self.plain, "--with", "kafka").code == 1)
  }

  @Test func `a product can be asked for or ruled out, and its SQL printed`() throws {
    let with = try run("design", Self.plain, "--with", "mysql")
    #expect(with.code == 0 && with.output.contains("product: mysql"))
    #expect(with.errors.contains("| criterion |") && !with.errors.contains("$"))
    let without = try run("design", Self.plain, "--without", "postgresql")
    #expect(without.code == 0 && !without.output.contains(/product: (postgresql|patroni)/))
    for (options, table) in [("postgresql", #""orders""#), ("mysql", "`orders`")] {
      let sql = try run("design", Self.plain, "--format", "sql", "--with", options)
      #expect(sql.code == 0 && sql.output.contains("CREATE TABLE \(table)"))
    }
  }

  @Test func `diff compares the advised designs, and prices only declared products`() throws {
    func diff(_ old: String, _ new: String) throws -> JSONValue {
      try write(new, to: "new.yaml")
      return try json(run("diff", old, "new.yaml", "--format", "json"))
    }
    #expect(try diff(Self.plain, Self.plain)["changed"] == false)
    #expect(try diff(Self.plain, Self.conflicting)["changed"] == true)
    let comparison = try diff(Self.plain, Self.built)["comparison"]
    #expect(comparison?["old"]?["cost"] == .null)
    #expect(comparison?["new"]?["cost"]?["usd_per_month"] != nil)
  }

  // MARK: Review and checklist

  @Test(arguments: [(plain, true), (forked, false), (conflicting, false)])
  func `a review recommends settled advice, and approves none`(spec: String, isRecommended: Bool)
    throws
  {
    let review = try run("review", spec).output
    let decision = try #require(review.firstMatch(of: /## Decision\n\n\*\*([^*]+)/)).1
    #expect(decision.hasPrefix("Adopt") == isRecommended && !decision.hasPrefix("Approve"))
    let failures = review.components(separatedBy: "\n\n").first { $0.hasPrefix("| Failure |") }
    #expect(failures?.split(separator: "\n").count == 2 + 8)
  }

  @Test func `records follow the advice, and those of other topics are left alone`() throws {
    let old = "0001-store-sql-one-region.md"
    let text = try String(
      contentsOf: Tool.root.appending(path: "Tests/Fixtures/stored/0.3.0/adr/\(old)"),
      encoding: .utf8
    ).replacing("Donations", with: "Shop")
    try write(text, to: "adr/\(old)")
    try run("review", Self.plain, "--adr-dir", "adr")
    let first = try records()
    let standby = try #require(first.first { $0.hasSuffix("-advice-replication-standby.md") })
    #expect(first.dropFirst().allSatisfy { $0.contains("-advice-") })
    try run("review", Self.plain, "--adr-dir", "adr")
    #expect(try records() == first)

    try run(
      "review", Self.plain + "requirements: {survive: zone, recovery_time: 5s}\n", "--adr-dir",
      "adr")
    let new = try #require(
      try records().first { !first.contains($0) && $0.contains("-advice-replication-") })
    #expect(try read("adr/\(standby)").contains("status: \"superseded by \(new)\""))
    #expect(try read("adr/\(old)") == text)
  }

  @Test(arguments: [("y", "false"), ("n", "true")])
  func `either answer to an open choice writes its key`(answer: String, value: String) throws {
    let path = try folder.file("system.yaml", Self.forked)
    #expect(
      try ChecklistListing(path).required.map { $0.hasPrefix("choice:") }.prefix(2) == [
        true, false,
      ])
    let walk = try PseudoTerminal(["checklist", path])
    try walk.expect("> ")
    walk.send(answer)
    try walk.expect("(y/n): ")
    walk.send("y\n")
    try walk.expect("Written.")
    try walk.expect("> ")
    walk.send("q")
    #expect(try walk.end() == 0)
    #expect(!walk.output.contains("Not applicable:") && !walk.output.contains("owner (Enter"))
    let spec = try read("system.yaml")
    #expect(
      spec
        == Self.forked.replacing(
          "external: true", with: "external: true, idempotency_keys: \(value)"))
    #expect(try !ChecklistListing(path).required.contains("choice:outcome@buy/partner"))
  }

  @Test func `an answer about a failure becomes stale when the advice for it changes`() throws {
    let path = try folder.file("system.yaml", Self.plain)
    let ids = try ChecklistListing(path).required
    #expect(ids.count == 8)
    _ = try Tool.run("checklist", path, input: ids.map { "\($0): yes" }.joined(separator: "\n"))
    #expect(try ChecklistListing.failing("unanswered", path) == [])
    try write(Self.plain + "requirements: {byzantine: true}\n", to: "system.yaml")
    #expect(try ChecklistListing.failing("stale", path).contains("advice:leader-fails@system"))
  }

  // MARK: Tables

  @Test(arguments: [plain, built])
  func `a user's own table is in the report, and gets a record if it is part of the advice`(
    spec: String
  )
    throws
  {
    try write(Self.table, to: "own/adviser/audit.yaml")
    let answer = "An audit record for each request"
    #expect(try !run("analyze", spec).output.contains(answer))
    #expect(try run("analyze", spec, "--knowledge", "own").output.contains(answer))
    let reading = spec.replacing("writes:", with: "reads:")
    #expect(try !run("analyze", reading, "--knowledge", "own").output.contains(answer))
    try run("review", spec, "--knowledge", "own", "--adr-dir", "adr")
    #expect(try records().count { $0.hasSuffix("-audit-trail.md") } == (spec == Self.plain ? 1 : 0))
  }

  @Test(
    arguments: [
      ("adviser", "operation.writes", "operation.wirtes", "audit.yaml:7:"),
      ("adviser", "table: audit", "table: replication", "audit.yaml:1:"),
      ("adviser", "title: A trail", "only_if: size(operation.reads) > 0", "audit.yaml:1:"),
      ("decisions", "table: audit", "topic: audit", "adviser/"),
    ], [plain, built])
  func `a wrong table, or a weighted topic, is an error`(
    mistake: (folder: String, old: String, new: String, told: String), spec: String
  ) throws {
    try write(
      Self.table.replacing(mistake.old, with: mistake.new), to: "own/\(mistake.folder)/audit.yaml")
    for outcome in try [
      run("analyze", spec, "--knowledge", "own"),
      Tool.run(["rules", "test", "own"], in: folder.url),
    ] {
      #expect(outcome.code == 2 && outcome.errors.contains(mistake.told), "\(outcome.errors)")
    }
  }

  @Test func `explain shows every table that it lists, and the user's own`() throws {
    let listed = try Tool.run("explain").output.matches(of: /advice-[a-z-]+/).map { String($0.0) }
    #expect(listed.contains("advice-replication"))
    for id in listed.sampled(every: 6) { #expect(try Tool.run("explain", id).code == 0, "\(id)") }
    let page = try Tool.run("explain", "advice-replication").output
    #expect(page.contains("(`standby`)") && !page.contains("{subject}"))
    try write(Self.table, to: "own/adviser/audit.yaml")
    let own = try Tool.run(["explain", "audit", "--knowledge", "own"], in: folder.url).output
    #expect(own.matches(of: /\n## .*\(`(.*)`\)/).map(\.1) == ["none", "trail"])
  }
}
