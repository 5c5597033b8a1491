import TextFormatting
import SystemModel

/// The placement of an item's replicas in a store that has more nodes than replicas per item.
///
/// Replicas are assumed to be spread as evenly as possible across regions, and across the zones of
/// each region, as they are in topology-aware products.
package enum ReplicaPlacement {
  /// Returns the replica sets, each of which holds an equal share of the items. Sets with the same
  /// locations are returned once.
  ///
  /// Replicas are placed on consecutive nodes of a ring that alternates between regions, and
  /// between the zones of each region.
  /// - Parameters:
  ///   - shares: The replica count of each region, if specified.
  ///   - isWanted: A filter for the sets. The first twelve matching sets are returned, or all nodes
  ///     if no set matches.
  package static func sets<Node>(
    of copies: Int?, on nodes: [Node], shares: [String: Int], at place: (Node) -> Place,
    where isWanted: ([Node]) -> Bool = { _ in true }
  ) -> [[Node]] {
    guard let copies, copies > 0, copies < nodes.count else { return [nodes] }
    let regions = nodes.groups { place($0).region }.map { interleaved($0.groups(by: place)) }
    let rings =
      shares.isEmpty
      ? [(nodes: interleaved(regions), copies: copies)]
      : regions.map { (nodes: $0, copies: min(shares[place($0[0]).region] ?? 0, $0.count)) }
    var sets: [[Node]] = []
    var seen: Set<[Place]> = []
    for start in nodes.indices where sets.count < 12 {
      let set = rings.flatMap { ring in
        (0..<ring.copies).map { ring.nodes[(start + $0) % ring.nodes.count] }
      }
      if isWanted(set), seen.insert(set.map(place).sorted()).inserted { sets.append(set) }
    }
    return sets.isEmpty ? [nodes] : sets
  }

  /// Nodes grouped by region and zone. The grouping is computed once and reused for many failures.
  ///
  /// The methods are specialized for `Int` because the failure analysis identifies nodes by index.
  /// Without specialization, this type took 2.6% of the time of a large analysis.
  package struct NodeLayout<Node> {
    package let nodes: [Node]
    /// The zones of each region, and the maximum number of replicas of one item that the region
    /// holds.
    private let regions: [(zones: [[Node]], most: Int)]
    /// The maximum number of replicas of one item across all nodes.
    package let capacity: Int

    /// Groups the nodes by location. `shares` is the replica count of each region, if specified.
    @_specialize(where Node == Int)
    package init(_ nodes: [Node], shares: [String: Int] = [:], at place: (Node) -> Place) {
      self.nodes = nodes
      regions = nodes.groups { place($0).region }.map { near in
        let share = shares.isEmpty ? near.count : shares[place(near[0]).region] ?? 0
        return (near.groups(by: place), min(share, near.count))
      }
      capacity = regions.reduce(0) { $0 + $1.most }
    }

    /// The number of surviving replicas of the worst-affected item.
    @_specialize(where Node == Int)
    package func survivingReplicas(of copies: Int, isLost: (Node) -> Bool) -> Int {
      let copies = min(copies, capacity)
      guard copies < nodes.count else { return nodes.count { !isLost($0) } }
      guard nodes.contains(where: isLost) else { return copies }
      let groups = regions.map { region in
        let zones = region.zones.map { zone in
          let lost = zone.count(where: isLost)
          return Group(size: zone.count) { min($0, lost) }
        }
        return Group(size: region.most) { mostLost(of: $0, over: zones) }
      }
      return copies - mostLost(of: copies, over: groups)
    }
  }

  /// A group of nodes that receives a share of the replicas.
  private struct Group {
    let size: Int
    /// Returns the maximum number of replicas that can be lost, given how many replicas of an item
    /// the group holds.
    let lost: (Int) -> Int
  }

  /// Returns the maximum number of an item's replicas that can be lost. Each group receives an
  /// equal share of the replicas, up to its capacity. The remaining replicas are assigned to the
  /// groups in which they cause the most loss.
  private static func mostLost(of copies: Int, over groups: [Group]) -> Int {
    func held(_ share: Int) -> Int { groups.reduce(0) { $0 + min($1.size, share) } }
    var share = 0
    while share < copies, held(share + 1) <= copies { share += 1 }
    let even = groups.reduce(0) { $0 + $1.lost(min($1.size, share)) }
    let worse = groups.count { $0.size > share && $0.lost(share + 1) > $0.lost(share) }
    return even + min(copies - held(share), worse)
  }

  private static func interleaved<Node>(_ groups: [[Node]]) -> [Node] {
    (0..<(groups.map(\.count).max() ?? 0)).flatMap { row in
      groups.compactMap { row < $0.count ? $0[row] : nil }
    }
  }
}

extension ReplicaPlacement.NodeLayout: Sendable where Node: Sendable {}
