import TextFormatting
import Knowledge
import Markup
import ReportModel

/// Recommended Approach: the decisions, and how the operations work.
extension MarkdownReport {
  /// The fewest services and stores that the default report draws.
  private static let leastParts = 4

  func addApproach(to view: inout TemplateParts) {
    let recommendation = result.recommendation.value
    view["decisionTable"] = decisions
    let parts = recommendation.dataFlow.boxes.count { ![.clients, .workers].contains($0.shape) }
    if isForPage || isFull || parts >= Self.leastParts {
      view["diagram"] = recommendation.dataFlow.marked(with: "step ").markdown
    }
    view["summary"] = recommendation.summary
    guard let target = result.target.value else { return }
    view["blueprints"] = target.blueprints
    view["designs"] = recommendation.operations?.view
  }

  /// The decisions that the plan changes, followed by those that it keeps.
  package var decisions: String? {
    if let advice = result.advice?.value {
      return Self.table(["Question", "Subject", "Answer", "Deciding fact"], advice.decisions)
    }
    let recommendation = result.recommendation.value
    let kept = recommendation.kept
    var blocks = [changes]
    if recommendation.explainsDecisions, !isFull {
      blocks.append(kept.isEmpty ? nil : MarkdownText.bullets(kept.prefix(limit(8)).map(line)))
      blocks.append(omission(kept.count - limit(8), "decision"))
    } else if recommendation.explainsDecisions {
      // If several decisions have the same alternative, mention it only for the first decision.
      var named: Set<String?> = []
      blocks += kept.prefix(limit(8)).map {
        paragraph($0, withAlternative: named.insert($0.alternative).inserted)
      }
      blocks.append(omission(kept.count - limit(8), "decision"))
    } else {
      let parts = kept.filter { $0.aspect != .consistency }.map {
        "*\($0.title)* for \(subjects(of: $0))"
      }
      blocks.append(
        parts.isEmpty
          ? nil
          : "The plan leaves \(parts.count == 1 ? "this decision" : "these decisions") unchanged: \(parts.joined(separator: "; "))."
      )
    }
    let all = blocks.compactMap(\.self)
    return all.isEmpty ? nil : all.joined(separator: "\n\n")
  }

  /// The table of changed decisions.
  private var changes: String? {
    func cells(_ title: String, _ today: String, _ recommended: String, _ why: String) -> [String] {
      [title, today, recommended, why].map(MarkdownText.cell)
    }
    // If the plan is long, show only the first decision of each topic.
    let all = result.recommendation.value.changes
    var topics: Set<DesignTopic> = []
    let planned = all.filter { change in
      change.topic.map { topics.insert($0).inserted || !result.plan.value.isBrief } ?? false
    }
    let shown = planned.prefix(limit(8)) + all.filter { $0.topic == nil }
    let note =
      shown.count == all.count
      ? ""
      : "\n\nThe table shows \(shown.count) of \(all.count) decisions."
    return MarkdownText.table(
      cells("decision", "today", "recommended", "why"),
      shown.map { cells($0.title, $0.today, $0.recommended, $0.why) }
    ).map { $0 + note }
  }

  private func subjects(of decision: ReportedApproach.Decision) -> String {
    Phrasing.subjects(decision.subjects, limit: 4, style: MarkdownText.code)
  }

  private func lead(of decision: ReportedApproach.Decision) -> String {
    "**\(decision.title)** for \(subjects(of: decision))."
  }

  /// Says why a decision is safe: how it is configured, and which requirements it meets.
  private func line(_ decision: ReportedApproach.Decision) -> String {
    let how =
      decision.parameters.isEmpty
      ? Array(Sentences.split(decision.summary).prefix(1)) : decision.parameters
    let met = decision.requirements.prefix(4)
    let why = met.isEmpty ? [] : ["It meets \(English.list(Array(met)))."]
    return ([lead(of: decision)] + how + why).joined(separator: " ")
  }

  private func paragraph(_ decision: ReportedApproach.Decision, withAlternative: Bool) -> String {
    // Omit the summary of a replication or election decision that has parameters, because the
    // parameters already describe the decision.
    let isDescribed =
      [.replication, .election].contains(decision.aspect) && !decision.parameters.isEmpty
    let count = isDescribed ? 0 : decision.aspect == .consistency ? 1 : 2
    var sentences = [lead(of: decision)] + Sentences.split(decision.summary).prefix(count)
    sentences += decision.parameters + decision.reasons.prefix(1).map(\.text)
    if withAlternative, let alternative = decision.alternative { sentences.append(alternative) }
    return sentences.joined(separator: " ")
  }
}

extension OperationTable {
  /// The values of the `operations` partial.
  package var view: TemplateParts {
    var table: TemplateParts = [
      "rows": rows.map { row -> TemplateParts in
        [
          "operation": Phrasing.subjects(
            row.operations, limit: max(4, limit / 3), style: MarkdownText.tableCode),
          "mechanism": row.mechanisms.map(MarkdownText.cell).joined(separator: ", "),
          "model": row.consistency ?? "–", "stance": row.inPartition ?? "–",
        ]
      }
    ]
    if rows.contains(where: { $0.inPartition != nil }) { table["hasStances"] = "yes" }
    if omitted > 0 {
      table["more"] = "The JSON report has \(Phrasing.count(omitted, "more operation"))."
    }
    return table
  }
}
