import Expressions

/// The combinations of cloud regions in which a managed product can keep its replicas.
package struct RegionChoice: Sendable {
  /// The condition, as an expression over `store`, or `nil` if the entry always applies.
  package let when: Program?
  /// The voting replicas must all be within one of these sets.
  package let sets: [[String]]
  /// Whether the last region of a set of three is its witness, and the other two take the writes.
  package let endsInWitness: Bool
  /// Maps each primary region to the only region that it can replicate to, or to an empty string if
  /// none.
  package let pairs: [String: String]
  /// A clause that states the restriction.
  package let what: String
  package let instead: String
  package let sources: [Source]

  /// Whether the product can replicate across these regions, of which the first is the primary. A
  /// primary region is not rejected for being absent from `pairs`, because the region might be
  /// newer than the catalog.
  package func allows(_ regions: [String]) -> Bool {
    guard let primary = regions.first else { return true }
    if let pair = pairs[primary] {
      return !pair.isEmpty && regions.dropFirst().allSatisfy { $0 == pair }
    }
    return sets.isEmpty || regions.count == 1 || sets.contains { regions.allSatisfy($0.contains) }
  }

  /// The regions that can be the witness of a quorum whose data is in two regions.
  package func witnesses(for pair: Set<String>) -> [String] {
    sets.filter { pair.isSubset(of: endsInWitness ? Array($0.prefix(2)) : $0) }
      .flatMap { $0.filter { !pair.contains($0) } }
  }

  /// The supported combination that overlaps most with `regions`, or `nil` if none overlaps.
  package func nearest(to regions: [String]) -> [String]? {
    if let primary = regions.first, let pair = pairs[primary] {
      return pair.isEmpty ? nil : [primary, pair]
    }
    func shared(_ set: [String]) -> Int { regions.count(where: set.contains) }
    guard let best = sets.max(by: { shared($0) < shared($1) }), shared(best) > 0 else { return nil }
    // Add only enough regions to reach the requested count, or the three that a quorum needs.
    let added = best.filter { !regions.contains($0) }.prefix(max(3, regions.count) - shared(best))
    return best.filter { regions.contains($0) || added.contains($0) }
  }
}
