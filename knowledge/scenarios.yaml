# Simulations run on the spec's topology, either to compare a decision's options (`evidence`) or to
# demonstrate a finding (`counterexample`).
#
# `shows`: a one-sentence summary.
# `runs`: maps topic/option to the protocol that models it, named as in `dsdesign simulate --protocol`,
# followed by its settings (`simulate --set`). It gives the `option` of a comparison's row in JSON.
# `counterexample`: `of` is the part of the finding's subject to model, `fault` the injected fault, `harm`
# the anomaly to count, and `remedy` the fix under which the same run must show none. Advice that
# recommends a different fix sets its own `remedy` next to its `say`.
# `cannot_show`: why no such run exists; reports print this with the finding.
#
# To add a scenario, copy `of`, `fault` and `harm` from a similar entry. Then add `evidence: ID` to the
# topic's options, or `counterexample: ID` to the rules. A new model needs code; see CONTRIBUTING.md.

async-failover:
  shows: How many acknowledged writes a failover loses, and the cost of waiting for replicas.
  counterexample: {of: store, fault: leader-loss, harm: lost-writes, remedy: waits-for-copies}
  runs:
    replication/async-standby: primary-backup-async
    replication/semi-sync: primary-backup-semi-sync
    replication/sync-standbys: primary-backup-sync standbys=1
    replication/in-sync-set: primary-backup-semi-sync least-standbys=1
    replication/consensus: raft
    replication/leaderless-quorum: leaderless-quorum write-quorum=2 read-quorum=2
    replication/multi-leader: multi-leader
    replication/byzantine: pbft
lease-pause:
  shows: What a lock holder does when it resumes after a pause that outlasts its lease.
  counterexample: {of: coordination, fault: leader-pause, harm: stale-effects}
  runs:
    leader-election/efficiency-lock: lease
    leader-election/kubernetes-lease: lease
    leader-election/lease-with-token: lease-with-token
dual-write-crash:
  shows: Which events are lost when the broker is unreachable and the service restarts.
  counterexample: {of: event, fault: crash, harm: lost-events}
  runs:
    event-publishing/dual-write: dual-write
    event-publishing/outbox-polling: outbox
    event-publishing/outbox-and-change-capture: change-data-capture
saga-crash:
  shows: Which operations are left incomplete when the process that coordinates their steps crashes.
  counterexample: {of: steps, fault: crash, harm: half-done}
  runs:
    transaction-pattern/step-after-step: step-after-step
    transaction-pattern/saga-orchestration: saga-orchestration
    transaction-pattern/saga-choreography: saga-choreography
    transaction-pattern/two-phase-commit: 2pc
consensus:
  shows: Consensus latency from each client region, and the cost of a leader failure or network partition.
  runs:
    consensus/existing-raft: raft
    consensus/multi-paxos: multi-paxos
    consensus/flexible-paxos: flexible-paxos
    consensus/pbft: pbft
    consensus/hotstuff-tendermint: tendermint
failure-detection:
  shows: How quickly a crash is detected, how a pause is interpreted, and how many messages detection requires.
  runs:
    failure-detection/fixed-heartbeat: heartbeat
    failure-detection/quorum-of-observers: heartbeat
    failure-detection/phi-accrual: phi-accrual
    failure-detection/swim: swim

# For findings only.

copies-lost:
  shows: The data lost when every replica that a write waits for is lost.
  counterexample: {of: store, fault: copies-lost, harm: lost-writes, remedy: copy-beyond-faults}
region-lost:
  shows: The unreplicated writes lost in a region outage.
  counterexample: {of: store, fault: region-loss, harm: lost-writes, remedy: waits-for-copies}
unclean-election:
  shows: The data lost when a replica that lacks acknowledged writes becomes leader.
  counterexample: {of: store, fault: stale-copy-left, harm: lost-writes, remedy: clean-election}
split-brain:
  shows: The writes that a partitioned old leader accepts alongside its successor, and what happens to them.
  counterexample: {of: store, fault: leader-cut, harm: two-leaders, remedy: old-leader-stops}
both-take-over:
  shows: What happens when two nodes that monitor each other lose the link between them.
  counterexample: {of: store, fault: link-cut, harm: two-leaders, remedy: third-vote}
misled-observer:
  shows: How observers behave when they are co-located with one of the replicas.
  counterexample: {of: store, fault: link-cut, harm: wrong-failover, remedy: third-vote}
needless-failover:
  shows: The effect of a partition that outlasts the timeout and then heals.
  counterexample: {of: store, fault: short-cut, harm: wrong-failover, remedy: longer-wait}
far-promotion:
  shows: The data lost when another region takes over during a partition.
  counterexample: {of: store, fault: region-cut, harm: lost-writes, remedy: stays-in-region}
