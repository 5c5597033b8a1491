import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting
import YAMLDocument

/// A product in a layout, with the spec keys that deploy it.
struct ProductCandidate {
  let title: String
  let keys: YAMLValue
  /// The ID of the layout; `nil` if the catalog has none for the product.
  var layout: String?
  /// Instructions for whoever deploys it.
  var notes: [String] = []
}

/// The products of the catalog that can be laid out as a written store is, in order of preference.
struct ProductCandidates {
  private let store: StoreNode
  private let written: TargetDesign

  private var knowledge: KnowledgeBase { written.analysis.knowledge }
  private var spec: SystemDescription { written.analysis.description }
  private var constraints: Constraints { spec.constraints?.value ?? Constraints() }

  init(for store: StoreNode, in written: TargetDesign) {
    (self.store, self.written) = (store, written)
  }

  /// The layouts of the product that the store declares, or else of those that the spec requires.
  func requested(_ declared: YAMLValue?) -> [ProductCandidate] {
    let stated = written.source.description.stores[store.name]?.value.vendorProduct?.value
    let names = stated.map { [declared?["product"]?.text ?? $0] } ?? constraints.required.values
    let kinds = stated == nil ? archetypes : knowledge.archetypes.archetypes
    return names.flatMap { name -> [ProductCandidate] in
      let own = kinds.flatMap { $0.products + $0.upgrades }.filter {
        knowledge.name(name, covers: $0)
          && (stated == nil ? isAllowed($0) : $0.id == knowledge.product(named: name)?.id)
      }
      let listed = ordered(own).flatMap { candidates(of: $0, in: layouts) }
      guard listed.isEmpty, stated != nil || !own.isEmpty else { return listed }
      // Without a known layout, the product gets the advised replicas, and the analysis judges it.
      let keys: YAMLValue = [
        "product": .text(name), "replicas": .list(replicas(store.nodes.nodes)),
      ]
      return [.init(title: knowledge.product(named: name)?.name ?? name, keys: keys)]
    }
  }

  /// The products to propose if the spec asks for none.
  var others: [ProductCandidate] {
    layouts.flatMap { layout in
      archetypes.flatMap { kind in
        ordered(
          (kind.products + kind.upgrades).filter {
            isAllowed($0) && (!$0.has(.onRequest) || isKnown($0))
          }
        )
        .flatMap { candidates(of: $0, in: [layout]) }
      }
    }
  }

  private var isAtEdge: Bool {
    store.nodes.regions.allSatisfy { spec.topology?.value.regions[$0]?.value.kind != nil }
  }

  private var archetypes: [Archetype] {
    let isLeaderless = store.value.kind == .keyValue && !store.scheme.hasLeader
    let product = isLeaderless ? "leaderless" : store.value.product?.value ?? ""
    let ids = knowledge.archetypes.implementations[product] ?? []
    let listed: [Archetype] = ids.compactMap { knowledge.archetypes.archetype($0) }
    let all = listed.filter { ($0.kind == .device) == isAtEdge }
    // A store that is built on consensus is the answer to a decision for consensus.
    let isRaft = store.value.kind == .sql && store.scheme.isConsensus && store.value.per == nil
    return all.filter { !isRaft || $0.kind != .sql } + all.filter { isRaft && $0.kind == .sql }
  }

  /// The layouts that replicate as the store does, the closest first.
  private var layouts: [StoreLayout] {
    let regions = unique(store.nodes.voters.map(\.place.region))
    let ids =
      if isAtEdge {
        ["independent"]
      } else if store.scheme.tolerance == .byzantine {
        ["validators"]
      } else if store.value.per != nil {
        ["one-region", "independent"]
      } else if store.nodes.regions.count == 1 {
        store.nodes.nodes.count == 1 ? ["single-node", "one-region"] : ["one-region"]
      } else if !store.scheme.hasLeader || store.provided.has(.multiWriter) {
        ["every-region"]
      } else if regions.count > 1, store.commitsAcrossRegions {
        store.scheme.isConsensus ? ["quorum", "remote-replicas"] : ["remote-standby", "quorum"]
      } else {
        ["remote-replicas", "quorum"]
      }
    return ids.compactMap(knowledge.archetypes.layout)
  }

