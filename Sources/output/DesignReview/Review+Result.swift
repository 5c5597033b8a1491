import Grouping
import MarkdownReports
import Markup
import ReportModel
import SystemModel

extension Review {
  /// Builds the review of a result, including the failure checklist if there is one.
  ///
  /// - Parameter isForPage: Whether to emit placeholders for an HTML page.
  package init(_ result: ReportResult, checklist: Checklist? = nil, isForPage: Bool = false) {
    let work = ChecklistWork(checklist?.gaps ?? [], in: result.plan.value.steps)
    let result = work.joining(result)
    let (content, charts) = (result.review.value, result.charts.value)
    var document = MarkdownReport(result, isForPage: isForPage)
    func view(isForReview: Bool) -> TemplateParts {
      document.isForReview = isForReview
      var view = document.view
      // Inherit the `figure` template variable from the review, because the review's version has
      // all of the report's chart placeholders as well as its own.
      view.inherit("figure")
      return view
    }
    (isFull, isProposal) = (result.isFull, result.system.isProposal)
    let isImpossible = result.target.value?.isImpossible != false
    name = MarkdownText.inline(result.system.name)
    (file, counts) = (MarkdownText.code(result.system.sourceName), content.size)
    date = result.system.date.map { MarkdownText.inline($0) }
    summary =
      SummarySection(result: result, checklist: checklist, checklistWork: work).summary
    let stated = content.author
    author = stated.problem == nil && (stated.nonGoals + stated.rationale).isEmpty ? nil : stated
    options = result.options.map { Options($0, of: result) }
    var sections = view(isForReview: true)
    if let first = result.plan.value.steps.first, result.options?.isShared(first) == true {
      sections["summary"] = "Build the chosen option, with the changes in the steps below."
    }
    (report, failures) = (sections.templateValue, sections["failures"]?.templateValue)
    var proposal = result.system.isProposal ? view(isForReview: false) : nil
    if !isImpossible { proposal?["targets"] = Self.targets(of: content) }
    self.proposal = proposal?.templateValue
    let described = result.target.value.flatMap { target in content.target.map { (target, $0) } }
    (design, target) = (described.map(Self.summary), described.map(Self.view)?.templateValue)
    (recommendation, decisionTable) = (result.recommendation.value.summary, document.decisions)
    hasTopology = !charts.topology.regions.isEmpty && !(result.system.isProposal && isImpossible)
    topology = charts.topology.diagram
    topologyChanges = MarkdownText.table(
      ["component", "today", "target"],
      charts.topology.changes.prefix(ReportResult.rowLimit).map { $0.map(MarkdownText.cell) })
    dataFlow = Diagram(dataFlow: charts.dataFlow)
    architecture = Diagram(dataFlow: charts.dataFlow.marked(with: "F"))
    lifecycles = charts.lifecycles.map {
      StateDiagram(
        item: MarkdownText.code($0.item), mermaid: $0.mermaid,
        mark: isForPage ? PageAnchor.lifecycle($0.index).mark : "")
    }
    (context, guarantees, decisions) = (content.context, content.guarantees, content.decisions)
    (survival, failureModes) = (content.survival, content.failureModes)
    (questions, references) = (content.questions, content.references)
    benchmarks = result.evidence.markdown(isForPage: isForPage)
    (mainBenchmark, self.checklist) = (benchmarks, checklist)
    findings = FindingsSection(result: result, isForPage: isForPage).findings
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

  /// Formats names as code spans, truncating long lists.
  static func names(_ names: [String]) -> String {
    Phrasing.subjects(names, limit: 4, style: MarkdownText.tableCode)
  }

  private static func summary(_ target: ReportedTarget, _ more: ReviewContent.Target)
    -> TargetSummary
  {
    let migration = [target.migrationQuestion].compactMap(\.self) + target.migration
    return TargetSummary(
      summary: target.summary, relaxed: (more.relaxations + more.atRisk).map(Line.init),
      choices: (more.alternatives + target.skillGaps).map(Line.init),
      steps: (target.storeSteps + more.instructions + migration).map(Line.init))
  }

  /// Returns the variables that templates read from the review's `target` property.
  private static func view(_ target: ReportedTarget, _ more: ReviewContent.Target) -> TemplateParts
  {
    var view: TemplateParts = ["summary": target.summary]
    guard !target.isImpossible else { return view }
    view["blueprints"] = target.blueprints
    view["diagram"] = more.dataFlow.markdown
    view["designs"] = more.operations?.view
    view["relaxed"] = TemplateParts.list(more.relaxations)
    view["newStores"] = TemplateParts.list(target.storeSteps)
    view["migration"] = TemplateParts(numbering: target.migration)
    view["alternatives"] = TemplateParts.list(more.alternatives)
    view["skills"] = TemplateParts.list(target.skillGaps)
    view["command"] = more.command
    return view
  }

  /// A proposal's SLOs and availability estimates. Operations with the same figures share a row.
  private static func targets(of content: ReviewContent) -> String? {
    let rows = content.context.goals.groups {
      [$0.latency, $0.availability, $0.availabilityEstimate, $0.dataLoss]
    }.map { alike in
      let (goal, names) = (alike[0], Phrasing.joined(alike.map(\.operation)))
      return [names, goal.latency, goal.availability, goal.availabilityEstimate, goal.dataLoss]
    }
    let titles = ["operation", "latency SLO", "availability SLO", "availability estimate", "RPO"]
    let notes = [
      "The estimates assume independent failures, and exclude bad deployments, overload and human error.",
      content.borderline, content.context.furtherGoals,
    ]
    return MarkdownText.table(titles, rows).map {
      "\($0)\n\n\(notes.compactMap(\.self).joined(separator: " "))"
    }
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
