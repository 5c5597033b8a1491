# Failure detection for members, workers and dependencies. 03-replication.yaml covers database leaders.

- subject: cluster
  traits:
    heartbeats:
      means: The operations by which members report to one place.
      type: operations
      is: >-
        cluster.operations.filter(o, size(o.reads) == 0 && size(o.writes) == 1 &&
        (o.period > 0.0 || o.rate * 60.0 >= cluster.members && (cluster.members == 0.0 || o.rate <= 10.0 * cluster.members)) &&
        o.writes.all(i, i.authority == 'disposable' || finite(i.expiry) || i.class in ['telemetry', 'session']))
    dependents:
      means: The operations that its members run or that use what they write; all operations if it has none.
      type: operations
      is: "size(cluster.operations) > 0 ? merged([cluster.operations] + cluster.items.map(i, i.readers)) : system.operations"
    target:
      means: The time allowed for noticing a failure and reacting to it.
      type: number
      is: least(cluster.dependents.map(o, o.recovery_time))
    gossips:
      means: It is declared to gossip, or is large and has no central observer.
      is: cluster.method in ['gossip', 'swim'] || cluster.method == 'unknown' && cluster.members >= 100.0 && size(cluster.heartbeats) == 0
    rounds:
      means: The intervals that gossip adds, to find a failure and to spread the news.
      type: number
      is: "cluster.gossips ? 2.0 + ceil(log2(max_of([2.0, cluster.members]))) : 0.0"
    interval:
      means: The time between heartbeats or probes.
      type: number
      is: >-
        cluster.stated_interval > 0.0 ? cluster.stated_interval :
        cluster.heartbeats.exists(o, o.period > 0.0) ? max_of(cluster.heartbeats.map(o, o.period)) :
        cluster.members > 0.0 && cluster.heartbeats.exists(o, o.rate > 0.0) ? cluster.members / max_of(cluster.heartbeats.map(o, o.rate)) :
        timer(max_of([0.1, least([1.0, cluster.target / (2.0 * (cluster.rounds + 5.0))])]))
    timeout:
      means: The silence after which a member is dead. A declared one is kept if it outlasts an interval and a pause.
      type: number
      is: >-
        cluster.stated_timeout > cluster.interval + system.pause ? cluster.stated_timeout :
        max_of([3.0 * cluster.interval, system.pause + 2.0 * cluster.interval, timer(least([10.0, cluster.target / 3.0]))])
    detection_time:
      means: The time until all members know of a failure.
      type: number
      is: cluster.timeout + cluster.rounds * cluster.interval

