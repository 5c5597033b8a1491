// swift-format-ignore-file: AllPublicDeclarationsHaveDocumentation
// Each property is documented in its `Field` declaration.

/// A component that holds data, such as a database, cache, broker or coordination service.
@usableFromInline
package struct Store: Record {
  package var product: Stated<String>?
  package var version: Stated<String>?
  package var settings: Stated<Settings>?
  package var replicas: StatedList<Replica> = .init()
  /// The number of `replicas`, if the spec gives only that.
  package var replicaCount: Stated<Int>?
  var replication: Stated<Replication>?
  package var shards: Stated<Int>?
  package var failover: Stated<Failover>?
  package var monitoredLag: Stated<Duration>?
  package var guarantees: Stated<Guarantees>?
  package var unit: Stated<DeploymentUnit>?
  package var backups: Stated<Backups>?
  package var latency: Stated<StoreLatency>?
  package var roles: Stated<StoreRoles>?
  package var cache: Stated<CachePolicy>?
  package var verifiesBeforeLeading: Stated<Bool>?
  package var legacy: Stated<Bool>?
  package var maxClockOffset: Stated<Duration>?
  package var pooler: Stated<Pooler>?
  package var disk: Stated<ByteCount>?
  package var replicationSlots: NamedMap<SlotState> = .init()
  package var testedLoad: Stated<TestedLoad>?
  package var run = OperationalProfile()

  package init() {}

  package static let schema = RecordSchema<Store>("a store", main: "product") {
    Field(
      "product", \.product,
      "Product name from the catalog; a kind of store: `sql`, `key-value`, `column-store`, `cache`, `queue` or `object-store`; or `custom`.",
      affects: [
        .consistency, .staleness, .ordering, .atomicity, .survive, .latency, .availability,
        .deadline, .exactlyOnce, .onPartition, .dataLoss, .recoveryTime, .session, .byzantine,
        .tolerateFaults, .invariants, .budget, .keepFor, .constraints,
      ])
    Field("version", \.version, "Version of the product.", affects: [.dataLoss])
    Field(
      "settings", \.settings,
      "Settings that differ from the product's defaults, named as in its documentation.",
      affects: [
        .consistency, .staleness, .ordering, .survive, .latency, .availability, .deadline,
        .exactlyOnce, .onPartition, .dataLoss, .recoveryTime, .session, .tolerateFaults,
      ])
    Field(
      "replicas", \.writtenReplicas,
      "Replicas of the store, each given by its region or zone, or their number including the leader. If the product has a leader, it is the first replica unless a `role` says otherwise.",
      affects: [
        .survive, .latency, .availability, .onPartition, .dataLoss, .recoveryTime, .byzantine,
        .tolerateFaults, .residency, .budget,
      ])
    Field(
      "replication", \.replication,
      "How writes are replicated; short for `guarantees.replication`.",
      affects: [
        .consistency, .ordering, .survive, .availability, .exactlyOnce, .onPartition, .dataLoss,
        .recoveryTime,
        .session, .byzantine, .tolerateFaults,
      ])
    Field(
      "shards", \.shards, bounds: .atLeast(1), "Number of shards that the data is split into.",
      affects: [
        .consistency, .ordering, .atomicity, .latency, .availability, .deadline, .session, .budget,
      ])
    Field(
      "failover", \.failover, "What happens when the leader fails.",
      affects: [
        .consistency, .ordering, .survive, .availability, .onPartition, .dataLoss, .recoveryTime,
        .tolerateFaults,
      ])
    Field(
      "monitored_lag", \.monitoredLag, bounds: .positive,
      "Replication lag that monitoring shows the store to stay below, and at which an alert fires.",
      affects: [.dataLoss, .staleness])
    Field(
      "guarantees", \.guarantees,
      "Guarantees of the store; specify them for a custom product, or if you have measured them.",
      affects: [])
    Field(
      "per", \.unit,
      "What has its own independent copy of the store: each region or zone in `replicas`, or each instance or process that uses it.",
      affects: [
        .consistency, .staleness, .ordering, .survive, .latency, .availability, .exactlyOnce,
        .onPartition, .dataLoss, .recoveryTime, .session, .tolerateFaults, .invariants, .budget,
        .constraints,
      ])
    Field(
      "backups", \.backups, "Backups that protect against the loss of the store itself, or `none`.",
      affects: [.dataLoss, .recoveryTime, .budget], isSafeguard: true)
    Field("latency", \.latency, "Time spent inside the store.", affects: [])
    Field(
      "role", \.roles, default: StoreRoles(all: [.sourceOfTruth]),
      "What the store is used for: one role or several.",
      affects: [
        .consistency, .staleness, .ordering, .atomicity, .survive, .availability, .onPartition,
        .dataLoss, .recoveryTime, .tolerateFaults, .budget,
      ])
    Field(
      "cache", \.cache, "For a cache: how entries are kept fresh.",
      affects: [.consistency, .staleness, .session])
    Field(
      "verifies_before_leading", \.verifiesBeforeLeading,
      "Whether a replica verifies its data after corruption or a restart before it can become the leader.",
      affects: [])
    Field(
      "legacy", \.legacy, default: false, "Whether the store is due to be replaced.", affects: [])
    Field(
      "max_clock_offset", \.maxClockOffset,
      "Maximum clock skew that the product is configured to tolerate.", affects: [])
    Field(
      "pooler", \.pooler, "Connection pooler in front of the store, such as PgBouncer.",
      affects: [.latency, .availability])
    Field("disk", \.disk, bounds: .positive, "Disk space of one node.", affects: [])
    Field(
      "replication_slots", \.replicationSlots,
      "Replication slots by name, each with whether a consumer still reads it.", affects: [])
    Field(
      "tested_load", \.testedLoad,
      "Load that the store is known to sustain; it replaces the built-in planning figures.",
      affects: [])
    Field<Store>.embedding(\.run)
  }

  private var writtenReplicas: WrittenReplicas {
    get { WrittenReplicas(list: replicas, count: replicaCount) }
    set { (replicas, replicaCount) = (newValue.list, newValue.count) }
  }

  /// Whether each region or each zone has its own instance of the store.
  package var per: Stated<StoreScope>? {
    get {
      unit.flatMap { stated in
        stated.value.scope.map { Stated($0, at: stated.span, key: stated.keySpan) }
      }
    }
    set {
      unit = newValue.map {
        Stated($0.value == .region ? .region : .zone, at: $0.span, key: $0.keySpan)
      }
    }
  }
}

