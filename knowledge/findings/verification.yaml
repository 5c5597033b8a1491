# The model checker's properties (docs/reference/verification.md). These rules have `search` in place of `when`.
#
# `search` lists the kinds of violation that a rule reports. Most races, retries and crashes are reported by more
# specific rules in other files. If a rule in `described_by` reports the same problem, that finding gets the trace. The
# model checker sets each finding's message and fix, and its severity up to that of the rule.

- id: no-lost-update
  title: Lost update
  category: check-then-act-race
  severity: high
  for: data
  search:
    lost-update-across-replicas:
      title: Lost update across replicas
      category: lww-lost-update
      described_by: [last-writer-after-reading, last-writer-drops-members, plain-count-drifts,
        guard-of-one-copy-among-writers, state-not-shared]
  message: An acknowledged change to {data.name} can be overwritten.
  why: >-
    A read-modify-write stores a value that was computed from an earlier read. Any write between the read and the
    commit is lost without an error.
  instead: Lock the row, make the write conditional on the version that was read, or use an atomic update.
  decision: how concurrent writers of {data.name} exclude each other
  record: operations.{data.writers}.guard
  pattern: concurrency-control
  sources: [{cite: berenson95, at: P4}, {cite: adya99}]
  examples:
    caught:
      - stores: &mysql {db: {product: mysql}}
        data: &points {points: {store: db}}
        operations: {redeem: {reads: points, writes: points, guard: none}}
      - stores: *mysql
        data: *points
        operations: {earn: {writes: points, update: increment}, expire: {every: 1d, reads: points, writes: points, guard: none}}
    allowed:
      - {stores: *mysql, data: *points, operations: {redeem: {reads: points, writes: points, guard: row-lock}}}
      - {stores: *mysql, data: *points, operations: {earn: {writes: points, update: increment}}}

- id: invariant
  title: Invariant violation
  category: check-then-act-race
  severity: high
  for: data
  search:
    write-skew:
      title: Write skew
      category: check-then-act-race
      described_by: [snapshot-lets-write-skew, isolation-name-misleads]
    invariant-across-replicas:
      title: Invariant violation across replicas
      category: invariant-not-mergeable
      instead: >-
        Send all writes to one item of {data.name} to the same leader, or use a conditional write that a majority of all
        replicas checks.
      decision: whether each item gets a home region, or each write waits for a majority
      record: .home; operations.{data.writers}.guard
      pattern: concurrency-control
      described_by: [uniqueness-does-not-merge, bound-does-not-merge, each-place-decides-alone,
        reference-does-not-merge, guard-of-one-copy-among-writers, state-not-shared]
    check-in-earlier-handler:
      title: "Oversell: the limit is checked in an earlier handler"
      instead: >-
        Reserve the amount in the transaction that checks it, or have the later handler cancel the request if too little
        is left.
      decision: whether to reserve the amount at the check, or to cancel the request later
      record: operations.{data.writers}.writes
      pattern: reserve-and-settle
    effect-before-check:
      title: "Overspend: the call is made before the amount is reserved"
      why: A guard on the later write can reject the second request, but it cannot take back the call.
      instead: Take or reserve the amount with a guarded write before the call, and release it if the call fails.
      decision: which step reserves the amount, and which failures release it
      record: operations.{data.writers}.steps
      pattern: reserve-and-settle
  message: Two operations can each check the invariant on {data.name} without seeing the other's write.
  why: >-
    Each check is correct for the state that it read, but the two writes together violate the invariant. No failure is
    needed.
  instead: Have the store enforce the invariant, lock a row that both operations read, or use serializable transactions.
  decision: which constraint, lock or isolation level protects {data.name}
  record: operations.{data.writers}.guard
  pattern: concurrency-control
  sources: [{cite: berenson95, at: A5B}, {cite: bailis15}]
  examples:
    caught:
      - stores: *mysql
        data: &members {member: {store: db, invariants: [upper-bound]}}
        operations: {invite: {reads: member, writes: member, update: append, guard: none}}
      - stores: *mysql
        data: *members
        operations: {invite: {reads: member, writes: member, update: append, guard: row-lock, isolation: read-committed}}
    allowed:
      # At repeatable read, the lock covers the gaps between the rows.
      - stores: *mysql
        data: *members
        operations: {invite: {reads: member, writes: member, update: append, guard: row-lock}}
      - stores: *mysql
        data: *members
        operations: {invite: {reads: member, writes: member, update: append, guard: serializable}}
      - stores: *mysql
        data: *members
        operations: {invite: {reads: member, writes: member, update: append, guard: constraint}}

