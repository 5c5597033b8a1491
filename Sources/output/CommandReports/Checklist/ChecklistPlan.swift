import Analysis
import Design
import Diagnostics
import Knowledge
import Markup
import ReportBuilder
import ReportModel
import SystemGraph

/// What a proposed design plans for each checklist item.
package struct ChecklistPlan {
  /// A step or a caveat of the design.
  struct Line {
    /// The title of the pattern or safeguard.
    let source: String
    /// The step or caveat, as Markdown.
    let text: String
    let isCaveat: Bool
    /// The IDs of the checklist items that the line answers. A line that fixes a finding is matched
    /// to items by `rule` instead.
    let items: [String]
    let rule: FindingRule?
  }

  private let report: Report
  private let lines: [Line]
  /// The steps of the proposal, each with the pattern that it builds, if it builds one.
  let steps: [(step: ReportedStep, choice: TargetDesign.Choice?)]

  /// Returns `nil` unless the report is a proposal.
  package init?(_ report: Report) {
    guard report.isProposal, let target = report.target, target.obstacles.isEmpty else {
      return nil
    }
    self.report = report
    steps = report.result(.short).plan.value.steps.map { step in
      let alike = target.choices.filter { $0.test != nil && $0.test == step.test }
      return (step, alike.first { step.title.contains(MarkdownText.code($0.subject)) })
    }
    let all = target.choices.flatMap { choice in
      let texts = choice.fix == nil ? choice.checklist : choice.steps.map { (text: $0, items: []) }
      return texts.map { (choice: choice, text: $0.text, items: $0.items) }
    }
    lines = all.groups(by: \.text).map { alike in
      let (choice, text, items) = alike[0]
      let names = unique(alike.filter { $0.choice.path.count == 2 }.map(\.choice.subject))
      let title = MarkdownText.fragment(choice.title)
      let subjects = Phrasing.subjects(names, limit: 4, style: MarkdownText.code)
      let label =
        choice.page == nil ? subjects : names.isEmpty ? title : "\(title) for \(subjects)"
      return Line(
        source: label.isEmpty ? title : label, text: text, isCaveat: choice.caveats.contains(text),
        items: items, rule: choice.fix?.finding.rule)
    }
  }

  /// A note that the checklist describes a proposal that has not been built yet.
  var preface: String {
    let open = report.target.map { ProposalSummary($0).sentences } ?? []
    return
      ([
        "\(MarkdownText.code(report.sourceName)) has no architecture yet, so this checklist is about its proposal. All safeguards are still to be built."
      ] + open).joined(separator: " ")
  }

  func lines(for item: PreparedItem) -> [Line] {
    guard !item.isNotApplicable else { return [] }
    return lines.filter { line in
      line.rule.map {
        item.item.rules.contains($0.id) || item.item.categories.contains($0.category)
      }
        ?? line.items.contains(item.item.id)
    }
  }

  /// Formats the design's steps and caveats for a checklist item as list entries.
  func entries(for item: PreparedItem) -> [String] {
    lines(for: item).map { "\($0.isCaveat ? "limit" : "to build") (\($0.source)): \($0.text)" }
  }

  /// Maps a location in the target spec to the user's spec.
  func location(of location: SourceLocation) -> SourceLocation? { report.location(of: location) }
}
