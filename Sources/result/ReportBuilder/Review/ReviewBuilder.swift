import Analysis
import Knowledge
import Markup
import Parallel
import ReportModel
import SystemModel
import TextFormatting

/// State shared by the sections of a review: the report, its decisions, text formatters and footnotes.
final class ReviewBuilder {
  let report: Report
  /// The result that the review presents.
  let document: ResultBuilder
  let prose: Prose
  let notes: Footnotes
  let numbers: NumbersSections
  let groups: [DecisionGroup]
  /// The open findings by cause, in the order of the plan's steps.
  let entries: [FindingSummary.Entry]

  var analysis: Analysis { report.analysis }

  /// The maximum number of rows of one kind. The JSON report has all of them.
  static let rowLimit = ReportResult.rowLimit

  /// The usual number of decisions that deserve a record. A simple system can have fewer.
  static let recordLimits = 3...6

  init(_ document: ResultBuilder) {
    (self.document, report, prose) = (document, document.report, document.prose)
    notes = Footnotes(report.analysis.knowledge.citations)
    numbers = NumbersSections(analysis: report.analysis)
    groups = report.proposal == nil ? report.decisionGroups : []
    entries = FindingSummary(report: report, prose: prose).allEntries
  }

  /// Returns a copy of the builder that has no footnotes yet, for use in a separate document.
  func withSeparateFootnotes() -> ReviewBuilder { ReviewBuilder(copying: self) }

  private init(copying other: ReviewBuilder) {
    (document, report, prose, numbers) = (other.document, other.report, other.prose, other.numbers)
    notes = Footnotes(other.notes.citations)
    (groups, entries) = (other.groups, other.entries)
  }

  var content: ReviewContent {
    ReviewContent(
      size: analysis.sizeText, author: AuthorStatement(analysis.description),
      conditions: SummarySection(builder: self).conditions,
      alternatives: DecisionRecords(builder: self).alternatives, guarantees: guarantees,
      details: Once { [document] in ReviewBuilder(document).details })
  }

  /// The reasoning behind each cause of findings, and its sources.
  var findingDetails: (reasoning: [[RuleText]], count: Int, areGrouped: Bool, references: [String])
  {
    let sections = FindingSections(report: report, prose: prose, notes: notes)
    let reasoning = entries.prefix(Self.rowLimit).map { $0.groups.map(sections.section) }
    let findings = entries.flatMap(\.groups).reduce(0) { $0 + $1.findings.count }
    return (reasoning, entries.count, findings > entries.count, notes.lines)
  }

  private var details: ReviewContent.Details {
    let (summary, findings) = (SummarySection(builder: self), findingDetails)
    return .init(
      purpose: ContextParagraph(analysis: analysis).purpose, caveats: summary.caveats,
      missed: summary.missed, survival: survival, reasoning: findings.reasoning,
      problemCount: findings.count, areGrouped: findings.areGrouped,
      questions: QuestionsSection(builder: self).questions, target: document.sections.map(target),
      references: findings.references)
  }

  /// The open findings that a decision's option addresses.
  func findings(fixedWith group: DecisionGroup) -> [FindingGroup] {
    let names = Set(
      group.subjects.flatMap { [$0.name] + ["writes", "writers"].flatMap($0.names(of:)) })
    return entries.flatMap(\.groups).filter { found in
      group.option.texts.covers.contains(found.rule.id)
        && found.findings.contains { names.contains($0.subject.name) }
    }
  }

  /// The indices of the plan's steps that carry out a decision.
  func steps(of group: DecisionGroup) -> [Int] {
    let fixed = findings(fixedWith: group).map { $0.findings[0] }
    return entries.indices.prefix(document.steps.count).filter { index in
      entries[index].groups.contains { own in fixed.contains { $0 === own.findings[0] } }
    }
  }

  /// Formats names as code spans, truncating long lists.
  func names(_ names: [String], limit: Int = 4) -> String {
    Phrasing.subjects(names, limit: limit, style: MarkdownText.tableCode)
  }

  /// An option's title, formatted for use inside a sentence.
  func title(_ option: ApproachOption) -> String {
    MarkdownText.cell(English.lowercasingFirst(MarkdownText.fragment(option.title)))
  }

  private func target(_ sections: TargetSections) -> ReviewContent.Target {
    let analysis = sections.target.analysis
    return .init(
      dataFlow: .dataFlow(of: analysis),
      operations: OperationDesign.table(analysis, limit: Self.rowLimit), command: sections.command)
  }

  private var guarantees: ReviewContent.Guarantees {
    let table = OperationRows(analysis: analysis)
    let rows = zip(table.shown, table.rows).map { index, row in
      ReviewContent.Guarantees.Row(
        operation: MarkdownText.tableCode(row.name), needs: row.needs, because: row.because,
        gets: row.gets, verdict: row.verdict,
        fresh: analysis.numbers.operations.indices.contains(index)
          ? numbers.row(index, alike: [index])["fresh"] ?? "–" : "–")
    }
    return .init(
      rows: rows,
      furtherRows: ReviewContent.omissionNote(
        analysis.operations.count, shown: rows.count, "operation"))
  }

  private var survival: ReviewContent.Survival? {
    let matrix = FailureRows(analysis, isFull: true).matrix(limit: Self.rowLimit)
    guard !matrix.columns.isEmpty else { return nil }
    return .init(
      columns: matrix.columns,
      rows: matrix.rows.map { .init(operations: $0.operations, cells: $0.cells) },
      notes: numbers.unusedLocks.map { .init($0) },
      furtherLosses: matrix.omitted == 0 ? nil : "The JSON report has more failures and operations."
    )
  }
}
