import SystemGraph
import Consistency
import Expressions
import Knowledge
import Parallel
import SystemModel

/// Reads the stores, and what they guarantee to each operation.
extension DesignReader {
  /// The store properties that can vary with an operation's settings.
  struct StoreFacts: Sendable {
    let isolation: AbstractDesign.Access.Isolation?
    let isolationLimit: AbstractDesign.Access.Isolation?
    let hasLevels: Bool
    let isKnown: Bool
    let hasLaggingReplicas: Bool
    let readsLagByDefault: Bool
    let showsWritesLate: Bool
    let seesWritesInRegion: Bool
    let hasGlobalCompareAndSet: Bool

    init(_ record: Expressions.Record, isRegional: Bool) {
      isolation = record.text("isolation").map(Self.isolation)
      isolationLimit = record.text("isolation_limit").map(Self.isolation)
      hasLevels = !record.list("isolation_levels").isEmpty
      isKnown = record.flag("known_product") == true

      let areFresh = record.flag("fresh_copies") == true
      let isCurrent = record.text("reads").map(DesignReader.seesLatestWrite) ?? true
      hasLaggingReplicas = !areFresh && (record["nodes"] != .int(1) || isRegional)
      showsWritesLate = (record.duration("shows_after") ?? .zero) > .zero && !isCurrent
      seesWritesInRegion = record.text("region_reads").map(DesignReader.seesLatestWrite) ?? false
      readsLagByDefault =
        hasLaggingReplicas && !isCurrent && record.flag("leader_reads") != true
        && record.text("replication") != "none"
      hasGlobalCompareAndSet =
        record.flag("multi_writer") == true && record.flag("compare_and_set") != false
    }

    static func isolation(_ name: String) -> AbstractDesign.Access.Isolation {
      let models = ModelSet(ProvidedFact.models(name) ?? [])
      if models.implies(.updateSerializable) { return .serializable }
      if models.implies(.updateAtomic) { return .snapshot }
      return models.implies(.repeatableRead) ? .lockedReads : .readCommitted
    }
  }

  mutating func readStores(_ knowledge: KnowledgeBase) {
    for (index, entry) in spec.stores.entries.enumerated() {
      let stated = entry.value
      let record = facts.record(.store, at: index)
      let product = record.text("product").flatMap(knowledge.product(id:))
      let node = facts.graph.stores[index]
      let own = StoreFacts(record, isRegional: node.isRegional)
      var store = AbstractDesign.Store(name: entry.name, product: product?.id, isDeclared: true)
      store.role = record.text("role").flatMap(StoreRole.init) ?? .sourceOfTruth
      store.isRelational = node.family == .relational
      store.offersUniqueIndex = node.offers(.uniqueConstraints) ?? store.isRelational
      store.lacksRowLocks = node.lacks(.rowLock)
      store.lacksConditionalWrites = node.lacks(.compareAndSet)
      store.isLeaderless = node.isLeaderless
      store.lacksOutbox = node.offers(.outbox) == false || node.needsWriteWithoutOutbox
      if record.flag("transactions") == false {
        store.transactions = .unsupported
      } else if record.flag("one_request_transactions") == true {
        store.transactions = .singleRequest
      } else if store.isRelational || record.flag("always_transactional") == true
        || product == nil && own.isolation != nil
      {
        store.transactions = .always
      } else if record.flag("transactions") == true {
        store.transactions = .onRequest
      }
      store.offersSerializable = record.list("isolation_levels").contains(.string("serializable"))
      store.hasSerializableSnapshots = product?.has(.serializableSnapshots) == true

      store.offersTokens = record.flag("tokens") != false
      store.poolsTransactions = stated.pooler?.value.mode?.value == .transaction
      store.invalidation = stated.cache?.value.invalidation?.value
      store.timeToLive = stated.cache?.value.timeToLive?.value
      if record.flag("one_consumer_per_key") == true {
        store.ordering = .perKey
      } else if record.text("conflicts") == "log-order" {
        let isSinglePartition = stated.shards?.value == 1
        store.ordering =
          record.flag("redelivers_each") == true || product?.family == .queue
          ? .queue : isSinglePartition ? .perKey : .partitioned
      } else if product?.family == .queue {
        store.ordering = .unordered
      }
      store.acknowledgesOnDelivery = record.flag("acknowledges_on_delivery") == true
      store.retriesFailedJobs = product?.has(.retriesFailedJobs) == true
      store.forgetsWrites = ["failover", "process-crash"].contains(
        record.text("loses_acknowledged"))
      store.redeliversAfter = record.duration("redelivers_after")
      store.holdsDelayedFor = record.duration("holds_delayed_for").flatMap { $0 > .zero ? $0 : nil }
      store.hasSeparateCopies = record.flag("has_separate_copies") == true
      store.isInProcess = record.flag("in_process") == true
      store.isMisconfigured = !record.list("refused").isEmpty
      design.stores.append(store)
      storeFacts.append(own)
    }
  }

