import JSONDocument
import DataFormats
import Testing

@testable import ReportBuilder
@testable import ReportDiff

@Suite struct BudgetReportTests {
  private static func report(rate: Int, service: String = "api") throws -> Report {
    try Sample.report(
      """
      dsdesign: 1
      system: {name: Shop}
      services: {"\(service)": {instances: 2, concurrency: 5}}
      operations: {show: {service: "\(service)", rate: \(rate)/s, duration: 100ms}}
      """)
  }

  @Test func `the report names the first bottleneck and shows its sum`() throws {
    let text = try Sample.markdown(Self.report(rate: 40))
    #expect(
      text.contains(
        "The first bottleneck is the `api` workers budget, which runs out at 2.5 × today's peak."))
    #expect(
      text.contains(
        "| `api` workers | peak | 4 | 10 | 40% | 2.5 × peak | 40/s × 100 ms (`show`) = 4 busy"))
  }

  @Test func `a name cannot add a column to the table`() throws {
    let lines = try Sample.markdown(Self.report(rate: 40, service: "a|b")).split(separator: "\n")
    let header = try #require(lines.firstIndex { $0.hasPrefix("| budget |") })
    #expect(cells(lines[header + 2]) == cells(lines[header]))
  }

  @Test func `JSON has the demand, the limit and the utilization`() throws {
    let budget = try #require(
      JSONReport(Self.report(rate: 120).result()).value["budgets"]?.items?.first)
    #expect(["demand", "limit", "utilization"].map { budget[$0]?.number } == [12, 10, 1.2])
    #expect(budget["status"]?.text == "over")
  }

  @Test func `diff shows a budget that got tighter`() throws {
    let (old, new) = try (
      JSONReport(Self.report(rate: 40).result()).value,
      JSONReport(Self.report(rate: 60).result()).value
    )
    #expect(
      BudgetChange.lines("Tighter", BudgetChange.changes(old, new)) == [
        "Tighter: `api` workers 40% → 60%."
      ])
    #expect(BudgetChange.changes(new, old).map(\.isTighter) == [false])
    #expect(BudgetChange.changes(old, old).isEmpty)
    // Use a report that has no budgets, as older versions wrote it.
    #expect(BudgetChange.changes(["dsdesign": 1], new).isEmpty)
  }
}
