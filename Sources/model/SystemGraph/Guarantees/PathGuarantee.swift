import Consistency
import Knowledge
import SystemModel

/// The end-to-end guarantee of an operation, which is the greatest lower bound of the guarantees of
/// all relevant stores.
package enum PathGuarantee {
  /// Returns the consistency models provided to the operation, or `nil` if the operation has no
  /// stores or some store's guarantees are unknown.
  package static func provided(_ operation: OperationNode, forWritesOnly: Bool) -> ModelSet? {
    let stores = self.stores(of: operation, forWritesOnly: forWritesOnly)
    guard !stores.isEmpty else { return nil }
    var common: ModelSet?
    for store in stores {
      guard let models = models(of: store, for: operation) else { return nil }
      common = common.map { $0.meet(models) } ?? models
    }
    guard var common else { return nil }
    if stores.count > 1 {
      // Each store has its own transactions, so no transaction spans the whole operation.
      common = ModelSet(common.impliedModels.filter { $0.family != .transactional })
    }
    if readsWritesFromOnlyCopy(operation) { common = common.join(ModelSet([.readYourWrites])) }
    // The application enforces causal order itself if the writes carry their dependencies.
    let isPinned =
      operation.value.sessionBy?.value == .sticky && stores.allSatisfy { $0.kind != nil }
    if operation.plan.requirements.consistency?.value == .causal || isPinned,
      operation.value.orderingBy?.value == .vector,
      operation.reads.allSatisfy({ $0.writers.allSatisfy { $0.value.orderingBy?.value == .vector } }
      )
    {
      common = common.join(ModelSet([.causal]))
    }
    // Staleness is bounded if the declared delays, such as a cache TTL, fit within the required
    // bound.
    if operation.plan.requirements.consistency?.value == .boundedStaleness,
      operation.writes.isEmpty,
      case .atMost? = operation.plan.requirements.staleness?.value,
      operation.enforcesStalenessBound == true
    {
      common = common.join(ModelSet([.boundedStaleness]))
    }
    return session(operation).map { common.join(ModelSet($0)) } ?? common
  }

  /// Returns whether each client-written item that the operation reads has only one copy, and is
  /// read from that copy. Static content is ignored even if it is cached, because no operation
  /// writes it and so it cannot violate read-your-writes.
  private static func readsWritesFromOnlyCopy(_ operation: OperationNode) -> Bool {
    let changing = operation.reads.filter {
      !$0.writers.isEmpty || $0.value.dataClass?.value != .content
        || !$0.value.derivedFrom.values.isEmpty
    }
    guard !changing.isEmpty, changing.count < operation.reads.count else { return false }
    return changing.allSatisfy { item in
      guard item.stores.count == 1, let store = item.stores.first, store.isSourceOfTruth,
        store.nodes.nodes.count == 1, store.copies == 1, !store.isDeployedPerSite,
        item.value.derivedFrom.values.isEmpty, item.writers.allSatisfy({ $0.consumes.isEmpty })
      else { return false }
      // A read from a cache or a replica uses a second copy of the item, unless the item's only
      // store is itself the cache.
      let isCache = store.value.roles?.value.all.contains(.cache) == true
      let isDirect =
        !operation.readsFromNonLeader || isCache && operation.value.readsFrom?.value == .cache
      return isDirect && operation.models(.reads, of: store)?.implies(.readYourWrites) == true
    }
  }

  /// Returns the stores that determine the operation's guarantees. `forWritesOnly` excludes stores
  /// that it only reads, for checking a requirement that is inferred from the written data.
  package static func stores(of operation: OperationNode, forWritesOnly: Bool) -> [StoreNode] {
    // Updating a cache or an index does not weaken the write to the source of truth.
    let written = unique(operation.plan.writes.flatMap(\.authoritativeStores))
    return forWritesOnly && !written.isEmpty ? written : unique(operation.readStores + written)
  }

  /// The guarantees that one store gives the operation; `nil` if unknown.
  package static func models(of store: StoreNode, for operation: OperationNode) -> ModelSet? {
    let limits = (operation.reads + operation.writes).compactMap { item in
      item.stores.contains(identical: store)
        ? item.synchronizationLimit(in: store, for: operation) : nil
    }
    return ownModels(of: store, for: operation).map { limits.reduce($0) { $0.meet($1) } }
  }

  /// The guarantees of the store, apart from replicas on devices and at sites.
  private static func ownModels(of store: StoreNode, for operation: OperationNode) -> ModelSet? {
    let reads = operation.reads.contains { $0.stores.contains { $0 === store } }
    let written = operation.writes.filter { $0.stores.contains { $0 === store } }
    // Reads from a cache or derived store can be stale even if that store has transactions.
    if reads, written.isEmpty,
      isDerivedCopy(store, operation)
        || operation.value.readsFrom?.value == .cache && store.role != .cache
    {
      return ModelSet(
        keepsMonotonicReads(store, operation) ? [.eventual, .monotonicReads] : [.eventual])
    }
    func usesItem(where isAffected: (DataNode) -> Bool) -> Bool {
      (operation.reads + written).contains { $0.stores.contains { $0 === store } && isAffected($0) }
    }
    if store.isLocal, usesItem(where: \.isUnshared) { return ModelSet.none }
    // Independent instances that write the same item do not order their writes consistently.
    if store.isDeployedPerSite,
      usesItem(where: { $0.isWrittenInSeveralRegions || isSpreadOverZones($0, in: store) })
    {
      let isMerged =
        !written.isEmpty && writing(written, store, operation).contains(.strongEventual)
      return ModelSet([isMerged ? .strongEventual : .eventual])
    }
    // Reads inside a strictly serializable transaction are ordered with the transaction's writes,
    // even if reads outside a transaction can be stale.
    let readsInTransaction =
      !written.isEmpty && operation.value.readsFrom == nil
      && operation.models(.writes, of: store)?.implies(.strictSerializable) == true
    var sets: [ModelSet] = []
    if reads, !readsInTransaction {
      guard let read = readModels(store, operation) else { return nil }
      sets.append(read)
    }
    if !written.isEmpty {
      guard let write = operation.models(.writes, of: store) else { return nil }
      sets.append(write)
    }
    guard var common = sets.first else { return nil }
    for set in sets.dropFirst() { common = common.meet(set) }
    // Region-local guarantees also cover the client's writes, because reads and writes both use a
    // local quorum.
    if reads, !written.isEmpty, let inRegion = regionReads(store, operation) {
      common = common.join(inRegion)
    }
    if sets.count == 2, sets[1].implies(.regular) {
      // If every write is visible to all later reads, the session guarantees of the store's reads
      // also hold for an operation that both reads and writes.
      let kept = [ConsistencyModel.readYourWrites, .monotonicReads].filter(sets[0].implies)
      common = common.join(ModelSet(kept))
    }
    // Add the transaction's isolation level, and eventual consistency, which every store provides.
    common = common.join(TransactionIsolation.given(by: store, to: operation))
      .join(ModelSet([.eventual]))
    if hasSingleLeaderPerItem(store, operation)
      || common.implies(.sequential) && holdsWritersLock(in: store, operation)
    {
      common = common.join(ModelSet([.linearizable]))
    }
    if !written.isEmpty { common = common.join(ModelSet(writing(written, store, operation))) }
    // A transaction that is a single entry in a consensus log takes effect at a single point in
    // time.
    if !reads, common.implies(.linearizable), store.scheme.tolerance == .majority,
      operation.flag(.oneRequestTransactions, of: store) == true
    {
      common = common.join(ModelSet([.strictSerializable]))
    }
    // Even without transactions, a single-item write is atomic.
    if written.count == 1, operation.plan.listedSteps.count < 2, common.implies(.linearizable),
      !store.isInProcess,
      operation.flag(.transactions, of: store) == false,
      operation.flag(.showsAborted, of: store) != true
    {
      common = common.join(ModelSet([.readCommitted]))
    }
    // Even with one leader, consistency is only eventual if the writers' timestamps decide which
    // write wins.
    if store.provided.flag(.multiWriter) == false, !store.scheme.isConsensus,
      usesItem(where: \.isOrderedByWriters)
    {
      let isolation = common.impliedModels.filter {
        $0.family == .transactional && !$0.implies(.linearizable)
      }
      return ModelSet(isolation).join(ModelSet([.eventual]))
    }
    return common
  }

  /// Whether the operation and every writer of its items hold the same fenced lock in the store.
  /// Acquiring the lock is a write, so sequential reads after it see all earlier writes.
  private static func holdsWritersLock(in store: StoreNode, _ operation: OperationNode) -> Bool {
    guard let lock = operation.plan.lock.stated?.value, lock.store === store,
      lock.value.fencing?.value == .token,
      operation.models(.writes, of: store)?.implies(.linearizable) == true
    else { return false }
    return operation.reads.flatMap(\.writers).allSatisfy { $0.plan.lock.stated?.value === lock }
  }

  /// Whether a read sees the latest write to the store itself, or lags only by a configured time.
  static func readsLatest(from store: StoreNode, by operation: OperationNode) -> Bool? {
    let isBehindCopy = isDerivedCopy(store, operation) || operation.value.readsFrom?.value == .cache
    let models =
      isBehindCopy && ![.follower, .nearest].contains(operation.value.readsFrom?.value)
      ? operation.models(.reads, of: store) : models(of: store, for: operation)
    return models.map { $0.implies(.regular) || $0.implies(.boundedStaleness) }
  }

  /// Returns whether requests for one item can reach different instances of a store that is
  /// deployed per zone. Clients belong to a region but not to a zone, so an item is tied to one
  /// instance only if the item has a `home` or its service runs in a single zone.
  private static func isSpreadOverZones(_ item: DataNode, in store: StoreNode) -> Bool {
    guard store.value.per?.value == .zone, item.value.home == nil else { return false }
    let places = (item.readers + item.writers).map { $0.service?.places ?? [] }
    return places.contains(where: \.isEmpty) || Set(places.joined()).count > 1
      || places.joined().contains { $0.zone == nil }
  }

  /// Returns whether a derived store provides monotonic reads even though it may lag behind its
  /// source. This holds if the data is append-only and the store's own reads are monotonic.
  private static func keepsMonotonicReads(_ store: StoreNode, _ operation: OperationNode) -> Bool {
    guard store.role == .derived, !operation.readsFromNonLeader,
      operation.models(.reads, of: store)?.implies(.monotonicReads) == true
    else { return false }
    return operation.reads.allSatisfy { item in
      item.value.type?.value == .log || !item.stores.contains { $0 === store }
    }
  }

  /// The guarantees of the operation's reads. If the store's read guarantee depends on the leader,
  /// a follower provides at best a consistent prefix. A cache, or one replica of a leaderless
  /// store, is only eventually consistent. A model that allows local reads (sequential consistency)
  /// holds on every replica.
  private static func readModels(_ store: StoreNode, _ operation: OperationNode) -> ModelSet? {
    guard let reads = operation.models(.reads, of: store) else { return nil }
    if isDerivedCopy(store, operation) { return ModelSet([.eventual]) }
    let isSentToReplica = operation.access(to: store).read.isSentToReplica
    switch operation.value.readsFrom?.value {
    case .cache? where store.role != .cache: return ModelSet([.eventual])
    case .leader? where store.derives(\.reads) && store.scheme.tolerance == .leaderBased:
      // A primary has every write, whichever replica serves the other reads.
      return operation.models(.writes, of: store)
    case .nearest? where isSentToReplica, .follower? where isSentToReplica:
      // Routing reads away from the leader implies several replicas, even if they are not listed.
      guard store.nodes.nodes.count != 1, reads.implies(.regular) else { return reads }
      if operation.flag(.freshCopies, of: store) == true {
        // With a single follower, all reads go to the same replica and so stay in order.
        let isOneReplica =
          store.nodes.nodes.count == 2 && operation.value.readsFrom?.value == .follower
        return isOneReplica || store.offers(.orderedReplicaReads) != false
          ? reads : reads.meet(ModelSet([.regular, .readYourWrites, .consistentPrefix]))
      }
      if readsLogInOrder(store, operation) { return reads.meet(ModelSet([.sequential])) }
      let replica: ConsistencyModel =
        store.scheme.tolerance == .quorum ? .eventual : .consistentPrefix
      return reads.meet(ModelSet([replica]))
    default:
      // Assume that clients stay in their region unless the spec says `session_by: none`.
      return regionReads(store, operation).map(reads.join) ?? reads
    }
  }

  /// Whether a read sees a prefix of one leader's log that includes all that its client has seen,
  /// which is sequential consistency. A product's replicas may apply commits in another order.
  private static func readsLogInOrder(_ store: StoreNode, _ operation: OperationNode) -> Bool {
    store.derives(\.reads) && store.scheme.hasLeader && store.value.per == nil
      && store.value.shards?.value ?? 1 == 1 && operation.writes.isEmpty
      && operation.readStores.count == 1 && operation.value.sessionBy?.value == .position
      && operation.plan.requirements.consistency?.value == .sequential
  }

  /// Returns whether a single leader orders all reads and writes of each item that the operation
  /// uses, in a store with a leader per region. This holds if each item is written in only one
  /// region and that region's leader serves the request.
  ///
  /// Writes run in the leader's region. Items that the operation only reads may be read in another
  /// region.
  private static func hasSingleLeaderPerItem(_ store: StoreNode, _ operation: OperationNode) -> Bool
  {
    guard store.hasLeaderPerRegion, !operation.readsFromNonLeader,
      operation.value.sessionBy?.value != .nothing
    else { return false }
    let written = operation.writes.filter { $0.stores.contains { $0 === store } }
    let read = operation.reads.filter { $0.stores.contains { $0 === store } }
    guard (written + read).allSatisfy(\.hasSingleWriteRegion) else { return false }
    if read.isEmpty { return true }
    // A region's leader serves local reads and has all writes made in that region.
    guard operation.models(.regionReads, of: store)?.implies(.readYourWrites) == true else {
      return false
    }
    return operation.value.readsFrom?.value == .leader
      || read.allSatisfy { item in
        written.contains { $0 === item } || isReadInWriteRegion(item, operation)
      }
  }

  /// Whether all clients are in the only region that writes an item.
  private static func isReadInWriteRegion(_ item: DataNode, _ operation: OperationNode) -> Bool {
    let regions = Set(item.value.writtenIn.values.map(\.region))
    return regions.count == 1 && !operation.clientRegions.isEmpty
      && operation.clientRegions.allSatisfy(regions.contains)
  }

  /// The additional read guarantees for clients that stay in one region.
  private static func regionReads(_ store: StoreNode, _ operation: OperationNode) -> ModelSet? {
    guard operation.value.sessionBy?.value != .nothing, !operation.readsFromNonLeader else {
      return nil
    }
    guard let models = operation.models(.regionReads, of: store) else { return nil }
    let writers = operation.reads.filter { $0.stores.contains { $0 === store } }.flatMap(\.writers)
    guard !writers.isEmpty, !writers.contains(where: { isServed(operation, like: $0) }) else {
      return models
    }
    return ModelSet(models.models.filter { !$0.implies(.readYourWrites) })
  }

  /// Whether a client's write and its later read are served in the same region, as far as the spec
  /// shows.
  private static func isServed(_ reader: OperationNode, like writer: OperationNode) -> Bool {
    if reader.clientRegions.isEmpty || writer.clientRegions.isEmpty { return true }
    let both = reader.clientRegions.filter(writer.clientRegions.contains)
    guard !both.isEmpty else {
      return Set((reader.origins + writer.origins).map(\.region)).count == 1
    }
    return both.allSatisfy { reader.regions(serving: $0) == writer.regions(serving: $0) }
  }

  /// Returns whether the store is a cache or projection whose copy of an item that the operation
  /// reads can lag behind its source. A cache does not count if every write invalidates it before
  /// the write is acknowledged.
  package static func isDerivedCopy(_ store: StoreNode, _ operation: OperationNode) -> Bool {
    guard store.isCache || store.isProjection else { return false }
    let isInvalidated = store.value.cache?.value.invalidation?.value == .beforeAck
    return operation.reads.contains { item in
      guard item.stores.contains(where: { $0 === store }) else { return false }
      // If caching is only a secondary role of the store and the item has no other source of truth,
      // the store holds the original and not a copy.
      if store.role != .cache, !store.isProjection,
        !item.stores.contains(where: { $0 !== store && $0.isSourceOfTruth })
      {
        return false
      }
      return isInvalidated
        ? item.missesInvalidations(in: store)
        : item.stores.contains(where: \.isSourceOfTruth) || item.writers.allSatisfy(copies)
    }
  }

  /// Whether an operation writes data that originates elsewhere, in a source of truth or in
  /// messages.
  private static func copies(_ writer: OperationNode) -> Bool {
    !writer.consumes.isEmpty
      || writer.reads.contains { $0.stores.contains(where: \.isSourceOfTruth) }
  }

  /// Returns the guarantees that conditional writes or conflict resolution add to the store's plain
  /// writes. A conditional write acts on the latest version of an item, and mergeable data
  /// converges.
  private static func writing(
    _ written: [DataNode], _ store: StoreNode, _ operation: OperationNode
  ) -> [ConsistencyModel] {
    var models: [ConsistencyModel] = []
    // A partitioned leader that keeps accepting writes is active at the same time as its successor
    // (split brain).
    let leadersOverlap =
      operation.flag(.multiWriter, of: store) == false
      && operation.provided(.minorityWrites, of: store) == "accept"
    if operation.plan.writeGuard == .compareAndSet,
      operation.flag(.compareAndSet, of: store) == true, !leadersOverlap
    {
      models.append(.linearizable)
    }
    // Last-writer-wins converges but drops changes. It meets a stated convergence requirement, but
    // not an inferred one, which requires keeping every change.
    let isStated = operation.plan.requirements.consistency?.value == .strongEventual
    if written.allSatisfy({
      [.merge, .application].contains($0.value.conflict?.value)
        || isStated && $0.value.conflict?.value == .lastWriterWins
    }) {
      models.append(.strongEventual)
    }
    return models
  }

  private static func session(_ operation: OperationNode) -> [ConsistencyModel]? {
    switch operation.value.sessionBy?.value {
    // A client pinned to a follower gets only monotonic reads, because its writes go to the leader.
    case .sticky?
    where operation.value.readsFrom?.value == .follower
      || operation.value.readsFrom?.value == .nearest
        && operation.readStores.contains {
          $0.nodes.nodes.count > 1 && $0.nodes.leader != nil && !$0.isRegional && !$0.isCache
            && !$0.provided.has(.multiWriter)
        }:
      [.monotonicReads]
    case .leader? where operation.readsWithoutLeader: nil
    // A session does not bring the client's writes from a store that may be unreachable.
    case let kind?
    where [.leader, .position, .sticky].contains(kind) && operation.missesClientsWrites:
      [.monotonicReads]
    case .position?
    where operation.readStores.contains(where: { operation.flag(.positions, of: $0) == false }): nil
    case .leader?, .position?, .sticky?: [.readYourWrites, .monotonicReads]
    default: operation.plan.overlaysOwnWrites ? [.readYourWrites] : nil
    }
  }
}

