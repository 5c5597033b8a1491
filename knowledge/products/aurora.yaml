product: aurora
name: Amazon Aurora
also: [amazon-aurora, aurora-postgresql, aurora-mysql, aurora-postgres, aws-aurora, amazon-aurora-postgresql,
  amazon-aurora-mysql, aurora-global-database, aurora-global, aurora-serverless, aurora-serverless-v2,
  aurora-postgresql-global-database, aurora-postgresql-serverless, aurora-postgresql-serverless-v2,
  aurora-mysql-global-database, aurora-mysql-serverless, aurora-mysql-serverless-v2]
engines: [postgresql, mysql]
kind: managed relational database with one writer on replicated storage
family: relational
traits: [serializable-snapshots]
managed: only
platform: aws
failover_takes: usually under a minute; up to 10 minutes without a reader
support:
  when: version_at_least(store.version, '9')
  ends: {"11": 2024-02-29, "12": 2025-02-28, "13": 2026-02-28, "14": 2027-02-28, "15": 2028-02-29,
    "16": 2029-02-28, "17": 2030-02-28, "18": 2031-02-28}
  note: For version 11 and later, paid Extended Support follows for a limited time.
  sources: [{cite: endoflife, at: amazon-aurora-postgresql}]
capabilities:
  leader: {has: true, called: writer, sources: [{cite: aurora-ha}]}
  row_locks: {has: true, called: '`SELECT ... FOR UPDATE`', sources: [{cite: pg-locking}, {cite: mysql-locking}]}
  unique_constraints: {has: true, called: a `UNIQUE` constraint, sources: [{cite: pg-unique}, {cite: mysql-unique}]}
  conditional_writes:
    called: "`UPDATE ... WHERE` on the expected version, with a check of the row count"
    sources: [{cite: pg-update}, {cite: mysql-affected-rows}]
  transactions:
    called: "a transaction (`BEGIN` ... `COMMIT`)"
    sources: [{cite: pg-transactions}, {cite: mysql-commit}]
  outbox:
    has: true
    called: "an outbox row in the same transaction"
    sources: [{cite: pg-transactions}, {cite: mysql-commit}]
  strong_reads:
    - when: "store.settings['engine'].contains('mysql')"
      has: true
      called: "the writer endpoint, or `aurora_replica_read_consistency = 'GLOBAL'` with write forwarding"
      sources: [{cite: aurora-ha}, {cite: aurora-forward}]
    - when: "!store.settings['engine'].contains('mysql')"
      has: true
      called: "the writer endpoint"
      sources: [{cite: aurora-ha}]
pitfalls:
  - when: store.nodes > 1
    say: >-
      After a failover, a cached DNS entry or a pooled connection can still point to the old writer, which is now
      read-only. Cache the cluster endpoint's DNS record for less than 30 s, and close connections on a read-only error.
    sources: [{cite: aurora-endpoints}]
  - say: >-
      Backups are retained for 1 day by default. A restore creates a new cluster, so clients must be repointed. The
      latest restorable time is typically within the last 5 minutes.
    sources: [{cite: aurora-backup}]
  - when:
      - "!store.settings['engine'].contains('mysql')"
      - >-
        size(store.operations) == 0 ||
        store.settings['default_transaction_isolation'] == 'serializable' || store.writers.exists(o,
        size(o.read_then_write) > 0 || known(o.guard) && o.guard in ['row-lock', 'serializable'] ||
        known(o.isolation) && o.isolation == 'serializable')
    say: >-
      Serializable isolation protects an invariant only if every transaction that writes the data runs at that level and
      is retried in full on error 40001. SELECT ... FOR UPDATE cannot lock rows that do not exist yet: use a unique or
      exclusion constraint, or lock a parent row.
    sources: [{cite: pg-iso}]
