topic: replication
title: Replication
decides: replication
for: store
let:
  # A write on a device is acknowledged before it reaches the server's store.
  waiting_writers: >-
    store.writers.filter(o, o.written_stores.exists(s, s.name == store.name) ||
    !o.writes.exists(d, size(d.edge_replicas) > 0 && d.stores.exists(s, s.name == store.name)))
  lossless_writers: waiting_writers.filter(o, o.needs.durability)
  final_writers: waiting_writers.filter(o, o.must_stay_done)
  deciding_writers: store.writers.filter(o, o.needs.coordination)
  ordered_writers: >-
    store.writers.filter(o, o.needs.coordination && !o.writes.exists(d, d.has_homes) &&
    !(store.multi_writer && o.writes_in_one_place))

  nodes_may_lie: >-
    topology.fault_model == 'byzantine' || store.writers.exists(o, o.requirements.byzantine)
  # A store about which the spec says nothing, such as a new one, so that only the requirements count.
  is_open: known(store.product) && store.product == 'custom' && store.nodes == 0 && !known(store.guarantees.replication)
  by_consensus: is_open || store.replication in ['raft', 'paxos']
  hurried_writers: >-
    store.writers.filter(o, size(o.client_regions) > 1 && !o.needs.coordination && !o.needs.durability &&
    known(o.requirements.latency) && o.requirements.latency.exists(p, o.requirements.latency[p] < system.largest_rtt))
  # The writer is answered before a second replica has the write, whatever the protocol does afterward.
  answers_early: >-
    known(store.unconfirmed) && store.unconfirmed && store.replication in ['semi-sync', 'sync', 'raft', 'paxos'] ||
    store.replication in ['raft', 'paxos'] && known(store.write_quorum) && store.write_quorum == 1 && store.nodes > 1 &&
    store.loses_acknowledged != 'no' && known(store.copies) && store.copies > 1
  is_synchronous: store.replication in ['sync', 'raft', 'paxos', 'bft']
  chooses_copies: store.waits_for in ['in-sync-set', 'write-set']
  # A store without a leader, or one that chooses its copies, has no semi-synchronous mode to consider.
  could_be_semi_synchronous: store.replication == 'semi-sync' || !store.multi_writer && !chooses_copies
  # If a failover manager maintains the standby list, configure the manager instead.
  names_its_standbys: "'synchronous_standby_names' in store.settings && !('synchronous_mode' in store.settings)"
  syncs_itself: chooses_copies && known(store.replication) && store.replication != 'async'
  copies_agree:
    - store.role == 'broker' && !chooses_copies && known(store.replication)
    - any:
        - store.replication in ['quorum', 'raft', 'paxos', 'bft']
        - store.known_product && store.replication == 'none' && store.conflicts == 'log-order'
  forgets_at_failover: store.loses_acknowledged == 'failover' && store.role == 'broker'
  blocks_alone: store.minority_writes == 'block' && store.loses_acknowledged in ['no', 'power-loss']
  promotes_across_regions: >-
    known(store.failover.cross_region) && store.failover.cross_region &&
    known(store.automatic_failover) && store.automatic_failover
  is_small_team: known(team.engineers) && team.engineers <= 3
  is_greenfield: known(system.stage) && system.stage == 'greenfield'
  # No partition separates a single node from clients in its own region.
  stands_beside_its_clients:
    - store.nodes <= 1 && store.region_count == 1
    - store.operations.all(o, o.client_regions.all(r, r in store.regions))
  # A leader in that region stays with all of its writers when a link fails.
  is_written_in_one_region:
    - is_open && size(topology.regions.filter(r, !known(r.kind))) > 1
    - >-
      topology.regions.exists(r, !known(r.kind) &&
      store.writers.all(o, size(o.client_regions) == 1 && r.name in o.client_regions))
  # Rows with a home, and shares of a bound, continue in their own region under any scheme.
  must_go_on_apart: >-
    store.takes_writes_while_cut_off && !stands_beside_its_clients && !is_written_in_one_region &&
    !(is_open && store.data.exists(d, d.has_homes || intersects(d.invariants, ['non-negative', 'upper-bound'])))
  # Targets that log shipping cannot meet. A `survive` requirement already excludes a single node.
  one_node_misses_a_target: >-
    store.operations.exists(o, known(o.requirements.recovery_time) && o.requirements.recovery_time <
    duration('1h') || known(o.requirements.data_loss) && o.requirements.data_loss < duration('15m') ||
    known(o.requirements.on_partition) && !stands_beside_its_clients)
  # Consensus would need a different product, and would be unavailable without a majority.
  uptime_comes_first:
    - size(system.priorities) > 0 && system.priorities[0] == 'availability'
    - store.known_product && store.waits_for == '' && store.replication in ['none', 'async']
    - "!store.operations.exists(o, known(o.requirements.data_loss) || known(o.requirements.survive))"
  # In this case the product's defaults do not show how it is deployed.
  copies_unsaid: "store.nodes == 0 && !known(store.guarantees.replication)"
