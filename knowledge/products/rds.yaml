product: rds
name: Amazon RDS
also: [amazon-rds, aws-rds, rds-postgresql, rds-postgres, rds-mysql, rds-mariadb, rds-multi-az, rds-postgresql-multi-az,
  rds-postgres-multi-az, rds-mysql-multi-az, rds-for-postgresql, rds-for-mysql, amazon-rds-for-postgresql, amazon-rds-for-mysql]
engines: [postgresql, mysql, mariadb]
kind: managed PostgreSQL or MySQL instance with an optional standby in another zone
family: relational
traits: [serializable-snapshots]
managed: only
platform: aws
failover_takes: usually 60 to 120 s
support:
  - when: store.settings['engine'] != 'mariadb'
    ends: {"5.6": 2022-03, "5.7": 2024-02-29, "8.0": 2026-07-31, "8.4": 2029-07-31, "9.6": 2022-04, "10": 2023-04,
      "11": 2024-02-29, "12": 2025-02-28, "13": 2026-02-28, "14": 2027-02-28, "15": 2028-02-29,
      "16": 2029-02-28, "17": 2030-02-28, "18": 2031-02-28}
    note: >-
      Release series below 9 are MySQL's. For MySQL 5.7, PostgreSQL 11 and later versions, paid Extended Support follows
      for a limited time.
    sources: [{cite: endoflife, at: amazon-rds-postgresql}, {cite: endoflife, at: amazon-rds-mysql}]
  - when: store.settings['engine'] == 'mariadb'
    ends: {"10.3": 2023-10-23, "10.4": 2025-02-28, "10.5": 2026-08-31, "10.6": 2026-12-31, "10.11": 2028-02-29,
      "11.4": 2029-05-31, "11.8": 2028-06-30, "12.3": 2029-06-30}
    sources: [{cite: endoflife, at: amazon-rds-mariadb}]
capabilities:
  leader: {has: true, called: primary, sources: [{cite: rds-instance}]}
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
  region_survival: {has: true, called: a cross-Region read replica, sources: [{cite: rds-cross-region}]}
pitfalls:
  - say: >-
      Automated backups are retained for 1 day by default (7 days if the database was created in the console), and are
      deleted with the database unless you choose to retain them. Point-in-time recovery creates a new database, so
      clients must be repointed.
    sources: [{cite: rds-backup}]
  - say: >-
      A Multi-AZ failover drops every connection and repoints a DNS name. Clients must reconnect, and must not cache the
      DNS record for more than 60 s. An in-flight commit may or may not have succeeded.
    sources: [{cite: rds-instance}]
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
settings:
  engine:
    meaning: The database engine.
    default: postgres
    values: [postgres, mysql, mariadb]
    spellings: {postgresql: postgres}
    fixed: true
    sources: [{cite: rds-instance}]
  multi_az:
    also: [MultiAZ]
    meaning: >-
      Whether the instance has a standby in another zone. A standby is assumed if the spec places nodes in two zones of
      a region, unless operations read from the only other node, which is then a read replica.
    default: "false"
    default_where:
      - when: store.zone_count > store.region_count && (store.nodes > 2 || !store.read_at_replicas)
        value: "true"
    assumed: High availability is not specified, so it is inferred from the placement of the nodes
    values: ["true", "false"]
    cost: a second instance, and each commit waits for a disk write in another zone
    sources: [{cite: rds-instance}]
  default_transaction_isolation:
    also: [transaction_isolation, tx_isolation, isolation]
    meaning: The default transaction isolation level; repeatable read in MySQL.
    default: read committed
    default_where: [{when: "store.settings['engine'].matches('(?i)^m')", value: repeatable read}]
    values: [read uncommitted, read committed, repeatable read, serializable]
    cost: conflicting transactions wait, or are aborted and must be retried
    sources: [{cite: pg-conf}, {cite: jep-mysql}]
  max_connections:
    meaning: Maximum number of connections; if empty, the service derives it from the instance size.
    default: ""
    sources: [{cite: rds-limits}]
  tier:
    also: [instance_class, db_instance_class, instance_type, compute, compute_size, sku]
    meaning: The instance class, such as db.r6g.large.
    default: ""
    sources: [{cite: rds-limits}]
  max_slot_wal_keep_size:
    meaning: How much WAL a PostgreSQL replication slot can retain, in megabytes; with -1, the only limit is disk space.
    default: "-1"
    sources: [{cite: pg-sample}]
  synchronous_commit:
    meaning: Whether a PostgreSQL commit waits for its WAL to be flushed.
    governs: writes
    default: "on"
    values: ["on", "off", local, remote_write, remote_apply]
    examples: ["on"]
    cost: each commit waits for a disk write
    sources: [{cite: pg-conf}]
  hot_standby_feedback:
    meaning: Whether standbys prevent the primary from removing row versions that their queries still need.
    default: "off"
    values: ["on", "off"]
    # Turning it off is not a fix: long queries on a standby are then canceled.
    examples: ["on"]
    sources: [{cite: pg-sample}]
  max_standby_streaming_delay:
    meaning: How long a standby delays WAL replay for running queries before canceling them; -1 means no limit.
    default: 30s
    sources: [{cite: pg-sample}]
tuning: [shared_buffers, work_mem, max_wal_size, statement_timeout, innodb_buffer_pool_size, innodb_lock_wait_timeout,
  rds.logical_replication, backup_retention_period, allocated_storage, storage_type, iops, wal_level]
