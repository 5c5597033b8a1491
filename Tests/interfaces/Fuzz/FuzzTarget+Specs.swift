import Analysis
import DataFormats
import DSDesignKit
import DesignReview
import Diagnostics
import Drafts
import Evidence
import HTMLPages
import JSONDocument
import Knowledge
import MarkdownReports
import Markup
import ReportBuilder
import SystemGraph
import SystemModel
import Verification

extension FuzzTarget {
  static let spec = FuzzTarget(name: "description", share: 1900) {
    Input(SpecGenerator.make(&$0)).mutated(oneIn: 3, &$0)
  } check: { input, _, trial in
    _ = trial.read { SystemDescription.read(input.file) }
  }

  static let draft = FuzzTarget(name: "draft", share: 100) { dice in
    let text = """
      name: Lockers
      operations:
        - {name: reserve, type: write, consistency: strong, idempotent: true, qps: 40}
        - {name: list, kind: read, entity: lockers, latency_ms: 300}
      requirements: {availability: 0.999, rpo: 0, invariants: [never booked twice]}
      topology: {regions: [east, west], zones: 3, nodes: 5, rtt_ms: 70, clients: [east]}
      database: {engine: postgresql, replicas: 3}
      """
    return Input(text).mutated(oneIn: 1, &dice)
  } check: { input, _, trial in
    let draft = trial.timed { Session().rewrite(input.file) }
    guard let draft, draft.errors.isEmpty else { return }
    let spec = trial.read { SystemDescription.read(SourceFile(name: "spec", text: draft.text())) }
    trial.expect(spec != nil, "the rewritten draft is invalid")
  }

  /// Drafts that put the vocabulary's words in random places.
  static let draftWords = FuzzTarget(name: "draft-words", share: 100) { dice in
    let keys = (VocabularyFile.root["keys"]?.items ?? []).flatMap { $0["from"]?.words ?? [] }
    let sections = VocabularyFile.root["sections"]?.entries.flatMap(\.value.words) ?? []
    let scalars = [
      "0", "-1", "3", "99999999999", "true", "5ms", "1e400", "redis", "sql", "postgres", "db", "a",
      "b",
      "eu", "cache", "replica", "leaderless", "active-active", "strong", "read", "99% uptime", "''",
      "~",
    ]
    func value(depth: Int, _ dice: inout FuzzRandom) -> String {
      switch dice.below(depth == 0 ? 1 : 4) {
      case 0, 1: dice.pick(scalars)
      case 2:
        "["
          + (0..<dice.below(4)).map { _ in value(depth: depth - 1, &dice) }.joined(separator: ", ")
          + "]"
      default: map(depth: depth - 1, &dice)
      }
    }
    func map(depth: Int, _ dice: inout FuzzRandom) -> String {
      let names = Set(
        (0..<dice.below(5)).map { _ in dice.pick(dice.below(5) == 0 ? sections : keys) })
      return "{"
        + names.sorted().map { "\($0): \(value(depth: depth, &dice))" }.joined(separator: ", ")
        + "}"
    }
    let places = [
      "topology", "requirements", "system", "stores: {db", "services: {a", "data: {b",
      "operations: {a",
    ]
    let lines = places.map { "\($0): \(map(depth: 2, &dice))\($0.contains("{") ? "}" : "")" }
    var input = Input(((dice.below(2) == 0 ? ["dsdesign: 1"] : []) + lines).joined(separator: "\n"))
    input.isExpectedValid = false
    return input
  } check: { input, dice, trial in
    _ = trial.timed { try? Session().validate([input.file]) }
    draft.check(input, &dice, &trial)
  }

