# Topics that only the designer decides: stores, and the paths between them. `man dsdesign-rules` describes the keys.

# The options are the archetypes of archetypes.yaml. A group of items can use a kind that no argument excludes for any
# of them, and that one supports. The search starts with the best supported kind. If that is `memory` or `columns`, the
# score prefers it to a shared database, whatever the price.
- topic: store-kind
  for: data
  stage: stores
  let:
    users: data.readers + data.writers
    is_byzantine: >-
      !data.is_blob && (users.exists(o, known(o.requirements.byzantine) && o.requirements.byzantine) ||
      known(topology.fault_model) && topology.fault_model == 'byzantine')
    # A few small objects that only jobs write do not justify running an object store.
    is_small_object: data.total_size > 0.0 && data.total_size < 5000000000.0 && !data.writers.exists(o, o.can_be_called)
    is_special: data.is_blob && !is_small_object || is_byzantine
    kind: "known(data.class) ? data.class : ''"
    is_copy: size(data.derived_from) > 0 && !system.stores.exists(s, known(s.legacy) && s.legacy)
    is_durable: >-
      data.writers.exists(o, o.needs.durability) && !(known(data.data_loss) && data.data_loss > duration('0s'))
    expires_soon: >-
      kind == 'session' || known(data.expires_after) && data.expires_after <= duration('24h') &&
      size(data.transient) == 0 && !known(data.keep_for)
    fits_in_memory: >-
      data.total_size > 0.0 ? data.total_size <= 500000000000.0 : expires_soon || known(data.items) && data.items <= 1000000000
    is_large: data.total_size > 10000000000000.0 || data.peak_writes > 10000.0
  asks: Which kind of store holds {data.name}?
  options:
    sql:
      title: Relational database
      summary: One primary with standbys.
      excluded: &special [{if: is_special, why: Objects and mutually distrusting parties need their own kind of store.}]
      supported: [{if: "true", strength: moderate, why: "It has transactions, constraints and any query."}]
    key-value:
      title: Key-value store
      summary: A store that partitions itself by key.
      excluded:
        - {if: is_special, why: Objects and mutually distrusting parties need their own kind of store.}
        - if: >-
            'sequential-id' in data.invariants || data.readers.exists(o, o.can_be_called && o.queries.exists(q, q.data.name == data.name &&
            q.kind in ['list', 'rank'] && size(q.by) > 0 && (o.is_write && data.needs_one_decision ||
            (o.needs_latest || size(o.needs.session) > 0) && known(data.key) && q.by[0] != data.key)))
          why: It has no sequences, a transaction cannot hold a range query, and an index under another key lags.
      supported:
        - {if: "true", strength: weak, why: It scales without a redesign.}
        - {if: is_large, strength: moderate, why: The data outgrows one primary.}
    distributed-sql:
      title: Distributed SQL database
      summary: Partitions with a consensus group each.
      excluded: *special
      supported: &possible [{if: "true", strength: weak, why: It has transactions across partitions.}]
    documents: {title: Document store, summary: Documents with indexes., excluded: *special, supported: *possible}
    sharded-sql:
      title: Sharded SQL database
      summary: A router in front of several primaries.
      excluded: *special
      supported: [{if: is_large, strength: weak, why: The data outgrows one primary.}]
    unsharded: {title: Document or graph database, summary: A document or graph database with one primary., excluded: *special}
    memory:
      title: Memory store
      summary: Keys and structures in memory.
      excluded:
        - {if: is_special || data.needs_one_decision, why: A memory store can lose acknowledged writes.}
        - if: >-
            !is_copy && (is_durable || !(expires_soon || data.is_disposable ||
            data.is_busy_state && data.total_size <= 500000000000.0))
          why: The data must not be lost.
      supported:
        - {if: "true", strength: weak, why: The data is short-lived or can be rebuilt.}
        - if: >-
            data.peak_writes + data.peak_reads > 5000.0 && (expires_soon || kind in ['feed', 'counter']) && data.total_size < 500000000000.0 ||
            data.peak_writes >= 1000.0 && data.is_disposable && data.total_size < 5000000000.0 &&
            (data.total_size > 0.0 || !data.only_appended && (expires_soon || known(data.items) && data.items <= 5000000)) ||
            is_copy && known(data.type) && data.type == 'set' || data.is_busy_state && fits_in_memory
          strength: strong
          why: Memory takes this load for a fraction of the cost.
    columns:
      title: Column store
      summary: Compressed columns that are loaded in batches.
      excluded:
        - if: >-
            !(kind in ['analytics', 'telemetry']) ||
            data.writers.exists(o, o.can_be_called && known(o.update) && o.update in ['increment', 'decrement', 'overwrite'])
          why: A column store does not update single rows well.
        - {if: "data.writers.exists(o, size(o.publishes) > 0)", why: A column store has no outbox or change stream for the writer's events.}
      supported:
        - {if: "true", strength: weak, why: The data is scanned.}
        - if: >-
            (is_large || data.total_size > 1000000000000.0 ||
            data.derived_from.exists(n, system.data.exists(d, d.name == n && d.total_size > 1000000000000.0))) &&
            data.readers.all(o, o.peak_rate <= 1000.0 || o.queries.exists(q, q.kind == 'aggregate'))
          strength: strong
          why: It scans and compresses far better.
    search:
      title: Search store
      summary: An inverted or vector index.
      excluded: [{if: "kind != 'search'", why: A search store is not a source of truth.}]
      supported:
        - {if: "true", strength: weak, why: The data is searched.}
        - {if: is_copy, strength: strong, why: The item is an index of other data.}
    objects:
      title: Object store
      summary: Large objects by key.
      excluded: [{if: "!data.is_blob", why: An object store has no queries or transactions.}]
      supported: [{if: "true", strength: strong, why: It costs the least for each byte.}]
    ledger:
      title: Byzantine fault-tolerant ledger
      summary: Validators that tolerate a lying minority.
      excluded: [{if: "!is_byzantine", why: The nodes trust each other.}]
      supported: [{if: "true", strength: strong, why: The parties do not trust each other.}]
    coordination:
      title: Coordination service
      summary: A small, strongly consistent store with leases and watches.
      excluded: [{if: "!(kind in ['coordination', 'configuration'])", why: It holds only small control data.}]
      supported: [{if: "true", strength: weak, why: "The data elects leaders, grants locks or configures others."}]
    engine:
      title: Replicated state machine
      summary: One writer with its state in memory, over a replicated log.
      excluded: *special
      supported:
        - if: >-
            data.writers.exists(o, known(o.requirements.ordering) && o.requirements.ordering == 'total') &&
            data.peak_writes > 5000.0 ||
            data.peak_writes >= 10000.0 && known(data.hottest_key) && data.hottest_key * data.peak_writes > 500.0 &&
            data.writers.exists(o, known(o.requirements.ordering) && data in o.read_then_write)
          strength: strong
          why: No database orders this many writes of one key.

- topic: placement
  for: system
  stage: stores
  asks: Which stores hold the data?
  options:
    searched-stores:
      title: Stores
      summary: The search compares products and layouts for each group of items.
      rewrite: choose-stores
      confirm:
        - if: cloud
          say: The stores are managed services on $cloud, because no region has a `provider`. Set it to your cloud, or to `own`.
        - if: alone
          say: >-
            The loss of the one node of $alone may lose the last minutes of writes, and stop the system for hours. How much
            data may be lost? Set `data_loss`; `none` adds a synchronous standby.
        - if: hosted
          say: The stores are self-hosted, because no region in `residency` has a `provider`. Set it to your cloud, or to `own`.

- topic: writes-to-several-stores
  for: operation
  stage: copies
  when: size(operation.writes) > 1
  asks: How do the writes of {operation.name} reach a second store?
  options:
    projection:
      title: Projection
      test: ["you can rebuild the copy, and a repeated or late event does not change it"]
      summary: A consumer updates the copies from committed events.
      rewrite: projection
      page: outbox
      build: &projection
        - checklist: message-duplicated
          say: Update $copies in $consumer, from committed events. A repeated or late event must change nothing.
        - if: batch
          say: Write up to $batch events in one batch.
          detail: The size of the store depends on that.
        - checklist: message-lost
          if: job
          say: $job compares the old and the new copy every hour, and repairs differences.

- topic: unwritten-copies
  for: data
  stage: copies
  when: size(data.derived_from) > 0 && data.writers.all(o, o.can_be_called)
  asks: What keeps {data.name} current?
  options:
    scheduled-refresh:
      title: Scheduled refresh
      test: [an interrupted run leaves the previous result readable]
      summary: A job recomputes the part of the item whose sources have changed.
      supported:
        - if: >-
            size(data.writers) == 0 && size(data.readers) > 0 &&
            data.readers.all(o, known(o.requirements.staleness) && o.requirements.staleness >= duration('10m'))
          strength: strong
          why: No reader needs it to be current, so it needs no events.
        - {if: size(data.writers) == 0, strength: weak, why: Its sources may have no events.}
      rewrite: scheduled-refresh
      page: rollups
      build:
        - checklist: message-duplicated
          say: >-
            Recompute the rows of $subject whose sources have changed, and overwrite them, so that a repeated run does
            no harm. Reach back far enough to include late rows.
          detail: The interval of $interval is at most half of the staleness bound.
    feed-copy:
      title: Projection
      test: [a repeated or late event does not change the copy]
      summary: A consumer updates the item from the events of its sources.
      supported: [{if: "true", strength: weak, why: It follows each change within seconds.}]
      rewrite: feed-copy
      page: outbox
      build: *projection

- topic: regional-counts
  for: data
  stage: copies
  when: >-
    size(data.written_in) > 1 && !data.has_homes && size(data.derived_from) == 0 &&
    data.stores.exists(s, known(s.per) && s.per == 'region')
  asks: How do the regions share {data.name}?
  options:
    exchanged-counts:
      title: Exchanged counts
      test: [all regions show the same sum after a partition heals]
      phrase: exchanged counts
      summary: Each region counts for itself, and a job sends its totals to the others.
      rewrite: exchanged-counts
      page: crdt
      problem: [$regions all add to $subject without waiting for each other.]
      build:
        - >-
          Keep one count for each region and key. A request adds only to its own region's count, with an
          atomic increment, and reads the sum of all counts.
        - checklist: message-duplicated
          say: >-
            Every $interval, $job sends the changed counts to the other regions. A receiver keeps the larger of the old
            and the new count, so a repeated or late message changes nothing.
        - >-
          A sum lacks what the other regions counted in the last $interval or so. In a partition, each region sees only
          its own new counts, so a limit on the sum can be exceeded up to $count times.
        - Decide what a request does while its region's store is down, such as counting in process memory or not at all.

- topic: event-transport
  for: system
  stage: events
  compare: true
  when: system.operations.exists(o, size(o.publishes) + size(o.consumes) > 0)
  asks: What carries the events?
  options:
    events-in-table:
      title: Events in an outbox table
      test: ["a consumer that crashes skips no event, and repeats no write"]
      summary: Consumers poll the outbox table. A broker carries only the events that the table cannot.
      supported: [{if: "true", strength: strong, why: It needs no further product.}]
      rewrite: events-in-table
      page: outbox
      build: &transport
        - checklist: message-lost
          if: [tabled, tables]
          say: >-
            Insert $tabled into an outbox table in $tables, in the transaction that causes the event, with one row for
            each consumer.
        - if: quick
          say: >-
            Have $quick lock the oldest rows that no one else holds, and delete each once it is handled: in the same
            transaction, unless its writes go to another shard.
        - if: ordered
          say: >-
            $ordered must take a row only if no earlier row with the same key is pending, so a failed event pauses its key.
            Otherwise a second worker overtakes the first.
        - checklist: [clocks-drift, retry-storm]
          if: slow
          say: Have $slow claim a row with a lease of $lease, work outside any transaction, and then delete the row.
          detail: >-
            Claim it with a conditional write, and renew the lease while the work runs. After a failure, back off; the
            work must be safe to repeat.
        - if: outside
          say: >-
            No operation of the spec consumes $outside. Have a relay deliver each row to its receiver at least once, in
            order for each key, and delete the row only after that.
        - if: [brokered, broker]
          say: Send $brokered through $broker. Give events that must stay in order the same key.
          detail: They share one partition, which limits their rate.
        - checklist: [message-lost, data-loss]
          if: [resent, broker]
          detail: Keep the sent rows of the outbox for 7 days, so that you can send them again if $broker loses them.
        - if: relays
          say: >-
            One relay is planned for $each, and the outbox receives $relayed. Split it into $relays partitions by a hash
            of the event's key, each with its own relay that sends batches.
          detail: The price omits the work of the relays.
        - {if: queue, say: "Send $jobs through $queue, so that a long job does not hold up the others."}
        - if: concurrent
          say: >-
            A log has offsets, and no deadline for each event. Have $concurrent handle the events of different keys concurrently,
            commit only an offset below which all are done, and move an event that must wait to a retry topic, together with
            the later events of its key.
        - if: long
          say: >-
            Set the visibility timeout or acknowledgment deadline for $long to $visibility, and keep extending it while the
            work runs. Otherwise the broker gives the event to a second worker.
      caveats: &reordering
        - if: reordered
          say: >-
            The order of $reordered is not designed. The change feed of a partitioned store orders only the versions of
            one row, so two events of one key can be swapped.
    events-in-queue:
      title: Events through a queue
      test: [an event that is delivered twice takes effect once]
      summary: A queue delivers each event to one consumer.
      supported: &brokers [{if: "true", strength: weak, why: Consumers then put no load on the database.}]
      rewrite: events-in-queue
      page: outbox
      build: *transport
      caveats: *reordering
    events-in-log:
      title: Events through a log
      test: [a consumer that restarts from an earlier offset applies no event twice]
      summary: A partitioned log keeps the events for every consumer.
      supported: *brokers
      rewrite: events-in-log
      page: outbox
      build: *transport
      caveats: *reordering

- topic: read-source
  for: operation
  stage: reads
  compare: true
  let:
    sources: operation.reads.filter(d, !operation.writes.exists(w, w.name == d.name))
    has_session: size(operation.follows) > 0 || size(operation.needs.session) > 0
    may_lag: >-
      !operation.needs_latest && (known(operation.requirements.staleness) ? operation.requirements.staleness >= duration('1s') :
      known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue' ||
      known(operation.requirements.consistency) && operation.requirements.consistency == 'eventual')
    could_lag: "!operation.needs_latest && !known(operation.requirements.staleness) && !may_lag"
    may_be_cached: >-
      may_lag && !has_session && (known(operation.requirements.staleness) ? operation.requirements.staleness >= duration('2s') :
      known(operation.requirements.consistency) && operation.requirements.consistency == 'eventual')
    is_far: size(operation.client_regions) > 1 || size(operation.far_from_leader) > 0
    is_remote: is_far && operation.read_stores.exists(s, s.region_count > 1)
    # More reads than this would need many replicas in each region.
    outgrows_replicas: "may_be_cached && operation.peak_rate > (is_remote ? 200000.0 : 60000.0)"
    is_long_query: >-
      operation.can_be_called && !operation.is_write && operation.queries.exists(q, q.kind == 'aggregate') &&
      known(operation.duration) && operation.duration.exists(p, operation.duration[p] >= duration('10s'))
    is_hot: sources.exists(d, known(d.hottest_key) && d.hottest_key * operation.peak_rate > 3000.0)
    is_bulky: >-
      operation.queries.exists(q, q.kind != 'aggregate' && known(q.rows) && known(q.data.item_size) &&
      operation.peak_rate * double(q.rows) * double(q.data.item_size) > 50000000.0)
    returns_many_rows: operation.queries.exists(q, q.kind == 'list' && known(q.rows) && operation.peak_rate * double(q.rows) >= 1000000.0)
    is_distant_content: >-
      may_be_cached && known(operation.requirements.latency) && sources.all(d, known(d.class) && d.class == 'content') &&
      topology.regions.exists(r, known(r.kind) && r.kind == 'clients' && r.name in operation.client_regions)
    is_small: >-
      sources.all(d, d.total_size <= 250000000.0 && (d.total_size > 0.0 || known(d.items) && d.items <= 100000 && !d.is_blob ||
      known(d.class) && d.class == 'configuration'))
    fits_each_process: may_be_cached && is_small && operation.peak_rate > 5000.0 && sources.all(d, d.peak_writes <= 100.0)
    # A writer may read other items from a replica if it must not wait for their region.
    may_read_locally: >-
      !operation.is_write || is_remote && size(operation.read_then_write) == 0 &&
      known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue'
  when: size(sources) > 0 && !known(operation.reads_from)
  asks: Where does {operation.name} read?
  options:
    primary-read:
      title: Reads from the primary
      summary: The operation reads where the data is written.
      excluded: [{if: is_long_query && may_lag, why: Long queries would slow every other request.}]
      supported: [{if: "true", strength: moderate, why: The data is always current.}]
      rewrite: primary-read
      build:
        - if: sticky
          say: Keep each client in one region, so that it reads its own writes.
    unbounded-read:
      title: Reads from the primary
      summary: The operation reads where the data is written, because the spec gives it no staleness bound.
      supported:
        - if: could_lag && !operation.is_write && (is_far || is_long_query || is_hot || operation.peak_rate > 5000.0)
          strength: strong
          why: A replica or a cache needs a staleness bound.
      rewrite: primary-read
      build:
        - if: sticky
          say: Keep each client in one region, so that it reads its own writes.
      confirm:
        - if: copies
          say: >-
            $subject needs current data. If a few seconds of lag are acceptable, set its `staleness`, and the design can use
            a replica or a cache.
    replica-read:
      title: Replica reads
      decisive:
        - if: [distant, trip, continuing]
          harm: partition
          because: $subject must continue in $distant during a partition from $primary, where the data is written.
          rules_out: reads from the primary
          do: serve $subject from a replica in each region
          price: those reads can be stale
        - if: [distant, trip, hurried]
          harm: latency
          rules_out: reads from the primary
          do: serve $subject from a replica in each region
          price: those reads can be stale
      test: ["reads continue while the primary is unreachable, for as long as their requirements allow"]
      phrase: replica reads
      summary: The operation reads from a replica, which can lag.
      excluded: [{if: "!may_read_locally || !may_lag || !operation.can_be_called && !known(operation.every)", why: The operation needs current data.}]
      supported:
        - {if: is_remote && !fits_each_process && !outgrows_replicas, strength: strong, why: The primary is far from some clients.}
        - if: operation.peak_rate > 20000.0 && !fits_each_process && !outgrows_replicas || is_long_query
          strength: strong
          why: The reads would slow the primary.
        - if: system.region_count <= 1 && operation.must_go_on && !fits_each_process && !outgrows_replicas
          strength: strong
          why: A partition can separate some clients from the primary.
        - {if: operation.peak_rate > 5000.0, strength: weak, why: Replicas share the reads.}
      rewrite: replica-read
      page: regional-reads
      problem:
        - if: [distant, trip]
          say: Clients of $subject in $distant are up to $trip from $primary, where the data is written.
      build:
        - if: [regions, movable]
          say: Run the application in $regions too, and route each client to its nearest region.
          detail: Read in that region.
        - {if: [regions, resident], say: "Read from the replica in the region that serves the request."}
        - if: regions
          detail: If the local replica does not respond, as after the loss of its zone, read from $primary.
        - if: [regions, bound]
          say: >-
            Reject the reads of a replica that lags by more than $bound. A longer partition from $primary then stops
            them, which the availability estimate omits; to serve older data instead, set `on_partition: continue`.
          detail: A replica that is cut off keeps aging.
        - if: [trip, movable]
          detail: >-
            Forward a request that writes to $primary as a whole. It then pays the round trip of $trip once, and not for
            each statement.
        - if: readers
          say: Send these reads to $readers, so that they cannot slow the primary. If no replica answers, let the primary take only what it can bear.
        - {if: session, say: $session}
        - if: monotonic
          say: >-
            Keep each client on one replica, and return a version with each response. The client remembers the highest
            version that it has read, and ignores an older response. That also works during a partition.
      caveats: [{if: inputs, say: "$subject can act on an outdated row of $inputs, for as long as a partition lasts."}]
    cache:
      title: Cache
      decisive:
        - harm: overload
          rules_out: a database read for each request
          do: cache $items
          price: those reads can be stale
      test: ["the store survives an empty cache at peak load, and a change is visible within its bound"]
      phrase: a cache
      summary: The operation reads through a shared cache.
      excluded:
        - {if: "!may_be_cached || sources.all(d, d.is_blob)", why: The operation needs current data.}
        - {if: "operation.queries.exists(q, q.kind in ['text', 'vector', 'location'])", why: Two searches are rarely the same.}
      supported:
        # Local copies save the round trip, unless a reader's data changes too often to follow.
        - if: >-
            (operation.peak_rate > 60000.0 || is_hot || returns_many_rows) &&
            !(fits_each_process || operation.is_write && is_small && operation.peak_rate > 5000.0)
          strength: strong
          why: The reads exceed what the store or one key takes.
        - {if: operation.peak_rate > 1000.0 || is_bulky, strength: weak, why: A hit costs less than a read of the store.}
      rewrite: cache
      page: caching
      problem: [$subject reads $items at $rate.]
      build:
        - checklist: thundering-herd
          if: expiring
          say: >-
            Read $items through $cache with a TTL of $ttl, plus jitter. That is at most half of the staleness bound, so
            writes need not invalidate it.
        - if: invalidated
          say: >-
            Read $items through $cache. Follow the store's committed changes, and replace each changed entry with a
            marker that has its version, so that a slower fill cannot put the old value back.
        - if: [invalidated, bound]
          say: Alert if that feed lags by half of the $bound bound. A TTL of $ttl limits the damage of a missed change.
        - {if: updaters, say: "$updaters must read from the store, because a write that is based on a cached value loses updates."}
        - if: near
          say: In $near, serve a miss from the local replica, with a read that may be stale.
        - checklist: [all-restart, metastable-failure, thundering-herd, overload]
          say: >-
            At an assumed hit ratio of $ratio, $misses reach the store. Coalesce the misses of one key, and shed load
            while the cache is cold.
      caveats:
        - if: sparse
          say: >-
            Within one TTL, $subject reads under a tenth of the rows of $sparse. Unless a few keys get most reads, nearly
            all $rate miss the cache, and the store must be sized for that.
      confirm: [The hit ratio of $cache reaches $ratio. Measure it with real keys.]
    local-copy:
      title: Local copies
      decisive:
        - harm: overload
          rules_out: a database read for each request
          do: keep a copy of $items in each process
          price: a change takes up to $ttl to arrive
      test: [a process keeps answering while the store is unreachable]
      phrase: local copies
      summary: Every process holds a small data set in full, and follows its changes.
      excluded:
        - {if: "!may_be_cached", why: The operation needs current data.}
        - {if: "sources.exists(d, d.peak_writes > 1000.0)", why: The data changes too often for every process to follow it.}
      supported:
        - if: >-
            is_small && (operation.peak_rate > 5000.0 || (is_bulky || size(operation.client_regions) > 1 && operation.peak_rate >= 100.0) &&
            sources.all(d, d.peak_writes <= 10.0))
          strength: strong
          why: The data is small, and read far more often than it changes.
        - {if: is_small && operation.needs_instant_answer, strength: strong, why: The latency target leaves little time for a round trip.}
        - {if: "operation.peak_rate > 5000.0 && size(operation.client_regions) > 1", strength: weak, why: Reads then need no network.}
      rewrite: local-copy
      page: local-copies
      problem: ["$subject reads $items at $rate, and all of that data fits in one process."]
      build:
        - checklist: all-restart
          say: >-
            Load all of $items into each process before it reports ready. Then poll for newer versions at least every
            $ttl. Reads then never leave the process.
        - if: response
          detail: >-
            Each response has about $response, which is $bandwidth at peak. Send the version of the data as an `ETag`,
            and respond with `304 Not Modified` if the client has that version. The price does not include this traffic.
        - checklist: network-splits
          say: >-
            If the store stays unreachable until the copy is older than its `staleness`, reject the request, unless you
            prefer outdated data.
      confirm: [{if: unsized, say: "All of $unsized takes at most 250 MB. Set `size`."}]
    cdn:
      title: CDN
      decisive:
        - harm: latency
          because: $subject serves the same content to many clients.
          rules_out: the origin alone
          do: serve $subject from a CDN
          price: a change takes time to reach the edges
      phrase: a CDN
      test: [a cached object is served while the origin is unreachable]
      summary: Clients read objects from a content delivery network.
      excluded: [{if: "!operation.can_be_called || !(sources.exists(d, d.is_blob) || is_distant_content) || !(may_lag || could_lag)", why: A CDN serves objects that may be cached.}]
      supported:
        - if: operation.peak_rate >= 50.0 || sources.exists(d, d.value_size * operation.peak_rate >= 100000000.0)
          strength: strong
          why: Objects are served near the clients.
        - {if: "operation.peak_rate >= 1000.0 && sources.exists(d, d.is_blob)", strength: strong, why: The object store charges for each request.}
        - {if: "may_be_cached && is_remote && sources.exists(d, d.is_blob)", strength: strong, why: A replica would serve only the rows.}
      rewrite: cdn
      page: cdn
      problem:
        - if: bandwidth
          say: $subject serves $bandwidth at peak.
      build:
        - {if: objects, say: "Serve $items from the CDN, with the bucket as a private origin. No byte passes through the application."}
        - if: responses
          say: Cache the responses of $subject in the CDN for $ttl. The application is their origin, and the price omits its work for the misses.
        - {if: rows, say: "Read $rows through a cache in each region, with a TTL of $expiry, so that only its misses reach the database."}
        - if: pushed
          say: Load each object into the edges when it is published, because a miss would exceed the latency target.
        - {if: objects, say: "Put a version into each key, so that an object never changes. Sign the URLs of private objects."}
        - if: deleted
          say: Purge an object from the CDN once it is deleted in every region, or it stays readable until its TTL of $ttl ends.
        - if: bandwidth
          say: The peak is $bandwidth. At a hit ratio of $ratio, $misses reach the origin.
      confirm:
        - {if: pushed, say: "The edges can hold all of $items, so that the hit ratio reaches $ratio."}
        - {if: responses, say: "$subject gives every client the same response. A CDN must not cache a personal one."}

- topic: store-size
  for: store
  stage: sizing
  asks: How many shards or nodes does {store.name} need?
  options:
    planned-shards:
      title: Shards
      decisive:
        - if: [load, each, primary]
          harm: overload
          rules_out: a single primary
          do: split $subject into $shards
          price: a request without the shard key reaches every shard
      summary: Each shard stays within its planning figure.
      phrase: shards
      rewrite: shards
      page: sharding
      test: ["one shard sustains its share of the peak load, and the keys spread evenly"]
      problem:
        - if: [load, each, primary, crossing]
          say: $subject must take $load, counting each shard that $crossing writes, and one shard is planned for $each.
        - {if: [load, each, primary], say: "$subject must take $load, and one shard is planned for $each."}
      build:
        - checklist: overload
          if: [load, each]
          say: "Split $subject into $shards: $load ÷ $each for each."
        - {if: least, say: "That is rounded up to the usual minimum for its product."}
        - {if: keys, say: "Shard $keys, through a hash."}
        - if: companions
          say: Put each row of $companions in the shard that its transaction already writes, so that one shard commits both.
        - if: polling
          say: >-
            An outbox row stays in the shard of its sender, so $polling cannot delete it in the transaction that handles it. Store
            the event's ID with each write, in the shard of that write, and delete the row afterward.
        - if: sequenced
          say: Shard $sequenced by the key whose order is required, so that one shard numbers its rows and serves them in order.
        - if: synced
          say: >-
            Each shard orders only its own changes to $synced, so a device needs a cursor for each shard that it follows. Use the
            account or document that it follows as the shard key, so that related changes stay in one order.
        - if: unique
          say: A unique index covers one shard, so the shard key of $unique must be its unique value, or a part of it.
        - if: crossing
          say: >-
            $crossing writes under two keys, and so in two shards; the count includes both writes. Use two-phase commit, with
            a replicated record of each decision, as a distributed SQL database does. To avoid it, give those items one `key`.
        - {if: scattered, say: "$scattered reads without the shard key, so each read goes to every shard."}
      confirm:
        - if: joined
          say: >-
            The rows of $joined that one transaction writes can share a shard key. If not, set `key` on each item, and the design
            adds two-phase commit.
        - if: listed
          say: The shard key of $listed, which its queries select by, has many values with similar loads. If not, set `key`.
        - if: identified
          say: Each request for $identified names the ID of its row. If another field is the shard key, set `key`.
        - if: unkeyed
          say: Every request for $unkeyed names a partition key. Set `key` on each item.

- topic: counters-in-memory
  for: operation
  stage: safeguards
  when:
    - operation.can_be_called && !known(operation.fallback)
    - operation.read_then_write.exists(d, known(d.type) && d.type == 'counter' && size(d.invariants) == 0)
    - operation.written_stores.all(s, known(s.flush) && s.flush == 'none')
  asks: What does {operation.name} do without its counters?
  options:
    fail-open:
      title: Counters in memory
      summary: A request that only counts can continue without its store.
      build:
        - checklist: node-slow
          say: >-
            If the count only limits requests, let them pass while its store is down (fail open), and declare that as a
            `fallback`.
          detail: >-
            To avoid the round trip too, give each process a share of each limit, and reconcile the shares every second.

- topic: regional-failover
  for: store
  stage: sizing
  when: store.region_count > 1 && store.writers.exists(o, o.must_survive_region)
  asks: Who moves {store.name} to another region?
  options:
    manual-promotion:
      title: Regional failover
      summary: An operator fences the old primary and promotes another region.
      rewrite: regional-failover
      build:
        - checklist: correlated-failure
          say: After a region outage, an operator stops the writers in the old region, and moves the writes to $region. Rehearse this every quarter.
        - if: blocking
          say: >-
            After the loss of either region, commits block until the operator has them wait for one standby. Writes are then in
            one region only.

- topic: servers
  for: system
  stage: servers
  asks: Where does the application run?
  options:
    servers-near-data:
      title: Servers
      summary: Each operation runs next to its data, in every zone.
      rewrite: servers
      confirm:
        - if: peaks
          say: You can start the servers for each peak an hour ahead, and stop them afterward. The price covers only that time.
        - if: long
          say: Each run of $long keeps one vCPU busy for its `duration`, which takes about $cores vCPUs at peak.

- topic: in-memory-state
  for: store
  stage: sizing
  asks: What applies the commands of {store.name}?
  options:
    single-writer:
      title: Single writer
      decisive:
        - harm: overload
          rules_out: a database transaction for each command
          do: apply the commands on one thread, from a replicated log
          price: you build and test that engine
      test: [a replay of the log gives the same state on every node]
      phrase: a single writer
      summary: One thread applies a replicated log of commands to state in memory.
      rewrite: single-writer
      page: single-writer-engine
      problem: ["$writers need one order for $rate commands, and no database takes that on one key."]
      build:
        - >-
          **Sequence** each command in the log, and acknowledge it once a majority of the nodes has it. The log is the
          source of truth, and its term fences a former leader.
        - checklist: [clocks-drift, hot-key]
          say: >-
            **Apply** the log on one thread, in memory, without locks, I/O or clocks: the time and any random number
            come with the command. The followers apply it too, so that one can take over as soon as it is elected.
        - checklist: message-duplicated
          say: Keep each client's last request number in the state, so that a repeated command returns its first result.
        - checklist: all-restart
          say: >-
            **Snapshot** on a follower every $interval, which is $commands commands at peak. A cold start then takes
            about $restart.
        - >-
          **Publish** the outputs in log order, with their sequence numbers. Queries read copies that follow those
          outputs.
        - if: key
          say: >-
            If one thread is not enough, run one engine for each range of $key, and reserve shared amounts before a
            command enters.
      caveats: ["$subject is software that you build, on a library for replicated logs. Test its determinism by replaying production logs."]

- topic: distrusting-parties
  for: store
  stage: sizing
  asks: How do the parties use {store.name}?
  options:
    shared-ledger:
      title: Validators and signed transactions
      test: [the validators reject a forged or repeated transaction]
      summary: No party can forge, censor or reorder the transactions of another.
      phrase: signed transactions
      rewrite: shared-ledger
      problem: [No party may control $subject.]
      page: pbft
      build:
        - if: parties
          say: >-
            Each of the $validators parties runs one validator with equal voting power, and holds its own keys, application and
            backups. A block is final with $quorum votes, which is more than two thirds.
        - if: nodes
          say: Run the $validators validators with separate keys and operators. A block is final with $quorum votes, which is more than two thirds.
        - checklist: [message-lost, message-duplicated]
          say: >-
            A party signs each transaction, with a nonce, and submits it through its own validator. After a timeout, it
            submits the same bytes again; the nonce keeps them from applying twice, and finds the first result.
        - checklist: clocks-drift
          say: >-
            Every validator checks the signature, and whether that party may make the change. The rules must be
            deterministic, without local clocks or calls, and run in block order. Changing the rules or the members
            takes $quorum signatures.
        - if: sources
          say: >-
            Only the submitter sees the response of $sources. Put it into the transaction with that service's signature, which every
            validator checks. Without one, the others must trust the submitter.
        - {if: states, say: "Validate each change of $states against its previous state."}
        - An ordinary query reads the party's own node, which can lag. Only a final block authorizes an action.
        - if: current
          say: $current must be linearizable, so submit that read as a transaction, and take its result from the final block.
        - >-
          Emit each event from its transaction. A consumer follows the final blocks of its own node, acts only on what concerns its
          party, and keeps its cursor and its retries in a private database, which the price omits.
      caveats:
        - >-
          Every party sees all data in $subject. If all of them would trust one operator, one database with Raft and a signed audit
          log does the same for far less work.

- topic: off-ledger-objects
  for: data
  stage: sizing
  when: data.is_blob
  asks: What keeps one party from replacing an object of {data.name}?
  options:
    hashed-objects:
      title: Hashes on the ledger
      test: [a reader rejects an object that was changed in its store]
      summary: The ledger holds the hash of each object, and readers verify it.
      rewrite: hashed-objects
      page: pbft
      build:
        - Store each object of $subject in $store first. Then commit its SHA-256 hash to $ledger, in the transaction that refers to it.
        - Verify the hash on every read. If the content could be guessed, hash it with a random salt that stays with the object.
      caveats: ["A hash exposes a forged object of $subject, but the operator of $store can still withhold or delete the object."]

- topic: location-index
  for: data
  stage: sizing
  when: data.readers.exists(o, o.queries.exists(q, q.kind == 'location' && q.data.name == data.name))
  asks: Which index finds the rows of {data.name} near a point?
  options:
    geo-cells:
      title: Geospatial sets by area
      test: ["a search at the edge of a cell finds the rows across it, and no expired row"]
      summary: Each city or grid cell has its own geospatial set.
      supported: [{if: "true", strength: strong, why: A memory store cannot search its rows by a field.}]
      rewrite: geo-cells
      page: search-index
      build:
        - Keep one geospatial set of $subject for each city or grid cell, and shard by cell. Search every cell that the radius touches.
        - Store the current cell in each row. When a row moves to another cell, remove it from the old set.
        - if: lifetime
          say: >-
            Members of a set have no TTL, so keep the time of each member's last update in a sorted set. Searches skip the
            members that are older than $lifetime, and a job removes them from both sets.
    spatial-index:
      title: Spatial index
      summary: The store indexes the rows by location.
      supported: [{if: "true", strength: weak, why: The index commits with its rows.}]
      build: ["Add a spatial index, and search within a radius before you sort by distance."]

- topic: tenancy
  for: data
  stage: sizing
  when:
    - data.total_size > 100000000000.0
    - known(data.largest_tenant) || known(data.key) && system.services.exists(s, known(s.tenants))
  asks: How do tenants share {data.name}?
  options:
    tenant-keyed-tables:
      title: Tables keyed by tenant
      test: [a request for another tenant's row finds nothing]
      phrase: tables keyed by tenant
      summary: Tenants share tables, and a catalog can move any of them to a database of its own.
      rewrite: tenancy
      page: multi-tenancy
      problem:
        - if: [largest, total]
          say: The largest tenant has $largest of the $total in $subject.
      build:
        - if: shared
          say: >-
            Share the tables among the tenants, with the tenant's ID in every row. Filter by it in one place that every
            query passes. No transaction spans tenants.
        - if: sharded
          say: >-
            Spread the tenants over the shards by the tenant's ID, which comes first in every key and index. No transaction spans
            tenants.
        - Look up each tenant's database in a small, cached table that holds nothing else. Any tenant can then be moved.
        - if: [limit, largest]
          say: >-
            Give a tenant its own database once it passes $limit, a quarter of what one primary is planned for. The
            largest reaches $largest in a year.
        - Limit each tenant's concurrent queries and their duration, so that one cannot slow the others.

- topic: table-growth
  for: data
  stage: sizing
  when:
    - data.stores.exists(s, s.family in ['relational', 'analytics'] && s.role == 'source-of-truth')
    - data.total_size >= 100000000000.0 || data.peak_writes >= 500.0
    - any:
        - known(data.expires_after) && size(data.transient) == 0 && data.expires_after >= duration('168h')
        - known(data.class) && data.class == 'telemetry' && known(data.keep_for) && data.keep_for < duration('87600h')
  asks: How are the old rows of {data.name} removed?
  options:
    time-partitions:
      title: Time partitions
      test: [the oldest partition can be dropped under load]
      summary: The table is partitioned by time, and old partitions are dropped.
      rewrite: time-partitions
      page: cold-tier
      build:
        - checklist: something-expires
          if: [size, lifetime]
          say: >-
            Partition $subject by $period, at about $size each, and drop each partition after $lifetime instead of
            deleting rows. If the store cannot partition a table, keep one table for each $period.

- topic: expired-rows
  for: data
  stage: safeguards
  when:
    - known(data.expires_after) && !known(data.pruned) && !known(data.keep_for) && size(data.transient) == 0
    # A short lifetime of a record or of a row with states may end a reservation, and not the row.
    - >-
      data.expires_after >= duration('168h') ||
      !known(data.states) && !(known(data.class) && data.class in ['money', 'inventory', 'order', 'booking'])
    - data.stores.exists(s, s.role in ['source-of-truth', 'blob'] && s.family != '')
  asks: What removes the expired rows of {data.name}?
  options:
    lifecycle-rule:
      title: Lifecycle rule
      summary: The object store deletes the objects that have expired.
      excluded: [{if: "!data.stores.exists(s, s.role == 'blob')", why: Only an object store has such rules.}]
      edits: {pruned: true}
      build: [Add a lifecycle rule that deletes expired objects and their old versions.]
    purge:
      title: Purge
      summary: The store or a job deletes the rows that have expired.
      edits: {pruned: true}
      build: [{checklist: something-expires, say: "Delete expired rows with the store's TTL or, if it has none, with a job that works in small batches. Test the expiry on each read too."}]
