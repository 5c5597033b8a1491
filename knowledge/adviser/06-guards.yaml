# Transactions: the guard of each write, and the handling of duplicates.

- subject: write
  traits:
    online:
      means: One place decides it, by a protocol that no blueprint defines.
      is: write.operation.designed && (!write.operation.offline || write.item.at_edge)
    is_central:
      means: That place holds all of the item, so a guard there keeps its invariants.
      is: "!(write.item.authority in ['local-share', 'local-owner', 'escrow'])"

- subject: item
  traits:
    serialized:
      means: A writer requires serializable isolation.
      is: item.writers.exists(o, o.serializable) || item.updates.exists(w, w.guard == 'serializable')

# The analysis would take a write to an item that is also read for a read-modify-write.
- note: appended-row
  subject: write
  for: write.operation.designed && write.kind == 'append' && write.update == 'unknown' && write.item in write.operation.reads
  edits:
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {update: append}}}}}

- note: phantom-guard
  question: transactions
  subject: write
  for:
    - write.online && write.kind == 'append' && write.item in write.operation.reads && write.guard == 'unknown'
    - write.item.bounded || intersects(write.item.invariants, ['exactly-one', 'sequential-id', 'balanced', 'sum-preserved', 'monotonic'])
  needs: [conditional-writes]
  step: "**Run {subject}, and the other writers of {write.item}, at serializable isolation** if no row can be locked before the insert."
  edits:
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: serializable}}}}}
    - operations: write.item.writers
      set: {operations: {"{each}": {isolation: "{each.model == 'strict-serializable' ? each.model : 'serializable'}"}}}
  sources: [{cite: pg-iso}]

- note: limit-guard
  question: transactions
  subject: write
  benchmark: {fault: race, rival: unguarded, option: conditional, with: {limit: "1.0"}}
  for:
    - write.online && write.item.bounded && write.kind != 'delete'
    - write.kind != 'transition' || !(write.item.class in ['money', 'inventory', 'counter'])
    - write.kind != 'increment' || 'upper-bound' in write.item.invariants || write.item in write.operation.reads
  needs: [conditional-writes]
  implements: [{invariants: write.is_central}]
  answer: A guard in the write
  rank: 47
  lead: Enforce the limit on {write.item} inside the transaction that writes it.
  why: Two requests that check a limit in an earlier read can both pass. The database can arbitrate, so no distributed lock is needed.
  step:
    - if: write.kind in ['append', 'transition']
      say: "**In {subject}, lock the row that the limit on {write.item} belongs to** before counting and writing."
    - if: write.guard in ['row-lock', 'serializable', 'version', 'single-writer']
      say: "**In {subject}, test the limit on {write.item} under the declared `{write.guard}` guard,** in the transaction that writes."
    - if: write.item.class in ['money', 'inventory', 'counter'] || write.item.type == 'counter'
      say: "**In {subject}, test the limit on {write.item} in the update itself,** not in an earlier read."
    - say: "**In {subject}, test the limit on {write.item} in the update itself.** If it spans several rows, lock their parent row first."
    - if: write.kind in ['append', 'transition'] && !write.item.serialized
      also: Use read committed, because an earlier snapshot misses the previous holder's writes.
  test: Run {subject} many times at once on one item, and check the limit on {write.item}.
  edits:
    - if: write.kind in ['append', 'transition', 'modify']
      set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: row-lock}}}}}
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: constraint}}}}}
  sources: [{cite: pg-iso}]

- note: unique-guard
  question: transactions
  subject: write
  benchmark: {fault: race, rival: unguarded, option: conditional, with: {limit: "1.0"}}
  for:
    - write.online && write.item.exclusive && write.kind != 'delete'
    - "'unique' in write.item.invariants || write.kind != 'transition' && !write.item.serialized"
  needs: [conditional-writes]
  implements: [{invariants: write.is_central}]
  answer: A guard in the write
  rank: 46
  lead: Protect {write.item} with a constraint in the database.
  why: Two requests that look for a free value can both find it. The database can arbitrate, so no distributed lock is needed.
  step:
    - say: "**In {subject}, rely on a unique constraint on {write.item}** to pick the winner."
    - if: write.kind == 'overwrite'
      also: If the row already exists, update it only while it is free, and act only if a row changed.
    - if: write.item.class == 'booking'
      also: For time ranges, use an exclusion constraint.
  test: Run {subject} many times at once for one value, and check that only one wins.
  edits:
    - if: write.kind != 'transition' && !(write.kind == 'modify' && write.update == 'overwrite')
      set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: unique-index}}}}}
  sources: [{cite: pg-unique}]

