# Editor hints for the spec's JSON Schema. `words` explains each allowed value of a field, keyed by RECORD.KEY,
# with records named as in the schema's $defs. `snippets` lists the completions offered for each record.

words:
  deployment.platform:
    cluster: A scheduler such as Kubernetes places instances on several machines.
    single-host: Everything runs on one machine, as with Compose.
    managed: A cloud provider runs it.
  deployment.storage:
    persistent: A volume that outlives the instance.
    anonymous: An unnamed volume, which is detached when the container is removed.
    ephemeral: Storage that is deleted with the instance.
  deployment.spread:
    required: Instances never share a machine.
    preferred: Instances share a machine only if no other machine is available.
    none: Nothing keeps instances apart.
    same-machine: All instances are pinned to one machine.
  description.priorities:
    correctness: No incorrect or inconsistent data.
    availability: Requests are served even when components fail.
    latency: Responses are fast.
    durability: Acknowledged writes are not lost.
    cost: Few machines and little network traffic.
    simplicity: Few components and few concepts.
    maintainability: Easy to change and to operate.
    time-to-market: Quick to build.
  operation.retries:
    none: A failed request is not retried.
    unbounded: A failed request is retried until it succeeds.
  region.kind:
    device: A phone, browser or other device that is often offline.
    site: A shop, factory or vehicle with its own servers.
    clients: An area that has only clients.
  system.stage:
    greenfield: Not built yet, so every choice is still open.
    production: In use.
    legacy: In use, and due to be replaced.
  team.skills:
    none: No one on the team has used it.
    basic: Someone on the team has tried it.
    working: The team uses it daily.
    expert: Someone on the team has recovered it after a failure.
  requirements.consistency: &models
    strict-serializable: Transactions appear to run one at a time, in an order consistent with real time.
    serializable: Transactions appear to run one at a time, in some order.
    repeatable-read: Serializable, except that predicate reads can see new rows (phantoms).
    snapshot-isolation: Each transaction reads one snapshot. If two concurrently write the same item, one aborts.
    parallel-snapshot-isolation: Snapshot isolation in which sites may see unrelated commits in different orders.
    strong-snapshot-isolation: Snapshot isolation in which a snapshot includes everything committed before it began.
    strong-session-snapshot-isolation: Snapshot isolation in which a snapshot includes the session's earlier commits.
    strong-session-serializable: Serializable, in an order that preserves the order within each session.
    cursor-stability: Read committed, and no other transaction can change an item between its read and its write.
    monotonic-atomic-view: Once a transaction sees one write of another transaction, it sees all of that transaction's writes.
    read-atomic: A transaction sees either all or none of another transaction's writes.
    read-committed: Reads see only committed writes.
    read-uncommitted: Reads may see uncommitted writes.
    consistent-view: A transaction that depends on another sees all of that transaction's writes.
    linearizable: Each operation on an item takes effect at a single instant between its request and its response.
    sequential: All clients see one order of operations that preserves each client's order, but may lag real time.
    causal: No client sees an effect before its cause.
    pram: All clients see each client's writes in the order in which that client made them.
    read-your-writes: &own A client sees its own writes.
    monotonic-reads: &forward A client never sees an older state than it has already seen.
    monotonic-writes: &ordered A client's writes take effect in the order in which it made them.
    writes-follow-reads: &after A client's write takes effect after the writes that it has read.
    bounded-staleness: Reads lag by at most a specified time or number of versions.
    consistent-prefix: Reads see all writes up to some point, without gaps.
    eventual: Replicas converge some time after writes stop.
    strong-eventual: Replicas that have received the same writes have the same state.
    update-serializable: Transactions that write are serializable, but readers may disagree on their order.
  guarantees.reads: *models
  guarantees.writes: *models
  guarantees.isolation: *models
  operation.isolation: *models
  requirements.session:
    {read-your-writes: *own, monotonic-reads: *forward, monotonic-writes: *ordered, writes-follow-reads: *after}
  requirements.staleness: {any: Staleness does not matter.}
  requirements.data_loss: &no-loss {none: No acknowledged write may be lost (RPO 0).}
  rpo-tiers.node: *no-loss
  rpo-tiers.zone: *no-loss
  rpo-tiers.region: *no-loss
  requirements.ordering:
    none: Any order is acceptable.
    per-key: Effects on the same key are ordered.
    causal: No effect is visible before its cause.
    total: All effects have a single order.
  requirements.atomicity:
    all-or-nothing: Either all effects apply or none does.
    eventual: All effects eventually apply or are compensated.
    none: The effects may apply partially.
  requirements.on_partition:
    refuse: Reject requests rather than allow replicas to diverge.
    continue: Serve requests on both sides, and reconcile later.
  requirements.survive:
    node: The failure of one machine.
    zone: The failure of all machines in one zone.
    region: The failure of all machines in one region.
    power-loss: All machines stop simultaneously and restart with their disks.
  topology.fault_model:
    crash: A faulty node stops permanently.
    crash-recovery: A faulty node stops, and may restart with its persisted state.
    omission: A faulty node may also drop messages.
    byzantine: A faulty node may behave arbitrarily, including maliciously.
  topology.trust:
    single-organization: One organization operates all nodes.
    multi-organization: Several known organizations each operate some of the nodes.
    public: Anyone can operate a node.
  clock-description.sync:
    none: The clocks are not synchronized and drift apart.
    ntp: The Network Time Protocol.
    chrony: The chrony daemon.
    ptp: The Precision Time Protocol.
    truetime: Google's TrueTime, which reports an error bound.
    clockbound: Amazon's ClockBound, which reports an error bound.
  clock-description.leap:
    step: The clock repeats a second.
    smear: The extra second is spread over several hours.
  failover.mode: &failover-modes
    automatic: Software triggers the failover.
    manual: An operator triggers the failover.
    none: There is no failover.
  failover.region_mode: *failover-modes
  failover.fencing:
    none: The old primary is not fenced.
    token: Resources reject requests from a primary with an older term.
    stonith: The old primary is powered off first.
    lease: The old primary steps down when its lease expires.
  health-check.depth:
    none: There is no health check.
    liveness: Checks that the process is running.
    shallow: Checks that the process responds.
    deep: Also checks its dependencies.
    end-to-end: Checks that a complete request succeeds.
  health-check.seen_from:
    itself: The component reports its own health.
    peers: Other instances check it.
    clients: Its clients check it.
  capacity.survives_loss_of: {node: One machine., zone: One zone., region: One region.}
  service.on_bad_input: &bad
    stop: Processing blocks on the bad input.
    quarantine: The input is quarantined and processing continues.
    skip: The input is dropped and processing continues.
    crash: The process exits.
  store.on_bad_input: *bad
  service.failover_tested: &tried {never: It has never been tested.}
  service.full_restart_tested: *tried
  store.failover_tested: *tried
  store.full_restart_tested: *tried
  queue.bound: {none: The queue is unbounded.}
  queue.overflow:
    shed: New work is rejected, and the sender is notified.
    block: Senders wait.
    drop: Work is discarded.
    grow: The queue uses more memory.
  limit.grows:
    linear: Usage doubles when the system doubles in size.
    quadratic: Usage quadruples when the system doubles in size.
  integrity-checks.checksums:
    end-to-end: Computed by the writer and verified by the reader.
    at-rest: Computed for data on disk.
    hop-by-hop: On each link, recomputed at every hop.
    none: There are no checksums.
  store.per:
    region: One instance in each region.
    zone: One instance in each zone.
    instance: Each instance of a service has its own copy, for example on a local disk.
    process: Each process has its own copy, in memory.
  store.replication_slots:
    active: A consumer reads the slot.
    inactive: The slot's consumer has stopped or was removed.
  store.backups: {none: The store has no backups.}
  store.role:
    source-of-truth: Holds the authoritative data.
    cache: Holds a copy of the data for faster reads.
    search-index: Holds a copy of the data for searching.
    derived: Holds data that can be recomputed.
    broker: Delivers messages.
    coordination: Holds lock, leader or membership state.
    blob: Holds files.
  replica.role:
    leader: Accepts writes.
    follower: Replicates from the leader.
    voter: Counts toward a quorum.
    learner: Holds data but does not vote.
    witness: Votes but holds no data.
    standby: Waits to take over.
  guarantees.replication: &replication
    none: The data is not replicated.
    async: A write is replicated after it is acknowledged.
    semi-sync: A write waits for at least one replica.
    sync: A write waits for the replicas.
    quorum: A write waits for a specified number of replicas, and there is no leader.
    raft: A majority agrees on each write, using Raft.
    paxos: A majority agrees on each write, using Paxos.
    bft: More than two thirds of the nodes agree on each write, even if some are Byzantine.
  store.replication: *replication
  guarantees.flush:
    each-write: Before the write is acknowledged.
    interval: Some time after the write is acknowledged.
    none: Never; the data is only in memory.
  guarantees.fails_over:
    majority: A majority elects the new leader.
    any-replica: Any surviving replica can take over.
    manual: An operator chooses the new leader.
    none: No replica can take over.
  cache-policy.invalidation:
    before-ack: Before the write is acknowledged.
    stream: When a change stream reports the write.
    ttl: When the entry's TTL expires.
    none: Entries are never invalidated.
  data-item.class:
    money: Balances and payments.
    inventory: Stock levels.
    uniqueness: Names or numbers that can have only one owner.
    coordination: Leadership and lock ownership.
    order: Orders and their states.
    booking: Reservations, such as a seat, a hotel room or a time slot.
    feed: Timelines built for each reader.
    analytics: Statistics about past activity.
    content: Pages, posts and catalog entries.
    preferences: A user's settings.
    messages: Messages between users.
    collaborative-document: Documents that several users edit concurrently.
    comments: Comments and replies.
    cart: Items that a customer intends to buy.
    counter: Likes, views and other counts.
    session: The state of a user's session.
    configuration: Settings that control the system.
    identity: Accounts, credentials and permissions.
    audit-log: The record of who did what.
    search: An index built from other data.
    telemetry: Measurements and logs.
    blob: Files.
    other: None of these.
  data-item.type:
    register: A single value that each write replaces.
    counter: A number that is updated by adding to it.
    set: Elements are added and removed.
    map: The value of each key is updated separately.
    sequence: Elements are inserted at specific positions.
    log: Entries are appended.
    graph: Nodes and the edges between them.
    blob: Bytes that are written as a whole.
  data-item.invariants:
    non-negative: The value never falls below zero.
    upper-bound: The value never exceeds a limit.
    unique: No two items have the same value.
    referential: Every referenced item exists.
    sum-preserved: An amount removed from one item is added to another.
    sequential-id: Numbers are consecutive, without gaps.
    exactly-one: Exactly one item exists at all times.
    monotonic: The value never goes backward.
    balanced: Debits equal credits.
  data-item.conflict:
    reject: One of the conflicting writes fails.
    last-writer-wins: The write with the later timestamp is kept, and the other is lost.
    merge: The data type merges the writes.
    application: Your code receives both versions.
  data-item.timestamps:
    wall-clock: The writer's wall clock.
    logical: A counter that respects causality.
    hybrid: Wall-clock time combined with a logical counter.
    server: The store's clock.
  data-item.home: {per-item: Each item is written in only one region.}
  operation.coordinated_by:
    2pc: "Two-phase commit: all participants prepare, and then all commit."
    saga-orchestration: A coordinator runs the steps, and compensates them on failure.
    saga-choreography: Each step triggers the next with an event.
    tcc: "Try-confirm-cancel: all participants reserve first, and then all confirm or all cancel."
    local-transaction: A single transaction in a single store.
    database-transaction: A single transaction that the database coordinates across its shards.
    none: The steps run in sequence without coordination.
  operation.progress:
    durable: In a store, so it survives a crash.
    memory: In the memory of the process.
    none: Progress is not recorded.
  operation.session_by:
    leader: The client reads from the leader.
    position: The client sends the position of its last write with each read.
    sticky: The client always uses the same replica.
    none: There is no such mechanism.
    overlay: The client merges its own writes into what it reads.
  operation.verified_by:
    signature: The store accepts a result only with the signed response of each third party.
    replicas: Every replica computes the result again.
  operation.guard: &guards
    none: There is no concurrency control.
    constraint: The store checks a constraint.
    unique-index: The store rejects a duplicate key.
    compare-and-set: The write applies only if the value has not changed since it was read.
    row-lock: The rows are locked when they are read.
    serializable: The read and the write run in a serializable transaction.
    single-writer: The item has only one writer.
    version: The write applies only if its version is newer than the stored one.
  step.guard: *guards
  operation.update: &updates
    increment: The store adds to the current value atomically.
    decrement: The store subtracts from the current value atomically.
    append: Each write inserts a new row or entry.
    overwrite: The write replaces the stored value.
    upsert: The write inserts or replaces one element, by its key.
    insert: The same as `append`.
    insert-if-absent: The store skips the insert if the row exists.
    delete: The write removes the row.
  step.update: *updates
  write.update: *updates
  write.guard: *guards
  read.otherwise: &mismatches
    stop: Roll back the transaction and acknowledge the work.
    retry: Roll back the transaction without acknowledging the work.
    continue: Skip this access and run the remaining ones.
  write.otherwise: *mismatches
  read.query:
    key: Looks up rows by an exact value.
    list: Reads a range of rows in order, such as one page.
    rank: Reads the top rows by a changing score, or the position of one row.
    aggregate: Sums or groups many rows.
    text: Searches the words of a text.
    vector: Finds the nearest vectors.
    location: Finds rows near a point or within an area.
  data-item.data_loss:
    none: No acknowledged write may be lost (RPO 0).
    any: All of the data may be lost.
  data-item.tombstones: {forever: A tombstone is never removed., none: A delete leaves no tombstone.}
  data-item.keep_for: {forever: The items are permanent.}
  destinations.concurrency: {unbounded: One destination can occupy any number of workers.}
  operation.tolerates: &tolerances
    duplicate: Repeating the effect is harmless.
    loss: Losing the effect is harmless.
  step.tolerates: *tolerances
  step.when:
    error: After another step is rejected or times out.
    rejected: After another step definitely fails.
    timeout: After a call times out, so that its outcome is unknown.
    exhausted: After the last of the attempts has failed.
    after-undo: After any error, once the compensations have run.
  step.on_error:
    fail: A failure of the step is a failure of the operation.
    ignore: The operation logs the error and continues with its next step.
  retry-policy.by:
    caller: The caller, broker or poll runs the whole operation again.
    operation: The operation repeats only the call or write that failed.
  coordination.release:
    if-owner: The lock is deleted only if it still has the holder's token.
    unconditional: The lock is deleted whoever holds it.
  coordination.on_loss:
    exit: The process exits and is restarted.
    reacquire: The process stops its work and competes for the lock again.
    idle: The process stops its work and does not compete again.
    continue: The process keeps working.
  consumption.unique:
    until-start: A new job for the entity is dropped while another one waits.
    until-done: A new job for the entity is dropped while another one waits or runs.
  step.on_timeout:
    retry: Retry the call.
    undo: Treat the timeout as a failure and compensate the earlier steps.
    reconcile: Ask the callee what happened, then continue or compensate.
    escalate: Never repeat the call. A person finds out what happened, also after a crash.
  operation.fires_on:
    one-instance: A scheduler starts each run once.
    loop: Every process runs a loop, which waits for `every` only if there is no work.
    every-instance: Each process runs its own timer. Without `every`, each process runs the operation at startup.
    several-schedulers: Two or more schedulers, such as one in each deployment, start each run.
  operation.call_timeout: {none: Calls have no timeout and can wait indefinitely.}
  operation.ack:
    before-processing: The operation responds first and does the work in the background.
    after-processing: The operation responds when the work is done.
  operation.on_error:
    fail: The operation reports the error, so the sender can retry.
    ignore: The operation logs the error, and then reports success or acknowledges the message.
  poll.cursor:
    timestamp: Rows with a later timestamp than the previous poll saw.
    sequence: Rows with a higher sequence number than the previous poll saw.
    commit-order: Rows after a position that is assigned in commit order, such as a log offset.
  operation.duration_per:
    message: The duration covers one message.
    batch: The duration covers all messages that are fetched together.
  health-check.on_failure:
    restart: The instance is restarted, as after a failed liveness probe.
    remove: The instance is removed from rotation, as after a failed readiness probe.
  service.instances: {auto: The service is autoscaled without known bounds.}
  instance-range.max: {unbounded: There is no upper bound.}
  pooler.mode:
    session: A client keeps its server connection until it disconnects.
    transaction: A client keeps its server connection for one transaction.
  publication.when:
    before-commit: The event is sent while the transaction is open.
    after-commit: The event is sent after the transaction has committed.
  consumption.ack:
    before-processing: On receipt, so a crash during processing loses the message.
    after-processing: After the work is done, so a crash during processing causes a redelivery.
  coordination.scope:
    session: Until the lock is released or the connection closes.
    transaction: Until the transaction ends.
  operation.reads_from:
    leader: The replica that accepts writes.
    nearest: The nearest replica.
    follower: A replica that follows the leader.
    quorum: Enough replicas to see the latest write.
    cache: A cache.
  operation.timers:
    wall-clock: The time of day, which can jump.
    monotonic: A clock that only moves forward.
  operation.ordering_by:
    wall-clock: The sender's wall clock.
    lamport: A counter that respects causality.
    vector: One counter per node, which can detect concurrent events.
    hlc: A hybrid of wall-clock time and a logical counter.
    truetime: Wall-clock time with a known error bound, which writers wait out.
    log-offset: The position in a log.
    sequence: Numbers from a single counter.
    time-ordered-id: IDs that begin with a timestamp.
  retry-policy.attempts: {unbounded: Retry until the request succeeds.}
  retry-policy.backoff: &backoff
    none: There is no delay between attempts.
    constant: The delay between attempts is fixed.
    exponential: Each delay is a multiple of the previous one.
  publication.via:
    outbox: The event is stored in the same transaction as the data, and published from there.
    cdc: The event is derived from the store's change log.
    dual-write: The data and the event are written separately, in sequence.
    transaction: One transaction covers both the data and the event.
    event-sourcing: The event itself is the stored data.
  consumption.delivery:
    at-most-once: An event may be lost.
    at-least-once: An event may be delivered more than once.
    exactly-once: The broker or framework claims that each event takes effect exactly once.
  consumption.ordering: {none: Any order., per-key: Ordered for each key., total: A single order for all events.}
  coordination.purpose:
    leader-election: One process is the leader.
    mutual-exclusion: Two concurrent holders would be unsafe.
    efficiency: Two concurrent holders would only waste work.
    membership: All processes agree on the members of the group.
    configuration: All processes have the same settings.
  coordination.fencing: &token
    none: Nothing stops a stale holder.
    token: Protected resources reject a token lower than one they have already seen.
  lease.clock: {local: The holder's clock., server: The clock of the store that grants the lease.}
  failure-detection.method:
    heartbeat: Heartbeats stop arriving.
    phi-accrual: The time since the last heartbeat is improbably long, given earlier intervals.
    gossip: Nodes exchange what they know about each other.
    swim: A direct probe fails, and so do indirect probes through other nodes.
    lease: A lease is not renewed.
    health-check: A health check fails.
    none: Failures are not detected.
  failure-detection.on_suspect:
    failover: Another node takes over.
    evict: The node is removed from its group.
    alert: An operator is alerted.
    reroute: Requests are routed elsewhere.
  change.of:
    code: Software.
    configuration: Settings and flags.
    schema: The structure of stored data.
    data: The stored data itself.
    rules: Rules that software executes, such as routing or filtering rules.
  change.scope:
    global: Everything simultaneously.
    region: One region.
    zone: One zone.
    cell: One independent deployment of the system.
    canary: A small fraction, which is monitored.
    instance: One process.
  change.mixed_versions:
    compatible: The versions are known to work together.
    incompatible: The versions are known not to work together.
    untested: The versions have not been tested together.
    never: The versions never run at the same time.
  automation.does:
    failover: Fails over to another node.
    repair: Repairs data or machines.
    scale: Adds and removes capacity.
    remove: Deletes its targets, or takes them out of service.
    rebalance: Moves data or load.
    update: Deploys a new version to its targets.
    restart: Restarts its targets.
  automation.concurrency: {unbounded: All targets simultaneously.}
  automation.backoff: *backoff
  automation.checks_current_state:
    each-action: Before every action.
    once: Only when the automation starts.
    none: Never.
  automation.fencing: *token

snippets:
  description:
    - label: a spec
      body:
        dsdesign: 1
        system: {name: "${1:Shop}"}
        topology: {regions: {"${2:eu}": {zones: [a, b, c]}}}
        stores: {"${3:db}": {product: "${4:postgresql}", replicas: ["$2/a", "$2/b"]}}
        data: {"${5:order}": {store: "$3"}}
        operations: {"${6:place-order}": {writes: ["$5"]}}
  store:
    - label: a replicated store
      body:
        product: "${1:postgresql}"
        replicas: ["${2:region}/a", "$2/b", "$2/c"]
        failover: {mode: "${3:automatic}", timeout: "${4:30s}"}
  service:
    - label: an internal service
      body: {runs_in: ["${1:region}/a", "$1/b"], instances: 2}
    - label: an external service
      body: {external: true, availability: "${1:99.9%}"}
  operation:
    - label: a request
      body: {service: "$1", reads: ["$2"], writes: ["$3"], rate: "${4:100/s}"}
    - label: an event consumer
      body: {consumes: {"${1:Event}": {from: "$2", delivery: at-least-once}}, writes: ["$3"]}
  requirements:
    - label: availability, latency and data loss
      body: {availability: "${1:99.9%}", latency: {p99: "${2:300ms}"}, data_loss: "${3:none}"}
  constraints:
    - label: a monthly budget in US dollars
      body: {budget: "${1:2000}"}
  retry-policy:
    - label: retries with backoff
      body: {attempts: 3, backoff: exponential, jitter: true}
  coordination:
    - label: a lock with a lease
      body: {purpose: mutual-exclusion, store: "$1", lease: {ttl: "${2:10s}"}, fencing: "${3:none}"}