inherits: [max_slot_wal_keep_size, autovacuum, max_wal_senders, innodb_flush_log_at_trx_commit]
settings:
  engine:
    also: [edition]
    meaning: The Aurora edition; defaults to MySQL if the isolation level uses the MySQL-only spelling.
    default: postgresql
    default_where:
      - when: store.settings['default_transaction_isolation'] == 'REPEATABLE-READ'
        value: mysql
    values: [postgresql, mysql, postgres, aurora-postgresql, aurora-mysql]
    fixed: true
    sources: [{cite: aurora-ha}]
  endpoint:
    meaning: Whether clients use the writer or the reader endpoint.
    default: writer
    values: [writer, reader]
    how: "connect to the VALUE endpoint"
    sources: [{cite: aurora-ha}]
  default_transaction_isolation:
    also: [transaction_isolation, tx_isolation, isolation]
    meaning: The default transaction isolation level; repeatable read in Aurora MySQL.
    default: read committed
    default_where: [{when: "store.settings['engine'].contains('mysql')", value: repeatable read}]
    values: [read uncommitted, read committed, repeatable read, serializable]
    cost: conflicting transactions are aborted and must be retried
    sources: [{cite: pg-conf}, {cite: aurora-iso}]
  aurora_read_replica_read_committed:
    meaning: >-
      Whether Aurora MySQL readers honor read committed; otherwise they run at repeatable read regardless of the
      requested level.
    default: "OFF"
    values: ["ON", "OFF"]
    sources: [{cite: aurora-iso}]
  aurora_replica_read_consistency:
    also: [apg_write_forward.consistency_mode]
    meaning: >-
      What a session's reads on a reader instance wait for when the session forwards its writes to the writer; empty if
      write forwarding is off.
    default: ""
    values: ["", EVENTUAL, SESSION, GLOBAL, "OFF"]
    examples: [""]
    sources: [{cite: aurora-forward}]
  max_connections:
    meaning: Maximum number of connections; if empty, the service derives it from the instance size.
    default: ""
    sources: [{cite: aurora-limits}]
  tier:
    also: [instance_class, db_instance_class, instance_type, compute, compute_size, sku]
    meaning: The instance class, such as db.r6g.large.
    default: ""
    sources: [{cite: aurora-limits}]
  synchronous_commit:
    meaning: Whether a PostgreSQL commit waits for its WAL to be flushed.
    governs: writes
    default: "on"
    values: ["on", "off", local, remote_write, remote_apply]
    examples: ["on"]
    cost: each commit waits for a disk write
    sources: [{cite: pg-conf}]
  enable_global_write_forwarding:
    also: [enable_local_write_forwarding]
    meaning: Whether reader instances can forward writes to the writer.
    default: "false"
    no_effect: What a forwarding session reads is determined by aurora_replica_read_consistency.
    sources: [{cite: aurora-forward}]
  rds.logical_replication:
    meaning: Whether PostgreSQL writes the WAL that CDC needs. If empty, it is assumed to be enabled for a spec that uses CDC.
    default: ""
    values: ["", "1", "0"]
    examples: ["1"]
    cost: a reboot, and more WAL
    sources: [{cite: rds-logical}]
  backup_retention_period:
    meaning: Days for which automated backups are retained, from 1 to 35.
    default: "1"
    type: count
    examples: ["7"]
    cost: backup storage
    sources: [{cite: rds-api}]
  deletion_protection:
    meaning: Whether the service rejects requests to delete the database.
    default: "false"
    values: ["true", "false"]
    cost: the protection must be disabled before an intended deletion
    sources: [{cite: rds-api}]
  skip_final_snapshot:
    meaning: Whether the database is deleted without a final snapshot.
    default: "false"
    values: ["true", "false"]
    cost: snapshot storage
    sources: [{cite: rds-api}]
  delete_automated_backups:
    meaning: Whether automated backups are deleted with the database.
    default: "true"
    values: ["true", "false"]
    cost: backup storage
    sources: [{cite: rds-api}]
  engine_mode:
    meaning: The capacity mode; `serverless` is Serverless v1, and Serverless v2 uses `provisioned`.
    default: provisioned
    values: [provisioned, serverless]
    fixed: true
    sources: [{cite: rds-api}]
  binlog_format:
    meaning: >-
      The format of the Aurora MySQL binary log, which readers do not use. If empty, ROW is assumed for a spec that uses
      CDC.
    default: ""
    values: ["", ROW, STATEMENT, MIXED, "OFF"]
    examples: [ROW]
    cost: a reboot, and each commit also writes the binary log
    sources: [{cite: aurora-parameters}]
  rds.global_db_rpo:
    meaning: Seconds by which every secondary region can lag before Aurora PostgreSQL blocks commits; -1 means no limit.
    default: "-1"
    examples: ["-1"]
    cost: a region outage can lose more writes
    sources: [{cite: aurora-rpo}]
  read_only:
    meaning: Whether the MySQL writer rejects writes from ordinary users.
    default: "0"
    values: ["0", "1"]
    spellings: {"{TrueIfReplica}": "0"}
    sources: [{cite: aurora-parameters}]
