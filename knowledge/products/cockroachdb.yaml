product: cockroachdb
name: CockroachDB
also: [cockroach, crdb]
kind: distributed SQL with one Raft group per range
family: relational
managed: offered
interface: postgresql
oldest: "20.2"
voters: {least: "3", advised: 3 or 5}
failover_takes: 3 to 10 s
support:
  ends: {"22.2": 2024-06-05, "23.1": ended, "23.2": ended, "24.1": ended, "24.2": 2025-02-12, "25.1": 2025-08-18,
    "25.3": 2026-02-04, "26.1": 2026-08-02, "26.3": 2027-02-19}
  note: For other release series, support depends on the patch release and the contract.
  sources: [{cite: endoflife, at: cockroachdb}]
capabilities:
  leader: {has: true, called: leaseholder, sources: [{cite: crdb-reads-writes}]}
  row_locks: {has: true, called: '`SELECT ... FOR UPDATE`', sources: [{cite: crdb-for-update}]}
  unique_constraints: {has: true, called: a `UNIQUE` constraint, sources: [{cite: crdb-unique}]}
  conditional_writes:
    called: "`UPDATE ... WHERE` on the expected version, with a check of the row count"
    sources: [{cite: crdb-transactions}]
  transactions: {called: a transaction (`BEGIN` ... `COMMIT`), sources: [{cite: crdb-transactions}]}
  outbox: {has: true, called: an outbox row in the same transaction, sources: [{cite: crdb-transactions}]}
  strong_reads:
    has: true
    called: "a read without `AS OF SYSTEM TIME` or follower reads (the default)"
    sources: [{cite: crdb-reads-writes}, {cite: crdb-transactions}]
pitfalls:
  - say: >-
      Under contention, a serializable transaction can fail with error 40001, and the client must retry the whole
      transaction. Error 40003 means that the commit may have succeeded: retry only with an idempotency key.
    sources: [{cite: crdb-errors}]
