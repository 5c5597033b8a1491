product: scylladb
name: ScyllaDB
also: [scylla]
kind: leaderless wide-column store
family: key-value
managed: offered
interface: cassandra
oldest: "4.3"
voters: {least: "3", advised: 3 per region}
failover_takes: none needed
capabilities:
  leader: {has: false, sources: [{cite: scylla-fault-tolerance}]}
  row_locks: {has: false, sources: [{cite: scylla-lwt}, {cite: scylla-cql}]}
  unique_constraints: {has: false, sources: [{cite: scylla-indexes}]}
  conditional_writes: {called: a lightweight transaction (`IF` or `IF NOT EXISTS`), sources: [{cite: scylla-lwt}]}
  transactions: {called: a `BATCH` within one partition, sources: [{cite: scylla-cql}, {cite: scylla-lwt}]}
  outbox:
    has: true
    called: "an outbox row in the same logged `BATCH`"
    # A conditional batch is limited to one partition of one table, and a logged batch cannot update a counter.
    not_with: [conditional-write, counter]
    otherwise: an event row in the same table and partition, with a regular column in place of any counter
    sources: [{cite: scylla-cql}, {cite: scylla-batch}]
  strong_reads:
    has: true
    called: "`QUORUM` for both reads and writes, or `SERIAL` reads with lightweight transactions"
    sources: [{cite: scylla-fault-tolerance}, {cite: scylla-lwt}]
pitfalls:
  - when: store.settings['commitlog_sync'] == 'periodic'
    say: >-
      With commitlog_sync periodic (the default), a replica acknowledges a write before it is on disk, and fsyncs every
      10 s unless configured otherwise. Replicas that lose power together can lose the write at any consistency level.
      commitlog_sync batch waits for the fsync.
    sources: [{cite: scylla-conf}]
  - when:
      - store.zone_count == 2 && store.region_count < 2
      - store.copies > 1
    say: >-
      With two zones, one zone holds at least half of a row's replicas. If that zone fails, QUORUM (the usual fix for
      stale reads) fails for that row. To survive a zone outage, keep three replicas in three zones, and map each zone
      to a rack under NetworkTopologyStrategy.
    sources: [{cite: cass-dyn}]
  - when: store.copies > 1 && store.settings['tombstone_gc'] == 'timeout'
    say: >-
      By default, hints cover only 3 hours of node downtime. With tombstone_gc set to timeout, repair every node within
      gc_grace_seconds (10 days by default), or deleted rows can reappear.
    sources: [{cite: scylla-repair}, {cite: scylla-conf}]
  - say: >-
      A write that timed out may have been applied, and a retried counter update can be counted twice. A logged batch
      eventually completes, but readers can see it partially applied unless it is limited to one partition.
    sources: [{cite: cass-cql}]
