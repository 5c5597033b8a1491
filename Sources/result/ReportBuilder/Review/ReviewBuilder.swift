import Analysis
import Knowledge
import Markup
import ReportModel
import SystemModel
import TextFormatting

/// State shared by the sections of a review: the report, text formatters, footnotes and short IDs.
final class ReviewBuilder {
  let report: Report
  /// The result that the review presents.
  let document: ResultBuilder
  let prose: Prose
  let notes: Footnotes
  let numbers: NumbersSections
  let decisionSections: DecisionSections
  let numbering: Numbering
  /// The target design; `nil` if the report does not describe one.
  let design: DesignDecisions?
  /// The choices of the target design that are hard to reverse.
  let key: [DesignDecision]

  var analysis: Analysis { report.analysis }

  /// The number of decisions that the review asks the team to make.
  var proposalCount: Int { report.isProposal ? key.count : numbering.proposals.count }

  /// The maximum number of rows of one kind. The JSON report has all of them.
  static let rowLimit = ReportResult.rowLimit

  init(_ document: ResultBuilder) {
    (self.document, report, prose) = (document, document.report, document.prose)
    notes = Footnotes(report.analysis.knowledge.citations)
    numbers = NumbersSections(analysis: report.analysis)
    decisionSections = DecisionSections(report: report, prose: prose, notes: notes)
    design = DesignDecisions(report)
    key = design?.key ?? []
    numbering = Numbering(report, decisionSections, after: report.isProposal ? key.count : 0)
  }

  /// Returns a copy of the builder that has no footnotes yet, for use in a separate document.
  func withSeparateFootnotes() -> ReviewBuilder { ReviewBuilder(copying: self) }

  private init(copying other: ReviewBuilder) {
    (document, report, prose, numbers) = (other.document, other.report, other.prose, other.numbers)
    notes = Footnotes(other.notes.citations)
    decisionSections = DecisionSections(report: report, prose: prose, notes: notes)
    (numbering, design, key) = (other.numbering, other.design, other.key)
  }

  var content: ReviewContent {
    let (summary, context) = (SummarySection(builder: self), ContextSection(builder: self))
    let (records, survival) = (DecisionRecords(builder: self), survival)
    let plans = PlanSections(report: report, prose: prose, notes: notes)
    // The arguments are in document order, because footnotes are listed in order of first use.
    return ReviewContent(
      size: analysis.sizeText, purpose: ContextParagraph(analysis: analysis).purpose,
      author: AuthorStatement(analysis.description),
      conditions: summary.conditions, caveats: summary.caveats, missed: summary.missed,
      asks: records.proposals(limit: ReviewContent.askLimit), askCount: proposalCount,
      context: context.context, borderline: context.borderline, guarantees: guarantees,
      decisions: records.decisions, survival: survival,
      failureModes: .init(self, survival: survival), reasoning: reasoning,
      problemCount: numbering.entries.count,
      areGrouped: numbering.findings.reduce(0) { $0 + $1.findings.count } > numbering.entries.count,
      sagas: plans.sagaTexts.map(saga), migrations: plans.migrationTexts.map(migration),
      questions: QuestionsSection(builder: self).questions,
      target: design.map { target($0.sections) },
      references: notes.lines)
  }

  /// Formats names as code spans, truncating long lists.
  func names(_ names: [String], limit: Int = 4) -> String {
    Phrasing.subjects(names, limit: limit, style: MarkdownText.tableCode)
  }

  /// An option's title, formatted for use inside a sentence.
  func title(_ option: DecisionOption) -> String {
    MarkdownText.cell(English.lowercasingFirst(MarkdownText.fragment(option.title)))
  }

  private var reasoning: [ReviewContent.Reasoning] {
    let addressed = numbering.proposals.prefix(Self.rowLimit).map {
      (decision: $0, ids: numbering.ids(numbering.findings(fixedWith: $0)))
    }
    let sections = FindingSections(report: report, prose: prose, notes: notes)
    return numbering.entries.prefix(Self.rowLimit).enumerated().map { index, entry in
      let related = addressed.filter { $0.ids.contains(ShortID.finding(index)) }.map(\.decision)
      return .init(
        rules: entry.groups.map(sections.section),
        decisions: related.map { (numbering.id($0), title($0.option)) })
    }
  }

  private func target(_ sections: TargetSections) -> ReviewContent.Target {
    let target = sections.target
    let choices = (target.isProposal ? target.choices : []).filter { !$0.steps.isEmpty }
    let instructions = choices.groups(by: \.instruction).map { alike in
      let names = Phrasing.subjects(alike.map(\.subject), limit: 4, style: MarkdownText.code)
      return "\(names): \(alike[0].instruction)"
    }
    return .init(
      dataFlow: .dataFlow(of: target.analysis),
      operations: OperationDesign.table(target, limit: Self.rowLimit),
      relaxations: sections.relaxations, atRisk: sections.atRisk,
      alternatives: sections.rejected + sections.revisit, instructions: instructions,
      command: sections.command)
  }

  // MARK: Sagas and migrations

  private func saga(_ text: SagaText) -> ReviewContent.Saga {
    let id = numbering.decision(text.decision.topic.id, about: text.decision.subject.name)
    return .init(
      title: titled(id, text.title), steps: text.steps, notes: text.notes.map { .init($0) })
  }

  private func migration(_ text: MigrationText) -> ReviewContent.Migration {
    .init(
      title: titled(numbering.id(text.group), text.title), steps: text.steps.map { .init($0) },
      back: text.back)
  }

  private func titled(_ id: String?, _ title: String) -> String {
    id.map { $0.isEmpty ? title : "\(title) (\($0))" } ?? title
  }

  // MARK: Guarantees

  var guarantees: ReviewContent.Guarantees {
    let rows = OperationRows(analysis: analysis, sourceMap: report.sourceMap).rows
    let indices = Dictionary(
      analysis.operations.enumerated().map { ($0.element.subject.name, $0.offset) },
      uniquingKeysWith: { first, _ in first })
    let gaps = GapSections(analysis: analysis)
    return .init(
      rows: rows.map { row in
        let index = indices[row.name] ?? 0
        return .init(
          operation: MarkdownText.tableCode(row.name), needs: row.needs, because: row.because,
          gets: row.gets, verdict: row.verdict,
          fresh: analysis.numbers.operations.indices.contains(index)
            ? numbers.row(index, alike: [index])["fresh"] ?? "–" : "–")
      },
      furtherRows: ReviewContent.omissionNote(
        analysis.operations.count, shown: rows.count, "operation"),
      gaps: gaps.histories.map { .init(text: $0.text, steps: $0.steps.map { .init($0) }) },
      excess: gaps.excess.map { .init($0) })
  }

  var survival: ReviewContent.Survival? {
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
