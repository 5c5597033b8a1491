import Markup
import ReportModel

/// The chart of a benchmark. It is a timeline of requests if the benchmark has that data, and otherwise
/// a bar chart of each column.
struct EvidenceFigure {
  let comparison: ReportedEvidence.Benchmark
  /// The benchmark's index in the report, which makes the element IDs unique.
  let index: Int

  /// The figure, or `nil` if all options have the same results.
  var figure: PageFigure? {
    if let timeline = TimelineFigure(comparison, index: index) { return timeline.figure }
    var markup = HTMLBuilder()
    for chart in comparison.columns.indices.compactMap(chart) {
      markup.element("p", ["class": "measure"], chart.title)
      markup.addMarkup(chart.svg)
    }
    guard !markup.text.isEmpty else { return nil }
    return PageFigure(
      id: "figure-evidence-\(index)", title: InlineReader.read(comparison.title).plain,
      caption: "The results from the table above in which the options differ.", svg: markup.text)
  }

  /// Returns a bar chart of one column of the benchmark's results; `nil` if all options have the same value.
  private func chart(_ column: Int) -> BarChart? {
    let figures = comparison.options.map { $0.figures[column] }
    guard Set(figures.map(\.text)).count > 1 else { return nil }
    let bars = zip(comparison.options, figures).map { row, figure in
      BarChart.Bar(
        label: row.label,
        value: figure.value, shown: figure.text, tone: row.isChosen ? .good : .plain)
    }
    return BarChart(
      id: "figure-evidence-\(index)-\(column)-0", title: comparison.columns[column],
      summary: bars.map { "\($0.label): \($0.shown)." }.joined(separator: " "), bars: bars,
      maximum: nil)
  }
}
