import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// Recommends a layout for a store that lacks redundancy. If no layout of its product meets the
/// requirements, offers the user a choice, such as relaxing a requirement.
struct LayoutAdvisor {
  /// One instruction to the user, with its cost and its layout change.
  private struct Step {
    var text: String
    var cost: String?
    var change: LayoutChange?
  }

  private typealias Option = (
    summary: String, step: Step, favours: Priority, gives: [RequirementKind]
  )

  private enum Answer {
    case step(Step)
    case choice(title: String, because: String, keys: [String], options: [Option])
  }

  /// The most stores for which one analysis tries layouts.
  private static let storeLimit = 25

  private let facts: FactBase
  private let knowledge: KnowledgeBase
  private let operations: [OperationAnalysis]
  private var searches: [String: LayoutSearch] = [:]
  private var answers: [[String]: Answer?] = [:]

  init(facts: FactBase, knowledge: KnowledgeBase, operations: [OperationAnalysis]) {
    (self.facts, self.knowledge, self.operations) = (facts, knowledge, operations)
  }

  /// Returns advice for each store that causes the finding, or a choice for the user if no layout
  /// is sufficient.
  ///
  /// If a service also causes the finding's outage, no choice is returned. The store is listed in
  /// `deferred` instead, and the finding about that store presents the choice.
  mutating func advice(for finding: Finding) -> (
    advice: [Advice], choice: RequirementChoice?, deferred: [String]
  ) {
    guard knowledge.archetypes.layoutRules.contains(finding.rule.id) else { return ([], nil, []) }
    let isAboutLoss = knowledge.category(of: finding.rule)?.harm == .lostWrites
    var all: [Advice] = []
    var deferred: [String] = []
    let stopping =
      finding.subject.kind == .operation
      ? finding.subject.record.list("stopping_components").map(ValueText.plain) : []
    let stopsService = stopping.contains { facts.graph.service($0) != nil }
    for store in stores(causing: finding) {
      func advice(_ step: Step) -> Advice {
        Advice(
          text: finding.text(step.text), cost: step.cost.map(finding.text), component: store.name,
          layout: step.change)
      }
      let key = [store.name, "\(isAboutLoss)"]
      if answers[key] == nil { answers[key] = .some(answer(for: store, isAboutLoss: isAboutLoss)) }
      switch answers[key] ?? nil {
      case .step(let step): all.append(advice(step))
      case .choice where stopsService: deferred.append(store.name)
      case .choice(let title, let because, let keys, let options):
        let isMoved = options[0].step.change == nil
        let options = options.map {
          RequirementChoice.Option(
            summary: finding.text($0.summary), advice: advice($0.step),
            favours: $0.favours.rawValue, stance: nil, gives: $0.gives,
            keepsRequirements: $0.gives.isEmpty)
        }
        return (
          [],
          RequirementChoice(
            title: finding.text(title), because: finding.text(because), keys: keys,
            options: options,
            explains: finding.subject.kind == .store
              ? ["copies-fall-to-one-silently"] + (isMoved ? ["no-durable-flush"] : []) : [],
            store: store.record.path), []
        )
      case nil: break
      }
    }
    return (all, nil, deferred)
  }

  private func stores(causing finding: Finding) -> [StoreNode] {
    let (graph, name) = (facts.graph, finding.subject.name)
    guard finding.subject.kind == .operation else { return [graph.store(name)].compactMap(\.self) }
    let results =
      graph.description.operations.position(of: name).map { operations[$0].results } ?? []
    let kinds = finding.rule.reports.isEmpty ? [.survive, .recoveryTime] : finding.rule.reports
    // Skip caches, because bypassing a failed cache costs less than any redundant layout.
    return unique(
      results.filter { kinds.contains($0.kind) && $0.checked.status == .notMet }.flatMap(
        \.checked.causes)
    )
    .compactMap(graph.store).filter { !$0.isCache }
  }

  /// The stated requirements of the operations that use the store, directly or through a component
  /// that depends on it.
  private func statedNeeds(of store: StoreNode) -> [LayoutNeed] {
    let users = ([store] + store.neededBy).flatMap { part -> [OperationNode] in
      (part as? StoreNode).map { $0.writers + $0.readers + $0.messaging } ?? (part as? ServiceNode)?
        .operations ?? []
    }
    let holders = facts.graph.coordination.filter { $0.store === store }.flatMap { lock in
      facts.graph.operations.filter { $0.plan.needsLock && $0.plan.lock.value === lock }
    }
    let needs = unique(users + holders).filter {
      !$0.dispensableComponents.contains(identical: store)
    }.map { node in
      let isWritten = (node.writtenStores + node.publishes.compactMap(\.store)).contains(
        identical: store)
      var need = LayoutNeed(
        values: [:], writes: isWritten || !node.readStores.contains(identical: store))
      for kind in LayoutNeed.kinds {
        need.values[kind] = node.plan.requirements.statement(of: kind)?.value
      }
      if !isWritten || [.cache, .derived, .searchIndex].contains(store.role) {
        need.values[.dataLoss] = nil
      }
      if !node.isRequest, !node.states(.recoveryTime) { need.values[.recoveryTime] = nil }
      if need.level == .powerLoss { need.values[.survive] = nil }
      if !need.writes, node.value.readsFrom?.value == .nearest { need.readsFrom = "nearest" }
      return need
    }
    return unique(needs.filter { !$0.values.isEmpty })
  }

