import Knowledge
import SystemModel

/// A description of how one operation accesses one store: which replicas it contacts, how many must
/// respond, and what happens when the others are unreachable.
///
/// The calculations of guarantees, latency lower bounds, latency, data loss, availability and
/// staleness all use this type, as do the simulations. None of them derives this information
/// independently.
package struct Access: Hashable, Sendable {
  /// The protocol that determines which replicas serve a request. See `AccessProtocol` for a
  /// description of each case.
  package enum Method: Sendable {
    case leaderRead, confirmedRead, leaseRead, followerRead, quorumRead
    case leaderCommit, leaderOnly, quorumWrite, localWrite, commitWait
  }

  /// The replicas that a request waits for.
  package struct Quorum: Hashable, Sendable {
    /// The number of responses awaited while all replicas are up.
    package var answers: Int
    /// The number of the item's own replicas that must be reachable, or 0 if any node can
    /// substitute for them (a sloppy quorum).
    package var least: Int
    /// The number of replicas in the caller's region, if the quorum is local; `nil` if it is
    /// global.
    package var inRegion: Int?
    /// The number of round trips between the replicas.
    package var rounds: Int

    package init(answers: Int, least: Int, inRegion: Int? = nil, rounds: Int = 1) {
      self.rounds = rounds
      self.answers = answers
      self.least = least
      self.inRegion = inRegion
    }

    /// Returns the number of responses needed from `copies` replicas. If the quorum is region-local
    /// and `copies` differs from `inRegion`, at most a majority of `copies` is needed.
    package func answers(of copies: Int) -> Int {
      let isUsual = inRegion == nil || inRegion == copies || answers == 1
      return max(1, min(answers, isUsual ? copies : copies / 2 + 1))
    }

    package func least(of copies: Int) -> Int { min(least, answers(of: copies)) }
  }

  /// The outcome of a request that can reach neither a leader nor a majority.
  package enum PartitionBehavior: String, Sendable {
    case refuses
    case staysAvailable = "goes-on"
    /// The write is acknowledged and later discarded.
    case diverges
    /// Within each site, the minority side of a partition rejects requests, but the sites are
    /// independent of each other.
    case independentSites = "site-by-site"
  }

  package struct Read: Hashable, Sendable {
    package var method: Access.Method
    package var quorum: Quorum
    package var partitionBehavior: PartitionBehavior
    /// Whether `method` is assumed to be the typical one, because neither the spec nor the product
    /// defines which replica serves reads.
    package var isAssumed: Bool
    /// Whether the read is sent to a single replica that need not be the leader, regardless of the
    /// store's default.
    package var isSentToReplica: Bool
    /// Whether a follower serves the read even if the leader is closer.
    package var avoidsLeader: Bool
    /// The age of the snapshot that the read requests.
    package var lag: Duration?
  }

  package struct Write: Hashable, Sendable {
    package var method: Access.Method
    package var quorum: Quorum
    /// The behavior of the write during a network partition, or `nil` if it is unknown.
    package var partitionBehavior: PartitionBehavior?
    /// Whether the write waits for every in-sync replica, even if fewer would be enough.
    package var waitsForAll: Bool
    /// Whether the sender waits for an acknowledgment.
    package var isAwaited: Bool
    /// The minimum time until the acknowledgment, however fast the replicas respond (commit wait).
    package var minimumDelay: Duration?
    /// How long a write can wait for other writes before its commit starts (group commit).
    package var batchingDelay: Duration?
    /// Whether a partition stops writes on any side with at most half of the nodes, even though the
    /// write quorum is smaller.
    package var needsLargerSide = false
  }

  package let read: Read
  package let write: Write
  /// Whether clients keep working on local replicas while they are disconnected.
  package let hasClientReplicas: Bool

  /// Derives the access pattern for a store that has the request's settings applied.
  ///
  /// - Parameter isConditional: Whether the write is a compare-and-set.
  package init(_ store: StoreNode, target: ReadTarget? = nil, isConditional: Bool = false) {
    read = Read(store, target)
    write = Write(store, isConditional: isConditional)
    hasClientReplicas = store.provided.has(.clientCopies)
  }
}

extension Access.Read {
  /// Consistency models that a replica can provide without coordination.
  package static let localModels: Set<String> = [
    "sequential", "eventual", "consistent-prefix", "causal", "bounded-staleness",
  ]