extension OperationNode {
  /// Whether it reads a store that gets its clients' writes only by synchronization.
  fileprivate var missesClientsWrites: Bool {
    plan.reads.contains { read in
      read.stores.contains { read.item.edge?.hasClientsWrites(in: $0, for: self) == false }
    }
  }

  /// Whether reads go to a replica other than the leader.
  package var readsFromNonLeader: Bool {
    [.follower, .nearest, .cache].contains(value.readsFrom?.value)
  }

  /// Whether it reads a store that is declared to have quorums in place of a leader.
  package var readsWithoutLeader: Bool {
    readStores.contains {
      $0.product == nil && $0.scheme.tolerance == .quorum
    }
  }

  /// The value of a store's fact under this operation's own settings.
  package func provided(_ fact: ProvidedFact, of store: StoreNode) -> String? {
    effectiveStore(store).provided[fact] ?? store.provided[fact]
  }

  package func flag(_ fact: ProvidedFact, of store: StoreNode) -> Bool? {
    effectiveStore(store).provided.flag(fact) ?? store.provided.flag(fact)
  }

  /// Whether the operation's clients keep a local replica of the data they use from the store.
  package func hasClientReplicas(of store: StoreNode) -> Bool {
    flag(.clientCopies, of: store) == true
  }

  /// Whether the operation's own settings change the durability of its writes to the store.
  package func overridesDurability(in store: StoreNode) -> Bool {
    guard let own = effectiveStores[store.name]?.provided else { return false }
    return [ProvidedFact.losesAcknowledged, .writeQuorum, .flush].contains {
      own[$0] != store.provided[$0]
    }
  }

