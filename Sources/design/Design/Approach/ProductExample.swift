import Analysis
import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// A product of the catalog that works as a store of the design does, and meets the same requirements.
package struct ProductExample: Sendable {
  package let title: String
  package let isManaged: Bool
  /// The product's number of nodes, if it differs from the design's.
  package var nodes: Int?
}

extension Candidate {
  /// The maximum number of examples for a store, and of analyses to find them.
  private static let (exampleLimit, trialLimit) = (2, 8)

  /// The products that could be one of the stores, best first. A store that has a product has only that.
  func examples(for name: String, carrying load: [LoadMeasure: Double], _ given: DesignInput)
    -> [ProductExample]
  {
    let input = given.withProducts
    guard let placement = sketch.placement(of: name) else { return [] }
    guard placement.offering.isVendorFree else {
      return given.isVendorFree ? [] : [input.example(placement)]
    }
    guard let workload = Workload(sketch.tree, input), let store = analysis.facts.graph.store(name)
    else { return [] }
    let trials = WorkBudget(.design(limit: Self.trialLimit), of: input.analysis, atLeast: 1)
      .analyses
    var examples: [ProductExample] = []
    for product in input.products(implementing: placement, carrying: load).prefix(trials)
    where examples.count < Self.exampleLimit {
      var example = input.example(product)
      guard !examples.contains(where: { $0.title == example.title }),
        let variant = input.quickAnalysis(of: sketch.replacing(name, with: product, workload).tree),
        let other = variant.facts.graph.store(name), meetsRequirements(variant)
      else { continue }
      // The report gives the mechanism only if the kind of store does not imply it.
      let isAlike =
        placement.explainedScheme != nil
        ? StoreDescription(other, in: variant).mechanism
          == StoreDescription(store, in: analysis).mechanism
        : placement.archetype.kind != .device
          || other.provided.has(.embedded) == (store.copies == 1)
      guard isAlike else { continue }
      let count = other.nodes.nodes.count
      // The variant has no read replicas, so its count says nothing about a store that has some.
      let isComparable =
        !product.offering.has(.serverless) && store.nodes.voters.count == store.nodes.nodes.count
        && store.allRegions.count == 1
      example.nodes = isComparable && count != store.nodes.nodes.count ? count : nil
      examples.append(example)
    }
    return examples
  }

  /// Whether a variant meets every stated requirement that this design meets.
  private func meetsRequirements(_ variant: Analysis) -> Bool {
    let met = Set(variant.requirements.stated.filter(\.conclusion.holds).map(\.path))
    return analysis.requirements.stated.allSatisfy { !$0.conclusion.holds || met.contains($0.path) }
  }
}

extension Sketch {
  /// The design with a product in place of a vendor-free store, in the same regions.
  fileprivate func replacing(_ name: String, with product: Placement, _ workload: Workload)
    -> Sketch
  {
    var (sketch, product) = (self, product)
    guard let index = placements.firstIndex(where: { $0.name == name }) else { return self }
    let old = sketch.placements.remove(at: index).placement
    let hasWitness = product.offering.has(.witness)
    product.regions = old.regions + (hasWitness ? [] : [old.witness?.region].compactMap(\.self))
    product.witness = hasWitness ? old.witness : nil
    for key in DesignInput.productKeys + ["guarantees", "deployment"] {
      sketch.stores[name][key] = nil
    }
    _ = sketch.addStore(product, named: name, role: stores[name]["role"]?.text, workload)
    _ = StoreSizing.regionalFailover(name, &sketch, workload)
    return sketch
  }
}

extension DesignInput {
  /// The permitted products whose kind and layout suit a vendor-free placement.
  fileprivate func products(implementing placement: Placement, carrying load: [LoadMeasure: Double])
    -> [Placement]
  {
    let (kinds, needs) = placement.demand
    let layouts = ([placement.layout.id] + placement.layout.substitutes).compactMap(catalog.layout)
    let isOrdinary = placement.archetype.replication == nil && !kinds.isEmpty
    let large = kinds.filter { kind in kind.envelope.allSatisfy { load[$0.key] ?? 0 <= $0.value } }
    // Prefer specialized stores to general-purpose stores.
    let suited = large.filter { $0.replication != nil } + large.filter { $0.replication == nil }
    let offered: [Placement] = (isOrdinary ? suited : [placement.archetype]).flatMap { kind in
      layouts.flatMap { placements(of: kind, in: $0) }
    }
    let usable = [placement.archetype.id] + (placement.scheme?.option.recipe.implementedBy ?? [])
    let all = offered.filter { other in
      let isOfKind = other.archetype.replication == nil || usable.contains(other.archetype.id)
      return isOfKind && needs.allSatisfy(other.offers)
        && placement.scheme?.isImplemented(by: other) != false
    }
    // Try one product of each engine, with the best managed one and the best other one first.
    let distinct = all.groups { [$0.offering.id, $0.layout.id] }.map { $0[0] }
    let first = distinct.groups { example($0).isManaged }.map { $0[0] }
    return first + distinct.filter { other in !first.contains { $0.id == other.id } }
  }

  fileprivate func example(_ placement: Placement) -> ProductExample {
    let product = knowledge.product(id: placement.offering.id)
    return ProductExample(
      title: String(title(of: placement).trimmingPrefix("managed ")),
      isManaged: product?.managed == .only || product?.platform != nil || isRented(placement))
  }
}

extension Placement {
  var mustProvide: [String] {
    let kind =
      archetype.phrase ?? scheme?.option.recipe.phrase ?? offering.title ?? archetype.storeName
    let spread = layout.fewestRegions > 1 && !merges && archetype.kind != .cdn
    return [kind + (spread ? ", \(layout.phrase)" : "")]
      + demand.needs.compactMap { DataGroup.phrases[$0] }
  }
}
