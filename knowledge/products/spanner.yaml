product: spanner
name: Google Cloud Spanner
also: [cloud-spanner, gcp-spanner, google-spanner]
kind: managed distributed SQL, one Paxos group per split, TrueTime
family: relational
managed: only
traits: [may-span-regions]
platform: gcp
failover_takes: managed
capabilities:
  leader: {has: true, called: leader, sources: [{cite: spanner-regions}]}
  row_locks:
    has: true
    called: "`SELECT ... FOR UPDATE` in a read-write transaction"
    sources: [{cite: spanner-for-update}]
  unique_constraints: {has: true, called: a `UNIQUE` index, sources: [{cite: spanner-indexes}]}
  conditional_writes:
    called: "a read and a write in one read-write transaction, or an `insert` mutation for an absent row"
    sources: [{cite: spanner-api}]
  transactions: {called: a read-write transaction, sources: [{cite: spanner-api}, {cite: spanner-for-update}]}
  outbox:
    has: true
    called: "an outbox row in the same read-write transaction"
    sources: [{cite: spanner-api}, {cite: spanner-for-update}]
  strong_reads: {has: true, called: a `strong` read (the default), sources: [{cite: spanner-api}]}
pitfalls:
  - when: store.settings['deletion_protection'] == 'false' && store.settings['enable_drop_protection'] == 'false'
    say: >-
      With deletion_protection off, a Terraform change that replaces the database deletes its data. Set
      enable_drop_protection.
    sources: [{cite: spanner-terraform}]
settings:
  isolation_level:
    also: [isolation, default_isolation_level]
    meaning: The isolation level of read-write transactions.
    default: serializable
    values: [serializable, repeatable_read]
    spellings: {ISOLATION_LEVEL_UNSPECIFIED: serializable}
    sources: [{cite: spanner-tt}]
  exact_staleness:
    meaning: The exact staleness of a read. If empty, reads return current data.
    default: ""
    type: time
    how: {"": "use strong reads", other: read with an `exact_staleness` timestamp bound of VALUE}
    sources: [{cite: spanner-tb}]
  max_staleness:
    meaning: The maximum staleness of a read. If empty, reads return current data.
    default: ""
    type: time
    how: {"": "use strong reads", other: read with a `max_staleness` timestamp bound of VALUE}
    sources: [{cite: spanner-tb}]
  config:
    also: [instance_config]
    meaning: The instance configuration, such as regional-us-east1 or nam3. If empty, it follows from the spec's regions.
    default: ""
    fixed: true
    sources: [{cite: spanner-configs}]
  default_backup_schedule_type:
    meaning: Whether new databases get a backup schedule.
    default: AUTOMATIC
    values: [AUTOMATIC, NONE]
    cost: backup storage
    sources: [{cite: spanner-admin}]
  exclude_txn_from_change_streams:
    meaning: Whether a transaction's writes are omitted from change streams that set allow_txn_exclusion.
    default: "false"
    values: ["true", "false"]
    cost: change streams carry more records
    sources: [{cite: spanner-api}]
  deletion_protection:
    no_effect: It changes no guarantee, and only decides whether a pitfall is listed.
    meaning: Whether Terraform refuses to delete the database.
    default: "true"
    values: ["true", "false"]
    cost: the protection must be disabled before an intended deletion
    sources: [{cite: spanner-terraform}]
  enable_drop_protection:
    no_effect: It changes no guarantee, and only decides whether a pitfall is listed.
    meaning: Whether the service rejects requests to delete the database.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: spanner-admin}]
  edition:
    meaning: The pricing tier. If it is not specified, it is assumed to offer the instance configuration.
    default: ""
    values: ["", STANDARD, ENTERPRISE, ENTERPRISE_PLUS]
    spellings: {EDITION_UNSPECIFIED: ""}
    examples: [ENTERPRISE_PLUS]
    cost: compute capacity costs more
    sources: [{cite: spanner-editions}]
  max_commit_delay:
    meaning: How long a commit may be held to batch it with others, up to 500 ms.
    default: ""
    examples: [0ms]
    cost: write throughput can be lower
    sources: [{cite: spanner-api}]
tuning: [name, display_name, project, instance, instance_id, database, num_nodes, node_count, processing_units,
  "autoscaling_config.*", "autoscalingConfig.*", "labels.*", database_dialect, ddl, default_leader, default_time_zone,
  "encryption_config.*", "encryptionConfig.*", version_retention_period, "optimizer_*", "timeouts.*", "lifecycle.*",
  min_sessions, max_sessions, num_channels, return_commit_stats, read_lock_mode, priority,
  rpc_priority, request_tag, transaction_tag]
harmless:
  instance_type: PROVISIONED
  force_destroy: "false"
  strong: "true"
  read_only_staleness: STRONG
  autocommit_dml_mode: TRANSACTIONAL
  retry_aborts_internally: "true"
