# Named expressions that rules share. A name such as `store.certifies` evaluates to its expression.

operation:
  can_be_called:
    means: It handles requests, as opposed to consuming messages or running on a schedule.
    is: size(operation.consumes) == 0 && !known(operation.every) && !known(operation.polls)
  holds_lock_per_transaction:
    means: It runs under a database lock that lasts for one transaction, or must do so because of a pooler.
    is: >-
      known(operation.holds) && system.coordination.exists(c, c.name == operation.holds && !c.may_have_lease &&
      (known(c.scope) && c.scope == 'transaction' || known(c.store.pooler.mode) && c.store.pooler.mode != 'session'))
  is_long_run:
    means: An infrequent batch job over many items that runs for 30 minutes or more and need not be atomic.
    is:
      - operation.is_write && size(operation.consumes) == 0 && size(operation.calls) == 0
      - known(operation.rate) && operation.rate < 0.001
      - operation.may_take_long
      - "!operation.must_happen_as_one"
  calls_know_no_repeat:
    means: An external service that it calls does not support idempotency keys.
    is: operation.external_calls.exists(c, known(c.idempotency_keys) && !c.idempotency_keys)
  retries_a_reading:
    means: It only overwrites a telemetry value with its sender's latest one, and is retried.
    is:
      - size(operation.writes) == 1 && size(operation.reads) == 0 && size(operation.publishes) == 0
      - operation.writes.all(d, known(d.class) && d.class == 'telemetry' && !known(d.conflict))
      - known(operation.update) && operation.update == 'overwrite' && known(operation.retries.attempts) && operation.retries.attempts > 1
  written_back:
    means: The data that it reads and then writes back, which excludes data that it only copies to derived stores.
    is: operation.read_then_write.filter(d, !operation.copied.exists(c, c.name == d.name))
  merged_writes:
    means: The data it writes whose concurrent changes are merged, excluding logs and counters.
    is: >-
      operation.writes.filter(d, !(known(d.type) && d.type in ['log', 'counter']) &&
      (known(d.conflict) ? d.conflict in ['merge', 'application'] : d.needs.convergence))
  written_originals:
    means: The stores it writes that hold primary data, not data derived from elsewhere.
    is: >-
      operation.written_stores.filter(s, s.role in ['source-of-truth', 'coordination', 'blob'])
  reads_by_vote:
    means: It reads from a store in which some nodes may be Byzantine.
    is: operation.read_stores.exists(s, known(s.replication) && s.replication == 'bft')
  unsafe_steps:
    means: The steps that are declared non-idempotent.
    is: operation.steps.filter(s, s.changes_state && known(s.idempotent) && !s.idempotent)
  messages_wait:
    means: The messages that trigger it are held by a broker that does not lose them when its process crashes.
    is: >-
      operation.consumes.exists(c, !(known(c.from.loses_acknowledged) && c.from.loses_acknowledged
      == 'process-crash'))
  logged_for_others:
    means: >-
      Another operation publishes an event of the same name by change data capture, from a store that both operations
      write.
    is: >-
      operation.publishes.exists(p, p.to.writers.exists(o, o.name != operation.name &&
      o.logged_events.exists(q, q.event == p.event) &&
      o.truths.exists(s, operation.truths.exists(w, w.name == s.name))))
  sums:
    means: The counters that it increments.
    is: >-
      operation.writes.filter(d, known(d.type) ? d.type == 'counter' : d.class == 'counter')
  counts_repeats:
    means: Repeating it counts an increment twice.
    is: size(operation.sums) > 0 && !(known(operation.idempotent) && operation.idempotent)
  only_counts:
    means: It reads, it writes only counters, and none of its calls is specified to have side effects.
    is:
      - size(operation.writes) > 0 && size(operation.acts_at) == 0 && size(operation.reads) > 0
      - operation.writes.all(d, known(d.class) && d.class == 'counter')
  bounded_writes:
    means: The data it writes that has a lower or upper bound.
    is: >-
      operation.writes.filter(d, intersects(d.invariants, ['non-negative', 'upper-bound']))
  spends_shares:
    means: >-
      It must stay available during a partition, and it writes a bounded value in several regions with no home region,
      so each region can spend a share of the bound (escrow).
    is: >-
      operation.needs.partition == 'continue' && operation.bounded_writes.exists(d,
      size(d.writing_regions) > 1 && !known(d.home))
  lacks_transactions:
    means: A source of truth that it writes cannot make several writes atomic.
    is: operation.written_stores.exists(s, s.role == 'source-of-truth' && !s.transactions)
  writes_shards_apart:
    means: It writes to a sharded store that supports only single-shard transactions.
    is: >-
      operation.written_stores.exists(s, known(s.shards) && s.shards > 1 && s.named_isolation != ''
      && !s.splits_itself)
  stands_in_one_region:
    means: >-
      Its clients, service and data are all in one region of a multi-region system, so a partition between regions does
      not separate them.
    is: >-
      size(operation.client_regions) == 1 && !operation.crosses_regions && system.region_count > 1
      && operation.stores.all(s, s.regions == operation.client_regions)
  is_safe_from_partitions:
    means: Its clients and service are in one region of a multi-region system, and each of its stores is in one zone there.
    is: >-
      operation.stands_in_one_region && !operation.stores.exists(s, s.zone_count > 1) &&
      !operation.writes.exists(d, size(d.stores) == 0 && size(d.written_in) > 1 && !d.has_homes)
  writes_facts_twice:
    means: Everything it writes is kept in several sources of truth, one of which supports transactions.
    is: >-
      size(operation.writes) > 0 && operation.writes.all(d, size(d.stores.filter(s, s.role ==
      'source-of-truth')) > 1 && d.stores.exists(s, s.transactions))
  is_guarded_at_data:
    means: The store rejects writes based on stale reads, and the operation calls no other service.
    is: >-
      known(operation.guard) && operation.guard in ['compare-and-set', 'serializable',
      'unique-index', 'row-lock'] && size(operation.calls) == 0
  data_without_copy:
    means: The data it uses that has no replica in some region where its service serves clients.
    is: >-
      operation.placed.filter(d, operation.client_regions.exists(r,
      r in operation.service.regions && !(r in d.written_in) &&
      !d.stores.exists(s, s.replicas.exists(p, (p.place + '/').startsWith(r + '/')))))
  regions_without_copy:
    means: The client regions where its service runs but some of the data it uses has no replica.
    is: >-
      operation.client_regions.filter(r, r in operation.service.regions &&
      operation.placed.exists(d, !(r in d.written_in) &&
      !d.stores.exists(s, s.replicas.exists(p, (p.place + '/').startsWith(r + '/')))))
  may_take_long:
    means: Its p99 latency is allowed to be 30 minutes or more.
    is:
      - known(operation.requirements.latency['p99'])
      - operation.requirements.latency['p99'] >= duration('30m')
  must_happen_as_one:
    means: Its requirements specify that it must be atomic.
    is:
      - known(operation.requirements.atomicity)
      - operation.requirements.atomicity == 'all-or-nothing'
  logged_events:
    means: The events that it publishes by change data capture.
    is: operation.publishes.filter(p, known(p.via) && p.via == 'cdc')
  truths:
    means: The sources of truth that it writes.
    is: operation.written_stores.filter(s, s.role == 'source-of-truth')
  placed:
    means: The data it uses that is stored only in known locations, and not on clients.
    is: >-
      operation.touches.filter(d, size(d.stores) > 0 && d.stores.all(s, size(s.replicas) > 0) &&
      !operation.stores.exists(s, s.client_copies && d.stores.exists(t, t.name == s.name)))
  may_lose_nothing:
    means: "Its requirements specify an RPO of 0: a disaster must not lose any acknowledged write."
    is: >-
      known(operation.requirements.data_loss) && operation.requirements.data_loss == duration('0s')
  needs_one_history:
    means: >-
      A stated exactly-once effect, invariant or strong consistency depends on its writes, and no RPO accepts their loss.
    is:
      - "!known(operation.requirements.data_loss)"
      - >-
        known(operation.requirements.exactly_once) && operation.requirements.exactly_once ||
        operation.writes.exists(d, !known(d.data_loss) && (
        d.invariants.exists(i, i in ['unique', 'exactly-one', 'non-negative', 'upper-bound']) &&
        !(known(d.conflict) && d.conflict == 'merge') ||
        ([operation] + d.readers).exists(r, known(r.requirements.consistency) &&
        implies(r.requirements.consistency, 'sequential'))))
  needs_every_message:
    means: It consumes messages, and either has an RPO of 0 or writes money with no RPO specified.
    is:
      - size(operation.consumes) > 0
      - any:
          - operation.may_lose_nothing
          - "!known(operation.requirements.data_loss) && operation.writes.exists(d, known(d.class) && d.class == 'money')"
  feeds_what_may_lose_nothing:
    means: A consumer of one of its events needs every message, and the operation itself has no RPO specified.
    is: >-
      !known(operation.requirements.data_loss) && operation.publishes.exists(p, p.to.operations.exists(o,
      o.needs_every_message && o.consumes.exists(c, c.event == p.event)))
  settles_for_less:
    means: Its requirements specify a consistency model weaker than linearizability.
    is:
      - known(operation.requirements.consistency)
      - operation.requirements.consistency != 'linearizable'
      - implies('linearizable', operation.requirements.consistency)
  decides_serially:
    means: It reads data, and its transactions are serializable.
    is:
      - size(operation.reads) > 0
      - operation.isolation == 'serializable' || operation.guard == 'serializable'
  undoable_writes:
    means: The data it writes in steps that have a compensation.
    is: >-
      operation.writes.filter(d, operation.steps.exists(s, s.has_undo &&
      s.writes.exists(x, x.name == d.name)))
  undoable_calls:
    means: The services it calls in steps that have a compensation.
    is: >-
      operation.calls.filter(c, operation.steps.exists(s, s.has_undo &&
      s.calls.exists(x, x.name == c.name)))
  steps_taken_back:
    means: >-
      The steps whose compensation may be needed. Excludes steps whose successors are all retried until they succeed.
    is: >-
      operation.steps.filter(s, s.has_undo &&
      (operation.steps.exists(b, b.index > s.index && b.may_never_succeed) ||
      !operation.steps.exists(b, b.index > s.index && b.changes_state)))
  written_after_read:
    means: The data that one of its steps reads and a later step writes.
    is: >-
      operation.writes.filter(d, operation.steps.exists(a, a.reads.exists(x, x.name == d.name) &&
      operation.steps.exists(b, b.index > a.index && b.writes.exists(y, y.name == d.name))))
  rival_writers:
    means: Other operations that write data whose changes it may still compensate, if that data is not just an amount.
    is: >-
      system.operations.filter(o, o.name != operation.name && o.writes.exists(d, !d.is_amount &&
      operation.undoable_writes.exists(x, x.name == d.name)))
  early_readers:
    means: Other operations that read data whose changes it may still compensate, and that write other data.
    is: >-
      system.operations.filter(o, o.name != operation.name && o.is_write && o.reads.exists(d,
      !o.writes.exists(w, w.name == d.name) &&
      operation.undoable_writes.exists(x, x.name == d.name)))
  needs_latest:
    means: It must read the current state, not just any earlier state.
    is: operation.needs.consistency.exists(m, implies(m, 'regular'))
  is_large_batch:
    means: It is a scheduled job that changes something for at least 10,000 rows in each run, and need not be atomic.
    is:
      - known(operation.every) && !known(operation.polls) && known(operation.burst) && operation.burst >= 10000
      - operation.is_write || size(operation.effect_calls) > 0
      - "!(known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing')"
  needs_instant_answer:
    means: It has a latency target of at most 5 ms.
    is: >-
      known(operation.requirements.latency) &&
      operation.requirements.latency.exists(p, operation.requirements.latency[p] <= duration('5ms'))
  must_survive_node:
    means: It must survive a node failure.
    is:
      any:
        - operation.requirements.survive in ['node', 'zone', 'region']
        - known(operation.requirements.tolerate_faults) && operation.requirements.tolerate_faults > 0
  must_survive_zone:
    means: It must survive a zone outage.
    is: operation.requirements.survive in ['zone', 'region']
  must_survive_region:
    means: It must survive a region outage.
    is: operation.requirements.survive == 'region'
  switches_region_by_hand:
    means: Operators can fail over everything it writes to another region, and have tested this within the last year.
    is: >-
      size(operation.written_stores) > 0 && operation.written_stores.all(s,
      known(s.is_moved_by_practised_people) && s.is_moved_by_practised_people)
  tolerates_any_order:
    means: It restores the order of its effects, and has no read or event that a late message could affect.
    is: >-
      operation.restores_order && size(operation.reads) + size(operation.publishes) == 0 &&
      (size(operation.calls) == 0 || 'reordering' in operation.covered_hazards)
  must_keep_order:
    means: Its requirements specify an ordering of effects.
    is:
      - operation.needs.ordering != 'none'
      - operation.requirements.ordering in ['per-key', 'causal', 'total']
  requires_latest:
    means: Its requirements specify that reads see all previously acknowledged writes.
    is: >-
      operation.requirements.consistency in ['linearizable', 'strict-serializable', 'strong-snapshot-isolation']
  reads_near:
    means: It reads from the nearest replica, a follower or a cache.
    is: operation.reads_from in ['nearest', 'follower', 'cache']
  shows_latest:
    means: Its reads see all previously acknowledged writes.
    is: known(operation.provided) && implies_all(operation.provided, 'linearizable')
  has_overlay:
    means: Its clients merge their own writes into what they read.
    is: known(operation.session_by) && operation.session_by == 'overlay'
  waives_session:
    means: Its requirements specify a consistency model without read-your-writes, or the guarantee of its overlay.
    is: >-
      operation.settles_for_less && !implies(operation.requirements.consistency, 'read-your-writes')
      || operation.has_overlay && size(operation.requirements.session) > 0
  shows_own_writes:
    means: Clients see their own earlier writes (read-your-writes).
    is: implies_all(operation.provided, 'read-your-writes')
  shows_causes_first:
    means: Its reads never show an effect without its cause.
    is: implies_all(operation.provided, 'causal') || implies_all(operation.provided, 'consistent-prefix')
  is_met_otherwise:
    means: >-
      Its required consistency model is met by means other than the stores' guarantees: its data is mergeable,
      everything it reads has a single order, or its writes carry their causal dependencies.
    is:
      any:
        - operation.requirements.consistency == 'strong-eventual' && operation.merges_all
        - operation.requirements.consistency == 'sequential' && operation.reads_in_one_order
        - >-
          operation.requirements.consistency == 'causal' && known(operation.ordering_by) &&
          operation.ordering_by == 'vector'
  merges_all:
    means: Concurrent changes are merged for all the data that it uses.
    is: operation.touches.all(d, d.conflict in ['merge', 'application'])
  reads_in_one_order:
    means: It is read-only, and each of its stores exposes all writes in a single order.
    is: "!operation.is_write && operation.read_stores.all(s, s.reads == 'sequential')"
  writes_conditionally:
    means: All of its writes are conditional, and the store can evaluate the condition.
    is:
      - operation.is_write && known(operation.guard) && operation.guard == 'compare-and-set'
      - operation.written_stores.all(s, s.compare_and_set || s.plain_writes_race)
  only_reads_elsewhere:
    means: It writes to one store and reads from others.
    is: operation.is_write && size(operation.written_stores) < 2 && size(operation.stores) != 1
  asks_for_serializable:
    means: Its transaction or its guard is declared serializable.
    is: operation.isolation == 'serializable' || operation.guard == 'serializable'
  asks_for_level:
    means: It specifies an isolation level or a serializable guard.
    is: known(operation.isolation) || known(operation.guard) && operation.guard == 'serializable'
  reads_at_replicas:
    means: Its reads are specified to go to a follower or to the nearest replica.
    is: known(operation.reads_from) && operation.reads_from in ['follower', 'nearest']
  asks_for_less:
    means: Its transaction requests an isolation level that is not serializable.
    is: known(operation.isolation) && !implies(operation.isolation, 'serializable')
  runs_in_one_transaction:
    means: >-
      It is declared to run as one transaction, in a store that aborts one of two transactions that change the same
      item.
    is:
      - operation.read_then_write.all(d, d.stores.all(s, s.has_optional_transactions))
      - known(operation.coordinated_by)
      - operation.coordinated_by in ['local-transaction', 'database-transaction']
  reads_apart:
    means: >-
      Its read and the subsequent write are separate requests, which the store makes atomic only in an explicit
      transaction, or not at all.
    is:
      - >-
        operation.read_then_write.exists(d,
        d.stores.exists(s, s.one_request_transactions || s.has_optional_transactions))
      - "!known(operation.isolation)"
  level_loses_updates:
    means: >-
      At its effective isolation level, two concurrent executions can overwrite each other's changes (lost update).
    is:
      - "!implies_all(operation.provided, 'update-atomic')"
      - any:
          - "!implies_all(operation.provided, 'repeatable-read')"
          - operation.stores.exists(s, s.misnames_repeatable_read)
  level_keeps_updates:
    means: Its isolation level alone prevents two concurrent executions from overwriting each other's changes.
    is: "!(operation.reads_apart || operation.level_loses_updates)"
  stores_without_transactions:
    means: The sources of truth it writes that cannot make several writes atomic.
    is: >-
      operation.written_stores.filter(s, s.role == 'source-of-truth' && known(s.transactions) &&
      !s.transactions)
  split_stores:
    means: The sharded stores it writes that support only single-shard transactions.
    is: >-
      operation.written_stores.filter(s, known(s.shards) && s.shards > 1 && s.named_isolation != ''
      && !s.splits_itself)
  must_outlive_region:
    means: It must not lose any acknowledged write, even if a whole region is lost.
    is:
      - operation.requirements.survive == 'region'
      - operation.requirements.data_loss == duration('0s')
  must_survive_disaster:
    means: The failure that it must survive is not limited to a node or a zone.
    is: >-
      !(known(operation.requirements.survive) && operation.requirements.survive in ['node', 'zone'])
  must_go_on:
    means: It is specified to stay available during a partition, and it needs to.
    is:
      - operation.needs.partition == 'continue'
      - operation.requirements.on_partition == 'continue'
  needs_agreement:
    means: Replicas must agree on its changes, or divide a bound among themselves in advance (escrow).
    is: operation.needs.coordination || operation.can_spend_shares
  retries_forever:
    means: It is retried indefinitely.
    is: operation.retries.attempts == 9223372036854775807
  asked_stores:
    means: "The stores that must respond to it: those it writes or, if it is read-only, those it reads."
    is: "operation.is_write ? operation.written_stores : operation.read_stores"
  asking_regions:
    means: "The regions that send requests to its stores: those of its clients and its service."
    is: >-
      operation.client_regions + (known(operation.service.regions) ? operation.service.regions : [])
  deciding_regions:
    means: >-
      The regions that coordinate its data and whose loss stops writes. If there is a leader, this is the leader's
      region.
    is: >-
      topology.regions.map(r, r.name).filter(r, operation.stores.exists(s,
      known(s.region_loss_stops) && s.region_loss_stops && r in s.regions &&
      (s.leader_region == '' || s.leader_region == r)))
  needed_regions:
    means: The regions that host all of its service, or all of a store that it uses.
    is: >-
      topology.regions.filter(r,
      operation.stores.exists(s, s.role != 'cache' && s.region_count == 1 && r.name in s.regions) ||
      known(operation.service.region_count) && operation.service.region_count == 1 &&
      r.name in operation.service.regions)
  has_failure_targets:
    means: >-
      It specifies a failure to survive, an availability target, an RTO, an RPO, or its behavior during a partition.
    is:
      any:
        - known(operation.requirements.survive)
        - known(operation.requirements.tolerate_faults)
        - known(operation.requirements.availability)
        - known(operation.requirements.recovery_time)
        - known(operation.requirements.data_loss)
        - known(operation.requirements.on_partition)
  must_stay_done:
    means: >-
      Its acknowledged writes must stay permanently visible to all clients, and no data loss is declared acceptable.
    is:
      - known(operation.requirements.consistency)
      - implies(operation.requirements.consistency, 'linearizable')
      - none:
          - operation.can_spend_shares
          - known(operation.requirements.data_loss) && operation.requirements.data_loss > duration('0s')
  writes_in_one_place:
    means: For some data that it writes, no two replicas accept writes concurrently.
    is: operation.writes.exists(d, known(d.concurrent_writes) && !d.concurrent_writes)
  messages:
    means: The names of the events that trigger it.
    is: operation.consumes.map(c, c.event)
  has_effects:
    means: It changes data or makes a call that may have a side effect.
    is: operation.is_write || size(operation.effect_calls) > 0
  repeatable_calls:
    means: The external services that it can call again, which excludes those whose every call escalates.
    is: >-
      operation.external_calls.filter(c, !operation.steps.exists(s, s.escalates && s.calls.exists(x, x.name == c.name))
      || operation.steps.exists(s, !s.escalates && s.calls.exists(x, x.name == c.name)))
  tail_calls:
    means: The called services that can determine its p99, because more than 1% of requests call them.
    is: >-
      operation.calls.filter(c, !operation.steps.exists(s, s.is_cached && s.calls.exists(x, x.name == c.name)) ||
      operation.steps.exists(s, !s.is_cached && s.calls.exists(x, x.name == c.name)))
  acts_twice_when_slow:
    means: >-
      A service that it calls often responds after the timeout, does not support idempotency keys, and repeats its side
      effect on a retry.
    is:
      any:
        - operation.is_short_form && !operation.safe_to_repeat &&
          operation.effect_calls.exists(c, !c.idempotency_keys && operation.late_at.exists(l, l.name == c.name))
        - >-
          operation.steps.exists(s, !s.escalates && !s.idempotent &&
          s.effect_calls.exists(c, !c.idempotency_keys && operation.late_at.exists(l, l.name == c.name)))
  reconciles_keyless_calls:
    means: >-
      It calls a service that does not support idempotency keys, and every non-idempotent step that does so looks up the
      outcome after a timeout, or escalates it, instead of calling again.
    is:
      - operation.steps.exists(s, s.calls.exists(c, c.takes_no_keys))
      - >-
        operation.steps.all(s, known(s.on_timeout) && s.on_timeout == 'reconcile' || s.escalates ||
        known(s.idempotent) && s.idempotent || !s.calls.exists(c, c.takes_no_keys))
  only_replaces_values:
    means: It overwrites or upserts values that it has not read, so writing them again changes nothing.
    is:
      - known(operation.update) && operation.update in ['overwrite', 'upsert']
      - size(operation.read_then_write) == 0
  retries_without_end:
    means: It is retried until it succeeds.
    is: operation.retries.attempts == 9223372036854775807 && !known(operation.retries.max_elapsed)
  latency_percentile:
    means: "The percentile of its latency target that rules compare with network distances: p99, if specified."
    is: >-
      (['p99', 'p99.9', 'p95', 'p90', 'p50'].filter(p, known(operation.requirements.latency) && p in
      operation.requirements.latency) + ['p99'])[0]
  meets_outages:
    means: >-
      The spec indicates that some of its requests will get no response, because of a link outage or a service that it
      calls.
    is:
      any:
        - known(topology.longest_outage) && operation.written_stores.exists(s, s.regions != operation.service.regions)
        - operation.calls.exists(c, known(c.availability) && c.availability < 0.999)
  expects_exactly_once:
    means: It assumes exactly-once delivery for some messages.
    is: operation.consumes.exists(c, c.delivery == 'exactly-once')
  writes_beyond_the_broker:
    means: It assumes exactly-once delivery for some messages, and writes to a store other than their broker.
    is: >-
      operation.consumes.exists(c, c.delivery == 'exactly-once' &&
      operation.written_stores.exists(s, s.name != c.from.name && s.role != 'cache'))
  is_saga:
    means: It runs as a saga.
    is: operation.coordinated_by in ['saga-orchestration', 'saga-choreography']
  steps_left_behind:
    means: >-
      The steps with no compensation that precede a step with one. They stay in effect when that later step is
      compensated.
    is: >-
      operation.steps.filter(s, !s.has_undo && operation.steps.exists(l, l.index > s.index && l.has_undo))
  steps_needing_undo:
    means: The steps that change state, have no compensation, and precede a step that can be rejected.
    is: >-
      operation.steps.filter(s, s.changes_state && !s.has_undo && operation.steps.exists(l, l.index > s.index &&
      l.changes_state && !(known(l.retriable) && l.retriable)))
  final_steps:
    means: The steps that have no compensation and are not followed by a step that has one.
    is: operation.steps.filter(s, !s.has_undo && !operation.steps.exists(l, l.index > s.index && l.has_undo))
  uses_a_transaction:
    means: It relies on a transaction in its store for atomicity.
    is: operation.coordinated_by in ['local-transaction', 'database-transaction']
  stores_with_several_writes:
    means: The stores in which it writes several items.
    is: >-
      operation.written_stores.filter(s, size(operation.writes.filter(d, d.stores.exists(t, t.name == s.name))) > 1)
  must_stay_up:
    means: It must survive a node failure, or be 99.9% available.
    is: >-
      operation.requirements.survive in ['node', 'zone', 'region'] ||
      operation.requirements.availability >= 0.999

