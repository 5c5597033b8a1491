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
    sources: [{cite: cass-cql}, {cite: cass-guar}]
  strong_reads: {has: true, called: '`QUORUM` for both reads and writes', sources: [{cite: cass-dyn}]}
  region_survival:
    has: true
    called: "`NetworkTopologyStrategy` with a datacenter in each region"
    sources: [{cite: cass-dyn}, {cite: cass-guar}]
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
      a write is sent to all replicas anyway and waits for as many responses as the level requires; it is rejected if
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
    no_effect: Estimates use the store's `latency.flush` as the disk wait.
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
    no_effect: Hints help a node catch up sooner after downtime, but no guarantee depends on them.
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
      Requests go to all replicas and wait for the first responses, so no request waits for the failure detector.
    sources: [{cite: cass-conf}]
  gc_grace_seconds:
    meaning: How long tombstones are kept. A replica that is not repaired within this time resurrects deleted rows.
    default: "864000"
    type: count
    sources: [{cite: cass-dyn}]
  read_repair:
    meaning: Whether a read that finds inconsistent replicas repairs them before responding (BLOCKING).
    default: BLOCKING
    values: [BLOCKING, NONE]
    cost: a read that finds a mismatch waits for a write, and can make part of a batch visible
    sources: [{cite: cass-repair}]
tuning: [cluster_name, num_tokens, concurrent_reads, concurrent_writes, concurrent_compactors, compaction_throughput,
  compaction_throughput_mb_per_sec, memtable_heap_space, key_cache_size, row_cache_size, tombstone_warn_threshold,
  batch_size_warn_threshold, internode_compression, bloom_filter_fp_chance]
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
  - when: store.settings['write_consistency'] == 'ALL' || store.settings['read_consistency'] == 'ALL'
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
      - store.region_count <= 1
      - store.settings['write_consistency'] in ['QUORUM', 'LOCAL_QUORUM', 'EACH_QUORUM']
      - store.settings['read_consistency'].matches('(?i)^(local_)?(quorum|serial)$')
    set: *overlap
    why: >-
      In a single region, all of these levels require a majority, so read and write quorums overlap. Concurrent writes
      still overwrite each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count <= 1
      - int(store.settings['replication_factor']) == 1
      - store.settings['write_consistency'] != 'ANY'
    set: *overlap
    why: >-
      There is a single replica, and it has every acknowledged write. Concurrent writes still overwrite each other, and
      a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count <= 1
      - int(store.settings['replication_factor']) == 3
      - store.settings['write_consistency'] in ['TWO', 'QUORUM', 'LOCAL_QUORUM']
      - store.settings['read_consistency'] in ['TWO', 'QUORUM', 'LOCAL_QUORUM']
    set: *overlap
    why: >-
      Writes and reads each wait for two of three replicas, so their quorums overlap. Concurrent writes still overwrite
      each other, and a failed write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count <= 1
      - int(store.settings['replication_factor']) == 3
      - store.settings['write_consistency'] == 'THREE' || store.settings['read_consistency'] == 'THREE'
    set: *overlap
    why: >-
      Either writes or reads wait for all three replicas. Concurrent writes still overwrite each other, and a failed
      write may become visible later.
    sources: [{cite: cass-dyn}]
  - when:
      - store.settings['read_consistency'] in ['ONE', 'LOCAL_ONE']
      - int(store.settings['replication_factor']) > 1
      - store.settings['write_consistency'] == 'ALL'
    set: {reads: regular + read-your-writes}
    why: >-
      Every replica has each acknowledged write. An in-flight or failed write is on only some replicas, so a later read
      can return an older value than an earlier read did.
    sources: [{cite: cass-dyn}]
  - when:
      - store.region_count <= 1
      - store.settings['replication_factor'] == '3'
      - store.settings['read_consistency'] in ['ONE', 'LOCAL_ONE']
      - store.settings['write_consistency'] == 'THREE'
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
  - when: store.settings['serial_consistency'] == 'SERIAL' || store.region_count <= 1 && store.settings['serial_consistency'] == 'LOCAL_SERIAL'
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
  - when: store.region_count > 1 && store.settings['serial_consistency'] == 'LOCAL_SERIAL'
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
    first: // In the client, for every write.
    code: write = write.setConsistencyLevel(ConsistencyLevel.VALUE);
  - settings: [read_consistency]
    language: java
    first: // In the client, for every read.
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
