- id: lock-without-fencing
  title: "Lock without a fencing token: a stale holder can still act"
  category: lock-without-fencing
  cause: two-holders
  severity: high
  for: coordination
  let:
    slow_work: >-
      system.operations.filter(o, o.written_stores.exists(s, s.name in coordination.protects) &&
      known(o.requirements.latency['p99']) && o.requirements.latency['p99'] >= coordination.lease.ttl)
    long_work: >-
      system.operations.filter(o, o.written_stores.exists(s, s.name in coordination.protects) &&
      o.steps.exists(s, known(s.duration) && s.duration >= coordination.lease.ttl))
    outside_callers: >-
      system.operations.filter(o, size(o.external_calls) > 0 && o.written_stores.exists(s, s.name in coordination.protects) &&
      (known(o.holds) ? o.holds == coordination.name :
      !system.operations.exists(h, known(h.holds) && h.holds == coordination.name)))
    is_never_renewed: known(coordination.lease.ttl) && !known(coordination.lease.renew_every)
    runs_out: is_never_renewed && size(slow_work) + size(long_work) > 0
    long_runs: >-
      system.operations.filter(o, known(o.holds) && o.holds == coordination.name && known(o.duration) &&
      o.duration.exists(p, o.duration[p] >= coordination.lease.ttl))
    run_outlasts: is_never_renewed && size(long_runs) > 0
    longest_run: times(duration('1s'), max_of(long_runs[0].duration.map(p, seconds(long_runs[0].duration[p]))))
    renewal: times(coordination.lease.ttl, 0.25)
    has_one_writer: &has_one_writer >-
      size(coordination.protects) == 1 && size(coordination.protected_stores) == 1 &&
      size(coordination.protected_stores[0].writers) == 1
  refuted_by: mutual-exclusion
  when:
    - coordination.excludes
    - size(coordination.protects) > 0
    - none: known(coordination.store) && coordination.store.in_process
    # A lock that never expires is lost only with its store's data, which lock-store-forgets-grants covers.
    - none: known(coordination.expires) && !coordination.expires
    # A database releases its own lock only by ending the session or transaction that the writes would use.
    - none:
        - >-
          known(coordination.scope) && coordination.scope in ['session', 'transaction'] &&
          !known(coordination.lease.ttl) && known(coordination.store) &&
          coordination.protects.all(p, p == coordination.store.name) && (coordination.scope == 'transaction' ||
          !known(coordination.store.pooler.mode) || coordination.store.pooler.mode == 'session')
  unless:
    - coordination.fencing != 'none'
    - coordination.may_err
  pressing: runs_out || run_outlasts
  caution:
    - if: runs_out && !run_outlasts && !coordination.could_be_a_row
      also: Renew {coordination.name} while the work is running, and stop if a renewal fails.
  message:
    - if: run_outlasts
      say: >-
        A {longest_run} run of {long_runs[0].name} outlasts the {coordination.lease.ttl} lease on {coordination.name}, so
        a second holder starts the same work. Both processes then modify {coordination.protects[0]}.
    - if: runs_out && size(long_work) > 0
      say: >-
        A step of {long_work[0].name} outlasts the {coordination.lease.ttl} lease on {coordination.name}, so a second
        holder starts the same work. Both processes then modify {coordination.protects[0]}.
    - if: runs_out
      say: >-
        {slow_work[0].name} can take {slow_work[0].requirements.latency['p99']} and {coordination.name} expires after
        {coordination.lease.ttl}, so a second process can acquire the lock while the first is still working. Both
        processes then modify {coordination.protects[0]}.
    - if: "!known(coordination.lease.ttl)"
      say: >-
        If the holder loses the {coordination.name} lock without noticing, for example because the server ends its
        session, a second process starts the same work. Both processes then modify {coordination.protects[0]}.
    - say: >-
        If the {coordination.name} lock expires while its holder is slow, paused or partitioned,
        a second process starts the same work. Both processes then modify
        {coordination.protects[0]}.
  why: >-
    If a lock is released on expiry or on suspected failure, two processes can both believe they hold it. Only the
    protected resource can tell the two apart, by rejecting any token older than the newest it has seen.
  instead:
    - if: coordination.needs_transaction_scope
      say: >-
        Make {coordination.name} a transaction-scoped lock, and write only in the transaction that holds it. No fencing
        token is then needed, because losing the lock aborts the writes.
      edit:
        - if: known(coordination.mechanism)
          say: ".scope: transaction; .mechanism: ~"
        - say: ".scope: transaction"
    - if:
        - coordination.only_inserts && size(coordination.protected_services) == 0
        - coordination.protected_stores.all(s, s.role != 'blob' && !s.transactions)
        - "!known(coordination.on_loss) || coordination.on_loss == 'continue'"
      say: >-
        Stop the work as soon as a renewal of {coordination.name} fails. {coordination.protects[0]} cannot check a fencing
        token when it adds a row. A paused holder can still write once, so also derive each row's ID from its content.
      fact: whether a process that has lost {coordination.name} stops
      record: ".on_loss: exit"
    - if: has_one_writer && coordination.protected_stores[0].role == 'blob'
      say: >-
        Make writes to {coordination.protects[0]} conditional on the version that was read (an ETag or generation). The
        store then rejects the second writer, which must read again. The lock only avoids wasted work, so set `purpose:
        efficiency`.
      edit: ".purpose: efficiency; operations.{coordination.protected_stores[0].writers}.guard: compare-and-set"
    - if: coordination.protected_stores.exists(s, s.role == 'blob')
      say: >-
        Make writes to {coordination.protects[0]} conditional on the version that was read (an ETag or generation), which
        acts as the fencing token. The store then rejects the second writer, with or without the lock. That writer must
        read again.
    - if: run_outlasts && coordination.protected_services.exists(s, s.external)
      say: >-
        Renew {coordination.name} every {renewal}, and before each external call, commit a claim that checks a fencing
        token. Stop if a renewal fails. An external service does not check tokens itself.
      decision: which row records the claim on each external call
      record: ".lease.renew_every: {renewal}; .fencing: token"
      pattern: intent-then-call
    - if: coordination.protected_services.exists(s, s.name == coordination.protects[0] && s.external)
      say: >-
        Before each call to {coordination.protects[0]}, commit the intended change to your own database, on the
        condition that no higher fencing token has been seen. The external service does not check tokens itself. Send
        the call with an idempotency key that stays the same across retries, or first check whether it was already
        applied.
    - if: >-
        coordination.protected_stores.exists(s, s.name == coordination.protects[0] && !s.compare_and_set &&
        !s.transactions)
      say: >-
        Include a fencing token (a number that increases with each lock acquisition) in every key, so that no holder
        overwrites another. For each item, have readers use the entry with the highest token. As configured, {coordination.protects[0]}
        has no conditional writes and cannot reject a stale holder.
    - if: run_outlasts
      say: >-
        Renew {coordination.name} every {renewal}, and have {coordination.protects[0]} check a fencing token with every
        write. Stop if a renewal fails. The token must increase with each lock acquisition.
      edit: ".lease.renew_every: {renewal}; .fencing: token"
    - if: >-
        coordination.could_be_a_row && !(known(coordination.store) && coordination.store.name in coordination.protects) &&
        coordination.store.forgets_writes
      say: &row_advice >-
        Store {coordination.name} in {coordination.protects[0]}, with an epoch that increases on each acquisition and that
        every transaction under the lock checks.
      edit: &row_lock
        - if: coordination.protected_stores.all(s, s.named_isolation != '')
          say: ".store: {coordination.protects[0]}; .mechanism: database-row; .fencing: token"
        - if: known(coordination.mechanism)
          say: ".store: {coordination.protects[0]}; .mechanism: ~; .fencing: token"
        - say: ".store: {coordination.protects[0]}; .fencing: token"
    - if: size(coordination.protected_services) == 0 && coordination.protected_stores.all(s, s.compare_and_set)
      say: >-
        Send a fencing token with every write under {coordination.name}, and have {coordination.protects[0]} reject any
        token lower than the highest it has seen. The token must increase with each lock acquisition.
    - if: coordination.protected_stores.exists(s, s.name == coordination.protects[0] && s.compare_and_set)
      say: >-
        Claim each job in {coordination.protects[0]} with a conditional update that checks a fencing token, so that only
        one process can get it. This protects the job even if two processes hold the lock. If the work takes several
        writes, send a fencing token with each one. The token must increase with each lock acquisition, and the store must
        reject any token lower than the highest it has seen.
    - say: >-
        Send a fencing token with every write, and increase it with each lock acquisition. Have
        {coordination.protects[0]} check the token atomically with the write, and reject any token lower than the
        highest it has seen. The token can be an etcd revision, a ZooKeeper zxid, a Consul lock index, a Kubernetes
        Lease's transition count, or a counter column in the database. If that is not possible, make the work
        idempotent, or replace the lock with conditional writes.
    - if:
        - known(coordination.purpose) && coordination.purpose == 'mutual-exclusion'
        - size(outside_callers) > 0 && !coordination.protected_services.exists(s, s.external)
      also: >-
        A fencing token cannot stop a call to {names(outside_callers[0].external_calls)}: if you make that call under
        the lock, first commit a claim on the item, then send an idempotency key derived from it.
    - if: run_outlasts && known(coordination.release) && coordination.release == 'unconditional'
      also: "Release the lock with an atomic compare-and-delete (`release: if-owner`)."
  edit:
    - if: "!coordination.protected_services.exists(s, s.external)"
      say: ".fencing: token"
  decision: which component checks the fencing token, and rejects a process that has lost the lock
  record: ".fencing: token"
  pattern:
    - if: coordination.protected_services.exists(s, s.external)
      say: intent-then-call
    - say: fencing-token
  except: >-
    If every write to {coordination.protects[0]} is conditional on the version that was read, that condition acts as the
    fencing token. In that case, set `fencing: token`.
  points: [coordination.fencing]
  sources: [{cite: klep16}, {cite: chubby06, at: §2.4}, {cite: etcd-why}]
  counterexample: stale-holder
  examples:
    caught:
      # A transaction pooler separates the writes from the session that holds the lock.
      - stores: {db: {product: postgresql, pooler: {mode: transaction}}}
        coordination: {job: {purpose: mutual-exclusion, store: db, scope: session, fencing: none, protects: [db]}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {write-file: {}}, coordination: {writer: {purpose: mutual-exclusion, store: locks, fencing: none, protects: [files]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: consul, role: coordination, replicas: [r/a, r/b, r/c]}}, services: {scheduler: {runs_in: [r/a, r/b]}}, operations: {run-jobs: {service: scheduler}}, coordination: {leader: {purpose: leader-election, store: locks, fencing: none, protects: [scheduler]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, services: {bank: {external: true}}, operations: {pay: {calls: [bank]}}, coordination: {payer: {purpose: mutual-exclusion, store: locks, fencing: none, protects: [bank]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {state: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, data: {placement: {store: state}}, operations: {place: {reads: [placement], writes: [placement], guard: compare-and-set}, report: {writes: [placement]}}, coordination: {planner: {purpose: leader-election, store: state, fencing: none, protects: [state]}}}
      - stores: {db: {product: postgresql}, locks: {product: etcd, role: coordination}}
        data: {charge: {store: db}}
        coordination: {rating: {purpose: mutual-exclusion, store: locks, lease: 2m, fencing: none, protects: [db]}}
        operations: {rate: {holds: rating, duration: 20m, reads: [charge], writes: [charge], guard: none}}
    allowed:
      # The lock ends with the transaction that writes.
      - stores: {db: {product: postgresql}}
        coordination: {job: {purpose: mutual-exclusion, store: db, scope: transaction, fencing: none, protects: [db]}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {write-file: {}}, coordination: {writer: {purpose: mutual-exclusion, store: locks, fencing: token, protects: [files]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {write-file: {}}, coordination: {warm-once: {purpose: efficiency, store: locks, fencing: none, protects: [files]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {write-file: {}}, coordination: {writer: {purpose: mutual-exclusion, store: locks, protects: [files]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {state: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, data: {placement: {store: state}}, operations: {place: {reads: [placement], writes: [placement], guard: compare-and-set}}, coordination: {planner: {purpose: leader-election, store: state, fencing: none, protects: [state]}}}

- id: lock-store-forgets-grants
  title: "Non-durable lock: the lock store can lose a granted lock"
  category: lock-without-fencing
  cause: two-holders
  severity: high
  for: coordination
  let:
    has_one_writer: *has_one_writer
  refuted_by: mutual-exclusion
  # The model's tokens always increase, but a store that forgets a grant can issue its token again.
  refuted_if: "!known(coordination.fencing) || coordination.fencing != 'token'"
  when:
    - coordination.excludes
    - coordination.store.forgets_writes
    # A single node has no failover target.
    - none: coordination.store.loses_acknowledged == 'failover' && coordination.store.nodes == 1
    - none: known(coordination.store) && coordination.store.in_process
  message:
    - if: coordination.store.loses_acknowledged == 'process-crash'
      say: >-
        If {coordination.store.name} restarts and loses {coordination.name}, a second process can acquire the lock while
        the first is still working.
    - say: >-
        If {coordination.store.name} fails over and loses {coordination.name}, a second process can acquire the lock
        while the first is still working.
  why: >-
    A lock is just an acknowledged write. If that write can be lost, two processes can hold the lock even without a
    pause or clock error.
  instead:
    - if: size(coordination.protects) == 0
      say: Keep {coordination.name} in a store that commits by majority quorum (etcd, ZooKeeper, Consul).
    - if: >-
        has_one_writer && (coordination.protected_stores[0].role == 'blob' || coordination.could_be_a_row &&
        known(coordination.purpose) && coordination.purpose == 'mutual-exclusion')
      say: >-
        Make the writes of {coordination.protected_stores[0].writers[0].name} conditional on the version that was read.
        Then {coordination.name} only avoids wasted work, so set `purpose: efficiency`.
      edit: ".purpose: efficiency; operations.{coordination.protected_stores[0].writers}.guard: compare-and-set"
    - if: size(coordination.protected_services) == 0 && coordination.protected_stores.all(s, s.role == 'blob')
      say: >-
        Make writes to {coordination.protects[0]} conditional on the version that was read (an ETag or generation). The
        lock then only avoids wasted work, so set `purpose: efficiency`.
      decision: whether every write under the lock can be conditional
      record: ".purpose: efficiency; operations.{coordination.protected_stores[0].writers}.guard: compare-and-set"
    - if: coordination.could_be_a_row && !(known(coordination.store) && coordination.store.name in coordination.protects)
      say: >-
        Store {coordination.name} in {coordination.protects[0]}, with an epoch that increases on each acquisition and that
        every transaction under the lock checks. If two concurrent holders are harmless, set `purpose: efficiency`.
      edit: *row_lock
    - say: >-
        Keep {coordination.name} in a store that commits by majority quorum and issues increasing tokens (etcd,
        ZooKeeper, Consul), and include the token or a condition in each write to {coordination.protects[0]} so that a
        stale holder is rejected. If two concurrent holders are harmless, set `purpose: efficiency`.
  decision: &which_lock_store which consensus store holds {coordination.name}
  record: &consensus_store
    - if: size(coordination.protects) == 0
      say: "stores.{coordination.name}-store: {{product: etcd, role: coordination}}; .store: {coordination.name}-store"
    - say: >-
        stores.{coordination.name}-store: {{product: etcd, role: coordination}}; .store: {coordination.name}-store;
        .fencing: token
  points: [coordination.store]
  sources: [{cite: redlock}, {cite: klep16}]
  counterexample: grant-forgotten
  examples:
    caught:
      - topology: {regions: {r: [a, b, c]}}
        stores: {db: {product: postgresql}, locks: {product: redis, replicas: [r/a, r/b, r/c], failover: automatic}}
        data: {stock: {store: db}}
        coordination: {lock: {purpose: mutual-exclusion, store: locks, lease: 30s, fencing: token, protects: [db]}}
        operations: {take: {holds: lock, reads: [stock], writes: [stock]}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: redis, role: coordination, settings: {appendonly: "yes"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: mongodb, settings: {w: 1}, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: redis, role: coordination, settings: {appendonly: "yes"}, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: efficiency, store: locks}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: zookeeper, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token}}}

- id: lock-in-a-queue-or-cache
  title: "Unsafe lock: a queue or cache is used as a lock service"
  category: lock-without-fencing
  severity: high
  for: coordination
  when:
    - coordination.excludes
    - size(coordination.protects) > 0
    - coordination.store.role in ['broker', 'cache', 'search-index']
    # Covered by lock-store-forgets-grants.
    - none: coordination.store.forgets_writes
    - none: known(coordination.store) && coordination.store.in_process
  message: >-
    The {coordination.name} lock is kept in {coordination.store.name}, a {coordination.store.role}, so a redelivered
    message or recreated entry produces a second holder. Both holders then modify {coordination.protects[0]}.
  why: >-
    An unacknowledged message is redelivered when its holder appears to have failed, and a cache can evict or refill an
    entry at any time. Neither determines who acquired the lock first, and neither issues a fencing token.
  instead:
    - if: &can_move >-
        coordination.could_be_a_row && !(known(coordination.store) && coordination.store.name in coordination.protects)
      say: *row_advice
      edit: *row_lock
    - say: >-
        Keep {coordination.name} in a coordination store or in the protected database, with a fencing token that the
        database checks.
  decision: *which_lock_store
  record: *consensus_store
  points: [coordination.store, coordination.mechanism]
  sources: [{cite: jep-rmq}, {cite: klep16}]
  counterexample: grant-forgotten
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {jobs: {product: rabbitmq, role: broker, settings: {queue_type: quorum, publisher_confirms: true}, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {change-file: {}}, coordination: {permit: {purpose: mutual-exclusion, store: jobs, protects: [files], mechanism: one-message queue}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {hot: {product: redis, role: cache, settings: {appendonly: "yes", appendfsync: always}, replicas: [r/a]}, files: {product: custom, replicas: [r/a]}}, operations: {change-file: {}}, coordination: {permit: {purpose: mutual-exclusion, store: hot, protects: [files]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, files: {product: custom, replicas: [r/a]}}, operations: {change-file: {}}, coordination: {permit: {purpose: mutual-exclusion, store: locks, protects: [files], fencing: token}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {hot: {product: redis, role: cache, settings: {appendonly: "yes", appendfsync: always}, replicas: [r/a]}, files: {product: custom, replicas: [r/a]}}, operations: {change-file: {}}, coordination: {fill-once: {purpose: efficiency, store: hot, protects: [files], fencing: none}}}

- id: token-that-nothing-grants
  title: "No fencing token source: the store issues no monotonic token"
  category: lock-without-fencing
  severity: medium
  for: coordination
  when:
    - coordination.excludes
    - coordination.fencing == 'token'
    - "!coordination.store.tokens"
    # A lock that is a row of the store that it protects increments its own epoch.
    - none: coordination.could_be_a_row && coordination.store.name in coordination.protects
    # Covered by lock-store-forgets-grants.
    - none: coordination.store.forgets_writes
  message: >-
    {coordination.name} relies on a fencing token, but {coordination.store.name} does not issue one that increases with
    every acquisition, so a stale holder can be mistaken for the current one.
  why: >-
    A separate counter, a random value or a wall-clock timestamp can repeat or decrease after a failover. A resource
    that compares such values then accepts a stale holder.
  instead:
    - if: *can_move
      say: *row_advice
      edit: *row_lock
    - say: >-
        Derive the token from the store's own ordering: a revision, a zxid, a lock index, or a column incremented in the
        transaction that grants the lock.
  decision: *which_lock_store
  record: *consensus_store
  points: [coordination.fencing, coordination.store]
  sources: [{cite: klep16}, {cite: redlock}]
  counterexample: stale-holder
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: redis, role: coordination, settings: {appendonly: "yes", appendfsync: always}, replicas: [r/a]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: cassandra, role: coordination, settings: {serial_consistency: SERIAL, write_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {orders: {product: postgresql, replicas: [r/a]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: orders, mechanism: database-row, fencing: token}}}

- id: lease-shorter-than-a-pause
  title: "Lease expiry: a process pause can outlast the lease"
  category: lease-timing
  cause: two-holders
  severity: high
  for: coordination
  refuted_by: mutual-exclusion
  when:
    - coordination.may_have_lease
    - coordination.excludes
    # An unspecified TTL or pause leaves the margin open, which raises a question.
    - coordination.lease.ttl > duration('0s') && topology.pauses.max > duration('0s')
    - none: coordination.margins.exists(m, m.kind == 'pause' && m.status == 'holds')
  unless:
    - coordination.fencing != 'none'
    - coordination.may_err
  message: >-
    If the holder of {coordination.name} pauses for {topology.pauses.max}, it can resume after its
    {coordination.lease.ttl} lease has expired, because the lease tolerates only {coordination.tolerated_pause}. It then
    runs concurrently with the next holder.
  why: A holder cannot check its lease while it is paused, or in the gap between the check and the action.
  instead: >-
    Make every resource protected by {coordination.name} reject a stale holder, using a fencing token or an idempotency
    key for the work. A longer lease only makes the problem rarer. It would have to exceed {topology.pauses.max} plus
    the longest operation under the lock, and every takeover would take that long.
  edit:
    - if: "!coordination.protected_services.exists(s, s.external)"
      say: ".fencing: token"
  decision: which component checks the fencing token, and rejects a process that has lost the lock
  record: ".fencing: token"
  pattern:
    - if: coordination.protected_services.exists(s, s.external)
      say: intent-then-call
    - say: fencing-token
  points: [coordination.lease.ttl]
  sources: [{cite: gray89}, {cite: klep16}]
  counterexample: lease-pause
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 1500ms}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: none, lease: {ttl: 1s, renew_every: 300ms}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 20s}}, stores: {locks: {product: consul, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: none, lease: {ttl: 15s}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 1500ms}}, stores: {state: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, data: {placement: {store: state}}, operations: {place: {reads: [placement], writes: [placement], guard: compare-and-set}}, coordination: {planner: {purpose: leader-election, store: state, fencing: none, protects: [state], lease: {ttl: 1s, renew_every: 300ms}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 1500ms}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: none, lease: {ttl: 15s, renew_every: 4s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, pauses: {max: 1500ms}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: efficiency, store: locks, fencing: none, lease: {ttl: 1s, renew_every: 300ms}}}}

- id: protection-expires-during-the-work
  title: "Lock expiry: the lock ends while protected work continues"
  category: lease-timing
  severity: high
  for: coordination
  let:
    # One service acquires it and another releases it. In between it protects workers or machines, not a process.
    is_handed_back_by_others: >-
      coordination.store.data.exists(d, d.writers.exists(a, d.writers.exists(b, a.service.name != b.service.name)))
  when:
    - coordination.may_have_lease
    - coordination.purpose == 'mutual-exclusion'
    - size(coordination.protected_services) > 0
    - coordination.lease.ttl >= duration('1m')
    - is_handed_back_by_others
  harm: Users who rely on {coordination.name} can lose its protection while they are still working.
  message: >-
    If {coordination.name} is not renewed for {coordination.lease.ttl}, it expires, even though the protected work may
    still be in progress. {coordination.protects[0]} then behaves as if no one were working.
  why: >-
    A dead battery or a network outage stops the renewals but not the work. Expiry is appropriate when a process holds
    the lock and its work ends with it. Here, missing renewals do not mean that it is safe to proceed.
  instead: >-
    Remove the expiry, so that {coordination.name} ends only when it is explicitly released or an operator has verified
    that no one is still working. Alert when renewals stop.
  edit: ".lease: ~; .expires: false"
  points: [coordination.lease.ttl]
  sources: [{cite: gray89}]
  counterexample: lock-expires
  examples:
    caught:
      - services: {desk: {}, phone: {}, points: {}}
        stores: {blocks: {product: etcd, role: coordination}}
        data: {block: {store: blocks, class: coordination}}
        operations: {close-track: {service: desk, writes: [block], idempotent: true}, hand-back: {service: phone, writes: [block], idempotent: true}}
        coordination: {closed-track: {purpose: mutual-exclusion, store: blocks, fencing: token, lease: {ttl: 10m, renew_every: 2m}, protects: [points]}}
      - services: {office: {}, tablet: {}, conveyor: {}}
        stores: {locks: {product: zookeeper, role: coordination}}
        data: {stop: {store: locks, class: coordination}}
        operations: {stop-belt: {service: office, writes: [stop], idempotent: true}, release-belt: {service: tablet, writes: [stop], idempotent: true}}
        coordination: {maintenance: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 5m, renew_every: 1m}, protects: [conveyor]}}
    allowed:
      - services: {desk: {}, phone: {}, points: {}}
        stores: {blocks: {product: etcd, role: coordination}}
        data: {block: {store: blocks, class: coordination}}
        operations: {close-track: {service: desk, writes: [block], idempotent: true}, hand-back: {service: phone, writes: [block], idempotent: true}}
        coordination: {closed-track: {purpose: mutual-exclusion, store: blocks, fencing: token, protects: [points]}}
      - services: {worker: {}, bank: {external: true}}
        stores: {locks: {product: etcd, role: coordination}}
        data: {claim: {store: locks, class: coordination}}
        operations: {pay: {service: worker, writes: [claim], idempotent: true}, free: {service: worker, writes: [claim], idempotent: true}}
        coordination: {payer: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 10m, renew_every: 2m}, protects: [bank]}}

- id: lease-judged-by-another-clock
  title: "Clock skew: lease expiry depends on local clocks"
  category: lease-timing
  cause: lease-margins
  severity: medium
  for: coordination
  let:
    own: coordination.margins.filter(m, m.kind == 'skew')
    others: coordination.failing_margins.filter(m, m.kind != 'skew')
  when:
    - coordination.excludes || coordination.purpose == 'membership'
    - own.exists(m, m.violated)
  harm:
    - if: coordination.purpose == 'membership'
      say: A node whose clock is ahead can expire a live member of {coordination.name}.
    - say: A node whose clock is ahead can acquire {coordination.name} while the current holder still relies on it.
  message:
    - say: "{own[0].sum}"
    - {if: size(others) > 0, also: "{others[0].sum}"}
    - {if: size(others) > 1, also: "{others[1].sum}"}
  why: >-
    Each node measures the {coordination.lease.ttl} lease with its own clock. Once the skew exceeds the time left on the
    lease after a renewal, a healthy holder is no longer the only holder.
  instead: >-
    Have only the store that holds {coordination.name} decide when the lease expires, using its own clock. Compare
    elapsed time, never wall-clock times from two machines. If that is not possible: {coordination.timer_advice}
  edit: ".lease.clock: server"
  points: [coordination.lease.clock, coordination.lease.ttl]
  sources: [{cite: gray89}, {cite: klep16}]
  counterexample: clock-ahead
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}, clocks: {sync: ntp, max_offset: 25s}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 20s, renew_every: 5s, clock: local}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, clocks: {sync: none, max_offset: 2m}}, stores: {locks: {product: zookeeper, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token, lease: {ttl: 1m, clock: local}}}}
    presumed:
      - coordination: {runner: {purpose: leader-election, lease: {ttl: 15s, renew_every: 5s, clock: local}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}, clocks: {sync: ntp, max_offset: 25s}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 20s, renew_every: 5s, clock: server}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}, clocks: {sync: ntp, max_offset: 100ms}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 20s, renew_every: 5s, clock: local}}}}

