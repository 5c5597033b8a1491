product: cassandra
name: Apache Cassandra
kind: leaderless wide-column store
family: key-value
managed: offered
interface: cassandra
oldest: "3.0"
voters: {least: "3", advised: 3 per region}
failover_takes: none needed
support:
  ends: {"3.0": 2024-09, "3.11": 2024-09}
  sources: [{cite: endoflife, at: apache-cassandra}]
capabilities:
  leader: {has: false, sources: [{cite: cass-dyn}]}
  row_locks: {has: false, sources: [{cite: cass-cql}, {cite: cass-guar}]}
  unique_constraints: {has: false, sources: [{cite: cass-dyn}, {cite: cass-guar}]}
  conditional_writes:
    called: "a lightweight transaction (`IF` or `IF NOT EXISTS`)"
    sources: [{cite: cass-cql}, {cite: cass-guar}]
  transactions: {called: a `BATCH` within one partition, sources: [{cite: cass-cql}]}
  outbox:
    has: true
    called: "an outbox row in the same logged `BATCH`"
    # A conditional batch is limited to one partition of one table, and a logged batch cannot update a counter.
    not_with: [conditional-write, counter]
    otherwise: change data capture (CDC) or, for a conditional write, an event row in the same table and partition
    sources: [{cite: cass-cql}, {cite: cass-guar}, {cite: cass-batch}]
  strong_reads: {has: true, called: '`QUORUM` for both reads and writes', sources: [{cite: cass-dyn}]}
pitfalls:
  - when: store.settings['commitlog_sync'] == 'periodic'
    say: >-
      With commitlog_sync periodic (the default), a replica acknowledges a write before it is on disk, and fsyncs every
      10 s unless configured otherwise. Replicas that lose power together can lose the write at any consistency level.
      commitlog_sync batch waits for the fsync.
    sources: [{cite: cass-conf}]
  - when:
      - store.zone_count == 2 && store.region_count < 2
      - store.copies > 1
    say: >-
      With two zones, one zone holds at least half of a row's replicas. If that zone fails, QUORUM (the usual fix for
      stale reads) fails for that row. To survive a zone outage, keep three replicas in three zones, and map each zone
      to a rack under NetworkTopologyStrategy.
    sources: [{cite: cass-dyn}]
  - when: store.copies > 1
    say: >-
      By default, hints cover only 3 hours of node downtime. Repair every node within gc_grace_seconds (10 days by
      default), or deleted rows can reappear. Increasing the replication factor also requires a full repair.
    sources: [{cite: cass-ops}, {cite: cass-conf}]
  - say: >-
      A write that timed out may have been applied, and a retried counter update can be counted twice. A logged batch
      eventually completes, but readers can see it partially applied unless it is limited to one partition.
    sources: [{cite: cass-cql}]