- table: detector
  title: Failure detector
  question: detection
  subject: cluster
  for: cluster.is_declared || intersects(system.asked, ['heartbeat', 'phi-accrual', 'gossip'])
  figures: [interval, timeout, detection_time, target]
  options:
    - id: heartbeats
      title: Heartbeats
      benchmark:
        - {if: "cluster.timeout >= 3.0 * cluster.interval", fault: congestion, rival: short-timeout, option: heartbeats}
      unless:
        - {if: "cluster.method == 'phi-accrual'", fact: "`method: phi-accrual`"}
        - {if: "cluster.method in ['gossip', 'swim']", fact: "`method: {cluster.method}`"}
        - {if: cluster.gossips, fact: "{cluster.members} members, and no central observer"}
      answer: Heartbeats every {time(cluster.interval)}; dead after {time(cluster.timeout)}
      because:
        - {if: cluster.stated_timeout == cluster.timeout, say: the declared timeout}
        - {if: system.pause > 0.0, say: "pauses of {time(system.pause)}"}
        - {if: finite(cluster.target), say: "RTO {time(cluster.target)}"}
        - say: a starting value
      rank: 78
      lead: "No detector can tell dead from slow: watch {subject} with heartbeats and a timeout of {time(cluster.timeout)}, and make a wrong verdict harmless."
      step: >-
        **Time the heartbeats of {subject} on the receiver's monotonic clock.** Declare a member dead after {time(cluster.timeout)} of
        silence. Raise that above the longest delay that you measure. A new or restarted detector first listens for one
        timeout.
      cost: A shorter timeout recovers sooner, and evicts more healthy members.
      sources: [{cite: ct96}, {cite: chent02}]

    - id: phi-accrual
      title: Phi accrual
      benchmark: {fault: congestion, rival: heartbeats, option: phi-accrual, with: {timeout: 3.0 * cluster.interval}}
      only_if: "!cluster.gossips"
      answer: Phi accrual over heartbeats every {time(cluster.interval)}; dead after {time(cluster.timeout)} at the latest
      rank: 78
      lead: "No detector can tell dead from slow: watch {subject} with phi accrual, and make a wrong verdict harmless."
      step: >-
        **Compute phi for {subject} from recent heartbeat intervals.** Reroute on suspicion, but evict only after {time(cluster.timeout)}
        of silence, because phi alone gives no fixed detection time.
      cost: Phi adapts to varying delays, but after a calm period one pause can exceed its threshold.
      sources: [{cite: phi04}]

    - id: gossip
      title: Gossip
      benchmark:
        - {if: "cluster.members == 0.0 || cluster.members >= 5.0", fault: member-crash, rival: heartbeats, option: gossip}
        - none: In a group of fewer than five, gossip sends about as many messages as heartbeats.
      answer: SWIM gossip every {time(cluster.interval)}; dead after {time(cluster.timeout)} of suspicion
      rank: 78
      lead: "No detector can tell dead from slow: watch {subject} with SWIM gossip, and make a wrong verdict harmless."
      step: >-
        **Probe one peer of {subject} every {time(cluster.interval)},** and ask others to try before suspecting it. Declare it dead after
        {time(cluster.timeout)} without a refutation. With the probe and the spread, all members know after about
        {time(cluster.detection_time)}.
      gap: Members' views of {subject} differ for a while, so gossip must not grant exclusive ownership.
      sources: [{cite: swim02}, {cite: lifeguard}]

- note: eviction
  question: detection
  subject: cluster
  for: cluster.detector != 'none'
  rank: 77
  step:
    - say: >-
        **Fence evicted members of {subject},** which may still be running. Raise an epoch whenever work is reassigned, and reject writes
        with an older one. A partition or a failover of the detector's store looks like mass failure, so cap the rate of evictions.
    - if: cluster.at_edge
      also: An epoch does not stop a cut-off member from acting, so grant its work as a lease that ends in a safe default.
  gap:
    - if: cluster.stated_timeout > 0.0 && cluster.stated_timeout != cluster.timeout
      say: The declared timeout of {time(cluster.stated_timeout)} would evict healthy members of {subject}.
  failures:
    slow-node: After {time(cluster.timeout)}, a member counts as dead, and must rejoin with a new epoch.
  test: Freeze a member for {time(2.0 * cluster.timeout)}, then cut off a whole zone, and count the evictions and the rejected writes.
  sources: [{cite: chubby06}, {cite: huang17}]

- note: detection-too-slow
  question: detection
  subject: cluster
  for: cluster.detector != 'none' && cluster.detection_time >= cluster.target
  gives_up: [recovery_time]
  affected: cluster.dependents.filter(o, o.recovery_time <= cluster.detection_time)
  rank: 84
  conflict: >-
    **RTO against failure detection.** Noticing a failure in {subject} takes {time(cluster.detection_time)}, and the RTO is
    {time(cluster.target)}. Shorten the timeout, but keep it above three intervals and the longest pause. Otherwise, relax the RTO.
  sources: [{cite: chent02}]

- subject: operation
  traits:
    claim:
      means: How long a worker's claim on a task lasts without a renewal. It outlasts a pause, and a failover of the store.
      type: number
      is: max_of([15.0, 1.5 * system.pause + max_of(operation.calls.map(c, c.service.latency)), timer(least([60.0, operation.deadline / 10.0]))])