- id: renewal-survives-no-loss
  title: Lease expires after a single missed renewal
  category: lease-timing
  cause: lease-margins
  severity: medium
  for: coordination
  let:
    own: coordination.margins.filter(m, m.kind == 'heartbeats')
    others: coordination.failing_margins.filter(m, m.kind != 'heartbeats')
  when:
    - coordination.is_renewed
    - "!known(coordination.tolerated_misses) || coordination.tolerated_misses == 0"
    - none: known(coordination.purpose) && coordination.purpose == 'efficiency'
  message:
    - say: "{own[0].sum}"
    - {if: size(others) > 0, also: "{others[0].sum}"}
    - {if: size(others) > 1, also: "{others[1].sum}"}
  why: >-
    To tolerate one lost renewal, the lease minus clock drift must cover two renewal intervals and a round trip. Each
    additional lost renewal requires another interval.
  instead: "{coordination.timer_advice}"
  edit: &lease_timer
    - if: known(coordination.safe_deadline)
      say: >-
        .lease.ttl: {coordination.safe_limit}; .lease.renew_every: {coordination.safe_interval};
        stores.{coordination.store.name}.settings.leaseDuration: {coordination.safe_limit};
        stores.{coordination.store.name}.settings.renewDeadline: {coordination.safe_deadline}
    - say: ".lease.ttl: {coordination.safe_limit}; .lease.renew_every: {coordination.safe_interval}"
  decision: how long a takeover may wait for the lease to expire
  record: .lease.ttl; .lease.renew_every
  points: [coordination.lease.renew_every]
  sources: [{cite: gray89}, {cite: k8sle}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 10s, renew_every: 6s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: zookeeper, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 2s, renew_every: 1s}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 10s, renew_every: 3s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 1s, renew_every: 400ms}}}}

