# Leader election: who runs a job or holds a lock, and what stops a former holder.

- subject: lock
  traits:
    period:
      means: The shortest time between its holders' runs.
      type: number
      is: least(lock.operations.filter(o, o.period > 0.0).map(o, o.period))
    recovery_time:
      means: The time allowed for a takeover.
      type: number
      is: "least((size(lock.operations) > 0 ? lock.operations : system.operations).map(o, o.recovery_time))"
    ttl:
      means: The lease time. A declared one is kept if it fits; otherwise it is at most a third of the RTO or a deadline, and outlasts a pause if it can.
      type: number
      is: >-
        lock.stated_lease < lock.recovery_time ? lock.stated_lease :
        timer(max_of([0.3, least([lock.recovery_time / 3.0] + lock.operations.map(o, o.deadline / 3.0) + [max_of([15.0, 3.0 * system.pause])])]))
    renewal:
      means: The time between renewals.
      type: number
      is: timer(lock.ttl / 3.0)
    outside_calls:
      means: Its holders' calls with an effect that a token does not stop.
      type: calls
      is: merged([lock.calls.filter(c, !c.own && !(c.purpose in ['read', 'none']))])
    acts:
      means: A second runner would change primary data, or repeat a call.
      is: >-
        lock.calls.exists(c, c.purpose != 'read') ||
        lock.operations.exists(o, o.updates.exists(w, w.item.primary && !(w.kind in ['transition', 'delete'])))
    runs_everywhere:
      means: Each instance or device runs the job for itself.
      is:
        any:
          - lock.operations.exists(o, size(o.edges) > 0 || !o.designed)
          - lock.instances > 9.0 && lock.calls.all(c, c.purpose == 'read') && lock.items.all(i, !i.precious) && lock.operations.all(o, !o.exactly_once)