tuning: ["cluster_identifier*", db_cluster_identifier, database_name, "master_password*",
  db_cluster_parameter_group_name, db_instance_parameter_group_name, "identifier*", db_instance_identifier,
  db_parameter_group_name, global_cluster_identifier, source_region, promotion_tier, min_capacity, max_capacity,
  "serverlessv2_scaling_configuration.*", backtrack_window, enable_http_endpoint, engine_version,
  engine_lifecycle_support, region, availability_zone, availability_zones, db_subnet_group_name, vpc_security_group_ids,
  vpc_security_groups, network_type, publicly_accessible, master_username, master_user_password,
  master_user_secret_kms_key_id, manage_master_user_password, "iam_*", enable_iam_database_authentication,
  ca_cert_identifier, ca_certificate_identifier, "domain*", kms_key_id, storage_encrypted, storage_type,
  preferred_backup_window, preferred_maintenance_window, auto_minor_version_upgrade, allow_major_version_upgrade,
  apply_immediately, snapshot_identifier, final_snapshot_identifier, copy_tags_to_snapshot, monitoring_interval,
  monitoring_role_arn, performance_insights_enabled, performance_insights_kms_key_id,
  performance_insights_retention_period, enable_performance_insights, database_insights_mode,
  enable_cloudwatch_logs_exports, enabled_cloudwatch_logs_exports, "tags*", "timeouts.*", "lifecycle.*", rds.force_ssl,
  rds.log_retention_period, rds.force_autovacuum_logging_level, rds.allowed_extensions, apg_ccm_enabled,
  aurora_parallel_query, "server_audit_*", innodb_trx_commit_allow_data_loss, hot_standby_feedback,
  max_standby_streaming_delay, wal_sender_timeout]
harmless:
  rds.adaptive_autovacuum: "1"
  wal_level: [replica, logical]
  replica_parallel_workers: 0..
  slave_parallel_workers: 0..1
  binlog_group_commit_sync_delay: 0..1000
limits:
  connections:
    - when: store.settings['engine'].contains('postgres') && store.settings['max_connections'].matches('^[0-9]+$')
      value: "{int(store.settings['max_connections']) - 3}"
      note: "`max_connections` {store.settings['max_connections']} less 3 reserved"
      sources: [{cite: pg-sample}]
    - when: store.settings['max_connections'].matches('^[0-9]+$')
      value: "{store.settings['max_connections']}"
      note: "`max_connections` {store.settings['max_connections']}"
      sources: [{cite: mysql-connections}]
    - when: store.settings['engine'].contains('postgres')
      by: tier
      table: {"db.t3.medium": 417, "db.t4g.medium": 402, "db.t3.large": 841, "db.t4g.large": 841, "db.r5.large": 1597,
        "db.r5.xlarge": 3297, "db.r6g.large": 1719, "db.r6g.xlarge": 3476, "db.r*.large": [1597, 1799],
        "db.r*.xlarge": [3197, 3601], "db.r*xlarge": 4997}
      note: the default for {store.settings['tier']} less 3 reserved
      sources: [{cite: aurora-limits}]
    - when: store.settings['engine'].contains('postgres')
      value: 402
      up_to: 4997
      note: the default depends on the instance class
      sources: [{cite: aurora-limits}]
    - by: tier
      table: {"db.t*.small": 45, "db.t*.medium": 90, "db.t*.large": 135, "db.r*.large": 1000, "db.r*.xlarge": 2000,
        "db.r*.2xlarge": 3000, "db.r*.4xlarge": 4000, "db.r*.8xlarge": 5000, "db.r*.12xlarge": 6000,
        "db.r*.16xlarge": 6000, "db.r*.24xlarge": 7000}
      note: the default for {store.settings['tier']}
      sources: [{cite: aurora-limits}]
    - value: 45
      up_to: 7000
      note: the default depends on the instance class
      sources: [{cite: aurora-limits}]
  slot_log:
    - when: store.settings['engine'].contains('postgres') && store.settings['max_slot_wal_keep_size'] == '-1'
      value: unlimited
      note: "`max_slot_wal_keep_size` is -1"
      sources: [{cite: pg-sample}]
    # PostgreSQL's units are powers of 1024.
    - when: store.settings['engine'].contains('postgres') && store.settings['max_slot_wal_keep_size'] != '-1'
      value: "{with_unit(store.settings['max_slot_wal_keep_size'], 'MB').replace('B', 'iB')}"
      note: "`max_slot_wal_keep_size`"
      sources: [{cite: pg-sample}]
  storage:
    - value: 128TiB
      up_to: unlimited
      note: the largest cluster volume as of 2023; later versions may allow more
      sources: [{cite: aurora-limits}]
  region_nodes:
    - value: 16
      note: one writer and 15 readers
      sources: [{cite: rds-replicas}]