- id: efficiency-lease-survives-no-loss
  title: "Duplicate work: a lease that only saves work expires after a single missed renewal"
  category: lease-timing
  cause: lease-margins
  severity: low
  for: coordination
  let:
    own: coordination.margins.filter(m, m.kind == 'heartbeats')
  when:
    - coordination.is_renewed
    - known(coordination.purpose) && coordination.purpose == 'efficiency'
    - "!known(coordination.tolerated_misses) || coordination.tolerated_misses == 0"
  message: "{own[0].sum}"
  why: A second instance then repeats the work. The spec says that this only wastes effort.
  instead: "{coordination.timer_advice}"
  edit: *lease_timer
  points: [coordination.lease.renew_every]
  sources: [{cite: gray89}]
  examples:
    caught:
      - {stores: {locks: {product: redis}}, operations: {build: {every: 1h, holds: once}}, coordination: {once: {purpose: efficiency, store: locks, lease: {ttl: 30s, renew_every: 15s}}}}
      - {stores: {locks: {product: redis}}, operations: {build: {every: 1h, holds: once}}, coordination: {once: {purpose: efficiency, store: locks, lease: {ttl: 30s, renew_every: 20s}}}}
    allowed:
      - {stores: {locks: {product: redis}}, operations: {build: {every: 1h, holds: once}}, coordination: {once: {purpose: efficiency, store: locks, lease: {ttl: 30s, renew_every: 5s}}}}
      - {stores: {locks: {product: redis}}, operations: {build: {every: 1h, holds: once}}, coordination: {once: {purpose: mutual-exclusion, store: locks, lease: {ttl: 30s, renew_every: 15s}}}}

