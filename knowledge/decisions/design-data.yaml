# Topics that only the designer decides: the shape of the data and its paths. `man dsdesign-rules` describes the keys.

- topic: assumed-topology
  for: system
  stage: workload
  asks: Where does the system run?
  options:
    one-region:
      title: One region
      summary: A spec without a topology runs in one region with three zones.
      rewrite: assume-topology
      confirm: [The system runs in one region with three zones. Set `topology` if it does not.]

- topic: data-of-other-services
  for: operation
  stage: workload
  when: system.data.exists(d, known(d.owner))
  asks: How does {operation.name} reach the data of another service?
  options:
    call-the-owner:
      title: A call to each owner
      summary: Only its owner reads and writes an item, in a store of its own.
      rewrite: owned-data
      page: saga
      problem: ["$subject uses $items, which only $owners may access, so no transaction covers all of it."]
      build: ["In $subject, call each owner: $parts. Give each service the credentials of its own store only."]
      test: [each service can change its schema without a change to another]

- topic: assumed-load
  for: system
  stage: workload
  asks: Which load does the design plan for?
  options:
    shared-totals:
      title: Shares of the totals
      summary: Requests without a rate, and items without a size, share what is left of the system's totals.
      rewrite: assume-load
      problem:
        - if: [sums, total]
          say: >-
            $sums, but `data_size` is $total. The design uses the size at the average rate, which `average_load` sets.
      confirm:
        - if: unrated
          say: $unrated share the rest of `peak_rate` evenly. Set `rate` on each.
        - if: daily
          say: The peak of $daily follows from `per_day` and the average load. Set `rate` if you know it.
        - if: bursts
          say: >-
            The `rate` of $bursts includes the burst, because the sizes follow the rate. If not, raise it to the busiest
            second.
        - if: guesses
          say: $guesses. Set `size`, or `item_size` and `expires_after`.

- topic: contradictory-size
  for: data
  stage: workload
  when: known(data.size) && known(data.item_size)
  asks: Which size of {data.name} does the design plan for?
  options:
    computed-size:
      title: Computed size
      summary: If the other figures imply more than twice the declared size, the design uses theirs.
      rewrite: correct-size
      problem: ["$subject reaches $sum, but its `size` is $declared. The design uses the computed size."]

- topic: large-items
  for: data
  stage: workload
  let:
    each: data.value_size
  when:
    - data.could_be_object
    - each >= 100000.0 || each == 0.0 && known(data.class) && data.class == 'content' && data.total_size > 10000000000000.0
    # Without a total, about a year of writes at the average rate counts.
    - "(data.total_size > 0.0 ? data.total_size : data.peak_writes * each * 10000000.0) >= 5000000000.0"
  asks: Are the rows of {data.name} objects?
  options:
    objects-by-size:
      title: Objects
      summary: Large values without an invariant belong in an object store.
      edits: {type: blob}
      confirm: ["Each value of $subject is read and replaced as a whole, so that an object store can hold it."]
    objects-by-total:
      title: Objects
      summary: So much content is assumed to consist of large values.
      supported: [{if: each == 0.0, strength: strong, why: A database would need many shards for its size alone.}]
      edits: {type: blob}
      confirm:
        - >-
          $subject consists of large values that are read and replaced as a whole, so that an object store can hold it. If they
          are under 100 kB, set `item_size`.

- topic: state-changes
  for: data
  stage: lifecycles
  when: known(data.states) && size(data.states) > 0
  asks: How does {data.name} change its state?
  options:
    conditional-transitions:
      title: Conditional transitions
      summary: Each write names the states that it may leave, and the store tests them with the write.
      rewrite: conditional-transitions
      build: ["Make every change of state conditional on the previous state, and check that a row matched."]

- topic: disposable-homes
  for: data
  stage: lifecycles
  when:
    - data.is_disposable || known(data.class) && data.class == 'session'
    - "!known(data.home) && !known(data.conflict) && size(data.written_in) + size(data.invariants) + size(data.derived_from) == 0"
    # Other disposable data, such as a counter, can be shared by the users of all regions.
    - known(data.class) && data.class == 'session' || known(data.key) && system.data.exists(d, d.has_homes && known(d.key) && d.key == data.key)
  asks: Which region keeps a row of {data.name}?
  options:
    inherited-home:
      title: Rows in the home region
      summary: Each row stays in the home region of the data that it is used with.
      rewrite: inherited-home
      confirm: ["Each row of $subject is used only in the home region of its $owner. If not, set its `written_in`."]