profiles:
  - set:
      failover_time: 60s
      history: service
      spans_zones: "true"
      reads: linearizable
      writes: linearizable
      isolation: read-committed
      replication: sync
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: stale
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
      write_quorum: "1"
    why: >-
      Instances share a storage volume with six nodes in three zones, and a commit is acknowledged once four nodes have
      it. Commits do not depend on any other instance, and any instance can take over.
    sources: [{cite: aurora17, at: "§2"}, {cite: aurora-ha}]
  - when: store.settings['default_transaction_isolation'] == 'serializable'
    set: {isolation: serializable}
    why: Transactions are serializable on the writer.
    sources: [{cite: pg-conf}, {cite: aurora-iso}]
  - when:
      - store.settings['engine'].contains('postgres')
      - store.settings['default_transaction_isolation'] == 'repeatable read'
    set: {isolation: snapshot-isolation}
    why: In Aurora PostgreSQL, repeatable read is snapshot isolation. Write skew is still possible.
    sources: [{cite: jep-pg}]
  - when: store.settings['engine'].contains('postgres') && store.settings['default_transaction_isolation'] in ['repeatable read', 'serializable']
    set: {replica_isolation: parallel-snapshot-isolation}
    why: >-
      A standby makes commits visible in log order, which can differ from the order in which they became visible on the
      primary (long fork).
    sources: [{cite: jep-rds}, {cite: aws-longfork}]
  - when:
      - store.settings['engine'].contains('mysql')
      - store.settings['default_transaction_isolation'] == 'read uncommitted'
    set: {isolation: read-uncommitted}
    why: The Aurora MySQL writer allows dirty reads.
    sources: [{cite: aurora-iso}]
  - when:
      - store.settings['engine'].contains('mysql')
      - store.settings['default_transaction_isolation'] == 'repeatable read'
    set: {reader_isolation: snapshot-isolation}
    why: Aurora MySQL allows lost updates at repeatable read. Only read-only transactions see a single snapshot.
    sources: [{cite: hermitage}, {cite: jep-mysql}]
  - when: store.settings['engine'].contains('mysql')
    set:
      replica_isolation:
        - if: >-
            store.settings['aurora_read_replica_read_committed'] == 'ON' &&
            store.settings['default_transaction_isolation'] == 'read committed'
          say: read-committed
        - say: snapshot-isolation
    why: >-
      Aurora MySQL readers run at repeatable read regardless of the requested level, unless read committed is enabled
      for them.
    sources: [{cite: aurora-iso}]
  - when: store.settings['endpoint'] == 'reader'
    set: {reads: consistent-prefix, leader_reads: "false"}
    why: Readers replay the writer's log, so commits become visible on them after a short lag.
    sources: [{cite: aurora17, at: "§4.2.4"}]
  - when: store.region_count > 1
    set: {votes_in_one_region: "true"}
    why: >-
      Storage is replicated to other regions asynchronously. Unreplicated writes are lost if the primary region is lost.
    sources: [{cite: aurora-ha}]
  - when: store.region_count > 1 && store.failover.region_mode == 'automatic' && store.failover.fencing == 'none'
    set: {fails_over: any-replica, minority_writes: accept}
    why: The primary region has its own storage quorum, so it keeps accepting writes while another region is promoted.
    sources: [{cite: aurora-ha}]
  - when: store.settings['aurora_replica_read_consistency'] in ['EVENTUAL', 'SESSION']
    set:
      leader_reads: "false"
      reads:
        - if: store.settings['aurora_replica_read_consistency'] == 'SESSION'
          say: consistent-prefix + read-your-writes
        - say: consistent-prefix
    why: >-
      The session reads from a reader instance. With SESSION, reads wait for the session's own writes; with EVENTUAL,
      they do not wait.
    sources: [{cite: aurora-forward}]
  - when: store.settings['aurora_replica_read_consistency'] == 'GLOBAL'
    set: {reads: linearizable, fresh_copies: "true"}
    why: A read on a reader instance waits until all of the writer's earlier commits have arrived.
    sources: [{cite: aurora-forward}]
  - when: store.settings['engine'].contains('postgres') && store.settings['synchronous_commit'] == 'off'
    set: {flush: interval, loses_acknowledged: process-crash}
    why: A commit is acknowledged before its WAL is flushed, so a crash of the primary can lose it.
    sources: [{cite: pg-conf}]
  # Aurora MySQL 3, which is compatible with MySQL 8, also waits with the value 2.
  - when: >-
      store.settings['innodb_flush_log_at_trx_commit'] == '0' || store.settings['innodb_flush_log_at_trx_commit'] == '2' &&
      !(known(store.version) && store.version.matches('^[38]([.]|$)'))
    set: {flush: interval, loses_acknowledged: process-crash}
    why: >-
      A commit can be acknowledged before the storage volume has it, so a restart or failover can lose it. Only the value
      1 waits for the volume in every Aurora MySQL version.
    sources: [{cite: aurora-flush}]