settings:
  replication.class:
    meaning: Whether the replication factor applies per region (NetworkTopologyStrategy) or to the whole cluster.
    default: NetworkTopologyStrategy
    assumed: Each keyspace must name a replication strategy, and none is specified
    fixed: true
    values: [NetworkTopologyStrategy, SimpleStrategy]
    spellings: {org.apache.cassandra.locator.NetworkTopologyStrategy: NetworkTopologyStrategy, org.apache.cassandra.locator.SimpleStrategy: SimpleStrategy}
    sources: [{cite: cass-dyn}]
  replication_factor:
    also: [replication.factor, rf, replication]
    meaning: >-
      Number of replicas of each row. With several regions, this is the number per region, or a value for each region:
      `replication: {us: 3, eu: 2}`.
    default: "3"
    assumed: >-
      The replication factor is not specified. Cassandra does not default to 3; a keyspace that omits the factor gets
      default_keyspace_rf, which is 1
    type: copies
    sources: [{cite: cass-dyn}, {cite: cass-config}]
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
    sources: [{cite: cass-dyn}]
  read_consistency:
    also: [read_consistency_level, consistency.read]
    meaning: How many replicas must respond to a read.
    default: LOCAL_ONE
    values: [ONE, TWO, THREE, QUORUM, ALL, LOCAL_QUORUM, EACH_QUORUM, LOCAL_ONE, SERIAL, LOCAL_SERIAL]
    cost: a read waits for as many replicas as the level requires, and is rejected if fewer are up
    examples: [LOCAL_QUORUM, QUORUM, SERIAL]
    sources: [{cite: cass-dyn}]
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
      each affected write becomes conditional (IF …), takes four round trips between replicas instead of one (two with
      Paxos v2), and is rejected while a majority of replicas is unreachable
    sources: [{cite: cass-guar}]
  paxos_variant:
    meaning: >-
      The Paxos implementation for conditional writes and serial reads; v2 halves the round trips and requires regular
      Paxos repairs.
    default: v1
    values: [v1_without_linearizable_reads_or_rejected_writes, v1, v2_without_linearizable_reads_or_rejected_writes, v2_without_linearizable_reads, v2]
    sources: [{cite: cass-paxos}]
  commitlog_sync:
    meaning: Whether a write is acknowledged before the commit log is fsynced (periodic) or after (batch, group).
    default: periodic
    values: [periodic, batch, group]
    examples: [periodic, batch]
    sources: [{cite: cass-dyn}]
  commitlog_sync_period_in_ms:
    also: [commitlog_sync_period]
    meaning: How often the commit log is fsynced in periodic mode.
    default: "10000"
    sources: [{cite: cass-dyn}]
  commitlog_sync_group_window:
    also: [commitlog_sync_group_window_in_ms]
    meaning: How long a write may wait for the next flush in group mode.
    default: 1000ms
    type: time
    examples: [10ms]
    cost: fewer writes share an fsync
    sources: [{cite: cass-conf}]
  auto_bootstrap:
    meaning: >-
      Whether a new node streams its share of the data before serving requests; otherwise it responds as if the rows did
      not exist.
    default: "true"
    values: ["true", "false"]
    sources: [{cite: cass-conf}]
  hinted_handoff_enabled:
    meaning: Whether writes for a node that is down are stored as hints.
    default: "true"
    values: ["true", "false"]
    examples: ["true"]
    cost: coordinators store the writes that a replica misses, and replay them when it returns
    sources: [{cite: cass-conf}]
  max_hint_window:
    also: [max_hint_window_in_ms]
    meaning: How long hints are stored for a node that is down; beyond that, only a repair delivers the missed writes.
    default: 3h
    no_effect: Hints help a node catch up sooner after downtime, but no guarantee depends on them.
    sources: [{cite: cass-conf}]
  write_request_timeout:
    also: [write_request_timeout_in_ms]
    meaning: The write timeout, after which the client does not know the outcome.
    default: 2000ms
    no_effect: Estimates use the operation's `timeout`.
    sources: [{cite: cass-conf}]
  read_request_timeout:
    also: [read_request_timeout_in_ms]
    meaning: The read timeout.
    default: 5000ms
    no_effect: Estimates use the operation's `timeout`.
    sources: [{cite: cass-conf}]
  phi_convict_threshold:
    meaning: How certain the failure detector must be before it marks a node as down.
    default: "8"
    no_effect: >-
      Writes go to all replicas, and a read's speculative retry goes to another one, so neither waits for the detector.
    sources: [{cite: cass-conf}]
  gc_grace_seconds:
    meaning: How long tombstones are kept. A replica that is not repaired within this time resurrects deleted rows.
    default: "864000"
    type: count
    cost: tombstones use disk space and slow down reads for longer
    sources: [{cite: cass-dyn}]
  read_repair:
    meaning: Whether a read that finds inconsistent replicas repairs them before responding (BLOCKING).
    default: BLOCKING
    values: [BLOCKING, NONE]
    cost: a read that finds a mismatch waits for a write, and can make part of a batch visible
    sources: [{cite: cass-repair}]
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
    sources: [{cite: cass-ddl}]
  endpoint_snitch:
    meaning: >-
      How nodes learn their datacenter and rack. The shipped file has SimpleSnitch, which puts all nodes in one rack. If
      this is empty, the analysis treats each region as a datacenter and each zone as a rack.
    default: ""
    fixed: true
    sources: [{cite: cass-conf}]
  disk_failure_policy:
    meaning: How a node responds to the failure of a data disk. The default is that of the shipped file.
    default: stop
    values: [die, stop_paranoid, stop, best_effort, ignore]
    examples: [stop]
    cost: a node with one failed disk stops serving requests
    sources: [{cite: cass-conf}]
  cdc_enabled:
    meaning: Whether a node captures changes. If it is not specified, it is assumed to be on where needed.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: writes are rejected if the consumer falls too far behind
    sources: [{cite: cass-cdc}]
  cdc:
    meaning: Whether a table's changes are captured. If it is not specified, it is assumed to be on where needed.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: writes are rejected if the consumer falls too far behind
    sources: [{cite: cass-cdc}]
