# Technical terms that need a definition but not their own page in handbook/. If a page lists a term under
# `words`, the definition appears at the top of that page. `see` lists rules, topics, options, models or terms.

acknowledged-write:
  means: >-
    A write that has been reported to the client as successful. Every durability guarantee refers to these writes. An
    unacknowledged write may have been either lost or kept.
  see: [ack-write-loss, replication]
  sources: [{cite: klep17}]
anti-entropy:
  means: >-
    Replicas compare their data (often with hash trees) and exchange the differences until they converge. It repairs the
    effects of lost messages, but provides no ordering.
  see: [replication/leaderless-quorum, strong-eventual]
  sources: [{cite: demers87}, {cite: dynamo07}]
backoff:
  means: >-
    Waiting longer before each retry, usually twice as long, up to a cap. Without jitter, clients that failed together
    wait the same time and retry together.
  see: [jitter, retry-budget, retries]
  sources: [{cite: awsjit}]
byzantine-fault:
  means: >-
    A node behaves arbitrarily: it lies, sends conflicting messages to different peers, or stays silent. Tolerating f
    such nodes requires 3f + 1 nodes under partial synchrony.
  see: [consensus/pbft, crash-fault]
  sources: [{cite: pbft99}]
calm:
  means: >-
    Consistency As Logical Monotonicity: a program has a consistent, coordination-free distributed implementation if and
    only if it is monotonic, meaning that more input never retracts an output. Negation, final counts and sealing
    require coordination.
  see: [invariant-confluence, pacelc]
  sources: [{cite: ha20}, {cite: ameloot13}]
causal-order:
  means: "If one event could have influenced another, every observer sees them in that order. Events that could not have influenced each other are concurrent and may be seen in any order."
  see: [causal, lamport-clock, vector-clock]
  sources: [{cite: lamport78}]
cell:
  means: >-
    An independent instance of the whole stack that serves a subset of customers. A fault, bad change or overload in one
    cell is confined to that cell.
  see: [global-blast-radius]
  sources: [{cite: awscell}]
clock-drift:
  means: >-
    The rate at which a clock gains or loses time between corrections, in parts per million; 50 ppm is 50 µs per second.
  see: [clock-skew, lease]
  sources: [{cite: clockbound}]
clock-skew:
  means: >-
    The difference between two clocks at a given instant. It determines how far apart two writes must be for their
    wall-clock order to be correct.
  see: [clock-drift, wall-clock-ordering]
  sources: [{cite: ntp}]
commit-wait:
  means: >-
    Delaying the response to a commit until its timestamp is definitely in the past everywhere. The delay is about twice
    the mean clock error.
  see: [clocks-and-ordering/interval-clock, truetime]
  sources: [{cite: spanner}]
compensation:
  means: >-
    An action that semantically reverses a committed step, such as a refund or a release. Other operations may have seen
    the step's effect in the meantime.
  see: [saga, pivot, saga-no-compensation]
  sources: [{cite: gms87}]
conflicting-requirements:
  means: >-
    Requirements that no design can meet together, such as reading the latest value and staying available on both sides
    of a partition. Identify both, rank them, and relax the lower-ranked one to an achievable numeric target.
  see: [requirements-conflict, cap-theorem, pacelc]
  sources: [{cite: gl02}, {cite: abadi12}]
crash-fault:
  means: >-
    A node stops, and may restart with the state that it had on disk. Tolerating f crashes requires 2f + 1 voters.
  see: [byzantine-fault, gray-failure]
  sources: [{cite: cristian91}]
dead-letter:
  means: >-
    The destination for a message that has used up its delivery attempts. Without an alert and a way to replay, it only
    delays message loss.
  see: [poison-message, dead-letter-queue]
  sources: [{cite: klep17}]
dual-write:
  means: >-
    Writing to two systems in sequence without a transaction that spans both. A crash between the writes leaves the two
    systems permanently inconsistent.
  see: [event-publishing, outbox]
  sources: [{cite: rich18}]
