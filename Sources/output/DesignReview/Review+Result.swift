import MarkdownReports
import Markup
import Parallel
import ReportModel
import SystemModel

extension Review {
  /// Builds the review of a result, including the failure checklist if there is one.
  ///
  /// - Parameter isForPage: Whether to emit placeholders for an HTML page.
  package init(_ result: ReportResult, checklist: Checklist? = nil, isForPage: Bool = false) {
    let work = ChecklistWork(checklist?.gaps ?? [], in: result)
    let result = work.joining(result)
    let (content, charts) = (result.review.value, result.charts.value)
    (isFull, isProposal) = (result.isFull, result.system.isProposal)

    name = MarkdownText.inline(result.system.name)
    (file, counts) = (MarkdownText.code(result.system.file.name), content.size)
    date = result.system.date.map { MarkdownText.inline($0) }
    summary =
      SummarySection(result: result, checklist: checklist, checklistWork: work).summary
    let stated = content.author
    author = stated.problem == nil && (stated.nonGoals + stated.rationale).isEmpty ? nil : stated
    options = result.options.map { Options($0, of: result) }
    var sections = Self.sections(of: result, isForPage: isForPage, isForReview: true)
    if let first = result.plan.value.steps.first, result.options?.isShared(first) == true {
      sections["summary"] = "Build the chosen option, with the changes in the steps below."
    }
    (report, failures) = (sections.templateValue, sections["failures"]?.templateValue)
    proposal = Once {
      result.system.isProposal
        ? Self.sections(of: result, isForPage: isForPage, isForReview: false).templateValue : nil
    }
    let details = content.details
    let described = Once {
      result.target.value.flatMap { target in details.value.target.map { (target, $0) } }
    }
    design = Once { described.value.map { Self.summary($0.0, of: result.advice?.value) } }
    target = Once { described.value.map(Self.view)?.templateValue }
    recommendation = result.recommendation.value.summary
    decisionTable = MarkdownReport(result, isForPage: isForPage).decisions
    hasTopology = !charts.topology.regions.isEmpty
    topology = charts.topology.diagram
    topologyChanges = MarkdownText.table(
      ["component", "today", "target"],
      charts.topology.changes.prefix(ReportResult.rowLimit).map { $0.map(MarkdownText.cell) })
    dataFlow = Once { Diagram(dataFlow: charts.dataFlow) }
    architecture = Once { Diagram(dataFlow: charts.dataFlow.marked(with: "F")) }
    lifecycles = charts.lifecycles.map {
      StateDiagram(
        item: MarkdownText.code($0.item), mermaid: $0.mermaid,
        mark: isForPage ? PageAnchor.lifecycle($0.index).mark : "")
    }
    (decisions, self.checklist) = (Decisions(alternatives: content.alternatives), checklist)
    (survival, questions) = (Once { details.value.survival }, Once { details.value.questions })
    (guarantees, references) = (content.guarantees, Once { details.value.references })
    benchmarks = Once { result.evidence.markdown(charts: isForPage ? .page : .none) }
    findings = Once { FindingsSection(result: result, isForPage: isForPage).findings }
    plan = PlanSection(result: result, gaps: work.added).plan
    acceptedRisks = Self.risks(result.risks.value)
    signOff = SignOffSection(result: result, risks: acceptedRisks).rows
    let marks = [Self.banner, Self.overview].map { ($0, PageMarker.text($0)) }
    figure = isForPage ? PageAnchor.figures.merging(marks) { first, _ in first } : nil
  }

  /// The `PageMarker` name of the verdict paragraph, which an HTML page shows as a colored banner.
  package static let banner = "banner"
  /// The `PageMarker` name of the findings table that ends the summary of a printed report.
  package static let overview = "overview"

  /// The values for the partials that render the report's sections.
  private static func sections(of result: ReportResult, isForPage: Bool, isForReview: Bool)
    -> TemplateParts
  {
    var document = MarkdownReport(result, isForPage: isForPage)
    document.isForReview = isForReview
    var view = document.view
    // Inherit the `figure` template variable from the review, because the review's version has
    // all of the report's chart placeholders as well as its own.
    view.inherit("figure")
    return view
  }

  /// Formats names as code spans, truncating long lists.
  static func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: 4, style: MarkdownText.tableCode)
  }

  private static func summary(_ target: ReportedTarget, of advice: ReportedAdvice?) -> TargetSummary
  {
    let migration = [target.migrationQuestion].compactMap(\.self) + target.migration
    return TargetSummary(
      summary: target.summary, relaxed: (advice?.tradeOffs ?? []).map(Line.init),
      choices: (advice?.reasons ?? []).map(Line.init),
      steps: ((advice?.steps ?? []) + migration).map(Line.init))
  }

  /// Returns the variables that templates read from the review's `target` property.
  private static func view(_ target: ReportedTarget, _ more: ReviewContent.Target) -> TemplateParts
  {
    var view: TemplateParts = ["summary": target.summary]
    view["blueprints"] = target.blueprints
    view["diagram"] = more.dataFlow.markdown
    view["designs"] = more.operations?.view
    view["migration"] = TemplateParts(numbering: target.migration)
    view["command"] = more.command
    return view
  }

  private static func risks(_ risks: [ReportedRisk]) -> [AcceptedRisk] {
    func cell(_ text: String?) -> String? {
      text.map { MarkdownText.cell(MarkdownText.inline($0)) }
    }
    return risks.enumerated().map { index, risk in
      let entry = risk.acceptance
      return .init(
        id: "R\(index + 1)",
        risk:
          "\(MarkdownText.cell(MarkdownText.fragment(Phrasing.capitalized(risk.title)))) (`\(risk.id)`): \(MarkdownText.tableCode(risk.subject))",
        severity: risk.severity.rawValue,
        owner: cell(entry?.owner) ?? (risk.lacksOwner ? "**none**" : "–"),
        because: cell(entry?.because) ?? "no reason given",
        until: cell(entry?.until).map {
          entry?.isExpired == true ? "\($0); **expired**, so the risk is open again" : $0
        } ?? "further notice")
    }
  }
}