- note: task-claim
  question: detection
  subject: operation
  for:
    - operation.designed && !operation.holds_lock
    - operation.trigger == 'message' && operation.duration >= 30.0 || operation.trigger == 'poll' && size(operation.calls) > 0
  figures: [claim]
  answer: A renewed claim of {time(operation.claim)} on each task
  because: a worker can die
  rank: 52
  lead:
    - if: operation.duration >= 30.0
      say: In {subject}, detect a dead worker by a renewed claim on each task.
  step:
    - say: "**In {subject}, claim each task for {time(operation.claim)},** and renew every {time(timer(operation.claim / 3.0))}."
    - if: operation.run_rate * operation.duration / timer(operation.claim / 3.0) > system.row_rate
      also: With {operation.run_rate * operation.duration} tasks at once, renew one lease for each worker, which covers all its tasks.
    - if: operation.writes.exists(i, i.has_states)
      also: An expired claim may be taken over, even if the row's status says that it is in progress.
    - also: Commit the result only if the attempt number and the row's version are still current. Set aside a task that keeps failing.
  gap:
    - if: &delays operation.deadline <= 3.0 * operation.claim
      say: After a worker dies, a task of {subject} waits up to {time(operation.claim)}, and can miss its deadline.
  admits: [{deadline-missed: *delays}]
  failures:
    slow-node: A stalled worker of {subject} loses its claim, and its result is rejected.
  edits:
    - if: size(operation.polled) > 0
      set: {operations: {"{operation}": {polls: {lease: "{notation(operation.claim)}"}}}}
    - names: operation.consumed
      set: {operations: {"{operation}": {consumes: {"{each}": {visibility_timeout: "{notation(operation.claim)}", extends_deadline: "true"}}}}}
  sources: [{cite: gray89}, {cite: sqs-guide}]

- note: other-failovers
  question: detection
  subject: operation
  for:
    - operation.recovery_time <= 5.0 && !operation.offline
    - operation.items.exists(i, !i.group.fails_over) || size(operation.events) + size(operation.consumed) > 0
  gap: A store or a broker usually needs seconds to route around a failed node, which can exceed the RTO of {subject}.
  admits: [recovery-time-not-met]

- note: deadline-alert
  question: detection
  subject: operation
  for: operation.background && finite(operation.deadline)
  step: "**Alert from outside when a deadline of {subject} nears,** even for unstarted or set-aside work."
  sources: [{cite: awsbacklog}]

- subject: call
  traits:
    queued:
      means: It is made from a backlog.
      is: >-
        call.purpose in ['delivery', 'command'] ||
        call.purpose in ['participant', 'effect'] && (call.operation.background || call.operation.responds_early)

- note: dependency-outage
  question: detection
  subject: call
  for: (call.queued || call.operation.background) && call.service.availability > 0.0 && call.service.availability < 0.995
  rank: 60
  step: >-
    **Pause calls while {call.service} is down** (a circuit breaker), without using up attempts, and drain the backlog at a limited rate.
  gap:
    - if: call.operation.deadline < (1.0 - call.service.availability) * 2592000.0
      say: >-
        At {percent(call.service.availability)}, {call.service} is down for {time((1.0 - call.service.availability) * 2592000.0)} a month,
        so one outage can exceed the {time(call.operation.deadline)} deadline of {subject}. Escalate by the age of the oldest waiting
        record.
    - if: &below_target call.operation.background && call.service.availability < call.operation.availability
      say: While {call.service} is down, {subject} must wait, whatever the availability target.
  admits: [{more-available-than-its-callee: *below_target}]
  sources: [{cite: awsbacklog}]

- note: dependency-below-target
  question: detection
  subject: call
  for:
    - (call.too_slow || call.too_often_down) && !call.is_optional
    - >-
      call.purpose == 'read' && !call.operation.has_fallback ||
      call.purpose == 'command' && size(call.operation.writes) + size(call.operation.steps) == 0
  gives_up: [{latency: call.too_slow}, {availability: call.too_often_down}]
  rank: 80
  conflict: >-
    **{subject} against {call.service},** which is slower or less available than the target. Declare what happens without its response
    (`fallback`), or relax the target.
  admits: [requirements-contradict, {gives-up-before-callee-answers: call.too_slow}]
  sources: [{cite: sre16}]
