import Analysis
import Design
import Knowledge
import Markup
import ReportModel
import SystemGraph
import TextFormatting

/// The texts of an approach, as Markdown.
struct ApproachText: Sendable {
  let approach: Approach
  private let analysis: Analysis
  private let prose: Prose

  init(_ approach: Approach, of analysis: Analysis) {
    (self.approach, self.analysis, prose) = (approach, analysis, Prose(analysis))
  }

  /// The decisions that the report explains in prose. CP or AP choices are excluded, because the
  /// operations table shows them.
  var explained: [Approach.Decision] { approach.decisions.filter { $0.aspect != .partitions } }

  // MARK: Headline

  /// A phrase for each mechanism in the approach, most influential first, for the headline.
  var phrases: [String] {
    let main = approach.decisions(on: .replication).first
    return unique(
      approach.decisions.filter {
        $0.aspect != .replication || $0.option === main?.option || $0.option.isMerging
      }.compactMap { decision in
        let store = analysis.facts.graph.store(decision.subjects[0])
        let isRegional =
          decision.aspect == .replication && store?.value.per != nil
          && store?.allRegions.count ?? 0 > 1
        return decision.phrase.map { isRegional ? "\($0) in each region" : $0 }
      })
  }

  // MARK: Decisions

  func reported(_ decision: Approach.Decision) -> ReportedApproach.Decision {
    let reasons = decision.reasons.map { reason -> (ReportedApproach.Reason, String) in
      switch reason {
      case .argument(let text): (.argument, prose.full(text))
      case .requirement(_, let text): (.requirement, "It meets \(MarkdownText.code(text)).")
      }
    }
    let texts = decision.option.texts
    var reported = ReportedApproach.Decision(
      aspect: decision.aspect, topic: decision.topic.id, option: decision.option.id,
      title: MarkdownText.fragment(texts.title), subjects: decision.subjects)
    (reported.summary, reported.parameters) = (prose.full(decision.summary), decision.parameters)
    (reported.reasons, reported.alternative) = (reasons, decision.alternative)
    (reported.costs, reported.page) = (decision.costs.map(prose.full), texts.page)
    for case .requirement(_, let text) in decision.reasons {
      reported.requirements.append(MarkdownText.code(text))
    }
    reported.revisit = decision.revisit.map(prose.full)
    return reported
  }
}
