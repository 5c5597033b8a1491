import Markup
import ReportModel
import TextFormatting

/// The five sections for a system that has no architecture yet.
extension MarkdownReport {
  func addAdvice(_ advice: ReportedAdvice, to view: inout TemplateParts) {
    let target = result.target.value
    // A variable that is not set at all would resolve to the review's own.
    for name in ["summary", "guarantees", "failures"] { view[name] = nil }
    view["context"] = advice.context
    view["decisionTable"] = ([decisions] + advice.reasons + [requirements]).compactMap(\.self)
      .joined(separator: "\n\n")
    view["blueprints"] = target?.blueprints
    let numbered = advice.steps.enumerated().map { "\($0 + 1). \($1)" }.joined(separator: "\n")
    let blueprintSteps = advice.blueprintSteps.map { "### \($0.title)\n\n\($0.body)" }
    let blocks = [numbered] + blueprintSteps + migration + declaredProblems
    view["stepsNote"] = blocks.filter { !$0.isEmpty }.joined(separator: "\n\n")
    view["risks"] = TemplateParts.list(advice.tradeOffs + (isForReview ? [] : acceptedRisks))
    view["blueprintTradeOffs"] = advice.blueprintTradeOffs
    let failures = advice.failures.filter { $0.isSpecific || isFull || isForReview }
    let ofBlueprints = advice.blueprintFailures.map { row in
      let loss = row.loss.map { " Data lost: \(English.lowercasingFirst($0))." } ?? ""
      return [English.capitalized(row.failure), "\(row.effect).\(loss)"]
    }
    let table = Self.table(
      ["Failure", "What happens"], failures.map { [$0.title, $0.answer] } + ofBlueprints)
    let blocksAfter = [benchmarks, table].compactMap(\.self)
    view["comparisons"] = blocksAfter.isEmpty ? nil : blocksAfter.joined(separator: "\n\n")
    view["next"] = TemplateParts.list(advice.nextSteps)
    view["omissions"] = advice.omissions
    if !advice.sources.isEmpty {
      view["footnotes"] =
        (isForReview ? "" : "**Sources**\n\n") + MarkdownText.bullets(advice.sources)
    }
  }

  static func table(_ headings: [String], _ rows: [[String]]) -> String? {
    MarkdownText.table(headings, rows.map { $0.map(MarkdownText.cell) })
  }

  /// The confirmed findings on the steps, guards and stores that the spec declares.
  private var declaredProblems: [String] {
    let problems = result.problems.value.filter { isFull || $0.severity >= .medium }
    guard !problems.isEmpty else { return [] }
    let lines = problems.map { $0.compactLine + $0.answers.map { " \($0)" }.joined() }
    return ["**Also fix what the spec declares:**", MarkdownText.bullets(lines)]
  }
}
