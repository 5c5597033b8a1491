import Analysis
import Diagnostics
import Foundation
import JSONDocument
import Knowledge
import ReportModel
import SystemModel
import Testing

@testable import DataFormats
@testable import Markup
@testable import ReportBuilder

#if canImport(FoundationXML)
  import FoundationXML
#endif

/// The CI output formats: SARIF, GitLab Code Quality, GitHub workflow commands and JUnit XML.
@Suite struct CIFormatsTests {
  static let yaml = TriageTests.yaml

  private static func report(_ yaml: String, today: String? = nil, name: String = "system.yaml")
    throws -> Report
  {
    let file = SourceFile(name: name, text: yaml)
    let (description, problems) = SystemDescription.read(file)
    return Report(
      Analyzer(knowledge: Sample.knowledge).analyze(
        try #require(description, "\(problems.map(\.message))"), in: file,
        options: AnalysisOptions(today: today)))
  }

  // MARK: SARIF

  private static func sarif(_ report: Report, since old: RecordedReport? = nil) throws
    -> (run: JSONValue, results: [JSONValue])
  {
    let findings = report.analysis.findings
    let triage = old.map { Triage(findings, since: $0) } ?? Triage(findings)
    let text = SARIFReport(report.result(triage: triage), version: "1.2.3").text()
    let log = try #require(JSONReader.read(SourceFile(name: "log", text: text)).0)
    let run = try #require(log["runs"]?.items?.first)
    return (run, run["results"]?.items ?? [])
  }

  @Test func `each finding is a SARIF result with rule metadata`() throws {
    let report = try Self.report(Self.yaml)
    let (run, results) = try Self.sarif(report)
    let rules = run["tool"]?["driver"]?["rules"]?.items ?? []
    #expect(results.count == report.analysis.findings.count)
    #expect(!results.isEmpty)
    for (result, finding) in zip(results, report.analysis.findings) {
      let index = try #require(result["ruleIndex"]?.number)
      let title = MarkdownText.plain(FindingPresenter(report).present(finding).title)
      #expect(rules[Int(index)]["id"]?.text == finding.rule.id)
      #expect(result["message"]?["text"]?.text?.hasPrefix(title) == true)
      #expect(result["message"]?["text"]?.text?.contains("Fix: ") == true)
      let region = result["locations"]?.items?.first?["physicalLocation"]?["region"]
      #expect(region?["startLine"]?.number == Double(finding.location.start.line))
      #expect(region?["endColumn"]?.number == Double(finding.location.firstLine.end.column))
    }
    for rule in rules {
      #expect(rule["help"]?["text"]?.text?.isEmpty == false)
      #expect(rule["help"]?["markdown"]?.text?.contains("**Fix.**") == true)
      #expect(rule["help"]?["text"]?.text?.contains("**") == false)
    }
  }

  @Test func `fingerprints survive moved lines and distinguish subjects`() throws {
    func fingerprints(_ yaml: String) throws -> [String] {
      try Self.sarif(try Self.report(yaml)).results.compactMap {
        $0["partialFingerprints"]?["dsdesignFinding/v1"]?.text
      }
    }
    let here = try fingerprints(Self.yaml)
    #expect(try fingerprints("\n\n# moved\n" + Self.yaml) == here)
    #expect(Set(here).count == here.count)
  }