data:
  is_decided_apart:
    means: >-
      Two replicas may accept concurrent writes to the same item, and those writes are not put in a common order before
      they are acknowledged.
    is: >-
      data.concurrent_writes && !(size(data.stores) > 0 && data.stores.all(s, known(s.certifies) &&
      s.certifies))
  has_one_place:
    means: Each of its stores has a single leader and is in a single region.
    is: >-
      data.stores.all(s, known(s.multi_writer) && !s.multi_writer && s.region_count == 1 &&
      !known(s.per))
  is_amount:
    means: It is money, inventory or another count.
    is: >-
      known(data.class) && data.class in ['inventory', 'money', 'counter'] ||
      known(data.type) && data.type == 'counter'
  changes_by_amounts:
    means: >-
      It can be updated by increments and decrements: it is a counter, or an amount with a bound or a sum to preserve.
    is:
      any:
        - known(data.type) && data.type == 'counter'
        - all:
            - data.class in ['inventory', 'money', 'counter']
            - "!known(data.type) || data.type == 'register'"
            - data.has_limit
  only_grows:
    means: Every write increments it.
    is: size(data.writers) > 0 && data.writers.all(o, data.name in o.incremented)
  only_shrinks:
    means: Every write decrements it.
    is: size(data.writers) > 0 && data.writers.all(o, data.name in o.decremented)
  can_cross_bound:
    means: It has a lower or upper bound, and a write can move it toward that bound.
    is: >-
      'non-negative' in data.invariants && !data.only_grows || 'upper-bound' in data.invariants && !data.only_shrinks
  is_kept_by_shares:
    means: Each site spends only its own share (escrow), and it has no invariant other than a bound.
    is: >-
      known(data.escrow) && data.escrow && size(data.invariants) > 0 && data.invariants.all(i, i in ['non-negative',
      'upper-bound'])
  takes_single_inserts:
    means: It is a log without invariants, and each writer only inserts into it.
    is: >-
      data.is_log && size(data.invariants) == 0 && size(data.writers) > 0 && data.writers.all(o, size(o.writes) == 1 &&
      size(o.read_then_write) == 0 && known(o.update) && o.update == 'append')
  has_limit:
    means: It has a lower bound, an upper bound or a sum to preserve.
    is: intersects(data.invariants, ['non-negative', 'upper-bound', 'sum-preserved'])
  is_plain_value:
    means: A write replaces the whole value, and no invariant determines which of two writes may win.
    is:
      - size(data.invariants) == 0
      - "!(data.class in ['cart', 'counter', 'collaborative-document', 'telemetry', 'analytics'])"
      - "!(data.type in ['set', 'counter', 'sequence', 'log', 'blob'])"
  has_source:
    means: "It is derived from something else: a source of truth, an event, or something that the spec omits."
    is:
      any:
        - size(data.writers) == 0
        - data.stores.exists(s, s.role == 'source-of-truth')
        - data.writers.exists(o, size(o.consumes) > 0)
  is_blob:
    means: It consists of large objects.
    is: known(data.class) && data.class == 'blob' || known(data.type) && data.type == 'blob'
  is_log:
    means: It is declared as an append-only log.
    is: known(data.type) && data.type == 'log'
  is_written_apart:
    means: Two replicas may accept concurrent writes to the same item, and no single leader orders them.
    is: data.concurrent_writes && !(size(data.stores) > 0 && data.has_one_place)
  is_settled_by_time:
    means: >-
      If two writes to an item are concurrent, the later timestamp wins, and no invariant or merge requirement forbids
      this.
    is:
      - data.is_written_apart && data.conflict == 'last-writer-wins'
      - size(data.invariants) == 0 && !data.is_log && !data.needs.convergence
  is_business_record:
    means: It is money, inventory, a booking, an order or an audit log.
    is: data.class in ['money', 'inventory', 'booking', 'order', 'audit-log']
  is_kept_at_source:
    means: Every store that holds it is a source of truth or a coordination store.
    is: data.stores.all(s, s.role in ['source-of-truth', 'coordination'])
  stored_size:
    means: Its declared size after compression.
    is: "known(data.compression) ? data.size / data.compression : data.size"
  is_disposable:
    means: All of it may be lost.
    is: known(data.data_loss) && data.data_loss > duration('876000h')
  value_size:
    means: The bytes of one value, as stated or as its share of the total size; 0 if that is unknown.
    is: >-
      known(data.item_size) ? double(data.item_size) : known(data.items) && data.items > 0 ? data.total_size / double(data.items) : 0.0
  could_be_object:
    means: Nothing but its size keeps it out of an object store, because it has no rules and is only read and replaced by key.
    is:
      - "!known(data.type) && (!known(data.class) || data.class in ['content', 'other'])"
      - size(data.invariants) + size(data.derived_from) == 0 && !known(data.states) && !known(data.conflict)
      - data.writers.all(o, !(data in o.read_then_write))
      - data.readers.all(o, o.queries.all(q, q.data.name != data.name || q.kind == 'key'))
  is_busy_state:
    means: It is updated in place at least 10,000 times a second, may lose recent writes, and has no rule that needs them.
    is:
      - data.peak_writes >= 10000.0 && !data.only_appended && size(data.invariants) == 0 && !known(data.states)
      - "!(known(data.class) && data.class in ['money', 'inventory', 'order', 'booking', 'audit-log', 'identity'])"
      - >-
        known(data.data_loss) ? data.data_loss > duration('0s') :
        data.writers.all(o, known(o.requirements.data_loss) ? o.requirements.data_loss > duration('0s') :
        known(o.every) && known(o.update) && o.update == 'delete')
      - >-
        !(data.readers + data.writers).exists(o, known(o.requirements.consistency) &&
        implies(o.requirements.consistency, 'regular'))
  is_derived:
    means: It is stored only in caches, search indexes and derived stores.
    is: size(data.stores) > 0 && data.stores.all(s, s.role in ['cache', 'search-index', 'derived'])
  is_shared_tree:
    means: It is a tree that several replicas change concurrently, and whose moves are merged.
    is: known(data.type) && data.type == 'graph' && known(data.concurrent_writes) && data.concurrent_writes
  is_overwritten:
    means: >-
      A write replaces its previous value. By contrast, messages and readings are appended, and moves in a shared tree
      are merged.
    is:
      - "!(data.class in ['messages', 'telemetry', 'analytics', 'blob'])"
      - "!data.is_shared_tree"
      - data.is_kept_at_source
  allows_only_one:
    means: Only one may exist, as with a claimed name or a sold seat.
    is: >-
      'unique' in data.invariants ||
      'exactly-one' in data.invariants && !(known(data.type) && data.type == 'graph')
  needs_one_decision:
    means: Whether it is available, or whether enough is left, must be decided only once.
    is: >-
      data.allows_only_one || data.can_cross_bound || 'sequential-id' in data.invariants
  is_decided_at_home:
    means: >-
      Each item has a single owner that makes all decisions about it, although its stores accept writes everywhere. This
      does not keep names and numbers unique, because two owners can issue the same one.
    is:
      - known(data.concurrent_writes) && !data.concurrent_writes
      - data.stores.all(s, known(s.multi_writer) && s.multi_writer)
      - "!intersects(data.invariants, ['unique', 'sequential-id'])"
  has_rule_over_items:
    means: It has a multi-item invariant, such as unique names or a limit on the number of items.
    is:
      any:
        - "'unique' in data.invariants"
        - all:
            - intersects(data.invariants, ['exactly-one', 'upper-bound'])
            - "!(known(data.type) && data.type in ['register', 'counter'])"
  is_written_at_many:
    means: Several replicas accept concurrent writes to the same item.
    is: data.stores.exists(s, s.multi_writer) && data.concurrent_writes
  is_written_by_agreement:
    means: Every write to it is conditional, and all the replicas of its stores agree on each condition.
    is:
      - size(data.writers) > 0 && size(data.stores) > 0
      - data.writers.all(w, known(w.guard) && w.guard == 'compare-and-set')
      - >-
        data.stores.all(s, known(s.compare_and_set) && s.compare_and_set && known(s.compares_by_copy) &&
        !s.compares_by_copy)
  rejects_conflicts:
    means: Its stores reject one of two concurrent writes to the same item.
    is: data.stores.all(s, known(s.conflicts) && s.conflicts == 'reject')
  may_be_old:
    means: It has no invariant, and stale values are harmless.
    is:
      - data.class in ['feed', 'analytics', 'telemetry', 'preferences', 'search', 'comments', 'counter']
      - size(data.invariants) == 0
  has_independent_keys:
    means: It has no invariant, and its conversations, devices or users are independent of each other.
    is:
      - data.class in ['messages', 'feed', 'comments', 'telemetry', 'content', 'session', 'preferences']
      - size(data.invariants) == 0
  only_follows:
    means: It is derived from data committed elsewhere, and nothing depends on it.
    is: known(data.class) && data.class in ['feed', 'search', 'analytics']
  settles_itself:
    means: >-
      Replicas that were changed independently converge with no data loss. This covers tree moves that are replayed in a
      single order, and merged data with no invariant.
    is:
      - known(data.concurrent_writes) && data.concurrent_writes
      - >-
        known(data.type) && data.type == 'graph' ||
        known(data.conflict) && data.conflict == 'merge' && size(data.invariants) == 0
  last_of_many_wins:
    means: Several replicas accept writes to it, and the spec declares last write wins.
    is:
      - known(data.conflict) && data.conflict == 'last-writer-wins'
      - data.stores.exists(s, s.multi_writer)
  loses_amounts:
    means: >-
      If two replicas add amounts concurrently, one addition is lost. Counters are excluded: some of these stores have a
      counter type, and the others can keep one count per replica.
    is:
      - data.concurrent_writes && !(known(data.type) && data.type == 'counter')
      - data.stores.exists(s, s.known_product && s.conflicts == 'last-writer-wins')
  breaks_if_decided_apart:
    means: The two sides of a partition can violate one of its invariants, and no owner or escrow prevents this.
    is:
      - "!data.is_kept_by_shares"
      - any:
          - data.class in ['booking', 'uniqueness', 'coordination']
          - >-
            intersects(data.invariants, ['unique', 'exactly-one', 'sequential-id', 'non-negative',
            'upper-bound', 'sum-preserved', 'balanced'])
      - >-
        !(known(data.home) && data.home == 'per-item' &&
        !intersects(data.invariants, ['unique', 'sequential-id']))
  has_homes:
    means: Each item has its own home region, which makes the decisions about it.
    is: known(data.home) && data.home == 'per-item'
  is_serialized:
    means: Transactions in its stores are serializable, regardless of each item's home region.
    is: data.stores.all(s, s.transactions && !s.multi_writer && implies(s.isolation, 'serializable'))
  rule_spans_items:
    means: One of its invariants spans several items, so it cannot be checked on a single item.
    is:
      any:
        - intersects(data.invariants, ['unique', 'sequential-id'])
        - >-
          'exactly-one' in data.invariants && known(data.type) && data.type in ['graph', 'set',
          'map']
  can_be_made_good:
    means: If it is oversold, a substitute or an apology can compensate.
    is:
      any:
        - >-
          data.class in ['booking', 'order'] && intersects(data.invariants, ['non-negative',
          'upper-bound'])
        - >-
          data.class == 'inventory' && 'non-negative' in data.invariants && !('upper-bound' in
          data.invariants)
  must_be_taken_back:
    means: Writes to it must be reverted if the operation does not complete.
    is: >-
      !(data.class in ['uniqueness', 'coordination', 'feed', 'analytics', 'collaborative-document',
      'session', 'audit-log', 'search', 'telemetry'])
  changes_apart:
    means: It is mutable, and two replicas may accept concurrent writes to the same item.
    is: data.is_mutable && data.concurrent_writes
  is_original:
    means: Each of its stores holds it as primary data, not as a derived copy.
    is: data.stores.all(s, s.role in ['source-of-truth', 'coordination'])
  is_written_offline:
    means: A device or site changes it while cut off, and sends the change later.
    is: >-
      topology.regions.exists(r, known(r.kind) && r.kind in ['device', 'site'] && r.name in data.written_in) ||
      size(data.written_in) > 1 && known(topology.longest_outage) && topology.longest_outage > duration('0s')
  must_accept_writes_apart:
    means: One of its writers is specified to stay available during a partition.
    is: data.writers.exists(o, known(o.requirements.on_partition) && o.requirements.on_partition == 'continue')
  is_written_blindly_or_conditionally:
    means: A writer uses a conditional write, or neither reads it nor is triggered by an event that could carry a clock.
    is: >-
      data.writers.exists(w, known(w.guard) && w.guard == 'compare-and-set' ||
      size(w.consumes) == 0 && !w.reads.exists(d, d.name == data.name))
  has_one_orderer:
    means: Each of its stores has one leader, which can order the writes that clients make on their own copies.
    is: >-
      size(data.stores) > 0 && data.stores.all(s, known(s.multi_writer) && !s.multi_writer && !known(s.per))
  last_writer_wins:
    means: If two writes to an item are concurrent, only the later one is kept.
    is:
      any:
        - data.conflict == 'last-writer-wins'
        - >-
          !known(data.conflict) &&
          data.stores.exists(s, s.conflicts == 'last-writer-wins' && !(known(s.keeps_fields) && s.keeps_fields))
  is_claimed_apart:
    means: A write tests its state so that only one request succeeds, but each replica tests that alone.
    is:
      - data.changes_apart && data.writers.exists(o, o.claims.exists(d, d.name == data.name))
      - size(data.edge_replicas) > 0 || data.last_writer_wins && !data.is_written_offline && data.stores.exists(s, s.compares_apart)
  every_change_counts:
    means: If two changes are concurrent, both must be kept.
    is:
      any:
        - data.type in ['set', 'counter', 'sequence', 'graph']
        - data.needs.convergence
        - data.is_written_offline && data.writers.exists(o, known(o.may_lose_nothing) && o.may_lose_nothing)
        - data.class in ['money', 'inventory', 'booking', 'order', 'cart', 'audit-log']