epoch:
  means: >-
    A number that increases with each new leader, configuration or lock acquisition; also called a term, ballot, view or
    generation. A node that sees a higher epoch knows that it is out of date.
  see: [fencing-token, term]
  sources: [{cite: raft14}, {cite: chubby06}]
escrow:
  means: >-
    Dividing a bounded quantity into shares for the sites that spend it. A site needs to coordinate only when its share
    is used up.
  see: [transaction-pattern/escrow, pacelc]
  sources: [{cite: escrow86}, {cite: balegas15}]
exactly-once-effect:
  means: >-
    At-least-once delivery combined with processing that detects duplicates. Delivery itself cannot be exactly-once if
    messages can be lost and nodes can fail.
  see: [idempotency-key, inbox, exactly-once]
  sources: [{cite: helland07}, {cite: klep17}]
failure-domain:
  means: >-
    Everything that a single fault can take down: a node, a rack, a zone or a region, but also whatever shares a
    credential, a deployment or a provider's service.
  see: [quorum-shared-domain, spof]
  sources: [{cite: awsstatic}]
flexible-quorums:
  means: >-
    Elections and commits need not both use majorities. The only requirement is that election quorums overlap with
    commit quorums (q1 + q2 > n).
  see: [consensus/flexible-paxos, quorum]
  sources: [{cite: fpaxos16}]
gray-failure:
  means: >-
    A fault that clients see but the failure detector does not, such as a slow disk, a one-way link, or a process that
    responds only to its health check.
  see: [gray-failure-blind, health-check-depth]
  sources: [{cite: huang17}]
head-of-line-blocking:
  means: One slow or failing item blocks everything behind it in an ordered queue.
  see: [poison-message, dead-letter-queue]
  sources: [{cite: klep17}]
health-check-depth:
  means: >-
    How much real work a health check exercises: the process is running (liveness), its components respond (shallow,
    deep), or a client request succeeds (end to end). A deeper check is more accurate, but more likely to remove all
    instances from rotation simultaneously.
  see: [gray-failure]
  sources: [{cite: huang17}]
hedged-request:
  means: >-
    Sending a second request to another replica when the first is slower than usual (say, the 95th percentile), and
    using the first response. Use it only for reads or idempotent work, and within a budget.
  see: [timeouts]
  sources: [{cite: dean13}]
idempotency-key:
  means: >-
    A client-generated ID for a logical request, stored in the same transaction as its effect. A duplicate request finds
    the key and gets the original response. The key must be retained beyond the last possible retry.
  see: [non-idempotent-retry, inbox]
  sources: [{cite: helland07}]
inbox:
  means: A table of processed message IDs, unique per consumer and written in the same transaction as the effect.
  see: [idempotency]
  sources: [{cite: rich18}]
invariant-confluence:
  means: >-
    An invariant can be preserved without coordination if and only if any two valid states derived from a common state
    merge into a valid state.
  see: [calm, pacelc]
  sources: [{cite: bailis15}]
jitter:
  means: Randomizing a delay, so that clients that failed together do not retry together.
  see: [backoff]
  sources: [{cite: awsjit}]
joint-consensus:
  means: >-
    Changing the membership of a consensus group through a phase in which majorities of both the old and new
    configurations must agree. Changing one member at a time does not need this phase.
  see: [learner]
  sources: [{cite: ongaro14}]
learner:
  means: >-
    A replica that receives the log but does not vote. It is used to catch up before becoming a voter, and to serve
    reads. Also called an observer or non-voting member.
  see: [witness, voter-placement]
  sources: [{cite: ongaro14}]
linearization-point:
  means: "The instant between call and return at which an operation takes effect, if the object is linearizable."
  see: [linearizable]
  sources: [{cite: hw90}]
metastable-failure:
  means: Overload that persists after its trigger has passed, because retries, cold caches or failovers sustain it.
  see: [retry-storm, cold-cache-overload]
  sources: [{cite: bronson21}, {cite: huang22}]
