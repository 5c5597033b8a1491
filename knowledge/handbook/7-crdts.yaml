chapter: Mergeable data
pages:
  - id: crdt
    title: CRDTs
    words: [conflict-free replicated data type, convergent replicated data type, commutative replicated data type, cvrdt, cmrdt, delta crdt, state-based crdt, operation-based crdt, strong eventual consistency, conflict-free data]
    linked: [CRDT]
    is: >-
      A conflict-free replicated data type can be updated at any replica without coordination. Replicas that have
      received the same updates, in any order, have the same state.
    how:
      - Each replica updates its local state and responds immediately.
      - >-
        State-based: replicas exchange their state and merge it with a commutative, associative and idempotent function.
        Lost, duplicated and reordered messages are then harmless.
      - "Delta-based: replicas send only the changed parts, and resend them until they arrive."
      - >-
        Operation-based: replicas send operations that commute when concurrent. Each must be delivered exactly once, and
        usually in causal order.
      - >-
        Choose the type by how conflicts should resolve: `crdt-counters`, `crdt-sets`, `last-writer-wins` for single
        values, `crdt-sequences` for text.
    take:
      - Regions or devices write while disconnected, and every possible merge result is acceptable.
    avoid:
      - >-
        An invariant must hold across replicas, such as a unique name, exactly one winner, or a lower bound without
        `escrow`.
    traps:
      - "Replicas can converge on a wrong result: two valid states can merge into one that violates your invariant."
      - >-
        A deletion marker (tombstone) can be dropped only after every replica has seen it. A replica that never rejoins
        prevents this.
      - If a client retries an increment, the increment can still be counted twice.
    costs: No round trip, but metadata grows with the number of replicas or with history.
    measured: [concurrent-updates]
    used_by: Riak's data types, Automerge and Yjs. Google Docs uses operational transformation instead.
    run:
      The cost of a merge: dsdesign bench or-set --rounds 1
    see: [eventual-consistency, conflict-handling]
    sources: [{cite: shapiro11}, {cite: almeida18}, {cite: bailis15}]

  - id: crdt-counters
    title: G-Counter, PN-Counter and bounded counter
    words: [gcounter crdt, grow-only counter, positive-negative counter, distributed counter, counter, counter crdt, escrow]
    linked: [G-Counter, PN-Counter, bounded counter]
    is: >-
      A replicated counter keeps one count per replica, which only that replica increments. The value is the sum of the
      counts, so no concurrent increment is lost.
    how:
      - "G-Counter: each replica increments its own entry. To merge, take the maximum of each entry."
      - "PN-Counter: keep one G-Counter for increments and one for decrements, and subtract."
      - >-
        Bounded counter: divide the available amount into per-replica shares (escrow). A replica spends only its own
        share, and requests more from the others.
    drawing: |2
      {A:4, B:1}  merged with  {A:2, B:6}  is  {A:4, B:6}, value 10
    take:
      - >-
        You count page views or similar totals. Use a bounded counter for stock or quota that is spent in several
        regions.
    avoid:
      - >-
        Each user must count only once, as with likes (keep a set of users instead), or you need sequential numbers
        without gaps.
    traps:
      - A PN-Counter can go below zero if two replicas each take the last unit.
      - Merging the same state twice is harmless, but an increment that a client retries can be counted twice.
      - A replica that has lost its state needs a new ID, or its next increments are lost in the merge.
      - During a partition, a bounded counter may reject a request even though other replicas have unspent shares.
    costs: One or two numbers per replica. A bounded counter needs up to one per pair of replicas.
    measured: [concurrent-updates, limit-in-partition]
    used_by: Riak's counters, Akka Distributed Data, Hazelcast's PN counter.
    run:
      Time and size as replicas are added: dsdesign bench grow-only-counter pn-counter --rounds 1
    see: [crdt, crdt-sets]
    sources: [{cite: shapiro11r, at: "§3.1"}, {cite: balegas15}]

  - id: crdt-sets
    title: G-Set, 2P-Set and OR-Set
    words: [grow-only set, 2p-set, two-phase set, observed-remove set, add-wins set, orswot, or-map, set crdt, shopping cart, tombstone, observed-remove map]
    linked: [OR-Set, G-Set]
    is: >-
      Replicated sets differ in what happens when one replica adds an element while another removes it. In the
      observed-remove set, which is the usual choice, the add wins.
    how:
      - "G-Set: elements can only be added, and merging takes the union."
      - "2P-Set: a second G-Set holds the removed elements. A removed element can never be added again."
      - "OR-Set: each add gets a unique tag, and a remove deletes only the tags that it has observed."
      - An element is in the set as long as it has a tag, so a concurrent add survives.
      - >-
        A version vector can represent the removed tags. An OR-Map handles its keys the same way, with a CRDT as each
        value.
    drawing: |2
      A: add milk (a1) --- remove milk {a1} ---.
      B:        sees a1 --- add milk (b1) -----+--> milk stays (tag b1)
    take:
      - Carts, tags, memberships or likes are updated at several replicas.
    avoid:
      - A remove must win, as when revoking a permission, or the set has a size limit.
    traps:
      - A plain union of carts resurrects deleted items.
      - If removal markers (tombstones) are dropped too early, a stale replica also resurrects deleted items.
    costs: One tag per add. Tombstones accumulate with each remove, unless a version vector replaces them.
    measured: [concurrent-updates]
    used_by: Riak's sets and maps, Akka Distributed Data.
    run:
      Delta versus full state: dsdesign bench grow-only-set or-set --rounds 1
    see: [crdt, crdt-counters]
    sources: [{cite: shapiro11r, at: "§3.3"}, {cite: bieniusa12}, {cite: dynamo07}]

  - id: last-writer-wins
    title: Last write wins and registers
    words: [lww-map, lww-element-set, mv-register, multi-value register, register, last-writer-wins register, lww-set]
    linked: [last writer wins, last write wins, LWW, LWW-Register]
    is: >-
      Each write has a timestamp, and every replica keeps the write with the highest one. Replicas converge by
      discarding all other concurrent writes, even though those writes were acknowledged.
    how:
      - Tag each write with a timestamp and the replica ID.
      - To merge, keep the write with the higher timestamp.
      - An LWW-Map does this per key, so changes to different fields both survive.
      - >-
        A multi-value register instead detects concurrent values with version vectors, keeps them all, and leaves
        merging to the reader.
    take:
      - >-
        A value is written once, has a single writer, or is fully replaced and only the newest version matters, as with
        a position or a status.
    avoid:
      - The new value is computed from the previous one, as with a balance, a counter or a list.
    traps:
      - >-
        With wall clocks, a write can lose to the value that its client had already read. A `hybrid-logical-clock`
        prevents this, but concurrent writes are still lost.
      - A timestamp far in the future causes every write until that time to be silently discarded.
      - Fields that belong together must share one register.
    costs: One timestamp per value. Lost writes do not appear in any error log.
    measured: [concurrent-updates]
    used_by: Cassandra, per cell; DynamoDB global tables in their default mode, per item.
    run:
      How many writes are lost to clock skew: dsdesign calc clock --sync ntp --offset 20ms --rate 10/s --propagation 5ms
      The cost of a write and a merge: dsdesign bench lww-register --rounds 1
    see: [crdt, vector-clock, lww-lost-update]
    sources: [{cite: shapiro11r, at: "§3.2"}, {cite: cass-dyn}, {cite: ddbgt}]

  - id: crdt-sequences
    title: Sequences and collaborative text
    words: [collaborative editing, rga, fugue, yjs, automerge, operational transformation, ot, text crdt, sequence crdt, list crdt, local first, operational transform]
    is: >-
      A sequence CRDT gives every character an immutable ID, so that an edit has the same meaning at every replica.
      Users can type concurrently or offline and still end up with the same text.
    how:
      - An insertion refers to its neighbor by ID, not by position.
      - Concurrent insertions at the same position are ordered by a deterministic rule.
      - A deletion hides the character but keeps its ID, because other edits may still refer to it.
      - >-
        The alternative is operational transformation, which adjusts the positions in concurrent edits, usually in an
        order set by a server.
    take:
      - Several users edit the same text or list, even while offline.
    avoid:
      - Edits rarely conflict. A version check and a message to the user are simpler.
    traps:
      - Some algorithms interleave two passages typed at the same position. Fugue is designed to minimize this.
      - If a move is a delete plus an insert, two users who move the same content duplicate it.
      - The converged text is not necessarily valid or meaningful. Use a library.
    costs: One ID per character, including deleted characters. Libraries store runs of characters together.
    measured: [concurrent-updates]
    used_by: Yjs and Automerge. Google Docs uses operational transformation.
    run:
      The cost of a keystroke as the text grows: dsdesign bench fugue-sequence --rounds 1
    see: [crdt, causal-consistency]
    sources: [{cite: roh11}, {cite: fugue23}, {cite: nichols95}]
