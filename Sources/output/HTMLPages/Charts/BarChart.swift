import Markup

/// A horizontal bar chart that starts at zero and labels each bar with its value.
///
/// The chart fills the available width but its text does not scale, so it is readable on any
/// screen.
struct BarChart {
  struct Bar {
    let label: String
    /// The bar's value, which must not be negative. A value that is not finite fills the row.
    let value: Double
    /// The formatted value.
    let shown: String
    var tone = Tone.plain
    /// The range of uncertainty, such as a confidence interval.
    var interval: ClosedRange<Double>?
  }

  /// The color of a bar. The bar's label conveys the same information as the color.
  enum Tone: String { case plain, good, bad }

  /// The prefix of the chart's element IDs, which must be unique on the page.
  let id: String
  let title: String
  /// A one-sentence text alternative.
  let summary: String
  let bars: [Bar]
  /// The value that fills a row. Defaults to the largest value.
  var maximum: Double?

  private static let row = 46.0
  /// The width of a chart on a phone screen, in pixels.
  private static let narrowest = 290.0
  /// The number of label characters that fit on a phone screen. Longer labels wrap.
  static let labelLength = 40
  private static let lineHeight = 16.0

  /// The fraction of the chart's width that the bars use. The remainder leaves room for the longest
  /// value label on a phone screen.
  var width: Double {
    let values = ChartText.width(of: bars.map(\.shown), characterWidth: 8)
    return min(0.68, max(0.2, 1 - values / Self.narrowest))
  }

  var svg: String {
    let all = bars.flatMap { [$0.value, $0.interval?.upperBound ?? 0] }.filter(\.isFinite)
    let full = max(maximum ?? all.max() ?? 0, .leastNormalMagnitude)
    let labels = bars.map { ChartText.lines(of: $0.label, columns: Self.labelLength) }
    let heights = labels.map { Self.row + Self.lineHeight * Double(max(0, $0.count - 1)) }
    var markup = HTMLBuilder()
    markup.drawing(
      id: id, title: title, summary: summary,
      size: [
        "class": "bars", "width": "100%",
        "height": ChartText.number(heights.reduce(4, +)),
      ]
    ) { markup in
      var top = 0.0
      for (index, bar) in bars.enumerated() {
        for (row, line) in labels[index].enumerated() {
          markup.label(line, x: "0", y: top + 14 + Self.lineHeight * Double(row), class: "label")
        }
        top += heights[index]
        draw(bar, at: top - Self.row, full: full, into: &markup)
      }
    }
    return markup.text
  }

  private func draw(_ bar: Bar, at top: Double, full: Double, into markup: inout HTMLBuilder) {
    func share(_ value: Double) -> Double {
      width * (value.isFinite ? min(1, max(0, value / full)) : 1)
    }
    markup.open("text", ["class": "value", "x": "100%", "y": ChartText.number(top + 32)])
    markup.add(bar.shown)
    markup.close("text", isLast: true)
    let y = ChartText.number(top + 21)
    markup.element(
      "rect",
      [
        "class": "track", "x": "0", "y": y, "width": ChartText.percent(width), "height": "14",
      ], "")
    markup.element(
      "rect",
      [
        "class": "bar \(bar.tone.rawValue)", "x": "0", "y": y,
        "width": ChartText.percent(share(bar.value)), "height": "14",
      ], "")
    if let interval = bar.interval {
      markup.element(
        "line",
        [
          "class": "interval", "x1": ChartText.percent(share(interval.lowerBound)),
          "x2": ChartText.percent(share(interval.upperBound)),
          "y1": ChartText.number(top + 28), "y2": ChartText.number(top + 28),
        ], "")
    }
    markup.addMarkup("\n")
  }
}
