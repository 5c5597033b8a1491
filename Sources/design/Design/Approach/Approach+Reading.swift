import TextFormatting
import Analysis
import Expressions
import Knowledge
import SystemGraph
import SystemModel

extension Approach {
  /// The maximum number of subjects to examine per decision topic, and the maximum number of
  /// subjects whose configuration is reported for each option.
  private static let (subjectLimit, detailLimit) = (500, 4)
  private static let aspects: [String: DesignTopic] = [
    "cap-stance": .partitions, "consistency-model": .consistency, Scheme.topic: .replication,
    "transaction-pattern": .transactions, "event-publishing": .transactions,
    "leader-election": .election, "clocks-and-ordering": .clocks, "conflict-handling": .conflicts,
    "failure-detection": .detection,
  ]

  /// The area of the design, such as clocks, that a decision topic settles; `nil` if the topic is
  /// not part of the approach.
  package static func aspect(of topic: DecisionTopic) -> DesignTopic? { aspects[topic.id] }

  /// Whether a choice of the designer is one of the approach's decisions.
  package static func decides(_ choice: TargetDesign.Choice) -> Bool {
    [.election, .clocks, .conflicts, .detection].contains(aspects[choice.topic])
  }

  /// One subject's use of an option.
  private struct Use {
    let topic: DecisionTopic
    let option: DecisionOption
    let subject: Subject
    var arguments: [Consideration] = []
    var outline: TargetDesign.Choice?
    /// Whether a product gives the option's guarantees by another protocol.
    var isSubstituted = false
  }

  /// Derives the approach from an analysis. If the analyzed spec is a proposed design, also pass
  /// that design as `proposal`.
  package init(_ analysis: Analysis, proposal: TargetDesign? = nil) {
    let own = analysis.operations.indices.prefix(Self.subjectLimit).filter {
      proposal?.isUsers(analysis.operations[$0].subject) != false
    }
    let operations = own.map { OperationBehavior(analysis, at: $0) }
    let planned = proposal.map { Self.schemes(of: $0) + Self.outlines(of: $0) } ?? []
    let weighed = analysis.decisions.filter { Self.aspects[$0.topic.id] != nil }.groups(
      by: \.topic.id
    )
    .flatMap { $0.prefix(Self.subjectLimit) }
    let unused = Set(analysis.facts.graph.unusedStores.map(\.name))
    let declared = weighed.compactMap { decision -> Use? in
      let (topic, subject) = (decision.topic, decision.subject)
      let isDecided =
        topic.id == Scheme.topic
        ? proposal?.stores.contains { $0.name == subject.name } == true
        : planned.contains { $0.topic === topic && $0.subject.path == subject.path }
          || topic.decides == .consistency
            && proposal?.choices.outlinedOperations.contains(subject.name) == true
          || subject.kind == .operation && proposal?.isUsers(subject) == false
          || analysis.description.blueprints.owner(ofPath: subject.path) != nil
      if subject.kind == .store, unused.contains(subject.name) { return nil }
      // Look up the CRDT that the designer chose, because `conflict: merge` does not identify it
      // for an item without a type.
      let merge = proposal?.choices.first {
        Self.aspects[$0.topic] == .conflicts && $0.topic == topic.id && $0.subject == subject.name
          && $0.page != nil
      }
      let chosen = decision.current == nil ? topic.options.firstIndex { $0.id == merge?.id } : nil
      guard !isDecided, let index = chosen ?? Self.option(inUseBy: decision, operations, analysis)
      else {
        return nil
      }
      return Use(
        topic: topic, option: topic.options[index], subject: subject,
        arguments: decision.arguments(for: index))
    }

    let all = (planned + declared).groups { [$0.topic.id, $0.option.id] }.map { uses in
      var decision = Self.decision(uses, analysis, proposal)
      let same = proposal?.reference?.approach.decisions(on: .replication).first {
        $0.option === decision.option
      }
      if let same { decision.reasons = same.reasons }
      return decision
    }
    let isMerged = all.contains(where: \.option.isMerging)
    let decisions = all.sorted { $0.rank(isMerged: isMerged) < $1.rank(isMerged: isMerged) }
    let patterns = (proposal?.choices ?? []).flatMap(\.facts).map { fact in
      var fact = fact
      if HotKeys.splitOptions.contains(fact.option) {
        fact.split = proposal?.candidate?.sketch.splits[fact.subject]
      }
      return fact
    }
    // A decision that an outline implements has the outline's facts.
    let facts = (decisions.flatMap(\.facts) + patterns).groups { [$0.subject, $0.reason] }.map {
      $0[0]
    }
    self.init(decisions: decisions, operations: operations, facts: facts.ranked)
  }

