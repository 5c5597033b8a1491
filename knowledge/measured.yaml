# Written by `make lab`; see docs/contributing/lab.md. In how many tries each outcome was seen, and what the facts
# that it tests were said to be.
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {default_transaction_isolation: "read uncommitted"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {default_transaction_isolation: "read committed"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {default_transaction_isolation: "repeatable read"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "snapshot-isolation"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "snapshot-isolation"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {default_transaction_isolation: "serializable"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "write-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "phantom", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {synchronous_commit: "on", fsync: "on"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {synchronous_commit: "off", fsync: "on"}
  outcomes:
    - {trial: "lost-in-crash", seen: 2, tries: 3, possible: true, tests: {loses_acknowledged: "process-crash"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "process-crash"}}
- product: postgresql
  version: "15.18"
  nodes: 1
  settings: {synchronous_commit: "on", fsync: "off"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: postgresql
  version: "15.18"
  nodes: 2
  settings: {synchronous_standby_names: ""}
  outcomes:
    - {trial: "reads-when-cut-off", seen: 3, tries: 3, possible: true, tests: {minority_reads: "stale"}}
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: postgresql
  version: "15.18"
  nodes: 2
  settings: {synchronous_standby_names: "s1", synchronous_commit: "local"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: postgresql
  version: "15.18"
  nodes: 2
  settings: {synchronous_standby_names: "s1", synchronous_commit: "remote_write"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "block"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
- product: postgresql
  version: "15.18"
  nodes: 2
  settings: {synchronous_standby_names: "s1", synchronous_commit: "on"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "block"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
- product: postgresql
  version: "15.18"
  nodes: 2
  settings: {synchronous_standby_names: "s1", synchronous_commit: "remote_apply"}
  outcomes:
    - {trial: "stale-replica", seen: 0, tries: 3, possible: false, tests: {fresh_copies: "true"}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "block"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {transaction_isolation: "READ-UNCOMMITTED"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-uncommitted"}}
    - {trial: "aborted-read", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "intermediate-read", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "circular-information-flow", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "observed-transaction-vanishes", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {transaction_isolation: "READ-COMMITTED"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {transaction_isolation: "REPEATABLE-READ", innodb_snapshot_isolation: "OFF"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "read-committed"}}
    - {trial: "observed-transaction-vanishes", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-committed"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {transaction_isolation: "REPEATABLE-READ", innodb_snapshot_isolation: "ON"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "snapshot-isolation"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "snapshot-isolation"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "snapshot-isolation"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {transaction_isolation: "SERIALIZABLE"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "write-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "phantom", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {innodb_flush_log_at_trx_commit: "0", log_bin: "OFF"}
  outcomes:
    - {trial: "lost-in-crash", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "process-crash"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "process-crash"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {innodb_flush_log_at_trx_commit: "1", log_bin: "OFF"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {innodb_flush_log_at_trx_commit: "2", log_bin: "OFF"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {innodb_flush_log_at_trx_commit: "1", log_bin: "ON", sync_binlog: "0"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: mariadb
  version: "10.11.19"
  nodes: 1
  settings: {innodb_flush_log_at_trx_commit: "1", log_bin: "ON", sync_binlog: "1"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: mariadb
  version: "10.11.19"
  nodes: 2
  settings: {rpl_semi_sync_master_enabled: "OFF"}
  outcomes:
    - {trial: "reads-when-cut-off", seen: 3, tries: 3, possible: true, tests: {minority_reads: "stale"}}
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: mariadb
  version: "10.11.19"
  nodes: 2
  settings: {rpl_semi_sync_master_enabled: "ON", rpl_semi_sync_master_wait_point: "AFTER_SYNC", rpl_semi_sync_master_timeout: "1000"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: mariadb
  version: "10.11.19"
  nodes: 2
  settings: {rpl_semi_sync_master_enabled: "ON", rpl_semi_sync_master_wait_point: "AFTER_SYNC", rpl_semi_sync_master_timeout: "4294967295"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "block"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
- product: mariadb
  version: "10.11.19"
  nodes: 2
  settings: {rpl_semi_sync_master_enabled: "ON", rpl_semi_sync_master_wait_point: "AFTER_COMMIT", rpl_semi_sync_master_timeout: "4294967295"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "block"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "DELETE", read_uncommitted: "0"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "write-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "phantom", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "WAL", read_uncommitted: "0"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "aborted-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "intermediate-read", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "observed-transaction-vanishes", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "item-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "predicate-changes-within-transaction", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "read-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "lost-update", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "write-skew", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
    - {trial: "phantom", seen: 0, tries: 3, possible: false, tests: {isolation: "serializable"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {cache: "shared", read_uncommitted: "1"}
  outcomes:
    - {trial: "dirty-write", seen: 0, tries: 3, possible: false, tests: {isolation: "read-uncommitted"}}
    - {trial: "aborted-read", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "intermediate-read", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "circular-information-flow", seen: 0, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "observed-transaction-vanishes", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "item-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "predicate-changes-within-transaction", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "read-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "lost-update", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "write-skew", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
    - {trial: "phantom", seen: 3, tries: 3, possible: true, tests: {isolation: "read-uncommitted"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "DELETE", synchronous: "OFF"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "DELETE", synchronous: "NORMAL"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "DELETE", synchronous: "FULL"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "WAL", synchronous: "OFF"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "WAL", synchronous: "NORMAL"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "DELETE", synchronous: "EXTRA"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
    - {trial: "lost-in-open-transaction", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "WAL", synchronous: "FULL"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
    - {trial: "lost-in-open-transaction", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "MEMORY"}
  outcomes:
    - {trial: "lost-in-open-transaction", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "process-crash"}}
- product: sqlite
  version: "3.40.1"
  nodes: 1
  settings: {journal_mode: "OFF"}
  outcomes:
    - {trial: "lost-in-open-transaction", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "process-crash"}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {}
  outcomes:
    - {trial: "both-swaps-win", seen: 0, tries: 3, possible: false, tests: {compare_and_set: "true"}}
    - {trial: "two-holders", seen: 3, tries: 3, possible: true, tests: {}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {appendonly: "no"}
  outcomes:
    - {trial: "lost-in-crash", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "process-crash"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "process-crash"}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {appendonly: "yes", appendfsync: "no"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {appendonly: "yes", appendfsync: "everysec"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {appendonly: "yes", appendfsync: "always"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {maxmemory-policy: "noeviction"}
  outcomes:
    - {trial: "evicted", seen: 0, tries: 3, possible: false, tests: {}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {maxmemory-policy: "volatile-lru"}
  outcomes:
    - {trial: "evicted", seen: 0, tries: 3, possible: false, tests: {}}
- product: redis
  version: "7.0.15"
  nodes: 1
  settings: {maxmemory-policy: "allkeys-lru"}
  outcomes:
    - {trial: "evicted", seen: 3, tries: 3, possible: true, tests: {evicts: "true"}}
- product: redis
  version: "7.0.15"
  nodes: 2
  settings: {min-replicas-to-write: "0", replica-serve-stale-data: "yes"}
  outcomes:
    - {trial: "stale-replica", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "reads-when-cut-off", seen: 3, tries: 3, possible: true, tests: {minority_reads: "stale"}}
    - {trial: "writes-when-cut-off", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "token-repeats", seen: 3, tries: 3, possible: true, tests: {tokens: "false"}}
- product: redis
  version: "7.0.15"
  nodes: 2
  settings: {appendonly: "yes", min-replicas-to-write: "0"}
  outcomes:
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: redis
  version: "7.0.15"
  nodes: 2
  settings: {appendonly: "yes", min-replicas-to-write: "1"}
  outcomes:
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "refuse"}}
    - {trial: "lost-in-failover", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: redis
  version: "7.0.15"
  nodes: 2
  settings: {replica-serve-stale-data: "no"}
  outcomes:
    - {trial: "reads-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_reads: "refuse"}}
- product: redis
  version: "7.0.15"
  nodes: 3
  settings: {appendonly: "yes", WAIT: "1"}
  outcomes:
    - {trial: "lost-at-lagging-heir", seen: 3, tries: 3, possible: true, tests: {loses_acknowledged: "failover"}}
- product: etcd
  version: "3.4.23"
  nodes: 1
  settings: {unsafe-no-fsync: "false"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: etcd
  version: "3.4.23"
  nodes: 3
  settings: {unsafe-no-fsync: "false"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "no"}}
- product: etcd
  version: "3.4.23"
  nodes: 1
  settings: {unsafe-no-fsync: "true"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: etcd
  version: "3.4.23"
  nodes: 3
  settings: {unsafe-no-fsync: "true"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: etcd
  version: "3.4.23"
  nodes: 3
  settings: {serializable: "false"}
  outcomes:
    - {trial: "stale-read", seen: 0, tries: 3, possible: false, tests: {reads: "linearizable"}}
    - {trial: "reads-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_reads: "refuse"}}
- product: etcd
  version: "3.4.23"
  nodes: 3
  settings: {serializable: "true"}
  outcomes:
    - {trial: "stale-read", seen: 3, tries: 3, possible: true, tests: {reads: "consistent-prefix"}}
    - {trial: "reads-when-cut-off", seen: 3, tries: 3, possible: true, tests: {minority_reads: "stale"}}
- product: etcd
  version: "3.4.23"
  nodes: 3
  settings: {}
  outcomes:
    - {trial: "both-swaps-win", seen: 0, tries: 3, possible: false, tests: {compare_and_set: "true"}}
    - {trial: "two-holders", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "refuse"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "lost-at-lagging-heir", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "token-repeats", seen: 0, tries: 3, possible: false, tests: {tokens: "true"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "classic", publisher_confirms: "true", delivery_mode: "transient"}
  outcomes:
    - {trial: "lost-in-crash", seen: 2, tries: 2, possible: true, tests: {loses_acknowledged: "process-crash"}}
    - {trial: "lost-without-power", seen: 2, tries: 2, possible: true, tests: {flush: "none", loses_acknowledged: "process-crash"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "classic", publisher_confirms: "true", delivery_mode: "persistent"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 2, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 2, possible: true, tests: {flush: "interval", loses_acknowledged: "node-loss"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "quorum", publisher_confirms: "true"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 2, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "lost-without-power", seen: 0, tries: 2, possible: false, tests: {flush: "each-write", loses_acknowledged: "no"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "stream", publisher_confirms: "true"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 2, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 2, tries: 2, possible: true, tests: {flush: "interval", loses_acknowledged: "power-loss"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "classic", publisher_confirms: "true", consumer_ack_mode: "auto"}
  outcomes:
    - {trial: "lost-with-consumer", seen: 2, tries: 2, possible: true, tests: {acknowledges_on_delivery: "true"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "quorum", publisher_confirms: "true", consumer_ack_mode: "manual", delivery-limit: "unlimited"}
  outcomes:
    - {trial: "lost-with-consumer", seen: 0, tries: 2, possible: false, tests: {}}
    - {trial: "dropped-after-failures", seen: 0, tries: 2, possible: false, tests: {}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 1
  settings: {queue_type: "quorum", publisher_confirms: "true", delivery-limit: "20"}
  outcomes:
    - {trial: "dropped-after-failures", seen: 2, tries: 2, possible: true, tests: {drops_failing: "true"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 3
  settings: {queue_type: "quorum", publisher_confirms: "true"}
  outcomes:
    - {trial: "writes-when-cut-off", seen: 0, tries: 2, possible: false, tests: {minority_writes: "refuse"}}
    - {trial: "lost-in-failover", seen: 0, tries: 2, possible: false, tests: {loses_acknowledged: "no"}}
- product: rabbitmq
  version: "3.10.8"
  nodes: 3
  settings: {queue_type: "classic", publisher_confirms: "true", delivery_mode: "persistent", cluster_partition_handling: "ignore", ha-mode: "all"}
  outcomes:
    - {trial: "writes-when-cut-off", seen: 2, tries: 2, possible: true, tests: {minority_writes: "accept"}}
    - {trial: "lost-in-failover", seen: 2, tries: 2, possible: true, tests: {loses_acknowledged: "failover"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 1
  settings: {forceSync: "yes"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "node-loss"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "node-loss"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 1
  settings: {forceSync: "no"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "power-loss"}}
    - {trial: "lost-without-power", seen: 3, tries: 3, possible: true, tests: {flush: "none", loses_acknowledged: "power-loss"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 3
  settings: {forceSync: "yes"}
  outcomes:
    - {trial: "lost-in-crash", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "lost-without-power", seen: 0, tries: 3, possible: false, tests: {flush: "each-write", loses_acknowledged: "no"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 3
  settings: {sync: "false"}
  outcomes:
    - {trial: "stale-read", seen: 3, tries: 3, possible: true, tests: {reads: "sequential"}}
    - {trial: "reads-when-cut-off", seen: 0, tries: 10, possible: false, tests: {minority_reads: "refuse"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 3
  settings: {sync: "true"}
  outcomes:
    - {trial: "stale-read", seen: 0, tries: 3, possible: false, tests: {reads: "linearizable"}}
    - {trial: "reads-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_reads: "refuse"}}
- product: zookeeper
  version: "3.8.0"
  nodes: 3
  settings: {}
  outcomes:
    - {trial: "both-swaps-win", seen: 0, tries: 3, possible: false, tests: {compare_and_set: "true"}}
    - {trial: "two-holders", seen: 3, tries: 3, possible: true, tests: {}}
    - {trial: "writes-when-cut-off", seen: 0, tries: 3, possible: false, tests: {minority_writes: "refuse"}}
    - {trial: "lost-in-failover", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "lost-at-lagging-heir", seen: 0, tries: 3, possible: false, tests: {loses_acknowledged: "no"}}
    - {trial: "token-repeats", seen: 0, tries: 3, possible: false, tests: {tokens: "true"}}