  static let analysis = FuzzTarget(name: "analysis", share: 30, isParallel: true) {
    Input(SpecGenerator.make(&$0))
  } check: { input, dice, trial in
    guard let tree = input.tree, let (report, json) = trial.report(of: input) else { return }
    trial.render(report, json, &dice)
    switch dice.below(3) {
    case 0: trial.expectSame(report.analysis, tree.shuffled(&dice), "reordering keys")
    case 1:
      // All operations and stores share the totals in `scale`, so none would be unrelated.
      let base = tree.setting(["system", "scale"], to: .plain("{}"))
      guard let analysis = trial.analysis(of: base) else { return }
      let extended = withUnrelatedOperation(base, analysis.facts.graph)
      trial.expectSame(analysis, extended, "adding an unrelated operation")
    default: trial.expectFixResolvesFinding(of: report.analysis, tree, &dice)
    }
  }

  static let evidence = FuzzTarget(name: "evidence", share: 2, isParallel: true) {
    Input(SpecGenerator.make(&$0))
  } check: { input, _, trial in
    guard let analysis = trial.report(of: input)?.0.analysis else { return }
    // Not timed: its budget is counted in events and takes many times longer than an analysis.
    var report = Report(analysis)
    report.evidence = EvidencePlanner(report.recommendations, depth: .quick).report(for: analysis)
    trial.output("evidence", JSONReport(report.result()).text())
  }

  /// Adds an operation that shares no service, store or data with the others.
  ///
  /// System-wide uptime targets apply to background work only if there are no request operations, so
  /// a system of workers gets another worker.
  private static func withUnrelatedOperation(_ tree: Tree, _ graph: Graph) -> Tree {

    let schedule = graph.operations.contains(where: \.isRequest) ? "" : ", every: 1h"
    return tree.setting(["stores", "stranger"], to: .plain("{product: postgresql}"))
      .setting(["data", "stranger"], to: .plain("{store: stranger}"))
      .setting(
        ["operations", "stranger"], to: .plain("{reads: [stranger], writes: [stranger]\(schedule)}")
      )
  }
}

extension FuzzCheck {
  fileprivate mutating func report(of input: Input) -> (Report, JSONValue)? {
    let file = input.file
    guard let description = read({ SystemDescription.read(file) }) else { return nil }
    let (report, text) = timed {
      let report = Report(
        Analyzer(knowledge: FuzzFixtures.knowledge).analyze(description, in: file))
      return (report, JSONReport(report.result()).text())
    }
    // Large searches take most of the time and memory, and the target is checked too.
    let analyses = [report.analysis] + [report.target?.analysis].compactMap(\.self)
    let states = analyses.flatMap(\.verification.checks).reduce(0) { $0 + $1.states }
    timeLimit += Double(states) / 50_000
    // The search for a fix can be large even if the search that found the violation was small.
    let searchesFixes = analyses.contains { !$0.verification.violations.isEmpty }
    if states > 100_000 || searchesFixes { mebibyteLimit = 1_024 }
    output("JSON", text)
    for finding in report.analysis.findings { expectInFile(finding.location) }
    let json = JSONReader.read(SourceFile(name: "report", text: text)).0
    expect(json != nil, "the report is not valid JSON")
    return (report, json ?? .null)
  }

  /// Renders the full report and one other format.
  fileprivate mutating func render(_ report: Report, _ json: JSONValue, _ dice: inout FuzzRandom) {
    let full = BuiltIn.analysisTemplate
    let markdown = timed { try? MarkdownReport(report.result(.full)).render(full) } ?? ""
    output("Markdown", markdown)
    expectSameNumbers(markdown, json)
    let triage = Triage(report.analysis.findings)
    let review = SourceFile(name: "review", text: FuzzFixtures.template("report/review.mustache"))
    let page = HTMLReport.Files(
      page: FuzzFixtures.template("report/page.mustache"), style: "", script: "")
    let forms: [(String, () throws -> String)] = [
      ("the short report", { try MarkdownReport(report.result(.short)).render(full) }),
      ("the page", { try HTMLReport(report.result(.full), files: page).analysis(full) }),
      (
        "the review",
        {
          try MarkdownReview(Review(report.result(.short))).render(
            template: review, partials: BuiltIn.partials)
        }
      ),
      ("SARIF", { SARIFReport(report.result(triage: triage), version: "0").text() }),
      ("annotations", { GitHubAnnotations(report.result(triage: triage)).text() }),
      (
        "JUnit",
        {
          JUnitReport(report.result(triage: triage), threshold: .high, countsPresumed: false).text()
        }
      ),
    ]
    let (name, form) = dice.pick(forms)
    let text = timed { try? form() }
    expect(text != nil && !markdown.isEmpty, "\(name) cannot be rendered")
    output(name, text ?? "")
  }