- id: at-most-once
  title: Duplicate effect
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    duplicate-effect:
      title: Duplicate effect
      category: non-idempotent-retry
      described_by: [exactly-once-ends-at-the-broker, broker-redelivers]
  message: "{operation.name} can apply a write or a call twice for one request or message."
  why: >-
    A sender cannot distinguish a lost response from a lost request, so it retries work that has already taken effect.
    An idempotency key protects only the effects that commit together with it.
  instead: Store an idempotency key in the same transaction as the write, and pass the key on with every call.
  decision: which ID identifies a repeated request or message
  record: .idempotency_key
  pattern: idempotency
  sources: [{cite: helland07}, {cite: klep17, at: "ch. 11"}]
  examples:
    caught:
      - stores: *mysql
        data: &fees {fee: {store: db, class: money}}
        operations: {charge: {writes: fee, retries: 2, idempotent: false}}
      - services: {bank: {external: true, idempotency_keys: false}}
        operations: {pay: {calls: bank, retries: 2, idempotency_key: id}}
    allowed:
      - {stores: *mysql, data: *fees, operations: {charge: {writes: fee, retries: 2, idempotency_key: id}}}
      - services: {bank: {external: true, idempotency_keys: true}}
        operations: {pay: {calls: bank, retries: 2, idempotency_key: id}}