settings:
  replication.class:
    meaning: Whether the replication factor applies per region (NetworkTopologyStrategy) or to the whole cluster.
    default: NetworkTopologyStrategy
    fixed: true
    values: [NetworkTopologyStrategy, SimpleStrategy]
    spellings: {org.apache.cassandra.locator.NetworkTopologyStrategy: NetworkTopologyStrategy, org.apache.cassandra.locator.SimpleStrategy: SimpleStrategy}
    sources: [{cite: scylla-cl}]
  replication_factor:
    also: [replication.factor, rf, replication]
    meaning: >-
      Number of replicas of each row. With several regions, this is the number per region, or a value for each region:
      `replication: {us: 3, eu: 2}`.
    default: "3"
    assumed: Each keyspace sets its own replication factor, and none is specified
    type: copies
    sources: [{cite: scylla-cl}]
  write_consistency:
    also: [write_consistency_level, consistency.write]
    meaning: How many replicas must have a write before it is acknowledged.
    governs: writes
    default: LOCAL_ONE
    values: [ANY, ONE, TWO, THREE, QUORUM, ALL, LOCAL_QUORUM, EACH_QUORUM, LOCAL_ONE]
    cost: >-
      each write waits for as many replicas as the level requires, and is rejected if
      fewer replicas are up
    examples: [LOCAL_QUORUM, QUORUM]
    sources: [{cite: scylla-cl}]
  read_consistency:
    also: [read_consistency_level, consistency.read]
    meaning: How many replicas must respond to a read.
    default: LOCAL_ONE
    values: [ONE, TWO, THREE, QUORUM, ALL, LOCAL_QUORUM, LOCAL_ONE, SERIAL, LOCAL_SERIAL]
    cost: a read waits for as many replicas as the level requires, and is rejected if fewer are up
    examples: [LOCAL_QUORUM, QUORUM, SERIAL]
    sources: [{cite: scylla-cl}]
  serial_consistency:
    also: [serial_consistency_level]
    meaning: >-
      The scope of consensus for conditional writes (lightweight transactions); empty if writes are not conditional. A
      conditional write that sets no scope uses SERIAL.
    governs: writes
    conditional: SERIAL
    default: ""
    values: ["", SERIAL, LOCAL_SERIAL]
    cost: >-
      a conditional write takes three round trips between replicas instead of one, and is rejected while a majority of
      them is unreachable
    sources: [{cite: scylla-lwt}]
  commitlog_sync:
    meaning: Whether a write is acknowledged before the commit log is flushed (periodic) or after (batch).
    default: periodic
    values: [periodic, batch]
    sources: [{cite: scylla-conf}]
  commitlog_sync_period_in_ms:
    also: [commitlog_sync_period]
    meaning: How often the commit log is fsynced in periodic mode.
    default: "10000"
    sources: [{cite: scylla-conf}]
  auto_bootstrap:
    meaning: >-
      Whether a new node streams its share of the data before serving requests; otherwise it responds as if the rows did
      not exist.
    default: "true"
    values: ["true", "false"]
    sources: [{cite: scylla-conf}]
  hinted_handoff_enabled:
    meaning: Whether writes for a node that is down are stored as hints.
    default: "true"
    values: ["true", "false"]
    examples: ["true"]
    cost: coordinators store the writes that a replica misses, and replay them when it returns
    sources: [{cite: scylla-conf}]
  max_hint_window_in_ms:
    also: [max_hint_window]
    meaning: >-
      Milliseconds for which hints are kept for a node that is down. After that, only a repair delivers the missed
      writes.
    default: "10800000"
    no_effect: Hints help a node catch up sooner after downtime, but no guarantee depends on them.
    sources: [{cite: scylla-conf}]
  write_request_timeout_in_ms:
    also: [write_request_timeout]
    meaning: Milliseconds that a write can take before it times out, leaving the outcome unknown to the client.
    default: "2000"
    no_effect: Estimates use the operation's `timeout`.
    sources: [{cite: scylla-conf}]
  read_request_timeout_in_ms:
    also: [read_request_timeout]
    meaning: Milliseconds that a read can take before it times out.
    default: "5000"
    no_effect: Estimates use the operation's `timeout`.
    sources: [{cite: scylla-conf}]
  gc_grace_seconds:
    meaning: How long tombstones are kept. A replica that is not repaired within this time resurrects deleted rows.
    default: "864000"
    type: count
    cost: tombstones use disk space and slow down reads for longer
    sources: [{cite: scylla-cl}]
  tablets:
    also: [tablets.enabled, enable_tablets, tablets_mode_for_new_keyspaces]
    meaning: Whether a keyspace is split into tablets. This is fixed for the life of the keyspace.
    default: {"2025.1": "true", "2000": "false", "6.0": "true", before: "false"}
    fixed: true
    values: ["true", "false"]
    sources: [{cite: scylla-lwt}]
  tombstone_gc:
    also: [tombstone_gc.mode]
    meaning: >-
      Whether a tombstone is purged after gc_grace_seconds (timeout), or only after it has been repaired (repair).
    default: {"2025.1": repair, "2000": timeout, "6.0": repair, before: timeout}
    default_where: [{when: "store.settings['tablets'] == 'false'", value: timeout}]
    values: [timeout, repair, disabled, immediate]
    sources: [{cite: scylla-cql}]
  durable_writes:
    meaning: Whether a keyspace's writes go to the commit log.
    default: "true"
    values: ["true", "false"]
    cost: each write is also appended to the commit log
    how: "run `ALTER KEYSPACE … WITH durable_writes = VALUE`"
    sources: [{cite: cass-ddl}]
  default_time_to_live:
    meaning: Seconds after which a table's values expire, unless the write sets its own TTL; 0 for never.
    default: "0"
    type: count
    cost: rows use disk space until they are deleted, and existing rows keep their TTL until they are rewritten
    how: "run `ALTER TABLE … WITH default_time_to_live = VALUE`"
    sources: [{cite: scylla-ttl}]
  endpoint_snitch:
    meaning: >-
      How nodes learn their datacenter and rack. The shipped file has SimpleSnitch, which puts all nodes in one rack. If
      this is empty, the analysis treats each region as a datacenter and each zone as a rack.
    default: ""
    fixed: true
    sources: [{cite: scylla-conf}]
  cdc.enabled:
    meaning: Whether a table's changes are captured. If it is not specified, it is assumed to be on where needed.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: each write is also stored in a log table
    sources: [{cite: scylla-cdc}]