- note: release-guard
  question: transactions
  subject: write
  for: write.online && write.item.exclusive && write.kind == 'delete' && !write.operation.background
  needs: [conditional-writes]
  step: >-
    **In {subject}, delete from {write.item} only if the row still has the caller's claim ID,** which is never reused. Otherwise, a late
    retry releases the next holder's claim.
  sources: [{cite: klep16}]

- note: invariant-guard
  question: transactions
  subject: write
  for: write.online && intersects(write.item.invariants, ['exactly-one', 'sequential-id', 'balanced', 'sum-preserved', 'monotonic', 'referential'])
  needs: [conditional-writes]
  implements: [{invariants: write.is_central}]
  answer: A guard in the write
  rank: 46
  lead: Enforce the invariants of {write.item} inside the transaction that writes it.
  step:
    - say: "**In {subject}, keep the invariants of {write.item} within one transaction.**"
    - if: "'exactly-one' in write.item.invariants"
      also: If one entry replaces another, lock their parent row and change both; a unique constraint alone would allow none.
    - if: "'sequential-id' in write.item.invariants"
      also: Take each number from a locked counter row, because a database sequence leaves gaps.
    - if: intersects(write.item.invariants, ['balanced', 'sum-preserved'])
      also: Write both sides of each entry together, locking rows in a fixed order.
    - if: intersects(write.item.invariants, ['balanced', 'sum-preserved']) && write.item.authority == 'home'
      also: Between two homes, the other side is an in-transit account.
    - if: "'monotonic' in write.item.invariants"
      also: Accept only a higher value, by a conditional update.
    - if: "'referential' in write.item.invariants"
      also: Enforce references with a foreign key.
  test: Run {subject} many times at once on one item, and check the invariants of {write.item}.
  edits:
    - if: "'sequential-id' in write.item.invariants && write.item.class != 'collaborative-document' && write.operation.items.all(i, 'conditional-writes' in i.provided)"
      set: {operations: {"{write.operation}": {guard: row-lock}}}
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: row-lock}}}}}
  sources: [{cite: bailis15}]

- note: transition-guard
  question: transactions
  subject: write
  benchmark: {fault: race, rival: unguarded, option: conditional, with: {limit: "1.0"}}
  for: write.online && (write.changes_state && write.kind != 'append' || write.item.has_states && (write.kind == 'modify' || write.kind == 'overwrite' && write.operation.trigger != 'request'))
  needs: [conditional-writes]
  rank: 43
  lead: Change the status of {write.item} only by a conditional update.
  step: "**In {subject}, change the status of {write.item} only from an allowed one,** by a conditional update, and act only if a row changed."
  test: Race {subject} against the other changes to one row of {write.item}, and check that only one wins.
  edits:
    - if: write.kind != 'modify'
      set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: compare-and-set}}}}}
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {from: "{write.prior_states}"}}}}}
    - if: write.operation.trigger == 'webhook' && write.changes_state
      set: {operations: {"{write.operation}": {writes: {"{write.item}": {otherwise: retry}}}}}
  sources: [{cite: pg-iso}]

