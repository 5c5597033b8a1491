topic: conflict-handling
title: Conflict resolution
for: data
let:
  may_meet: >-
    data.class == 'collaborative-document' || !(known(data.concurrent_writes) && !data.concurrent_writes)
  minor: data.class in ['preferences', 'session', 'telemetry', 'feed']
  is_graph: known(data.type) && data.type == 'graph'
  one_place: size(data.stores) > 0 && data.has_one_place
  certified: data.stores.exists(s, known(s.certifies) && s.certifies)
  strict: >-
    data.writers.filter(o, known(o.requirements.consistency) && implies(o.requirements.consistency,
    'linearizable'))
  strict_or_refused: strict.exists(o, o.requirements.on_partition == 'refuse')
  has_bound: intersects(data.invariants, ['non-negative', 'upper-bound'])
  lost_by_merging: >-
    data.invariants.filter(i, i in ['unique', 'sequential-id', 'sum-preserved', 'balanced'] || i ==
    'exactly-one' && !is_graph)
  written_on_condition:
    - size(data.writers) > 0
    - data.writers.all(w, known(w.guard) && w.guard == 'compare-and-set')
    - data.stores.all(s, known(s.compare_and_set) && s.compare_and_set)
  refused_already:
    - "!known(data.conflict)"
    - size(data.stores) > 0
    - data.stores.all(s, s.certifies) || written_on_condition
  # The store's native sets are not observed-remove sets.
  elements_go_by_time: >-
    data.stores.exists(s, s.known_product && s.keeps_fields && known(s.conflicts) && s.conflicts == 'last-writer-wins')
  is_minor_set:
    - known(data.type) && data.type == 'set' && known(data.class) && minor && size(data.invariants) == 0
    - elements_go_by_time && data.concurrent_writes
  retried: >-
    data.writers.filter(w, known(w.retries.attempts) && w.retries.attempts > 1 && known(w.safe_to_repeat) &&
    !w.safe_to_repeat)
  merged_by_type: >-
    is_minor_set ? 'last-writer-set' :
    data.type == 'set' ? 'or-set' : data.type == 'counter' ? 'pn-counter' : data.type == 'map' ? 'or-map' :
    data.type == 'sequence' ? 'text-crdt' : data.type == 'graph' ? 'tree-move' :
    data.type == 'register' && data.conflict == 'merge' ? 'mv-register' : ''
  is_escrowed: known(data.escrow) && data.escrow && has_bound
  is_union: >-
    data.only_appended && size(data.invariants) == 0 && known(data.concurrent_writes) && data.concurrent_writes &&
    (!known(data.conflict) || data.conflict == 'merge') &&
    (known(data.type) ? data.type == 'log' : !(known(data.class) && data.is_business_record))
  refused: refused_already || data.conflict == 'reject'
# If a single node orders the writes, there is nothing to merge. `concurrency-guard` covers writes that
# depend on an earlier read.
when:
  - data.is_mutable || is_union
  - size(data.stores) == 0 || !data.stores.all(s, s.role in ['derived', 'search-index'])
  - is_escrowed || may_meet
  # Rows that are only loaded into an analytics or search product do not conflict.
  - none: >-
      size(data.stores) > 0 && data.stores.all(s, known(s.derived_only) && s.derived_only) && !known(data.conflict) &&
      (!known(data.type) || data.is_log && size(data.written_in) < 2) && size(data.invariants) == 0 &&
      !data.writers.exists(w, w.reads.exists(d, d.name == data.name))
asks: How are concurrent writes to {data.name} resolved?
current: >-
  is_escrowed ? 'bounded-counter' : !data.concurrent_writes ? 'single-leader' : is_union ? (known(data.conflict) ? 'union' : '') : refused ? 'reject' : data.conflict == 'last-writer-wins' ?
  'last-writer-wins-hlc' : data.conflict == 'application' ? 'application-merge' : merged_by_type
