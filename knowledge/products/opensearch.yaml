product: opensearch
name: OpenSearch
also: [opensearch-service]
kind: search index with a primary and in-sync replicas for each shard
family: search
managed: offered
oldest: "1.0"
voters: {least: "3", advised: "3"}
failover_takes: seconds
support:
  ends: {"1": 2025-05-06}
  sources: [{cite: endoflife, at: opensearch}]
capabilities:
  leader: {has: true, called: primary shard, sources: [{cite: os-docs}]}
  row_locks: {has: false, sources: [{cite: os-docs}]}
  unique_constraints: {has: false, sources: [{cite: os-docs}]}
  conditional_writes: {called: '`if_seq_no` and `if_primary_term`', sources: [{cite: os-docs}]}
  transactions: {sources: [{cite: os-docs}]}
  outbox: {has: false, sources: [{cite: os-docs}]}
  strong_reads:
    when: "store.settings['index.replication.type'] == 'DOCUMENT' && store.settings['remote_store'] == 'false'"
    has: true
    called: "a real-time get by ID (`GET index/_doc/ID`)"
    sources: [{cite: os-docs}]
  region_survival: {has: true, called: cross-cluster replication, sources: [{cite: os-ccr}]}
pitfalls:
  - say: >-
      A bulk request returns 200 even if some of its items fail; the caller must check the errors field of the response
      and retry the failed items.
    sources: [{cite: os-docs}]
  - say: >-
      A delayed write can overwrite a newer one. To prevent this, index whole documents with the source's version and
      version_type=external; the Update API does not support external versions. A deleted document's version is kept for
      index.gc_deletes (60 s by default); after that, a delayed write recreates the document.
    sources: [{cite: os-docs}]
  - when: store.zone_count > 1
    say: >-
      In a self-managed cluster, spreading a shard's primary and replicas across zones requires
      cluster.routing.allocation.awareness.attributes. Without it, they can all be in one zone.
    sources: [{cite: os-cluster}]
  - say: >-
      When a node's disk is 95% full (the default flood-stage watermark), every index with a shard on that node rejects
      writes.
    sources: [{cite: os-cluster}]
settings:
  index.number_of_replicas:
    also: [number_of_replicas]
    meaning: Number of replicas of each shard, in addition to the primary.
    default: "1"
    type: count
    examples: ["1", "2"]
    sources: [{cite: es-trans}]
  index.translog.durability:
    also: [translog.durability]
    meaning: >-
      Whether a write is fsynced on the primary and every in-sync replica before it is acknowledged (request) or a few
      seconds later (async).
    default: request
    values: [request, async]
    cost: one fsync per request on the primary and every replica
    sources: [{cite: es-trans}]
  index.translog.sync_interval:
    meaning: How often the translog is fsynced in async mode.
    default: 5s
    sources: [{cite: es-trans}]
  refresh_interval:
    also: [index.refresh_interval]
    meaning: How long a write can remain invisible to searches; -1 means until an explicit refresh.
    default: 1s
    type: time
    examples: [1s]
    cost: "more small segments to write and merge"
    sources: [{cite: es-trans}]
  wait_for_active_shards:
    also: [index.write.wait_for_active_shards]
    meaning: >-
      How many shard copies must be active before a write starts; this is not the number that must acknowledge it.
    default: "1"
    sources: [{cite: es-trans}]
  index.replication.type:
    meaning: Whether replicas index each document (DOCUMENT) or fetch finished segments later (SEGMENT).
    default: DOCUMENT
    values: [DOCUMENT, SEGMENT]
    sources: [{cite: os-docs}]
  index.number_of_shards:
    also: [number_of_shards]
    meaning: Number of shards in an index; it cannot be changed after the index is created.
    default: "1"
    fixed: true
    type: count
    no_effect: The analysis uses the shard count in the store's `shards`.
    sources: [{cite: os-docs}]
  refresh:
    meaning: >-
      Whether a write returns only once it is visible to searches, by waiting for the next refresh (wait_for) or forcing
      one (true).
    governs: writes
    default: "false"
    values: ["false", wait_for, "true"]
    examples: ["false", wait_for]
    cost: "each write waits for the next refresh"
    how: send writes with `?refresh=VALUE`
    sources: [{cite: os-docs}]
  realtime:
    meaning: Whether reads fetch documents by ID instead of searching; a fetch by ID sees a write before the refresh.
    default: "false"
    fixed: true
    values: ["true", "false"]
    how: {"true": fetch documents by ID (`GET index/_doc/ID`), "false": search}
    sources: [{cite: os-docs}]
  remote_store:
    also: [index.remote_store.enabled, node.attr.remote_store.translog.repository]
    meaning: Whether the translog and segments are written to an object store; the repository name, or false.
    default: "false"
    fixed: true
    sources: [{cite: os-remote}]
  cluster.routing.allocation.awareness.attributes:
    meaning: The node attributes, such as zone, across which a shard's primary and replicas are spread.
    default: ""
    no_effect: >-
      The analysis assumes that each shard is spread across the zones in `replicas`, which requires this setting.
    sources: [{cite: os-cluster}]
