# Clocks and ordering.

- table: clock
  title: Clocks
  question: clocks
  subject: item
  for: item.merges && !(item.merge in ['counter', 'set', 'sequence', 'reject'] && !item.operations.exists(o, o.causal))
  options:
    - id: origin-sequence
      title: Sequence numbers of each origin
      only_if:
        - item.merge == 'union' && !(item.class in ['messages', 'comments']) && !item.operations.exists(o, o.causal)
        - item.at_edge || item.class in ['telemetry', 'analytics']
      answer: Each origin's sequence numbers
      because: origins are independent
      rank: 25
      lead: Order {subject} by each origin's sequence numbers, and keep wall time only as data.
      failures:
        clock-drift: Each origin's order holds. Wall times of different origins are not comparable.
      sources: [{cite: lamport78}]

    - id: hybrid
      title: A hybrid logical clock
      benchmark:
        - {if: "'lamport' in system.asked", fault: clock-skew, rival: wall, option: hybrid, also: [lamport]}
        - {fault: clock-skew, rival: wall, option: hybrid}
      unless:
        - {if: "item.merge in ['siblings', 'fields']", fact: concurrent writes must be detected}
        - {if: "item.operations.exists(o, o.causal)", fact: causal order}
      answer: Hybrid logical clock
      because:
        - {if: system.clock_offset > 0.0, say: "wall clocks differ by up to {time(system.clock_offset)}"}
        - say: no leader orders the writes
      rank: 25
      lead: Order {subject} by a hybrid logical clock, not by wall clocks.
      why: With wall clocks, an effect can be stamped before its cause. A Lamport clock would do if nobody needed the time.
      step: >-
        **Stamp writes to {subject} with a hybrid logical clock:** the greater of the local time and the highest stamp seen, plus a
        counter. Clients send the highest stamp that they have seen. Bound how far a stamp may run ahead, or one wrong clock wins every conflict.
      failures:
        clock-drift: Causes still sort before effects, but a fast clock wins among concurrent writes.
      sources: [{cite: hlc14}]

    - id: version-vectors
      title: Version vectors
      benchmark:
        - {if: "item.merge in ['siblings', 'fields']", fault: clock-skew, rival: hybrid, option: vector, also: [wall]}
        - {fault: reordered-replication, rival: hybrid, option: vector}
      answer:
        - {if: "item.merge in ['union', 'last-writer-wins']", say: "Version vectors for causality, and a hybrid logical clock to sort"}
        - say: Version vectors
      rank: 26
      lead: Track causality in {subject} with version vectors, not with wall clocks.
      why: A single timestamp cannot tell concurrent writes from ordered ones.
      step:
        - if: item.merge == 'union'
          say: "**Display {subject} by hybrid logical timestamp and then by ID,** so that every replica shows the same order."
      cost: A version vector has an entry for each replica that has written, so retire the entries of replicas that are gone.
      failures:
        clock-drift: Version vectors do not use the time.
      sources: [{cite: parker83}, {cite: mattern89}]

