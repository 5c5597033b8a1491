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

  /// The system's CP or AP choice; `nil` unless the spec states a consistency or partition
  /// requirement.
  var stance: String? {
    let isAtIssue = analysis.requirements.stated.contains {
      [.onPartition, .consistency].contains($0.kind)
    }
    func stances(writing: Bool) -> [String] {
      unique(approach.operations.filter { $0.writes == writing }.compactMap(\.stance?.rawValue))
    }
    let (writes, reads) = (stances(writing: true), stances(writing: false))
    guard isAtIssue, let first = (writes + reads).first else { return nil }
    if Set(writes + reads).count == 1 { return first }
    return writes.count == 1 && reads.count == 1
      ? "\(first) writes, \(reads[0]) reads" : "CP or AP by operation"
  }

  /// The one or two decisions with the worst consequence.
  var leading: [DecidingFact] { approach.facts.leading.groups(by: \.option).map { $0[0] } }

  /// Each deciding fact, with the option that it rules out.
  var reasons: [String] {
    DistinctTexts.merged(
      unique(approach.facts.map { "\($0.reason) That rules out \($0.ruledOut)." }))
  }

  // MARK: Decisions

  func reported(_ decision: Approach.Decision) -> ReportedApproach.Decision {
    let reasons = decision.reasons.map { reason -> (ReportedApproach.Reason, String) in
      switch reason {
      case .argument(let text): (.argument, prose.full(text))
      case .requirement(_, let text): (.requirement, "It meets \(MarkdownText.code(text)).")
      case .simplest: (.simplest, "No requirement calls for more.")
      }
    }
    // If the replication is all that decides, the default report names its alternative too.
    let leads =
      decision.aspect == .replication
      && approach.facts.allSatisfy { $0.option == decision.option.id }
    let alternative = leads ? [decision.alternative].compactMap(\.self) : []
    return .init(
      aspect: decision.aspect, topic: decision.topic.id, option: decision.option.id,
      title: MarkdownText.fragment(decision.option.title), subjects: decision.subjects,
      isToImplement: decision.isToImplement, summary: prose.full(decision.summary),
      parameters: decision.parameters, reasons: reasons, alternative: decision.alternative,
      costs: decision.costs.map(prose.full), revisit: decision.revisit.map(prose.full),
      page: decision.option.recipe.page,
      abridged: decision.parameters.map { decision.abridged[$0] ?? $0 }.filter { !$0.isEmpty }
        + alternative,
      isDeciding: !decision.facts.isEmpty)
  }

  /// The common mechanisms, such as consensus, that this design does not need.
  var unneeded: [String] {
    let graph = analysis.facts.graph
    guard graph.description.leftOut.isEmpty else { return [] }
    func lacks(_ aspect: DesignTopic) -> Bool { approach.decisions(on: aspect).isEmpty }
    let isDistributed =
      graph.operations.contains {
        !$0.effects.isEmpty || $0.writtenStores.count > 1
          || $0.value.coordinatedBy?.value == .twoPhaseCommit
      }
    let isReplicatedApart = approach.decisions.contains(where: \.option.isMerging)
    return [
      isReplicatedApart && approach.decisions(on: .replication).count == 1 ? "consensus" : nil,
      isDistributed ? nil : "distributed transactions",
      graph.coordination.isEmpty ? "leader election for the application" : nil,
      lacks(.conflicts) && lacks(.clocks) && graph.stores.allSatisfy { $0.value.per == nil }
        && !isReplicatedApart ? "logical clocks or CRDTs" : nil,
    ].compactMap(\.self)
  }

  // MARK: Stores

  func reported(_ store: TargetDesign.NewStore) -> ReportedApproach.Store {
    .init(
      name: store.name, mustProvide: store.mustProvide,
      examples: store.examples.map { ($0.title, $0.isManaged, $0.nodes) },
      additions: additions(to: store.name))
  }

  /// The protocols that the application must implement on top of a store, such as an outbox.
  private func additions(to name: String) -> [String] {
    guard let store = analysis.facts.graph.store(name) else { return [] }
    let users = Set(
      store.data.map(\.name) + store.writers.map(\.name)
        + analysis.facts.graph.coordination.filter { $0.store === store }.map(\.name))
    let phrases = approach.decisions.filter {
      [.transactions, .election, .conflicts, .clocks].contains($0.aspect)
        && !store.isCache && !users.isDisjoint(with: $0.subjects)
    }.compactMap(\.phrase)
    return phrases.isEmpty ? ["nothing"] : unique(phrases)
  }
}
