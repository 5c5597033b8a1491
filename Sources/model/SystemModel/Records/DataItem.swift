// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A kind of data that the system stores.
@usableFromInline
package struct DataItem: Record {
  package var store: Stated<StoreName>?
  package var stores: StatedList<StoreName> = .init()
  package var dataClass: Stated<DataClass>?
  package var type: Stated<DataType>?
  package var invariants: StatedList<Invariant> = .init()
  package var conflict: Stated<ConflictHandling>?
  package var timestamps: Stated<TimestampSource>?
  package var writtenIn: StatedList<Place> = .init()
  package var home: Stated<Home>?
  package var size: Stated<ByteCount>?
  package var items: Stated<Int>?
  package var expiresAfter: Stated<Duration>?
  package var derivedFrom: StatedList<String> = .init()
  package var hottestKey: Stated<Percentage>?
  package var itemSize: Stated<ByteCount>?
  package var pruned: Stated<Bool>?
  package var states: Stated<Lifecycle>?
  package var transient: StatedList<String> = .init()
  package var owner: Stated<Ownership>?
  package var service: Stated<ServiceName>?
  package var reserves: Stated<DataName>?
  package var key: Stated<String>?
  package var escrow: Stated<Bool>?
  package var dataLoss: Stated<ToleratedLoss>?
  package var resident: Stated<Bool>?
  package var keepFor: Stated<Retention>?
  package var outline: StatedList<String> = .init()
  package var tombstones: Stated<TombstoneLifetime>?
  package var compression: Stated<Double>?
  package var largestTenant: Stated<Percentage>?

  package init() {}

  package static let schema = RecordSchema<DataItem>("a data item") {
    Field(
      "store", \.store, "Store that holds the data.",
      affects: [
        .consistency, .staleness, .ordering, .atomicity, .survive, .latency, .availability,
        .deadline, .onPartition, .dataLoss, .recoveryTime, .session, .byzantine, .tolerateFaults,
        .invariants, .residency, .budget, .keepFor,
      ])
    Field(
      "stores", \.stores,
      "Stores that hold the data, in place of `store` if a cache or index also holds it.",
      affects: [
        .consistency, .staleness, .ordering, .atomicity, .survive, .availability, .onPartition,
        .dataLoss, .recoveryTime, .session, .tolerateFaults, .budget,
      ])
    Field(
      "owner", \.service,
      "Service that owns the data. `dsdesign design` gives each owner its own store, which other services reach by calling it.",
      affects: [])
    Field(
      "class", \.dataClass,
      "Kind of data, which determines the impact of losing it or getting it wrong.",
      affects: [.consistency, .ordering, .exactlyOnce, .onPartition, .dataLoss])
    Field(
      "type", \.type, "Data type, which determines how the data is updated.",
      affects: [.exactlyOnce])
    Field(
      "invariants", \.invariants, "Invariants that the data must always satisfy.",
      affects: [.consistency, .exactlyOnce, .onPartition, .invariants])
    Field(
      "conflict", \.conflict, "How conflicts between concurrent writes are resolved.",
      affects: [.consistency, .ordering, .exactlyOnce])
    Field(
      "timestamps", \.timestamps, "Clock that determines which write is the latest.",
      affects: [.ordering])
    Field(
      "written_in", \.writtenIn, "Regions that accept writes to the data.",
      affects: [.consistency, .ordering, .exactlyOnce, .invariants, .residency])
    Field(
      "home", \.home,
      "Whether each item has its own home region, which is the leader for that item.",
      affects: [
        .consistency, .staleness, .ordering, .exactlyOnce, .onPartition, .session, .invariants,
        .budget,
      ])
    Field(
      "resident", \.resident,
      "Whether every copy must stay in the regions of `written_in` and, with `home`, in the item's own region.",
      affects: [.residency])
    Field(
      "size", \.size,
      "Total size of all items, before compression and replication; computed if omitted.",
      affects: [.budget])
    Field("items", \.items, "Number of items.", affects: [.deadline])
    Field(
      "expires_after", \.expiresAfter, bounds: .positive,
      "Time after which an item expires. With `transient`, only those states end, as a seat hold does, unless `pruned` is true.",
      affects: [.consistency, .dataLoss, .budget, .keepFor])
    Field(
      "derived_from", \.derivedFrom,
      "Data items, or external services, that are the source of truth for it.",
      affects: [.consistency, .staleness, .ordering, .atomicity, .session, .residency])
    Field(
      "hottest_key", \.hottestKey, bounds: .positive,
      "Fraction of the item's peak traffic that goes to one key, row or document.",
      affects: [.latency, .availability])
    Field(
      "item_size", \.itemSize, bounds: .positive, "Size of one item or message.",
      affects: [.latency, .availability, .budget])
    Field(
      "tombstones", \.tombstones,
      "Time for which a deleted row leaves a marker that rejects older writes, `forever` or `none`.",
      affects: [.consistency], isSafeguard: true)
    Field("pruned", \.pruned, "Whether old items are deleted, evicted or archived.", affects: [])
    Field(
      "states", \.states,
      "Status values, starting with the initial one: a list that allows every forward transition, or a map from each state to its successors.",
      affects: [])
    Field(
      "transient", \.transient,
      "States that the system must leave without a further request; any other may be final.",
      affects: [.atomicity])
    Field(
      "belongs_to", \.owner,
      "Row of another item that must exist exactly as long as this one does.",
      affects: [.ordering, .atomicity, .keepFor])
    Field(
      "reserves", \.reserves, "Bounded item of which each row sets a part aside until it is taken.",
      affects: [.consistency])
    Field(
      "key", \.key, "Field by which the items are partitioned and ordered.",
      affects: [.atomicity, .invariants])
    Field(
      "escrow", \.escrow,
      "Whether each region that accepts writes holds its own share of a bounded quantity.",
      affects: [.consistency, .onPartition, .invariants])
    Field(
      "data_loss", \.dataLoss,
      "RPO of this item, in place of the system's: a duration, `none`, or `any` if all of it may be lost.",
      affects: [.dataLoss])
    Field(
      "keep_for", \.keepFor, bounds: .positive,
      "Time for which each item must be kept, or `forever`.", affects: [.budget, .keepFor])
    Field(
      "compression", \.compression, bounds: .atLeast(1),
      "Factor by which the data shrinks when it is stored.", affects: [.budget])
    Field(
      "largest_tenant", \.largestTenant, bounds: .positive,
      "Fraction of the item's size and traffic that belongs to one tenant, which one shard must hold.",
      affects: [])
    Field(
      "outline", \.outline,
      "Protocols that are still to be implemented, such as `saga`. They are not checked, and count only in a new system.",
      affects: [])
  }

  /// The stores listed under `store` and `stores`, without duplicates.
  package var allStores: [Stated<StoreName>] {
    unique((store.map { [$0] } ?? []) + stores.items)
  }
}

