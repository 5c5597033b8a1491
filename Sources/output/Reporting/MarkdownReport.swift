import Analysis
import Knowledge
import Mustache
import SystemModel
import Markup

/// Renders a report as Markdown by filling in a Mustache template.
package struct MarkdownReport {
  package let report: Report
  package let prose: Prose
  package let notes: Footnotes
  /// Whether to add the anchors that the HTML page uses for charts and highlighted sections.
  package let isForPage: Bool
  /// The maximum number of rows of one kind. The JSON report has no limit.
  package static let rowLimit = 40
  /// The strengths section is omitted if there are more findings than this.
  private static let strengthLimit = 500

  package var analysis: Analysis { report.analysis }

  package init(_ report: Report) { self.init(report, isForPage: false) }

  package init(_ report: Report, isForPage: Bool) {
    self.report = report
    self.isForPage = isForPage
    prose = Prose(report.analysis)
    notes = Footnotes(report.analysis.knowledge.citations)
  }

  /// Renders the full report with the given template.
  ///
  /// - Throws: If the template does not parse.
  package func render(_ template: ReportTemplate) throws -> String {
    var view = content()
    view["footnotes"] = list(notes.lines, as: "lines")
    return try template.render(view)
  }

  /// Renders the default, short report.
  ///
  /// - Throws: If the template does not parse.
  package func renderShort(_ template: ReportTemplate) throws -> String {
    try template.render(ShortReport(report).view)
  }

  /// Renders the report for a system that has no architecture yet.
  ///
  /// - Returns: `nil` unless `report.isProposal`.
  /// - Throws: If the template does not parse.
  package func renderProposal(_ template: ReportTemplate) throws -> String? {
    guard report.isProposal, let sections = TargetSections(report) else { return nil }
    return try template.render(
      ProposalReport(report: report, sections: sections, isForPage: isForPage).view)
  }

  /// The template's values. The order of the calls determines the order of the footnotes.
  private func content() -> TemplateParts {
    var view: TemplateParts = ["totals": report.counts.markdown]
    let findings = FindingPresenter(report).all()
    view["lead"] = FindingSummary.top(of: findings)
    addDecisions(to: &view)
    addMinorDecisions(to: &view)
    addSteps(to: &view)
    add(findings, to: &view)
    addOverview(of: findings, to: &view)
    addNumbers(to: &view)
    addContext(to: &view)
    addNextSteps(to: &view)
    return view
  }

  private func addContext(to view: inout TemplateParts) {
    let name = MarkdownText.inline(analysis.description.system.value.name.value)
    view["title"] = isForPage ? name : "Distributed Systems Designer Analysis"
    view["file"] = MarkdownText.code(report.sourceName)
    view["counts"] = counts
    view["verdict"] = FindingSummary(report: report, prose: prose).verdict
    view["context"] = ContextParagraph(analysis: analysis).text
    view["operations"] = operations()
    let pitfalls = PitfallList(analysis).all
    if !pitfalls.isEmpty { view["pitfalls"] = ["items": pitfalls] as TemplateParts }
    let target = TargetSections(report)
    view["target"] = target?.view(operationLimit: Self.rowLimit, withDiagram: false)
    if report.isProposal { view["verdict"] = target?.verdict }
    let gaps = GapSections(analysis: analysis)
    view["gaps"] = list(gaps.violations)
    view["excess"] = list(gaps.excess)
    view["assumed"] = assumed()
  }

  private func addNumbers(to view: inout TemplateParts) {
    let numbers = NumbersSections(analysis: analysis, isForPage: isForPage)
    view["numbers"] = numbers.table
    if isForPage { view["figure"] = TemplateParts(PageAnchor.figures) }
    view["capacity"] = BudgetSection(analysis: analysis, prose: prose).view(isFull: true)
    view["losses"] = numbers.losses
    view["faults"] = numbers.faults
    view["margins"] = numbers.margins
    view["availability"] = list(numbers.availability)
    view["timing"] = list(numbers.timing)
    view["placement"] = list(numbers.placement)
  }

  private func addDecisions(to view: inout TemplateParts) {
    let decisions = DecisionSections(report: report, prose: prose, notes: notes)
    view["decisions"] = decisions.changed
  }

  /// Adds the decisions that get only one line, and the comparisons.
  private func addMinorDecisions(to view: inout TemplateParts) {
    let decisions = DecisionSections(report: report, prose: prose, notes: notes)
    view["alsoSettled"] = list(decisions.straightforwardLines)
    view["optional"] = list(decisions.optionalLines)
    view["kept"] = list(decisions.kept)
    view["comparisons"] = ComparisonSection(report).full(isForPage: isForPage)
    view["revisits"] = list(decisions.revisits)
  }

  private func addSteps(to view: inout TemplateParts) {
    let line = StepLine(
      analysis: analysis, text: prose.full, name: MarkdownText.code, settings: RemedyText.sentence)
    let steps = stepSections(line)
    view["steps"] = steps
    if !steps.isEmpty {
      let isCut = analysis.steps.contains { $0.changes.isEmpty && line.isRemedy($0) }
      view["mending"] =
        "These steps are grouped by theme, not by urgency. See *Next Steps* for where to start."
        + (isCut
          ? " Fixes for findings are shortened to one sentence here. Read the full fix under its rule before you apply it."
          : "")
    }
    if report.isProposal, let sections = TargetSections(report), sections.target.obstacles.isEmpty {
      view["proposal"] = ["steps": BuildSteps(sections, isForPage: isForPage).view] as TemplateParts
    } else if steps.isEmpty {
      view["noSteps"] = "No changes are needed."
    }
    if !steps.isEmpty, NextSteps.worstFirst(analysis).isEmpty {
      view["mending"] =
        "No finding of medium or higher severity calls for these steps. They follow from the decisions above, so apply the ones whose reasons matter to you."
    }
    let plans = PlanSections(report: report, prose: prose, notes: notes)
    view["sagas"] = plans.sagas
    view["migrations"] = plans.migrations
  }

  private func add(_ presented: [PresentedFinding], to view: inout TemplateParts) {
    let findings = FindingSections(
      report: report, prose: prose, notes: notes, isForPage: isForPage)
    view["conflicts"] = findings.conflicts.map(\.parts)
    view["findings"] = findings.sections(presented)
    view["accepted"] = list(findings.accepted)
    view["modelChecking"] = ViolationSections(report: report).remainder
    view["strengths"] = list(strengths())
  }

  private func addNextSteps(to view: inout TemplateParts) {
    let next = NextSteps(
      report: report, text: prose.full, plain: prose.plain, name: MarkdownText.code,
      settings: RemedyText.sentence)
    view["nextSteps"] = next.steps
    view["questions"] = next.questions
    view["learning"] = list(next.learning(notes))
  }

  /// Returns the template values for a list section, or `nil` if the list is empty.
  private func list(_ items: [some TemplateRepresentable], as name: String = "items")
    -> TemplateParts?
  {
    items.isEmpty ? nil : [name: items]
  }

  /// The size of the system, such as `5 operations, 4 stores and 2 regions`.
  package var counts: String {
    let regions = analysis.description.topology?.regions.entries.count ?? 0
    return Phrasing.joined([
      Phrasing.count(analysis.operations.count, "operation"),
      Phrasing.count(analysis.facts.all(.store).count, "store"), Phrasing.count(regions, "region"),
    ])
  }

  // MARK: Context

  private func operations() -> TemplateParts? {
    guard !analysis.operations.isEmpty else { return nil }
    let rows = OperationRows(analysis: analysis, sourceMap: report.sourceMap).rows
    var view: TemplateParts = ["rows": OperationRow.merged(rows)]
    if analysis.operations.count > rows.count {
      view["more"] =
        "\(ValueText.grouped(Int64(analysis.operations.count - rows.count))) more operations are in the JSON report. This table lists those with the most unmet requirements first."
    }
    return view
  }

  private func addOverview(of findings: [PresentedFinding], to view: inout TemplateParts) {
    guard !findings.isEmpty else {
      let telling = analysis.keyQuestionCount
      view["noFindings"] =
        (report.verdict.status == .nothingFound
          ? "None. No rule found a problem in the design as specified." : report.counts.sentence)
        + (telling == 0
          ? ""
          : " This is not conclusive: \(Phrasing.count(telling, "question")) at the end could reveal a high-severity finding.")
      return
    }
    let rows = findings.enumerated().map { index, finding -> TemplateParts in
      let more = finding.places.count - 1
      return [
        "number": "\(index + 1)", "severity": finding.severityLabel,
        "mark": isForPage ? PageAnchor.finding(index).mark : "",
        "finding": "\(MarkdownText.cell(finding.title)) (`\(finding.rules[0])`)",
        "about": Phrasing.subjects(
          finding.places.map(\.subject), limit: 3, style: MarkdownText.tableCode),
        "place": LocationText.text(finding.places[0].location)
          + (more > 0 ? " and \(ValueText.grouped(Int64(more))) more" : ""),
      ]
    }
    let counts = report.counts
    let listed = findings.reduce(0) { $0 + $1.findings.count }
    var glance: TemplateParts = [
      "rows": rows,
      "summary": counts.sentence + (listed > rows.count ? " Related findings share a row." : ""),
    ]
    let hidden = counts.stated + counts.toVerify - listed
    if hidden > 0 {
      glance["more"] = "\(Phrasing.count(hidden, "more finding")) in the JSON report."
    }
    view["glance"] = glance
  }

  private func assumed() -> TemplateParts? {
    guard !analysis.assumptions.isEmpty else { return nil }
    let items = assumptionLines(12)
    var view: TemplateParts = ["items": items]
    if analysis.assumptions.count > items.count {
      view["more"] = "… and \(analysis.assumptions.count - items.count) more in the JSON report."
    }
    return view
  }

  /// The first assumptions, each with its meaning, its value, the fields that override it and the
  /// rules that use it.
  package func assumptionLines(_ limit: Int) -> [String] {
    analysis.assumptions.prefix(limit).map { assumption in
      let fields = Phrasing.subjects(assumption.facts, limit: 3, style: MarkdownText.code)
      let value = ["true": "yes", "false": "no"][assumption.value] ?? assumption.value
      return
        "\(MarkdownText.fragment(String(assumption.meaning.trimmingSuffix(".")))): **\(MarkdownText.inline(value))** (\(fields); used by \(Phrasing.subjects(assumption.usedBy, limit: 3, style: MarkdownText.code)))"
    }
  }

  // MARK: Steps

  private func stepSections(_ line: StepLine) -> [TemplateParts] {
    var sections: [(milestone: Milestone, items: [String])] = []
    for step in analysis.steps {
      let item = line.formatted(step)
      if sections.last?.milestone.id == step.milestone.id {
        sections[sections.count - 1].items.append(item)
      } else {
        sections.append((step.milestone, [item]))
      }
    }
    return sections.enumerated().map { index, section in
      [
        "number": "\(index + 1)", "title": MarkdownText.fragment(section.milestone.title),
        "items": section.items, "exit": MarkdownText.sentence(section.milestone.exit),
      ]
    }
  }

  // MARK: Strengths

  private func strengths() -> [String] {
    // A list of strengths is not useful if there are many findings.
    guard analysis.findings.count <= Self.strengthLimit else { return [] }
    let faulted = affectedNames(atLeast: .medium)
    let met = analysis.operations.filter { operation in
      let subject = operation.subject
      let names = [subject.name] + ["stores", "touches"].flatMap(subject.names(of:))
      return operation.provided != nil && operation.missing.isEmpty
        && !operation.needs.consistency.isEmpty && faulted.isDisjoint(with: names)
    }
    guard !met.isEmpty else { return [] }
    let names = Phrasing.subjects(met.map(\.subject.name), limit: 6, style: MarkdownText.code)
    return [
      "\(names) \(met.count == 1 ? "gets" : "get") every consistency model that \(met.count == 1 ? "it needs" : "they need") from \(met.count == 1 ? "its" : "their") stores as configured."
    ]
  }

  /// Returns the names of all subjects that are involved in the findings, including those that a
  /// finding is based on and those that it affects.
  private func affectedNames(atLeast severity: Severity) -> Set<String> {
    var names: Set<String> = []
    for finding in analysis.findings where finding.rule.severity >= severity {
      names.insert(finding.subject.name)
      for field in ["protects", "affects", "acts_on"] {
        names.formUnion(finding.subject.record.list(field).map(ValueText.plain))
      }
      for premise in finding.derivation.premises {
        let parts = premise.path.utf8.split(separator: UInt8(ascii: "."), maxSplits: 2)
        if parts.count > 1 { names.insert(String(Substring(parts[1]))) }
      }
    }
    return names
  }
}
