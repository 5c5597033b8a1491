product: mysql
name: MySQL
also: [percona-server, mysql-server]
kind: relational database with one primary (source)
family: relational
managed: offered
oldest: "8.0"
voters: {least: "3", advised: "3"}
failover_takes: handled by an external failover manager; 10 to 30 s with Group Replication
support:
  ends: {"5.6": 2021-02, "5.7": 2023-10, "8.0": 2026-04, "8.1": ended, "8.2": ended, "8.3": ended, "8.4": 2032-04,
    "9.0": ended, "9.1": ended, "9.2": ended, "9.3": ended, "9.4": ended, "9.5": ended, "9.6": ended, "9.7": 2034-04-21}
  sources: [{cite: endoflife, at: mysql}]
capabilities:
  failover: {has: true, called: Group Replication (InnoDB Cluster), sources: [{cite: mysql-innodb-cluster}]}
  leader:
    - when: "store.settings['group_replication'] == 'ON' && store.settings['group_replication_single_primary_mode'] == 'OFF'"
      has: false
      sources: [{cite: mysql-gr-modes}]
    - when: "!(store.settings['group_replication'] == 'ON' && store.settings['group_replication_single_primary_mode'] == 'OFF')"
      has: true
      called: "primary"
      sources: [{cite: mysql-innodb-cluster}]
  row_locks:
    when: "!(store.settings['group_replication'] == 'ON' && store.settings['group_replication_single_primary_mode'] == 'OFF')"
    has: true
    called: "`SELECT ... FOR UPDATE`"
    sources: [{cite: mysql-locking}]
  unique_constraints: {has: true, called: a `UNIQUE` index, sources: [{cite: mysql-unique}]}
  conditional_writes:
    called: "`UPDATE ... WHERE` on the expected version, with a check of the row count"
    sources: [{cite: mysql-affected-rows}]
  transactions: {called: a transaction (`START TRANSACTION` ... `COMMIT`), sources: [{cite: mysql-commit}]}
  outbox: {has: true, called: an outbox row in the same transaction, sources: [{cite: mysql-commit}]}
  strong_reads:
    when: "store.settings['group_replication'] == 'ON'"
    has: true
    called: "`group_replication_consistency = 'BEFORE'`"
    sources: [{cite: mysql-gr}]
  region_survival: {has: true, called: an InnoDB ClusterSet, sources: [{cite: mysql-clusterset}]}
pitfalls:
  - when:
      - store.nodes > 1 && store.settings['group_replication'] == 'OFF'
      - int(store.settings['rpl_semi_sync_source_timeout']) < 86400000
    say: >-
      Semi-synchronous replication, if its plugin is enabled on the source and the replicas, falls back to asynchronous
      once a commit has waited for rpl_semi_sync_source_timeout ({store.settings['rpl_semi_sync_source_timeout']} ms),
      without notifying clients. Raising the timeout to days delays the fallback, but writes then block while no replica
      responds, so run two replicas.
    sources: [{cite: mysql-semi}]
  - when: store.nodes > 1 && store.settings['group_replication'] == 'OFF'
    say: >-
      A semi-synchronous replica acknowledges a commit before applying it. Reads on the replica can therefore be stale,
      and it must apply its relay log before accepting writes. After a failover, rebuild the old source, because it may
      hold commits that no replica has.
    sources: [{cite: mysql-semi}]
  - when: store.nodes <= 1 && store.settings['log_bin'].matches('(?i)^(off|0|false)$')
    say: >-
      Point-in-time recovery requires the binary log, which is disabled by default before 8.0. Enabling it requires
      log_bin, a restart and, in 5.7, a server_id. Copy the log off the machine, along with a dump that records its log
      position (--single-transaction with --source-data, or --master-data before 8.0.26; consistent only for InnoDB
      tables).
    sources: [{cite: mysql-vars}]
  - say: >-
      SELECT ... FOR UPDATE locks rows only inside a transaction, and only in an engine such as InnoDB; check that no
      old tables use MyISAM. At repeatable read, a plain SELECT after the lock still sees the snapshot of an earlier
      plain SELECT, so base decisions on the result of the locking read.
    sources: [{cite: mysql-locking}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] in ['0', '2']
    say: >-
      Setting innodb_flush_log_at_trx_commit = 1 needs no restart (SET GLOBAL), but it must also be added to the option
      file to survive one. If the binary log is enabled, sync_binlog must also be 1.
    sources: [{cite: mysql-flush}]
