chapter: Consistency
pages:
  - id: cap-theorem
    title: The CAP theorem
    words: [cap, brewer's theorem, cp, ap, cp vs ap, cp or ap, partition tolerance, network partition, netsplit, consistency vs availability, partition tolerance strategies, cap theorem application]
    linked: [CAP theorem]
    is: >-
      During a network partition, a replicated object cannot be both linearizable and available at every working node.
      You choose per operation, and the choice applies only while the partition lasts; you cannot opt out of partitions.
    how:
      - A network partition separates two replicas. A client writes to one of them.
      - Another client reads from the other replica, which cannot have received the write.
      - >-
        That replica either rejects the read or blocks (CP), or returns its local value (AP). There is no third option.
      - >-
        With majority quorums, CP stops only the nodes that cannot reach a majority. With AP, both sides stay available
        and must be reconciled afterward.
    take:
      - "CP: a wrong result would violate an invariant, such as a unique name, a minimum balance or a lock."
      - "AP: changes can be merged or stale data is harmless, as with carts, feeds and counters."
    avoid:
      - You want a single label for a whole product. The behavior depends on the settings and the type of read.
    traps:
      - In CAP, availability means that every working node responds. A CP system can still have 99.99% uptime.
      - You can combine CP writes with AP reads, but the object is then no longer linearizable.
      - >-
        Some weaker models are affected too: sequential consistency, snapshot isolation and serializability are also
        unavailable to some clients during a partition. Read committed can stay available, and so can causal consistency
        if each client sticks to one replica.
    costs: CP makes the minority side unavailable. AP allows stale reads and conflicts.
    measured: [partition]
    used_by: >-
      etcd and Spanner reject requests on the side without a majority, unless you request stale reads. Cassandra at
      consistency level ONE responds wherever a replica is reachable.
    run:
      The isolated region is unavailable: dsdesign simulate playground.yaml --operation everywhere --protocol raft --fault partition
      Every client gets a response, but reads are stale: dsdesign simulate playground.yaml --operation everywhere --protocol multi-leader --fault partition
    see: [pacelc, consistency-models, cap-stance]
    sources: [{cite: gl02}, {cite: brewer12}, {cite: hat}]

  - id: pacelc
    title: PACELC
    words: [latency vs consistency, calm, calm theorem, coordination avoidance, invariant confluence, cap and pacelc]
    linked: [PACELC]
    is: >-
      If there is a Partition, choose Availability or Consistency; Else, choose Latency or Consistency. The second
      trade-off affects every request, so it usually matters more than the first.
    how:
      - >-
        A response that must be consistent with other replicas has to wait for some of them, which takes at least one
        round trip.
      - A response from only the nearest replica is fast, but may be stale.
      - >-
        For each operation, ask whether it needs coordination at all. It does not if any two valid states merge into a
        valid state (invariant confluence).
      - >-
        Adding to a set or generating a random ID needs no coordination. Claiming a specific name or the last item in
        stock does.
    take:
      - Choose consistency if the operation enforces such an invariant. Place its quorum near its users.
      - Choose latency if the operation only displays data, or if its changes can be merged.
    avoid:
      - >-
        Do not choose consistency if the latency target is below the round-trip time to the quorum. No tuning can meet
        that target.
    traps:
      - The classification applies to an operation and its settings, not to a product.
      - >-
        Assigning each key a home region, or each region a share of the stock (escrow), avoids most cross-region round
        trips and preserves the invariant.
      - A home region keeps a value unique only if the home follows from the value, and not from who claims it.
      - >-
        During a partition, you can accept a claim as pending, and confirm or reject it later. Money that is paid out
        meanwhile can be lost, so limit the amount.
    costs: Coordination takes milliseconds across zones, and tens to hundreds of milliseconds across regions.
    measured: [region-loss]
    used_by: >-
      In 2012, Abadi classified the default configurations of Dynamo, Cassandra and Riak as PA/EL, and VoltDB and
      Megastore as PC/EC.
    run:
      Every response waits for a second region: dsdesign simulate playground.yaml --operation everywhere --protocol raft
      No response waits for another region: dsdesign simulate playground.yaml --operation everywhere --protocol multi-leader
    see: [cap-theorem, escrow]
    sources: [{cite: abadi12}, {cite: bailis15}, {cite: ha20}, {cite: brewer12}, {cite: helland09}]

  - id: consistency-models
    title: Consistency models
    words: [consistency, consistency spectrum, consistency level, choosing your consistency model, weak consistency, strong vs eventual consistency]
    is: >-
      A consistency model defines which results clients may observe when data is replicated. The models form a partial
      order, not a spectrum: in many pairs, neither model is stronger.
    how:
      - Identify the invariant that the operation must preserve, and the anomalies that its users must never see.
      - >-
        If concurrent changes can violate the invariant, a multi-item invariant needs `serializability`, and a
        single-item invariant needs `linearizability`.
      - If only the order of related changes matters, `causal-consistency` is enough.
      - If users only need to see their own changes, use `session-guarantees`.
      - Otherwise, use `eventual-consistency` with a well-defined merge strategy.
    drawing: |2
                 strict serializable           arrows mean "implies"
                 /                 \
                v                   v
          serializable         linearizable -> sequential -> causal
                |                                              |
                v                                              v
         snapshot isolation -> read committed         session guarantees
    take:
      - For each operation, choose the weakest model that preserves its invariant.
    avoid:
      - You are choosing by business domain alone. A transfer and a list of past payments need different models.
    traps:
      - Serializable does not imply linearizable, or vice versa.
      - >-
        A read path is only as strong as its weakest component: a cache in front of a linearizable store returns stale
        reads.
      - Vendors use the same names for different guarantees. Check what your product provides with your settings.
    costs: >-
      Sequential consistency, snapshot isolation and all stronger models need round trips to other replicas, and are
      unavailable to some clients during a partition. A single replica can serve causal consistency, session guarantees
      and read committed.
    used_by: Azure Cosmos DB defines five levels. Cassandra, MongoDB and DynamoDB let you choose per request.
    run:
      A product's guarantees with these settings: dsdesign products show mongodb --settings w=1 readConcern=majority
    see: [isolation-levels, consistency-model]
    sources: [{cite: jepsen}, {cite: hat}, {cite: terry13}]

  - id: linearizability
    title: Linearizability
    words: [strong consistency, strongly consistent, atomic consistency, linearizable reads, read index, linearization point, linearizable consistency, lightweight transactions, lwt, consistent reads]
    linked: [linearizable, linearizability]
    is: >-
      Each operation on an object appears to take effect at a single instant between its request and its response. A
      read therefore sees every write, from any client, that was acknowledged before the read began.
    how:
      - A single leader, or overlapping quorums, order the writes.
      - A write is acknowledged only when every later leader or quorum is guaranteed to see it.
      - >-
        Before serving a read, the leader verifies that it is still the leader, either with a round trip to a majority
        (read index) or with a lease that relies on bounded clock drift.
      - >-
        In a leaderless system, a read writes the newest value back to a quorum before returning it. This supports reads
        and writes, but not compare-and-set.
    take:
      - You need locks, elections, unique names or compare-and-set, or clients notify each other of their writes.
    avoid:
      - An invariant spans several objects. That requires `serializability`.
      - Every region must stay available during a network partition.
    traps:
      - Reading from the leader is not enough, because a deposed leader does not know that it has been replaced.
      - "R + W > N is not enough: while a write is in flight, one read can see it and a later read can miss it."
      - A linearizable read followed by a linearizable write is still a race condition. Use compare-and-set.
      - ZooKeeper's writes are linearizable; its reads are local and may be stale.
    costs: One round trip to a majority per write, and per read unless you rely on leases.
    measured: [reads-in-partition]
    used_by: >-
      etcd by default, Consul in its `consistent` mode, Cassandra's lightweight transactions at `SERIAL` within a
      partition.
    run:
      No stale reads, even though the leader is isolated: dsdesign simulate playground.yaml --operation everywhere --protocol raft --fault leader-cut
    see: [sequential-consistency, quorum, raft]
    sources: [{cite: hw90}, {cite: abd95}, {cite: ongaro14, at: "§6.4"}, {cite: zkdoc}]

  - id: sequential-consistency
    title: Sequential consistency
    words: [sequential, sequentially consistent]
    linked: [sequential consistency]
    is: >-
      All clients see operations in the same order, which preserves each client's program order. Unlike linearizability,
      this order need not match real time, so a read may be arbitrarily stale.
    how:
      - All writes go through a single ordered log.
      - Each replica applies the log in order and serves reads from its local state.
      - A read waits until the replica has the client's own writes and everything that the client has already seen.
    take:
      - All clients must see the same sequence and a delay is harmless, as with configuration and membership.
    avoid:
      - Clients communicate outside the store. A client that is told about a write may not see it.
    traps:
      - >-
        Sequential consistency is not composable: two objects that are each sequentially consistent may not be
        sequentially consistent together.
      - It is not available during a network partition, because writes still need agreement.
      - "CockroachDB is often cited as an example, but its guarantee is a different one: serializable transactions."
    costs: >-
      Either reads or writes can be local, but not both: a read and a write together take at least one message delay.
    used_by: ZooKeeper, where writes go through the leader and each server serves reads locally.
    run:
      What ZooKeeper guarantees: dsdesign products show zookeeper
    see: [linearizability, causal-consistency]
    sources: [{cite: lamport79}, {cite: aw94}, {cite: ls88}, {cite: zkdoc}]

  - id: causal-consistency
    title: Causal consistency
    words: [causal, causality, causal order, causal+, causal plus consistency, causal ordering, causal broadcast]
    linked: [causal consistency]
    is: >-
      No client sees an effect before its cause: if a client makes or sees one write and then makes another, all clients
      see them in that order. Concurrent writes may be seen in different orders.
    how:
      - Each write carries its causal dependencies, often as a vector of counters.
      - A replica delays a write until it has all of those dependencies.
      - >-
        A client either sticks to one replica or passes its vector to the next replica, which waits until it has caught
        up.
      - >-
        Concurrent writes need a merge rule, or replicas diverge permanently. With a merge rule, the model is called
        causal+.
    take:
      - >-
        A reply must not appear before its question and every region must stay available during a partition, as in chat,
        comments and feeds.
    avoid:
      - An invariant such as uniqueness or a lower bound must hold. Two concurrent writes can each pass the check.
    traps:
      - >-
        It does not prevent lost updates, and on its own it does not make a shared document converge. That requires a
        `crdt`.
      - It does not track causality outside the store, such as a phone call or a request through another service.
      - Cassandra has no causal mode; its lightweight transactions are linearizable.
    costs: >-
      No cross-region round trip, but each write carries metadata, and other replicas expose a write only after all its
      dependencies have arrived.
    measured: [reordered-replication]
    used_by: >-
      MongoDB's causally consistent sessions, which use read and write concern `majority`, so their writes do wait for
      other replicas. COPS is a research example.
    run:
      The cost of tracking causality: dsdesign bench version-vector --rounds 1
    see: [session-guarantees, vector-clock]
    sources: [{cite: ahamad95}, {cite: cops11}, {cite: mongocc}]

  - id: session-guarantees
    title: Session guarantees
    words: [session consistency, read your own writes, ryw, read after write, read-after-write consistency, read-your-writes consistency, monotonic writes, writes follow reads, pram, sticky sessions, read my writes, monotonic read consistency, session-based caching]
    linked: [read your writes, monotonic reads, session guarantee]
    is: >-
      Session guarantees are four guarantees about what a single client sees when it reads from lagging replicas. They
      keep a user's own edit from disappearing after a reload.
    how:
      - "Read your writes: a read sees the session's earlier writes."
      - "Monotonic reads: a read never returns an earlier state than a previous read did."
      - "Monotonic writes: every replica applies the session's writes in the order they were issued."
      - "Writes follow reads: a write is ordered after the writes that the session has read."
      - >-
        To implement them, return the log position of each write or read to the client. A replica responds only once it
        has reached that position; otherwise it waits or forwards the request.
    take:
      - "Users read data that they have just changed from followers or caches: profiles, settings, their own posts."
    avoid:
      - Other clients must see the write immediately. That requires `linearizability`.
    traps:
      - >-
        Reading from the leader for a few seconds after a write works only while replication lag is shorter than that
        window.
      - Pinning a user to one replica stops working when the replica fails or the user switches devices.
      - Eventual consistency implies none of the four guarantees.
    costs: >-
      One token per session, and some reads have to wait. During a partition, read-your-writes holds only for clients
      that can still reach a replica that has their writes.
    used_by: >-
      Azure Cosmos DB's session level, if clients pass the session token along; MongoDB's causal sessions; Neo4j's
      bookmarks.
    run:
      A follower read misses the preceding write: dsdesign simulate playground.yaml --replay stale-read:show-profile:1
      How often a leaderless read misses a recent write: dsdesign calc staleness -n 3 -r 1 -w 1 --fit lnkd-disk
    see: [replication-lag, causal-consistency]
    sources: [{cite: terry94}, {cite: hat}, {cite: cosmos}]

  - id: replication-lag
    title: Replication lag and bounded staleness
    words: [replica lag, stale reads, staleness, follower reads, read replica, consistent prefix, bounded staleness consistency, read-only replica, read path]
    linked: [replication lag, bounded staleness]
    is: >-
      A follower applies the leader's writes with a delay, so follower reads are stale. Bounded staleness guarantees
      that they lag by at most a given number of seconds or versions.
    how:
      - >-
        The leader ships its log, and each follower applies it in order. A reader sees an earlier state with no gaps
        (consistent prefix).
      - To bound staleness, the follower tracks the time up to which it has every write.
      - If it is too far behind, it rejects or forwards the read. Alternatively, the leader throttles writes.
      - >-
        To read its own writes, a client sends the log position of its last write. A lagging follower waits or forwards
        the read.
      - For the latest value, read from the leader, which must first confirm its leadership with a majority or a lease.
    take:
      - Reads outnumber writes or originate far from the leader, and you can specify the acceptable staleness.
    avoid:
      - A write depends on the value, as with a balance check.
    traps:
      - >-
        Lag is unbounded unless you enforce a limit. It peaks under load and after a restart, when followers are needed
        most.
      - If a partition lasts longer than the staleness bound, you cannot have both the bound and availability.
      - Successive reads from different followers can go back in time. There is no consistent prefix across shards.
    costs: Reads are local but stale, and you need an alert on replication lag.
    measured: [reads-in-partition]
    used_by: >-
      PostgreSQL and MySQL read replicas have no staleness bound by default. Spanner and Azure Cosmos DB offer one.
    run:
      How long a write takes to become visible in a leaderless store: dsdesign calc staleness -n 3 -r 1 -w 1 --fit lnkd-disk --compare
    see: [session-guarantees, linearizability, primary-backup]
    sources: [{cite: terry13}, {cite: terry94}, {cite: ongaro14, at: "§6.4"}, {cite: pbs12}, {cite: spanner-tb}, {cite: cosmos}]

  - id: eventual-consistency
    title: Eventual consistency
    words: [eventual, eventually consistent, base, convergence]
    linked: [eventual consistency]
    is: >-
      If writes stop, all replicas converge to the same value. The model does not define when they converge, to which
      value, or what reads return in the meantime.
    how:
      - A replica accepts a write and responds immediately.
      - It propagates the write in the background, and periodic comparison repairs any missed writes.
      - >-
        When writes conflict, every replica applies the same rule: the latest timestamp wins, both versions are kept, or
        they are merged.
    take:
      - >-
        Stale data is harmless and availability matters more, as with feeds, metrics, search indexes and content
        delivery.
    avoid:
      - A decision depends on the value, or an invariant must hold across writers.
    traps:
      - >-
        Convergence does not prevent data loss: with `last-writer-wins`, replicas converge by discarding acknowledged
        writes.
      - Users expect to see their own changes. Add `session-guarantees`.
      - >-
        S3 is no longer an example: its reads have been strongly consistent since December 2020. DynamoDB offers
        strongly consistent reads on request, except on global secondary indexes.
    costs: >-
      Eventual consistency has the lowest latency and the highest availability, but the application must handle stale
      and conflicting values.
    measured: [partition]
    used_by: DNS, Cassandra at consistency level ONE, DynamoDB's default reads, and every asynchronous replica.
    run:
      Count the stale reads: dsdesign simulate playground.yaml --operation everywhere --protocol multi-leader --fault partition
    see: [crdt, replication-lag]
    sources: [{cite: vogels09}, {cite: bg13}, {cite: s3sc}, {cite: ddb-rc}]
