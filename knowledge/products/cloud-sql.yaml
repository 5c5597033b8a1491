product: cloud-sql
name: Google Cloud SQL (PostgreSQL, MySQL)
also: [google-cloud-sql, gcp-cloud-sql, cloud-sql-postgresql, cloud-sql-postgres, cloud-sql-mysql, cloud-sql-for-postgresql,
  cloud-sql-for-mysql]
engines: [postgresql, mysql]
kind: managed PostgreSQL or MySQL instance with an optional standby in another zone
family: relational
traits: [serializable-snapshots]
managed: only
platform: gcp
failover_takes: about a minute
capabilities:
  leader: {has: true, called: primary, sources: [{cite: cloudsql-replication}]}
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
pitfalls:
  - say: >-
      Point-in-time recovery always creates a new instance, so clients must be repointed. Deleting an instance deletes
      its backups, unless they are configured to be retained or a final backup is taken. Otherwise, only Google support
      can recover the data, and only if you ask within four days of the deletion.
    sources: [{cite: cloudsql-backup}]
  - when:
      - store.settings['engine'] == 'postgres'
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
  - when: store.settings['disk_autoresize'] == 'false'
    say: With disk_autoresize off, a full disk makes the instance unavailable. Alert on disk usage.
    sources: [{cite: cloudsql-guidelines}]
inherits: [max_slot_wal_keep_size, hot_standby_feedback, max_standby_streaming_delay, autovacuum, max_wal_senders,
  innodb_flush_log_at_trx_commit, sync_binlog, innodb_doublewrite, replica_skip_errors, binlog_expire_logs_seconds]
settings:
  engine:
    meaning: The database engine.
    default: postgres
    default_where: [{when: "store.settings['database_version'].matches('(?i)^mysql')", value: mysql}]
    values: [postgres, mysql]
    spellings: {postgresql: postgres}
    fixed: true
    sources: [{cite: cloudsql-ha}]
  availability_type:
    also: [availabilityType]
    meaning: >-
      Whether the instance has a standby in another zone. A standby is assumed if the spec places nodes in two zones of
      a region, unless operations read from the only other node, which is then a read replica.
    default: ZONAL
    default_where:
      - when: store.zone_count > store.region_count && (store.nodes > 2 || !store.read_at_replicas)
        value: REGIONAL
    assumed: High availability is not specified, so it is inferred from the placement of the nodes
    values: [ZONAL, REGIONAL]
    cost: a second instance, and each commit waits for a disk write in another zone
    sources: [{cite: cloudsql-ha}]
  default_transaction_isolation:
    also: [transaction_isolation, tx_isolation, isolation]
    meaning: The default transaction isolation level; repeatable read in MySQL.
    default: read committed
    default_where:
      - {when: "store.settings['engine'].matches('(?i)^m')", value: repeatable read}
      - {when: "store.settings['database_version'].matches('(?i)^mysql')", value: repeatable read}
    values: [read uncommitted, read committed, repeatable read, serializable]
    cost: conflicting transactions wait, or are aborted and must be retried
    sources: [{cite: pg-conf}, {cite: jep-mysql}]
  max_connections:
    meaning: Maximum number of connections; if empty, the service derives it from the instance size.
    default: ""
    sources: [{cite: pg-sample}]
  synchronous_commit:
    meaning: Whether a PostgreSQL commit waits for its WAL to be flushed.
    governs: writes
    default: "on"
    values: ["on", "off", local, remote_write, remote_apply]
    examples: ["on"]
    cost: each commit waits for a disk write
    sources: [{cite: pg-conf}]
  database_version:
    meaning: The engine and its version, such as POSTGRES_16. The analysis takes only the engine from it.
    default: ""
    fixed: true
    sources: [{cite: cloudsql-terraform}]
  backup_configuration.enabled:
    also: [settings.backup_configuration.enabled]
    meaning: Whether automated backups are taken. If empty, the analysis uses `backups` in the spec.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: backup storage
    sources: [{cite: cloudsql-terraform}]
  point_in_time_recovery_enabled:
    meaning: Whether PostgreSQL's WAL is archived. If empty, the analysis uses `backups` in the spec.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: a restart, and log storage
    sources: [{cite: cloudsql-terraform}]
  binary_log_enabled:
    meaning: Whether MySQL writes a binary log. If empty, it is assumed to be enabled for a spec that needs it.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: log storage
    sources: [{cite: cloudsql-terraform}]
  cloudsql.logical_decoding:
    meaning: Whether PostgreSQL writes the WAL that CDC needs. If empty, it is assumed to be enabled for a spec that uses CDC.
    default: ""
    values: ["", "on", "off"]
    examples: ["on"]
    cost: a restart, and more WAL
    sources: [{cite: cloudsql-logical}]
  deletion_protection:
    meaning: Whether Terraform refuses to delete the instance.
    default: "true"
    values: ["true", "false"]
    cost: the protection must be disabled before an intended deletion
    sources: [{cite: cloudsql-terraform}]
  deletion_protection_enabled:
    meaning: Whether the service rejects requests to delete the instance.
    default: "false"
    values: ["true", "false"]
    cost: the protection must be disabled before an intended deletion
    sources: [{cite: cloudsql-terraform}]
  retain_backups_on_delete:
    meaning: Whether backups are kept after the instance is deleted.
    default: "false"
    values: ["true", "false"]
    cost: backup storage
    sources: [{cite: cloudsql-terraform}]
  final_backup_config.enabled:
    also: [settings.final_backup_config.enabled]
    meaning: Whether a backup is taken when the instance is deleted.
    default: "false"
    values: ["true", "false"]
    cost: backup storage
    sources: [{cite: cloudsql-backup}]
  disk_autoresize:
    no_effect: It changes no guarantee, and only decides whether a pitfall is listed.
    also: [storage_auto_resize]
    meaning: Whether the disk grows automatically.
    default: "true"
    values: ["true", "false"]
    sources: [{cite: cloudsql-terraform}]
  read_only:
    meaning: Whether the MySQL primary rejects writes from ordinary users.
    default: "0"
    values: ["0", "1"]
    sources: [{cite: mysql-vars}]
