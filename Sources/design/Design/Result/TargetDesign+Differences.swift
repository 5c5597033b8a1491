import SystemGraph
import SystemModel
import TextFormatting

extension TargetDesign {
  /// How this design's products differ from the vendor-free design that they implement, as sentences.
  func differences(from design: TargetDesign) -> [String] {
    func counterpart(of store: NewStore, in other: TargetDesign) -> NewStore? {
      other.stores.first {
        store.items.isEmpty
          ? $0.purpose == store.purpose : !Set($0.items).isDisjoint(with: store.items)
      }
    }
    func patterns(of design: TargetDesign, notIn other: TargetDesign) -> [String] {
      design.choices.filter { choice in
        choice.page != nil && choice.path.count == 2 && choice.path[0] != "stores"
          && !other.choices.contains { $0.title == choice.title && $0.path == choice.path }
      }.map { "\(English.lowercasingFirst($0.title)) for \(code($0.subject))" }
    }
    let changed = stores.compactMap { store in
      counterpart(of: store, in: design).flatMap { difference(of: store, from: $0, in: design) }
    }
    let added =
      stores.filter { counterpart(of: $0, in: design) == nil }.map { "\($0.product) \($0.purpose)" }
      + patterns(of: self, notIn: design)
    let dropped =
      design.stores.filter { counterpart(of: $0, in: self) == nil }.map { code($0.name) }
      + patterns(of: design, notIn: self)
    return changed + (added.isEmpty ? [] : ["It adds \(English.list(added))."])
      + (dropped.isEmpty ? [] : ["It does without \(English.list(dropped))."])
  }

  private func difference(of store: NewStore, from planned: NewStore, in design: TargetDesign)
    -> String?
  {
    guard let new = analysis.facts.graph.store(store.name),
      let old = design.analysis.facts.graph.store(planned.name),
      let placement = candidate?.sketch.placement(of: store.name)
    else { return nil }
    let (nodes, plannedNodes) = (new.nodes.nodes.count, old.nodes.nodes.count)
    let shards = new.value.shards?.value ?? 1
    func hasPointInTime(_ store: StoreNode) -> Bool {
      store.value.backups?.value.pointInTime?.value == true
    }
    let clauses = [
      placement.offering.has(.serverless)
        ? "leaves its nodes and their protocol to the provider"
        : nodes == plannedNodes
          ? nil : "has \(English.count(nodes, "node")) instead of \(plannedNodes)",
      shards > 1 ? "has \(shards) shards" : nil,
      Set(new.allRegions) == Set(old.allRegions)
        ? nil : codes(unique(new.allRegions)).map { "runs in \($0)" },
      codes(planned.items.filter { !store.items.contains($0) }).map { "does not hold \($0)" },
      codes(store.items.filter { !planned.items.contains($0) }).map { "also holds \($0)" },
      hasPointInTime(old) && !hasPointInTime(new)
        ? "has snapshots instead of point-in-time backups" : nil,
    ].compactMap(\.self)
    return clauses.isEmpty
      ? nil : "On \(store.product), \(code(store.name)) \(English.list(clauses))."
  }
}