  func access(
    to index: Int, of node: OperationNode, record: Expressions.Record
  ) -> AbstractDesign.Access {
    let operation = node.value
    let store = design.stores[index]
    guard index < storeFacts.count else { return AbstractDesign.Access(store: index) }
    var own = storeFacts[index]
    for case .record(let seen) in record.list("stores")
    where seen !== facts.record(.store, at: index) && seen.text("name") == store.name {
      own = StoreFacts(seen, isRegional: facts.graph.stores[index].isRegional)
    }
    var access = AbstractDesign.Access(store: index, isolation: own.isolation)
    access.hasReplicas = own.hasLaggingReplicas
    access.hasGlobalCompareAndSet = own.hasGlobalCompareAndSet
    access.locksGaps =
      node.plan.steps.contains { $0.guardKind.value == .rowLock }
      && node.effectiveStore(facts.graph.stores[index]).offers(.gapLocks) == true
    // Apply the requested isolation level only if the product has no isolation levels. If it has
    // them, `own` already reflects the request.
    let asked = node.requestedIsolation.map { StoreFacts.isolation($0.id) }
    if !own.hasLevels, store.transactions != .unsupported {
      if store.transactions == .onRequest, let limit = own.isolationLimit {
        access.isolation = asked == .readCommitted ? asked : limit
      } else if let asked, !own.isKnown || store.transactions == .singleRequest {
        access.isolation = own.isolation == .snapshot && asked == .serializable ? .snapshot : asked
      }
    }
    switch operation.readsFrom?.value {
    case .follower?, .nearest?: access.readsLag = own.hasLaggingReplicas
    case .leader?, .quorum?: access.readsLag = operation.settings != nil && own.readsLagByDefault
    case .cache?, nil: access.readsLag = own.readsLagByDefault && store.role != .cache
    }
    access.lagIsDefault =
      access.readsLag && operation.readsFrom == nil && operation.settings == nil
      && spec.stores.entries[index].value.settings == nil && own.isKnown && !own.showsWritesLate
    if own.showsWritesLate { access.readsLag = true }
    let target = operation.readsFrom?.value
    access.seesWritesInRegion = own.seesWritesInRegion && (target == nil || target == .leader)
    if access.seesWritesInRegion, !own.showsWritesLate,
      isInWritersRegion(node, of: facts.graph.stores[index])
    {
      (access.readsLag, access.lagIsDefault) = (false, false)
    }
    return access
  }

  /// Whether the operation and all writers of what it reads from a store run in one and the same region.
  private func isInWritersRegion(_ node: OperationNode, of store: StoreNode) -> Bool {
    let writers = node.reads.filter { $0.stores.contains(identical: store) }.flatMap(\.writers)
    let origins = ([node] + writers).map(\.origins)
    return !origins.contains([]) && Set(origins.joined().map(\.region)).count == 1
  }
}
