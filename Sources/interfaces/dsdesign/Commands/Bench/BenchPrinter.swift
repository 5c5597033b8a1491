import ReportModel
import MarkdownReports
import Evidence
import Benchmarks
import Markup
import ReportBuilder
import SystemIO
import TextFormatting

/// Prints benchmark results as text or Markdown, each part as soon as it is known.
struct BenchPrinter {
  private let format: Bench.Format
  private let earlier: BenchFile?
  /// Text is wrapped to this many columns, unless a table needs more.
  private let width = max(40, Terminal.width(default: 100))
  private var hasPrinted = false

  /// Creates a printer, which prints nothing if `format` is `json`.
  init(format: Bench.Format, earlier: BenchFile?) {
    (self.format, self.earlier) = (format, earlier)
  }

  mutating func show(_ operations: OperationReport) {
    begin(BenchKind.operations.heading, operations.preamble)
    show(operations.tables)
    remark(operations.verdict, under: "Repeatability")
    guard let earlier else { return }
    guard let before = earlier.operations else {
      return compare(["The baseline has no operation benchmarks."])
    }
    let comparison = OperationComparison(operations.results, against: before.results)
    compare(comparison.remarks(now: operations, before: before), changes: comparison.table)
  }

  mutating func show(_ comparisons: BenchComparisons) {
    let changes = earlier.map(comparisons.differences) ?? []
    guard !comparisons.report.comparisons.isEmpty else {
      return remark(["This spec has no decision to benchmark."], under: nil)
    }
    if format == .markdown {
      let parts = [comparisons.markdown] + changes.map { MarkdownText.inline($0) }
      return begin(BenchComparisons.heading, parts)
    }
    begin(BenchComparisons.heading, comparisons.preamble)
    for comparison in comparisons.report.comparisons { show(comparison, file: comparisons.file) }
    compare(changes)
  }

  mutating func show(_ comparison: Comparison, file: String = "") {
    guard format == .text else { return show([comparison.table]) }
    let timeline = ReportedEvidence.Benchmark(comparison, file: file).timelineText ?? ""
    let replay = comparison.replayCommand(file).map { "$ \($0)" }
    let below = timeline.split(separator: "\n").map(String.init) + [replay].compactMap(\.self)
    print(comparison.table.text(width: width) + below.map { "  \($0)\n" }.joined())
  }

  mutating func begin(_ heading: String, _ preamble: [String]) {
    print(text: heading + "\n" + paragraph(preamble), markdown: ["# \(heading)"] + preamble)
  }

  mutating func show(_ tables: [BenchmarkTable]) {
    for table in tables {
      print(format == .text ? table.text(width: width) : table.markdown(level: 2))
    }
  }

  /// Prints how the protocol results differ from the baseline, if there is one.
  mutating func end(_ protocols: ProtocolReport) {
    guard let earlier else { return }
    let now = ProtocolJSON.value(protocols)
    compare(
      earlier.protocols.map { ProtocolJSON.differences(now: now, before: $0) }
        ?? ["The baseline has no protocol benchmarks."])
  }

  private mutating func compare(_ sentences: [String], changes: BenchmarkTable? = nil) {
    if let changes { show([changes]) }
    remark(sentences, under: changes == nil ? "Comparison with the baseline" : nil)
  }

  /// Prints sentences as a remark. The heading appears only in Markdown.
  private mutating func remark(_ sentences: [String], under heading: String?) {
    guard !sentences.isEmpty else { return }
    print(text: paragraph(sentences), markdown: (heading.map { ["## \($0)"] } ?? []) + sentences)
  }

  private func paragraph(_ sentences: [String]) -> String {
    sentences.flatMap { $0.wrapped(to: width) }.joined(separator: "\n") + "\n"
  }

  private mutating func print(text: String, markdown: [String]) {
    print(format == .text ? text : markdown.joined(separator: "\n\n") + "\n")
  }

  private mutating func print(_ part: String) {
    guard format != .json else { return }
    if hasPrinted { Terminal.print("\n") }
    hasPrinted = true
    let part = Terminal.sanitized(part)
    if format == .text { Terminal.printText(part) } else { Terminal.printMarkdown(part) }
  }
}
