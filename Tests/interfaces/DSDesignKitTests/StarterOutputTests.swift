import Blueprints
import Checklist
import CommandReports
import DesignReview
import HTMLPages
import JSONDocument
import ReportBuilder
import SchemaChecking
import TestScale
import Testing

@testable import DSDesignKit

/// Every document of every starter and blueprint is free of the faults that `OutputFaults` finds.
@Suite struct StarterOutputTests {
  private static let session = Session()

  @Test(arguments: BuiltIn.starters.map(\.name) + session.blueprints.names.sampled(every: 4))
  func `no output of a starter is broken`(name: String) throws {
    let blueprint = try Self.session.blueprints.blueprint(named: name)
    let text =
      BuiltIn.starters.first { $0.name == name }?.text ?? blueprint.map { StarterSpec([$0]).text }
    try check(try #require(text))
  }

  @Test(arguments: [
    (
      "data: {loans: {class: order}}\noperations: {lend: {writes: [loans]}}",
      "## Recommended Approach"
    ),
    (
      """
      stores: {db: {product: postgresql}, queue: {product: sqs}}
      data: {bill: {store: db, class: money}}
      operations:
        issue: {writes: [bill], publishes: {Mail: {to: queue, via: dual-write, when: before-commit}}}
        correct: {writes: [bill], publishes: {Mail: {to: queue, via: dual-write, when: before-commit}}}
        mail: {consumes: {Mail: {from: queue, dead_letter: true}}, reads: [bill], idempotent: true}
      """, "In `issue` and `correct`, publish `Mail` through"
    ),
    (
      """
      system: {name: Sample, stage: production}
      requirements: {survive: node, recovery_time: 1m}
      topology: {regions: {r: {zones: [a, b]}}}
      services: {site: {instances: 2, runs_in: [r/a, r/b]}}
      operations: {browse: {service: site}}
      failure_detection: {ping: {watches: site, method: health-check, interval: 10s, missed: 20, on_suspect: reroute}}
      """, "stop an instance of `site`"
    ),
    (
      """
      services: {web: {}, gateway: {}, maps: {external: true, read_only: true}}
      operations:
        route: {service: web, calls: [gateway], retries: {attempts: 3, by: operation}}
        locate: {service: gateway, calls: [maps], retries: {attempts: 5, by: operation}}
      """, "`route` can prolong an outage of `maps`"
    ),
  ])
  func `a small spec has whole documents that name the right parts`(body: String, phrase: String)
    throws
  {
    let system = body.hasPrefix("system:") ? "" : "system: {name: Sample}\n"
    let report = try check("dsdesign: 1\n\(system)\(body)")
    #expect(report.contains(phrase))
  }

  @Test(arguments: [
    ("Summary(verdict: x)", "raw value"), ("It takes Optional(3) s.", "raw value"),
    ("Stop {{name}}.", "placeholder"), ("Stop {store.name}.", "placeholder"),
    ("Wait $lease first.", "placeholder"), ("Then stop % without warning.", "placeholder"),
    ("## A\n\n## B\ntext", "empty section"), ("# A\n## B\ntext\n## C\n", "empty section"),
    ("**Fix.** Use an outbox here. Use an outbox here.", "repeated sentence"),
    ("### 1. A\nSee steps 1 and 2.", "missing step"),
  ])
  func `each kind of fault is detected`(text: String, kind: String) {
    #expect(OutputFaults.inMarkdown(text).map { String($0.prefix { $0 != ":" }) } == [kind])
  }

  @Test func `faults are detected in a page and in JSON`() throws {
    #expect(OutputFaults.inHTML(##"<h2>A</h2><h2>B</h2><p><a href="#c">nil</a></p>"##).count == 3)
    let problems = try schemaProblems(#"{"surplus": 1, "findings": 2}"#)
    #expect(Set(problems) == [": required", ".surplus: additionalProperties", ".findings: type"])
  }

  private func schemaProblems(_ text: String) throws -> [String] {
    let values = try [BuiltIn.template("report/report.schema.json"), text].map {
      try #require(JSONReader.read(SourceFile(name: "report.json", text: $0)).0)
    }
    return SchemaChecker(values[0]).problems(of: values[1])
  }

  /// Renders every document from one analysis, one design and one set of simulations.
  ///
  /// - Returns: The default report.
  @discardableResult private func check(_ spec: String) throws -> String {
    let result = try Self.session.analyze(
      [SourceFile(name: "system.yaml", text: spec)], options: .init(today: "2026-01-01"))
    let plain = result.presented
    var report = plain
    var data = report
    data.evidence = EvidenceSource(data).evidence(.init(), counterexamplesOf: result.analysis)
    report.evidence.comparisons = data.evidence.comparisons
    var documents = try reviews(of: report)
    for format in ReportFormat.allCases {
      let isDocument = [.markdown, .html].contains(format)
      for detail in isDocument ? ReportOptions.Detail.allCases : [.short] {
        documents["report-\(detail).\(format)"] = try result.pieces(
          of: isDocument ? report : format == .json ? data : plain, format,
          options: .init(detail: detail), triage: Triage(result.findings)
        ).joined()
      }
    }
    for (name, text) in documents {
      let faults =
        name.hasSuffix(".markdown")
        ? OutputFaults.inMarkdown(text)
        : name.hasSuffix(".html") ? OutputFaults.inHTML(text) : OutputFaults.inText(text)
      #expect(Set(faults.map { "\(name): \($0)" }) == [])
      let hasBanner = text.contains(#"<p class="verdict "#)
      #expect(hasBanner == name.hasSuffix(".html"), "\(name)")
    }
    #expect(try schemaProblems(documents["report-short.json"] ?? "") == [])
    return documents["report-short.markdown"] ?? ""
  }

  /// The reviews, the checklists and the decision records, by file name.
  private func reviews(of report: Report) throws -> [String: String] {
    let system = SystemChecklist(report.analysis, plan: ChecklistPlan(report), today: nil)
    let state = system.state(with: [:])
    let checklist = Review.Checklist(state)
    let template = SourceFile(name: "", text: BuiltIn.template("report/review.mustache"))
    let json = ChecklistJSON(state, plan: system.plan).document(
      system: "Sample", file: "system.yaml", answersFile: nil, failed: [])
    var documents = ["checklist.json": JSONWriter.text(json)]
    for detail in ReportOptions.Detail.allCases {
      let isFull = detail == .full
      documents["review-\(detail).markdown"] = try MarkdownReview(
        Review(report.result(isFull ? .full : .short), checklist: checklist)
      ).render(template: template, partials: BuiltIn.partials)
      documents["review-\(detail).html"] = try HTMLReport(
        report.result(isFull ? .full : .short), files: BuiltIn.page
      )
      .review(
        checklist: checklist, template: template, partials: BuiltIn.partials)
      documents["checklist-\(detail).markdown"] = ChecklistMarkdown(
        state, of: system, listsAll: isFull
      )
      .document(inFull: isFull)
    }
    for record in RecordFolder(report.result(.short), files: []).changes() {
      documents["\(record.name).markdown"] = record.text
      documents["plain-\(record.name).markdown"] = PlainRecord.text(of: record.text)
    }
    return documents
  }
}