tuning: [
  # Addresses and paths
  cluster_name, "seed_provider.*", seeds, "listen_*", "broadcast_*", "rpc_*", storage_port, ssl_storage_port,
  "native_transport_port*", native_transport_max_threads, native_transport_flush_in_batches_legacy,
  "native_transport_max_frame_size*", native_transport_allow_older_protocols, "native_transport_idle_timeout*",
  internode_compression, inter_dc_tcp_nodelay, saved_caches_directory, start_rpc, "thrift_*",
  # Security
  "authenticator*", "authorizer*", "role_manager*", "roles_*", "permissions_*", "server_encryption_options.*",
  "client_encryption_options.*", "audit*", "credentials_*", "network_authorizer*", "cidr_authorizer*",
  "crypto_provider.*", "transparent_data_encryption_options.*",
  # Performance
  num_tokens, "concurrent_*", "compaction_throughput*", "compaction_large_*", "memtable*", "commitlog_segment_size*",
  "commitlog_total_space*", "column_index_*", "stream_*", "hinted_handoff_throttle*", "allocate_tokens_*",
  "key_cache_*", "row_cache_*", "counter_cache_*", "prepared_statements_cache_*", "file_cache_*", "index_summary_*",
  "trickle_fsync*", disk_access_mode, disk_optimization_strategy, commitlog_disk_access_mode, "commitlog_compression.*",
  "sstable*", uuid_sstable_identifiers_enabled, storage_compatibility_mode, max_hints_delivery_threads,
  "max_hints_file_size*", auto_hints_cleanup_enabled, "batchlog_replay_throttle*", "dynamic_snitch_*",
  # Timeouts, thresholds and diagnostics
  "request_timeout*", "range_request_timeout*", "counter_write_request_timeout*", "cas_contention_timeout*",
  "truncate_request_timeout*", tombstone_warn_threshold, "batch_size_*", internode_timeout, cross_node_timeout,
  tombstone_failure_threshold, compaction_tombstone_warning_threshold, "unlogged_batch_*",
  "replica_filtering_protection.*", "slow_query_log_timeout*", "gc_warn_threshold*", "gc_log_threshold*",
  "trace_type_*", diagnostic_events_enabled, "repaired_data_tracking_*", report_unconfirmed_repaired_data_mismatches,
  # Table options and features
  bloom_filter_fp_chance, "caching.*", comment, "compression.*", min_index_interval, max_index_interval,
  read_repair_chance, dclocal_read_repair_chance, incremental_backups, "snapshot_*", compaction.class,
  "compaction.min_*", "compaction.max_*", "compaction.compaction_window_*", compaction.sstable_size_in_mb,
  compaction.scaling_parameters, additional_write_policy, user_defined_functions_enabled, enable_user_defined_functions,
  scripted_user_defined_functions_enabled, enable_scripted_user_defined_functions, sasi_indexes_enabled,
  enable_sasi_indexes, drop_compact_storage_enabled, enable_drop_compact_storage,
  # Drivers
  contact_points, local_datacenter, keyspace, keyspace_name, port]
harmless:
  partitioner: [org.apache.cassandra.dht.Murmur3Partitioner, Murmur3Partitioner]
  start_native_transport: "true"
  auto_snapshot: "true"
  crc_check_chance: ["1.0", "1"]
  compaction.enabled: "true"
  commit_failure_policy: [stop, die]
  materialized_views_enabled: "false"
  enable_materialized_views: "false"
  transient_replication_enabled: "false"
  enable_transient_replication: "false"
  data_file_directories: persistent-path
  commitlog_directory: persistent-path
  hints_directory: persistent-path
  commitlog_sync_batch_window_in_ms: 0..2
  # Without a speculative retry, a read waits for a dead replica until the failure detector marks it as down.
  speculative_retry: [ALWAYS, 99p, 95p, 90p, 99PERCENTILE, 99.0PERCENTILE, 95PERCENTILE, 90PERCENTILE, 1ms..200ms]
  dynamic_snitch: "true"
  cdc_raw_directory: persistent-path
  hints_flush_period: 1ms..10s
  hints_flush_period_in_ms: 1..10000
  max_hints_size_per_host: 0MiB
  native_transport_rate_limiting_enabled: "false"
  native_transport_max_concurrent_connections: "-1"
  native_transport_max_concurrent_connections_per_ip: "-1"
  native_transport_max_requests_per_second: 1000000..
