import Algorithms
import SystemGraph
import SystemModel

/// The information that the model checker needs from a spec and the catalog, as plain values.
///
/// The parts of a design refer to each other by index. An optional property is `nil` if neither the
/// spec nor the catalog determines its value.
struct AbstractDesign: Sendable {
  var stores: [Store] = []
  var services: [Service] = []
  var items: [Item] = []
  var cells: [Cell] = []
  var locks: [Lock] = []
  var operations: [Operation] = []
  /// The operations that only represent the load of a blueprint (a predefined protocol). The
  /// blueprint's own tests check that protocol.
  var blueprintOperations: Set<Int> = []
  var practices = Practices()
  /// The longest process pause that the spec declares.
  var longestPause = Duration.zero
  /// The operations that publish and consume each event.
  var publishers: [String: [Int]] = [:]
  var consumers: [String: [Int]] = [:]
  /// The polls and scheduled jobs among the publishers.
  var pollingPublishers: [String: [Int]] = [:]

  struct Practices: Sendable {
    var idempotency: Bool?
    var guardedWrites: Bool?
    var outbox: Bool?
    var finishing: Bool?
    var fencing: Bool?
    var cacheClearing: Bool?
    var ownWrites: Bool?
    var deadLetters: Bool?
  }

  struct Store: Sendable {
    enum Transactions: Sendable {
      /// Reads and writes share a transaction by default, as in SQL.
      case always
      /// An interactive transaction exists if the client asks for one.
      case onRequest
      /// Several writes can be sent as one atomic request.
      case singleRequest
      case unsupported
    }

    enum Ordering: Sendable {
      case unordered
      /// Messages are delivered in order, but competing consumers process them concurrently.
      case queue
      /// Messages with the same key stay in order. Messages without a key are spread across
      /// partitions.
      case partitioned
      /// The broker gives the messages of one key to one consumer at a time.
      case perKey
    }

    var name: String
    /// The ID of the store's product in the catalog.
    var product: String?
    /// Whether the store is listed under `stores`, as opposed to being implied by a service or by
    /// an item without a store.
    var isDeclared = false
    var role = StoreRole.sourceOfTruth
    var transactions: Transactions?
    var isRelational = false
    var offersUniqueIndex = false
    var lacksRowLocks = false
    var lacksConditionalWrites = false
    var lacksOutbox = false
    var isLeaderless = false
    var offersSerializable = false

    /// Whether serializable isolation protects a transaction only from other serializable
    /// transactions.
    var hasSerializableSnapshots = false
    var offersTokens = false
    var poolsTransactions = false
    var invalidation: Invalidation?
    var timeToLive: Duration?
    var ordering: Ordering?
    var acknowledgesOnDelivery = false
    /// Whether a job that raises an error runs again, even though it was acknowledged on delivery.
    var retriesFailedJobs = false
    /// Whether a restart or a failover can lose an acknowledged write, such as a granted lock.
    var forgetsWrites = false
    var redeliversAfter: Duration?
    /// How long a worker can hold a delayed message before the broker redelivers it, or `nil` if
    /// delayed messages wait in the broker.
    var holdsDelayedFor: Duration?
    /// Whether each instance or process has its own copy of the store, so that two requests can
    /// reach different copies.
    var hasSeparateCopies = false
    var isInProcess = false
    /// Whether the product rejects the specified configuration.
    var isMisconfigured = false

    /// Whether the store holds original data, as a source of truth or a broker does, and not
    /// derived data.
    var holdsOriginals: Bool { ![.cache, .searchIndex, .derived].contains(role) }
  }

  /// How a store behaves under one operation's settings.
  struct Access: Sendable {
    /// An isolation level, classified by the anomalies that it prevents and not by the product's
    /// name for it.
    enum Isolation: Sendable { case readCommitted, lockedReads, snapshot, serializable }

    var store: Int
    var isolation: Isolation?
    /// Whether the store has replicas that can lag. `readsLag` says whether the operation uses them.
    var hasReplicas = false
    var readsLag = false
    /// Whether the lag follows from the product's default settings. The system might use other
    /// settings that the spec does not list.
    var lagIsDefault = false
    /// Whether a read sees every write that was acknowledged in the reader's own region.
    var seesWritesInRegion = false
    /// Whether a conditional write is checked against all replicas, even though several replicas
    /// accept writes.
    var hasGlobalCompareAndSet = false
    /// Whether a locking read also blocks the insert of a row that it would have found.
    var locksGaps = false
  }

  struct Service: Sendable {
    var name: String
    var isExternal = false
    /// Whether the service can run as more than one process.
    var hasSeveralProcesses: Bool?
    var concurrency: Int?

    /// Whether the service deduplicates requests by their idempotency key.
    var deduplicates: Bool?
    var offersLookup: Bool?
    /// How long the service remembers an idempotency key.
    var keyWindow: Duration?

    /// The cell that represents the service's state, if a data item is derived from the service.
    var cell: Int?
  }