  /// Returns the consistency models that a store's fact names for this operation, or `nil` if the
  /// fact is unknown or does not name a model.
  package func models(_ fact: ProvidedFact, of store: StoreNode) -> ModelSet? {
    provided(fact, of: store).flatMap { ProvidedFact.models($0) }.map { ModelSet($0) }
  }
}

extension StoreNode {
  /// Whether a guarantee follows from the store's mechanism alone, without a profile or a declaration.
  package func derives(_ guarantee: KeyPath<Guarantees, Stated<ModelName>?>) -> Bool {
    product == nil && value.guarantees?.value[keyPath: guarantee] == nil
      && scheme.replication != nil
  }

  /// Returns the consistency models that a fact names, or `nil` if the fact is unknown or does not
  /// name a model.
  package func models(_ fact: ProvidedFact) -> ModelSet? { provided.models(fact) }
}

extension ProvidedFacts {
  /// The value of a Boolean fact, or `nil` if it is unknown.
  package func flag(_ fact: ProvidedFact) -> Bool? { self[fact].map { $0 == "true" } }
  /// Whether a Boolean fact is known to be true.
  package func has(_ fact: ProvidedFact) -> Bool { flag(fact) == true }
  package func number(_ fact: ProvidedFact) -> Int? { self[fact].flatMap { Int($0) } }