limits:
  connections:
    - when: store.settings['engine'] == 'postgres' && store.settings['max_connections'].matches('^[0-9]+$')
      value: "{int(store.settings['max_connections']) - 3}"
      note: "`max_connections` {store.settings['max_connections']} less 3 reserved"
      sources: [{cite: pg-sample}]
    # Memory / 9,531,392, at most 5,000. The range allows for the memory that the operating system takes.
    - when: store.settings['engine'] == 'postgres'
      by: tier
      table: {"db.t*.micro": [75, 109], "db.t*.small": [154, 222], "db.t*.medium": [380, 447],
        "db.t*.large": [763, 898], "db.m*.large": [763, 898], "db.t*.xlarge": [1529, 1799],
        "db.m*.xlarge": [1529, 1799], "db.r*.large": [1529, 1799], "db.t*.2xlarge": [3061, 3601],
        "db.m*.2xlarge": [3061, 3601], "db.r*.xlarge": [3061, 3601], "db.m*.4xlarge": 4997, "db.r*.2xlarge": 4997,
        "db.m*.8xlarge": 4997, "db.r*.4xlarge": 4997}
      note: the default for {store.settings['tier']} less 3 reserved
      sources: [{cite: rds-max-connections}]
    - when: store.settings['engine'] == 'postgres'
      value: 75
      up_to: 4997
      note: the default depends on the instance class
      sources: [{cite: rds-max-connections}]
    - when: store.settings['max_connections'].matches('^[0-9]+$')
      value: "{store.settings['max_connections']}"
      note: "`max_connections` {store.settings['max_connections']}"
      sources: [{cite: mysql-connections}]
    # Memory / 12,582,880.
    - when: store.settings['engine'] == 'mysql'
      by: tier
      table: {"db.t*.micro": [59, 85], "db.t*.small": [119, 170], "db.t*.medium": [290, 341], "db.t*.large": [580, 682],
        "db.m*.large": [580, 682], "db.t*.xlarge": [1160, 1365], "db.m*.xlarge": [1160, 1365],
        "db.r*.large": [1160, 1365], "db.t*.2xlarge": [2321, 2730], "db.m*.2xlarge": [2321, 2730],
        "db.r*.xlarge": [2321, 2730], "db.m*.4xlarge": [4642, 5461], "db.r*.2xlarge": [4642, 5461],
        "db.m*.8xlarge": [9284, 10922], "db.r*.4xlarge": [9284, 10922]}
      note: the default for {store.settings['tier']}
      sources: [{cite: rds-limits}]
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
  storage:
    - value: 64TiB
      note: the largest RDS volume
      sources: [{cite: rds-limits}]
  region_nodes:
    - value: 17
      up_to: unlimited
      note: a primary, one standby and 15 read replicas; further replicas must cascade
      sources: [{cite: rds-replicas}]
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
    sources: [{cite: rds-instance}]
  - when: store.nodes > 1
    set: {replication: async, fails_over: manual, promoted_by_hand: "true", loses_acknowledged: failover, minority_reads: stale}
    why: Read replicas replicate asynchronously and can only be promoted manually.
    sources: [{cite: rds-instance}]
  - when: store.settings['multi_az'] == 'true'
    set:
      spans_zones: "true"
      replication: sync
      write_quorum: "2"
      write_needs:
        # Next to one standby, a follower is a read replica, which no commit waits for.
        - if: store.nodes <= 2 || size(store.replicas.filter(r, known(r.role) && r.role == 'standby')) == 1
          say: "1"
        - say: "2"
      fails_over: majority
      promoted_by_hand: "false"
      failover_time: 120s
      loses_acknowledged: "no"
      minority_writes: refuse
    why: >-
      A commit is on disk in two zones when it is acknowledged. The service promotes the standby, which serves no reads
      until then.
    sources: [{cite: rds-instance}]
  - when: store.settings['multi_az'] == 'true' && store.region_count > 1
    set: {votes_in_one_region: "true"}
    why: >-
      Replicas in other regions replicate asynchronously. Unreplicated writes are lost if the primary region is lost.
    sources: [{cite: rds-instance}]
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
refuses:
  - when: store.settings['multi_az'] == 'true' && store.nodes == 2 && store.region_count == 1 && store.read_at_replicas
    what: >-
      the standby does not serve reads, so {names(store.readers.filter(o, o.reads_at_replicas))} cannot read from it
    instead: Add a read replica to {store.name} as a third node, or read from the primary.
    sources: [{cite: rds-instance}]
  - when: store.settings['engine'] == 'postgres' && size(store.serializable_replica_readers) > 0
    what: >-
      replicas reject serializable transactions, so {names(store.serializable_replica_readers)} cannot read from them
    instead: >-
      Use repeatable read or a weaker level for reads on replicas. Make serializable the default only for roles that
      write (ALTER ROLE), or request it in their transactions.
    sources: [{cite: pg-predicate}]
snippets:
  - settings: ["multi_az: true"]
    language: sh
    first: "# --apply-immediately also applies any other pending changes, which can cause downtime."
    code: aws rds modify-db-instance --db-instance-identifier "$DB" --multi-az --apply-immediately
  - settings: [default_transaction_isolation, synchronous_commit]
    when: store.settings['engine'] == 'postgres'
    language: sh
    first: "# $GROUP must be a custom parameter group. Attaching a new group requires a reboot."
    code: |-
      aws rds modify-db-parameter-group --db-parameter-group-name "$GROUP" \
        --parameters 'ParameterName=NAME,ParameterValue=VALUE,ApplyMethod=immediate'