- note: lost-update-guard
  question: transactions
  subject: write
  benchmark: {fault: race, rival: unguarded, option: conditional}
  for:
    - write.online && (write.kind == 'modify' || write.kind == 'overwrite' && write.item.class == 'collaborative-document') && !write.item.bounded
    - "!('exactly-one' in write.item.invariants) && (!write.operation.serializable || write.kind == 'overwrite')"
  needs: [conditional-writes]
  rank: 42
  lead: Guard the read-modify-write of {write.item} against lost updates.
  step:
    - if: write.guard in ['row-lock', 'serializable', 'single-writer']
      say: "**In {subject}, read and write {write.item} under the declared `{write.guard}` guard.**"
    - if: >-
        write.item.type == 'counter' || write.item.write_rate * write.item.hottest_share > 100.0 ||
        write.item.write_rate >= system.leader_rate && write.operation.ordering in ['per-key', 'total']
      say: >-
        **In {subject}, have each key's leader read and write {write.item} as one step,** one request at a time. A version check would keep
        failing on a busy key.
    - say: "**In {subject}, update an existing row of {write.item} only if its version is unchanged,** and otherwise reread it."
  gap:
    - if: write.guard != 'serializable' && !write.item.exclusive
      say: >-
        The guard in {subject} covers one row. If a decision depends on another row or on its absence, two runs can miss each other
        (write skew): lock a row that both share, or use serializable isolation.
    - if: write.item.beyond_one_leader && write.operation.writes.exists(i, i.exclusive && i != write.item)
      also: That works only within one partition, so partition by the unique key (for two parties, the sorted pair).
  test: Run {subject} many times at once on one item, and check that no update is lost.
  edits:
    - if: write.kind == 'overwrite' && write.guard == 'unknown'
      replace: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: compare-and-set}}}}}
    - set: {operations: {"{write.operation}": {writes: {"{write.item}": {guard: version}}}}}
  sources: [{cite: berenson95}]

- note: state-check-guard
  question: transactions
  subject: operation
  for:
    - operation.designed && !operation.offline && operation.transaction == 'local'
    - operation.state_reads.exists(i, !(i in operation.writes) && size(i.writers) > 0 && 'conditional-writes' in i.provided)
  needs: [conditional-writes]
  rank: 48
  step: >-
    **In {subject}, read {operation.state_reads.filter(i, !(i in operation.writes))} with a shared row lock,** in the transaction that
    writes. Otherwise, its status can change between the check and the commit.
  edits:
    - set: {operations: {"{operation}": {guard: row-lock}}}
  sources: [{cite: pg-locking}]

- note: decision-guard
  question: transactions
  subject: operation
  for:
    - operation.designed && !operation.offline && !operation.serializable && operation.updates.exists(w, w.kind == 'transition')
    - operation.updates.all(w, w.guard != 'serializable')
    - operation.reads.exists(i, !(i in operation.writes) && size(i.writers) > 0 && 'conditional-writes' in i.provided)
  needs: [conditional-writes]
  rank: 48
  step: >-
    **In {subject}, lock the row whose status changes before reading {operation.reads.filter(i, !(i in operation.writes))},** in the same
    transaction. Writers that could change the decision must lock that row too. Use read committed, because an earlier snapshot misses
    their writes.
  edits:
    - if: size(operation.calls) == 0
      set: {operations: {"{operation}": {guard: row-lock}}}
  sources: [{cite: pg-locking}]

- note: serializable-isolation
  question: transactions
  subject: operation
  for: >-
    operation.designed && (operation.serializable || operation.updates.exists(w, w.guard == 'serializable')) && size(operation.items) > 0 &&
    (!operation.offline || operation.writes.exists(i, i.authority == 'server-confirms'))
  needs: [conditional-writes]
  rank: 49
  lead: Run {subject} at serializable isolation, which prevents write skew.
  step: >-
    **Run {subject}, and every transaction that writes the same data, at serializable isolation.** Retry the whole transaction when it is
    aborted. Without that level, lock one row that all competing transactions share before reading.
  test: Start two runs of {subject} that read the same rows and change different ones, and check that one is aborted.
  edits:
    - operations: merged([[operation]] + operation.items.map(i, i.writers))
      set: {operations: {"{each}": {isolation: "{operation.model == 'strict-serializable' || each.model == 'strict-serializable' ? 'strict-serializable' : 'serializable'}"}}}
  sources: [{cite: pg-iso}]

- note: log-order
  subject: write
  for: write.operation.designed && write.item.authority == 'bft'
  edits:
    - set:
        operations:
          "{write.operation}":
            verified_by: "{write.operation.calls.exists(c, c.service.external) ? 'signature' : 'replicas'}"
            isolation: "{write.operation.isolated ? write.operation.model : ''}"
            writes: {"{write.item}": {guard: single-writer, from: "{write.prior_states}"}}

- subject: operation
  traits:
    locked:
      means: The items whose rows it locks, in that order.
      type: items
      is: >-
        merged([operation.reads.filter(i, i in operation.writes || i in operation.state_reads), operation.writes])
        .filter(i, 'conditional-writes' in i.provided)

