import Algorithms
import SystemModel

/// The failures that one instance of a store tolerates, according to `StoreUnderFailure`.
package struct StoreTolerance: Sendable {
  private let instances: StoreInstances
  private var nodes: [StoreShape.Node] { instances.shape.nodes }
  /// Whether the loss of some zone, or of some region, stops writes. `nil` if that is unknown.
  private(set) var zoneLossStops: Bool?
  private(set) var regionLossStops: Bool?

  /// Evaluates the store under each zone and region outage. Returns `nil` if it has no location.
  init?(_ store: StoreNode) {
    guard store.isPlaced else { return nil }
    instances = StoreInstances(StoreShape(store, isOneInstance: true), nil)
    func anyStops(_ outcomes: [Bool?]) -> Bool? {
      outcomes.contains(false) ? true : outcomes.contains(nil) ? nil : false
    }
    zoneLossStops = anyStops(
      store.nodes.zones.filter { !store.spans($0) }.map { zone in writesContinue { $0 == zone } })
    regionLossStops = anyStops(
      store.nodes.regions.map { region in writesContinue { $0.region == region } })
  }

  /// Returns whether the store accepts writes without an operator after it loses the selected
  /// locations, or `nil` if that is unknown.
  package func writesContinue(without isLost: (Place) -> Bool) -> Bool? {
    let isUp = nodes.map { !isLost($0.place) }
    guard isUp.contains(false) else { return true }
    let store = StoreUnderFailure(instances) { isUp[$0] }
    // With local quorums, each surviving region must form its own quorum.
    let regions = localRegions.filter { $0.holders.nodes.contains { isUp[$0] } }
    guard regions.isEmpty else {
      return regions.map { store.write(instances.whole, $0.name, nil) }.max { $0.state < $1.state }?
        .recovers
    }
    return store.write(instances.whole, nil, nil).recovers
  }

  /// Whether some region can hold the only replicas of an acknowledged write.
  package var regionLossLosesWrites: Bool {
    instances.whole.regions.contains { region in
      StoreUnderFailure(instances) { nodes[$0].place.region != region.name }.loses(by: .region)
        != nil
    }
  }

  /// The number of nodes that can fail, in the worst order, while writes continue.
  package var toleratedFailures: Int? {
    let smallest = localRegions.min { $0.holders.capacity < $1.holders.capacity }?.name
    let region = smallest ?? instances.shape.leader?.place.region
    // In the worst case, the replicas of one item fail: the leader first, and witnesses last.
    func rank(_ node: StoreShape.Node) -> Int {
      node.leads ? 0 : !node.holdsData ? 3 : node.place.region == region ? 1 : 2
    }
    let replicas = instances.shape.replicaSets(on: instances.whole.voters.nodes) { nodes[$0].place }
    let order = replicas[0].sorted { rank(nodes[$0]) < rank(nodes[$1]) }
    func recovers(from count: Int) -> Bool? {
      let down = Set(order.prefix(count))
      return StoreUnderFailure(instances) { !down.contains($0) }.write(
        instances.whole, smallest, nil
      ).recovers
    }
    guard order.count > 1 else { return 0 }
    guard recovers(from: 1) != nil else { return nil }
    return (1..<order.count).partitioningIndex { recovers(from: $0) != true } - 1
  }

  /// The regions that each form their own write quorum.
  private var localRegions: [StoreInstances.Region] {
    instances.shape.access.write.quorum.inRegion == nil
      ? [] : instances.whole.regions.filter { $0.holders.capacity > 0 }
  }
}