tuning: [
  # Addresses and paths
  cluster_name, "seed_provider.*", seeds, "listen_*", "broadcast_*", "rpc_*", storage_port, ssl_storage_port,
  "native_transport_port*", native_transport_max_threads, "native_transport_max_frame_size*",
  native_transport_allow_older_protocols, "native_transport_idle_timeout*", internode_compression, inter_dc_tcp_nodelay,
  saved_caches_directory, "api_*", "prometheus_*", "native_shard_aware_transport_*", maintenance_socket,
  # Security
  "authenticator*", "authorizer*", "role_manager*", "roles_*", "permissions_*", "server_encryption_options.*",
  "client_encryption_options.*", "audit*",
  # Performance
  num_tokens, "concurrent_*", "compaction_throughput*", "compaction_large_*", "memtable*", "commitlog_segment_size*",
  "commitlog_total_space*", "column_index_*", "stream_*", "hinted_handoff_throttle*", smp, memory,
  schema_commitlog_segment_size_in_mb, murmur3_partitioner_ignore_msb_bits, sstable_format,
  # Timeouts, thresholds and diagnostics
  "request_timeout*", "range_request_timeout*", "counter_write_request_timeout*", "cas_contention_timeout*",
  "truncate_request_timeout*", tombstone_warn_threshold, "batch_size_*", strict_is_not_null_in_views,
  # Table options and features
  bloom_filter_fp_chance, "caching.*", comment, "compression.*", min_index_interval, max_index_interval,
  read_repair_chance, dclocal_read_repair_chance, incremental_backups, "snapshot_*", compaction.class,
  "compaction.min_*", "compaction.max_*", "compaction.compaction_window_*", compaction.sstable_size_in_mb,
  # Drivers
  contact_points, local_datacenter, keyspace, keyspace_name, port]
harmless:
  partitioner: [org.apache.cassandra.dht.Murmur3Partitioner, Murmur3Partitioner]
  start_native_transport: "true"
  auto_snapshot: "true"
  crc_check_chance: ["1.0", "1"]
  compaction.enabled: "true"
  commit_failure_policy: [stop, die]
  disk_failure_policy: [stop, stop_paranoid, die]
  developer_mode: "false"
  enable_commitlog: "true"
  unsafe_bypass_fsync: "false"
  consistent_cluster_management: "true"
  force_schema_commit_log: "true"
  data_file_directories: persistent-path
  commitlog_directory: persistent-path
  hints_directory: persistent-path
  commitlog_sync_batch_window_in_ms: 0..2
  # Without a speculative retry, a read waits for a dead replica until the failure detector marks it as down.
  speculative_retry: [ALWAYS, 99p, 95p, 90p, 99PERCENTILE, 99.0PERCENTILE, 95PERCENTILE, 90PERCENTILE, 1ms..200ms]
  workdir: persistent-path
  phi_convict_threshold: "8"
