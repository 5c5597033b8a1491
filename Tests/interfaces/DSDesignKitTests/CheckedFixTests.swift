@testable import Analysis
@testable import DSDesignKit
import Design
import Foundation
import JSONDocument
import ReportBuilder
import TestScale
import Testing

/// A report shows a fix only after an analysis of the edited spec, and `fix` applies the same fix.
struct CheckedFixTests {
  private static let rule = "retries-without-pause-or-end"
  private static let spec = """
    dsdesign: 1
    system: Shop
    topology: {regions: {eu: [a, b, c]}}
    services: {geo: {external: true, read_only: true}}
    stores: {db: {product: postgresql, replicas: [eu/a, eu/b]}}
    data: {page: {store: db, class: content}, cash: {store: db, class: money}}
    changes: {flags: {of: configuration, affects: [db], scope: global, validated: false}}
    operations:
      view: {reads: page, reads_from: leader}
      pay: {reads: cash, writes: cash, guard: row-lock}
      find:
        calls: geo
        retries:
          attempts: unbounded
          backoff: none

    """

  private func json(_ result: AnalysisResult) -> JSONValue? {
    guard case .array(let findings)? = result.json["findings"] else { return nil }
    return findings.first { $0["rule"] == .string(Self.rule) }
  }

  @Test(arguments: [
    spec,
    """
    {dsdesign: 1, system: Shop, services: {geo: {read_only: true}},
     operations: {"v1.find; all": {calls: geo, retry: {attempts: unbounded, backoff: none}}}}
    """,
    """
    {"dsdesign": 1, "system": "Shop", "services": {"geo": {"read_only": true}},
     "operations": {"find": {"calls": "geo", "retries": {"attempts": "unbounded", "backoff": "none"}}}}
    """,
  ])
  func `a catalog patch is applied if its finding is named`(text: String) throws {
    let file = SourceFile(name: "spec", text: text)
    let result = try Session().fix([file], .named([Self.rule]))
    #expect(json(result.after) == nil)
    #expect(
      json(result.before)?["fix"]?["patch"]
        == .string(LineDiff(from: file, to: result.files[0]).unified))
    #expect((JSONReader.read(result.files[0]).0 == nil) == (JSONReader.read(file).0 == nil))
    let finding = try #require(result.before.findings.first { $0.rule.id == Self.rule })
    #expect(result.before.fix(for: finding)?.applied(to: file).bytes == result.files[0].bytes)
    #expect(try Session().fix([file], .all).after.findings.contains { $0.rule.id == Self.rule })
  }

  @Test(
    arguments: [
      (".validated: true", nil), (".scope: region", .remains), (".validated: maybe", .notEditable),
      (
        ".validated: true; operations.view.reads_from: follower",
        .weakens("view", guarantee: "linearizable consistency")
      ),
      (
        ".validated: true; operations.pay.guard: none",
        .adds(
          FindingLabel(
            name: "check-then-act-unguarded@pay", severity: .high, problem: "Lost update",
            subject: "pay"))
      ),
    ] as [(String, CheckedFix.Failure?)])
  func `a fix is shown only if it passes the check`(edits: String, failure: CheckedFix.Failure?)
    throws
  {
    let rule = "configuration-takes-effect-unchecked"
    let catalog = SourceFile(name: "fixes.yaml", text: "edits: {change: {\(rule): '\(edits)'}}")
    var options = AnalysisOptions()
    options.rules.severities[rule] = .medium
    let result = try Session(knowledge: [KnowledgeSource(path: "fixes.yaml", file: catalog)])
      .analyze([SourceFile(name: "spec", text: Self.spec)], options: options)
    let report = Report(result.analysis)
    let finding = try #require(result.findings.first { $0.rule.id == rule })
    #expect(try #require(report.checkedFix(for: finding)).failure == failure)
    #expect(FindingPresenter(report).present(finding).changes[0].edits.isEmpty == (failure != nil))
    #expect(json(result)?["fix"] != nil, "another fix in the same batch is unaffected")
  }

  @Test func `a fix beyond the work limit is named, and can still be applied`() throws {
    let comment = "#" + String(repeating: "-", count: 999) + "\n"
    let file = SourceFile(name: "spec", text: Self.spec + String(repeating: comment, count: 800))
    let result = try Session().fix([file], .named([Self.rule]))
    #expect(result.unfixed.isEmpty && json(result.before)?["fix_not_checked"] == true)
    let steps = FindingPresenter(Report(result.before.analysis)).all()
    #expect(steps.allSatisfy { $0.patch == nil })
    #expect(steps.contains { $0.step.markdown().contains("dsdesign fix --diff \(Self.rule)") })
    #expect(try result.before.report().contains("The work limit left some fixes of step"))
  }

  @Test(arguments: BuiltIn.starters.map(\.name))
  func `the concise report is the same without advice`(name: String) throws {
    let text = try #require(BuiltIn.starters.first { $0.name == name }).text
    let reports = try [true, false].map { withAdvice in
      var options = AnalysisOptions()
      options.withAdvice = withAdvice
      let result = try Session().analyze([SourceFile(name: "spec", text: text)], options: options)
      return try result.report(.concise)
    }
    #expect(reports[0] == reports[1])
  }

  @Test func `a plan beyond the work limit analyzes no suggested value`() throws {
    func hasSuggestedValue(_ text: String) throws -> Bool {
      try Session().analyze([SourceFile(name: "spec", text: text)]).presented.projection.patches
        .contains { $0.isChoice && $0.fix.finding.resolution.edits.isEmpty }
    }
    let text = try #require(try BuiltIn.starters.map(\.text).first(where: hasSuggestedValue))
    let comment = "#" + String(repeating: "-", count: 999) + "\n"
    let large = text + String(repeating: comment, count: 800)
    #expect(try !hasSuggestedValue(large))
    let explains = try [text, large].map {
      let report = try Session().analyze([SourceFile(name: "spec", text: $0)]).presented
      return FindingPresenter(report).all().contains {
        $0.step.markdown().contains("No value is suggested")
      }
    }
    #expect(explains == [false, true])
  }

  @Test func `an operation with many stores or callees gets fewer analyses`() throws {
    func analyses(stores: Int, depth: Int) throws -> Int {
      func each(_ line: (Int) -> String) -> String { (0..<20).map(line).joined(separator: ", ") }
      let items = (0..<stores).map { "x\($0)" }.joined(separator: ", ")
      let operations = each {
        let call = $0 < depth ? ", calls: s\($0 + 1)" : ""
        return "o\($0): {service: s\($0), reads: [\($0 == 0 ? items : "x0")]\(call)}"
      }
      let text = """
        dsdesign: 1
        system: Wide
        services: {\(each { "s\($0): {}" })}
        stores: {\(each { "d\($0): {product: postgresql}" })}
        data: {\(each { "x\($0): {store: d\($0)}" })}
        operations: {\(operations)}

        """.padding(toLength: 4000, withPad: "\n", startingAt: 0)
      let analysis = try Session().analyze([SourceFile(name: "spec", text: text)]).analysis
      return WorkBudget(.fixes, of: analysis, atLeast: 0).analyses
    }
    let plain = try analyses(stores: 1, depth: 0)
    #expect(try analyses(stores: 16, depth: 16) == plain)
    #expect(try analyses(stores: 20, depth: 0) < plain / 2)
    #expect(try analyses(stores: 1, depth: 19) < plain)
  }

  @Test(arguments: BuiltIn.starters.map(\.name).filter { runsFullTests || $0 == "social-feed" })
  func `a fix has the same result in a batch and alone`(name: String) throws {
    let text = try #require(BuiltIn.starters.first { $0.name == name }).text
    let result = try Session().analyze([SourceFile(name: name, text: text)])
    let report = Report(result.analysis)
    for checked in result.findings.compactMap(report.checkedFix) {
      let alone = try #require(report.fixChecker.check([[checked.fix]]).first).value
      #expect(alone.failure == checked.failure, "\(checked.fix.finding.shortName)")
      #expect(alone.resolved.isSuperset(of: checked.resolved), "\(checked.fix.finding.shortName)")
    }
  }

  @Test(arguments: [
    (
      "consistency: linearizable", "current-read-from-unconfirmed-copy", "readConcern: linearizable"
    ),
    ("on_partition: continue", "read-your-writes", "session_by"),
  ])
  func `the fix for a stale read suits the reader's requirement`(
    requirement: String, rule: String, expected: String
  ) throws {
    let text = """
      dsdesign: 1
      system: Shop
      topology: {regions: {eu: [a, b, c]}}
      stores: {db: {product: mongodb, version: "7.0", replicas: [eu/a, eu/b, eu/c]}}
      data: {order: {store: db, class: order}}
      operations:
        buy: {writes: order}
        view: {reads: order, reads_from: nearest, follows: buy, requirements: {\(requirement)}}
      """
    let fixed = try Session().fix([SourceFile(name: "spec", text: text)], .named([rule])).files[0]
    #expect(String(decoding: fixed.bytes, as: UTF8.self).contains(expected))
  }
}
