topic: cap-stance
decides: partition
title: Partition behavior
for: operation
asks: >-
  When a network partition separates the replicas of {names(operation.stores)}, does {operation.name} reject requests or
  stay available?
let:
  must_go_on: operation.needs.partition == 'continue'
  may_have_to_refuse:
    any:
      - operation.needs.partition == 'refuse' && (operation.is_write || operation.needs_latest)
      - all:
          - operation.is_write
          - operation.needs.durability
          - none: known(operation.cut_off) && operation.cut_off == 'goes-on'
  # A region with no replica of the data cannot serve the read, however the stores behave.
  is_silent_somewhere: "!operation.is_write && must_go_on && size(operation.regions_without_copy) > 0"
  refuses:
    any:
      - operation.cut_off == 'refuses'
      - operation.cut_off == 'site-by-site' && !must_go_on
      - is_silent_somewhere
  # Any replica can serve a stale read; only reading the latest state needs a leader or a quorum.
  needs_others:
    - operation.needs.coordination
    - any:
        - operation.is_write
        - operation.needs_latest
        - operation.needs.consistency.exists(m, implies(m, 'strong-snapshot-isolation'))
  takes_messages: size(operation.consumes) > 0
  has_leader: operation.written_stores.exists(s, known(s.multi_writer) && !s.multi_writer)
  ranked: system.priorities.filter(p, p in ['correctness', 'availability', 'durability'])
  # The spec asks for both consistency and availability, and its priorities say which one yields.
  availability_wins:
    - must_go_on && known(operation.requirements.consistency)
    - size(ranked) > 0 && ranked[0] == 'availability'
    - none: operation.writes.exists(d, known(d.class) && d.class == 'money')
# There is nothing to decide unless the operation must reject requests or stay available. An operation that runs
# in the same region as all its clients is unaffected by partitions between regions, but partitions between zones
# still matter if it needs coordination.
when:
  - operation.stores.exists(s, s.nodes != 1)
  - must_go_on || known(operation.requirements.on_partition) || may_have_to_refuse
  - none: must_go_on && operation.stands_in_one_region && (operation.is_safe_from_partitions || !operation.needs.coordination)
current: >-
  refuses ? 'cp' : operation.cut_off in ['goes-on', 'site-by-site'] ? 'ap'
  : operation.cut_off == 'diverges' ? 'both-sides-by-accident' : ''
today:
  - if: operation.requirements.on_partition == 'refuse' && operation.cut_off == 'goes-on'
    say: Required to reject requests during a partition, but its store keeps serving them
options:
  ap:
    title: Available during a partition (AP)
    summary:
      - if: "!operation.is_write"
        say: Both sides of a partition serve {operation.name} from their local data.
      - if: operation.can_spend_shares
        say: >-
          While it cannot reach {names(operation.written_stores)}, each side spends its preallocated share of
          {names(operation.bounded_writes)}.
      - if: has_leader
        say: >-
          While {operation.name} cannot reach {names(operation.written_stores)}, it buffers writes on local disk and
          forwards them later.
      - say: Both sides of a partition accept {operation.name} writes, which are merged afterward.
    excluded:
      - if:
          - operation.needs.coordination && operation.is_write
          - operation.writes.exists(d, intersects(d.invariants, ['unique', 'exactly-one', 'sequential-id', 'sum-preserved', 'balanced']))
        why: >-
          Each side of a partition would update {names(operation.writes)} without coordination, and no merge can restore
          the invariant.
        sources: [{cite: bailis15, at: "table 2"}]
      - if:
          - none: availability_wins
          - any:
              - operation.requirements.consistency in ['linearizable', 'strict-serializable']
              - operation.is_write && operation.requirements.consistency in ['sequential', 'serializable']
        why: >-
          The spec requires {names([operation.requirements.consistency])} semantics, which cannot be guaranteed on both
          sides of a partition.
        sources: [{cite: gl02, at: "theorem 1"}, {cite: hat, at: "table 3"}]
      - if: needs_others && !availability_wins
        why: >-
          {operation.name} needs {names(operation.needs.consistency)} semantics. One side of a partition cannot
          guarantee that on its own.
        sources: [{cite: gl02, at: "theorem 1"}, {cite: hat, at: "table 3"}]
      - if: operation.needs.partition == 'refuse'
        why: The spec requires {operation.name} to reject a request rather than risk an incorrect result.
        sources: [{cite: brewer12}]
      - if: operation.is_write && operation.needs.durability && operation.needs.partition == 'either'
        why: >-
          {operation.name} must not lose acknowledged writes, so each write must first reach a second node. An isolated
          node has to reject writes.
        sources: [{cite: hat}]
    costs:
      - - if: "!operation.is_write"
          say: During a partition, staleness is unbounded.
        - say: During a partition, writes accepted on one side are not visible on the other.
        - if: operation.is_write && operation.writes.exists(d, d.is_mutable)
          also: Versions of the same item can conflict.
    revisit:
      - - if: operation.is_write
          say: Conflicts caused by partitions need manual resolution more than once a month.
        - say: The results of {operation.name} start to drive decisions.
    learn: [cap-and-coordination, conflict-free-data]
  cp:
    title: Consistent during a partition (CP)
    simpler: ap
    summary:
      - if: operation.spends_shares
        say: >-
          During a partition, {operation.name} spends only the share of {names(operation.bounded_writes)} that its own
          side holds. Once that share is exhausted, it rejects requests until it can reach the other side.
      - if: takes_messages
        say: >-
          {operation.name} runs only on nodes that can reach the leader or a quorum. On the other side of a partition,
          its messages stay queued.
      - say: >-
          {operation.name} runs only on nodes that can reach the leader or a quorum. On the other side of a partition,
          it rejects requests.
    costs:
      - - if: operation.spends_shares
          say: A partitioned region rejects requests once its share is exhausted.
        - if: takes_messages
          say: >-
            During a partition, messages accumulate on any side without the leader or a quorum, and are processed late.
        - say: During a partition, requests fail on nodes that cannot reach the leader or a quorum.
      - - if: operation.spends_shares
          say: Shares must be rebalanced. One region can exhaust its share while other regions still have part of their share left.
        - say: Every request takes a round trip to the leader or a quorum, even when there is no partition.
    revisit:
      - - if: takes_messages
          say: Messages for {operation.name} wait longer than the acceptable processing delay.
        - if: known(operation.requirements.availability)
          say: Partitions make {operation.name} unavailable for longer than its availability SLO allows.
        - say: Partitions make {operation.name} unavailable for longer than its users will accept.
    learn: [cap-and-coordination, replication-and-consensus]
  both-sides-by-accident:
    title: Split brain with data loss
    flaw: true
    summary: >-
      An unfenced old leader and a new leader both accept {operation.name} writes. When the partition heals, one
      leader's writes are discarded.
    excluded:
      - if: operation.cut_off == 'diverges'
        why: >-
          {names(operation.written_stores)} cannot merge divergent writes, so the writes acknowledged on one side of the
          partition are lost. This is neither CP nor AP.
        sources: [{cite: gl02}, {cite: klep17, at: "ch. 5"}]
    learn: [cap-and-coordination]
