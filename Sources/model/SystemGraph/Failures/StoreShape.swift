import TextFormatting
import Knowledge
import Quantities
import SystemModel

/// The properties of a store that affect estimates. Stores with equal properties have equal
/// estimates.
package struct StoreShape: Hashable, Sendable {
  package struct Node: Hashable, Sendable {
    package var place: Place
    package var votes: Bool
    package var holdsData: Bool
    /// Whether a failover can make this node the leader.
    package var isPromotable: Bool
    /// Whether the estimates assume that writes go to this node.
    package var leads: Bool
    /// Whether this node is the leader for all or part of the data.
    package var leadsShard: Bool
    /// Whether this node represents replicas in several zones of its region, so that the failure of
    /// one machine or zone does not stop it.
    package var spansZones: Bool
  }

  /// For a store with one instance per region or zone, the kind of data that each instance holds
  /// exclusively.
  package enum DataOwnership: Hashable, Sendable {
    /// No data is exclusive to an instance. The instance can be refilled, or the same items are
    /// written to every instance.
    case nothing
    /// Each instance has the only copy of the records that were appended to it. New records can go
    /// to another instance.
    case records
    /// Each instance holds its own items, which no other instance can serve.
    case items
  }

  /// The store's nodes. If the store is deployed per region or zone, they include the nodes of all
  /// instances.
  package var nodes: [Node]
  package var per: StoreScope?
  package var ownership: DataOwnership
  /// Whether the store is a catalog product, which supports only its own protocols.
  package var isProduct: Bool
  /// Whether each item's leader is in the item's home region, which is the region of the item's
  /// users.
  package var isHomed: Bool
  package var scheme: StoreNodes.Scheme
  /// The number of replicas in each region, if specified per region.
  package var shares: [String: Int]
  package var access: Access
  package var reads: String?
  /// Whether the leader serves reads under a lease, without contacting other nodes.
  package var readsByLease: Bool
  /// Whether reads of an item go to the replica that first receives the item's writes, even though
  /// all replicas accept writes.
  package var readsAtOwner: Bool
  /// The refresh interval or cache lifetime that must pass before reads see a write.
  package var showsAfterMilliseconds: Double?
  /// Whether the store is a managed service, so that one location can represent replicas that the
  /// spec does not list.
  package var isManagedService: Bool
  /// Whether a node that is given without a zone runs in a single zone of its region.
  package var isInOneZone: Bool
  /// Whether acknowledged writes are stored in several zones of the region, regardless of the
  /// locations of the store's nodes.
  package var keepsRemoteCopy: Bool
  package var isFlushedEachWrite: Bool
  package var flush: String?
  package var loses: String?
  package var failoverSeconds: Double?
  /// The stated time of a failover to another region.
  package var regionFailoverSeconds: Double?
  /// The time to replace the single standby that writes wait for.
  package var standbySeconds: Double?
  /// The mean time without a leader, if the election timeouts are known.
  package var electionSeconds: Double?
  /// Whether the spec allows failover to another region.
  package var crossesRegions: Bool?
  /// Whether failover relies on observers that have no location in the spec. They are assumed to be
  /// co-located with the replicas.
  package var hasUnplacedObservers: Bool
  /// Whether a failover needs a majority of the nodes, among which the spec lists a witness.
  package var needsWitnessMajority: Bool
  /// The locations of the detectors that trigger a failover; empty if unspecified.
  package var detectors: [Place]
  /// Whether more than half of `detectors` must agree, which is assumed unless the spec denies it.
  package var needsDetectorQuorum: Bool
  package var mode: FailoverMode?
  /// How a failover to another region is triggered.
  package var regionMode: FailoverMode?
  package var read: DelayModel?
  package var write: DelayModel?
  package var isObjectStore: Bool
  package var isInMemory: Bool
  package var flushTime: DelayModel?
  /// The minimum interval between blocks. A write waits for the next block.
  package var blockMilliseconds: Double?
  package var role: StoreRole
  /// Whether the store is a cache whose nodes are empty after a restart.
  package var startsEmpty: Bool
  package var cacheSeconds: Double?
  package var invalidation: Invalidation?

  /// Extracts the properties that affect estimates from `store`. The caller must already have
  /// applied any per-request settings to `store`.
  ///
  /// `access` is an operation's access pattern, and defaults to the store's own settings. `isHomed`
  /// says that every requested item has a home region. `isOneInstance` includes only the store's
  /// smallest instance, with all of that instance's nodes.
  package init(
    _ store: StoreNode, access: Access? = nil, electionSeconds: Double? = nil,
    isHomed: Bool = false, isOneInstance: Bool = false
  ) {
    self.access = access ?? Access(store)
    let (value, provided) = (store.value, store.provided)
    let per = isOneInstance ? nil : value.per?.value
    self.electionSeconds = electionSeconds
    let all = isOneInstance ? store.nodes.nodes : Self.sample(of: value.replicas.values)
    let hasLeader = store.scheme.hasLeader
    // In a Byzantine store that produces blocks, leadership rotates with each block.
    let isRotating =
      store.scheme.tolerance == .byzantine && provided[.blockInterval] != nil
    let isLedInParts = isRotating || Self.hasShardLeaders(store, provided)
    // A leader that the spec declares is the leader for all the data.
    let isHomed = isHomed && per == nil && hasLeader && !all.contains { $0.role == .leader }
    self.isHomed = isHomed
    // Each instance has one leader.
    var leaders: [Place: Place] = [:]
    for node in all.filter({ $0.role == .leader }) + all {
      let site = Self.site(node.place, per)
      if leaders[site] == nil { leaders[site] = node.place }
    }
    var led: Set<Place> = []
    nodes = all.map { node in
      let site = Self.site(node.place, per)
      let leader = leaders[site]
      let mayLead = hasLeader && node.votes && node.holdsData
      let leads = mayLead && node.place == leader && led.insert(site).inserted
      // Leaders are in the region of the first node listed.
      let isNear = isHomed || isRotating || node.place.region == leader?.region
      let votes = node.votes && (isHomed || per != nil || store.scheme.votes(at: node.place))
      let isStandby = node.votes && value.failover?.value.crossesRegions == true
      return Node(
        place: node.place, votes: votes, holdsData: node.holdsData,
        isPromotable: votes || isStandby, leads: leads,
        leadsShard: leads || mayLead && (isLedInParts || isHomed) && isNear,
        spansZones: store.spans(node.place))
    }
    self.per = per
    (isObjectStore, isInMemory) = (store.isObjectStore, store.isInMemory)
    ownership = Self.dataOwnership(store)
    isProduct = store.product != nil
    scheme = store.scheme
    shares = store.nodes.shares
    reads = provided[.reads]
    readsByLease = provided.has(.leaseReads)
    readsAtOwner = provided.has(.leaderReads)
    showsAfterMilliseconds = store.time(.showsAfter)?.inMilliseconds
    isManagedService = store.product?.managed == .only
    isInOneZone = provided.has(.oneZone)
    keepsRemoteCopy = [.keepsRemoteCopy, .spansZones].contains { provided.has($0) }
    flush = provided[.flush]
    isFlushedEachWrite = provided[.flush].map { $0 == "each-write" } ?? true
    loses = provided[.losesAcknowledged]
    failoverSeconds = store.failoverTimeout?.inSeconds
    regionFailoverSeconds = store.regionFailoverTimeout?.inSeconds
    standbySeconds = provided[.standbyWait].flatMap { SettingType.duration($0) }?.inSeconds
    crossesRegions = value.failover?.value.crossesRegions
    hasUnplacedObservers =
      provided[.failsOver] == "any-replica" && !isManagedService
      && !store.dependsOn.contains { ($0 as? StoreNode)?.role == .coordination }
    needsWitnessMajority =
      provided[.failsOver] == "majority" && store.nodes.voters.contains { !$0.holdsData }
    let watchers = store.watchedBy.map(\.value).filter { $0.onSuspect?.value == .failover }
    detectors = watchers.contains(where: \.runsIn.isEmpty) ? [] : watchers.flatMap(\.runsIn.values)
    needsDetectorQuorum = watchers.count == 1 && watchers[0].quorumOfObservers?.value != false
    mode = value.failover?.mode?.value
    regionMode = value.failover?.regionMode?.value ?? mode
    let typical = store.product?.latency.map {
      DelayModel.percentiles([
        .init(quantile: 0.5, milliseconds: $0.medianMilliseconds),
        .init(quantile: 0.99, milliseconds: $0.p99Milliseconds),
      ])
    }
    read = value.latency?.read.flatMap { $0.value.delayModel } ?? typical
    write = value.latency?.write.flatMap { $0.value.delayModel } ?? typical
    flushTime = value.latency?.flush.flatMap { $0.value.delayModel }
    blockMilliseconds =
      provided[.blockInterval].flatMap { SettingType.duration($0) }?.inMilliseconds
    role = store.role
    startsEmpty = role == .cache && provided[.flush] != "each-write"
    // Any cache node can hold any key, because survivors take over and refill a failed node's keys.
    if role == .cache { scheme.copies = nil }
    cacheSeconds = value.cache?.timeToLive?.value.inSeconds
    invalidation = value.cache?.invalidation?.value
  }

  /// Returns the nodes of `replicas`. For a large cluster, the node count in each location is
  /// reduced proportionally, so that estimates stay cheap to compute.
  private static func sample(of replicas: [Replica]) -> [StoreNodes.Node] {
    let limit = 256
    var counts: [StoreNodes.Node: Int] = [:]
    let entries = replicas.map { replica in
      let node = StoreNodes.Node(place: replica.place.value, role: replica.role?.value)
      let count = min(max(replica.count?.value ?? 1, 1), 10_000)
      counts[node, default: 0] += count
      return (node: node, count: count)
    }
    let total = counts.values.reduce(0, +)
    guard total > limit else { return entries.flatMap { repeatElement($0.node, count: $0.count) } }
    return unique(entries.map(\.node)).prefix(limit).flatMap {
      repeatElement($0, count: max(1, counts[$0, default: 0] * limit / total))
    }
  }

  /// Returns a key that identifies the store instance that a location belongs to.
  private static func site(_ place: Place, _ per: StoreScope?) -> Place {
    switch per {
    case .region?: Place(region: place.region)
    case .zone?: place
    case nil: Place(region: "")
    }
  }

  private static func dataOwnership(_ store: StoreNode) -> DataOwnership {
    // Derived data can be rebuilt from its source, unless this store has the only copy.
    let isOnlyCopy =
      store.role == .derived
      && store.data.contains {
        $0.stores.count == 1 && !$0.writers.isEmpty && $0.value.derivedFrom.isEmpty
      }
    guard store.value.per != nil,
      ![.cache, .searchIndex, .derived].contains(store.role) || isOnlyCopy
    else { return .nothing }
    if store.data.contains(where: { $0.value.home != nil }) { return .items }
    if !store.data.isEmpty, store.data.allSatisfy({ $0.value.writtenIn.values.count > 1 }) {
      return .nothing
    }
    switch store.role {
    case .broker: return .records
    case .coordination: return .nothing
    default: return .items
    }
  }

  /// Returns whether shards have different leaders, either by the product's design or because not
  /// every node replicates every item. A leader that the spec declares is the leader for all the
  /// data.
  private static func hasShardLeaders(_ store: StoreNode, _ provided: ProvidedFacts) -> Bool {
    let nodes = store.nodes
    guard !nodes.nodes.contains(where: { $0.role == .leader }) else { return false }
    return provided.has(.partLeaders) || provided.has(.splitsItself)
      || (store.copies ?? 0) < nodes.nodes.count { $0.votes && $0.holdsData }
  }

  package var holders: [Node] { nodes.filter(\.holdsData) }
  package var leader: Node? { nodes.first(where: \.leads) }
  package var hasOneLeader: Bool { !nodes.contains { $0.leadsShard && !$0.leads } }
  package var replication: String? { scheme.replication }
  package var isConsensus: Bool { scheme.isConsensus }
  /// Whether a voter replaces a failed leader automatically. This is always so if the voters are
  /// confined to a home region, because `failover.mode` then describes only the failover to another
  /// region.
  package var promotesVoters: Bool? { scheme.home == nil ? scheme.isAutomatic : true }

  /// Whether enough detectors remain to start a failover. A consensus group needs none.
  package func hasDetectors(without lost: [Place]) -> Bool {
    guard !detectors.isEmpty, !isConsensus else { return true }
    let left = detectors.count { place in !lost.contains { $0.includes(place) } }
    return left > (needsDetectorQuorum ? detectors.count / 2 : 0)
  }

  /// The quorum sizes needed to keep a leader and to elect one. A write quorum smaller than a
  /// majority requires a larger election quorum, because the two must intersect.
  package func quorums(of copies: Int) -> (kept: Int, elected: Int) {
    if scheme.tolerance == .byzantine {
      let most = copies - (copies - 1) / 3
      return (most, most)
    }
    let majority = copies / 2 + 1
    guard let write = scheme.writeQuorum, write > 1, write <= copies else {
      return (majority, majority)
    }
    // Catalog products elect a leader by majority, regardless of the write quorum.
    if isProduct { return (max(majority, write), max(majority, write)) }
    return (write, max(majority, copies - write + 1, write))
  }

  /// Returns the sets of `nodes` that can hold the replicas of one item. Each set is equally
  /// likely.
  package func replicaSets<Member>(
    on nodes: [Member], at place: (Member) -> Place,
    where isWanted: ([Member]) -> Bool = { _ in true }
  ) -> [[Member]] {
    ReplicaPlacement.sets(of: scheme.copies, on: nodes, shares: shares, at: place, where: isWanted)
  }

  /// Whether only the replicas in an item's home region vote on writes to that item.
  package var hasHomeRegionQuorum: Bool { isHomed && scheme.home != nil }

  /// Whether the store is a Byzantine ledger in which a different node proposes each block.
  package var isRotating: Bool { scheme.tolerance == .byzantine && blockMilliseconds != nil }

  /// The nodes grouped by instance. There is one instance, or one per region or zone.
  package var instances: [[Node]] {
    guard let per else { return nodes.isEmpty ? [] : [nodes] }
    return nodes.groups { Self.site($0.place, per) }
  }
}

extension StoreNode {
  package var isObjectStore: Bool { role == .blob || family == .object }
}

extension Failover {
  /// Whether a failover may move to another region; `nil` if the spec does not say.
  package var crossesRegions: Bool? { regionMode?.value == .never ? false : crossRegion?.value }
}