settings:
  transaction_isolation:
    also: [tx_isolation, isolation, default_transaction_isolation]
    meaning: The default transaction isolation level.
    default: REPEATABLE-READ
    values: [READ-UNCOMMITTED, READ-COMMITTED, REPEATABLE-READ, SERIALIZABLE]
    cost: reads take locks, so transactions block each other and may be chosen as deadlock victims
    sources: [{cite: jep-mysql}]
  innodb_flush_log_at_trx_commit:
    meaning: >-
      When the redo log is written and fsynced: 1 does both at each commit, 2 only writes at each commit, and 0 does
      both once per second.
    default: "1"
    values: ["0", "1", "2"]
    cost: one fsync per commit group
    sources: [{cite: mysql-flush}]
  log_bin:
    meaning: Whether the binary log is written; replication and point-in-time recovery require it.
    default: {"8.0": "ON", before: "OFF"}
    no_effect: >-
      The analysis assumes that it is enabled if there are replicas, and uses `backups` in the spec to determine what
      can be restored.
    sources: [{cite: mysql-vars}]
  sync_binlog:
    meaning: Number of commit groups after which the binary log is fsynced; 0 leaves flushing to the operating system.
    default: "1"
    cost: one fsync per commit group
    type: count
    examples: ["1"]
    sources: [{cite: mysql-vars}]
  rpl_semi_sync_source_enabled:
    before: {"8.0.26": rpl_semi_sync_master_enabled}
    meaning: Whether a commit waits until a replica has received it.
    default: "OFF"
    values: ["ON", "OFF", "1", "0"]
    sources: [{cite: mysql-semi}]
  rpl_semi_sync_source_timeout:
    before: {"8.0.26": rpl_semi_sync_master_timeout}
    meaning: >-
      Milliseconds that a commit waits for a replica's acknowledgment before falling back to asynchronous replication.
    default: "10000"
    type: count
    examples: ["10000", "4294967295"]
    cost: if no replica responds, commits block instead of falling back to asynchronous replication
    sources: [{cite: mysql-semi}]
  rpl_semi_sync_source_wait_point:
    before: {"8.0.26": rpl_semi_sync_master_wait_point}
    meaning: >-
      Whether the wait for a replica happens before (AFTER_SYNC) or after (AFTER_COMMIT) the commit becomes visible on
      the source.
    default: AFTER_SYNC
    values: [AFTER_SYNC, AFTER_COMMIT]
    no_effect: >-
      Acknowledged commits are equally durable either way. With AFTER_COMMIT, other sessions can see a commit that is
      not yet acknowledged and that a failover then loses.
    sources: [{cite: mysql-semi}]
  rpl_semi_sync_source_wait_for_replica_count:
    also: [rpl_semi_sync_source_wait_for_slave_count]
    before: {"8.0.26": rpl_semi_sync_master_wait_for_slave_count}
    meaning: How many replicas must have received a commit.
    default: "1"
    type: count
    sources: [{cite: mysql-semi}]
  rpl_semi_sync_source_wait_no_replica:
    before: {"8.0.26": rpl_semi_sync_master_wait_no_slave}
    meaning: >-
      Whether a commit waits for the full timeout when too few replicas are connected; otherwise it immediately falls
      back to asynchronous replication.
    default: "ON"
    values: ["ON", "OFF"]
    cost: commits block if no replica is connected
    sources: [{cite: mysql-semi}]
  replica_preserve_commit_order:
    before: {"8.0.26": slave_preserve_commit_order}
    meaning: >-
      Whether a replica that applies transactions in parallel commits them in the source's order; off before 8.0.27,
      when replicas did not apply in parallel by default.
    default: "ON"
    values: ["ON", "OFF"]
    sources: [{cite: jep-mysql}]
  group_replication_single_primary_mode:
    meaning: Whether a single group member accepts all writes.
    default: "ON"
    values: ["ON", "OFF"]
    examples: ["ON"]
    cost: "all writes go to one member"
    sources: [{cite: mysql-gr-limits}]
  group_replication_enforce_update_everywhere_checks:
    meaning: Whether a multi-primary group rejects serializable transactions and cascading foreign keys.
    default: "OFF"
    values: ["ON", "OFF"]
    examples: ["OFF"]
    sources: [{cite: mysql-gr-checks}]
  group_replication_member_expel_timeout:
    meaning: Seconds after which a suspected member is expelled.
    default: {"8.0.21": "5", before: "0"}
    type: count
    sources: [{cite: mysql-gr}]
  group_replication_consistency:
    meaning: What a replication group member waits for before reading or acknowledging.
    default: {"8.4": BEFORE_ON_PRIMARY_FAILOVER, before: EVENTUAL}
    values: [EVENTUAL, BEFORE_ON_PRIMARY_FAILOVER, BEFORE, AFTER, BEFORE_AND_AFTER]
    sources: [{cite: mysql-gr}, {cite: mysql-gr-default}]
  group_replication:
    also: [group_replication_start_on_boot, plugin_group_replication]
    meaning: Whether the nodes form a replication group, in which a majority agrees on the commit order.
    default: "OFF"
    values: ["ON", "OFF"]
    fixed: true
    cost: each commit waits for a majority of the group, and the group cannot tolerate a slow member
    sources: [{cite: mysql-gr}]
  super_read_only:
    meaning: Whether a node rejects writes even from administrators.
    default: "OFF"
    values: ["ON", "OFF", "1", "0"]
    no_effect: >-
      It prevents administrators from writing to a replica; `failover.fencing` specifies how an old source is fenced.
    sources: [{cite: mysql-semi}]
  gtid_mode:
    meaning: >-
      Whether transactions have global identifiers (GTIDs), which a replica uses to find its position with any source.
    default: "OFF"
    values: ["ON", "OFF", ON_PERMISSIVE, OFF_PERMISSIVE]
    no_effect: A replica can be made to wait for a commit with or without GTIDs.
    sources: [{cite: mysql-vars}]
  binlog_format:
    meaning: Whether the binary log records changed rows or statements.
    default: ROW
    values: [ROW, STATEMENT, MIXED]
    sources: [{cite: mysql-vars}]
  binlog_expire_logs_seconds:
    meaning: >-
      Seconds after which binary logs may be purged, including logs that a disconnected replica has not yet read.
    default: "2592000"
    type: count
    no_effect: >-
      The analysis uses `backups` in the spec to determine what can be restored, and the spec does not describe replica
      downtime.
    sources: [{cite: mysql-vars}, {cite: mysql-purge}]
  max_connections:
    meaning: Maximum number of connections.
    default: "151"
    sources: [{cite: mysql-connections}]