monotonic-clock:
  means: >-
    A clock that never goes backward. It can measure durations on one machine, but is meaningless across machines.
  see: [lease, clock-drift]
  sources: [{cite: klep17}]
partial-partition:
  means: >-
    Two nodes cannot reach each other, but both can reach a third. A failure detector that checks only from the third
    node sees nothing wrong.
  see: [failover-too-aggressive]
  sources: [{cite: alquraishi20}]
pivot:
  means: >-
    The point of no return in a saga. Every step before it can be compensated, and every step after it is retried until
    it succeeds.
  see: [saga, compensation]
  sources: [{cite: rich18}]
poison-pill:
  means: "A message that makes its consumer fail each time it is delivered."
  see: [poison-message, dead-letter-queue]
  sources: [{cite: klep17}]
read-index:
  means: >-
    A leader confirms with a majority that it is still the leader before serving a read from its local state. This makes
    reads linearizable without writing to the log.
  see: [linearizability]
  sources: [{cite: ongaro14}]
recovery-objectives:
  means: >-
    RPO (recovery point objective) is how much acknowledged data a disaster is allowed to destroy, measured as time
    before the disaster. RTO (recovery time objective) is how long the service is allowed to be down.
  see: [recovery-time-infeasible]
  sources: [{cite: sre16}]
retry-budget:
  means: >-
    The maximum fraction of requests that may be retries, usually about 10%. Once it is exhausted, failures are returned
    to the caller, which keeps an overload from sustaining itself.
  see: [metastable-failure, retries]
  sources: [{cite: sre16, at: ch. 21}, {cite: bronson21}]
scale-mismatch:
  means: >-
    A design that is more complex than its load, data and team justify. Choose the simpler design, and record the
    threshold at which to revisit it.
  see: [over-engineered, sharding, replication]
  sources: [{cite: cost15}]
sloppy-quorum:
  means: >-
    Counting acknowledgments from fallback nodes when a key's home nodes are unreachable. Writes stay available, but
    reads can miss them.
  see: [replication/leaderless-quorum]
  sources: [{cite: dynamo07}]
snapshot-read:
  means: Reading all data as of one point in time, from retained versions, without locks.
  see: [snapshot-isolation]
  sources: [{cite: berenson95}]
static-stability:
  means: >-
    Continuing to operate with existing resources when the control plane, or any dependency that is only needed for
    changes, is unavailable.
  see: [hidden-site-dependency]
  sources: [{cite: awsstatic}]
strangler-fig:
  means: >-
    Replacing a system by putting a facade in front of it and migrating one operation at a time, each with a comparison
    of results and a rollback path.
  see: [legacy-path/strangler, big-bang-migration]
  sources: [{cite: fowler04}]
team-skill-gap:
  means: >-
    The design requires technology that no one on the team has operated. Choose a managed or simpler alternative, or
    learn it and run failure drills before production.
  see: [skill-gap, start]
  sources: [{cite: sre16}]
term:
  means: >-
    A numbered leadership period in Raft. Each term has at most one leader, although two nodes may each believe that
    they are the leader in different terms.
  see: [epoch]
  sources: [{cite: raft14}]
thundering-herd:
  means: >-
    Many clients act simultaneously: they all wake on the same event, their timers expire together, or they all
    reconnect.
  see: [jitter, cold-cache-overload]
  sources: [{cite: zkdoc}]
tombstone:
  means: >-
    A deletion marker, kept so that a stale replica does not resurrect the deleted data. It can be removed only after
    every replica has seen it.
  see: [conflict-handling/or-set]
  sources: [{cite: baquero17}]
witness:
  means: >-
    A voter that stores no data. Two replicas plus a witness in a third location keep a quorum after one failure, but
    only the replicas count toward durability.
  see: [voter-placement]
  sources: [{cite: paris86}]
write-skew-term:
  means: >-
    Two transactions each read data that the other will write. Each finds that an invariant holds, but together they
    violate it. Snapshot isolation allows write skew; serializable isolation does not.
  see: [write-skew, concurrency-control]
  sources: [{cite: berenson95}]