zone-outage:
  shows: Whether writes continue after losing the zone with the most nodes.
  counterexample: {of: store, fault: zone-loss, harm: no-writes, remedy: spread}
region-outage:
  shows: Whether writes continue after losing the region with the most nodes.
  counterexample: {of: store, fault: region-loss, harm: no-writes, remedy: spread}
both-sides-accept:
  shows: What happens to writes accepted on both sides of a partition.
  counterexample: {of: store, fault: partition, harm: lost-updates, remedy: quorum}
last-writer:
  shows: What happens to two concurrent writes to the same item.
  counterexample: {of: data, fault: same-moment, harm: lost-updates, remedy: merge}
race:
  shows: What happens when two concurrent requests read the same value and both act on it.
  counterexample: {of: race, fault: same-moment, harm: lost-updates}
stale-decision:
  shows: What happens when a request acts on a stale read.
  counterexample: {of: race, fault: copy-behind, harm: lost-updates}
stale-read:
  shows: Which reads miss writes that were acknowledged before the read began.
  counterexample: {of: reads, fault: copy-behind, harm: stale-reads, remedy: reads-at-leader}
own-write:
  shows: Whether a client reads its own writes.
  counterexample: {of: reads, fault: copy-behind, harm: own-write-missed, remedy: reads-at-leader}
given-twice:
  shows: What happens when two replicas allocate the same unique resource without coordinating.
  counterexample: {of: data, fault: same-moment, harm: given-twice}
cut-off-read:
  shows: What reads return on the isolated side of a partition if that side stays available.
  counterexample: {of: reads, fault: partition, harm: stale-reads, remedy: refuses-when-cut-off}
cache-not-purged:
  shows: What a cache serves when it is never invalidated.
  counterexample: {of: cache, fault: no-purge, harm: stale-reads}
purge-lost:
  shows: What a cache serves after missing one invalidation.
  counterexample: {of: cache, fault: purge-lost, harm: stale-reads}
late-fill:
  shows: What a cache serves after a slow reader fills it with a stale value.
  counterexample: {of: cache, fault: late-fill, harm: stale-reads}
stale-holder:
  shows: What happens when a lock holder is still working after its lease expires, however long the lease is.
  counterexample: {of: coordination, fault: long-pause, harm: stale-effects}
two-owners:
  shows: What a partitioned instance does when it believes it is still the owner.
  counterexample: {of: coordination, fault: partition, harm: stale-effects}
grant-forgotten:
  shows: Whether a second process acquires a lock after its store loses the record of the holder.
  counterexample: {of: coordination, fault: grant-forgotten, harm: two-holders}
clock-ahead:
  shows: Whether two processes hold a lease when each checks its expiration against its own clock.
  counterexample: {of: coordination, fault: clock-ahead, harm: two-holders}
lock-expires:
  shows: Whether a second process acquires a lock that expires while the work is still in progress.
  counterexample: {of: coordination, fault: not-renewed, harm: two-holders}
second-write-missing:
  shows: The state left by a crash between writes to two stores.
  counterexample: {of: steps, fault: crash-between-stores, harm: half-done}
effect-unrecorded:
  shows: The state left by a crash between making a call and recording it.
  counterexample: {of: steps, fault: crash-at-call, harm: half-done}
no-transaction:
  shows: The state left by a crash between two writes to one store.
  counterexample: {of: steps, fault: crash, harm: half-done}
step-refused:
  shows: The state left when a step is rejected and an earlier step has no compensation.
  counterexample: {of: steps, fault: refusal, harm: half-done}
refused-too-late:
  shows: The state left when a step is rejected after the pivot, the saga's point of no return.
  counterexample: {of: steps, fault: refusal, harm: half-done}
undo-fails:
  shows: The state left when a compensation fails.
  counterexample: {of: steps, fault: undo-fails, harm: half-done}
vote-broken:
  shows: The state left when an external service does not honor its vote.
  counterexample: {of: steps, fault: vote-broken, harm: half-done}
answer-lost:
  shows: What happens when an operation is retried.
  counterexample: {of: repeats, fault: answer-lost, harm: repeated-effects}
call-repeated:
  shows: What happens when a call is retried.
  counterexample: {of: repeats, fault: call-answer-lost, harm: repeated-effects}
slow-answer:
  shows: What a retry does when the first response was only delayed.
  counterexample: {of: repeats, fault: slow-answer, harm: repeated-effects}
redelivery:
  shows: What happens when a message is redelivered.
  counterexample: {of: repeats, fault: redelivery, harm: repeated-effects}
lying-leader:
  shows: Whether the replicas agree when the leader proposes different writes to them.
  counterexample: {of: store, fault: equivocation, harm: divergence, remedy: byzantine-quorum}
clock-bound:
  shows: What breaks when a pause exceeds a store's clock bound.
  cannot_show: The outcome depends on how the store uses its clock bound, which a spec cannot describe.
