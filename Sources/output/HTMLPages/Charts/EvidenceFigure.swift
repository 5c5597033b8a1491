import Evidence
import Markup
import Reporting

/// Bar charts of a comparison's key results.
struct EvidenceFigure {
  let comparison: Comparison
  /// The index among all comparisons, which makes the element IDs unique.
  let index: Int

  /// The figure, or `nil` if all options have the same results.
  var figure: PageFigure? {
    var markup = HTMLBuilder()
    for chart in comparison.columns.indices.compactMap(chart) {
      markup.element("p", ["class": "measure"], chart.title)
      markup.addMarkup(chart.svg)
    }
    guard !markup.text.isEmpty else { return nil }
    return PageFigure(
      id: "figure-evidence-\(index)", title: comparison.title,
      caption: "The results from the table above in which the options differ.", svg: markup.text)
  }

  /// Charts a column; `nil` if it is the same in every row.
  private func chart(_ column: Int) -> BarChart? {
    let figures = comparison.rows.compactMap { $0.figures[column] }
    guard figures.count == comparison.rows.count, Set(figures.map(\.text)).count > 1 else {
      return nil
    }
    let bars = zip(comparison.rows, figures).map { row, figure in
      BarChart.Bar(
        label: row.title + (row.isInUse ? " (today)" : row.isChosen ? " (recommended)" : ""),
        value: figure.value, shown: figure.text, tone: row.isChosen ? .good : .plain)
    }
    return BarChart(
      id: "figure-evidence-\(index)-\(column)-0", title: comparison.columns[column],
      summary: bars.map { "\($0.label): \($0.shown)." }.joined(separator: " "), bars: bars,
      maximum: nil)
  }
}