- table: order
  title: Ordering
  question: clocks
  subject: operation
  for:
    - operation.designed && operation.transaction != 'ordered-request' && operation.ordering in ['per-key', 'total']
    - size(operation.writes) > 0 || operation.trigger == 'message' || size(operation.events) > 0
  options:
    - id: after-merge
      title: The order after the merge
      only_if: operation.writes.exists(i, i.merges && i.clock != 'origin-sequence' || i.authority == 'escrow') || operation.offline && operation.ordering == 'total'
      gives_up: [ordering]
      rank: 80
      conflict: >-
        **`ordering: {operation.ordering}` against local writes for {subject}.** Replicas agree on one order only after they have
        exchanged writes, so a late write can appear before ones already shown.
      admits: [total-order-while-cut-off]
      sources: [{cite: hadz94}]

    - id: sender-sequence
      title: The sender's sequence numbers
      only_if:
        any:
          - operation.offline || operation.trigger == 'webhook'
          - operation.trigger == 'request' && operation.ordering == 'per-key' && operation.is_repeated && operation.updates.exists(w, w.kind == 'overwrite')
      implements: [{ordering: operation.ordering == 'per-key'}]
      answer: The sender's sequence numbers
      because: requests can arrive out of order
      rank: 49
      lead: Order {subject} by the sender's sequence numbers, not by arrival.
      step:
        - say: "**In {subject}, order changes by the sender's sequence number,** so that a delayed retry cannot replace a newer value."
        - if: operation.trigger == 'request' && !operation.offline
          also: Compare numbers only within one sender's session. Between sessions, the leader's commit order decides.
        - if: operation.trigger == 'webhook'
          also: If the sender has none, fetch its current state instead, one fetch at a time for each key.
      edits:
        - set: {operations: {"{operation}": {ordering_by: sequence}}}
      sources: [{cite: lamport78}]

    - id: leader-sequence
      title: The leader's sequence numbers
      implements: [ordering]
      answer:
        - {if: "operation.ordering == 'total'", say: Sequence numbers from one log}
        - say: The leader's sequence numbers for each key
      because: "`ordering: {operation.ordering}`"
      rank: 28
      lead: Order {subject} by sequence numbers from the leader, not by any clock.
      step:
        - if:
            - operation.trigger == 'message' && operation.producers.exists(p, p.trigger == 'webhook') && operation.ordering != 'total'
            - operation.updates.all(w, w.kind in ['overwrite', 'transition', 'delete'])
          say: >-
            **In {subject}, process one event at a time for each key,** and skip one whose sender's version is older than the last.
        - if: operation.trigger == 'message' && operation.ordering == 'total'
          say: "**In {subject}, process one event at a time,** in the order of the source's commits."
        - if: operation.trigger == 'message'
          say: "**In {subject}, process one event at a time for each key,** in the order of the source's commits."
        - if: operation.rate >= system.row_rate || operation.writes.exists(i, i.group.across_regions)
          say: >-
            **In {subject}, use the position in the leader's log as the sequence number.** The leader numbers requests as they arrive, and
            commits them in batches.
        - say: >-
            **In {subject}, take a sequence number from a counter row that stays locked until the commit.** Neither timestamps nor a
            database sequence follow commit order.
      gap:
        - if: operation.trigger == 'message'
          say: "In {subject}, a failing event holds back {operation.ordering == 'total' ? 'all later ones' : 'its key'}, so alert on it."
        - if: operation.writes.exists(i, i.class == 'collaborative-document' || i.class == 'content' && i.type in ['log', 'sequence'])
          also: An order alone does not merge concurrent edits in {subject}. They need operational transformation or a sequence CRDT.
        - if: &one_sequencer operation.ordering == 'total' && operation.writes.exists(i, i.beyond_one_leader || i.authority == 'home' || i.authority == 'disposable' && system.multi_region)
          also: The total order of {subject} needs one sequencer for all partitions, which must commit in batches and which every writer must reach.
        - if: &keyed_events operation.ordering == 'total' && size(operation.local_writes) == 0 && size(operation.writes) > 0
          also: Any events from {subject} reach consumers in order only for each key.
      failures:
        clock-drift: The order comes from the log, not from clocks.
      admits:
        - failing-message-never-set-aside: &in_order operation.trigger == 'message'
          failing-message-stops-all-others: *in_order
          total-order-while-cut-off: *one_sequencer
          ordering-not-met: *one_sequencer
        - ordering-not-met: *keyed_events
      sources: [{cite: lamport78}]

- note: snapshot-timestamps
  question: clocks
  subject: operation
  for: >-
    operation.consistency == 'linearizable' && operation.items.exists(i, i.primary && i.beyond_one_leader) &&
    (operation.serializable || operation.model in ['snapshot-isolation', 'strong-snapshot-isolation'])
  answer:
    - {if: "operation.model in ['strict-serializable', 'strong-snapshot-isolation']", say: "Bounded physical time, with a commit wait"}
    - say: Hybrid logical timestamps
  because: no single log orders the partitions
  rank: 27
  lead: Run {subject} at one timestamp across partitions.
  step:
    - say: "**In {subject}, read all partitions at one timestamp.**"
    - if: operation.model in ['strict-serializable', 'strong-snapshot-isolation']
      also: >-
        For real-time order, delay each acknowledgment by the maximum clock error, and stop any node that exceeds it. A wrong bound
        silently breaks the guarantee.
  sources: [{cite: spanner}, {cite: crdb20}]
