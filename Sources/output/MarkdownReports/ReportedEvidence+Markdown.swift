import Markup
import ReportModel

extension ReportedEvidence {
  /// The benchmarks and the command that reproduces them; `nil` if there is none.
  ///
  /// - Parameter isForPage: Whether to mark the places of the charts.
  /// - Parameter indices: The benchmarks to show, if not all.
  /// - Parameter concludes: Whether to restate each table in a sentence.
  package func markdown(isForPage: Bool = false, only indices: [Int]? = nil, concludes: Bool = true)
    -> String?
  {
    let shown = indices ?? Array(benchmarks.indices)
    guard !shown.isEmpty else { return nil }
    let blocks = shown.map { index in
      block(benchmarks[index], concludes: concludes)
        + (isForPage ? "\n\n\(PageAnchor.evidence(index).mark)" : "")
    }
    let machine = machine.map { " CPU times are from \(MarkdownText.inline($0))." }
    let footer =
      "\(MarkdownText.code(command)) repeats this with simulated algorithms, not products"
      + (blocks.contains { $0.contains(" ± ") } ? " (±: 95% interval)." : ".") + (machine ?? "")
    return (blocks + [footer]).joined(separator: "\n\n")
  }

  private func block(_ benchmark: Benchmark, concludes: Bool) -> String {
    func cell(_ text: String) -> String { MarkdownText.cell(MarkdownText.inline(text)) }
    let rows = benchmark.options.map { option in
      let title = cell(option.title)
      return [(option.isChosen ? "**\(title)**" : title) + (option.isInUse ? " (today)" : "")]
        + option.cells.map(cell)
    }
    return [
      "**\(benchmark.title).** \(benchmark.setup)",
      MarkdownText.table(([benchmark.heading] + benchmark.columns).map(cell), rows),
      concludes
        ? benchmark.conclusion
          + (benchmark.replay.map { " Replay: \(MarkdownText.code($0))." } ?? "") : nil,
    ].compactMap(\.self).joined(separator: "\n\n")
  }
}
