# Duties and gaps that a proposal states without changing the spec. `man dsdesign-rules` describes the keys.

- topic: audit-trails
  for: data
  stage: safeguards
  when: known(data.class) && data.class == 'audit-log' && !data.stores.exists(s, known(s.replication) && s.replication == 'bft')
  asks: What keeps an entry of {data.name} from being changed?
  options:
    append-only:
      title: Append-only entries
      summary: Writers can only insert, and a change to an old entry is evident.
      build:
        - say: Allow only inserts. To make tampering evident, chain the entries by hash, or copy them to write-once storage.

- topic: retention-periods
  for: data
  stage: safeguards
  when: known(data.keep_for) && known(data.class) && data.class in ['audit-log', 'blob', 'money']
  asks: What keeps {data.name} for as long as it is needed?
  options:
    delete-protection:
      title: Protection from deletion
      summary: No account can delete a record before its retention ends.
      build:
        - Deny deletes until `keep_for` has passed, by permissions or an object lock.

- topic: unreached-states
  for: data
  stage: lifecycles
  when: known(data.states)
  asks: Can a row of {data.name} reach each of its states?
  options:
    missing-handler:
      title: A state without a handler
      summary: No operation moves a row to one of the declared states.
      rewrite: unreached-states
      caveats:
        - "**Not designed:** no operation moves $subject to $states, so such a row stays in $sources. Add that operation."

- topic: service-copies
  for: data
  stage: safeguards
  when: size(data.writers) == 0 && system.services.exists(s, s.name in data.derived_from)
  asks: What fills {data.name}?
  options:
    source-feed:
      title: A feed from the source
      summary: A change feed or a bulk extract fills the copy.
      build:
        - say: >-
            Fill it from a change feed or a bulk extract of its source, and reconcile the two regularly. A call for each
            row may not fit into the source's quota.
      caveats:
        - "**Not designed:** the feed that fills $subject, which depends on what its source can export."

- topic: two-way-sync
  for: operation
  stage: safeguards
  let:
    pushers: system.operations.filter(o, size(o.consumes) > 0 && o.calls.exists(s, s.name in operation.called_by))
  when:
    - size(operation.called_by) > 0 && size(pushers) > 0
    - >-
      operation.writes.exists(d, size(d.invariants) == 0 && !known(d.states) && !(known(d.class) && d.class in ['inventory', 'money']) &&
      !d.is_blob && !d.only_appended &&
      d.writers.exists(w, w.name != operation.name && size(w.publishes) > 0))
  asks: Which change wins if both sides of {operation.name} edit a row?
  options:
    field-versions:
      title: Two-way synchronization
      summary: Each field keeps its later change, and our own change is ignored when it returns.
      build:
        - say: >-
            If both sides edit a row, merge by field against the last synchronized values, and keep the later change of
            a field. Ignore a webhook that only echoes the values that you sent, and publish no event for it.

- topic: unreferenced-objects
  for: operation
  stage: safeguards
  when:
    - known(operation.every) && known(operation.update) && operation.update == 'delete' && operation.reads.exists(d, !d.is_blob)
    - operation.writes.exists(d, d.is_blob && d.writers.exists(o, o.name != operation.name))
  asks: What keeps {operation.name} from deleting an object that is about to be used?
  options:
    grace-period:
      title: A grace period
      summary: Only objects that have long been unreferenced are deleted.
      build:
        - >-
          An object exists before the row that refers to it. Mark an unreferenced object first, and delete it only if it is
          still unreferenced after the longest upload, such as a week later. Reject new references to a marked object.
- topic: busy-state-on-disk
  for: data
  stage: safeguards
  when:
    - data.is_busy_state && data.stores.all(s, s.region_count > 1 && !known(s.per))
    - data.total_size <= 500000000000.0 && known(data.items) && data.items <= 100000000
  asks: Could {data.name} live in memory?
  options:
    replicated-memory:
      title: Memory in each region
      summary: Busy data that may lose recent writes costs far less in memory.
      confirm:
        - >-
          Must $subject be on disk? It may lose recent writes and fits in memory, so a few in-memory nodes in each region that
          exchange their updates would cost far less than this design. dsdesign does not design that exchange.
