import SystemModel

extension StoreNode {
  /// The regions of all replicas. Unlike `nodes`, this covers every instance of a per-site store.
  package var allRegions: [String] { unique(allPlaces.map(\.region)) }

  /// Those without the regions that have only witnesses. A product's witness may store its log.
  package var dataRegions: [String] {
    let replicas = value.replicas.values
    guard value.kind != nil, replicas.contains(where: { $0.role?.value == .witness }) else {
      return allRegions
    }
    return unique(replicas.filter { $0.role?.value != .witness }.map(\.place.value.region))
  }

  /// The regions that have exactly two zones and at least two of the store's nodes. A node in a third
  /// zone would let a majority of such a region's replicas survive a zone outage.
  package func twoZoneRegions(in description: SystemDescription) -> [String] {
    nodes.regions.filter { region in
      description.topology?.value.regions[region]?.value.zoneNames.count == 2
        && nodes.nodes.count { $0.place.region == region } >= 2
    }
  }

  /// Whether the store uses consensus, and no single region holds a majority of its voters.
  package var commitsAcrossRegions: Bool {
    value.per == nil && scheme.isConsensus && scheme.home == nil
      && 2 * nodes.largestGroup(by: \.region) <= nodes.voters.count
  }

  /// Whether the leader's region has too few voters to acknowledge a write.
  package var waitsForAnotherRegion: Bool {
    let near = nodes.voters.count {
      scheme.votes(at: $0.place) && $0.place.region == nodes.leader?.region
    }
    return scheme.hasLeader && nodes.regions.count > 1 && !places.contains(where: spans)
      && Access(self).write.quorum.answers > near
  }

  /// The number of independent installations of the store. A region with a `count` represents that
  /// many sites or devices.
  package func deployments(in description: SystemDescription) -> Int {
    let sites: [Place] =
      switch value.per?.value {
      case .region?: allRegions.map { Place(region: $0) }
      case .zone?: unique(allPlaces)
      case nil: []
      }
    return max(
      1,
      sites.reduce(0) {
        $0 + (description.topology?.value.regions[$1.region]?.value.count?.value ?? 1)
      })
  }
}

/// Where the copies of an item are.
extension DataNode {
  /// The first store of the item that is not a cache, or its first cache if there is no such store.
  package var home: StoreNode? { stores.first { !$0.isCache } ?? stores.first }

  /// The regions in the item's `written_in`.
  package var writingRegions: [String] { unique(value.writtenIn.values.map(\.region)) }

  /// The item, and everything that is derived or exported from it.
  package func copies(in graph: Graph) -> [DataNode] {
    let paths = graph.flow.downstream(from: .item(self)) {
      if case .copy = $0 { true } else { $0.isExport }
    }
    return unique(
      [self] + paths.edges.compactMap { if case .item(let copy) = $0.to { copy } else { nil } })
  }

  /// The regions that the item must stay in if data residency applies to it.
  package var homeRegions: [String] {
    writingRegions.isEmpty && value.home != nil
      ? unique(writers.flatMap(\.clientRegions)) : writingRegions
  }

  /// Returns the data flow paths along which the item's content spreads: to its copies and exports,
  /// and through the events that its writers, pollers and relays publish.
  package func carriers(in graph: Graph) -> [DataFlow.Paths] {
    let starts =
      [FlowPoint.item(self)]
      + unique(writers.flatMap(\.publishes).map(\.event)).map(FlowPoint.event)
    return starts.map { start in
      graph.flow.downstream(from: start) { edge in
        switch edge {
        case .copy, .poll, .deliver: true
        case .publish(let sender, _): sender.value.polls != nil || sender.writes.isEmpty
        case .commit, .read: edge.isExport
        case .call: false
        }
      }
    }
  }

  /// Returns the stores that keep the item's content outside the regions that write it, in replicas
  /// or backups. Content includes derived copies and events about the item. If rows have home
  /// regions, moving a row out of its own home region also counts.
  package func storesOutsideRegion(in graph: Graph) -> [StoreNode] {
    let homes = homeRegions
    guard !homes.isEmpty else { return [] }
    let brokers = writers.flatMap(\.publishes).compactMap(\.store)
    return unique(stores + carriers(in: graph).flatMap(\.edges).flatMap(\.stores) + brokers).filter
    { leaves(homes, in: $0, graph) }
  }

  /// Whether a row of the item would leave its home region if the store held it.
  package func leaves(_ homes: [String], in store: StoreNode, _ graph: Graph) -> Bool {
    let backups = store.value.backups?.value.at.values.map(\.region) ?? []
    // A store in memory is wherever the services that use the item run.
    let hosts =
      store.isInProcess && stores.contains(identical: store)
      ? readers.flatMap { $0.service?.places ?? [] } : []
    let regions = (store.dataRegions + hosts.map(\.region)).filter {
      graph.description.topology?.value.regions[$0]?.value.kind == nil
    }
    guard (regions + backups).allSatisfy(homes.contains) else { return true }
    guard value.home != nil, homes.count > 1, !regions.isEmpty, hosts.isEmpty else { return false }
    return store.value.per == nil || !homes.allSatisfy(regions.contains)
      || !backups.isEmpty && !homes.allSatisfy(backups.contains)
  }
}

extension FlowEdge {
  /// Whether the edge is a read or write of a job that exports an item, such as to an archive.
  fileprivate var isExport: Bool {
    switch self {
    case .read(let job, _), .poll(let job, _):
      job.value.every != nil && job.plan.writes.contains(where: job.exports)
    case .commit(let job, let write): job.value.every != nil && job.exports(write)
    case .call, .publish, .deliver, .copy: false
    }
  }
}

extension OperationNode {
  /// Whether the write is an export, meaning that the written item's content can come only from the
  /// single item that this operation reads. Counter updates are not exports. Neither are writes to
  /// an item with `resident: false`, which declares that it holds no data subject to residency.
  fileprivate func exports(_ write: OperationPlan.ItemAccess) -> Bool {
    let target = write.item
    guard reads.count == 1, reads[0] !== target, calls.isEmpty, consumes.isEmpty else {
      return false
    }
    return target.writers.allSatisfy { $0 === self } && target.value.resident?.value != false
      && ![.increment, .decrement, .delete].contains(write.update.value)
  }
}
