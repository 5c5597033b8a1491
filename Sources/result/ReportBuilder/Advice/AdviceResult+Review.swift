import Adviser
import Analysis
import Design
import Markup
import Parallel
import ReportModel
import SystemGraph
import TextFormatting

extension AdviceResult {
  var review: ReviewContent {
    ReviewContent(
      size: spec.sizeText, author: AuthorStatement(spec.description), conditions: conditions,
      alternatives: AdviceRecords(advice).alternatives,
      guarantees: .init(rows: [], furtherRows: nil), details: Once { details })
  }

  private var conditions: [String] {
    let keys = unique(forks.compactMap(\.first.openKey)).map(MarkdownText.code)
    let open = unique(requirements.filter { $0.status == .notShown }.map(\.text))
    let fixes = proposal.declaredFindings.filter { !$0.isAccepted && $0.rule.severity >= .medium }
    return [
      openConflicts.first.map {
        "Settle each conflict under *Trade-offs and Considerations*, or list it under `accepted_risks`, as in \(MarkdownText.code("{rule: \($0.rule.id), subject: \($0.subject.name), owner: NAME}"))."
      },
      keys.isEmpty ? nil : "Settle the open choices by stating \(Phrasing.joined(keys)).",
      fixes.isEmpty ? nil : "Fix \(fixes.map(\.label).phrase()).",
      proposal.unfitProducts.isEmpty ? nil : "Change the product that cannot work as advised.",
      builder.report.missedBlueprintNeeds.isEmpty
        ? nil : "Relax what a blueprint does not meet, or change the figures behind it.",
      open.isEmpty
        ? nil
        : "Design for \(Phrasing.subjects(open, limit: 5) { $0 }), which the advice does not address.",
      "Write the design as a spec with stores, and review that spec for approval.",
    ].compactMap(\.self)
  }

  private var details: ReviewContent.Details {
    let ordinary = ReviewBuilder(builder).findingDetails
    let questions = forks.enumerated().map {
      ReviewContent.Questions.Item(id: "Q\($0 + 1)", text: $1.text)
    }
    return .init(
      purpose: ContextParagraph(analysis: spec).purpose,
      caveats:
        "The spec has no architecture yet, so everything in this review is still to be built.",
      missed: nil, survival: nil, reasoning: ordinary.reasoning, problemCount: ordinary.count,
      areGrouped: ordinary.areGrouped,
      questions: .init(items: questions, key: questions, further: nil),
      target: .init(dataFlow: .dataFlow(of: spec), operations: nil, command: nil),
      references: ordinary.references)
  }
}