store:
  failover_loses_needed_writes:
    means: An automatic failover can lose acknowledged writes that it must keep.
    is: [store.acknowledges_before_copying, store.automatic_failover, store.must_keep_writes]
  zero_loss_writers:
    means: Its writers that have an RPO of 0, or that publish an event whose consumer does.
    is: >-
      store.durable_writers.filter(o, o.may_lose_nothing || o.publishes.exists(p, store.operations.exists(c,
      c.may_lose_nothing && c.consumes.exists(x, x.event == p.event))))
  power_loss_erases_votes:
    means: Its members vote before they flush, so a power loss can erase writes that it must keep.
    is: [store.votes_from_memory, store.loses_acknowledged == 'power-loss', store.must_keep_writes]
  is_deployed_as_one_instance:
    means: It runs one instance on a platform that has several machines.
    is: known(store.deployment.platform) && store.deployment.platform != 'single-host' && store.nodes == 1
  reads_delay_cleanup:
    means: A read on a replica keeps the primary from removing old row versions.
    is: "'hot_standby_feedback' in store.settings && store.settings['hot_standby_feedback'] == 'on'"
  reads_stall_replay:
    means: A replica stops applying changes for as long as a read conflicts with them.
    is: "'max_standby_streaming_delay' in store.settings && store.settings['max_standby_streaming_delay'] == '-1'"
  circular_recovery:
    means: The components that it needs for recovery and that in turn depend on it.
    is: store.circular.filter(n, n in store.recovers_with)
  keeps_what_must_last:
    means: An operation uses the store's own settings to write data that must not be lost.
    is:
      - any:
          - store.default_writers.exists(o, o.needs.durability)
          - store.has_lossless_consumer && store.default_writers.exists(o, o.feeds_what_may_lose_nothing)
      - any:
          - size(store.data) == 0
          - store.data.exists(d, d.needs.durability)
          - store.default_writers.exists(o, o.may_lose_nothing)
      - "!store.may_lose_recent_writes"
      - "!store.is_swept"
  is_disposable:
    means: All of its data may be lost.
    is: size(store.data) > 0 && store.data.all(d, d.is_disposable) && store.may_lose_recent_writes
  holds_originals:
    means: Some of its data cannot be rebuilt from another source or collected again, and lives long enough to restore.
    is: >-
      store.data.exists(d, !d.is_disposable && !(known(d.class) && d.class in ['telemetry', 'analytics', 'search',
      'session', 'feed']) && !(known(d.expires_after) && d.expires_after <= duration('1h') &&
      !(known(d.class) && d.is_business_record)))
  certifies:
    means: >-
      If two concurrent writes change the same item, one is rejected before it is acknowledged, regardless of which
      replicas received them.
    is: >-
      store.conflicts == 'reject' && (store.is_consensus || implies(store.writes, 'linearizable'))
  commits_by_majority:
    means: It commits multi-request transactions through majority quorums.
    is: store.is_consensus && store.transactions && !store.one_request_transactions
  never_serializable:
    means: None of its isolation levels is serializable.
    is: store.isolation_limit != '' && !implies(store.isolation_limit, 'serializable')
  takes_writes_while_cut_off:
    means: An operation must write to it during a network partition, and preallocated shares (escrow) are not enough.
    is: >-
      store.writers.exists(o, o.needs.partition == 'continue' && (store.multi_writer ||
      known(o.requirements.on_partition) && !o.can_spend_shares))
  refuses_old_views:
    means: All operations that write to it have a guard that the store enforces.
    is: size(store.writers) > 0 && store.writers.all(o, o.is_guarded_at_data)
  only_expires:
    means: It is a cache whose entries are removed only when they expire.
    is:
      - known(store.cache.invalidation) && store.cache.invalidation in ['ttl', 'none']
      - known(store.cache.ttl)
  is_original:
    means: It is not derived from another store, unlike a cache or a search index.
    is: store.role in ['source-of-truth', 'broker', 'coordination', 'blob']
  is_placed_by_zone:
    means: The zone of each node is specified, not only its region.
    is: store.zones.all(z, z.contains('/'))
  spans_zones:
    means: Its nodes are in several specified zones.
    is: store.zone_count > 1 && store.is_placed_by_zone
  stands_in_one_zone:
    means: All replicas of an item are in a single specified zone.
    is: store.is_placed_by_zone && store.zone_loss_loses_all
  copies_in_one_zone:
    means: The number of replicas of an item that one zone can hold.
    is: >-
      store.data_copies >= store.voters ? store.largest_zone_voters :
      (store.data_copies + store.zone_count - 1) / store.zone_count
  writes_must_survive_zone:
    means: An operation that writes to it is specified to survive a zone outage.
    is: store.writers.exists(o, known(o.must_survive_zone) && o.must_survive_zone)
  users_must_survive_zone:
    means: An operation that needs its quorum is specified to survive a zone outage.
    is: store.quorum_users.exists(o, known(o.must_survive_zone) && o.must_survive_zone)
  partial_fates:
    means: The dependencies that only some of its zones share, and whose loss stops its writes.
    is: >-
      topology.shared_fate.filter(g, g.of in store.shared_fate_stops &&
      store.zones.exists(z, !g.places.exists(p, (z + '/').startsWith(p + '/'))))
  shares_a_fate_in_part:
    means: Several of its zones, but not all, share a dependency whose loss stops its writes.
    is: >-
      store.partial_fates.exists(g,
      size(store.zones.filter(z, g.places.exists(p, (z + '/').startsWith(p + '/')))) > 1)
  decides_by_plain_majority:
    means: A majority of its nodes commits each write, and all nodes store the data.
    is:
      - store.replication in ['raft', 'paxos'] && store.data_copies == store.voters
      - "!(known(store.write_quorum) && store.write_quorum < store.majority)"
  has_no_spare_copy:
    means: A write needs every replica that it is sent to, and no other node can substitute for one.
    is:
      - "!store.finds_room_for_copies && !(known(store.tolerated) && store.tolerated > 0)"
      - "store.waits_for == 'write-set' ? store.tolerated == 0 : store.write_quorum == store.data_copies"
  finds_room_for_copies:
    means: It waits for all replicas, and reassigns a failed node's replicas to any other live node.
    is: store.waits_for == 'in-sync-set' && store.placed_over > 0
  refuses_when_short:
    means: A write is rejected, or blocks, when too few replicas are available.
    is:
      - "!store.falls_back"
      - store.minority_writes in ['refuse', 'block'] || store.guarantees.quorum.write == store.data_copies
  is_moved_by_practised_people:
    means: Operators can fail it over to another region, and have timed this or tested it within the last year.
    is:
      - "(known(store.failover.region_mode) ? store.failover.region_mode : store.failover.mode) == 'manual'"
      - store.failover.cross_region
      - known(store.failover.region_timeout) || store.failover_tested <= duration('8760h')
  may_meet_liars:
    means: Some of its nodes may be Byzantine, according to the fault model or the requirements of an operation.
    is: topology.fault_model == 'byzantine' || store.dependents.exists(o, o.requirements.byzantine)
  data_nodes:
    means: The number of its nodes that hold data, which excludes witnesses.
    is: store.nodes - store.witnesses
  data_zones:
    means: The locations of its nodes that hold data.
    is: >-
      store.zones.filter(z, store.witnesses == 0 || store.replicas.exists(r, r.place == z && !(known(r.role) && r.role
      == 'witness')))
  may_lag:
    means: Reads can be stale, because it has several nodes or is a cache.
    is: store.data_nodes > 1 || store.role == 'cache'
  reads_unconfirmed:
    means: It is not derived from another store, but its reads can still miss an acknowledged write.
    is: store.role in ['source-of-truth', 'coordination'] && !implies(store.reads, 'linearizable')
  orders_writes:
    means: A leader or a majority puts all writes to an item in a single order.
    is: implies(store.writes, 'linearizable') || !store.multi_writer
  compares_apart:
    means: Several replicas accept writes, and each checks versions only against its local state.
    is: known(store.multi_writer) && store.multi_writer && known(store.compare_and_set) && !store.compare_and_set
  has_optional_transactions:
    means: >-
      Several requests are atomic only in an explicit transaction. If two such transactions change the same item, it
      aborts one.
    is:
      - known(store.transactions) && store.transactions && !store.one_request_transactions
      - store.named_isolation == '' && store.isolation_limit == 'snapshot-isolation'
  misnames_serializable:
    means: It is configured as serializable, but its transactions provide weaker isolation.
    is:
      - store.named_isolation == 'serializable' && store.isolation != 'none'
      - "!implies(store.isolation, 'serializable')"
  serializable_replica_readers:
    means: The operations that read from one of its replicas in a transaction that is meant to be serializable.
    is: >-
      store.readers.filter(o, !(o.is_write && o.asks_for_level) && o.read_stores.exists(s, s.name == store.name &&
      s.named_isolation == 'serializable' && (o.reads_at_replicas || s.reads != 'linearizable')))
  misnames_repeatable_read:
    means: It is configured as repeatable read, but its transactions can still overwrite each other's changes.
    is:
      - store.named_isolation == 'repeatable-read' && store.isolation != 'none'
      - "!implies(store.isolation, 'cursor-stability')"
  compares_by_copy:
    means: Several replicas accept writes, and each checks versions only against its local state.
    is:
      - known(store.multi_writer) && store.multi_writer
      - known(store.compare_and_set) && !store.compare_and_set
  transactions_ignore_reads:
    means: It has transactions, but they neither lock nor validate their reads.
    is: store.known_product && store.transactions && store.isolation == 'none'
  forgets_grants:
    means: A failover or a process crash can lose an acknowledged lock acquisition.
    is: >-
      store.loses_acknowledged == 'process-crash' || store.loses_acknowledged == 'failover' &&
      store.waits_for == ''
  can_hold_an_epoch:
    means: It can check the epoch and apply the protected write in one transaction.
    is:
      - store.transactions && store.compare_and_set && store.isolation != 'none'
      - "!store.multi_writer || store.conflicts == 'reject'"
  can_hold_an_inbox:
    means: It can commit a message ID atomically with the message's effect.
    is: >-
      store.role in ['source-of-truth', 'coordination'] || store.role == 'derived' &&
      store.transactions
  durable_writers:
    means: The operations that use the store's own settings to write data that must not be lost.
    is: >-
      store.is_swept ? [] : store.has_lossless_consumer ? store.default_writers.filter(o, o.needs.durability ||
      o.feeds_what_may_lose_nothing) : store.default_writers.filter(o, o.needs.durability)
  has_dead_letters:
    means: Messages that keep failing go to a dead-letter queue, according to its settings or one of its consumers.
    is:
      any:
        - known(store.sets_aside) && store.sets_aside
        - store.operations.exists(o, o.consumes.exists(c, c.from.name == store.name && known(c.dead_letter) && c.dead_letter))
  lacks_dead_letters:
    means: No dead-letter queue is specified for at least one consumer.
    is:
      - "!(known(store.sets_aside) && store.sets_aside)"
      - any:
          - "!store.has_dead_letters"
          - >-
            store.operations.exists(o, o.consumes.exists(c, c.from.name == store.name &&
            !(known(c.dead_letter) && c.dead_letter)))
  waiting_operations:
    means: The operations that stop when it is down. Excludes those that only send it events through a relay.
    is: >-
      store.operations.filter(o, o.stores.exists(s, s.name == store.name) ||
      o.consumes.exists(c, c.from.name == store.name) ||
      o.publishes.exists(p, p.to.name == store.name && !(known(p.via) && p.via in ['outbox', 'cdc'])))
  has_lossless_consumer:
    means: An operation that uses it consumes messages and needs every one.
    is: store.operations.exists(o, o.needs_every_message)
  must_keep_writes:
    means: >-
      It is not derived from another store, and an operation uses the store's own settings to write data that must not
      be lost.
    is: [store.is_original, store.keeps_what_must_last]
  accepts_every_write:
    means: The product has neither transactions nor conditional writes, so it cannot reject a duplicate or stale write.
    is:
      - store.known_product && store.conditional_write == ''
      - known(store.compare_and_set) && !store.compare_and_set && known(store.transactions) && !store.transactions
  has_followers:
    means: One node accepts the writes to an item, and the others are followers.
    is: [store.nodes > 1, "!store.multi_writer"]
  acknowledges_before_copying:
    means: Its leader acknowledges a write before any other node has it.
    is: [store.has_followers, store.replication == 'async']
  lacks_synchronous_standby:
    means: It replicates asynchronously, and the catalog lists no standby that its commits could wait for.
    is:
      - store.known_product && !store.is_service
      - known(store.replication) && store.replication == 'async'
      - store.waits_for == '' && store.conflicts == 'none' && store.named_isolation == ''
  would_wait_for_its_only_standby:
    means: >-
      It has one standby, and commits that are configured to wait for a named standby block until an operator
      intervenes.
    is:
      - known(store.nodes) && store.data_nodes == 2 && !store.is_service
      - "'synchronous_standby_names' in store.settings && !('synchronous_mode' in store.settings)"
  waits_for_some_copies:
    means: A write waits for some but not all replicas, and does not go through a consensus protocol.
    is:
      - store.replication in ['sync', 'semi-sync', 'quorum']
      - store.write_quorum < store.data_copies
  copies_in_memory:
    means: >-
      It acknowledges a write while its replicas may have it only in memory. A single process crash loses no writes.
    is:
      - store.data_copies > 1
      - store.flush != 'each-write'
      - store.loses_acknowledged != 'process-crash'
  votes_from_memory:
    means: >-
      Its members decide by majority (Raft, Paxos) and respond before flushing their log to disk. They are not all in
      one zone.
    is:
      - store.nodes > 1
      - store.replication in ['raft', 'paxos']
      - store.copies_in_memory
      - "!store.zone_loss_loses_all"
  needs_backup:
    means: It holds data that only a backup can restore.
    is:
      any:
        - all:
            - store.role in ['source-of-truth', 'blob']
            - store.holds_originals
            - "!store.keeps_elsewhere"
        - >-
          store.role == 'coordination' &&
          store.data.exists(d, d.class in ['configuration', 'identity'])
  relies_on_backups:
    means: "Its backups matter: the spec mentions them, or it holds primary data that exists nowhere else."
    is:
      - store.role in ['source-of-truth', 'blob', 'coordination']
      - known(store.backups.taken) || !store.keeps_elsewhere && store.holds_originals
  goes_back_to_a_backup:
    means: >-
      It is backed up at specified intervals, and neither the spec nor the product indicates that later writes can be
      restored.
    is:
      - known(store.backups.every) && store.role == 'source-of-truth'
      - none:
          - known(store.backups.point_in_time) && store.backups.point_in_time
          - "!known(store.backups.point_in_time) && store.history in ['service', 'itself']"
  may_leave_its_region:
    means: It fails over to another region automatically.
    is:
      - store.failover.cross_region
      - store.failover.mode == 'automatic'
      - store.region_count > 1
  fails_over_by_hand:
    means: It is a source of truth with only manual failover.
    is:
      - store.role == 'source-of-truth'
      - store.nodes > 1
      - store.leader != ''
      - "!store.automatic_failover"
  streams_exactly_once:
    means: Its settings enable exactly-once processing in Kafka Streams.
    is: >-
      'processing.guarantee' in store.settings &&
      store.settings['processing.guarantee'].startsWith('exactly_once')
  holds_irreplaceable_data:
    means: It holds data that must not be lost, or claims, orders, money or similar records.
    is:
      any:
        - store.data.exists(d, d.needs.durability)
        - >-
          store.writers.exists(o, known(o.requirements.data_loss) &&
          o.requirements.data_loss == duration('0s'))
        - >-
          store.data.exists(d, d.class in ['booking', 'inventory', 'order', 'money', 'uniqueness',
          'coordination'])
  must_survive_region:
    means: One of its operations is specified to survive a region outage.
    is: store.operations.exists(o, known(o.requirements.survive) && o.requirements.survive == 'region')
  forgets_writes:
    means: A failover or a process restart can lose an acknowledged write.
    is: store.loses_acknowledged in ['failover', 'process-crash']
  stands_behind_a_cache:
    means: One of its operations reads from a cache, and the class of the cached data does not point to another store.
    is: >-
      store.operations.exists(o, o.reads.exists(c, c.stores.exists(s, s.role == 'cache') && (!known(c.class) ||
      store.data.exists(d, !known(d.class) || d.class == c.class) || !system.data.exists(d, known(d.class) &&
      d.class == c.class && d.stores.exists(s, s.role == 'source-of-truth')))))
  majority_in_a_zone:
    means: It is self-managed, and one zone has so many voters that the rest are not a majority.
    is: store.is_consensus && !store.is_service && store.tolerated > 0 && store.zone_loss_stops
  majority_in_a_region:
    means: It is self-managed, and one region has so many voters that the rest are not a majority.
    is: store.is_consensus && !store.is_service && store.tolerated > 0 && store.region_loss_stops
  is_in_one_zone:
    means: All of its nodes are in a single named zone.
    is: store.zone_count == 1 && store.zones.all(z, z.contains('/'))
  is_a_lone_node:
    means: It is a single node in a named zone, and holds data that is not derived from elsewhere.
    is:
      - store.role in ['source-of-truth', 'broker', 'coordination', 'blob']
      - store.nodes == 1 && store.zones.all(z, z.contains('/'))
  stands_at_each_site:
    means: One instance of this store runs at each of several single-zone sites.
    is: >-
      known(store.per) && (store.per == 'zone' ||
      topology.regions.exists(r, r.name in store.regions && size(r.zones) == 1))
  keeps_state:
    means: Data that it loses cannot be rebuilt, because it is not a cache, index or other derived store.
    is: store.role in ['source-of-truth', 'broker', 'coordination', 'blob']
  own_links:
    means: The links between locations where it has nodes.
    is: >-
      topology.links.filter(l, l.between.all(p, store.zones.exists(z, z == p || z.startsWith(p +
      '/'))))
  failover_is_fenced:
    means: As specified, a failover causes neither split brain nor data loss.
    is: >-
      known(store.loses_acknowledged) && store.loses_acknowledged in ['no', 'power-loss'] &&
      known(store.failover.fencing) && store.failover.fencing != 'none'
  failover_does_harm:
    means: A spurious failover can lose writes, cause split brain, or move it to a distant region.
    is: >-
      store.nodes > 1 && store.fails_over == 'any-replica' && (store.replication == 'async' ||
      store.nodes == 2 || store.failover.cross_region == true && !store.failover_is_fenced)
  referred_to_later:
    means: The operations that first store data in it, and then store a reference to that data elsewhere.
    is: >-
      store.writers.filter(o, o.writes.exists(e, e.store != store.name) && (o.is_short_form ||
      o.steps.exists(a, a.writes.exists(d, d.store == store.name) && o.steps.exists(b, b.index >
      a.index && b.writes.exists(e, e.store != store.name)))))

