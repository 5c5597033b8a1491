topic: transaction-pattern
decides: atomicity
title: Transaction pattern
for: operation
let:
  stores: operation.written_stores
  truths: stores.filter(s, s.role == 'source-of-truth')
  entry_stores: stores.filter(s, s.role in ['source-of-truth', 'coordination'])
  object_stores: stores.filter(s, s.role == 'blob')
  followers: stores.filter(s, s.role in ['search-index', 'derived'])
  one_transaction_serves: stores.exists(s, s.role == 'source-of-truth' && s.transactions)
  # If the operation writes only derived stores, use those.
  place: "size(operation.participants) > 0 ? operation.participants : stores.map(s, s.name)"
  originals: operation.writes.filter(d, d.stores.exists(s, s.role in ['source-of-truth', 'coordination', 'blob']))
  items: "size(originals) > 0 ? originals : operation.writes"
  coordinator: operation.coordinated_by
  # With one database and one external call, two transactions and a key can replace a saga.
  joins_one_call: >-
    size(operation.participants) == 2 && size(operation.external_calls) == 1 && size(operation.calls) == 1 &&
    size(truths) == 1 && truths.all(s, s.transactions && !(known(s.shards) && s.shards > 1)) && size(object_stores) == 0
  is_a_saga: known(coordinator) && coordinator in ['saga-orchestration', 'saga-choreography', 'tcc']
  sharded: stores.filter(s, known(s.shards) && s.shards > 1)
  is_in_one_shard: size(operation.participants) == 1 && size(sharded) == 0
  # Audit records kept in object storage.
  records: operation.writes.filter(d, known(d.class) && d.class == 'audit-log' && d.stores.exists(s, s.role == 'blob'))
  decided_first: operation.writes.filter(d, !d.only_follows)
  deciding: entry_stores.map(s, s.name).filter(n, decided_first.exists(d, d.stores.exists(s, s.name == n)))
  commits_by_majority: stores.exists(s, s.commits_by_majority)
  majority_store: stores.filter(s, known(s.commits_by_majority) && s.commits_by_majority)[0]
  outside_it: operation.writes.filter(d, !d.stores.exists(s, s.name == majority_store.name))
  refusable_steps: >-
    operation.steps.filter(s, s.may_be_refused && operation.steps.exists(a, a.index < s.index && a.changes_state))
  is_bounded: operation.writes.exists(d, intersects(d.invariants, ['non-negative', 'upper-bound']))
when:
  any:
    - size(operation.participants) > 1
    - size(operation.writes) > 1
    - size(operation.steps.filter(s, s.changes_state)) > 1
asks: What ensures that {operation.name} is never left partially complete?
current: >-
  coordinator == '2pc' ? 'two-phase-commit' : coordinator == 'none' ? 'step-after-step' :
  coordinator == 'database-transaction' && is_in_one_shard ? 'local-transaction' : coordinator
today:
  - if: "!known(coordinator) && operation.progress in ['memory', 'none']"
    say: Sequential steps with no durable record of progress