tuning: [name, project, region, root_password, encryption_key_name, maintenance_version, tier, edition, pricing_plan,
  collation, connector_enforcement, disk_size, disk_type, data_disk_size_gb, data_disk_type, disk_autoresize_limit,
  storage_auto_resize_limit, data_cache_enabled, start_time, location, transaction_log_retention_days, retained_backups,
  retention_unit, retention_days, "ip_configuration*", "ipConfiguration*", "settings.ip_configuration*",
  "settings.ipConfiguration*", "location_preference*", "locationPreference*", "settings.location_preference*",
  "settings.locationPreference*", "maintenance_window*", "maintenanceWindow*", "settings.maintenance_window*",
  "settings.maintenanceWindow*", "deny_maintenance_period*", "denyMaintenancePeriod*",
  "settings.deny_maintenance_period*", "settings.denyMaintenancePeriod*", "insights_config*", "insightsConfig*",
  "settings.insights_config*", "settings.insightsConfig*", "password_validation_policy*", "passwordValidationPolicy*",
  "settings.password_validation_policy*", "settings.passwordValidationPolicy*", "user_labels*", "userLabels*",
  "settings.user_labels*", "settings.userLabels*", "timeouts.*", "lifecycle.*", cloudsql.iam_authentication,
  cloudsql.enable_pgaudit, cloudsql.enable_pg_cron, wal_sender_timeout]
harmless:
  activation_policy: ALWAYS
  instance_type: CLOUD_SQL_INSTANCE
  wal_level: [replica, logical]
  replica_parallel_workers: 0..
  slave_parallel_workers: 0..1
  binlog_group_commit_sync_delay: 0..1000
limits:
  connections:
    - when: store.settings['engine'] == 'postgres' && store.settings['max_connections'].matches('^[0-9]+$')
      value: "{int(store.settings['max_connections']) - 3}"
      note: "`max_connections` {store.settings['max_connections']} less 3 reserved"
      sources: [{cite: pg-sample}]
    - when: store.settings['max_connections'].matches('^[0-9]+$')
      value: "{store.settings['max_connections']}"
      note: "`max_connections` {store.settings['max_connections']}"
      sources: [{cite: mysql-connections}]
  slot_log:
    - when: store.settings['engine'] == 'postgres' && store.settings['max_slot_wal_keep_size'] == '-1'
      value: unlimited
      note: "`max_slot_wal_keep_size` is -1"
      sources: [{cite: pg-sample}]
    # PostgreSQL's units are powers of 1024.
    - when: store.settings['engine'] == 'postgres' && store.settings['max_slot_wal_keep_size'] != '-1'
      value: "{with_unit(store.settings['max_slot_wal_keep_size'], 'MB').replace('B', 'iB')}"
      note: "`max_slot_wal_keep_size`"
      sources: [{cite: pg-sample}]