options:
  single-leader:
    title: Single leader per item
    summary: >-
      A single leader accepts all writes to {data.name}, so there is nothing to merge. A read-modify-write operation
      still needs a conditional write or a lock.
    excluded:
      - if: data.concurrent_writes && !one_place
        why:
          - if: certified
            say: Every replica of {names(data.stores)} accepts writes to {data.name}; there is no leader.
          - say: Replicas of {names(data.stores)} accept writes to {data.name} without coordination.
        sources: [{cite: klep17, at: ch. 5}]
      - if: data.concurrent_writes && one_place
        why: >-
          {data.name} is modified independently in {names(data.written_in)}. {names(data.stores)} {pick(data.stores,
          'applies', 'apply')} changes one at a time, but that does not resolve a change that was made without seeing
          the previous one.
        sources: [{cite: klep17, at: ch. 5}]
    costs:
      - Remote writers pay the network latency to the leader, and a network partition blocks them.
    revisit:
      - "{data.name} needs to be written in a second region or offline."
    learn: [conflict-free-data]
  reject:
    title: Optimistic concurrency (compare-and-set)
    summary:
      - if: certified
        say: If {data.name} is changed concurrently on two replicas, one of the changes is rejected.
      - if: one_place
        say: >-
          Each write to {data.name} includes the version it is based on. The leader rejects the write if that version is
          no longer the latest.
      - say: >-
          Each write to {data.name} includes the version it is based on. If that version is no longer the latest, a
          majority of replicas rejects the write.
    excluded:
      - if: data.stores.exists(s, s.compare_and_set == false)
        why: >-
          {names(data.stores)} {pick(data.stores, 'has', 'have')} no conditional write that is enforced across all
          replicas.
        sources: [{cite: casslwt}]
    costs:
      - - if: one_place || certified
          say: The rejected writer must read the data again, and retry only if its change is still valid.
        - say: Each write takes two to four round trips. A rejected writer must read again and retry.
    revisit:
      - More than a few percent of writes to {data.name} are rejected.
    simpler: single-leader
    learn: [consistency, conflict-free-data]
  union:
    title: Union of appended entries
    phrase: a merge by union
    page: crdt-sets
    summary: Each entry of {data.name} has a globally unique ID, so the replicas merge by union, as a grow-only set.
    excluded: [{if: "!is_union", why: A write can change or remove an entry.}]
    alternative: ["Last write wins would need a clock, and could discard an entry."]
    test: &converges ["two replicas that get the same writes in a different order, some of them twice, hold the same data"]
    costs: [Replicas can show concurrent entries in a different order until they have all of them.]
    revisit: ["Entries of {data.name} can be edited or deleted, or need gapless numbers."]
    learn: [conflict-free-data]
  last-writer-wins-hlc:
    title: Last write wins
    phrase: last write wins
    page: last-writer-wins
    parameters:
      - {if: hybrid, say: "The timestamps come from a hybrid logical clock (HLC), so a write beats every write that it has seen."}
    alternative: ["A multi-value register keeps both values, but every reader must then merge them."]
    test:
      - two replicas that get the same writes in a different order, some of them twice, hold the same data
    summary: >-
      If {data.name} is written concurrently, the value with the higher timestamp is kept and the other is discarded.
    excluded:
      - if: "!data.concurrent_writes"
        why: Writes to {data.name} are already ordered by a single node.
        sources: [{cite: klep17}]
      - if: data.needs.convergence
        why: Every change to {data.name} must be kept, but last write wins discards one of two concurrent changes.
        sources: [{cite: shapiro11r, at: §3.2}]
      - if: size(data.invariants) > 0 && !data.invariants.all(i, i == 'monotonic')
        why: Discarding one of two concurrent writes can violate the invariant ({names(data.invariants)}).
        sources: [{cite: bailis15, at: table 2}]
      - if: data.class in ['money', 'inventory', 'booking', 'order', 'audit-log']
        why: Every discarded write to {data.name} would have to be accounted for.
        sources: [{cite: shapiro11r}]
    costs:
      - >-
        A concurrent change is silently lost. This can happen to any two writes that are closer together than the clock
        error plus the replication lag.
    revisit:
      - Users report lost changes to {data.name}.
    simpler: single-leader
    learn: [clocks-and-ordering, conflict-free-data]
  pn-counter:
    title: PN-counter (CRDT)
    avoids:
      - {harm: violation}
    parameters: [{if: grows, say: "$subject only grows, so the increments alone, a G-Counter, are enough."}]
    phrase: a PN-counter
    page: crdt-counters
    alternative: &overwrites ["Last write wins is simpler, but silently discards one of two concurrent changes."]
    test: *converges
    summary: >-
      Each replica counts its own increments and decrements of {data.name}. The value is the sum across replicas.
    excluded:
      - if: "!data.concurrent_writes"
        why: "{data.name} is updated on a single node, so an atomic increment is sufficient."
        sources: [{cite: klep17}]
      - if: has_bound
        why: "{data.name} has a bound, which a PN-counter cannot enforce."
        sources: [{cite: balegas15}]
      - if: >-
          !known(data.type) && !(data.class in ['counter', 'inventory', 'telemetry', 'analytics', 'money'])
        why: "{data.name} is not specified as a counter."
        sources: [{cite: shapiro11r, at: §3.1}]
    costs:
      - A retried increment is counted twice unless it has an idempotency key.
      - One entry per replica is kept forever.
    revisit:
      - A limit is added to {data.name}.
    simpler: single-leader
    learn: [conflict-free-data]
  bounded-counter:
    title: Bounded counter (escrow)
    avoids:
      - {harm: violation}
    phrase: escrow
    page: crdt-counters
    alternative: ["One leader for the whole amount wastes none of it, but a remote request waits for that leader, and fails in a partition."]
    test: ["regions that spend during a partition, and repeat their transfers, never exceed the bound together"]
    summary: >-
      The remaining amount of {data.name} is divided among the replicas. Each replica spends its share without
      coordination, and requests more only when the share is exhausted.
    excluded:
      - if: "!is_escrowed && !data.concurrent_writes"
        why: A single node decides every change to {data.name}, so a conditional decrement is sufficient.
        sources: [{cite: klep17}]
      - if: "!has_bound && data.class != 'inventory'"
        why: "{data.name} has no bound to enforce."
        sources: [{cite: balegas15}]
      - if: intersects(data.invariants, ['unique', 'exactly-one', 'sequential-id'])
        why: >-
          {names(data.invariants)} {pick(data.invariants, 'is', 'are')} not a quantity that can be divided into shares.
        sources: [{cite: bailis15, at: table 2}]
      - if: strict_or_refused
        why: >-
          {names(strict)} must have a linearizable view of {data.name}. With escrow, a replica that has spent its share
          rejects requests while other replicas still have unused shares.
        sources: [{cite: hw90}, {cite: balegas15}]
    costs:
      - >-
        Near the bound, a replica that has used up its share rejects requests even though other replicas still have
        unused shares.
      - The share held by a lost replica must be reclaimed.
    learn: [conflict-free-data]
  last-writer-set:
    title: LWW-element set
    phrase: an LWW-element set
    page: crdt-sets
    test: *converges
    summary: For each element of {data.name}, the add or remove with the higher timestamp wins.
    costs:
      - If an add and a remove happen at about the same time, the clocks determine the winner.
    covers: [last-writer-drops-members]
    revisit:
      - A user notices that a concurrent remove has dropped an element of {data.name}.
    simpler: single-leader
  or-set:
    title: Observed-remove set (OR-Set)
    avoids:
      - {harm: violation}
    phrase: an OR-Set
    page: crdt-sets
    alternative: *overwrites
    test: *converges
    summary: Each addition to {data.name} gets a tag. A removal deletes only the additions that its client has seen.
    excluded:
      - if: "!data.concurrent_writes"
        why: Changes to {data.name} are already ordered by a single node.
        sources: [{cite: klep17}]
      - if: intersects(data.invariants, ['unique', 'exactly-one', 'sequential-id', 'upper-bound'])
        why: A merged set cannot enforce the invariant on {data.name} ({names(data.invariants)}).
        sources: [{cite: bailis15, at: table 2}]
      - if:
          - "!known(data.type)"
          - >-
            data.class in ['money', 'booking', 'order', 'uniqueness', 'coordination', 'identity', 'session',
            'configuration']
        why: "{data.name} is not specified as a set."
        sources: [{cite: shapiro11r}]
    costs:
      - >-
        Each added element carries a unique tag. The tag of a removed element is kept until every replica has seen the
        removal.
    covers: [last-writer-drops-members]
    revisit:
      - Tags use more storage than the elements of {data.name}.
    simpler: single-leader
    learn: [conflict-free-data]
  or-map:
    title: Observed-remove map
    avoids:
      - {harm: violation}
    phrase: an observed-remove map
    page: crdt
    alternative: *overwrites
    test: *converges
    summary: >-
      The keys of {data.name} form an observed-remove set, and each value merges according to its own type. For example,
      an item's quantity is a counter.
    excluded:
      - if: "!data.concurrent_writes"
        why: Changes to {data.name} are already ordered by a single node.
        sources: [{cite: klep17}]
      - if: size(data.invariants) > 0 && !data.invariants.all(i, i == 'monotonic')
        why: >-
          {data.name} has an invariant ({names(data.invariants)}), and merging does not preserve invariants across keys.
        sources: [{cite: bailis15, at: table 2}]
    costs:
      - Metadata is stored per key and per replica.
      - A concurrent update overrides a remove.
    revisit:
      - An invariant across several keys of {data.name} is added.
    simpler: last-writer-wins-hlc
    learn: [conflict-free-data]
  mv-register:
    title: Multi-value register (siblings)
    avoids:
      - {if: classed, harm: violation}
    phrase: a multi-value register
    page: crdt
    alternative: *overwrites
    test: &keeps-both ["two concurrent writes both appear in the next read"]
    summary: >-
      Concurrent values of {data.name} are all kept as siblings. The next write from a client that has read them
      replaces them.
    excluded:
      - if: "!data.concurrent_writes"
        why: Writes to {data.name} are already ordered by a single node.
        sources: [{cite: klep17}]
      - if: >-
          intersects(data.invariants, ['unique', 'exactly-one', 'sequential-id', 'non-negative',
          'upper-bound', 'sum-preserved', 'balanced', 'referential'])
        why: Keeping both concurrent values does not preserve the invariant ({names(data.invariants)}).
        sources: [{cite: bailis15}]
    costs:
      - Every reader must handle multiple values.
      - Siblings accumulate when clients write without reading first.
    covers: [last-writer-after-reading, last-writer-drops-members]
    revisit:
      - More than a few percent of reads return multiple values.
    simpler: last-writer-wins-hlc
    learn: [conflict-free-data]
  text-crdt:
    title: Sequence CRDT
    avoids:
      - {harm: violation}
    phrase: a sequence CRDT
    page: crdt-sequences
    alternative: ["Operational transformation needs less metadata, but one server must order all edits."]
    test: *converges
    summary: >-
      Each edit to {data.name} references its neighboring elements, so every replica inserts it at the same position. If
      a server is always reachable, it can transform the edits instead.
    excluded:
      - if: "!data.concurrent_writes && data.class != 'collaborative-document'"
        why: Edits to {data.name} are already ordered by a single node.
        sources: [{cite: nichols95}]
    costs:
      - History and deleted elements are retained.
      - With some algorithms, text inserted concurrently at the same position can be interleaved.
    revisit:
      - The history of {data.name} is more than ten times the size of the text.
    simpler: single-leader
    learn: [conflict-free-data]
  tree-move:
    title: Tree CRDT with a move log
    avoids:
      - {harm: violation}
    phrase: a tree CRDT
    page: crdt
    alternative: *overwrites
    test: *converges
    summary: >-
      Each move of a node in {data.name} is logged with a timestamp. All replicas replay the moves in the same order and
      skip any move that would create a cycle.
    excluded:
      - if: "!data.concurrent_writes"
        why: Moves in {data.name} are already ordered by a single leader.
        sources: [{cite: kleptree21}]
    costs:
      - The move log is retained until every replica has seen it.
      - When a move arrives late, all later moves are undone and replayed.
    covers: [last-writer-drops-members]
    revisit:
      - Replaying late moves in {data.name} takes longer than users are willing to wait.
    simpler: single-leader
    learn: [conflict-free-data]
  application-merge:
    title: Application-level merge
    avoids:
      - {harm: violation}
    phrase: a merge in the application
    page: crdt
    alternative: *overwrites
    test: *keeps-both
    summary: >-
      The application receives the concurrent versions of {data.name} and merges them, because it understands their
      meaning.
    excluded:
      - if: "!data.concurrent_writes"
        why: Writes to {data.name} are already ordered by a single node.
        sources: [{cite: klep17}]
      - if: size(lost_by_merging) > 0
        why: >-
          By the time the application merges the versions, both conflicting writes have been acknowledged. The merge
          cannot preserve the invariant ({names(lost_by_merging)}).
        sources: [{cite: bailis15}]
    costs:
      - A merge bug may appear only in rare orderings, so the merge must be tested with all of them.
    revisit:
      - The merge for {data.name} starts to reimplement logic that a CRDT already provides.
    simpler: last-writer-wins-hlc
    learn: [conflict-free-data]
  coordinate:
    title: Coordinated writes
    summary: >-
      A single authority accepts or rejects each write to {data.name} before it is acknowledged. The authority is either
      the record's home region or a majority.
    excluded:
      - if: "!data.concurrent_writes"
        why: A single node already decides every write.
        sources: [{cite: klep17}]
    learn: [cap-and-coordination, replication-and-consensus]
