import Analysis
import Knowledge
import Testing

@testable import Reporting

/// The next steps of the JSON report match the plan and can be taken right away.
@Suite struct NextStepsTests {
  private static func next(_ report: Report) -> [String] {
    NextSteps(report: report, text: \.sentence, plain: { $0 }, name: { "`\($0)`" }).steps
  }

  @Test(arguments: Sample.starters)
  func `the first step fixes the most severe finding`(_ starter: String) throws {
    let report = try Sample.starter(starter)
    let finding = try #require(report.analysis.findings.max { $0.rule.severity < $1.rule.severity })
    #expect(Self.next(report)[0].contains("`\(finding.rule.id)`"))
  }

  @Test func `setting changes come before code changes`() throws {
    let first = try #require(NextSteps.worstFirst(Sample.starter("order-platform").analysis).first)
    #expect(first.changes.contains { ($0.store, $0.setting, $0.to) == ("events", "acks", "all") })
  }

  @Test func `a finding that the first step fixes is not repeated`() throws {
    let next = try Self.next(Sample.starter("order-platform"))
    let first = next.filter { $0.hasPrefix("First") || $0.hasPrefix("Then") }
    #expect(first.count == 3)
    #expect(first.count { $0.contains("`orders-db`") && $0.contains("loses-writes`") } == 1)
  }

  @Test func `the most severe remaining findings are listed`() throws {
    let next = try Self.next(Sample.starter("order-platform"))
    let rest = try #require(next.first { $0.hasPrefix("Most severe remaining findings: ") })
    #expect(rest.contains("(`") && !rest.contains("retry storm"))
    #expect(!rest.contains("replication is asynchronous"))
  }

  @Test func `a design without findings has no first step`() throws {
    let next = try Self.next(
      Sample.report("dsdesign: 1\nsystem: {name: Shop}\noperations: {look: {}}")
    )
    #expect(!next.contains { $0.hasPrefix("First") })
    #expect(next.contains { $0.hasPrefix("No urgent problems.") })
  }

  @Test(arguments: [("399ms", true), ("100ms", false)])
  func `a missed SLO has a step, however narrow the miss`(
    callee: String, isMissed: Bool
  ) throws {
    let next = try Self.next(
      Sample.report(
        """
        dsdesign: 1
        system: {name: Shop}
        topology: {regions: {r: {zones: [a, b]}}}
        services:
          shop: {runs_in: [r/a, r/b]}
          bank: {external: true, latency: {p50: 50ms, p99: \(callee)}}
        operations:
          look:
            {service: shop, calls: [bank], from: [r], timeout: 3s, requirements: {latency: {p99: 400ms}}}
        """)
    )
    #expect(next.contains { $0.hasPrefix("First: ") } == isMissed)
  }

  @Test func `a step shows only the first sentence of a fix`() {
    #expect(
      StepLine.firstSentence(
        "Write to a majority of the replicas. Only that survives a region outage.")
        == "Write to a majority of the replicas.")
    #expect(
      StepLine.firstSentence("Set it to 1. or less of that") == "Set it to 1. or less of that")
  }
}
