import DesignReview
import Diagnostics
import Expressions
import Knowledge
import MarkdownReports
import Markup
import ReportModel

/// The content that an HTML page adds to its Markdown document, keyed by `PageMarker` name.
package struct PageParts {
  /// The HTML of the charts and controls. Each replaces a `PageMarker` that is alone on its line.
  package var figures: [String: String] = [:]
  /// The tags for the sections and table rows of findings.
  package var findings: [String: FindingTag] = [:]
  /// The CSS class that colors the verdict.
  var verdictStyle = "note"

  /// The attributes that a page uses to style, filter and link to a finding.
  package struct FindingTag {
    /// The zero-based position of the finding in the report.
    let index: Int
    /// The rule IDs and plain-text titles by which the document refers to the finding.
    let rules: [String]
    let titles: [String]
    package let severity: Severity
    /// The indices of the affected operations in the filter's list; `nil` if all are affected.
    package let operations: [Int]?

    /// The element ID that links lead to.
    var id: String { Self.id(index) }
    static func id(_ index: Int) -> String { "finding-\(index + 1)" }
    /// The name of the figure that quotes the spec.
    var excerpt: String { "source-\(index)" }
  }

  /// Returns the finding whose `PageMarker` appears in the text of a heading or table cell.
  func finding(in text: [Inline]) -> FindingTag? {
    text.marks.lazy.compactMap { findings[$0] }.first
  }

  /// Creates the parts of a page that has only text.
  package init() {}

  /// Builds the charts, controls and finding tags of a report.
  ///
  /// - Parameter hasIDs: Whether the document refers to its findings as F1, F2 and so on.
  package init(_ result: ReportResult, hasIDs: Bool = false) {
    let charts = result.charts.value
    verdictStyle =
      switch result.verdict.value.status {
      case .notReady: "critical"
      case .incomplete, .toVerify, .atRisk: "medium"
      case .nothingSerious, .recommended: "low"
      case .nothingFound: "clear"
      }
    figures[PageAnchor.topology.text] = TopologyFigure(topology: charts.topology).figure?.html
    figures[PageAnchor.dataFlow.text] =
      FlowFigure.dataFlow(hasIDs ? charts.dataFlow.marked(with: "F") : charts.dataFlow)?.html
    for lifecycle in charts.lifecycles { add(lifecycle, at: .lifecycle(lifecycle.index)) }
    figures[PageAnchor.latency.text] = LatencyFigure(latencies: charts.latencies).figure?.html
    figures[PageAnchor.staleness.text] = StalenessFigure(reads: charts.staleness).figure?.html
    for (index, benchmark) in result.evidence.benchmarks.enumerated() {
      figures[PageAnchor.evidence(index).text] =
        EvidenceFigure(comparison: benchmark, index: index).figure?.html
    }
    let (operations, presented) = (
      charts.operations, result.problems.value.prefix(ReportResult.rowLimit)
    )
    for (index, finding) in presented.enumerated() {
      let titles = finding.findings.map(\.rule.title).uniqued().map { InlineReader.read($0).plain }
      let tag = FindingTag(
        index: index, rules: finding.rules, titles: titles + [finding.name],
        severity: finding.severity,
        operations: finding.operations.map(Set.init).map { names in
          operations.indices.filter { names.contains(operations[$0]) }
        })
      findings[PageAnchor.finding(index).text] = tag
      figures[PageAnchor.trace(index).text] = finding.evidence.map {
        SequenceFigure(trace: $0.trace, index: index).figure.html
      }
      // Show excerpts only from a spec, because deployment files can contain secrets.
      guard result.system.hasSpec else { continue }
      figures[tag.excerpt] = SourceExcerpt.html(finding.places.map(\.location))
    }
    // Leave the overview empty for a proposal, whose page has no finding cards to link to.
    let brief = result.system.isProposal ? [] : result.briefProblems.value
    figures[Review.overview] = FindingsOverview(findings: brief, hasIDs: hasIDs).html
    // A report with collapsed details shows minor findings as list items. Exclude them from the
    // filter, which applies only to finding cards.
    let cards = presented.prefix(result.detail == .folded ? result.plan.value.steps.count : .max)
    let filter = FilterControls(
      severities: Severity.allCases.reversed().filter { severity in
        cards.contains { $0.severity == severity }
      }, operations: operations, count: cards.count)
    figures[PageAnchor.findingsFilter.text] = filter.html("Filter the detailed findings")
  }

  private mutating func add(_ lifecycle: LifecycleDiagram, at anchor: PageAnchor) {
    figures[anchor.text] = FlowFigure.lifecycle(lifecycle, at: anchor)?.html
  }
}

/// The controls that filter findings. They require JavaScript, so they are hidden until the page's
/// script runs.
struct FilterControls {
  let severities: [Severity]
  let operations: [String]
  /// The number of cards to filter.
  let count: Int

  /// Renders the controls, or returns `nil` if there are too few findings to filter. `label` is the
  /// accessible name, which must be unique on the page.
  func html(_ label: String) -> String? {
    guard count > 1 else { return nil }
    var markup = HTMLBuilder()
    markup.open("form", ["class": "filter", "hidden": "", "aria-label": label])
    markup.element("fieldset") { markup in
      markup.element("legend", [:], "Severity")
      for severity in severities {
        markup.open("label")
        markup.addMarkup(
          "<input type=\"checkbox\" name=\"severity\" value=\"\(severity.rawValue)\" checked>")
        markup.add(" \(severity.rawValue)")
        markup.close("label")
      }
    }
    if operations.count > 1 {
      markup.element("label") { markup in
        markup.add("Operation ")
        markup.element("select", ["name": "operation"]) { markup in
          markup.element("option", ["value": ""], "all")
          for (index, name) in operations.enumerated() {
            markup.element("option", ["value": "\(index)"], name)
          }
        }
      }
    }
    markup.element("button", ["type": "reset"], "Show all")
    markup.element("p", ["class": "count"], "")
    markup.close("form", isLast: true)
    return markup.text
  }
}
