import Knowledge
import SystemGraph
import SystemModel
import TextFormatting

/// The effects of one request that become durable separately.
struct Commits {
  /// The commits that are known to be separate, each as a noun phrase.
  private(set) var parts: [String] = []
  /// The reasons why there may be more commits than `parts` lists.
  private(set) var caveats: [Conclusion] = []
  private(set) var causes: [String] = []
  /// The store whose shards commit one transaction separately, if any.
  private(set) var shardedStore: StoreNode?
  private let isOutboxUsual: Bool
  private var visited: [OperationNode] = []
  /// The most callees that are followed, which bounds the recursion.
  private static let callLimit = 32

  /// Collects an operation's commits. If `isCounted` is given, only writes to matching items count,
  /// and events and external calls are ignored.
  init(
    of node: OperationNode, practices: [String: Bool], only isCounted: ((DataNode) -> Bool)? = nil
  ) {
    isOutboxUsual = practices["outbox"] == true
    parts = commits(of: node, isCounted)
  }

  private mutating func commits(of node: OperationNode, _ isCounted: ((DataNode) -> Bool)?)
    -> [String]
  {
    guard !visited.contains(identical: node) else {
      return ["a further call of \(node.label)"]
    }
    guard visited.count <= Self.callLimit else {
      caveats.append(.cutShort(Self.callLimit, "calls", of: visited[0]))
      return []
    }
    visited.append(node)
    causes += [node.name] + node.writtenStores.map(\.name)
    let steps = node.plan.steps.filter { !$0.tolerates.contains(.loss) }
    var own = writes(in: steps, of: node) { isCounted?($0) ?? !$0.isCachedCopy }
    var outside = isCounted == nil ? events(of: node) : []
    let optional = node.optionalComponents
    for alike in steps.flatMap(\.calls).filter(\.mayHaveSideEffect).groups(by: \.service.name)
    where !optional.contains(identical: alike[0].service) {
      let call = alike[0]
      for handler in call.handlers.identified {
        let inner = commits(of: handler, isCounted).map { "\($0) by \(handler.label)" }
        let isRepeated =
          FlowEdge.call(node, call, handler: handler).multiplicity > 1
          || alike.count > call.handlers.identified.count
        own += inner + (isRepeated && !inner.isEmpty ? ["a further call of \(handler.label)"] : [])
      }
      guard call.handlers.identified.isEmpty, isCounted == nil else { continue }
      if call.hasSideEffect.value == nil, !node.writes.isEmpty || node.calls.count > 1 {
        caveats.append(.omitted("read_only", of: call.service))
        continue
      }
      let isRepeated = alike.count > 1 || call.fanOut.value ?? 1 > 1
      let calls =
        ["the call to \(call.service.label)"] + (isRepeated ? ["a further call to it"] : [])
      if call.service.isExternal { outside += calls } else { own += calls }
    }
    guard node.value.coordinatedBy?.value == .twoPhaseCommit, own.count > 1,
      ![.memory, .nowhere].contains(node.value.progress?.value),
      node.plan.writes.compactMap(\.primary).allSatisfy({
        node.flag(.transactions, of: $0) != false
      })
    else { return own + outside }
    if node.value.progress == nil { caveats.append(.omitted("progress", of: node)) }
    return ["a two-phase commit"] + outside
  }