coordination:
  needs_transaction_scope:
    means: It is a session-scoped lock behind a transaction pooler, and protects only the database that grants it.
    is:
      - known(coordination.scope) && coordination.scope == 'session' && !known(coordination.lease.ttl)
      - known(coordination.store.pooler.mode) && coordination.store.pooler.mode == 'transaction'
      - coordination.protects.all(p, p == coordination.store.name)
  may_err:
    means: It protects only stores that reject writes from a stale holder.
    is: >-
      size(coordination.protected_services) == 0 && size(coordination.protected_stores) > 0 &&
      coordination.protected_stores.all(s, s.refuses_old_views)
  excludes:
    means: Correctness requires that it has only one holder at a time.
    is: coordination.purpose in ['leader-election', 'mutual-exclusion']
  is_renewed:
    means: It has a lease that its holder renews.
    is: coordination.may_have_lease && coordination.lease.ttl > duration('0s') && coordination.lease.renew_every > duration('0s')
  failing_margins:
    means: Its margins that are violated or unverified.
    is: coordination.margins.filter(m, m.status != 'holds')
  may_have_lease:
    means: It is not a database lock that simply lasts as long as its session or transaction.
    is:
      any:
        - known(coordination.lease.ttl)
        - none:
            - known(coordination.scope) && coordination.scope in ['session', 'transaction']
            - known(coordination.mechanism) && coordination.mechanism.contains('advisory')
  could_be_conditional_writes:
    means: It is a lock that protects only object stores, whose conditional writes can replace it.
    is:
      - known(coordination.purpose) && coordination.purpose == 'mutual-exclusion'
      - size(coordination.protected_services) == 0 && size(coordination.protected_stores) > 0
      - coordination.protected_stores.all(s, s.role == 'blob' && known(s.compare_and_set) && s.compare_and_set)
  could_be_a_row:
    means: It protects a single store that could implement it with a conditional write.
    is: >-
      size(coordination.protected_services) == 0 && size(coordination.protected_stores) == 1 &&
      coordination.protected_stores.all(s, s.compare_and_set && (s.transactions ||
      !known(coordination.lease.renew_every)))