  /// Returns the consistency models that a fact names, or `nil` if the fact is unknown or does not
  /// name a model.
  package func models(_ fact: ProvidedFact) -> ModelSet? {
    self[fact].flatMap { ProvidedFact.models($0) }.map { ModelSet($0) }
  }
}

extension StoreNode {
  /// Whether the spec gives the locations of the store's nodes.
  package var isPlaced: Bool { !nodes.nodes.isEmpty }

  /// The value of a numeric fact. `majority` and `all` are computed from the voting replicas.
  package func count(_ fact: ProvidedFact) -> Int? {
    guard let text = provided[fact] else { return nil }
    switch text {
    case "majority": return votingReplicas.map { $0 / 2 + 1 }
    case "all": return votingReplicas
    default: return Int(text)
    }
  }

  /// The number of replicas of each item that count toward a quorum, which excludes learners.
  package var votingReplicas: Int? {
    let home = provided.has(.votesInOneRegion) ? nodes.leader?.region : nil
    let voters = nodes.voters.count { home == nil || $0.place.region == home }
    return copies.map { isPlaced ? min($0, max(voters, 1)) : $0 }
  }

  /// The number of data-bearing replicas of each item, capped at the number of nodes.
  package var copies: Int? {
    guard isPlaced else { return provided.number(.copies) }
    // A storage service whose location is a region without a zone spreads its replicas across that
    // region's zones.
    if places.count == 1, spans(places[0]), let own = provided[.copies].flatMap({ Int($0) }) {
      return own
    }
    let holders = nodes.capacity
    return provided.number(.copies).map { min($0, holders) } ?? holders
  }
}
