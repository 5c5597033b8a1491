topic: consensus
title: Consensus protocol
for: store
let:
  may_lie: topology.fault_model == 'byzantine' || store.writers.exists(o, o.requirements.byzantine)
  small_write_quorum: known(store.guarantees.quorum.write) && store.guarantees.quorum.write < store.majority
  keeps_only_simple_locks:
    - size(store.data) == 0
    - "!store.is_consensus"
    - size(store.guards) > 0
    - store.guards.all(g, g.could_be_a_row || g.could_be_conditional_writes)
  another_store_defends:
    - "!(known(store.replication) && store.replication == 'bft')"
    - system.stores.exists(s, known(s.replication) && s.replication == 'bft')
  must_agree:
    any:
      - store.role == 'coordination'
      - "!store.known_product && store.replication in ['raft', 'paxos']"
      - store.replication == 'bft'
      - topology.fault_model == 'byzantine' && store.role == 'source-of-truth'
      - store.writers.exists(o, o.requirements.byzantine)
  one_order: store.operations.filter(o, o.needs.coordination)
  lasting: store.writers.filter(o, o.needs.durability)
  runs_in_blocks: store.replication == 'bft' && store.known_product && store.block_interval > duration('0s')
  is_flexible: small_write_quorum && store.replication in ['raft', 'paxos']
when:
  - "!store.is_service"
  - "!store.keeps_elsewhere"
  - must_agree
  - "!keeps_only_simple_locks"
  - "!another_store_defends"
asks: Which consensus protocol do the {store.name} nodes use?
current: >-
  is_flexible ? 'flexible-paxos' : store.replication == 'raft' ? 'existing-raft' : store.replication ==
  'paxos' ? 'multi-paxos' : store.replication == 'async' ? 'none-needed' :
  store.replication == 'bft' && store.offers_pbft ? 'pbft' : runs_in_blocks ? 'hotstuff-tendermint' : ''
options:
  none-needed:
    title: No consensus
    summary: The replicas of {store.name} exchange state until they converge. No operation needs a total order.
    excluded:
      - if: store.guards.exists(g, g.purpose in ['leader-election', 'mutual-exclusion'])
        why: >-
          {names(store.guards)} {pick(store.guards, 'is', 'are')} granted by {store.name}. Without consensus, both sides
          of a partition can grant the same lock.
        sources: [{cite: klep16}, {cite: chubby06}]
      - if: size(one_order) > 0
        why: "{names(one_order)} {pick(one_order, 'requires', 'require')} a single agreed order."
        sources: [{cite: gl02}]
      - if: may_lie
        why: Without consensus, a Byzantine node can send conflicting information to different peers.
        sources: [{cite: pbft99}]
      - if: size(lasting) > 0
        why: >-
          {names(lasting)} must not lose acknowledged writes, but with this option a single node acknowledges without
          waiting for replicas.
        sources: [{cite: raft14}]
    costs:
      - Readers may see stale state, and different readers may see different state.
    revisit:
      - "{store.name} starts to hold a lock, a uniqueness constraint or a count that must be exact."
    learn: [cap-and-coordination]
  existing-raft:
    title: Existing Raft or ZAB implementation
    summary: >-
      Run three or five voters of a production-proven store, such as etcd, Consul, ZooKeeper or a Raft-based database.
    excluded:
      - if: may_lie
        why: Raft and ZAB tolerate crash faults, not Byzantine faults.
        sources: [{cite: raft14}]
    costs:
      - Each decision takes a round trip to a majority, and the leader limits throughput.
      - >-
        Tolerating f failures requires 2f + 1 voters. Going from three voters to four, or from five to six, adds no
        fault tolerance.
    revisit:
      - >-
        The round trip to the farthest region in the quorum becomes too slow, or one leader can no longer handle the
        load.
    simpler: none-needed
    learn: [replication-and-consensus, etcd, consul, zookeeper]
  multi-paxos:
    title: Paxos family (existing product or in-house implementation)
    summary: >-
      Paxos needs the same number of round trips as Raft, and any replica can become the next leader. Choose it for the
      quality of an implementation, not for the protocol itself.
    excluded:
      - if: may_lie
        why: Paxos tolerates crash faults, not Byzantine faults.
        sources: [{cite: lamport01}]
    costs:
      - The costs are the same as for Raft. In addition, a new leader must first fill the gaps in its log.
    revisit:
      - The implementation is no longer maintained.
    simpler: existing-raft
    learn: [replication-and-consensus, theory]
  flexible-paxos:
    title: Flexible Paxos (small write quorum, large election quorum)
    summary: >-
      Writes wait for less than a majority of voters, and elections wait for more. The two quorums still intersect.
    excluded:
      - if: may_lie
        why: Flexible Paxos tolerates crash faults, not Byzantine faults.
        sources: [{cite: fpaxos16}]
    costs:
      - An election needs more voters than a write does, so fewer failures are enough to block it.
    revisit:
      - The leader changes more than once a week.
    simpler: existing-raft
    learn: [replication-and-consensus, theory]
  leaderless-consensus:
    title: Leaderless consensus (EPaxos family)
    summary: >-
      Each region commits in one round trip to a fast quorum, as long as its commands do not conflict with other
      regions' commands.
    excluded:
      - if: may_lie
        why: EPaxos tolerates crash faults, not Byzantine faults.
        sources: [{cite: epaxos13}]
    learn: [replication-and-consensus, theory]
  pbft:
    title: PBFT-style consensus
    summary: >-
      PBFT has three phases, two of which use all-to-all messages. The client gets its response after five message
      delays. The protocol is designed for up to about 20 voters.
    excluded:
      - if: "!may_lie && store.byzantine != true"
        why: >-
          There is no Byzantine threat to defend against. Signatures and 3f + 1 voters would add nothing over checksums
          and authentication.
        sources: [{cite: pbft99}]
      - if: store.voters > 20
        why: "{store.voters} voters exchange about {2 * store.voters * (store.voters - 1)} messages per decision."
        sources: [{cite: pbft99}, {cite: hotstuff19}]
    costs:
      - Tolerating f Byzantine nodes requires 3f + 1 voters, and each decision takes 2n(n - 1) messages.
    covers: [too-few-validators]
    revisit:
      - There are more than 20 voters, or the voters span several regions.
    learn: [byzantine-agreement]
  hotstuff-tendermint:
    title: Tendermint or HotStuff family
    summary: >-
      The proposer role rotates, and a block is final once more than two thirds of the validators have signed it. These
      protocols are designed for large or geographically distributed validator sets.
    excluded:
      - if: "!may_lie && store.byzantine != true"
        why: >-
          There is no Byzantine threat to defend against. Signatures and 3f + 1 voters would add nothing over checksums
          and authentication.
        sources: [{cite: tendermint18}]
      - if: store.offers_pbft && store.voters <= 20
        why: "{store.name} ships with a PBFT-family protocol, which can handle this number of voters."
        sources: [{cite: pbft99}]
    costs:
      - With gossip, each block takes seconds.
      - HotStuff needs threshold signatures to achieve its linear cost.
    covers: [too-few-validators]
    revisit:
      - The block time exceeds the latency that operations can tolerate.
    simpler: pbft
    learn: [byzantine-agreement]
