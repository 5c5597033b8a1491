topic: clocks-and-ordering
title: Event ordering
for: operation
asks: "{operation.name} requires {operation.needs.ordering} order. What determines which of two events came first?"
let:
  senders_retry: >-
    operation.consumes.exists(c, c.from.writers.exists(o, known(o.retries.attempts) && o.retries_without_end))
  stated: "known(operation.ordering_by) ? operation.ordering_by : ''"
  in_total_order: operation.needs.ordering == 'total'
  ordered_items: >-
    size(operation.touches) > 0 ? operation.touches.map(d, d.name)
    : operation.consumes.map(c, c.event) + operation.publishes.map(p, p.event)
  arrives_in_order: operation.consumes.exists(c, c.ordering in ['per-key', 'total'])
  last_write_wins_for: operation.writes.filter(d, known(d.conflict) && d.conflict == 'last-writer-wins')
  stamped: "size(last_write_wins_for) > 0 ? last_write_wins_for : operation.writes"
  # Merged data must track which changes were concurrent, which a single number or timestamp cannot do.
  merges:
    - "!in_total_order"
    - >-
      operation.merged_writes.exists(d, (known(d.conflict) || operation.needs.ordering == 'causal')
      && (operation.needs.partition == 'continue' || d.concurrent_writes))
  can_use_one_log: in_total_order && operation.needs.partition != 'continue'
  has_number_per_key:
    - operation.needs.ordering == 'per-key'
    - any:
        - known(operation.guard) && operation.guard == 'single-writer'
        - stated in ['log-offset', 'sequence']
        - >-
          operation.writes.all(d, d.is_log && d.stores.all(s, s.replication != 'quorum')
          || known(d.timestamps) && d.timestamps == 'logical')
  # The `delivery` decision ensures that each event is applied once.
  any_order_will_do:
    - known(operation.commutative) && operation.commutative && size(last_write_wins_for) == 0
    - operation.needs.ordering == 'per-key' && !known(operation.requirements.ordering)
  # If `ordering_by` is not specified, the order may come from the written data or from the operation's only store.
  stamps: "stated != '' || merges ? [] : operation.writes.map(d, known(d.timestamps) ? d.timestamps : '')"
  is_ordered_by_its_store:
    - stated == '' && !merges && !in_total_order
    - size(operation.stores) == 1 && size(operation.consumes) + size(operation.publishes) == 0
    - operation.touches.all(d, !d.concurrent_writes)
  is_numbered:
    any:
      - stated in ['log-offset', 'sequence']
      - size(stamps) > 0 && stamps.all(t, t == 'logical')
      - is_ordered_by_its_store
  is_causal: >-
    operation.needs.consistency.exists(m, m in ['causal', 'causal-plus']) &&
    operation.touches.exists(d, known(d.concurrent_writes) && d.concurrent_writes)
  is_hybrid:
    any:
      - stated == 'hlc'
      - size(stamps) > 0 && stamps.all(t, t == 'hybrid')
when: is_causal || operation.needs.ordering != 'none' && !any_order_will_do
current: >-
  is_numbered ? 'sequence' : is_hybrid ? 'hlc' : stated == 'lamport' ? 'lamport'
  : stated == 'vector' ? 'version-vector' : stated == 'truetime' ? 'interval-clock'
  : stated != '' || size(stamps) > 0 && stamps.all(t, t == 'wall-clock') ? 'wall-clock' : ''
