import Consistency
import Knowledge
import SystemModel

/// The isolation that one store provides to an operation's transaction.
enum TransactionIsolation {
  static func given(by store: StoreNode, to operation: OperationNode) -> ModelSet {
    // An isolation level is meaningless if the store has no transactions.
    guard operation.flag(.transactions, of: store) != false else {
      return operation.models(.isolation, of: store) ?? .none
    }
    let hasLevels = store.product?.levelSetting != nil
    let isWriting = operation.writtenStores.contains { $0 === store }
    var given = withoutLevels(store, operation)
    // `operation.models` already reflects the isolation level that the operation requests.
    if hasLevels {
      given =
        (isWriting ? nil : operation.models(.readerIsolation, of: store))
        ?? operation.models(.isolation, of: store) ?? .none
    }
    if hasLevels || operation.value.isolation != nil, readsOnSeparateReplica(store, operation) {
      if !isWriting, let there = operation.models(.replicaIsolation, of: store) { return there }
      // Cap the isolation of a replica read. A majority-based store can still be serializable,
      // because its replicas share one total order. An operation that also writes gets at most read
      // committed, because the read is outside its write transaction.
      let isOrdered = hasLevels && store.scheme.tolerance == .majority
      let most: ConsistencyModel =
        isWriting ? .readCommitted : isOrdered ? .serializable : .snapshotIsolation
      return given.implies(most) ? ModelSet([most]) : given
    }
    return given.implies(.serializable) && preservesRealTimeOrder(store, operation)
      ? given.join(ModelSet([.strictSerializable])) : given
  }

  /// Returns the isolation for a store whose isolation levels are not in the catalog. The levels
  /// that a custom store supports beyond its default are unknown, so the store is assumed to
  /// provide the requested level.
  private static func withoutLevels(_ store: StoreNode, _ operation: OperationNode) -> ModelSet {
    let usual = operation.models(.isolation, of: store) ?? .none
    let limit = operation.models(.isolationLimit, of: store)
    guard let asked = operation.requestedIsolation else { return usual }
    let model = ModelSet([asked])
    if operation.value.isolation == nil {
      return usual.join(limit.flatMap { $0.implies(asked) ? nil : $0 } ?? model)
    }
    if let limit { return limit.implies(asked) ? model : limit }
    guard store.product != nil else {
      // Some products call snapshot isolation "serializable".
      if usual.implies(.snapshotIsolation), !usual.implies(asked) { return usual }
      let isAlwaysGiven = asked == .serializable || operation.writes.isEmpty
      return usual.implies(.strictSerializable) && isAlwaysGiven ? usual : model
    }
    if usual.isEmpty { return asked.implies(.readCommitted) ? ModelSet([.readCommitted]) : usual }
    // If the store has no interactive transactions and a writing operation requests a level below
    // serializable, assume that its reads happen outside the transaction. The operation then gets
    // only the requested level.
    let readsBefore =
      operation.flag(.oneRequestTransactions, of: store) == true && !operation.writes.isEmpty
      && !asked.implies(.serializable)
    return readsBefore && usual.implies(asked) ? model : usual
  }

  /// Returns whether the operation reads in a separate transaction, on a replica other than the one
  /// that accepts its writes.
  private static func readsOnSeparateReplica(_ store: StoreNode, _ operation: OperationNode) -> Bool
  {
    guard store.nodes.nodes.count != 1, operation.readStores.contains(where: { $0 === store })
    else { return false }
    guard store.scheme.tolerance == .leaderBased, store.scheme.hasLeader,
      store.product?.levelSetting != nil
    else {
      return operation.readsFromNonLeader && operation.flag(.freshCopies, of: store) != true
    }
    // A setting can send all reads to replicas.
    return operation.readsFromNonLeader
      || operation.models(.reads, of: store)?.implies(.sequential) == false
  }

  /// Whether serializable transactions also respect real-time order. This holds on the single
  /// leader of a relational database if all writers of the same data are serializable.
  ///
  /// With read locks, the serial order is the commit order. With snapshots, ordering a transaction
  /// before one that ended before it began requires two consecutive anti-dependencies in which the
  /// last transaction commits first (Fekete et al. 2005, theorem 2.1, applied to a path). Such
  /// transactions are aborted (Ports and Grittner 2012, §3.3).
  private static func preservesRealTimeOrder(_ store: StoreNode, _ operation: OperationNode) -> Bool
  {
    let isOneServer =
      store.kind == nil
      ? store.scheme.tolerance == .leaderBased : store.value.shards?.value ?? 1 == 1
    guard store.family == .relational, isOneServer,
      store.provided.flag(.multiWriter) == false, !store.provided.has(.splitsItself),
      !store.provided.has(.partLeaders), !operation.readsFromNonLeader,
      operation.models(.reads, of: store)?.implies(.linearizable) == true
    else { return false }
    let items = (operation.reads + operation.writes).filter { $0.stores.contains { $0 === store } }
    return items.allSatisfy { item in
      item.writers.allSatisfy { $0.models(.isolation, of: store)?.implies(.serializable) == true }
    }
  }
}

extension OperationNode {
  /// The isolation level that the operation requests, which takes precedence over `guard`. If no
  /// level is requested, `guard: serializable` implies serializable isolation.
  package var requestedIsolation: ConsistencyModel? {
    value.isolation.flatMap { ConsistencyModel($0.value.rawValue) }
      ?? (plan.writeGuard == .serializable ? .serializable : nil)
  }

  /// Returns the product's name for the requested isolation level, or `nil` if the product has no
  /// isolation levels or does not support the requested level.
  package func level(at product: Product) -> String? {
    guard let level = requestedIsolation.flatMap(IsolationLevel.init(for:)) else { return nil }
    return product.levelSetting?.value(for: level)
  }
}