- note: unlocked-check
  question: transactions
  subject: operation
  for:
    - operation.designed && operation.writes_strict && !operation.serializable
    - >-
      operation.state_reads.exists(i, !(i in operation.writes) && (operation.transaction != 'local' || operation.writes.exists(j, j.group != i.group) ||
      i.writers.exists(o, o.reads.exists(j, j in operation.writes))))
  gap: >-
    In {subject}, {operation.state_reads.filter(i, !(i in operation.writes))} can change after its check (write skew), unless one
    transaction holds the check and the write, with a lock on that row or at serializable isolation.
  admits: [invariant, {required-model-not-provided: "operation.state_reads.exists(i, operation.writes.exists(j, j.group != i.group))"}]
  sources: [{cite: berenson95}]

- note: deadlock
  question: transactions
  subject: operation
  for: >-
    operation.designed && operation.locked.exists(a, i, operation.locked.exists(b, j, a < b &&
    i.operations.exists(o, o.locked.exists(c, k, k == j && o.locked.exists(d, l, l == i && c < d)))))
  gap: In {subject}, transactions can deadlock. Lock rows in one order, and retry an aborted transaction.
  admits: [no-deadlock]
  sources: [{cite: pg-locking}]

- note: write-against-invariant
  question: transactions
  subject: write
  for: "'monotonic' in write.item.invariants && write.update == 'decrement' || 'sequential-id' in write.item.invariants && write.kind == 'delete'"
  gives_up: [invariants]
  rank: 80
  conflict:
    - if: write.kind == 'delete'
      say: "**`sequential-id` against {subject}.** A deletion from {write.item} leaves a gap. Mark the row as void instead."
    - say: "**`monotonic` against {subject}.** It decrements {write.item}. Remove the invariant, or change the write."

- note: expiry-guard
  question: clocks
  subject: item
  for: finite(item.expiry) && item.strict
  needs: [conditional-writes]
  step: >-
    **Expire {subject} by the clock of the node that decides its writes,** after {time(item.expiry)}. Test the expiry in each read and update, so that a late use
    and the expiry cannot both win.
  sources: [{cite: gray89}]

- subject: operation
  traits:
    kept_updates:
      means: Its writes to data that is not disposable.
      type: writes
      is: operation.updates.filter(w, w.item.authority != 'disposable')
    calls_once:
      means: No call of it can take effect twice or stay unknown, except a notification of its writes.
      is: >-
        operation.calls.all(c, c.outcome in ['none', 'same-key', 'look-up'] || c.tolerates_duplicate ||
        c.outcome == 'resend' && c.notifies && size(operation.writes) > 0)
    can_store_key:
      means: It can store an ID atomically with its effect.
      is: size(operation.writes) == 0 || size(operation.steps) > 0 || operation.writes.exists(i, 'transactions' in i.provided)