- table: election
  title: Leader election
  question: election
  subject: lock
  figures: [ttl, renewal, recovery_time]
  options:
    - id: blueprint
      title: The blueprint's own lease
      only_if: lock.is_declared && size(lock.operations) > 0 && lock.operations.all(o, !o.designed)

    - id: log-position
      title: The log's order
      only_if: system.byzantine && (lock.is_declared || lock.acts)
      answer: None; any member may submit the work
      because: a cheating holder could keep a lease forever
      rank: 66
      step: >-
        **Make {subject} a deterministic request that any member may submit,** keyed by its period or its task, so that the log applies
        it once. Accept it only after {system.liars + 1.0} members have signed that it is due.
      edits:
        - operations: lock.operations
          replace: {operations: {"{each}": {holds: "~"}}}
      sources: [{cite: pbft99}]

    - id: unneeded
      title: No election
      only_if: "!lock.is_declared && (lock.runs_everywhere || !lock.acts && lock.items.all(i, i.authority != 'derived'))"

    - id: newest-result
      title: The newest result wins
      only_if: "!lock.is_declared && !lock.acts"
      answer: None; keep the newest result
      because: a second run only wastes work
      step: "**Write a result of {subject} only if its source position is later than the stored one,** so that a slow run cannot undo a later one."
      sources: [{cite: klep16}]

    - id: redundant-runs
      title: Redundant runs
      only_if:
        - "!lock.is_declared && lock.items.all(i, !i.primary)"
        - lock.calls.all(c, c.purpose == 'read' || c.outcome == 'same-key' && c.purpose != 'command')
      answer: None; run it on two instances
      because: the callee drops duplicates
      step: >-
        **Run {subject} on two instances,** and derive each idempotency key from what is reported, so that both send the same one. Alert from outside the system on
        a missed run.
      sources: [{cite: sre16}]

    - id: claim
      title: A claim for each run
      benchmark: {fault: paused-holder, rival: unfenced, option: fenced}
      only_if: "!lock.is_declared"
      unless:
        - {if: lock.period < 60.0, fact: "it runs every {time(lock.period)}"}
      answer: A claim for each run
      because: a schedule can fire twice
      rank: 66
      lead:
        - if: lock.items.exists(i, i.precious) || lock.operations.exists(o, o.exactly_once) || 'election' in system.asked
          say: Give {subject} one runner, by a claim for each run whose number every commit checks.
      step:
        - say: >-
            **Claim each run of {subject}** with a row that is unique for its period, once the previous run has ended. The runner renews its
            {time(lock.ttl)} expiry every {time(lock.renewal)}. Resume from a stored position, so that no period is skipped. A takeover
            raises the claim's number, which each commit checks.
        - if: lock.calls.exists(c, c.own && c.purpose != 'read')
          also: Pass that number to your own services, which must store the highest one and reject lower ones.
      gap:
        - if: size(lock.outside_calls) > 0
          say: A claim does not stop a paused runner of {subject} from calling {lock.outside_calls} late.
        - if: &lost_claim lock.items.exists(i, i.group.replication in ['asynchronous-standby', 'recovery-region'] || i.group.recovery == 'asynchronous')
          also: A failover can lose a claim of {subject}, so the run can repeat.
        - if: lock.items.exists(i, i.primary && (i.authority != 'leader' || i.beyond_one_leader))
          also: Each leader that gets writes from {subject} must store the highest claim number, and reject lower ones.
      failures:
        slow-node: A paused runner of {subject} loses its claim, and its commits are rejected.
      test: Start two runs of {subject} at once, and freeze the winner until its claim expires.
      admits: [{mutual-exclusion: size(lock.outside_calls) > 0}, {lock-store-forgets-grants: *lost_claim}]
      sources: [{cite: sre16}, {cite: klep16}]

    - id: lease
      title: A lease without fencing
      benchmark:
        none: A second holder is declared harmless, so a paused one does no harm to count.
      only_if: lock.purpose == 'efficiency'
      answer: A lease of {time(lock.ttl)}
      because: a second holder only wastes work
      rank: 30
      step: "**Grant {subject} as a lease of {time(lock.ttl)},** renewed every {time(lock.renewal)}."
      sources: [{cite: gray89}, {cite: klep16}]

    - id: database-lease
      title: A fenced lease in the database
      benchmark: {fault: paused-holder, rival: unfenced, option: fenced}
      only_if: size(merged([lock.items.filter(i, i.primary).map(i, i.group)])) == 1
      unless:
        - if: lock.items.exists(i, i.primary && (i.authority != 'leader' || i.beyond_one_leader))
          fact: its data has several leaders
        - if: lock.items.exists(i, i.group.replication in ['asynchronous-standby', 'recovery-region'])
          fact: a failover of its data can lose a grant
      answer: A lease of {time(lock.ttl)} in the database, with a fencing token
      because:
        - {if: lock.is_declared, say: a holder can pause or die}
        - say: "it runs every {time(lock.period)}"
      rank: 82
      lead:
        - if: size(lock.outside_calls) > 0
          say: >-
            Grant {subject} by a lease with a fencing token. That protects your data, but cannot stop a paused former holder from calling
            {lock.outside_calls}.
        - say: Grant {subject} by a lease with a fencing token, which every write checks.
      why: An election alone does not prevent split brain, because a deposed leader may not know that it was deposed.
      step:
        - say: >-
            **Keep the lease for {subject} in the database that it protects.** It lasts {time(lock.ttl)}, and is renewed every
            {time(lock.renewal)}. Each grant raises a token. Every write checks the token in its own transaction, under a shared lock on
            the lease row. Have the database end a transaction that stays idle for {time(lock.renewal)}, or a paused holder blocks the
            takeover.
        - if: lock.calls.exists(c, c.own && c.purpose != 'read')
          also: Pass the token to your own services, which must store the highest one and reject lower ones.
      cost: A shorter lease recovers sooner, but a pause then causes a needless takeover. While no lease can be granted, the work stops.
      failures:
        slow-node: A paused holder of {subject} loses the lease, and its writes are rejected.
        clock-drift: The database's clock expires the lease, and a holder counts elapsed time on a monotonic clock.
      test: Freeze the holder of {subject} for {time(2.0 * lock.ttl)} just before it acts, and see what gets through.
      sources: [{cite: klep16}, {cite: chubby06}]

    - id: consensus-lease
      title: A fenced lease in etcd or ZooKeeper
      benchmark: {fault: paused-holder, rival: unfenced, option: fenced}
      answer: A lease of {time(lock.ttl)} in etcd or ZooKeeper, with a fencing token
      because: [{if: "size(merged([lock.items.filter(i, i.primary).map(i, i.group)])) != 1", say: no single database holds what it protects}]
      rank: 82
      lead:
        - if: size(lock.outside_calls) > 0
          say: >-
            Grant {subject} by a lease with a fencing token, which cannot by itself stop a paused former holder from calling
            {lock.outside_calls}.
        - say: Grant {subject} by a lease with a fencing token, which every write checks.
      why: An election alone does not prevent split brain, because a deposed leader may not know that it was deposed.
      step: >-
        **Keep the lease for {subject} in etcd or ZooKeeper,** with voters in three failure domains. It lasts {time(lock.ttl)}, and is
        renewed every {time(lock.renewal)}. Each grant raises a token. Whatever the holder changes must store the highest token that it
        has seen, and reject lower ones. A new holder writes its token there before it reads.
      gap:
        - if: system.multi_region && lock.operations.exists(o, o.survive == 'region')
          say: The lease for {subject} survives a region failure only if no region has half of its voters or more.
      cost: A shorter lease recovers sooner, but a pause then causes a needless takeover. While no lease can be granted, the work stops.
      failures:
        slow-node: A paused holder of {subject} loses the lease, and its writes are rejected once its successor has written.
        clock-drift: Leases count elapsed time on monotonic clocks.
      test: Freeze the holder of {subject} for {time(2.0 * lock.ttl)} just before it acts, and see what gets through.
      sources: [{cite: klep16}, {cite: chubby06}, {cite: zkrecipes}]

