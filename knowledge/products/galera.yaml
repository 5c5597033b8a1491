product: galera
name: Galera Cluster
also: [mariadb-galera, percona-xtradb-cluster, pxc, mariadb-galera-cluster]
engines: [mysql]
inherits: [default_storage_engine, binlog_format]
kind: multi-primary relational database with certification-based replication
family: relational
managed: offered
protocols: {paxos: virtual synchrony with certification}
oldest: "10.4"
voters: {least: "3", advised: "3"}
failover_takes: 5 to 15 s
capabilities:
  leader: {has: false, sources: [{cite: galera-variants}]}
  row_locks: {when: store.nodes == 1, has: true, called: '`SELECT ... FOR UPDATE`', sources: [{cite: maria-locking}]}
  unique_constraints: {has: true, called: a `UNIQUE` constraint, sources: [{cite: maria-unique}]}
  conditional_writes:
    called: "`UPDATE ... WHERE` on the expected version, with a check of the row count"
    sources: [{cite: maria-update}, {cite: galera-certification}]
  transactions: {called: a transaction (`START TRANSACTION` ... `COMMIT`), sources: [{cite: galera-certification}]}
  outbox: {has: true, called: an outbox row in the same transaction, sources: [{cite: galera-certification}]}
  strong_reads: {has: true, called: '`wsrep_sync_wait = 1`', sources: [{cite: galera-sync-wait}]}
pitfalls:
  - when:
      - store.nodes == 2
      - store.settings['pc.ignore_sb'] != 'true' && store.settings['pc.ignore_quorum'] != 'true'
    say: >-
      In a two-node cluster, the remaining node stops serving when the other crashes or is partitioned. Add a third
      node, or the garbd arbitrator, at a third site. pc.ignore_sb is not a fix: both sides then accept writes and
      diverge.
    sources: [{cite: galera-two}]
  - when: store.nodes != 1
    say: >-
      Row locks apply only on one node, and LOCK TABLES and GET_LOCK are not supported. If two transactions on different
      nodes conflict, the later one to commit fails with a deadlock error and must be retried. Only InnoDB tables are
      replicated, and each needs a primary key.
    sources: [{cite: galera-lim}, {cite: galera-two}]
  - when: store.nodes != 1
    say: >-
      After all nodes have crashed, bootstrap the cluster from the node with the highest recovered sequence number.
      Bootstrapping from another node loses the commits that it is missing.
    sources: [{cite: galera-two}]
settings:
  wsrep_sync_wait:
    also: [wsrep_causal_reads]
    meaning: Which statements wait until the node has applied all earlier commits; 0 for none.
    default: "0"
    type: count
    examples: ["0", "15"]
    cost: each statement waits until its node has applied all previously certified transactions
    sources: [{cite: galera-par}]
  innodb_flush_log_at_trx_commit:
    meaning: >-
      When the redo log is written and fsynced; 1 does both at each commit, as does 3 in MariaDB. The manual recommends
      0, which loses commits if nodes crash together.
    default: "1"
    values: ["0", "1", "2", "3"]
    examples: ["1"]
    cost: one fsync per commit group
    sources: [{cite: galera-par}]
  pc.ignore_quorum:
    meaning: Whether a component without a quorum continues as the primary component.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: galera-par}]
  pc.ignore_sb:
    meaning: Whether nodes keep serving after a suspected split brain.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: galera-par}]
  transaction_isolation:
    also: [tx_isolation, isolation, default_transaction_isolation]
    meaning: The default transaction isolation level; levels above repeatable read apply only within one node.
    default: REPEATABLE-READ
    values: [READ-UNCOMMITTED, READ-COMMITTED, REPEATABLE-READ, SERIALIZABLE]
    sources: [{cite: galera-iso}]
  evs.suspect_timeout:
    meaning: How long a node can be unresponsive before it is suspected.
    default: PT5S
    sources: [{cite: galera-par}]
  wsrep_dirty_reads:
    meaning: Whether a node outside the primary component serves reads.
    default: "OFF"
    values: ["ON", "OFF"]
    sources: [{cite: galera-par}]
  max_connections:
    meaning: Maximum number of connections.
    default: "151"
    sources: [{cite: mysql-connections}]
tuning: [wsrep_slave_threads, gcache.size, wsrep_sst_method, log_bin, binlog_expire_logs_seconds]
harmless:
  # Other modes can make inserts fail or deadlock.
  innodb_autoinc_lock_mode: "2"
limits:
  connections:
    - when: store.settings['max_connections'].matches('^[0-9]+$')
      value: "{store.settings['max_connections']}"
      note: "`max_connections` {store.settings['max_connections']}"
      sources: [{cite: mysql-connections}]