tuning: [cluster.name, node.name, index.codec, index.max_result_window, index.mapping.total_fields.limit,
  indices.memory.index_buffer_size, bootstrap.memory_lock, thread_pool.write.queue_size, cluster.max_shards_per_node,
  http.max_content_length]
limits:
  flush_interval:
    - when: store.settings['index.translog.sync_interval'].matches('^[1-9][0-9]* ?[a-z]+$')
      value: "{store.settings['index.translog.sync_interval']}"
      note: "`index.translog.sync_interval`"
      sources: [{cite: es-trans}]
profiles:
  - set:
      waits_for: in-sync-set
      part_leaders: "true"
      derived_only: "true"
      leader_reads: "false"
      reads: eventual
      writes: linearizable
      isolation: none
      replication: semi-sync
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: stale
      multi_writer: "false"
      transactions: "false"
      tokens: "false"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
      copies: "{int(store.settings['index.number_of_replicas']) + 1}"
    why: >-
      A shard's primary acknowledges a write once all in-sync replicas have it, and there may be fewer of those than
      configured. Searches see the write after the next refresh; until then, replicas can return different results.
    sources: [{cite: es-trans}, {cite: os-docs}]
  - when: store.settings['refresh'] == 'false' && store.settings['realtime'] == 'false'
    set:
      shows_after:
        - if: store.settings['refresh_interval'].startsWith('-')
          say: 100y
        - say: "{with_unit(store.settings['refresh_interval'], 'ms')}"
    why: A search sees the index as of the last refresh.
    sources: [{cite: os-docs}]
  - when: store.settings['refresh'] != 'false' || store.settings['realtime'] == 'true'
    set: {reads: regular + read-your-writes}
    why: >-
      A write that waits for a refresh returns once it is visible to searches. A read by ID does not need a refresh.
    sources: [{cite: os-docs}]
  - when: store.settings['wait_for_active_shards'].matches('^(all|[2-9])$')
    set: {write_quorum: "{store.settings['wait_for_active_shards']}"}
    why: A write does not start while fewer shard copies than required are active.
    sources: [{cite: os-docs}]
  - when: store.settings['index.translog.durability'] == 'async'
    set: {flush: interval, loses_acknowledged: power-loss}
    why: A write is acknowledged up to {store.settings['index.translog.sync_interval']} before it is on disk.
    sources: [{cite: es-trans}]
  - when: store.settings['index.number_of_replicas'] == '0' || store.nodes == 1
    set: {loses_acknowledged: node-loss, fails_over: none}
    why: Each shard has a single copy, which is lost if its node is lost, regardless of how the translog is flushed.
    sources: [{cite: es-trans}]
  - when:
      - store.settings['index.replication.type'] == 'SEGMENT' || store.settings['remote_store'] != 'false'
      - store.settings['realtime'] == 'false' && store.settings['index.number_of_replicas'] != '0' && store.nodes != 1
    set: {reads: eventual}
    why: A write waits only for the primary's refresh. Replicas fetch the primary's segments later.
    sources: [{cite: os-remote}]
  - when: store.settings['remote_store'] != 'false' && store.settings['index.translog.durability'] == 'request'
    set: {loses_acknowledged: "no", keeps_remote_copy: "true"}
    why: A write is in the object store when it is acknowledged, regardless of the number of replicas.
    sources: [{cite: os-remote}]
refuses:
  - when: store.settings['wait_for_active_shards'].matches('^[0-9]+$') && int(store.settings['wait_for_active_shards']) > store.copies
    what: >-
      writes wait for {store.settings['wait_for_active_shards']} active shard copies, but each shard has only
      {store.copies}, so they fail
    instead: Add replicas to {store.name}, and nodes to host them, or lower wait_for_active_shards.
    sources: [{cite: os-docs}]
snippets:
  - settings: [index.number_of_replicas, index.translog.durability]
    language: sh
    code: >-
      curl -X PUT "$URL/$INDEX/_settings" -H 'Content-Type: application/json' -d '{"NAME": "VALUE"}'
