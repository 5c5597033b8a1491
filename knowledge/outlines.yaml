# The protocols that a spec can name under `outline`, in place of their steps. A subject has at most one of each topic.
# covers: the rules and categories whose findings it replaces. provides: the requirements that become "to implement".
# table: it keeps a row for each request.

- topic: remote-calls
  for: operation
  let:
    keyed: >-
      operation.effect_calls.all(c, known(c.idempotency_keys) ? c.idempotency_keys : !(known(c.external) && c.external))
    is_repeatable: keyed || operation.may_repeat_calls
    # Calls that only inform someone, after an event, have nothing to undo.
    only_informs: >-
      size(operation.consumes) > 0 && !known(operation.requirements.atomicity) &&
      operation.effect_calls.all(c, known(c.external) && c.external && !known(c.reversible)) &&
      (operation.reads + operation.writes).all(d, known(d.class) && d.class in ['audit-log', 'messages'])
    is_single: size(operation.effect_calls) == 1
    is_atomic: &is-atomic >-
      known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing' &&
      !operation.effect_calls.exists(c, known(c.external) && c.external || c.name in operation.optional) &&
      !(known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue') &&
      !operation.is_long_run
    has_commit: operation.is_write || size(operation.publishes) > 0
  when: size(operation.effect_calls) > 0
  options:
    send-after-commit:
      title: Send after the commit
      summary: The operation commits a row for each call with its writes, and a job makes the calls.
      excluded:
        - if: "!has_commit || !operation.effect_calls.all(c, c.name in operation.optional)"
          why: The operation depends on the outcome of a call.
      table: true
      covers: &partial-work
        - dual-write
        - atomicity-missing
        - saga-no-compensation
        - non-idempotent-retry
        - exactly-once-assumed
        - check-then-act-race
        - retry-storm
        - handed-over-counts-as-handled
        - no-lost-message
      provides: [latency, availability]
    leader-acts:
      title: Act under a lease
      summary: One holder at a time sends a decision that it has just computed, and nothing replays an older one.
      excluded: [{if: "!known(operation.holds) || !known(operation.every) || has_commit || !is_single", why: It needs a periodic leader that keeps no state.}]
      covers: [dual-write, non-idempotent-retry, retry-storm, lock-without-fencing]
    two-phase-commit:
      title: Two-phase commit
      summary: Every participant prepares, the coordinator logs its decision, and then all commit.
      excluded: [{if: "!is_atomic || is_single && !has_commit", why: It suits only short work of your own services that must be atomic.}]
      table: true
      covers: *partial-work
      provides: [atomicity, consistency]
    saga:
      title: Saga
      summary: The operation records its progress, calls each service in turn, and compensates after a rejection.
      excluded:
        - {if: is_single, why: One call needs no coordination.}
        - {if: only_informs, why: The spec names nothing that a compensation could undo.}
      table: true
      covers: *partial-work
    direct-call:
      title: Direct call
      summary: The request makes its call, and keeps no record of it.
      excluded:
        - if: has_commit || !operation.can_be_called || !keyed && (operation.needs.exactly_once || known(operation.repeated_by_users) && operation.repeated_by_users)
          why: Something must remember the call.
      covers: *partial-work
    keyed-call:
      title: Call, then acknowledge
      summary: The broker repeats the event until the consumer has made its call and acknowledged it.
      excluded: [{if: "size(operation.consumes) == 0 || !is_repeatable", why: It needs a consumer whose call is safe to repeat.}]
      covers: *partial-work
    intent-then-call:
      title: Record the intent, then call
      summary: The operation commits a row, makes a call that is safe to repeat, and records the outcome.
      excluded: [{if: "!is_repeatable", why: The callee could not recognize a repeat.}]
      table: true
      covers: *partial-work
    at-most-once-send:
      title: At-most-once send
      summary: The operation records the attempt before the call, and never repeats a call whose outcome is unknown.
      table: true
      covers: *partial-work
- topic: deferred-calls
  for: operation
  when: "'respond-pending' in operation.outline && size(operation.effect_calls) > 0"
  options:
    respond-pending:
      title: Respond before the calls
      summary: The operation responds with `pending`, and a worker makes its calls.
      provides: [latency, availability]
      covers:
        - callee-slower-than-the-target
        - more-available-than-its-callee
        - slower-than-the-target
        - estimate-below-the-target
        - latency-slo-missed
        - availability-slo-missed

# The user gave the steps, but not what coordinates them. The steps stay as they are, and are still checked.
- topic: stated-sagas
  for: operation
  let:
    is_atomic: *is-atomic
  when:
    - "!operation.is_short_form && !known(operation.coordinated_by) && !known(operation.progress)"
    - "!(known(operation.requirements.atomicity) && operation.requirements.atomicity == 'none')"
    - >-
      size(operation.effect_calls) > 1 ||
      size(operation.effect_calls) == 1 && operation.is_write && (is_atomic || operation.steps.exists(s, s.has_undo))
  options:
    prepared-steps:
      title: Two-phase commit
      summary: Every step prepares, the coordinator logs its decision, and then all commit.
      excluded:
        - if: "!is_atomic || operation.steps.exists(s, s.has_undo || known(s.duration) && s.duration > duration('1s'))"
          why: It suits only short steps that must be atomic and cannot be compensated.
      table: true
      covers: [half-done-operation-forgotten, all-or-nothing-over-several-stores]
      provides: [atomicity, consistency]
    recorded-steps:
      title: Recorded steps
      summary: Each call is recorded before it is made, and keeps its key across attempts.
      table: true
      covers: [half-done-operation-forgotten, people-repeat-the-effect]
- topic: objects
  for: operation
  when: operation.writes.exists(d, d.is_blob) && operation.writes.exists(d, !d.is_blob)
  options:
    tracked-object:
      title: Track each object in a row
      summary: A row records each object that is being stored or deleted, so that a job can finish or remove it.
      table: true
      covers: *partial-work
- topic: objects-in-two-regions
  for: operation
  when:
    - known(operation.must_outlive_region) && operation.must_outlive_region && operation.written_stores.exists(s, s.role == 'blob')
    - "operation.written_stores.all(s, s.role == 'blob' ? s.region_count > 1 && !s.commits_across_regions : s.commits_across_regions)"
  options:
    two-region-upload:
      title: Store each object in two regions
      summary: The operation stores an object in two regions before it acknowledges it.
      provides: [data_loss]
      covers: [ack-write-loss, quorum-lost-with-one-region, acknowledged-inside-one-region]
- topic: several-stores
  for: operation
  let:
    stores: operation.written_stores.filter(s, s.role == 'source-of-truth')
  when: size(stores) > 1 && size(operation.effect_calls) == 0
  options:
    commit-then-apply:
      title: Commit in one store, then apply
      summary: One store commits first, with a row from which a job completes the writes to the others.
      table: true
      covers: *partial-work
- topic: causal-delivery
  for: operation
  when:
    - known(operation.ordering_by) && operation.ordering_by == 'vector' && !operation.met
    - operation.needs.consistency.exists(m, m in ['causal', 'causal-plus'])
  options:
    held-back-writes:
      title: Causal delivery in the application
      summary: The application hides a remote write until it has the writes that it depends on.
      provides: [consistency]
      covers: [consistency-not-met]
- topic: merges-in-the-application
  for: data
  when:
    - known(data.conflict) && data.conflict == 'merge' && size(data.invariants) == 0 && !data.only_appended
    - data.stores.exists(s, s.known_product && s.multi_writer && s.conflicts == 'last-writer-wins')
  options:
    separate-rows:
      title: Separate rows for each replica
      summary: No two replicas write the same row, and a read merges the rows.
      covers: [lww-lost-update, conflict-unresolved]
- topic: lost-callbacks
  for: operation
  when:
    - operation.is_write && system.services.exists(s, s.name in operation.called_by && known(s.external) && s.external)
    - "!system.operations.exists(o, known(o.polls.older_than) && o.calls.exists(c, c.name in operation.called_by))"
  options:
    reconcile:
      title: Reconcile the webhooks
      summary: A webhook can arrive twice, early, late or never.
      covers: [reconciliation, no-lost-message]
- topic: long-work
  for: operation
  when:
    - size(operation.consumes) > 0 && operation.is_short_form && size(operation.effect_calls) == 0
    - known(operation.duration) && operation.duration.exists(p, operation.duration[p] >= duration('10s'))
    - operation.writes.exists(d, size(d.transient) > 0)
  options:
    claimed-job:
      title: Claim, work and finish
      summary: A worker claims the row with a lease and a token, and only that token can finish it.
      covers: [no-stuck-state, legal-transition]
- topic: cold-misses
  for: service
  when: known(service.rate_limit) && service.overloads.exists(b, b.scenario == 'cold-cache')
  options:
    bounded-misses:
      title: Bound the misses
      summary: A miss that finds no quota is answered without a call.
      covers: [cold-cache-overloads-service]
- topic: periods
  for: operation
  when:
    - known(operation.every) && operation.is_short_form
    - any:
        - operation.writes.exists(d, size(d.derived_from) == 0 && known(d.class) && d.is_business_record)
        - size(operation.acts_at) > 0 && system.data.exists(m, known(m.class) && m.class == 'money' && operation.reads.exists(d, m.name in d.derived_from))
    - operation.reads.exists(d, size(d.derived_from) > 0 && d.writers.exists(o, size(o.consumes) > 0))
  options:
    period-cutoff:
      title: Close each period at a cutoff
      summary: The job waits until the totals have reached a cutoff, and later events count toward the next period.
- topic: waits
  for: operation
  when: size(operation.not_before) > 0 && !known(operation.polls)
  options:
    due-time-index:
      title: Store the due time
      summary: The earlier operation stores the time from which this one may run.
- topic: expiration
  for: data
  when:
    - known(data.expires_after) && !known(data.pruned) && !data.stores.all(s, s.role != 'source-of-truth')
    - "!data.writers.exists(o, known(o.polls.older_than) && o.polls.data == data.name)"
  options:
    expiry-sweep:
      title: End the expired rows
      summary: Every write tests the expiry time, and a job ends the rows that nobody uses.
      covers: [no-stuck-state]
- topic: disconnected-writes
  for: data
  when: >-
    system.data.exists(c, data.name in c.derived_from && c.stores.all(s, known(s.per)) &&
    c.writers.exists(o, o.can_be_called && known(o.requirements.on_partition) && o.requirements.on_partition == 'continue'))
  options:
    offline-conflicts:
      title: Merge the offline changes
      summary: The server applies each change once, and never silently drops one that conflicts with another.
      covers: [conflict-unresolved, invariant-not-mergeable, lww-lost-update]
    owned-rows:
      title: One owner for each row
      summary: Only the owner of a row writes it, and the other side keeps a read-only copy.
      excluded:
        - if: "!data.has_homes && (size(data.written_in) != 1 || known(data.conflict))"
          why: The rows have no owner.
      covers: [conflict-unresolved, lww-lost-update]