  init(_ store: StoreNode, _ target: ReadTarget?) {
    method = Self.method(store, target)
    quorum = Self.quorum(store, method)
    isSentToReplica = method == .followerRead && [.nearest, .follower, .cache].contains(target)
    avoidsLeader = target == .follower
    isAssumed = target == nil && Self.isReadPathUnspecified(store)
    lag = target == .leader ? nil : store.time(.readLag)
    switch method {
    case .followerRead:
      // A store that rejects its default reads on the minority side of a partition may still serve
      // reads that are explicitly sent to a replica.
      let needsCoordination =
        store.provided[.minorityReads] == "refuse" && store.provided[.minorityWrites] != "accept"
        && (target == nil || Self.method(store, nil) == .followerRead)
      partitionBehavior = needsCoordination ? .refuses : .staysAvailable
    case .quorumRead: partitionBehavior = store.isQuorumLocal(quorum) ? .staysAvailable : .refuses
    default: partitionBehavior = .refuses
    }
  }

  private static func method(_ store: StoreNode, _ target: ReadTarget?) -> Access.Method {
    let scheme = store.scheme
    if target == .cache || target == nil && store.provided.has(.clientCopies) {
      return .followerRead
    }
    // A read contacts as many replicas as the read quorum requires, regardless of which node
    // coordinates it.
    if scheme.tolerance == .quorum {
      return target == .quorum || store.readResponses > 1 ? .quorumRead : .followerRead
    }
    let latest: Access.Method =
      store.provided.has(.leaseReads) ? .leaseRead : .confirmedRead
    switch target {
    case .nearest?, .follower?: return .followerRead
    case .quorum?: return scheme.isConsensus && scheme.hasLeader ? latest : .quorumRead
    case .leader? where scheme.replication == nil: return .leaderRead
    default: break
    }
    guard scheme.hasLeader else { return .followerRead }
    let isAtLeader = target == .leader ? true : store.provided.flag(.leaderReads)
    if isAtLeader == false { return .followerRead }
    guard scheme.isConsensus, let reads = store.provided[.reads] else { return .leaderRead }
    if ["linearizable", "strict-serializable"].contains(reads) { return latest }
    return isAtLeader == nil && localModels.contains(reads) ? .followerRead : .leaderRead
  }

  private static func quorum(_ store: StoreNode, _ method: Access.Method) -> Access.Quorum {
    guard method == .quorumRead || method == .followerRead && store.scheme.tolerance == .quorum
    else {
      let answers = method == .confirmedRead ? store.count(.readQuorum) ?? 1 : 1
      return Access.Quorum(answers: answers, least: answers)
    }
    let stated = store.scheme.tolerance == .quorum ? store.readResponses : 1
    guard method == .followerRead || stated > 1 else { return store.majority }
    let answers = method == .followerRead ? 1 : stated
    return Access.Quorum(
      answers: answers, least: min(answers, store.count(.readNeeds) ?? answers),
      inRegion: store.copiesInRegion(.readQuorumCopies),
      rounds: max(store.count(.readRounds) ?? 1, 1))
  }

  private static func isReadPathUnspecified(_ store: StoreNode) -> Bool {
    if store.provided.has(.clientCopies) || store.nodes.nodes.count == 1 { return false }
    if store.scheme.tolerance == .quorum { return store.provided[.readQuorum] == nil }
    if store.provided[.reads] == nil { return true }
    // If any standby can serve reads, the read path is unknown unless the spec gives it.
    return store.scheme.hasLeader && !store.scheme.isConsensus
      && store.provided[.leaderReads] == nil
  }
}

extension Access.Write {
  init(_ store: StoreNode, isConditional: Bool) {
    let (scheme, provided) = (store.scheme, store.provided)
    isAwaited = !provided.has(.unconfirmed)
    minimumDelay = provided.has(.clockBound) ? store.time(.commitWait) : nil
    batchingDelay = provided.has(.clockBound) ? nil : store.time(.commitWait)
    waitsForAll =
      provided[.waitsFor] == "in-sync-set" && ["sync", "semi-sync"].contains(scheme.replication)
      && (store.copies ?? 0) > 1
    let least = max(1, scheme.writeQuorum ?? 1, scheme.leastForWrite ?? 1)
    // A leader that falls back to asynchronous replication after a timeout still waits for a
    // standby while one is available.
    let isSemiSync = scheme.replication == "semi-sync" && !waitsForAll && (store.copies ?? 0) > 1
    let answers = max(least, isSemiSync ? 2 : 1)
    quorum = Access.Quorum(
      answers: answers, least: scheme.leastForWrite ?? least,
      inRegion: store.copiesInRegion(.quorumCopies), rounds: max(store.count(.writeRounds) ?? 1, 1))
    method =
      scheme.tolerance == .quorum
      ? .quorumWrite
      : !scheme.hasLeader ? .localWrite : waitsForAll || answers > 1 ? .leaderCommit : .leaderOnly
    // Multi-writer replicas still need a majority for a conditional write.
    let needsConsensus =
      isConditional && provided.has(.multiWriter) && provided.has(.compareAndSet)
    // If the writes are linearizable as configured, their quorum is already that of the consensus.
    if needsConsensus, method == .quorumWrite,
      store.models(.writes)?.implies(.linearizable) != true,
      quorum.inRegion != nil || answers < store.majority.answers
    {
      (quorum.answers, quorum.least) = (store.majority.answers, store.majority.least)
      quorum.inRegion = nil
    }
    partitionBehavior = Self.partitionBehavior(store, quorum, needsConsensus: needsConsensus)
    // A store that uses consensus but keeps accepting writes when partitioned needs only one
    // replica.
    if method == .localWrite, partitionBehavior == .staysAvailable, scheme.isConsensus {
      quorum.least = 1
    }
    needsLargerSide =
      partitionBehavior == .refuses && provided.has(.multiWriter) && !scheme.isConsensus
      && store.product?.managed != .only && store.isQuorumLocal(quorum) && quorum.inRegion == nil
  }

