chapter: Failure
pages:
  - id: failure-models
    title: Failure models
    words: [failure modes, failure mode analysis, failure categories, failure types, fault model, fault tolerance, crash failure, crash fault, crash stop, fail stop, omission failure, timing failure, grey failure, fail slow, partial failure, design for failure, failure resilience checklist, design for failure checklist, slow node]
    linked: [gray failure]
    is: >-
      A failure model defines what can go wrong, and an algorithm is correct only within its model. For most systems,
      assume crashes with restart, message loss and unbounded delays.
    how:
      - "Crash: a node stops, and may restart with the state that it had on disk."
      - >-
        Omission: messages are lost. A network partition drops all messages between some nodes, possibly in only one
        direction.
      - "Timing: a response is correct but late, because of a pause, a queue or an inaccurate clock."
      - "Byzantine: a node behaves arbitrarily, which includes lying."
      - "Gray: clients see problems while the health check passes, as with a slow disk."
    take:
      - Always plan for crash, omission and timing failures. Consensus needs 2f + 1 voters to tolerate f of them.
    avoid:
      - Do not plan for Byzantine faults unless the nodes have different owners. Tolerating them takes 3f + 1 nodes.
    traps:
      - From the outside, a dead node, a slow node and a broken link are indistinguishable.
      - A slow node can be worse than a dead one, because it does not get replaced.
      - Failures are correlated through a shared zone, release or certificate.
      - The crash model assumes that disks are reliable. Real disks can lose or corrupt acknowledged writes.
    costs: Each broader model requires more replicas or more messages.
    used_by: >-
      `dsdesign checklist` asks what happens to a design when the leader fails, the network partitions, a message is
      lost or duplicated, a node is slow or joins, clocks drift, or all nodes restart.
    run:
      The leader pauses but does not crash: dsdesign simulate playground.yaml --operation near-3 --protocol raft --fault leader-pause
    see: [heartbeat, pbft, blast-radius]
    sources: [{cite: cristian91}, {cite: huang17}, {cite: gunawi18}, {cite: alquraishi20}]

  - id: heartbeat
    title: Heartbeats and failure detection
    words: [failure detection, failure detector, heartbeat-based, health check, liveness probe, keepalive, readiness probe]
    linked: [heartbeat]
    is: >-
      A node sends a heartbeat at a fixed interval, and is suspected when it misses several in a row. No detector can
      distinguish a slow node from a dead one, so every detector trades detection time against false positives.
    how:
      - Send a heartbeat every interval.
      - Suspect the sender after k intervals of silence. A crash is detected after k − 1 to k intervals.
      - Clear the suspicion when a heartbeat arrives.
      - Before a failover or an eviction, check with observers in other locations.
    take:
      - There are few nodes, and delays are stable and known.
    avoid:
      - Delays vary widely (`phi-accrual`), or there are hundreds of nodes (`gossip`).
    traps:
      - A timeout shorter than the longest pause causes healthy nodes to be replaced, most often under load.
      - >-
        A heartbeat from a background thread does not prove that the node is doing useful work. Probe the node as a
        client would.
      - >-
        A health check that includes a shared dependency removes all instances from rotation simultaneously when that
        dependency fails.
      - False positives will happen, so a failover must fence the old node (`fencing-token`).
    costs: With all-to-all monitoring, each node sends n − 1 messages per interval.
    measured: [congestion]
    used_by: Raft leaders, ZooKeeper sessions, and load balancer health checks.
    run:
      Detection time versus false positives: dsdesign calc detector --method heartbeat --interval 1s --missed 3 --loss 1%
      A pause is mistaken for a crash: dsdesign simulate playground.yaml --failure-detection watch --protocol heartbeat --fault leader-pause
    see: [failure-models, failover-too-aggressive]
    sources: [{cite: ct96}, {cite: chent02}, {cite: awshealth}]

  - id: phi-accrual
    title: The φ accrual failure detector
    words: [phi, phi accrual detector, phi accrual failure detector, accrual failure detector, phi failure detector, phi threshold, suspicion level]
    linked: [phi accrual]
    is: >-
      Instead of reporting alive or dead, this detector outputs a suspicion level that rises the longer a node is
      silent. It learns the usual heartbeat arrival times, so its timeout adapts to the network.
    how:
      - Record the most recent intervals between heartbeats, and fit a distribution to them.
      - Compute the probability that a heartbeat interval is longer than the current silence.
      - "φ is −log₁₀ of that probability: 1 for one in ten, 3 for one in a thousand."
      - "Act on thresholds: a low one to avoid the node, and a high one to remove it."
    take:
      - Delays vary between links or during the day, and no fixed timeout fits every case.
    avoid:
      - You need a known maximum detection time, or the problem is rare long pauses that history does not predict.
    traps:
      - >-
        A threshold is meaningless without its distribution. At 8, Cassandra's exponential fit waits about 18 mean
        intervals; Akka Cluster's normal fit waits about 4.5 s with default settings.
      - >-
        On a very stable network, the distribution is so narrow that any brief delay marks a node as failed. Set a
        minimum deviation and an acceptable pause.
    costs: Heartbeat messages, and a window of samples per peer.
    measured: [congestion]
    used_by: Cassandra and Akka Cluster, both with a default threshold of 8.
    run:
      What a threshold means in seconds: dsdesign calc detector --method phi
      A member crashes: dsdesign simulate playground.yaml --failure-detection watch --protocol phi-accrual --fault leader-crash
    see: [heartbeat, gossip]
    sources: [{cite: phi04}, {cite: cass}, {cite: akka}]

  - id: gossip
    title: Gossip and SWIM
    words: [gossip-based, epidemic protocol, membership, cluster membership, anti-entropy, merkle tree, lifeguard, memberlist, gossiping, rumor mongering, swim membership]
    linked: [gossip, SWIM]
    is: >-
      In a gossip protocol, each node repeatedly shares its state with a few random peers, so an update reaches all
      nodes in a logarithmic number of rounds. SWIM uses gossip for membership and detects failures by probing.
    how:
      - In each period, a member pings one other member.
      - If it gets no response, it asks a few other members to ping the target on its behalf.
      - If those pings also fail, the target is suspected. The suspicion is piggybacked on pings.
      - A member that learns it is suspected refutes this with a higher incarnation number.
      - Otherwise, it is declared dead after a timeout.
      - "Anti-entropy is gossip for data: two replicas compare hashes and exchange the differences."
    take:
      - There are many nodes, and it is acceptable for their views to differ for a few seconds.
    avoid:
      - All nodes must agree, for example on a leader or an owner. That requires `consensus`.
    traps:
      - A rumor repeated by many nodes is still a single observation. Only independent probes add evidence.
      - >-
        An overloaded member suspects healthy ones. With the Lifeguard extensions, a member that detects its own
        slowness lengthens its timeouts.
      - During a partition, each side declares the other dead.
    costs: >-
      The probe load per member does not grow with cluster size. Detection is slow, because a suspected member gets time
      to refute the suspicion.
    measured: [member-crash]
    used_by: Consul and Serf, through memberlist. Cassandra gossips its heartbeats.
    run:
      A member crashes: dsdesign simulate playground.yaml --failure-detection watch --protocol swim --fault leader-crash
      The same crash with gossiped heartbeats: dsdesign simulate playground.yaml --failure-detection watch --protocol gossip-heartbeat --fault leader-crash
    see: [heartbeat, phi-accrual]
    sources: [{cite: swim02}, {cite: demers87}, {cite: lifeguard}]

  - id: retries
    title: Retries, backoff and jitter
    words: [jitter, exponential backoff, exponential backoff with jitter, backoff and jitter, retry with backoff, full jitter, retry policy, retry amplification, thundering herd, retry logic, capped exponential backoff]
    linked: [backoff, back-off, retry budget, retry storm]
    is: >-
      A retry masks a transient failure, but adds load just when the callee may be overloaded. Retries should therefore
      be few, randomly spaced, and limited to a fraction of all calls.
    how:
      - Retry only idempotent operations (`idempotency`), and only after errors that may be transient.
      - Wait a random time between zero and an upper bound (jitter). Double the bound with each attempt, up to a cap.
      - Stop after two or three attempts, or when the caller's deadline has passed.
      - Set a retry budget of about 10% of calls. Once it is exhausted, fail immediately.
      - Retry at only one layer.
    drawing: |2
      3 attempts at each of 3 layers:  1 request -> 3 -> 9 -> 27 calls at the database
    take:
      - Failures are brief and independent, such as a lost packet, a restart or an election.
      - >-
        If no caller waits, keep the work in a queue or a progress record, because retries in memory end with the
        process.
    avoid:
      - The request itself is invalid, or the callee asks you to back off (`Retry-After`).
    traps:
      - Without jitter, clients that failed together also retry together.
      - Backoff alone does not limit load while new clients keep arriving. A retry budget does.
      - Drivers, proxies and service meshes also retry. Include their attempts in your count.
      - A retry after the callee's idempotency key has expired can take effect twice. Look up the outcome instead.
    costs: >-
      In the worst case, load is multiplied by the attempts at every layer, and all the backoff delays add to latency.
    used_by: The AWS SDKs, gRPC and Envoy support backoff and limit the fraction or number of retries.
    run:
      Load without a retry budget: dsdesign calc retries --attempts 3 --depth 3 --failure 50%
      Load with a retry budget: dsdesign calc retries --attempts 3 --depth 3 --failure 50% --budget 10%
    see: [timeouts, circuit-breaker, overload]
    sources: [{cite: awsjit}, {cite: sre16, at: "ch. 21, 22"}, {cite: bronson21}, {cite: helland07}]

  - id: timeouts
    title: Timeouts, deadlines and hedging
    words: [deadline, deadline propagation, hedging, tail latency, request hedging, slow callee]
    linked: [hedged request]
    is: >-
      A timeout limits how long a caller waits for a response. It does not reveal the outcome: the work may have
      finished, may still be running, or may never have started.
    how:
      - Set a timeout on every remote call, slightly above a high percentile of its normal latency.
      - Propagate the remaining time down the call chain as a deadline.
      - Drop work whose deadline has passed.
      - >-
        To reduce tail latency, send a second request to another replica when the first takes longer than, say, the 95th
        percentile. Use the first response (hedging).
    take:
      - Always use timeouts. Use hedging for reads if replicas slow down independently of each other.
    avoid:
      - Do not hedge non-idempotent writes, or requests to an overloaded callee.
    traps:
      - If the caller times out before the callee has finished retrying, the remaining attempts are wasted.
      - Many clients have no default timeout, or none that covers connecting and waiting for a pooled connection.
      - A timeout that is too short turns a brief slowdown into an outage.
    costs: >-
      Blocked calls hold threads: if the callee hangs, 100 calls per second with a 10 s timeout hold 1,000 threads.
      Hedging at the 95th percentile adds about 5% more requests.
    used_by: gRPC's deadlines, Cassandra's speculative retries.
    run:
      How long three attempts can take: dsdesign calc retries --attempts 3 --depth 2 --timeout 1s --base 100ms
    see: [retries, circuit-breaker]
    sources: [{cite: dean13}, {cite: sre16, at: "ch. 22"}, {cite: awsjit}]

  - id: circuit-breaker
    title: Circuit breakers and bulkheads
    words: [breaker, fallback, graceful degradation, degradation, fail fast, half open, circuit breaking, outlier detection]
    linked: [circuit breaker, bulkhead]
    is: >-
      A circuit breaker stops calls to a dependency that keeps failing, so that callers fail fast and the dependency can
      recover. A bulkhead limits how many threads or connections one dependency can hold.
    how:
      - "Closed: calls go through, and failures and timeouts are counted."
      - "Open: once failures exceed a threshold, calls fail without being attempted."
      - "Half-open: after a delay, a few trial calls go through. Success closes the breaker, and a failure reopens it."
      - Meanwhile, the caller falls back to a stale value with its age, a default or a plain error.
      - If the work can wait, store the request, respond with `pending`, and process it when the dependency recovers.
    drawing: |2
      closed --too many failures--> open --delay--> half-open --success--> closed
                                      ^-----failure-----'
    take:
      - A slow dependency could tie up all the threads of a caller that has other work to do.
    avoid:
      - Failures are brief and sporadic, so `retries` with a budget are enough.
      - The callee is your own service, so a deadline and a concurrency limit are enough.
      - There are too few calls to measure a failure rate.
    traps:
      - Without `timeouts`, a call that hangs is never counted as a failure.
      - A single breaker for many shards or instances makes all of them unavailable when one fails.
      - A fallback that is never exercised can fail when it is needed, or overload the system behind it.
      - A call that got no response may have taken effect. Report its outcome as unknown, and not as failed.
    costs: Some calls that would have succeeded are rejected, and thresholds need tuning.
    used_by: Resilience4j and Polly. Envoy limits connections and ejects failing hosts.
    run:
      Availability with three hard dependencies: dsdesign calc availability 'service&a&b&c' --each 99.9%
    see: [overload, timeouts]
    sources: [{cite: rich18, at: "§3.2"}, {cite: sre16, at: "ch. 22"}, {cite: helland07}, {cite: awsjit}]

  - id: overload
    title: Overload, backpressure and load shedding
    words: [rate limiting, admission control, throttling, cascading failure, metastability, bounded queue, unbounded queue, rate limiter, flow control]
    linked: [back-pressure, backpressure, load shedding, metastable failure]
    is: >-
      When work arrives faster than it can be processed, queues grow until every response is too late to be useful.
      Retries and cold caches can then sustain the overload after its trigger has passed, which is called a metastable
      failure.
    how:
      - Bound every queue, by length or by waiting time.
      - If the sender can wait, slow it down (backpressure).
      - If it cannot, reject requests early and cheaply, starting with the least important (load shedding).
      - Set per-tenant limits, so that one tenant cannot use all the capacity.
      - To recover, reduce load to well below normal, then raise it gradually.
    take:
      - Callers can send more than you can serve, including during a zone outage.
    avoid:
      - Do not respond to sustained overload with a longer queue. It only adds latency.
    traps:
      - >-
        Queueing delay rises steeply: in the simplest queueing model, it is four service times at 80% utilization and
        nineteen at 95%.
      - >-
        If a failed node's load overloads the others, the failure cascades. With three zones, stay below two thirds of
        capacity.
      - Scaling out can take minutes, and new instances start cold.
    costs: Idle capacity, and rejected requests at peak load.
    used_by: HTTP 429 and 503 responses, TCP flow control, and consumers that pull from a log.
    run:
      How retries amplify an overload: dsdesign calc retries --attempts 3 --depth 3 --failure 90%
    see: [retries, caching, circuit-breaker]
    sources: [{cite: sre16, at: "ch. 21, 22"}, {cite: bronson21}, {cite: dagor18}]

  - id: blast-radius
    title: Failure domains, cells and blast radius
    words: [spof, cell, cell-based architecture, availability zone, availability, high availability, nines, correlated failure, multi-az, multi-region]
    linked: [blast radius, failure domain, single point of failure, static stability]
    is: >-
      A failure domain is everything that a single fault can take down: a node, a zone or a region, but also whatever
      shares a release or a credential. Redundancy helps only across failure domains.
    how:
      - List each operation's dependencies, including DNS, secrets and control planes.
      - Spread replicas so that the loss of any one domain leaves a quorum and enough capacity.
      - Keep serving with existing resources when a control plane is unavailable (static stability).
      - Partition customers into cells, each of which is a complete, independent stack.
      - Roll out code and configuration to a small subset first, and be able to roll back.
    take:
      - >-
        Use multiple zones for nearly every important service. Use cells or regions if an outage that affects all
        customers is unacceptable.
    avoid:
      - You already meet the availability target without more zones, cells or regions. Each of them adds failure modes.
    traps:
      - Multiplying replica availabilities assumes independent failures. A shared component caps the result.
      - A change that is deployed everywhere simultaneously turns all failure domains into one.
      - You cannot rely on a failover that has never been tested, or that depends on the failed region.
    costs: Spare capacity to cover the largest domain, and round trips between domains.
    used_by: Cloud providers' zones and regions. AWS describes cells as a way to build its own services.
    run:
      Three replicas that share a power supply: dsdesign calc availability 'a|b|c' --each 99.9% --shared power=99.99%:a,b,c
    see: [failure-models, voter-placement, rollouts-and-migrations]
    sources: [{cite: awscell}, {cite: awsstatic}, {cite: sre16}]

  - id: rollouts-and-migrations
    title: Rollouts and migrations
    words: [canary release, canary deployment, blue green, blue-green deployment, rolling upgrade, rolling deployment, rollout, staged rollout, schema migration, expand and contract, migration, strangler, legacy migration, legacy system integration, zero-downtime deployment]
    linked: [canary, strangler fig]
    is: >-
      Google attributes about 70% of its outages to changes in a live system. A change should therefore reach a small
      subset first, run alongside the old version, and be reversible at each step.
    how:
      - Deploy the new code or configuration to a few instances (a canary), and compare them with the rest.
      - Expand in stages, one failure domain at a time, and roll back if the metrics get worse.
      - All replicas share the same data, so apply a change of data to a small batch of items first.
      - "Change a format over three releases: read both formats, then write the new one, then drop the old one."
      - To replace a system, put a facade in front of it and migrate one operation at a time (strangler fig).
      - >-
        During the migration, keep a single owner for each item. Replicate its changes to the other system, and compare
        the two before cutover.
    take:
      - The system has users. Configuration and globally pushed data also count as changes.
    avoid:
      - A short planned outage is acceptable, and both the cutover and the rollback have been tested.
    traps:
      - Rollback fails once the new version has written data that the old version cannot read.
      - Writing to the old and new stores separately is a dual write. Use `change-data-capture`.
      - A canary that never sees peak traffic or a nightly job misses the bugs that they trigger.
    costs: Slower releases, and two versions or systems to run for a while.
    used_by: Kubernetes rolling updates, and the strangler fig pattern in migrations from a monolith to services.
    run:
      The rules about incompatible versions: dsdesign explain mixed-version-rollout
    see: [blast-radius, legacy-path, mixed-version-rollout]
    sources: [{cite: sre16, at: "ch. 1, 8, 27"}, {cite: fowler04}, {cite: klep17, at: "ch. 4"}]