  /// The index of the option that a decision's subject uses; `nil` if the option is unknown, ruled
  /// out or common to all designs.
  private static func option(
    inUseBy decision: AnalyzedDecision, _ operations: [OperationBehavior], _ analysis: Analysis
  ) -> Int? {
    let (topic, name) = (decision.topic, decision.subject.name)
    let behavior = operations.first { $0.name == name }
    // Skip the consistency model if the operation gets a stronger model anyway, or works on an
    // offline copy.
    if topic.decides == .consistency, let behavior,
      let index = analysis.description.operations.position(of: name),
      behavior.isCoordinated != analysis.operations[index].needs.needsCoordination
    {
      return nil
    }
    let stated = analysis.facts.graph.operation(name)?.plan.requirements
    if decision.option.id == "bounded-staleness", analysis.description.isNew,
      analysis.facts.graph.operation(name)?.value.readsFrom?.value == .leader
    {
      return nil
    }
    if decision.option.id == "read-committed", stated?.consistency == nil { return nil }
    switch topic.decides {
    case .partition:
      return topic.options.firstIndex { $0.id == behavior?.stance?.rawValue.lowercased() }
    case .consistency where decision.current == nil:
      // The spec names no consistency model. Use the recommended one, which is the weakest model
      // that the data needs, but only if the design provides it.
      let isMet = decision.subject.record["met"]?.isTrue == true
      return isMet ? decision.choice : nil
    default:
      guard let index = decision.optionInUse else { return nil }
      let id = topic.options[index].id
      let isNumbered = stated?.ordering != nil && behavior?.writes != false
      return id == "single-leader" || id == "sequence" && !isNumbered ? nil : index
    }
  }

  private static func schemes(of proposal: TargetDesign) -> [Use] {
    let analysis = proposal.analysis
    guard let topic = analysis.knowledge.topics.first(where: { $0.id == Scheme.topic }) else {
      return []
    }
    return proposal.stores.sorted { $0.items.count > $1.items.count }.compactMap { store in
      guard
        let option = proposal.candidate?.sketch.placement(of: store.name)?.explainedScheme?.option,
        let subject = analysis.facts.all(.store).first(where: { $0.name == store.name }),
        let index = topic.options.firstIndex(where: { $0 === option })
      else { return nil }
      let decision = analysis.facts.decision(of: topic, for: subject)
      let tolerance = analysis.facts.graph.store(store.name)?.scheme.tolerance
      let hasPrimary = !["consensus", "byzantine"].contains(option.id) && !option.isMerging
      return Use(
        topic: topic, option: option, subject: subject,
        arguments: decision?.arguments(for: index) ?? [],
        isSubstituted: hasPrimary && (tolerance != .leaderBased || store.kind != .sql)
          && !proposal.isVendorFree)
    }
  }

  private static func outlines(of proposal: TargetDesign) -> [Use] {
    let (facts, topics) = (proposal.analysis.facts, proposal.analysis.knowledge.topics)
    guard let topic = topics.first(where: { $0.decides == .atomicity }) else { return [] }
    return proposal.choices.filter { $0.outline != nil }.compactMap { choice in
      guard
        let option = topic.options.first(where: { $0.recipe.implementedBy.contains(choice.id) }),
        let subject = facts.all(.operation).first(where: { $0.name == choice.subject }),
        let source = topics.first(where: { $0.id == choice.topic }),
        let index = source.options.firstIndex(where: { $0.id == choice.id })
      else { return nil }
      return Use(
        topic: topic, option: option, subject: subject,
        arguments: facts.decision(of: source, for: subject)?.arguments(for: index) ?? [],
        outline: choice)
    }
  }

