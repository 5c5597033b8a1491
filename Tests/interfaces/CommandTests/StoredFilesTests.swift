import Foundation
import Testing

/// The files that users saved with earlier versions open whole. Each test works on a copy of
/// `Tests/Fixtures/stored`, whose README lists them.
@Suite struct StoredFilesTests {
  /// A saved JSON report, with its spec.
  struct Baseline: CustomTestStringConvertible {
    let spec: String
    let report: String

    var testDescription: String { report }
  }

  private static let released = Baseline(
    spec: "0.3.0/project/system.yaml", report: "0.3.0/project/baseline.json")
  static let baselines = [Baseline(spec: "library.yaml", report: "0.1.0/baseline.json"), released]

  private static let unsafeRetry = "retried-without-idempotency@operations.renew"

  private let folder: TemporaryFolder
  private let stored: URL

  init() throws {
    folder = try TemporaryFolder()
    stored = folder.url.appending(path: "stored")
    try FileManager.default.copyItem(
      at: Tool.root.appending(path: "Tests/Fixtures/stored"), to: stored)
  }

  // MARK: Specs

  @Test(arguments: [
    ("library.yaml", "2 operations, 2 services, 2 stores, 2 data items"),
    ("project/system.yaml", "5 operations, 4 services, 4 stores, 3 data items"),
    ("0.1.0/target.yaml", "6 operations, 3 services, 4 stores, 7 data items"),
    ("0.3.0/project/system.yaml", "2 operations, 2 services, 1 store, 3 data items"),
    ("0.3.0/requirements.yaml", "1 operation, 1 service, 1 data item"),
    ("0.3.0/target.yaml", "1 operation, 2 services, 1 store, 1 data item"),
  ])
  func `a spec or target has all of its entries, and no warning`(spec: String, entries: String)
    throws
  {
    let outcome = try run("validate", spec)
    #expect(outcome.code == 0 && outcome.errors == "")
    #expect(outcome.output == "\(spec): valid: \(entries)\n")
  }

