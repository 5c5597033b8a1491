import Markup
import Parallel
import ReportModel
import TextFormatting

/// Charts each option's answered, rejected and lost requests over time, around a benchmark's fault.
struct TimelineFigure {
  private let comparison: ReportedEvidence.Benchmark
  private let timelines: [ReportedEvidence.Timeline]
  private let id: String

  private static let (top, height) = (18.0, 36.0)

  /// Returns `nil` if the benchmark has no request timeline.
  init?(_ comparison: ReportedEvidence.Benchmark, index: Int) {
    id = "figure-evidence-\(index)"
    (self.comparison, timelines) = (comparison, comparison.options.compactMap(\.timeline.value))
    if timelines.isEmpty { return nil }
  }

  var figure: PageFigure {
    var markup = HTMLBuilder()
    markup.element("p", ["class": "outcomes"]) { markup in
      for name in ["answered", "refused", "lost"] { markup.element("span", ["class": name], name) }
    }
    for (index, (row, timeline)) in zip(comparison.options, timelines).enumerated() {
      let results = zip(comparison.columns, row.cells).map { "\($0): \($1)." }
      markup.element("p", ["class": "measure"], row.label)
      markup.drawing(
        id: "\(id)-\(index)-0", title: row.label,
        summary: results.joined(separator: " "),
        size: ["class": "timeline", "width": "100%", "height": "74"]
      ) {
        draw(timeline, into: &$0)
      }
    }
    return PageFigure(
      id: id, title: InlineReader.read(comparison.title).plain,
      caption:
        "The outcome of requests, by the time at which they are sent. A lost write was acknowledged first, and a brief loss is drawn wider than it is.",
      svg: markup.text)
  }

  private func draw(_ timeline: ReportedEvidence.Timeline, into markup: inout HTMLBuilder) {
    let count = Double(timeline.answered.count)
    let length = count * Double(timeline.interval)
    func box(_ style: String, from: Double, to: Double, share: Double) {
      markup.element(
        "rect",
        [
          "class": style, "x": ChartText.percent(from), "width": ChartText.percent(to - from),
          "y": ChartText.number(Self.top + Self.height * (1 - share)),
          "height": ChartText.number(Self.height * share),
        ], "")
    }
    box("refused", from: 0, to: 1, share: 1)
    var share = 1.0
    for (index, answered) in timeline.answered.enumerated() {
      share = answered ?? share
      if share > 0 {
        box("answered", from: Double(index) / count, to: Double(index + 1) / count, share: share)
      }
    }
    if let span = timeline.lostSpan {
      let end = Double(span.upperBound) / length
      box(
        "lost", from: min(end - 0.025, Double(span.lowerBound) / length), to: end,
        share: min(1, max(0.06, timeline.lostShare)))
    }
    let start = Double(timeline.fault.lowerBound)
    let x = ChartText.percent(start / length)
    markup.element("line", ["class": "interval", "x1": x, "x2": x, "y1": "14", "y2": "58"], "")
    markup.label("fault", x: x, y: 11, class: "tick")
    func time(_ offset: Double) -> String {
      NumberText.rounded(offset / 1e9, scale: length < 2e10 ? 10 : 1) + " s"
    }
    markup.label("0", x: x, y: 70, class: "tick")
    markup.label(
      time((length - start) / 2), x: ChartText.percent((length + start) / 2 / length), y: 70,
      class: "tick")
    markup.label(time(length - start), x: "100%", y: 70, class: "tick value")
  }
}

extension ReportedEvidence.Option {
  var label: String { title + (isInUse ? " (today)" : isChosen ? " (recommended)" : "") }
}