settings:
  max-offset:
    meaning: The maximum clock offset that reads allow for; a node shuts down if its offset exceeds 80% of this value.
    default: 500ms
    sources: [{cite: crdb-clock}]
  default_transaction_isolation:
    also: [transaction_isolation, isolation]
    meaning: The default transaction isolation level.
    default: serializable
    values: [serializable, repeatable read, read committed, read uncommitted]
    cost: conflicting transactions are aborted and must be retried
    sources: [{cite: crdb-rc}]
  num_replicas:
    meaning: Number of replicas of each range.
    default: "3"
    default_where:
      - {when: "store.settings['survival_goal'].matches('(?i)^region') && store.region_count >= 3", value: "5"}
    type: count
    sources: [{cite: crdb-repl}]
  num_voters:
    meaning: Number of voting replicas of each range; empty if all replicas vote.
    default: ""
    type: count
    cost: each write waits for a majority of the voters
    sources: [{cite: crdb-zones}]
  survival_goal:
    also: [survive]
    meaning: >-
      The failure that a multi-region database must survive; none for a database without a primary region, whose
      replicas are spread across all regions.
    default: zone
    values: [zone, region, zone failure, region failure, none]
    # Dropping a database's regions is not a fix: it gives up all multi-region guarantees.
    examples: [zone, region]
    cost: each write waits for a second region, which adds one cross-region round trip
    how:
      zone: "run `ALTER DATABASE … SURVIVE ZONE FAILURE`"
      zone failure: "run `ALTER DATABASE … SURVIVE ZONE FAILURE`"
      none: drop the database's regions (`ALTER DATABASE … DROP REGION`)
      other: "run `ALTER DATABASE … SURVIVE REGION FAILURE`"
    sources: [{cite: crdb-surv}]
  as_of_system_time:
    meaning: How far in the past a read runs, so that any replica can serve it; empty for current reads.
    default: ""
    how: {"": "read without `AS OF SYSTEM TIME`", other: "read `AS OF SYSTEM TIME 'VALUE'`"}
    sources: [{cite: crdb-fr}]
  default_transaction_use_follower_reads:
    meaning: Whether reads are served by the nearest replica at a past timestamp (follower reads).
    default: "off"
    values: ["on", "off"]
    cost: reads go to the leaseholder
    sources: [{cite: crdb-fr}]
  sql.txn.read_committed_isolation.enabled:
    meaning: Whether read committed is honored; otherwise transactions that request it run as serializable.
    default: {"24.1": "true", before: "false"}
    values: ["true", "false"]
    sources: [{cite: crdb-rc}]
  sql.txn.repeatable_read_isolation.enabled:
    also: [sql.txn.snapshot_isolation.enabled]
    meaning: Whether repeatable read is honored; otherwise transactions that request it run as serializable.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: crdb-rr}]
  gc.ttlseconds:
    meaning: How long old row versions are kept, in seconds. Historical reads and incremental backups depend on them.
    default: {"23.1": "14400", before: "90000"}
    type: count
    cost: old row versions use disk space for longer
    sources: [{cite: crdb-zones}, {cite: crdb-gc}]
  kv.closed_timestamp.target_duration:
    meaning: How far behind the current time follower reads can be served.
    default: 3s
    type: time
    sources: [{cite: crdb-fr}]
  locality:
    also: [table_locality]
    meaning: >-
      Where the leaseholders for a table's rows are located. For REGIONAL BY ROW, set `home: per-item` on the data.
    default: REGIONAL BY TABLE
    values: [REGIONAL BY TABLE, REGIONAL, REGIONAL BY ROW, GLOBAL]
    examples: [REGIONAL BY TABLE]
    how: "run `ALTER TABLE … SET LOCALITY VALUE`"
    sources: [{cite: crdb-global}]
  kv.raft_log.synchronization.unsafe.disabled:
    also: [kv.raft_log.disable_synchronization_unsafe]
    meaning: Whether replicas acknowledge Raft log entries without writing them to disk.
    default: "false"
    values: ["true", "false"]
    cost: each write waits for an fsync
    sources: [{cite: crdb-source}]
  store:
    meaning: A node's data directory and its options; `type=mem` keeps the data only in memory.
    default: cockroach-data
    fixed: true
    sources: [{cite: crdb-clock}]
  backup_config.enabled:
    meaning: Whether CockroachDB Cloud takes backups of the cluster; empty if it is not specified.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: backup storage is billed
    sources: [{cite: crdb-cloud-tf}]
  kv.rangefeed.enabled:
    meaning: Whether changefeeds can run. If it is not specified, it is assumed to be on where needed.
    default: ""
    values: ["", "true", "false"]
    examples: ["true"]
    cost: writes have a small overhead
    sources: [{cite: crdb-source}]
tuning: [
  # cockroach start
  join, listen-addr, "advertise-*", "http-*", sql-addr, port, certs-dir, cluster-name, cache, max-sql-memory,
  max-go-memory, max-disk-temp-storage, temp-dir, external-io-dir, log, log-dir, log-config-file, logtostderr,
  background, pid-file, wal-failover,
  # Cluster and zone settings
  cluster.organization, cluster.preserve_downgrade_option, enterprise.license, "diagnostics.*", "sql.stats.*",
  "sql.metrics.*", "sql.log.*", "sql.trace.*", "timeseries.*", "server.shutdown.*", "server.auth_log.*",
  "server.host_based_authentication.*", kv.snapshot_rebalance.max_rate, kv.snapshot_recovery.max_rate,
  "kv.range_split.*", range_min_bytes, range_max_bytes,
  # Sessions
  application_name, "ssl*", connect_timeout, statement_timeout, transaction_timeout, lock_timeout, "idle_in_*",
  timezone,
  # CockroachDB Cloud
  name, cloud_provider, plan, cockroach_version, parent_id, "labels.*", "dedicated.*", serverless.upgrade_type,
  serverless.usage_limits.provisioned_virtual_cpus, backup_config.frequency_minutes, backup_config.retention_days]