- id: frozen-holder-blocks-takeover
  title: "Blocked takeover: a frozen holder keeps the lock on the lease row"
  category: lease-timing
  severity: note
  for: coordination
  threatens: []
  when:
    - known(coordination.store) && known(coordination.store.family) && coordination.store.family == 'relational'
    - known(coordination.fencing) && coordination.fencing == 'token' && known(coordination.lease.ttl)
    - "!known(coordination.scope) && coordination.store.name in coordination.protects"
  message: >-
    If the holder of {coordination.name} checks its token by locking the lease row in {coordination.store.name}, and
    freezes inside that transaction, no successor can update the row when the lease expires.
  why: A row lock lasts until its transaction ends, whatever the lease says.
  instead: >-
    Have {coordination.store.name} end the holder's transaction well within {coordination.lease.ttl}. In PostgreSQL, set
    `statement_timeout`, `idle_in_transaction_session_timeout` and `tcp_user_timeout` in that transaction.
  except: Not a problem if the server already ends a stalled transaction within the lease.
  points: [coordination.store]
  sources: [{cite: pg-locking}]
  examples:
    caught:
      - stores: {db: {product: postgresql}, locks: {product: etcd}}
        data: &plan {plan: {store: db}}
        operations: &dispatch {dispatch: {every: 1m, holds: lead, writes: [plan]}}
        coordination: {lead: {purpose: leader-election, store: db, fencing: token, protects: [db], lease: {ttl: 30s, renew_every: 5s}}}
      - {stores: {db: {product: mysql}}, data: *plan, operations: *dispatch, coordination: {lead: {purpose: mutual-exclusion, store: db, fencing: token, protects: [db], lease: 1m}}}
    allowed:
      - stores: {db: {product: postgresql}, locks: {product: etcd}}
        data: *plan
        operations: *dispatch
        coordination: {lead: {purpose: leader-election, store: locks, fencing: token, protects: [db], lease: {ttl: 30s, renew_every: 5s}}}
      - {stores: {db: {product: mysql}}, data: *plan, operations: *dispatch, coordination: {lead: {purpose: mutual-exclusion, store: db, fencing: none, protects: [db], lease: 1m}}}