service:
  dependency_fails_every_check:
    means: A deep health check takes all of its instances out of service if a dependency fails.
    is:
      - "!service.external"
      - "!service.judges_itself"
      - service.instances > 1
      - service.health_check.depth == 'deep'
      - size(service.checked) > 0
      # Covered by liveness-check-includes-dependencies.
      - "!(known(service.health_check.on_failure) && service.health_check.on_failure == 'restart')"
  outrun_stores:
    means: The stores it depends on whose automatic failover takes longer than its health check takes to fail.
    is: >-
      size(service.slow_checked_stores) == 0 ? [] : system.stores.filter(s, s.name in service.slow_checked_stores)
  required_by:
    means: The operations that call it and cannot do without it.
    is: service.callers.filter(o, o.required_calls.exists(s, s.name == service.name))
  circular_recovery:
    means: The components that it needs for recovery and that in turn depend on it.
    is: service.circular.filter(n, n in service.recovers_with)
  needs_in_one_zone:
    means: Its hard dependencies that run in only one zone.
    is: >-
      service.single_site_stores.filter(s, s.zone_count == 1).map(s, s.name) +
      service.single_site_services.filter(s, s.zone_count == 1).map(s, s.name)
  needs_in_one_region:
    means: Its hard dependencies that run in only one region.
    is: >-
      service.single_site_stores.filter(s, s.region_count == 1).map(s, s.name) +
      service.single_site_services.filter(s, s.region_count == 1).map(s, s.name)
  single_site_stores:
    means: The stores it requires that run in one zone or region while it runs in several. Excludes caches.
    is: >-
      size(service.single_site_dependencies) == 0 ? [] :
      system.stores.filter(s, s.name in service.single_site_dependencies && s.role != 'cache')
  single_site_services:
    means: The services it requires that run in one zone or region while it runs in several.
    is: system.services.filter(s, s.name in service.single_site_dependencies)
  is_own:
    means: It is not declared as an external service.
    is: "!known(service.external) || !service.external"
  takes_no_keys:
    means: It is declared not to support idempotency keys.
    is: known(service.idempotency_keys) && !service.idempotency_keys
  reads_a_cache:
    means: Some of its operations read from a cache.
    is: service.operations.exists(o, o.read_stores.exists(s, s.role == 'cache'))
  sheds_load:
    means: Some of its operations are declared to shed load beyond its capacity.
    is: service.operations.exists(o, known(o.load_shedding) && o.load_shedding)
  is_in_one_zone:
    means: All of its instances are in a single named zone.
    is: service.zone_count == 1 && service.zones.all(z, z.contains('/'))
  only_consumes:
    means: All of its operations consume messages, and nothing calls it or depends on it.
    is: >-
      size(service.operations) > 0 && service.operations.all(o, size(o.consumes) > 0) && size(service.callers) == 0 &&
      size(service.needed_by) == 0
  judges_itself:
    means: Its health is known to be self-reported.
    is: known(service.health_check.seen_from) && service.health_check.seen_from == 'itself'