harmless:
  insecure: "false"
  server.time_until_store_dead: [5m, 5m0s, 10m, 10m0s, 15m, 15m0s]
  admission.kv.enabled: "true"
  global_reads: "false"
  constraints: ["", "[]"]
  voter_constraints: ["", "[]"]
  lease_preferences: ["", "[]"]
  delete_protection: "true"
limits:
  home_voters:
    - when: store.settings['locality'] == 'REGIONAL BY ROW' && store.settings['survival_goal'] in ['region', 'region failure']
      value: 2
      note: voters in the home region of a row, if the database survives a region outage
      sources: [{cite: crdb-surv}]
profiles:
  - set:
      failover_time: 6s
      history: backups
      lease_reads: "true"
      splits_itself: "true"
      clock_limit:
        - if: store.settings['max-offset'].matches('^[0-9]+ms$')
          say: "{string(int(store.settings['max-offset'].replace('ms', '')) * 4 / 5)}ms"
        - say: "{store.settings['max-offset']}"
      reads: linearizable
      writes: linearizable
      isolation: serializable
      replication: raft
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: refuse
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "true"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
      write_quorum: majority
      copies: "{store.settings['num_replicas']}"
    why: >-
      A write is on disk on a majority of the range's replicas when it is acknowledged. Single-key reads are up to date
      as long as clock skew stays below {store.settings['max-offset']}. Related transactions on different keys may be
      ordered differently from real time.
    sources: [{cite: crdb-txn}, {cite: crdb-clock}, {cite: crdb-repl}]
  - when: store.nodes == 1
    set: {replication: none, fails_over: none, loses_acknowledged: node-loss, write_quorum: "1", copies: "1"}
    why: There is only one node, so acknowledged writes exist only on its disk.
    sources: [{cite: crdb-repl}]
  - when:
      - store.settings['survival_goal'] in ['zone', 'zone failure']
      - store.region_count > 1
      - store.nodes > store.region_count + 1 && store.largest_region_voters >= 3
      # More voters than the region has nodes must spread over the other regions.
      - "int(store.settings[store.settings['num_voters'] == '' ? 'num_replicas' : 'num_voters']) <= store.largest_region_voters"
    set: {votes_in_one_region: true}
    why: With the zone survival goal, all voting replicas of a table's rows are in its home region, if that has three nodes.
    sources: [{cite: crdb-surv}]
  - when: store.settings['survival_goal'] in ['region', 'region failure'] && store.region_count >= 3
    set:
      copies:
        - if: store.nodes < 5
          say: "{store.nodes}"
        - say: "5"
    why: Each range has five voters, placed so that a majority survives the loss of one region.
    sources: [{cite: crdb-surv}]
  - when:
      - store.settings['default_transaction_isolation'] in ['read committed', 'read uncommitted']
      - store.settings['sql.txn.read_committed_isolation.enabled'] == 'true'
    set: {isolation: read-committed}
    why: Each statement reads its own snapshot.
    sources: [{cite: crdb-rc}]
  - when:
      - store.settings['default_transaction_isolation'] == 'repeatable read'
      - store.settings['sql.txn.repeatable_read_isolation.enabled'] == 'true'
    set: {isolation: snapshot-isolation}
    why: When enabled, repeatable read is snapshot isolation.
    sources: [{cite: crdb-rr}]
  - when: store.settings['locality'] == 'GLOBAL'
    set: {fresh_copies: "true", leader_reads: "false", commit_wait: "{store.settings['max-offset']}"}
    why: >-
      Every region serves current reads from its own replica. To allow this, a write gets a future timestamp and waits
      for it, for at least the maximum clock offset.
    sources: [{cite: crdb-global}]
  - when: store.settings['as_of_system_time'] != '' || store.settings['default_transaction_use_follower_reads'] == 'on'
    set:
      reads: bounded-staleness
      minority_reads: stale
      read_lag:
        - if: store.settings['as_of_system_time'].matches('^-[0-9]+(ms|s|m|h)$')
          say: "{store.settings['as_of_system_time'].replace('-', '')}"
        - if: store.settings['kv.closed_timestamp.target_duration'].matches('^[0-9]+s$')
          say: "{string(int(store.settings['kv.closed_timestamp.target_duration'].replace('s', '')) * 1000 + 1200)}ms"
        - say: 4200ms
    why: >-
      Any replica can serve a historical read. Such a read is a few seconds stale by design, and never sees a write that
      was just made.
    sources: [{cite: crdb-fr}]
  - when: store.nodes != 1 && store.settings['num_voters'].matches('^[1-9][0-9]*$')
    set: {copies: "{store.settings['num_voters']}"}
    why: Only voting replicas count toward a range's quorum.
    sources: [{cite: crdb-zones}]
  - when: store.settings['num_voters'] == '1' || store.settings['num_replicas'] == '1'
    set: {loses_acknowledged: node-loss, copies: "1"}
    why: Each range has one voting replica, so a write is acknowledged when it is on a single node.
    sources: [{cite: crdb-zones}]
  - when: >-
      store.settings['kv.raft_log.synchronization.unsafe.disabled'] == 'true' ||
      store.settings['store'].contains('type=mem')
    set: {flush: none, loses_acknowledged: process-crash}
    why: Replicas acknowledge a write that is only in the memory of their process.
    sources: [{cite: crdb-source}]