options:
  step-after-step:
    title: Uncoordinated sequential steps
    summary: "{operation.name} runs its steps in sequence. After a failure, completed steps are not rolled back."
    excluded:
      - if: operation.needs.atomicity
        why: "{operation.name} must be atomic, but a failure between two steps leaves it partially complete."
        sources: [{cite: gms87}]
      - if: >-
          !operation.needs.atomicity && !(known(operation.requirements.atomicity) &&
          operation.requirements.atomicity == 'none')
        why: The spec does not allow {operation.name} to remain partially complete.
        sources: [{cite: gms87}]
    costs:
      - Any partial state left by a crash must be harmless, even a year later.
    revisit:
      - An operator has to repair partial state left by {operation.name}.
    learn: [transactions]
  local-transaction:
    title: Local transaction
    alternative: ["Separate stores would need two-phase commit or a saga."]
    summary:
      - if: operation.is_long_run
        say: "{operation.name} makes all the changes for each item in one transaction on one store."
      - say: All changes to {names(items)} are made in one transaction on one store.
    excluded:
      - if: size(operation.participants) > 1
        why: "{operation.name} involves {names(operation.participants)}, but a local transaction covers only one store."
        sources: [{cite: helland07}]
      - if: size(operation.writes) > 1 && operation.lacks_transactions
        why: "{names(operation.stores_without_transactions)} cannot write several items in one transaction."
        sources: [{cite: klep17, at: "ch. 7"}]
      - if: size(operation.participants) == 0 && !(size(stores) == 1 && stores.all(s, s.transactions))
        why: "{operation.name} does not write to any source of truth."
        sources: [{cite: helland07}]
    costs:
      - All data that {operation.name} changes must stay in one store.
    revisit:
      - Some of the data ({names(items)}) moves to another store.
    learn: [transactions]
  database-transaction:
    title: Native distributed transaction
    summary: "{names(place)} runs a single transaction that is atomic across its shards."
    excluded:
      - if: size(operation.participants) != 1
        why:
          - if: size(operation.participants) == 0
            say: "{operation.name} does not write to a source of truth."
          - say: A database can commit only its own data, but {operation.name} involves {names(operation.participants)}.
        sources: [{cite: helland07}]
      - if: size(operation.participants) == 1 && size(followers) > 0
        why: "{operation.name} also writes to {names(followers)}, and the transaction does not cover those writes."
        sources: [{cite: klep17, at: "ch. 11"}]
      - if: stores.exists(s, s.commits_in_part)
        why: >-
          A cross-shard transaction in {names(stores.filter(s, s.commits_in_part))} can commit on some shards and not on
          others.
        sources: [{cite: helland07}]
      - if: operation.lacks_transactions
        why: "{names(operation.stores_without_transactions)} cannot write several items in one transaction."
        sources: [{cite: klep17, at: "ch. 7"}]
    costs:
      - In most databases, a cross-shard commit takes one more round trip than a single-shard commit.
      - Conflicting transactions are aborted, and clients must retry them.
    revisit:
      - More than 1% of transactions are aborted and retried.
    simpler: local-transaction
    learn: [transactions]
  local-transaction-and-outbox:
    title: Local transaction with an outbox
    phrase: an outbox
    alternative: ["Making both changes directly is simpler, but a crash between them loses the second."]
    summary: >-
      The change and an outbox message commit together. The message is redelivered until the other participants have
      processed it.
    excluded:
      - if: size(operation.participants) < 2 && size(followers) == 0
        why:
          - if: size(operation.external_calls) > 0
            say: >-
              The response from {names(operation.external_calls)} can determine the outcome of {operation.name}, but an
              outbox is one-way.
          - say: "{operation.name} has no other participants."
        sources: [{cite: rich18, at: "§3.3"}]
      - if: size(deciding) != 1 && !operation.writes_facts_twice
        why: There is no single store in which the change and the message could commit together.
        sources: [{cite: rich18, at: "§3.3"}]
      - if: operation.lacks_transactions && !operation.writes_facts_twice
        why: "{names(operation.stores_without_transactions)} cannot commit the change and the message atomically."
        sources: [{cite: rich18, at: "§3.3"}]
    costs:
      - The other participants are updated later, and clients can notice the delay.
    learn: [transactions, event-publishing]
  data-then-entry:
    title: Write the blob first, then its metadata
    summary: >-
      The content is stored under a new name that no reader knows. A single metadata write then makes it visible.
    excluded:
      - if: size(object_stores) == 0
        why: "{operation.name} does not store content separately from its metadata."
      - if: size(entry_stores) != 1 || size(operation.external_calls) > 0
        why: "{operation.name} has effects that a single metadata write could not make visible."
      - if: size(records) > 0
        why: >-
          {names(records)} {pick(records, 'records', 'record')} committed changes. A record stored before the commit can
          describe a change that never happened, and records are never deleted.
        sources: [{cite: klep17, at: "ch. 12"}]
    learn: [transactions]
  retry-forward:
    title: Forward recovery with idempotent steps
    summary: Every step is idempotent, so an interrupted execution is simply rerun to completion.
    excluded:
      - if: size(object_stores) > 0 && size(entry_stores) == 1 && size(operation.external_calls) == 0
        why:
          - if: size(records) > 0
            say: Only the delivery of the record needs to be retried, not {operation.name} itself.
          - say: Content without metadata is invisible, so an interrupted execution does not need to be completed.
      - if: operation.is_short_form && size(operation.participants) != 1
        why: The spec lists no steps that could be retried individually.
        sources: [{cite: gms87}]
      - if: operation.steps.exists(s, s.changes_state && !s.idempotent)
        why: Not every step in {operation.name} is idempotent.
        sources: [{cite: gms87}]
      - if: size(refusable_steps) > 0
        why: >-
          {names(refusable_steps.map(s, s.name))} can be rejected. Earlier steps must then be compensated, not retried.
        sources: [{cite: gms87}]
      - if: operation.steps.exists(s, s.changes_state && !s.retriable)
        why: A step in {operation.name} can fail permanently, which requires a rollback instead of a retry.
        sources: [{cite: gms87}]
      - if: size(operation.participants) == 1 && one_transaction_serves
        why: "{names(truths)} can handle the whole operation in one transaction."
        sources: [{cite: rich18, at: "ch. 4"}]
    learn: [transactions]
  record-around-the-call:
    title: Recorded intent
    phrase: a durable record of each external call
    alternative: ["Calling inside the transaction is simpler, but a crash after the call leaves no record of it."]
    summary: >-
      One transaction records the {operation.name} request as `pending`. The external call is made next, with that
      record's ID as its idempotency key or reference. A second transaction records the outcome or releases the
      reservation.
    excluded:
      - if: "!joins_one_call"
        why: This pattern fits one database and one external call, which is not the case for {operation.name}.
      - if: is_a_saga
        why: "{operation.name} already uses {coordinator}, which does the same and supports more steps."
    costs:
      - A request that a crash interrupts stays pending until a job resolves it. Other operations can see its record, and must not modify it.
    learn: [transactions]
  escrow:
    title: Escrow
    summary: >-
      Each site receives a share of the quantity and spends it without coordination. It contacts the other sites only
      when its share runs out.
    excluded:
      - if: "!is_bounded"
        why: "{operation.name} does not update a bounded quantity that could be divided into shares."
        sources: [{cite: escrow86}]
      - if: size(operation.participants) > 1
        why: >-
          Escrow divides a single quantity into shares. It does not provide atomicity across
          {names(operation.participants)}.
        sources: [{cite: escrow86}]
    learn: [transactions, conflict-free-data]
  saga-orchestration:
    title: Orchestrated saga
    phrase: a saga with compensations
    alternative:
      - {if: external, say: "Two-phase commit is impossible, because $external cannot prepare."}
      - Two-phase commit would hide the partial state, but every participant would hold locks while the coordinator is down.
    summary: >-
      A durable orchestrator runs the steps in order. If a step is rejected before the point of no return, the
      orchestrator compensates the completed steps in reverse order.
    excluded:
      - if: size(operation.participants) < 2 && one_transaction_serves
        why: "{names(truths)} can handle the whole operation in one transaction."
        sources: [{cite: rich18, at: "ch. 4"}]
    costs:
      - - if: operation.needs.consistency.exists(m, implies(m, 'serializable'))
          say: >-
            Other operations can see intermediate state, so {operation.name} gives up the required serializability as a
            whole and keeps it only for each step.
        - say: Other operations can see intermediate state.
        - also: Records that are in progress need a status that those operations check.
      - Every compensation must be written and tested, and must never fail permanently.
    covers: [half-done-operation-forgotten, repeat-does-steps-again]
    revisit:
      - All data that {operation.name} changes ends up in one store.
      - More than 1 in 1,000 executions need manual resolution.
    simpler: local-transaction-and-outbox
    learn: [transactions, temporal]
  saga-choreography:
    title: Choreographed saga
    summary: >-
      Each participant runs its step when it receives the previous participant's event. There is no coordinator.
    excluded:
      - if: size(operation.participants) < 2 && one_transaction_serves
        why: "{names(truths)} can handle the whole operation in one transaction."
        sources: [{cite: rich18, at: "ch. 4"}]
      - if: size(operation.participants) > 4
        why: >-
          With {size(operation.participants)} participants reacting to each other's events, an execution becomes
          impossible to follow.
        sources: [{cite: rich18, at: "§4.2"}]
    costs:
      - - if: operation.needs.consistency.exists(m, implies(m, 'serializable'))
          say: >-
            {operation.name} gives up the required serializability as a whole and keeps it only for each step. No single
            component shows an execution's progress.
        - say: No single component shows an execution's progress.
    revisit:
      - A fourth participant is added, or the events start to form a cycle.
    simpler: local-transaction-and-outbox
    learn: [transactions, event-publishing]
  tcc:
    title: Try-confirm-cancel (TCC)
    summary: Each participant makes a reservation that expires. All reservations are then confirmed or canceled.
    excluded:
      - if: size(operation.participants) < 2
        why: A single store does not need a reservation protocol.
        sources: [{cite: helland07}]
    costs:
      - Reserved amounts cannot be used until they are confirmed or expire.
    revisit:
      - More than 1% of reservations expire before they are confirmed.
    simpler: saga-orchestration
    learn: [transactions]
  two-phase-commit:
    title: Two-phase commit
    phrase: two-phase commit with a durable coordinator
    alternative:
      - {if: sharded, say: "One `key` for all of its items would need only a local transaction. A saga holds no locks, but others can see its partial state."}
      - >-
        One shared database would need only a local transaction, and is simpler if the owners agree to it. A saga holds no
        locks, but others can see its partial state.
    summary: All participants prepare, and then apply one commit decision, which must be stored durably.
    excluded:
      - if: size(operation.participants) < 2 && size(sharded) == 0
        why: A single store does not need two-phase commit.
        sources: [{cite: mlo86}]
      - if: size(operation.external_calls) > 0
        why: You do not control {names(operation.external_calls)}, so you cannot hold locks there.
        sources: [{cite: gray06}, {cite: bhg87, at: "ch. 7"}]
      - if: stores.exists(s, s.role != 'cache' && (!s.transactions || s.one_request_transactions))
        why:
          - if: size(stores) == 1
            say: "{names(stores)} does not support prepared transactions."
          - say: Not all of {names(stores)} support prepared transactions.
        sources: [{cite: mlo86}, {cite: xa91}]
      - if: operation.requirements.on_partition == 'continue'
        why: "{operation.name} must stay available during a partition, but an in-doubt participant blocks."
        sources: [{cite: bhg87, at: "§7.4"}]
      - if: operation.steps.exists(s, s.duration > duration('1s'))
        why: One step takes longer than a second, and locks would be held throughout.
        sources: [{cite: helland07}]
    costs:
      - A coordinator failure leaves participants in doubt and holding their locks.
      - >-
        A commit takes one round trip and two disk flushes before the client gets a response. Locks are held until the
        decision arrives.
      - >-
        Three-phase commit does not solve this. It assumes bounded delays, and without them participants can reach
        different outcomes (Skeen 1981).
    revisit:
      - "{operation.name} holds locks for more than 100 ms at p99."
    simpler: saga-orchestration
    learn: [transactions]
  consensus-backed-commit:
    title: Single consensus-replicated database
    summary:
      - if: commits_by_majority
        say: >-
          Move {names(outside_it)} into {names([majority_store])}. Its transactions commit by majority, and would then
          cover the whole operation.
      - say: >-
          Move {names(operation.writes)} into one distributed database whose transactions commit across replicated
          groups.
    excluded:
      - if: size(operation.external_calls) > 0
        why: "{names(operation.external_calls)} cannot be moved into your database."
        sources: [{cite: gray06}]
      - if: size(operation.participants) < 2
        why: All the data is already in one store.
        sources: [{cite: spanner}]
    learn: [transactions, replication-and-consensus]
