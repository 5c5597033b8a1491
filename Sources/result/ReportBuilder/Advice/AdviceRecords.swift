import Adviser
import Evidence
import Markup
import ReportModel
import SystemGraph
import TextFormatting

/// The decisions of the advice as architecture decision records.
struct AdviceRecords {
  private let advice: SystemAdvice
  /// The decisions that chose among options, most important first.
  private let decisions: [Decision]
  /// Whether they are the user's own guidance on a system with stores, which no plan applies.
  private let isGuidance: Bool

  init(_ advice: SystemAdvice, onlyCustom: Bool = false) {
    (self.advice, isGuidance) = (advice, onlyCustom)
    decisions = AdviceReport(advice).ranked.filter {
      $0.table.isCustom || !onlyCustom && !$0.table.isNote && $0.question != nil
    }
  }

  /// The decisions with one answer each, if they have a lead or are the user's own.
  private var answers: [Passage] {
    grouped(decisions) { [$0.topic, $0.option] }.flatMap {
      advice.passages(.answer, of: $0.members)
    }
  }

  private func isKey(_ decision: Decision) -> Bool {
    decision.table.isCustom || !advice.passages(.lead, of: [decision]).isEmpty
  }

  /// The simpler options of the main decisions, with the fact that rules out each.
  var alternatives: [ReviewContent.Alternative] {
    answers.filter { isKey($0.first) && !$0.first.objections.isEmpty }
      .prefix(ReviewBuilder.recordLimits.upperBound).flatMap { answer in
        rejected(answer.first).suffix(2).map {
          .init(
            decision: MarkdownText.cell(
              "\(answer.first.heading): \(advice.names(of: answer.decisions))"),
            option: MarkdownText.cell($0.title), reason: MarkdownText.cell($0.reason))
        }
      }
  }

  private func rejected(_ decision: Decision) -> [ReviewContent.Decision.Option] {
    decision.objections.map { id, fact in
      .init(
        title: MarkdownText.fragment(decision.table.options.first { $0.id == id }?.title ?? id),
        reason: English.capitalized(advice.text(fact, of: decision)))
    }
  }

  func records(_ evidence: EvidenceReport) -> ReportedRecords {
    let groups = grouped(decisions.filter { $0.choice.paragraphs[.answer] != nil }) {
      [$0.topic, $0.option]
    }.map(\.members)
    let key = groups.indices.filter { groups[$0].contains(where: isKey) }
    let choices = groups.enumerated().map { index, alike in
      let isCustom = alike[0].table.isCustom
      var choice = ReportedRecords.Choice(
        topic: alike[0].table.publicID, option: alike[0].option,
        subjects: unique(alike.flatMap(\.subjects)),
        isKey: isCustom || key.prefix(ReviewBuilder.recordLimits.upperBound).contains(index)
      ) { names in
        let own = alike.filter { $0.subjects.contains(where: names.contains) }
        return content(of: own.isEmpty ? alike : own, evidence)
      }
      choice.isOptional = isGuidance
      return choice
    }
    return ReportedRecords(
      choices: choices,
      questions: decisions.flatMap { decision in
        decision.subjects.map { (decision.table.publicID, $0) }
      },
      topics: Set(decisions.map(\.table.publicID)))
  }

  private func content(of decisions: [Decision], _ evidence: EvidenceReport)
    -> ReportedRecords.Content
  {
    func texts(_ paragraph: Paragraph) -> [String] {
      advice.passages(paragraph, of: decisions).map(\.text)
    }
    let (first, names) = (decisions[0], advice.names(of: decisions))
    let chosen = texts(.answer).joined(separator: "; ")
    let facts = unique(decisions.compactMap(advice.fact))
    let provided = unique(decisions.flatMap(\.implements)).filter { kind in
      advice.requirements.contains { result in
        result.kind == kind && result.status == .toImplement
          && result.decisions.contains { own in decisions.contains { $0.id == own.id } }
      }
    }.map { MarkdownText.code($0.rawValue) }
    let costs = texts(.conflict) + texts(.gap) + texts(.cost)
    let record = ReviewContent.Decision(
      title: "\(first.heading) for \(names): \(English.lowercasingFirst(chosen))",
      context: "\(MarkdownText.fragment(first.table.title)): which option fits \(names)?"
        + (facts.isEmpty ? "" : " What decides it: \(facts.joined(separator: "; "))."),
      today: nil, options: rejected(first), decision: texts(.lead).joined(separator: " "),
      because: texts(.why).isEmpty
        ? "It is the simplest option that no stated fact rules out."
        : texts(.why).joined(separator: " "),
      benefits: provided.isEmpty ? [] : ["It is the mechanism for \(Phrasing.joined(provided))."],
      consequences: costs.isEmpty
        ? "It has to be built and operated." : costs.joined(separator: " "),
      evidence: nil, revisitWhen: nil, simpler: nil)
    let benchmarks = evidence.comparisons.indices.filter { index in
      decisions.contains { $0.id == evidence.comparisons[index].decisionID }
    }
    var content = ReportedRecords.Content(
      decision: record, chosen: chosen, benchmarks: benchmarks, footnotes: [])
    content.steps = advice.passages(of: decisions) { [$0.choice.paragraphs[.step], $0.fork?.text] }
      .map(\.text)
    content.confirmation = texts(.test)
    return content
  }
}