refuses:
  - when: store.settings['survival_goal'] in ['region', 'region failure'] && store.region_count > 0 && store.region_count < 3
    what: surviving a region failure requires three regions, but the database is deployed in {store.region_count}
    instead: Deploy {store.name} in three regions, or keep the zone survival goal.
    sources: [{cite: crdb-surv}]
  - when: store.settings['num_voters'] in ['0', '2'] || store.settings['num_voters'] == '' && store.settings['num_replicas'] in ['0', '2']
    what: a zone configuration is rejected unless it has one voting replica or at least three
    instead: Set `num_replicas`, and `num_voters` if it is specified, to at least 3 on {store.name}.
    sources: [{cite: crdb-source}]
  - when: store.settings['num_voters'] != '' && int(store.settings['num_voters']) > int(store.settings['num_replicas'])
    what: a zone configuration is rejected if num_voters exceeds num_replicas
    instead: Set `num_replicas` to at least {store.settings['num_voters']} on {store.name}.
    sources: [{cite: crdb-source}]
hazards:
  - when: store.settings['kv.raft_log.synchronization.unsafe.disabled'] == 'true' && !store.is_disposable
    what: Raft log synchronization is disabled, so a crash can corrupt a range as well as lose recent writes
    instead: Run `SET CLUSTER SETTING kv.raft_log.synchronization.unsafe.disabled = false` on {store.name}.
    sources: [{cite: crdb-source}]
  - when: store.settings['store'].contains('type=mem') && store.role == 'source-of-truth' && store.holds_originals
    what: a store with `type=mem` keeps nothing on disk, so all data is lost if the nodes stop together
    instead: Replace the nodes of {store.name}, one at a time, with nodes whose `--store` is a directory on a persistent disk.
    sources: [{cite: crdb-clock}]
  - when: int(store.settings['gc.ttlseconds']) < 600 && store.needs_backup
    what: >-
      `gc.ttlseconds` is below 600, the lowest value that the vendor regularly tests, so historical reads and unscheduled
      incremental backups can fail
    instead: Set `gc.ttlseconds = 14400` in the zone configuration of {store.name}.
    sources: [{cite: crdb-zones}]
  - when:
      - store.settings['backup_config.enabled'] == 'false' && store.needs_backup
      - "!known(store.has_backup)"
    what: managed backups are disabled and no other backup is declared, so deleted or corrupted data cannot be restored
    instead: Set `backup_config.enabled = true` on {store.name}, or declare its other `backups`.
    sources: [{cite: crdb-cloud-tf}]
  - when: store.settings['kv.rangefeed.enabled'] == 'false'
    operations: store.writers.filter(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: kv.rangefeed.enabled is false, so no changefeed can start and no event is published
    instead: Run `SET CLUSTER SETTING kv.rangefeed.enabled = true` on {store.name}.
    breaks: [atomicity]
    sources: [{cite: crdb-source}]