tuning: [innodb_buffer_pool_size, innodb_log_file_size, innodb_log_buffer_size, innodb_flush_method, innodb_io_capacity,
  innodb_file_per_table, innodb_lock_wait_timeout, max_allowed_packet, wait_timeout, table_open_cache,
  thread_cache_size, tmp_table_size, slow_query_log, long_query_time, character_set_server, server_id, expire_logs_days,
  innodb_redo_log_capacity]
limits:
  connections:
    - when: store.settings['max_connections'].matches('^[0-9]+$')
      value: "{store.settings['max_connections']}"
      note: "`max_connections` {store.settings['max_connections']}"
      sources: [{cite: mysql-connections}]
profiles:
  - set:
      waits_for: standby
      history: log
      reads: linearizable
      writes: linearizable
      isolation: read-committed
      flush: each-write
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
    why: >-
      One source orders all writes. Repeatable read allows lost updates and read skew, so the analysis assumes only read
      committed.
    sources: [{cite: jep-mysql}]
  - when: store.settings['transaction_isolation'] == 'READ-UNCOMMITTED'
    set: {isolation: read-uncommitted}
    why: Dirty reads are allowed.
    sources: [{cite: jep-mysql}]
  - when: store.settings['transaction_isolation'] == 'REPEATABLE-READ'
    set: {reader_isolation: snapshot-isolation}
    why: >-
      A read-only transaction sees a single snapshot. A transaction that writes modifies the latest row versions,
      regardless of what it has read.
    sources: [{cite: hermitage}, {cite: jep-mysql}]
  - when: store.settings['transaction_isolation'] == 'SERIALIZABLE'
    set: {isolation: serializable, replica_isolation: snapshot-isolation}
    why: Locking reads make transactions serializable on one node. Locks taken on a replica do not block writers.
    sources: [{cite: jep-mysql}]
  - when: store.nodes == 1
    set: {replication: none, fails_over: none, loses_acknowledged: node-loss, write_quorum: "1", copies: "1"}
    why: There is only one node, so acknowledged writes exist only on its disk.
    sources: [{cite: mysql-flush}]
  - when: store.nodes > 1
    set:
      replication: async
      fails_over: manual
      loses_acknowledged: failover
      minority_reads: stale
      write_quorum: "1"
    why: Replicas receive a commit after it is acknowledged, unless semi-synchronous replication is enabled.
    sources: [{cite: mysql-semi}]
  - when: store.nodes > 1 && store.failover.mode == 'automatic'
    set: {fails_over: any-replica}
    why: An external failover manager promotes a replica.
    sources: [{cite: mysql-semi}]
  - when: store.nodes > 1 && store.failover.mode == 'automatic' && store.failover.fencing == 'none'
    set: {minority_writes: accept}
    why: A source that is partitioned and not fenced keeps acknowledging writes.
    sources: [{cite: mysql-semi}]
  - when: store.nodes > 1 && store.failover.fencing in ['stonith', 'token', 'lease']
    set: {minority_writes: refuse}
    why: The old source is fenced no later than when the new one is promoted.
    sources: [{cite: mysql-semi}]
  - when: store.nodes > 1 && store.settings['rpl_semi_sync_source_enabled'] in ['ON', '1']
    set: {replication: semi-sync}
    why: >-
      A commit waits until a replica has received it, but replication falls back to asynchronous after
      {store.settings['rpl_semi_sync_source_timeout']} ms without a response. After that, a failover can lose the
      commit.
    sources: [{cite: mysql-semi}]
  - when:
      - store.nodes > 1
      - store.settings['rpl_semi_sync_source_enabled'] in ['ON', '1']
      - store.settings['rpl_semi_sync_source_wait_no_replica'] == 'ON'
      - int(store.settings['rpl_semi_sync_source_timeout']) >= 86400000
    set: {loses_acknowledged: "no", minority_writes: block, write_quorum: "{int(store.settings['rpl_semi_sync_source_wait_for_replica_count']) + 1}"}
    why: >-
      The timeout is a day or longer, so commits block instead of falling back to asynchronous replication. A failover
      must promote the replica that has received the most.
    sources: [{cite: mysql-semi}]
  - when: store.settings['group_replication'] == 'ON' && store.nodes > 1
    set:
      replication: paxos
      fails_over: majority
      loses_acknowledged: power-loss
      minority_writes: block
      minority_reads: stale
      write_quorum: majority
      failover_time: "{int(store.settings['group_replication_member_expel_timeout']) + 5}s"
    why: >-
      A majority agrees on the commit order. Other members may hold commits only in memory. An unresponsive member is
      suspected after 5 s and expelled {store.settings['group_replication_member_expel_timeout']} s later.
    sources: [{cite: mysql-gr}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] == '2' || store.settings['sync_binlog'] != '1'
    set: {flush: interval}
    why: A commit is acknowledged before both the redo log and the binary log are on stable storage.
    sources: [{cite: mysql-flush}]
  - when:
      - store.nodes == 1
      - store.settings['innodb_flush_log_at_trx_commit'] == '2' || store.settings['sync_binlog'] != '1'
    set: {loses_acknowledged: power-loss}
    why: An operating system crash loses the most recent commits.
    sources: [{cite: mysql-flush}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] == '0'
    set: {flush: interval, loses_acknowledged: process-crash}
    why: Up to one second of commits exists only in process memory.
    sources: [{cite: mysql-flush}]
  - when:
      - store.settings['group_replication'] == 'ON'
      - store.nodes > 1
      - store.settings['group_replication_consistency'] == 'EVENTUAL'
    set: {reads: sequential}
    why: A new primary serves requests before it has applied the commits that the old primary acknowledged.
    sources: [{cite: mysql-gr}]
  - when:
      - store.settings['group_replication'] == 'ON'
      - store.nodes > 1
      - store.settings['group_replication_consistency'] in ['BEFORE', 'AFTER', 'BEFORE_AND_AFTER']
    set: {fresh_copies: "true"}
    why: >-
      Either a read on any member waits for all earlier commits, or a commit waits until every member has applied it.
    sources: [{cite: mysql-gr}]
  - when: store.nodes > 1 && store.settings['group_replication'] == 'ON' && store.settings['group_replication_single_primary_mode'] == 'OFF'
    set:
      multi_writer: "true"
      conflicts: reject
      tokens: "false"
      writes: eventual
      reads:
        - if: store.settings['group_replication_consistency'] in ['BEFORE', 'AFTER', 'BEFORE_AND_AFTER']
          say: read-your-writes + monotonic-reads
        - say: eventual
      isolation: read-committed
      isolation_limit: read-committed
    why: >-
      Every member accepts writes. If two transactions modify the same row, the later one is rejected. Locks apply only
      on one member.
    sources: [{cite: mysql-gr-limits}]
  - when:
      - store.settings['replica_preserve_commit_order'] == 'OFF'
      - store.settings['transaction_isolation'] != 'READ-UNCOMMITTED'
    set: {replica_isolation: read-committed}
    why: A replica can make a commit visible before an earlier one.
    sources: [{cite: jep-mysql}]
  - set: {positions: "true"}
    why: A commit has a GTID (or a binary log position), and a replica can be made to wait until it has that commit.
    sources: [{cite: mysql-gtid}]