/// Whether each region or each zone has its own independent instance of a store.
package enum StoreScope: String, Vocabulary {
  case region, zone
}

/// The allowed values of `per`. These are the `StoreScope` values, plus `instance` and `process`
/// for a store that belongs to each instance or process of a service.
package enum DeploymentUnit: String, Vocabulary {
  case region, zone, instance, process

  var scope: StoreScope? {
    switch self {
    case .region: .region
    case .zone: .zone
    case .instance, .process: nil
    }
  }
}

/// Whether a consumer still reads a replication slot.
package enum SlotState: String, Vocabulary {
  case active, inactive
}

/// The purpose of a store.
package enum StoreRole: String, Vocabulary {
  case sourceOfTruth = "source-of-truth"
  case cache
  case searchIndex = "search-index"
  case derived, broker, coordination, blob
}

/// Time spent inside a store.
package struct StoreLatency: Record {
  package var read: Stated<Percentiles>?
  package var write: Stated<Percentiles>?
  package var flush: Stated<Percentiles>?

  package init() {}

  package static let schema = RecordSchema<StoreLatency>(
    "a set of store latencies", name: "store-latency"
  ) {
    Field("read", \.read, "Read latency, by percentile.", affects: [.latency])
    Field(
      "write", \.write, "Write latency excluding the flush, by percentile.", affects: [.latency])
    Field(
      "flush", \.flush, "Time to flush a write to stable storage, by percentile.",
      affects: [.latency])
  }
}

/// How a cache is kept fresh.
package struct CachePolicy: Record {
  package var invalidation: Stated<Invalidation>?
  package var timeToLive: Stated<Duration>?
  package var coalescesMisses: Stated<Bool>?
  package var hitRatio: Stated<Percentage>?

  package init() {}

  package static let schema = RecordSchema<CachePolicy>("a cache policy") {
    Field(
      "invalidation", \.invalidation,
      "When a changed value is invalidated: before the write is acknowledged, by a change stream, or on expiry.",
      affects: [.consistency, .staleness, .session])
    Field(
      "ttl", \.timeToLive, bounds: .positive, "Age at which a cache entry expires.",
      affects: [.consistency, .staleness])
    Field(
      "coalesces_misses", \.coalescesMisses,
      "Whether concurrent misses for the same key are coalesced into a single read from the source.",
      affects: [])
    Field(
      "hit_ratio", \.hitRatio,
      "Fraction of reads that the cache serves when it is warm, by default 90%.", affects: [.budget]
    )
  }
}

/// When a changed value is invalidated in a cache.
package enum Invalidation: String, Vocabulary {
  case beforeAck = "before-ack"
  case stream, ttl
  case never = "none"
}
