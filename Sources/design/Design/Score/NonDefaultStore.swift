import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A store of a new system that differs from the default. The default is one relational primary, or
/// an object store for blobs, and is managed unless the team has its own hardware.
struct NonDefaultStore: Sendable {
  let store: String
  /// The product, as a noun phrase.
  let product: String
  /// The load that exceeds one relational primary, as a phrase; `nil` if one would carry it.
  let excess: String?
  /// Whether the data needs this kind of store. If so, the store does not count against the design.
  let isCalledFor: Bool
  /// Whether only the size of its data rules out the default.
  private(set) var dependsOnSize = false

  /// Returns `nil` for a default store, and for one without records of its own, such as a cache.
  init?(
    _ profile: StoreProfile, in spec: SystemDescription, _ catalog: ArchetypeCatalog,
    _ fit: StoreFit
  ) {
    let node = profile.store
    // A derived set, such as a ranking, only indexes other data, so it does not count as records.
    let holdsRecords = node.data.contains {
      $0.home === node && !($0.value.type?.value == .set && !$0.value.derivedFrom.isEmpty)
    }
    guard spec.isNew, holdsRecords, !profile.isOnClients, !profile.isAtSites,
      let archetype = profile.archetype, archetype.kind != .search
    else { return nil }
    let name = profile.offering?.title ?? node.product?.name ?? ""
    store = node.name
    isCalledFor = fit.isCalledFor(profile)
    if archetype.kind == .objects || archetype.kind == .sql && !profile.isShardedByApplication {
      guard !profile.isManaged, !profile.regions.contains(where: spec.isOwnHardware) else {
        return nil
      }
      (product, excess) = ("self-hosted \(name)", nil)
      return
    }
    product = (profile.isShardedByApplication ? "sharded " : "") + name
    let limits = catalog.archetype(.sql)?.envelope ?? [:]
    let exceeded = LoadMeasure.allCases.compactMap { measure -> (isSize: Bool, text: String)? in
      guard let limit = limits[measure], let load = profile.load[measure],
        isOverCapacity(load / limit / Double(profile.deployments))
      else { return nil }
      return (
        measure.isSize,
        "\(measure.text(rounded(load))), against a planning figure of \(measure.amount(limit))"
      )
    }
    excess = exceeded.first?.text
    dependsOnSize =
      exceeded.allSatisfy(\.isSize) && (excess != nil || isCalledFor && archetype.kind == .columns)
  }

  /// Why a design does not use the default in place of this store, as a sentence or two.
  ///
  /// - Parameter rivals: The other candidates, best first, each with its most thorough score.
  func reason(in design: TargetDesign, _ rivals: [(Candidate, Score)], _ input: DesignInput)
    -> String
  {
    guard let node = design.analysis.facts.graph.store(store) else { return "" }
    if input.tree["stores"][store]["product"] != nil { return "The spec names this product." }
    if let name = input.constraints.required.values.first(where: {
      design.analysis.stores(using: $0).contains(store)
    }), node.product.flatMap({ input.catalog.archetype(of: $0.id) })?.kind != .sql || excess == nil
    {
      return "`constraints.required` lists \(code(name))."
    }
    if node.isLedger {
      return "It tolerates Byzantine faults, so no single operator has to be trusted."
    }
    if let excess { return "One relational primary would have \(excess)." }
    let items = node.data.filter { $0.home === node }.map(\.name)
    let rival = rivals.first { candidate, score in
      items.allSatisfy { item in
        let home = candidate.analysis.facts.graph.item(item)?.home?.name
        return !score.nonDefaultStores.contains { $0.store == home }
      }
    }
    guard let rival else {
      if let scheme = design.candidate?.sketch.placement(of: store)?.explainedScheme,
        scheme.merges || scheme.option.id == "consensus",
        let phrase = scheme.option.recipe.phrase
      {
        return "The approach needs \(phrase), which one relational primary does not provide."
      }
      return "No permitted relational service meets the needs of \(codes(items) ?? "its data")."
    }
    return "A relational database was considered and rejected. "
      + (rival.1.rejectionReason(preferring: design.score) ?? "It is no better.")
  }
}
