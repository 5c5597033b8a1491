# One sentence for each standard term in the user's `problem` or `summary`. The question with the most replies leads the report.

- note: reply-cap
  question: partitions
  subject: system
  for: "'cap' in system.asked"
  reply: "**CAP** is a choice for each operation, and applies only during a partition."
  sources: [{cite: brewer12}]

- note: reply-raft
  question: replication
  subject: system
  for: "'raft' in system.asked"
  reply:
    - {if: "system.byzantine || 'bft' in system.asked", say: "**Raft** assumes that members only crash."}
    - {if: system.uses_raft, say: "**Raft** fits: a majority commits, and elects a new leader without losing an acknowledged write."}
    - {if: "system.groups.exists(g, g.replication == 'two-regions')", say: "**Raft** needs three sites to outlive one. With two, a witness supplies the third vote."}
    - {if: system.merges, say: "**Consensus** on every write would stop the minority side of a partition."}
    - say: "**Raft** would be as safe, but no stated target needs a failover within seconds."
  sources: [{cite: raft14}]

- note: reply-paxos
  question: replication
  subject: system
  for: "'paxos' in system.asked"
  reply: "**Paxos** has the same quorums and fault model as Raft, so choose it only if your store already uses it."
  sources: [{cite: howard20}]

- note: reply-bft
  question: replication
  subject: system
  for: "'bft' in system.asked"
  reply:
    - {if: system.byzantine, say: "**Byzantine consensus** needs 3f + 1 replicas for f that lie."}
    - say: "**Byzantine consensus** (3f + 1 replicas) is needed only if a member may lie (`byzantine`)."
  sources: [{cite: pbft99}]

- note: reply-quorum
  question: replication
  subject: system
  for: "'quorum' in system.asked"
  reply: >-
    **Quorums** overlap if R + W > N. R = W = 2 of 3 works with one replica down, and R = W = 3 of 5 with two. Overlap alone is not
    linearizable: a read must also write back what it returns. A sloppy quorum uses stand-in nodes, and so breaks the overlap.
  sources: [{cite: gifford79}, {cite: klep17}]

- note: reply-leaderless
  question: replication
  subject: system
  for: "'leaderless' in system.asked"
  reply:
    - {if: "system.items.exists(i, i.authority == 'leaderless')", say: "**Leaderless** replication fits, because no write needs the latest value."}
    - say: "**Leaderless** replication gives up conditional writes, and pays off only if each side of a partition must accept writes."
  sources: [{cite: dynamo07}]

- note: reply-multi-leader
  question: replication
  subject: system
  for: "'multi-leader' in system.asked"
  reply: "**Multi-leader** replication suits only data that can be merged, because two leaders can accept conflicting writes."
  sources: [{cite: klep17}]

- note: reply-escrow
  question: replication
  subject: system
  for: "'escrow' in system.asked"
  reply: "**Escrow** keeps a limit without a round trip, but can reject a request while stock remains elsewhere."
  sources: [{cite: escrow86}]

- note: reply-isolation
  question: transactions
  subject: system
  for: "'isolation' in system.asked"
  reply: >-
    **Isolation:** read committed allows lost updates. Snapshot isolation allows write skew, because two transactions that read the same
    rows and write different ones do not conflict. Serializable isolation prevents both.
  sources: [{cite: berenson95}]

- note: reply-saga
  question: transactions
  subject: system
  for: "'saga' in system.asked"
  reply:
    - {if: system.has_sagas, say: "**A saga** commits each step separately, so a failed participant delays the work without holding others' locks."}
    - if: system.operations.exists(o, o.transaction == 'intent')
      say: "**A saga** with one external step is a pending record and its release."
    - say: "**A saga** exposes partial results, and is needed only where effects cannot commit together."
  sources: [{cite: gms87}]

- note: reply-two-phase-commit
  question: transactions
  subject: system
  for: "'two-phase-commit' in system.asked"
  reply:
    - if: system.operations.exists(o, o.transaction == 'two-phase-commit')
      say: "**Two-phase commit** fits, because you run every participant."
    - say: "**Two-phase commit** is worth its blocking only for `atomicity: all-or-nothing` among participants that you run."
  sources: [{cite: gray06}]

- note: reply-choreography
  question: transactions
  subject: system
  for: "'choreography' in system.asked"
  reply: "**Choreography** suits a short chain of events. An orchestrator keeps each saga's state in one place, so stuck work is easier to find."
  sources: [{cite: rich18}]

- note: reply-outbox
  question: transactions
  subject: system
  for: "'outbox' in system.asked"
  reply: "**An outbox** makes a message exist exactly when its commit does, but can deliver it twice."
  sources: [{cite: microservices-io}]

