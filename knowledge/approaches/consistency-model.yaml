topic: consistency-model
decides: consistency
title: Consistency model
for: operation
asks: What is the weakest consistency model under which {operation.name} is correct?
let:
  needed: operation.needs.consistency
  session: operation.needs.session
  needs_order: operation.needs.ordering in ['causal', 'total']
  has_age_limit: "!operation.is_write && operation.requirements.staleness < duration('87600h')"
  changes_together: operation.needs.atomicity && size(operation.writes) > 1
  # Last write wins discards changes that must be merged, whatever the store guarantees without a partition.
  drops_changes: >-
    operation.needs.convergence && operation.writes.exists(d, d.needs.convergence
    && known(d.conflict) && d.conflict == 'last-writer-wins')
  # The stores that the operation reads and writes.
  caches: operation.read_stores.filter(s, s.role == 'cache')
  reads_only_caches: operation.read_stores.all(s, s.role == 'cache')
  databases: operation.stores.filter(s, s.role != 'blob')
  plain_writes_race: operation.written_stores.exists(s, s.plain_writes_race)
  # The operation's current consistency model, mapped to an option of this topic.
  stated: operation.requirements.consistency
  stated_option: >-
    stated == 'causal' ? 'causal-plus'
    : stated in ['monotonic-atomic-view', 'read-uncommitted'] ? 'read-committed' : stated
  gets: operation.provided
  gets_strongest_first: >-
    ['strict-serializable', 'serializable', 'snapshot-isolation', 'linearizable', 'sequential', 'causal-plus',
    'strong-eventual', 'read-your-writes', 'consistent-prefix', 'eventual'].filter(m, implies_all(gets, m))
  strongest_option: >-
    gets_strongest_first[0] == 'serializable' && implies_all(gets, 'linearizable') ? 'serializable-linearizable'
    : gets_strongest_first[0] == 'read-your-writes' ? 'eventual-with-session' : gets_strongest_first[0]
  misses_own_writes:
    - size(session) > 0 && size(needed) == 0
    - "!implies_all(gets, 'read-your-writes') && implies_all(gets, 'eventual')"
  exceeds_age_limit: known(operation.age_bounded) && !operation.age_bounded
# If the operation has no requirements, any model will do.
when:
  - size(operation.touches) > 0
  - any:
      - size(needed) + size(session) > 0
      - operation.needs.convergence || needs_order
      - known(operation.requirements.staleness) && has_age_limit
# If the requirements are met, only an explicitly specified model counts as current: a store may provide more for
# free, which is no reason to change anything. A staleness bound counts only if it is enforced.
current: >-
  drops_changes || !operation.met && misses_own_writes ? 'eventual' : !operation.met ? strongest_option
  : exceeds_age_limit ? '' : stated_option
today:
  - if: "!operation.met && size(databases) > 1 && needed.exists(m, implies(m, 'serializable'))"
    say: No transaction spans {names(databases)}
  - if: "!operation.met && !operation.is_write && strongest_option == 'serializable'"
    say: Serializable reads that can be stale
  - if: operation.met && exceeds_age_limit
    say: Reads with no enforced staleness bound