  private static func decision(_ uses: [Use], _ analysis: Analysis, _ proposal: TargetDesign?)
    -> Decision
  {
    let (first, recipe) = (uses[0], uses[0].option.recipe)
    let aspect = aspects[first.topic.id] ?? .transactions
    let figures = ApproachFigures(analysis, proposal: proposal)
    var detailed = uses.prefix(detailLimit).map {
      RecipeTexts(figures.of($0.subject, isSubstituted: $0.isSubstituted), subject: $0.subject.name)
    }
    func description(_ use: Use) -> StoreDescription? {
      guard aspect == .replication else { return nil }
      return analysis.facts.graph.store(use.subject.name).map { StoreDescription($0, in: analysis) }
    }
    func lines(_ lines: [Recipe.Line], isBrief: Bool = false) -> [String] {
      let texts = detailed.indices.map { index in
        let use = uses[index]
        let described = isBrief ? description(use)?.sentences ?? [] : []
        return (subject: code(use.subject.name), lines: described + detailed[index].fill(lines))
      }
      // Subjects with the same configuration are described once.
      let distinct = texts.groups { text in text.lines.map { $0.replacing(text.subject, with: "") }
      }
      // A store's sentences refer to the one that names it, so keep their repetitions.
      let all = (isBrief ? distinct.map { $0[0] } : texts).flatMap(\.lines)
      return isBrief && aspect == .replication ? all : unique(all)
    }
    func bound(_ template: TextTemplate) -> BoundText {
      BoundText(template, about: first.subject, in: analysis.facts)
    }
    let users = Set(uses.flatMap { [$0.subject.name] + $0.subject.names(of: "operations") })
    let met = analysis.requirements.stated.filter { stated in
      aspect.kinds.contains(stated.kind) && stated.conclusion.holds
        && stated.results.contains { users.contains($0.subject.name) }
    }
    let reasons =
      first.arguments.map { Reason.argument(bound($0.why)) }
      + met.map { .requirement($0.kind, text: $0.text) }
    let facts = detailed.indices.flatMap { index in
      (uses[index].outline?.facts
        ?? detailed[index].decidingFacts(of: first.option, in: first.topic)).map { fact in
          var fact = fact
          (fact.topic, fact.option) = (first.topic.id, first.option.id)
          return fact
        }
    }
    let (parameters, steps) = (
      first.outline?.parameters ?? lines(recipe.parameters, isBrief: true), lines(recipe.build)
    )
    return Decision(
      aspect: aspect, topic: first.topic, option: first.option, subjects: uses.map(\.subject.name),
      phrase: (first.isSubstituted ? nil : description(first)?.phrase) ?? recipe.phrase,
      isToImplement: first.outline != nil, summary: bound(first.option.summary),
      reasons: reasons.isEmpty ? [.simplest] : reasons,
      parameters: parameters,
      alternative: lines(recipe.alternative).first, steps: steps,
      test: lines(recipe.test).first, costs: first.option.costs.map(bound),
      revisit: first.option.revisit.map(bound), facts: facts,
      abridged: Dictionary(detailed.flatMap(\.abridged).map { ($0, $1) }) { $1 })
  }
}

extension Approach.Decision {
  /// The sort key. Protocols that the application runs come before those that a store runs.
  ///
  /// - Parameter isMerged: Whether a store accepts writes at several replicas. If so, conflict
  ///   handling sorts after replication, which causes the conflicts.
  fileprivate func rank(isMerged: Bool) -> Int {
    switch aspect {
    case .replication: option.id == "byzantine" ? 0 : 4
    case .transactions: topic.decides == .atomicity && phrase != nil ? 1 : 8
    case .election: 2
    case .detection: option.id == "swim" ? 3 : 9
    case .consistency: 5
    case .conflicts: isMerged ? 6 : 3
    case .clocks: 7
    case .partitions: 10
    }
  }
}

extension TargetDesign.Choice {
  /// Whether the approach already has a decision for the same subject and mechanism.
  package func isPartOf(_ approach: Approach) -> Bool {
    approach.decisions.contains { $0.option.recipe.page == page && $0.subjects.contains(subject) }
  }
}

extension DesignTopic {
  /// The kinds of requirement that this topic's decisions address.
  package var kinds: [RequirementKind] {
    switch self {
    case .partitions: [.onPartition]
    case .consistency: [.consistency, .session, .staleness]
    case .replication: [.survive, .dataLoss, .tolerateFaults, .byzantine]
    case .transactions: [.atomicity, .exactlyOnce]
    case .clocks: [.ordering]
    case .detection: [.recoveryTime]
    case .election, .conflicts: []
    }
  }
}