  private static func partitionBehavior(
    _ store: StoreNode, _ quorum: Access.Quorum, needsConsensus: Bool
  )
    -> Access.PartitionBehavior?
  {
    if store.provided.has(.clientCopies) { return .staysAvailable }
    if store.nodes.nodes.count == 1 { return .refuses }
    // Unless its facts say otherwise, assume that a store with a leader or linearizable writes
    // rejects writes on the minority side of a partition.
    let hasTotalOrder =
      store.scheme.hasLeader || store.models(.writes)?.implies(.linearizable) == true
    guard let minority = store.provided[.minorityWrites] ?? (hasTotalOrder ? "refuse" : nil) else {
      return nil
    }
    let isShort =
      store.scheme.tolerance == .quorum && store.isPlaced && !store.isQuorumLocal(quorum)
    if minority != "accept" || needsConsensus || isShort { return .refuses }
    return store.provided[.multiWriter].map {
      $0 == "true" || !store.isSourceOfTruth ? .staysAvailable : .diverges
    }
  }
}

extension StoreNode {
  /// The value of a duration fact; `nil` if it is unset or zero.
  package func time(_ fact: ProvidedFact) -> Duration? {
    provided[fact].flatMap { SettingType.duration($0) }.flatMap { $0 > .zero ? $0 : nil }
  }

  /// The number of responses that a read waits for. If the replica count is unknown, `majority` and
  /// `all` mean at least two.
  fileprivate var readResponses: Int {
    max(count(.readQuorum) ?? (provided[.readQuorum] == nil ? 1 : 2), count(.readNeeds) ?? 1)
  }

  fileprivate var majority: Access.Quorum {
    let answers = (votingReplicas ?? 3) / 2 + 1
    return Access.Quorum(answers: answers, least: answers)
  }

  fileprivate func copiesInRegion(_ fact: ProvidedFact) -> Int? {
    nodes.regions.count > 1 ? provided.number(fact) : nil
  }

  /// Whether a single replica is enough, or each of several regions can form the quorum locally.
  fileprivate func isQuorumLocal(_ quorum: Access.Quorum) -> Bool {
    if quorum.least <= 1 || quorum.inRegion != nil { return true }
    return nodes.regions.count > 1
      && nodes.regions.allSatisfy { nodes.copies(in: $0, of: copies) >= quorum.least }
  }
}

extension OperationNode {
  /// Returns how the operation accesses the store, using the operation's own settings rather than
  /// the store's defaults.
  package func access(to store: StoreNode) -> Access {
    Access(
      effectiveStore(store), target: readTarget(in: store),
      isConditional: plan.writeGuard == .compareAndSet)
  }

  /// Returns the kind of replica that the operation reads from in `store`. The spec gives one
  /// `reads_from` value for all of an operation's reads, but a store may lack that kind of replica.
  private func readTarget(in store: StoreNode) -> ReadTarget? {
    switch value.readsFrom?.value {
    case .cache where !store.isCache && plan.reads.contains { $0.cache.value != nil }:
      plan.reads.contains { $0.cache.value != nil && $0.stores.contains(identical: store) }
        ? .cache : nil
    // For a per-region store, `nearest` selects the local deployment rather than a follower.
    case .nearest
    where store.value.per != nil && store.scheme.hasLeader && store.nodes.nodes.allSatisfy(\.votes):
      nil
    case let target: target
    }
  }

  /// Returns the regions that serve clients in a given region. If the service runs in the clients'
  /// region, only that region is returned.
  package func regions(serving client: String) -> [String] {
    let regions = unique(service?.places.map(\.region) ?? [])
    return regions.isEmpty || regions.contains(client) ? [client] : regions
  }

  /// The locations from which the operation accesses its stores.
  package var origins: [Place] {
    let regions = unique(clientRegions.flatMap(regions(serving:)))
    let places = service?.places.filter { regions.contains($0.region) } ?? []
    return places.isEmpty ? regions.map { Place(region: $0) } : places
  }
}
