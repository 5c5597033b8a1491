chapter: Replication
pages:
  - id: replication
    title: Replication schemes
    words: [replication schemes, replication strategies, replica, data replication, replication factor, geo-replication]
    is: >-
      Replication keeps data on several nodes, to survive a node failure and to keep data close to its readers. Schemes
      differ in which nodes accept writes, and in which nodes must store a write before it is acknowledged.
    how:
      - >-
        `primary-backup`: one node accepts writes and the others replicate them. A separate component decides when to
        fail over.
      - "`consensus`: there is also one leader, but a majority stores each write and elects the next leader."
      - "Leaderless `quorum`: any node accepts a write and waits for W of N replicas."
      - "`multi-leader`: each site accepts writes independently, and conflicts are merged later."
    take:
      - Use a primary with a standby in another zone, unless a requirement calls for more.
      - Use consensus if failover must be automatic and lossless.
    avoid:
      - Avoid multi-leader replication and plain quorums if an invariant such as uniqueness must hold.
    traps:
      - Replicas in the same rack or zone fail together. Count failure domains, not nodes.
      - "A replica is not a `backup`: it replicates an accidental delete immediately."
      - >-
        With two sites, one of them has at least half of the voters, so losing that site leaves no majority. Add a third
        site, which needs only a `witness`.
    costs: >-
      Only the replicas that a write waited for are guaranteed to have it, and the slowest of them determines its
      latency.
    measured: [leader-loss, region-loss]
    used_by: >-
      PostgreSQL and MySQL use a primary, etcd and CockroachDB use consensus, Cassandra uses quorums, and CouchDB is
      multi-leader.
    run:
      The leader and its disk are lost: dsdesign simulate playground.yaml --operation far-3 --protocol primary-backup-async --fault leader-loss
    sources: [{cite: klep17, at: "ch. 5"}, {cite: dynamo07}]

  - id: primary-backup
    title: Primary-standby replication
    words: [leader follower, leader-follower replication, master slave, master-slave replication, primary replica, primary secondary, single leader, single-leader replication, active passive, standby, hot standby, failover, semi-synchronous replication, semi-sync, async replication, sync replication, primary-backup replication, streaming replication, log shipping, switchover, sync vs async replication]
    linked: [asynchronous replication, synchronous replication]
    is: >-
      The primary accepts all writes and ships its log to standbys, one of which is promoted when the primary fails.
      Acknowledged writes are guaranteed to survive the failover only if the primary waited for that standby.
    how:
      - The primary writes a change to its log and sends it to the standbys.
      - >-
        With asynchronous replication, it responds immediately. With synchronous replication, it first waits for one or
        more standbys.
      - >-
        With MySQL's semi-synchronous replication, it waits, but continues without the standby after a timeout (10 s by
        default).
      - A failover manager detects that the primary is unresponsive and fences it.
      - The manager promotes the most up-to-date standby and redirects clients to it.
    take:
      - One node can handle the write load, and a pause during failover is acceptable.
    avoid:
      - Several regions must accept writes during a network partition.
    traps:
      - >-
        A failover to an asynchronous standby can lose the most recent acknowledged writes: roughly the replication lag
        times the write rate.
      - Semi-synchronous replication falls back to asynchronous precisely when the network has problems.
      - >-
        Losing the only synchronous standby blocks writes. Wait for one of two standbys, and promote the one that is
        ahead.
      - An old primary that is not fenced can keep accepting writes (`split-brain`).
    costs: >-
      Synchronous replication adds a round trip to the nearest standby. Failover time is mostly the failure detection
      timeout. It is short in these simulations, but tens of seconds is typical.
    measured: [leader-loss]
    used_by: PostgreSQL with Patroni, MySQL, Redis with Sentinel, and many managed relational databases.
    run:
      Acknowledged writes are lost: dsdesign simulate playground.yaml --operation far-3 --protocol primary-backup-async --fault leader-loss
      No acknowledged write is lost: dsdesign simulate playground.yaml --operation far-3 --protocol primary-backup-sync --fault leader-loss
    see: [replication-lag, ack-write-loss]
    sources: [{cite: pg-ha}, {cite: mysql-semi}, {cite: patroni-rep}]

  - id: multi-leader
    title: Multi-leader replication
    words: [multi-leader replication, multi-master, multi-master replication, multi-primary, master master, active active, multi-region writes, conflict resolution, write conflict]
    linked: [multi-leader]
    is: >-
      Each site accepts writes independently and replicates them to the others later. Writes are fast and stay available
      during a partition, but two sites can each acknowledge a conflicting change to the same item.
    how:
      - A site commits a write locally and responds.
      - It sends the write to the other sites with a timestamp or a version vector.
      - >-
        A site that receives a concurrent write resolves the conflict: one write wins, both are kept, or a `crdt` merges
        them.
      - All sites must resolve conflicts the same way, regardless of arrival order.
    take:
      - >-
        Regions or devices must write while disconnected, and either changes can be merged or each item has a single
        owner.
    avoid:
      - Uniqueness, a lower bound or an upper bound must hold across sites.
    traps:
      - The usual default is `last-writer-wins`, which silently drops acknowledged writes when they conflict.
      - Constraints and conditional writes are checked only at the local site.
      - If a site is lost, so are its unreplicated writes.
    costs: Every write has local latency, but the application must handle conflicts.
    measured: [partition]
    used_by: >-
      CouchDB, which keeps the losing revision; DynamoDB global tables in their default mode; Azure Cosmos DB with
      multi-region writes.
    run:
      All regions stay available during a partition: dsdesign simulate playground.yaml --operation everywhere --protocol multi-leader --fault partition
    see: [crdt, conflict-handling]
    sources: [{cite: klep17, at: "ch. 5"}, {cite: ddbgt}, {cite: cosmos-mw}]

  - id: quorum
    title: Quorums
    words: [majority, majority quorum, quorum reads, quorum writes, read quorum, write quorum, "r+w>n", "w+r>n", nwr, leaderless, leaderless replication, dynamo-style, tunable consistency, hinted handoff, read repair, quorum consistency, strict quorum, abd]
    linked: [quorum, sloppy quorum]
    is: >-
      Quorums are sets of nodes chosen so that every read overlaps with every write. With N replicas, writes to W and
      reads from R, a read overlaps with the last acknowledged write if R + W > N.
    how:
      - Send each versioned write to all N replicas, and acknowledge it once W of them have it.
      - Send each read to the replicas, wait for R responses, and return the newest version.
      - Write that version back to the replicas that lacked it (read repair).
      - Compare replicas in the background to repair data that is never read.
    drawing: |2
      N = 3     A   B   C
      W = 2    [x   x]
      R = 2        [x   .]     B is in both
    take:
      - Writes must continue without interruption when a node fails, and items are independent of each other.
    avoid:
      - You need compare-and-set or transactions. Those require `consensus`.
    traps:
      - >-
        R + W > N does not provide linearizability. A failed write may still become visible, and if versions are
        wall-clock timestamps, a later write can lose to an earlier one.
      - >-
        A sloppy quorum (Riak's default) counts fallback nodes in place of a key's home nodes, so the overlap is no
        longer guaranteed.
      - Four voters tolerate only one failure, the same as three.
      - If one zone has half or more of the voters, losing it leaves no majority.
    costs: >-
      One round trip, as slow as the W-th or R-th fastest replica. A read that waits for read repair needs a second
      round trip.
    measured: [replicas-down]
    used_by: >-
      Cassandra, ScyllaDB and Riak, which follow Amazon's Dynamo paper. DynamoDB itself has one leader per partition.
    run:
      A node crashes, and there is no election: dsdesign simulate playground.yaml --operation near-3 --protocol leaderless-quorum --fault leader-crash
      Load and fault tolerance of a majority quorum: dsdesign calc quorum 'majority(a,b,c)'
    see: [flexible-quorums, witness, voter-placement]
    sources: [{cite: gifford79}, {cite: abd95}, {cite: dynamo07}, {cite: ddb22}]

  - id: sharding
    title: Sharding
    words: [shard, partitioning, data partitioning, horizontal partitioning, consistent hashing, hash ring, hot partition, hot shard, shard key, partition key, rebalancing, resharding, hash partitioning, range partitioning, virtual nodes, vnodes, hot spot]
    linked: [sharding, hot key]
    is: >-
      Sharding splits data by key, so that each node stores and serves a subset. Unlike replication, it scales write
      throughput and data size.
    how:
      - Choose a shard key that most operations include, such as the customer.
      - Map keys to shards by hash for an even distribution, or by range to support scans.
      - >-
        Use many more shards than nodes, or consistent hashing, so that adding a node moves only that node's share of
        the data.
      - Replicate each shard independently, and route requests using the shard map.
    take:
      - Writes or data outgrow the largest node that you are willing to run, or tenants must be isolated.
    avoid:
      - An index, a larger node, read replicas or a cache would be enough.
    traps:
      - >-
        A hot key still lands on a single shard. With range sharding, a key that increases over time sends all writes to
        the last shard.
      - Hashing modulo the number of nodes moves nearly every key when that number changes.
      - Cross-shard transactions, joins and unique constraints are slow or unsupported.
    costs: >-
      A query without the shard key goes to every shard and waits for the slowest. Changing the shard key means moving
      all the data.
    used_by: >-
      Vitess and Citus shard relational databases. Sharding is built into DynamoDB, Cassandra, MongoDB and CockroachDB.
    run:
      An operation that needs four shards: dsdesign calc availability 'a&b&c&d' --each 99.9%
    see: [distributed-transactions, blast-radius]
    sources: [{cite: klep17, at: "ch. 6"}, {cite: dynamo07}, {cite: dean13}]

  - id: caching
    title: Caches
    words: [cache, cache aside, read through, write through, write behind, write-back cache,
      cache stampede, cold cache, dogpile, ttl, cache consistency, request coalescing, stale cache, cache warming,
      single flight]
    linked: [cache invalidation]
    is: >-
      A cache keeps results close by to reduce the number of requests to the store. It is a replica without a
      replication protocol, so the application must limit its staleness.
    how:
      - Read from the cache. On a miss, read from the store and fill the cache with a TTL.
      - On a write, update the store first, then delete the cache entry.
      - Have one request fill a missing entry while the others wait for it.
      - >-
        Set the TTL to at most the staleness bound minus the source's lag. Add jitter, so that entries do not all expire
        together.
      - >-
        With several writers or regions, update the cache by `change-data-capture` instead. A client can then miss its
        own write until the change arrives.
    drawing: |2
      reader:  miss, reads v1 ........................ fills v1   (stale until it expires)
      writer:                  writes v2, deletes entry
    take:
      - The same items are read far more often than they are written, and you can specify the acceptable staleness.
    avoid:
      - A write depends on the value, or the store could handle the load anyway.
    traps:
      - >-
        A slow reader can refill the cache with a stale value after the delete, and a delete can be lost. Always set a
        TTL.
      - Filling the cache from a follower adds that follower's replication lag.
      - At a 95% hit rate, an empty cache sends the store twenty times its usual load. The store may never recover.
      - Deferring writes to the store (write-behind) loses acknowledged writes if the cache fails.
    costs: Memory, reads that are stale for up to the TTL, and a store that must survive a cold start.
    used_by: >-
      Redis and Memcached alongside a database, and CDNs. DynamoDB's DAX instead updates cached items on each write
      (write-through).
    run:
      A slow reader refills the cache with a stale value: dsdesign simulate playground.yaml --replay late-fill:cache:1
    see: [overload, session-guarantees]
    sources: [{cite: bronson21}, {cite: memcached-docs}, {cite: ddb-dax}, {cite: terry13}, {cite: terry94}, {cite: klep17, at: "ch. 11"}]

  - id: durability
    title: Durability and the write-ahead log
    words: [wal, fsync, group commit, data loss, acknowledged write, crash recovery, durable state, write-ahead logging, commit log, redo log]
    linked: [write-ahead log]
    is: >-
      A write is durable if it survives the failures that you plan for. That depends on where the write is stored at the
      time of its acknowledgment: in memory, on one disk, or on disks in several locations.
    how:
      - Append the change to a log, and flush the log to disk (fsync).
      - Acknowledge only after the flush. Many writes can share one flush.
      - Update the data files later. After a crash, replay the log from the last checkpoint.
      - To survive a disk failure, also wait for a replica in another failure domain.
    take:
      - Wait for a flush and a second replica for anything that you report to a customer as complete.
    avoid:
      - The data can be recomputed, or losing the last second of writes is acceptable.
    traps:
      - >-
        In-memory replicas survive a single crash, but not a power outage or a bug that stops all of them
        simultaneously.
      - >-
        Defaults differ: Kafka leaves flushing to the operating system, and Redis only takes snapshots. If enabled, the
        Redis append-only file is flushed every second.
      - A voter that loses acknowledged state on restart can undo a majority decision.
      - Disks can also return corrupt data. Use checksums.
    costs: A flush takes from 0.1 ms on a fast SSD to 10 ms on a spinning disk.
    used_by: PostgreSQL's `synchronous_commit` and MongoDB's write concern. Kafka's `acks` does not wait for a flush.
    run:
      A disk is lost, but the write survives on another: dsdesign simulate playground.yaml --operation near-3 --protocol raft --fault leader-loss
    see: [backup, no-durable-flush, ack-write-loss]
    sources: [{cite: pg-conf}, {cite: redis-pers}, {cite: kafka-design}, {cite: protaware18}]

  - id: backup
    title: Backups and recovery
    words: [restore, backup and restore, backup-and-recovery, disaster recovery, dr, pitr, rpo and rto, recovery objectives, recovery point objective, recovery time objective, recovery]
    linked: [point-in-time recovery, RPO, RTO]
    is: >-
      A backup is a copy of earlier data that is isolated from later mistakes. Recovery objectives define how much data
      a restore is allowed to lose (RPO) and how long it is allowed to take (RTO).
    how:
      - Take consistent snapshots, and archive the log between them.
      - Store them in another region under separate credentials, where they cannot be modified or deleted.
      - To recover, load a snapshot and replay the log up to just before the mistake.
      - Test restores regularly, verify the data, and measure how long they take.
      - An object store has no log to replay. Retain the previous versions, and copy them to a separate account.
    take:
      - >-
        The data cannot be recreated. Replicas do not help, because they replicate an accidental delete or a bad
        migration immediately.
    avoid:
      - The store is derived from another store, and rebuilding it is fast enough.
    traps:
      - You do not know that a backup works until you have restored it. Alert on the age of the last good backup.
      - If corruption is detected late, every recent backup contains it. Keep older backups too.
      - Stores that are restored to different points in time are inconsistent with each other.
      - Do not keep the keys, tools and runbooks for a restore in the system that you need to restore.
    costs: >-
      Without an archived log, a restore loses up to one backup interval of writes. A restore takes at least the data
      size divided by throughput: 1 TB at 100 MB/s takes nearly three hours.
    used_by: PostgreSQL's log archiving, MySQL's binary log, and S3 Object Lock for immutable backups.
    run:
      A design whose backups were never restored: dsdesign init payments-ledger -o ledger.yaml
      Review that design: dsdesign analyze ledger.yaml --evidence none
    see: [durability, replication-not-backup]
    sources: [{cite: sre16, at: "ch. 26"}, {cite: s3-lock}]
