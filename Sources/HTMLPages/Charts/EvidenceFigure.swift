import Evidence
import Markup
import Reporting

/// Bar charts of the simulation results that support a decision.
struct EvidenceFigure {
  let comparison: Comparison
  /// The index among all comparisons, which makes the element IDs unique.
  let index: Int

  /// The figure, or `nil` if all options have the same results.
  var figure: PageFigure? {
    let charts = comparison.columns.enumerated().compactMap { place, column in
      chart(place, column.title, id: "figure-evidence-\(index)-\(place)")
    }
    guard !charts.isEmpty else { return nil }
    var markup = HTMLBuilder()
    for chart in charts {
      markup.element("p", ["class": "measure"], Phrasing.capitalized(chart.title))
      markup.addMarkup(chart.svg)
    }
    return PageFigure(
      id: "figure-evidence-\(index)", title: "Evidence for \(comparison.subject)",
      caption:
        "Timings from these simulations. The table also shows any losses.",
      svg: markup.text)
  }

  /// Charts a column's first duration or fraction; `nil` if it is the same in every row.
  private func chart(_ column: Int, _ title: String, id: String) -> BarChart? {
    let shown = comparison.rows.compactMap { row in
      row.figures[column].first { $0.measure.unit != "count" }.map { (row: row, figure: $0) }
    }
    guard Set(shown.map(\.figure.phrase)).count > 1 else { return nil }
    let bars = shown.map { row, figure in
      BarChart.Bar(
        label: label(row), value: figure.lastsWholeFault ? .infinity : figure.value ?? 0,
        shown: figure.text, tone: row.isChosen ? .good : .plain)
    }
    let isShare = shown[0].figure.measure.unit == "share"
    let what =
      isShare ? ": response rate" : shown[0].figure.measure == .unavailable ? ": downtime" : ""
    return BarChart(
      id: id, title: title + what,
      summary: bars.map { "\($0.label): \($0.shown)." }.joined(separator: " "), bars: bars,
      maximum: isShare ? 1 : nil)
  }

  private func label(_ row: Comparison.Row) -> String {
    let marks = [row.isChosen ? "recommended" : nil, row.isInUse ? "in use" : nil].compactMap(
      \.self)
    let title = InlineReader.read(MarkdownText.fragment(row.title)).plain
    guard !marks.isEmpty else { return title }
    // Truncate only the title, so that the suffix, such as "(recommended)", stays visible.
    let mark = " (\(marks.joined(separator: ", ")))"
    return ChartText.truncated(title, to: BarChart.labelLength - mark.count) + mark
  }
}