  private mutating func answer(for store: StoreNode, isAboutLoss: Bool) -> Answer? {
    let topology = facts.graph.description.topology?.value
    guard !store.isLocal, store.value.per == nil,
      store.nodes.regions.allSatisfy({ topology?.regions[$0]?.value.kind == nil }),
      let search = searches[store.name] ?? LayoutSearch(store, in: facts.graph, knowledge)
    else { return nil }
    let stated = statedNeeds(of: store)
    // If no requirement is stated, derive the goal from the kind of finding.
    let hasZones = store.nodes.regions.first.map { search.zones(of: $0).count > 1 } ?? true
    let wanted: (kind: RequirementKind, value: String) =
      isAboutLoss ? (.dataLoss, "none") : (.survive, hasZones ? "zone" : "node")
    let needs =
      stated
      + (stated.contains { $0.values[wanted.kind] != nil }
        ? [] : [LayoutNeed(values: [wanted.kind: wanted.value])])
    let property =
      store.isManaged
      ? Answer.step(
        Step(
          text:
            "Have the provider run \(store.label) \(needs.property), or use a service that does."))
      : nil
    guard !search.layouts.isEmpty, searches[store.name] != nil || searches.count < Self.storeLimit
    else { return property }
    searches[store.name] = search
    // Single-region layouts do not apply to a store that accepts writes in several regions.
    if needs.level != .region, store.nodes.regions.count > 1, store.provided.has(.multiWriter) {
      return nil
    }

    let candidates = search.candidates(for: needs)
    let best = candidates.first
    if let best, best.newRegions == 0 {
      var step = step(to: best, for: needs, by: search)
      if best.newZones > 0, hasZones, !store.isManaged, store.scheme.tolerance == .leaderBased {
        step.text +=
          " If you cannot add a zone, keep a synchronous standby in the other zone and fail over by hand. In that case, replace `survive` with the `recovery_time` that an operator can achieve."
      }
      if best.layout.isPromotedManually, store.scheme.isConsensus,
        let automatic = candidates.first(where: {
          $0.newRegions == 1 && $0.layout.shape.has(.remoteCommit)
        })
      {
        step.text +=
          " For an automatic failover, add a third region instead, and run \(store.label) as \(search.name(of: automatic.layout))."
      }
      return step.change?.edits.isEmpty == true ? nil : .step(step)
    }
    if let step = queuePerRegion(for: needs, by: search) { return .step(step) }
    // Report no requirement conflict if the product's list of layouts may be incomplete. That is
    // the case if none of the layouts is named by the vendor, or if the product can survive a
    // region outage but lists no multi-region layout.
    let named = search.layouts.filter { $0.name != nil }
    let lacksFeature =
      needs.level == .region && store.offers(.regionSurvival) == true
      && named.allSatisfy { $0.shape.fewestRegions == 1 }
    if best == nil, named.isEmpty || lacksFeature { return property }
    // Give no advice for a database that serves as a queue. Separate fixes replace it with a real
    // queue or a table.
    if store.role == .broker, ![.log, .queue].contains(search.product.family) { return nil }
    guard stated.level != nil || store.isService,
      best != nil || search.candidates(for: stated).isEmpty
    else { return nil }
    return choice(for: needs, best: best, by: search) ?? property
  }

  private func step(
    to candidate: LayoutSearch.Candidate, for needs: [LayoutNeed], by search: LayoutSearch
  ) -> Step {
    let change = search.change(to: candidate, for: needs)
    return Step(
      text: search.instructions(for: change, surviving: needs.level), cost: search.cost(of: change),
      change: change)
  }

  /// Recommends a queue without cross-region replication, if a job can republish lost messages.
  private func queuePerRegion(for needs: [LayoutNeed], by search: LayoutSearch) -> Step? {
    let relaxed = needs.map { $0.without([.dataLoss]) }
    guard needs.level == .region, let sweepers = Sweeper.all(of: search.store),
      let candidate = search.candidates(for: relaxed).first, candidate.newRegions == 0
    else { return nil }
    var step = step(to: candidate, for: relaxed, by: search)
    guard let change = step.change else { return nil }
    step.text = ([search.instructions(for: change, surviving: nil)] + sweepers.map(\.instruction))
      .joined(separator: " ")
    step.change?.edits += sweepers.map(\.edit)
    step.cost = knowledge.costOfFix(["reconcile"])
    return step
  }

