chapter: Consensus and leaders
pages:
  - id: consensus
    title: Consensus
    words: [flp, flp impossibility, state machine replication, replicated state machine, replicated log, atomic broadcast, total order broadcast, agreement, raft vs paxos, paxos vs raft, smr, partial synchrony]
    linked: [consensus]
    is: >-
      Consensus lets several nodes agree on a value, or a log of values, even if some of them fail. By applying that log
      in order, the nodes act as one state machine that survives the failure of any minority.
    how:
      - A node becomes leader for a numbered term by winning a majority of the votes.
      - The leader proposes entries. An entry is committed once a majority has stored it in that term.
      - Any two majorities overlap, so the next leader has or learns every committed entry.
      - Timeouts only trigger elections. Bad timing can delay a decision, but cannot change it.
    take:
      - All nodes must agree on which node is the leader, which client holds a lock, or what was committed.
    avoid:
      - Changes can be merged, or one database with a standby is enough.
    traps:
      - Do not implement consensus yourself. Use etcd, ZooKeeper, Consul, or a database with built-in consensus.
      - Tolerating f crashes requires 2f + 1 voters in separate failure domains. More voters do not add throughput.
      - >-
        No deterministic algorithm is guaranteed to terminate in an asynchronous network where one node may crash (FLP).
        Practical algorithms make progress only while messages arrive in time.
      - Raft and Multi-Paxos differ mainly in leader election. Choose based on the implementation.
    costs: One round trip to a majority and one flush per decision, plus a pause when the leader fails.
    measured: [lying-leader]
    used_by: etcd, Consul, ZooKeeper, Spanner, CockroachDB, and Kafka's controllers.
    run:
      A zone is lost: dsdesign simulate playground.yaml --operation near-3 --protocol raft --fault zone-loss
    see: [raft, paxos, pbft]
    sources: [{cite: flp85}, {cite: lamport01}, {cite: howard20}]

  - id: raft
    title: Raft
    words: [raft consensus, log replication, raft leader election, pre-vote, election timeout, membership change, joint consensus, raft safety, append entries, request vote, term number, state transfer, new node joins]
    linked: [Raft]
    is: >-
      Raft is a consensus algorithm in which an elected leader replicates its log to followers. It never loses a
      committed entry, and it makes progress as long as a leader has timely contact with a majority.
    how:
      - >-
        A follower that does not hear from a leader within a randomized timeout increments the term and requests votes.
      - A node votes once per term, and only for a log at least as up to date as its own (by last term, then length).
      - A candidate with a majority becomes leader. Any node that sees a higher term becomes a follower.
      - >-
        The leader sends entries with the previous entry's index and term. A follower that lacks that entry rejects
        them; the leader backs up until the logs match and overwrites the rest.
      - An entry from the leader's current term is committed once a majority has it, along with all earlier entries.
      - Every node applies committed entries in order. It persists its term, vote and log before any response.
    take:
      - You need a replicated log or metadata with automatic failover, on three or five voters.
    avoid:
      - Nodes may be Byzantine (`pbft`), or both sides of a partition must accept writes.
    traps:
      - An entry from an earlier term is not committed just because a majority has it.
      - >-
        To serve a read, a leader must have committed an entry in its term and must confirm that it is still the leader.
      - >-
        A slow disk, or a timeout close to the round-trip time, causes spurious elections; etcd recommends at least ten
        round trips. Pre-vote keeps a rejoining node from deposing the leader.
      - >-
        Add new members as learners. Change voters by joint consensus, or one at a time after the leader has committed
        an entry in its term.
    costs: 2(n − 1) messages and one round trip per entry. All writes go through one leader.
    measured: [leader-loss, lying-leader]
    used_by: etcd, Consul, CockroachDB, TiKV, RabbitMQ's quorum queues.
    run:
      The leader crashes: dsdesign simulate playground.yaml --operation near-3 --protocol raft --fault leader-crash
    see: [paxos, consensus/existing-raft]
    sources: [{cite: raft14, at: "§5"}, {cite: ongaro14}, {cite: etcd-tune}]

  - id: paxos
    title: Paxos and its variants
    words: [basic paxos, single-decree paxos, flexible paxos, fast paxos, epaxos, egalitarian paxos, caspaxos, zab, viewstamped replication, proposer, acceptor, multi-decree paxos, paxos roles, ballot, vsr]
    linked: [Paxos, Multi-Paxos]
    is: >-
      Paxos lets acceptors choose a single value despite competing proposers and lost messages. Multi-Paxos does this
      for each slot of a log, under a stable leader.
    how:
      - A proposer sends *prepare* with a new, unique ballot number.
      - Unless it has seen a higher ballot, an acceptor promises to reject lower ballots and reports its last vote.
      - >-
        With promises from a majority, the proposer must adopt the reported value with the highest ballot. It may
        propose its own value only if none was reported.
      - >-
        It sends *accept*, which an acceptor accepts unless it has promised a higher ballot. The value is chosen once a
        majority has accepted it in this ballot.
      - Multi-Paxos prepares once for all later slots, so each entry needs only the second phase.
      - >-
        In Flexible Paxos, only quorums from different phases must overlap, so commits can wait for fewer nodes if
        elections wait for more.
      - >-
        EPaxos is leaderless, and is fast for non-conflicting commands. Zab and Viewstamped Replication have a leader,
        like Raft.
    take:
      - Your product already uses it, or you need quorums other than majorities.
    avoid:
      - You would have to implement it yourself. Membership, snapshots and disk corruption add a lot of work.
    traps:
      - Two proposers can preempt each other indefinitely, which is why Multi-Paxos has a leader.
      - An acceptor must persist promises and accepted values before it responds.
      - The smaller the commit quorum, the fewer failures it takes to prevent an election.
    costs: Two round trips for a single value; one under a stable leader, as with Raft.
    measured: [lying-leader]
    used_by: Chubby, Spanner, DynamoDB, Cassandra's lightweight transactions. ZooKeeper uses Zab.
    run:
      The leader crashes: dsdesign simulate playground.yaml --operation near-5 --protocol multi-paxos --fault leader-crash
      Both phases for every write: dsdesign simulate playground.yaml --operation near-5 --protocol single-decree-paxos
    see: [raft, flexible-quorums]
    sources: [{cite: lamport01}, {cite: pml07}, {cite: fpaxos16}, {cite: epaxos13}]

  - id: pbft
    title: PBFT and Byzantine fault tolerance
    words: [bft, byzantine, byzantine fault, byzantine failure, byzantine generals, practical byzantine fault tolerance, byzantine agreement, byzantine consensus, 3f+1, view change, blockchain]
    linked: [PBFT, Byzantine fault tolerance]
    is: >-
      PBFT orders requests even if up to f of 3f + 1 replicas lie or behave arbitrarily. No replica trusts the primary:
      each waits until enough others report that they received the same message.
    how:
      - The primary assigns a sequence number to a request and broadcasts it (pre-prepare).
      - Each backup broadcasts what it received (prepare).
      - Once a replica has the pre-prepare and 2f matching prepares, it broadcasts that it is prepared (commit).
      - Once it has 2f + 1 commits, it executes the request in order and replies to the client.
      - The client accepts a result after f + 1 matching replies.
      - If requests stall, the replicas move to the next primary, with proof of what was prepared (view change).
    take:
      - The replicas belong to a small, known set of parties that do not trust each other.
    avoid:
      - One organization runs all the replicas. Checksums are a far cheaper defense against data corruption.
    traps:
      - A bug or a stolen key that affects all replicas exceeds the limit of f faults.
      - PBFT does not check whether a request is legitimate. Execution must be deterministic.
      - A faulty primary can slow everything down while staying just fast enough to avoid being replaced.
    costs: >-
      Tolerating one fault takes four replicas, and the message count grows quadratically: 24 per request with four
      replicas, excluding replies and checkpoints.
    measured: [lying-leader]
    used_by: "Protocols in this family run ledgers: CometBFT, and Hyperledger Fabric's BFT ordering service."
    run:
      The primary crashes: dsdesign simulate playground.yaml --operation near-4 --protocol pbft --fault leader-crash
    see: [hotstuff, failure-models, consensus/pbft]
    sources: [{cite: pbft99}, {cite: fabric-bft}]

  - id: hotstuff
    title: HotStuff and Tendermint
    words: [chained hotstuff, quorum certificate, tendermint consensus]
    linked: [HotStuff]
    is: >-
      HotStuff is a Byzantine consensus protocol for 3f + 1 replicas in which votes go to the leader instead of being
      broadcast. The message count is linear in the number of replicas, even when the leader changes.
    how:
      - A new leader hears from 2f + 1 replicas and proposes a block that extends their highest certificate.
      - Replicas send it signed votes, and 2f + 1 votes form a quorum certificate.
      - >-
        The leader broadcasts the certificate and collects two more rounds of votes. Replicas lock on the block at the
        second certificate and commit at the third.
      - A locked replica votes only for a block that extends its lock, or that comes with a newer certificate.
      - In chained HotStuff, each round advances several blocks, each in a different phase.
      - Tendermint uses two rounds of all-to-all voting, and a new leader must wait for a timeout.
    take:
      - There are at least dozens of mutually distrusting replicas, or the leader rotates often.
    avoid:
      - There are only a few replicas, where `pbft` has lower latency, or crashes are the only faults.
    traps:
      - Certificates have constant size only with threshold signatures.
      - Progress requires a pacemaker that brings the replicas into the same view, which adds messages.
    costs: "Fewer messages than PBFT, but more message delays from proposal to decision: seven versus three."
    used_by: Diem's consensus was built on HotStuff. CometBFT is the successor to Tendermint.
    run:
      HotStuff's leader crashes: dsdesign simulate playground.yaml --operation near-4 --protocol hotstuff --fault leader-crash
      A Tendermint validator crashes: dsdesign simulate playground.yaml --operation near-4 --protocol tendermint --fault leader-crash
    see: [pbft]
    sources: [{cite: hotstuff19}, {cite: tendermint18}]

  - id: voter-placement
    title: Voter placement
    words: [quorum placement, replica placement]
    is: >-
      A consensus group is available while a majority of its voters can communicate. Place them so that no failure that
      you must survive takes half of them or more.
    how:
      - Three voters in three zones survive the loss of any one zone.
      - >-
        Five voters, with at most two in a zone, survive two failures, or one during maintenance. More voters only enlarge
        the quorum.
      - Voters in three regions (1-1-1 or 2-2-1) survive the loss of a region without losing acknowledged writes.
      - If only two sites hold data, add a witness in a third. It votes, but holds no data.
    traps:
      - With two regions, one always holds at least half of the voters, so its loss leaves no majority.
      - With a witness, only one copy of the data remains after a failure.
      - >-
        A queue runs consensus on every publish, delivery and acknowledgment, so give each region its own cluster, and
        forward messages. A region outage then loses or delays those that were not yet forwarded.
    costs: >-
      With five voters, a commit waits for the second-fastest follower. Across regions, it waits for a round trip to the
      nearest other region.
    used_by: Spanner and CockroachDB use three regions to survive the loss of one.
    run:
      Fault tolerance of five voters: dsdesign calc quorum 'majority(a,b,c,d,e)'
    see: [quorum, witness, blast-radius]
    sources: [{cite: lamport01}, {cite: ongaro14}, {cite: paris86}, {cite: spanner}, {cite: crdb-surv}, {cite: rmq-qq},
      {cite: rmq-dist}]

  - id: leader-election
    title: Leader election
    words: [election, master election, leader-election-and-leases, singleton, coordination service, external coordination service]
    linked: [leader election]
    is: >-
      Leader election picks one of several processes for work that only one should do. It can guarantee at most one
      leader per term, but it cannot guarantee that only one process believes it is the leader.
    how:
      - >-
        Each candidate tries to create the same key in a consistent store, only if it is absent, and attaches it to a
        `lease`.
      - The winner gets a number that increases with each election, and keeps renewing the lease.
      - The other candidates watch the key.
      - >-
        A leader that cannot renew stops before its lease expires. The key is then deleted, and another candidate wins.
      - The leader sends its number with every write, as a `fencing-token`.
    take:
      - A scheduler, relay or primary must have a single active instance, and must fail over automatically.
    avoid:
      - The work is idempotent, or workers can claim individual items in a database.
    traps:
      - Do not elect a leader by heartbeats or gossip alone. During a partition, each side would elect its own leader.
      - >-
        A leader that pauses can resume after it has been replaced, and keep working. Only a check at the resource stops
        it.
      - A short lease causes spurious failovers, and a long lease causes long outages.
    costs: After a crash, there is no leader until the lease expires and the successor starts.
    measured: [paused-holder]
    used_by: >-
      etcd's elections, ZooKeeper's ephemeral nodes, Consul's sessions, and Kubernetes Leases. None of them fences an
      external resource on its own.
    run:
      The lease holder crashes: dsdesign simulate playground.yaml --coordination lock --protocol lease-with-token --fault leader-crash
    see: [split-brain, raft]
    sources: [{cite: chubby06}, {cite: zkrecipes}, {cite: k8s-le}, {cite: awsleader}]

  - id: lease
    title: Leases and distributed locks
    words: [lock, locking, distributed locking, mutex, mutual exclusion, leader lease, lock service, lease-based resource ownership, gc pause, process pause]
    linked: [lease, distributed lock]
    is: >-
      A lease is a lock that expires automatically, so that a crashed holder does not keep it forever. As a result, it
      can also expire while its holder is still working.
    how:
      - The client records the time on its monotonic clock, and then requests the lease.
      - The lock service grants the lease for a TTL, and grants it to no other client until it expires.
      - The holder renews often enough to survive two lost renewals, at intervals of just under a third of the TTL.
      - >-
        It starts work only if the work will finish within the TTL, measured from the time it recorded, minus a margin
        for clock drift.
    take:
      - Use a lease alone if a second holder would only waste work.
      - Add a `fencing-token` if a second holder would corrupt data.
    avoid:
      - The data is in one database. A row lock or a conditional write is simpler, and safe.
    traps:
      - >-
        A garbage collection pause, a suspended machine or a delayed packet can outlast any TTL. Checking the lease just
        before the write does not help.
      - >-
        A lock in a store with asynchronous failover can be granted twice. Redlock relies on timing and provides no
        fencing token.
      - "Release only your own lease: check the owner atomically with the release."
    costs: >-
      One request to the lock service per renewal. After a crash, the lock is unavailable for the rest of the TTL.
    measured: [paused-holder]
    used_by: Chubby, etcd's leases, ZooKeeper's sessions, Redis keys with an expiry.
    run:
      Check whether these timings are safe: dsdesign calc lease --ttl 10s --renew-every 3s --pause 1s --operation 200ms
      A holder pauses for longer than its TTL: dsdesign simulate playground.yaml --coordination lock --protocol lease --fault leader-pause --set pause=20s
    see: [leader-election, lease-timing]
    sources: [{cite: gray89}, {cite: klep16}, {cite: jepsenetcd}]

  - id: fencing-token
    title: Fencing tokens
    words: [fencing, fence, epoch number, generation number, stonith, sequencer, zombie leader]
    linked: [fencing token]
    is: >-
      A fencing token is a number that increases with each lock acquisition and accompanies every write from the holder.
      The resource rejects tokens below the highest it has seen, so a stale holder cannot overwrite its successor's
      writes.
    how:
      - The lock service gives each new holder a higher token.
      - The holder sends the token with each write.
      - In one atomic step, the resource compares the token with the highest so far, stores it, and applies the write.
    drawing: |2
      A: gets 7 ---- paused, lease expires ------------ writes with 7: rejected
      B:                      gets 8 -- writes with 8: accepted
    take:
      - Two concurrent lock holders could corrupt data.
    avoid:
      - The resource cannot check tokens, as with email or a third-party API. Use an idempotency key instead.
    traps:
      - >-
        A token provides no protection unless the resource checks it. A random value is not a fencing token, because it
        has no order.
      - >-
        The resource accepts the old holder until it sees the new token, so the new holder should write its token before
        it reads.
      - The counter must survive a failover of the lock service.
      - Powering off the old node (STONITH) fences it only if the shutdown is confirmed before the successor starts.
    costs: One number per resource and one condition per write, with no extra round trip.
    measured: [paused-holder]
    used_by: Chubby's sequencers, etcd's revisions, ZooKeeper's zxid, and Kafka's producer epochs.
    run:
      A paused holder writes after its successor: dsdesign simulate playground.yaml --coordination lock --protocol lease --fault leader-pause --set pause=20s
      The fencing token blocks that write: dsdesign simulate playground.yaml --coordination lock --protocol lease-with-token --fault leader-pause --set pause=20s
    see: [lease, lock-without-fencing]
    sources: [{cite: klep16}, {cite: chubby06, at: "§2.4"}, {cite: etcd-why}]

  - id: split-brain
    title: Split brain
    words: [split-brain-term, two leaders, dual primary, two primaries, split brain syndrome, brain split]
    linked: [split brain]
    is: >-
      In a split brain, two nodes each act as the only leader and accept writes that the other does not see. It results
      from replacing a leader that was partitioned or slow, but not dead.
    how:
      - The leader becomes unreachable from its monitors, but some clients can still reach it.
      - The monitors promote another node.
      - Both nodes acknowledge writes, and their histories diverge.
      - When the network heals, one history is discarded or merged manually.
    drawing: |2
      clients --> old primary   | partition |   new primary <-- clients
    take:
      - >-
        To prevent it, require a majority for each promotion, plus one of the following: majority writes, a
        `fencing-token`, or a confirmed shutdown of the old leader.
    avoid:
      - >-
        Avoid automatic failover between two nodes or sites without a third voter. Neither side can distinguish a
        partition from a crash.
    traps:
      - A majority election is not enough if the old leader can still acknowledge writes on its own.
      - Changing DNS or a virtual IP address does not close existing connections.
      - A longer timeout makes split brain rarer, but not impossible.
    costs: Prevention requires a third voter, and makes the minority side unavailable.
    used_by: >-
      It is a risk for Redis with Sentinel, and for relational primaries with a failover manager. Patroni can use a
      watchdog to guard against it.
    run:
      Two primaries accept writes, and one primary's writes are lost: dsdesign simulate playground.yaml --operation everywhere --protocol primary-backup-async --fault leader-cut
      The same partition with majority quorums: dsdesign simulate playground.yaml --operation everywhere --protocol raft --fault leader-cut
    see: [primary-backup, quorum, witness]
    sources: [{cite: bk14}, {cite: redis-sent}, {cite: patroni-wd}]