- note: reply-exactly-once
  question: transactions
  subject: system
  for: "'exactly-once' in system.asked"
  reply: "**Exactly once** means delivery at least once, with an ID that is stored atomically with the effect."
  sources: [{cite: helland09}]

- note: reply-election
  question: election
  subject: system
  for: "'election' in system.asked"
  lead:
    - if: size(system.locks) == 0
      say: "Prevent split brain by fencing: only a majority may appoint a leader, and the data must reject its predecessor."
  reply: "**Never write your own election protocol.** Use a lease in a store that is itself safe during a partition."
  sources: [{cite: chubby06}]

- note: reply-lock
  question: election
  subject: system
  for: "'lock' in system.asked"
  reply: "**A lock with only a timeout,** Redlock included, cannot stop a holder that pauses past it. The data must check a token or a version."
  sources: [{cite: klep16}]

- note: reply-wall-clock
  question: clocks
  subject: system
  for: "'wall-clock' in system.asked"
  reply: "**Wall clocks** are unsafe for ordering: with any skew, an effect can be stamped before its cause."
  sources: [{cite: lamport78}]

- note: reply-lamport
  question: clocks
  subject: system
  for: "'lamport' in system.asked"
  reply: "**Lamport clocks** put causes first, but bear no relation to real time and cannot detect concurrency."
  sources: [{cite: lamport78}]

- note: reply-vector-clock
  question: clocks
  subject: system
  for: "'vector-clock' in system.asked"
  reply: "**Vector clocks** detect concurrent writes and missing dependencies, but give no total order."
  sources: [{cite: mattern89}]

- note: reply-hybrid-clock
  question: clocks
  subject: system
  for: "'hybrid-clock' in system.asked"
  reply: "**Hybrid logical clocks** put causes first and stay near real time, but cannot detect concurrency."
  sources: [{cite: hlc14}]

- note: reply-truetime
  question: clocks
  subject: system
  for: "'truetime' in system.asked"
  reply: "**TrueTime** bounds the clock error and waits it out on each commit, to order commits on different partitions. One leader does not need it."
  sources: [{cite: spanner}]

- note: commit-order
  question: clocks
  subject: system
  for: "!system.merges && intersects(system.asked, ['wall-clock', 'lamport', 'vector-clock', 'hybrid-clock', 'truetime'])"
  rank: 2
  lead: Order writes by the leader's commit order, not by wall clocks.
  sources: [{cite: lamport78}]

- note: reply-crdt
  question: conflicts
  subject: system
  for: "'crdt' in system.asked"
  reply: "**CRDTs** make replicas converge without coordination, but cannot enforce a limit or uniqueness."
  sources: [{cite: shapiro11}, {cite: bailis15}]

- note: reply-last-writer-wins
  question: conflicts
  subject: system
  for: "'last-writer-wins' in system.asked"
  reply: "**Last writer wins** silently drops one of two concurrent writes, so it suits only values that are replaced whole."
  sources: [{cite: shapiro11}]

- note: reply-operational-transformation
  question: conflicts
  subject: system
  for: "'operational-transformation' in system.asked"
  reply: "**Operational transformation** usually relies on one server to order the edits. A sequence CRDT does not, but keeps more metadata."
  sources: [{cite: nichols95}]

- note: one-writer
  question: conflicts
  subject: system
  for: "!system.merges && intersects(system.asked, ['crdt', 'last-writer-wins', 'operational-transformation'])"
  rank: 2
  lead: Prevent conflicts with one writer for each item, instead of merging them.
  sources: [{cite: bailis15}]

- note: reply-heartbeat
  question: detection
  subject: system
  for: "'heartbeat' in system.asked"
  reply: "**Heartbeats** with a fixed timeout give a known detection time, but only one observer's view."
  sources: [{cite: chent02}]

- note: reply-phi-accrual
  question: detection
  subject: system
  for: "'phi-accrual' in system.asked"
  reply: "**Phi accrual** adapts to varying delays, but makes the detection time less predictable. Adopt it if measured delays cause false verdicts."
  sources: [{cite: phi04}]

- note: reply-gossip
  question: detection
  subject: system
  for: "'gossip' in system.asked"
  reply: "**Gossip** keeps each member's load constant, and pays off when no central observer exists or can keep up."
  sources: [{cite: swim02}]

- note: no-members
  question: detection
  subject: system
  for: size(system.clusters) == 0 && intersects(system.asked, ['heartbeat', 'phi-accrual', 'gossip'])
  rank: 16
  lead: "No detector can tell dead from slow: start with heartbeats and a fixed timeout, and fence whatever you evict."
  test: Declare the members under `failure_detection`, to get their timers.
  sources: [{cite: ct96}]
