import Analysis
import Design
import Markup
import ReportModel
import SystemGraph

/// Builds the system's context and its requirement conflicts.
extension ResultBuilder {
  /// A bottleneck is mentioned if it is reached before the load grows by this factor.
  static let nearGrowth = 3.0

  var conflicts: [ReportedConflict] { ReportedConflict.all(in: report, prose: prose) }

  var context: ReportedContext {
    let paragraph = ContextParagraph(analysis: analysis)
    var context = ReportedContext()
    context.clients = SpecGaps(analysis: analysis).clients
    context.interpretation = SpecGaps(analysis: analysis).interpretation
    if isFull {
      context.summary = [paragraph.text]
    } else {
      context.summary = [[paragraph.short, bottleneck].compactMap(\.self).joined(separator: " ")]
      context.cautiousAssumptions = analysis.assumptions.filter(\.isCautious).prefix(3).map {
        "\(MarkdownText.fragment(String($0.meaning.trimmingSuffix(".")))): \(MarkdownText.inline($0.value)) (\(names($0.facts, limit: 1)))"
      }
    }
    return context
  }

  /// Describes the first bottleneck, if it is reached below `nearGrowth` times today's load. A
  /// budget that is already exceeded is reported in the plan instead.
  private var bottleneck: String? {
    guard let budget = analysis.budgets.firstBottleneck, budget.utilization <= 1,
      budget.breaksAt ?? .infinity < Self.nearGrowth
    else { return nil }
    return BudgetSection(analysis: analysis, prose: prose).bottleneck(budget)
  }
}

extension Analysis {
  /// The size of the system, such as `5 operations, 4 stores and 2 regions`.
  package var sizeText: String {
    Phrasing.joined([
      Phrasing.count(operations.count, "operation"),
      Phrasing.count(facts.all(.store).count, "store"),
      Phrasing.count(description.topology?.regions.entries.count ?? 0, "region"),
    ])
  }

  /// The first assumptions, each with its meaning, its value, the fields that override it and the
  /// rules that use it.
  package func assumptionLines(_ limit: Int) -> [String] {
    assumptions.prefix(limit).map { assumption in
      let fields = Phrasing.subjects(assumption.facts, limit: 3, style: MarkdownText.code)
      let value = ["true": "yes", "false": "no"][assumption.value] ?? assumption.value
      return
        "\(MarkdownText.fragment(String(assumption.meaning.trimmingSuffix(".")))): **\(MarkdownText.inline(value))** (\(fields); used by \(Phrasing.subjects(assumption.usedBy, limit: 3, style: MarkdownText.code)))"
    }
  }
}
