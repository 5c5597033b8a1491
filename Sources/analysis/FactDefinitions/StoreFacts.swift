import Consistency
import Expressions
import Knowledge
import SystemModel
import SystemGraph

/// Facts about a store that are derived from its product, its nodes and the rest of the spec.
package enum StoreFacts {
  package static let all: [ComputedFact<Located<StoreNode>>] =
    identity + provided + hazards + nodes + users
  /// The facts that depend on a store's settings but are computed before product profiles apply.
  package static let ofSettings: Set<String> = [
    "settings", "named_isolation", "isolation_levels", "engine",
  ]

  private static let identity: [ComputedFact<Located<StoreNode>>] = [
    .init("name", .string, "The name of the store.") { .string($0.node.name) },
    .init(
      "settings", .map(key: .string, value: .string),
      "The product's settings by documented name, including defaults."
    ) {
      .textMap($0.node.settings.map { ($0.name, .string($0.value)) })
    },
    .init(
      "named_isolation", .string,
      "The isolation level that the store's settings select, such as `repeatable-read`; empty if they select none."
    ) {
      .string(namedIsolation($0.node) ?? "")
    },
    .init(
      "isolation_levels", .list(.string),
      "The isolation levels that a transaction can request from the product; empty if there is no choice."
    ) {
      let values = $0.node.product?.levelSetting?.values ?? []
      return .texts(values.compactMap { IsolationLevel(named: $0)?.rawValue })
    },
    .init(
      "engine", .string,
      "The database engine that the product runs, such as `mysql`; empty if it has none."
    ) { store in
      .string(store.node.product?.engine(selectedBy: store.node.engineSetting)?.id ?? "")
    },
    .init("known_product", .bool, "The product is in the catalog.") {
      .bool($0.node.product != nil)
    },
    .init(
      "kind", .string,
      "The kind of store, such as `sql`, if the spec names one in place of a product; otherwise empty."
    ) {
      .string($0.node.kind?.rawValue ?? "")
    },
    .init(
      "has_one_writing_region", .bool,
      "It holds data, and `written_in` confines all of its writes to one region."
    ) {
      let regions = $0.node.data.map(\.writingRegions)
      return .bool(!regions.contains([]) && Set(regions.joined()).count == 1)
    },
    .init(
      "is_service", .bool,
      "It is a managed service of the catalog, so users choose neither its tools nor its timers."
    ) {
      .bool($0.node.isService)
    },
    .init("nodes", .int, "The number of nodes in the store.") { .count($0.node.nodes.nodes.count) },
    .init(
      "voters", .int,
      "The number of nodes that count toward a quorum, including witnesses but not learners."
    ) {
      .count($0.node.nodes.voters.count)
    },
    .init("witnesses", .int, "The number of nodes that vote but hold no data.") {
      .count($0.node.nodes.nodes.count - $0.node.nodes.holders.count)
    },
    .init("zones", .list(.string), "The distinct locations of the store's nodes.") {
      .texts($0.node.nodes.zones.map(\.description))
    },
    .init(
      "suspects_after", .duration,
      "The silence after which it replaces its leader: `failover.timeout`, or else the product's timeout as configured. It is very long if that is unknown, or if a `failure_detection` entry decides.",
      from: .requirements
    ) { located in
      let store = located.node
      let own = store.isService ? nil : store.time(.failoverTime)
      let timeout = store.failoverTimeout ?? store.time(.electionTimeout) ?? own
      let isAutomatic = [nil, .automatic].contains(store.value.failover?.mode?.value)
      guard let timeout, timeout > .zero, isAutomatic, store.detectorTimeout == nil else {
        return .duration(never)
      }
      return .duration(timeout)
    },
    .init(
      "read_at_replicas", .bool,
      "Some operation is specified to read it at a follower or at the nearest replica."
    ) {
      // With one store per region, `nearest` means the local store rather than a replica of it.
      let targets: [ReadTarget?] = $0.node.value.per == nil ? [.follower, .nearest] : [.follower]
      return .bool($0.node.readers.contains { targets.contains($0.value.readsFrom?.value) })
    },
    .init("zone_count", .int, "The number of locations that the store's nodes are in.") {
      .count($0.node.nodes.zones.count)
    },
    .init("regions", .list(.string), "The distinct regions of the store's nodes.") {
      .texts($0.node.nodes.regions)
    },
    .init(
      "all_regions", .list(.string),
      "The regions of all its replicas, also if each region has a separate store."
    ) { .texts($0.node.allRegions) },
    .init(
      "data_regions", .list(.string),
      "The same, without the regions that have only witnesses if the store names no product."
    ) { .texts($0.node.dataRegions) },
    .init(
      "two_zone_regions", .list(.string),
      "The regions that have exactly two zones and at least two of its nodes."
    ) { .texts($0.node.twoZoneRegions(in: $0.graph.description)) },
    .init("region_count", .int, "The number of regions that the store's nodes are in.") {
      .count($0.node.nodes.regions.count)
    },
    .init(
      "commits_across_regions", .bool, "Each commit waits for a node outside the leader's region."
    ) {
      .bool($0.node.waitsForAnotherRegion)
    },
  ]

  /// Returns the isolation level that the store's settings select. Vendor spellings are accepted in
  /// any letter case and with spaces, hyphens or underscores.
  private static func namedIsolation(_ store: StoreNode) -> String? {
    if let setting = store.product?.levelSetting {
      let value = store.settings.first { $0.name == setting.names[0] }?.value
      return value.flatMap { IsolationLevel(named: $0)?.rawValue }
    }
    let levels = ["serializable", "repeatable-read", "read-committed", "read-uncommitted"]
    // Skip values that are shorter than "serializable", which is the shortest level name.
    return store.settings.lazy.filter { $0.value.utf8.count >= "serializable".utf8.count }.map {
      String(
        decoding: $0.value.utf8.map { byte in
          switch byte {
          case UInt8(ascii: " "), UInt8(ascii: "_"): UInt8(ascii: "-")
          case UInt8(ascii: "A")...UInt8(ascii: "Z"): byte | 0x20
          default: byte
          }
        }, as: UTF8.self)
    }.first(where: levels.contains)
  }

  private static func word(_ fact: ProvidedFact, _ meaning: String) -> ComputedFact<
    Located<StoreNode>
  > {
    .init(fact.rawValue, .string, meaning, from: .requirements) { .text($0.node.provided[fact]) }
  }

  private static func flag(_ fact: ProvidedFact, _ meaning: String) -> ComputedFact<
    Located<StoreNode>
  > {
    .init(fact.rawValue, .bool, meaning, from: .requirements) {
      .flag($0.node.provided.flag(fact))
    }
  }

  /// Returns a Boolean fact that is false unless the catalog sets it.
  private static func hazard(_ fact: ProvidedFact, _ meaning: String) -> ComputedFact<
    Located<StoreNode>
  > {
    .init(fact.rawValue, .bool, meaning, from: .requirements) {
      .bool($0.node.provided.has(fact))
    }
  }

  /// Returns a string fact that is empty unless the catalog sets it.
  private static func optionalWord(_ fact: ProvidedFact, _ meaning: String) -> ComputedFact<
    Located<StoreNode>
  > {
    .init(fact.rawValue, .string, meaning, from: .requirements) {
      .string($0.node.provided[fact] ?? "")
    }
  }

  private static func time(_ fact: ProvidedFact, unset: Duration, _ meaning: String)
    -> ComputedFact<Located<StoreNode>>
  {
    .init(fact.rawValue, .duration, meaning, from: .requirements) {
      .duration($0.node.provided[fact].flatMap { SettingType.duration($0) } ?? unset)
    }
  }

  private static func limit(_ fact: ProvidedFact, _ meaning: String) -> ComputedFact<
    Located<StoreNode>
  > {
    .init(fact.rawValue, .double, unit: "per second", meaning, from: .requirements) {
      .double($0.node.provided[fact].flatMap { Double($0) } ?? 0)
    }
  }

  private static let never = Duration.seconds(876_000 * 3600)

  private static let hazards: [ComputedFact<Located<StoreNode>>] = [
    .init(
      "in_process", .bool, "The store is the memory of the process that uses it.",
      from: .requirements
    ) { .bool($0.node.isInProcess) },
    .init(
      "owners", .list(.record("service")),
      "The services whose instances each have their own copy; empty for a shared store.",
      from: .requirements
    ) { .records($0.node.owners(in: $0.graph).map(\.record)) },
    .init(
      "has_separate_copies", .bool,
      "It is local to an instance or a process, and two requests can reach different copies.",
      from: .requirements
    ) { .flag($0.node.hasSeparateCopies(in: $0.graph)) },
    .init(
      "always_transactional", .bool, "Every read and write is part of a transaction.",
      from: .requirements
    ) { .bool($0.node.product?.has(.alwaysTransactional) == true) },
    .init(
      "key_access_only", .bool, "Items are found only by a key or a range of keys.",
      from: .requirements
    ) { .bool($0.node.product?.has(.keyAccessOnly) == true) },
    .init(
      "snapshot_backups_only", .bool,
      "The product restores only from a backup, not to an arbitrary point in time.",
      from: .requirements
    ) { .bool($0.node.product?.has(.snapshotBackupsOnly) == true) },
    hazard(.keepsRemoteCopy, "Acknowledged data is in remote storage, which outlives every node."),
    .init(
      "is_leaderless", .bool,
      "Whether the store is known to have no leader that users can see or fail over.",
      from: .requirements
    ) { .bool($0.node.isLeaderless) },
    .init(
      "failover_tool", .string,
      "What automates the product's failover; empty if the catalog names nothing.",
      from: .requirements
    ) { .string($0.node.capability(.failover)?.name ?? "") },
    .init(
      "lacks_outbox", .bool,
      "Whether the product is known to be unable to commit an event together with a write.",
      from: .requirements
    ) { .bool($0.node.offers(.outbox) == false) },
    .init(
      "outbox_substitute", .string,
      "What its product offers where it has no outbox; empty if the catalog names nothing."
    ) {
      let outbox = $0.node.capability(.outbox)
      return .string((outbox?.isOffered == false ? outbox?.name : outbox?.substitute) ?? "")
    },
    .init(
      "lacks_redelivery", .bool,
      "Whether the store, as configured, is known never to deliver a message again.",
      from: .requirements
    ) { .bool($0.node.offers(.redelivery) == false) },
    .init(
      "lacks_unique_constraints", .bool,
      "Whether the product is known to keep nothing but the primary key unique.",
      from: .requirements
    ) { .bool($0.node.offers(.uniqueConstraints) == false) },
    .init(
      "conditional_write", .string,
      "What the product calls a conditional write; empty if the catalog names none.",
      from: .requirements
    ) { .string($0.node.capability(.conditionalWrites)?.name ?? "") },
    .init(
      "holds_delayed_for", .duration,
      "How long a worker can hold a delayed message before it is redelivered; zero if the broker holds it.",
      from: .requirements
    ) { .duration(Duration.seconds($0.node.delayedMessageDeadline() ?? 0)) },
    hazard(.leaderReads, "Reads go to the leader unless a request asks for another replica."),
    hazard(.freshCopies, "A read from any replica is as fresh as a read from the leader."),
    hazard(
      .positions,
      "A client can make a replica wait until it has a given write, identified by its position."
    ),
    hazard(
      .plainWritesRace,
      "Plain and conditional writes to the same item are not ordered relative to each other."),
    hazard(.showsAborted, "Readers can see the writes of a transaction that aborts."),
    optionalWord(
      .waitsFor,
      "Which replicas a synchronous write waits for: standby, only-standby (one named standby), in-sync-set (all in-sync replicas) or write-set (enough of the nodes that it was sent to); empty if the catalog does not say."
    ),
    optionalWord(
      .history,
      "How an earlier state can be restored: log (continuously archived), service (retained by the service), backups (only up to the latest backup) or itself (the store is a log); empty if the catalog does not say."
    ),
    hazard(.keepsElsewhere, "The store keeps its data in another store that it depends on."),
    hazard(.promotedByHand, "As configured, a replica can only be promoted manually."),
    hazard(
      .fallsBack,
      "The leader acknowledges writes without replication when the other replicas are unavailable."),
    hazard(.hungLeaderWrites, "A leader keeps accepting writes if its failover manager hangs."),
    hazard(
      .restartEmpties,
      "A leader that restarts loses its data, and its replicas then copy the empty state."),
    hazard(.evicts, "The store evicts data when its memory is full."),
    hazard(
      .evictsExpiring, "The store evicts data that has a TTL before it expires when memory is full."
    ),
    hazard(.embedded, "The store is embedded in the application and does not replicate its data."),
    hazard(
      .clientCopies,
      "Clients keep a local replica of the data they use, and can read and modify it offline."),
    hazard(
      .followsLog,
      "The store tails database logs and publishes their changes as events (change data capture)."),
    hazard(
      .derivedOnly,
      "The store is designed to be rebuilt from a source, not to hold the only copy of the data."),
    hazard(
      .earlyRelease,
      "A lock or lease can be released before the work that it protects has finished."),
    hazard(
      .grantsOverlap,
      "The store does not guarantee that only one holder of a lock or lease acts at a time."),
    hazard(
      .splitsItself,
      "The store shards its data across its nodes automatically, however many there are."),
    optionalWord(
      .isolationLimit,
      "The strongest isolation that transactions get, whatever level they request; empty if they get the requested level."
    ),
    optionalWord(
      .regionReads,
      "The additional read guarantees for a client that stays in one region; empty if there are none."
    ),
    hazard(
      .keepsFields,
      "If concurrent writes change different fields of the same item, both changes are kept."
    ),
    hazard(.writerStamps, "Writers can supply the timestamp that is used for last-write-wins."),
    hazard(
      .oneRequestTransactions,
      "A transaction is a single request, so a client cannot read, decide and write within it."),
    hazard(
      .redeliversEach,
      "The store counts deliveries per message, and redelivers a failed message without blocking the others."
    ),
    hazard(
      .commitsInPart,
      "A multi-shard transaction can commit on some shards and fail on others."),
    hazard(.oneZone, "The store keeps all of a region's replicas in one zone."),
    hazard(.partLeaders, "Different nodes are the leaders for different partitions of the data."),
    hazard(
      .keepsLeader,
      "The leader keeps running as long as it can reach every replica, regardless of the coordination store."
    ),
    hazard(.acknowledgesOnDelivery, "A message counts as acknowledged as soon as it is delivered."),
    hazard(.dropsFailing, "A message that keeps failing is dropped."),
    hazard(
      .setsAside,
      "The store's settings define a dead-letter destination for messages that keep failing."),
    hazard(.unconfirmed, "Writers get no acknowledgment that the store received their writes."),
    hazard(
      .retriesReorder, "A client's retried write can be applied after writes that it sent later."),
    hazard(
      .oneConsumerPerKey,
      "Messages with the same key go to one consumer at a time, even though messages are dispatched individually."
    ),
    hazard(.deletesHandled, "A message is deleted once its consumers have processed it."),
    hazard(
      .dropsWhenFull,
      "At its size limit, the store silently drops messages, whether or not they have been consumed."
    ),
    time(
      .keepsFor, unset: never,
      "The retention period after which a message is deleted, whether or not it has been consumed; very long if messages never expire."
    ),
    limit(
      .rateLimit, "The maximum message rate that the store accepts; 0 if there is no fixed limit."),
    limit(
      .orderedRateLimit,
      "The maximum message rate within one ordered sequence; 0 if there is no fixed limit."),
    limit(
      .callLimit,
      "The maximum rate of API calls, each carrying one or more messages; 0 if there is no fixed limit."
    ),
    hazard(
      .oneSlotTransactions, "The store rejects a transaction on keys that are not co-located."),
    hazard(
      .offersPBFT, "The store uses, or can be configured to use, a PBFT-style Byzantine protocol."),
    hazard(.oneSigner, "A single party's signature is enough to make a transaction valid."),
    hazard(.feedLostAtFailover, "The position of a change feed is lost on failover."),
    time(
      .dedupWindow, unset: never,
      "How long the store can detect a duplicate message; very long if the catalog does not say."),
    time(
      .redeliversAfter, unset: never,
      "How long a message can be in processing before it is also delivered to another consumer."),
    time(.readLag, unset: .zero, "How far reads lag behind, as configured; 0 if they do not lag."),
    time(
      .showsAfter, unset: .zero,
      "The maximum time until a write is visible to reads, if a refresh or a cache delays it; otherwise 0."
    ),
    time(
      .blockInterval, unset: .zero,
      "The minimum time between blocks, which a write may have to wait; 0 if the store has no blocks."
    ),
    time(
      .failoverTime, unset: .zero,
      "How long writes typically stall after the leader fails; 0 if the catalog does not say."
    ),
    time(
      .electionTimeout, unset: never,
      "The time without contact from the leader after which an election starts."),
    time(
      .clockLimit, unset: never,
      "The clock error beyond which the store stops or serves incorrect reads."),
    time(
      .standbyWait, unset: .zero,
      "How long writes stall after the single synchronous standby fails; 0 if any other standby can acknowledge them."
    ),
  ]

  private static let provided: [ComputedFact<Located<StoreNode>>] = [
    word(.reads, "The consistency model of the store's reads, as configured."),
    word(.writes, "The consistency model of the store's writes, as configured."),
    word(
      .isolation,
      "The isolation level of the store's transactions, as configured; none if it has no transactions."
    ),
    word(
      .replication,
      "The replication method: none, async, semi-sync, sync, quorum, raft, paxos or bft."
    ),
    word(
      .flush, "When an acknowledged write reaches stable storage: each-write, interval or none."),
    word(
      .failsOver,
      "What is required for a replica to become the leader: majority, any-replica, manual or none."),
    word(
      .losesAcknowledged,
      "The least severe event that can lose an acknowledged write: no, failover, node-loss, power-loss or process-crash."
    ),
    word(
      .minorityWrites,
      "How the minority side of a network partition handles writes: refuse, block or accept."),
    word(
      .minorityReads, "How the minority side of a network partition handles reads: refuse or stale."
    ),
    flag(.multiWriter, "Several replicas accept writes to the same item."),
    flag(.transactions, "The store supports atomic writes to multiple keys."),
    flag(.tokens, "Locks and leases come with a monotonically increasing fencing token."),
    flag(.clockBound, "The store's safety depends on bounded clock error."),
    flag(.byzantine, "The store tolerates Byzantine nodes."),
    word(
      .conflicts,
      "How concurrent writes to the same item are resolved: none (writes are totally ordered), reject, last-writer-wins, merge, siblings or log-order."
    ),
    flag(
      .compareAndSet, "The store supports a conditional write (compare-and-set) on a single item."),
    .init(
      "write_quorum", .int,
      "The number of acknowledgments that a write waits for, including the leader's own.",
      from: .requirements
    ) {
      .count($0.node.scheme.writeQuorum)
    },
    .init(
      "placed_over", .int,
      "The number of nodes that must be up for a write, if any node can replace a failed one; otherwise 0.",
      from: .requirements
    ) { .count($0.node.scheme.placedOver ?? 0) },
    .init(
      "read_quorum", .int, "The number of responses that a read waits for.", from: .requirements
    ) {
      .count($0.node.count(.readQuorum))
    },
    .init("copies", .int, "The number of replicas of each item.", from: .requirements) {
      .count($0.node.copies)
    },
  ]

  private static let nodes: [ComputedFact<Located<StoreNode>>] = [
    .init(
      "has_serializable_snapshots", .bool,
      "Whether its serializable level protects a transaction only against others at that level."
    ) { .bool($0.node.product?.has(.serializableSnapshots) == true) },
    .init(
      "data_copies", .int,
      "The number of replicas of each item that hold data, which excludes witnesses.",
      from: .requirements
    ) {
      .count($0.node.copies)
    },
    .init(
      "leader", .string, "The location of the store's leader; empty if it has none.",
      from: .requirements
    ) {
      .string($0.node.scheme.hasLeader ? $0.node.nodes.leader?.description ?? "" : "")
    },
    .init(
      "leader_region", .string, "The region of the store's leader; empty if it has none.",
      from: .requirements
    ) {
      .string($0.node.scheme.hasLeader ? $0.node.nodes.leader?.region ?? "" : "")
    },
    .init(
      "is_consensus", .bool, "Every write is committed by consensus: raft, paxos or bft.",
      from: .requirements
    ) {
      .flag($0.node.provided[.replication].map { ["raft", "paxos", "bft"].contains($0) })
    },
    .init("majority", .int, "The number of voters that form a majority.", from: .requirements) {
      .count($0.node.nodes.voters.count / 2 + 1)
    },
    .init(
      "tolerated", .int,
      "The number of nodes that can fail while writes continue without manual intervention.",
      from: .requirements
    ) {
      .count($0.node.tolerance?.toleratedFailures)
    },
    .init(
      "largest_zone_voters", .int, "The largest number of voters in any one zone.",
      from: .requirements
    ) {
      .count($0.node.nodes.largestGroup { $0.description })
    },
    .init(
      "largest_region_voters", .int, "The largest number of voters in any one region."
    ) {
      .count($0.node.nodes.largestGroup { $0.region })
    },
    .init(
      "zone_loss_stops", .bool, "An outage of a single zone can stop writes to the store.",
      from: .requirements
    ) { .flag($0.node.zoneLossStops) },
    .init(
      "region_loss_stops", .bool, "An outage of a single region can stop writes to the store.",
      from: .requirements
    ) { .flag($0.node.regionLossStops) },
    .init(
      "region_loss_loses_writes", .bool,
      "One region can hold the only replicas of an acknowledged write.", from: .requirements
    ) { .flag($0.node.tolerance?.regionLossLosesWrites) },
    .init(
      "zone_loss_loses_all", .bool, "All replicas of an item are in one zone.", from: .requirements
    ) {
      let places = Set($0.node.nodes.holders.map(\.place))
      return $0.node.isPlaced
        ? .bool(places.count == 1 && !places.contains(where: $0.node.spans)) : .unstated
    },
    .init(
      "region_loss_loses_all", .bool, "All replicas of an item are in one region.",
      from: .requirements
    ) {
      $0.node.isPlaced
        ? .bool(Set($0.node.nodes.holders.map(\.place.region)).count == 1) : .unstated
    },
    .init(
      "shared_fate_stops", .list(.string),
      "The dependencies shared between zones, such as power or a switch, whose failure stops writes to the store.",
      from: .requirements
    ) {
      .texts(sharedFate($0))
    },
    .init(
      "commits_across_zones", .bool,
      "The provider stores each commit in several zones, whatever replicas the spec lists.",
      from: .requirements
    ) { .bool($0.node.provided.has(.spansZones)) },
    .init(
      "client_hides_aborted", .bool,
      "False, or unknown if the spec names neither the consumers' isolation level nor the client library that decides its default."
    ) { located in
      let isAssumed = located.node.product?.settings.contains {
        $0.values.contains("read_committed") && $0.assumption(in: located.node) != nil
      }
      return .flag(isAssumed == true ? nil : false)
    },
    .init(
      "automatic_failover", .bool, "A failed leader is replaced automatically.",
      from: .requirements
    ) { .flag($0.node.scheme.isAutomatic) },
    .init(
      "commit_rtt", .duration,
      "The time that a write waits for replication between the store's nodes before it is acknowledged.",
      from: .requirements
    ) {
      $0.node.isPlaced && $0.node.scheme.hasLeader
        ? .time(LatencyFloor(graph: $0.graph).commit($0.node)) : .unstated
    },
    .init("has_backup", .bool, "The store is backed up.", from: .requirements) {
      .flag($0.node.value.backups?.areTaken?.value)
    },
  ]

  private static let users: [ComputedFact<Located<StoreNode>>] = [
    .init("data", .list(.record("data")), "The data that the store holds.") {
      .records($0.node.data.map(\.record))
    },
    .init("readers", .list(.record("operation")), "The operations that read from the store.") {
      .records($0.node.readers.map(\.record))
    },
    .init(
      "writers", .list(.record("operation")), "The operations that write or publish to the store."
    ) {
      .records($0.node.writers.map(\.record))
    },
    .init(
      "default_writers", .list(.record("operation")),
      "The writers that do not override the store's durability settings.",
      from: .requirements
    ) { store in
      .records(store.node.writers.filter { !$0.overridesDurability(in: store.node) }.map(\.record))
    },
    .init(
      "operations", .list(.record("operation")),
      "The operations that read from, write to, publish to or consume from the store."
    ) {
      .records(unique($0.node.readers + $0.node.writers + $0.node.messaging).map(\.record))
    },
    .init(
      "is_swept", .bool,
      "It is a broker, and a sweeper publishes each lost message again from a row in another store."
    ) { .bool($0.node.isRefilledBySweeper) },
    .init(
      "redelivery_is_declared", .bool,
      "A consumer of the store declares a delivery guarantee, acknowledgment or dead-letter queue that needs stored messages."
    ) { located in
      let consumers = located.node.messaging.flatMap(\.consumes).filter {
        $0.store?.name == located.node.name
      }
      return .bool(
        consumers.contains { consumer in
          let stated = consumer.entry.value
          if let delivery = stated.delivery?.value, delivery != .atMostOnce { return true }
          if stated.ack?.value == .afterProcessing { return true }
          return stated.deadLetter?.value ?? false || stated.visibilityTimeout != nil
        })
    },
    .init(
      "may_lose_recent_writes", .bool,
      "All data and messages in the store have an RPO of at least a second."
    ) { .bool(mayLoseRecentWrites($0.node)) },
    .init(
      "write_rate", .double, unit: "per second",
      "The sum of the specified rates of the store's writers."
    ) {
      .double($0.node.writers.reduce(0) { $0 + ($1.value.rate?.value.perSecond ?? 0) })
    },
    .init(
      "guards", .list(.record("coordination")),
      "The locks, leases and elections whose state is kept in the store."
    ) {
      .records($0.node.guards.map(\.record))
    },
    .init(
      "coordinated_by", .list(.record("coordination")),
      "The locks, leases and elections that protect the store."
    ) {
      .records($0.node.coordinatedBy.map(\.record))
    },
  ]

  private static func mayLoseRecentWrites(_ store: StoreNode) -> Bool {
    func objectives(_ operations: [OperationNode]) -> [DataLoss?] {
      operations.map { $0.plan.requirements.dataLoss?.value }
    }
    // Ignore cached copies, and events whose consumers all tolerate loss: losing them is harmless.
    let originals = store.data.filter { $0.stores.count == 1 || store.value.cache == nil }
    let needed = Set(
      store.messaging.filter { !$0.value.tolerates.values.contains(.loss) }.flatMap(\.consumes)
        .map(\.event))
    let consumed = Set(store.messaging.flatMap(\.consumes).map(\.event))
    let senders = store.messaging.filter { operation in
      let events =
        operation.publishes.filter { $0.store === store }.map(\.event)
        + operation.consumes.filter { $0.store === store }.map(\.event)
      return events.contains { needed.contains($0) || !consumed.contains($0) }
    }
    let all =
      originals.flatMap { $0.value.dataLoss.map { [$0.value.limit] } ?? objectives($0.writers) }
      + objectives(senders)
    return (!all.isEmpty || !store.messaging.isEmpty)
      && all.allSatisfy { $0?.duration ?? .zero >= .seconds(1) }
  }

  private static func sharedFate(_ located: Located<StoreNode>) -> [String] {
    let groups = located.graph.description.topology?.sharedFate.values ?? []
    return groups.compactMap { group -> String? in
      let places = group.places.values
      let continues = located.node.tolerance?.writesContinue { place in
        places.contains { $0.includes(place) }
      }
      return continues == false
        ? group.of?.value ?? "a shared cause" : nil
    }
  }
}