- id: atomicity
  title: Partial failure
  category: atomicity-missing
  severity: high
  for: operation
  search:
    rejected-step:
      title: Missing compensation
      category: saga-no-compensation
      described_by: [saga-write-without-undo, refusal-without-way-back, saga-call-without-undo, saga-stuck-after-pivot,
        undo-may-fail, all-or-nothing-over-several-stores]
    partial-failure:
      title: Partial failure
      category: atomicity-missing
      described_by: [all-or-nothing-over-several-stores,
        transaction-wider-than-its-store, items-written-without-transaction,
        transaction-where-the-store-has-none]
    late-call:
      title: "Late call: it takes effect after its compensation"
      category: saga-no-compensation
      why: A timeout does not cancel a call. A compensation that finds nothing to undo leaves nothing that could reject it.
      instead: >-
        Have the compensation store a cancellation marker under the request's key, even if it finds no row (`update:
        upsert`). Have the callee reject a call that finds that marker.
      decision: which row holds the cancellation marker, and how long it is kept
      record: .steps
      pattern: saga
    refused-after-effect:
      title: "Late state check: the operation stops after its first effect"
      category: check-then-act-race
      why: A failed state test rolls back only its own transaction. Earlier calls and commits stay in effect.
      instead: >-
        Before the first effect, move the row to an in-progress state with a conditional write. A retry that finds that
        state continues the work.
      decision: which state marks a row as claimed, and what resumes an abandoned claim
      record: .steps
      pattern: intent-then-call
  message: "{operation.name} can end with only some of its effects."
  why: >-
    A crash, a timeout or a rejected step can separate effects that do not share a transaction. Unless something
    completes or compensates the operation, the partial state is permanent.
  instead:
    - if:
        - known(operation.coordinated_by) && operation.coordinated_by in ['saga-orchestration', 'saga-choreography']
        - known(operation.progress) && operation.progress == 'durable'
      say: >-
        Have each compensation of {operation.name} undo all the work of its own run, and nothing that another run
        relies on. Look up the outcome of a timed-out call before compensating (`on_timeout: reconcile`).
      decision: what each compensation (`undo`) reverts, and what follows a timeout (`on_timeout`)
      record: .steps
      pattern: saga
    - say: Commit the effects in one transaction, publish through an outbox, or use a durable saga with compensations.
      decision: which effects share a `transaction`, and which get a compensation (`undo`)
      record: .steps
      pattern: saga
  sources: [{cite: gms87}, {cite: rich18, at: "ch. 4"}]
  examples:
    caught:
      - stores: &brokered {db: {product: mysql}, bus: {product: kafka}}
        data: *fees
        operations: {charge: {writes: fee, publishes: {Charged: {to: bus, via: dual-write}}}}
      - stores: *mysql
        data: &two {fee: {store: db}, receipt: {store: db}}
        operations:
          charge: {progress: none, steps: [{do: a, writes: fee, transaction: t1}, {do: b, writes: receipt, transaction: t2}]}
      - services: &hotel {hotel: {external: true, idempotency_keys: true}}
        operations:
          book: {progress: durable, idempotency_key: id, steps: [{do: room, calls: hotel, undo: cancel, on_timeout: undo, undo_marker: false}]}
    allowed:
      - services: *hotel
        operations:
          book: {progress: durable, idempotency_key: id, steps: [{do: room, calls: hotel, undo: cancel, on_timeout: undo, undo_marker: true}]}
      - {stores: *brokered, data: *fees, operations: {charge: {writes: fee, publishes: {Charged: {to: bus, via: outbox}}}}}
      - {stores: *mysql, data: *two, operations: {charge: {progress: none, writes: [fee, receipt]}}}

- id: no-lost-message
  title: Lost message
  category: ack-write-loss
  severity: high
  for: operation
  search:
    lost-message:
      title: Lost message
      category: ack-write-loss
      described_by: [exactly-once-wanted-at-most-once-given]
    lost-in-memory:
      title: "Lost message: the queue is in process memory"
      why: Nothing outside the process has a record of the message, so nothing can deliver it again.
      instead: Use a durable queue, such as a table in the database that the publisher writes to.
      decision: which durable store holds the queue
      record:
        - if: size(operation.consumes) > 0
          say: .consumes.{operation.messages}.from
        - say: .consumes
      pattern: work-queue
      described_by: [in-memory-queue-loses-messages, crash-loses-acknowledged-writes]
    failure-marked-done:
      title: "Lost message: an error step marks failed work as done"
      why: The sender retries after the error, but the retry cannot tell the error step's record from a success.
      instead: >-
        Record a failure under a state of its own that the retry accepts, and write the record of success in the same
        transaction as the work.
      decision: which state the error step sets (`to`), and which states a retry accepts (`from`)
      record: .steps
      pattern: work-queue
    early-event-discarded:
      title: "Lost event: it arrives before its row is ready"
      category: ordering-not-guaranteed
      why: A failed state test acknowledges the event, whether it is a duplicate or has overtaken an earlier one.
      instead: >-
        Acknowledge an event without applying it only if the row is already past it. Otherwise fail so that it is
        delivered again, or store it in an inbox table and apply it later.
      decision: "whether an early event is applied (`from`) or redelivered (`otherwise: retry`)"
      record:
        - if: operation.is_short_form
          say: .writes
        - say: .steps
      pattern: webhooks
    cursor-gap:
      title: Polling cursor skips rows
      category: ordering-not-guaranteed
      described_by: [position-skips-late-commits]
  message: "{operation.name} can miss a message or a row permanently."
  why: >-
    An acknowledgment or a cursor records that work is done. If it advances before the work is done, or before a row
    has committed, nothing delivers that work again.
  instead:
    - if: known(operation.polls.cursor) && operation.polls.cursor != 'commit-order'
      say: Read changes in commit order, from the store's log.
      decision: which log or change feed replaces the cursor
      record: ".polls.cursor: commit-order"
      pattern: change-data-capture
    - if: size(operation.called_by) > 0 && !known(operation.ack) && known(operation.retries) && size(operation.states_tested) > 0
      say: >-
        Do not rely on the webhook alone. Have a job poll the rows that have waited too long for it, and ask
        {operation.called_by} for their outcome. That also covers a webhook that arrives before its row is ready.
      decision: how long a row may wait for its webhook
      record: operations
    - say: Acknowledge each message only after it is processed or stored.
      decision: where each message is stored durably until {operation.name} has processed it
      record:
        - if: size(operation.consumes) > 0
          say: .consumes.{operation.messages}.ack
        - if: known(operation.polls)
          say: .polls
        - say: .ack
      pattern: work-queue
  sources: [{cite: klep17, at: "ch. 11"}, {cite: rich18, at: "§3.3"}]
  examples:
    caught:
      - stores: *brokered
        data: *fees
        operations: {book: {consumes: {Used: {from: bus, ack: before-processing}}, writes: fee}}
      - {stores: *mysql, data: *fees, operations: {charge: {writes: fee}, export: {polls: {data: fee, cursor: sequence}}}}
    allowed:
      - {stores: *brokered, data: *fees, operations: {book: {consumes: {Used: bus}, writes: fee}}}
      - stores: *mysql
        data: *fees
        operations: {charge: {writes: fee}, export: {polls: {data: fee, cursor: commit-order}}}

- id: read-your-writes
  title: Stale read
  category: session-guarantee-missed
  severity: high
  for: operation
  let:
    senders: system.operations.filter(o, o.publishes.exists(p, p.event in operation.messages))
  search:
    own-write-missed:
      title: No read-your-writes
      category: session-guarantee-missed
      described_by: [stated-session-guarantee-missed, own-edit-vanishes, withdrawn-still-shown, state-not-shared,
        cache-not-shared, stated-consistency-not-met]
    write-still-queued:
      title: "No read-your-writes: the write is still in a queue"
      category: session-guarantee-missed
      why: The response only means that the change is queued. Until a consumer applies it, not even the leader has it.
      instead: >-
        Make the write before responding. Alternatively, return an ID for the change, and have {operation.name} wait until
        it is applied, or have the client show its pending change.
      decision: whether the response waits for the write, or the client shows its pending change
      record: ".session_by: overlay"
      pattern: session-guarantees
    stale-read-back:
      title: "Stale read: an operation reads its own write from a replica"
      category: stale-read
      why: The read follows the commit within milliseconds, which is often less than the replication lag.
      instead: Read from the primary after the write, or use the row that the write returns.
      edit: ".reads_from: leader"
    stale-read-in-consumer:
      title: Stale read in a consumer
      category: stale-read
      described_by: [current-read-from-unconfirmed-copy]
    event-before-commit:
      title: Event processed before its commit
      category: dual-write
  message: "{operation.name} can miss the write that it follows or that triggered it."
  why: A response or an event can arrive before the write is visible to the replica, cache or index that is read.
  instead:
    - if: operation.read_stores.exists(s, s.is_leaderless && s.region_count > 1)
      say: >-
        Route each user to the region that took their last write. If {operation.name} runs in another region and gets a
        missing or outdated result, retry the read in the region of that write.
      decision: how a user is routed to the region of their last write
      record: .session_by
      pattern: session-guarantees
    - if: operation.read_stores.exists(s, s.is_leaderless)
      say: Read and write at quorums that overlap (R + W > N).
      decision: which consistency levels the reads and the writes use
      record: stores.{operation.read_stores.filter(s, s.is_leaderless)}.settings
    - say: Read from the primary after a write, and publish events only after the commit.
      decision: how {operation.name} waits for the write that it depends on
      record:
        - if: size(operation.consumes) == 0
          say: ".session_by: leader"
        - if: size(senders) > 0 && !operation.reads_at_replicas
          say: operations.{senders}.publishes
        - say: .reads_from
      pattern:
        - if: size(operation.consumes) > 0
          say: outbox
        - say: session-guarantees
  sources: [{cite: terry94}, {cite: terry13}]
  examples:
    caught:
      - stores: *mysql
        data: *fees
        operations: {charge: {writes: fee}, show: {follows: charge, reads: fee, reads_from: follower, session_by: none}}
      - stores: *brokered
        data: *fees
        operations:
          charge: {writes: fee, publishes: {Charged: {to: bus, when: before-commit}}}
          mail: {consumes: {Charged: bus}, reads: fee}
    allowed:
      - {stores: *mysql, data: *fees, operations: {charge: {writes: fee}, show: {follows: charge, reads: fee}}}
      - stores: *brokered
        data: *fees
        operations:
          charge: {writes: fee, publishes: {Charged: {to: bus, when: after-commit}}}
          mail: {consumes: {Charged: bus}, reads: fee}

- id: convergence
  title: Copy diverges from its source
  category: ordering-not-guaranteed
  severity: high
  for: data
  let:
    caches: data.stores.filter(s, s.role == 'cache')
  search:
    out-of-order-update:
      title: Out-of-order update
      category: ordering-not-guaranteed
      described_by: [workers-overtake-each-other, late-repeat-undoes-a-newer-state, consumers-without-order,
        order-that-the-broker-lacks, publish-order-left-to-chance, channels-overtake-each-other,
        index-written-beside-its-source, one-fact-written-to-two-stores]
    copy-misses-change:
      title: Copy misses a change
      category: dual-write
      described_by: [index-written-beside-its-source, one-fact-written-to-two-stores]
    copy-skips-row:
      title: Polling cursor skips rows
      category: ordering-not-guaranteed
      described_by: [position-skips-late-commits]
    copy-from-stale-read:
      title: Copy built from a stale read
      category: stale-read
    copy-counts-twice:
      title: Aggregate counts a change twice
      category: non-idempotent-retry
    failed-invalidation:
      title: "Stale cache entry: a failed invalidation is ignored"
      category: stale-read
      why: The write has succeeded, so nothing repeats the invalidation.
      instead: Invalidate from the change stream of the source, which retries, or set a TTL that the readers accept.
      decision: what repeats a failed invalidation, or how long an old value may last
      record: stores
      pattern: caching
      described_by: [cache-outlives-staleness, withdrawn-still-shown, missed-purge-leaves-old-entry, old-value-comes-back]
    evicted-before-commit:
      title: "Stale cache entry: it is invalidated before the commit"
      category: stale-read
      why: Until the commit, a reader that misses the cache still reads the old row, and stores it until the entry expires.
      instead: Invalidate the entry after the commit, and keep a short TTL for a reader that is slower than both.
      decision: which step invalidates the entry after the commit
      record:
        - if: size(data.writers) > 0
          say: operations.{data.writers}.steps
        - say: operations
      pattern: caching
    stale-cache-entry:
      title: Stale cache entry
      category: stale-read
      described_by: [cache-outlives-staleness, withdrawn-still-shown, missed-purge-leaves-old-entry, old-value-comes-back,
        cache-not-shared, cache-never-invalidated]
  message: "{data.name} can differ from its source after all updates have been processed."
  why: >-
    A cache, index or projection is correct only if every change reaches it and no older value overwrites a newer one.
    Nothing reports the difference, and it lasts until the next change or until the entry expires.
  instead: >-
    Deliver every change of the source to {data.name}. Apply each row's changes in order, or skip a change that is older
    than the stored version.
  decision: how changes reach {data.name}, and which field tells a newer change from an older one
  record:
    - if: size(caches) > 0
      say: stores.{caches}.cache.invalidation
    - if: size(data.writers) > 0
      say: operations.{data.writers}
    - say: operations
  pattern:
    - if: size(caches) > 0
      say: caching
    - say: change-data-capture
  sources: [{cite: klep17, at: "ch. 11"}, {cite: terry13}]
  examples:
    caught:
      - services: &sender {billing: {external: true}}
        stores: *mysql
        data: &mirrored {plan: {store: db, derived_from: billing}}
        operations: {mirror: {called_by: billing, writes: plan, guard: none}}
      - stores: *brokered
        data: &derived {offer: {store: db}, listing: {store: db, derived_from: offer}}
        operations:
          edit: {writes: offer, publishes: {Edited: {to: bus, via: dual-write, key: id}}}
          project: &project {consumes: {Edited: bus}, writes: listing, guard: version}
    allowed:
      - services: *sender
        stores: *mysql
        data: *mirrored
        operations: {mirror: {called_by: billing, writes: plan, guard: version}}
      - stores: *brokered
        data: *derived
        operations: {edit: {writes: offer, publishes: {Edited: {to: bus, via: outbox}}}, project: *project}

- id: per-key-order
  title: "Reordered events: a later row overtakes a retry"
  category: ordering-not-guaranteed
  severity: high
  for: operation
  search:
    overtaken-retry: {}
  message: "{operation.name} can publish a later row of a key before it retries an earlier one."
  why: A poll by state skips a row that waits for its retry or is still leased, even if only one relay runs.
  instead: Select a row only if no earlier row of its key is unpublished, and alert on a row that keeps failing.
  edit: ".polls.blocks_key: true"
  sources: [{cite: rich18, at: "§3.3"}]
  examples:
    caught:
      - stores: *brokered
        data: &outbox {outbox: {store: db, states: [pending, sent]}}
        operations:
          relay:
            {polls: {data: outbox, state: pending, lease: 30s}, retries: {attempts: 9, backoff: exponential},
             steps: &relayed [{do: send, publishes: {Changed: bus}}, {do: mark, writes: {outbox: {to: sent}}}]}
          apply: &ordered {consumes: {Changed: bus}, requirements: {ordering: per-key}}
      - stores: *brokered
        data: *outbox
        operations: {relay: {polls: {data: outbox, state: pending, blocks_key: false}, steps: *relayed}, apply: *ordered}
    allowed:
      - stores: *brokered
        data: *outbox
        operations: {relay: {polls: {data: outbox, state: pending, lease: 30s, blocks_key: true}, steps: *relayed}, apply: *ordered}
      - stores: *brokered
        data: *outbox
        operations: {relay: {polls: {data: outbox, state: pending, lease: 30s}, steps: *relayed}, apply: {consumes: {Changed: bus}}}

- id: mutual-exclusion
  title: Two lock holders
  category: lock-without-fencing
  severity: high
  for: coordination
  search:
    stale-lock-holder:
      title: Stale lock holder
      category: lock-without-fencing
      described_by: [lock-without-fencing, lease-shorter-than-a-pause, protection-expires-during-the-work,
        token-that-a-service-cannot-check]
    lock-does-not-exclude:
      title: Lock does not exclude a second holder
      category: lock-without-fencing
      described_by: [lock-not-shared]
  message: A former holder of {coordination.name} can act after a newer holder has.
  why: >-
    A lease can expire during a pause, a transaction-scoped lock ends at the first commit, and a pooler in transaction
    mode shares a session lock between clients. The holder is not notified in any of these cases.
  instead: >-
    Have the protected store check a fencing token. A token cannot stop a call to a service that does not check it, so claim the
    work with a conditional write before such a call.
  decision: what stops a former holder of {coordination.name}
  record:
    - if: coordination.needs_transaction_scope
      say: ".scope: transaction"
    - if: >-
        !(known(coordination.fencing) && coordination.fencing == 'token') && !coordination.protected_services.exists(s,
        s.external)
      say: ".fencing: token"
    - say: .store; .scope
  pattern: fencing-token
  sources: [{cite: klep16}, {cite: chubby06, at: "§2.4"}]
  examples:
    caught:
      - stores: &pooled {db: {product: postgresql, pooler: transaction}}
        data: *points
        operations: &holder {recount: {holds: turn, writes: points}}
        coordination: {turn: {store: db, scope: session}}
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {lease: 9s, fencing: none}}}
    allowed:
      - {stores: *pooled, data: *points, operations: *holder, coordination: {turn: {store: db, scope: transaction}}}
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {lease: 9s, fencing: token}}}

- id: lock-released-by-former-holder
  title: "Unsafe lock release: a former holder deletes its successor's lock"
  category: lock-without-fencing
  severity: high
  for: coordination
  search:
    lock-released-by-former-holder: {}
  message: A holder whose lease has expired can release {coordination.name} while another process holds it.
  why: A plain delete does not know who holds the lock, so one late holder lets a third run start beside the second.
  instead: Store a random token in the lock, and release it with one atomic compare-and-delete.
  edit: ".release: if-owner"
  points: [coordination.release]
  sources: [{cite: redlock}]
  examples:
    caught:
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {lease: 9s, release: unconditional}}}
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {lease: 9s, fencing: token, release: unconditional}}}
    allowed:
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {lease: 9s, release: if-owner}}}
      - {stores: *mysql, data: *points, operations: *holder, coordination: {turn: {store: db, scope: session, release: unconditional}}}

- id: no-deadlock
  title: Deadlock
  category: deadlock
  severity: medium
  for: operation
  search:
    deadlock:
      title: "Deadlock: transactions lock rows in opposite orders"
      category: deadlock
  message: "{operation.name} can deadlock with another transaction."
  why: >-
    Each transaction holds a row lock that the other needs. The database aborts one of them, and its request fails
    unless it is retried.
  instead: Lock rows in the same order in every transaction, and retry a transaction that is aborted.
  decision: which item every transaction locks first
  record:
    - if: operation.is_short_form
      say: .writes
    - say: .steps
  sources: [{cite: bhg87, at: "ch. 3"}]
  examples:
    caught:
      - stores: *mysql
        data: *two
        operations:
          charge: &charge {coordinated_by: local-transaction, steps: [{do: a, writes: fee}, {do: b, writes: receipt}]}
          void: {coordinated_by: local-transaction, steps: [{do: a, writes: receipt}, {do: b, writes: fee}]}
      - stores: *mysql
        data: *two
        operations:
          charge: *charge
          void: {guard: row-lock, steps: [{do: a, reads: receipt}, {do: b, writes: fee}]}
    allowed:
      - {stores: *mysql, data: *two, operations: {charge: *charge, void: *charge}}
      - {stores: *mysql, data: *two, operations: {charge: *charge, void: {steps: [{do: a, writes: receipt}, {do: b, writes: fee}]}}}

- id: legal-transition
  title: Illegal status transition
  category: ordering-not-guaranteed
  severity: high
  for: operation
  search:
    illegal-transition: {}
  message: "{operation.name} can make a status change that the item's `states` do not allow."
  why: >-
    Requests, webhooks and jobs arrive late, twice and in any order. A write that does not name the state that it
    expects can undo a newer status.
  instead: Make the update conditional on the allowed previous states, and stop if the condition fails.
  decision: in which states the write may apply (`from`)
  record:
    - if: operation.is_short_form
      say: .writes
    - say: .steps
  pattern: reserve-and-settle
  sources: [{cite: helland07}]
  examples:
    caught:
      - stores: *mysql
        data: &tickets {ticket: {store: db, states: [open, assigned, closed]}}
        operations: {assign: {writes: {ticket: {to: assigned}}}, close: &close {writes: {ticket: {to: closed}}}}
      - stores: *mysql
        data: *tickets
        operations: {rename: {reads: ticket, writes: {ticket: {fields: all, guard: none}}}, close: *close}
    allowed:
      - {stores: *mysql, data: *tickets, operations: {assign: {writes: {ticket: {from: open, to: assigned}}}, close: *close}}
      - {stores: *mysql, data: *tickets, operations: {rename: {reads: ticket, writes: {ticket: {fields: title}}}, close: *close}}

- id: no-stuck-state
  title: "Stuck row: nothing takes it out of a transient state"
  category: atomicity-missing
  severity: high
  for: data
  search:
    stuck-state: {}
  message: A row of {data.name} can stay in a transient state forever.
  why: >-
    A row moves on only while a message, a webhook or a poll still leads to it. Once its last message is acknowledged or
    dropped, no error shows that the work is unfinished.
  instead: >-
    Add a job that polls for old rows in this state, and resumes their work or marks them as failed. If another party may
    have acted, have the job ask it for the outcome first.
  decision: when a row of {data.name} counts as abandoned, and whether a job resumes or fails it
  record: operations.sweep-{data.name}.polls
  pattern: intent-then-call
  sources: [{cite: helland07}]
  examples:
    caught:
      - stores: *brokered
        data: &exports {export: {store: db, states: {queued: [running, done], running: [done, failed]}, transient: [queued, running]}}
        operations:
          ask: &ask {writes: {export: {update: insert}}, publishes: {Run: {to: bus, when: before-commit}}}
          run: &run {consumes: {Run: bus}, writes: {export: {from: queued, to: done}}}
      - {stores: *mysql, data: *exports, operations: {run: {writes: {export: {from: queued, to: done}}}}}
    allowed:
      - stores: *brokered
        data: *exports
        operations: {ask: *ask, run: *run, sweep: {every: 1m, polls: {data: export, state: queued}, publishes: {Run: bus}}}
      - stores: *mysql
        data: *exports
        operations: {run: {every: 1m, polls: {data: export, state: queued}, writes: {export: {to: done}}}}

- id: missing-error-transition
  title: "Unhandled error: the row stays in a transient state"
  category: atomicity-missing
  severity: high
  for: operation
  search:
    unhandled-error: {}
  message: If a step of {operation.name} fails, nothing retries the work or records the failure.
  why: An error does not roll back the commits before it, so the row still looks as if its work were in progress.
  instead: >-
    Have {operation.name} release the row or mark it as failed after a definite rejection, with a conditional write. A
    call that timed out may have taken effect, so give it a state of its own, and reconcile it.
  decision: "which state a step with `when: rejected` gives the row"
  record: .steps
  pattern: intent-then-call
  sources: [{cite: gms87}]
  examples:
    caught:
      - services: &renderer {renderer: {read_only: true}}
        stores: *brokered
        data: *exports
        operations:
          run:
            consumes: {Run: bus}
            steps:
              - &claim {do: claim, writes: {export: {from: queued, to: running}}}
              - &render {do: render, calls: renderer, writes: {export: {to: done}}}
      - services: *renderer
        stores: *brokered
        data: *exports
        operations:
          ask: {writes: export, update: insert, publishes: {Run: {to: bus, via: outbox}}}
          run: {consumes: {Run: bus}, steps: [*claim, *render]}
    allowed:
      - services: *renderer
        stores: *brokered
        data: *exports
        operations: {run: {steps: [*claim, *render, {do: fail, when: error, writes: {export: {to: failed}}}]}}
      - services: *renderer
        stores: *brokered
        data: *exports
        operations:
          run: {consumes: {Run: bus}, steps: [*claim, *render, {do: fail, when: error, writes: {export: {to: failed}}}]}

- id: reconciliation
  title: "Lost webhook: nothing else finishes the row"
  category: atomicity-missing
  severity: high
  for: data
  search:
    lost-webhook: {}
  message: A row of {data.name} stays in a transient state if its webhook is never delivered.
  why: A sender retries a webhook for a limited time. After an outage or a wrong endpoint, only the sender knows the outcome.
  instead: Add a job that polls for old rows in this state, asks the sender for their status, and applies the answer.
  decision: how long to wait for the webhook before a job asks its sender
  record: operations.reconcile-{data.name}.polls
  pattern: webhooks
  sources: [{cite: standard-webhooks}]
  examples:
    caught:
      - services: &encoder {encoder: {external: true, status_lookup: true}}
        stores: *mysql
        data: &clips {clip: {store: db, states: [new, encoding, ready], transient: encoding}}
        operations:
          start: &start {steps: [{do: send, calls: encoder}, {do: note, writes: {clip: {from: new, to: encoding}}}]}
          done: &done {called_by: encoder, retries: 5, writes: {clip: {from: [new, encoding], to: ready}}}
      - services: *encoder
        stores: *mysql
        data: *clips
        operations:
          start: *start
          done: {called_by: encoder, retries: {max_elapsed: 3d}, writes: {clip: {from: [new, encoding], to: ready}}}
    allowed:
      - services: *encoder
        stores: *mysql
        data: *clips
        operations:
          start: *start
          done: *done
          ask:
            every: 10m
            polls: {data: clip, state: encoding, older_than: 1h}
            steps: [{do: ask, calls: encoder, lookup: true, writes: {clip: {from: encoding, to: ready}}}]
      - services: *encoder
        stores: *mysql
        data: *clips
        operations: {start: *start, done: {called_by: encoder, retries: unbounded, writes: {clip: {from: [new, encoding], to: ready}}}}

- id: no-orphan
  title: "Orphaned object: it outlives the row that it belongs to"
  category: atomicity-missing
  severity: high
  for: data
  search:
    orphan: {}
    dangling-reference:
      title: "Dangling reference: a row outlives its object, or never had one"
      instead: >-
        Check that the object exists before the row leaves its transient state. To delete both, mark the row first, then
        delete the object, and then the row.
      decision: in which states the row needs its object, and which steps enter and leave them
      record: .belongs_to.state; operations.{data.writers}.steps
      pattern: staged-upload
  message: "{data.name} can disagree with the row that it belongs to."
  why: No transaction covers both, so only the order of the steps and a sweep can keep them in agreement.
  instead: >-
    Insert the row in a transient state before the object is stored. Have a sweep claim old rows, delete their objects,
    and only then finish them.
  decision: when an unfinished row is abandoned, and which job deletes its object
  record: operations.sweep-{data.name}.polls
  pattern: staged-upload
  sources: [{cite: helland07}]
  examples:
    caught:
      - stores: &bucket {db: {product: mysql}, bucket: {product: s3}}
        data: {photo: {store: db}, image: {store: bucket, belongs_to: photo}}
        operations: {upload: {steps: [{do: put, writes: image}, {do: add, writes: {photo: {update: insert}}}]}}
      - stores: *bucket
        data: &photos
          photo: {store: db, states: {new: [shown, purging], purging: [gone]}, transient: [new, purging]}
          image: {store: bucket, belongs_to: {data: photo, state: shown}}
        operations:
          upload: &upload
            duration: 1m
            steps: [{do: add, writes: {photo: {update: insert}}}, {do: put, writes: image}, {do: show, writes: {photo: {from: new, to: shown}}}]
          sweep: {every: 1h, polls: {data: photo, state: new, older_than: 1d}, writes: {photo: {to: gone}}}
    allowed:
      - stores: *bucket
        data: *photos
        operations:
          upload: *upload
          sweep:
            every: 1h
            polls: {data: photo, state: [new, purging], older_than: 1d}
            steps:
              - {do: claim, writes: {photo: {from: [new, purging], to: purging}}}
              - {do: remove, writes: {image: {update: delete}}}
              - {do: finish, writes: {photo: {to: gone}}}
      - stores: *mysql
        data: {photo: {store: db}, image: {store: db, belongs_to: photo}}
        operations: {upload: {writes: {photo: {update: insert}, image: {}}}}

- id: no-resurrection
  title: Deleted row is recreated
  category: ordering-not-guaranteed
  severity: high
  for: operation
  search:
    resurrection: {}
  message: "{operation.name} can recreate a row after it was deleted."
  why: An upsert cannot tell a row that was deleted from one that never existed, so late work restores it.
  instead: >-
    If another operation creates the rows, have {operation.name} use a plain update, and stop if no row matches. If it
    must create them too, keep a tombstone with the deleted version, and in the transaction of each write, reject it
    unless it is newer.
    Keep the tombstone for longer than a write can be late, and declare that time as `tombstones` on the item.
  decision: whether {operation.name} must create rows, and if so, how late its write can be
  record: "data.{operation.writes.filter(d, d.writers.exists(o, o.deleted.exists(x, x.name == d.name)))}.tombstones: 30d"
  pattern: search-index
  sources: [{cite: klep17, at: "ch. 5"}]
  examples:
    caught:
      - stores: *brokered
        data: *points
        operations:
          erase: &erase {writes: points, update: delete}
          rank: {consumes: {Played: bus}, writes: points, update: upsert}
      - {stores: *mysql, data: *points, operations: {erase: *erase, seed: {every: 1h, writes: points, update: insert-if-absent}}}
    allowed:
      - {stores: *brokered, data: *points, operations: {erase: *erase, rank: {consumes: {Played: bus}, writes: points}}}
      - {stores: *mysql, data: *points, operations: {erase: *erase, join: {writes: points, update: upsert}}}

- id: once-per-entity
  title: Duplicate effect for one entity
  category: non-idempotent-retry
  severity: high
  for: operation
  search:
    repeated-for-entity: {}
    concurrent-for-entity:
      title: Concurrent runs both act on one entity
  message: "{operation.name} can repeat a call or a write that was already made for the same entity."
  why: >-
    A key for each request or message does not cover a second request for the same entity, and a status check does not
    cover a run that is still in progress.
  let:
    # An idempotency key would outlast the row, and reject the request that adds it again.
    adds_removable_row: >-
      size(operation.calls) + size(operation.overwritten) + size(operation.deleted) == 0 && size(operation.writes) == 1 &&
      size(operation.incremented) + size(operation.decremented) == 0 &&
      operation.writes[0].writers.exists(o, o.deleted.exists(d, d.name == operation.writes[0].name))
  instead:
    - if: adds_removable_row
      say: >-
        Add a unique constraint on the entity's ID in {names(operation.writes)}, so that the second insert fails. A deleted
        row can still be added again.
    - if: operation.writes.exists(d, known(d.class) && d.class in ['inventory', 'booking']) && size(operation.effect_calls) > 0
      say: >-
        Reserve the row with a conditional write before the call, and release it after a definite rejection. Key the call by the
        request, because a key for each row would be shared by different customers.
    - say: Derive the idempotency key from the entity, or claim the entity with a conditional write before the effect.
  decision:
    - if: adds_removable_row
      say: which fields identify the entity
    - say: which entity the effect belongs to, and whether a key or a claim protects it
  record:
    - if: adds_removable_row
      say: ".guard: unique-index"
    - if: operation.is_short_form
      say: .idempotency_key.per
    - say: .steps
  pattern:
    - if: operation.calls_know_no_repeat
      say: at-most-once-send
    - if: "!adds_removable_row"
      say: intent-then-call
  sources: [{cite: helland07}]
  examples:
    caught:
      - stores: *mysql
        data: &vouchers {voucher: {store: db, states: [new, used]}, credit: {store: db, class: money}}
        operations: {redeem: {reads: {voucher: {state: new}}, writes: {voucher: {to: used}, credit: {}}, guard: none}}
      - {stores: *mysql, data: *vouchers, operations: {redeem: {once_per: voucher, writes: credit}}}
    allowed:
      - {stores: *mysql, data: *vouchers, operations: {redeem: {writes: {voucher: {from: new, to: used}, credit: {}}}}}
      - stores: *mysql
        data: *vouchers
        operations: {redeem: {once_per: voucher, writes: credit, idempotency_key: {name: code, per: voucher}}}