- subject: lock
  traits:
    is_leased:
      means: A lease with a fencing token guards it.
      is: lock.election in ['database-lease', 'consensus-lease']
    outlasted_by_failover:
      means: A holder can lose the lease while its store fails over.
      is: lock.ttl - lock.renewal <= max_of([3.0] + lock.items.filter(i, lock.election == 'database-lease').map(i, i.group.suspect_after))

- note: takeover
  question: election
  subject: lock
  for: lock.is_leased
  step:
    - say: >-
        **Stop a holder of {subject} after {time(lock.ttl - lock.renewal)} without a renewal,** by its monotonic clock.
    - if: finite(lock.recovery_time) && lock.ttl < lock.recovery_time
      also: A takeover uses {time(lock.ttl)} of the {time(lock.recovery_time)} allowed, plus any failover of the lease's store.
    - if: finite(lock.period) && lock.calls.all(c, c.purpose != 'command')
      also: Its successor resumes from a stored position, so that nothing that fell due is skipped.
  sources: [{cite: gray89}]

- note: unfenced-call
  question: election
  subject: lock
  for: lock.is_leased && size(lock.outside_calls) > 0
  rank: 82
  gap:
    - say: "**The token of {subject} does not stop a call to {lock.outside_calls}.** A holder can check its lease, pause, and call after its successor."
    - if: lock.outside_calls.all(c, c.outcome == 'same-key' && c.purpose != 'command')
      also: Derive the idempotency key from the work and not from the holder, so that both calls count as one.
    - if: "!lock.outside_calls.all(c, c.outcome == 'same-key' && c.purpose != 'command')"
      also: Only the receiver, or a proxy that is its only route, can close that gap, by rejecting older tokens or expired requests.
  admits: [mutual-exclusion]
  sources: [{cite: klep16}]

- note: lease-timers
  question: election
  subject: lock
  for: lock.is_leased || lock.election in ['claim', 'lease']
  rank: 55
  gap:
    - if: finite(lock.stated_lease) && lock.stated_lease != lock.ttl
      say: The declared lease of {time(lock.stated_lease)} for {subject} is too long for the RTO of {time(lock.recovery_time)}.
    - if: lock.election == 'database-lease' && lock.items.exists(i, i.group.replication == 'one-node')
      also: A restore rolls the token of {subject} back, so raise it past every earlier grant before resuming.
    - if: lock.outlasted_by_failover
      also: A failover of the lease's store can outlast the lease of {subject}, which stops the work until a new grant.
    - if: system.pause >= lock.ttl - lock.renewal
      also: A pause of {time(system.pause)} can cost a healthy holder of {subject} its lease.
    - if: &too_far lock.ttl < 10.0 * system.longest_trip && system.operations.exists(o, o.survive == 'region')
      also: A lease of {time(lock.ttl)} is short for renewals across regions, so a healthy holder of {subject} can lose it.
  admits: [{lease-shorter-than-store-failover: lock.outlasted_by_failover, lease-too-short-for-the-distance: *too_far}]
  sources: [{cite: gray89}]

- note: takeover-too-fast
  question: election
  subject: lock
  for: lock.is_leased && lock.ttl >= lock.recovery_time
  gives_up: [recovery_time]
  rank: 84
  conflict: "**RTO of {subject}.** A successor must wait until the lease expires, which takes {time(lock.ttl)}. Allow more than that."
  sources: [{cite: gray89}]
