product: aurora-dsql
name: Amazon Aurora DSQL
also: [dsql]
kind: managed distributed SQL with lock-free snapshots and conflict detection at commit
family: relational
managed: only
protocols: {paxos: a quorum journal}
interface: postgresql
# Its restore operation takes a backup, and no time.
traits: [snapshot-backups-only]
platform: aws
failover_takes: managed
capabilities:
  leader: {has: false, sources: [{cite: dsql-ddl}]}
  row_locks:
    has: true
    called: "`SELECT ... FOR UPDATE`, which takes no lock but fails one of two conflicting transactions at commit"
    sources: [{cite: dsql-occ}]
  unique_constraints: {has: true, called: '`CREATE UNIQUE INDEX ASYNC`', sources: [{cite: dsql-sql}]}
  conditional_writes:
    called: "`UPDATE ... WHERE` on the expected version, with a check of the row count"
    sources: [{cite: dsql-sql}, {cite: dsql-occ}]
  transactions: {called: a transaction (`BEGIN` ... `COMMIT`), sources: [{cite: dsql-sql}, {cite: dsql-occ}]}
  outbox: {has: true, called: an outbox row in the same transaction, sources: [{cite: dsql-sql}, {cite: dsql-occ}]}
  strong_reads: {has: true, called: any read (all are strongly consistent), sources: [{cite: dsql-overview}]}
settings:
  default_transaction_isolation:
    also: [transaction_isolation, isolation]
    meaning: The transaction isolation level; only one is supported.
    default: repeatable read
    values: [repeatable read]
    no_effect: No other level is available.
    sources: [{cite: dsql-occ}]
limits:
  item_size:
    - value: 2MiB
      note: the largest row
      sources: [{cite: dsql-guide}]
regions:
  - sets:
      - [us-east-1, us-east-2, us-west-2, ca-central-1, ca-west-1]
      - [eu-central-1, eu-west-1, eu-west-2, eu-west-3, eu-south-2, eu-north-1]
      - [ap-east-1, ap-south-1, ap-northeast-1, ap-northeast-2, ap-northeast-3, ap-southeast-1]
    what: a cluster spans regions only within one region set
    instead: >-
      Use two regions and a witness from one set.
    sources: [{cite: dsql-guide}]
profiles:
  - set:
      history: backups
      spans_zones: "true"
      splits_itself: "true"
      fresh_copies: "true"
      leader_reads: "false"
      reads: linearizable
      writes: linearizable
      isolation: snapshot-isolation
      isolation_limit: snapshot-isolation
      replication: paxos
      flush: each-write
      fails_over: majority
      loses_acknowledged: "no"
      minority_writes: refuse
      minority_reads: refuse
      multi_writer: "false"
      transactions: "true"
      tokens: "true"
      clock_bound: "false"
      byzantine: "false"
      compare_and_set: "true"
      conflicts: none
      write_quorum: majority
    why: >-
      When a commit is acknowledged, it is in a log that spans three zones and, in a multi-region cluster, in two of
      three regions. Every region serves up-to-date reads. If two transactions modify the same row, the later one fails
      at commit and must be retried. Write skew is still possible.
    sources: [{cite: dsql-occ}, {cite: dsql-resilience}]
refuses:
  - when: store.region_count == 2
    what: a two-region cluster requires a witness in a third region
    instead: "Add a node with `role: witness` to {store.name} in a third region."
    sources: [{cite: dsql-resilience}]
  - when: store.region_count > 3
    what: a cluster spans at most two regions and a witness, but the spec lists {store.region_count} regions
    instead: Deploy {store.name} in two regions, with a witness in a third.
    sources: [{cite: dsql-guide}]
