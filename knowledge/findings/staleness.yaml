# Stale reads: linearizable reads, session guarantees and bounded staleness.

- id: current-read-from-unconfirmed-copy
  title: Stale read where the latest value is required
  category: stale-read
  severity: high
  for: operation
  let:
    is_answered_by_quorum: known(operation.answered_by) && operation.answered_by == 'quorum'
    plain_writes_race: operation.read_stores.exists(s, s.plain_writes_race)
    reads_a_copy: operation.reads_near && operation.read_stores.exists(s, s.data_nodes > 1)
  when:
    - operation.requires_latest && operation.needs.coordination && !operation.is_write
    - "!operation.shows_latest"
    - reads_a_copy || operation.read_stores.exists(s, s.reads_unconfirmed)
  message:
    - if: is_answered_by_quorum
      say: >-
        {operation.name} must be {operation.requirements.consistency}, but it reads {names(operation.reads)} from a
        quorum of {names(operation.read_stores)}. Those reads are not ordered with respect to every write.
    - say: >-
        {operation.name} must be {operation.requirements.consistency}, but it reads {names(operation.reads)} from a
        single {names(operation.read_stores)} replica without confirming that the replica is up to date.
  why:
    - if: is_answered_by_quorum && !implies_all(operation.provided, 'regular')
      say: The read quorum does not necessarily include a replica that acknowledged the latest write.
    - if: is_answered_by_quorum && plain_writes_race
      say: >-
        Plain writes are ordered by timestamp and conditional writes by consensus, with no ordering between the two. The
        most recently acknowledged plain write can therefore be hidden by an older write with a later timestamp.
    - if: is_answered_by_quorum
      say: >-
        Overlapping quorums alone do not order operations. While a write is in progress, one reader can see it and a
        later reader can miss it.
    - say: >-
        A lagging replica, or a deposed leader that does not yet know it was replaced, returns a stale value without an
        error. Linearizable writes are not enough: the read itself must be ordered after every previously acknowledged
        write.
  instead:
    - if: operation.reads_by_vote
      say: >-
        Read in a transaction that is ordered with the writes. Matching responses or a proof show that a value was
        agreed on, not that it is the latest.
      remedy: ordered-reads
      edit:
        - if: operation.read_stores.all(s, 'ordered_reads' in s.settings)
          say: ".settings.ordered_reads: true; .reads_from: quorum"
      decision: whether {operation.name} may wait for consensus, or needs only the client's own writes
      record: .settings.ordered_reads; .requirements.consistency
    - if: is_answered_by_quorum && plain_writes_race
      say: >-
        Make every write to {names(operation.reads)} conditional, so that a majority of all replicas agrees on it, and
        read through the same consensus protocol.
      remedy: ordered-reads
      decision: whether each access to {names(operation.reads)} may wait for consensus
      record: .settings.read_consistency; operations.{operation.reads[0].writers}.guard
    - if: plain_writes_race
      say: >-
        Read and write {names(operation.reads)} at `QUORUM`, so that a read sees every acknowledged write. To order
        concurrent writes too, make them conditional and read at `SERIAL`.
      remedy: ordered-reads
      decision: whether each access to {names(operation.reads)} may wait for consensus
      record: .settings.read_consistency; operations.{operation.reads[0].writers}.guard
    - if: operation.read_stores.exists(s, s.one_request_transactions && s.replication == 'async' && s.fails_over == 'any-replica')
      say: >-
        Keep {names(operation.reads)} in a store with linearizable reads. A leader of {names(operation.read_stores)} cannot
        confirm that it still leads.
      decision: which store takes over {names(operation.reads)}
      record: data.{operation.reads}.store
    - if: operation.read_stores.all(s, s.is_leaderless)
      say: Read and write at quorums that overlap, and have each read write back the newest value before it responds.
      decision: which read and write quorums to use
      record:
        - if: operation.read_stores.all(s, s.known_product)
          say: stores.{operation.read_stores}.settings
        - say: stores.{operation.read_stores}.guarantees
    - say: >-
        Read from the leader after it has verified its leadership (with a quorum round, a read index, or a lease that
        the clocks are accurate enough for). Alternatively, use a quorum read with write-back.
      edit:
        - if: reads_a_copy && operation.read_stores.all(s, !s.reads_unconfirmed)
          say: ".reads_from: leader"
      fact: how to request a linearizable read from {names(operation.read_stores)}
      record:
        - if: operation.read_stores.all(s, s.known_product)
          say: .reads_from; .settings
        - say: ".reads_from: leader; stores.{operation.read_stores}.guarantees.reads: linearizable"
    - also: >-
        If {operation.name} needs only the client's own writes, require read-your-writes and keep reading from the
        nearest replica.
  except: If the result is only a hint that a later conditional write verifies, a stale read costs just one retry.
  points: [operation.reads_from, operation.settings, operation.requirements.consistency]
  sources: [{cite: hw90}, {cite: ongaro14, at: "§6.4"}, {cite: zkdoc}]
  counterexample: stale-read
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {reg: {product: custom, role: coordination, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {leader: {store: reg, class: coordination}}
        operations: {who-leads: {reads: [leader], reads_from: nearest, requirements: {consistency: linearizable}}}
      - stores: {db: {product: custom, guarantees: {reads: sequential, writes: linearizable, replication: raft}}}
        data: {owner: {store: db, class: coordination}}
        operations: {read-owner: {reads: [owner], reads_from: leader, requirements: {consistency: linearizable}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {ring: {product: cassandra, version: "4.1", settings: {read_consistency: QUORUM, write_consistency: QUORUM}, replicas: [r/a, r/b, r/c]}}
        data: {seat: {store: ring, class: booking}}
        operations: {confirm: {reads: [seat], requirements: {consistency: linearizable}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {reg: {product: custom, role: coordination, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {leader: {store: reg, class: coordination}}
        operations: {who-leads: {reads: [leader], reads_from: leader, requirements: {consistency: linearizable}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "6.0", settings: {w: majority, j: true}, replicas: [r/a, r/b, r/c]}}
        data: {medication: {store: db, class: other}}
        operations: {check: {reads: [medication], reads_from: leader, settings: {readPreference: primary, readConcern: linearizable}, requirements: {consistency: linearizable}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {reg: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {reads: linearizable, writes: linearizable, replication: raft}}}
        data: {page: {store: reg, class: content}}
        operations: {view: {reads: [page], reads_from: nearest, requirements: {staleness: 10s}}}
      - topology: {regions: {r: {zones: [a]}}}
        stores: {reg: {product: custom, replicas: [r/a], guarantees: {reads: linearizable, writes: linearizable, replication: none}}}
        data: {page: {store: reg, class: content}}
        operations: {view: {reads: [page], reads_from: nearest, requirements: {consistency: linearizable}}}

- id: decides-from-a-replica
  title: Read-modify-write based on a stale replica
  category: stale-read
  cause: unguarded-decision
  severity: high
  for: operation
  let:
    # An appended entry overwrites nothing, and a merge keeps the writes that the read has missed.
    changed: >-
      operation.written_back.filter(d, size(d.invariants) > 0 || !(d in operation.blind_writes) && !d.only_appended &&
      !(known(d.conflict) && d.conflict in ['merge', 'application'] && known(d.concurrent_writes) && d.concurrent_writes))
    # Set on the store, so it applies to all its readers.
    is_sent_to_replicas: >-
      !known(operation.reads_from) && operation.read_stores.exists(s, 'readPreference' in s.settings &&
      s.settings['readPreference'] in ['nearest', 'secondary', 'secondaryPreferred'])
  when:
    - operation.reads_near || is_sent_to_replicas
    # A cache in front of other data does not serve the data that it changes.
    - >-
      !(known(operation.reads_from) && operation.reads_from == 'cache' && operation.read_stores.exists(s, s.role == 'cache') &&
      !changed.exists(d, d.stores.exists(s, s.role == 'cache')))
    - changed.exists(d, d.stores.exists(s, s.role == 'source-of-truth' && s.data_nodes > 1))
  unless: operation.guard != 'none'
  message:
    - if: is_sent_to_replicas
      say: >-
        Because of its store's `readPreference`, {operation.name} reads {names(changed)} from a replica that can lag,
        then writes it back without checking that the value is still current.
    - say: >-
        {operation.name} reads {names(changed)} from a replica that can lag, then writes it back without checking that
        the value is still current.
  why: >-
    The replica can be missing acknowledged writes. The decision is then based on a stale value, even with no concurrent
    requests, and the write restores that stale value.
  instead:
    - say: Have {operation.name} read the inputs to its decision from the leader, in the same transaction as the write.
    - if: operation.needs.consistency.exists(m, implies(m, 'serializable'))
      also: That transaction needs serializable isolation.
    - if: "!operation.needs.consistency.exists(m, implies(m, 'serializable'))"
      also: Alternatively, keep the replica read, and write only if the version is unchanged.
  edit: ".reads_from: leader"
  decision: how the write detects that its input was stale
  record: ".guard: compare-and-set"
  except: >-
    Updates that do not depend on the read (an append or atomic increment) are safe. In that case, do not read first.
  points: [operation.reads_from, operation.guard]
  sources: [{cite: berenson95, at: "P4"}, {cite: terry13}]
  counterexample: stale-decision
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, settings: {readPreference: nearest}, replicas: [r/a, r/b, r/c]}}
        data: {bed: {store: db, class: booking}}
        operations: {assign: {reads: [bed], writes: [bed], guard: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {balance: {store: db, class: money}}
        operations: {authorise: {reads: [balance], writes: [balance], reads_from: follower, guard: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {stock: {store: db, class: inventory}}
        operations: {reserve: {steps: [{do: look, reads: [stock]}, {do: take, writes: [stock]}], reads_from: cache, guard: none}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}, lake: {product: s3, role: derived}}
        data: {invoice: {stores: [db, lake], class: money}}
        operations:
          extract: {polls: {data: invoice, cursor: commit-order}, reads: [invoice], writes: [invoice], reads_from: follower, guard: none}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {balance: {store: db, class: money}}
        operations: {authorise: {reads: [balance], writes: [balance], reads_from: follower, guard: compare-and-set}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {balance: {store: db, class: money}}
        operations: {authorise: {reads: [balance], writes: [balance], reads_from: leader, guard: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {price: {store: db, class: content}, order: {store: db, class: order}}
        operations: {place: {reads: [price], writes: [order], reads_from: follower, guard: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: postgresql, replicas: [r/a, r/b]}}
        data: {photo: {store: db}}
        operations: {view: {reads: [photo], writes: {photo: {update: overwrite, fields: [seen]}}, reads_from: follower, guard: none}}

- id: cache-outlives-staleness
  title: "Stale cache: the TTL exceeds the staleness bound"
  category: stale-read
  severity: medium
  for: store
  let:
    ttl: store.cache.ttl
    users: >-
      store.readers.filter(o, !(known(o.reads_from) && o.reads_from == 'leader' &&
      o.reads.all(d, d.stores.exists(s, s.role != 'cache'))))
    strict: users.filter(o, known(o.requirements.staleness) && ttl > o.requirements.staleness)
    limit: times(duration('1s'), min_of(strict.map(o, seconds(o.requirements.staleness))))
    cached: store.readers.filter(o, known(o.reads_from) && o.reads_from == 'cache')
    needs_current: cached.exists(o, o.needs.coordination)
    needs_latest: needs_current || cached.exists(o, known(o.requirements.staleness) && o.requirements.staleness == duration('0s'))
    needs_own_writes: cached.exists(o, 'read-your-writes' in o.needs.session)
    # A consumer changes the cached data, or the source of an item that no operation writes.
    changes_later: >-
      system.operations.exists(o, size(o.consumes) > 0 && o.writes.exists(w, store.data.exists(d,
      d.name == w.name || size(d.writers) == 0 && d.class == w.class)))
  when:
    - store.role == 'cache'
    - users.exists(o, ttl > o.requirements.staleness)
  unless: store.cache.invalidation in ['before-ack', 'stream']
  message:
    - if: known(store.cache.invalidation) && store.cache.invalidation == 'none'
      say: "{store.name} keeps entries for {ttl}, and the spec declares no invalidation when the data changes."
    - say: An entry in {store.name} that is not invalidated stays stale for up to {ttl}.
    - also: "{names(strict)} {pick(strict, 'needs', 'need')} fresher data. The strictest staleness bound is {limit}."
  why: >-
    Without invalidation, only the TTL limits how stale a cache hit can be. If the entry came from a lagging source, it
    is older still.
  instead:
    - if: "!needs_latest && !needs_own_writes"
      say: >-
        Set the {store.name} TTL to {times(limit, 0.5)}. The TTL plus any replication lag behind the cache must stay
        below {limit}.
      edit: ".cache.ttl: {times(limit, 0.5)}"
    - if: "!needs_current && !(needs_own_writes && changes_later)"
      say: Delete the entry from {store.name} before acknowledging a write, and keep the TTL as a safety net.
      edit: ".cache.invalidation: before-ack"
    - say: >-
        Update each {store.name} entry from the change stream, and keep the TTL as a safety net. If you delete entries
        instead, first check that the source can handle the misses.
      edit: ".cache.invalidation: stream"
  points: [store.cache.ttl]
  sources: [{cite: terry13}, {cite: klep17, at: "ch. 12"}]
  examples:
    caught:
      - stores: {c: {product: custom, role: cache, cache: {invalidation: none, ttl: 6h}, guarantees: {reads: eventual, writes: eventual}}}
        data: {timeline: {store: c, class: feed}}
        operations: {read-feed: {reads: [timeline], reads_from: cache, requirements: {staleness: 60s}}}
      - stores: {c: {product: custom, role: cache, cache: {invalidation: ttl, ttl: 5m}}}
        data: {price: {store: c, class: content}}
        operations: {show-price: {reads: [price], requirements: {staleness: 30s}}, list-prices: {reads: [price], requirements: {staleness: 10m}}}
    allowed:
      - stores: {c: {product: custom, role: cache, cache: {invalidation: stream, ttl: 6h}}}
        data: {timeline: {store: c, class: feed}}
        operations: {read-feed: {reads: [timeline], reads_from: cache, requirements: {staleness: 60s}}}
      - stores: {c: {product: custom, role: cache, cache: {invalidation: ttl, ttl: 30s}}}
        data: {price: {store: c, class: content}}
        operations: {show-price: {reads: [price], requirements: {staleness: 60s}}}
      - stores: {c: {product: custom, role: cache, cache: {invalidation: ttl, ttl: 6h}}}
        data: {price: {store: c, class: content}}
        operations: {show-price: {reads: [price], requirements: {staleness: any}}}

- id: withdrawn-still-shown
  title: "Stale cache: deleted or revoked data is served until its TTL expires"
  category: stale-read
  severity: high
  for: store
  let:
    ttl: store.cache.ttl
    # Writes to the source of truth that must become visible quickly: a removal, a block, a correction.
    withdrawals: >-
      system.operations.filter(o, o.is_write && !o.writes.exists(d, d.store == store.name) &&
      o.writes.exists(d, d.is_original && store.data.exists(c, known(c.class) && known(d.class) &&
      c.class == d.class)) &&
      (known(o.requirements.staleness) && o.requirements.staleness < ttl || known(o.requires_latest) &&
      o.requires_latest))
    # Permissions or inventory that are also cached here. Any writer will eventually revoke or remove one.
    changes_of_rights: >-
      store.writers.filter(o, ttl >= duration('5m') && size(o.reads) == 0 && o.writes.exists(d, known(d.class) &&
      d.class in ['identity', 'inventory', 'booking'] && size(d.stores) > 1 && store.data.exists(c, c.name == d.name)))
    takers: withdrawals + changes_of_rights
  when:
    - store.role == 'cache'
    - size(store.readers) > 0
    - ttl > duration('0s')
    - size(takers) > 0
  unless: store.cache.invalidation in ['before-ack', 'stream']
  caution:
    - if: >-
        system.operations.exists(o, known(o.reads_from) && o.reads_from in ['follower', 'nearest'] && o.reads.exists(d,
        d.is_original && takers.exists(t, t.writes.exists(w, w.name == d.name))))
      also: Fill the cache from the leader. Otherwise, a lagging replica restores the stale entry.
    - if: >-
        store.readers.exists(o, known(o.fallback) && o.fallback && o.reads.exists(d, known(d.class) &&
        d.class == 'identity'))
      also: Any fallback must fail closed. Otherwise, a revoked permission stays valid for the whole outage.
  message: >-
    {names(store.readers)} can keep using data that {names(takers)} {pick(takers, 'has', 'have')} removed or revoked for up to {ttl}, because the
    stale entry stays in {store.name} until it expires.
  why: >-
    Changes to the source of truth do not reach the cache automatically. Until an entry expires, every cache read
    returns the stale value without an error.
  instead: >-
    Have {names(takers)} delete the entry from {store.name} before acknowledging the change. Shorten the TTL in case the
    delete fails. If there are several caches, send invalidations through a log that each cache reads in full, so that
    none can miss one.
  edit: ".cache.invalidation: before-ack"
  except: This is safe if stale results are harmless. In that case, specify the acceptable age with `staleness`.
  points: [store.cache.ttl, store.cache]
  sources: [{cite: klep17, at: "ch. 12"}, {cite: terry13}]
  counterexample: cache-not-purged
  examples:
    caught:
      - stores: {db: {product: postgresql}, c: {product: redis, role: cache, cache: {invalidation: ttl, ttl: 15m}}}
        data: {share: {store: db, class: identity}, cached-share: {store: c, class: identity}}
        operations: {open-file: {reads: [cached-share]}, remove-share: {writes: [share], requirements: {staleness: 10s}}}
      - stores: {db: {product: postgresql}, c: {product: memcached, role: cache, cache: {invalidation: ttl, ttl: 6h}}}
        data: {post: {store: db, class: content}, cached-post: {store: c, class: content}}
        operations: {read-post: {reads: [cached-post]}, take-down: {steps: [{do: mark, writes: [post]}], requirements: {staleness: 1m}}}
    allowed:
      - stores: {db: {product: postgresql}, c: {product: redis, role: cache, cache: {invalidation: stream, ttl: 15m}}}
        data: {share: {store: db, class: identity}, cached-share: {store: c, class: identity}}
        operations: {open-file: {reads: [cached-share]}, remove-share: {writes: [share], requirements: {staleness: 10s}}}
      - stores: {db: {product: postgresql}, c: {product: redis, role: cache, cache: {invalidation: ttl, ttl: 5s}}}
        data: {share: {store: db, class: identity}, cached-share: {store: c, class: identity}}
        operations: {open-file: {reads: [cached-share]}, remove-share: {writes: [share], requirements: {staleness: 10s}}}
      - stores: {db: {product: postgresql}, c: {product: redis, role: cache, cache: {invalidation: ttl, ttl: 15m}}}
        data: {share: {store: db, class: identity}, cached-page: {store: c, class: content}}
        operations: {open-page: {reads: [cached-page]}, remove-share: {writes: [share], requirements: {staleness: 10s}}}

- id: missed-purge-leaves-old-entry
  title: "Lost invalidation: a cache keeps serving a stale entry"
  category: stale-read
  severity: high
  for: operation
  let:
    late_caches: >-
      operation.written_stores.filter(s, s.role == 'cache' && known(s.cache.ttl) &&
      s.cache.ttl > operation.requirements.staleness)
    forgetful: >-
      operation.consumes.filter(c, c.delivery == 'at-most-once' || c.from.loses_acknowledged == 'process-crash')
  when:
    - operation.requirements.staleness < duration('24h')
    - size(late_caches) > 0
    - size(forgetful) > 0
  message: >-
    A cache that misses one {names(forgetful.map(c, c.event))} message keeps serving the stale entry for up to
    {late_caches[0].cache.ttl}. {operation.name} must take effect within {operation.requirements.staleness}.
  why: >-
    {names(forgetful.map(c, c.from))} discards messages that it could not deliver. A cache that was restarting or
    partitioned never learns of the change, and the miss goes undetected.
  instead: >-
    Keep purges in a log with sequence numbers, and have each cache fetch any that it missed every few seconds. Until
    then, a shorter TTL limits the impact.
  decision: whether to consume the purges at least once from a durable log, or rely on a short TTL
  record: "stores.{late_caches}.cache.ttl: {operation.requirements.staleness}"
  points: [operation.consumes, operation.requirements.staleness]
  sources: [{cite: klep17, at: "ch. 11"}]
  counterexample: purge-lost
  examples:
    caught:
      - stores: {bus: {product: redis, role: broker}, edge: {product: custom, role: cache, cache: {invalidation: stream, ttl: 24h}}}
        data: {page: {store: edge, class: content}}
        operations: {purge: {consumes: {Purge: {from: bus}}, writes: [page], idempotent: true, requirements: {staleness: 10s}}}
      - stores: {bus: {product: kafka, role: broker}, edge: {product: custom, role: cache, cache: {invalidation: stream, ttl: 1h}}}
        data: {page: {store: edge, class: content}}
        operations: {purge: {consumes: {Purge: {from: bus, delivery: at-most-once}}, writes: [page], idempotent: true, requirements: {staleness: 1m}}}
    allowed:
      - stores: {bus: {product: kafka, role: broker}, edge: {product: custom, role: cache, cache: {invalidation: stream, ttl: 24h}}}
        data: {page: {store: edge, class: content}}
        operations: {purge: {consumes: {Purge: {from: bus, delivery: at-least-once, dead_letter: true}}, writes: [page], idempotent: true, requirements: {staleness: 10s}}}
      - stores: {bus: {product: redis, role: broker}, edge: {product: custom, role: cache, cache: {invalidation: stream, ttl: 10s}}}
        data: {page: {store: edge, class: content}}
        operations: {purge: {consumes: {Purge: {from: bus}}, writes: [page], idempotent: true, requirements: {staleness: 10s}}}

- id: old-view-of-the-lock
  title: Stale read of a lock from a lagging replica
  category: stale-read
  severity: high
  for: operation
  let:
    locks: >-
      system.coordination.filter(c, c.purpose == 'mutual-exclusion' && operation.service.name in c.protects &&
      operation.reads.exists(d, d.stores.exists(s, s.name == c.store.name)))
  when:
    - size(operation.reads) > 0 && !operation.is_write
    - size(locks) > 0
    - operation.reads_near
    - locks.exists(c, c.store.data_nodes > 1)
    - "!operation.shows_latest"
    # Covered by `current-read-from-unconfirmed-copy`.
    - "!(known(operation.requires_latest) && operation.requires_latest)"
  harm: "{operation.name} can run while another process holds {locks[0].name}."
  message: >-
    {operation.name} can act while {locks[0].name} forbids it, because it reads the nearest {locks[0].store.name}
    replica, which may not have the latest {names(operation.reads)} yet.
  why: >-
    A quorum-based lock is safe only for clients that read from a quorum. A lagging or partitioned replica returns the
    state from before the lock was acquired, without an error.
  instead:
    - say: Have {operation.name} use a majority-confirmed read, and do nothing if it gets no response.
      remedy: ordered-reads
  edit:
    - if: known(operation.settings) && 'serializable' in operation.settings
      say: ".reads_from: quorum; .settings.serializable: false"
    - say: ".reads_from: quorum"
  points: [operation.reads_from, operation.settings]
  sources: [{cite: hw90}, {cite: ongaro14, at: "§6.4"}]
  counterexample: stale-read
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {points: {}}
        stores: {blocks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}
        data: {block: {store: blocks, class: coordination}}
        operations: {set-route: {service: points, reads: [block], reads_from: nearest, settings: {serializable: true}}}
        coordination: {closed-track: {purpose: mutual-exclusion, store: blocks, fencing: token, protects: [points]}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {belt: {}}
        stores: {stops: {product: zookeeper, role: coordination, replicas: [r/a, r/b, r/c]}}
        data: {stop: {store: stops, class: coordination}}
        operations: {start-belt: {service: belt, reads: [stop], reads_from: nearest}}
        coordination: {maintenance: {purpose: mutual-exclusion, store: stops, fencing: token, protects: [belt]}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {points: {}}
        stores: {blocks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}
        data: {block: {store: blocks, class: coordination}}
        operations: {set-route: {service: points, reads: [block], reads_from: leader}}
        coordination: {closed-track: {purpose: mutual-exclusion, store: blocks, fencing: token, protects: [points]}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        services: {points: {}, board: {}}
        stores: {blocks: {product: etcd, role: coordination, replicas: [r/a, r/b, r/c]}}
        data: {block: {store: blocks, class: coordination}}
        operations: {show-blocks: {service: board, reads: [block], reads_from: nearest, settings: {serializable: true}}}
        coordination: {closed-track: {purpose: mutual-exclusion, store: blocks, fencing: token, protects: [points]}}

- id: old-value-comes-back
  title: "Cache-aside race: a slow reader refills the cache with stale data"
  category: stale-read
  severity: medium
  for: store
  let:
    ttl: store.cache.ttl
    originals: >-
      store.data.filter(d, d.stores.exists(s, s.role == 'source-of-truth') && size(d.writers) > 0 &&
      d.readers.exists(o, known(o.reads_from) && o.reads_from == 'cache' &&
      !(known(o.requirements.staleness) && known(ttl) && o.requirements.staleness >= ttl)))
  refuted_by: convergence without faults
  when:
    - store.role == 'cache'
    - ttl >= duration('10m')
    - size(originals) > 0
  unless: known(store.cache.invalidation) && store.cache.invalidation == 'stream'
  message: >-
    After an update, {store.name} can serve the old {names(originals)} again for up to {ttl}. A reader that fetched the
    value before the update writes it back to the cache.
  why: >-
    A miss is filled in two steps: read the database, then write the cache. An update between those steps is overwritten
    by the older value, even if the writer deletes or sets the entry. The entry then stays stale until it expires.
  instead:
    - if: known(store.cache.invalidation) && store.cache.invalidation == 'before-ack'
      say: >-
        Fill the cache only if nothing has changed since the read: store a version with each entry, or have a miss acquire
        a lease that the delete revokes. A TTL of a few minutes limits the impact but does not prevent the race.
    - say: >-
        Write the database first, then delete the key. Fill the cache only if nothing has changed since the read: store a
        version with each entry, or have a miss acquire a lease that the delete revokes. A TTL of a few minutes limits the
        impact but does not prevent the race.
  decision: whether a change stream supplies versioned entries, or a `ttl` under 10 min is enough
  record: ".cache.invalidation: stream"
  except: This is safe if every cache fill already checks a version.
  points: [store.cache.ttl, store.cache]
  sources: [{cite: klep17, at: "ch. 12"}, {cite: terry13}]
  counterexample: late-fill
  examples:
    caught:
      - stores: {db: {product: mysql}, c: {product: redis, role: cache, cache: {ttl: 24h}}}
        data: {item: {stores: [db, c]}}
        operations: {get: {reads: [item], reads_from: cache}, put: {writes: [item]}}
      - stores: {db: {product: postgresql}, c: {product: memcached, role: cache, cache: {invalidation: before-ack, ttl: 1h}}}
        data: {profile: {stores: [db, c], class: content}}
        operations: {show: {reads: [profile], reads_from: cache}, edit: {writes: [profile]}}
    allowed:
      - stores: {db: {product: mysql}, c: {product: redis, role: cache, cache: {ttl: 30s}}}
        data: {item: {stores: [db, c]}}
        operations: {get: {reads: [item], reads_from: cache}, put: {writes: [item]}}
      - stores: {db: {product: mysql}, c: {product: redis, role: cache, cache: {invalidation: stream, ttl: 24h}}}
        data: {item: {stores: [db, c]}}
        operations: {get: {reads: [item], reads_from: cache}, put: {writes: [item]}}
      - stores: {db: {product: mysql}, c: {product: redis, role: cache, cache: {ttl: 24h}}}
        data: {item: {stores: [db, c]}}
        operations: {get: {reads: [item], reads_from: cache}}

- id: stated-session-guarantee-missed
  title: "Session guarantee violated: reads can miss data that the client has written or seen"
  category: session-guarantee-missed
  severity: medium
  for: operation
  let:
    # An unknown store cannot compensate for one that is known to return stale values.
    has_a_weak_part:
      - "!known(operation.provided) && (!known(operation.session_by) || operation.has_overlay) && !known(operation.reads_from)"
      - operation.read_stores.exists(s, known(s.reads) && s.reads == 'eventual' && known(s.multi_writer) && s.multi_writer)
    missed: >-
      operation.requirements.session.filter(m, !(m == 'read-your-writes' && operation.has_overlay) &&
      (has_a_weak_part || !implies_all(operation.provided, m)))
    only_goes_back: "'monotonic-reads' in missed && !('read-your-writes' in missed)"
    derived: operation.reads.filter(d, d.is_derived)
    late: "size(derived) > 0 ? derived : operation.reads"
    indexes: operation.read_stores.filter(s, s.role in ['search-index', 'derived'])
  when:
    - size(missed) > 0 && size(operation.reads) > 0
    # The model checker reports that cause, with its own fix.
    - "!operation.writes.exists(d, d.evicted_early)"
  unless: >-
    known(operation.answered_by) && operation.answered_by == 'leader' &&
    operation.read_stores.all(s, known(s.multi_writer) && !s.multi_writer)
  message: >-
    {operation.name} requires {names(missed)}, but it can read {names(late)} from a lagging replica. That replica may
    lack data that the client has already written or read.
  why: >-
    Session guarantees hold if every read goes to a replica that has everything the session has written and read. This
    design does not ensure that, either by routing reads or by tracking a log position in the client.
  instead:
    - if: only_goes_back
      say: >-
        Pin each client to one replica for as long as that replica is up. Alternatively, have the client track the
        highest version it has seen and reject older responses.
      remedy: one-copy
      edit:
        - if: "!operation.has_overlay"
          say: ".session_by: sticky"
      decision: whether clients can track the highest version that they have seen
      record: ".session_by: position"
    - if: operation.read_stores.exists(s, s.role == 'cache') && !operation.has_overlay
      say: >-
        Merge the client's own recent writes into its read results, because they may not have reached
        {names(operation.read_stores)} yet (`session_by: overlay`).
      remedy: own-writes-on-top
      edit: ".session_by: overlay"
    - if: size(indexes) > 0
      say: >-
        Have the client wait until {names(indexes)} {pick(indexes, 'has', 'have')} applied its last write (compare
        sequence numbers or timestamps). Alternatively, overlay that write on the client's read results
        (`session_by: overlay`).
      remedy: carried-position
      edit: ".session_by: position"
    - if: operation.read_stores.exists(s, known(s.multi_writer) && s.multi_writer)
      say: >-
        For a short time after a client writes, serve its reads in the region that took the write, or have the client
        show its own change until the read includes it (`session_by: overlay`).
      decision: whether to route each client to its last write or merge that write in the client
      record: ".session_by: overlay"
    - if: operation.read_stores.all(s, !s.known_product || s.positions)
      say: >-
        Have the client send the log position of its last write, and have the replica wait until it reaches that
        position. Alternatively, route the client's reads to the leader for as long as replicas lag.
      remedy: carried-position
      edit: ".session_by: position"
    - say: >-
        For a few seconds after a client writes, serve its reads from the leader or a majority. Alternatively, overlay
        that write on its read results (`session_by: overlay`).
    - if: "'monotonic-reads' in missed && !only_goes_back"
      also: >-
        To keep other clients' writes from disappearing once seen, pin the client to one replica, or have it reject data
        older than it has already seen.
  edit: ".session_by: leader"
  decision: whether clients keep their recent writes until a read includes them
  record: ".session_by: overlay"
  except: A client that merges its own writes into its read results already has read-your-writes.
  points: [operation.requirements.session, operation.reads_from, operation.session_by]
  sources: [{cite: terry94}, {cite: brz04}]
  counterexample: own-write
  examples:
    caught:
      - stores: {index: {product: cassandra, settings: {write_consistency: QUORUM, read_consistency: ONE}}, files: {product: custom, role: blob}}
        data: {entry: {store: index}, body: {store: files}}
        operations: {put: {writes: [entry, body]}, get: {reads: [entry, body], requirements: {session: [read-your-writes]}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {issue: {store: db, class: content}}
        operations: {show: {reads: [issue], reads_from: follower, requirements: {session: [read-your-writes]}}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: [profile], requirements: {session: [monotonic-reads]}}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: profile, session_by: overlay, requirements: {session: [monotonic-reads]}}}
      - practices: {own_writes: true}
        stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: profile, session_by: none, requirements: {session: [read-your-writes]}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {issue: {store: db, class: content}}
        operations: {show: {reads: [issue], reads_from: follower, session_by: position, requirements: {session: [read-your-writes]}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {issue: {store: db, class: content}}
        operations: {show: {reads: [issue], reads_from: leader, requirements: {session: [read-your-writes, monotonic-reads]}}}
      # A failover can lose a write, but another rule covers that.
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: redis, replicas: [r/a, r/b, r/c], failover: {mode: automatic}}}
        data: {session: {store: db, class: session}}
        operations: {log-in: {writes: [session]}, show: {reads: [session], reads_from: leader, requirements: {session: [read-your-writes]}}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {issue: {store: db, class: content}}
        operations: {browse: {reads: [issue], reads_from: follower, requirements: {staleness: 1s}}}
      - stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: profile, session_by: overlay, requirements: {session: [read-your-writes]}}}
      - practices: {own_writes: true}
        stores: {db: {product: custom, guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: profile, requirements: {session: [read-your-writes]}}}

- id: session-ends-with-the-region
  title: Read-your-writes is lost when a client changes region
  category: session-guarantee-missed
  severity: low
  for: operation
  when:
    - size(operation.needs.session) > 0 && size(operation.from) > 1
    - operation.read_stores.exists(s, s.region_reads != '')
    - "!implies_all(operation.provided, 'linearizable')"
  unless: known(operation.session_by)
  message: >-
    {operation.name} provides {names(operation.needs.session)} for clients that stay in one region. A client that is
    routed to another region can miss its own recent writes.
  why: >-
    Reads see writes from their own region immediately, but writes from other regions only after replication. Users
    change region when a region fails, when routing changes, and when they travel.
  instead: >-
    Route each user to the same region for as long as it is up. After a region change, overlay the client's recent
    writes on its read results (`session_by: overlay`), or wait out the replication lag.
  except: This is acceptable if users can tolerate it after a region change.
  decision: how a session continues in another region
  record: ".session_by: overlay"
  points: [operation.session_by, operation.from]
  sources: [{cite: terry94}]
  examples:
    caught:
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        stores: {db: {product: cassandra, settings: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}}
        data: {message: {store: db, class: messages}}
        operations: {show: {reads: [message], from: [us, eu], requirements: {session: [read-your-writes]}}}
      - topology: {regions: {us: {zones: [a]}, eu: {zones: [a]}}}
        stores: {db: {product: dynamodb, settings: {global_tables: MREC, ConsistentRead: true}, replicas: [us, eu]}}
        data: {profile: {store: db, class: content}}
        operations: {show: {reads: [profile], from: [us, eu], requirements: {session: [monotonic-reads]}}}
    allowed:
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        stores: {db: {product: cassandra, settings: {write_consistency: LOCAL_QUORUM, read_consistency: LOCAL_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}}
        data: {message: {store: db, class: messages}}
        operations: {show: {reads: [message], from: [us, eu], session_by: sticky, requirements: {session: [read-your-writes]}}}
      - topology: {regions: {us: {zones: [a, b, c]}, eu: {zones: [a, b, c]}}}
        stores: {db: {product: cassandra, settings: {write_consistency: EACH_QUORUM, read_consistency: LOCAL_QUORUM}, replicas: [us/a, us/b, us/c, eu/a, eu/b, eu/c]}}
        data: {message: {store: db, class: messages}}
        operations: {show: {reads: [message], from: [us, eu], requirements: {session: [read-your-writes]}}}

- id: session-forgets-at-a-failover
  title: "Session guarantee violated: failover rolls back observed writes"
  category: session-guarantee-missed
  severity: medium
  for: operation
  let:
    forgetful: >-
      operation.stores.filter(s, known(s.positions) && s.positions && known(s.fails_over) && s.fails_over == 'majority' &&
      known(s.loses_acknowledged) && s.loses_acknowledged == 'failover')
  when:
    - size(operation.requirements.session) > 0
    - operation.session_by == 'position'
    - size(forgetful) > 0
  harm: After a failover, users can find that data they have already seen is missing.
  message: >-
    After a failover of {names(forgetful)}, a client of {operation.name} can miss data that it previously wrote or read,
    even though {names(operation.requirements.session)} {pick(operation.requirements.session, 'is', 'are')} required.
  why: >-
    The client sends the log position of its last write, and any replica waits for that position. However, a write that
    only the leader had is rolled back on failover, and its position then refers to something else.
  instead: >-
    Use majority writes, and read only majority-committed data. Log positions then remain valid across every failover.
  edit:
    - if: forgetful.all(s, 'w' in s.settings && 'readConcern' in s.settings)
      say: "stores.{forgetful}.settings.w: majority; .settings.readConcern: majority"
  decision: whether each write may wait for a majority
  record: stores.{forgetful}.settings
  points: [operation.session_by, operation.requirements.session]
  sources: [{cite: terry94}, {cite: jep-mongo}]
  counterexample: async-failover
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "6.0", settings: {w: 1}, replicas: [r/a, r/b, r/c]}}
        data: {answer: {store: db, class: comments, type: log}}
        operations: {show: {reads: [answer], session_by: position, requirements: {session: [read-your-writes]}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "3.6", replicas: [r/a, r/b, r/c]}}
        data: {note: {store: db, class: content}}
        operations: {list: {reads: [note], session_by: position, requirements: {session: [monotonic-reads]}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "6.0", settings: {w: majority}, replicas: [r/a, r/b, r/c]}}
        data: {answer: {store: db, class: comments, type: log}}
        operations: {show: {reads: [answer], session_by: position, requirements: {session: [read-your-writes]}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: mongodb, version: "6.0", settings: {w: 1}, replicas: [r/a, r/b, r/c]}}
        data: {answer: {store: db, class: comments, type: log}}
        operations: {show: {reads: [answer], requirements: {staleness: 10s}}}

- id: own-edit-vanishes
  title: "No read-your-writes: users may not see their own changes"
  category: session-guarantee-missed
  severity: medium
  for: operation
  let:
    # Users write the data through the service that displays it, and no staleness bound is specified.
    shows_what_is_saved:
      - known(operation.reads_from) && operation.reads_from == 'follower' && known(operation.service.name)
      - "!operation.is_write && !known(operation.requirements.staleness) && !known(operation.requirements.consistency)"
      - >-
        operation.reads.exists(d, d.is_original && !d.only_follows && !d.is_log && d.writers.exists(w,
        known(w.service.name) && w.service.name == operation.service.name && size(w.consumes) == 0 && !known(w.every)))
  refuted_by: read-your-writes
  when:
    - size(operation.requirements.session) == 0
    - "'read-your-writes' in operation.needs.session || shows_what_is_saved"
    - operation.reads_near && operation.read_stores.exists(s, s.may_lag)
    - "!operation.shows_own_writes"
    # Higher-severity rules cover operations that write based on such a read or require the latest value.
    - none: size(operation.read_then_write) > 0 || known(operation.requires_latest) && operation.requires_latest
  # A client that stays with one follower still writes to the leader.
  unless: >-
    operation.session_by != 'none' &&
    (operation.session_by != 'sticky' || !known(operation.reads_from) || operation.reads_from != 'follower')
  message: >-
    {operation.name} reads {names(operation.reads)} from replicas that can lag, so a user who has just saved a change
    can see the old state. The user may then repeat the change or act on stale data.
  why: >-
    {names(operation.reads)} {pick(operation.reads, 'is', 'are')} read and updated by the same users. Until an update
    reaches the replica serving their reads, they see the old value, assume that the update was lost, and often repeat
    it.
  instead:
    - if: operation.reads_by_vote
      say: >-
        For a short time after a client writes, submit its reads as transactions. Other clients can keep querying the
        nearest node.
      remedy: ordered-reads
      decision: whether reads may wait for consensus
      record: ".settings.ordered_reads: true; .reads_from: quorum"
    - if: operation.read_stores.all(s, !s.known_product || s.positions)
      say: >-
        For a short time after a client writes, serve its reads from the leader, or give the client the log position of
        its write and have the replica wait for it. Other clients can keep reading from the nearest replica.
    - say: >-
        For a short time after a client writes, serve its reads from the leader. Other clients can keep reading from the
        nearest replica.
  edit: ".session_by: leader"
  decision: whether clients keep their recent writes until a read includes them
  record: ".session_by: overlay"
  points: [operation.session_by, operation.reads_from]
  sources: [{cite: terry94}, {cite: terry13}]
  counterexample: own-write
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {settings: {store: db, class: preferences}}
        operations: {load-settings: {reads: [settings], reads_from: follower, session_by: none}, save: {writes: [settings]}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {login: {store: db, class: session}}
        operations: {check-login: {reads: [login], reads_from: nearest, session_by: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {settings: {store: db, class: preferences}}
        operations: {load-settings: {reads: [settings], reads_from: follower, session_by: sticky}, save: {writes: [settings]}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {settings: {store: db, class: preferences}}
        operations: {load-settings: {reads: [settings], reads_from: follower, session_by: position}, save: {writes: [settings]}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {article: {store: db, class: content}}
        operations: {show-article: {reads: [article], reads_from: follower, session_by: none}}
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {settings: {store: db, class: preferences}}
        operations: {load-settings: {reads: [settings], reads_from: leader, session_by: none}, save: {writes: [settings]}}
      - stores: {db: {product: postgresql}, cache: {product: redis, role: cache, cache: {ttl: 60s, invalidation: before-ack}}}
        data: {settings: {stores: [db, cache], class: preferences}}
        operations: {load-settings: {follows: save, reads: settings, reads_from: cache, session_by: none}, save: {writes: settings}}

- id: causal-order-missed
  title: "Causality violation: an effect can be seen before its cause"
  category: session-guarantee-missed
  severity: high
  for: operation
  when:
    - operation.needs.ordering == 'causal' && operation.requirements.ordering == 'causal'
    - operation.reads_near && operation.read_stores.exists(s, s.data_nodes > 1)
    - "!operation.shows_causes_first"
  harm: Users can see a reply before the question it answers.
  message: >-
    {operation.name} requires causal order, but a replica of {names(operation.read_stores)} can show an effect in
    {names(operation.reads)} before its cause.
  why: >-
    Each replica applies updates in arrival order. Nothing delays an update until its dependencies have arrived, so a
    reply can be visible without the message it responds to.
  instead: >-
    Keep cause and effect in one ordered log (one partition, one leader), and read consistent prefixes of it.
    Alternatively, attach dependencies to each write (version vectors or a causal session token), and have replicas wait
    for them.
  decision: which store keeps {names(operation.reads)} in one order
  record: data.{operation.reads}.store; .reads_from
  points: [operation.requirements.ordering, operation.reads_from]
  sources: [{cite: cops11}, {cite: mad11}]
  examples:
    caught:
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {comment: {store: db, class: comments}}
        operations: {show-thread: {reads: [comment], reads_from: nearest, requirements: {ordering: causal}}}
      - topology: {regions: {r1: {zones: [a]}, r2: {zones: [a]}}}
        stores: {db: {product: custom, replicas: [r1/a, r2/a], guarantees: {reads: eventual, writes: eventual, replication: quorum}}}
        data: {post: {store: db, class: content}}
        operations: {read: {reads: [post], reads_from: follower, requirements: {ordering: causal}}}
    allowed:
      - topology: {regions: {r: {zones: [a, b]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b], guarantees: {reads: linearizable, writes: linearizable, replication: async}}}
        data: {comment: {store: db, class: comments}}
        operations: {show-thread: {reads: [comment], reads_from: follower, requirements: {ordering: causal}}}
      - topology: {regions: {r: {zones: [a, b, c]}}}
        stores: {db: {product: custom, replicas: [r/a, r/b, r/c], guarantees: {reads: causal, writes: causal, replication: async}}}
        data: {comment: {store: db, class: comments}}
        operations: {show-thread: {reads: [comment], reads_from: leader, requirements: {ordering: causal}}}