- id: lease-ends-before-renewal
  title: Lease expires before it is renewed
  category: lease-timing
  cause: lease-margins
  severity: high
  for: coordination
  let:
    own: coordination.margins.filter(m, m.kind == 'heartbeats')
    others: coordination.failing_margins.filter(m, m.kind != 'heartbeats')
  when:
    - coordination.is_renewed
    - "!known(coordination.tolerated_misses) || coordination.tolerated_misses < 0"
  message:
    - say: "{own[0].sum}"
    - {if: size(others) > 0, also: "{others[0].sum}"}
    - {if: size(others) > 1, also: "{others[1].sum}"}
  why: A lease stays valid only if each renewal arrives before it expires.
  instead: "{coordination.timer_advice} Stop working when a renewal is late."
  edit: *lease_timer
  decision: how long a takeover may wait for the lease to expire
  record: .lease.ttl; .lease.renew_every
  points: [coordination.lease.renew_every]
  sources: [{cite: gray89}, {cite: k8sle}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 10s, renew_every: 10s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: efficiency, store: locks, lease: {ttl: 5s, renew_every: 30s}}}}
    allowed:
      - {stores: {db: {product: postgresql}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: db, scope: session}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 30s, renew_every: 10s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, lease: {ttl: 15s, renew_every: 2s}}}}