options:
  wall-clock:
    title: Wall-clock timestamps
    summary: >-
      {operation.name} events are sorted by timestamp. Events that are closer together than the clock skew may be
      reordered.
    excluded:
      - if: operation.needs.ordering in ['causal', 'total']
        why: >-
          Clocks without an enforced skew bound cannot provide {operation.needs.ordering} order, because an effect can
          get an earlier timestamp than its cause.
        sources: [{cite: lamport78}, {cite: ntp}]
      - if: operation.writes.exists(d, size(d.invariants) > 0 || !d.is_log && d.concurrent_writes)
        why: If two writes to {names(operation.writes)} are ordered incorrectly, one of them is lost.
        sources: [{cite: shapiro11r, at: "§3.2"}]
    costs: [The order is correct only for events that are further apart than the clock skew.]
    revisit: ["Decisions depend on the order of {names(ordered_items)}."]
    learn: [clocks-and-ordering]
  sequence:
    title: Sequence numbers
    alternative: ["Timestamps would avoid a central sequencer, but clock skew can put events out of order."]
    summary:
      - if: senders_retry
        say: >-
          Each sender numbers its events and persists the counter across restarts. The sequence number defines the
          order.
      - say: >-
          The leader or log that accepts each {operation.name} event assigns it a number. That number (a log offset or
          item version) defines the order.
    excluded:
      - if:
          - operation.writes.exists(d, d.is_written_apart)
          - none: [arrives_in_order, can_use_one_log, has_number_per_key]
        why: >-
          Several replicas accept writes to {names(operation.writes.filter(d, known(d.concurrent_writes) &&
          d.concurrent_writes))}, so no single node can assign sequence numbers.
        sources: [{cite: lamport78}]
      - if:
          - operation.is_write && operation.needs.partition == 'continue'
          - operation.writes.exists(d, d.conflict == 'merge')
        why: >-
          Changes to {names(operation.writes.filter(d, known(d.conflict) && d.conflict == 'merge'))} are made
          independently and then merged. A number assigned on arrival does not show which changes were concurrent.
        sources: [{cite: lamport78}, {cite: shapiro11r}]
    costs:
      - - if: senders_retry
          say: The counter must survive a restart or replacement of the sender.
        - if: operation.stores.exists(s, known(s.replication) && s.replication == 'bft')
          say: Throughput is limited by the replicated log that orders the events.
        - say: Throughput is limited by the node that assigns the numbers. A separate sequencer also adds a round trip.
        - if: in_total_order
          also: A total order allows only one sequencer.
        - if: "!in_total_order"
          also: One sequencer per key or partition spreads the load.
    covers: [events-ordered-by-wall-clock]
    revisit:
      - - if: operation.written_stores.exists(s, known(s.replication) && s.replication == 'bft')
          say: The volume of events to order exceeds the throughput of a single log.
        - say: A second region must also accept writes to {names(ordered_items)}.
    learn: [clocks-and-ordering]
  lamport:
    title: Lamport clock with node ID
    phrase: a Lamport clock
    alternative: ["Wall clocks are simpler, but clock skew can order an effect before its cause."]
    summary: >-
      Each {operation.name} event gets a counter higher than any seen before, and the node ID breaks ties. Causes are
      then ordered before their effects.
    excluded:
      - if: merges
        why: >-
          {names(operation.merged_writes)} {pick(operation.merged_writes, 'is', 'are')} merged. A higher counter does
          not show whether one change followed another or was concurrent with it.
        sources: [{cite: lamport78}]
    costs: [The order does not imply real-time order. An event that arrives late can still be ordered before others.]
    revisit: ["You need to know the state of {names(operation.touches)} at a given time."]
    simpler: sequence
    learn: [clocks-and-ordering]
  hlc:
    title: Hybrid logical clock
    phrase: a hybrid logical clock
    alternative: ["Wall clocks are simpler, but clock skew can order an effect before its cause."]
    summary: >-
      Each {operation.name} event gets a timestamp that is close to wall-clock time. It is never earlier than any
      timestamp that the node has seen. The node ID breaks ties.
    excluded:
      - if: [merges, "!last_write_wins_for.exists(d, d.concurrent_writes)"]
        why: >-
          {names(operation.merged_writes)} {pick(operation.merged_writes, 'is', 'are')} merged. A later timestamp does
          not show whether one change followed another or was concurrent with it.
        sources: [{cite: hlc14}]
    costs:
      - >-
        A clock that runs far ahead pulls the other nodes' clocks forward. Messages with timestamps beyond the tolerated
        offset must
        be rejected.
      - This clock cannot detect concurrent writes, so it cannot tell when to keep both versions.
    covers: [events-ordered-by-wall-clock]
    revisit:
      - - if: last_write_wins_for.exists(d, d.is_business_record)
          say: You need to detect concurrent changes, which requires version vectors.
        - say: >-
            Losing one of two concurrent writes to {names(stamped)} is no longer acceptable. Version vectors can keep
            both.
    simpler: sequence
    learn: [clocks-and-ordering]
  version-vector:
    title: Version vectors
    avoids:
      - {if: causal, harm: violation}
    phrase: version vectors
    page: vector-clock
    parameters: [{if: writers, say: "Writes are accepted in $writers regions or groups of sites. Each site or device that writes needs its own counter."}]
    alternative: ["A hybrid logical clock is smaller and would sort the changes, but cannot tell that an earlier one is still missing."]
    test:
      - {if: causal, say: "a write that arrives before its cause stays hidden until the cause arrives"}
      - two concurrent writes are recognized as concurrent
    summary: >-
      Each version of {names(operation.touches)} carries one counter per replica. Comparing two versions shows whether
      one descends from the other or the two are concurrent.
    excluded:
      - if: in_total_order
        why: Causal metadata orders only causally related events, so it cannot provide a total order.
        sources: [{cite: mattern89}]
    costs:
      - >-
        Vectors grow with the number of replicas that have ever written. Assign IDs to replicas, never to clients, and
        retire the IDs of removed replicas.
    covers: [events-ordered-by-wall-clock]
    revisit: ["More than a few dozen replicas write the same item, or the vector exceeds 10% of the size of the value."]
    simpler: hlc
    learn: [clocks-and-ordering, conflict-free-data]
  interval-clock:
    title: Interval clock with commit wait
    summary: >-
      Each {operation.name} event gets a timestamp with an uncertainty interval. The response is sent only after that
      timestamp is guaranteed to have passed on every node.
    excluded:
      - if: operation.ordering_by == 'truetime' && !(topology.clocks.sync in ['truetime', 'clockbound', 'ptp'])
        why: >-
          The clock synchronization in use ({topology.clocks.sync}) does not report an error bound to applications, so
          there is no known uncertainty to wait out.
        sources: [{cite: spanner, at: "§3"}, {cite: clockbound}]
    costs:
      - >-
        Every commit waits about twice the mean clock error, here up to {topology.clocks.max_offset}. Replication
        overlaps with the wait.
    revisit: ["The clock error exceeds the round-trip time between replicas, at which point a sequencer is just as fast."]
    simpler: sequence
    learn: [clocks-and-ordering]