  /// The options for a store whose requirements no layout meets on the current topology.
  ///
  /// - Parameter best: A layout that would meet them if regions were added.
  private func choice(
    for needs: [LayoutNeed], best: LayoutSearch.Candidate?, by search: LayoutSearch
  ) -> Answer? {
    let (store, title) = (search.store, search.title(of: search.layouts[0]))
    let relaxations = relaxations(of: needs, by: search)
    let kinds = LayoutNeed.kinds.filter { kind in
      needs.contains { $0.values[kind] != nil }
        && (kind == .survive || relaxations.first?.gives.contains(kind) ?? true)
    }
    let names = English.list(
      kinds.map { code($0 == .survive ? "survive: \(needs.level?.rawValue ?? "")" : $0.rawValue) })
    let keys = kinds.map { "requirements.\($0.rawValue)" }
    if let best {
      let more = best.newRegions == 1 ? "another region" : "\(best.newRegions) more regions"
      return .choice(
        title: "The topology has too few regions for \(store.label)",
        because: "\(title) needs \(best.regions.count) regions to meet \(names).",
        keys: ["\(store.record.path).replicas", "topology.regions"],
        options: [
          (
            "Add \(more), and run \(store.label) as \(search.name(of: best.layout)).",
            step(to: best, for: needs, by: search), .availability, []
          )
        ] + relaxations)
    }
    // Report no conflict if tuning a self-hosted store's timeouts or quorums may be enough.
    guard
      store.isService || needs.level == .region
        || relaxations.first?.gives.contains(.dataLoss) != false
    else { return nil }
    let tried = search.layouts.filter { ($0.shape.fewestRegions > 1) == (needs.level == .region) }
      .compactMap(\.name)
    let others = search.replacements(for: needs)
    let target =
      others.isEmpty
      ? "a store \(needs.property)"
      : others.map { search.title(of: $0.layout) }.joined(separator: " or ")
    let layout = others.first.flatMap { other in
      other.layout.name == nil && other.regions.count == 1
        ? nil
        : " Run it as \(search.name(of: other.layout))\(other.newRegions > 0 ? ", which needs \(other.regions.count) regions" : "")."
    }
    let move = Step(
      text:
        "Move \(store.label) to \(others.first.map { search.title(of: $0.layout) } ?? target).\(layout ?? "")",
      cost: knowledge.costOfFix(["product"]))
    return .choice(
      title: "No configuration of \(store.label) meets its requirements",
      because:
        "\(title) cannot meet \(names)\(kinds.count > 1 ? " together" : "")\(tried.isEmpty ? "" : ", even as " + tried.joined(separator: " or ")).",
      keys: ["\(store.record.path).product"] + keys,
      options: [("Move \(store.label) to \(target).", move, .correctness, [])] + relaxations)
  }

  /// The options that relax requirements. The first drops as few of `recovery_time`, `data_loss`
  /// and `tolerate_faults` as possible, and the second lowers `survive`.
  private func relaxations(of needs: [LayoutNeed], by search: LayoutSearch) -> [Option] {
    func option(_ action: String, _ needs: [LayoutNeed], _ gives: [RequirementKind]) -> Option? {
      guard let candidate = search.candidates(for: needs).first,
        candidate.newRegions == 0 || candidate.regions.count == 2
      else {
        return nil
      }
      let step = step(to: candidate, for: needs, by: search)
      let verb = step.change?.edits.isEmpty == true ? "keep" : "run"
      return (
        "\(action)\(candidate.newRegions > 0 ? ", add a region" : ""), and \(verb) \(search.store.label) as \(search.name(of: candidate.layout)).",
        step, gives == [.dataLoss] ? .latency : .cost, gives
      )
    }
    let subsets: [[RequirementKind]] = [
      [.recoveryTime], [.dataLoss], [.tolerateFaults], [.dataLoss, .recoveryTime],
    ]
    let bounds = subsets.filter {
      $0.allSatisfy { kind in needs.contains { $0.values[kind] != nil } }
    }.lazy.compactMap { kinds in
      option(
        "Relax \(English.list(kinds.map { code($0.rawValue) }))", needs.map { $0.without(kinds) },
        kinds)
    }.first
    let local = needs.map { need in
      var need = need
      if need.level == .region { need.values[.survive] = "zone" }
      return need
    }
    return [
      bounds, local == needs ? nil : option("Require only `survive: zone`", local, [.survive]),
    ]
    .compactMap(\.self)
  }
}

extension [LayoutNeed] {
  /// The largest failure to survive.
  fileprivate var level: SystemModel.Loss? {
    compactMap(\.level).max { $0.failureKinds.count < $1.failureKinds.count }
  }

  /// The redundancy that these needs require, as a phrase to follow a product's name.
  fileprivate var property: String {
    let level = level ?? .node
    let isLossless = contains { $0.values[.dataLoss] == "none" && $0.level ?? .node == level }
    let isTimed = contains { $0.values[.recoveryTime] != nil }
    let failover =
      isTimed
      ? " and a failover within the `recovery_time`"
      : level == .region ? "" : " and automatic failover"
    return
      "with a \(isLossless ? "synchronous " : "")replica \(level == .node ? "on" : "in") another \(level.rawValue)\(failover)"
  }
}
