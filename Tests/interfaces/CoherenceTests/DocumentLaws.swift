import Analysis
import Checklist
import CommandReports
import DesignReview
import GeneratedSpecs
import ReportBuilder
import TestScale
import Testing

@testable import DSDesignKit

/// The report, the review and the checklist agree in every count, result and remedy.
@Suite struct DocumentLaws {
  private func review(_ result: AnalysisResult, answering answers: [String: GivenAnswer] = [:])
    throws -> (text: String, report: Report, checklist: SystemChecklist)
  {
    let report = result.presented
    let checklist = SystemChecklist(report.analysis, plan: ChecklistPlan(report), today: nil)
    let review = Review(report.result(.short), checklist: .init(checklist.state(with: answers)))
    let template = SourceFile(name: "", text: BuiltIn.template("report/review.mustache"))
    return (
      try MarkdownReview(review).render(template: template, partials: BuiltIn.partials), report,
      checklist
    )
  }

  /// An answer of yes for every required question.
  private func confirmations(for result: AnalysisResult) throws -> [String: GivenAnswer] {
    var answer = GivenAnswer()
    answer.answer = .yes
    let open = try review(result).checklist.state(with: [:]).remaining
    return Dictionary(uniqueKeysWithValues: open.map { ($0.id, answer) })
  }

  private func analyze(_ text: String) throws -> AnalysisResult {
    try Session().analyze(
      [SourceFile(name: "system.yaml", text: text)], options: .init(today: "2027-01-01"))
  }

  @Test(arguments: 0..<scaled(90, quick: 9))
  func `the review has every line of the report, and the checklist covers the eight failures`(
    seed: Int
  )
    throws
  {
    let result = try analyze(
      [SpecGenerator.spec, RequirementsGenerator.spec, WorkflowGenerator.spec][seed % 3](seed))
    let (text, report, system) = try review(result)
    let own = try result.report(options: .init(evidence: .none))
    let lines = own.split(separator: "\n").dropFirst().filter {
      !$0.hasSuffix("`owner` under `accepted_risks`.") && !$0.hasPrefix("- **Accepted risk")
        && $0 != "No changes are needed."
    }
    let plain = text.replacing("**", with: "")
    #expect(lines.filter { !plain.contains($0.replacing("**", with: "")) } == [])
    #expect(text.matches(of: /\n###\s\d+\./).count == own.matches(of: /\n###\s\d+\./).count)

    let state = system.state(with: [:])
    let checklist = ChecklistMarkdown(state, of: system).document(inFull: false)
    #expect(report.proposal != nil || checklist.contains("**\(report.verdict.headline)**"))
    #expect(
      report.proposal == nil && report.verdict.isClear || !text.contains(/\*\*Approve(\.| with)/))
    #expect(Set(state.all.map(\.id)).count == state.all.count)
    let covered = Set(state.remaining.compactMap(\.question.item))
    let failures = system.items.filter(\.item.isAlwaysCovered)
    #expect(failures.count == 8)
    #expect(
      failures.filter { $0.applies && !$0.hasDefect && !covered.contains($0.item.id) }.map(
        \.item.id) == [])
  }

  private static func ledger(_ operation: String = "", risks: String = "") -> String {
    """
    dsdesign: 1
    system: {name: Ledger}
    stores: {db: {product: dynamodb}}
    data: {entry: {store: db, class: money}}
    operations: {post: {writes: [entry], idempotency_key: id\(operation)}}
    \(risks.isEmpty ? "" : "accepted_risks: [{rule: money-error-tolerated\(risks)}]")
    """
  }

  @Test(
    arguments: [", tolerates: duplicate", ", tolerates: loss"],
    [
      ("", "only if a named owner"), (", because: rare", "only if a named owner"),
      (", owner: finance, until: 2026-01-01", "only if a named owner"),
      (", owner: finance", "with accepted risks."),
    ])
  func `a tolerated error in money is approved only with an owner`(
    tolerance: String, risk: (entry: String, decision: String)
  ) throws {
    let result = try analyze(Self.ledger(tolerance, risks: risk.entry))
    let text = try review(result, answering: confirmations(for: result)).text
    #expect(
      text.contains("**Approve \(risk.decision)") && text.contains("- **R1.** The spec allows "))
  }

  @Test(
    arguments: [
      ("collaborative-editor", "Multi-leader write conflict", "remove the routing"),
      ("collaborative-editor", "Lock without a fencing token", nil),
      ("order-platform", "Lock without a fencing token", "checks tokens"),
      ("settlement-network", "Two-phase commit includes", "the old flow"),
      ("settlement-network", "Oracle problem", nil),
    ] as [(String, String, String?)])
  func `a rollback undoes the change that its step makes`(
    starter: String, title: String, rollback: String?
  ) throws {
    let text = try review(analyze(BuiltIn.template("systems/\(starter).yaml"))).text
    let step = try #require(
      text.split(separator: "\n##").first { $0.prefix(60).contains(". \(title)") })
    let line = step.split(separator: "\n").first { $0.hasPrefix("**Rollback.**") }
    #expect(rollback.map { line?.contains($0) == true } ?? (line == nil))
  }

  @Test func `a requirement that the recommended choice gives up rules out no alternative`() throws
  {
    let text = try review(
      analyze(
        """
        dsdesign: 1
        system: {name: Tickets}
        topology:
          regions: {us: {zones: [a, b, c]}, eu: {}}
          links: [{between: [us, eu], rtt: 80ms}]
        stores:
          db:
            product: postgresql:16
            replicas: [us/a, us/b, us/c]
            failover: {mode: automatic, timeout: 30s, fencing: stonith}
        data:
          seats: {store: db, class: inventory, invariants: [unique]}
        operations:
          book:
            from: [us, eu]
            writes: [seats]
            guard: constraint
            requirements: {on_partition: continue, data_loss: none, latency: {p99: 500ms}}
        """)
    ).text
    #expect(
      text.contains("| Semi-synchronous replication |")
        && !text.contains("must stay available there"))
  }

  @Test func `an answer of no becomes a step and a condition`() throws {
    let result = try analyze(Self.ledger())
    #expect(try review(result, answering: confirmations(for: result)).text.contains("**Approve.**"))
    #expect(try review(result).text.contains("**Approve with conditions.**"))
    var answer = GivenAnswer()
    (answer.answer, answer.owner) = (.no, "platform")
    let text = try review(result, answering: ["expiry-alerts@system": answer]).text
    #expect(
      text.contains("**Approve with conditions.**")
        && text.contains(/\n\d+\. Does an alert .* \*\*No\.\*\*.*Owner: platform/))
  }

  @Test func `a write in an error step leaves no guarantee unknown`() throws {
    let spec = """
      dsdesign: 1
      system: {name: Parcels}
      services: {sms: {external: true}}
      stores: {db: {product: postgresql}}
      data: {parcel: {store: db}}
      operations:
        notify: {steps: [{do: send, calls: sms}, {do: flag, when: rejected, writes: [parcel]}]}
      """
    #expect(try Verdict(analyze(spec).analysis).unknownGuarantees == [])
  }
}