  struct Item: Sendable {
    var name: String
    var dataClass: DataClass?
    var type: DataType?
    var invariants: [Invariant] = []
    /// The fields of the item's declared key.
    var key = KeyFields()
    /// The item's primary cell, followed by its cells in other stores.
    var cells: Range<Int> = 0..<0
    /// Whether several replicas accept writes without coordination.
    var hasConcurrentWriters = false
    var isWrittenInSeveralRegions = false
    /// Whether all writes to one record are routed to that record's home region.
    var hasHomeRegion = false
    /// Whether each process or site has its own copy of the item, and requests are not routed by
    /// key.
    var isSplit = false
    /// Whether concurrent writes are merged. `rejectsConflicts` says whether one of them is
    /// rejected instead.
    var merges = false
    var rejectsConflicts = false
    /// Whether the store uses certification: several replicas accept writes, and a commit aborts
    /// only if a concurrent one wrote the same rows.
    var isCertified = false
    /// Whether a writer evicts this cached copy before it commits the source.
    var isEvictedEarly = false
    /// Whether the spec says that conflicts are resolved by last-writer-wins.
    var keepsLastWrite = false
    /// Whether a constraint or unique index in the store enforces the item's invariants.
    var isEnforced = false
    var expiresAfter: Duration?
    /// How long a deleted row rejects older writes.
    var tombstones: Duration?
    var writers: [Int] = []
    var readers: [Int] = []
    var pollers: [Int] = []
    /// The events that change data capture derives from writes to the item.
    var capturedEvents: [String] = []
    /// The declared states. In a `StateSet` and in `successors`, the first of them is state 1.
    var states: [String] = []
    var successors: [StateSet] = []
    var transient: StateSet = []
    /// Whether the model tracks a row's lifecycle: whether the row exists, and its status, such as
    /// `pending` or `paid`.
    var isEntity = false
    /// Whether some write is declared as an insert, which suggests that the other writes are
    /// updates.
    var hasDeclaredInsert = false
    /// The row that owns this item, and the states of that row that require the item to exist.
    var owner: (cell: Int, states: StateSet)?
    /// The items whose rows reserve a part of this item.
    var reservations: [Int] = []

    var cell: Int { cells.lowerBound }

    /// Whether each row claims a unique value, such as a username. A counter that issues unique
    /// numbers does not count, because it is a single row.
    var holdsClaims: Bool {
      dataClass == .uniqueness && type != .counter && invariants != [.sequentialID]
    }
    var isUnique: Bool {
      holdsClaims || invariants.contains { [.unique, .exactlyOne].contains($0) }
    }
    /// Whether the rows are fixed units, such as seats, that a request takes by changing the state.
    var isAllocatedByState: Bool {
      isUnique && !states.isEmpty && !hasDeclaredInsert
        && [.booking, .inventory].contains(dataClass)
    }
    var isBounded: Bool { invariants.contains { [.nonNegative, .upperBound].contains($0) } }
    var isCounter: Bool { type.map { $0 == .counter } ?? (dataClass == .counter) }

    /// Whether the item has an invariant that writers check before they write.
    var hasCheckedInvariant: Bool {
      invariants.contains { $0 != .sumPreserved && $0 != .balanced }
    }

    /// The kind of update that a write performs if it does not read the item first. The item's data
    /// type takes precedence over its data class.
    var defaultUpdate: UpdateKind {
      switch (type, dataClass) {
      case _ where !states.isEmpty: .overwrite
      case (.counter?, _), (nil, .counter?), (nil, .money?), (nil, .inventory?): .increment
      case (.log?, _), (.sequence?, _): .append
      case (.set?, _), (.map?, _), (.graph?, _), (nil, .cart?): .upsert
      case (nil, let dataClass?)
      where !isEntity
        && [.order, .booking, .messages, .comments, .auditLog, .uniqueness].contains(dataClass):
        .append
      default: .overwrite
      }
    }
  }

  /// A data item in one store.
  struct Cell: Sendable {
    var item: Int
    var store: Int
    /// The cells that this cell is derived from. `copies` lists the cells derived from this one.
    var sources: [Int] = []
    var copies: [Int] = []
    /// Whether `sources` was inferred from the event or webhook that triggers writes to this cell,
    /// because the spec gives no `derived_from`.
    var hasInferredSource = false
    /// The operations that explicitly write the cell.
    var writers: [Int] = []
  }

  struct Lock: Sendable {
    var name: String
    var store: Int?
    var scope: LockScope?
    /// Whether two concurrent holders would cause an error, as opposed to only wasting work.
    var isForCorrectness = true
    /// Whether the spec requires a single lock holder, yet declares process pauses longer than the
    /// lease.
    var isOutlasted = false
    var hasMechanism = false
    var hasLease = false
    var expires = true
    var timeToLive: Duration?
    var isRenewed = false
    /// The longest time that a holder can pause, or `nil` if pauses are unbounded.
    var longestPause: Duration?
    var isFenced: Bool?
    var isReleasedUnconditionally = false
    /// The names of the stores and services that check the lock's fencing token. An empty array
    /// means that all of them do.
    var protects: [String] = []
    var holders: [Int] = []
  }

  func item(of cell: Int) -> Item { items[cells[cell].item] }
  func store(of cell: Int) -> Store { stores[cells[cell].store] }

  func isOriginal(_ cell: Int) -> Bool {
    cells[cell].sources.isEmpty && store(of: cell).role != .cache
  }

  func isCache(_ cell: Int) -> Bool {
    !cells[cell].sources.isEmpty && stores[cells[cell].store].role == .cache
  }

  /// Whether a poll repeats the operation's calls only after their idempotency keys have expired at
  /// the service.
  func outlivesKeys(_ index: Int, of service: Int) -> Bool {
    guard let window = services[service].keyWindow else { return false }
    let sweeps = [index] + operations[index].consumes.flatMap { pollingPublishers[$0.event] ?? [] }
    return sweeps.lazy.map { operations[$0] }.contains {
      let wait: Duration = ($0.olderThan ?? .zero) + ($0.period ?? .zero)
      return $0.selection != nil && wait > window
    }
  }

  /// Returns the operations whose events or writes trigger the given operation.
  func upstream(of index: Int) -> [Int] {
    if case .poll(let item, _) = operations[index].trigger {
      return items[item].writers.filter { $0 != index }
    }
    return operations[index].consumes.flatMap { publishers[$0.event] ?? [] }.filter { $0 != index }
      .uniqued(on: \.self)
  }
}
