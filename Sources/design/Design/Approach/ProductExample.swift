import SystemModel
import SystemGraph
import Knowledge
import TextFormatting

/// A product of the catalog that implements the approach for a store.
package struct ProductExample: Sendable, Hashable {
  package let title: String
  package let isManaged: Bool
  let archetype: String
}

extension DesignInput {
  /// The permitted products that can implement a placement. If the placement already has a product,
  /// that product comes first.
  func examples(of placement: Placement, carrying load: [LoadMeasure: Double]) -> [ProductExample] {
    let input = withProducts
    let (kinds, needs) = placement.demand
    let layouts = ([placement.layout.id] + placement.layout.substitutes).compactMap(catalog.layout)
    let isOrdinary = placement.archetype.replication == nil && !kinds.isEmpty
    let large = kinds.filter { kind in kind.envelope.allSatisfy { load[$0.key] ?? 0 <= $0.value } }
    // Prefer specialized stores to general-purpose stores.
    let suited = large.filter { $0.replication != nil } + large.filter { $0.replication == nil }
    let offered: [Placement] = (isOrdinary ? suited : [placement.archetype]).flatMap { kind in
      layouts.flatMap { input.placements(of: kind, in: $0) }
    }
    let usable = [placement.archetype.id] + (placement.scheme?.option.recipe.implementedBy ?? [])
    let all = offered.filter { other in
      let isOfKind = other.archetype.replication == nil || usable.contains(other.archetype.id)
      return isOfKind && needs.allSatisfy(other.offers)
        && placement.scheme?.isImplemented(by: other) != false
    }
    let own = placement.offering.isVendorFree ? [] : [placement]
    return unique(
      (own + all).flatMap { other -> [ProductExample] in
        let product = knowledge.product(id: other.offering.id)
        let isService = product?.managed == .only || product?.platform != nil
        let mayHost = !other.offering.has(.rented) && constraints.managedOnly?.value != true
        let (title, kind) = (input.title(of: other), other.archetype.id)
        let rented = ProductExample(title: title, isManaged: true, archetype: kind)
        let hosted = ProductExample(
          title: String(title.trimmingPrefix("managed ")), isManaged: false, archetype: kind)
        return isService
          ? [rented] : input.isRented(other) ? [rented] + (mayHost ? [hosted] : []) : [hosted]
      })
  }
}

extension TargetDesign.NewStore {
  private static let exampleLimit = 3

  /// The best product, the best with the other hosting model (managed or self-hosted), and the best
  /// of another archetype.
  package var examples: [ProductExample] {
    guard let first = candidates.first else { return [] }
    let others = candidates.filter { !first.title.hasSuffix($0.title) }
    let picks = [
      first, others.first { $0.isManaged != first.isManaged },
      others.first { $0.archetype != first.archetype },
    ]
    return Array(
      (picks.compactMap(\.self) + others).groups { $0.title.trimmingPrefix("managed ") }.map {
        $0[0]
      }
      .prefix(Self.exampleLimit))
  }

  /// Drops the examples with these titles, except the best one.
  mutating func exclude(_ titles: [String]) {

    candidates = candidates.prefix(1) + candidates.dropFirst().filter { !titles.contains($0.title) }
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
