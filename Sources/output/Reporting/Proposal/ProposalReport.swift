import Analysis
import Design
import Markup
import SystemGraph

/// The default report for a system that has no architecture yet. It describes the target design,
/// because findings about code that nobody has written would mislead.
package struct ProposalReport {
  /// A report on the target's own analysis.
  let report: Report
  let sections: TargetSections
  let isForPage: Bool

  private var target: TargetDesign { sections.target }

  /// The most rows of the table of operations. Operations that work alike share one.
  private static let rowLimit = 100
  private static let problemLimit = 6

  package init(report: Report, sections: TargetSections, isForPage: Bool) {
    (self.report, self.sections, self.isForPage) = (report, sections, isForPage)
  }

  package var view: TemplateParts {
    var view: TemplateParts = ["verdict": sections.verdict, "summary": sections.summary]
    guard target.obstacles.isEmpty else {
      view["context"] = [ContextParagraph(analysis: report.analysis).text]
      view["impossible"] = "No design was built."
      return view
    }
    let tradeOffs = DesignTradeOffs(report, sections)
    let undesigned = target.verdict.map { VerdictText($0).undesigned } ?? []
    view["shortfalls"] = TargetSections.list(tradeOffs.shortfalls + undesigned)
    view["context"] = context
    view["blueprints"] = BlueprintSections(sections).approach
    view["blueprintTradeOffs"] = BlueprintSections(sections).tradeOffs
    view["diagram"] = FlowDiagram.dataFlow(of: report.analysis).markdown
    view["designs"] = OperationDesign.table(target, limit: Self.rowLimit)
    view["outages"] = ProposalFailures(target).markdown
    view["steps"] = BuildSteps(sections, isForPage: isForPage).view
    view["needs"] = target.verdict.flatMap { VerdictText($0).table }
    view["candidates"] = tradeOffs.candidates
    view["costs"] = tradeOffs.costs
    let comparisons = ComparisonSection(report)
    view["comparisons"] = isForPage ? comparisons.full(isForPage: true) : comparisons.brief
    view["risks"] = TargetSections.list(tradeOffs.risks)
    view["next"] = TargetSections.list(nextSteps)
    if isForPage {
      view["figure"] = TemplateParts(PageAnchor.figures)
      view["faults"] = NumbersSections(analysis: report.analysis, isForPage: true).faults
    }
    return view
  }

  /// The hard parts, and the figures of the spec that contradict each other, as paragraphs.
  private var context: [String] {
    let problems = target.choices.filter { !$0.isAboutFigures && $0.problem != nil }
    let hard = unique(problems.compactMap(\.problem)).prefix(Self.problemLimit)
    var paragraphs = BlueprintSections(sections).context
    let general =
      paragraphs.isEmpty
      ? "The design follows from the load and from the requirements on the stores." : nil
    paragraphs += [
      hard.count > 1
        ? "These are the hard parts:\n\n" + hard.map { "- \($0)" }.joined(separator: "\n")
        : hard.first.map { "The hard part is that \(MarkdownText.lowercasingFirst($0))" }
          ?? general
    ].compactMap(\.self)
    paragraphs += target.choices.filter(\.isAboutFigures).compactMap(\.problem).map {
      "**Check your data size.** \($0)"
    }
    if target.hasProse {
      paragraphs.append(
        "dsdesign reads keys, not prose, so a need that is only in the summary or a comment is not part of this design."
      )
    }
    return paragraphs
  }

  /// What the estimates assume about the distances between locations.
  private var distances: [String] {
    let analysis = report.analysis
    let used =
      analysis.facts.graph.operations.flatMap(\.clientRegions)
      + analysis.facts.graph.stores.flatMap(\.allRegions)
    let unknown = analysis.numbers.distances.first {
      $0.origin == "assumed" && used.contains($0.between.0) && used.contains($0.between.1)
    }
    let named =
      analysis.numbers.distances.isEmpty
      ? []
      : Distances.namedLocations(analysis.description, known: analysis.knowledge.regions).keys
        .sorted()
    let remedy = "Set `location` on the region, or a `round_trip` under `links`."
    return [
      unknown.map {
        "Confirm: the round trip between \(MarkdownText.code($0.between.0)) and \(MarkdownText.code($0.between.1)) is assumed to be \(latencyText($0.milliseconds / 1000)). \(remedy)"
      },
      named.isEmpty
        ? nil
        : "Confirm: the round trips of \(Phrasing.subjects(named, limit: 6, style: MarkdownText.code)) are estimated from the place of that name. \(remedy)",
    ].compactMap(\.self)
  }

  private var nextSteps: [String] {
    let decisions = target.choices.filter { $0.outline?.decisions.isEmpty == false }.map(\.subject)
    let names = Phrasing.subjects(unique(decisions), limit: 12, style: MarkdownText.code)
    let deciding = decisions.isEmpty ? [] : ["Make the decisions that the steps list for \(names)."]
    let undecided =
      target.verdict?.undecidedChecks ?? 0 > 0
      ? [
        "Run `dsdesign verify` on the target spec. It names the limit that left each check undecided."
      ] : []
    let steps =
      BlueprintSections(sections).nextSteps + deciding + undecided
      + sections.assumptions.map { "Confirm: \(MarkdownText.lowercasingFirst($0))" }
    return steps + distances + sections.skillGaps + [sections.command].compactMap(\.self)
  }
}