harmless_sources: [{cite: cass-yaml}, {cite: cass-ddl}]
limits:
  flush_interval:
    - when: store.settings['commitlog_sync_period_in_ms'].matches('^[1-9][0-9]*$')
      value: "{store.settings['commitlog_sync_period_in_ms']}ms"
      note: "`commitlog_sync_period_in_ms`"
      sources: [{cite: scylla-conf}]
    - when: store.settings['commitlog_sync_period_in_ms'].matches('^[1-9][0-9]* ?[a-z]+$')
      value: "{store.settings['commitlog_sync_period_in_ms']}"
      note: "`commitlog_sync_period_in_ms`"
      sources: [{cite: scylla-conf}]
profiles:
  - set:
      splits_itself: "true"
      plain_writes_race: "true"
      reads: eventual
      writes: eventual
      isolation: none
      replication: quorum
      flush: interval
      fails_over: any-replica
      loses_acknowledged: node-loss
      minority_writes: accept
      minority_reads: stale
      multi_writer: "true"
      transactions: "false"
      tokens: "false"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: last-writer-wins
      write_quorum: "1"
      read_quorum: "1"
      copies:
        - if: store.region_count > 1 && store.settings['replication.class'] != 'SimpleStrategy'
          say: "{int(store.settings['replication_factor']) * store.region_count}"
        - say: "{int(store.settings['replication_factor'])}"
    why: >-
      Any replica accepts writes. Among concurrent writes, the highest timestamp wins for each cell. At the lowest
      consistency levels, one replica is enough to acknowledge a write.
    sources: [{cite: scylla-cl}, {cite: scylla-lwt}]
  - when: store.settings['write_consistency'] == 'ANY'
    set: {write_needs: "0"}
    why: >-
      If no replica is up, the coordinator stores a hint and acknowledges the write. The write cannot be read until the
      hint is delivered.
    sources: [{cite: scylla-cl}]
  - when: store.settings['write_consistency'] == 'LOCAL_ONE' && store.settings['replication.class'] != 'SimpleStrategy'
    set: {quorum_copies: "{store.settings['replication_factor']}"}
    why: A replica in the writer's region must respond.
    sources: [{cite: scylla-cl}]
  - when: store.settings['read_consistency'].startsWith('LOCAL_') && store.settings['replication.class'] != 'SimpleStrategy'
    set: {read_quorum_copies: "{store.settings['replication_factor']}"}
    why: Only replicas in the reader's region respond.
    sources: [{cite: scylla-cl}]
  - when: store.settings['write_consistency'] in ['TWO', 'THREE']
    set:
      write_quorum:
        - if: store.settings['write_consistency'] == 'TWO'
          say: "2"
        - say: "3"
      loses_acknowledged: power-loss
    why: A write is on more than one replica when it is acknowledged.
    sources: [{cite: scylla-cl}]
  - when: store.settings['write_consistency'] == 'LOCAL_QUORUM'
    set:
      write_quorum: "{int(store.settings['replication_factor']) / 2 + 1}"
      quorum_copies: "{store.settings['replication_factor']}"
      loses_acknowledged: power-loss
      minority_writes:
        - if: store.region_count > 1
          say: accept
        - say: refuse
    why: >-
      A write is on a majority of the replicas in the writer's region when it is acknowledged. Each region accepts
      writes independently.
    sources: [{cite: scylla-cl}]
  - when: store.settings['write_consistency'] in ['QUORUM', 'EACH_QUORUM']
    set: {write_quorum: majority, loses_acknowledged: power-loss, minority_writes: refuse}
    why: A write is on a majority of all replicas when it is acknowledged.
    sources: [{cite: scylla-cl}]
  # A majority in each region, expressed as the total replica count that guarantees one in every region.
  - when: store.settings['write_consistency'] == 'EACH_QUORUM' && store.region_count > 1
    set: {write_quorum: "{int(store.settings['replication_factor']) * (store.region_count - 1) + int(store.settings['replication_factor']) / 2 + 1}"}
    why: A majority of the replicas in every region must respond. If any region is unavailable, writes are rejected.
    sources: [{cite: scylla-cl}]
  - when: store.settings['write_consistency'] == 'ALL'
    set: {write_quorum: all, loses_acknowledged: power-loss, minority_writes: refuse}
    why: A write is on every replica when it is acknowledged. Writes fail if one replica is down.
    sources: [{cite: scylla-cl}]
  - when: store.settings['read_consistency'] in ['TWO', 'THREE']
    set:
      read_quorum:
        - if: store.settings['read_consistency'] == 'TWO'
          say: "2"
        - say: "3"
    why: More than one replica responds to each read.
    sources: [{cite: scylla-cl}]
  - when: store.settings['read_consistency'] in ['LOCAL_QUORUM', 'LOCAL_SERIAL']
    set: {read_quorum: "{int(store.settings['replication_factor']) / 2 + 1}"}
    why: A majority of the replicas in the reader's region responds to each read.
    sources: [{cite: scylla-cl}]
  - when: store.settings['read_consistency'] in ['QUORUM', 'SERIAL']
    set: {read_quorum: majority, minority_reads: refuse}
    why: A majority of all replicas responds to each read.
    sources: [{cite: scylla-cl}]
  - when: store.settings['read_consistency'] == 'ALL'
    set: {read_quorum: all, minority_reads: refuse}
    why: Every replica responds to each read. Reads fail if one replica is down.
    sources: [{cite: scylla-cl}]
  - when:
      - store.settings['write_consistency'] == 'ALL' || store.settings['read_consistency'] == 'ALL'
      # A write at ANY can exist only as a hint, which no read sees.
      - store.settings['write_consistency'] != 'ANY'
    set: {reads: regular + read-your-writes + monotonic-reads, writes: regular}
    why: >-
      Either writes or reads wait for all replicas, so a read sees the last acknowledged write. Concurrent writes still
      overwrite each other, and a failed write may become visible later.
    sources: [{cite: scylla-cl}]
  - when:
      - store.settings['write_consistency'] in ['QUORUM', 'EACH_QUORUM']
      - store.settings['read_consistency'] in ['QUORUM', 'SERIAL']
    set: {reads: regular + read-your-writes + monotonic-reads, writes: regular}
    why: >-
      Writes and reads each wait for a majority of all replicas. These quorums overlap, so a read sees the last
      acknowledged write. Concurrent writes still overwrite each other, and a failed write may become visible later.
    sources: [{cite: scylla-cl}]
  - when:
      - store.settings['write_consistency'] == 'EACH_QUORUM'
      - store.settings['read_consistency'] == 'LOCAL_QUORUM'
    set: {reads: regular + read-your-writes + monotonic-reads, writes: regular}
    why: >-
      A write reaches a majority in every region, so it overlaps with a read quorum in any one region. Concurrent writes
      still overwrite each other, and a failed write may become visible later.
    sources: [{cite: scylla-cl}]
  - when:
      - store.region_count <= 1 && store.settings['write_consistency'] != 'ANY'
      - >-
        sum([store.settings['write_consistency'], store.settings['read_consistency']].map(level, double(level.endsWith('ONE') ?
        1 : level == 'TWO' ? 2 : level == 'THREE' ? 3 : int(store.settings['replication_factor']) / 2 + 1))) >
        double(int(store.settings['replication_factor']))
    set: {reads: regular + read-your-writes + monotonic-reads, writes: regular}
    why: >-
      The write and read quorums add up to more than the replication factor, so a read sees the last acknowledged write.
      Concurrent writes still overwrite each other, and a failed write may become visible later.
    sources: [{cite: scylla-cl}]
  - when:
      - store.settings['read_consistency'] in ['ONE', 'LOCAL_ONE']
      - int(store.settings['replication_factor']) > 1
      - >-
        store.settings['write_consistency'] == 'ALL' || store.region_count <= 1 && (store.settings['replication_factor'] == '2' &&
        store.settings['write_consistency'].matches('TWO|QUORUM') || store.settings['replication_factor'] == '3' &&
        store.settings['write_consistency'] == 'THREE')
    set: {reads: regular + read-your-writes}
    why: >-
      Every replica has each acknowledged write. An in-flight or failed write is on only some replicas, so a later read
      can return an older value than an earlier read did.
    sources: [{cite: scylla-cl}]
  - when:
      - store.region_count > 1
      - store.settings['write_consistency'] == 'LOCAL_QUORUM'
      - store.settings['read_consistency'] in ['LOCAL_QUORUM', 'LOCAL_SERIAL']
    set: {region_reads: read-your-writes + monotonic-reads}
    why: Within one region, read and write quorums overlap in at least one replica.
    sources: [{cite: scylla-cl}]
  - when: >-
      store.settings['serial_consistency'] == 'SERIAL' ||
      store.settings['serial_consistency'] == 'LOCAL_SERIAL' && (store.region_count <= 1 || store.has_one_writing_region)
    set: {writes: linearizable, conflicts: reject, loses_acknowledged: power-loss, minority_writes: refuse}
    why: >-
      Conditional writes use Paxos within a single partition. The guarantee holds only if no unconditional write touches
      the same cells.
    sources: [{cite: scylla-lwt}]
  # Paxos needs a majority within its scope, regardless of the write consistency level.
  - when:
      - store.settings['serial_consistency'] == 'SERIAL'
      - "!(store.settings['write_consistency'] in ['ALL', 'EACH_QUORUM'])"
    set: {write_quorum: majority, quorum_copies: all, write_needs: majority}
    why: Each conditional write requires agreement from a majority of all replicas, across all regions.
    sources: [{cite: scylla-lwt}]
  - when:
      - store.settings['serial_consistency'] == 'LOCAL_SERIAL'
      - store.settings['write_consistency'] in ['ANY', 'ONE', 'TWO', 'LOCAL_QUORUM', 'LOCAL_ONE']
    set:
      write_quorum: "{int(store.settings['replication_factor']) / 2 + 1}"
      quorum_copies: "{store.settings['replication_factor']}"
      write_needs: "{int(store.settings['replication_factor']) / 2 + 1}"
      loses_acknowledged: power-loss
    why: Each conditional write requires agreement from a majority of the replicas in the writer's region.
    sources: [{cite: scylla-lwt}]
  - when: store.settings['serial_consistency'] != ''
    set: {write_rounds: "3"}
    why: Paxos takes three round trips between replicas, because the first one also returns the existing row.
    sources: [{cite: scylla-lwt}]
  - when: store.settings['read_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
    set: {read_rounds: "2"}
    why: A serial read goes through consensus like a conditional write, but without a commit.
    sources: [{cite: scylla-lwt}]
  - when:
      - store.settings['serial_consistency'] == 'SERIAL'
      - store.settings['read_consistency'] == 'SERIAL'
    set: {reads: linearizable}
    why: A serial read completes any in-progress Paxos round before responding.
    sources: [{cite: scylla-lwt}]
  - when:
      - store.region_count <= 1
      - store.settings['serial_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
      - store.settings['read_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
    set: {reads: linearizable}
    why: A serial read completes any in-progress Paxos round before responding.
    sources: [{cite: scylla-lwt}]
  - when: store.settings['commitlog_sync'] == 'batch'
    set: {flush: each-write}
    why: A replica acknowledges a write only after its commit log is on disk.
    sources: [{cite: scylla-conf}]
  - when:
      - store.settings['commitlog_sync'] == 'batch'
      - "!(store.settings['write_consistency'] in ['ANY', 'ONE', 'LOCAL_ONE'])"
    set: {loses_acknowledged: "no"}
    why: A write is on disk on more than one replica when it is acknowledged.
    sources: [{cite: scylla-conf}]
  - when: store.region_count > 1 && !store.has_one_writing_region && store.settings['serial_consistency'] == 'LOCAL_SERIAL'
    set: {compare_and_set: "false"}
    why: >-
      Each region runs Paxos among its own replicas only, so two regions can both accept conflicting conditional writes.
    sources: [{cite: scylla-cl}]
  - when: store.settings['serial_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
    set: {loses_acknowledged: "no"}
    why: The state of a conditional write is flushed to the commit log before the write is acknowledged.
    sources: [{cite: scylla-lwt}]
  - set: {keeps_fields: "true", writer_stamps: "true"}
    why: >-
      Conflicts are resolved per cell by last write wins, using a timestamp that the writer can supply (USING
      TIMESTAMP).
    sources: [{cite: scylla-cql}]
  - when: store.nodes == 1 || store.settings['replication_factor'] == '1' && store.region_count <= 1
    set: {loses_acknowledged: node-loss}
    why: Each row has a single replica, which is lost if its node is lost, regardless of the write consistency level.
    sources: [{cite: scylla-cl}]
  - when: store.settings['auto_bootstrap'] == 'false'
    set: {reads: eventual}
    why: >-
      A joining node serves requests before it has its rows, so even a quorum read can temporarily miss an acknowledged
      write.
    sources: [{cite: scylla-conf}]
  - when: store.settings['durable_writes'] == 'false'
    set:
      flush: none
      loses_acknowledged:
        - if: >-
            store.nodes == 1 || store.settings['replication_factor'] == '1' && store.region_count <= 1 ||
            store.settings['write_consistency'] in ['ANY', 'ONE', 'LOCAL_ONE']
          say: process-crash
        - say: power-loss
    why: Writes skip the commit log, so a replica has them only in memory until it flushes the memtable.
    sources: [{cite: cass-ddl}]
  - when: store.settings['default_time_to_live'].matches('^[1-9][0-9]*$')
    set: {keeps_for: "{store.settings['default_time_to_live']}s"}
    why: A value expires this long after it is written, unless the write sets its own TTL.
    sources: [{cite: scylla-ttl}]
refuses:
  - when:
      - store.region_count == 1
      - any:
          - "'TWO' in [store.settings['write_consistency'], store.settings['read_consistency']] && store.copies < 2"
          - "'THREE' in [store.settings['write_consistency'], store.settings['read_consistency']] && store.copies < 3"
    what: the consistency level requires more replicas than a row has, so every request at that level is rejected
    instead: >-
      Increase the replication factor of {store.name}, or use QUORUM, which adapts to the actual number of replicas.
    sources: [{cite: scylla-cl}]
  - when:
      - store.settings['tablets'] == 'true' && !version_at_least(store.version, '2025.4')
      - store.settings['serial_consistency'] != '' || store.writers.exists(o, known(o.guard) && o.guard == 'compare-and-set')
    what: >-
      before 2025.4, a keyspace with tablets does not support conditional writes, and in 6.0 and later new keyspaces use
      tablets
    instead: Upgrade {store.name} to 2025.4, or create the keyspace with tablets disabled.
    sources: [{cite: scylla-lwt}]
hazards:
  - when: store.settings['durable_writes'] == 'false' && store.role == 'source-of-truth' && store.holds_originals
    what: with `durable_writes = false`, writes skip the commit log, so a replica that crashes loses its unflushed writes
    instead: Run `ALTER KEYSPACE … WITH durable_writes = true` on {store.name}.
    breaks: [data_loss]
    sources: [{cite: cass-ddl}]
  # A short grace period is sound for rows that only expire, because every replica has their TTL.
  - when:
      - >-
        store.settings['tombstone_gc'] == 'immediate' ||
        store.settings['tombstone_gc'] == 'timeout' && int(store.settings['gc_grace_seconds']) < 10800
      - store.copies > 1 && store.nodes != 1
      - >-
        store.data.exists(d, d.writers.exists(o, o.deleted.exists(x, x.name == d.name)) ||
        !known(d.expires_after) && store.settings['default_time_to_live'] == '0')
    what: tombstones can be purged within 3 hours, so a replica that misses a delete in a short outage restores the row
    instead: Set the `tombstone_gc` mode to `repair` on {store.name}, and run repairs regularly.
    sources: [{cite: scylla-repair}]
  - when:
      - store.settings['default_time_to_live'] != '0' && store.role == 'source-of-truth'
      - >-
        store.data.exists(d, !d.is_disposable && !known(d.keep_for) &&
        (known(d.expires_after) ? d.expires_after > store.keeps_for : store.holds_originals))
    what: "`default_time_to_live` deletes rows after {store.keeps_for}, although the spec does not let them expire by then"
    instead: >-
      Set `default_time_to_live = 0` on {store.name}, and rewrite the existing rows. If the expiry is intended, declare
      `expires_after` on the data.
    sources: [{cite: scylla-ttl}]
  - when:
      - store.settings['endpoint_snitch'].endsWith('SimpleSnitch')
      - any:
          - store.region_count > 1 && store.settings['replication.class'] != 'SimpleStrategy'
          - >-
            store.zone_count > 1 && store.nodes > store.zone_count && store.nodes > store.copies &&
            store.operations.exists(o, known(o.requirements.survive) && o.requirements.survive in ['zone', 'region'])
    what: SimpleSnitch puts all nodes in one rack of one datacenter, so replicas are not spread across zones or regions
    instead: >-
      Migrate {store.name} to new datacenters that use `endpoint_snitch: GossipingPropertyFileSnitch`, with one rack per
      zone. Changing the rack of an existing node can lose data.
    breaks: [survive]
    sources: [{cite: scylla-conf}]
  - when:
      - store.settings['replication.class'] == 'SimpleStrategy'
      - store.nodes > store.zone_count && store.zone_count > 1 && store.nodes > store.copies
      - store.operations.exists(o, known(o.requirements.survive) && o.requirements.survive in ['zone', 'region'])
    what: SimpleStrategy ignores racks, so one zone can hold most or all of a row's replicas
    instead: Migrate the keyspaces of {store.name} to `NetworkTopologyStrategy`, with one rack per zone, and run a full repair.
    breaks: [survive]
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['hinted_handoff_enabled'] == 'false' && store.copies > 1 && store.nodes != 1
      - store.settings['read_consistency'] in ['ONE', 'LOCAL_ONE'] && store.settings['write_consistency'] != 'ALL'
      - size(store.readers) > 0
    what: hinted handoff is disabled, so a replica that missed writes serves stale rows until the next repair
    instead: "Set `hinted_handoff_enabled: true` on {store.name}."
    breaks: [staleness]
    for: readers
    sources: [{cite: scylla-conf}]
  - when: store.settings['cdc.enabled'] == 'false'
    operations: store.writers.filter(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: change data capture is off, so no event is published
    instead: Set `cdc.enabled=true` on the tables of {store.name}.
    breaks: [atomicity]
    sources: [{cite: scylla-cdc}]
reports:
  - when: "!version_at_least(store.version, '4.3')"
    what: >-
      even in a healthy cluster, conditional writes could suffer split brain before 4.2, and batches of them could lose
      rows before 4.3
    instead: Upgrade {store.name} to 4.3 or later. Membership changes during faults remained a risk after that.
    sources: [{cite: jep-scylla}]
snippets:
  - settings: [write_consistency]
    language: java
    first: // In the client, for each write that this setting covers.
    code: write = write.setConsistencyLevel(ConsistencyLevel.VALUE);
  - settings: [read_consistency]
    language: java
    first: // In the client, for each read that this setting covers.
    code: read = read.setConsistencyLevel(ConsistencyLevel.VALUE);
  - settings: ["serial_consistency: SERIAL", "serial_consistency: LOCAL_SERIAL"]
    language: java
    first: // Applies only to conditional statements, such as INSERT ... IF NOT EXISTS.
    code: statement = statement.setSerialConsistencyLevel(ConsistencyLevel.VALUE);