# The options list the partial order of models from weakest to strongest. Any option that does not imply every
# requirement is excluded, so the first remaining option is the weakest.
options:
  eventual:
    title: Eventual consistency
    page: eventual-consistency
    alternative: &coordinated ["Linearizability would make each request wait for a leader or a quorum, and fail if it cannot reach one."]
    summary: >-
      Any replica can serve {operation.name}, even with stale data. {names(operation.stores)} may provide stronger
      guarantees, but do not rely on them.
    excluded:
      - if: needs_order
        why: "{operation.name} requires {operation.needs.ordering} order, which eventual consistency does not provide."
        sources: [{cite: mad11}]
      - if: "!needed.all(m, implies('eventual', m))"
        why: >-
          {operation.name} needs {names(needed)} semantics. Eventual consistency guarantees only that replicas
          eventually converge.
        sources: [{cite: bg13}]
      - if: size(session) > 0
        why: >-
          {operation.name} needs {names(session)}, but the next replica it reaches may not have the client's last
          write.
        sources: [{cite: terry94}]
      - if: operation.needs.convergence
        why: >-
          All concurrent changes to {names(operation.writes)} must be kept. Under eventual consistency, replicas may
          converge by discarding writes.
        sources: [{cite: shapiro11}]
      - if: operation.needs.ordering == 'causal'
        why: The effects of {operation.name} must not be visible before their causes.
        sources: [{cite: cops11}]
      - &too-old
        if: has_age_limit
        why: >-
          Replica lag is unbounded, but {operation.name} has a staleness bound of {operation.requirements.staleness}.
        sources: [{cite: terry13}]
    costs: ["Readers may see stale values, and may see an older value after a newer one."]
    revisit: ["The results of {operation.name} start to drive decisions, or its users start to modify the data that it shows."]
    learn: [consistency]
  eventual-with-session:
    title: Eventual consistency with session guarantees
    alternative: *coordinated
    summary: >-
      {operation.name} can be served by any replica that has everything the client previously wrote or read. Other
      clients' changes may appear late.
    excluded:
      - if: needs_order
        why: "{operation.name} requires {operation.needs.ordering} order, which session guarantees do not provide."
        sources: [{cite: mad11}]
      - if: "!needed.all(m, implies_all(['eventual', 'read-your-writes', 'monotonic-reads', 'monotonic-writes', 'writes-follow-reads'], m))"
        why: >-
          {operation.name} needs {names(needed)} semantics. Session guarantees cover only a single client's own reads
          and writes.
        sources: [{cite: terry94}]
      - if: operation.needs.convergence
        why: >-
          All concurrent changes to {names(operation.writes)} must be kept, and session guarantees do not ensure that.
        sources: [{cite: shapiro11}]
      - if: operation.needs.ordering == 'causal'
        why: Effects must not be visible before their causes, even when the causes are in other clients' sessions.
        sources: [{cite: cops11}]
      - if: operation.needs.ordering == 'total'
        why: Two clients can see concurrent changes in different orders.
        sources: [{cite: terry94}]
      - *too-old
    costs: ["Clients must send the log position of their last write with each read, or always use the same replica."]
    covers: [stated-session-guarantee-missed]
    revisit: ["Users of {operation.name} complain that other users' changes appear late. In that case, specify a staleness bound."]
    simpler: eventual
    learn: [consistency]
  bounded-staleness:
    title: Bounded staleness
    alternative: *coordinated
    summary:
      - say: >-
          A replica can serve {operation.name} as long as its data is within the staleness bound. If its data is older,
          it rejects the read or queries the leader.
      - if: size(session) > 0
        also: The replica must also have everything the client previously wrote or read.
    excluded:
      - if: needs_order
        why: "{operation.name} requires {operation.needs.ordering} order, which a staleness bound does not provide."
        sources: [{cite: mad11}]
      - if: operation.is_write
        why: A staleness bound applies to reads, but {operation.name} writes data.
        sources: [{cite: terry13}]
      - if: "!needed.all(m, implies_all(['bounded-staleness', 'eventual', 'read-your-writes', 'monotonic-reads'], m))"
        why: "{operation.name} needs {names(needed)} semantics. A staleness bound does not provide that."
        sources: [{cite: terry13}]
      - if: operation.requirements.staleness > duration('87600h')
        why: "{operation.name} tolerates any amount of staleness."
        sources: [{cite: terry13}]
    costs:
      - - if: reads_only_caches
          say: Changed entries must be evicted from {names(caches)} within the staleness bound.
        - say: You must monitor staleness and handle reads that exceed the bound.
    revisit: ["{operation.name} exceeds its staleness bound of {operation.requirements.staleness} more than once a month."]
    simpler: eventual
    learn: [consistency]
  strong-eventual:
    title: Strong eventual consistency
    alternative: *coordinated
    summary: >-
      Replicas that have received the same changes have the same state. {names(operation.touches)}
      {pick(operation.touches, 'merges', 'merge')} without losing any change.
    excluded:
      - if: "!needed.all(m, implies('strong-eventual', m))"
        why: "{operation.name} needs {names(needed)} semantics. Merging alone does not provide that."
        sources: [{cite: shapiro11}, {cite: bailis15}]
      - if: needs_order
        why: "{operation.name} requires {operation.needs.ordering} order, and merging does not preserve order."
        sources: [{cite: mad11}]
      - if: "!operation.needs.convergence && size(session) > 0"
        why: "{operation.name} needs {names(session)}. Merging does not provide that."
        sources: [{cite: terry94}]
    costs: [Metadata grows with the number of replicas and removals.]
    revisit:
      - - if: operation.can_spend_shares
          say: More than 1% of {operation.name} requests find their share exhausted while other shares are not yet exhausted.
        - say: You add an invariant on {names(operation.touches)} that merging cannot preserve.
    simpler: eventual
    learn: [conflict-free-data, consistency]
  causal-plus:
    title: Causal consistency
    page: causal-consistency
    phrase: causal order
    alternative: *coordinated
    summary: No client sees an effect of {operation.name} before its cause, and all replicas converge.
    excluded:
      - if: "!needed.all(m, implies('causal-plus', m))"
        why: "{operation.name} needs {names(needed)} semantics. Causal order alone does not provide that."
        sources: [{cite: mad11}, {cite: hat}]
      - if: operation.needs.ordering == 'total'
        why: It leaves concurrent {operation.name} events unordered.
        sources: [{cite: mad11}]
    costs: ["Each write must carry its dependencies, or all related writes must go through one ordered log."]
    covers: [stated-consistency-not-met]
    revisit: [A write has more than a few dozen dependencies.]
    simpler: strong-eventual
    learn: [consistency, conflict-free-data]
  read-committed:
    title: Monotonic atomic view
    summary: >-
      {operation.name} sees only committed values. Once it sees one write of a transaction, it sees all of them.
    excluded:
      - if: "!needed.all(m, implies_all(['monotonic-atomic-view', 'eventual'], m))"
        why: "{operation.name} needs {names(needed)} semantics. Read committed allows lost updates and read skew."
        sources: [{cite: berenson95}]
      - if: needs_order || operation.needs.convergence && operation.needs.partition != 'continue'
        why: This model neither orders nor merges changes across replicas.
        sources: [{cite: hat}]
    costs: ["Each read-modify-write needs its own protection against lost updates."]
    revisit: ["{operation.name} starts to write values that depend on what it has read."]
    learn: [transactions]
  read-atomic:
    title: Read atomic isolation
    summary: >-
      {operation.name} sees either all or none of another transaction's writes, without waiting for that transaction.
    excluded:
      - if: "!needed.all(m, implies_all(['read-atomic', 'eventual'], m))"
        why: "{operation.name} needs {names(needed)} semantics. Read atomic isolation allows lost updates."
        sources: [{cite: ramp14}]
      - if: operation.needs.convergence || needs_order
        why: This model neither orders nor merges changes across replicas.
        sources: [{cite: ramp14}]
    costs: [Each version must list the keys that were written with it. Few stores offer this level directly.]
    revisit: ["{operation.name} starts to write values that depend on what it has read."]
    simpler: read-committed
    learn: [transactions]
  consistent-prefix:
    title: Consistent prefix
    summary: >-
      Any replica can serve {operation.name}. The replica may lag, but it has applied writes in a single order with no
      gaps.
    excluded:
      - if: "!needed.all(m, implies_all(['consistent-prefix', 'eventual'], m))"
        why: "{operation.name} needs {names(needed)} semantics, but a read under this model can return stale data."
        sources: [{cite: terry13}]
      - if: operation.is_write
        why: Consistent prefix is a read guarantee, but {operation.name} writes data.
        sources: [{cite: terry13}]
      - if: size(session) > 0
        why: >-
          {operation.name} needs {names(session)}, but a client's next read may go to a replica that lags further
          behind.
        sources: [{cite: terry13}]
    costs: [A single node or log must order all writes. A client that switches replicas can see an older state.]
    covers: [stated-consistency-not-met]
    revisit: ["A client of {operation.name} compares two responses, or acts on one after seeing another."]
    simpler: eventual
    learn: [consistency]
  sequential:
    title: Sequential consistency
    summary: >-
      All clients of {operation.name} see writes in the same order, which respects each client's own order. Reads may be
      stale.
    excluded:
      - if: "!needed.all(m, implies_all(['sequential', 'eventual'], m))"
        why:
          - if: needed.exists(m, implies('linearizable', m) && !implies('sequential', m))
            say: >-
              {operation.name} needs {names(needed)} semantics. Under sequential consistency, a read may miss a write
              that completed before it.
          - say: >-
              {operation.name} needs {names(needed)} semantics. A total order of single-item operations does not
              provide that.
        sources: [{cite: hw90}]
    costs: [Writes must wait to be ordered. Reads are local but may be stale.]
    revisit: [Clients communicate outside the system and compare what they see.]
    simpler: causal-plus
    learn: [consistency]
  linearizable:
    title: Per-item linearizability
    page: linearizability
    alternative: &stale ["Reading from any replica would be faster and survive a partition, but could miss an acknowledged write."]
    summary: >-
      Each record in {names(operation.touches)} behaves as if there were a single copy. {operation.name} takes effect at
      a single point in time.
    excluded:
      - if:
          - needed.all(m, implies('linearizable', m)) && changes_together
          - size(operation.written_stores) == 1 && operation.written_stores.all(s, s.transactions)
        why: "{names(operation.writes)} must change atomically, but linearizability covers only single items."
        sources: [{cite: elle}]
      - if: "!needed.all(m, implies('linearizable', m))"
        why: >-
          {operation.name} needs {names(needed)} semantics. Linearizability alone gives no guarantees across multiple
          records.
        sources: [{cite: elle}, {cite: bailis15}]
    costs:
      - - if: operation.reads_by_vote
          say: Each request waits until more than two thirds of the voters have agreed on its position in the log.
        - if: plain_writes_race
          say: Each conditional write takes two to four round trips to a majority.
        - say: Each request takes a round trip to the leader or a quorum.
        - also: During a network partition, nodes that cannot reach a quorum are unavailable.
    covers: [stated-consistency-not-met, guard-of-one-copy-among-writers, current-read-from-unconfirmed-copy]
    revisit:
      - The round trip consumes most of the latency budget of {operation.name}.
    simpler: causal-plus
    learn: [consistency]
  read-committed-linearizable:
    title: Read committed with per-item linearizability
    alternative: *stale
    summary: >-
      Reads and writes of any single record in {names(operation.touches)} are linearizable. Across multiple items,
      {operation.name} sees only committed data.
    excluded:
      - if: "!needed.all(m, implies_all(['monotonic-atomic-view', 'linearizable'], m))"
        why: >-
          {operation.name} needs {names(needed)} semantics. Neither per-record linearizability nor read committed is
          strong enough.
        sources: [{cite: elle}, {cite: hat}]
    costs:
      - >-
        Every read that a decision depends on takes a round trip to the leader. Write skew and lost updates are still
        possible in an unprotected read-modify-write.
    covers: [stated-consistency-not-met]
    revisit: ["An invariant starts to span multiple records in {names(operation.touches)}, which requires serializable isolation."]
    simpler: linearizable
    learn: [transactions, consistency]
  snapshot-isolation:
    title: Snapshot isolation
    summary: >-
      {operation.name} runs against a single snapshot. If two concurrent transactions write the same item, one is
      aborted.
    excluded:
      - if: "!needed.all(m, implies_all(['snapshot-isolation', 'eventual'], m))"
        why:
          - if: needed.exists(m, implies(m, 'serializable'))
            say: "{operation.name} needs {names(needed)} semantics. Snapshot isolation allows write skew."
          - say: >-
              {operation.name} needs {names(needed)} semantics. Snapshot isolation does not guarantee that reads see
              the latest state.
        sources: [{cite: berenson95}, {cite: elle}]
    costs: [Aborted transactions must be retried. Invariants across multiple records are not protected.]
    covers: [stated-consistency-not-met]
    revisit: ["A new invariant spans multiple records in {names(operation.touches)}."]
    simpler: read-committed
    learn: [transactions]
  serializable:
    title: Serializability
    alternative: ["Snapshot isolation aborts fewer transactions, but allows write skew."]
    summary: "{operation.name} transactions have the same effect as if they ran one at a time."
    excluded:
      - if: "!needed.all(m, implies_all(['serializable', 'eventual'], m))"
        why: >-
          {operation.name} needs {names(needed)} semantics, but serializability alone does not guarantee real-time
          order.
        sources: [{cite: elle}]
    costs: ["Conflicting transactions block or abort, so retries must be safe."]
    covers: [stated-consistency-not-met]
    revisit: ["More than a few percent of transactions abort. In that case, write deltas instead of totals, or split hot items."]
    simpler: snapshot-isolation
    learn: [transactions]
  serializable-linearizable:
    title: Serializability with per-item linearizability
    alternative: *stale
    summary: >-
      {operation.name} transactions are serializable, and a read of any single record returns its latest value. Changes
      to two different records may be observed out of real-time order.
    excluded:
      - if: "!needed.all(m, implies_all(['serializable', 'linearizable'], m))"
        why: "{operation.name} needs {names(needed)} semantics, including real-time order across records."
        sources: [{cite: elle}]
    costs:
      - - if: size(operation.external_calls) > 0
          say: >-
            The model holds for each transaction, not across calls, and an aborted transaction must be rerun without
            repeating the call to {names(operation.external_calls)}. Reads must go to the leader.
        - say: Some transactions abort and must be retried, and reads must go to the leader.
    covers: [stated-consistency-not-met]
    revisit: ["Clients start to compare two records outside the system, which requires strict serializability."]
    simpler: serializable
    learn: [transactions, consistency]
  strict-serializable:
    title: Strict serializability
    alternative: *stale
    summary: "{operation.name} transactions take effect one at a time, in an order consistent with real time."
    costs:
      - - if: size(operation.stores) > 1
          say: All the data that the transaction uses must be in one store.
        - say: Transactions that span shards need extra coordination, which adds latency.
    revisit: ["No external client compares {names(operation.touches)} in real time any more, so serializability is enough."]
    simpler: serializable
    learn: [consistency, transactions]
