import Analysis
import Knowledge
import Markup

/// The default report, which contains only what a reader needs to make decisions and act on them.
/// `--detail full` shows the rest.
struct ShortReport {
  let report: Report
  private let prose: Prose
  private let summary: FindingSummary
  /// Whether the report omits reasons and alternatives. They are omitted to keep the report short
  /// if there are many findings.
  private let isBrief: Bool
  /// The findings of medium severity or higher.
  let findings: [PresentedFinding]

  private static let operationLimit = 12
  /// The limits on the findings shown. Findings are explained at length only if there are at most
  /// `explained` of them. Each serious finding gets its own section, and other findings are added
  /// to reach `least` sections, but there are never more than `most` sections.
  private static let findingLimits = (explained: 5, least: 8, most: 15)

  init(_ report: Report) {
    self.report = report
    prose = Prose(report.analysis)
    summary = FindingSummary(report: report, prose: prose)
    isBrief = summary.entries.count > Self.findingLimits.explained
    findings = FindingPresenter(report, isBrief: isBrief).all(atLeast: .medium)
  }

  private var analysis: Analysis { report.analysis }

  /// The template's values.
  var view: TemplateParts {
    var view: TemplateParts = [:]
    addContext(to: &view)
    addApproach(to: &view)
    addSteps(to: &view)
    addTradeOffs(to: &view)
    addNextSteps(to: &view)
    return view
  }

  private func addContext(to view: inout TemplateParts) {
    view["verdict"] = summary.verdict
    view["lead"] = FindingSummary.top(of: findings)
    view["context"] = ContextParagraph(analysis: analysis).short
    let choices = ChoiceSection.all(in: analysis, prose: prose).map(\.markdown)
    if !choices.isEmpty { view["choices"] = choices.joined(separator: "\n\n") }
    view["operations"] = operations
    view["missed"] = list(NumbersSections(analysis: analysis).missedSLOLines)
    view["capacity"] = BudgetSection(analysis: analysis, prose: prose).view(isFull: false)
    view["assumed"] = list(assumed)
  }

  private func addNextSteps(to view: inout TemplateParts) {
    view["first"] = first
    view["questions"] = TemplateParts(numbering: questions)
    view["topics"] = topics(in: findings.prefix(8).map { "\($0.title). \($0.fix)" })
    view["totals"] = report.counts.markdown
  }

  private func addApproach(to view: inout TemplateParts) {
    guard let sections = TargetSections(report) else { return }
    view["target"] = sections.view(operationLimit: Self.operationLimit, withDiagram: true)
    view["furtherChanges"] = list(sections.furtherChanges(beyond: findings))
  }

  /// Adds the findings. Serious findings are shown in full, but in a long report, the last findings
  /// get only one line each.
  private func addSteps(to view: inout TemplateParts) {
    var findings = findings
    // If there are only a few findings in total, list the minor ones too.
    let total = summary.allEntries.count
    if total > findings.count, total <= Self.findingLimits.explained {
      findings = FindingPresenter(report).all()
    }
    let serious = max(findings.count { $0.severity >= .high }, Self.findingLimits.least)
    let laidOut = Array(self.findings.prefix(min(serious, Self.findingLimits.most)))
    if !laidOut.isEmpty { view["steps"] = report.markdown(of: laidOut, isBrief: isBrief) }
    let others = findings.indices.dropFirst(laidOut.count).map { index -> TemplateParts in
      ["number": "\(index + 1)", "text": findings[index].compactLine]
    }
    if !others.isEmpty {
      let title = laidOut.isEmpty ? "Minor findings" : "Other findings"
      view["otherSteps"] = ["title": title, "items": others] as TemplateParts
    }
    let counts = report.counts
    let hidden = counts.stated + counts.toVerify - findings.reduce(0) { $0 + $1.findings.count }
    if hidden > 0 {
      let noun = summary.entries.count > findings.count ? "more finding" : "minor finding"
      view["stepsNote"] = "Use `--detail full` to see \(Phrasing.count(hidden, noun))."
    } else if findings.isEmpty {
      view["stepsNote"] =
        report.verdict.isClear
        ? "No changes are needed." : "There is no finding, but that is not an all-clear."
    }
  }

  private func addTradeOffs(to view: inout TemplateParts) {
    let failures = NumbersSections(analysis: analysis).failureSummary
    let pitfalls = isBrief ? [] : PitfallList(analysis).brief
    let accepted = FindingSections(report: report, prose: prose, notes: Footnotes([:])).accepted(
      limit: 5)
    view["comparisons"] = ComparisonSection(report).brief
    view["failures"] = failures
    let faults = NumbersSections(analysis: analysis).amplifiedFaults
    view["faults"] = list(faults)
    view["pitfalls"] = list(pitfalls)
    view["accepted"] = list(accepted)
    if report.evidence.comparisons.isEmpty, pitfalls.isEmpty, accepted.isEmpty,
      failures == nil, faults.isEmpty, report.target?.stores.isEmpty != false
    {
      view["noTradeOffs"] = "There are no trade-offs other than those listed above."
    }
  }

  /// The handbook pages for topics that the top findings and the steps mention.
  private func topics(in texts: [String]) -> String? {
    let ids = ArticleMentions(analysis.knowledge.articles).ids(in: texts.joined(separator: ". "))
    return ids.isEmpty ? nil : Phrasing.joined(ids.prefix(3).map { "`\($0)`" })
  }

  private func list(_ items: [String]) -> TemplateParts? { items.isEmpty ? nil : ["items": items] }

  // MARK: Context

  private var operations: TemplateParts? {
    guard !analysis.operations.isEmpty else { return nil }
    let rows = OperationRows(analysis: analysis).rows
    var view: TemplateParts = ["rows": OperationRow.merged(Array(rows.prefix(Self.operationLimit)))]
    let more = analysis.operations.count - min(rows.count, Self.operationLimit)
    if more > 0 {
      view["more"] = "Use `--detail full` to see \(Phrasing.count(more, "more operation"))."
    }
    return view
  }

  /// The conservative assumptions. In each one, the analysis assumes the weaker of two possible
  /// cases.
  private var assumed: [String] {
    analysis.assumptions.filter(\.isCautious).prefix(3).map {
      "\(MarkdownText.fragment(String($0.meaning.trimmingSuffix(".")))): \(MarkdownText.inline($0.value)) (\(Phrasing.subjects($0.facts, limit: 2, style: MarkdownText.code)))"
    }
  }

  // MARK: Next steps

  private var first: String {
    if report.verdict.status == .incomplete, !findings.contains(where: { $0.severity >= .high }) {
      return questions.isEmpty || report.verdict.unknownGuarantees.isEmpty
        ? "Close the gaps that the verdict names, and analyze again."
        : "Answer the questions below in the spec, and analyze again."
    }
    guard !findings.isEmpty else {
      return report.verdict.isClear
        ? "Go through `dsdesign checklist` before the next topology change."
        : "Check what the verdict names. `dsdesign verify` shows the trace of each violated check."
    }
    return analysis.choices.isEmpty
      ? "Start with step 1." : "Settle the choices, and start with step 1."
  }

  /// The questions whose answers could reveal a serious finding.
  private var questions: [String] {
    let key = analysis.questions.indices.filter { analysis.isKey(analysis.questions[$0]) }
    return NextSteps(report: report, text: prose.full, plain: prose.plain, name: MarkdownText.code)
      .shortQuestionLines(key.prefix(isBrief ? 2 : report.verdict.status == .incomplete ? 3 : 5))
  }
}