  @Test func `a target keeps its outline`() throws {
    let outcome = try run("design", "0.3.0/target.yaml")
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.contains("outline: [intent-then-call]"))
  }

  @Test func `a target keeps the findings and the results that its outline gave it`() throws {
    let report = try json(["analyze", "0.3.0/target.yaml"])
    let saved = try JSONSerialization.jsonObject(with: Data(text("0.3.0/report.json").utf8))
    let then = Document(root: try #require(saved as? [String: Any]), code: 0)
    #expect(
      try report.entries("findings").map { $0["fingerprint"] as? String }
        == then.entries("proposal", "findings").map { $0["fingerprint"] as? String })
    #expect(
      try report.entries("requirements").contains { $0["result"] as? String == "yours-to-build" })
  }

  // MARK: Reports

  @Test(arguments: baselines)
  func `a baseline passes its known findings, and fails a new one`(saved: Baseline) throws {
    let gate = ["analyze", saved.spec, "--no-config", "--fail-on", "high"]
    #expect(try Tool.run(gate, in: stored).code == 1)

    let before = try json(gate + ["--baseline", saved.report])
    #expect(before.code == 0)
    #expect(try before.texts("baseline", "known") == openFindings(in: saved.report))
    #expect(try before.texts("baseline", "gone") == [])

    try addUnsafeRetry(to: saved.spec)
    let after = try json(gate + ["--baseline", saved.report])
    #expect(after.code == 1)
    #expect(try after.texts("baseline", "new").contains(Self.unsafeRetry))
  }

  @Test(arguments: [
    ("failover-loses-last-writes", "async-failover-loses-writes", "db"),
    ("health-check-outruns-failover", "shared-dependency-fails-every-check", "desk"),
    ("done-again-after-a-break", "done-again-until-marked", "remind"),
  ])
  func `a rule's former ID matches in a baseline and in an accepted risk`(
    rule: String, formerID: String, subject: String
  ) throws {
    let analyze = ["analyze", Self.released.spec]
    let findings = try openFindings(in: Self.released.report)
    try edit(Self.released.report, replacing: rule, with: formerID)
    let known = try json(analyze)
    #expect(known.code == 0)
    #expect(try known.texts("baseline", "known") == findings)

    try edit(
      Self.released.spec, replacing: "accepted_risks:\n",
      with: "accepted_risks:\n  - {rule: \(formerID), subject: \(subject), because: It is rare.}\n")
    #expect(
      try json(analyze).texts("baseline", "known") == findings.filter { !$0.hasPrefix(rule) })
  }

  @Test(arguments: baselines)
  func `diff compares a report with a spec`(saved: Baseline) throws {
    let diff = ["diff", saved.report, saved.spec]
    let same = try json(diff)
    #expect(same.code == 0)
    #expect(try same.entries("guarantees").isEmpty && same.entries("numbers").isEmpty)
    #expect(try same.texts("operations", "new") == [])
    #expect(try same.entries("findings", "gone").isEmpty)

    try addUnsafeRetry(to: saved.spec)
    let worse = try json(diff)
    #expect(try worse.texts("operations", "new") == ["renew"])
    #expect(
      try worse.entries("findings", "new").contains {
        $0["fingerprint"] as? String == Self.unsafeRetry
      })
  }

  /// The advice is not the design that version 0.3.0 proposed, so the two differ.
  @Test func `the report of a proposal is compared with today's advice, figure by figure`() throws {
    #expect(
      try json(["diff", "0.3.0/report.json", "0.3.0/target.yaml"]).root["changed"] as? Bool == false
    )
    let diff = try json(["diff", "0.3.0/report.json", "0.3.0/requirements.yaml"])
    let comparison = try #require(diff.root["comparison"] as? [String: Any])
    #expect(
      ["old", "new"].allSatisfy { (comparison[$0] as? [String: Any])?["proposal"] as? Bool == true }
    )
    let outcome = try run("analyze", "0.3.0/requirements.yaml", "--verify", "0.3.0/report.json")
    #expect(
      outcome.code == 1 && outcome.output.starts(with: /[1-9]\d* of 36\s/), "\(outcome.output)")
  }

  // MARK: Configuration

  // The baseline of commit 4963f449 lacks a high-severity finding, `atomicity-not-met`.
  @Test(arguments: [
    ("project", "event-beside-the-write", 17, Int32(1)),
    ("0.3.0/project", "check-then-act-unguarded", 5, Int32(0)),
  ])
  func `a configuration supplies the spec, the rules and the baseline`(
    project: String, critical: String, known: Int, code: Int32
  ) throws {
    let report = try json(["analyze"], in: project)
    #expect(report.code == code)
    #expect(try report.texts("baseline", "known").count == known)
    #expect(try report.texts("baseline", "gone") == [])
    func severities(_ rule: String) throws -> Set<String?> {
      let found = try report.entries("findings").filter { $0["rule"] as? String == rule }
      return Set(found.map { $0["severity"] as? String })
    }
    #expect(try severities(critical) == ["critical"])
    #expect(try severities("retries-without-backoff") == [])
  }

  @Test(arguments: ["0.1.0/scan", "0.3.0/scan"])
  func `a scan applies its mapping and baseline, and fails a new finding`(project: String) throws {
    let scan = ["scan", "deploy"]
    let before = try json(scan, in: project)
    #expect(before.code == 0)
    #expect(try before.texts("baseline", "new") == [])
    #expect(try before.texts("baseline", "known") == openFindings(in: "\(project)/baseline.json"))

    // A store's fingerprint names its file only while another file has a store of that name.
    try FileManager.default.removeItem(at: stored.appending(path: "\(project)/deploy/west"))
    #expect(
      try json(scan, in: project).texts("baseline", "known").contains("anonymous-volume@stores.db"))

    try edit("\(project)/deploy/ledger.yaml", replacing: "ledger", with: "orders")
    let renamed = try Tool.run(scan, in: stored.appending(path: project))
    #expect(renamed.code == 1 && renamed.output.contains("Set `spec.instances: 3`."))
    #expect(renamed.output.contains("1 critical") && !renamed.output.contains("no-restart-policy"))
  }

  // MARK: Decision records

  @Test(arguments: [
    ("library.yaml", "0.1.0/adr"), ("project/system.yaml", "project/adr"),
    ("0.3.0/requirements.yaml", "0.3.0/adr"),
  ])
  func `a review reuses each decision record, and keeps its status and notes`(
    spec: String, records: String
  ) throws {
    func names() throws -> [String] {
      try FileManager.default.contentsOfDirectory(atPath: stored.appending(path: records).path)
        .filter { $0.hasSuffix(".md") }
    }
    let note = "Ann agreed in March.\n"
    var before: [String: String] = [:]
    for name in try names() {
      before[name] = try text("\(records)/\(name)") + note
      try write(text("\(records)/\(name)") + note, to: "\(records)/\(name)")
    }
    try #require(!before.isEmpty)

    let outcome = try run("review", spec, "--adr-dir", records)
    #expect(outcome.code == 0, "\(outcome.errors)")
    for (name, old) in before {
      // A record that was not recognized would be written again under another number.
      #expect(try names().filter { $0.hasSuffix(name.drop(while: \.isNumber)) } == [name])
      let new = try text("\(records)/\(name)")
      let frontMatter = try #require(old.firstRange(of: "\n---\n")).upperBound
      #expect(new.hasPrefix(old[..<frontMatter]) && new.hasSuffix(note), "\(new)")
      if old.contains("status: \"accepted\"") { #expect(new == old) }
    }
  }

  // MARK: Benchmarks and simulations

  @Test(arguments: [
    ("0.1.0/bench.json", "vector-clock", 18), ("0.3.0/bench.json", "lamport-clock", 12),
  ])
  func `every saved timing is compared`(results: String, algorithm: String, timings: Int) throws {
    let outcome = try run(
      "bench", algorithm, "--rounds", "1", "--sample-time", "10us", "--baseline", results)
    #expect(outcome.code == 0, "\(outcome.errors)")
    #expect(outcome.output.contains(" of \(timings) timings"), "\(outcome.output)")
  }

  @Test func `the saved results of a proposal's comparisons are compared with today's`() throws {
    let outcome = try run(
      "bench", "--system", "0.3.0/requirements.yaml", "--rounds", "1", "--sample-time", "10us",
      "--baseline", "0.3.0/bench-system.json")
    #expect(
      outcome.output.contains(/\d of \d+ results differ/), "\(outcome.output)\(outcome.errors)")
  }

  @Test func `a fault schedule runs, and simulation results can be merged`() throws {
    let faulty = try run(
      "simulate", "library.yaml", "--operation", "borrow", "--schedule", "0.1.0/faults.yaml",
      "--seeds", "1..1")
    #expect(faulty.output.contains("from 2 s to 4 s"), "\(faulty.output)\(faulty.errors)")
    let merged = try run("simulate", "merge", "0.1.0/simulation.json")
    #expect(merged.output.contains("reminders as lease"), "\(merged.errors)")
  }
}