- table: duplicates
  title: Duplicates
  question: transactions
  subject: operation
  for:
    - operation.designed && operation.transaction != 'ordered-request'
    - size(operation.kept_updates) > 0 || operation.calls.exists(c, c.purpose != 'read')
  options:
    - id: tolerated
      title: Duplicates are tolerated
      only_if: operation.harmless && size(operation.steps) == 0 && (operation.idempotent || !operation.exactly_once)
      implements: [{exactly_once: operation.calls_once}]
      answer: The declared idempotence

    - id: queue-number
      title: The local queue's number
      only_if: operation.offline && size(operation.steps) == 0 && !operation.exactly_once && operation.clients.all(r, r.kind == 'device')
      edits:
        - set: {operations: {"{operation}": {idempotency_key: request-id}}}

    - id: log-position
      title: The log position
      benchmark: {fault: lost-response, rival: blind-retry, option: keyed-retry, also: [no-retry]}
      only_if:
        - operation.trigger == 'message' && size(operation.calls) == 0 && operation.rate >= system.leader_rate && operation.can_store_key
        - size(operation.kept_updates) > 0 && operation.kept_updates.all(w, w.item.counted && !w.item.strict)
      implements: [{exactly_once: "operation.writes.all(i, !i.merges)"}]
      answer: Sums, committed with the log position
      because: "{rate(operation.rate)} of events"
      rank: 54
      lead: In {subject}, add up events in batches, and commit each sum with its position in the log.
      step: >-
        **In {subject}, add up each batch of a log partition, and commit the sums with its position.** After a crash or a failover, resume
        from the stored position. Drop a producer's retries by ID, within a bounded window.
      failures:
        duplicate: Events before the stored position are skipped.
      edits:
        - set: {operations: {"{operation}": {idempotency_key: log-position}}}
      sources: [{cite: kafka-design}]

    - id: calls-only
      title: The callee's key
      only_if: size(operation.kept_updates) == 0 && size(operation.steps) == 0 && (operation.background || !operation.repeats)
      implements: [{exactly_once: operation.calls_once && operation.trigger == 'message'}]
      answer: The callee's check for duplicates

    - id: not-repeated
      title: No repeat is stated
      only_if:
        - "!operation.repeats && size(operation.steps) == 0"
        - any:
            - operation.trigger == 'request' && !operation.writes.exists(i, i.class == 'money') && (size(operation.calls) == 0 || operation.updates.all(w, w.kind != 'modify'))
            - operation.trigger == 'schedule' && !operation.kept_updates.exists(w, w.item.precious && !(w.kind in ['overwrite', 'transition', 'delete']) || w.kind in ['increment', 'decrement', 'adjust', 'append'])

    - id: caller-key
      title: The caller's key
      only_if: operation.trigger == 'request' && size(operation.callers) > 0 && operation.can_store_key
      implements: [{exactly_once: operation.calls_once}]
      answer: The caller's request ID
      edits:
        - set: {operations: {"{operation}": {idempotency_key: request-id}}}

    - id: status
      title: A status check
      only_if:
        - operation.background && size(operation.steps) == 0 && size(operation.kept_updates) > 0
        - operation.kept_updates.all(w, w.kind in ['transition', 'delete'] && 'conditional-writes' in w.item.provided)
      implements: [{exactly_once: operation.calls_once}]
      answer: A conditional change of status
      step:
        - if: operation.trigger == 'message' && operation.exactly_once
          say: "**In {subject}, also store the event's ID with the change** if a row can return to an earlier status."

    - id: same-timestamp
      title: The same timestamp
      only_if:
        - size(operation.steps) == 0 && size(operation.kept_updates) > 0 && !operation.offline
        - size(operation.events) == 0 && size(operation.calls) == 0
        - operation.kept_updates.all(w, w.item.merge == 'last-writer-wins' && w.kind in ['overwrite', 'delete'])
      implements: [{exactly_once: operation.calls_once}]
      answer: The first attempt's timestamp
      step: "**In {subject}, reuse the first attempt's timestamp in a retry,** or the retry can overwrite a newer write."
      edits:
        - set: {operations: {"{operation}": {idempotency_key: request-id}}}
      sources: [{cite: cass-dyn}]

    - id: source-version
      title: The source's version
      only_if:
        - operation.trigger == 'message' && size(operation.steps) == 0 && size(operation.kept_updates) > 0
        - operation.kept_updates.all(w, !w.item.primary && !(w.kind in ['increment', 'decrement', 'adjust', 'modify']))
      implements: [{exactly_once: operation.calls_once}]
      answer: The source's version
      step: >-
        **In {subject}, key each result by its source, and ignore an older version.** A deletion must keep its version, or a late event
        revives the entry.
      failures:
        duplicate: A version that is already stored is ignored.
      edits:
        - set: {operations: {"{operation}": {idempotent: "true"}}}
        - items: operation.writes
          set: {operations: {"{operation}": {writes: {"{each}": {guard: version}}}}}
      sources: [{cite: klep17}]

    - id: period-key
      title: A key for each period
      only_if: operation.trigger in ['schedule', 'poll'] && operation.can_store_key
      implements: [{exactly_once: operation.calls_once}]
      answer: A key for each run and item
      step:
        - if: operation.trigger == 'poll'
          say: "**In {subject}, mark each row as done in the transaction that applies its effect,** so that a rerun skips it."
        - say: "**In {subject}, record the work under a key that is unique for the period and the item,** so that a rerun skips or resumes it."
      edits:
        - set: {operations: {"{operation}": {idempotency_key: period-and-item}}}
      sources: [{cite: sre16}]

    - id: stored-key
      title: A stored idempotency key
      benchmark: {fault: lost-response, rival: blind-retry, option: keyed-retry, also: [no-retry]}
      only_if:
        - operation.can_store_key
        - size(operation.steps) > 0 || !operation.kept_updates.all(w, w.kind == 'append' && (w.item.merges && !operation.offline || w.item.beyond_one_leader)) || size(operation.kept_updates) == 0
      implements:
        - exactly_once: operation.calls_once && operation.writes.all(i, !i.primary || i.has_current_value || i.at_edge)
      answer: An idempotency key
      because:
        - {if: "operation.trigger == 'request'", say: retries}
        - say: redelivery
      rank: 38
      lead: Make {subject} safe to repeat with an idempotency key.
      step:
        - if: operation.trigger == 'webhook' && operation.updates.all(w, w.kind in ['append', 'increment', 'decrement', 'adjust'] || w.item.class == 'money' && !w.changes_state)
          say: >-
            **In {subject}, apply each of the sender's message IDs once,** in any order, by storing it with the effect. Acknowledge after the
            commit. A message can be lost, so reconcile with the sender.
        - if: operation.trigger == 'webhook'
          say: >-
            **In {subject}, store the sender's message ID with the effect,** and acknowledge after the commit. Messages arrive out of
            order: ignore one that is older than the stored state, and keep one that is early. One can also be lost, so reconcile with the
            sender.
        - if: size(operation.key_scope) > 0
          say: >-
            **In {subject}, derive the idempotency key from the row of {operation.key_scope},** and store it under a unique constraint in
            the first commit. Another request or event about that row then repeats nothing.
        - if: operation.trigger == 'message' && size(operation.steps) > 0
          say: "**In {subject}, key the pending record by the event's ID,** so that a redelivery resumes it."
        - if: operation.trigger == 'message'
          say: "**In {subject}, store the event's ID under a unique constraint, in the same commit as the effect,** and acknowledge the event afterward."
        - say: >-
            **In {subject}, store the client's key for each user action under a unique constraint,** in the first commit. A repeat gets
            the stored result. Keep keys for longer than clients retry.
      gap:
        - if: &per_region "!operation.offline && operation.writes.exists(i, i.authority in ['multi-leader', 'escrow'])"
          say: A retry of {subject} in another region is not recognized until the regions have exchanged keys.
      failures:
        duplicate: A repeat of {subject} finds its key, and does nothing new.
      test: Send one request to {subject} twice at once, and check that it takes effect once.
      edits:
        - set: {operations: {"{operation}": {idempotency_key: request-id}}}
        - items: "operation.trigger == 'webhook' ? operation.writes.filter(i, i.authority == 'derived' && !i.appended && !i.counted) : []"
          set: {operations: {"{operation}": {writes: {"{each}": {guard: version}}}}}
      admits: [{exactly-once-not-met: *per_region}]
      sources: [{cite: leach-keys}, {cite: helland09}]

    - id: record-key
      title: The record's own key
      benchmark: {fault: lost-response, rival: blind-retry, option: keyed-retry, also: [no-retry]}
      implements: [{exactly_once: operation.calls_once}]
      answer: A record key that the sender chooses
      rank: 38
      step:
        - say: "**In {subject}, store each change under a key that a retry repeats,** such as its source and sequence number."
        - if: operation.can_store_key
          also: Insert it only if it is absent, so that a repeat keeps its first position and publishes nothing.
      failures:
        duplicate: A repeat of {subject} has the same key, and adds no record.
      edits:
        - set: {operations: {"{operation}": {idempotency_key: request-id}}}
      sources: [{cite: helland09}]

- note: batched-counts
  question: transactions
  subject: write
  for:
    - write.online && write.item.counted && !write.item.precious && write.item.write_rate >= system.row_rate
    - write.operation.duplicates != 'log-position'
    - "!write.operation.exactly_once && ('loss' in write.operation.tolerates || write.item.has_loss_limit && write.item.loss >= 1.0)"
  step: >-
    **In {subject}, add up changes to {write.item} in memory,** and commit them in batches within the allowed loss. Otherwise, they take
    {rate(write.item.write_rate)} of commits.
  sources: [{cite: statsd}]

- note: at-most-once-call
  question: transactions
  subject: call
  for: call.operation.exactly_once && call.outcome in ['reconcile', 'new-command'] && call.service.idempotency_keys == 'no'
  gives_up: [exactly_once]
  rank: 81
  conflict: >-
    **`exactly_once` for {subject}.** {call.service} has neither idempotency keys nor a status lookup, so a call takes effect at most
    once, and someone must settle each unknown outcome.
  sources: [{cite: helland09}]