harmless_sources: [{cite: cass-yaml}, {cite: cass-ddl}]
limits:
  flush_interval:
    - when: store.settings['commitlog_sync_period_in_ms'].matches('^[1-9][0-9]*$')
      value: "{store.settings['commitlog_sync_period_in_ms']}ms"
      note: "`commitlog_sync_period_in_ms`"
      sources: [{cite: cass-dyn}]
    - when: store.settings['commitlog_sync_period_in_ms'].matches('^[1-9][0-9]* ?[a-z]+$')
      value: "{store.settings['commitlog_sync_period_in_ms']}"
      note: "`commitlog_sync_period_in_ms`"
      sources: [{cite: cass-dyn}]
profiles:
  - set:
      history: log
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
    sources: [{cite: cass-dyn}, {cite: cass-guar}]
  - when: store.settings['write_consistency'] == 'ANY'
    set: {write_needs: "0"}
    why: >-
      If no replica is up, the coordinator stores a hint and acknowledges the write. The write cannot be read until the
      hint is delivered.
    sources: [{cite: cass-dyn}]
  - when: store.settings['write_consistency'] == 'LOCAL_ONE' && store.settings['replication.class'] != 'SimpleStrategy'
    set: {quorum_copies: "{store.settings['replication_factor']}"}
    why: A replica in the writer's region must respond.
    sources: [{cite: cass-dyn}]
  - when: store.settings['read_consistency'].startsWith('LOCAL_') && store.settings['replication.class'] != 'SimpleStrategy'
    set: {read_quorum_copies: "{store.settings['replication_factor']}"}
    why: Only replicas in the reader's region respond.
    sources: [{cite: cass-dyn}]
  - when: store.settings['write_consistency'] in ['TWO', 'THREE']
    set:
      write_quorum:
        - if: store.settings['write_consistency'] == 'TWO'
          say: "2"
        - say: "3"
      loses_acknowledged: power-loss
    why: A write is on more than one replica when it is acknowledged.
    sources: [{cite: cass-dyn}]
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
    sources: [{cite: cass-dyn}]
  - when: store.settings['write_consistency'] in ['QUORUM', 'EACH_QUORUM']
    set: {write_quorum: majority, loses_acknowledged: power-loss, minority_writes: refuse}
    why: A write is on a majority of all replicas when it is acknowledged.
    sources: [{cite: cass-dyn}]
  # A majority in each region, expressed as the total replica count that guarantees one in every region.
  - when: store.settings['write_consistency'] == 'EACH_QUORUM' && store.region_count > 1
    set: {write_quorum: "{int(store.settings['replication_factor']) * (store.region_count - 1) + int(store.settings['replication_factor']) / 2 + 1}"}
    why: A majority of the replicas in every region must respond. If any region is unavailable, writes are rejected.
    sources: [{cite: cass-dyn}]
  - when: store.settings['write_consistency'] == 'ALL'
    set: {write_quorum: all, loses_acknowledged: power-loss, minority_writes: refuse}
    why: A write is on every replica when it is acknowledged. Writes fail if one replica is down.
    sources: [{cite: cass-dyn}]
  - when: store.settings['read_consistency'] in ['TWO', 'THREE']
    set:
      read_quorum:
        - if: store.settings['read_consistency'] == 'TWO'
          say: "2"
        - say: "3"
    why: More than one replica responds to each read.
    sources: [{cite: cass-dyn}]
  - when: store.settings['read_consistency'] in ['LOCAL_QUORUM', 'LOCAL_SERIAL']
    set: {read_quorum: "{int(store.settings['replication_factor']) / 2 + 1}"}
    why: A majority of the replicas in the reader's region responds to each read.
    sources: [{cite: cass-dyn}]
  - when: store.settings['read_consistency'] in ['QUORUM', 'EACH_QUORUM', 'SERIAL']
    set: {read_quorum: majority, minority_reads: refuse}
    why: A majority of all replicas responds to each read.
    sources: [{cite: cass-dyn}]
  - when: store.settings['read_consistency'] == 'ALL'
    set: {read_quorum: all, minority_reads: refuse}
    why: Every replica responds to each read. Reads fail if one replica is down.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['write_consistency'] == 'ALL' || store.settings['read_consistency'] == 'ALL'
      # A write at ANY can exist only as a hint, which no read sees.
      - store.settings['write_consistency'] != 'ANY'
    set: &overlap
      writes: regular
      reads:
        - if: store.settings['read_repair'] == 'NONE' && store.settings['replication_factor'] != '1'
          say: regular + read-your-writes
        - say: regular + read-your-writes + monotonic-reads
    why: >-
      Either writes or reads wait for all replicas, so a read sees the last acknowledged write. Concurrent writes still
      overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['write_consistency'] in ['QUORUM', 'EACH_QUORUM']
      - store.settings['read_consistency'] in ['QUORUM', 'EACH_QUORUM', 'SERIAL']
    set: *overlap
    why: >-
      Writes and reads each wait for a majority of all replicas. These quorums overlap, so a read sees the last
      acknowledged write. Concurrent writes still overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['write_consistency'] == 'EACH_QUORUM'
      - store.settings['read_consistency'] == 'LOCAL_QUORUM'
    set: *overlap
    why: >-
      A write reaches a majority in every region, so it overlaps with a read quorum in any one region. Concurrent writes
      still overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['write_consistency'] == 'LOCAL_QUORUM'
      - store.settings['read_consistency'] == 'EACH_QUORUM'
    set: *overlap
    why: >-
      A read reaches a majority in every region, so it overlaps with the local quorum that has the write. Concurrent
      writes still overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count <= 1 && store.settings['write_consistency'] != 'ANY'
      - >-
        sum([store.settings['write_consistency'], store.settings['read_consistency']].map(level, double(level.endsWith('ONE') ?
        1 : level == 'TWO' ? 2 : level == 'THREE' ? 3 : int(store.settings['replication_factor']) / 2 + 1))) >
        double(int(store.settings['replication_factor']))
    set: *overlap
    why: >-
      The write and read quorums add up to more than the replication factor, so a read sees the last acknowledged write.
      Concurrent writes still overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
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
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count > 1
      - store.settings['write_consistency'] == 'LOCAL_QUORUM'
      - store.settings['read_consistency'] in ['LOCAL_QUORUM', 'LOCAL_SERIAL']
    set:
      region_reads:
        - if: store.settings['read_repair'] == 'NONE'
          say: read-your-writes
        - say: read-your-writes + monotonic-reads
    why: Within one region, read and write quorums overlap in at least one replica.
    sources: [{cite: cass-dyn}]
  - when: >-
      store.settings['serial_consistency'] == 'SERIAL' ||
      store.settings['serial_consistency'] == 'LOCAL_SERIAL' && (store.region_count <= 1 || store.has_one_writing_region)
    set: {writes: linearizable, conflicts: reject, loses_acknowledged: power-loss, minority_writes: refuse}
    why: >-
      Conditional writes use Paxos within a single partition. The guarantee holds only if no unconditional write touches
      the same cells.
    sources: [{cite: cass-guar}]
  # Paxos needs a majority within its scope, regardless of the write consistency level.
  - when:
      - store.settings['serial_consistency'] == 'SERIAL'
      - "!(store.settings['write_consistency'] in ['ALL', 'EACH_QUORUM'])"
    set: {write_quorum: majority, quorum_copies: all, write_needs: majority}
    why: Each conditional write requires agreement from a majority of all replicas, across all regions.
    sources: [{cite: cass-guar}]
  - when:
      - store.settings['serial_consistency'] == 'LOCAL_SERIAL'
      - store.settings['write_consistency'] in ['ANY', 'ONE', 'TWO', 'LOCAL_QUORUM', 'LOCAL_ONE']
    set:
      write_quorum: "{int(store.settings['replication_factor']) / 2 + 1}"
      quorum_copies: "{store.settings['replication_factor']}"
      write_needs: "{int(store.settings['replication_factor']) / 2 + 1}"
      loses_acknowledged: power-loss
    why: Each conditional write requires agreement from a majority of the replicas in the writer's region.
    sources: [{cite: cass-guar}]
  - when: store.settings['serial_consistency'] != ''
    set:
      write_rounds:
        - if: store.settings['paxos_variant'].startsWith('v2')
          say: "2"
        - say: "4"
    why: Paxos takes one round trip each for prepare, read, propose and commit. Paxos v2 takes two in total.
    sources: [{cite: cass-paxos}]
  - when:
      - store.settings['read_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
      - "!store.settings['paxos_variant'].startsWith('v2')"
    set:
      read_rounds:
        - if: store.settings['paxos_variant'] == 'v1'
          say: "3"
        - say: "2"
    why: >-
      A serial read runs Paxos before reading. This takes three round trips, or two if the read need not be
      linearizable.
    sources: [{cite: cass-conf}]
  - when:
      - store.settings['serial_consistency'] == 'SERIAL'
      - store.settings['read_consistency'] == 'SERIAL'
    set: {reads: linearizable}
    why: A serial read completes any in-progress Paxos round before responding.
    sources: [{cite: cass-guar}]
  - when:
      - store.region_count <= 1
      - store.settings['serial_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
      - store.settings['read_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
    set: {reads: linearizable}
    why: A serial read completes any in-progress Paxos round before responding.
    sources: [{cite: cass-guar}]
  - when:
      - store.settings['read_consistency'] in ['SERIAL', 'LOCAL_SERIAL']
      - store.settings['paxos_variant'].contains('without_linearizable')
    set: {reads: regular}
    why: With paxos_variant={store.settings['paxos_variant']}, serial reads are not linearizable.
    sources: [{cite: cass-conf}]
  - when:
      - store.settings['read_consistency'].endsWith('SERIAL')
      - >-
        !version_at_least(store.version, '3.0.24') || version_at_least(store.version, '3.1') &&
        !version_at_least(store.version, '3.11.10')
    set: {reads: regular}
    why: Before 3.0.24, 3.11.10 and 4.0, serial reads and writes whose condition fails are not linearizable.
    sources: [{cite: cass-paxos}]
  - when: store.region_count > 1 && !store.has_one_writing_region && store.settings['serial_consistency'] == 'LOCAL_SERIAL'
    set: {compare_and_set: "false"}
    why: >-
      Each region runs Paxos among its own replicas only, so two regions can both accept conflicting conditional writes.
    sources: [{cite: cass-guar}]
  - when: store.settings['commitlog_sync'] in ['batch', 'group']
    set: {flush: each-write}
    why: A replica acknowledges a write only after its commit log is on disk.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['commitlog_sync'] in ['batch', 'group']
      - "!(store.settings['write_consistency'] in ['ANY', 'ONE', 'LOCAL_ONE'])"
    set: {loses_acknowledged: "no"}
    why: A write is on disk on more than one replica when it is acknowledged.
    sources: [{cite: cass-dyn}]
  - set: {keeps_fields: "true", writer_stamps: "true"}
    why: >-
      Conflicts are resolved per cell by last write wins, using a timestamp that the writer can supply (USING
      TIMESTAMP).
    sources: [{cite: cass-dyn}]
  - when: store.nodes == 1 || store.settings['replication_factor'] == '1' && store.region_count <= 1
    set: {loses_acknowledged: node-loss}
    why: Each row has a single replica, which is lost if its node is lost, regardless of the write consistency level.
    sources: [{cite: cass-dyn}]
  - when: store.settings['auto_bootstrap'] == 'false'
    set: {reads: eventual}
    why: >-
      A joining node serves requests before it has its rows, so even a quorum read can temporarily miss an acknowledged
      write.
    sources: [{cite: cass-conf}]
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
    sources: [{cite: cass-ddl}]
  - when: store.settings['commitlog_sync'] == 'group' && store.settings['durable_writes'] == 'true'
    set: {commit_wait: "{with_unit(store.settings['commitlog_sync_group_window'], 'ms')}"}
    why: A write waits for the next fsync, for up to commitlog_sync_group_window.
    sources: [{cite: cass-yaml}]
refuses:
  - when:
      - store.region_count == 1
      - any:
          - "'TWO' in [store.settings['write_consistency'], store.settings['read_consistency']] && store.copies < 2"
          - "'THREE' in [store.settings['write_consistency'], store.settings['read_consistency']] && store.copies < 3"
    what: the consistency level requires more replicas than a row has, so every request at that level is rejected
    instead: >-
      Increase the replication factor of {store.name}, or use QUORUM, which adapts to the actual number of replicas.
    sources: [{cite: cass-dyn}]
hazards:
  - when: store.settings['durable_writes'] == 'false' && store.role == 'source-of-truth' && store.holds_originals
    what: with `durable_writes = false`, writes skip the commit log, so a replica that crashes loses its unflushed writes
    instead: Run `ALTER KEYSPACE … WITH durable_writes = true` on {store.name}.
    breaks: [data_loss]
    sources: [{cite: cass-ddl}]
  # A short grace period is sound for rows that only expire, because every replica has their TTL.
  - when:
      - int(store.settings['gc_grace_seconds']) < 10800
      - store.copies > 1 && store.nodes != 1
      - >-
        store.data.exists(d, d.writers.exists(o, o.deleted.exists(x, x.name == d.name)) ||
        !known(d.expires_after) && store.settings['default_time_to_live'] == '0')
    what: "`gc_grace_seconds` is under 3 hours, so a replica that misses a delete in a short outage restores the row"
    instead: Set `gc_grace_seconds = 864000` on {store.name}, and repair every node within that time.
    sources: [{cite: cass-ops}]
  - when:
      - store.settings['default_time_to_live'] != '0' && store.role == 'source-of-truth'
      - >-
        store.data.exists(d, !d.is_disposable && !known(d.keep_for) &&
        (known(d.expires_after) ? d.expires_after > store.keeps_for : store.holds_originals))
    what: "`default_time_to_live` deletes rows after {store.keeps_for}, although the spec does not let them expire by then"
    instead: >-
      Set `default_time_to_live = 0` on {store.name}, and rewrite the existing rows. If the expiry is intended, declare
      `expires_after` on the data.
    sources: [{cite: cass-ddl}]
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
    sources: [{cite: cass-conf}]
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
    sources: [{cite: cass-conf}]
  - when: store.settings['disk_failure_policy'] in ['best_effort', 'ignore'] && !store.is_disposable
    what: >-
      with `disk_failure_policy: {store.settings['disk_failure_policy']}`, a node with a failed disk stays in service,
      and returns obsolete rows or errors
    instead: "Set `disk_failure_policy: stop` on {store.name}."
    sources: [{cite: cass-conf}]
  - when: store.settings['cdc_enabled'] == 'false' || store.settings['cdc'] == 'false'
    operations: store.writers.filter(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: change data capture is off, so no event is published
    instead: Set `cdc_enabled` to true on every {store.name} node, and `cdc = true` on its tables.
    breaks: [atomicity]
    sources: [{cite: cass-cdc}]
  - when: store.settings['commitlog_sync'] == 'group'
    operations: >-
      store.writers.filter(o, known(o.requirements.latency['p99']) &&
      seconds(o.requirements.latency['p99']) <= seconds(duration(with_unit(store.settings['commitlog_sync_group_window'], 'ms'))))
    what: commitlog_sync_group_window alone can hold a write for its whole latency SLO
    instead: Lower `commitlog_sync_group_window` on {store.name} to a small part of the SLO.
    sources: [{cite: cass-yaml}]
reports:
  - when:
      - store.settings['serial_consistency'] != ''
      - any:
          - "!version_at_least(store.version, '3.0.24')"
          - version_at_least(store.version, '3.1') && !version_at_least(store.version, '3.11.10')
    what: before 3.0.24, 3.11.10 and 4.0, serial reads and writes whose condition fails are not linearizable
    instead: Upgrade {store.name} to 4.0, 3.11.10 or 3.0.24.
    sources: [{cite: cass-paxos}]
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
  - implements: ["guard: compare-and-set", "guard: version"]
    language: cql
    code: |-
      -- The write took place only if the result has [applied] = true.
      INSERT INTO TABLE_NAME (id, value, version) VALUES (:id, :value, 1) IF NOT EXISTS;
      UPDATE TABLE_NAME SET value = :value, version = :next WHERE id = :id IF version = :version;