profiles:
  - set:
      history: service
      positions: "true"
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
      write_quorum: "1"
      replication: none
      fails_over: none
      loses_acknowledged: node-loss
    why: One instance orders all writes. Without a standby, acknowledged writes are stored in only one zone.
    sources: [{cite: cloudsql-ha}]
  - when: store.nodes > 1
    set: {replication: async, fails_over: manual, promoted_by_hand: "true", loses_acknowledged: failover, minority_reads: stale}
    why: Read replicas replicate asynchronously and can only be promoted manually.
    sources: [{cite: cloudsql-ha}]
  - when: store.settings['availability_type'] == 'REGIONAL'
    set:
      spans_zones: "true"
      replication: sync
      write_quorum: "2"
      write_needs:
        - if: store.nodes <= 2
          say: "1"
        - say: "2"
      fails_over: majority
      promoted_by_hand: "false"
      failover_time: 60s
      loses_acknowledged: "no"
      minority_writes: refuse
    why: >-
      A commit is on disk in two zones when it is acknowledged. The service promotes the standby, which serves no reads
      until then.
    sources: [{cite: cloudsql-ha}]
  - when: store.settings['availability_type'] == 'REGIONAL' && store.region_count > 1
    set: {votes_in_one_region: "true"}
    why: >-
      Replicas in other regions replicate asynchronously. Unreplicated writes are lost if the primary region is lost.
    sources: [{cite: cloudsql-ha}]
  - when: store.settings['engine'] == 'postgres' && store.settings['default_transaction_isolation'] == 'repeatable read'
    set: {isolation: snapshot-isolation, replica_isolation: parallel-snapshot-isolation}
    why: >-
      In PostgreSQL, repeatable read is snapshot isolation. A replica can make two commits visible in a different order
      than the primary did (long fork).
    sources: [{cite: jep-pg}, {cite: aws-longfork}]
  - when: store.settings['engine'] != 'postgres' && store.settings['default_transaction_isolation'] == 'repeatable read'
    set: {reader_isolation: snapshot-isolation}
    why: MySQL allows lost updates at repeatable read. Only read-only transactions see a single snapshot.
    sources: [{cite: hermitage}, {cite: jep-mysql}]
  - when: store.settings['engine'] != 'postgres' && store.settings['default_transaction_isolation'] == 'read uncommitted'
    set: {isolation: read-uncommitted}
    why: MySQL allows dirty reads.
    sources: [{cite: jep-mysql}]
  - when: store.settings['default_transaction_isolation'] == 'serializable'
    set: {isolation: serializable}
    why: Transactions are serializable on the primary.
    sources: [{cite: jep-pg}, {cite: jep-mysql}]
  - when: store.settings['engine'] == 'postgres' && store.settings['synchronous_commit'] == 'off'
    set: {flush: interval, loses_acknowledged: process-crash}
    why: A commit is acknowledged before its WAL is flushed, so a crash of the primary can lose it.
    sources: [{cite: pg-conf}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] == '2' || store.settings['sync_binlog'] != '1'
    # One host crash is enough, even with a standby, so `power-loss` would understate the risk.
    set: {flush: interval, loses_acknowledged: process-crash}
    why: >-
      A commit is acknowledged before both the redo log and the binary log are on disk. A standby has only the writes
      that reached the disk, so a host failure can lose the commit or omit it from read replicas.
    sources: [{cite: mysql-flush}, {cite: cloudsql-guidelines}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] == '0'
    set: {flush: interval, loses_acknowledged: process-crash}
    why: Up to one second of commits exists only in the memory of the primary.
    sources: [{cite: mysql-flush}]
