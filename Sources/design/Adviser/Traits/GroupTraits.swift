import SystemGraph
import SystemModel

/// Items that share one replication scheme.
struct Group {
  let items: [DataNode]
  let leader: String
  /// The other regions that may hold a copy, nearest first.
  let standbys: [String]

  /// Forms the groups from each item's scheme and tier, which the tables compute.
  ///
  /// Items of one scheme and owner commit together if an operation writes both, or if they are the
  /// tables of one blueprint, unless the spec puts them in different stores. Each such set takes its
  /// highest tier. Sets of one scheme share a group if they have the same declared store, or else if
  /// they agree in owner, tier and write regions.
  static func all(in subjects: Subjects, schemes: [String], tiers: [Double]) -> [Group] {
    struct Key: Hashable {
      let scheme: String
      let owner: String?
      var store: String?
      var tier = 0.0
      var regions: [String] = []
    }
    let items = subjects.graph.data
    let positions = Dictionary(uniqueKeysWithValues: zip(items.map(\.name), items.indices))
    let keys = items.indices.map {
      Key(
        scheme: schemes[$0], owner: subjects.ownership.owner(of: items[$0])?.name,
        store: items[$0].declaredDatabase?.name)
    }
    let tables = Dictionary(grouping: items) { $0.tableOwner(in: subjects.graph.description) }
    var (isPlaced, isVisited) = (items.map { _ in false }, Set<[String?]>())
    var (order, members): ([Key], [Key: [Int]]) = ([], [:])
    // Items with a store come first, so that the others join them.
    let starts = items.indices.sorted { keys[$0].store != nil && keys[$1].store == nil }
    for first in starts where !isPlaced[first] {
      var (set, next, key) = ([first], 0, keys[first])
      isPlaced[first] = true
      while next < set.count {
        let item = items[set[next]]
        let written = item.writers.filter {
          isVisited.insert([$0.name, key.scheme, key.owner, key.store]).inserted
        }.flatMap(\.writes)
        let siblings = item.tableOwner(in: subjects.graph.description).flatMap { tables[$0] } ?? []
        for other in (written + siblings).map({ positions[$0.name]! }) where !isPlaced[other] {
          guard keys[other].scheme == key.scheme, keys[other].owner == key.owner,
            [nil, key.store].contains(keys[other].store)
          else { continue }
          isPlaced[other] = true
          set.append(other)
        }
        next += 1
      }
      key.tier = set.map { tiers[$0] }.max()!
      key.regions = writeRegions(of: set.map { items[$0] }, subjects.geography)
      let earlier = order.first {
        guard $0.scheme == key.scheme, let store = $0.store else { return false }
        return key.store.map { $0 == store }
          ?? ($0.owner == key.owner && $0.tier == key.tier && $0.regions == key.regions
            && subjects.graph.store(store)!.isBare)
      }
      key = earlier ?? key
      if members[key] == nil { order.append(key) }
      members[key, default: []] += set
    }
    return order.map { Group(members[$0]!.sorted().map { items[$0] }, subjects) }
  }

  /// Places the leader where it fails the fewest writers' targets, and then where their round trips,
  /// weighted by their rates, are shortest.
  private init(_ items: [DataNode], _ subjects: Subjects) {
    let geography = subjects.geography
    let stated = Self.writeRegions(of: items, geography)
    let writers = subjects.operations(items.flatMap(\.writers))
    func cost(_ region: String) -> (Int, Double) {
      var (failed, time) = (0, 0.0)
      for writer in writers {
        let remote = writer.subjects("entries").map(\.path).filter { $0 != region }
        let isCutOff = !remote.isEmpty && writer["on_partition"] == .string("continue")
        if isCutOff || !writer.subjects("near_regions").contains(subjects[.region, region]) {
          failed += 1
        }
        let trips = remote.map { geography.roundTrip($0, region) ?? Geography.shortTrip }
        let rate = writer.number("run_rate")
        time += (rate > 0 ? rate : 1) * trips.reduce(0, +)
      }
      return (failed, time)
    }
    let costs = (stated.isEmpty ? geography.allowed : stated).map { (region: $0, cost: cost($0)) }
    let leader = costs.min { $0.cost < $1.cost }!.region
    let isResident = items.contains { $0.value.resident?.value == true }
    let others = isResident && !stated.isEmpty ? stated : geography.allowed
    (self.items, self.leader) = (items, leader)
    standbys = geography.nearestFirst(others.filter { $0 != leader }, from: leader)
  }

  /// The allowed data centers among the items' `written_in`; empty if that is all of them.
  private static func writeRegions(of items: [DataNode], _ geography: Geography) -> [String] {
    let stated = items.flatMap(\.value.writtenIn.values).map(\.region)
    let regions = geography.allowed.filter(stated.contains)
    return regions == geography.allowed ? [] : regions
  }
}

extension Lowering {
  static let group: [Trait<Group>] = [
    .list(.operation, "operations", "The writers and readers of its items.") {
      $1.operations($0.items.flatMap { $0.writers + $0.readers })
    },
    .list(.item, "items", "Its items.") { $1.items($0.items) },
    .list(.operation, "writers", "Their writers.") { $1.operations($0.items.flatMap(\.writers)) },
    .one(.region, "leader", "The best region for a leader.") { $1[.region, $0.leader] },
    .list(.region, "standbys", "The other regions that may hold a copy, nearest first.") {
      $1.named(.region, $0.standbys)
    },
    .number(
      "hop", "The known round trip to the nearest of those.", from: "topology.links.*.between",
      "topology.links.*.rtt", "topology.regions.*.provider", "topology.regions.*.location"
    ) { group, subjects in
      group.standbys.first.flatMap { subjects.geography.roundTrip(group.leader, $0) }
    },
    .list(
      .operation, "slow_operations", "The operations whose clients are too far from the leader."
    ) { group, subjects in subjects.operations(group.operations(subjects, addingHop: false)) },
    .list(
      .operation, "slow_across_regions", "The same, if a commit also waits for a second region."
    ) { group, subjects in subjects.operations(group.operations(subjects, addingHop: true)) },
  ]
}

extension Group {
  /// The operations whose latency target is no longer than the known round trips that they need.
  fileprivate func operations(_ subjects: Subjects, addingHop: Bool) -> [OperationNode] {
    let geography = subjects.geography
    let hop = addingHop ? standbys.first.flatMap { geography.roundTrip(leader, $0) } ?? 0 : 0
    let writers = Set(items.flatMap(\.writers).map(\.name))
    return unique(items.flatMap { $0.writers + $0.readers }).filter { operation in
      guard let target = operation.plan.requirements.latency?.value.tail else { return false }
      let trip = geography.clients(of: operation, in: subjects.graph)
        .compactMap { geography.roundTrip($0, leader) }.max()
      return (trip ?? 0) + (writers.contains(operation.name) ? hop : 0) >= target.inSeconds
    }
  }
}