when:
  - store.role in ['source-of-truth', 'broker', 'blob']
  - none:
      - store.keeps_elsewhere || store.in_process
      - known(store.embedded) && store.embedded
      # One node per zone: its data is backed up or forwarded, not replicated.
      - known(store.per) && store.per == 'zone' && store.nodes == 1
      - store.is_service && (store.role != 'source-of-truth' || store.region_count < 2)
      - store.nodes == 1 && known(store.replication) && store.replication in ['sync', 'quorum']
      - store.role == 'blob' && known(store.replication) && store.replication == 'sync'
      - store.role == 'broker' && copies_unsaid && size(lossless_writers) == 0
      # A single-node queue with no fault-tolerance requirements.
      - store.role == 'broker' && store.nodes == 1 && !store.operations.exists(o, o.has_failure_targets)
asks: How is {store.name} replicated?
current: >-
  copies_unsaid && store.replication in ['none', 'async'] ? ''
  : store.replication == 'none' || store.nodes > 1 && known(store.copies) && store.copies == 1 ? 'backup-only'
  : answers_early || store.replication == 'async' && !store.multi_writer ? 'async-standby'
  : store.replication == 'async' ? (store.region_count > 1 ? 'multi-leader' : 'leaderless-quorum')
  : store.replication == 'quorum' ? (store.multi_writer ? 'leaderless-quorum' : 'consensus')
  : store.replication in ['raft', 'paxos'] ? 'consensus'
  : store.replication == 'bft' ? 'byzantine'
  : store.waits_for == 'in-sync-set' ? (forgets_at_failover ? 'async-standby' : 'in-sync-set')
  : store.waits_for == 'write-set' && store.replication == 'sync' ? 'write-set'
  : store.replication == 'sync' || blocks_alone ? 'sync-standbys' : 'semi-sync'
today:
  - if: store.waits_for == 'in-sync-set' && store.replication != 'async' && forgets_at_failover
    say: In-sync replicas acknowledge, but an out-of-sync replica can become leader
  - if: store.waits_for == 'in-sync-set' && store.replication == 'async' && store.settings['acks'] == '1'
    say: Only the leader acknowledges (`acks=1`)
  - if: store.waits_for in ['standby', 'only-standby'] && store.replication == 'async' && store.nodes > 1
    say: Primary with asynchronous standbys
  - if: store.replication == 'none'
    say: No replication
