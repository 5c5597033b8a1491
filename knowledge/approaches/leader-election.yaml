topic: leader-election
title: Leader election and locks
for: coordination
let:
  # A new system's lock protects whatever its holders write.
  stores: >-
    size(coordination.protects) > 0 || known(coordination.store) || !known(system.stage) || system.stage != 'greenfield' ?
    coordination.protected_stores : system.stores.filter(s, s.writers.exists(o, known(o.holds) && o.holds == coordination.name))
  services: coordination.protected_services
  is_election: coordination.purpose == 'leader-election'
  saves_work: coordination.purpose == 'efficiency'
  checks_tokens: known(coordination.fencing) && coordination.fencing == 'token'
  # These stores cannot reject a write by either a condition or a transaction.
  append_only: >-
    stores.filter(s, s.role != 'blob' && known(s.compare_and_set) && !s.compare_and_set && known(s.transactions) &&
    !s.transactions)
  protects_only_outsiders: size(stores) == 0 && services.exists(s, known(s.external) && s.external)
  unguarded_writers: >-
    system.operations.filter(o, !o.is_guarded_at_data && stores.exists(s, s.writers.exists(w, w.name == o.name)))
  row_fits_beside_the_lock:
    - coordination.store.transactions && coordination.store.compare_and_set
    - "!coordination.store.multi_writer && coordination.store.isolation != 'none'"
  # The Lease object of a Kubernetes cluster.
  is_lease_object:
    any:
      - known(coordination.mechanism) && coordination.mechanism == 'kubernetes-lease'
      - known(coordination.store.grants_overlap) && coordination.store.grants_overlap
  has_token:
    - coordination.store.role == 'coordination' || coordination.store.tokens
    - coordination.store.is_consensus && coordination.fencing == 'token'
  unchecked: coordination.fencing == 'none'
  is_row: coordination.mechanism == 'database-row'
  # The lock and the work can share one transaction.
  has_transaction_lock: >-
    known(coordination.scope) && coordination.scope == 'transaction' && !known(coordination.lease.ttl) &&
    known(coordination.store) && size(coordination.protects) > 0 &&
    coordination.protects.all(p, p == coordination.store.name) &&
    !system.operations.exists(o, known(o.holds) && o.holds == coordination.name && size(o.steps) > 1)
  fits_transaction_lock: >-
    !saves_work && (has_transaction_lock || size(coordination.protects) > 0 &&
    known(coordination.needs_transaction_scope) && coordination.needs_transaction_scope)
  may_err: is_election && !checks_tokens && coordination.may_err
when:
  - coordination.purpose in ['leader-election', 'mutual-exclusion', 'efficiency']
  # A database that elects its own leader through this store needs no further decision.
  - "!(is_election && known(coordination.store) && stores.exists(s, coordination.store.name in s.depends_on))"
asks: How does {coordination.name} ensure that only one holder acts at a time?
current: >-
  saves_work ? 'efficiency-lock' : may_err ? 'conditional-writes' : is_lease_object ? 'kubernetes-lease' :
  has_transaction_lock ? 'transaction-lock' :
  has_token && !(known(is_row) && is_row && coordination.store.can_hold_an_epoch) ? 'lease-with-token' :
  unchecked ? 'unchecked-lease' : is_row ? 'database-row' : ''
today:
  - if: coordination.scope == 'session' && coordination.store.pooler.mode != 'session'
    say: Session-scoped lock behind a {coordination.store.pooler.mode} pooler
  - if: coordination.scope in ['session', 'transaction']
    say: Database lock held for one {coordination.scope}