/// The business meaning of a data item.
package enum DataClass: String, Vocabulary {
  case money, inventory, uniqueness, coordination, order, booking, feed, analytics, content
  case preferences, messages
  case collaborativeDocument = "collaborative-document"
  case comments, cart, counter, session, configuration, identity
  case auditLog = "audit-log"
  case search, telemetry, blob, other
}

/// The data type, which determines how a data item is updated.
package enum DataType: String, Vocabulary {
  case register, counter, set, map, sequence, log, graph, blob
}

/// A condition that a data item must always satisfy.
package enum Invariant: String, Vocabulary {
  case nonNegative = "non-negative"
  case upperBound = "upper-bound"
  case unique, referential
  case sumPreserved = "sum-preserved"
  case sequentialID = "sequential-id"
  case exactlyOne = "exactly-one"
  case monotonic, balanced
}

/// How conflicts between concurrent writes are resolved.
package enum ConflictHandling: String, Vocabulary {
  case reject
  case lastWriterWins = "last-writer-wins"
  case merge, application
}

/// The clock that determines which write is the latest.
package enum TimestampSource: String, Vocabulary {
  case wallClock = "wall-clock"
  case logical, hybrid, server
}

/// How items are assigned to home regions.
package enum Home: String, Vocabulary {
  case perItem = "per-item"
}

extension DataItem {
  /// The time after which every row is deleted. It is `nil` if `expires_after` applies only to the
  /// rows in `transient` states.
  package var deletedAfter: Stated<Duration>? {
    transient.isEmpty || pruned?.value == true ? expiresAfter : nil
  }
}