refuses:
  - when:
      - store.settings['group_replication'] == 'ON' && store.settings['group_replication_single_primary_mode'] == 'OFF'
      - store.settings['group_replication_enforce_update_everywhere_checks'] == 'ON'
      - store.writers.exists(o, o.written_stores.exists(s, s.name == store.name && s.named_isolation == 'serializable'))
    what: >-
      with group_replication_enforce_update_everywhere_checks, a multi-primary group rejects writes in serializable
      transactions
    instead: >-
      Set group_replication_single_primary_mode to ON on {store.name}, or protect the writes with conditional updates.
    sources: [{cite: mysql-gr-limits}]
  - when:
      - store.settings['binlog_format'] == 'STATEMENT'
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: the binary log records statements, from which row changes cannot be extracted
    instead: Set binlog_format to ROW on {store.name}.
    sources: [{cite: mysql-vars}]
  - when: store.settings['group_replication'] == 'ON' && store.voters > 9
    what: a replication group has at most 9 members, but the spec lists {store.voters}
    instead: "Keep at most 9 members in {store.name}, and attach further replicas asynchronously (`role: learner`)."
    sources: [{cite: mysql-gr-limits}]
snippets:
  - settings: [innodb_flush_log_at_trx_commit, sync_binlog, transaction_isolation, binlog_format]
    language: ini
    first: "[mysqld]"
    code: NAME = VALUE
  - settings: [rpl_semi_sync_source_enabled, rpl_semi_sync_source_timeout, rpl_semi_sync_source_wait_no_replica]
    language: ini
    first: |-
      # Install the semisynchronous source plugin first, or mysqld does not start with these options.
      # Also install and enable the replica plugin on the replicas.
      [mysqld]
    code: NAME = VALUE
  - implements: ["idempotency_key: item-and-period"]
    language: sql
    code: |-
      -- On the table that the job writes. Entries of other kinds leave period_id NULL.
      CREATE UNIQUE INDEX INDEX_NAME ON TABLE_NAME (item_id, period_id);
      -- Error 1062: an earlier run wrote the entry, so skip the item.
      INSERT INTO TABLE_NAME (item_id, period_id, value) VALUES (:item, :period, :value);
  - implements: ["fencing: token"]
    language: sql
    code: |-
      -- Start every transaction under the lock with this, before it reads. The table has one row for each lock.
      -- :token grows with each acquisition. No row matched: a newer holder exists, so roll back.
      -- Count matched rows (CLIENT_FOUND_ROWS): rewriting the same values changes none.
      UPDATE fences SET token = :token WHERE id = :id AND token <= :token;
  - implements: ["mechanism: database-row", "fencing: token"]
    language: sql
    code: |-
      -- Each acquisition increments epoch. Start every write transaction with this. No row: a newer holder exists, so stop.
      SELECT 1 FROM leases WHERE id = :id AND epoch = :epoch LOCK IN SHARE MODE;