options:
  unchecked-lease:
    title: Lock without fencing
    summary: >-
      {coordination.name} is granted to one holder at a time, but a holder that pauses past its expiry keeps writing.
    flaw: true
    excluded:
      - if: "!saves_work"
        why: A holder can still write after its lock has expired, and nothing rejects those writes.
        sources: [{cite: klep16}]
  conditional-writes:
    title: Conditional writes without a lock
    summary:
      - say: >-
          Every write includes the version it is based on. If two writers race, the second is rejected and reads again.
      - if: is_election
        also: The election then serves only to avoid duplicate work.
    excluded:
      - if: is_election && checks_tokens
        why: The resources protected by {coordination.name} already check a fencing token.
        sources: [{cite: klep16}]
      - if: is_election && size(services) > 0
        why: The leader of {names(services)} does more than write to stores that could reject its writes.
        sources: [{cite: chubby06}]
      - if:
          - is_election && size(services) == 0 && size(stores) > 0
          - "!stores.all(s, s.refuses_old_views)"
        why:
          - if: size(unguarded_writers) > 0
            say: >-
              After a split brain, {names(unguarded_writers)} could act on stale data, and the spec mentions no check
              that would reject those actions.
          - say: After a split brain, the spec mentions no check that would reject the actions of the former leader.
        sources: [{cite: chubby06}, {cite: klep16}]
      - if: saves_work
        why: Nothing needs protection; the lock only avoids duplicate work.
        sources: [{cite: klep16}]
      - if: size(stores) == 0
        why: "{coordination.name} does not protect a store that could compare versions."
        sources: [{cite: klep16}]
      - if: stores.exists(s, s.compare_and_set == false)
        why:
          - if: stores.exists(s, s.compares_by_copy)
            say: >-
              Several replicas of {names(stores.filter(s, s.compares_by_copy))} accept writes, and each checks the
              version only against its local state.
          - say: >-
              {names(stores.filter(s, known(s.compare_and_set) && !s.compare_and_set))} cannot check a version as part
              of a write.
        sources: [{cite: klep16}]
    costs:
      - Writers that lose a race must retry. If many writers compete for one record, a lot of work is repeated.
    covers: [lock-without-fencing, lease-shorter-than-a-pause, lock-store-forgets-grants, home-made-lock]
    revisit:
      - More than 10% of writes have to be retried.
    learn: [leader-election-and-leases]
  efficiency-lock:
    title: Best-effort lock (efficiency only)
    phrase: a best-effort lease
    parameters:
      - &lease {if: [lease, renewal, store], say: "$subject is a lease of $lease in $store, renewed every $renewal."}
    alternative: ["A fencing token would reject a stale holder, but duplicate work is harmless here."]
    summary: >-
      Use a single key with a TTL, in a store that you already run. Occasionally there are two holders, which wastes
      work but does not affect correctness.
    excluded:
      - if: "!saves_work"
        why: "{coordination.name} is needed for correctness, but a best-effort lock can have two holders."
        sources: [{cite: klep16}]
    costs:
      - Work is duplicated after a failover or a process pause.
    revisit:
      - Correctness starts to depend on the lock.
    learn: [leader-election-and-leases]
  transaction-lock:
    title: Transaction-scoped lock
    summary: >-
      The transaction that makes the writes also acquires {coordination.name}, and the database releases the lock when
      that transaction ends.
    excluded:
      - if: "!known(fits_transaction_lock) || !fits_transaction_lock"
        why: >-
          The spec does not show that {coordination.name} is a database lock whose work fits in one transaction on that
          database.
        sources: [{cite: klep16}]
    costs:
      - A job that commits in batches must acquire the lock for each batch, and skip work that is already done.
    covers: [lock-without-fencing, mutual-exclusion]
    revisit:
      - The lock must cover several transactions, another store or an external call.
    learn: [leader-election-and-leases, postgresql]
  database-row:
    title: Lease row with a fencing token
    avoids: &fencing
      - {harm: violation}
    phrase: a lease with a fencing token
    page: fencing-token
    parameters: &fenced-lease
      - *lease
      - {if: outlasted, say: That outlasts a pause of $outlasted.}
      - {if: lease, say: "Its expiry is the failure detector, so a successor takes over within $lease of a crash."}
    alternative: ["A coordination store grants leases too, but is one more cluster to run. Without fencing, a paused holder can still write."]
    test: &fenced ["a holder that you pause for longer than the lease has its next write rejected"]
    summary: >-
      The holder acquires a database row with a conditional update that increments an epoch. Every protected write
      checks the epoch in its own transaction.
    excluded:
      - if: saves_work
        why: Two concurrent holders are harmless here, so a simple lock is sufficient.
        sources: [{cite: klep16}]
      - if:
          none:
            - stores.exists(s, s.can_hold_an_epoch)
            - protects_only_outsiders && row_fits_beside_the_lock
        why: >-
          The spec does not show that {coordination.name} protects a database. This option needs a database that can
          check the lease row and apply the write in one transaction.
        sources: [{cite: klep16}]
      - if: stores.exists(s, s.forgets_grants)
        why: >-
          {names(stores.filter(s, known(s.forgets_grants) && s.forgets_grants))} can lose an acknowledged lock
          acquisition, and would then reissue the same epoch.
        sources: [{cite: klep16}]
    costs:
      - After a crash, nothing runs until the lease has expired.
      - Each renewal is a database write. While the database is down, no process holds the lock.
    covers: [lock-without-fencing, lease-shorter-than-a-pause, lock-store-forgets-grants, home-made-lock]
    revisit:
      - The leader changes more than once a second, or several stores need protection.
    simpler: conditional-writes
    learn: [leader-election-and-leases, postgresql]
  kubernetes-lease:
    title: Lease object in Kubernetes
    summary: >-
      The client library elects a leader using a Lease object. This suits controllers whose writes include a resource
      version.
    excluded:
      - if: saves_work
        why: Two concurrent holders are harmless here, so a simple lock is sufficient.
        sources: [{cite: klep16}]
    costs:
      - >-
        Split brain is possible if clocks run at different rates or the old leader is paused. Failover takes 15 to 17 s.
    covers: [lock-without-fencing, lease-shorter-than-a-pause]
    revisit:
      - Failover must take less than 15 s, or the leader has side effects outside the cluster.
    simpler: database-row
    learn: [leader-election-and-leases]
  lease-with-token:
    title: Lease in a coordination store with a fencing token
    avoids: *fencing
    phrase: a lease with a fencing token
    page: fencing-token
    parameters: *fenced-lease
    alternative: ["A row in a database saves that cluster, but fences only the writes to that database."]
    test: *fenced
    summary:
      - say: >-
          A consensus store (etcd, ZooKeeper, Consul) grants the lease. Each acquisition gets a higher fencing token,
          which is sent with every write.
      - if: size(append_only) == 0
        also: The resource rejects writes with a lower token.
      - if: size(append_only) > 0
        also: Readers ignore entries with a lower token.
    excluded:
      - if: saves_work
        why: Two concurrent holders are harmless here, so a simple lock is sufficient.
        sources: [{cite: klep16}]
    costs:
      - You have to run a coordination store with three or five voters, and check the token at every resource.
      - After a crash, the lease must expire before another holder can start.
    covers: [lock-without-fencing, lease-shorter-than-a-pause, lock-store-forgets-grants, home-made-lock]
    revisit:
      - >-
        Failover takes longer than the allowed downtime. In that case, shorten the lease, and hand over leadership
        before planned shutdowns.
    simpler: database-row
    learn: [leader-election-and-leases, etcd, zookeeper, consul]
