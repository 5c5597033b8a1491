import Markup
import ReportModel

/// The report on a new or an existing system, in five sections.
package struct MarkdownReport {
  let result: ReportResult
  /// Whether to add the anchors that the HTML page uses for charts and findings.
  let isForPage: Bool
  let diagramStyle: SequenceDiagram.Style
  /// Whether the sections are for a design review. If so, they add rollbacks, and omit the
  /// requirements and accepted risks, which the review shows separately.
  package var isForReview = false

  var isFull: Bool { result.isFull }
  /// Whether the details of a full report are included in collapsed sections.
  var isFolded: Bool { result.detail == .folded }
  var hasDetails: Bool { isFull || isFolded }
  var steps: [ReportedStep] { result.plan.value.steps }

  package init(
    _ result: ReportResult, isForPage: Bool = false, diagramStyle: SequenceDiagram.Style = .mermaid
  ) {
    (self.result, self.isForPage, self.diagramStyle) = (result, isForPage, diagramStyle)
  }

  /// Renders the report, or throws if the template has a syntax error.
  package func render(_ template: ReportTemplate) throws -> String { try template.render(view) }

  /// The values of the template and its partials.
  package var view: TemplateParts {
    let name = MarkdownText.inline(result.system.name)
    var view: TemplateParts = ["title": isForPage ? name : "Distributed Systems Designer Analysis"]
    view["verdict"] = result.verdict.value.headline.value.markdown
    if isForPage { view["figure"] = TemplateParts(PageAnchor.figures) }
    if isFolded {
      view["fold"] = TemplateParts([
        "estimates": PageAnchor.fold("Guarantees, estimates and assumptions"),
        "end": PageAnchor.foldEnd.mark,
      ])
    }
    if let advice = result.advice?.value {
      view["fold"] = nil
      addAdvice(advice, to: &view)
      return view
    }
    addContext(to: &view)
    addApproach(to: &view)
    addSteps(to: &view)
    addTradeOffs(to: &view)
    addNextSteps(to: &view)
    let footnotes = result.plan.value.footnotes
    if !footnotes.isEmpty { view["footnotes"] = footnotes.joined(separator: "\n") }
    return view
  }

  func limit(_ count: Int) -> Int { result.detail.limit(count) }

  /// A sentence that says where to find the omitted items; `nil` if there are none.
  func omission(_ count: Int, _ noun: String) -> String? {
    count <= 0
      ? nil
      : "`\(isFull ? "--format json" : "--detail full")` has \(Phrasing.count(count, "more \(noun)"))."
  }

  func names(_ names: [String], limit count: Int = 3) -> String {
    result.detail.names(names, limit: count)
  }
}

extension TemplateParts {
  /// The values of the `list` partial; `nil` if there are no items.
  package static func list(_ items: [String]) -> TemplateParts? {
    items.isEmpty ? nil : ["items": items]
  }
}
