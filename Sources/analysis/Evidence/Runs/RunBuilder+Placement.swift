import Analysis
import Benchmarks
import SystemModel

/// Chooses the nodes on which comparisons and benchmarks simulate a protocol for a store.
extension RunBuilder {
  /// The stores, with the sources of truth first and then by write rate.
  var storesByImportance: [StoreInputs] {
    inputs.stores.map { (store: $0, rank: $0.rank, rate: $0.writesPerSecond ?? 0) }
      .sorted { ($0.rank, $1.rate) < ($1.rank, $0.rate) }.map(\.store)
  }

  /// The busiest operation that writes or publishes to a store.
  func mainWriter(of store: StoreInputs) -> OperationInputs? {
    store.users.lazy.compactMap(inputs.operation).first {
      $0.publication?.store == store.name || $0.writes && $0.stores.contains(store.name)
    }
  }

  /// The run of a protocol on a store's sites, with the clients of its main writer.
  ///
  /// - Parameter isOwn: Whether to run the store as specified. Otherwise the protocol gets the nodes
  ///   and settings that it needs to meet the writer's requirements, if the sites allow that.
  func target(_ kind: ProtocolKind, for store: StoreInputs, isOwn: Bool) -> RunTarget {
    let writer = mainWriter(of: store)
    var target = RunTarget(.store(store.name, operation: writer?.name), kind)
    let members = store.members(for: kind)
    let isAsListed = isOwn && !members.isEmpty && !store.replicatesInternally
    let usual = [.asynchronous, .multiLeader].contains(kind) ? 2 : 3
    let least = max(kind.minNodes, isAsListed || isOwn && members.count > 1 ? 1 : usual)
    if members.count < least { target.changes.append(ParameterChange(.nodes, least)) }
    let local = members.count { $0.region == members[0].region }
    if !isOwn, kind == .synchronous, writer?.survives == .region, local < members.count {
      // Wait for more standbys than the primary's region has, so that each write reaches another
      // region.
      let added = max(0, least - members.count)
      target.changes.append(ParameterChange(.standbys, local + added))
    }
    return target
  }

  /// Pads a list of node locations to `count`, first with unused zones in the same regions and then
  /// by repeating locations.
  func extended(_ members: [Place], to count: Int) -> [Place] {
    guard members.count < count else { return members }
    let all = inputs.zones(nearest: members.first)
    let regions = members.isEmpty ? all.prefix(1).map(\.region) : members.map(\.region)
    let zones = all.filter { regions.contains($0.region) }
    // A single member without a zone moves to the first zone of its region.
    var places = members.count == 1 && members[0].zone == nil && !zones.isEmpty ? [] : members
    places += zones.filter { !places.contains($0) }.prefix(count - places.count)
    if places.isEmpty { places = [Place(region: "local")] }
    let distinct = places
    while places.count < count { places.append(distinct[places.count % distinct.count]) }
    return places
  }

  /// The node placement and settings with which `bench` runs each replication protocol. They come
  /// from the most important store that uses the protocol or a related one. If no store does, they
  /// come from the most important store overall.
  package var described: [ProtocolKind: ProtocolBenchmarks.Plan.StoreParameters] {
    let related: [[ProtocolKind]] = [
      [.raft, .multiPaxos, .flexiblePaxos, .singleDecreePaxos], [.pbft, .hotStuff, .tendermint],
      [.asynchronous, .semiSynchronous, .synchronous], [.leaderlessQuorum], [.multiLeader],
    ]
    let stores = storesByImportance.filter { !$0.nodes.isEmpty }
    var found: [ProtocolKind: ProtocolBenchmarks.Plan.StoreParameters] = [:]
    for kinds in related {
      guard
        let store = stores.first(where: { kinds.contains(Self.protocolKind(of: $0)) })
          ?? stores.first
      else { continue }
      for kind in kinds {
        let isOwn = kind == Self.protocolKind(of: store)
        guard let built = try? run(target(kind, for: store, isOwn: isOwn)) else { continue }
        found[kind] = .init(
          store: store.name, settings: built.run.settings, deployment: built.run.deployment,
          words: built.parameters.filter { $0.name != Self.load && $0.field != "--set" }.map {
            "\($0.name) \($0.value)"
          })
      }
    }
    return found
  }
}
