import SystemModel

/// A store's nodes, grouped once for use in every failure scenario.
///
/// Nodes are identified by their index in the shape. This type is a class because copying a struct
/// for every scenario costs about 1% of the time of a large analysis.
package final class StoreInstances: Sendable {
  typealias Nodes = ReplicaPlacement.NodeLayout<Int>
  typealias Region = (name: String, holders: Nodes, voters: Nodes)

  /// The nodes that serve requests together.
  final class Instance: Sendable {
    let holders: Nodes
    let voters: Nodes
    /// The leaders for all or part of the data.
    let leaders: [Int]
    /// The data-bearing nodes and the voters in each region.
    let regions: [Region]

    init(_ nodes: [Int], of shape: StoreShape) {
      func layout(_ nodes: [Int]) -> Nodes {
        Nodes(nodes, shares: shape.shares) { shape.nodes[$0].place }
      }
      let holders = nodes.filter { shape.nodes[$0].holdsData }
      self.holders = layout(holders)
      voters = layout(nodes.filter { shape.nodes[$0].votes })
      leaders = nodes.filter { shape.nodes[$0].leadsShard }
      regions = unique(holders.map { shape.nodes[$0].place.region }).map { region in
        let near = nodes.filter { shape.nodes[$0].place.region == region }
        return (
          region, layout(near.filter { shape.nodes[$0].holdsData }),
          layout(near.filter { shape.nodes[$0].votes })
        )
      }
    }
  }

  package let shape: StoreShape
  /// All nodes as a single group.
  let whole: Instance
  /// The instances in each region, if the store is deployed per region or zone.
  private let own: [(region: String, instances: [(site: String, instance: Instance)])]
  private let distances: Distances?

  /// Groups the nodes of `shape` by instance. The shape must have at least one node.
  package init(_ shape: StoreShape, _ distances: Distances?) {
    self.shape = shape
    self.distances = distances
    let all = Array(shape.nodes.indices)
    whole = Instance(all, of: shape)
    guard let per = shape.per else {
      own = []
      return
    }
    own = unique(shape.nodes.map(\.place.region)).map { region in
      let near = all.filter { shape.nodes[$0].place.region == region }
      func site(_ node: Int) -> String {
        per == .zone ? shape.nodes[node].place.description : region
      }
      return (
        region,
        unique(near.map(site)).map { name in
          (name, Instance(near.filter { site($0) == name }, of: shape))
        }
      )
    }
  }

  /// All instances: the whole store, or one per region or zone.
  var all: [Instance] { own.isEmpty ? [whole] : own.flatMap { $0.instances.map(\.instance) } }

  /// Returns the instances that serve a region, which are those in the region itself or otherwise
  /// those in the nearest region. Returns all instances if `region` is `nil`.
  func serving(_ region: String?) -> [(site: String, instance: Instance)] {
    guard !own.isEmpty else { return [("", whole)] }
    guard let region else { return own.flatMap(\.instances) }
    let near = nearest(own.map(\.region), to: region)
    return own.first { $0.region == near }?.instances ?? []
  }

  /// The home region of the items that clients in `region` use.
  func home(of region: String) -> String? { nearest(whole.regions.map(\.name), to: region) }

  private func nearest(_ regions: [String], to region: String) -> String? {
    if regions.contains(region) { return region }
    guard let distances else { return regions.first }
    return regions.min {
      distances.expected(Place(region: region), Place(region: $0)).milliseconds
        < distances.expected(Place(region: region), Place(region: $1)).milliseconds
    }
  }
}
