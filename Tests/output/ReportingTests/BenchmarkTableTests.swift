import Benchmarks
import CommandReports
import ReportBuilder
import Testing

struct BenchmarkTableTests {
  @Test func `Markdown omits optional columns and escapes cells`() {
    let table = BenchmarkTable(
      "clock", remark: "What it costs.",
      columns: [.init("nodes"), .init("merge ns"), .init("", isOptional: true)],
      rows: [["a|b", "12.5", "█"]])
    #expect(
      table.markdown(level: 2)
        == "## clock\n\nWhat it costs.\n\n| nodes | merge ns |\n| --: | --: |\n| a\\|b | 12.5 |\n")
  }
}