  @Test func `an accepted risk is suppressed until it expires`() throws {
    let rule = try #require(try Self.report(Self.yaml).analysis.findings.first).rule.id
    let yaml =
      Self.yaml + "\naccepted_risks:\n- {rule: \(rule), because: 'we {know}', until: 2026-06-30}\n"
    func suppressions(_ today: String) throws -> [[JSONValue]] {
      try Self.sarif(try Self.report(yaml, today: today)).results.map {
        try #require($0["suppressions"]?.items)
      }
    }
    let accepted = try suppressions("2026-06-30").flatMap(\.self)
    #expect(!accepted.isEmpty)
    for suppression in accepted {
      #expect(suppression["kind"]?.text == "inSource")
      #expect(suppression["justification"]?.text == "we {know}")
      let line = suppression["location"]?["physicalLocation"]?["region"]?["startLine"]?.number
      #expect(line == Double(yaml.split(separator: "\n").count))
    }
    #expect(try suppressions("2026-07-01").allSatisfy(\.isEmpty))
    let late = try Self.sarif(try Self.report(yaml, today: "2026-07-01")).results
    #expect(
      late.contains { $0["message"]?["text"]?.text?.contains("the acceptance has expired") == true }
    )
  }

  @Test func `baselineState is set on every result or on none`() throws {
    let report = try Self.report(Self.yaml)
    let alone = try Self.sarif(report).results
    #expect(alone.allSatisfy { $0["baselineState"] == nil })
    let old = try TriageTests.recorded(report)
    let same = try Self.sarif(report, since: old).results
    #expect(same.allSatisfy { $0["baselineState"]?.text == "unchanged" })
    let worse = try Self.report(
      Self.yaml.replacing("{mode: manual}", with: "{mode: automatic, fencing: none}"))
    let states = Set(
      try Self.sarif(worse, since: old).results.compactMap { $0["baselineState"]?.text })
    #expect(states == ["unchanged", "new"])
  }

  @Test(arguments: [
    ("a.yaml", "a.yaml"), ("./a b.yaml", "a%20b.yaml"), ("/etc/a.yaml", "file:///etc/a.yaml"),
    ("x:y/ü.yaml", "x%3Ay/%C3%BC.yaml"), ("../a.yaml", "../a.yaml"), ("a%20b", "a%2520b"),
    ("<stdin>", "stdin"),
  ])
  func `paths become URI references`(_ path: String, _ reference: String) {
    #expect(FileURI.reference(path) == reference)
  }

  @Test func `braces in messages are escaped`() {
    #expect(SARIFText.message("set {p99: 1}") == "set {{p99: 1}}")
  }

  @Test func `accepted and known findings can be omitted`() throws {
    let old = try Self.report(Self.yaml)
    let rule = try #require(old.analysis.findings.first).rule.id
    let report = try Self.report(Self.yaml + "\naccepted_risks: [{rule: \(rule)}]\n")
    func text(_ triage: Triage) -> String {
      SARIFReport(report.result(triage: triage), version: "1", isOpenOnly: true).text()
    }
    let findings = report.analysis.findings
    #expect(
      text(Triage(findings)).contains("ruleId") && !text(Triage(findings)).contains("\(rule)@"))
    #expect(!text(Triage(findings, since: try TriageTests.recorded(old))).contains("ruleId"))
  }

  @Test func `a result spans one line, has a line hash and links its related locations`() throws {
    let block = Self.yaml.replacing(
      "  buy: {writes: [order], requirements: {data_loss: none}}",
      with: "  buy:\n    writes: [order]\n    retries:\n      attempts: 9\n      backoff: none")
    let report = try Self.report(block)
    #expect(report.analysis.findings.contains { $0.location.start.line < $0.location.end.line })
    for result in try Self.sarif(report).results {
      let region = result["locations"]?.items?.first?["physicalLocation"]?["region"]
      #expect(region?["startLine"] == region?["endLine"])
      #expect(result["partialFingerprints"]?["primaryLocationLineHash"]?.text != nil)
      let isLinked = result["message"]?["text"]?.text?.contains("](1)")
      #expect(isLinked == (result["relatedLocations"]?.items?.first?["id"] == .int(1)))
    }
  }

  /// The expected values come from `src/fingerprints.test.ts` in github/codeql-action.
  @Test(arguments: ["\n", "\r\n"])
  func `line hashes match the ones GitHub computes`(_ end: String) {
    let hashes = LineHashes(Array([" a", "b", "  \t\tc", " d"].joined(separator: end).utf8))
    #expect(
      (1...5).map { hashes[$0] } == [
        "271789c17abda88f:1", "54703d4cd895b18:1", "180aee12dab6264:1", "a23a3dc5e078b07b:1", nil,
      ])
    let alike = LineHashes(Array(String(repeating: "same" + end, count: 40).utf8))
    #expect(alike[1]?.dropLast() == alike[2]?.dropLast() && alike[2]?.hasSuffix(":2") == true)
  }

  // MARK: Presumed findings

  static let webhook = """
    dsdesign: 1
    system: {name: Pay}
    services: {bank: {external: true}}
    stores: {db: {product: postgresql}}
    data: {balance: {store: db, class: money}}
    operations: {credit: {called_by: [bank], reads: [balance], writes: [balance]}}
    """

  @Test
  func
    `every format marks a presumed finding for verification and says how to declare the safeguard`()
    throws
  {
    let report = try Self.report(Self.webhook)
    let triage = Triage(report.analysis.findings)
    let forms = [
      (SARIFReport(report.result(triage: triage), version: "1").text(), "\"level\": \"note\""),
      (GitHubAnnotations(report.result(triage: triage)).text(), "title=to verify"),
      (try Self.junit(report).text, "<skipped message=\"to verify"),
      (CodeQualityReport(report.result(), paths: [:]).text(), "\"description\": \"Verify:"),
    ]
    for (text, mark) in forms {
      #expect(text.contains(mark) && text.contains("idempotency_key: "), "\(mark)")
    }
  }

  // MARK: Code quality

  @Test func `GitLab gets one entry per open finding, identified by file and subject`() throws {
    func entries(_ yaml: String, _ path: String) throws -> [JSONValue] {
      let text = CodeQualityReport(try Self.report(yaml).result(), paths: ["system.yaml": path])
        .text()
      return try #require(JSONReader.read(SourceFile(name: "report", text: text)).0?.items)
    }
    func fingerprints(_ entries: [JSONValue]) -> [String] {
      entries.compactMap { $0["fingerprint"]?.text }
    }
    let here = try entries(Self.yaml, "a/b.yaml")
    let first = try #require(here.first { $0["severity"]?.text == "blocker" })
    #expect(first["location"]?["path"]?.text == "a/b.yaml")
    #expect(fingerprints(try entries("# moved\n" + Self.yaml, "a/b.yaml")) == fingerprints(here))
    #expect(Set(fingerprints(here + (try entries(Self.yaml, "c.yaml")))).count == 2 * here.count)
    let rule = try #require(first["check_name"]?.text)
    let accepted = try entries(Self.yaml + "\naccepted_risks: [{rule: \(rule)}]\n", "a/b.yaml")
    #expect(!accepted.contains { $0["check_name"]?.text == rule })
  }

  // MARK: Workflow commands

  @Test(arguments: [
    ("plain", "plain", "plain"), ("100 %", "100 %25", "100 %25"),
    ("a\r\nb", "a%0D%0Ab", "a%0D%0Ab"), ("a:b,c", "a:b,c", "a%3Ab%2Cc"), ("%0A", "%250A", "%250A"),
    ("\u{1B}[2J", "\\u{1B}[2J", "\\u{1B}[2J"), ("::error::x", "::error::x", "%3A%3Aerror%3A%3Ax"),
  ])
  func `workflow command delimiters are escaped`(_ text: String, _ data: String, _ property: String)
  {
    #expect(GitHubAnnotations.escaped(text) == data)
    #expect(GitHubAnnotations.escaped(property: text) == property)
  }

  @Test func `each finding is one command on one line`() throws {
    let report = try Self.report(Self.yaml, name: "a,b.yaml")
    let triage = Triage(report.analysis.findings)
    let lines = GitHubAnnotations(report.result(triage: triage)).text().split(separator: "\n")
    #expect(lines.count == report.analysis.findings.count + 1)
    for line in lines.dropLast() {
      #expect(line.hasPrefix("::error file=a%2Cb.yaml,line=") || !line.hasPrefix("::error"))
      #expect(line.hasPrefix("::"))
    }
    #expect(lines.last == "dsdesign: \(report.counts.sentence)")
  }

  @Test func `known findings become notices and accepted risks are counted`() throws {
    let report = try Self.report(Self.yaml)
    let old = try TriageTests.recorded(report)
    let text = GitHubAnnotations(
      report.result(triage: Triage(report.analysis.findings, since: old))
    ).text()
    #expect(!text.contains("::error"))
    #expect(text.contains("title=known · "))
    let rule = try #require(report.analysis.findings.first).rule.id
    let accepted = try Self.report(Self.yaml + "\naccepted_risks: [{rule: \(rule)}]\n")
    let shown = GitHubAnnotations(accepted.result(triage: Triage(accepted.analysis.findings)))
      .text()
    #expect(!shown.contains("\(rule)::"))
    #expect(shown.contains(" accepted risk"))
  }

  // MARK: JUnit

  @Test func `text is escaped for XML`() {
    #expect(XML.text("a<b> & \"c\"\n") == "a&lt;b&gt; &amp; \"c\"\n")
    #expect(XML.quoted("a<b> & \"c\"\n\t") == "\"a&lt;b&gt; &amp; &quot;c&quot;&#10;&#9;\"")
    #expect(XML.text("\u{9B}a\u{202E}") == "\u{FFFD}a\u{FFFD}")
    #expect(XML.text("a\u{0}b\u{1B}[0m\u{FFFF}") == "a\u{FFFD}b\u{FFFD}[0m\u{FFFD}")
  }

  private static func junit(
    _ report: Report, since old: RecordedReport? = nil, threshold: Severity? = nil
  ) throws -> (tests: Int, failures: Int, skipped: Int, text: String) {
    let findings = report.analysis.findings
    let triage = old.map { Triage(findings, since: $0) } ?? Triage(findings)
    let text = JUnitReport(report.result(triage: triage), threshold: threshold).text()
    let reader = Counter()
    let parser = XMLParser(data: Data(text.utf8))
    parser.delegate = reader
    #expect(parser.parse())
    return (
      reader.counts["testcase"] ?? 0, reader.counts["failure"] ?? 0, reader.counts["skipped"] ?? 0,
      text
    )
  }

  private final class Counter: NSObject, XMLParserDelegate {
    var counts: [String: Int] = [:]

    func parser(
      _ parser: XMLParser, didStartElement name: String, namespaceURI: String?,
      qualifiedName: String?, attributes: [String: String]
    ) { counts[name, default: 0] += 1 }
  }

  @Test func `each finding is a test, and so is each subject without findings`() throws {
    let report = try Self.report(Self.yaml)
    let (tests, failures, skipped, text) = try Self.junit(report)
    #expect(failures == report.analysis.findings.count { !$0.isPresumed })
    #expect(tests > failures)
    #expect(failures + skipped == report.analysis.findings.count)
    #expect(text.contains("tests=\"\(tests)\" failures=\"\(failures)\""))
    #expect(text.contains("classname=\"stores.db\""))
    #expect(text.contains("classname=\"system\""))
  }

  @Test func `findings below the threshold pass and known findings are skipped`() throws {
    let report = try Self.report(Self.yaml)
    let findings = report.analysis.findings
    let critical = findings.count { $0.rule.severity == .critical }
    let gated = try Self.junit(report, threshold: .critical)
    #expect(gated.failures == critical)
    #expect(gated.text.contains("<system-out>") == (critical < findings.count))
    let same = try Self.junit(report, since: try TriageTests.recorded(report))
    #expect(same.failures == 0)
    #expect(same.skipped == findings.count)
    #expect(same.text.contains("\">known: already in the baseline\n"))
  }

  // MARK: Plain text

  @Test(arguments: [
    ("set `a` to ``b`c``", "set a to b`c"), ("*the store* and **why**", "the store and why"),
    ("2 * 3 is 2*3", "2 * 3 is 2*3"), (#"a\_b \* c"#, "a_b * c"), ("`*` alone", "* alone"),
    ("a *b* (*c*), *d*.", "a b (c), d."), ("`` ` ``", "`"), ("", ""),
  ])
  func `plain text drops markup and keeps the content`(_ markdown: String, _ text: String) {
    #expect(MarkdownText.plain(markdown) == text)
  }
}
