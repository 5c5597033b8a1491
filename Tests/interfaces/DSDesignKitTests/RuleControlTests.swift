import DSDesignKit
import JSONDocument
import Testing

@Suite struct RuleControlTests {
  static let rule = "async-failover-loses-writes"
  static let spec = """
    dsdesign: 1
    system: Shop
    requirements: {data_loss: none}
    topology: {regions: {eu: {zones: [a, b]}}}
    stores:
      one:
        product: postgresql
        replicas: [eu/a, eu/b]
        failover: automatic
      two: {product: postgresql, replicas: [eu/a, eu/b], failover: automatic}
    data: {x: {store: one, class: money}, y: {store: two, class: money}}
    operations:
      pay: {reads: [x], writes: [x], guard: none}
      save: {writes: [y]}

    """

  private func analyze(_ text: String = spec, _ rules: RuleControl = .init()) throws
    -> AnalysisResult
  {
    var options = AnalysisOptions()
    options.rules = rules
    return try Session().analyze([SourceFile(name: "system.yaml", text: text)], options: options)
  }

  private func subjects(_ result: AnalysisResult) -> [String] {
    result.findings.filter { $0.rule.id == Self.rule }.map(\.subject.name).sorted()
  }

  @Test func `a rule takes precedence over its category`() throws {
    let all = try analyze()
    let ignored = try analyze(Self.spec, RuleControl(ignore: ["ack-write-loss"]))
    #expect(subjects(all) == ["one", "two"] && subjects(ignored).isEmpty)
    #expect(ignored.findings.count + ignored.analysis.suppressed.count == all.findings.count)
    let selected = try analyze(
      Self.spec, RuleControl(select: [Self.rule], ignore: ["ack-write-loss"]))
    #expect(selected.findings.map(\.rule.id) == [Self.rule, Self.rule])
    let severities: [String: Severity] = ["ack-write-loss": .note, Self.rule: .low]
    let lowered = try analyze(Self.spec, RuleControl(severities: severities)).findings
    #expect(lowered.filter { $0.rule.id == Self.rule }.map(\.rule.severity) == [.low, .low])
    #expect(lowered.first?.rule.id != Self.rule)
  }

  @Test func `selecting a property reports violations that another rule would describe`() throws {
    #expect(try !analyze().findings.contains { $0.rule.id == "no-lost-update" })
    let selected = try analyze(Self.spec, RuleControl(select: ["no-lost-update"]))
    #expect(selected.findings.map(\.rule.id) == ["check-then-act-unguarded"])
  }

  @Test(arguments: [
    RuleControl(select: ["ack-write-los"]), RuleControl(ignore: ["ack-write-los"]),
    RuleControl(severities: ["ack-write-los": .low]),
  ])
  func `an unknown name is an error with a suggestion`(rules: RuleControl) throws {
    let error = try #require(throws: DiagnosticError.self) { try analyze(Self.spec, rules) }
    #expect(error.diagnostics.map(\.help) == ["did you mean 'ack-write-loss'?"])
  }

  @Test func `a selection that is entirely ignored is an error`() {
    #expect(throws: DiagnosticError.self) {
      try analyze(Self.spec, RuleControl(select: [Self.rule], ignore: [Self.rule]))
    }
  }

  /// Each case replaces a piece of the spec, and lists the stores that are still reported.
  static let comments: [(old: String, new: String, reported: [String], warning: String?)] = [
    ("  one:", "  one:  # dsdesign: ignore RULE -- known, and fine", ["two"], nil),
    ("  two:", "  # dsdesign:ignore ack-write-loss\n\n  # why\n  two:", ["one"], nil),
    ("stores:", "stores: # dsdesign: ignore RULE because we know", [], nil),
    ("dsdesign: 1", "\u{FEFF}# dsdesign: ignore-file RULE\r\ndsdesign: 1", [], nil),
    ("  one:", "  one: # dsdesign: ignore split-brian, RULE", ["two"], "unknown rule"),
    ("data:", "# dsdesign: ignore RULE\ndata:", ["one", "two"], "unused ignore"),
    ("  one:", "  one: # dsdesign: ignore", ["one", "two"], "names no rule"),
    ("  one:", "  one: # dsdesign: disable RULE", ["one", "two"], "no effect"),
    ("Shop", "'It''s # dsdesign: ignore-file RULE'", ["one", "two"], nil),
  ]

  @Test(arguments: comments.indices)
  func `a comment covers its line and the block below it`(index: Int) throws {
    let (old, new, reported, warning) = Self.comments[index]
    let result = try analyze(Self.spec.replacing(old, with: new.replacing("RULE", with: Self.rule)))
    #expect(subjects(result) == reported)
    #expect(result.warnings.count == (warning == nil ? 0 : 1))
    #expect(result.warnings.allSatisfy { $0.message.contains(warning ?? "") })
  }

  @Test func `a suppressed finding is not called resolved`() throws {
    let new = "# dsdesign: ignore-file \(Self.rule)\n" + Self.spec
    let (diff, _) = try Session().diff(
      from: SourceFile(name: "old", text: Self.spec), to: SourceFile(name: "new", text: new),
      today: nil)
    #expect(diff.findings.hasSameFindings)
  }

  @Test func `every format states the same counts`() throws {
    let text =
      Self.spec.replacing("  one:", with: "  one: # dsdesign: ignore \(Self.rule)")
      + "accepted_risks: [{rule: \(Self.rule), subject: two}]\n"
    let result = try analyze(text)
    let sentence = result.counts.sentence
    #expect(sentence.contains("1 accepted risk") && sentence.contains("1 suppressed finding"))
    #expect(try result.report().contains("It has 1 accepted risk and 1 suppressed finding."))
    for format in [ReportFormat.sarif, .github, .junit] {
      let report = try result.report(format, options: .init(evidence: .none))
      #expect(report.replacing("**", with: "").contains(sentence), "\(format)")
    }
    let open = result.counts.stated + result.counts.toVerify
    let entries = JSONReader.read(SourceFile(name: "", text: try result.report(.gitlab))).0
    #expect(entries?.items?.count == open)
    let lines = try result.report(.concise).split(separator: "\n")
    #expect(lines.count == open)
    for (line, finding) in zip(lines, result.findings) {
      let (start, rule) = (finding.location.start, finding.rule)
      #expect(
        line.hasPrefix(
          "system.yaml:\(start.line):\(start.column): \(rule.severity.rawValue) \(rule.id) "))
    }
  }
}