options:
  backup-only:
    title: No replication
    phrase: one node with backups
    page: backup
    alternative: ["A second replica of each item would cut the downtime after a failure from hours to about a minute, but doubles the storage."]
    test: ["you have restored the latest backup onto a new node, and timed it"]
    summary: "Each item of {store.name} is on one node. If that node is lost, only a backup can restore it."
    excluded:
      # A small system that stores money or orders can use log shipping instead of standbys.
      - if:
          - >-
            lossless_writers.exists(o, (store.nodes > 1 || system.zone_count > 1
            && !is_small_team && !is_open || known(o.requirements.data_loss) && o.requirements.data_loss ==
            duration('0s')))
        why: >-
          {names(lossless_writers)} must not lose acknowledged writes, but a disk failure loses every write since the
          last backup.
        sources: [{cite: sre16, at: ch. 26}]
      - if: >-
          store.operations.exists(o, o.requirements.survive in ['node', 'zone', 'region'] ||
          o.requirements.tolerate_faults > 0)
        why: The system must survive a node failure, and a single node cannot.
        sources: [{cite: awsstatic}]
      - if: store.operations.exists(o, o.requirements.availability >= 0.999)
        why: >-
          Availability of 99.9% or higher allows less than nine hours of downtime a year. A single restore can take that
          long.
        sources: [{cite: sre16, at: ch. 3}]
      - if: nodes_may_lie
        why: The operator of the only node can tamper with {store.name} undetected.
        sources: [{cite: pbft99}]
    costs:
      - >-
        If a node is lost, so is everything on it that no backup or archived log has. A restore takes hours.
    revisit:
      - >-
        {store.name} must recover faster than a restore allows, or stay available when its node fails (which requires a
        standby)
      - >-
        acknowledged writes must survive the loss of the node (which requires two standbys, with each commit waiting for
        one of them)
    learn: [backup-and-recovery]
  async-standby:
    title: Asynchronous replication
    avoids:
      - {if: resident, harm: violation}
      - {if: [separate, continuing], harm: partition}
      - {if: [remote, home], harm: region-loss}
      - {if: level, harm: downtime}
      - {if: uptime, harm: downtime}
    phrase: a primary with asynchronous standbys
    page: primary-backup
    alternative: ["A synchronous standby would lose no acknowledged write in a failover, but adds a round trip to each commit."]
    test: ["you can stop the primary under load, a standby takes over, and the old primary rejects writes when it returns"]
    summary: >-
      The primary acknowledges writes without waiting for standbys. A standby can be promoted, but any writes it has not
      received are lost.
    excluded:
      - if: size(lossless_writers) > 0 && chooses_copies
        why: >-
          {names(lossless_writers)} must not lose data, but a new leader lacks any writes that the old leader had not
          yet replicated.
        sources: [{cite: kafka-prod}]
      - if: >-
          is_open && store.data.exists(d, size(d.invariants) > 0 && d.needs_one_decision) &&
          !store.writers.exists(o, known(o.requirements.data_loss) && o.requirements.data_loss > duration('0s'))
        why: A promotion can lose a write that an invariant depends on.
      - if: size(lossless_writers) > 0 && !uptime_comes_first && !chooses_copies
        why: >-
          {names(lossless_writers)} must not lose data, but promoting a standby loses any writes that it has not yet
          received.
        sources: [{cite: patroni-rep}, {cite: mysql-semi}]
      - if: size(final_writers) > 0
        why: >-
          Changes made by {names(final_writers)} must stay visible to all clients, but a promotion can roll back
          acknowledged writes.
        sources: [{cite: hw90}, {cite: patroni-rep}]
      - if: nodes_may_lie
        why: Standbys trust whatever the primary sends.
        sources: [{cite: pbft99}]
    costs:
      - >-
        A failover loses writes that have not yet reached the standby. Reads from standbys can be stale for the same
        reason.
    revisit:
      - The measured lag at peak approaches the RPO.
    simpler: backup-only
    learn: [leaders-and-followers, postgresql]
  semi-sync:
    title: Semi-synchronous replication
    summary: A commit waits until one standby has received it. After a timeout, it completes without the standby.
    excluded:
      - if: could_be_semi_synchronous && !is_synchronous && size(lossless_writers) > 0
        why: >-
          {names(lossless_writers)} must not lose data, but semi-synchronous replication, as in MySQL, silently falls back
          to asynchronous after a timeout.
        sources: [{cite: mysql-semi}]
      - if: could_be_semi_synchronous && size(final_writers) > 0
        why: >-
          Changes made by {names(final_writers)} must stay visible to all clients, but after the timeout, a promotion
          can roll back acknowledged writes.
        sources: [{cite: hw90}, {cite: mysql-semi}]
      - if: nodes_may_lie
        why: Standbys trust whatever the primary sends.
        sources: [{cite: pbft99}]
    costs:
      - >-
        Each commit takes a round trip to the nearest standby. The timeout disables the protection just when it is
        needed.
    revisit:
      - >-
        {store.name} falls back to asynchronous replication more than once a month, or losing seconds of data becomes
        unacceptable.
    simpler: async-standby
    learn: [leaders-and-followers]
  sync-standbys:
    title: Synchronous replication
    avoids:
      - {if: resident, harm: violation}
      - {if: [separate, continuing], harm: partition}
      - {if: [trip, durable], harm: region-loss}
      - {if: [remote, home], harm: region-loss}
      - {if: stated, harm: lost-writes}
      - {if: lossless, harm: lost-writes}
      - {if: level, harm: downtime}
      - {if: uptime, harm: downtime}
    phrase: a primary with synchronous replication
    page: primary-backup
    alternative:
      - >-
        Raft gives the same guarantees and fails over within seconds, but only in a store that is built on it.
    test: ["stopping the primary under load loses no acknowledged write, and it rejects writes on its return"]
    summary: >-
      A commit is acknowledged once it has reached a standby in another failure domain. Only a synchronous standby can
      be promoted.
    excluded:
      - if: nodes_may_lie
        why: Standbys trust whatever the primary sends.
        sources: [{cite: pbft99}]
    costs:
      - Each commit waits for a round trip to a standby.
      - >-
        Commits block if all standbys are down, unless a witness lets the primary continue alone.
      - A failover manager with its own quorum must decide on promotions and fence the old primary.
    covers: [async-failover-loses-writes, async-promotion-loses-writes, one-named-standby-must-answer]
    revisit:
      - >-
        Sustained writes exceed 60% of one primary's capacity, failover must take less than 30 s, or the system must
        survive a region outage without manual intervention.
    simpler: semi-sync
    learn: [leaders-and-followers, postgresql]
  in-sync-set:
    title: In-sync replica (ISR) replication
    summary: >-
      A write is acknowledged once every in-sync replica has it. A lagging replica is removed from the in-sync set
      (ISR). Only ISR members can become leader.
    excluded:
      - if: store.waits_for == 'in-sync-set' && nodes_may_lie
        why: Replicas trust whatever the leader sends.
        sources: [{cite: pbft99}]
    costs:
      - A write waits for the slowest in-sync replica. Writes are rejected while too few replicas are in sync.
    covers: [async-failover-loses-writes, async-promotion-loses-writes]
    revisit:
      - A slow replica causes unacceptable write latency more than once a month.
    simpler: async-standby
    learn: [replication-and-consensus]
  write-set:
    title: Fenced single writer with an ack quorum
    summary: >-
      One writer at a time sends each entry to the replicas, and acknowledges it once enough replicas have stored it. A
      new writer first fences the old one.
    excluded:
      - if: store.waits_for == 'write-set' && nodes_may_lie
        why: Replicas trust whatever the writer sends.
        sources: [{cite: pbft99}]
    costs:
      - A write waits for its acknowledgments, and is rejected while too few replicas are reachable.
    covers: [async-failover-loses-writes]
    revisit:
      - Writes are rejected more than once a month because too few replicas are reachable.
    learn: [replication-and-consensus]
  consensus:
    title: Consensus replication
    avoids:
      - {if: resident, harm: violation}
      - {if: [separate, continuing], harm: partition}
      - {if: [trip, durable], harm: region-loss}
      - {if: trip, harm: region-loss}
      - {if: [remote, home], harm: region-loss}
      - {if: recovery, harm: downtime}
      - {if: [stated, patient], harm: lost-writes}
      - {if: [lossless, patient], harm: lost-writes}
      - {if: faults, harm: downtime}
    phrase: Raft consensus
    page: raft
    alternative:
      - >-
        A primary with a synchronous standby is simpler to run, but its failover typically takes about half a minute, and
        needs a separate component to decide it.
    test:
      - an isolated leader is replaced without a lost write, and answers no linearizable read
    summary: A quorum of voters agrees on each write. Any newly elected leader has every acknowledged write.
    excluded:
      - if: nodes_may_lie
        why: Crash-fault-tolerant consensus trusts every voter to follow the protocol.
        sources: [{cite: pbft99}]
      - if: uptime_comes_first
        why: >-
          Availability is the top priority, and consensus is unavailable without a majority. It would also require
          replacing {names([store.product])}.
        sources: [{cite: gl02}, {cite: brewer12}]
    costs:
      - Each write takes a round trip to the nearest majority. At least three failure domains are required.
      - Writes are unavailable without a majority. Recovering from the loss of a majority is manual and can lose data.
    covers: [async-failover-loses-writes, async-promotion-loses-writes, multi-leader-loses-unsent-writes]
    revisit:
      - The round trip to a majority exceeds the latency budget for writes.
    simpler: sync-standbys
    learn: [replication-and-consensus, cockroachdb, etcd]
  leaderless-quorum:
    title: Leaderless replication
    avoids:
      - {if: continuing, harm: partition}
      - {if: [hurried, farthest], harm: latency}
    phrase: leaderless replication
    page: quorum
    alternative: ["A single leader needs no merge, but the side of a partition without it cannot write."]
    test: ["you can partition the replicas, write on both sides, and find the same data on all of them afterward"]
    summary: Any replica accepts writes, and concurrent versions are merged. A read is current only if the quorums overlap.
    excluded:
      - if:
          - store.writers.exists(o, o.needs.coordination) && store.role != 'broker'
          - >-
            !(store.replication == 'quorum' && known(store.compare_and_set) &&
            (store.compare_and_set || store.plain_writes_race))
        why: >-
          {names(deciding_writers)} must check a condition before writing, or change several records atomically. Both
          require consensus or a single leader. Overlapping quorums are not enough.
        sources: [{cite: cass-guar}]
      - if: store.role == 'broker' || known(store.conflicts) && store.conflicts == 'log-order'
        why: "{store.name} maintains a total order of its records, so it can have only one leader at a time."
        sources: [{cite: klep17, at: ch. 9}]
      - if: nodes_may_lie
        why: A malicious replica can return anything for a read.
        sources: [{cite: mr98}]
    costs:
      - >-
        Concurrent versions must be merged, or one is lost. A read-modify-write requires a consensus-based conditional
        write.
      - Repair must run regularly. Without it, replicas stay divergent and deleted data reappears.
    covers: [one-replica-acknowledges]
    revisit:
      - A new operation must not lose a concurrent write, or must check a condition before writing.
    simpler: async-standby
    learn: [replication-and-consensus, conflict-free-data, cassandra]
  multi-leader:
    title: Multi-leader replication
    avoids:
      - {if: continuing, harm: partition}
      - {if: [hurried, farthest], harm: latency}
    phrase: asynchronous multi-leader replication
    page: multi-leader
    alternative:
      - if: farthest
        say: >-
          One leader for all regions needs no merge, but a remote write would wait up to $farthest, and fail during a
          partition.
    test: ["you can isolate a region, write on both sides, and find the same data everywhere afterward"]
    summary: Each region accepts writes independently and replicates them to the others. Conflicts are merged.
    excluded:
      - if: >-
          store.writers.exists(o, o.needs.coordination && !o.writes.exists(d, d.has_homes) &&
          !(store.multi_writer && o.writes_in_one_place) && o.written_stores.exists(w, w.name ==
          store.name))
        why: >-
          Writes from {names(ordered_writers)} need a single order, which regions that accept writes independently
          cannot provide.
        sources: [{cite: gl02}, {cite: bailis15}]
      - if: store.role == 'broker' || known(store.conflicts) && store.conflicts == 'log-order'
        why: "{store.name} maintains a total order of its records, so it can have only one leader at a time."
        sources: [{cite: klep17, at: ch. 9}]
      - if: nodes_may_lie
        why: Each region trusts whatever the others send.
        sources: [{cite: pbft99}]
      - if: system.region_count < 2
        why: The spec has only one region.
    costs:
      - Other regions see a write only after a delay. A partition extends that delay until it heals.
      - If a region is lost, so are its unreplicated writes.
      - Writes from different regions conflict, unless each item is written only in its home region.
    revisit:
      - >-
        Fewer than one user in five writes from a remote region, or the cost of conflicts outweighs the latency savings.
    simpler: leaderless-quorum
    learn: [replication-and-consensus, conflict-free-data]
  byzantine:
    title: Byzantine fault-tolerant replication
    avoids:
      - {harm: violation}
    phrase: Byzantine fault-tolerant consensus
    page: pbft
    alternative: ["Raft needs fewer nodes and messages, but one lying node can make its replicas diverge."]
    test: ["a validator that signs two different proposals cannot make the others disagree"]
    summary: More than two thirds of the voters sign each write. Fewer than a third may be malicious.
    excluded:
      - if: "topology.trust == 'single-organization' && !nodes_may_lie"
        why: >-
          One organization runs all nodes, so the expected faults are crashes and corruption that checksums can detect.
        sources: [{cite: pbft99}]
    costs:
      - >-
        Tolerating one Byzantine node takes four voters. Each decision takes two or three rounds, and you must manage
        keys and signatures.
    revisit:
      - >-
        One party becomes responsible for all nodes. Crash-fault-tolerant consensus with a signed audit log is then
        enough.
    simpler: consensus
    learn: [byzantine-agreement]
