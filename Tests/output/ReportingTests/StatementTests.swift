import Analysis
import Diagnostics
import Expressions
import Testing

@testable import ReportBuilder

/// Statements in the default report that must agree with the spec.
struct StatementTests {
  private static func report(_ body: String) throws -> Report {
    try Sample.report(
      """
      dsdesign: 1
      system: {name: Shop}
      topology:
        regions: {us: {zones: [a, b]}, eu: {zones: [a]}}
        links: [{between: [us, eu], rtt: 100ms}]
      \(body)
      """)
  }

  @Test func `two changes to one line form one hunk`() throws {
    let report = try Self.report(
      """
      services: {up: {external: true}}
      operations: {go: {calls: [up], retries: {attempts: unbounded, backoff: constant}}}
      """)
    let patch = try #require(report.result(.short).plan.value.steps.compactMap(\.patch).first)
    #expect(
      patch.ranges(of: "@@ ").count == 1 && patch.contains("backoff: exponential, jitter: true"))
  }

  @Test func `a long job has no latency estimate`() throws {
    let report = try Self.report(
      """
      stores: {db: {product: postgresql, replicas: [us/a]}}
      data: {sale: {store: db}}
      operations: {export: {reads: [sale], from: [us], duration: 5h}, show: {reads: [sale], from: [us]}}
      """)
    #expect(report.analysis.numbers.operations.map { $0.latency == nil } == [true, false])
  }

  @Test func `an operation that writes an index itself waits for it`() throws {
    let report = try Self.report(
      """
      services: {api: {runs_in: [eu/a]}}
      stores:
        db: {product: postgresql, replicas: [eu/a]}
        search: {product: elasticsearch, role: search-index, replicas: [us/a]}
      data: {page: {store: db}, hit: {store: search}}
      operations: {edit: {service: api, from: [eu], writes: [page, hit], coordinated_by: none}}
      """)
    let latency = try #require(report.analysis.numbers.operations[0].latency)
    #expect(latency.milliseconds(atQuantile: 0.5) >= 100)
  }

  @Test func `a guarantee that does not cover the reads says so`() throws {
    let report = try Self.report(
      """
      stores: {db: {product: postgresql}, olap: {product: clickhouse, replicas: [us/a, us/b]}}
      data: {usage: {store: olap}, invoice: {store: db, class: money, invariants: [unique]}}
      operations: {bill: {reads: [usage], writes: [invoice], guard: unique-index}}
      """)
    #expect(OperationRows(analysis: report.analysis).rows[0].gets.hasSuffix("(writes only)"))
  }

  @Test func `a read replica is not needed for a commit`() throws {
    let report = try Self.report(
      """
      stores:
        db:
          product: rds-postgres
          settings: {multi_az: true}
          replicas: [{place: us/a, role: leader}, {place: us/b, role: standby}, {place: us/b, role: follower}]
      data: {sale: {store: db}}
      operations: {sell: {writes: [sale]}}
      """)
    #expect(report.analysis.facts.all(.store)[0].record["zone_loss_stops"] == .bool(false))
  }

  @Test func `the editor's statuses and fixes agree with its findings and decisions`() throws {
    let report = try Sample.verified(Sample.file("templates/systems/collaborative-editor.yaml"))
    let row = OperationRows(analysis: report.analysis).rows.first { $0.name == "compact-document" }
    #expect(row?.verdict == "**high** risk in `compaction-leader`")
    let tree = try #require(
      report.result(.short).plan.value.steps.first {
        $0.rules.contains("last-writer-drops-members")
      })
    #expect(
      tree.edits == ["data.folder-tree.conflict: merge"])
  }

  @Test func `a field that a finding's fix sets is not also asked about`() throws {
    let spec = """
      dsdesign: 1
      system: {name: Issues}
      stores: {db: {product: postgresql}, bus: {product: kafka}}
      data: {issue: {store: db, class: content}}
      operations:
        edit: {writes: [issue], publishes: {Changed: {to: bus, when: after-commit}}}
        index: {consumes: {Changed: {from: bus}}, reads: [issue], idempotent: true}
      """
    let analysis = try Sample.verified(SourceFile(name: "system.yaml", text: spec)).analysis
    #expect(analysis.findings.contains { $0.rule.id == "event-beside-the-write" && !$0.isPresumed })
    #expect(!analysis.questions.flatMap(\.facts).contains("operations.edit.publishes.Changed.via"))
  }
}
