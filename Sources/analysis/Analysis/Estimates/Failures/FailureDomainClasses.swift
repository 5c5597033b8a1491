import SystemGraph
import SystemModel

/// Partitions regions, and the zones within each region, into equivalence classes for a route.
/// Locations are equivalent if they have the same nodes in the same roles, the same clients and the
/// same shared failure causes. A failure has the same outcome in each member of a class, so it is
/// evaluated once.
struct FailureDomainClasses {
  /// The equivalence class of each location.
  private var zones: [Place: Int] = [:]
  private var regions: [String: Int] = [:]

  /// A property that distinguishes one location from another.
  private enum DomainTrait: Hashable {
    /// A store node. `firsts` records whether it is the first-listed voter and the first-listed
    /// shard leader, both overall and in its region. Requests go to the first-listed node.
    case node(component: Int, StoreShape.Node, firsts: [Bool])
    case instance(component: Int)
    case share(component: Int, Int)
    case client, wholeRegion
    case sharedFate(Int)
    case zone(Int)
    /// A trait that no other location has, which puts the location in a separate equivalence class.
    case itself(Place)
  }

  /// Groups equivalent locations, or gives each location its own class if `isFolding` is `false`.
  init(_ model: SurvivalModel, isFolding: Bool) {
    var marks = isFolding ? Self.marks(of: model) : [:]
    if !isFolding || Self.dependsOnDistances(model) {
      for place in model.places + model.regions.map({ Place(region: $0) }) {
        marks[place] = [.itself(place)]
      }
    }
    var numbers: [[DomainTrait]: Int] = [:]
    func number(_ marks: [DomainTrait]) -> Int {
      if numbers[marks] == nil { numbers[marks] = numbers.count }
      return numbers[marks] ?? 0
    }
    var inside: [String: [Int]] = [:]
    for (place, marks) in marks.sorted(by: { $0.key < $1.key }) {
      let kind = number(marks + (place.zone == nil ? [.wholeRegion] : []))
      zones[place] = kind
      inside[place.region, default: []].append(kind)
    }
    for (region, kinds) in inside.sorted(by: { $0.key < $1.key }) {
      regions[region] = number(kinds.sorted().map(DomainTrait.zone))
    }
    regionClassCount = Set(regions.values).count
  }

  /// The number of equivalence classes of regions.
  private(set) var regionClassCount = 0

  func kind(ofRegion region: String) -> Int { regions[region] ?? -1 }

  /// Returns the equivalence class of the location's region, followed by the location's class
  /// within that region.
  func kinds(of place: Place) -> [Int] {
    [kind(ofRegion: place.region), place.zone == nil ? -1 : zones[place] ?? -1]
  }

  private static func marks(of model: SurvivalModel) -> [Place: [DomainTrait]] {
    var marks: [Place: [DomainTrait]] = [:]
    func add(_ mark: DomainTrait, toRegion region: String) {
      marks[Place(region: region), default: []].append(mark)
    }
    for (component, shape) in model.route.components.map({ model.shapes[$0] }).enumerated() {
      switch shape {
      case .service(let shape):
        for place in shape.instances {
          marks[place, default: []].append(.instance(component: component))
        }
      case .store(let shape):
        var (voting, leading) = (Set<String?>(), Set<String?>())
        for var node in shape.nodes {
          let place = node.place
          let firsts = [nil, place.region].flatMap { scope in
            [
              node.votes && voting.insert(scope).inserted,
              node.leadsShard && leading.insert(scope).inserted,
            ]
          }
          node.place = Place(region: "")
          marks[place, default: []].append(.node(component: component, node, firsts: firsts))
        }
        for (region, share) in shape.shares {
          add(.share(component: component, share), toRegion: region)
        }
        if let home = shape.scheme.home { add(.itself(Place(region: home)), toRegion: home) }
      }
    }
    for client in model.route.clients { add(.client, toRegion: client) }
    for (index, group) in model.sharedFate.enumerated() {
      for place in group.places { marks[place, default: []].append(.sharedFate(index)) }
    }
    for (a, b) in model.faulty where a.region == b.region {
      for place in [a, b] { marks[place, default: []].append(.itself(place)) }
    }
    return marks
  }

  /// Returns whether a caller has no store nodes in its own region and therefore uses the nearest
  /// node.
  private static func dependsOnDistances(_ model: SurvivalModel) -> Bool {
    let asking = model.route.clients + (model.entryRegions?.map(\.region) ?? [])
    return model.stores.contains { store in
      guard let store, store.shape.per != nil || store.shape.isHomed else { return false }
      return !Set(store.shape.holders.map(\.place.region)).isSuperset(of: asking)
    }
  }
}