step:
  is_cached:
    means: At least 99% of requests skip its calls.
    is: known(step.hit_ratio) && step.hit_ratio >= 0.99
  escalates:
    means: Its call is never repeated, and a person resolves an unknown outcome.
    is: known(step.on_timeout) && step.on_timeout == 'escalate'
  may_never_succeed:
    means: It changes state, and is not declared to eventually succeed.
    is: step.changes_state && !(known(step.retriable) && step.retriable)

publication:
  is_sent_again:
    means: It reaches a broker from an outbox or a log, which resends it if it is lost.
    is: publication.to.role == 'broker' && publication.via in ['outbox', 'cdc']

consumption:
  tells_of_what_must_last:
    means: Its publisher must not lose acknowledged writes.
    is: >-
      consumption.from.operations.exists(o, o.needs.durability &&
      o.publishes.exists(p, p.event == consumption.event))
  is_set_aside:
    means: A message that keeps failing goes to a dead-letter queue, according to the spec or the broker's settings.
    is: consumption.dead_letter || known(consumption.from.sets_aside) && consumption.from.sets_aside
  comes_again:
    means: A message that could not be processed is redelivered.
    is:
      - consumption.delivery != 'at-most-once' || !known(consumption.delivery) && consumption.from.known_product
      - "!consumption.from.acknowledges_on_delivery"