- topic: disconnected-clients
  for: operation
  stage: data-paths
  when: known(operation.requirements.on_partition) && operation.requirements.on_partition == 'continue'
  asks: How does {operation.name} work while its location is disconnected?
  options:
    offline:
      title: Offline operation
      decisive:
        - harm: partition
          rules_out: a central database alone
          do: run $subject on a local copy that syncs later
          price: an unsent change is lost with its device or site
      test: [every change that was made offline arrives exactly once after the connection returns]
      phrase: offline operation
      summary: The operation works on a local copy, and a local outbox sends its changes after a reconnection.
      rewrite: offline
      page: crdt
      problem:
        - if: outage
          say: $subject must work through outages of up to $outage.
        - $subject must work while disconnected.
      build:
        - checklist: network-splits
          say: Work on a local copy in $store.
        - if: objects
          say: Keep the objects of $objects as files, and only their names in $store. The latency estimate excludes the transfer of those files.
        - if: owner
          say: >-
            The location owns the rows that it writes, and enforces their invariants. The server only copies its changes.
        - if: guest
          say: >-
            The server must check permissions and rules again when it receives a change. Until then, only the device or site
            that made the change can see it, and values that the server computes stay out of date.
        - checklist: message-lost
          if: syncs
          say: >-
            Commit each change with a numbered entry in a local outbox, and keep that until it is acknowledged. The
            receiver applies the entries in sequence, and stores the number in the same transaction. In a store without transactions,
            key each row by its origin and number instead.
          detail: >-
            Each device or site has one outbox and one counter, and sends its entries in batches, tagged with their
            origin. If the receiver rejects an entry, it still advances the number and notifies the sender, so that
            later entries are not blocked.
        - checklist: overload
          if: [backlog, drain]
          say: An outage of $outage leaves a backlog of up to $backlog changes, which drain in $drain at $intake.
          detail: The receiver is out of date until then. Store the time of each change, so that readers can show its age.
        - {if: connected, say: "Clients in $connected use the server's copy directly, with the same merge rule and change log."}
        - if: [pulls, logs]
          say: >-
            The regions share no commit order, so one cursor would skip changes. Have each region number its own changes
            in its commit order, download with a cursor for each region (a version vector), and do not overwrite unsent
            local changes.
          detail: Upload to any region, which records the sender's number with the change, so that no region applies it twice.
        - if: [pulls, log]
          say: >-
            Download from a change log that the server numbers in commit order, and do not overwrite unsent local
            changes.
          detail: >-
            Save the number of the last change (the cursor) in the transaction that merges each batch. A push message is
            only a hint to download.
        - if: pulls
          say: >-
            Record each delete as a tombstone, and keep those and the log for $tombstones. After a longer absence, download
            everything again before an upload.
          detail: That period outlasts the longest outage.
        - checklist: network-splits
          if: shares
          say: Give each location a share of $shares, and refill it while the location is connected. A location rejects requests when its share runs out.
      confirm: [{if: assumed, say: "$assumed is a device or a site, because its link can be down for an hour or more. Set its `kind`."}]
      caveats:
        - checklist: data-loss
          if: syncs
          say: An unsent change exists only where it was made, and is lost if that device or site is lost.
        - if: syncs
          say: >-
            A restore of the server sets its numbers back. Keep an epoch that each restore changes, and have each location then
            send and download everything again.

- topic: copies-of-services
  for: operation
  stage: data-paths
  when: size(operation.calls) == 1 && operation.is_write
  asks: When does {operation.name} make its call?
  options:
    read-through:
      title: Read-through copy
      decisive:
        - harm: overload
          rules_out: a call for each request
          do: serve $subject from a read-through copy
          price: its data can be $lifetime old
      test: [concurrent requests for a missing entry cause one call]
      phrase: a read-through copy
      summary: The operation calls only if its copy is missing or too old.
      rewrite: read-through
      page: caching
      problem: [{if: ratio, say: "$subject stays within the quota of $callee only at a hit ratio of $ratio or more."}]
      build:
        - Serve $copy if it is younger than $lifetime. Only on a miss, call $callee and store the response with the time of the call.
        - checklist: thundering-herd
          say: Coalesce the misses of one key across all instances.
      confirm: [{if: ratio, say: "The hit ratio of $copy reaches $ratio. Measure it with real keys."}]