- id: lease-too-short-for-the-distance
  title: Lease is too short for cross-region latency
  category: lease-timing
  severity: medium
  for: coordination
  when:
    - coordination.may_have_lease
    - coordination.store.region_count > 1
    - coordination.lease.ttl < times(coordination.store.commit_rtt, 10.0)
  message: >-
    A healthy {coordination.name} holder can lose its {coordination.lease.ttl} lease, which is shorter than ten
    {coordination.store.name} cross-region commit round trips of {coordination.store.commit_rtt} each.
  why: >-
    A renewal has to reach the leader, which may be in another region. At that distance, jitter and one retransmission
    add up to several round trips.
  instead: Use a lease of at least ten round trips, or keep the lock in a single-region store.
  edit: ".lease.ttl: {int(seconds(coordination.store.commit_rtt) * 10.0) + 1}s"
  points: [coordination.lease.ttl]
  sources: [{cite: etcd-tune}, {cite: gray89}]
  examples:
    caught:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 70ms}, {between: [east, north], rtt: 60ms}, {between: [west, north], rtt: 90ms}]}, stores: {locks: {product: etcd, role: coordination, replicas: [east/a, west/a, north/a]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token, lease: {ttl: 500ms, renew_every: 150ms}}}}
      - {topology: {regions: {east: {zones: [a]}, west: {zones: [a]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 200ms}, {between: [east, north], rtt: 180ms}, {between: [west, north], rtt: 250ms}]}, stores: {locks: {product: zookeeper, role: coordination, replicas: [east/a, west/a, north/a]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: mutual-exclusion, store: locks, fencing: token, lease: {ttl: 1s, renew_every: 300ms}}}}
    allowed:
      - {topology: {regions: {east: {zones: [a, b]}, west: {zones: [a, b]}, north: {zones: [a]}}, links: [{between: [east, west], rtt: 70ms}, {between: [east, north], rtt: 60ms}, {between: [west, north], rtt: 90ms}]}, stores: {locks: {product: etcd, role: coordination, replicas: [east/a, west/a, north/a]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token, lease: {ttl: 10s, renew_every: 3s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, operations: {run-jobs: {}}, coordination: {runner: {purpose: leader-election, store: locks, fencing: token, lease: {ttl: 500ms, renew_every: 150ms}}}}

- id: lease-takeover-slower-than-recovery-time
  title: "Slow takeover: the lease TTL exceeds the RTO"
  category: recovery-time-infeasible
  severity: medium
  for: coordination
  let:
    must_be_back_sooner:
      any:
        - >-
          coordination.protected_stores.exists(s, s.operations.exists(o, o.requirements.recovery_time <
          coordination.lease.ttl))
        - >-
          coordination.protected_services.exists(s, s.operations.exists(o, o.requirements.recovery_time <
          coordination.lease.ttl))
    affected: >-
      system.operations.filter(o, known(o.requirements.recovery_time) && (coordination.protected_stores.exists(s,
      s.operations.exists(x, x.name == o.name)) || known(o.service) && o.service.name in coordination.protects))
    renewal_seconds: int(min_of(affected.map(o, seconds(o.requirements.recovery_time))) / 7.5)
  when:
    - coordination.may_have_lease
    - coordination.excludes
    - must_be_back_sooner
  message: >-
    If the {coordination.name} holder crashes, no other process can take over for up to {coordination.lease.ttl}. That
    exceeds the RTO of the resources that it protects.
  why: A lease cannot be acquired until it expires, so every takeover after a crash includes this wait.
  instead: >-
    Shorten the lease to less than half the RTO, and renew at a third of the lease. Alternatively, relax the RTO to
    match the lease.
  edit:
    - if: renewal_seconds >= 3
      say: ".lease.ttl: {3 * renewal_seconds}s; .lease.renew_every: {renewal_seconds}s"
  decision: how short a pause may cost the holder its lease
  record: .lease.ttl; .lease.renew_every
  points: [coordination.lease.ttl]
  sources: [{cite: gray89}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {recovery_time: 20s}}}, coordination: {writer: {purpose: leader-election, store: locks, fencing: token, protects: [orders], lease: {ttl: 60s, renew_every: 15s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}, services: {scheduler: {runs_in: [r/a, r/b]}}, operations: {run-jobs: {service: scheduler, requirements: {recovery_time: 10s}}}, coordination: {leader: {purpose: leader-election, store: locks, fencing: token, protects: [scheduler], lease: {ttl: 30s, renew_every: 8s}}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {recovery_time: 60s}}}, coordination: {writer: {purpose: leader-election, store: locks, fencing: token, protects: [orders], lease: {ttl: 10s, renew_every: 3s}}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}, orders: {product: postgresql, replicas: [r/a]}}, data: {order: {store: orders}}, operations: {place-order: {writes: [order], requirements: {recovery_time: 20s}}}, coordination: {warm: {purpose: efficiency, store: locks, protects: [orders], lease: {ttl: 60s, renew_every: 15s}}}}

- id: home-made-lock
  title: Homegrown lock or leader election
  category: home-made-coordination
  cause: [own-mechanism, two-holders]
  severity: medium
  for: coordination
  when:
    - coordination.purpose in ['leader-election', 'mutual-exclusion', 'membership']
    # A lock in one process's memory is not a distributed protocol.
    - none: known(coordination.store.in_process) && coordination.store.in_process
    - coordination.mechanism.matches('(?i)(home.?made|home.?grown|self.?made|own (lock|election|consensus|protocol))')
  message: >-
    {coordination.name} uses a custom mechanism ({coordination.mechanism}) that has not been independently tested under
    pauses, network partitions and restarts.
  why: >-
    Leader elections and locks fail in rare interleavings. Finding those bugs takes years of use or a model checker. The
    published protocols have been tested in both ways.
  instead:
    - if: coordination.could_be_a_row && coordination.protected_stores.all(s, s.named_isolation != '')
      say: *row_advice
      edit: *row_lock
    - say: >-
        Use the election or lock recipe of a consensus-based store (etcd, ZooKeeper, Consul), or a database row with an
        epoch. Check the resulting fencing token at every resource that {coordination.name} protects.
  decision: which tested recipe replaces the custom mechanism
  record:
    - if: known(coordination.store.product) && coordination.store.product in ['etcd', 'zookeeper', 'consul']
      say: ".mechanism: {coordination.store.product}-recipe"
    - say: >-
        stores.{coordination.name}-store: {{product: etcd, role: coordination}}; .store: {coordination.name}-store;
        .mechanism: etcd-recipe
  points: [coordination.mechanism]
  sources: [{cite: pml07}, {cite: chubby06}]
  examples:
    caught:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {scheduler: {runs_in: [r/a, r/b]}}, operations: {run-jobs: {service: scheduler}}, coordination: {leader: {purpose: leader-election, mechanism: home-made, protects: [scheduler]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {files: {product: custom, replicas: [r/a]}}, operations: {write-file: {}}, coordination: {writer: {purpose: mutual-exclusion, mechanism: own lock protocol over UDP, protects: [files]}}}
    allowed:
      - {topology: {regions: {r: {zones: [a, b, c]}}}, stores: {locks: {product: zookeeper, role: coordination, replicas: [r/a, r/b, r/c]}}, services: {scheduler: {runs_in: [r/a, r/b]}}, operations: {run-jobs: {service: scheduler}}, coordination: {leader: {purpose: leader-election, store: locks, mechanism: zookeeper-recipe, protects: [scheduler]}}}
      - {topology: {regions: {r: {zones: [a, b, c]}}}, services: {scheduler: {runs_in: [r/a, r/b]}}, operations: {run-jobs: {service: scheduler}}, coordination: {once: {purpose: efficiency, mechanism: home-made, fencing: none, protects: [scheduler]}}}

- id: idle-after-lost-lock
  title: "No new election: a holder that loses the lock does not compete again"
  category: spof
  severity: high
  for: coordination
  when:
    - coordination.purpose == 'leader-election' || known(coordination.on_loss)
    - coordination.on_loss == 'idle'
  harm: The work under {coordination.name} can stop while every process looks healthy.
  message: >-
    A process that loses {coordination.name} keeps running, but never tries to acquire it again. Each lost lease removes
    one candidate, until none is left.
  why: An election call usually returns when the lease is lost, and a short outage of the lock store is enough to lose it.
  instead: Exit the process when it loses {coordination.name}, so that it is restarted, or run the election in a loop.
  edit: ".on_loss: exit"
  points: [coordination.on_loss]
  sources: [{cite: k8s-le}]
  examples:
    caught:
      - coordination: {leader: {purpose: leader-election, lease: 15s, on_loss: idle}}
      - coordination: {turn: {purpose: efficiency, lease: 15s, on_loss: idle}}
    allowed:
      - coordination: {leader: {purpose: leader-election, lease: 15s, on_loss: exit}}
      - coordination: {leader: {purpose: leader-election, lease: 15s, on_loss: reacquire}}

- id: token-that-a-service-cannot-check
  title: "Stale command: a former holder can still call an external service"
  category: lock-without-fencing
  severity: high
  for: coordination
  let:
    unchecked: >-
      coordination.exposed_services.filter(s, s.name in coordination.protects && known(s.idempotency_keys) &&
      !s.idempotency_keys)
  when:
    - coordination.excludes && known(coordination.fencing) && coordination.fencing == 'token'
    - size(unchecked) > 0
  harm: A former holder of {coordination.name} can send {names(unchecked)} an old command after a newer one.
  message: >-
    The fencing token of {coordination.name} stops only writes to a store that checks it. A holder that pauses before its
    call to {names(unchecked)} still sends it after its successor has acted.
  why: An idempotent command can be repeated, but two different commands do not commute, so the later arrival wins.
  instead: >-
    Send the token with each command, and have {names(unchecked)} or one gateway in front of it reject a lower one. If that
    is impossible, read the actual state regularly and correct it, and accept that it is wrong until then.
  decision: which component rejects a stale command, or how long a wrong state may last
  record: .protects
  points: [coordination.protects]
  sources: [{cite: klep16}, {cite: chubby06, at: §2.4}]
  examples:
    caught:
      - services: {valves: {external: true, idempotency_keys: false}}
        coordination: {active: {purpose: leader-election, lease: 10s, fencing: token, protects: [valves]}}
      - services: {valves: {external: true, idempotency_keys: false}}
        stores: {db: {product: etcd}}
        coordination: {turn: {purpose: mutual-exclusion, store: db, lease: 10s, fencing: token, protects: [db, valves]}}
    allowed:
      - services: {gateway: {}}
        coordination: {active: {purpose: leader-election, lease: 10s, fencing: token, protects: [gateway]}}
      - services: {valves: {external: true, idempotency_keys: false}}
        coordination: {active: {purpose: efficiency, lease: 10s, fencing: token, protects: [valves]}}

- id: work-continues-after-lost-lock
  title: "Split brain: a holder keeps working after it has lost the lock"
  category: lock-without-fencing
  cause: two-holders
  severity: high
  for: coordination
  when:
    - known(coordination.on_loss) && coordination.on_loss == 'continue'
    - "!known(coordination.purpose) || coordination.excludes"
    - "!known(coordination.fencing) || coordination.fencing == 'none' || size(coordination.protected_services) > 0"
  harm: Two processes can do the work under {coordination.name} until one of them is restarted.
  message: A process that has lost {coordination.name} does not stop, so it works beside its successor.
  why: The overlap is then not limited to a pause. One missed renewal leaves two holders for as long as the work runs.
  instead: Cancel the work as soon as a renewal of {coordination.name} fails, and then exit or compete for it again.
  edit: ".on_loss: exit"
  points: [coordination.on_loss]
  sources: [{cite: k8s-le}]
  examples:
    caught:
      - coordination: {leader: {purpose: leader-election, lease: 15s, on_loss: continue}}
      - coordination: {turn: {lease: 15s, fencing: none, on_loss: continue}}
    allowed:
      - coordination: {leader: {purpose: leader-election, lease: 15s, fencing: token, on_loss: continue}}
      - coordination: {turn: {purpose: efficiency, lease: 15s, on_loss: continue}}
