product: foundationdb
name: FoundationDB
also: [fdb]
kind: ordered key-value store with cluster-wide transactions
family: key-value
managed: none
traits: [always-transactional, key-access-only]
oldest: "6.3"
voters: {least: "3", advised: "5"}
failover_takes: a few seconds
capabilities:
  row_locks: {has: false, sources: [{cite: fdb-features}]}
  unique_constraints: {has: false, sources: [{cite: fdb-features}]}
  conditional_writes:
    called: "a read and a check of the key in the transaction that writes it"
    sources: [{cite: fdb-features}]
  transactions: {called: a transaction, sources: [{cite: fdb-features}]}
  outbox: {has: true, called: an outbox key in the same transaction, sources: [{cite: fdb-features}]}
  region_survival: {has: true, called: a `regions` configuration with two regions, sources: [{cite: fdb-conf}]}
settings:
  redundancy_mode:
    also: [redundancy]
    meaning: How many replicas of the data and the log are kept, and across which failure domains.
    default: single
    assumed: The redundancy mode is not specified
    values: [single, double, triple, three_data_hall, three_datacenter]
    cost: more replicas of all data, and more machines that must be up
    how: "run `configure VALUE` in fdbcli"
    sources: [{cite: fdb-conf}]
  coordinators:
    meaning: >-
      Number of coordinators that agree on the current generation. A new cluster has one; if it is not specified, the
      analysis assumes that there are enough.
    default: ""
    type: count
    examples: ["3", "5"]
    how: designate VALUE machines with `coordinators` in fdbcli
    sources: [{cite: fdb-conf}]
  snapshot:
    meaning: Whether a transaction's reads are excluded from conflict detection.
    default: "false"
    values: ["true", "false"]
    how: {"true": "use snapshot reads", "false": "use ordinary reads instead of snapshot reads"}
    sources: [{cite: fdb-dev}]
  causal_read_risky:
    meaning: Whether a read version is obtained without verifying that the generation is current.
    default: "false"
    values: ["true", "false"]
    sources: [{cite: fdb-cli}]
  storage_engine:
    meaning: How storage servers store data.
    default: ssd
    no_effect: Every engine, including memory, writes a commit to disk before it is acknowledged.
    sources: [{cite: fdb-conf}]
  usable_regions:
    meaning: If set to 2, all data is replicated asynchronously to a second region.
    default: "1"
    values: ["1", "2"]
    examples: ["1"]
    fixed: true
    sources: [{cite: fdb-conf}]
  satellite_redundancy_mode:
    meaning: >-
      How the log is replicated to satellite data centers near the active one before a commit is acknowledged; empty for
      no satellites.
    default: ""
    sources: [{cite: fdb-conf}]
limits:
  item_size:
    - value: 100000B
      note: the largest value
      sources: [{cite: fdb-lim}]
profiles:
  - set:
      waits_for: in-sync-set
      history: log
      splits_itself: "true"
      reads: linearizable
      writes: linearizable
      isolation: strict-serializable
      replication: sync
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
    why: >-
      A commit is on disk on all logs of the current generation when it is acknowledged. If a log fails, the
      coordinators agree on a new generation. A versionstamp is a fencing token.
    sources: [{cite: fdb-cons}, {cite: fdb21}]
  - when: store.settings['redundancy_mode'] == 'single'
    set: {loses_acknowledged: node-loss, copies: "1"}
    why: The data and the log each have a single replica.
    sources: [{cite: fdb-conf}]
  - when: store.settings['redundancy_mode'] == 'double'
    set: {copies: "2", write_quorum: all, placed_over: "2"}
    why: The data and the log each have two replicas. Any two machines are enough to stay available.
    sources: [{cite: fdb-conf}]
  - when: store.settings['redundancy_mode'] == 'triple'
    set: {copies: "3", write_quorum: all, placed_over: "3"}
    why: The data and the log each have three replicas. Any three machines are enough to stay available.
    sources: [{cite: fdb-conf}]
  - when: store.settings['redundancy_mode'] in ['three_data_hall', 'three_datacenter']
    set:
      placed_over: "4"
      write_quorum: all
      copies:
        - if: store.settings['redundancy_mode'] == 'three_datacenter'
          say: "6"
        - say: "3"
    why: >-
      The log has four replicas, two in each of two data halls or data centers, and needs that many machines to stay
      available.
    sources: [{cite: fdb-conf}]
  - when: store.nodes > 1 && store.settings['coordinators'] in ['1', '2']
    set: {placed_over: "{store.nodes}"}
    why: The cluster stops without a majority of its coordinators, and any machine may be a coordinator.
    sources: [{cite: fdb-conf}]
  - when:
      - store.settings['usable_regions'] == '2' && store.region_count > 1
      - store.settings['satellite_redundancy_mode'] == '' || store.region_count == 2
    set: {votes_in_one_region: "true"}
    why: >-
      The second region replicates asynchronously. If the whole primary region is lost, an operator must force recovery,
      which discards the tail of the log.
    sources: [{cite: fdb-conf}]
  - when: store.role == 'coordination'
    set: {replication: paxos, copies: "{store.nodes}", write_quorum: majority}
    why: >-
      The coordinators store the leader's identity on a majority of coordinators, regardless of the data's redundancy
      mode.
    sources: [{cite: fdb21}]
  - when: store.settings['snapshot'] == 'true'
    set: {isolation: prefix-consistency-tx}
    why: >-
      Snapshot reads see a consistent state but are excluded from conflict detection, and writes alone do not conflict.
      If two updates read the same value, one is lost.
    sources: [{cite: fdb-dev}]
  - when: store.settings['causal_read_risky'] == 'true'
    set: {reads: consistent-prefix, isolation: serializable}
    why: A deposed generation may serve a read during a fault.
    sources: [{cite: fdb-cli}]