profiles:
  - set:
      history: log
      positions: "true"
      reads: eventual
      writes: eventual
      isolation: read-committed
      isolation_limit: read-committed
      replication: paxos
      flush: each-write
      fails_over: majority
      loses_acknowledged: power-loss
      minority_writes: refuse
      minority_reads: refuse
      multi_writer: "true"
      transactions: "true"
      tokens: "false"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: reject
      write_quorum: majority
    why: >-
      Every node accepts writes, and all writes are certified in one total order. Reads on a node may be stale, and lost
      updates across nodes have been observed, so the analysis does not rely on the documented isolation levels.
    sources: [{cite: galera-iso}, {cite: jep-galera}]
  - when: store.replicas.exists(r, known(r.role) && r.role == 'leader')
    set: {multi_writer: "false", writes: linearizable, conflicts: none}
    why: >-
      All writes go to one node, so its locks and constraints are enforced while it is the writer. A node that takes
      over may still have certified transactions to apply.
    sources: [{cite: galera-iso}]
  - when: store.settings['transaction_isolation'] == 'READ-UNCOMMITTED'
    set: {isolation: read-uncommitted}
    why: Dirty reads are allowed.
    sources: [{cite: jep-mysql}]
  - when: store.nodes == 1 || store.replicas.exists(r, known(r.role) && r.role == 'leader')
    set:
      isolation_limit: serializable
      isolation:
        - if: store.settings['transaction_isolation'] == 'SERIALIZABLE'
          say: serializable
        - if: store.settings['transaction_isolation'] == 'READ-UNCOMMITTED'
          say: read-uncommitted
        - say: read-committed
      replica_isolation:
        - if: store.settings['transaction_isolation'] == 'READ-UNCOMMITTED'
          say: read-uncommitted
        - say: read-committed
    why: On the single writer node, isolation levels behave as in MySQL.
    sources: [{cite: galera-iso}, {cite: jep-mysql}]
  - when: store.settings['innodb_flush_log_at_trx_commit'] == '0' || store.settings['innodb_flush_log_at_trx_commit'] == '2'
    set: {flush: interval, loses_acknowledged: power-loss}
    why: If nodes crash at nearly the same time, commits that no node had fsynced are lost.
    sources: [{cite: jep-galera}]
  - when: store.settings['pc.ignore_quorum'] == 'true' || store.settings['pc.ignore_sb'] == 'true'
    set: {minority_writes: accept, loses_acknowledged: failover}
    why: Without the quorum requirement, both sides of a network partition continue as the primary component.
    sources: [{cite: galera-par}]
  - when: int(store.settings['wsrep_sync_wait']) % 2 == 1
    set: {reads: read-your-writes + monotonic-reads}
    why: >-
      A read waits until its node has applied everything certified before the read started. Lost updates across nodes
      are still possible.
    sources: [{cite: galera-iso}, {cite: galera-par}]
  - when: store.settings['wsrep_dirty_reads'] == 'ON'
    set: {minority_reads: stale}
    why: A partitioned node serves reads from its local state.
    sources: [{cite: galera-par}]
  - when: store.settings['evs.suspect_timeout'].matches('^PT([0-9]+[HMS])+$')
    set: {failover_time: "{store.settings['evs.suspect_timeout']}"}
    why: Commits stall until the other nodes evict the unresponsive node.
    sources: [{cite: galera-par}]
refuses:
  - when:
      - store.nodes > 1 && store.settings['transaction_isolation'] == 'SERIALIZABLE'
      - "!store.replicas.exists(r, known(r.role) && r.role == 'leader')"
    what: SERIALIZABLE is enforced only within one node, not across the {store.nodes} nodes
    instead: >-
      Send all writes for a given set of rows to one node of {store.name}, at the cost of not spreading those writes, or
      protect them with conditional updates.
    sources: [{cite: galera-iso}]
reports:
  - when: store.nodes > 1 && store.settings['innodb_flush_log_at_trx_commit'] in ['0', '2']
    what: commits that no node had fsynced were lost when nodes crashed at nearly the same time
    instead: >-
      Set innodb_flush_log_at_trx_commit to 1 on {store.name}, which costs one fsync per commit group, and write each
      set of rows on one node.
    sources: [{cite: jep-galera}]
  - when: "store.nodes > 1 && !store.replicas.exists(r, known(r.role) && r.role == 'leader')"
    what: >-
      updates were lost across nodes even without faults, and a crash combined with a network partition sometimes lost
      commits regardless of fsync settings; no fix was found
    instead: Write each set of rows in {store.name} on one node, and watch for fixes to MDEV-38974 and related issues.
    sources: [{cite: jep-galera}]
  - when: store.nodes > 1 && store.replicas.exists(r, known(r.role) && r.role == 'leader')
    what: >-
      a crash combined with a network partition sometimes lost commits regardless of fsync settings; no fix was found
    instead: Watch for fixes to MDEV-38974 and related issues, and keep point-in-time backups of {store.name}.
    sources: [{cite: jep-galera}]