refuses:
  - when: store.settings['engine'].contains('postgres') && size(store.serializable_replica_readers) > 0
    what: >-
      standbys reject serializable transactions, so {names(store.serializable_replica_readers)} cannot read from them
    instead: >-
      Use repeatable read or a weaker level for reads on standbys. Make serializable the default only for roles that
      write (ALTER ROLE), or request it in their transactions.
    sources: [{cite: pg-predicate}]
  - when: store.region_count > 11
    what: a global database has at most 10 secondary regions, but the spec lists {store.region_count - 1}
    instead: Deploy {store.name} in at most 11 regions.
    sources: [{cite: rds-replicas}]
  - when:
      - store.settings['rds.logical_replication'] == '0'
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: CDC needs logical decoding, which `rds.logical_replication=0` disables
    instead: Set `rds.logical_replication=1` in the parameter group of {store.name}, and reboot it.
    sources: [{cite: rds-logical}]
  - when: store.settings['backup_retention_period'] == '0' || int(store.settings['backup_retention_period']) > 35
    what: "`backup_retention_period` must be between 1 and 35 days"
    instead: Set `backup_retention_period` to between 7 and 35 on {store.name}, and use snapshots for longer retention.
    sources: [{cite: rds-api}]
  - when: store.settings['engine_mode'] == 'serverless' && store.nodes > 1
    what: a Serverless v1 cluster has one instance, so it has no reader to fail over to
    instead: Migrate {store.name} to `engine_mode=provisioned` with `db.serverless` instances (Serverless v2).
    sources: [{cite: aurora-serverless-v1}]
  - when:
      - store.settings['binlog_format'] in ['STATEMENT', 'MIXED', 'OFF']
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: CDC needs a binary log that records every row change
    instead: Set `binlog_format=ROW` in the cluster parameter group of {store.name}, and reboot the writer.
    sources: [{cite: aurora-parameters}, {cite: mysql-vars}]
  - when:
      - store.settings['max_wal_senders'] == '0'
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: "`max_wal_senders=0` prevents streaming to CDC consumers"
    instead: Reset `max_wal_senders` to its default on {store.name}.
    sources: [{cite: pg-sample}]
  - when: store.settings['read_only'] == '1' && size(store.writers) > 0
    what: "`read_only` rejects writes from {names(store.writers)}"
    instead: Reset `read_only` to its default on {store.name}.
    sources: [{cite: aurora-parameters}]
hazards:
  - when:
      - store.settings['skip_final_snapshot'] == 'true' && store.settings['deletion_protection'] == 'false'
      - store.settings['delete_automated_backups'] == 'true'
      - store.needs_backup && !(known(store.backups.isolated) && store.backups.isolated)
    what: >-
      `skip_final_snapshot` is set without `deletion_protection`, so one mistaken deletion destroys the database and its
      automated backups
    instead: Set `deletion_protection=true` and `skip_final_snapshot=false` on {store.name}.
    sources: [{cite: rds-api}, {cite: rds-backup}]
  - when: store.settings['rds.global_db_rpo'] != '-1' && store.region_count == 2
    what: "`rds.global_db_rpo` blocks commits in the primary region while the only secondary region is unavailable"
    instead: Add another secondary region to {store.name}, or reset `rds.global_db_rpo` and alert on replication lag.
    for: writers
    sources: [{cite: aurora-rpo}]