automation:
  limits_itself:
    means: It acts on a limited number of targets concurrently.
    is: automation.concurrency < 9223372036854775807
  has_limit:
    means: It has a concurrency limit.
    is: automation.concurrency != 9223372036854775807

queue:
  is_unbounded:
    means: It is unbounded.
    is: queue.bound == 9223372036854775807

limit:
  is_near:
    means: Usage is at 80% of the limit or more.
    is: limit.now >= 0.8 * limit.at
  comes_nearer:
    means: Usage grows with the system, and has not yet reached 80% of the limit.
    is: limit.grows in ['linear', 'quadratic'] && !(known(limit.is_near) && limit.is_near)

change:
  is_final_store_upgrade:
    means: It changes the software of stores only, and the spec says that it cannot be rolled back.
    is:
      - change.of == 'code' && size(change.affected_services) == 0 && size(change.affected_stores) > 0
      - known(change.rollback) && !change.rollback
  acts_in_several_regions:
    means: It changes services in several regions, or the behavior of stores in several regions, not just their data.
    is: >-
      change.affected_services.exists(s, s.region_count > 1) ||
      change.of != 'data' && change.affected_stores.exists(s, s.region_count > 1)
  cannot_be_mixed:
    means: The old and new versions are declared incompatible with each other.
    is: known(change.mixed_versions) && change.mixed_versions == 'incompatible'
  reaches_legacy:
    means: It changes a legacy component that is due to be replaced.
    is: change.affected_stores.exists(s, s.legacy) || change.affected_services.exists(s, s.legacy)

failure_detection:
  failing_margins:
    means: Its margins that are violated or unverified.
    is: failure_detection.margins.filter(m, m.status != 'holds')
  counts_misses:
    means: Its threshold is `missed` intervals, and any `timeout` applies to a single probe.
    is: >-
      !known(failure_detection.timeout) || known(failure_detection.missed) && known(failure_detection.interval) &&
      failure_detection.timeout <= failure_detection.interval
  times_out_between_heartbeats:
    means: Its timeout ends before the next regular heartbeat arrives.
    is: known(failure_detection.tolerated_misses) && failure_detection.tolerated_misses < 0 && !known(failure_detection.missed)
  replaces:
    means: A suspected node is evicted, or another node takes over.
    is: failure_detection.on_suspect in ['failover', 'evict']