  private mutating func writes(
    in steps: [OperationPlan.Step], of node: OperationNode, _ isCounted: (DataNode) -> Bool
  ) -> [String] {
    let writes = steps.enumerated().flatMap { index, step in
      step.writes.filter { isCounted($0.item) }.flatMap { write in
        write.authoritativeStores.map {
          (write: write, store: $0, transaction: step.transaction.value, step: index)
        }
      }
    }
    if let item = node.writes.first(where: \.stores.isEmpty) {
      caveats.append(.omitted("store", of: item))
    }
    return writes.groups { [$0.store.name, $0.transaction.map { "=\($0)" } ?? "\($0.step)"] }
      .flatMap { unit -> [String] in
        let (store, items) = (unit[0].store, unique(unit.map(\.write.item)))
        let hasRows = unit.contains { FlowEdge.commit(node, $0.write).multiplicity > 1 }
        guard items.count > 1 || hasRows else {
          return ["the write to \(items.labels) in \(store.label)"]
        }
        let hasTransactions = node.flag(.transactions, of: store)
        if hasTransactions == false
          || node.value.coordinatedBy?.value == .uncoordinated && node.value.steps.isEmpty
        {
          return items.map { "the write to \($0.label)" }
            + (hasRows ? ["that of a further row"] : [])
        }
        if node.commitsPerShard(in: store) {
          let shards = items.filter { $0.value.key != nil }.groups(by: \.value.key?.value)
          if shards.count > 1 {
            shardedStore = store
            return shards.map { "the shard of \($0.labels) in \(store.label)" }
          }
          if let item = items.first(where: { $0.value.key == nil }) {
            caveats.append(.omitted("key", of: item))
          }
          if hasRows, items.count == 1 {
            caveats.append(
              .notShown(
                "the rows of \(items.labels) may be on different shards of \(store.label)",
                at: store))
          }
        }
        let isImplicit =
          [.relational, .ledger].contains(store.family)
          || store.product?.has(.alwaysTransactional) == true
        if unit[0].transaction == nil, !isImplicit {
          caveats.append(.omitted("coordinated_by", of: node))
        }
        if hasTransactions == nil, store.provided[.isolation] == nil {
          caveats.append(.omitted("guarantees.isolation", of: store))
        }
        return ["a transaction in \(store.label)"]
      }
  }

  private mutating func events(of node: OperationNode) -> [String] {
    let optional = node.optionalComponents
    let lossy = node.plan.steps.filter { $0.tolerates.contains(.loss) }.flatMap(\.publishes).map(
      \.event)
    let events = node.publishes.filter {
      !lossy.contains($0.event) && $0.store.map { optional.contains(identical: $0) } != true
    }
    return unique(
      events.compactMap { sent in
        let separate = "the event \(code(sent.event))"
        switch sent.via.value {
        case .transaction where node.writes.isEmpty:
          return "a transaction in \(sent.store?.label ?? "its broker")"
        case _ where node.writes.isEmpty, .dualWrite: return separate
        case .transaction: return node.writtenStores.contains { $0 === sent.store } ? nil : separate
        case .outbox: return node.lacksOutbox(for: sent) ? separate : nil
        case .cdc, .eventSourcing: return nil
        case nil:
          if !isOutboxUsual { caveats.append(.omitted("publishes.\(sent.event).via", of: node)) }
          return nil
        }
      })
  }
}

extension DataNode {
  fileprivate var isCachedCopy: Bool { !stores.isEmpty && stores.allSatisfy { $0.role == .cache } }
}

extension OperationNode {
  /// Whether a transaction in the store is atomic only within one shard.
  func commitsPerShard(in store: StoreNode) -> Bool {
    if flag(.commitsInPart, of: store) == true || flag(.oneSlotTransactions, of: store) == true {
      return true
    }
    // If the product has no native sharding, the application routes requests to independent shards.
    let hasOwnShards =
      store.provided.has(.splitsItself)
      || store.product?.profiles.contains { $0.set.contains { $0.fact == .commitsInPart } } == true
    return store.value.shards?.value ?? 1 > 1 && store.family == .relational
      && !hasOwnShards
  }

  /// The number of transactions in which the operation reads or writes. A read-only step counts as
  /// part of the next step.
  var transactionCount: Int {
    let steps = plan.steps.filter { !$0.reads.isEmpty || !$0.writes.isEmpty }
    return Set(steps.compactMap(\.transaction.value)).count
      + steps.indices.count {
        steps[$0].transaction.value == nil && (!steps[$0].writes.isEmpty || $0 == steps.count - 1)
      }
  }
}