refuses:
  - when: store.settings['availability_type'] == 'REGIONAL' && store.nodes == 2 && store.region_count == 1 && store.read_at_replicas
    what: >-
      the standby does not serve reads, so {names(store.readers.filter(o, o.reads_at_replicas))} cannot read from it
    instead: Add a read replica to {store.name} as a third node, or read from the primary.
    sources: [{cite: cloudsql-ha}]
  - when: store.settings['engine'] == 'postgres' && size(store.serializable_replica_readers) > 0
    what: >-
      replicas reject serializable transactions, so {names(store.serializable_replica_readers)} cannot read from them
    instead: >-
      Use repeatable read or a weaker level for reads on replicas. Make serializable the default only for roles that
      write (ALTER ROLE), or request it in their transactions.
    sources: [{cite: pg-predicate}]
  - when:
      - store.settings['engine'] == 'mysql' && store.nodes > 1
      - store.settings['binary_log_enabled'] == 'false' || store.settings['backup_configuration.enabled'] == 'false'
    what: a MySQL standby or read replica requires automated backups and the binary log
    instead: Set `enabled` and `binary_log_enabled` to true in the `backup_configuration` of {store.name}.
    sources: [{cite: cloudsql-terraform}]
  - when:
      - >-
        store.settings['cloudsql.logical_decoding'] == 'off' ||
        store.settings['engine'] == 'mysql' && store.settings['binary_log_enabled'] == 'false'
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: CDC needs logical decoding or the binary log, which is disabled
    instead: Set `cloudsql.logical_decoding=on` (PostgreSQL) or `binary_log_enabled=true` (MySQL) on {store.name}.
    sources: [{cite: cloudsql-logical}, {cite: cloudsql-terraform}]
  - when:
      - store.settings['max_wal_senders'] == '0'
      - >-
        store.nodes > (store.settings['availability_type'] == 'REGIONAL' ? 2 : 1) ||
        store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: "`max_wal_senders=0` prevents streaming to read replicas and CDC consumers"
    instead: Reset `max_wal_senders` to its default on {store.name}.
    sources: [{cite: pg-sample}]
  - when: store.settings['read_only'] == '1' && size(store.writers) > 0
    what: "`read_only` rejects writes from {names(store.writers)}"
    instead: Reset `read_only` to its default on {store.name}.
    sources: [{cite: mysql-vars}]
hazards:
  - when:
      - store.settings['backup_configuration.enabled'] == 'false' && store.needs_backup
      # Scheduled snapshots or dumps can replace automated backups, except for point-in-time recovery.
      - "!known(store.backups.every) || known(store.backups.point_in_time) && store.backups.point_in_time"
    what: "`backup_configuration.enabled=false` disables automated backups and point-in-time recovery"
    instead: Set `backup_configuration.enabled=true` on {store.name}.
    sources: [{cite: cloudsql-terraform}]
  - when:
      - >-
        store.settings['engine'] == 'postgres' && store.settings['point_in_time_recovery_enabled'] == 'false' ||
        store.settings['engine'] == 'mysql' && store.settings['binary_log_enabled'] == 'false'
      - store.needs_backup
      - "!known(store.backups.every) || known(store.backups.point_in_time) && store.backups.point_in_time"
    what: point-in-time recovery is disabled, so a restore loses every write since the last daily backup
    instead: >-
      Set `point_in_time_recovery_enabled=true` (PostgreSQL) or `binary_log_enabled=true` (MySQL) on {store.name}. If
      daily backups are enough, declare only `every: 1d` under `backups`.
    sources: [{cite: cloudsql-terraform}]
  - when:
      - store.settings['deletion_protection'] == 'false' && store.settings['deletion_protection_enabled'] == 'false'
      - store.settings['retain_backups_on_delete'] == 'false' && store.settings['final_backup_config.enabled'] == 'false'
      - store.needs_backup && !(known(store.backups.isolated) && store.backups.isolated)
    what: "`deletion_protection` is off, so one mistaken deletion destroys the instance and its backups"
    instead: Set `deletion_protection_enabled=true` and `retain_backups_on_delete=true` on {store.name}.
    sources: [{cite: cloudsql-terraform}, {cite: cloudsql-backup}]
snippets:
  - settings: ["availability_type: REGIONAL"]
    when: store.settings['engine'] == 'mysql'
    language: sh
    first: "# This restarts the instance. MySQL also needs the binary log and automated backups."
    code: |-
      gcloud sql instances patch "$INSTANCE" --availability-type=REGIONAL \
        --enable-bin-log --backup-start-time=03:00
  - settings: ["availability_type: REGIONAL"]
    language: sh
    first: "# This restarts the instance."
    code: gcloud sql instances patch "$INSTANCE" --availability-type=REGIONAL
