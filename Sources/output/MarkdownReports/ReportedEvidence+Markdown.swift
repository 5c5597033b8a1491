import Markup
import ReportModel

extension ReportedEvidence {
  /// How a report draws the requests around each fault.
  package enum Charts: Sendable {
    case none
    /// A mark for the page's figure.
    case page
    /// Lines of block characters.
    case text
  }

  /// The benchmarks and the command that reproduces them; `nil` if there is none.
  ///
  /// - Parameter indices: The benchmarks to show, if not all.
  package func markdown(charts: Charts = .none, only indices: [Int]? = nil) -> String? {
    let shown = indices ?? Array(benchmarks.indices)
    guard !shown.isEmpty else { return nil }
    let blocks = shown.map { index in
      let chart: String? =
        switch charts {
        case .none: nil
        case .page: PageAnchor.evidence(index).mark
        case .text: benchmarks[index].timelineText.map { "```text\n\($0)```" }
        }
      return block(benchmarks[index]) + (chart.map { "\n\n\($0)" } ?? "")
    }
    let machine = machine.map { " CPU times are from \(MarkdownText.inline($0))." }
    let footer =
      "\(MarkdownText.code(command)) repeats this with simulated algorithms, not products"
      + (blocks.contains { $0.contains(" ± ") } ? " (±: 95% interval)." : ".") + (machine ?? "")
    return (blocks + [footer]).joined(separator: "\n\n")
  }

  private func block(_ benchmark: Benchmark) -> String {
    func cell(_ text: String) -> String { MarkdownText.cell(MarkdownText.inline(text)) }
    let rows = benchmark.options.map { option in
      let title = cell(option.title)
      return [(option.isChosen ? "**\(title)**" : title) + (option.isInUse ? " (today)" : "")]
        + option.cells.map(cell)
    }
    return [
      "**\(benchmark.title).** \(benchmark.setup)",
      MarkdownText.table(([benchmark.heading] + benchmark.columns).map(cell), rows),
      benchmark.conclusion
        + (benchmark.replay.map { " Replay: \(MarkdownText.code($0))." } ?? ""),
    ].compactMap(\.self).joined(separator: "\n\n")
  }
}

extension MarkdownReport {
  var benchmarks: String? {
    result.evidence.markdown(charts: isForPage ? .page : diagramStyle == .text ? .text : .none)
  }
}