- topic: hot-writes
  for: operation
  stage: data-paths
  compare: true
  let:
    counts: >-
      (known(operation.update) ? operation.update in ['increment', 'decrement'] :
      size(operation.consumes) > 0 && operation.writes.all(d, known(d.class) && d.class == 'counter')) &&
      operation.writes.all(d, size(d.invariants) == 0)
    blind: size(operation.read_then_write) == 0 && size(operation.calls) == 0 && size(operation.publishes) == 0
    # One row is planned for 250 updates a second, because each holds its lock until the commit.
    hot: >-
      operation.writes.filter(d, known(d.hottest_key) ? d.hottest_key * d.peak_writes > 250.0 :
      known(d.items) && d.items > 0 && d.peak_writes > 250.0 * double(d.items))
    is_hot: size(hot) > 0
    tolerates_loss: >-
      operation.writes.all(d, known(d.data_loss) ? d.data_loss > duration('0s') :
      known(operation.requirements.data_loss) && operation.requirements.data_loss > duration('0s'))
  when:
    - operation.is_write && operation.is_short_form && !known(operation.every) && !known(operation.batch)
    - is_hot || counts && operation.peak_rate > 2000.0
  asks: How does {operation.name} keep up with its busiest row?
  options:
    direct-writes:
      title: One write for each request
      summary: Every request updates its row.
      supported:
        - {if: "true", strength: weak, why: It is the simplest.}
        - if: operation.writes.all(d, known(d.expires_after) && d.expires_after <= duration('24h'))
          strength: strong
          why: Short-lived counters can live in a memory store, which takes far more writes of one key.
    buffered-counter:
      title: Buffered counters
      decisive:
        - harm: overload
          rules_out: a write for each request
          do: count $items in memory, and flush in batches
          price: a crash loses up to $interval of counts
      test: [the total is right after a graceful restart under load]
      phrase: buffered counters
      summary: Each process sums its increments in memory, and flushes them in one transaction.
      excluded:
        - if: "!counts || !blind || !tolerates_loss || operation.needs.exactly_once || !operation.can_be_called"
          why: Only plain increments whose loss is tolerated can wait in memory.
      supported: [{if: "true", strength: strong, why: Many increments of one row become one update.}]
      rewrite: buffered-counter
      page: buffered-counters
      problem:
        - if: hot
          say: $subject sends $hot to one row of $items, and a row is planned for $limit.
        - $subject makes $rate increments of $items.
      build:
        - >-
          **Count in memory.** Each of the $instances instances adds to a map from key to delta, and responds at once.
        - checklist: [all-restart, data-loss]
          say: >-
            **Flush every $interval,** which is at most half of the $loss that may be lost. Swap the map for an empty
            one, and add its deltas to $items in one transaction, in key order, with one multi-row upsert. Flush at
            shutdown too.
        - checklist: hot-key
          say: >-
            A flush has at most about $rows rows, and only those that changed. The busiest row gets one update for each
            flush: $flushes in all.
        - checklist: message-duplicated
          say: >-
            Run one flush at a time in each process. If a flush rolls back, merge its deltas into the map again. If its
            outcome is unknown, drop them, because repeating it could count them twice.
      caveats: [{checklist: data-loss, say: "A crash loses up to $interval of one instance's increments."}]
    batched-counter:
      title: Batched increments
      test: [a batch that is delivered twice is counted once]
      phrase: batched increments
      summary: A consumer sums each batch of events, and acknowledges it after the commit.
      excluded: [{if: "!counts || !blind || size(operation.consumes) == 0", why: It needs a consumer of plain increments.}]
      supported: [{if: "true", strength: strong, why: Many increments of one row become one update.}]
      edits: {batch: {size: 1000, wait: 1s}}
      page: buffered-counters
      build:
        - say: >-
            Take up to 1,000 events or 1 s at a time, sum them by key, and add the sums in one transaction, in key
            order. Store the batch's position with the sums, so that a replay adds nothing, and acknowledge after the
            commit.
          detail: >-
            If the store has no transactions, keep each consumer's own totals and position in one row for each key
            instead.
    
    group-commit:
      title: Group commit
      decisive:
        - harm: overload
          rules_out: a commit for each request
          do: commit the requests of $subject in groups
          price: each waits up to $wait for its group
      test: ["one key takes the peak load, and each request gets its own result"]
      phrase: group commit
      summary: One writer for each key applies the waiting requests in one transaction.
      excluded:
        - {if: "counts || !is_hot || size(operation.calls) > 0", why: It needs a busy row and no remote call.}
        - if: >-
            hot.all(d, d.invariants.all(i, i in ['non-negative', 'upper-bound']) &&
            d.writers.all(o, d.name in o.incremented || d.name in o.decremented))
          why: An amount can be split over several rows, which delays no request.
      supported:
        - {if: "true", strength: weak, why: The row's lock is taken once for many requests.}
        - if: >-
            hot.exists(d, !d.only_appended && !d.is_busy_state && !(known(d.type) && d.type == 'counter' && size(d.invariants) == 0))
          strength: moderate
          why: The row holds no amount that could be split.
      rewrite: group-commit
      page: single-writer-engine
      problem: ["$subject sends $hot to one row, which cannot be split."]
      build:
        - checklist: hot-key
          say: >-
            Route the requests for one key to one process. It collects them for $wait, about $size for the busiest key,
            and applies them in order in one transaction that locks the row: $commits instead of $hot.
        - Respond to each request after the commit. The row lock keeps the result correct if two processes overlap.

- topic: busy-consumers
  for: operation
  stage: data-paths
  when:
    - size(operation.consumes) > 0 && operation.is_write && operation.is_short_form && operation.peak_rate >= 10000.0
    - "!known(operation.batch) && size(operation.calls) + size(operation.read_then_write) + size(operation.publishes) == 0"
    - >-
      operation.writes.all(d, size(d.derived_from) > 0 && size(d.invariants) == 0 &&
      d.readers.all(o, known(o.requirements.staleness) && o.requirements.staleness >= duration('10s')))
  asks: Does {operation.name} commit each event by itself?
  options:
    batched-copy:
      title: Batched updates
      summary: A consumer combines each batch of events by key, and commits them together.
      edits: {batch: {size: 1000, wait: 1s}}
      build:
        - >-
          Take up to 1,000 events or 1 s at a time, combine them by key, and write the results with the batch's position. Acknowledge
          after the commit.
- topic: hot-rows
  for: data
  stage: sizing
  when: data.budgets.exists(b, b.kind == 'hot-key')
  asks: How does the busiest row of {data.name} keep up?
  options:
    slotted-counter:
      title: Slotted counters
      decisive:
        - harm: overload
          rules_out: a single row
          do: split each busy counter of $subject into $parts rows
          price: a total must read all of those rows
      test: [the sum of the rows equals the number of concurrent increments]
      phrase: slotted counters
      summary: The busiest counters are spread over several rows, which readers sum.
      excluded: [{if: size(data.invariants) > 0, why: Each part would need its own bound.}]
      supported: &divisible [{if: "true", strength: moderate, why: More rows take more updates.}]
      rewrite: slotted-counter
      page: sharding
      problem: &one_row
        - if: hold
          say: One row of $subject gets $hot. A commit holds it for up to $hold, which allows $limit.
        - One key of $subject gets $hot, and a key is planned for $limit.
      build:
        - checklist: hot-key
          say: Give each busy counter of $subject $parts rows, so that each gets $each. Increment one at random, and sum them to read.
    divided-quantity:
      title: Shares of a quantity
      decisive:
        - harm: overload
          rules_out: a single row
          do: divide $subject among $parts rows
          price: the last units take several attempts
      test: ["concurrent requests for the last units never exceed the bound, and leave none unused"]
      phrase: a quantity divided into shares
      summary: The busiest amounts are divided among several rows, each of which keeps its own bound.
      excluded: [{if: size(data.invariants) == 0, why: A counter without a bound needs no shares.}]
      supported: *divisible
      rewrite: slotted-counter
      page: sharding
      problem: *one_row
      build:
        - checklist: hot-key
          say: >-
            Divide each busy amount of $subject among $parts rows, so that each gets $each. Take from one at random, within that
            row's bound. If it is short, try the others before you reject the request.
        - Once every share is used up, reject requests from memory, and check again every second.
    busy-row:
      title: A busy row
      summary: The row cannot be divided, because its writers read it or replace it.
      supported: [{if: "true", strength: weak, why: Nothing else relieves the row.}]
      rewrite: busy-row
      caveats:
        - >-
          **One row of $subject gets $hot, and may take only $limit,** because each commit holds it for up to $hold. Write it once for each
          request, as the last statement. If it holds an amount, declare `update: decrement` without the read, and the design
          divides it among several rows.

- topic: closing-reads
  for: operation
  stage: sizing
  when: size(operation.reads) > 0 && operation.writes.exists(d, known(d.states))
  asks: What keeps the rows that {operation.name} has read from changing before it commits its change of state?
  options:
    lock-closing-row:
      title: Lock before the read
      summary: The transaction locks the row whose state it changes, and only then reads the rows that depend on it.
      rewrite: lock-closing-row
      build:
        - >-
          Lock the row of $item before you read $read. Otherwise $adders can commit between that read and the change of
          state, and its write is accepted but never seen.

- topic: contended-rows
  for: operation
  stage: sizing
  when: "!known(operation.batch) && operation.read_then_write.exists(d, d.budgets.exists(b, b.bound == 'row-lock'))"
  asks: Do requests of {operation.name} wait for a busy row, or retry?
  options:
    queued-row:
      title: Lock on a busy row
      summary: Requests queue for the row's lock.
      rewrite: queued-row
      build:
        - checklist: hot-key
          say: >-
            Lock the row of $item when you read it, so that requests queue instead of conflicting and retrying. A commit
            holds it for up to $hold, so one row takes at least $limit; the busiest gets $hot.

- topic: ingestion
  for: operation
  stage: data-paths
  compare: true
  when:
    - operation.is_write && operation.can_be_called && operation.is_short_form && size(operation.calls) == 0
    - size(operation.read_then_write) == 0 && operation.peak_rate >= 1000.0
    - any:
        - operation.writes.all(d, known(d.class) && d.class in ['analytics', 'telemetry'])
        - all:
            - operation.peak_rate >= 10000.0 && size(operation.writes) == 1 && size(operation.reads) == 0
            - >-
              operation.writes.all(d, d.only_appended && !d.is_blob && !known(d.states) &&
              (d.is_log || !known(d.class) || !(d.class in ['money', 'inventory', 'order', 'booking'])) &&
              (size(d.invariants) == 0 || d.is_log && d.invariants == ['unique']) && d.readers.all(o, size(o.needs.session) == 0))
            - "!known(operation.requirements.consistency) || operation.requirements.consistency == 'eventual'"
            - "!known(operation.requirements.ordering) || operation.requirements.ordering == 'per-key'"
    - "!operation.writes.exists(d, d.readers.exists(o, o.needs_latest || size(o.follows) > 0))"
    # A loader inserts rows, but a register keeps only its latest value.
    - "!operation.writes.exists(d, known(d.type) && d.type == 'register')"
    - "!(known(operation.update) && operation.update == 'overwrite')"
  asks: How do the events of {operation.name} reach their store?
  options:
    direct-insert:
      title: Direct inserts
      summary: Each request inserts its own rows.
      excluded:
        - if: operation.writes.exists(d, d.only_appended && d.total_size > 10000000000000.0)
          why: This much data needs a column store, which is loaded in batches.
      supported: [{if: operation.peak_rate < 10000.0, strength: strong, why: One database takes this rate.}]
    log-first:
      title: Batch loading from a log
      decisive:
        - harm: overload
          rules_out: a transaction for each event
          do: append the events of $subject to a log, and load them in batches
          price: reads lag behind the log
      test: ["the store can be down for a minute, and then catches up without a duplicate"]
      phrase: batch loading from a log
      summary: Requests append to a partitioned log, and a consumer loads the store in batches.
      supported: [{if: "true", strength: moderate, why: "A log absorbs peaks, and batches cost far less than single rows."}]
      rewrite: log-first
      page: log-first
      problem: [$subject receives events at $rate.]
      build:
        - >-
          **Append** the events to the log, and respond once its replicas have them. Do not write $items in the request.
        - checklist: hot-key
          if: key
          say: Partition by $key.
          detail: Add a random suffix for a key that outgrows one partition.
        - "**Load** with $loader, in batches of up to $size events or $wait. Acknowledge the batch after the insert."
        - checklist: message-duplicated
          if: id
          say: "**Deduplicate** by $id before each insert, within the batch and against the stored rows."
          detail: >-
            This covers both a sender's retry and a replay of the log. Each partition has one loader, so two cannot
            race.
        - if: [window, ids]
          detail: >-
            A window of $window holds about $ids IDs, so look them up in the table's sort order instead of in memory.
        - checklist: message-duplicated
          if: approximate
          say: >-
            Store each row with its partition and position in the log. When a loader takes over a partition, it reads the
            highest position that each shard has stored, and skips up to it there, so that a replayed batch adds nothing.
      confirm:
        - if: logs
          say: >-
            Do the readers of $logs only follow it in order? Then the partitioned log itself is its store, and it needs no loader
            and no database. Keep the log for the whole retention, read by offset, and reject duplicates by each producer's
            sequence number.
      caveats:
        - if: regional
          say: >-
            An event is in only one region until $loader has stored it and the store has replicated it. The loss of that region
            loses both lags together, so alert on their sum.
        - checklist: message-duplicated
          if: approximate
          say: A sender's retry can store an event of $subject twice. Set `exactly_once` if that matters.

- topic: rank-queries
  for: operation
  stage: data-paths
  compare: true
  when: operation.queries.exists(q, q.kind == 'rank' && size(q.data.derived_from) == 0) && !operation.needs_latest
  asks: How does {operation.name} find a rank?
  options:
    score-index:
      title: Index on the score
      summary: An index gives the top rows, and a rank is a count over it.
      excluded:
        - if: operation.queries.exists(q, q.kind == 'rank' && known(q.data.items) && operation.peak_rate * double(q.data.items) > 20000000.0)
          why: Counting half of the members for each request exceeds the rows that one database scans.
      supported: [{if: "true", strength: moderate, why: It needs no further store.}]
      build: [Read the top rows from an index on the score. Counting the rows above one member takes time in proportion to its rank.]
    sorted-set:
      title: Sorted set
      decisive:
        - harm: overload
          rules_out: an index alone
          do: rank $item in a sorted set
          price: the ranks lag behind the scores
      test: ["you can rebuild the set from the scores, and get the same ranks"]
      phrase: a sorted set
      summary: A sorted set in memory follows the scores.
      supported:
        - if: operation.peak_rate >= 100.0 && operation.queries.exists(q, !known(q.data.items) || q.data.items > 100000)
          strength: strong
          why: An index counts every row above a member to find its rank.
      rewrite: sorted-set
      page: rollups
      problem:
        - if: members
          say: $subject ranks $members members, and an index has to count the rows above each.
      build:
        - checklist: data-loss
          say: >-
            Keep $set as a sorted set, which finds a rank or a range in logarithmic time. Rebuild it from $item if it is
            lost.
        - checklist: message-duplicated
          say: Write the absolute score instead of an increment, so that a repeated event does no harm.
        - if: [members, size]
          say: $members members take about $size, at 100 bytes each.

- topic: search-queries
  for: operation
  stage: data-paths
  compare: true
  let:
    searches: operation.queries.filter(q, q.kind in ['text', 'vector', 'location'])
  when: size(searches) > 0
  asks: Which index answers the searches of {operation.name}?
  options:
    main-index:
      title: An index in the main database
      test: ["a search at full data size uses the index, and meets its latency target"]
      summary: The database that holds the data also indexes it for search.
      excluded: [{if: "searches.all(q, q.kind == 'location')", why: The kind of store decides the index for a location.}]
      supported: [{if: "true", strength: moderate, why: "The index commits with its data, and needs no further store."}]
      rewrite: main-index
      page: search-index
      build:
        - if: text
          say: Give $item a full-text index. It commits with the rows, so a search never misses a write.
        - if: vector
          say: >-
            Give $item an approximate nearest-neighbor index, such as the HNSW index of pgvector, and keep it in memory.
        - if: size
          say: Plan for an index of about $size, which is half of the data, and $rate searches.
    location-search:
      title: A search in the item's own store
      summary: The store that holds the locations also searches them.
      excluded: [{if: "!searches.all(q, q.kind == 'location')", why: The operation searches for more than locations.}]
      supported: [{if: "true", strength: moderate, why: It needs no further store.}]
    search-store:
      title: A search store
      decisive:
        - harm: overload
          rules_out: an index in the main database
          do: search $item in a separate index
          price: searches lag by seconds
      test: [you can rebuild the index from its source while writes continue]
      phrase: a separate search index
      summary: A search store holds a copy that follows the data.
      excluded:
        - {if: operation.needs_latest, why: A search store lags behind its source.}
        - if: >-
            searches.all(q, q.kind == 'location' && q.data.is_disposable && (q.data.total_size > 0.0 || known(q.data.items)) &&
            q.data.total_size < 5000000000.0)
          why: A few positions that may be lost fit in a memory store, which also searches them.
      supported:
        - if: operation.peak_rate > 300.0 || searches.exists(q, q.data.total_size > 200000000000.0)
          strength: strong
          why: The searches exceed what the main database is planned for.
        - {if: "true", strength: weak, why: Searches then cannot slow the transactions.}
      rewrite: search-store
      page: search-index
      problem: [The searches of $subject exceed the capacity of one database.]
      build:
        - Index $item as $index, with each row's version, so that a late update cannot replace a newer one.
        - if: size
          say: Plan for about $size, which is half of the data, and index in bulk requests.
        - >-
          To rebuild the index, note the position in the change feed, fill a new index from a replica or a snapshot at a
          limited rate, replay from that position, and switch an alias.
      caveats: [A new or changed row of $item appears in searches after a few seconds.]

- topic: aggregate-queries
  for: operation
  stage: data-paths
  compare: true
  let:
    queries: operation.queries.filter(q, q.kind == 'aggregate' && size(q.data.derived_from) == 0)
    may_lag: known(operation.requirements.staleness) && operation.requirements.staleness >= duration('2s')
    # One database scans about 10 million rows a second. A request should take a small part of that.
    is_heavy: >-
      queries.exists(q, known(q.rows) ? q.rows >= 100000 || operation.peak_rate * double(q.rows) >= 1000000.0 :
      size(q.by) == 0 || operation.peak_rate >= 10.0 && q.data.total_size >= 100000000000.0)
  when: operation.can_be_called && !operation.needs_latest && size(queries) > 0
  asks: Does {operation.name} aggregate rows for each request?
  options:
    scan:
      title: Aggregation on request
      summary: Each request scans the rows that it needs.
      excluded:
        - if: may_lag && queries.exists(q, known(q.rows) && operation.peak_rate * double(q.rows) > 10000000.0)
          why: The requests would keep scanning the same rows, faster than one database can.
      supported: [{if: "true", strength: moderate, why: "It is always current, and needs no job."}]
    costly-scan:
      title: Aggregation on request
      summary: Each request scans many rows, because the spec does not say that its result may be old.
      supported: [{if: is_heavy && !may_lag, strength: strong, why: A rollup needs a staleness bound.}]
      confirm:
        - >-
          $subject needs current totals, so it scans its rows for each request, which the sizes do not cover. If the
          totals may be a few seconds or minutes old, set its `staleness`, and the design can use a rollup.
    index-facets:
      title: Counts from the search index
      test: [the counts agree with the results of the same search]
      summary: The search store that indexes the item also aggregates it.
      supported:
        - if: may_lag && queries.exists(q, q.data.readers.exists(o, o.queries.exists(s, s.kind == 'text')))
          strength: strong
          why: The index already holds the fields, and applies the same filters as the search.
      rewrite: index-facets
      page: search-index
      build: ["Compute these counts as aggregations in $index, so that they never scan the source of truth."]
    rollup:
      title: Rollup
      decisive:
        - harm: overload
          rules_out: a scan for each request
          do: precompute the aggregates of $item
          price: they lag by up to $interval
      test: ["the aggregates equal a full recomputation, also after a rerun of the job"]
      phrase: a rollup
      summary: A job keeps partial aggregates, which requests combine.
      excluded: [{if: "!may_lag || !is_heavy", why: "It needs a staleness bound, and scans that are too large."}]
      supported: [{if: "true", strength: strong, why: Many requests would scan the same rows.}]
      rewrite: rollup
      page: rollups
      problem:
        - if: [rows, scan]
          say: $subject aggregates $rows rows of $item for each request, which is $scan in all.
      build:
        - Keep partial aggregates of $item in $rollup, and have $subject combine them.
        - if: fields
          say: Key them by $fields, with time in buckets.
        - checklist: message-duplicated
          say: >-
            Every $interval, recompute the buckets that have changed and overwrite them, so that a repeated run does no
            harm. Reach back far enough to include late rows.

- topic: feeds
  for: operation
  stage: data-paths
  when: known(operation.fan_out) && size(operation.calls) == 0
  asks: When is a feed assembled?
  options:
    fan-out-on-read:
      title: Fan-out on read
      test: [the feed of the account that follows the most others meets its latency target]
      summary: Each request merges the lists of the accounts that it follows.
      excluded:
        - if: operation.is_write || !operation.queries.exists(q, q.kind == 'list')
          why: The operation merges no lists.
      rewrite: fan-out
      page: feed-fan-out
      build: ["Read the newest entries of $count lists in parallel and merge them: $rate × $count = $rows list reads."]
    fan-out-on-write:
      title: Fan-out on write
      decisive:
        - harm: overload
          because: $subject would merge $count lists for each read of a feed.
          rules_out: fan-out on read
          do: fan out on write
          price: each write is multiplied by $count
      test: [a repeated event adds no second entry to a feed]
      phrase: fan-out on write
      summary: A consumer adds each new entry to the feed of every follower.
      excluded: [{if: "!operation.writes.exists(d, known(d.class) && d.class == 'feed')", why: The operation writes no feed.}]
      rewrite: fan-out
      page: feed-fan-out
      problem: ["$subject multiplies each write by $count, to $rows."]
      build:
        - checklist: message-duplicated
          if: feeds
          say: >-
            Add the entry's ID to each follower's list in $feeds: $rate × $count = $rows. Adding it twice changes
            nothing.
        - Cap each list at a few hundred IDs, and skip inactive followers. Rebuild a missing list when it is read.
        - checklist: hot-key
          say: >-
            Do not fan out an author with more than about $celebrity followers. Merge those entries in when a feed is
            read.

- topic: pushes
  for: operation
  stage: data-paths
  when: known(operation.pushes)
  asks: How does {operation.name} reach its connected clients?
  options:
    push-gateway:
      title: Push gateways
      decisive:
        - harm: overload
          rules_out: polling
          do: push the changes of $subject through gateways
          price: clients must fetch what they miss
      test: [a client that reconnects gets every event that it missed]
      phrase: push gateways
      summary: Gateways hold the connections, and each subscribes to the events that its clients need.
      rewrite: push-gateway
      page: push-gateways
      problem: [$subject pushes to $clients clients.]
      build:
        - if: instances
          say: Hold the connections on $instances gateways, apart from the writers.
        - if: service
          say: The instances of $service hold the connections.
        - if: frames
          say: $subject causes $frames × $clients clients = $pushes, and one instance is planned for $each.
        - >-
          A client can be connected to any instance, so announce each committed change to all of them, through a
          publish-subscribe channel. The design and its price do not include one.
        - If more clients are connected than receive one message, plan a gateway for each 50,000 connections.
        - if: wait
          say: Send the messages of each $wait as one frame.
        - if: budget
          say: The latency target leaves a gateway $budget to forward a frame. Measure that under load.
        - >-
          An announcement can be lost. Number the messages of each channel in commit order, so that a client detects a
          gap and reads what it missed. Disconnect a client whose buffer is full, instead of waiting for it.

- topic: old-rows
  for: data
  stage: retention
  compare: true
  let:
    is_appended: data.is_log || known(data.class) && data.class in ['telemetry', 'audit-log']
  when:
    - is_appended && data.total_size >= 2000000000000.0
    - any:
        - data.keep_for >= duration('8760h') || data.expires_after >= duration('8760h')
        - size(data.readers) == 0 && data.total_size > 10000000000000.0 && !known(data.keep_for) && !known(data.expires_after)
  asks: Where do the old rows of {data.name} live?
  options:
    one-tier:
      title: All rows in one store
      summary: Rows stay where they were written.
      supported: [{if: "true", strength: moderate, why: Every row can be queried in place.}]
      confirm:
        - >-
          Requests still read the old rows of $subject. If they read only recent rows, move the others to an object
          store, which costs far less.
    cold-tier:
      title: Cold tier
      test: ["an interrupted move loses no row, and old rows can still be read"]
      phrase: a cold tier
      summary: Old rows move to an object store.
      excluded: [{if: "data.readers.exists(o, o.can_be_called)", why: The spec does not say how old the rows are that requests read.}]
      supported:
        - {if: "!known(data.class) || !(data.class in ['analytics', 'telemetry'])", strength: strong, why: No request reads them.}
        - {if: "true", strength: weak, why: An object store costs a fraction of a database.}
      rewrite: cold-tier
      page: cold-tier
      problem: ["$subject grows to $total, although no request reads it."]
      build:
        - Keep the last $hot of $subject in its store, which is $size of $total.
        - >-
          Each day, export the oldest day to $archive under a name that contains its date. Compare the row count and a
          checksum before you drop it.
        - {if: homes, say: "Run a separate job and archive in each of $homes, so that no row leaves its home region."}

- topic: enforced-invariants
  for: data
  stage: safeguards
  when: size(data.invariants) > 0 && size(data.writers) > 0
  asks: What enforces the invariants of {data.name}?
  options:
    store-invariants:
      title: Constraints
      test: [concurrent requests cannot break an invariant]
      summary: The store rejects a write that would break an invariant.
      rewrite: invariants
      page: concurrency-control
      build:
        - if: [unique, indexed]
          say: Put a unique index on $subject, and reject a request that violates it.
          detail: A check before the write is not enough, because two requests can both pass it.
        - if: [unique, indexed, booking]
          say: If ranges must not overlap, use an exclusion constraint where the store has one, and otherwise a unique row for each slot.
        - if: [unique, keyed]
          say: Make the unique value the key of $subject, and write only if that key does not exist.
        - if: [unique, indexed, states]
          say: If some states of $subject free the value, limit the index to the other states, so that the value can be used again.
        - if: exactly-one
          say: >-
            Allow at most one matching row of $subject with a unique key, and replace that row in one transaction, so that
            there is never none.
        - if: bounded
          say: >-
            Test the bound of $subject in the update itself, as in `WHERE amount >= :n`, and reject the request if no row matches.
        - if: [bounded, reported]
          detail: >-
            If the amount was already spent outside this system and $subject cannot cover it, record the shortfall and
            raise an alert.
        - if: counted
          say: >-
            Keep one counter for each $group of $subject, because two inserts of different rows do not conflict. Change it in the
            transaction of every insert and delete, on the condition that it stays within the bound, and otherwise roll back.
        - if: rules
          say: Make $rules of $subject a validation rule, which every validator runs in block order and which rejects the transaction.
        - if: sum-preserved
          say: Change both rows of $subject in one transaction, by the same amount and in key order.
        - if: balanced
          say: >-
            Give each entry of $subject a signed amount, and insert all entries of one posting in one transaction. Refuse a
            posting whose amounts do not add up to zero.
        - if: sequential-id
          say: >-
            Take each number of $subject from a counter row that the inserting transaction locks. A sequence skips numbers
            after a rollback.
        - if: monotonic
          say: Write $subject only if the new value is above the stored one, and test that in the same statement.
        - if: referential
          say: Declare a foreign key for $subject, or else lock the row that it refers to while you write it.
        - if: identity
          detail: >-
            The key of $subject is its unique value. If one $identity can have several rows, add what tells them apart
            to the key.

- topic: invariants
  for: operation
  stage: safeguards
  when: operation.writes.exists(d, size(d.invariants) > 0)
  asks: What enforces the invariants of the items that {operation.name} writes without reading them?
  options:
    declared-constraint:
      title: Database constraint
      summary: The store rejects a write that would break an invariant.
      rewrite: unconstrained

- topic: gapless-numbers
  for: operation
  stage: protocols
  when:
    - operation.is_short_form && operation.peak_rate < 1000.0 && operation.writes.exists(d, 'sequential-id' in d.invariants)
    - "!(known(operation.requirements.ordering) && operation.requirements.ordering == 'total')"
  asks: How does {operation.name} get the next number?
  options:
    counter-row:
      title: Counter row
      decisive:
        - harm: violation
          rules_out: a database sequence
          do: number $item from a locked counter row
          price: inserts under one key wait for each other
      test: ["concurrent inserts, some of which roll back, leave no gap or duplicate"]
      phrase: gapless numbers
      summary: The transaction that inserts a row locks and increments a counter.
      rewrite: counter-row
      page: concurrency-control
      problem: ["$subject must number the rows of $item without a gap or a duplicate."]
      build:
        - >-
          Keep one row of $counter for each $key, and create it on first use. Lock it, increment it and insert the numbered row in one transaction, so
          that a rollback returns the number. Make no call while you hold the lock.
        - Do not use a sequence or an auto-increment column, because those skip numbers after a rollback or a failover.
        - Give the number a unique index as a second line of defense.

- topic: required-isolation
  for: operation
  stage: safeguards
  when:
    - known(operation.requirements.consistency) && operation.requirements.consistency in ['serializable', 'strict-serializable']
    - "!known(operation.isolation) && size(operation.stores) == 1"
    - operation.stores.all(s, s.family == 'relational' || !s.known_product && s.transactions)
  asks: Which isolation level does {operation.name} use?
  options:
    serializable-level:
      title: Serializable transactions
      summary: The operation asks for the level that it requires, instead of the store's default.
      edits: {isolation: serializable}
      build: ["Run at the serializable level, and retry aborted transactions."]

- topic: joint-writes
  for: operation
  stage: safeguards
  when:
    - operation.is_short_form && size(operation.writes) > 1 && size(operation.effect_calls) == 0
    - "!known(operation.coordinated_by) && size(operation.written_stores) == 1"
    - >-
      operation.written_stores.all(s, s.has_optional_transactions || s.one_request_transactions ||
      !s.known_product && s.transactions && known(operation.requirements.atomicity))
  asks: What commits the writes of {operation.name} together?
  options:
    explicit-transaction:
      title: One transaction
      summary: The store makes several writes atomic only if the operation asks for a transaction.
      edits: {coordinated_by: local-transaction}
      build: ["Make its writes in one transaction."]

- topic: large-batches
  for: operation
  stage: workers
  when: operation.is_large_batch
  asks: How does {operation.name} work through its rows?
  options:
    chunked-batch:
      title: Chunks with a checkpoint
      decisive:
        - harm: overload
          rules_out: a single transaction
          do: run $subject in chunks with a checkpoint
          price: readers see a partially completed run
      test: ["a run that you kill halfway resumes at its checkpoint, and handles each row once"]
      phrase: a checkpointed batch
      summary: The job commits a chunk of rows at a time, with its position.
      rewrite: chunked-batch
      page: work-queue
      problem: ["$subject handles $rows rows in each run, which is too many for one transaction."]
      build:
        - checklist: all-restart
          if: local
          say: Take $size rows at a time, in key order. Commit the last key with each chunk, and resume from it after a crash.
        - checklist: all-restart
          if: calls
          say: Take $size rows at a time, in key order. Record the last key once each call of the chunk is recorded, and resume from it.
        - checklist: overload
          if: [rate, deadline]
          say: "Spread the work over the deadline: $rows ÷ $deadline = $rate."
        - {if: [copies, lag], say: "Pause while $copies lags by more than $lag, so that its readers stay within their `staleness`."}

- topic: long-jobs
  for: operation
  stage: workers
  when:
    - "!operation.can_be_called && operation.is_write && size(operation.effect_calls) == 0 && !known(operation.progress)"
    - known(operation.duration) && operation.duration.exists(p, operation.duration[p] >= duration('2m'))
    - "!(known(operation.requirements.atomicity) && operation.requirements.atomicity == 'all-or-nothing')"
  asks: What happens if a long run of {operation.name} is interrupted?
  options:
    restartable-job:
      title: Restartable job
      summary: A run can be interrupted at any point, and is then repeated.
      build:
        - >-
          A deployment or a crash will interrupt some of its long runs, so make a run safe to repeat. If it works through
          many rows, commit its position with each batch.
    rebuilt-copy:
      title: Rebuild into a new version
      summary: Each run writes a new version of the derived data, and readers switch to it when it is complete.
      supported: [{if: known(operation.every), strength: strong, why: A run that fails must not leave readers a mixture.}]
      rewrite: rebuilt-copy
      build:
        - >-
          If a run replaces most of $copies, write a new version, and switch the readers to it once it is complete. Keep the
          previous version, so that a failed run changes nothing.
        - if: others
          say: $others keeps writing during a run, so note its position at the start, and replay its changes before the switch.
      caveats:
        - if: rate
          say: A full rebuild of $copies writes $rate, which the sizes do not include. Set `rows` on that write.
- topic: recomputed-copies
  for: operation
  stage: safeguards
  when:
    - size(operation.consumes) > 0 && !known(operation.guard) && size(operation.read_then_write) == 0
    - operation.writes.exists(d, !d.is_blob && !d.only_appended && operation.reads.exists(s, s.name in d.derived_from))
  asks: What keeps an older result of {operation.name} from replacing a newer one?
  options:
    ordered-results:
      title: One computation at a time
      summary: Two workers that compute the same row commit in the order in which they read.
      build:
        - >-
          Two workers can recompute the same row, and the older result can commit last. Lock that row before you read its
          sources, or store their version and accept only a higher one.

- topic: tested-states
  for: operation
  stage: safeguards
  when: operation.is_write && size(operation.reads) > 0 && !known(operation.guard)
  asks: What keeps the state that {operation.name} has tested from changing before it commits?
  options:
    lock-tested-row:
      title: Lock on the tested row
      summary: The transaction holds a lock on the row whose state it depends on.
      rewrite: lock-tested-row
      problem:
        - if: shared
          say: $subject tests one row of $item at $hot or more, and a row is planned for $limit.
      build:
        - if: exclusive
          say: Lock the row of $item when you test its state, in the transaction of the write, so that $changers cannot come between.
        - if: shared
          say: >-
            Keep $copies copies of each row of $item, and test one of them
            in the transaction of the write, chosen by the request's key. Have $changers change all copies in one
            transaction, and run both at the serializable level.

- topic: checked-reads
  for: operation
  stage: safeguards
  when: operation.is_write && size(operation.reads) > 0 && operation.is_short_form && !known(operation.isolation)
  asks: What keeps the data that {operation.name} has checked from changing before it commits?
  options:
    common-lock:
      title: Protection from write skew
      summary: Two operations that touch the same items take one lock, or run at the serializable level.
      rewrite: write-skew
      build:
        - >-
          $rivals can change $read after $subject has read it, and commit its write to $written first (write skew). If that
          read decides the write, run both at the serializable level, or have both lock one row first.
- topic: reclaimed-rows
  for: data
  stage: safeguards
  when: known(data.states) && data.writers.exists(o, known(o.polls.older_than))
  asks: What stops a stalled worker once its row of {data.name} was handed to another?
  options:
    numbered-attempts:
      title: Numbered attempts
      summary: Only the current attempt can finish a row.
      rewrite: reclaimed-rows
      build:
        - >-
          $jobs returns rows to an earlier state, so a stalled worker can finish during its successor's attempt. Increment an
          attempt number with each claim, require it in every later write, and store each output under it.
- topic: blueprint-races
  for: operation
  stage: safeguards
  when: operation.is_write
  asks: What keeps {operation.name} from racing with a blueprint?
  options:
    unchecked-race:
      title: Race with a blueprint
      summary: The operation and the blueprint are each checked alone.
      rewrite: beside-blueprint
      caveats:
        - if: read
          say: >-
            The race between $subject and $read is not designed. The rows that it reads can change before it commits,
            unless it takes the lock that the blueprint takes.

- topic: ordered-overwrites
  for: operation
  stage: safeguards
  when:
    - operation.can_be_called && operation.is_write
    - known(operation.requirements.ordering) && operation.requirements.ordering == 'per-key' || operation.retries_a_reading
    # One version number would discard the edits of all but one author.
    - "!operation.writes.exists(d, known(d.conflict) && d.conflict == 'merge')"
  asks: What keeps a delayed request of {operation.name} from replacing a newer value?
  options:
    versioned-write:
      title: Versioned write
      summary: Each request carries a version, and only a newer one is stored.
      rewrite: versioned-write
      build:
        - Have the client number its changes to $items. Overwrite a row only with a higher number, and read appended rows in the order of their numbers.
        - If another client can take over a key, have the server give it a higher epoch, and order changes by (epoch, number).

- topic: shared-editing
  for: data
  stage: lifecycles
  when: known(data.class) && data.class == 'collaborative-document' && !known(data.conflict)
  asks: How are concurrent edits of {data.name} combined?
  options:
    merged-edits:
      title: Sequence CRDT
      decisive:
        - harm: violation
          rules_out: last write wins
          do: merge the edits of $subject with a sequence CRDT
          price: the history of the edits is kept
      test: [two clients that edit the same place offline end with the same document]
      phrase: a CRDT
      summary: Edits are operations that merge in any order.
      edits: {conflict: merge}
      page: crdt-sequences
      problem: ["Several people edit $subject at once, and no edit may be lost or rejected."]
      build:
        - checklist: message-duplicated
          say: >-
            Store each edit as an operation of a sequence CRDT, such as Yjs or Automerge. Append it under its client's
            ID and counter, so that a repeat changes nothing.
        - That suits text and lists. For any other field, keep both values of a conflict until a person chooses.
        - checklist: all-restart
          say: Load a document from its last snapshot and the operations since then, and compact it in the background.