extension StoredFilesTests {
  /// The JSON that a command printed, and its exit code.
  private struct Document {
    let root: [String: Any]
    let code: Int32

    func texts(_ path: String...) throws -> Set<String> {
      Set(try #require(value(at: path) as? [String]))
    }

    func entries(_ path: String...) throws -> [[String: Any]] {
      try #require(value(at: path) as? [[String: Any]])
    }

    private func value(at path: [String]) -> Any? {
      path.reduce(root as Any?) { ($0 as? [String: Any])?[$1] }
    }
  }

  private func run(_ arguments: String...) throws -> Tool.Outcome {
    try Tool.run(arguments, in: stored)
  }

  private func json(_ arguments: [String], in project: String = ".") throws -> Document {
    let outcome = try Tool.run(
      arguments + ["--format", "json"], in: stored.appending(path: project))
    let root = try? JSONSerialization.jsonObject(with: Data(outcome.output.utf8))
    return Document(
      root: try #require(root as? [String: Any], "\(outcome.errors)"), code: outcome.code)
  }

  /// The fingerprints of the findings in a saved report that are not accepted risks.
  private func openFindings(in report: String) throws -> Set<String> {
    let root = try JSONSerialization.jsonObject(with: Data(text(report).utf8)) as? [String: Any]
    let open = try #require(root?["findings"] as? [[String: Any]]).filter {
      !($0["accepted"] is [String: Any])
    }
    try #require(!open.isEmpty)
    return Set(open.compactMap { $0["fingerprint"] as? String })
  }

  private func addUnsafeRetry(to spec: String) throws {
    try edit(
      spec, replacing: "operations:\n",
      with: "operations:\n  renew: {writes: [loan], idempotent: false, retries: {attempts: 3}}\n")
  }

  private func edit(_ path: String, replacing old: String, with new: String) throws {
    let content = try text(path)
    try #require(content.contains(old))
    try write(content.replacing(old, with: new), to: path)
  }

  private func text(_ path: String) throws -> String {
    try String(contentsOf: stored.appending(path: path), encoding: .utf8)
  }

  private func write(_ text: String, to path: String) throws {
    try Data(text.utf8).write(to: stored.appending(path: path))
  }
}