- topic: untyped-merges
  for: data
  stage: safeguards
  when:
    - known(data.conflict) && data.conflict == 'merge' && !known(data.type) && !data.only_appended
    - "!(known(data.class) && data.class == 'collaborative-document') && data.stores.exists(s, known(s.multi_writer) && s.multi_writer)"
  asks: How are concurrent values of {data.name} merged?
  options:
    siblings:
      title: Version vectors and siblings
      summary: The store keeps concurrent values, and a reader merges them.
      build:
        - >-
          Give each value a version vector, and keep concurrent values side by side. A reader merges them, and writes the
          result with both vectors. Turn off the store's default of last write wins.
- topic: replicated-deletes
  for: operation
  stage: safeguards
  when:
    - known(operation.update) && operation.update == 'delete' && operation.can_be_called
    - operation.written_stores.exists(s, known(s.multi_writer) && s.multi_writer && !known(s.per))
  asks: What keeps a replica from bringing back a row that {operation.name} deleted?
  options:
    kept-tombstones:
      title: Tombstones
      summary: A delete is a write that replicates like any other.
      build:
        - >-
          Write each delete as a tombstone. Keep it for longer than any replica can be away, and repair all replicas within
          that time, or a returning one restores the row.
- topic: large-offline-copies
  for: data
  stage: safeguards
  when:
    - data.total_size > 20000000000.0
    - >-
      system.data.exists(c, data.name in c.derived_from && c.readers.exists(o, o.can_be_called) &&
      c.stores.all(s, known(s.per) && topology.regions.exists(r, r.name in s.regions && known(r.kind) && r.kind == 'device')))
  asks: Which rows of {data.name} does a device keep?
  options:
    partial-copy:
      title: A partial copy
      summary: A device keeps only the rows that its user needs.
      build: ["All of it does not fit on a device. Choose the rows that each user needs, and download them ahead of time; no others are available offline."]
- topic: bulk-deletes
  for: operation
  stage: safeguards
  when:
    - known(operation.every) && known(operation.update) && operation.update == 'delete'
    - operation.writes.exists(d, d.is_log && !d.is_blob && d.total_size >= 100000000000.0)
  asks: How does {operation.name} delete so many rows?
  options:
    dropped-partitions:
      title: Dropped partitions
      summary: The job drops whole partitions instead of deleting rows.
      build: ["If it deletes by age, partition the data by time, and drop whole partitions. The sizes do not cover deleting each row."]
- topic: counted-downloads
  for: operation
  stage: safeguards
  when:
    - operation.can_be_called && operation.peak_rate >= 50.0 && size(operation.writes) > 0
    - operation.reads.exists(d, d.is_blob && !operation.writes.exists(w, w.name == d.name))
    - operation.writes.all(d, known(d.class) && d.class == 'counter')
  asks: Can a CDN serve {operation.name}?
  options:
    uncached-download:
      title: Downloads through the application
      summary: The operation also counts, so it is not served from a CDN.
      caveats:
        - >-
          **Not designed:** a CDN for $subject, because it also writes. If the counts may lag, describe them as a separate
          operation. A CDN can then serve the objects, and the counts come from its logs, in batches.

- topic: unread-updates
  for: data
  stage: safeguards
  let:
    written: sum(data.writers.map(o, o.peak_rate))
  when:
    - known(data.class) && data.class == 'session' && size(data.readers) > 0
    - data.writers.all(o, size(o.publishes) == 0 && !known(o.pushes))
    - written > 100.0 * sum(data.readers.map(o, o.peak_rate))
  asks: Who sees the changes of {data.name}?
  options:
    stored-only:
      title: Changes that are only stored
      summary: Nearly every value is replaced before anything reads it.
      caveats:
        - >-
          **Not designed:** the delivery of $subject to other clients. Almost no write is ever read; if clients must see
          each, set `pushes` on the writer.
