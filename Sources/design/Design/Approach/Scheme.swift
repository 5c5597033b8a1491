import Knowledge
import SystemGraph
import SystemModel

/// How a group of data items is replicated: an option of the `replication` decision topic, combined
/// with a layout of the replicas across regions.
struct Scheme: Sendable {
  let option: DecisionOption
  let layout: StoreLayout
  /// Whether a specialized store implies the scheme, rather than the topic choosing it.
  var isImplied = false

  static let topic = "replication"

  /// Whether several replicas accept writes to the same item.
  var merges: Bool { option.isMerging }

  /// Whether a product, in its layout, implements this replication scheme.
  func isImplemented(by product: Placement) -> Bool {
    // A specialized store has its own protocol, so compare only whether regions write locally.
    guard product.archetype.replication == nil, !isImplied else {
      return product.layout.has(.localWrites) == layout.has(.localWrites)
    }
    guard product.layout.id == layout.id || layout.substitutes.contains(product.layout.id) else {
      return false
    }
    if merges {
      return product.layout.has(.localWrites) || product.offering.has(.ring)
    }
    let kinds = option.recipe.implementedBy
    let ordersWrites = !product.offering.has(.ring) || product.offers("invariants")
    return ordersWrites && (kinds.isEmpty || kinds.contains(product.archetype.id))
  }
}

extension DecisionOption {
  /// Whether it is a replication scheme in which several replicas accept writes to the same item.
  package var isMerging: Bool { recipe.reference?.has(.ring) == true }
}

extension DesignInput {
  /// A vendor-free store that implements a replication option in a layout; `nil` if the option does
  /// not support the layout, or if the spec has too few regions for the layout.
  func reference(_ archetype: Archetype, _ option: DecisionOption, in layout: StoreLayout)
    -> Placement?
  {
    guard let offering = option.recipe.reference, offering.layouts[layout.id] != nil,
      regions.count >= layout.fewestRegions || layout.has(.separate)
        || layout.id == "quorum" && regions.count == 2 && offeredWitness(for: regions) != nil
    else { return nil }
    return Placement(
      archetype: archetype, offering: offering, variant: .vendorFree(replication: option.id),
      layout: layout,
      scheme: Scheme(
        option: option, layout: layout,
        isImplied: archetype.replication != nil
          && !["ledger", "coordination"].contains(archetype.id)))
  }

  /// A witness region that some available product can add to two regions to form a quorum.
  func offeredWitness(for pair: [String]) -> WitnessRegion? {
    guard let layout = catalog.layout("quorum") else { return nil }
    return catalog.archetypes.lazy.filter(\.isGeneral).flatMap {
      withProducts.placements(of: $0, in: layout)
    }.compactMap { witness(of: $0, for: pair) }.first
  }

  func replicationOption(_ id: String) -> DecisionOption? {
    knowledge.topics.first { $0.id == Scheme.topic }?.options.first { $0.id == id }
  }
}

extension Sketch {
  /// The scheme of each item that a new store holds.
  var schemes: [String: Scheme] {
    let pairs = data.names.compactMap { item in
      let home = data[item]["store"] ?? data[item]["stores"]?.items.first
      return placement(of: home?.text)?.scheme.map { (item, $0) }
    }
    return Dictionary(uniqueKeysWithValues: pairs)
  }
}