  private var cloud: String? {
    let regions = store.nodes.regions + (spec.topology?.value.regions.names ?? [])
    return regions.lazy.compactMap { spec.topology?.value.regions[$0]?.value.provider?.value }
      .first?.split(separator: ":").first.map(String.init)
  }

  private var needsService: Bool {
    !isAtEdge && (constraints.managedOnly?.value == true || spec.team?.value.operators?.value == 0)
  }

  private func platform(of offering: Archetype.Offering) -> String? {
    offering.platform ?? knowledge.product(id: offering.id)?.platform
  }

  private func isAllowed(_ offering: Archetype.Offering) -> Bool {
    let isSelfHosted =
      offering.has(.selfHosted) || knowledge.product(id: offering.id)?.managed == Hosting.none
    return !constraints.forbidden.values.contains { knowledge.name($0, covers: offering) }
      && (cloud == nil || [nil, cloud].contains(platform(of: offering)))
      && !(needsService && isSelfHosted)
  }

  private func isKnown(_ offering: Archetype.Offering) -> Bool {
    spec.team?.value.skills.contains {
      [.working, .expert].contains($0.value) && knowledge.name($0.name, covers: offering)
    } == true
  }

  /// What the team knows comes first. Then come a cloud's services if the spec calls for one, and
  /// otherwise the products that run anywhere.
  private func ordered(_ offerings: [Archetype.Offering]) -> [Archetype.Offering] {
    func rank(_ offering: Archetype.Offering) -> (Int, Int) {
      let isService = platform(of: offering) != nil
      return (isKnown(offering) ? 0 : 1, isService == (cloud != nil || needsService) ? 0 : 1)
    }
    return offerings.sorted { rank($0) < rank($1) }
  }

  private func candidates(of offering: Archetype.Offering, in layouts: [StoreLayout])
    -> [ProductCandidate]
  {
    layouts.filter { offering.layouts[$0.id] != nil }.map { shape in
      let layout = ProductLayout(offering, shape)
      var keys: YAMLValue = [
        "product": .text(offering.id), "replicas": .list(replicas(of: layout)),
      ]
      keys.fill(layout.keys)
      if isAtEdge { keys["per"] = nil }
      var notes = offering.notes(in: shape.id, isSharded: false)
      if shape.id != self.layouts.first?.id {
        notes.insert("Unlike the advice, it runs \(shape.phrase).", at: 0)
      }
      let parts = offering.parts(in: shape.id, isSharded: false).map(\.title)
      if needsService, platform(of: offering) == nil {
        keys["deployment"] = ["managed": "true"]
      } else if !parts.isEmpty {
        let names = parts.map { $0.starts(with: /An?\s/) ? English.lowercasingFirst($0) : $0 }
        notes.append("Also deploy \(names.joined(separator: "; ")).")
      }
      let title = offering.title ?? knowledge.product(id: offering.id)?.name ?? offering.id
      return .init(title: title, keys: keys, layout: shape.id, notes: notes)
    }
  }

  private func replicas(_ nodes: [StoreNodes.Node]) -> [YAMLValue] {
    nodes.map { node in
      node.role.map { ["place": .text(node.place.description), "role": .text($0.rawValue)] }
        ?? .text(node.place.description)
    }
  }

  private func replicas(of layout: ProductLayout) -> [YAMLValue] {
    guard !isAtEdge else { return replicas(store.nodes.nodes) }
    let regions = unique(store.nodes.holders.map(\.place.region))
    let witness = store.nodes.regions.first { !regions.contains($0) }
    let hasWitness = layout.offering.has(.witness)
    let needsThird = layout.shape.fewestRegions > regions.count && !hasWitness
    let hasRegionalGroups = store.value.per != nil || store.hasLeaderPerRegion
    let voters = store.nodes.voters.count / (hasRegionalGroups ? regions.count : 1)
    return layout.replicas(
      in: regions + (needsThird ? [witness].compactMap(\.self) : []),
      witness: hasWitness ? witness : nil,
      tolerating: max(1, (voters - 1) / (layout.shape.hasValidators ? 3 : 2))
    ) { region in
      let zones = spec.topology?.value.regions[region]?.value.zoneNames ?? []
      return zones.isEmpty ? [region] : zones.map { "\(region)/\($0)" }
    }
  }
}
