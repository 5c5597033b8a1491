import DSDesignKit
import Testing

/// The model checker's violations as findings.
struct ViolationTests {
  private static let header = """
    dsdesign: 1
    system: {name: Mirror}
    services: {billing: {external: true}}
    stores: {db: {product: mysql}}

    """
  /// No rule describes this bug.
  private static let webhook = """
    data: {plan: {store: db, class: order, derived_from: billing}}
    operations:
      mirror: {called_by: billing, writes: plan, guard: none}

    """

  private func analyze(_ files: String...) throws -> AnalysisResult {
    try Session().analyze(files.enumerated().map { SourceFile(name: "\($0).yaml", text: $1) })
  }

  @Test func `a violation that no rule describes is reported under its property`() throws {
    let first = try #require(analyze(Self.header + Self.webhook).findings.first)
    #expect(first.rule.id == "convergence" && first.subject.name == "plan")
    #expect(first.rule.category == "ordering-not-guaranteed" && first.rule.severity == .high)
    #expect(!first.isPresumed)
  }

  @Test func `a rule that describes the violation keeps its ID and gets the trace`() throws {
    let result = try analyze(
      Self.header + """
        data: {stock: {store: db, class: inventory}}
        operations: {take: {reads: stock, writes: stock, guard: none}}
        """)
    let races = result.findings.filter { $0.rule.category == "check-then-act-race" }
    #expect(races.map(\.rule.id) == ["check-then-act-unguarded"])
    #expect(races.first?.violation?.property == "no-lost-update")
  }

  @Test func `write skew between certifying replicas is one finding`() throws {
    let result = try analyze(
      """
      dsdesign: 1
      system: {name: Courses}
      topology: {regions: {r: {zones: [a, b, c]}}}
      stores: {db: {product: galera, replicas: [r/a, r/b, r/c]}}
      data: {seat: {store: db, type: set, invariants: [upper-bound, unique]}}
      operations: {enroll: {reads: seat, writes: seat, guard: row-lock, reads_from: nearest}}
      """)
    let traced = result.findings.filter { $0.violation?.property == "invariant" }
    #expect(traced.map(\.rule.id) == ["guard-of-one-copy-among-writers"])
    #expect(traced.first?.violation?.fix == nil)
  }

  @Test func `a verified fix edits the file that declares the operation`() throws {
    let files = [Self.header, Self.webhook].enumerated().map { SourceFile(name: "\($0)", text: $1) }
    let result = try Session().analyze(files)
    let fix = try #require(result.findings.first.flatMap(result.fix))
    let fixed = files.map(fix.applied)
    #expect(fixed[0].bytes == files[0].bytes)
    #expect(fixed[1].bytes == Array(Self.webhook.replacing("none", with: "version").utf8))
    #expect(try !Session().analyze(fixed).findings.contains { $0.rule.id == "convergence" })
  }

  @Test(arguments: [true, false])
  func `a step is only partly model checked while a fault in its protocol has no patch`(
    lastStepIsRemote: Bool
  ) throws {
    let spec = """
      dsdesign: 1
      system: {name: Trips}
      services: {bank: &api {external: true, idempotency_keys: true}, carrier: *api, hotel: *api}
      stores: {db: {product: mysql}}
      data: {booking: {store: db, class: order}}
      operations:
        book:
          coordinated_by: saga-orchestration
          progress: memory
          idempotency_key: id
          requirements: {atomicity: all-or-nothing}
          steps:
            - {do: charge, calls: bank, undo: refund}
            - {do: ship, calls: carrier}
            - {do: reserve, \(lastStepIsRemote ? "calls: hotel" : "writes: booking"), undo: release}
      """
    let result = try analyze(spec)
    #expect(result.findings.contains { $0.rule.id == "saga-call-without-undo" })
    let report = try result.report(.markdown, options: .init(evidence: .none))
    #expect(
      report.contains("Fix (partly model checked)") && !report.contains("Fix (model checked)"))
  }

  @Test func `a violation can be an accepted risk`() throws {
    let accepted = "accepted_risks: [{rule: convergence, subject: plan}]"
    let result = try analyze(Self.header + Self.webhook + accepted)
    #expect(result.findings.first { $0.rule.id == "convergence" }?.isAccepted == true)
    #expect(result.warnings.isEmpty)
  }

  @Test(arguments: [
    (ReportFormat.markdown, "\nsequenceDiagram\n"), (.html, "id=\"figure-trace-0-title\""),
    (.json, "\"operations.mirror.guard: version\""), (.sarif, "\"ruleId\": \"convergence\""),
  ])
  func `every format reports it, even without evidence`(format: ReportFormat, text: String) throws {
    let report = try analyze(Self.header + Self.webhook).report(
      format, options: .init(evidence: .none))
    #expect(report.contains(text))
  }

  @Test(arguments: [ReportFormat.markdown, .html])
  func `names in a trace stay text`(format: ReportFormat) throws {
    let name = "a<script>;#`b`"
    let spec = (Self.header + Self.webhook).replacing("mirror:", with: "\"\(name)\":")
    let report = try analyze(spec).report(format, options: .init(evidence: .none))
    if format == .html {
      #expect(report.contains("figure-trace-0") && !report.contains("a<script>"))
    } else {
      #expect(report.contains("as a#60;script#62;#59;#35;#96;b#96; (A)"))
    }
  }
}