regions:
  - when: store.region_count <= 3 || !store.data.exists(d, known(d.home))  # Geo-partitions combine configurations.
    sets:
      - [australia-southeast1, australia-southeast2]  # dual-region-australia1
      - [northamerica-northeast2, northamerica-northeast1]  # dual-region-canada1
      - [europe-west10, europe-west3]  # dual-region-germany1
      - [asia-northeast1, asia-northeast2, asia-northeast3]  # asia1, dual-region-japan1
      - [asia-south1, asia-south2, asia-southeast1]  # asia2, dual-region-india1
      - [europe-west1, europe-west4, europe-north1]  # eur3
      - [europe-west2, europe-west1, europe-west4]  # eur5
      - [europe-west4, europe-west3, europe-west6]  # eur6
      - [europe-west8, europe-west3, europe-west12]  # eur7
      - [us-east4, us-east1, us-central1]  # nam3, nam9
      - [us-central1, us-east1, us-central2]  # nam6, nam11, nam-eur-asia1, nam-eur-asia3
      - [us-central1, us-east4, us-central2]  # nam7, nam12
      - [us-west2, us-west1, us-west3]  # nam8
      - [us-central1, us-west3, us-central2]  # nam10, nam13
      - [us-east4, northamerica-northeast1, us-east1]  # nam14
      - [us-south1, us-east4, us-central1]  # nam15
      - [us-central1, us-east4, us-east5]  # nam16
      - [us-east5, us-east1, us-east4]  # nam22
      - [us-central1, us-west4, us-south1]  # nam23
      - [us-east4, us-west1, us-central1]  # nam24
    witness: last
    what: an instance spans regions only in predefined configurations
    instead: >-
      Use the regions of one configuration, and mark read-only replicas with `role: learner`.
    sources: [{cite: spanner-configs}]
profiles:
  - set:
      history: service
      positions: "true"
      spans_zones: "true"
      lease_reads: "true"
      splits_itself: "true"
      reads: linearizable
      writes: linearizable
      isolation: strict-serializable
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
      A write is acknowledged once a majority of the split's voting replicas have it, and commits wait out the clock
      uncertainty, which the provider bounds. Your own clocks do not matter.
    sources: [{cite: spanner-tt}, {cite: spanner}]
  - when: store.settings['isolation_level'] == 'repeatable_read'
    set: {isolation: snapshot-isolation}
    why: Transactions read a snapshot. Write skew is possible.
    sources: [{cite: spanner-tt}]
  - when: store.settings['exact_staleness'] == '' && store.settings['max_staleness'] == ''
    set: {fresh_copies: "true"}
    why: A strong read returns current data from any replica.
    sources: [{cite: spanner-tb}]
  - when: store.settings['exact_staleness'] != '' || store.settings['max_staleness'] != ''
    set:
      reads: bounded-staleness
      isolation:
        - if: store.settings['isolation_level'] == 'repeatable_read'
          say: snapshot-isolation
        - say: serializable
      minority_reads: stale
      read_lag:
        - if: store.settings['exact_staleness'] != ''
          say: "{store.settings['exact_staleness']}"
        - say: "{store.settings['max_staleness']}"
    why: Any replica can serve a stale read, from a consistent prefix.
    sources: [{cite: spanner-tb}]
  - when: store.settings['max_commit_delay'] != ''
    set:
      commit_wait:
        - if: store.settings['max_commit_delay'].matches('^0[.][0-9]+s$')
          say: "{int(double(store.settings['max_commit_delay'].replace('s', '')) * 1000.0)}ms"
        - if: store.settings['max_commit_delay'].matches('^[0-9]+ ?(m?s)?$')
          say: "{with_unit(store.settings['max_commit_delay'], 'ms')}"
        - say: 500ms
    why: A commit can be held for up to max_commit_delay.
    sources: [{cite: spanner-api}]
refuses:
  - when: store.settings['config'].matches('(^|/)regional-') && store.region_count > 1
    what: a regional instance configuration has replicas in one region, but the spec lists {store.region_count}
    instead: >-
      Move {store.name} to a dual-region or multi-region configuration, or to a custom one if the other regions need only
      read-only replicas.
    sources: [{cite: spanner-configs}]
  - when:
      - store.settings['edition'] in ['STANDARD', 'ENTERPRISE']
      - any:
          - store.settings['config'].matches('(^|/)(dual-region-|nam|eur[0-9]|asia[0-9])')
          - store.region_count > 1 && (store.settings['edition'] == 'STANDARD' || store.voters == store.nodes)
    what: the {store.settings['edition']} edition offers no dual-region or multi-region configuration
    instead: Set `edition=ENTERPRISE_PLUS` on {store.name}.
    sources: [{cite: spanner-editions}]
hazards:
  - when: store.settings['default_backup_schedule_type'] == 'NONE' && store.needs_backup && !known(store.backups.every)
    what: "`default_backup_schedule_type=NONE` leaves new databases without a backup schedule"
    instead: Create a backup schedule for {store.name}, and declare its interval as `backups.every`.
    sources: [{cite: spanner-admin}]
  - when:
      - store.settings['exclude_txn_from_change_streams'] == 'true'
      - store.writers.exists(o, o.publishes.exists(p, known(p.via) && p.via == 'cdc'))
    what: "`exclude_txn_from_change_streams` hides commits from change streams that allow exclusion, so their events are lost"
    instead: Set `exclude_txn_from_change_streams=false` on transactions that publish events from {store.name}.
    breaks: [atomicity]
    for: writers
    sources: [{cite: spanner-api}]
  - when: store.settings['max_commit_delay'] != ''
    operations: >-
      store.writers.filter(o, known(o.requirements.latency['p99']) &&
      seconds(o.requirements.latency['p99']) <= seconds(duration(with_unit(store.settings['max_commit_delay'], 'ms'))))
    what: max_commit_delay alone can hold a write for its whole latency SLO
    instead: Lower `max_commit_delay` on {store.name} to a small part of the SLO.
    sources: [{cite: spanner-api}]
