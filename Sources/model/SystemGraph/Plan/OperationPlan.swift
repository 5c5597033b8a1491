import Diagnostics
import SystemModel

/// What an operation does, after all inheritance, defaults and inferences.
///
/// `PlanResolver` builds it once. Rules, the model checker, budgets, estimates and simulations read
/// it instead of interpreting the operation's keys.
package struct OperationPlan: Sendable {
  package enum Trigger: Sendable {
    case request, message, schedule
    case webhook(sender: ServiceNode)
    case poll(DataNode, cursor: PollingCursor?)
  }

  /// A read or a write of one data item.
  package struct ItemAccess: Sendable {
    package var item: DataNode
    /// The stores that the access can contact, in spec order.
    package var stores: [StoreNode]
    /// The cache in front of a read. Only a miss reaches the other stores.
    package var cache = Resolved<StoreNode>.unknown
    /// Whether the write copies the item from its source of truth to derived stores.
    package var isCopy = false
    /// How a read finds its rows, and the fields that select and then order them.
    package var query = Resolved<QueryKind>.unknown
    package var queryFields: [String] = []
    /// Whether the rows are read in ascending order.
    package var isAscending = false
    /// The rows that one run reads or writes. If unknown, assume one row per item of the batch.
    package var rows = Resolved<Int>.unknown
    /// The states that the row must be in; empty if the access has no state condition.
    package var states: [String] = []
    package var otherwise = MismatchHandling.stop
    /// The state that a write moves the row to. The properties from here on describe writes, and
    /// `update` is `append` for every kind of insert.
    package var newState: String?
    package var fields: [String] = []
    package var update = Resolved<UpdateKind>.unknown
    package var guardKind = Resolved<GuardKind>.unknown
    package var hasOwnGuard = false
    package var isDetailed = false
    var conditionSpan: SourceSpan?

    /// The accessed stores, excluding caches and projections. If no store is a source of truth,
    /// none is excluded.
    package var authoritativeStores: [StoreNode] {
      stores.contains(where: \.isSourceOfTruth)
        ? stores.filter { $0.role != .cache && !$0.isProjection } : stores
    }

    /// Whether a read aggregates all rows of the item.
    package var scansAll: Bool {
      query.value == .aggregate && queryFields.isEmpty && rows.value == nil
    }

    /// The store that does the work if no cache serves the access.
    package var primary: StoreNode? {
      authoritativeStores.first { !$0.isCache } ?? stores.first
    }
  }

  package struct Call: Sendable {
    package let service: ServiceNode
    package let handlers: CallHandlers
    /// The number of parallel calls, from the operation's `fan_out`. The value is `.assumed` if
    /// `fan_out` could also describe the calls to another service.
    package var fanOut = Resolved<Int>.unknown
    package var hasSideEffect = Resolved<Bool>.unknown
    /// The cache that holds the responses. Only a miss makes the call.
    package var cache: StoreNode?
    /// The fraction of requests that skip the call. It overrides the hit ratio of `cache`.
    package var hitRatio: Stated<Percentage>?
    /// The downstream operation whose effect a retry of this call would duplicate. The value is
    /// `.assumed` if a different operation might handle the call, or if an intermediate operation
    /// might deduplicate the retry.
    package var nonIdempotentOperation = Resolved<OperationNode>.unknown

    package var mayHaveSideEffect: Bool { hasSideEffect.value != false }
  }

  /// A step makes its reads, then its calls one after another, and then its writes.
  package struct Step: Sendable {
    /// The index in the spec's `steps`, or `nil` for the work that no step lists.
    package var position: Int?
    package var reads: [ItemAccess] = []
    package var calls: [Call] = []
    package var writes: [ItemAccess] = []
    /// The name of the step's transaction. It is empty if one transaction covers the operation.
    package var transaction = Resolved<String>.unknown
    package var guardKind = Resolved<GuardKind>.unknown
    package var update = Resolved<UpdateKind>.unknown
    /// The key that deduplicates this step alone.
    package var idempotencyKey = Resolved<String>.unknown
    /// The step's own key or else the operation's, with its scope.
    package var key: IdempotencyKey?
    package var tolerates: [Tolerance] = []
    package var oncePer: DataNode?
    package var publishes: [Publication] = []
    let all: StatedList<SystemModel.Step>

    /// The step's entry in the spec.
    package var listed: SystemModel.Step? { position.map { all[$0].value } }
    package var effectCalls: [ServiceNode] { calls.filter(\.mayHaveSideEffect).map(\.service) }
    package var writtenStores: [StoreNode] { unique(writes.flatMap(\.stores)) }
    package var changesState: Bool { !writes.isEmpty || !effectCalls.isEmpty }
    package var isEmpty: Bool { reads.isEmpty && calls.isEmpty && writes.isEmpty }
    package var mayBeRejected: Bool {
      guard !tolerates.contains(.loss) else { return false }
      return listed?.retriable.map { !$0.value } ?? calls.contains(where: \.service.isExternal)
    }
  }

  package struct Publication: Sendable {
    package let entry: Named<SystemModel.Publication>
    package var store: StoreNode?
    package let via: Resolved<PublishingPattern>

    package var event: String { entry.name }
  }

  package struct Consumption: Sendable {
    package let entry: Named<SystemModel.Consumption>
    package var store: StoreNode?
    /// When the consumer acknowledges a message. If it is unknown, the broker's settings decide.
    package let ack: Resolved<AcknowledgmentTime>
    /// Whether every publisher gives the event a key.
    var isKeyed = Resolved<Bool>.unknown

    package var event: String { entry.name }

    /// The order in which messages arrive. Events without a key are unordered across partitions,
    /// whatever the consumer declares.
    package var ordering: Resolved<DeliveryOrdering> {
      let partitions = store?.partitions?.count.value
      if isKeyed.value == false, partitions ?? 1 > 1 { return isKeyed.map { _ in .unordered } }
      guard entry.value.ordering == nil, let store,
        store.isPartitionedLog || store.provided.has(.oneConsumerPerKey)
      else { return Resolved(entry.value.ordering) }
      return partitions == 1 && store.isPartitionedLog
        ? .assumed(.total) : isKeyed.value == true ? .assumed(.perKey) : .unknown
    }

    /// Whether a message is acknowledged before it is processed.
    ///
    /// - Parameter isAutomatic: Whether the broker is set to acknowledge messages on delivery.
    package func acknowledgesFirst(isAutomatic: Bool) -> Bool {
      ack.value.map { $0 == .beforeProcessing } ?? isAutomatic
    }
  }

  package internal(set) var trigger = Trigger.request
  /// The operation's own requirements, completed with those of the system.
  package internal(set) var requirements = Requirements()
  /// The steps in order. Unlisted reads come first, and unlisted calls and writes come last.
  package internal(set) var steps: [Step] = []
  /// The steps that run only after an error. Steps that run after the saga's compensations come
  /// last.
  package internal(set) var errorSteps: [Step] = []
  /// The implicit reads and calls that fill a cache after a miss. The spec does not list them.
  package internal(set) var cacheFills: (reads: [ItemAccess], calls: [Call]) = ([], [])
  /// The number of parallel reads. It comes from the operation's `fan_out`, but only if the
  /// operation calls no service, because `fan_out` could otherwise count calls.
  package internal(set) var readFanOut = Resolved<Int>.unknown
  /// The guard of the operation as a whole, which is no stronger than that of its weakest step.
  package internal(set) var guardKind = Resolved<GuardKind>.unknown
  /// The kind of update that all writes share.
  package internal(set) var update = Resolved<UpdateKind>.unknown
  /// The key that deduplicates the whole operation.
  package internal(set) var idempotencyKey = Resolved<String>.unknown
  /// Whether clients see their own writes, whichever copy serves the read.
  package internal(set) var overlaysOwnWrites = false
  /// The connections to one store that a request holds at a time.
  package internal(set) var connections = Resolved<Int>.unknown
  package internal(set) var lock = Resolved<CoordinationNode>.unknown
  /// Whether the operation cannot run while the store of `lock` is unavailable.
  package internal(set) var needsLock = false
  /// The called services that must meet this operation's requirements but have no known handler.
  package internal(set) var ambiguousCallees: [ServiceNode] = []
  /// The jobs that list this operation under `repairs`, split by whether they meet the deadline.
  package internal(set) var repairers: (timely: [OperationNode], late: [OperationNode]) = ([], [])
  package internal(set) var publishes: [Publication] = []
  package internal(set) var consumes: [Consumption] = []

  package var reads: [ItemAccess] { steps.flatMap(\.reads) }
  package var writes: [ItemAccess] { steps.flatMap(\.writes) }
  package var calls: [Call] { steps.flatMap(\.calls) }
  package var writeGuard: WriteGuard? { guardKind.value?.writeGuard }

  /// The steps that the spec lists. A single step is omitted if the operation could be written
  /// without `steps`, so that both forms are analyzed alike.
  package var listedSteps: [Step] {
    if steps.count == 1, let only = steps[0].listed, only.undo == nil, only.retriable == nil,
      only.idempotent == nil, only.runTime == nil, only.onTimeout == nil, only.transaction == nil
    {
      return []
    }
    return steps.filter { $0.position != nil }
  }

  /// Whether repeating the operation has no additional effect, or `nil` if that is unknown.
  package internal(set) var isSafeToRepeat: Bool?

  /// Returns the plan with `store` and `items` in place of the nodes with the same names.
  func using(_ store: StoreNode, items: [String: DataNode]) -> OperationPlan {
    func replaced(_ old: StoreNode) -> StoreNode { old.name == store.name ? store : old }
    func replace(_ accesses: inout [ItemAccess]) {
      for (index, old) in accesses.enumerated() {
        accesses[index].item = items[old.item.name] ?? old.item
        accesses[index].stores = old.stores.map(replaced)
        accesses[index].cache = old.cache.map(replaced)
      }
    }
    var plan = self
    for index in steps.indices {
      replace(&plan.steps[index].reads)
      replace(&plan.steps[index].writes)
    }
    for (index, old) in publishes.enumerated() {
      plan.publishes[index].store = old.store.map(replaced)
    }
    for (index, old) in consumes.enumerated() {
      plan.consumes[index].store = old.store.map(replaced)
    }
    return plan
  }
}
