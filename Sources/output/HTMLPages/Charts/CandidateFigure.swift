import Markup
import ReportModel
import TextFormatting

/// Bar charts of the cost and latency of the chosen design and of its alternatives.
struct CandidateFigure {
  typealias Candidate = ReportedCharts.Candidate

  /// The chosen design, followed by its alternatives.
  let candidates: [Candidate]

  /// The figure, or `nil` if there are no alternatives.
  var figure: PageFigure? {
    guard candidates.count > 1 else { return nil }
    let cost = chart("cost", "Cost a month") { ($0.dollars, $0.costText) }
    var charts = [cost]
    var caption = "The costs are estimates at list prices."
    if let (name, differs) = telltaleOperation {
      charts.append(
        chart("latency", "Estimated p99 of \(name)") { candidate in
          let (_, time, isBound) = candidate.latencies.first { $0.operation == name }!
          return (time, (isBound ? "at least " : "") + NumberText.milliseconds(time))
        })
      caption +=
        differs
        ? " The latency is that of the request on which the designs differ most."
        : " The latency is that of the slowest request that all designs share."
    }
    var markup = HTMLBuilder()
    markup.element("div", ["class": "panels"]) { markup in
      for chart in charts {
        markup.element("div") { markup in
          markup.element("p", ["class": "measure"], chart.title)
          markup.addMarkup(chart.svg)
        }
      }
    }
    return PageFigure(
      id: "figure-candidates", title: "The designs compared", caption: caption, svg: markup.text)
  }

  /// The operation whose latency is charted: the one whose p99 differs most between the designs, or
  /// the slowest if none differs by more than 10%.
  private var telltaleOperation: (name: String, differs: Bool)? {
    let shared = candidates[0].latencies.map(\.operation).compactMap {
      name -> (name: String, ratio: Double, time: Double)? in
      let times = candidates.compactMap { $0.latencies.first { $0.operation == name }?.p99 }.filter
      { $0 > 0 && $0.isFinite }
      return times.count < candidates.count ? nil : (name, times.max()! / times.min()!, times[0])
    }
    if let widest = shared.max(by: { $0.ratio < $1.ratio }), widest.ratio > 1.1 {
      return (widest.name, true)
    }
    return shared.max { $0.time < $1.time }.map { ($0.name, false) }
  }

  private func chart(_ id: String, _ title: String, measure: (Candidate) -> (Double, String))
    -> BarChart
  {
    let bars = candidates.enumerated().map { index, candidate in
      let (value, shown) = measure(candidate)
      return BarChart.Bar(
        label: InlineReader.read(candidate.title).plain, value: value, shown: shown,
        tone: index == 0 ? .good : .plain)
    }
    return BarChart(
      id: "figure-candidates-\(id)", title: title,
      summary: bars.map { "\($0.label): \($0.shown)." }.joined(separator: " "), bars: bars)
  }
}