  /// Checks the percentiles in the estimates table against the JSON, for rows that name a single
  /// operation.
  private mutating func expectSameNumbers(_ markdown: String, _ json: JSONValue) {
    let rows = markdown.split(separator: "\n").map { $0.split(separator: " | ").map(String.init) }
    guard let head = rows.firstIndex(where: { $0.contains("p50") && $0.contains("from") }),
      case .array(let operations)? = json["operations"]
    else { return }
    for row in rows[head...].prefix(while: { $0.first?.hasPrefix("|") == true }) {
      let operation = operations.first {
        $0["name"] == .string(String(row[0].dropFirst(3).dropLast()))
      }
      for (title, cell) in zip(rows[head], row)
      where row.count == rows[head].count && title != "floor" {
        guard case .double(let exact)? = operation?["latency"]?["\(title.filter { $0 != "." })_ms"],
          let shown = Duration(written: cell.filter { $0 != "*" })?.inMilliseconds, exact < 1e11
        else { continue }
        // Long durations are rounded to whole units.
        let slack = exact < 1000 ? 0.01 : 0.1
        expect(
          abs(shown - exact) <= exact * slack + 0.001,
          "\(title) is \(cell) in Markdown but \(exact) ms in JSON")
      }
    }
  }

  fileprivate func analysis(of tree: Tree) -> Analysis? {
    let file = Input(tree).file
    return SystemDescription.read(file).0.map {
      Analyzer(knowledge: FuzzFixtures.knowledge).analyze($0, in: file)
    }
  }

  /// Checks that `change` does not affect the conclusions about any operation.
  ///
  /// The order of a spec breaks ties between counterexamples, and so can change the rule that reports
  /// a violation. The model checker is therefore compared by the results of its checks.
  fileprivate mutating func expectSame(_ analysis: Analysis, _ tree: Tree, _ change: String) {
    func conclusions(_ analysis: Analysis) -> Set<String> {
      let found = analysis.findings.filter { $0.subject.kind != .system && !$0.rule.isSearched }.map
      {
        "\($0.subject.name): \($0.rule.id)"
      }
      let numbers = zip(analysis.operations, analysis.numbers.operations).map {
        operation, numbers in
        let availability = numbers.availability.map { ($0.availability * 1e9).rounded() } ?? 0
        return "\(operation.subject.name): \(operation.missing.sorted()) \(availability)"
      }
      let violated = analysis.verification.checks.filter { $0.result == .violated }.map {
        "\($0.subject): \($0.property.rawValue) is violated"
      }
      return Set(found + numbers + violated).filter { !$0.hasPrefix("stranger:") }
    }
    let other = self.analysis(of: tree).map(conclusions) ?? []
    let differing = conclusions(analysis).symmetricDifference(other).sorted()
    expect(differing.isEmpty, "\(change) changes \(differing)")
  }

  /// Checks that applying the recommended settings resolves the finding.
  fileprivate mutating func expectFixResolvesFinding(
    of analysis: Analysis, _ tree: Tree, _ dice: inout FuzzRandom
  ) {
    let mendable = analysis.findings.filter { $0.remedy?.changes.isEmpty == false }
    guard !mendable.isEmpty, case let finding = dice.pick(mendable) else { return }
    let mended = (finding.remedy?.changes ?? []).reduce(tree) { tree, change in
      tree.setting(["stores", change.store, "settings", change.setting], to: .text(change.to))
    }
    let stays = self.analysis(of: mended)?.findings.contains {
      $0.rule.id == finding.rule.id && $0.subject.name == finding.subject.name && !$0.isPresumed
    }
    expect(
      stays == false, "the fix does not resolve \(finding.rule.id) on \(finding.subject.name)")
  }
}
